//! Evaluates queries over the runs of a step and its named figures.
//!
//! A [`Scope`] walks a query's syntax tree. It resolves a name as a named figure, a function or
//! measure, a type of event, or a metric of the run's system, in that order. A name refers to the
//! first run, unless it is qualified, as in `other.messages`.
//!
//! The scope also records which runs and which events' times the queries have read, so that a step
//! can point its evidence at the right run and instant.

use super::syntax::{Call, Expression, Operator};
use super::{Query, Value, events, functions, measures};
use quorumscope_engine::base::json::{clipped, quoted, unknown};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use quorumscope_export::source::SourceError;
use std::cell::{Cell, RefCell};

/// The maximum number of events that a step's queries may scan, since evaluation never yields.
const MAX_VISITED: u64 = 100_000_000;

/// The runs and figures that the names in a step's queries refer to.
pub(in crate::lesson) struct Scope<'a> {
    runs: Vec<(&'a str, &'a dyn World)>,
    figures: Vec<(&'a str, Value<'a>, RunSet)>,
    /// The runs that were read since [`Scope::tracking`] began.
    runs_read: Cell<RunSet>,
    /// The number of events that the queries may have scanned so far.
    visited: Cell<u64>,
    /// The run and the time of each single event whose time a query has read.
    timed: RefCell<Vec<(usize, Time)>>,
}

/// A set of a step's runs, with one bit for each run.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(in crate::lesson) struct RunSet(u32);

impl RunSet {
    /// Returns whether the set contains the run with this index.
    pub(in crate::lesson) const fn has(self, run: usize) -> bool {
        self.0 >> run & 1 == 1
    }

    /// Returns the index of the set's only run, or `None` unless there is exactly one.
    pub(in crate::lesson) fn only(self) -> Option<usize> {
        self.0
            .is_power_of_two()
            .then_some(self.0.trailing_zeros() as usize)
    }
}

/// A call that is being evaluated, and the run that its names refer to.
pub(super) struct Context<'s, 'a> {
    pub(super) scope: &'s Scope<'a>,
    pub(super) run: usize,
    pub(super) call: &'s Call,
}

impl<'a> Scope<'a> {
    /// Creates a scope. Evaluates the named figures in order, so that each may use the figures
    /// before it.
    pub(in crate::lesson) fn new(
        runs: Vec<(&'a str, &'a dyn World)>,
        figure_queries: &'a [(String, Query)],
    ) -> Result<Self, SourceError> {
        let figures = Vec::new();
        let mut scope = Self {
            runs,
            figures,
            visited: Cell::new(0),
            runs_read: Cell::default(),
            timed: RefCell::default(),
        };
        for (name, query) in figure_queries {
            let (value, runs) = scope.tracking(|| scope.read(query, |value| Ok(value.clone())));
            scope.figures.push((name, value?, runs));
        }
        Ok(scope)
    }

