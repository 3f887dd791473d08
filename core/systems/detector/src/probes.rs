//! SWIM's failure detection, by direct and indirect probes [17].
//!
//! In each protocol period, a node pings one peer, and takes the peers in turn. If no ack arrives
//! in time, the node asks k other nodes to ping that peer and to relay its ack. A single bad link
//! therefore does not cause a suspicion. The node suspects the peer only if the period ends without
//! any ack.
//!
//! Every message also carries updates from the module `gossip`.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use super::gossip::{Gossip, Member};
use super::{Algorithm, Monitor, Msg, Timer, flaw, rules};
use quorumscope_engine::model::protocol::{NodeId, Out};
use quorumscope_engine::skips;

/// SWIM's state: the current period's probe and the membership list.
#[derive(Clone, Debug)]
pub(super) struct Probes {
    /// The node being probed.
    pub(super) target: Option<NodeId>,
    /// The node that delivered the ack, once an ack has come: either the target or a node that
    /// relayed it.
    pub(super) acked_by: Option<NodeId>,
    /// How many nodes got a ping-req in this period; for display only.
    pub(super) helpers: usize,
    /// The membership list, including this node.
    pub(super) members: Vec<Member>,
}

impl Probes {
    pub(super) fn new(total: u16) -> Self {
        Self {
            target: None,
            acked_by: None,
            helpers: 0,
            members: vec![Member::default(); total.into()],
        }
    }
}

impl Monitor {
    /// Returns the next peer to probe, in round-robin order, so that every peer is probed once in n -
    /// 1 periods.
    fn next_target(&self) -> Option<NodeId> {
        let total = self.context.membership.total();
        // The distance cycles through 1 to n - 1. `max(2)` avoids a division by zero for a single
        // node.
        let distance = 1 + (self.count % u32::from(total.max(2) - 1)) as u16;
        (total > 1).then(|| NodeId((self.context.id().0 + distance) % total))
    }

    /// Returns the current period's target, unless its ack has arrived.
    pub(super) const fn unacked_target(&self) -> Option<NodeId> {
        match &self.algorithm {
            Algorithm::Probes(probe) if probe.acked_by.is_none() => probe.target,
            _ => None,
        }
    }

    /// Ends the period, suspecting a target that has not answered, and begins the next period with
    /// a new ping.
    pub(super) fn probe(&mut self, out: &mut Out<Self>) {
        if let Some(target) = self.unacked_target()
            && !self.suspects[target.index()]
        {
            self.suspect(target, out);
        }
        let target = self.next_target();
        debug_assert!(
            target != Some(self.context.id()),
            "a node never probes itself"
        );
        self.count += 1;
        if let Algorithm::Probes(probe) = &mut self.algorithm {
            (probe.target, probe.acked_by, probe.helpers) = (target, None, 0);
        }
        if let Some(target) = target {
            let period = self.count;
            let news = self.gossip(target);
            let ping = Msg::Ping {
                period,
                by: None,
                news,
            };
            out.send(target, ping);
            out.set_timer(Timer::Ack, self.context.settings.ack);
        }
    }

    /// On a ping timeout, sends a ping-req to k other nodes [17].
    pub(super) fn probe_indirectly(&mut self, out: &mut Out<Self>) {
        let Some(whom) = self.unacked_target() else {
            return;
        };
        let asks_nobody = skips!(self.context, flaw::ASKS_NOBODY, [peer = whom]);
        if asks_nobody {
            return self.suspect(whom, out);
        }
        let total = self.context.membership.total();
        let own_id = self.context.id();
        // The helpers are the k nodes that follow the target in node order, without this node.
        let after_target = (1..total).map(|distance| NodeId((whom.0 + distance) % total));
        let helpers = after_target.filter(|other| *other != own_id);
        let helpers: Vec<NodeId> = helpers.take(self.context.settings.k as usize).collect();
        if helpers.is_empty() {
            return;
        }
        if let Algorithm::Probes(probe) = &mut self.algorithm {
            debug_assert!(!helpers.contains(&whom), "the target relays no probe");
            probe.helpers = helpers.len();
        }
        out.record_rule(rules::SECOND_OPINION, super::period_label(self.count));
        for helper in helpers {
            let period = self.count;
            let news = self.gossip(helper);
            out.send(helper, Msg::PingReq { period, whom, news });
        }
    }

    /// Applies a message's gossip, and then answers a ping, probes on another node's behalf, relays
    /// an ack, or accepts an ack.
    pub(super) fn on_swim_message(&mut self, from: NodeId, msg: Msg, out: &mut Out<Self>) {
        let own_id = self.context.id();
        self.on_gossip(msg.gossip(), out);
        match msg {
            Msg::Ping { period, by, .. } => {
                let news = self.gossip(from);
                let ack = Msg::Ack {
                    period,
                    whom: own_id,
                    by,
                    news,
                };
                out.send(from, ack);
            }
            Msg::PingReq { period, whom, .. } => {
                let by = Some(from);
                let news = self.gossip(whom);
                out.send(whom, Msg::Ping { period, by, news });
            }
            Msg::Ack {
                period,
                whom,
                by: Some(by),
                ..
            } if by != own_id => {
                let ack = Msg::Ack {
                    period,
                    whom,
                    by: Some(by),
                    news: self.gossip(by),
                };
                out.send(by, ack);
            }
            Msg::Ack { period, whom, .. } => self.on_ack(from, period, whom, out),
            Msg::Heartbeat(_) => {}
        }
    }

    /// Completes the current probe. Acks from earlier periods are ignored.
    fn on_ack(&mut self, from: NodeId, period: u32, whom: NodeId, out: &mut Out<Self>) {
        let is_late = period != self.count && !self.context.flawed(flaw::OLD_ACKS);
        if is_late || self.unacked_target() != Some(whom) {
            return;
        }
        let Algorithm::Probes(probe) = &mut self.algorithm else {
            return;
        };
        probe.acked_by = Some(from);
        // Report trust only on the first ack. A suspicion ends by a refutation in the gossip, and
        // not by an ack.
        let had_acked = std::mem::replace(&mut probe.members[whom.index()].has_acked, true);
        if !had_acked && !self.suspects[whom.index()] {
            self.set_suspected(whom, false, out);
        }
    }

    /// Returns the updates to piggyback on a message to the node `to`.
    fn gossip(&mut self, to: NodeId) -> Gossip {
        let own_id = self.context.id();
        let suspects = &self.suspects;
        match &mut self.algorithm {
            Algorithm::Probes(probe) => {
                super::gossip::select_updates(&mut probe.members, suspects, own_id, to)
            }
            Algorithm::Heartbeats(_) => Gossip::default(),
        }
    }
}
