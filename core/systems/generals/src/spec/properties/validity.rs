//! Validity (IC2): every loyal lieutenant obeys a loyal commander's order.

use super::ORDERS;
use super::faulty::AmongCorrect;
use super::settings::{self, Algorithm};
use super::{phase_king_bound, tolerated_by_rounds, too_few_generals, traitors, untolerated_fault};
use crate::Setup;
use crate::order::Order;
use crate::path::Path;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::shared::decisions::{decided, no_decision};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const IC2: Property = Property::builder("IC2")
    .title(text!("Validity (IC2)"))
    .description(
        "If the commander is loyal and does not crash, every loyal lieutenant obeys his order.",
    )
    .source("Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 1")
    .severity(8)
    .guarantee(given)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| {
        AmongCorrect::check(
            scenario,
            Validity {
                settings: settings::read(&scenario.settings, &scenario.membership).into(),
                checked: false,
                decided: false,
                faulty: Vec::new(),
            },
        )
    });

/// Returns whether validity is guaranteed under these assumptions, and if not, why.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let (settings, traitors) = match traitors(assumptions) {
        Ok(known) => known,
        Err(why) => return why,
    };
    let n = u32::from(assumptions.membership.total());
    let why = match settings.algorithm {
        Algorithm::Om => too_few_generals(n, tolerated_by_rounds(&settings), traitors),
        // A loyal commander's signature cannot be forged.
        Algorithm::Sm => None,
        _ if settings.initial_attackers.is_some() => {
            let why = "There is no commander: each general starts with his own initial value.";
            Some(Guarantee::Never(t(why).into()))
        }
        _ => phase_king_bound(&settings, n, traitors),
    };
    why.map(|guarantee| super::counting_failed(assumptions, guarantee))
        .or_else(|| untolerated_fault(assumptions))
        .unwrap_or(Guarantee::Promised)
}

#[derive(Clone, Debug)]
struct Validity {
    settings: std::rc::Rc<Setup>,
    /// Whether any decision had a loyal commander to check it against.
    checked: bool,
    /// Whether any loyal general has decided on a commander's order.
    decided: bool,
    /// The generals who count as faulty. Such a commander may not have sent his order.
    faulty: Vec<NodeId>,
}

impl Validity {
    fn has_commander(&self) -> bool {
        self.settings.algorithm.rounds_per_phase() == 1 || self.settings.initial_attackers.is_none()
    }
}

impl Checker for Validity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.faulty = change.down.to_vec();
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((path_number, order)) = decided(ORDERS, claim).filter(|_| self.has_commander())
        else {
            return;
        };
        self.decided = true;
        let commander = Path::from_number(path_number).first();
        let Some(commander) =
            commander.filter(|node| context.honest[node.index()] && !self.faulty.contains(node))
        else {
            return;
        };
        self.checked = true;
        let order = Order::ALL[order];
        let given_order = self.settings.order_of(commander);
        if given_order == order {
            return;
        }
        let node = context.node;
        let fields = Fields::new(&context.membership)
            .node("commander", commander)
            .text("order", given_order.to_string())
            .node("who", node)
            .text("other", order.to_string());
        let sentence = say(
            "{commander} ordered {order}, and {who} obeys {other}",
            &fields,
        );
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![commander, node],
            sequence: path_number,
            values: vec![given_order.to_string(), order.to_string()],
            says: sentence.text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.checked,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match (self.has_commander(), self.decided) {
            (false, _) => {
                t!("There is no commander: each general starts with his own initial value.").into()
            }
            (_, false) => no_decision(),
            _ => t!("The commander is a traitor or has failed, so the property requires nothing.")
                .into(),
        })
    }
}
