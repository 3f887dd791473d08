//! Renders the legend, which names the message types and symbols that the stage draws.
//!
//! The legend is a single row with as many entries as fit, and a button opens the full list. Types
//! that are in flight get room first. Their widths are estimated from their names, so that only the
//! row itself has to be measured.

use crate::browser::icons::{arrow_icon, message_icon};
use crate::browser::theme;
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::ui::{BottomPanel, Part};
use quorumscope_model::view::View;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::legend::{Key, Kinds, LegendStrip};
use quorumscope_session::present::Present;
use web_sys::Element;
use yew::prelude::*;

/// The width of the button that lists all types, in pixels at the default text size.
const MORE_WIDTH: f32 = 68.0;

/// Renders the legend of the run on the stage.
pub(crate) fn legend(context: &PageContext) -> Html {
    html! { <Legend context={context.clone()} compared={None::<usize>} /> }
}

/// Renders a legend for each compared run that simulates a different system.
pub(crate) fn beside(context: &PageContext) -> Html {
    let all = context.view.compared_runs().enumerate();
    all.filter(|(_, other)| other.present.spec != context.view.present.spec)
        .map(|(index, _)| html! { <Legend context={context.clone()} compared={Some(index)} /> })
        .collect()
}

/// An entry of the legend: a type of message, or a symbol (a "key") of the system's own picture.
struct Entry {
    sign: Html,
    name: &'static str,
    /// The number of such messages in flight. `None` for a key.
    in_flight: Option<usize>,
    on_normal_path: bool,
    /// Whether the entry may appear in the row. Other entries appear only in the full list.
    in_row: bool,
    description: String,
}

impl Entry {
    fn of_key(key: &Key) -> Self {
        let svg = key.svg(&|ink| format!("var({})", theme::name(ink)));
        Self {
            sign: Html::from_html_unchecked(svg.into()),
            name: key.name,
            in_flight: None,
            on_normal_path: true,
            in_row: true,
            description: key.name.into(),
        }
    }

    /// Returns an upper bound on the entry's width with its icon, name and count, in pixels at the
    /// default text size.
    fn width(&self) -> f32 {
        let letter = |letter: char| if letter.is_uppercase() { 8.2 } else { 6.6 };
        let icon_and_padding = if self.in_flight.is_some() { 48.0 } else { 34.0 };
        icon_and_padding + self.name.chars().map(letter).sum::<f32>()
    }

    fn is_lit(&self) -> bool {
        self.in_flight > Some(0)
    }

    /// Returns the entry's priority for room, where lower comes first. Types in flight come first,
    /// and then those of the protocol's normal path.
    fn rank(&self) -> u8 {
        u8::from(!self.is_lit()) * 2 + u8::from(!self.on_normal_path)
    }
}

/// Returns which marks the stage of a run draws. `second` is true for a compared run, and false for
/// the main run.
fn strip(view: &View, present: &Present, second: bool) -> LegendStrip {
    if view.ui.mode.hidden.contains(&Part::Stage) {
        LegendStrip::PLAIN
    } else if second && present.board.schematic.is_some() {
        LegendStrip::of(present, &Layout::of(view.ui.viewport.stage, present))
    } else {
        LegendStrip::of(present, &view.layout())
    }
}

/// Returns whether the phase bar already shows the icon of a message type.
fn has_phase(present: &Present, kind: &Kind) -> bool {
    let phases = registry::system(present.spec.name).phases();
    phases.iter().any(|phase| phase.kinds.contains(&kind.name))
}

/// Returns an entry for each message type that has been sent or has a phase, in protocol order. A
/// node's local view lists only the types that the node has seen, without counts.
fn kinds(view: &View, present: &Present, drawn: Kinds, second: bool) -> Vec<Entry> {
    let seen_kinds = view.kinds_seen().filter(|_| !second);
    let has_phases = !second && !view.phases.is_empty();
    let mut entries = Vec::new();
    for (index, kind) in present.kinds.iter().enumerate() {
        let sent = present.stats.sent.get(index).copied().unwrap_or(0);
        let in_phase = has_phases && has_phase(present, kind);
        // A user's program declares no normal path, so its most frequent types take that role.
        let is_frequent =
            sent > 0 && sent * present.kinds.len() as u64 >= present.stats.sent.iter().sum();
        let on_normal_path = present.spec.normal_path.contains(&kind.name)
            || present.spec.is_programmable() && is_frequent;
        let is_listed = sent > 0 || in_phase && on_normal_path;
        // In a local view, a bit mask says which types the node has seen.
        if !seen_kinds.map_or(is_listed, |seen_kinds| (seen_kinds >> index) & 1 == 1) {
            continue;
        }
        let name = kind.title;
        let story = kind.description;
        let count = present.in_flight_by_kind[index];
        let description = match seen_kinds {
            None => t!(
                "{name}: {story}. In flight: {count}; sent so far: {sent}.",
                name,
                story,
                count,
                sent
            ),
            Some(_) => t!("{name}: {story}.", name, story),
        };
        entries.push(Entry {
            sign: match drawn {
                Kinds::Arrows => arrow_icon(index as u8),
                _ => message_icon(present.spec, index as u8, kind.letter),
            },
            name: t(kind.title),
            in_flight: Some(if seen_kinds.is_none() { count } else { 0 }),
            on_normal_path,
            in_row: !in_phase && drawn != Kinds::Replaced,
            description,
        });
    }
    entries
}

