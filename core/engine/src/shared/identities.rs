//! A client with several requests in flight: one copy of a sequential client for each identity.
//!
//! The workload assigns each request to an identity ([`Op::identity`]). The copies share the node's
//! one timer.

use super::deadlines::Deadlines;
use crate::base::copy_on_write::make_mut;
use crate::model::protocol::{Effect, Input, Moment, NodeDetails, NodeSummary, Op, Out, Protocol};
use std::rc::Rc;

/// A client that has one request outstanding at a time.
pub trait Sequential<P: Protocol>: Identity {
    /// Its only timer.
    const TIMER: P::Timer;

    /// The request that a message answers, if any.
    fn answered_by(msg: &P::Msg) -> Option<Op>;

    /// Handles one input.
    fn handle(&mut self, input: Input<'_, P>, out: &mut Out<P>);
}

/// What such a client shows.
pub trait Identity: Clone {
    /// Its outstanding request.
    fn current(&self) -> Option<Op>;
    /// What its card and reports show.
    fn summary(&self) -> NodeSummary;
    /// What its inspector shows.
    fn details(&self) -> NodeDetails;
}

/// The identities of one client.
#[derive(Clone, Debug)]
pub struct Identities<C> {
    /// Each identity, and its last deadline.
    all: Vec<(Rc<C>, i64)>,
    deadlines: Deadlines<u16>,
}

impl<C: Identity> Identities<C> {
    /// `count` copies of a client; at least one.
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
                // A forced timeout comes early, so a new deadline may also lie before `fired`.
                for identity in Vec::from_iter(std::iter::from_fn(|| self.deadlines.due(fired))) {
                    self.step_one(identity, input, now, out);
                }
            }
            _ => (0..self.all.len() as u16).for_each(|it| self.step_one(it, input, now, out)),
        }
        self.deadlines.arm_exactly(now, C::TIMER, out);
    }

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

    /// The client after a restart, given what that makes of one identity.
    #[must_use]
    pub fn rebooted(&self, reboot: impl Fn(&C) -> C) -> Self {
        Self {
            all: self.iter().map(|it| (Rc::new(reboot(it)), 0)).collect(),
            deadlines: Deadlines::new(),
        }
    }

    fn iter(&self) -> impl Iterator<Item = &C> {
        self.all.iter().map(|it| &*it.0)
    }

    /// The identity with the oldest outstanding request, or else the first.
    pub fn oldest(&self) -> &C {
        let age = |it: &&C| it.current().map_or(u32::MAX, |op| op.number);
        self.iter().min_by_key(age).unwrap_or(&self.all[0].0)
    }

    /// The summary of the [oldest](Self::oldest), with the counts of all.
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

    /// The details of the [oldest](Self::oldest), with the requests of all.
    pub fn details(&self) -> NodeDetails {
        let mut waiting = Vec::new();
        self.iter()
            .for_each(|it| waiting.append(&mut it.details().waiting));
        NodeDetails {
            summary: self.summary(),
            waiting,
            ..self.oldest().details()
        }
    }

    /// The approximate size in bytes.
    pub const fn bytes(&self) -> usize {
        self.all.len() * size_of::<C>()
    }
}
