//! Suggests one next step after a run has ended, such as "Raise the timeout" or "Add a traitor".
//!
//! The run's outcome selects a list of candidate changes to the scenario. Each candidate has a
//! [`Promise`], which states what its title leads the user to expect. The candidates are simulated
//! in turn, and the first whose trial run keeps its promise is offered.

use super::experiments::fitting;
use super::rules;
use super::setup::{Field, byzantine_nodes, check};
use super::sliders::with_limit;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::registry;
use quorumscope_engine::replay::trials::{Trials, longer};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::t;
use quorumscope_explain::outcome::timeouts::{fitting_factor, scaled};
use quorumscope_explain::outcome::{Outcome, OutcomeKind, is_unfinished, kind_within, time_limit};
use quorumscope_systems::{self as systems, RECOVERIES, attack};
use serde_json::Value;
use std::rc::Rc;

/// How long after a fault its recovery comes.
const OUTAGE: Span = Span::from_ms(2_000);
/// The most events for which an experiment waits until the run is ready for it.
const MAX_WAIT: u64 = 20_000;

/// A change that answers the question which an outcome raises.
#[derive(Clone, Debug)]
pub struct NextStep {
    /// The label of the step's button.
    pub title: String,
    /// The scenario that was tried.
    pub scenario: Rc<Scenario>,
    /// What the scenario's run is promised to do.
    pub promise: Promise,
    /// The experiment that the step stands for, if any. Pressing the button adds that experiment to
    /// the run on the screen.
    pub experiment: Option<&'static Experiment>,
}

/// What the title of a step leads the user to expect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promise {
    /// The same run goes on, and finishes its work.
    Finishes,
    /// Nothing is violated, and all work is done without a needless timeout.
    Cures,
    /// The faults act, and neither violate a property nor stop the run.
    Survives,
    /// A property is violated.
    Violates,
    /// The quorum is lost, or the work stands still.
    Stops,
    /// The faults act.
    Acts,
}

impl NextStep {
    fn new(title: impl Into<String>, scenario: &Scenario, promise: Promise) -> Self {
        // The author's notes describe the original run.
        Self {
            title: title.into(),
            scenario: Rc::new(scenario.unannotated()),
            promise,
            experiment: None,
        }
    }

    /// Runs the step's scenario, and returns whether the outcome is as promised. With
    /// `needs_faults`, a run whose faults had no effect does not count as a cure.
    async fn keeps_promise(
        &self,
        original: &Scenario,
        needs_faults: bool,
        trials: &Trials,
    ) -> bool {
        use OutcomeKind::{NoQuorum, NotAttacked, Recovered, Stuck, Violated};
        if *self.scenario == original.unannotated() || check(&self.scenario).is_err() {
            return false;
        }
        let Some(world) = trials.run(&self.scenario).await else {
            return false;
        };
        let kind = kind_within(&*world, trials).await;
        // Outcome kinds are ordered from the worst to the best.
        let is_kept = match self.promise {
            Promise::Finishes => !is_unfinished(&*world),
            Promise::Cures => kind >= Recovered && !(needs_faults && kind == NotAttacked),
            Promise::Survives => kind > NoQuorum && !matches!(kind, Stuck | NotAttacked),
            Promise::Violates => kind == Violated,
            Promise::Stops => matches!(kind, NoQuorum | Stuck),
            Promise::Acts => kind != NotAttacked,
        };
        is_kept && !trials.is_exceeded()
    }
}

type Candidates = fn(&Scenario) -> Vec<NextStep>;

