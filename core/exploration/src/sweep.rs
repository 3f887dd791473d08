//! Parameter sweeps: runs a scenario for every combination of some fields' values, with several
//! seeds each, and measures the runs (see `docs/guides/sweeps.md`).
//!
//! A combination is a *cell*. Runs are numbered with the first field varying slowest and the seed
//! fastest. A run is a pure function of the [`Sweep`] and its number, so threads, workers and
//! machines can share the runs in any way.

mod execution;
mod field;
mod parameter;
mod protocol;
mod results;
mod row;
mod sizes;
mod values;

pub use execution::{Execution, MAX_EVENTS};
pub use field::{SweepField, fields};
pub use quorumscope_engine::declarations::closed_form::ClosedForm;
pub use results::{Point, Results};
pub use row::{Row, Status};
pub use values::written;

use parameter::LinkParameter;
use quorumscope_engine::base::json::{Field, MAX_WHOLE, quoted};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::declarations::metric::{THROUGHPUT, throughput_caveat};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::costs::PROCESSING;
use quorumscope_engine::scenario::{Scenario, tolerance};
use quorumscope_engine::{t, text};
use serde_json::{Value, json};

/// The maximum number of fields that one sweep varies.
pub(crate) const MAX_FIELDS: usize = 4;

/// The maximum number of combinations of values.
pub(crate) const MAX_CELLS: u64 = 100_000;

/// The maximum number of seeds for each combination.
pub const MAX_SEEDS: u64 = 1_000_000;

/// The maximum number of runs in one sweep.
pub const MAX_RUNS: u64 = 100_000_000;

/// The maximum length of a title, in characters.
const MAX_TITLE: usize = 120;
/// The number of seeds if none is given.
pub const DEFAULT_SEEDS: u64 = 20;

/// The metric that says whether a run violates a property. A cell shows the mean of its runs, not
/// their median.
pub const VIOLATIONS: Metric = Metric {
    name: "violations",
    title: "Runs with a violation",
    description: "The fraction of runs that violate at least one property.",
    unit: Unit::Share,
    measure: |world| {
        Some(
            world
                .properties()
                .iter()
                .any(|status| !status.holds())
                .into(),
        )
    },
};

/// A field, and the values that it takes.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Varied {
    /// The field.
    pub field: SweepField,
    /// The values as they were written, such as `60..400:20`.
    pub text: String,
    /// The parsed values, in the order in which they were written.
    pub values: Vec<Value>,
}

/// Which runs to make, and what to measure in each.
#[derive(Clone, Debug)]
pub struct Sweep {
    scenario: Scenario,
    /// The scenario's document without defaults, so that derived defaults follow a varied field.
    base: Value,
    varied: Vec<Varied>,
    systems: Vec<&'static Spec>,
    seeds: u64,
    metrics: Vec<&'static Metric>,
    title: String,
}

impl Sweep {
    /// Reads the `vary`, `seeds`, `metrics` and `title` of a document, for a given scenario.
    ///
    /// A field without `values` gets its suggested range, and no `metrics` means all.
    ///
    /// # Errors
    /// Rejects an invalid document, and one of which no combination is a valid scenario.
    pub fn new(scenario: &Scenario, document: &Value) -> Result<Self, Problem> {
        let object = Field::new(document, "").object()?;
        object.only(&["scenario", "vary", "seeds", "metrics", "heat_map", "title"])?;
        let scenario = scenario.unannotated();
        let varied = varied(object.need("vary", "a list")?, &scenario)?;
        let mut base = if varies_traitors(&varied) {
            tolerance::lowered(&scenario).canonical()
        } else {
            scenario.canonical()
        };
        // The canonical document omits a default latency, but a varied field may need to change a
        // part of it.
        if base["latency"].is_null() {
            base["latency"] = scenario.to_value()["latency"].take();
        }
        let seeds = |field: Field<'_>| Ok(field.whole(1, MAX_SEEDS as i64)?.unsigned_abs());
        let systems = protocol::systems(&scenario, &varied)?;
        // Offer only the metrics that all of the systems have.
        let mut shared_metrics = registry::system(systems[0].name).metrics().to_vec();
        shared_metrics
            .retain(|metric| systems.iter().all(|spec| metric_in(spec, metric).is_some()));
        let sweep = Self {
            varied,
            systems,
            seeds: object.or("seeds", DEFAULT_SEEDS, seeds)?,
            metrics: object.or("metrics", shared_metrics.clone(), |field| {
                metrics(field, &shared_metrics)
            })?,
            title: object.or("title", String::new(), |field| title(&field))?,
            scenario,
            base,
        };
        sweep.check()?;
        Ok(sweep)
    }

