//! Lets a client have several requests in flight, by running several copies of a sequential client.
//!
//! Each copy is an *identity*, and has at most one request outstanding. The workload assigns each
//! request to an identity ([`Op::identity`]), and [`Identities`] routes inputs to the right copy.
//! The copies share the node's single timer through a queue of deadlines.

use super::deadlines::Deadlines;
use crate::base::copy_on_write::make_mut;
use crate::model::protocol::{Effect, Input, Moment, NodeDetails, NodeSummary, Op, Out, Protocol};
use std::rc::Rc;

/// A client that has one request outstanding at a time.
pub trait Sequential<P: Protocol>: Identity {
    /// The client's only timer.
    const TIMER: P::Timer;

    /// Returns the request that a message answers, if any.
    fn answered_by(msg: &P::Msg) -> Option<Op>;

    /// Handles one input.
    fn handle(&mut self, input: Input<'_, P>, out: &mut Out<P>);
}

/// The state that a sequential client exposes for display.
pub trait Identity: Clone {
    /// Returns the outstanding request, if any.
    fn current(&self) -> Option<Op>;
    /// Returns the summary for the client's card and for reports.
    fn summary(&self) -> NodeSummary;
    /// Returns the details for the inspector.
    fn details(&self) -> NodeDetails;
}

/// The identities of one client.
#[derive(Clone, Debug)]
pub struct Identities<C> {
    /// Each identity, with the last deadline that it set.
    all: Vec<(Rc<C>, i64)>,
    deadlines: Deadlines<u16>,
}

impl<C: Identity> Identities<C> {
    /// Creates `count` copies of a client, but at least one.
    pub fn new(count: u16, client: C) -> Self {
        Self {
            all: vec![(Rc::new(client), 0); count.max(1).into()],
            deadlines: Deadlines::new(),
        }
    }

    /// Passes an input to the identities that it concerns.
    #[inline(always)]
    pub fn step<P: Protocol>(&mut self, input: Input<'_, P>, moment: &Moment, out: &mut Out<P>)
    where
        C: Sequential<P>,
    {
        match &mut self.all[..] {
            // A single identity can use the node's timer directly.
            [(only, _)] => make_mut(only).handle(input, out),
            _ => self.step_several(input, moment.monotonic(), out),
        }
    }

    #[inline(never)]
    fn step_several<P: Protocol>(&mut self, input: Input<'_, P>, now: i64, out: &mut Out<P>)
    where
        C: Sequential<P>,
    {
        match input {
            Input::Request(op) => self.step_one(op.identity, input, now, out),
            Input::Message { msg, .. } => {
                if let Some(op) = C::answered_by(msg) {
                    self.step_one(op.identity, input, now, out);
                }
            }
            Input::Timer(_) => {
                let fired = self.deadlines.fired(now);
                // Collect the due identities before handling any. A forced timeout comes early, so
                // a deadline set in response might also lie before `fired`.
                for identity in Vec::from_iter(std::iter::from_fn(|| self.deadlines.due(fired))) {
                    self.step_one(identity, input, now, out);
                }
            }
            _ => (0..self.all.len() as u16)
                .for_each(|identity| self.step_one(identity, input, now, out)),
        }
        self.deadlines.arm_exactly(now, C::TIMER, out);
    }

    /// Passes an input to one identity, and turns its timer effects into deadlines.
    fn step_one<P: Protocol>(
        &mut self,
        identity: u16,
        input: Input<'_, P>,
        now: i64,
        out: &mut Out<P>,
    ) where
        C: Sequential<P>,
    {
        let Some((client, due)) = self.all.get_mut(usize::from(identity)) else {
            return;
        };
        let mut effects: Vec<Effect<P>> = Vec::new();
        make_mut(client).handle(input, &mut effects);
        for effect in effects {
            match effect {
                Effect::SetTimer(_, span) => {
                    self.deadlines.cancel(*due, identity);
                    *due = self.deadlines.set(now, span, identity);
                }
                Effect::CancelTimer(_) => self.deadlines.cancel(*due, identity),
                other => other.emit(out),
            }
        }
    }

    /// Returns the client after a restart. `reboot` restarts a single identity.
    #[must_use]
    pub fn rebooted(&self, reboot: impl Fn(&C) -> C) -> Self {
        Self {
            all: self
                .iter()
                .map(|client| (Rc::new(reboot(client)), 0))
                .collect(),
            deadlines: Deadlines::new(),
        }
    }

    fn iter(&self) -> impl Iterator<Item = &C> {
        self.all.iter().map(|entry| &*entry.0)
    }

    /// Returns the identity with the oldest outstanding request, or else the first.
    pub fn oldest(&self) -> &C {
        let age = |client: &&C| client.current().map_or(u32::MAX, |op| op.number);
        self.iter().min_by_key(age).unwrap_or(&self.all[0].0)
    }

    /// Returns the summary of the [oldest](Self::oldest) identity, with the counts of all
    /// identities added up.
    pub fn summary(&self) -> NodeSummary {
        let mut total = NodeSummary {
            done: 0,
            waiting: 0,
            ..self.oldest().summary()
        };
        for summary in self.iter().map(C::summary) {
            total.done += summary.done;
            total.waiting += summary.waiting;
        }
        total
    }

    /// Returns the details of the [oldest](Self::oldest) identity, with the waiting requests of all
    /// identities.
    pub fn details(&self) -> NodeDetails {
        let mut waiting = Vec::new();
        self.iter()
            .for_each(|client| waiting.append(&mut client.details().waiting));
        NodeDetails {
            summary: self.summary(),
            waiting,
            ..self.oldest().details()
        }
    }

    /// Returns the approximate size in bytes.
    pub const fn bytes(&self) -> usize {
        self.all.len() * size_of::<C>()
    }
}
