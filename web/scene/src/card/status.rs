//! The protocol-independent status of a card's nodes: crashes, partitions and Byzantine faults.
//!
//! A correct node never has the outline or fill of a fault, even if it suffers from a violation or
//! is suspected: the reader would take it for the cause.

use super::super::stage_view::StageView;
use super::super::{conflict, cut};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_session::conflict::{Conflict, ConflictFact, Look, SentValue};
use quorumscope_session::present::{Actor, Present};

/// A figure shows the pie of a timeout only once less than this fraction of the timeout is left.
const ABOUT_TO_EXPIRE: f32 = 0.3;

/// The protocol-independent indicators of a card.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent marks")]
pub(crate) struct Status<'a> {
    pub(crate) down: bool,
    pub(crate) byzantine: bool,
    pub(crate) silent: bool,
    pub(crate) paused: bool,
    pub(crate) leads: bool,
    pub(crate) selected: bool,
    /// Whether the card is an end of the selected message or link.
    pub(crate) involved: bool,
    /// The custom name that the scenario gives to the card's node.
    pub(crate) name: Option<&'static str>,
    /// Used to find and abbreviate custom node names in the card's texts.
    pub(crate) membership: Option<Membership>,
    /// The position at which the logs on all cards end, so that they are aligned.
    pub(crate) log_end: Option<u64>,
    /// The name, the length and the capacity of each bounded queue in the node's network interface.
    pub(crate) buffers: Vec<(&'static str, (u64, u64))>,
    /// The side of a partition that all of the card's nodes are on.
    pub(crate) side: Option<u8>,
    /// The fraction that is left of the card's most urgent timeout.
    pub(crate) timeout: Option<f32>,
    /// The faults as text tags, the most important first.
    pub(crate) tags: Vec<Text>,
    /// The conflict that gives the card's cells their looks.
    pub(crate) conflict: Option<&'a Conflict>,
    /// The look of the value whose votes the node is counting.
    pub(crate) counts: Option<Look>,
    /// The values that the node sent to each receiver. They are drawn in place of the rows.
    pub(crate) sent_values: &'a [SentValue],
    /// The node's part in a violation, which replaces one row.
    pub(crate) fact: Option<&'a ConflictFact>,
}

impl<'a> Status<'a> {
    /// Returns the status of the card that stands for `nodes`. The card looks crashed, Byzantine,
    /// silent or paused only if all of its nodes are. From one node's viewpoint, no faults are
    /// shown.
    pub(crate) fn of(present: &'a Present, nodes: &[NodeId], view: &StageView<'_>) -> Self {
        let actors = || nodes.iter().map(|node| &present.actors[node.index()]);
        let mut status = Self {
            selected: view.focus.node.is_some_and(|node| nodes.contains(&node)),
            involved: nodes.iter().any(|node| view.focus.has_endpoint(*node)),
            name: present
                .membership
                .given_name(nodes[0])
                .filter(|_| nodes.len() == 1),
            membership: Some(present.membership),
            log_end: present.board.log_end,
            timeout: (nodes.iter().filter(|node| view.knows(**node)))
                .filter_map(|node| *present.board.timeouts.get(node.index())?)
                .reduce(f32::min)
                .filter(|fraction_left| !view.is_figure || *fraction_left < ABOUT_TO_EXPIRE),
            conflict: conflict::shown(present, view).filter(|conflict| conflict.has_values()),
            ..Self::default()
        };
        if view.viewpoint.is_some() {
            status.leads = view.leader(present).is_some_and(|node| nodes == [node]);
            return status;
        }
        let first_actor = &present.actors[nodes[0].index()];
        let crashed_count = actors().filter(|actor| !actor.status.up).count();
        let all_on_side = |side: &u8| actors().all(|actor| actor.status.side == Some(*side));
        status.buffers = first_actor.buffers().filter(|_| nodes.len() == 1).collect();
        status.down = crashed_count == nodes.len();
        status.byzantine = actors().all(|actor| !actor.status.honest);
        status.silent = actors().all(|actor| actor.status.silent);
        status.paused = actors().all(|actor| actor.is_paused);
        status.leads = present.is_crowned(first_actor) && !status.down && nodes.len() == 1;
        status.side = first_actor.status.side.filter(all_on_side);
        let has_byzantine = actors().any(|actor| !actor.status.honest);
        status.tags = status.fault_tags(first_actor, crashed_count, has_byzantine, view);
        if let (Some(conflict), &[node]) = (&present.board.conflict, nodes) {
            status.counts = conflict
                .parts
                .get(node.index())
                .and_then(|part| part.counts);
            status.sent_values = if status.down {
                &[]
            } else {
                conflict.sent_values(node)
            };
            status.fact = conflict.fact(node);
        }
        status
    }

    /// Returns a tag for each fault, the most important first. `actor` is the card's first node,
    /// and `down` counts the crashed nodes.
    fn fault_tags(
        &self,
        actor: &Actor,
        down: usize,
        has_byzantine: bool,
        view: &StageView<'_>,
    ) -> Vec<Text> {
        let mut tags = Vec::new();
        let mut add =
            |applies: bool, text: Text, tone| tags.extend(applies.then(|| text.toned(tone)));
        let crashed = Text::from(t!("crashed")).or("×");
        add(self.down, crashed, Tone::Bad);
        if !self.down && down > 0 {
            add(true, t!("{down} crashed", down).into(), Tone::Bad);
        }
        add(self.paused, t!("paused").into(), Tone::Warn);
        let byzantine = Text::from(t!("Byzantine")).or(t!("traitor")).observed();
        add(has_byzantine, byzantine, Tone::Bad);
        // A figure needs no tag for the side: the partition's line shows the sides, and no text of
        // a figure refers to their letters.
        if let Some(side) = self.side.filter(|_| !view.is_figure) {
            let side = cut::letter(side);
            add(
                true,
                Text::from(t!("side {side}", side)).or(side),
                Tone::Plain,
            );
        }
        let condition = actor.status;
        let is_up = !self.down;
        add(is_up && self.silent, t!("silent").into(), Tone::Warn);
        add(is_up && condition.slow > 0, t!("slowed").into(), Tone::Warn);
        let stale = Text::from(t!("lost state")).or("↺");
        add(is_up && actor.is_stale(), stale, Tone::Warn);
        tags
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_session::testing::{at, attacked};

    #[test]
    fn a_traitor_is_crowned_only_while_a_correct_server_follows_it() {
        let mut present = at(&mut attacked(4, 1, "two-faced"), 10);
        assert!(present.is_crowned(&present.actors[0]));
        for actor in &mut present.actors[1..] {
            actor.summary.leader = Some(NodeId(1));
        }
        assert!(!present.is_crowned(&present.actors[0]));
    }
}
