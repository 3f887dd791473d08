//! The sender's remark: a note at the shared moment, or the sentence of a figure.

use super::ShareState;
use super::options::change;
use quorumscope_engine::t;
use quorumscope_model::address::figure::MAX_CAPTION;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the remark's field.
///
/// Without a link (`has_link` is false), the field is hidden only if it is empty, because the
/// remark may be what made the link too long.
pub(super) fn field(sharing: &ShareState, has_link: bool) -> Html {
    let oninput = change(sharing, |chosen, event: InputEvent| {
        chosen.figure.caption = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let value = sharing.chosen.figure.caption.clone();
    html! {
        <div class="field stack remark" hidden={!has_link && value.is_empty()}>
            <label for="share-remark">{ t!("Your caption (up to {count} characters)", count = MAX_CAPTION) }</label>
            <input id="share-remark" type="text" dir="auto" maxlength={MAX_CAPTION.to_string()} placeholder={t!("Optional: your own words")} {value} {oninput} />
        </div>
    }
}