/// Returns the first step that fits the outcome and keeps its promise. After a run that went well,
/// the step may be one of the system's experiments.
pub async fn next_step(scenario: &Scenario, outcome: &Outcome) -> Option<NextStep> {
    let has_faulty_cause = outcome
        .causes()
        .iter()
        .any(|cause| cause.action(scenario).is_some());
    let generators: &[Candidates] = match outcome.kind() {
        _ if !outcome.is_confirmed() => return None,
        // Different timing can make an attack miss, but that is no cure, so timeouts are not raised
        // here.
        OutcomeKind::Violated
            if has_faulty_cause || outcome.quorums().is_some() && scenario.quorums().is_some() =>
        {
            &[restore_rule, more_servers, recover]
        }
        OutcomeKind::Violated => &[restore_rule, raise_timeouts],
        OutcomeKind::TimeoutTooShort => &[raise_timeouts],
        OutcomeKind::OutOfTime => &[restore_rule],
        OutcomeKind::NoQuorum | OutcomeKind::Stuck | OutcomeKind::RequestsFailed => {
            &[restore_rule, recover, more_servers]
        }
        OutcomeKind::Recovered => &[],
        OutcomeKind::NotAttacked => &[let_traitors_act],
        OutcomeKind::Unguaranteed => &[restore_rule, show_attack, more_servers],
        _ => &[add_traitor],
    };
    // With longer timeouts, a fault of the leader can come before the first election, and miss.
    let needs_faults = has_faulty_cause && outcome.kind() == OutcomeKind::TimeoutTooShort;
    let trials = Trials::default();
    for step in generators.iter().flat_map(|source| source(scenario)) {
        if step.keeps_promise(scenario, needs_faults, &trials).await {
            return Some(step);
        }
    }
    if outcome.kind() == OutcomeKind::OutOfTime {
        return run_longer(scenario).await;
    }
    // No candidate has kept its promise. After a run that went well, try the system's experiments.
    let went_well = outcome.kind() > OutcomeKind::Recovered;
    for experiment in fitting(scenario).into_iter().filter(|_| went_well) {
        if let Some(changed) = with_experiment(scenario, experiment).await {
            let step = NextStep {
                experiment: Some(experiment),
                ..NextStep::new(t(experiment.title), &changed, Promise::Acts)
            };
            if step.keeps_promise(scenario, needs_faults, &trials).await {
                return Some(step);
            }
        }
    }
    None
}

/// Returns the scenario with an experiment applied. An injected action comes as soon as the run is
/// ready for it.
async fn with_experiment(scenario: &Scenario, experiment: &Experiment) -> Option<Scenario> {
    let mut action = match experiment.plan(scenario)? {
        Plan::Rerun(changed) => return Some(*changed),
        Plan::Inject(_)
            if RECOVERIES
                .iter()
                .any(|recovery| recovery.title == experiment.title) =>
        {
            return None;
        }
        Plan::Inject(action) => action,
    };
    let scenario = &experiment.start(scenario);
    let world = Trials::with_budget(MAX_WAIT)
        .run_to_first(scenario, experiment.ready)
        .await?;
    if let Some(node) = experiment.target(&*world) {
        action["node"] = node.0.into();
    }
    // Once an event has happened, the action comes one microsecond after the present instant.
    with_action(scenario, &action, world.now() + Span(world.events().min(1)))
}

fn with_action(scenario: &Scenario, action: &Value, at: Time) -> Option<Scenario> {
    let mut changed = scenario.clone();
    let mut action = action_from_value(action, scenario, "").ok()?;
    action.at = at;
    changed.script.push(action);
    Some(changed)
}

/// Proposes each recovery that applies, a while after the latest fault.
fn recover(scenario: &Scenario) -> Vec<NextStep> {
    let step = |recovery: &Experiment| {
        let Plan::Inject(action) = recovery.plan(scenario)? else {
            return None;
        };
        let visitor_actions = scenario.script.iter().filter(|action| action.must_act);
        let fault_times = visitor_actions
            .chain(scenario.script.last())
            .map(|action| action.at);
        let changed = with_action(scenario, &action, fault_times.max()? + OUTAGE)?;
        Some(NextStep::new(t(recovery.title), &changed, Promise::Cures))
    };
    RECOVERIES.iter().filter_map(step).collect()
}

/// Proposes the same run with the removed protocol rule restored.
fn restore_rule(scenario: &Scenario) -> Vec<NextStep> {
    let restored = rules::removed(scenario).map(|_| rules::without(scenario, None));
    Vec::from_iter(restored.map(|restored| {
        NextStep::new(
            t!("The same run with the rule"),
            &restored,
            Promise::Survives,
        )
    }))
}

