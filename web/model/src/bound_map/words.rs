//! Puts a map into words: its cells, its attacks, its costs, and the conditions of its runs.

use super::{MapRun, Survey};
use crate::edit::setup::latency;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::list;
use quorumscope_scene::text::quantity;
use quorumscope_systems::bound_map::{Attempt, Cell, Cost, Measurement};

/// Formats a cost in at most four characters, so that it fits into a cell: `87`, `1.2k` or `250k`.
#[must_use]
pub fn short_number(value: f64) -> String {
    // Each threshold is the value at which rounding would add a digit.
    match value {
        ..999.5 => decimal(value, 0),
        ..9950.0 => format!("{}k", decimal(value / 1e3, 1)),
        ..999_500.0 => format!("{}k", decimal(value / 1e3, 0)),
        _ => format!("{}M", decimal(value / 1e6, 1)),
    }
}

impl Survey {
    /// The titles of the axes, for n and for f.
    #[must_use]
    pub fn axis_titles(&self) -> [String; 2] {
        let servers = t(self.map.scenario().spec.roles[0].title);
        [format!("{servers}, n"), t!("Traitors, f").into()]
    }

    /// Returns a label with a cell's n and f, which also says on which side of the bound the cell
    /// lies.
    #[must_use]
    pub fn place(&self, cell: Cell) -> String {
        let Cell { n, f } = cell;
        if self.is_within_bound(cell) {
            t!("n = {n}, f = {f}: within the bound", n, f)
        } else {
            t!("n = {n}, f = {f}: beyond the bound", n, f)
        }
    }

    /// The name of a run's attack.
    #[must_use]
    pub fn attack(&self, attempt: Attempt) -> &'static str {
        let spec = self.map.scenario().spec;
        let behaviour = attempt.behaviour.and_then(|name| spec.behaviour(name));
        behaviour.map_or_else(|| t!("No Byzantine nodes"), |behaviour| t(behaviour.title))
    }

    /// The names of the different attacks among some runs, in quotation marks.
    pub(super) fn attacks(&self, attempts: impl Iterator<Item = Attempt>) -> Vec<String> {
        let mut names = Vec::new();
        for attempt in attempts.filter(|attempt| attempt.behaviour.is_some()) {
            let name = t!("“{title}”", title = self.attack(attempt));
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Describes the outcome of a run. `None` stands for a run that has not been made yet.
    #[must_use]
    pub fn outcome(&self, run: Option<MapRun<'_>>) -> String {
        match run.map(|run| run.measurement) {
            Some(Measurement::Violated(property)) => {
                self.map.scenario().spec.violation(property.name)
            }
            Some(Measurement::Ended(kind)) => t(kind.title()).into(),
            Some(Measurement::CutShort) => t!("Stopped at the limit on events").into(),
            Some(Measurement::Rejected) => t!("Not run").into(),
            None => t!("Not run yet").into(),
        }
    }

    /// The cost of a tolerated run, with its name: "Messages per response: 32".
    #[must_use]
    pub fn cost_in_words(&self, run: MapRun<'_>, cost: Cost) -> Option<String> {
        let metric = self.metric(cost)?;
        let value = quantity(metric.unit, run.cost(cost)?);
        Some(t!("{name}: {value}", name = t(metric.title), value))
    }

    /// Describes a cell: its position, its worst outcome, and its cost if the map shows one.
    #[must_use]
    pub fn label(&self, cell: Cell, cost: Option<Cost>) -> String {
        let run = self.worst(cell);
        let place = self.place(cell);
        let label = t!("{place}. {outcome}.", place, outcome = self.outcome(run));
        match run.and_then(|run| self.cost_in_words(run, cost?)) {
            Some(cost) => format!("{label} {cost}."),
            None => label,
        }
    }

    /// Explains why a cell's scenario was rejected, or returns `None` if it was not.
    #[must_use]
    pub fn refusal(&self, cell: Cell) -> Option<String> {
        let is_rejected =
            |rejected_run: &MapRun<'_>| matches!(rejected_run.measurement, Measurement::Rejected);
        let rejected_run = self.worst(cell).filter(is_rejected)?;
        let problem = self.map.scenario_of(rejected_run.attempt).err()?;
        let Cell { n, f } = cell;
        Some(t!("n = {n}, f = {f} is not run: {problem}.", n, f, problem))
    }

    /// Returns a sentence that says what the cells show. With a cost, the sentence names the
    /// attacks under which the cost was measured.
    #[must_use]
    pub fn subject(&self, cost: Option<Cost>) -> String {
        let Some(metric) = cost.and_then(|cost| self.metric(cost)) else {
            let attacks = self.attacks(self.map.attempts().iter().copied());
            return t!(
                "Each cell shows the worst result of these attacks: {attacks}.",
                attacks = list(&attacks)
            );
        };
        let name = match metric.unit {
            Unit::Count => t(metric.title).into(),
            unit => format!("{} ({})", t(metric.title), unit.sign()),
        };
        let runs_with_cost = self
            .shown_runs()
            .filter(|run| cost.and_then(|cost| run.cost(cost)).is_some());
        let attacks = self.attacks(runs_with_cost.map(|run| run.attempt));
        if attacks.is_empty() {
            return t!("{name} of each tolerated run.", name);
        }
        t!(
            "{name} of each tolerated run, under {count:the attack|one of the attacks} {attacks}.",
            name,
            count = attacks.len(),
            attacks = list(&attacks)
        )
    }

    /// Derives the formula of the bound, such as "n ≥ 3f + 1", from the least n for one traitor and
    /// for two.
    pub(super) fn formula(&self) -> Option<String> {
        let least = |f| {
            let mut sizes = self.map.sizes();
            sizes.find(|&n| self.is_within_bound(Cell { n, f }))
        };
        let n_for_one_traitor = least(1)?;
        // The bound is a line, n = factor · f + constant, through the two points.
        Some(match least(2)? - n_for_one_traitor {
            1 => format!("n ≥ f + {}", n_for_one_traitor - 1),
            factor => format!(
                "n ≥ {factor}f + {}",
                n_for_one_traitor.saturating_sub(factor)
            ),
        })
    }

    /// Returns the legend's explanation of the line of the bound.
    #[must_use]
    pub fn line_meaning(&self) -> String {
        match self.formula() {
            Some(formula) => t!("The bound in theory: {formula}", formula),
            None => t!("The bound in theory").into(),
        }
    }

    /// Describes what all runs have in common, and why some cells are not run.
    #[must_use]
    pub fn conditions(&self) -> String {
        let scenario = self.map.scenario();
        let mut sentences = vec![t!(
            "The runs use the current settings, with a mean latency of {span} and seed {seed}.",
            span = latency::mean(&scenario.latency),
            seed = scenario.seed
        )];
        if !scenario.script.is_empty() {
            sentences.push(t!("They include the other faults of the scenario.").into());
        }
        if let Some(setting) = registry::system(scenario.spec.name)
            .names_meaning(Meaning::Tolerance)
            .next()
        {
            sentences.push(t!(
                "The setting {setting} is raised to f where its default is lower.",
                setting
            ));
        }
        sentences.push(t!("Attacks that are not tried may do more harm.").into());
        sentences.extend(self.cells().find_map(|cell| self.refusal(cell)));
        sentences.join(" ")
    }
}
