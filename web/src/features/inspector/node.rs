//! Inspects a node.
//!
//! Normally the inspector shows the node's full state: its role, phase, votes and log. The user can
//! also make one node the *viewpoint*, which limits the page to what that node knows. Any other
//! node is then described only by the last message that the viewpoint received from it.

use super::{json, target_button};
use crate::widgets::PageContext;
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::model::protocol::{LogSlot, NodeDetails, NodeId};
use quorumscope_engine::model::spec::Words;
use quorumscope_engine::text::language::numeral;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::narration::narrator::cells::{self, CellTerms};
use quorumscope_scene::text::capital;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// The template for the last message that the viewpoint node received from another.
const LAST_RECEIVED: &str = text!(
    "{One} last heard from {other} at {at}: {message}[ about {slot}][ in {round} {number}]. \
        {One} cannot know whether that node is now correct, slow or faulty."
);

/// Renders a node's state, or only its last message if another node is the viewpoint.
pub(super) fn node(context: &PageContext, node: NodeId) -> Html {
    match context.view.ui.visibility().viewpoint() {
        Some(viewpoint) if viewpoint != node => from_viewpoint(context, node, viewpoint),
        _ => full_state(context, node),
    }
}

/// Returns a node's display name. A custom name is followed by the numbered default name, which
/// votes and exports use.
fn full_name(context: &PageContext, node: NodeId) -> String {
    let membership = context.view.present.membership;
    match membership.explicit_name(node) {
        Some(name) => format!("{name} ({})", membership.named(&[]).name(node)),
        None => context.view.name(node),
    }
}

/// Describes `node` by the last message that `viewpoint` received from it.
fn from_viewpoint(context: &PageContext, node: NodeId, viewpoint: NodeId) -> Html {
    let view = &context.view;
    let received = view.last_received.as_ref();
    let received = received.and_then(|received| received.get(node.index())?.as_ref());
    let membership = &view.present.membership;
    let text = received.map_or_else(
        || {
            let fields = Fields::new(membership)
                .node("one", viewpoint)
                .node("other", node);
            say(text!("{One} has received nothing from {other}."), &fields).text
        },
        |received| {
            let kind = view.present.kinds.get(usize::from(received.kind));
            let words = view.present.spec.words;
            let slot = words.slot.map(|_| view.slot(received.label.sequence));
            let fields = Fields::new(membership)
                .node("one", viewpoint)
                .node("other", node)
                .text("at", ms(received.at))
                .text("message", kind.map_or(text!("a message"), |kind| kind.one))
                .maybe("slot", slot)
                .maybe("round", words.round)
                .number("number", received.label.view);
            let text = say(LAST_RECEIVED, &fields).text;
            match &received.value {
                Some(value) => format!("{text} {}", t!("Its value is {value}.", value)),
                None => text,
            }
        },
    );
    html! {
        <>
            <h2 key="title">{ full_name(context, node) }</h2>
            <p key="says" class="lead">{ text }</p>
            <div key="menu" class="menu"><button type="button" class="button strong" onclick={context.on(UiAction::Viewpoint(None))}>{ t!("Reveal") }</button></div>
        </>
    }
}

fn full_state(context: &PageContext, node: NodeId) -> Html {
    let view = &context.view;
    let details = view.node_details(node).unwrap_or_default();
    let raw = serde_json::to_string_pretty(&details).unwrap_or_default();
    let is_viewpoint = view.ui.visibility().viewpoint() == Some(node);
    let toggle_viewpoint = Action::Ui(UiAction::Viewpoint((!is_viewpoint).then_some(node)));
    let read_only = !view.ui.mode.offers_editors();
    let has_slots = view.present.spec.words.slot.is_some();
    let heading = if CellTerms::of(view.present.spec).has_log() {
        t!("Its entries")
    } else {
        t!("What it stores")
    };
    html! {
        <>
            <h2 key="title">{ full_name(context, node) }</h2>
            <div key="menu" class="menu">
                <button type="button" class="button strong" hidden={read_only} onclick={context.on(UiAction::MenuHere(None))}>{ t!("Actions") }</button>
                <button type="button" class="button" aria-pressed={is_viewpoint.to_string()} onclick={context.on(toggle_viewpoint)}>{ t!("Show only what it knows") }</button>
            </div>
            <ul key="card" class="card-rows">{ for card_rows(context, node).into_iter().map(|row| html! { <li>{ row }</li> }) }</ul>
            <dl key="facts" class="facts">{ for facts(context, node, &details).into_iter().map(|(name, value)| html! { <><dt>{ t(name) }</dt><dd>{ value }</dd></> }) }</dl>
            <p key="means" class="hint">{ vote_hint(context, &details) }</p>
            <h2 key="log" hidden={!has_slots}>{ heading }</h2>
            <div key="cells">{ for details.log.iter().rev().map(|cell| cell_line(context, node, cell)) }</div>
            <p key="none" class="lead" hidden={!has_slots || !details.log.is_empty()}>{ t!("Empty.") }</p>
            <div key="raw">{ json::raw(raw) }</div>
        </>
    }
}

