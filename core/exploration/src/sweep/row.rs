//! Holds the measurements of one run of a sweep, and converts them to and from JSON.

use super::{Execution, Sweep, metric_in};
use serde_json::{Value, json};

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    /// The run reached its end.
    Complete,
    /// The run exceeded [`MAX_EVENTS`](super::MAX_EVENTS), and was measured at that point.
    CutShort,
    /// The run's combination of values is not a valid scenario.
    Rejected,
}

impl Status {
    /// Returns the status's identifier in tables.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Complete => "complete",
            Self::CutShort => "cut-short",
            Self::Rejected => "rejected",
        }
    }
}

/// What was measured in one run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    /// The number of the run, from 0.
    pub run: u64,
    /// The value of each of the sweep's metrics; `None` where there was nothing to measure.
    pub values: Vec<Option<f64>>,
    /// The names of the violated properties.
    pub violated: Vec<&'static str>,
    /// How the run ended.
    pub status: Status,
}

impl Row {
    /// Returns the row of a run whose scenario is not valid.
    #[must_use]
    pub fn rejected(sweep: &Sweep, run: u64) -> Self {
        Self {
            run,
            values: vec![None; sweep.metrics.len()],
            violated: Vec::new(),
            status: Status::Rejected,
        }
    }

    /// Measures a run that is over.
    #[must_use]
    pub fn measured(sweep: &Sweep, run: u64, execution: &Execution) -> Self {
        let world = execution.world();
        let metrics = sweep
            .metrics
            .iter()
            .map(|metric| metric_in(world.scenario().spec, metric).unwrap_or(metric));
        let values = metrics.map(|metric| (metric.measure)(world));
        // Adding zero turns the negative zero of an empty sum into a plain one.
        let plain = |value: Option<f64>| {
            value
                .filter(|value| value.is_finite())
                .map(|value| value + 0.0)
        };
        let violated = world.properties().iter().filter(|status| !status.holds());
        Self {
            run,
            values: values.map(plain).collect(),
            violated: violated.map(|status| status.promise.name).collect(),
            status: if execution.is_cut_short() {
                Status::CutShort
            } else {
                Status::Complete
            },
        }
    }

    /// Returns the row as JSON, which can be passed between workers. Numbers are written as
    /// strings, to keep every digit.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let text = |value: &Option<f64>| value.map(|value| value.to_string());
        let values: Value = self.values.iter().map(text).collect();
        json!([self.run, values, self.violated, self.status.name()])
    }

    /// Reads what [`Self::to_value`] writes. Returns `None` if `row` is not a row of this sweep.
    #[must_use]
    pub fn from_value(sweep: &Sweep, row: &Value) -> Option<Self> {
        let number = |index: usize| row[1][index].as_str()?.parse().ok();
        let violated = row[2].as_array()?;
        let run = row[0].as_u64().filter(|run| *run < sweep.runs())?;
        // The properties depend on the cell, which may have another system or the audit.
        let known = |given: &Value| {
            sweep
                .scenario_of(run)
                .ok()?
                .properties()
                .map(|status| status.name)
                .find(|name| given == name)
        };
        let statuses = [Status::Complete, Status::CutShort, Status::Rejected];
        Some(Self {
            run,
            values: (0..sweep.metrics.len()).map(number).collect(),
            violated: violated.iter().map(known).collect::<Option<_>>()?,
            status: statuses
                .into_iter()
                .find(|status| row[3] == status.name())?,
        })
    }
}
