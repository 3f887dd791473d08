//! The checkers of `right-count` and `right-value`: they derive a node's value from the updates that
//! it has seen, and read none of its entries, tags or timestamps.

use crate::node::{Cause, Change};
use crate::spec::settings::{DataType, Settings};
use crate::state::{Operation, UpdateId};
use crate::value::{Element, Value};
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{CheckContext, Checker, Evaluation, EvaluationContext};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::t;
use std::any::Any;
use std::cmp::Reverse;
use std::rc::Rc;

/// The checker of `right-count`.
pub(crate) type RightCount = Conformance<Counter>;
/// The checker of `right-value`.
pub(crate) type RightValue = Conformance<RegisterOrSet>;

/// The value that some data types specify for a set of updates.
pub(crate) trait Specification: Clone + 'static {
    /// The specification before any update.
    fn new(data_type: DataType) -> Self;

    /// Why it does not apply to a data type, if it does not.
    fn objection(data_type: DataType) -> Option<&'static str>;

    /// Records a new update, whose node has seen `seen`.
    fn record(&mut self, id: UpdateId, operation: Operation, seen: &[UpdateId]);

    /// The value of a node that has seen these updates.
    fn value_after(&self, seen: &[UpdateId]) -> Value;

    /// The sentence for a node whose value is not the right one.
    fn describe(node: &str, value: &str, right: &str) -> String;
}

/// Compares each node's value with the specified one.
#[derive(Clone)]
pub(crate) struct Conformance<S> {
    data_type: DataType,
    /// `None` if it does not apply to the data type.
    specification: Option<S>,
    /// By node, its value and the one that its updates give, if they differ.
    pub(crate) errors: Vec<Option<[Value; 2]>>,
}

impl<S: Specification> Conformance<S> {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let settings = Settings::read(&scenario.settings, &scenario.membership);
        let data_type = settings.data_type;
        Self {
            data_type,
            specification: S::objection(data_type).is_none().then(|| S::new(data_type)),
            errors: vec![None; settings.nodes.into()],
        }
    }
}

impl<S: Specification> Checker for Conformance<S> {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn informed(&mut self, _: Time, node: NodeId, fact: &dyn Any) {
        let (Some(Change { state, cause }), Some(specification)) =
            (fact.downcast_ref(), &mut self.specification)
        else {
            return;
        };
        if let Cause::Update(id, operation) = *cause {
            specification.record(id, operation, &state.seen);
        }
        let right = specification.value_after(&state.seen);
        self.errors[node.index()] = (right != state.value).then(|| [state.value.clone(), right]);
    }

    fn claim(&mut self, _: &Claim, context: &mut CheckContext<'_>) {
        if let Some(values) = &self.errors[context.node.index()] {
            let [value, right] = values.each_ref().map(Value::to_string);
            let says = S::describe(&context.membership.name(context.node), &value, &right);
            let found = witness(context.now, &[context.node], &[&value, &right], says);
            context.breaks.push(found);
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.specification.is_some(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        S::objection(self.data_type).map(String::from)
    }
}

/// A counter is the sum of its updates' amounts.
#[derive(Clone)]
pub(crate) struct Counter(PersistentMap<UpdateId, i64>);

impl Specification for Counter {
    fn new(_: DataType) -> Self {
        Self(PersistentMap::default())
    }

    fn objection(data_type: DataType) -> Option<&'static str> {
        (!data_type.is_counter()).then(|| t!("The data type is not a counter."))
    }

    fn record(&mut self, id: UpdateId, operation: Operation, _: &[UpdateId]) {
        match operation {
            Operation::Increment(by) => self.0.insert(id, by.into()),
            Operation::Decrement(by) => self.0.insert(id, -i64::from(by)),
            _ => {}
        }
    }

    fn value_after(&self, seen: &[UpdateId]) -> Value {
        Value::Count(seen.iter().filter_map(|id| self.0.get(*id)).sum())
    }

    fn describe(node: &str, value: &str, sum: &str) -> String {
        t!(
            "{node} counts {value}, but the updates that it has seen add up to {sum}",
            node,
            value,
            sum
        )
    }
}

/// What an update means, given what its node had seen.
#[derive(Clone)]
struct Update {
    /// The element that it adds or assigns.
    element: Option<Element>,
    /// The counter of its timestamp in a last-writer-wins register.
    counter: u32,
    /// The adds that it removes, or the assignments that it replaces in a multi-value register.
    cancels: Rc<[UpdateId]>,
}

/// A register or a set has the elements that no update cancels, or else that of the last write.
#[derive(Clone)]
pub(crate) struct RegisterOrSet {
    data_type: DataType,
    updates: PersistentMap<UpdateId, Update>,
}

impl RegisterOrSet {
    fn among<'a>(&'a self, seen: &'a [UpdateId]) -> impl Iterator<Item = (UpdateId, &'a Update)> {
        seen.iter()
            .filter_map(|id| Some((*id, self.updates.get(*id)?)))
    }

