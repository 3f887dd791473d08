//! Implements the pBFT client (section 4.1).
//!
//! Any single replica may lie, so the client accepts a result only when f + 1 replicas report it.
//! At least one of them is then correct. The client has one request outstanding at a time.
//!
//! `send_next` sends a request to the presumed primary, and `broadcast_request` repeats it to all
//! replicas after a timeout. `on_reply` collects replies until enough of them match, and `accept`
//! ends the request.
//!
//! Everything called tentative or read-only belongs to the optimisations of section 5.1, and can be
//! skipped on a first reading. A *tentative* reply is sent before the request has committed, and a
//! *read-only* request is not ordered at all. Both need a full quorum of matching replies.

use super::message::Msg;
use super::replica::{Replica, primary};
use super::{NodeContext, Pbft, Timer, flaw, rules};
use quorumscope_bft::node::ServiceClient;
use quorumscope_bft::request::request_label;
use quorumscope_bft::session::Session;
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, DiskState, Input, NodeDetails, NodeId, NodeSummary, Op, Out, Voters,
};
use quorumscope_engine::shared::identities::{Identity, Sequential};
use quorumscope_engine::{skipped, skips};

/// A client of the replicated service, which sends one request at a time.
#[derive(Clone, Debug)]
pub struct Client {
    context: NodeContext,
    /// The highest view that f + 1 replicas have reported; it determines the presumed primary.
    view: u32,
    /// The view in each replica's reply to the current request.
    reported_views: Vec<(NodeId, u32)>,
    /// Whether the current request takes the read-only path, which bypasses ordering.
    is_read_only: bool,
    /// The client's queue of requests, and the replies to the current request.
    session: Session,
    /// The tentative replies to the current request, grouped by view and result. Empty for a
    /// read-only request.
    tentative: Vec<TentativeReplies>,
}

/// The replicas that have prepared a request in one view, and computed the same result for it.
#[derive(Clone, Debug)]
struct TentativeReplies {
    view: u32,
    result: u64,
    from: Voters,
}

impl Client {
    /// Returns the number of replicas.
    pub(super) const fn replicas(&self) -> u32 {
        self.context.quorums.n
    }

    /// Returns the replica that this client believes to be the primary.
    const fn presumed_primary(&self) -> NodeId {
        primary(self.view, self.context.quorums.n)
    }