    /// Reads what [`Self::to_value`] writes.
    ///
    /// # Errors
    /// Fails as [`Self::new`] does, or because of the scenario.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        Self::new(&Scenario::from_value(&document["scenario"])?, document)
    }

    /// Checks that the sweep is within its size limits, and that at least one cell is a valid
    /// scenario.
    fn check(&self) -> Result<(), Problem> {
        let cells = self.cells();
        if cells > MAX_CELLS {
            let max = MAX_CELLS;
            let message = t!(
                "gives {cells} combinations; at most {most} are allowed",
                cells,
                most = max
            );
            return Err(Problem::new("vary", message));
        }
        self.limit_runs(MAX_RUNS)?;
        match self.cell(0) {
            Err(cause) if (1..cells).all(|cell| self.cell(cell).is_err()) => {
                let message = t!("no combination is a valid scenario: {cause}", cause);
                Err(Problem::new("vary", message))
            }
            _ => Ok(()),
        }
    }

    fn limit_runs(&self, max: u64) -> Result<(), Problem> {
        let runs = self.runs();
        if runs <= max {
            return Ok(());
        }
        let message = t!(
            "gives {runs} runs; at most {most} are allowed",
            runs,
            most = max
        );
        Err(Problem::new("seeds", message))
    }

    /// Returns the sweep as a JSON document with the fields `scenario`, `vary`, `seeds` and
    /// `metrics`.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let one = |varied: &Varied| json!({ "field": varied.field.path, "values": varied.text });
        let vary: Value = self.varied.iter().map(one).collect();
        let metrics: Value = self.metrics.iter().map(|metric| metric.name).collect();
        json!({ "scenario": self.scenario.canonical(), "vary": vary, "seeds": self.seeds,
            "metrics": metrics })
    }

    /// Returns the title that was given for the sweep's chart, if any.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        Some(self.title.as_str()).filter(|title| !title.is_empty())
    }

    /// Returns the caveat to show beside a metric's values. Only throughput has one, if processing
    /// is free in all runs.
    #[must_use]
    pub fn caveat(&self, metric: &Metric) -> Option<&'static str> {
        let is_varied = self
            .varied
            .iter()
            .any(|varied| varied.field.standard_path() == PROCESSING);
        let applies = metric.name == THROUGHPUT.name && !is_varied;
        applies.then(|| throughput_caveat(self.cell(0).as_ref().unwrap_or(&self.scenario)))?
    }

    /// Returns the scenario that is varied.
    #[must_use]
    pub const fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the varied fields, of which there is at least one.
    #[must_use]
    pub fn varied(&self) -> &[Varied] {
        &self.varied
    }

    /// Returns the systems that run: those of a varied `protocol`, or else the scenario's own.
    #[must_use]
    pub fn systems(&self) -> &[&'static Spec] {
        &self.systems
    }

    /// Returns the number of seeds for each cell.
    #[must_use]
    pub const fn seeds(&self) -> u64 {
        self.seeds
    }

    /// Returns the metrics that are measured in each run.
    #[must_use]
    pub fn metrics(&self) -> &[&'static Metric] {
        &self.metrics
    }

    /// Returns the number of combinations of values.
    #[must_use]
    pub fn cells(&self) -> u64 {
        let counts = self.varied.iter().map(|varied| varied.values.len() as u64);
        counts.product()
    }

    /// Returns the total number of runs.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.cells() * self.seeds
    }

    /// Returns the value of each varied field in a cell.
    #[must_use]
    pub fn values(&self, cell: u64) -> Vec<&Value> {
        // Read the cell's number as digits, one for each field, with the first field as the most
        // significant.
        let mut stride = self.cells();
        let mut values = Vec::new();
        for varied in &self.varied {
            let count = varied.values.len() as u64;
            stride /= count;
            values.push(&varied.values[(cell / stride % count) as usize]);
        }
        values
    }

    /// Returns the seed of a run: the scenario's own seed, plus the number of the repetition.
    #[must_use]
    pub const fn seed(&self, run: u64) -> u64 {
        (self.scenario.seed + run % self.seeds) & MAX_WHOLE.unsigned_abs()
    }

    /// Builds the scenario of a cell, with the first seed.
    ///
    /// # Errors
    /// Gives the reason why this combination is not a valid scenario.
    pub fn cell(&self, cell: u64) -> Result<Scenario, Problem> {
        let mut document = self.base.clone();
        let mut changes: Vec<_> = self.varied.iter().zip(self.values(cell)).collect();
        // Ordinary fields sort first, and link parameters follow in the order in which they apply.
        changes.sort_by_key(|(varied, _)| varied.field.parameter);
        // Switch the system first, since the other fields depend on it.
        let protocol_change = changes
            .extract_if(.., |change| change.0.field.is_protocol())
            .next();
        let index = protocol_change
            .and_then(|(varied, value)| varied.values.iter().position(|listed| listed == value));
        let system = self.systems[index.unwrap_or(0)];
        let mut other_scenario = None;
        if system != self.scenario.spec {
            protocol::set(&mut document, &self.scenario, system);
            other_scenario = Some(Scenario::from_value(&document)?);
        }
        let mut fields = Vec::new();
        for (Varied { field, .. }, value) in changes {
            // A name such as `timeout` stands for another field in another system.
            let in_other_system = other_scenario
                .as_ref()
                .map(|other| SweepField::find(other, &field.path))
                .transpose();
            let in_other_system = in_other_system.map_err(|why| Problem::new("", why))?;
            fields.push((in_other_system.unwrap_or_else(|| field.clone()), value));
        }
        // Write the ordinary fields, and then the link parameters.
        let (plain, parameters) =
            fields.split_at(fields.partition_point(|field| field.0.parameter.is_none()));
        sizes::set_all(
            &mut document,
            other_scenario.as_ref().unwrap_or(&self.scenario),
            plain,
        )?;
        for (field, value) in parameters {
            field.set(&mut document, value)?;
        }
        let scenario = Scenario::from_value(&document)?;
        if varies_traitors(&self.varied) {
            return tolerance::raised(&scenario, byzantine_count(&scenario) as usize);
        }
        Ok(scenario)
    }

    /// Builds the scenario of a run.
    ///
    /// # Errors
    /// Fails as [`Self::cell`] does.
    pub fn scenario_of(&self, run: u64) -> Result<Scenario, Problem> {
        let mut scenario = self.cell(run / self.seeds)?;
        scenario.seed = self.seed(run);
        Ok(scenario)
    }

    /// Executes a run to its end, and measures it.
    #[must_use]
    pub fn run(&self, run: u64) -> Row {
        let Ok(scenario) = self.scenario_of(run) else {
            return Row::rejected(self, run);
        };
        let mut execution = Execution::new(&scenario);
        while !execution.advance() {}
        Row::measured(self, run, &execution)
    }
}

