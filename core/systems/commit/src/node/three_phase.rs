//! What three-phase commit adds: the precommit round, and the termination protocol.

use super::{Msg, Node, PARTICIPANTS, Phase, Timer, record_rule, rules};
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Out, To};

impl Node {
    /// Precommits, and tells `count` participants to do so [7].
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

    /// Becomes the backup coordinator [8].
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

    /// A restarted node in doubt stays silent: it may have missed a round [8].
    pub(super) fn report(&mut self, to: NodeId, out: &mut Out<Self>) {
        self.withdraw(out);
        if self.phase.is_final() || !self.has_restarted {
            out.send(to, Msg::StateReport(self.phase));
        }
    }

    /// Counts a decision request at a coordinator that restarted in doubt. In 3PC only participants
    /// that restarted in doubt send one, so once all have, no node has decided and only the
    /// coordinator can [9].
    pub(super) fn count_recovered(&mut self, sender: AuthenticatedSender, out: &mut Out<Self>) {
        if self.recovered.insert(sender) && self.recovered.count() == self.participants() {
            record_rule(rules::TOTAL_FAILURE, out);
            self.precommit(PARTICIPANTS, self.participants(), out);
        }
    }

    /// Decides by the state reports, and by its own phase [8].
    pub(super) fn terminate(&mut self, out: &mut Out<Self>) {
        let reports = std::mem::take(&mut self.reports);
        let phases = || reports.iter().map(|(_, phase)| *phase).chain([self.phase]);
        if let Some(decision) = phases().find(|phase| phase.is_final()) {
            self.decide(decision, out);
        } else if phases().any(|phase| phase == Phase::Precommitted) {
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
