//! Finds by experiment how many traitors a system tolerates. The map is a sweep over the numbers of
//! servers (n) and of traitors (f) that tries several attacks in each cell (see
//! `docs/guides/sweeps.md`).
//!
//! A run is a pure function of the [`BoundMap`] and its number, so workers can share the runs in
//! any way. Runs are numbered by f, then n, then attack, so that the costly ones come last.

use crate::attack::{leading, with_servers, with_traitors};
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::model::parameter;
use quorumscope_engine::outcome::timeouts::headroom;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::{OutcomeKind, kind_of, kind_within};
use quorumscope_exploration::sweep::Execution;
use quorumscope_exploration::task::Task;
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::ops::{Range, RangeInclusive};

/// The kind of task that measures a map.
pub const KIND: &str = "bound-map";
/// The largest n and the largest f of a whole map.
pub const WHOLE: Cell = Cell { n: 16, f: 5 };

/// Returns the scenario's bound if it limits the number of traitors. Only such a scenario has a
/// map.
#[must_use]
pub fn traitor_bound(scenario: &Scenario) -> Option<Bound> {
    crate::bound(scenario).filter(|bound| bound.setting == "byzantine")
}

/// Returns the setting that tells a system's algorithm how many traitors to tolerate, if it has one.
fn tolerance_setting(system: &str) -> Option<&'static str> {
    registry::system(system)
        .names_meaning(Meaning::Tolerance)
        .next()
}

/// A place on the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The number of servers.
    pub n: u16,
    /// The number of servers that are traitors.
    pub f: u16,
}

/// A cost that a map can show in its tolerated cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    /// The number of messages, per request if the system has requests.
    Messages,
    /// The mean time that a request takes.
    Latency,
}

impl Cost {
    /// All costs.
    pub const ALL: [Self; 2] = [Self::Messages, Self::Latency];

    /// Returns the name of the cost in links.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Messages => "messages",
            Self::Latency => "latency",
        }
    }

    /// Returns the cost with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|cost| cost.name() == name)
    }

    /// Returns the metric that measures this cost in a system, if the system has one.
    #[must_use]
    pub fn metric(self, system: &str) -> Option<&'static Metric> {
        let names: &[&str] = match self {
            Self::Messages => &["messages_per_answer", "messages_per_op", "messages"],
            Self::Latency => &["latency_mean_ms"],
        };
        let mut metrics = registry::system(system).metrics().iter().copied();
        metrics.find(|metric| names.contains(&metric.name))
    }

    /// Returns the cost in the result of a job, or `None` if that run had nothing to measure.
    #[must_use]
    pub fn in_result(self, result: &Value) -> Option<f64> {
        result[self.name()].as_f64()
    }
}

/// A single run of a map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The cell to which the run belongs.
    pub cell: Cell,
    /// The behaviour of the traitors, or `None` if f is 0.
    pub behaviour: Option<&'static str>,
}

/// The result of one run.
#[derive(Clone, Copy, Debug)]
pub enum Measurement {
    /// The run violated this safety property, and no more severe one.
    Violated(&'static Property),
    /// The run ended without a safety violation.
    Ended(OutcomeKind),
    /// The run exceeded the limit on events without a safety violation.
    CutShort,
    /// The run did not start, because its scenario is invalid. [`BoundMap::scenario_of`] says why.
    Rejected,
}

impl Measurement {
    /// Returns the kind of the run's outcome, if that is known.
    #[must_use]
    pub const fn kind(self) -> Option<OutcomeKind> {
        match self {
            Self::Violated(_) => Some(OutcomeKind::Violated),
            Self::Ended(kind) => Some(kind),
            Self::CutShort | Self::Rejected => None,
        }
    }

    /// Orders the runs of a cell, worst first. An unknown outcome might be a failure, so it comes
    /// before a success. An attack without effect says nothing, so it comes last.
    fn rank(self) -> (u8, Option<OutcomeKind>, Reverse<u8>) {
        let (class, severity) = match self {
            Self::Violated(property) => (0, property.severity),
            Self::Ended(kind) if kind < OutcomeKind::NotAttacked => (0, 0),
            Self::CutShort | Self::Rejected => (1, 0),
            Self::Ended(OutcomeKind::NotAttacked) => (3, 0),
            Self::Ended(_) => (2, 0),
        };
        (class, self.kind(), Reverse(severity))
    }
}

/// Returns the index of the worst of a cell's measurements. Among equally bad ones, the first
/// counts.
#[must_use]
pub fn worst(measurements: &[Measurement]) -> Option<usize> {
    (0..measurements.len()).min_by_key(|index| measurements[*index].rank())
}

/// The runs that measure the bound of a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct BoundMap {
    /// The scenario without anything that the map varies, so that opening the map from any cell
    /// gives the same map.
    base: Scenario,
    /// The largest n and the largest f.
    corner: Cell,
    attempts: Vec<Attempt>,
}