/// Returns the entries of the legend. Message types that a schematic replaces are still listed if
/// the space-time diagram is open, since the diagram draws them.
fn entries(view: &View, present: &Present, second: bool) -> Vec<Entry> {
    let strip = strip(view, present, second);
    let has_diagram = view.ui.bottom.panel.has(BottomPanel::SpaceTime);
    let keys = strip.keys.iter().map(Entry::of_key);
    match strip.kinds {
        Kinds::Replaced if !has_diagram => keys.collect(),
        Kinds::Replaced => Vec::from_iter(keys.chain(kinds(view, present, strip.kinds, second))),
        drawn => Vec::from_iter(kinds(view, present, drawn, second).into_iter().chain(keys)),
    }
}

/// Returns, for each (rank, width) entry, whether it fits in a row of `width`. Lower ranks get
/// space first.
fn fitting(entries: &[(u8, f32)], width: f32) -> Vec<bool> {
    let mut remaining = width - MORE_WIDTH;
    let mut shown = vec![false; entries.len()];
    // `Entry::rank` returns a number from 0 to 3.
    for rank in 0..4 {
        for (index, (_, width)) in entries
            .iter()
            .enumerate()
            .filter(|(_, entry)| entry.0 == rank)
        {
            shown[index] = *width <= remaining;
            remaining -= if shown[index] { *width } else { 0.0 };
        }
    }
    shown
}

#[derive(PartialEq, Properties)]
struct LegendProps {
    context: PageContext,
    /// The index of the comparison run, if the legend is not the main run's.
    compared: Option<usize>,
}

/// Returns the width that an element had after the last render in which it was displayed.
#[hook]
fn use_width(element: &NodeRef) -> Option<i32> {
    let width = use_state_eq(|| None);
    let element = element.clone();
    let measured = width.clone();
    use_effect(move || {
        let current_width = element.cast::<Element>().map(|row| row.client_width());
        if current_width > Some(0) {
            measured.set(current_width);
        }
    });
    *width
}

/// Renders the row of entries, and the full list while it is open.
#[component]
fn Legend(LegendProps { context, compared }: &LegendProps) -> Html {
    let row = use_node_ref();
    let width = use_width(&row).map_or(f32::MAX, |width| {
        width as f32 / context.view.ui.viewport.text_scale
    });
    let open = use_state(|| false);
    let other = compared.and_then(|index| context.view.compared_runs().nth(index));
    let is_compared = other.is_some();
    let present = other.map_or(&context.view.present, |other| &other.present);
    let entries = entries(&context.view, present, is_compared);
    let row_entries = Vec::from_iter(entries.iter().filter(|entry| entry.in_row));
    let sizes: Vec<_> = row_entries
        .iter()
        .map(|one| (one.rank(), one.width()))
        .collect();
    let fits = fitting(&sizes, width);
    let items = row_entries.iter().zip(fits).filter(|(_, fits)| *fits);
    let label = t!("Message types, in protocol order");
    let label = other.map_or(label.into(), |other| format!("{}: {label}", other.title));
    let is_open = *open;
    let set_open = Callback::from(move |on| open.set(on));
    let close = set_open.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if is_open && event.key() == "Escape" {
            event.prevent_default();
            close.emit(false);
        }
    });
    html! {
        <div class={classes!("phases", is_compared.then_some("other"))} role="region" aria-label={label} {onkeydown}>
            { other.map(|other| html! { <b>{ &other.title }</b> }) }
            <div class="row" ref={row}>
                <ul>{ for items.map(|(entry, _)| item(entry)) }</ul>
                <button type="button" class="button bare more"  aria-expanded={is_open.to_string()}
                    aria-label={t!("Legend: all message types and symbols")} title={t!("All message types and symbols")} onclick={set_open.reform(move |_| !is_open)}>{ t!("Legend") }</button>
            </div>
            if is_open {
                <ul class="all" tabindex="0" aria-label={t!("All message types and symbols")}>
                    { for entries.iter().map(|entry| html! { <li>{ entry.sign.clone() }<span>{ &entry.description }</span></li> }) }
                    if !is_compared { <Signs ..context.clone() /> }
                </ul>
            }
        </div>
    }
}

/// Renders the explanations of the symbols and terms on the stage, once the glossary has loaded.
#[component]
fn Signs(context: &PageContext) -> Html {
    loader::use_feature(Id::Guide);
    loader::inset(Inset::Signs(context)).unwrap_or_default()
}

fn item(entry: &Entry) -> Html {
    let is_lit = entry.is_lit();
    html! {
        <li class={classes!("phase", is_lit.then_some("lit"))} title={entry.description.clone()}>
            { entry.sign.clone() }
            <span class="name">{ entry.name }</span>
            if let Some(count) = entry.in_flight { <span class="count">{ is_lit.then(|| count.to_string()) }</span> }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_in_flight_get_room_before_the_normal_path() {
        let entries = [(2, 100.0), (2, 100.0), (3, 100.0), (1, 100.0)];
        assert_eq!(fitting(&entries, 400.0 + MORE_WIDTH), [true; 4]);
        assert_eq!(
            fitting(&entries, 399.0 + MORE_WIDTH),
            [true, true, false, true]
        );
        assert_eq!(
            fitting(&entries, 106.0 + MORE_WIDTH),
            [false, false, false, true]
        );
    }
}