/// Returns the text of the node's card, row by row.
fn card_rows(context: &PageContext, node: NodeId) -> Vec<String> {
    let Some(card) = context.view.card(node) else {
        return Vec::new();
    };
    let rows = card.rows.iter().map(Row::spoken);
    let lines = [card.tag.full.clone()].into_iter().chain(rows);
    lines.filter(|row| !row.is_empty()).collect()
}

/// Returns the label and value of each fact about a node: first the facts that all systems share,
/// then the system's own, and last what the node is waiting for.
fn facts(
    context: &PageContext,
    node: NodeId,
    details: &NodeDetails,
) -> Vec<(&'static str, String)> {
    let view = &context.view;
    let summary = details.summary;
    let words = view.present.spec.words;
    let has_log = CellTerms::of(view.present.spec).has_log();
    let votes =
        view.present
            .votes_text(&summary)
            .map(|text| match voters(context, details).as_str() {
                "" => text,
                voters => t!("{votes}, from {voters}", votes = text, voters),
            });
    let common = [
        (text!("role"), Some(role_name(context, node, summary.leads))),
        (
            text!("state"),
            view.ui
                .allows(Fact::Faults)
                .then(|| node_status(context, node)),
        ),
        (
            words.round.unwrap_or_default(),
            words.round.map(|_| summary.round.to_string()),
        ),
        (text!("phase"), Some(t(summary.phase).into())),
        (
            if has_log {
                text!("votes")
            } else {
                text!("collected")
            },
            votes,
        ),
        (
            progress_label(context, node, words),
            Some(summary.done.to_string()),
        ),
    ];
    let rows = common
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)));
    let mut facts: Vec<(&str, String)> = rows.collect();
    if let Some(suspect) = summary.suspects {
        facts.push((text!("suspects"), view.name(suspect)));
    }
    // A fact of the system is skipped if a common fact has the same name.
    let system_facts = details.facts.iter();
    let extra_facts: Vec<_> = system_facts
        .filter(|(name, _)| !facts.iter().any(|(listed_name, _)| listed_name == name))
        .map(|(name, value)| (view.present.spec.word(name), view.with_operations(t(value))))
        .collect();
    facts.extend(extra_facts);
    let waiting = if view.present.membership.role(node).serves && has_log {
        text!("waiting to execute")
    } else {
        text!("waiting for")
    };
    let awaited = match details.waiting.as_slice() {
        [] => t!("nothing").into(),
        waiting => view.with_operations(&waiting.join(", ")),
    };
    facts.push((waiting, awaited));
    facts
}

/// Explains the kind of vote that the node is collecting.
fn vote_hint(context: &PageContext, details: &NodeDetails) -> Option<String> {
    let votes = details.summary.votes?;
    let mut kinds = context.view.present.kinds.iter();
    let kind = kinds.find(|kind| kind.name == votes.kind)?;
    Some(t!(
        "{One} {story}.",
        one = kind.one,
        story = kind.description
    ))
}

/// Lists the senders of the node's matching votes, according to its log.
fn voters(context: &PageContext, details: &NodeDetails) -> String {
    let summary = details.summary;
    let cell = details.log.iter().find(|cell| cell.slot == summary.slot);
    let Some((cell, tally)) = cell.zip(summary.votes) else {
        return String::new();
    };
    let mut rows = cell.votes.iter();
    let row = rows.find(|(kind, _)| *kind == tally.kind);
    let votes = row.map_or(&[][..], |(_, votes)| votes);
    let matching = votes
        .iter()
        .filter(|(_, digest)| Some(*digest) == cell.digest);
    let names: Vec<String> = matching
        .map(|(node, _)| context.view.short_name(*node))
        .collect();
    names.join(", ")
}