    /// Evaluates a query with the first run as the default, and passes its value to `convert`.
    pub(in crate::lesson) fn read<T>(
        &self,
        query: &Query,
        convert: impl FnOnce(&Value<'a>) -> Result<T, String>,
    ) -> Result<T, SourceError> {
        self.read_in(0, query, convert)
    }

    /// Evaluates a query as [`Self::read`] does, but unqualified names refer to the run at index
    /// `run`.
    pub(in crate::lesson) fn read_in<T>(
        &self,
        run: usize,
        query: &Query,
        convert: impl FnOnce(&Value<'a>) -> Result<T, String>,
    ) -> Result<T, SourceError> {
        let value = self.evaluate(&query.expression, run);
        value
            .and_then(|value| convert(&value))
            .map_err(|reason| query.refuse(reason))
    }

    /// Calls `evaluate`, and returns its result together with the runs that its queries read.
    pub(in crate::lesson) fn tracking<T>(&self, evaluate: impl FnOnce() -> T) -> (T, RunSet) {
        self.runs_read.take();
        (evaluate(), self.runs_read.take())
    }

    /// Returns the run and the time of each single event whose time was read since the last call.
    pub(in crate::lesson) fn take_timed(&self) -> Vec<(usize, Time)> {
        self.timed.take()
    }

    fn note_read(&self, runs: RunSet) {
        self.runs_read.update(|read| RunSet(read.0 | runs.0));
    }

    /// Returns the values that a query compares, for the message that says why the query is false.
    pub(in crate::lesson) fn operands(&self, query: &Query) -> Vec<String> {
        let operands = match &*query.expression {
            Expression::Binary(Operator::Compare(_), operands) => &operands[..],
            Expression::Call(call) if call.name == "near" => &call.arguments,
            _ => &[],
        };
        let values = operands
            .iter()
            .filter_map(|operand| self.evaluate(operand, 0).ok());
        values.map(|value| value.shown()).collect()
    }

    /// Evaluates a query, and returns a line for each event or item of its value, up to a limit.
    pub(in crate::lesson) fn describe(&self, query: &Query) -> Result<Vec<String>, SourceError> {
        const MOST: usize = 200;
        self.read(query, |value| {
            let (count, mut lines): (usize, Vec<String>) = match value {
                Value::Events(run, list) => {
                    let world = self.world(*run)?;
                    (
                        list.len(),
                        list.iter()
                            .take(MOST)
                            .map(|event| events::described(world, event))
                            .collect(),
                    )
                }
                _ => (
                    value.items().count(),
                    value.items().take(MOST).map(Value::shown).collect(),
                ),
            };
            match count {
                0 => lines.push(value.shown()),
                1..=MOST => {}
                _ => lines.push(t!("and {more} more", more = count - MOST)),
            }
            Ok(lines)
        })
    }

    /// Counts a pass over the events of a run, and fails once [`MAX_VISITED`] is exceeded.
    fn visit(&self, run: usize) -> Result<(), String> {
        let events = self.runs.get(run).map_or(0, |(_, world)| world.events());
        self.visited.set(self.visited.get() + events);
        if self.visited.get() > MAX_VISITED {
            Err(t!("the step's queries are too many for so long a run: name what repeats under \"figures\", or shorten the run").into())
        } else {
            Ok(())
        }
    }

    /// Returns the run with this index, and records that it was read.
    pub(in crate::lesson) fn world(&self, run: usize) -> Result<&'a dyn World, String> {
        self.note_read(RunSet(1 << run));
        let world = self.runs.get(run).map(|(_, world)| *world);
        world.ok_or_else(|| t!("this query needs a run: add a run block to the step").into())
    }

    /// Evaluates an expression, in which unqualified names refer to the run at index `run`.
    pub(super) fn evaluate(
        &self,
        expression: &Expression,
        run: usize,
    ) -> Result<Value<'a>, String> {
        match expression {
            Expression::Number(number) => Ok((*number).into()),
            Expression::Text(text) => Ok(text.as_str().into()),
            Expression::Call(call) => self.call(call, run),
            Expression::Not(inner) => Ok(Value::Flag(!self.evaluate(inner, run)?.truth()?)),
            Expression::Binary(operator, operands) => {
                let [left, right] = &**operands;
                self.evaluate(left, run)?
                    .combine(*operator, &self.evaluate(right, run)?)
            }
            Expression::Member(owner, call) => {
                // The part before the dot is either the name of a run, or an expression that gives
                // events.
                let is_owner = |(name, _): &(&str, _)| owner.word() == Some(name);
                if let Some(run) = self.runs.iter().position(is_owner) {
                    return self.call(call, run);
                }
                let value = self
                    .evaluate(owner, run)
                    .map_err(|reason| match owner.word() {
                        Some(name) => t!(
                            "this step has no run named {name}",
                            name = quoted(&clipped(name))
                        ),
                        None => reason,
                    })?;
                let (run, list) = value.events()?;
                // Reading the time of a single event counts as naming that event.
                if let ([event], "time_ms") = (list, call.name.as_str()) {
                    self.timed.borrow_mut().push((run, event.at));
                }
                events::values(self.world(run)?, list, &call.name)
            }
        }
    }

