//! The heading of the course panel, which takes the keyboard focus when another page of it opens.

use crate::browser::window;
use crate::study::Spot;
use web_sys::{FocusOptions, HtmlElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) text: AttrValue,
    /// The open page; `None` where a question takes the focus instead.
    pub(super) focus_on: Option<Spot>,
}

/// The heading.
#[component]
pub(super) fn Heading(props: &Props) -> Html {
    let heading = use_node_ref();
    use_effect_with(props.focus_on, {
        let heading = heading.clone();
        move |spot| {
            if let Some(heading) = heading.cast::<HtmlElement>()
                && spot.is_some()
                && may_take_focus()
            {
                let options = FocusOptions::new();
                options.set_prevent_scroll(true);
                drop(heading.focus_with_options(&options));
            }
        }
    });
    html! { <h2 ref={heading} id="chapter" tabindex="-1">{ props.text.clone() }</h2> }
}

/// Not from a host page, and not from the tabs, among which the arrow keys move.
fn may_take_focus() -> bool {
    window::document().is_some_and(|document| {
        let role = document
            .active_element()
            .and_then(|it| it.get_attribute("role"));
        document.has_focus().unwrap_or(false) && role.as_deref() != Some("tab")
    })
}
