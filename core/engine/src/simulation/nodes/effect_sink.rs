//! Connects a protocol's typed effects to the untyped engine.
//!
//! A node emits messages and timers of the protocol's own types, but the engine handles only
//! numbers. [`EffectSink`] is the `out` argument of a step. It stores each typed value in
//! [`Pending`] under a number, and at once passes that number to the [`Run`].

use super::{Bodies, Body, TwinId};
use crate::base::copy_on_write::make_mut;
use crate::base::time::Span;
use crate::model::protocol::{
    Claim, Effects, Label, Message, NodeId, Op, Protocol, Resource, Rule, To,
};
use crate::model::sizes::Sizes;
use crate::simulation::Run;
use crate::trace::EventId;
use crate::trace::annotation::Annotation;
use crate::trace::event_log::set_or_push;
use std::rc::Rc;

/// The message bodies, timers and pieces of work of a run's nodes, by number.
#[derive(Clone)]
pub(crate) struct Pending<P: Protocol> {
    /// The message bodies, by number. A discarded body stays here until its slot is reused.
    pub(crate) bodies: Vec<Rc<P::Msg>>,
    /// The numbers of discarded bodies, which are free for reuse.
    free: Vec<u32>,
    /// The protocol's identifier for each timer.
    pub(crate) timers: Vec<P::Timer>,
    /// The protocol's identifier for each work item.
    pub(crate) pieces: Vec<P::Timer>,
    /// The running timers of each node.
    pub(crate) running: Vec<Rc<RunningTimers<P::Timer>>>,
}

/// A sorted list of timers, each as (twin, name, number).
type RunningTimers<T> = Vec<(u8, T, u32)>;

impl<P: Protocol> Pending<P> {
    pub(crate) fn new(nodes: usize) -> Self {
        let no_timers = Rc::default();
        Self {
            bodies: Vec::new(),
            free: Vec::new(),
            timers: Vec::new(),
            pieces: Vec::new(),
            running: vec![no_timers; nodes],
        }
    }

    /// Returns the sink for the effects of a step that the event `cause` has triggered.
    #[inline(always)]
    pub(crate) fn sink<'a>(
        &'a mut self,
        run: &'a mut Run,
        who: TwinId,
        cause: EventId,
    ) -> EffectSink<'a, P> {
        EffectSink {
            run,
            pending: self,
            who,
            cause,
        }
    }

    /// Stores a body under a free number.
    #[inline]
    pub(crate) fn store(&mut self, msg: P::Msg) -> Body {
        let kind = msg.kind() as u8;
        let label = msg.label();
        let number = self.number();
        // Reuse the allocation of a discarded body, unless that allocation is still shared.
        match self.bodies.get_mut(number as usize).and_then(Rc::get_mut) {
            Some(discarded) => *discarded = msg,
            None => self.put(number, Rc::new(msg)),
        }
        Body {
            number,
            kind,
            label,
            forged: false,
        }
    }

    /// Stores a second reference to a message body under a new number.
    pub(crate) fn copy(&mut self, body: &Body) -> Body {
        let number = self.number();
        self.put(number, self.bodies[body.number as usize].clone());
        Body { number, ..*body }
    }

    /// Returns a free body number, reusing a discarded number if possible.
    #[inline(always)]
    fn number(&mut self) -> u32 {
        self.free.pop().unwrap_or(self.bodies.len() as u32)
    }

    #[cold]
    fn put(&mut self, number: u32, msg: Rc<P::Msg>) {
        set_or_push(&mut self.bodies, number as usize, msg);
    }

    /// Registers a timer under a new number. Returns its previous number if the timer was already
    /// running.
    pub(crate) fn start(&mut self, who: TwinId, timer: P::Timer, number: u32) -> Option<u32> {
        set_or_push(&mut self.timers, number as usize, timer);
        let running = make_mut(&mut self.running[who.0.index()]);
        match find(running, who.1, timer) {
            Ok(index) => return Some(std::mem::replace(&mut running[index].2, number)),
            Err(index) => running.insert(index, (who.1, timer, number)),
        }
        None
    }

    /// Unregisters a timer, and returns its number if it was running.
    pub(crate) fn stop(&mut self, who: TwinId, timer: P::Timer) -> Option<u32> {
        let running = &mut self.running[who.0.index()];
        let index = find(running, who.1, timer).ok()?;
        Some(make_mut(running).remove(index).2)
    }
}