    /// Resolves a name and evaluates it: as a figure, a function, a type of event or a metric.
    fn call(&self, call: &Call, run: usize) -> Result<Value<'a>, String> {
        self.visit(run)?;
        let name = call.name.as_str();
        if let Some((_, value, runs)) = self.figures.iter().find(|(known, ..)| *known == name)
            && call.arguments.is_empty()
        {
            self.note_read(*runs);
            return Ok(value.clone());
        }
        let context = Context {
            scope: self,
            run,
            call,
        };
        let mut built_in = functions::ALL.iter().chain(measures::ALL);
        if let Some(function) = built_in.find(|function| function.name == name) {
            context.expect_arguments(&function.arguments)?;
            return (function.apply)(&context);
        }
        if events::TYPES.contains(&name) {
            return events::select(&context);
        }
        let world = self.world(run)?;
        let metrics = registry::system(world.scenario().spec.name).metrics();
        if let Some(metric) = metrics.iter().find(|metric| metric.name == name) {
            context.expect_arguments(&(0..=0))?;
            return Ok((metric.measure)(world).into());
        }
        // The name is unknown, so collect all names for the error message.
        let mut known: Vec<_> = metrics.iter().map(|metric| metric.name).collect();
        known.extend(
            measures::ALL
                .iter()
                .chain(functions::ALL)
                .map(|function| function.name),
        );
        known.extend(events::TYPES);
        Err(if name.contains('-') {
            t!(
                "{name} is unknown; to subtract, put spaces around the minus sign",
                name = quoted(&clipped(name))
            )
        } else {
            unknown(text!("name"), name, &known)
        })
    }
}

impl<'a> Context<'_, 'a> {
    fn expect_arguments(&self, counts: &std::ops::RangeInclusive<usize>) -> Result<(), String> {
        let count = self.call.arguments.len();
        if counts.contains(&count) {
            Ok(())
        } else {
            Err(t!(
                "{name} cannot take {count:one argument|# arguments}",
                name = quoted(&self.call.name),
                count
            ))
        }
    }

    pub(super) fn world(&self) -> Result<&'a dyn World, String> {
        self.scope.world(self.run)
    }

    /// Evaluates the argument at `index`. The value is missing if the call has no such argument.
    pub(super) fn value(&self, index: usize) -> Result<Value<'a>, String> {
        let argument = self.call.arguments.get(index);
        argument.map_or(Ok(Value::Missing), |argument| {
            self.scope.evaluate(argument, self.run)
        })
    }

    pub(super) fn number(&self, index: usize) -> Result<Option<f64>, String> {
        self.value(index)?.number()
    }

    /// Returns the argument at `index` as a name or a quoted text, without evaluating it.
    pub(super) fn word(&self, index: usize) -> Result<&str, String> {
        let word = self.call.arguments.get(index).and_then(Expression::word);
        word.ok_or_else(|| t!("a name is expected").into())
    }

    /// Resolves each argument to one of the `known` names; `what` is the noun for error messages.
    pub(super) fn names(
        &self,
        what: &str,
        known: &[&'static str],
    ) -> Result<Vec<&'static str>, String> {
        let name = |index| among(self.word(index)?, what, known);
        (0..self.call.arguments.len()).map(name).collect()
    }
}

/// Finds `word` in `known`, ignoring case; `what` is the noun for the error message.
pub(super) fn among(
    word: &str,
    what: &str,
    known: &[&'static str],
) -> Result<&'static str, String> {
    let found = known.iter().find(|name| name.eq_ignore_ascii_case(word));
    found.copied().ok_or_else(|| unknown(what, word, known))
}