impl BoundMap {
    /// Returns the whole map for a scenario's settings and other faults.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        Self::up_to(scenario, WHOLE)
    }

    /// Returns the part of the whole map up to the n and the f of `corner`.
    #[must_use]
    pub fn up_to(scenario: &Scenario, corner: Cell) -> Self {
        let spec = scenario.spec;
        let mut base = with_traitors(&scenario.unannotated(), 0, "");
        if let Some(name) = tolerance_setting(spec.name) {
            base.settings = spec.with(&base.settings, name, None);
        }
        let mut map = Self {
            base,
            corner: Cell {
                n: corner.n.min(WHOLE.n),
                f: corner.f.min(WHOLE.f),
            },
            attempts: Vec::new(),
        };
        for f in map.traitors() {
            for n in map.sizes().filter(|n| *n > f) {
                let cell = Cell { n, f };
                let attempt = |behaviour| Attempt { cell, behaviour };
                let attacks = leading(spec).iter().map(|name| attempt(Some(*name)));
                match f {
                    0 => map.attempts.push(attempt(None)),
                    _ => map.attempts.extend(attacks),
                }
            }
        }
        map
    }

    /// Reads what [`Self::to_value`] writes.
    ///
    /// # Errors
    /// Rejects an invalid scenario.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        let scenario = Scenario::from_value(&document["scenario"])?;
        let largest = |name: &str| {
            let given = document[name].as_u64();
            given.map_or(u16::MAX, |number| number.try_into().unwrap_or(u16::MAX))
        };
        let corner = Cell {
            n: largest("n"),
            f: largest("f"),
        };
        Ok(Self::up_to(&scenario, corner))
    }

    /// Returns the map as a JSON document, which the page sends to its workers.
    #[must_use]
    pub fn to_value(&self) -> Value {
        json!({ "scenario": self.base.to_value(), "n": self.corner.n, "f": self.corner.f })
    }

    /// Returns whether both maps consist of the same runs, whatever cell each was opened from.
    #[must_use]
    pub fn has_same_runs(&self, other: &Self) -> bool {
        let is_same = |n| with_servers(&self.base, n) == with_servers(&other.base, n);
        self.corner == other.corner && self.sizes().all(is_same)
    }

    /// Returns the scenario that the map varies, without its traitors.
    #[must_use]
    pub const fn scenario(&self) -> &Scenario {
        &self.base
    }

    /// Returns the values of n.
    #[must_use]
    pub fn sizes(&self) -> RangeInclusive<u16> {
        let (least, most) = self.base.spec.roles[0].bounds;
        least.max(2)..=most.min(self.corner.n)
    }

    /// Returns the values of f.
    #[must_use]
    pub const fn traitors(&self) -> RangeInclusive<u16> {
        0..=self.corner.f
    }

    /// Returns all runs, in the order of their numbers.
    #[must_use]
    pub fn attempts(&self) -> &[Attempt] {
        &self.attempts
    }

    /// Returns the numbers of a cell's runs. A cell has none if it is off the map, or would have no
    /// correct server.
    #[must_use]
    pub fn runs_of(&self, cell: Cell) -> Range<usize> {
        let place = |cell: Cell| (cell.f, cell.n);
        let attempts = &self.attempts;
        attempts.partition_point(|attempt| place(attempt.cell) < place(cell))
            ..attempts.partition_point(|attempt| place(attempt.cell) <= place(cell))
    }

    /// Returns the most traitors that `n` servers tolerate in theory.
    #[must_use]
    pub fn tolerated_in_theory(&self, n: u16) -> u16 {
        let mut scenario = with_servers(&self.base, n);
        // The setting's default may be lowered to keep the run small, but theory has no such limit.
        if let Some(name) = tolerance_setting(scenario.spec.name) {
            let unlimited = Some(parameter::Value::Number(n.into()));
            scenario.settings = scenario.spec.with(&scenario.settings, name, unlimited);
        }
        let bound = traitor_bound(&scenario);
        bound.and_then(|bound| bound.threshold).unwrap_or(0) as u16
    }

    /// Returns the scenario of a run, which is what the page's settings n, f and behaviour would
    /// give. An algorithm that must be told how many traitors to tolerate is configured for at
    /// least f.
    ///
    /// # Errors
    /// Says why that scenario is invalid, for example because it exceeds a limit of its system.
    pub fn scenario_of(&self, attempt: Attempt) -> Result<Scenario, Problem> {
        let spec = self.base.spec;
        let Cell { n, f } = attempt.cell;
        let mut scenario = with_servers(&self.base, n);
        if let Some(name) = tolerance_setting(spec.name)
            && let Some(parameter::Value::Number(default)) =
                (spec.derived_default)(name, &scenario.settings, &scenario.membership)
            && default < f.into()
        {
            let raised = Some(parameter::Value::Number(f.into()));
            scenario.settings = spec.with(&scenario.settings, name, raised);
        }
        let scenario = with_traitors(&scenario, f.into(), attempt.behaviour.unwrap_or_default());
        // Parse the scenario only to validate it.
        Scenario::from_value(&scenario.to_value()).map(|_| scenario)
    }

    /// Returns the task whose jobs are the runs. [`Self::measurement`] and [`Cost::in_result`] read
    /// their results.
    pub fn into_task(self) -> Task {
        Box::new(move |number| {
            let attempt = self.attempts.get(number as usize);
            let scenario = attempt.and_then(|attempt| self.scenario_of(*attempt).ok());
            let mut execution = scenario.as_ref().map(Execution::new);
            Box::new(move || match &mut execution {
                Some(execution) => execution.advance().then(|| result_of(execution)),
                None => Some(Value::Null),
            })
        })
    }

    /// Reads the result of a job.
    #[must_use]
    pub fn measurement(&self, result: &Value) -> Measurement {
        let mut properties = self.base.spec.properties.iter();
        let violated = properties.find(|property| result["violated"] == property.name);
        let kind = (OutcomeKind::ALL.iter()).find(|kind| result["kind"] == kind.name());
        match (violated, kind) {
            (Some(property), _) => Measurement::Violated(property),
            (None, Some(kind)) => Measurement::Ended(*kind),
            (None, None) if result.is_null() => Measurement::Rejected,
            (None, None) => Measurement::CutShort,
        }
    }
}

