//! Renders text in which the terms of the glossary are links.
//!
//! A term shows its definition as a tooltip on hover and focus. A click or a tap opens the
//! definition in the search dialog, which the player arranges by listening for clicks on
//! `data-term`.

use super::annotated::unbroken_times;
use gloo_events::EventListener;
use quorumscope_course::glossary::{Mentions, Term};
use quorumscope_engine::t;
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The tooltip's width, in pixels. `MARGIN` is the space that the tooltip keeps from the window's
/// edges.
const WIDTH: f64 = 300.0;
const MARGIN: f64 = 8.0;

thread_local! {
    static MENTIONS: Mentions = Mentions::default();
}

/// Renders a translated text with its terms linked.
pub(crate) fn glossed(text: impl Into<AttrValue>) -> Html {
    html! { <Glossed text={text.into()} /> }
}

/// Finds the glossary terms in a translated text, and returns them with their byte ranges.
pub(crate) fn terms_in(text: &str) -> Vec<(Range<usize>, &'static Term)> {
    MENTIONS.with(|index| index.find(text))
}

/// Renders `text` as a link to the glossary entry `term`.
pub(crate) fn mention(term: &'static Term, text: String) -> Html {
    html! { <Mention {term} {text} /> }
}

#[derive(PartialEq, Properties)]
struct GlossedProps {
    text: AttrValue,
}

/// Renders a text with its terms linked. This is a component, so that the text is searched only
/// when it changes.
#[component]
fn Glossed(GlossedProps { text }: &GlossedProps) -> Html {
    let mut parts = Vec::new();
    let mut from = 0;
    for (range, term) in terms_in(text) {
        parts.push(unbroken_times(&text[from..range.start]));
        parts.push(html! { <Mention {term} text={text[range.clone()].to_owned()} /> });
        from = range.end;
    }
    parts.push(unbroken_times(&text[from..]));
    parts.into_iter().collect()
}

#[derive(PartialEq, Properties)]
struct MentionProps {
    term: &'static Term,
    text: AttrValue,
}

/// Renders the link of one term, and its tooltip while the link is hovered or focused.
#[component]
fn Mention(MentionProps { term, text }: &MentionProps) -> Html {
    let link = use_node_ref();
    let tip = use_node_ref();
    // The CSS that places the tooltip, or `None` while the tooltip is hidden.
    let tooltip_style = use_state_eq(|| None::<String>);
    use_effect_with(tooltip_style.is_some(), {
        let tip = tip.clone();
        let tooltip_style = tooltip_style.setter();
        move |_| {
            let listeners = tip
                .cast::<HtmlElement>()
                .map(|tip| raise(&tip, &tooltip_style));
            move || drop(listeners)
        }
    });
    let show = {
        let link = link.clone();
        let tooltip_style = tooltip_style.setter();
        Callback::from(move |()| {
            tooltip_style.set(link.cast::<Element>().and_then(|link| beside(&link)));
        })
    };
    let hide = {
        let tooltip_style = tooltip_style.setter();
        Callback::from(move |()| tooltip_style.set(None))
    };
    html! {
        <span onmouseenter={show.reform(drop)} onmouseleave={hide.reform(drop)}>
            <a ref={link} class="term" href={format!("?term={}", term.id)} data-term={term.id} aria-description={t(term.definition)}
                onfocus={show.reform(drop)} onblur={hide.reform(drop)} onkeydown={|event| move_focus(&event).unwrap_or_default()}>{ text }</a>
            if let Some(style) = (*tooltip_style).clone() {
                <span ref={tip} class="gloss" role="tooltip" popover="manual" {style}><b>{ t(term.name) }</b>{ t(term.definition) }</span>
            }
        </span>
    }
}

/// Handles a key on a term, so that consecutive terms in a paragraph form a single tab stop. The
/// arrow keys move among them.
fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let link = event.target_dyn_into::<HtmlElement>()?;
    let controls = link
        .closest("p, li, dd, .hint")
        .ok()??
        .query_selector_all("a, button")
        .ok()?;
    let controls = Vec::from_iter(
        (0..controls.length())
            .filter_map(|index| controls.get(index)?.dyn_into::<HtmlElement>().ok()),
    );
    let is_term = |element: &HtmlElement| element.has_attribute("data-term");
    // Find the unbroken run of terms that contains this link.
    let terms = controls
        .split(|element| !is_term(element))
        .find(|part| part.contains(&link))?;
    let index = terms.iter().position(|term| *term == link)?;
    let next = match (event.key().as_str(), event.shift_key()) {
        // Tab first jumps to the outermost term, and the browser then moves the focus on from
        // there.
        ("Tab", true) => return terms.first()?.focus().ok(),
        ("Tab", false) => return terms.last()?.focus().ok(),
        ("ArrowRight", _) => index + 1,
        ("ArrowLeft", _) => index + terms.len() - 1,
        _ => return None,
    };
    event.prevent_default();
    terms[next % terms.len()].focus().ok()
}

/// Shows the tooltip above everything else. Returns the listeners that hide it on Escape or on a
/// click.
fn raise(tip: &HtmlElement, shown: &UseStateSetter<Option<String>>) -> Option<[EventListener; 2]> {
    // In a browser without popovers, the tooltip stays where its fixed position puts it.
    let _ = tip.show_popover();
    let window = web_sys::window()?;
    Some(["keydown", "click"].map(|name| {
        let shown = shown.clone();
        EventListener::new(&window, name, move |event| {
            let key = event.dyn_ref::<KeyboardEvent>();
            if key.is_none_or(|key| key.key() == "Escape") {
                shown.set(None);
            }
        })
    }))
}

/// Returns the CSS that places a tooltip above or below the link, on the side that has more room.
fn beside(link: &Element) -> Option<String> {
    let root = web_sys::window()?.document()?.document_element()?;
    let window_width = f64::from(root.client_width());
    let window_height = f64::from(root.client_height());
    let rect = link.get_bounding_client_rect();
    let width = WIDTH.min(window_width - 2.0 * MARGIN);
    let left = rect.left().min(window_width - width - MARGIN).max(MARGIN);
    let (side, offset) = if rect.bottom() < window_height / 2.0 {
        ("top", rect.bottom())
    } else {
        ("bottom", window_height - rect.top())
    };
    Some(format!("left:{left}px;width:{width}px;{side}:{offset}px"))
}