    /// Sends the next REQUEST(o, t, c), unless a request is still outstanding.
    fn send_next(&mut self, out: &mut Out<Pbft>) {
        let Some(op) = self.session.begin_next() else {
            return;
        };
        self.is_read_only = op.read && self.context.settings.read_only;
        out.record_rule(rules::SEND_REQUEST, request_label(op));
        if self.is_read_only {
            out.multicast(Msg::Read(op));
        } else if self.context.settings.without_pre_prepare {
            out.multicast(Msg::Request(op));
        } else {
            out.send(self.presumed_primary(), Msg::Request(op));
        }
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    /// Retransmits the current request to all replicas, after a timeout or a restart.
    ///
    /// Replicas that have executed the request reply again. The others relay it to the primary, and
    /// suspect a primary that ignores it.
    fn broadcast_request(&mut self, out: &mut Out<Pbft>) {
        let Some(op) = self.session.retry() else {
            return;
        };
        // The replies to a read may differ because of concurrent writes, so the retry is ordered
        // like any other request.
        self.is_read_only = false;
        out.record_rule(rules::BROADCAST_REQUEST, request_label(op));
        out.multicast(Msg::Request(op));
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    /// Counts a REPLY to the current request, and accepts its result once enough replicas agree.
    #[inline(never)]
    fn on_reply(
        &mut self,
        from: AuthenticatedSender,
        view: u32,
        result: u64,
        tentative: bool,
        out: &mut Out<Pbft>,
    ) {
        let replica = from.sender();
        // Only replies from replicas count.
        if u32::from(replica.0) >= self.context.quorums.n {
            return;
        }
        self.reported_views.retain(|(other, _)| *other != replica);
        self.reported_views.push((replica, view));

        let committed_quorum = self.committed_quorum();
        let matching = self.session.count(from, result, tentative);
        let count = matching.all.count();
        let is_committed = matching.committed.count() >= committed_quorum;
        // Tentative replies count together only if they come from the same view.
        if !is_committed && self.context.settings.tentative && !self.is_read_only {
            let committed = matching.committed.clone();
            self.note_tentative(from, view, result);
            let needed = self.tentative_quorum();
            if self.most_of_one_view(result, &committed) < needed
                && !skips!(self.context, flaw::MIXES_VIEWS, count >= needed, [count])
            {
                return;
            }
        }
        if is_committed || count >= self.tentative_quorum() {
            self.report_early_acceptance(replica, count, is_committed);
            self.accept(count, result, out);
        }
    }

    /// Records, for the explanation of the run, that a deliberate bug made the client accept too
    /// few replies.
    fn report_early_acceptance(&self, from: NodeId, count: u32, is_committed: bool) {
        let quorums = self.context.quorums;
        let (rule, needed) = if is_committed {
            (flaw::BELIEVES_ONE, quorums.weak())
        } else {
            (flaw::READS_WEAK, quorums.quorum)
        };
        skipped!(self.context, rule, count < needed, [from, count, needed]);
    }

    /// Adds the sender of a tentative reply to the group with the same view and result.
    fn note_tentative(&mut self, sender: AuthenticatedSender, view: u32, result: u64) {
        let mut groups = self.tentative.iter_mut();
        if let Some(group) = groups.find(|group| group.view == view && group.result == result) {
            group.from.insert(sender);
            return;
        }
        let mut from = Voters::default();
        from.insert(sender);
        self.tentative.push(TentativeReplies { view, result, from });
    }

    /// Returns the largest number of replies with this result that may be counted together: the
    /// committed replies, plus the tentative replies of a single view (rule 16 in
    /// `docs/systems/pbft.md`).
    ///
    /// Tentative replies from different views do not add up, because a view change only keeps what
    /// a quorum has prepared in one view. A view in between may have prepared another request,
    /// whose certificate then outranks the older certificate.
    fn most_of_one_view(&self, result: u64, committed: &Voters) -> u32 {
        let matching = self.tentative.iter().filter(|group| group.result == result);
        let counts = matching.map(|group| {
            let mut combined = committed.clone();
            combined.merge(&group.from);
            combined.count()
        });
        counts.max().unwrap_or(0)
    }

    /// Returns the number of matching committed replies needed. The default is f + 1, so that at
    /// least one is from a correct replica. The setting `reply_quorum` asks for a full quorum
    /// instead.
    fn committed_quorum(&self) -> u32 {
        let quorums = self.context.quorums;
        if self.context.flawed(flaw::BELIEVES_ONE) {
            1
        } else if self.context.settings.reply_quorum {
            quorums.quorum
        } else {
            quorums.weak()
        }
    }

    /// Returns the number of matching replies needed if some are tentative or read-only (section
    /// 5.1).
    fn tentative_quorum(&self) -> u32 {
        let quorums = self.context.quorums;
        if self.is_read_only && self.context.flawed(flaw::READS_WEAK) {
            return quorums.weak();
        }
        quorums.quorum
    }

    /// Returns how many matching replies will end the current request, judging by those so far.
    pub(super) fn replies_needed(&self) -> u32 {
        let is_tentative = match self.session.leading_replies() {
            Some(replies) => replies.committed.count() < replies.all.count(),
            None => self.is_read_only || self.context.settings.tentative,
        };
        if is_tentative {
            self.tentative_quorum()
        } else {
            self.committed_quorum()
        }
    }

    /// Accepts `result`, on which `replies` replicas agree, and sends the next request.
    fn accept(&mut self, replies: u32, result: u64, out: &mut Out<Pbft>) {
        let Some(op) = self.session.finish(result) else {
            return;
        };
        self.learn_view();
        out.record_rule(rules::ACCEPT_REPLY, request_label(op));
        out.cancel_timer(Timer::Retry);
        // The checkers must know if a result can be accepted before its request has committed.
        let may_be_tentative = self.context.settings.tentative || self.context.settings.read_only;
        out.claim(Claim::Answered {
            op,
            result,
            by: replies,
            early: may_be_tentative,
        });
        self.reported_views.clear();
        self.tentative.clear();
        self.send_next(out);
    }

    /// Advances to the highest view that f + 1 replicas have reported in their replies. The paper
    /// names no threshold. With f + 1, faulty replicas cannot send the client to a false view.
    fn learn_view(&mut self) {
        let views = || self.reported_views.iter().map(|(_, view)| *view);
        // Usually no replica reports a newer view, so there is nothing to sort.
        if views().all(|view| view <= self.view) {
            return;
        }
        let ascending = few_ascending(views().map(Into::into));
        let f = self.context.quorums.f as usize;
        // The (f + 1)-th highest view is the highest that f + 1 replicas have reached.
        if let Some(&confirmed) = ascending.iter().rev().nth(f) {
            self.view = self.view.max(confirmed as u32);
        }
    }
}

impl ServiceClient<Replica> for Client {
    fn new(context: NodeContext) -> Self {
        Self {
            session: Session::new(&context),
            context,
            view: 0,
            reported_views: Vec::new(),
            is_read_only: false,
            tentative: Vec::new(),
        }
    }

    /// Returns the client as it is after a restart, when it has forgotten the view.
    fn rebooted(&self, kept: DiskState) -> Self {
        Self {
            session: self.session.rebooted(kept),
            ..Self::new(self.context.clone())
        }
    }

    fn session(&self) -> &Session {
        &self.session
    }
}

impl Sequential<Pbft> for Client {
    const TIMER: Timer = Timer::Retry;

    fn answered_by(msg: &Msg) -> Option<Op> {
        match msg {
            Msg::Reply { op, .. } => Some(*op),
            _ => None,
        }
    }

    #[inline]
    fn handle(&mut self, input: Input<'_, Pbft>, out: &mut Out<Pbft>) {
        match input {
            Input::Request(op) => {
                self.session.submit(op);
                self.send_next(out);
            }
            Input::Message {
                from,
                msg:
                    Msg::Reply {
                        view,
                        op,
                        result,
                        tentative,
                    },
            } if self.session.awaits(*op) => {
                self.on_reply(from, *view, *result, *tentative, out);
            }
            // Do not resend on the first start: a request at time 0 was sent just before it.
            Input::Start if self.session.has_sent() => {}
            Input::Start | Input::Timer(Timer::Retry) => self.broadcast_request(out),
            _ => {}
        }
    }
}

impl Identity for Client {
    fn current(&self) -> Option<Op> {
        self.session.current()
    }

    fn summary(&self) -> NodeSummary {
        let needed = if self.is_read_only {
            self.tentative_quorum()
        } else {
            self.committed_quorum()
        };
        NodeSummary {
            round: self.view,
            leader: Some(self.presumed_primary()),
            ..self.session.summary(needed)
        }
    }

    fn details(&self) -> NodeDetails {
        let mut details = self
            .session
            .details(self.summary(), self.context.membership);
        let primary = self.presumed_primary().to_string();
        details.facts.insert(0, ("assumed primary", primary));
        details
    }
}

#[cfg(test)]
mod tests;