/// Returns the result of a finished run. It holds no translated text, since a worker computes it.
fn result_of(execution: &Execution) -> Value {
    let world = execution.world();
    let mut result = outcome_of(execution);
    for cost in Cost::ALL {
        let metric = cost.metric(world.scenario().spec.name);
        if let Some(value) = metric.and_then(|metric| (metric.measure)(world)) {
            // Three decimals survive the way through JSON text unchanged.
            result[cost.name()] = json!((value * 1000.0).round() / 1000.0);
        }
    }
    result
}

/// Returns the outcome of a finished run, as a JSON object.
fn outcome_of(execution: &Execution) -> Value {
    let world = execution.world();
    // A map has many runs, so they are replayed only if the latency alone can cause a timeout.
    let scenario = world.scenario();
    let timeouts = registry::system(scenario.spec.name).timeouts();
    // The headroom is in thousandths, so below 1000 a timer may expire without any fault.
    let kind = if headroom(scenario, timeouts).is_some_and(|headroom| headroom < 1000) {
        kind_of(world)
    } else {
        finish(kind_within(world, &Trials::with_budget(0)))
    };
    match kind {
        OutcomeKind::Violated => {
            json!({ "violated": FirstViolation::leading(world).map(|violation| violation.property.name) })
        }
        _ if execution.is_cut_short() => json!({}),
        // The outcome knows only the bound of a system with an explainer of its own.
        OutcomeKind::Tolerated
            if traitor_bound(world.scenario()).is_some_and(|bound| !bound.holds) =>
        {
            json!({ "kind": OutcomeKind::Unguaranteed.name() })
        }
        kind => json!({ "kind": kind.name() }),
    }
}