/// Proposes longer timeouts, first with the same time limit and then with later limits.
fn raise_timeouts(scenario: &Scenario) -> Vec<NextStep> {
    let timeouts = registry::system(scenario.spec.name).timeouts();
    // Try timeouts that just fit the latency, and timeouts of four times that length.
    let with_raised_timeouts = [1, 4].map(|margin| {
        scaled(
            scenario,
            timeouts,
            margin * fitting_factor(scenario, timeouts),
        )
    });
    let title_with_longer_run = t!("Raise the timeout and run longer");
    let mut steps = Vec::new();
    for (title, limit_factor) in [
        (t!("Raise the timeout"), 1),
        (title_with_longer_run, 4),
        (title_with_longer_run, 16),
    ] {
        let changed = with_raised_timeouts
            .iter()
            .filter(|candidate| *candidate != scenario);
        steps.extend(changed.map(|candidate| {
            NextStep::new(title, &longer(candidate, limit_factor), Promise::Cures)
        }));
    }
    steps
}

async fn run_longer(scenario: &Scenario) -> Option<NextStep> {
    let later = with_limit(scenario, time_limit::finishing(scenario).await?);
    check(&later).ok()?;
    // The search for the time limit has already served as the trial run.
    Some(NextStep::new(t!("Run longer"), &later, Promise::Finishes))
}

/// Proposes the same attack on the smallest cluster that is within the system's bound on traitors.
fn more_servers(scenario: &Scenario) -> Vec<NextStep> {
    let bound = systems::bound;
    let traitor_count = byzantine_nodes(scenario).len() as u32;
    let mut sizes = scenario.servers()..=scenario.membership.roles()[0].bounds.1;
    // The bound depends only on the numbers, so the script is adapted once.
    let sufficient_size = sizes.find(|n| {
        let larger = Scenario {
            membership: scenario.membership.with(0, *n),
            ..scenario.clone()
        };
        let bound = bound(&larger).filter(|bound| bound.setting == "byzantine");
        bound.is_none_or(|bound| bound.threshold >= Some(traitor_count))
    });
    let step = |n| {
        NextStep::new(
            t!("The same attack with n = {n}", n),
            &attack::with_servers(scenario, n),
            Promise::Survives,
        )
    };
    Vec::from_iter(
        sufficient_size
            .filter(|n| *n > scenario.servers())
            .map(step),
    )
}

/// Proposes runs with the same number of traitors, one for each of the system's leading attacks. If
/// the promise is only that the faults act, the traitors' own behaviour is tried first.
fn attacks(scenario: &Scenario, title: &str, promise: Promise) -> Vec<NextStep> {
    let traitors = byzantine_nodes(scenario);
    let Some((_, current_behaviour)) = traitors.first() else {
        return Vec::new();
    };
    let current_behaviour = (promise == Promise::Acts).then_some(current_behaviour);
    let behaviours = current_behaviour
        .into_iter()
        .chain(attack::leading(scenario.spec));
    behaviours
        .map(|behaviour| {
            NextStep::new(
                title,
                &attack::with_traitors(scenario, traitors.len(), behaviour),
                promise,
            )
        })
        .collect()
}

fn show_attack(scenario: &Scenario) -> Vec<NextStep> {
    let mut steps = attacks(
        scenario,
        t!("Show an attack that succeeds"),
        Promise::Violates,
    );
    let stops = t!("Show an attack that stops the system");
    steps.extend(attacks(scenario, stops, Promise::Stops));
    steps
}

fn let_traitors_act(scenario: &Scenario) -> Vec<NextStep> {
    attacks(scenario, t!("Let the traitor act"), Promise::Acts)
}

/// Proposes one more traitor, in a system whose main settings include the number of traitors.
fn add_traitor(scenario: &Scenario) -> Vec<NextStep> {
    let traitors = byzantine_nodes(scenario);
    let (title, behaviour) = match traitors.first() {
        Some((_, current)) => (t!("Add one more traitor"), Some(current)),
        None => (t!("Add a traitor"), attack::leading(scenario.spec).first()),
    };
    let count = traitors.len() + 1;
    let can_add =
        Field::primary(scenario).contains(&Field::Byzantine) && count < scenario.servers().into();
    let with_more_traitors = behaviour
        .filter(|_| can_add)
        .map(|behaviour| attack::with_traitors(scenario, count, behaviour));
    Vec::from_iter(
        with_more_traitors.map(|attacked| NextStep::new(title, &attacked, Promise::Acts)),
    )
}
