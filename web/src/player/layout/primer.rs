//! Renders the link to the primer, which is a static page beside this page.

use crate::browser::{primer, window};
use crate::widgets::PageContext;
use yew::prelude::*;

/// Renders the link, if the page knows where the primer is. The link opens a new tab if the primer
/// is on another site, or if the page is in a frame.
pub(super) fn link(
    context: &PageContext,
    title: &str,
    class: Option<&'static str>,
) -> Option<Html> {
    let mode = &context.view.ui.mode;
    if !mode.offers_editors() {
        return None;
    }
    let href = primer::url()?;
    let is_beside = !href.contains("://");
    let target = (!is_beside || window::parent().is_some()).then_some("_blank");
    Some(html! { <a {class} {href} {target} rel="noopener">{ title }</a> })
}
