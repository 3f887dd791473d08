//! A client, which sends requests, times out, retries and fails over [10, 12, 13].
//!
//! A client sends to one load balancer, or directly to one server. After a timeout or a rejection
//! it retries, with optional exponential backoff, until its attempts are used up. A timeout also
//! makes it switch to the other load balancer, if there are two.
//!
//! An optional retry budget limits retries to a share of the requests. Each new request earns a
//! fraction of a token, and each retry costs a whole token.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

mod recent;

use super::{BALANCERS, Msg, NodeContext, SERVERS, Service, Timer, flaw, label, result_of, rules};
use quorumscope_engine::model::protocol::{
    Claim, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted, op_names,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::skips;
use quorumscope_engine::text;
use recent::RecentStats;

pub(super) use recent::{Count, MAX_COMPLETED};

/// The cost of one retry in the retry budget's token bucket, which counts in thousandths [13].
const TOKEN: u32 = 1000;
const MAX_TOKENS: u32 = 10 * TOKEN;

/// The state of a client: its outstanding requests, its retry budget and its statistics.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) context: NodeContext,
    /// The load balancer or server to which requests go.
    pub(super) target: NodeId,
    pending: SortedMap<u32, Outstanding>,
    deadlines: Deadlines<u32>,
    tokens: u32,
    dedup: Deduplicator,
    pub(super) stats: ClientStats,
    pub(super) recent: RecentStats,
}

/// Counters that survive restarts.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ClientStats {
    pub(super) answered: u64,
    pub(super) degraded: u64,
    pub(super) failed: u64,
    pub(super) wasted: u64,
    pub(super) retries: u64,
}

