//! Checks that Byzantine replicas cannot force a view change (section 4.5.2).
//!
//! A view is *justified* once some replica has asked for it after a real timeout. An honest replica
//! that moves beyond the highest justified view must have been pushed there by traitors, which
//! violates the property. A traitor's timeout also counts as real, unless that traitor has fired a
//! timer early or equivocated.

use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee,
    Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, Voters};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const UNMOVED: Declared<Property> = Property::builder(text!("unmoved"))
    .title(text!("No forced view change"))
    .description("No group of f replicas can force an honest replica into a view change.")
    .source("Castro & Liskov, OSDI 1999, section 4.5.2")
    .severity(4)
    .guarantee(given)
    .claims(&[ClaimFilter::RoundChangeRequested, ClaimFilter::Entered])
    .checker(|_| Box::new(NoForcedViewChange::default()))
    .violation(text!("Forced view change"));

/// Returns whether the property is guaranteed. Joining a view change takes f + 1 VIEW-CHANGEs, and
/// starting the new view takes a quorum. Each of these sets must include an honest replica.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let needed_to_force = assumptions.quorums.weak().min(assumptions.quorums.quorum);
    if assumptions.active_byzantine < needed_to_force {
        return Guarantee::Promised;
    }
    Guarantee::NotNow(t!(
        "It takes {enough:# replica|# replicas} to force a view change, and at least that many are Byzantine.",
        enough = needed_to_force
    ))
}

/// Tracks the highest view that a replica requested after a real timeout. No honest
/// replica may exceed it.
#[derive(Clone, Debug, Default)]
struct NoForcedViewChange {
    justified_view: u32,
    /// The traitors that have fired a timer early or equivocated. Their timeouts justify no view.
    provokers: Voters,
    /// Whether any replica has asked for a view. A traitor's request tests the property even if
    /// nobody follows.
    is_tested: bool,
}

impl Checker for NoForcedViewChange {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn overheard(&mut self, traitor: AuthenticatedSender, event: ByzantineEvent<'_>) {
        match event {
            ByzantineEvent::Claim(
                &Claim::RoundChangeRequested {
                    round,
                    timed_out: true,
                },
                _,
            ) if !self.provokers.contains(traitor.sender()) => {
                self.justified_view = self.justified_view.max(round);
            }
            ByzantineEvent::Claim(Claim::RoundChangeRequested { .. }, _) => {
                self.is_tested |= self.provokers.contains(traitor.sender());
            }
            ByzantineEvent::EarlyTimer | ByzantineEvent::Equivocation => {
                self.provokers.insert(traitor);
            }
            _ => {}
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.is_tested = true;
        let round = match *claim {
            Claim::RoundChangeRequested { round, timed_out } => {
                if timed_out {
                    self.justified_view = self.justified_view.max(round);
                }
                round
            }
            Claim::Entered { round, .. } => round,
            _ => return,
        };
        if round <= self.justified_view {
            return;
        }
        let node = context.node;
        let fields = Fields::new(&context.membership).node("who", node);
        let fields = fields.number("round", round);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![node],
            sequence: 0,
            values: vec![format!("view {}", self.justified_view), format!("view {round}")],
            says: say(
                "{who} moved to view {round}, although no honest replica had timed out and asked for it",
                &fields,
            )
            .text,
        });
        // Report each forced view only once.
        self.justified_view = round;
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.is_tested,
            violations: Vec::new(),
        })
    }
}
