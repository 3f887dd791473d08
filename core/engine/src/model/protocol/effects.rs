//! The effects of a protocol step, and the write-only sink that receives them.
//!
//! A node acts on the world only by calling the methods of [`Effects`] on the `out` argument of its
//! step. The engine implements that trait by carrying out each effect. A `Vec<Effect<P>>`
//! implements it by recording the effects, so that they can be inspected or replayed later.

use super::{Claim, Label, NodeId, Protocol, Resource, Rule, To};
use crate::base::time::Span;
use crate::trace::annotation::Annotation;

/// An output of a step. Effects are applied in the order in which they are emitted.
#[derive(Clone, Debug)]
pub enum Effect<P: Protocol> {
    /// Sends a copy of the message to each recipient.
    Send(To, P::Msg),
    /// Starts or restarts the timer.
    SetTimer(P::Timer, Span),
    /// Cancels the timer, if it is running.
    CancelTimer(P::Timer),
    /// Submits work that occupies a resource for this long at normal speed.
    Work(P::Timer, Span, Resource),
    /// Reports a change of state to the property checkers.
    Claim(Claim),
    /// Records the rule that caused the step, and what the rule was applied to.
    RecordRule(&'static Rule, Label),
    /// Records an annotation for charts of the whole run. The annotation does not affect the run.
    Note(Annotation),
}

/// The sink for a step's effects: the engine executes them, and a `Vec<Effect<P>>` records them.
pub type Out<'a, P> = dyn Effects<P> + 'a;

/// The actions that are available to a node during a step.
pub trait Effects<P: Protocol> {
    /// Sends `msg` to the destination `to`.
    fn send_to(&mut self, to: To, msg: P::Msg);

    /// Sends `msg` to one node.
    fn send(&mut self, to: NodeId, msg: P::Msg) {
        self.send_to(To::One(to), msg);
    }

    /// Sends `msg` to all nodes of the first role, except the sender.
    fn multicast(&mut self, msg: P::Msg) {
        self.send_to(To::Role(0), msg);
    }

    /// Submits work to the machine; [`Input::Done`](super::Input::Done) signals its completion.
    fn work(&mut self, piece: P::Timer, span: Span, on: Resource);

    /// Starts `timer`, or restarts it if it is running.
    fn set_timer(&mut self, timer: P::Timer, span: Span);

    /// Stops `timer`.
    fn cancel_timer(&mut self, timer: P::Timer);

    /// Reports a state change of this node to the property checkers.
    fn claim(&mut self, claim: Claim);

    /// Records the rule that caused this step.
    fn record_rule(&mut self, rule: &'static Rule, label: Label);

    /// Records an annotation for whole-run charts. It is not an event and does not affect the run.
    fn note(&mut self, annotation: Annotation);

    /// Gives the checkers a typed fact that no [`Claim`] can carry. They receive it in
    /// [`Checker::informed`](crate::check::property::Checker::informed). It is not an event, so it
    /// changes neither the run nor its trace.
    fn inform(&mut self, _fact: &dyn std::any::Any) {}
}

impl<P: Protocol> Effects<P> for Vec<Effect<P>> {
    fn send_to(&mut self, to: To, msg: P::Msg) {
        self.push(Effect::Send(to, msg));
    }

    fn work(&mut self, piece: P::Timer, span: Span, on: Resource) {
        self.push(Effect::Work(piece, span, on));
    }

    fn set_timer(&mut self, timer: P::Timer, span: Span) {
        self.push(Effect::SetTimer(timer, span));
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.push(Effect::CancelTimer(timer));
    }

    fn claim(&mut self, claim: Claim) {
        self.push(Effect::Claim(claim));
    }

    fn record_rule(&mut self, rule: &'static Rule, label: Label) {
        self.push(Effect::RecordRule(rule, label));
    }

    fn note(&mut self, annotation: Annotation) {
        self.push(Effect::Note(annotation));
    }
}

impl<P: Protocol> Effect<P> {
    /// Replays a recorded effect into `out`.
    pub(crate) fn emit(self, out: &mut Out<P>) {
        match self {
            Self::Send(to, msg) => out.send_to(to, msg),
            Self::SetTimer(timer, span) => out.set_timer(timer, span),
            Self::CancelTimer(timer) => out.cancel_timer(timer),
            Self::Work(piece, span, on) => out.work(piece, span, on),
            Self::Claim(claim) => out.claim(claim),
            Self::RecordRule(rule, label) => out.record_rule(rule, label),
            Self::Note(annotation) => out.note(annotation),
        }
    }
}
