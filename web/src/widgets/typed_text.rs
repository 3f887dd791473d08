//! Renders a field for several lines of text, which takes effect after a pause in typing or when
//! the field is left.

use super::committed::Committed;
use gloo_timers::callback::Timeout;
use quorumscope_engine::model::parameter::MAX_CHARACTERS;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How long the user must stop typing before the text takes effect, in milliseconds.
const PAUSE_MS: u32 = 700;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) id: &'static str,
    pub(crate) value: AttrValue,
    pub(crate) change: Callback<String>,
    pub(crate) leave: Callback<FocusEvent>,
}

/// Renders the field. The caller must render its hint, as an element with the id `{id}-hint`.
#[component]
pub(crate) fn TypedText(props: &Props) -> Html {
    let timer = use_mut_ref(|| None::<Timeout>);
    let id = props.id;
    let onblur = props.leave.clone();
    let oninput = {
        let timer = timer.clone();
        let change = props.change.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            // An empty text stands for the default. Applying it now would fill the field that the
            // user has just cleared.
            let is_ready = !text.trim().is_empty();
            let change = change.clone();
            timer.replace(is_ready.then(|| Timeout::new(PAUSE_MS, move || change.emit(text))));
        })
    };
    let value = props.value.clone();
    let change = props.change.clone();
    let onchange = Callback::from(move |event: Event| {
        timer.take();
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        if text != value.as_str() {
            change.emit(text);
        }
    });
    let field = move |node: NodeRef| {
        html! {
            <textarea ref={node} {id} rows="3" spellcheck="false" maxlength={MAX_CHARACTERS.to_string()}
                aria-describedby={format!("{id}-hint")} oninput={&oninput} onchange={&onchange} onblur={&onblur} />
        }
    };
    html! { <Committed value={props.value.clone()} {field} /> }
}
