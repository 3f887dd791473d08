//! The checkers of `right-count` and `right-value`, which compare each replica's value with the
//! specification of its data type.
//!
//! Replicas can agree with each other and still be wrong. These checkers therefore work out the
//! correct value independently, from the updates that a node has seen. They read none of the node's
//! entries, tags or timestamps.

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

/// Defines the correct value of a family of data types, given a set of updates.
pub(crate) trait Specification: Clone + 'static {
    /// Creates the specification with no updates recorded.
    fn new(data_type: DataType) -> Self;

    /// Returns the reason why this specification does not cover `data_type`, or `None` if it does.
    fn objection(data_type: DataType) -> Option<&'static str>;

    /// Records a new update. `seen` lists the updates known to the node that made it.
    fn record(&mut self, id: UpdateId, operation: Operation, seen: &[UpdateId]);

    /// Returns the correct value for a node that has seen exactly these updates.
    fn value_after(&self, seen: &[UpdateId]) -> Value;

    /// Returns the sentence that reports a node with `value` instead of `right`.
    fn describe(node: &str, value: &str, right: &str) -> String;
}

/// Compares each node's value with the specified one.
#[derive(Clone)]
pub(crate) struct Conformance<S> {
    data_type: DataType,
    /// The specification, or `None` if it does not cover the run's data type.
    specification: Option<S>,
    /// For each node whose value is wrong, its actual value and the correct one.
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
        let correct = specification.value_after(&state.seen);
        self.errors[node.index()] =
            (correct != state.value).then(|| [state.value.clone(), correct]);
    }

    fn claim(&mut self, _: &Claim, context: &mut CheckContext<'_>) {
        if let Some(values) = &self.errors[context.node.index()] {
            let [value, correct] = values.each_ref().map(Value::to_string);
            let sentence = S::describe(&context.membership.name(context.node), &value, &correct);
            let found = witness(context.now, &[context.node], &[&value, &correct], sentence);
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

/// The specification of counters: the value is the sum of the updates' signed amounts.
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

/// The effect of an update, given the updates that its node had seen at the time.
#[derive(Clone)]
struct Update {
    /// The element that the update adds or assigns.
    element: Option<Element>,
    /// The counter of the update's timestamp, in a last-writer-wins register.
    counter: u32,
    /// The adds that the update removes, or the assignments that it replaces in a multi-value
    /// register.
    cancels: Rc<[UpdateId]>,
}

/// The specification of registers and sets. A last-writer-wins register holds the element of the
/// last write. The other types hold the elements that no update has cancelled.
#[derive(Clone)]
pub(crate) struct RegisterOrSet {
    data_type: DataType,
    updates: PersistentMap<UpdateId, Update>,
}

impl RegisterOrSet {
    /// Returns the recorded updates whose IDs are in `seen`.
    fn among<'a>(&'a self, seen: &'a [UpdateId]) -> impl Iterator<Item = (UpdateId, &'a Update)> {
        seen.iter()
            .filter_map(|id| Some((*id, self.updates.get(*id)?)))
    }

    /// Returns the assignment in `seen` with the highest timestamp. If timestamps are equal, the
    /// earliest assignment wins.
    fn last_write<'a>(&'a self, seen: &'a [UpdateId]) -> Option<&'a Update> {
        let updates = self.among(seen);
        Some(
            updates
                .max_by_key(|(id, update)| (update.counter, id.node, Reverse(id.serial)))?
                .1,
        )
    }

    /// Returns the adds or assignments in `seen` that no other update in `seen` cancels.
    fn survivors(&self, seen: &[UpdateId]) -> Vec<(UpdateId, Element)> {
        let mut is_cancelled = vec![false; seen.len()];
        for id in self
            .among(seen)
            .flat_map(|(_, update)| update.cancels.iter())
        {
            if let Ok(index) = seen.binary_search(id) {
                is_cancelled[index] = true;
            }
        }
        let kept = seen.iter().zip(is_cancelled).filter(|flagged| !flagged.1);
        kept.filter_map(|(id, _)| Some((*id, self.updates.get(*id)?.element?)))
            .collect()
    }

    /// Works out the effect of a new operation at a node that has seen the updates in `seen`.
    fn interpret(&self, operation: Operation, seen: &[UpdateId]) -> Update {
        let mut counter = 0;
        let mut cancelled = Vec::new();
        let element = match operation {
            Operation::Assign(element, given_counter)
                if self.data_type == DataType::LwwRegister =>
            {
                counter = given_counter
                    .unwrap_or(1 + self.last_write(seen).map_or(0, |write| write.counter));
                Some(element)
            }
            Operation::Assign(element, _) => {
                cancelled = self.survivors(seen);
                Some(element)
            }
            Operation::Add(element) => Some(element),
            Operation::Remove(element) => {
                cancelled = self.survivors(seen);
                cancelled.retain(|survivor| survivor.1 == element);
                None
            }
            Operation::Increment(_) | Operation::Decrement(_) => None,
        };
        Update {
            element,
            counter,
            cancels: cancelled.iter().map(|survivor| survivor.0).collect(),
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

    fn describe(node: &str, value: &str, correct: &str) -> String {
        t!(
            "{node} has the value {some}, but the updates that it has seen give {last}",
            node,
            some = value,
            last = correct
        )
    }

    fn value_after(&self, seen: &[UpdateId]) -> Value {
        match self.data_type {
            DataType::LwwRegister => {
                Value::Register(self.last_write(seen).and_then(|write| write.element))
            }
            _ => Value::set(self.survivors(seen).into_iter().map(|survivor| survivor.1)),
        }
    }
}
