//! The QR code of a link.

use crate::browser::files;
use crate::browser::tasks;
use quorumscope_core::t;
use yew::prelude::*;

/// The generated QR code or its error; `None` until requested.
pub(crate) type QrState = UseStateHandle<Option<Result<Vec<String>, String>>>;

/// A callback that toggles the link's QR code.
pub(crate) fn draw(link: &str, code: &QrState) -> Callback<MouseEvent> {
    let (link, code) = (link.to_owned(), code.clone());
    Callback::from(move |_| {
        if code.is_some() {
            return code.set(None);
        }
        let (link, code) = (link.clone(), code.clone());
        tasks::spawn(async move {
            let drawn = files::call("qr", &[link.into()]).await;
            code.set(Some(drawn.map(|drawn| files::to_strings(&drawn))));
        });
    })
}

/// A QR code as an image.
pub(crate) fn square(drawn: &[String]) -> Html {
    let side = drawn.first().and_then(|side| side.parse().ok());
    let side: u32 = side.unwrap_or(0);
    let sheet = format!("-4 -4 {0} {0}", side + 8);
    let path = drawn.get(1).cloned().unwrap_or_default();
    html! {
        <div class="qr"><svg viewBox={sheet} role="img" aria-label={t!("QR code of the link")} shape-rendering="crispEdges"><path d={path} /></svg></div>
    }
}
