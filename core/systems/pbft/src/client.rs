//! The client: sends to the primary, retransmits to all, accepts f + 1 matching replies (§4.1).

use super::message::Msg;
use super::replica::primary;
use super::{NodeContext, Pbft, Timer, flaw, rules};
use quorumscope_bft::request::request_label;
use quorumscope_bft::session::Session;
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, DiskState, Input, NodeDetails, NodeId, NodeSummary, Op, Out, Voters,
};
use quorumscope_engine::shared::identities::{Identity, Sequential};
use quorumscope_engine::{skipped, skips};

/// A client of the service: one request at a time.
#[derive(Clone, Debug)]
pub struct Client {
    context: NodeContext,
    /// The highest view that f + 1 replicas have reported; it determines the presumed primary.
    view: u32,
    /// The view in each replica's reply to the current request.
    views: Vec<(NodeId, u32)>,
    /// Whether the current request goes by the read-only path.
    reading: bool,
    session: Session,
    /// The tentative replies to the current request, if that is ordered.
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
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            context,
            view: 0,
            views: Vec::new(),
            reading: false,
            session: Session::default(),
            tentative: Vec::new(),
        }
    }

    /// The number of replicas.
    pub(super) const fn replicas(&self) -> u32 {
        self.context.quorums.n
    }

    fn send_next(&mut self, out: &mut Out<Pbft>) {
        let Some(op) = self.session.begin_next() else {
            return;
        };
        self.reading = op.read && self.context.settings.read_only;
        out.because(rules::SEND_REQUEST, request_label(op));
        if self.reading {
            out.multicast(Msg::Read(op));
        } else if self.context.settings.without_pre_prepare {
            out.multicast(Msg::Request(op));
        } else {
            let leader = primary(self.view, self.context.quorums.n);
            out.send(leader, Msg::Request(op));
        }
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    /// After a timeout or a restart, retransmits the request to all replicas.
    fn broadcast_request(&mut self, out: &mut Out<Pbft>) {
        let Some(op) = self.session.retry() else {
            return;
        };
        self.reading = false;
        out.because(rules::BROADCAST_REQUEST, request_label(op));
        out.multicast(Msg::Request(op));
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    #[inline(never)]
    fn on_reply(
        &mut self,
        from: AuthenticatedSender,
        view: u32,
        result: u64,
        tentative: bool,
        out: &mut Out<Pbft>,
    ) {
        if u32::from(from.sender().0) >= self.context.quorums.n {
            return;
        }
        self.views.retain(|(who, _)| *who != from.sender());
        self.views.push((from.sender(), view));
        let committed_quorum = self.committed_quorum();
        let matching = self.session.count(from, result, tentative);
        let count = matching.all.count();
        let committed = matching.committed.count() >= committed_quorum;
        if !committed && self.context.settings.tentative && !self.reading {
            let of_any_view = matching.committed.clone();
            self.note_tentative(from, view, result);
            let needed = self.tentative_quorum();
            if self.most_of_one_view(result, &of_any_view) < needed
                && !skips!(self.context, flaw::MIXES_VIEWS, count >= needed, [count])
            {
                return;
            }
        }
        if committed || count >= self.tentative_quorum() {
            let quorums = self.context.quorums;
            let (rule, needed) = match committed {
                true => (flaw::BELIEVES_ONE, quorums.weak()),
                false => (flaw::READS_WEAK, quorums.quorum),
            };
            skipped!(
                self.context,
                rule,
                count < needed,
                [from = from.sender(), count, needed]
            );
            self.accept(count, result, out);
        }
    }

    fn note_tentative(&mut self, sender: AuthenticatedSender, view: u32, result: u64) {
        let mut known = self.tentative.iter_mut();
        if let Some(replies) = known.find(|known| known.view == view && known.result == result) {
            replies.from.insert(sender);
            return;
        }
        let mut from = Voters::default();
        from.insert(sender);
        self.tentative.push(TentativeReplies { view, result, from });
    }

    /// The most replies with this result that count together: the committed ones, and the tentative
    /// ones of a single view [16].
    ///
    /// A view change keeps what a quorum has prepared in one view. Between two views, a third may
    /// have prepared another request, whose certificate then outranks the older one.
    fn most_of_one_view(&self, result: u64, committed: &Voters) -> u32 {
        let matching = self.tentative.iter().filter(|known| known.result == result);
        let counts = matching.map(|replies| {
            let mut all = committed.clone();
            all.merge(&replies.from);
            all.count()
        });
        counts.max().unwrap_or(0)
    }

    /// The number of matching committed replies needed.
    fn committed_quorum(&self) -> u32 {
        let quorums = self.context.quorums;
        match self.context.settings.reply_quorum {
            _ if self.context.flawed(flaw::BELIEVES_ONE) => 1,
            true => quorums.quorum,
            false => quorums.weak(),
        }
    }

    /// The number of matching replies needed if some are tentative or read-only (section 5.1).
    fn tentative_quorum(&self) -> u32 {
        let quorums = self.context.quorums;
        if self.reading && self.context.flawed(flaw::READS_WEAK) {
            return quorums.weak();
        }
        quorums.quorum
    }

    fn accept(&mut self, by: u32, result: u64, out: &mut Out<Pbft>) {
        let Some(op) = self.session.finish() else {
            return;
        };
        self.learn_view();
        out.because(rules::ACCEPT_REPLY, request_label(op));
        out.cancel_timer(Timer::Retry);
        out.claim(Claim::Answered {
            op,
            result,
            by,
            early: self.context.settings.tentative || self.context.settings.read_only,
        });
        self.views.clear();
        self.tentative.clear();
        self.send_next(out);
    }

    /// Advances to the highest view that f + 1 replicas have reported.
    fn learn_view(&mut self) {
        if self.views.iter().all(|(_, view)| *view <= self.view) {
            return;
        }
        let views = few_ascending(self.views.iter().map(|(_, view)| (*view).into()));
        let reported = views.iter().rev().nth(self.context.quorums.f as usize);
        self.view = self.view.max(reported.map_or(0, |view| *view as u32));
    }

    /// The client after a restart, which has forgotten the view.
    pub(super) fn rebooted(&self, kept: DiskState) -> Self {
        Self {
            session: self.session.rebooted(kept),
            ..Self::new(self.context.clone())
        }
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
            Input::Done(_) | Input::Event { .. } => {}
            _ => {}
        }
    }
}

impl Identity for Client {
    fn current(&self) -> Option<Op> {
        self.session.current()
    }

    fn summary(&self) -> NodeSummary {
        let needed = match self.reading {
            true => self.tentative_quorum(),
            false => self.committed_quorum(),
        };
        NodeSummary {
            round: self.view,
            leader: Some(primary(self.view, self.context.quorums.n)),
            ..self.session.summary(needed)
        }
    }

    fn details(&self) -> NodeDetails {
        let mut details = self.session.details(self.summary(), self.context.cast);
        let primary = primary(self.view, self.context.quorums.n).to_string();
        details.facts.insert(0, ("assumed primary", primary));
        details
    }
}

#[cfg(test)]
mod tests;
