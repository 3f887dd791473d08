//! Renders a sentence about the run, in which requests have their colours and terms link to the
//! glossary.

use crate::features::{Inset, loader};
use quorumscope_model::view::View;
use quorumscope_scene::text::times_in;
use quorumscope_session::colours::requests_in;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Renders a sentence with coloured requests and linked terms.
///
/// Terms are linked only while the run is paused, since the sentence keeps changing otherwise. They
/// are also not linked before the run has begun, so that the first screen gets no further controls.
pub(crate) fn annotated(view: &View, text: &str) -> Html {
    let words = |part: &str| {
        let part = &*unbroken_percent(part);
        let glossed = view.is_still().then(|| loader::inset(Inset::Glossed(part)));
        glossed.flatten().unwrap_or_else(|| unbroken_times(part))
    };
    let mut parts = Vec::new();
    let mut from = 0;
    for (range, hue) in requests_in(text, &view.present, !view.ui.allows(Fact::OtherNodes)) {
        parts.push(words(&text[from..range.start]));
        from = range.end;
        parts.push(html! { <b class="request" style={format!("--hue:var(--kind-{})", hue.0)}>{ &text[range] }</b> });
    }
    parts.push(words(&text[from..]));
    parts.into_iter().collect()
}

/// Renders a text so that no line breaks between a number and its unit of time. The characters of
/// the text stay the same.
pub(crate) fn unbroken_times(text: &str) -> Html {
    let mut parts = Vec::<Html>::new();
    let mut from = 0;
    for range in times_in(text) {
        parts.push(text[from..range.start].into());
        from = range.end;
        parts.push(html! { <span class="unbroken">{ &text[range] }</span> });
    }
    parts.push(text[from..].into());
    parts.into_iter().collect()
}

/// Returns the text with a non-breaking space before each percent sign that has a space.
pub(crate) fn unbroken_percent(text: &str) -> String {
    text.replace(" %", "\u{a0}%")
}