/// An outstanding request.
#[derive(Clone, Copy, Debug)]
struct Outstanding {
    op: Op,
    attempt: u32,
    /// The target of the latest attempt.
    sent_to: NodeId,
    /// Whether the request is waiting for its backoff to end, rather than for a response.
    backing_off: bool,
    due: i64,
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        let index = context.id().0 - context.membership.servers();
        let role = if context.settings.by_name {
            SERVERS
        } else {
            BALANCERS
        };
        // Client i sends to target i mod n [10].
        let targets = context.membership.nodes_of(role);
        let target = NodeId(targets.start + index % targets.len().max(1) as u16);
        Self {
            context,
            target,
            pending: SortedMap::new(),
            deadlines: Deadlines::new(),
            tokens: 0,
            dedup: Deduplicator::default(),
            stats: ClientStats::default(),
            recent: RecentStats::default(),
        }
    }

    pub(super) fn rebooted(&self) -> Self {
        Self {
            pending: self.pending.clone(),
            dedup: self.dedup.rebooted(),
            stats: self.stats,
            recent: self.recent.clone(),
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the client's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a message that the client still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(
        &mut self,
        input: Input<'_, Service>,
        moment: &Moment,
        out: &mut Out<Service>,
    ) {
        let now = moment.local();
        match input {
            // After a restart, all timeouts start again.
            Input::Start => {
                let span = self.context.settings.timeout;
                for (number, pending) in self.pending.iter_mut() {
                    pending.due = self.deadlines.set(now, span, number);
                }
            }
            Input::Request(op) => {
                let earned = self.context.settings.budget.unwrap_or(0);
                self.tokens = (self.tokens + earned).min(MAX_TOKENS);
                out.record_rule(rules::ASK, label(op));
                self.send_attempt(op, 1, now, out);
            }
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(number) = self.deadlines.due(now) {
                    self.on_timeout(number, now, out);
                }
            }
            Input::Message { msg, .. } => match *msg {
                Msg::Response { op, degraded } => self.on_response(op, degraded, now, out),
                Msg::Rejection { op, name } => self.on_rejection(op, name, now, out),
                _ => {}
            },
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Sends one attempt of a request to the current target, and starts its timeout.
    fn send_attempt(&mut self, op: Op, attempt: u32, now: i64, out: &mut Out<Service>) {
        let sequence = self.dedup.next(self.target);
        out.send(
            self.target,
            Msg::Request {
                op,
                attempt,
                sequence,
            },
        );
        let due = self
            .deadlines
            .set(now, self.context.settings.timeout, op.number);
        self.stats.retries += u64::from(attempt > 1);
        let counter = if attempt > 1 {
            Count::Retry
        } else {
            Count::First
        };
        self.recent.count(counter, now);
        let pending = Outstanding {
            op,
            attempt,
            sent_to: self.target,
            backing_off: false,
            due,
        };
        self.pending.insert(op.number, pending);
    }

    /// Handles a request's timeout, or the end of its backoff.
    fn on_timeout(&mut self, number: u32, now: i64, out: &mut Out<Service>) {
        let Some(&pending) = self.pending.get(number) else {
            return;
        };
        if pending.backing_off {
            out.record_rule(rules::AGAIN, label(pending.op));
            return self.send_attempt(pending.op, pending.attempt + 1, now, out);
        }
        // Fail over only if the attempt that timed out went to the current balancer [12].
        if pending.sent_to == self.target || self.context.flawed(flaw::ANY_TIMEOUT) {
            self.fail_over(pending.op, out);
        }
        self.retry_or_fail(pending, now, out);
    }

    /// Switches to the other load balancer, if there are two.
    fn fail_over(&mut self, op: Op, out: &mut Out<Service>) {
        let balancers = self.context.membership.nodes_of(BALANCERS);
        if !self.context.settings.by_name && balancers.len() > 1 {
            out.record_rule(rules::OTHER_DOOR, label(op));
            self.target = NodeId(
                balancers.start + (self.target.0 - balancers.start + 1) % balancers.len() as u16,
            );
        }
    }

    /// Retries or gives up after a rejection. The rejection of an earlier attempt is ignored.
    fn on_rejection(&mut self, op: Op, attempt: u32, now: i64, out: &mut Out<Service>) {
        let pending = self.pending.get(op.number).copied();
        if let Some(pending) =
            pending.filter(|pending| pending.attempt == attempt && !pending.backing_off)
        {
            self.deadlines.cancel(pending.due, op.number);
            self.retry_or_fail(pending, now, out);
        }
    }

    /// Retries a request, at once or after a backoff, or gives up if the attempts or the budget are
    /// exhausted [13].
    fn retry_or_fail(&mut self, pending: Outstanding, now: i64, out: &mut Out<Service>) {
        let Outstanding { op, attempt, .. } = pending;
        let settings = &self.context.settings;
        let has_budget = settings.budget.is_some() && !self.context.flawed(flaw::NO_CAP);
        let may_retry = attempt < settings.attempts || self.context.flawed(flaw::NO_CAP);
        if !may_retry || (has_budget && self.tokens < TOKEN) {
            self.pending.remove(op.number);
            if self.context.flawed(flaw::FORGETS) {
                return;
            }
            self.stats.failed += 1;
            self.recent.count(Count::Failed, now);
            self.recent.complete(op.number);
            out.record_rule(rules::GIVE_UP, label(op));
            let degraded = false;
            return out.claim(Claim::Failed { op, degraded });
        }
        if has_budget {
            self.tokens -= TOKEN;
        }
        // The backoff doubles with each attempt. The cap on the shift prevents an overflow.
        let backoff = settings.backoff.times(1 << (attempt - 1).min(31));
        if backoff.0 == 0 {
            out.record_rule(rules::AGAIN, label(op));
            return self.send_attempt(op, attempt + 1, now, out);
        }
        let due = self.deadlines.set(now, backoff, op.number);
        let backing_off = true;
        self.pending.insert(
            op.number,
            Outstanding {
                backing_off,
                due,
                ..pending
            },
        );
    }

    /// Accepts the first response; later ones are counted as wasted [13].
    fn on_response(&mut self, op: Op, degraded: bool, now: i64, out: &mut Out<Service>) {
        let pending = self.pending.remove(op.number);
        if let Some(pending) = pending {
            self.deadlines.cancel(pending.due, op.number);
        } else if !skips!(self.context, flaw::COUNTS_TWICE, [op = &op]) {
            self.stats.wasted += 1;
            return;
        }
        self.recent.complete(op.number);
        if degraded {
            self.stats.degraded += 1;
            out.record_rule(rules::DEFAULT, label(op));
            return out.claim(Claim::Failed { op, degraded });
        }
        self.stats.answered += 1;
        self.recent.count(Count::Answered, now);
        out.record_rule(rules::ACCEPT, label(op));
        out.claim(Claim::Answered {
            op,
            result: result_of(op),
            by: 1,
            early: false,
        });
    }

    /// Returns the number of outstanding requests.
    pub(super) const fn pending_count(&self) -> usize {
        self.pending.len()
    }

    /// Returns whether the client would still accept a response to a request.
    pub(super) fn waits_for(&self, op: Op) -> bool {
        self.pending.get(op.number).is_some()
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let retrying = self.pending.values().any(|pending| pending.attempt > 1);
        NodeSummary {
            phase: match (self.pending.is_empty(), retrying) {
                (true, _) => text!("idle"),
                (false, false) => text!("waiting"),
                (false, true) => text!("retrying"),
            },
            done: self.stats.answered + self.stats.degraded,
            waiting: self.pending.len() as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let ClientStats {
            answered,
            degraded,
            failed,
            wasted,
            retries,
        } = self.stats;
        NodeDetails {
            summary: self.summary(),
            waiting: op_names(&mut self.pending.values().map(|pending| pending.op)),
            facts: vec![
                (text!("asks"), self.context.membership.name(self.target)),
                counted(text!("answered"), answered),
                counted(text!("degraded"), degraded),
                counted(text!("failed"), failed),
                counted(text!("open"), self.pending.len() as u64),
                counted(text!("retries"), retries),
                counted(text!("wasted"), wasted),
            ],
            ..NodeDetails::default()
        }
    }
}
