//! Describes a node on the stage in words, for screen readers.
//!
//! The description covers what the picture shows of the node, and leaves out whatever the present
//! view hides.

use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_model::view::View;
use quorumscope_scene::cut;
use quorumscope_session::present::Actor;
use quorumscope_session::visibility::Fact;
use quorumscope_session::{regions, rings};

/// Returns a node's accessible name, which describes its card, its faults and its rings. `lag` is
/// how many log slots the node is behind.
pub(crate) fn node_label(view: &View, actor: &Actor, lag: u64) -> String {
    let label = card_label(view, actor, lag);
    let is_faulty = !actor.status.honest && view.ui.allows(Fact::OtherNodes);
    let shows_rings = view.ui.visibility().shows_node(actor.id) && actor.status.up && !is_faulty;
    let rings = view.present.board.rings.nodes.get(actor.id.index());
    let ring_labels = rings.filter(|_| shows_rings).map(rings::describe);
    [vec![label], ring_labels.unwrap_or_default()]
        .concat()
        .join("; ")
}

/// Describes a node by its card, with its states added to the card's tag.
fn card_label(view: &View, actor: &Actor, lag: u64) -> String {
    let Some(mut card) = view.card(actor.id) else {
        return summary_label(view, actor, lag);
    };
    let mut tags = states(view, actor, lag);
    // The card's own tag is kept only while the node is running.
    tags.extend((actor.status.up && !card.tag.is_empty()).then_some(card.tag.full));
    card.tag = tags.join(", ").into();
    card.spoken()
}

/// Returns the accessible name of a node that has no `Card`.
fn summary_label(view: &View, actor: &Actor, lag: u64) -> String {
    let summary = actor.summary;
    let node = view.present.names().title(&[actor.id]).full;
    if actor.client {
        return t!(
            "{node}: {done} of {asked} requests answered",
            node,
            done = summary.done,
            asked = summary.done.max(actor.requests as u64)
        );
    }
    if !view.ui.visibility().shows_node(actor.id) {
        return t!("{node}, as far as the others know", node);
    }
    let words = view.present.spec.words;
    let mut parts = vec![node];
    let leader = words.leads.filter(|_| view.present.is_crowned(actor));
    parts.extend(leader.map(|leader| t(leader).to_owned()));
    parts.extend(states(view, actor, lag));
    let round = words.round.map(t);
    parts.extend(round.map(|round| format!("{round} {}", summary.round)));
    let main_value = view
        .present
        .board
        .main_values
        .get(actor.id.index())
        .map(|main_value| &main_value.text);
    let is_known =
        |text: &&Text| !text.is_empty() && (!text.observed || view.ui.allows(Fact::GlobalState));
    parts.extend(
        main_value
            .filter(is_known)
            .map(|main_value| main_value.full.clone()),
    );
    parts.push(t(summary.phase).into());
    parts.push(format!("{}: {}", t(words.done), summary.done));
    parts.extend(view.present.votes_text(&summary));
    parts.join(", ")
}

/// Returns short labels for a node's faults, its lag, its part in a conflict, and its region.
fn states(view: &View, actor: &Actor, lag: u64) -> Vec<String> {
    let condition = actor.status;
    let sees_other_nodes = view.ui.allows(Fact::OtherNodes);
    let suspicions = suspicion_count(view, actor);
    let lag = if sees_other_nodes { lag } else { 0 };
    let lag_label = (lag > 0).then(|| t!("{lag} behind", lag));
    let suspected = (suspicions > 0).then(|| t!("suspected by {doubts}", doubts = suspicions));
    let side = condition.side.filter(|_| sees_other_nodes);
    let side = side.map(|side| t!("side {side}", side = cut::letter(side)));
    let conditions = [
        (!condition.up, t!("crashed")),
        (!condition.honest && sees_other_nodes, t!("Byzantine")),
        (condition.twins > 1 && sees_other_nodes, t!("equivocating")),
        (condition.slow > 0, t!("slowed")),
        (suspicions > 0, suspected.as_deref().unwrap_or_default()),
        (actor.is_paused, t!("paused")),
        (condition.silent, t!("silent")),
        (condition.stale, t!("restarted with stale state")),
        (actor.summary.behind && lag == 0, t!("behind")),
        (lag > 0, lag_label.as_deref().unwrap_or_default()),
    ];
    let active = conditions.iter().filter(|(applies, _)| *applies);
    let conflict = view
        .present
        .board
        .conflict
        .as_ref()
        .filter(|_| sees_other_nodes);
    let conflict_role =
        conflict.and_then(|conflict| conflict.spoken(actor.id, &view.present.membership));
    let regions = view.present.board.regions.as_deref();
    active
        .map(|(_, label)| (*label).to_owned())
        .chain(side)
        .chain(conflict_role)
        .chain(regions.and_then(|region| regions::title_of(region, actor.id)))
        .collect()
}

/// Returns the number of running nodes that suspect `actor`.
fn suspicion_count(view: &View, actor: &Actor) -> usize {
    let others = view.present.actors.iter().filter(|other| other.status.up);
    others
        .filter(|other| other.summary.suspects == Some(actor.id))
        .count()
}
