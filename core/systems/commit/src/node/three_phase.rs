//! The steps that three-phase commit (3PC) adds: the precommit round, and the termination protocol.
//!
//! Before it commits, the coordinator tells the participants that all have voted yes, and they
//! enter the precommitted phase. This round lets the participants finish without the coordinator.
//!
//! A participant that times out in doubt becomes the backup coordinator, and asks the others for
//! their phases. It adopts any decision that it finds. Otherwise it commits if some participant is
//! precommitted, and aborts if none is.
//!
//! Numbers in brackets refer to the rules in `docs/systems/commit.md`.

use super::{Msg, Node, PARTICIPANTS, Phase, Timer, record_rule, rules};
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Out, To};

impl Node {
    /// Precommits, and tells the `count` participants in `to` to do the same. Commits at once if
    /// there are none [7].
    pub(super) fn precommit(&mut self, to: To, count: u32, out: &mut Out<Self>) {
        debug_assert!(self.context.settings.three_phases, "only 3PC precommits");
        self.enter(Phase::Precommitted, out);
        if count == 0 {
            return self.decide(Phase::Committed, out);
        }
        out.send_to(to, Msg::Precommit);
        self.collect(Timer::PrecommitAcks, Msg::PrecommitAck, count, out);
    }

    /// Precommits and acknowledges, if this node is in doubt [7].
    pub(super) fn acknowledge_precommit(&mut self, to: NodeId, out: &mut Out<Self>) {
        if self.phase.is_in_doubt() {
            self.enter(Phase::Precommitted, out);
            out.send(to, Msg::PrecommitAck);
        }
    }

    /// Takes over as the backup coordinator, and asks the other participants for their phases [8].
    pub(super) fn take_over(&mut self, out: &mut Out<Self>) {
        debug_assert!(
            !self.is_coordinator() && self.phase.is_in_doubt(),
            "the backup coordinator is a participant in doubt"
        );
        record_rule(rules::TAKE_OVER, out);
        let peers = self.participants() - 1;
        if peers == 0 {
            return self.terminate(out);
        }
        out.send_to(PARTICIPANTS, Msg::StateRequest);
        self.collect(Timer::Reports, Msg::StateReport(self.phase), peers, out);
    }

    /// Reports this node's phase to a backup coordinator. A restarted node in doubt stays silent,
    /// because it may have missed a round [8].
    pub(super) fn report(&mut self, to: NodeId, out: &mut Out<Self>) {
        self.withdraw(out);
        if self.phase.is_final() || !self.has_restarted {
            out.send(to, Msg::StateReport(self.phase));
        }
    }

    /// Counts a decision request at a coordinator that restarted in doubt [9].
    ///
    /// In 3PC, only participants that restarted in doubt send such a request. Once all of them have
    /// done so, no node has decided and only the coordinator can, so it repeats the precommit
    /// round.
    pub(super) fn count_recovered(&mut self, sender: AuthenticatedSender, out: &mut Out<Self>) {
        if self.recovered.insert(sender) && self.recovered.count() == self.participants() {
            record_rule(rules::TOTAL_FAILURE, out);
            self.precommit(PARTICIPANTS, self.participants(), out);
        }
    }

    /// Finishes the termination protocol, by deciding from the state reports and this node's own
    /// phase [8].
    pub(super) fn terminate(&mut self, out: &mut Out<Self>) {
        let reports = std::mem::take(&mut self.reports);
        let phases = || reports.iter().map(|(_, phase)| *phase).chain([self.phase]);
        if let Some(decision) = phases().find(|phase| phase.is_final()) {
            self.decide(decision, out);
        } else if phases().any(|phase| phase == Phase::Precommitted) {
            // Before committing, precommit the participants that are only prepared.
            record_rule(rules::SOME_PRECOMMITTED, out);
            let participants = self.context.membership.nodes_of(1).map(NodeId);
            let is_behind = |node: &NodeId| reports.contains(&(*node, Phase::Prepared));
            let behind: Vec<NodeId> = participants.filter(is_behind).collect();
            let count = behind.len() as u32;
            self.precommit(To::These(behind.into()), count, out);
        } else {
            record_rule(rules::NONE_PRECOMMITTED, out);
            self.decide(Phase::Aborted, out);
        }
    }
}
