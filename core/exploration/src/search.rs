//! Counterexample search: varies a scenario's seed, workload, delays and faults until a property is
//! violated, then shrinks that run (see `docs/guides/search.md`).
//!
//! A search is a sequence of independent [`Trial`]s of [`RUNS_PER_TRIAL`] runs each. A trial is a
//! pure function of the [`Search`] and its number, so threads, workers and machines can share the
//! trials in any way; the result is the [`Finding`] with the lowest run number. Nothing is kept from
//! one trial to the next, so memory does not grow.

mod aimed;
mod classify;
mod coverage;
mod decisive;
mod elections;
mod explanation;
mod fault_model;
mod lone_leaders;
mod moves;
mod programs;
mod rng;
mod second_search;
mod setup;
mod shrink;
mod shrink_task;
mod sliced_run;
mod trial;
mod triggers;
mod views;

pub use coverage::Coverage;
pub use explanation::{Counterexample, Step};
pub use fault_model::{FaultClass, FaultModel};
pub use shrink::Shrinking;
pub use shrink_task::{Explaining, SHRINK_KIND, Shrunk, shrink_document, shrink_task};
pub use trial::{RUNS_PER_TRIAL, Trial};

use quorumscope_engine::base::json::{Field, MAX_WHOLE};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::list;
use quorumscope_engine::world::{World, open};
use quorumscope_engine::{t, text};
use serde_json::{Value, json};

/// The step limit of one run. A longer run is stopped there and checked up to that point.
pub(crate) const MAX_STEPS: u64 = 300_000;

/// What to search for, and within which faults.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Search {
    /// The scenario whose system, nodes and settings are kept.
    pub scenario: Scenario,
    /// The faults that may be injected.
    pub faults: FaultModel,
    /// The property to violate; `None` for any that the system claims.
    pub property: Option<&'static Property>,
    /// Whether to pass over the violations that theory allows.
    pub guaranteed_only: bool,
    /// The fields that [`Self::against`] has set.
    setup: Vec<String>,
    /// The property that the removed rule protects, which shrinking prefers.
    protected: Option<&'static Property>,
}

/// A run that violates a property.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The number of the run in the search, counted from 0.
    pub run: u64,
    /// The scenario of the run.
    pub scenario: Scenario,
    /// The violated property.
    pub property: &'static Property,
}

impl Search {
    /// Creates a search for any violation, within the faults that the system claims to tolerate.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            scenario: scenario.unannotated(),
            faults: FaultModel::tolerated(scenario),
            property: None,
            guaranteed_only: false,
            setup: Vec::new(),
            protected: None,
        }
    }

    /// Applies the settings under which the removed rule matters, where the scenario has defaults,
    /// and widens the fault model by the faults that the rule guards against. `rules` are those of
    /// the scenario's system.
    #[must_use]
    pub fn against(mut self, rules: &[RemovableRule]) -> Self {
        let removed = removable::removed(&self.scenario.settings);
        let Some(rule) = rules.iter().find(|rule| Some(rule.name) == removed) else {
            return self;
        };
        let mut properties = self.scenario.spec.properties.iter().copied();
        self.protected = properties.find(|property| property.name == rule.property);
        // The settings may change what the system tolerates, so a default fault model is derived
        // again.
        let has_default_faults = self.faults == FaultModel::tolerated(&self.scenario);
        self.setup.extend(setup::apply(&mut self.scenario, rule));
        if has_default_faults {
            self.faults = FaultModel::tolerated(&self.scenario);
        }
        for &class in FaultClass::ALL {
            if rule.faults.contains(&class.name()) {
                self.faults.set(class, self.faults.limit(class).max(1));
            }
        }
        self
    }

    /// Makes up to `runs` runs on this thread, and shrinks the first that violates a property.
    ///
    /// # Errors
    /// If none does, returns what the runs covered, which tells how much that result is worth.
    pub fn run(&self, runs: u64) -> Result<Counterexample, Coverage> {
        let mut coverage = Coverage::default();
        let finding = self.first_finding(runs, &mut coverage).ok_or(coverage)?;
        let mut shrinking = Shrinking::new(self, &finding);
        while shrinking.step() {}
        Ok(shrinking.counterexample())
    }

    /// Like [`Self::run`], but without the shrinking. Adds what the runs covered to `coverage`.
    pub fn first_finding(&self, runs: u64, coverage: &mut Coverage) -> Option<Finding> {
        let trial =
            |number| Trial::new(self, number).finish(runs - number * RUNS_PER_TRIAL, coverage);
        (0..runs.div_ceil(RUNS_PER_TRIAL)).find_map(trial)
    }

    /// Returns a translated sentence about the settings that [`Self::against`] has applied, if any.
    #[must_use]
    pub fn describe_setup(&self) -> Option<String> {
        (!self.setup.is_empty()).then(|| {
            t!(
                "So that the removed rule matters, the search sets {some}.",
                some = list(&self.setup)
            )
        })
    }

    /// Returns whether the scenario's own script is within the fault model. If it is not, the
    /// search leaves it out.
    #[must_use]
    pub fn keeps_script(&self) -> bool {
        self.faults.admits(&self.scenario)
    }

    /// Returns the search as a JSON document with the fields `scenario`, `faults`, `property` and
    /// `guaranteed_only`.
    #[must_use]
    pub fn to_value(&self) -> Value {
        json!({ "scenario": self.scenario.canonical(), "faults": self.faults.to_value(),
            "property": self.property.map(|property| property.name),
            "guaranteed_only": self.guaranteed_only })
    }

    /// Reads what [`Self::to_value`] writes; any field may be left out.
    ///
    /// # Errors
    /// Rejects an invalid document, and names the field.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        let object = Field::new(document, "").object()?;
        object.only(&["scenario", "faults", "property", "guaranteed_only"])?;
        let scenario = object.or("scenario", Scenario::default(), |field| {
            Scenario::from_value(field.value)
        })?;
        let mut search = Self::new(&scenario);
        if let Some(faults) = object.get("faults") {
            search.faults.read(faults, &scenario)?;
        }
        if let Some(name) = object.get("property").filter(|field| !field.is_null()) {
            search.property = Some(property(&name, &scenario)?);
        }
        search.guaranteed_only = object.or("guaranteed_only", false, |field| field.flag())?;
        Ok(search)
    }
}

impl Finding {
    /// Returns the finding as a JSON document, which can be passed between threads or workers.
    #[must_use]
    pub fn to_value(&self) -> Value {
        json!({ "run": self.run, "scenario": self.scenario.canonical(),
            "property": self.property.name })
    }

    /// Reads what [`Self::to_value`] writes.
    ///
    /// # Errors
    /// Rejects an invalid document, and names the field.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        let scenario = Scenario::from_value(&document["scenario"])?;
        let field = |name| Field::new(&document[name], name);
        Ok(Self {
            run: field("run").whole(0, MAX_WHOLE)?.unsigned_abs(),
            property: property(&field("property"), &scenario)?,
            scenario,
        })
    }
}

fn property(name: &Field<'_>, scenario: &Scenario) -> Result<&'static Property, Problem> {
    let all = || scenario.properties();
    let valid_name = name.name(text!("property"), all().map(|property| property.name))?;
    let found = all().find(|property| property.name == valid_name);
    found.ok_or_else(|| name.must_be("a text"))
}

/// Runs a scenario to its end, or for [`MAX_STEPS`].
fn execute(scenario: &Scenario, records: bool) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(records);
    world.run_until(Time::NEVER, MAX_STEPS);
    world
}
