//! Agreement and unanimity checkers for systems whose nodes decide one of two or three values.
//!
//! Such a system lists its protocol stages in this order: starts with value 0, starts with value 1,
//! decides 0, decides 1 and, if there is a third value, starts with value 2, decides 2.

use crate::check::property::{
    ByzantineEvent, CheckContext, Checker, Evaluation, EvaluationContext, Witness,
};
use crate::model::protocol::{AuthenticatedSender, Claim, NodeId};
use crate::t;
use crate::text::template::{Fields, say};

/// For a `Claim::Reached` of one of `stages`: the consensus slot, and the position in `stages`.
fn reached(claim: &Claim, stages: [u8; 3]) -> Option<(u64, usize)> {
    let Claim::Reached { stage, label, .. } = claim else {
        return None;
    };
    let value = stages.iter().position(|known| known == stage)?;
    Some((label.sequence, value))
}

/// The slot and value that a node reports as decided; `None` for any other `Claim`.
pub fn decided(claim: &Claim) -> Option<(u64, usize)> {
    reached(claim, [2, 3, 5])
}

/// The explanation shown for a property that is unchecked because no node has decided yet.
pub fn no_decision() -> String {
    t!("No correct node has decided.").into()
}

/// Checks agreement: all correct nodes decide the same value.
#[derive(Clone, Debug)]
pub struct AgreementChecker {
    /// The names of the values.
    names: &'static [&'static str],
    /// The template of the violation message, with both nodes and their values.
    template: &'static str,
    /// Each decision: its slot, its node and its value.
    decisions: Vec<(u64, NodeId, usize)>,
}

impl AgreementChecker {
    /// A checker for decisions with these names, which words a violation by `template`.
    pub const fn new(names: &'static [&'static str], template: &'static str) -> Self {
        let decisions = Vec::new();
        Self {
            names,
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
        let Some((slot, value)) = decided(claim) else {
            return;
        };
        let node = context.node;
        self.decisions.push((slot, node, value));
        let mut earlier = self.decisions.iter();
        let first = earlier.find(|(other, by, _)| *other == slot && context.honest[by.index()]);
        let Some(first) = first.filter(|first| first.2 != value) else {
            return;
        };
        let fields = Fields::new(&context.membership)
            .node("first", first.1)
            .text("one", self.names[first.2])
            .node("second", node)
            .text("other", self.names[value]);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![first.1, node],
            sequence: slot,
            values: [first.2, value]
                .map(|value| self.names[value].into())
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
    names: &'static [&'static str],
    template: &'static str,
    /// The initial values. A value paired with a node is ignored once that node is faulty.
    initial_values: Vec<(Option<NodeId>, usize)>,
    /// Whether a decision followed equal initial values, and whether one followed mixed ones.
    checked: bool,
    mixed: bool,
    /// Whether any Byzantine node has deviated.
    is_attacked: bool,
}

impl Unanimity {
    /// `inputs` are initial values that count even if their nodes are faulty.
    pub fn new(names: &'static [&'static str], template: &'static str, inputs: &[usize]) -> Self {
        Self {
            names,
            template,
            initial_values: inputs.iter().map(|value| (None, *value)).collect(),
            checked: false,
            mixed: inputs.iter().any(|value| *value != inputs[0]),
            is_attacked: false,
        }
    }

    fn record_input(&mut self, node: NodeId, claim: &Claim) {
        if let Some((_, value)) = reached(claim, [0, 1, 4]) {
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
        let initial_values = self.initial_values.iter();
        let initial_values =
            initial_values.filter(|(node, _)| node.is_none_or(|node| context.honest[node.index()]));
        let mut initial_values = initial_values.map(|(_, value)| *value);
        let (Some((slot, value)), Some(wanted)) = (decided(claim), initial_values.next()) else {
            return;
        };
        // Traitors that follow the protocol may win the vote with their own initial value.
        let is_outvoted = value != wanted
            && !self.is_attacked
            && self.initial_values.iter().any(|it| it.1 == value);
        self.mixed = is_outvoted || initial_values.any(|other| other != wanted);
        self.checked |= !self.mixed;
        if self.mixed || value == wanted {
            return;
        }
        let fields = Fields::new(&context.membership)
            .text("wanted", self.names[wanted])
            .node("who", context.node)
            .text("other", self.names[value]);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: slot,
            values: [wanted, value].map(|value| self.names[value].into()).into(),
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