/// Returns the name of the node's current role. `leads` says whether the node is the leader.
fn role_name(context: &PageContext, node: NodeId, leads: bool) -> String {
    let present = &context.view.present;
    let role = context.view.present.membership.role(node);
    let words = present.spec.words;
    let word = if !role.serves {
        None
    } else if leads {
        words.leads
    } else {
        words.follows
    };
    t(word.unwrap_or_else(|| role.noun())).into()
}

/// Returns the label of a node's progress counter. A client counts responses.
fn progress_label(context: &PageContext, node: NodeId, words: Words) -> &'static str {
    if context.view.present.membership.role(node).serves {
        words.done
    } else {
        text!("answered")
    }
}

/// Describes the node's faults. While only local knowledge is shown, the description is just "up".
fn node_status(context: &PageContext, node: NodeId) -> String {
    let actor = match context.view.present.actors.get(node.index()) {
        Some(actor) if context.view.ui.allows(Fact::OtherNodes) => actor,
        _ => return t!("up").into(),
    };
    let condition = actor.status;
    let slowdown_label = t!(
        "slowed by {time} ms",
        time = numeral(&(condition.slow as f64 / 1000.0).to_string())
    );
    let conditions = [
        (!condition.up, t!("crashed")),
        (condition.up, t!("up")),
        (!condition.honest, t!("Byzantine")),
        (condition.twins > 1, t!("equivocating")),
        (actor.is_paused, t!("paused")),
        (condition.silent, t!("silenced: cannot send")),
        (condition.stale, t!("restarted with stale state")),
        (actor.summary.behind, t!("lagging behind")),
        (condition.slow > 0, slowdown_label.as_str()),
    ];
    let labels = conditions
        .iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, text)| *text);
    labels.collect::<Vec<_>>().join(", ")
}

fn cell_line(context: &PageContext, node: NodeId, cell: &LogSlot) -> Html {
    let action = Action::Ui(UiAction::Select(Some(Target::Cell(node, cell.slot))));
    let value = cell.value.as_deref().map_or("—", t);
    let spec = context.view.present.spec;
    let value = context.view.with_operations(value);
    let stage = CellTerms::of(spec).stage(spec.stage(cell), &value);
    let stage = stage.map(|stage| format!(", {stage}")).unwrap_or_default();
    let name = cells::name(spec, cell).unwrap_or_else(|| cell.slot.to_string());
    html! {
        <button key={cell.slot.to_string()} type="button" class="button bare" onclick={context.on(action)}>{ format!("{name}: {value}{stage}") }</button>
    }
}

/// The maximum number of in-flight messages listed.
const MAX_LISTED: usize = 60;

/// Renders a button for each node and each message in flight, as an alternative to clicking on the
/// stage.
pub(super) fn target_list(context: &PageContext) -> Html {
    let view = &context.view;
    let actors = view.present.actors.iter();
    let visibility = view.ui.visibility();
    let flights = view.present.flights.iter();
    let listed: Vec<Target> = flights
        .filter(|flight| visibility.shows_node(flight.transit.from))
        .take(MAX_LISTED)
        .map(|flight| Target::Message(flight.transit.message, flight.transit.to))
        .collect();
    let figures = view.headline().figures.into_iter();
    let figures = figures.map(
        |figure| html! { <><dt>{ capital(&figure.label) }</dt><dd>{ figure.value.full }</dd></> },
    );
    html! {
        <>
            <p key="lead" class="lead">{ t!("Click anything on the stage, below it or in the event log, or choose a node:") }</p>
            <div key="menu" class="menu">{ for actors.map(|actor| target_button(context, Target::Node(actor.id))) }</div>
            <p key="flights" class="lead" hidden={listed.is_empty()}>{ t!("Or a message in flight:") }</p>
            <div key="messages" class="menu">{ for listed.iter().map(|target| target_button(context, *target)) }</div>
            <dl key="figures" class="facts run-figures">{ for figures }</dl>
        </>
    }
}