/// Finds a timer among the running timers by binary search.
fn find<T: Copy + Ord>(running: &RunningTimers<T>, twin: u8, timer: T) -> Result<usize, usize> {
    running.binary_search_by(|&(owner, name, _)| (owner, name).cmp(&(twin, timer)))
}

impl<P: Protocol> Bodies for Pending<P> {
    fn discard(&mut self, body: u32) {
        self.free.push(body);
    }

    fn garbled(&mut self, body: u32, bits: u64) -> Option<Body> {
        let damaged = self.bodies.get(body as usize)?.garbled(bits)?;
        Some(self.store(damaged))
    }

    fn size(&self, body: u32, sizes: &Sizes) -> u64 {
        self.bodies[body as usize].size(sizes)
    }

    fn message(&self, body: u32) -> &dyn std::any::Any {
        &*self.bodies[body as usize]
    }

    fn value(&self, body: u32) -> Option<&Rc<[Op]>> {
        self.bodies.get(body as usize)?.value()
    }
}

/// Applies the effects of one step, sending as a correct node does.
pub(crate) struct EffectSink<'a, P: Protocol> {
    run: &'a mut Run,
    pending: &'a mut Pending<P>,
    who: TwinId,
    /// The event that is recorded as the cause of further effects. Once the step cites a rule, this
    /// is the event of that rule.
    pub(crate) cause: EventId,
}

impl<P: Protocol> Effects<P> for EffectSink<'_, P> {
    fn send_to(&mut self, to: To, msg: P::Msg) {
        let body = self.pending.store(msg);
        self.run
            .send_to(self.pending, self.who, &to, &body, self.cause);
    }

    fn send(&mut self, to: NodeId, msg: P::Msg) {
        let to = msg.service().map_or(to, |name| self.run.add_service(name));
        let program_kind = msg.kind_name().and_then(|name| self.run.add_kind(name));
        let mut body = self.pending.store(msg);
        body.kind = program_kind.unwrap_or(body.kind);
        self.run.send(self.pending, self.who, to, &body, self.cause);
    }

    fn multicast(&mut self, msg: P::Msg) {
        let body = self.pending.store(msg);
        self.run
            .multicast(self.pending, self.who, 0, &body, self.cause);
    }

    fn work(&mut self, piece: P::Timer, span: Span, on: Resource) {
        let number = self
            .run
            .work(self.who, P::timer_name(piece), span, on, self.cause);
        set_or_push(&mut self.pending.pieces, number as usize, piece);
    }

    fn set_timer(&mut self, timer: P::Timer, span: Span) {
        let number = self
            .run
            .set_timer(self.who, P::timer_name(timer), span, self.cause);
        if let Some(previous) = self.pending.start(self.who, timer, number) {
            self.run.stop_timer(previous);
        }
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        if let Some(number) = self.pending.stop(self.who, timer) {
            self.run.cancel_timer(self.who.0, number, self.cause);
        }
    }

    fn claim(&mut self, claim: Claim) {
        self.run.claim(self.who, claim, self.cause);
    }

    fn record_rule(&mut self, rule: &'static Rule, label: Label) {
        self.cause = self.run.record_rule(self.who.0, rule, label, self.cause);
    }

    fn inform(&mut self, fact: &dyn std::any::Any) {
        self.run.inform(self.who.0, fact, self.cause);
    }

    fn note(&mut self, annotation: Annotation) {
        self.run.annotate(self.who, annotation);
    }
}
