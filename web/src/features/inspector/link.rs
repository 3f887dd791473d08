//! Inspects a link: its faults in each direction and its latest messages.

use super::target_button;
use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::LinkFaultKind;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventKind, Transit};
use quorumscope_model::action::UiAction;
use quorumscope_model::view::View;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// The maximum number of recent messages listed.
const MAX_MESSAGES: usize = 12;
/// The maximum number of past events scanned for messages.
const MAX_SCANNED_EVENTS: usize = 40_000;

pub(super) fn link(context: &PageContext, from: NodeId, to: NodeId) -> Html {
    let view = &context.view;
    let read_only = !view.ui.mode.offers_editors();
    let last = last(context, from, to);
    html! {
        <>
            <h2 key="title">{ view.target_label(Target::Link(from, to)) }</h2>
            <div key="menu" class="menu">
                <button type="button" class="button strong" hidden={read_only} onclick={context.on(UiAction::MenuHere(None))}>{ t!("Actions") }</button>
                { target_button(context, Target::Node(from)) }
                { target_button(context, Target::Node(to)) }
            </div>
            <dl key="facts" class="facts">{ direction(context, from, to) }{ direction(context, to, from) }</dl>
            <h3 key="last">{ t!("Latest messages on this link") }</h3>
            <div key="messages" class="menu">{ for last.iter().map(|transit| target_button(context, Target::Message(transit.message, transit.to))) }</div>
            <p key="none" class="lead" hidden={!last.is_empty()}>{ t!("Nothing yet.") }</p>
        </>
    }
}

/// Renders the faults and the number of messages in flight for one direction of the link.
fn direction(context: &PageContext, from: NodeId, to: NodeId) -> Html {
    let view = &context.view;
    let state = state(view, from, to).unwrap_or_else(|| t!("not known").into());
    html! {
        <><dt>{ format!("{} → {}", view.short_name(from), view.short_name(to)) }</dt><dd>{ state }</dd></>
    }
}

/// Describes the state of one direction of the link, or returns `None` if the global state is
/// hidden.
fn state(view: &View, from: NodeId, to: NodeId) -> Option<String> {
    let (is_down, count) = view.world_for(Fact::GlobalState, |world| {
        let mut count = 0;
        world.in_flight(&mut |flight| {
            count += usize::from((flight.transit.from, flight.transit.to) == (from, to));
        });
        (world.is_link_down(from, to), count)
    })?;
    // A cut is left out of the rules below, as it is reported as "link down".
    let mut faults: Vec<&str> = Vec::new();
    if is_down {
        faults.push(t!("link down"));
    }
    for rule in &view.present.impairments {
        if rule.joins(from, to) {
            faults.push(match rule.kind {
                LinkFaultKind::Cut => continue,
                LinkFaultKind::Lossy => t!("loses messages"),
                LinkFaultKind::Garbled => t!("corrupts messages"),
                LinkFaultKind::Slow => t!("slow"),
                LinkFaultKind::Duplicated => t!("duplicates messages"),
            });
        }
    }
    Some(match faults.as_slice() {
        [] => t!("healthy; {count} in flight", count),
        faults => t!(
            "{state}; {count} in flight",
            state = faults.join(", "),
            count
        ),
    })
}

/// Returns the latest messages that were delivered or dropped on the link, in either direction.
fn last(context: &PageContext, a: NodeId, b: NodeId) -> Vec<Transit> {
    context.view.events(|events| {
        events
            .recent(MAX_SCANNED_EVENTS)
            .filter_map(|event| match event.kind {
                EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => Some(transit),
                _ => None,
            })
            .filter(|p| (p.from, p.to) == (a, b) || (p.from, p.to) == (b, a))
            .take(MAX_MESSAGES)
            .collect()
    })
}
