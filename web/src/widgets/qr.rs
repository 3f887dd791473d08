//! Generates and renders the QR code of a link.

use qrcodegen::{QrCode, QrCodeEcc};
use quorumscope_engine::t;
use std::fmt::Write;
use yew::prelude::*;

/// The generated QR code or its error. `None` until the code is requested.
pub(crate) type QrState = UseStateHandle<Option<Result<QrCode, String>>>;

/// Returns a callback that shows or hides the link's QR code.
pub(crate) fn draw(link: &str, code: &QrState) -> Callback<MouseEvent> {
    let link = link.to_owned();
    let code = code.clone();
    Callback::from(move |_| {
        if code.is_some() {
            return code.set(None);
        }
        let encoded = QrCode::encode_text(&link, QrCodeEcc::Low);
        let too_long = |_| {
            t!(
                "{count} characters are too many: a QR code holds at most 2,953",
                count = link.len()
            )
        };
        code.set(Some(encoded.map_err(too_long)));
    })
}

/// Renders a QR code as an SVG image.
pub(crate) fn square(code: &QrCode) -> Html {
    // A QR code needs a blank margin of four modules on each side.
    let view_box = format!("-4 -4 {0} {0}", code.size() + 8);
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            let _ = write!(path, "M{x} {y}h1v1h-1z");
        }
    }
    html! {
        <div class="qr"><svg viewBox={view_box} role="img" aria-label={t!("QR code of the link")} shape-rendering="crispEdges"><path d={path} /></svg></div>
    }
}
