//! Shows the QR code of a link. If the link is too long for a code, shows an error and a button
//! that shortens the link.

use super::ShareOptions;
use crate::widgets::qr::{QrState, square};
use quorumscope_engine::{t, text};
use yew::prelude::*;

/// Renders the QR code, or its error.
pub(super) fn qr(code: &QrState, chosen: &UseStateHandle<ShareOptions>) -> Html {
    match &**code {
        None => html! { <div hidden=true></div> },
        Some(Ok(drawn)) => square(drawn),
        Some(Err(why)) => too_long(why, code, chosen),
    }
}

fn too_long(why: &str, code: &QrState, chosen: &UseStateHandle<ShareOptions>) -> Html {
    let can_shorten = chosen.moment != Some(false) || chosen.tabs || chosen.selection;
    let chosen = chosen.clone();
    let code = code.clone();
    let shorten = Callback::from(move |_: MouseEvent| {
        let bare = ShareOptions {
            moment: Some(false),
            tabs: false,
            selection: false,
            ..(*chosen).clone()
        };
        chosen.set(bare);
        code.set(None);
    });
    let way_out = if can_shorten {
        text!("The link is shorter without the current time and layout.")
    } else {
        text!(
            "The link cannot be shortened further: share it directly, or share the run as a file."
        )
    };
    html! {
        <div class="warning" role="alert">
            <p>{ t!("No QR code: {why}. {way_out}", why, way_out) }</p>
            <button type="button" class="button" hidden={!can_shorten} onclick={shorten}>{ t!("Leave out time and layout") }</button>
        </div>
    }
}
