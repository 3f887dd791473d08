//! Renders the button that chooses what a Byzantine node is about to send to one recipient. Each
//! press changes the message.

use quorumscope_engine::t;
use yew::prelude::*;

/// Renders the button, which shows what the `recipient` is to get.
pub(crate) fn content_button(
    recipient: &str,
    content: &str,
    class: Classes,
    onclick: Callback<MouseEvent>,
) -> Html {
    let label = t!("{recipient} gets: {content}", recipient, content);
    html! { <button type="button" class={classes!("tell", class)} aria-label={label} {onclick}>{ content }</button> }
}