/// Returns whether the number of traitors `f` is varied. A setting that tells the algorithm about
/// `f` must then follow it.
fn varies_traitors(varied: &[Varied]) -> bool {
    varied
        .iter()
        .any(|entry| entry.field.parameter == Some(LinkParameter::Byzantine))
}

/// Returns a system's own version of a metric, which has the same name and unit.
fn metric_in(spec: &Spec, metric: &Metric) -> Option<&'static Metric> {
    registry::system(spec.name)
        .metrics()
        .iter()
        .copied()
        .find(|declared| declared.name == metric.name && declared.unit == metric.unit)
}

fn title(field: &Field<'_>) -> Result<String, Problem> {
    let title = field.text()?.trim();
    let max = MAX_TITLE;
    if title.chars().count() > max || title.contains(char::is_control) {
        Err(field.refuse(t!(
            "must be one line of at most {most} characters",
            most = max
        )))
    } else {
        Ok(title.into())
    }
}

/// Reads the list `vary` of a sweep's document.
fn varied(list: Field<'_>, scenario: &Scenario) -> Result<Vec<Varied>, Problem> {
    let refuse = |message: String| Problem::new("vary", message);
    let mut entries: Vec<Varied> = Vec::new();
    for entry in list.list(MAX_FIELDS)? {
        let entry = entry.object()?;
        entry.only(&["field", "values"])?;
        let path = entry.need("field", text!("text"))?.text()?;
        let field = SweepField::find(scenario, path).map_err(refuse)?;
        if entries.iter().any(|other| other.field.is_same(&field)) {
            return Err(refuse(t!("{name} is varied twice", name = quoted(path))));
        }
        let text = entry.or("values", field.suggested.as_str(), |values| values.text())?;
        let values = values::parse(text).map_err(|message| refuse(format!("{path}: {message}")))?;
        let text = text.trim().to_owned();
        entries.push(Varied {
            field,
            text,
            values,
        });
    }
    // The second field gives the lines of a chart, so the protocol goes there.
    if entries.len() == 2 && entries[0].field.is_protocol() {
        entries.reverse();
    }
    if entries.is_empty() {
        Err(refuse(t!("needs at least one field").into()))
    } else {
        Ok(entries)
    }
}

fn metrics(list: Field<'_>, known: &[&'static Metric]) -> Result<Vec<&'static Metric>, Problem> {
    const MAX_METRICS: usize = 100;
    let known = || known.iter().copied().chain([&VIOLATIONS]);
    let mut chosen: Vec<&'static Metric> = Vec::new();
    for entry in list.list(MAX_METRICS)? {
        let entry = Field::new(entry.value, "metrics");
        let name = entry.name(text!("metric"), known().map(|metric| metric.name))?;
        if chosen.iter().all(|metric| metric.name != name) {
            chosen.extend(known().find(|metric| metric.name == name));
        }
    }
    Ok(chosen)
}
