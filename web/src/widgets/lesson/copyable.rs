//! Renders a link or a code together with a button that copies it.

use crate::widgets::dialog::{copy_callback, link_warnings, use_cleared_by};
use crate::widgets::qr::{self, QrState};
use quorumscope_engine::t;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyableProps {
    pub(crate) label: &'static str,
    pub(crate) text: String,
    pub(crate) button: &'static str,
    /// Whether this is the primary option, with a highlighted button and a QR code.
    #[prop_or_default]
    pub(crate) is_main: bool,
}

/// Renders a read-only text with a button that copies it, and optionally a button for its QR code.
#[component]
pub(crate) fn Copyable(props: &CopyableProps) -> Html {
    /// The most bytes that a QR code holds.
    const QR_CAPACITY: usize = 2953;
    let field = use_node_ref();
    let status = use_state(String::new);
    use_cleared_by(props.text.clone(), &status);
    let drawn: QrState = use_state(|| None);
    let fits = props.text.len() <= QR_CAPACITY;
    html! {
        <>
            <div class="copyable">
                <textarea ref={field.clone()} readonly=true rows="1" wrap="off" aria-label={props.label} value={props.text.clone()} />
                <button type="button" class={classes!("button", props.is_main.then_some("strong"))} onclick={copy_callback(props.label, &field, &status)}>{ props.button }</button>
                if props.is_main && fits {
                    <button type="button" class="button" aria-expanded={drawn.is_some().to_string()} onclick={qr::draw(&props.text, &drawn)}>{ t!("QR code") }</button>
                }
            </div>
            <p class="said" role="status">{ (*status).clone() }</p>
            { props.is_main.then(|| link_warnings(&props.text)) }
            if props.is_main && !fits {
                <p class="hint">{ t!("It is too long for a QR code.") }</p>
            }
            { drawn.as_ref().map(|drawn| match drawn {
                Ok(drawn) => qr::square(drawn),
                Err(why) => html! { <p class="warning bad" role="alert">{ t!("No QR code: {why}.", why) }</p> },
            }) }
        </>
    }
}
