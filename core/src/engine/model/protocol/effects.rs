//! What a step leaves behind, and where. A node learns nothing by leaving it.

use super::{Claim, Label, NodeId, Protocol, Resource, Rule, To};
use crate::engine::base::time::Span;
use crate::engine::trace::annotation::Annotation;

/// What a node leaves behind after a step, in order.
#[derive(Clone, Debug)]
pub enum Effect<P: Protocol> {
    /// One message, in one copy for each recipient.
    Send(To, P::Msg),
    /// Start, or start again, this timer.
    SetTimer(P::Timer, Span),
    /// Stop this timer, if it runs.
    CancelTimer(P::Timer),
    /// A piece of work that keeps a resource of usual speed busy so long.
    Work(P::Timer, Span, Resource),
    /// Something that promises are held against.
    Claim(Claim),
    /// The rule that made the step, and what it was applied to.
    Because(&'static Rule, Label),
    /// Something for pictures of the whole run; nothing follows from it.
    Note(Annotation),
}

/// Where a step leaves its effects: the engine carries them out, and a `Vec<Effect<P>>` keeps them.
pub type Out<'a, P> = dyn Effects<P> + 'a;

/// What a node can do; each is one [`Effect`].
pub trait Effects<P: Protocol> {
    /// Sends `msg` to whom `to` names.
    fn send_to(&mut self, to: To, msg: P::Msg);

    /// Sends `msg` to one node.
    fn send(&mut self, to: NodeId, msg: P::Msg) {
        self.send_to(To::One(to), msg);
    }

    /// Sends `msg` to each node of the first role but the sender.
    fn multicast(&mut self, msg: P::Msg) {
        self.send_to(To::Role(0), msg);
    }

    /// Leaves a piece of work to the machine; [`Input::Done`](super::Input::Done) says that it is done.
    fn work(&mut self, piece: P::Timer, span: Span, on: Resource);

    /// Starts `timer`, again if it runs.
    fn set_timer(&mut self, timer: P::Timer, span: Span);

    /// Stops `timer`.
    fn cancel_timer(&mut self, timer: P::Timer);

    /// Asserts a fact about the node itself.
    fn claim(&mut self, claim: Claim);

    /// Names the rule that made this step.
    fn because(&mut self, rule: &'static Rule, label: Label);

    /// Notes something for pictures of the whole run. It is no event, and changes nothing.
    fn note(&mut self, annotation: Annotation);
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

    fn because(&mut self, rule: &'static Rule, label: Label) {
        self.push(Effect::Because(rule, label));
    }

    fn note(&mut self, annotation: Annotation) {
        self.push(Effect::Note(annotation));
    }
}

impl<P: Protocol> Effect<P> {
    /// Leaves what was kept somewhere else.
    pub(crate) fn leave(self, out: &mut Out<P>) {
        match self {
            Self::Send(to, msg) => out.send_to(to, msg),
            Self::SetTimer(timer, span) => out.set_timer(timer, span),
            Self::CancelTimer(timer) => out.cancel_timer(timer),
            Self::Work(piece, span, on) => out.work(piece, span, on),
            Self::Claim(claim) => out.claim(claim),
            Self::Because(rule, label) => out.because(rule, label),
            Self::Note(annotation) => out.note(annotation),
        }
    }
}
