//! Gossip [12]. The paper assumes that what one correct validator receives, all do.

use super::Validator;
use crate::log::{Decided, Rounds};
use crate::message::{Msg, label};
use crate::node::{Node, Timer};
use crate::{flaw, rules};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{NodeId, Out};
use std::rc::Rc;

impl Validator {
    pub(super) fn start_gossip_timer(&self, out: &mut Out<Node>) {
        if let Some(interval) = self.context.settings.gossip {
            out.set_timer(Timer::Gossip, interval);
        }
    }

    pub(super) fn gossip(&self, out: &mut Out<Node>) {
        out.because(rules::GOSSIP, label(self.height, 0, 0));
        out.multicast(Msg::Gossip(self.height, Rc::new(self.log.clone())));
        self.start_gossip_timer(out);
    }

    pub(super) fn on_gossip(
        &mut self,
        from: NodeId,
        height: u64,
        rounds: &Rounds,
        out: &mut Out<Node>,
    ) {
        if !self.is_well_formed(height, rounds) {
            return;
        }
        if height < self.height {
            if !self.context.flawed(flaw::KEEPS_DECISIONS) {
                out.because(rules::SUPPLY, label(height, 0, 0));
                out.send(from, Msg::Decision(height, Rc::new(self.decisions.clone())));
            }
        } else if rounds.end() > 0
            && let Some(log) = self.log_of(height)
        {
            log.merge(rounds);
            self.on_logged(height, 0..rounds.end(), out);
        }
    }

    /// Logs all decisions first, so that it starts no round of a height that is over.
    pub(super) fn on_decision(
        &mut self,
        first: u64,
        all: &PersistentList<Decided>,
        out: &mut Out<Node>,
    ) {
        for decided in all.since(first.max(self.height) as usize - 1) {
            let label = decided.proposal.body().label();
            if self.is_in_turn(&decided.proposal)
                && let Some(log) = self.log_of(label.sequence)
            {
                log.add_proposal(&decided.proposal);
                let votes = log.entry(label.view).votes_mut(decided.kind);
                votes.merge(label.digest, &decided.voters);
            }
        }
        self.apply_rules(0..self.log.end(), out);
    }
}
