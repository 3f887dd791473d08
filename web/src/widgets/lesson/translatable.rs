//! Renders text that the browser may translate, in a page that is otherwise `translate="no"`.
//!
//! A browser's translator replaces text nodes. Yew would go on writing to the detached nodes, and
//! panics when it inserts something before one. Translatable text is therefore never updated. When
//! it changes, its whole element is replaced.

use yew::prelude::*;

/// Renders a translatable phrase. The content must hold no callback, and no component that changes
/// its own text.
pub(crate) fn translatable(content: impl Into<Html>) -> Html {
    let content: Html = content.into();
    html! { <Translatable tag="span" class="translate" {content} /> }
}

/// Renders a lesson's paragraphs as translatable text, under the same rules as [`translatable`].
pub(super) fn paragraphs(content: Html) -> Html {
    html! { <Translatable tag="div" class="prose translate" {content} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    tag: &'static str,
    /// The element's classes. They include `translate`, which makes Chrome resume translating
    /// inside an excluded element.
    class: &'static str,
    content: Html,
}

/// Renders the content in an element with a new key each time, which makes Yew replace the element.
/// Yew renders the component only when its properties change.
#[component]
fn Translatable(props: &Props) -> Html {
    let key = use_mut_ref(|| 0_usize).replace_with(|count| *count + 1);
    html! { <@{props.tag} {key} class={props.class} translate="yes">{ props.content.clone() }</@> }
}
