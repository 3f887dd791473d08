//! The agreement property of the two generals, the conditions under which it is guaranteed, and its
//! checker.
//!
//! Numbers in brackets refer to the rules in `docs/systems/armies.md`.

use super::settings::Settings;
use super::stages::index::ATTACKS;
use crate::node::{FIRST, other};
use crate::rules::GRAY;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property,
    RunStatus, Witness,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::decisions::no_decision;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order of reports.
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property = Property::builder(text!("agreement"))
        .title(text!("Agreement"))
        .description("Both generals attack, or neither does.")
        .source(GRAY)
        .severity(9)
        .guarantee(guarantee)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(Agreement::default()))
        .violation("Lone attack");
);

/// Returns whether the last message arrives by dawn when every message takes the maximum latency
/// plus `extra`.
fn is_in_time(faults: &FaultAssumptions, extra: Span) -> bool {
    let Settings { messages, dawn } = Settings::of(&faults.settings);
    let longest = |latency: Span| Span(latency.0 + extra.0).times(messages.into());
    faults
        .max_latency
        .is_some_and(|latency| longest(latency) <= dawn)
}

/// Stops counting slow links as a disturbance if they add only a fixed delay and the exchange still
/// ends by dawn.
pub(super) fn allow_for_slow_links(world: &dyn World, faults: &mut FaultAssumptions) {
    let extras = world.scenario().script.iter().map(|action| {
        let is_fixed = action.fault.name == names::SLOW && action.args.span("spread_ms").is_none();
        Some(action.args.span("extra_ms").filter(|_| is_fixed)?.0)
    });
    // The sum is `None` if any action is not a slow link with a fixed delay.
    let extra: Option<u64> = extras.sum();
    faults.disturbed &= !extra.is_some_and(|extra| is_in_time(faults, Span(extra)));
}

/// Promises agreement only if no message can be lost or late. No protocol can do better [6].
fn guarantee(faults: &FaultAssumptions) -> Guarantee {
    if !is_in_time(faults, Span::ZERO) {
        Guarantee::Never(t!("At this latency, the last message can arrive after dawn.").into())
    } else if faults.disturbed || faults.faulty_clocks + faults.ever_crashed() > 0 || faults.lost {
        Guarantee::NotNow(threat(faults).into())
    } else {
        Guarantee::Promised
    }
}

/// Returns a sentence that says how the faults of the run can lead to a lone attack.
fn threat(faults: &FaultAssumptions) -> &'static str {
    if faults.may_have(FaultEffect::Loss) {
        t!(
            "If the last message is lost, one general may attack alone, and more acknowledgements cannot prevent that."
        )
    } else if faults.ever_crashed() > 0 || faults.lost {
        t!(
            "A crash can make a general miss a message or the attack itself, and then the other may attack alone."
        )
    } else if faults.may_have(FaultEffect::Delay) || faults.faulty_clocks > 0 {
        t!(
            "A late message, a pause or a wrong clock can keep one general in camp while the other attacks."
        )
    } else {
        t!("The protocol guarantees agreement only in a run without faults.")
    }
}

#[derive(Clone, Debug, Default)]
struct Agreement {
    /// Whether each general attacks, once he has decided.
    attacks: [Option<bool>; 2],
    has_ended: bool,
}

impl Agreement {
    /// Returns the evidence of a violation if one general attacks while the other's decision equals
    /// `of_other`, where `None` means undecided.
    fn lone_attack(
        &self,
        of_other: Option<bool>,
        at: Time,
        membership: &Membership,
    ) -> Option<Witness> {
        let mut generals = [FIRST, other(FIRST)].into_iter();
        let decision = |general: NodeId| self.attacks[general.index()];
        let attacker = generals.find(|general| {
            (decision(*general), decision(other(*general))) == (Some(true), of_other)
        })?;
        let fields = Fields::new(membership)
            .node("first", attacker)
            .node("second", other(attacker));
        let sentence = say("{first} attacks, but {second} stays in camp", &fields).text;
        Some(witness(at, &[attacker, other(attacker)], &[], sentence))
    }
}

impl Checker for Agreement {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.attacks[context.node.index()] = claimed(claim).map(|(stage, _)| stage == ATTACKS);
        let found = self.lone_attack(Some(false), context.now, &context.membership);
        context.breaks.extend(found);
    }

    fn observe(&mut self, status: &RunStatus) {
        self.has_ended = status.is_over;
    }

    /// Reports a lone attack beside a general who never decided because he was down or paused. Only
    /// the end of the run can show this case.
    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let violation = self.lone_attack(None, present.now, &present.membership);
        Some(Evaluation {
            checked: self.attacks.iter().any(Option::is_some),
            violations: Vec::from_iter(violation.filter(|_| self.has_ended)),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(no_decision())
    }
}