    /// The assignment with the highest timestamp; of equal ones, the first.
    fn last_write<'a>(&'a self, seen: &'a [UpdateId]) -> Option<&'a Update> {
        let all = self.among(seen);
        Some(
            all.max_by_key(|(id, it)| (it.counter, id.node, Reverse(id.serial)))?
                .1,
        )
    }

    /// The adds or assignments among `seen` that none of these updates cancels.
    fn survivors(&self, seen: &[UpdateId]) -> Vec<(UpdateId, Element)> {
        let mut is_cancelled = vec![false; seen.len()];
        for id in self.among(seen).flat_map(|(_, it)| it.cancels.iter()) {
            if let Ok(index) = seen.binary_search(id) {
                is_cancelled[index] = true;
            }
        }
        let kept = seen.iter().zip(is_cancelled).filter(|it| !it.1);
        kept.filter_map(|(id, _)| Some((*id, self.updates.get(*id)?.element?)))
            .collect()
    }

    /// The meaning of a new update, whose node has seen `seen`.
    fn interpret(&self, operation: Operation, seen: &[UpdateId]) -> Update {
        let mut counter = 0;
        let mut cancelled = Vec::new();
        let element = match operation {
            Operation::Assign(element, given) if self.data_type == DataType::LwwRegister => {
                counter = given.unwrap_or(1 + self.last_write(seen).map_or(0, |it| it.counter));
                Some(element)
            }
            Operation::Assign(element, _) => {
                cancelled = self.survivors(seen);
                Some(element)
            }
            Operation::Add(element) => Some(element),
            Operation::Remove(element) => {
                cancelled = self.survivors(seen);
                cancelled.retain(|it| it.1 == element);
                None
            }
            Operation::Increment(_) | Operation::Decrement(_) => None,
        };
        Update {
            element,
            counter,
            cancels: cancelled.iter().map(|it| it.0).collect(),
        }
    }
}

impl Specification for RegisterOrSet {
    fn new(data_type: DataType) -> Self {
        let updates = PersistentMap::default();
        Self { data_type, updates }
    }

    fn objection(data_type: DataType) -> Option<&'static str> {
        match data_type {
            DataType::NaiveSet => Some(t!(
                "A plain set does not specify the result of concurrent updates."
            )),
            other => other
                .is_counter()
                .then(|| t!("The data type is a counter.")),
        }
    }

    fn record(&mut self, id: UpdateId, operation: Operation, seen: &[UpdateId]) {
        let update = self.interpret(operation, seen);
        self.updates.insert(id, update);
    }

    fn describe(node: &str, some: &str, last: &str) -> String {
        t!(
            "{node} has the value {some}, but the updates that it has seen give {last}",
            node,
            some,
            last
        )
    }

    fn value_after(&self, seen: &[UpdateId]) -> Value {
        match self.data_type {
            DataType::LwwRegister => {
                Value::Register(self.last_write(seen).and_then(|it| it.element))
            }
            _ => Value::set(self.survivors(seen).into_iter().map(|survivor| survivor.1)),
        }
    }
}
