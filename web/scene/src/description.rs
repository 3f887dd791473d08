//! Describes the stage in words, for screen readers.
//!
//! The description covers what a sighted visitor would see: the arrangement of the nodes, how many
//! are down, the messages in flight, any lies and violations, and the panel beside the nodes.

use crate::{atlas, picture};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Place;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use quorumscope_session::conflict::ConflictFact;
use quorumscope_session::present::Present;

/// The template of the stage's screen-reader text.
const STAGE: &str =
    text!("{nodes}[, {down} of them down][, and {clients}]; {traffic|no messages in flight}.");

/// How many Byzantine nodes have their lies described.
const MAX_LIARS: usize = 3;

/// Describes the stage in words, from one node's viewpoint if given.
#[must_use]
pub fn describe(present: &Present, viewpoint: Option<NodeId>) -> String {
    if let Some(tally) = present.tally().filter(|_| present.board.is_vote_table()) {
        return present.names().sentence(&tally.description);
    }
    let mut text = describe_nodes(present, viewpoint);
    let panel = present.node_panel(viewpoint);
    for sentence in panel.iter().flat_map(|panel| &panel.description) {
        text.push(' ');
        text.push_str(sentence);
    }
    // Keep times exact, as the stage does for the facts of a violation, because those times may be
    // very close together.
    present.names().sentence_with_exact_times(&text)
}

/// Describes the stage without the panel beside its nodes.
fn describe_nodes(present: &Present, viewpoint: Option<NodeId>) -> String {
    let nodes = describe_layout(present);
    if let Some(node) = viewpoint {
        let node = present.membership.name(node);
        return t!("{nodes}, as {node} knows them.", nodes, node);
    }
    let down = present.actors.iter().filter(|actor| !actor.status.up);
    let down = Some(down.count()).filter(|down| *down > 0);
    let in_flight = present.kinds.iter().zip(&present.in_flight_by_kind);
    let kind_counts: Vec<String> = in_flight
        .filter(|(_, count)| **count > 0)
        .map(|(kind, count)| format!("{count} {}", t(kind.title)))
        .collect();
    let traffic = (!kind_counts.is_empty())
        .then(|| t!("in flight: {messages}", messages = kind_counts.join(", ")));
    let mut clients = present
        .membership
        .role_ranges()
        .filter(|(role, _)| !role.serves);
    let clients = clients.next();
    let clients = clients.map(|(role, nodes)| role.counted(nodes.len() as u16));
    let fields = Fields::new(&present.membership)
        .text("nodes", nodes)
        .maybe("down", down.map(|down| down.to_string()))
        .maybe("clients", clients)
        .maybe("traffic", traffic);
    let mut text = say(STAGE, &fields).text;
    for sentence in
        picture::current_picture(present).map_or_else(Vec::new, |picture| picture.describe(present))
    {
        text.extend([" ", &sentence]);
    }
    for (liar, lie) in present.board.false_messages.iter().take(MAX_LIARS) {
        let recipients = t!("tells {node}", node = lie.recipients(&present.membership));
        let liar = present.membership.short(*liar);
        text = format!("{text} {liar}: {recipients}: {}.", lie.name.full);
    }
    text + &describe_conflict(present).unwrap_or_default()
}

/// Describes what the first few Byzantine nodes sent to whom, and the facts of a violation. Returns
/// `None` if there is no conflict.
fn describe_conflict(present: &Present) -> Option<String> {
    let conflict = present.board.conflict.as_ref()?;
    let membership = &present.membership;
    let said = |node: NodeId| {
        let part = conflict.spoken(node, membership)?;
        Some(format!("{}: {part}", membership.short(node)))
    };
    let nodes = present.actors.iter().map(|actor| actor.id);
    let liars = nodes.filter(|node| !conflict.sent_values(*node).is_empty());
    // First describe the lies, and then the facts.
    let mut text = String::new();
    for node in liars.take(MAX_LIARS) {
        text = format!("{text} {}.", said(node)?);
    }
    let stated =
        |fact: &ConflictFact| format!("{}: {}", membership.short(fact.node), fact.text.full);
    let facts = Vec::from_iter(conflict.facts.iter().map(stated));
    let sentence = match &facts[..] {
        [] => return Some(text),
        [one, other] if conflict.is_pair => t!("These facts conflict: {one}; {other}.", one, other),
        _ => t!(
            "This violates a property: {facts}.",
            facts = facts.join("; ")
        ),
    };
    Some(format!("{text} {sentence}"))
}

/// Returns the title, metrics and notes above the stage as text. From one node's viewpoint, returns
/// only the title.
#[must_use]
pub fn headline(present: &Present, viewpoint: Option<NodeId>) -> String {
    let headline = &present.board.headline;
    match (viewpoint, present.notes()) {
        (Some(_), _) => headline.title.full.clone(),
        (None, notes) if notes.is_empty() => headline.spoken(),
        (None, notes) => format!("{}. {notes}", headline.spoken()),
    }
}

/// Describes how the servers are arranged, such as `4 replicas in a ring`.
fn describe_layout(present: &Present) -> String {
    let parts = present.membership.role_ranges();
    let parts = parts.filter(|(role, nodes)| role.serves && !nodes.is_empty());
    let parts = parts.map(|(role, nodes)| {
        let nodes = role.counted(nodes.len() as u16);
        match role.place {
            // On a map, the arrangement is not described, because each node's own label names its
            // region.
            _ if atlas::shown_regions(present).is_some() => nodes,
            Place::Ring => t!("{nodes} in a ring", nodes),
            Place::Centre => t!("{nodes} in the middle", nodes),
            Place::Tier(_) => t!("{nodes} in a row", nodes),
            Place::Beside => nodes,
        }
    });
    parts.collect::<Vec<_>>().join(", ")
}
