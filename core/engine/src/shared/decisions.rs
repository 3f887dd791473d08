//! Agreement and unanimity checkers for systems whose nodes decide one of two or three values.
//!
//! The nodes of such a system report their initial values and their decisions as protocol stages.
//! The system gives the checkers one [`DecisionValue`] for each value, which names those stages.

use super::stages::claimed;
use crate::check::property::{
    ByzantineEvent, CheckContext, Checker, Evaluation, EvaluationContext, Witness,
};
use crate::model::protocol::{AuthenticatedSender, Claim, NodeId};
use crate::t;
use crate::text::template::{Fields, say};

/// A value that nodes can decide, and the stages with which they report it.
#[derive(Clone, Copy, Debug)]
pub struct DecisionValue {
    /// The value's name in the description of a violation.
    pub name: &'static str,
    /// The stage that a node reports when it starts with this value.
    pub initial_stage: u8,
    /// The stage that a node reports when it has decided this value.
    pub decided_stage: u8,
}

/// Returns the consensus slot of a reported decision, and the position of its value in `values`.
/// Any other claim gives `None`.
pub fn decided(values: &[DecisionValue], claim: &Claim) -> Option<(u64, usize)> {
    let (stage, label) = claimed(claim)?;
    let position = values
        .iter()
        .position(|value| value.decided_stage == stage)?;
    Some((label.sequence, position))
}

/// Returns the explanation for a property that is unchecked because no node has decided yet.
pub fn no_decision() -> String {
    t!("No correct node has decided.").into()
}

/// Checks agreement: all correct nodes decide the same value.
#[derive(Clone, Debug)]
pub struct AgreementChecker {
    values: &'static [DecisionValue],
    /// The template of the violation message, with both nodes and their values.
    template: &'static str,
    /// The slot, node and value of each decision so far.
    decisions: Vec<(u64, NodeId, usize)>,
}

impl AgreementChecker {
    /// Creates a checker for decisions among `values`, which describes a violation with `template`.
    pub const fn new(values: &'static [DecisionValue], template: &'static str) -> Self {
        let decisions = Vec::new();
        Self {
            values,
            template,
            decisions,
        }
    }
}

impl Checker for AgreementChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((slot, value)) = decided(self.values, claim) else {
            return;
        };
        let node = context.node;
        self.decisions.push((slot, node, value));
        // Compare with the first decision in this slot by a node that is still correct.
        let mut decisions = self.decisions.iter();
        let first_decision = decisions.find(|(decided_slot, decider, _)| {
            *decided_slot == slot && context.honest[decider.index()]
        });
        let Some(first_decision) =
            first_decision.filter(|first_decision| first_decision.2 != value)
        else {
            return;
        };
        let fields = Fields::new(&context.membership)
            .node("first", first_decision.1)
            .text("one", self.values[first_decision.2].name)
            .node("second", node)
            .text("other", self.values[value].name);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![first_decision.1, node],
            sequence: slot,
            values: [first_decision.2, value]
                .map(|value| self.values[value].name.into())
                .into(),
            says: say(self.template, &fields).text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: !self.decisions.is_empty(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(no_decision())
    }
}

/// Checks unanimity: if all initial values are equal, that value is decided.
#[derive(Clone, Debug)]
pub struct Unanimity {
    values: &'static [DecisionValue],
    template: &'static str,
    /// The initial values. A value paired with a node is ignored once that node is faulty.
    initial_values: Vec<(Option<NodeId>, usize)>,
    /// Whether any decision has followed equal initial values.
    checked: bool,
    /// Whether the initial values differ, so that any decision is allowed.
    mixed: bool,
    /// Whether any Byzantine node has deviated.
    is_attacked: bool,
}

impl Unanimity {
    /// Creates a checker for decisions among `values`. `inputs` lists initial values that count
    /// even if their nodes are faulty.
    pub fn new(values: &'static [DecisionValue], template: &'static str, inputs: &[usize]) -> Self {
        Self {
            values,
            template,
            initial_values: inputs.iter().map(|value| (None, *value)).collect(),
            checked: false,
            mixed: inputs.iter().any(|value| *value != inputs[0]),
            is_attacked: false,
        }
    }

    /// Records a node's initial value, if `claim` reports one.
    fn record_input(&mut self, node: NodeId, claim: &Claim) {
        if let Some((stage, _)) = claimed(claim)
            && let Some(value) = self
                .values
                .iter()
                .position(|value| value.initial_stage == stage)
        {
            self.initial_values.push((Some(node), value));
        }
    }
}

impl Checker for Unanimity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn overheard(&mut self, traitor: AuthenticatedSender, event: ByzantineEvent<'_>) {
        match event {
            ByzantineEvent::Claim(claim, _) => self.record_input(traitor.sender(), claim),
            _ => self.is_attacked = true,
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.record_input(context.node, claim);
        // Consider only the initial values of correct nodes, and those that count regardless of
        // faults.
        let initial_values = self.initial_values.iter();
        let initial_values =
            initial_values.filter(|(node, _)| node.is_none_or(|node| context.honest[node.index()]));
        let mut initial_values = initial_values.map(|(_, value)| *value);
        let (Some((slot, value)), Some(wanted)) =
            (decided(self.values, claim), initial_values.next())
        else {
            return;
        };
        // Traitors that follow the protocol may win the vote with their own initial value.
        let is_outvoted = value != wanted
            && !self.is_attacked
            && self.initial_values.iter().any(|initial| initial.1 == value);
        self.mixed = is_outvoted || initial_values.any(|other| other != wanted);
        self.checked |= !self.mixed;
        if self.mixed || value == wanted {
            return;
        }
        let fields = Fields::new(&context.membership)
            .text("wanted", self.values[wanted].name)
            .node("who", context.node)
            .text("other", self.values[value].name);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: slot,
            values: [wanted, value]
                .map(|value| self.values[value].name.into())
                .into(),
            says: say(self.template, &fields).text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.checked,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match (self.mixed, self.initial_values.is_empty()) {
            (true, _) => {
                t!("The initial values differ, so the property allows any decision.").into()
            }
            (_, true) => t!("No correct node has an initial value in this run.").into(),
            _ => no_decision(),
        })
    }
}
