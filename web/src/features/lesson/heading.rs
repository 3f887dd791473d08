//! A heading of the course panel, which takes the keyboard focus when its page opens.

use crate::browser::window;
use crate::widgets::lesson::translatable::translatable;
use web_sys::{FocusOptions, HtmlElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The heading's tag, `h2` or `h3`.
    pub(super) level: &'static str,
    pub(super) text: Html,
    #[prop_or_default]
    pub(super) lang: Option<AttrValue>,
    /// Whether this is the page's first heading, which gets the focus.
    pub(super) takes_focus: bool,
}

/// The heading. If it takes the focus, it also scrolls its page to the top.
#[component]
pub(super) fn Heading(props: &Props) -> Html {
    let heading = use_node_ref();
    use_effect_with(props.takes_focus, {
        let heading = heading.clone();
        move |takes_focus| {
            if let Some(heading) = heading.cast::<HtmlElement>()
                && *takes_focus
            {
                scroll_to_top(&heading);
                focus(&heading);
            }
        }
    });
    let id = (props.level == "h2").then_some("chapter");
    html! { <@{props.level} ref={heading} {id} lang={props.lang.clone()} tabindex="-1">{ translatable(props.text.clone()) }</@> }
}

/// Scrolls both the side panel and the page to the top; in the one-column layout it is the page
/// that scrolls.
fn scroll_to_top(heading: &HtmlElement) {
    for selector in [".pane", "html"] {
        if let Ok(Some(scrolled)) = heading.closest(selector) {
            scrolled.set_scroll_top(0);
        }
    }
}

/// Focuses `element`, unless the focus is outside this document or on a tab, where it is needed for
/// arrow-key navigation.
pub(super) fn focus(element: &HtmlElement) {
    let may_focus = window::document().is_some_and(|document| {
        let focused = document.active_element();
        let role = focused.and_then(|active| active.get_attribute("role"));
        document.has_focus().unwrap_or(false) && role.as_deref() != Some("tab")
    });
    if may_focus {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        drop(element.focus_with_options(&options));
    }
}
