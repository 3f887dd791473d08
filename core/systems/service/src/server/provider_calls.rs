//! A server's calls to external providers: timeouts, fallback and circuit breakers [19, 20].
//!
//! A server tries the providers in order, and moves to the next after a timeout. If none replies,
//! the server sends a fallback response or a rejection.
//!
//! Each provider has a circuit breaker, which opens after several consecutive timeouts. The server
//! skips that provider while the breaker is open, and then lets one trial call decide whether to
//! use it again.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::{PROVIDERS, label, rules};
use super::{Job, Msg, Server, Service, reject};
use quorumscope_engine::model::protocol::{NodeId, Out, counted};
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::{t, text};

/// A server's calls to external providers.
#[derive(Clone, Debug)]
pub(crate) struct Calls {
    pending: SortedMap<u32, PendingCall>,
    next: u32,
    /// The circuit breakers, indexed by provider.
    pub(crate) breakers: Vec<Breaker>,
    timeouts: u64,
    degraded: u64,
}

#[derive(Clone, Copy, Debug)]
struct PendingCall {
    job: Job,
    /// The provider's index.
    provider: u16,
    due: i64,
}

/// The circuit breaker: whether a provider is called at all [20; Nygard, Release It!].
#[derive(Clone, Copy, Debug)]
pub(crate) enum Breaker {
    /// Calls pass. The value is the number of consecutive timeouts.
    Closed(u32),
    /// Calls are blocked until this local time.
    Open(i64),
    /// The outcome of the trial call with this number closes or reopens the breaker.
    HalfOpen(u32),
}

impl Calls {
    pub(super) fn new(providers: u16) -> Self {
        Self {
            pending: SortedMap::new(),
            next: 0,
            breakers: vec![Breaker::Closed(0); providers.into()],
            timeouts: 0,
            degraded: 0,
        }
    }

    /// Returns the state after a restart, in which call numbers are not reused.
    pub(super) fn rebooted(&self) -> Self {
        Self {
            next: self.next,
            timeouts: self.timeouts,
            degraded: self.degraded,
            ..Self::new(self.breakers.len() as u16)
        }
    }

    /// Returns the number of outstanding calls.
    pub(crate) fn pending_count(&self) -> usize {
        self.pending.len()
    }

    /// Returns the names and values that the node inspector shows, which are empty without a
    /// provider.
    pub(super) fn facts(&self) -> Vec<(&'static str, String)> {
        if self.breakers.is_empty() {
            return Vec::new();
        }
        let breaker = |breaker: &Breaker| match breaker {
            Breaker::Closed(_) => text!("closed"),
            Breaker::Open(_) => text!("open"),
            Breaker::HalfOpen(_) => "half open",
        };
        let breakers: Vec<&str> = self.breakers.iter().map(breaker).map(t).collect();
        vec![
            counted(text!("calls"), self.pending.len() as u64),
            counted("calls without an answer", self.timeouts),
            counted(text!("defaults"), self.degraded),
            (text!("breakers"), breakers.join(", ")),
        ]
    }
}

impl Server {
    /// Calls a provider for a processed request, or replies at once if there is none.
    pub(super) fn call_provider_or_reply(&mut self, job: Job, now: i64, out: &mut Out<Service>) {
        if self.calls.breakers.is_empty() {
            self.reply(&job, false, out);
        } else {
            self.call(job, 0, now, out);
        }
    }

    /// Calls the first provider with an index of at least `from` whose circuit breaker allows it.
    /// If there is none, sends the fallback response or a rejection.
    fn call(&mut self, job: Job, from: u16, now: i64, out: &mut Out<Service>) {
        let number = self.calls.next;
        let providers = self.calls.breakers.len() as u16;
        let Some(provider) = (from..providers).find(|index| self.may_call(*index, now, number))
        else {
            return self.fall_back(job, out);
        };
        self.calls.next += 1;
        let to = NodeId(self.context.membership.nodes_of(PROVIDERS).start + provider);
        let sequence = self.dedup.next(to);
        out.record_rule(rules::CALL, label(job.op));
        out.send(
            to,
            Msg::Call {
                call: number,
                op: job.op,
                sequence,
            },
        );
        let span = self.context.settings.call_timeout;
        let due = self.deadlines.set(now, span, number);
        let call = PendingCall { job, provider, due };
        self.calls.pending.insert(number, call);
    }

    /// Returns whether the provider's breaker lets call `number` through. If the breaker's open
    /// time is over, this call becomes its trial call.
    fn may_call(&mut self, provider: u16, now: i64, number: u32) -> bool {
        let breaker = &mut self.calls.breakers[usize::from(provider)];
        match *breaker {
            Breaker::Closed(_) => true,
            Breaker::Open(until) if now >= until => {
                *breaker = Breaker::HalfOpen(number);
                true
            }
            Breaker::Open(_) | Breaker::HalfOpen(_) => false,
        }
    }

    /// Handles a provider's reply by updating its breaker and answering the request. A reply after
    /// the timeout is ignored.
    pub(super) fn on_call_reply(&mut self, number: u32, out: &mut Out<Service>) {
        let Some(call) = self.calls.pending.remove(number) else {
            return;
        };
        self.deadlines.cancel(call.due, number);
        let breaker = &mut self.calls.breakers[usize::from(call.provider)];
        match breaker {
            Breaker::HalfOpen(trial) if *trial == number => {
                *breaker = Breaker::Closed(0);
                out.record_rule(rules::CLOSE, label(call.job.op));
            }
            Breaker::Closed(timeouts) => *timeouts = 0,
            Breaker::HalfOpen(_) | Breaker::Open(_) => {}
        }
        self.reply(&call.job, false, out);
    }

    /// Handles the timeout of a provider call, which may open the breaker, and tries the next
    /// provider.
    pub(super) fn on_call_timeout(&mut self, number: u32, now: i64, out: &mut Out<Service>) {
        let Some(call) = self.calls.pending.remove(number) else {
            return;
        };
        self.calls.timeouts += 1;
        let settings = &self.context.settings;
        let open_until = now.saturating_add_unsigned(settings.open.0);
        let breaker = &mut self.calls.breakers[usize::from(call.provider)];
        let opens = match breaker {
            Breaker::Closed(timeouts) => {
                *timeouts += 1;
                settings.breaker > 0 && *timeouts >= settings.breaker
            }
            Breaker::HalfOpen(trial) => *trial == number,
            Breaker::Open(_) => false,
        };
        if opens {
            *breaker = Breaker::Open(open_until);
            out.record_rule(rules::OPEN, label(call.job.op));
        }
        self.call(call.job, call.provider + 1, now, out);
    }

    /// Replies with the fallback value if there is one, and otherwise rejects the request.
    fn fall_back(&mut self, job: Job, out: &mut Out<Service>) {
        if self.context.settings.fallback {
            self.calls.degraded += 1;
            out.record_rule(rules::FALL_BACK, label(job.op));
            self.reply(&job, true, out);
        } else {
            self.counters.rejected += 1;
            out.record_rule(rules::NO_PROVIDER, label(job.op));
            reject(job, out);
        }
    }
}
