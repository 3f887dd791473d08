//! Gathers the evidence for the reason of an outcome, by comparing the run with replays of changed
//! scenarios.
//!
//! The evidence starts with a `Finding`: either a violation, or the diagnosis of how the run ended.
//! An `Inquiry` then replays the scenario without certain faults or settings. Each replay that goes
//! better than the run is a `Contrast`, and points to a cause. The module `word` turns the
//! resulting `Evidence` into sentences.

pub(super) mod bottleneck;
mod bystanders;
pub(super) mod causes;
mod coping;
pub(super) mod diagnosis;
pub(super) mod factors;
mod first_cause;
mod patience;
pub(super) mod sequel;

use super::explainer::{Explainer, Reason};
use super::measure::{Record, violated_at, work};
use super::{OutcomeKind, explainer, timeouts};
use bottleneck::Bottleneck;
use causes::{Contrast, Inquiry};
use diagnosis::Finding;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::fault::{ActionKind, names};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::cell::{OnceCell, RefCell};

/// Everything that the reason of an outcome may state.
pub(crate) struct Evidence {
    pub(super) explainer: &'static Explainer,
    pub(super) run: Record,
    pub(super) finding: Finding,
    /// The replays that went better.
    pub(super) contrasts: Vec<Contrast>,
    pub(super) is_confirmed: bool,
    pub(super) seen: EventFindings,
}

/// What the events of the run show. Only the fields that matter to the run's finding are filled in.
#[derive(Default)]
pub(crate) struct EventFindings {
    /// The system's own reason.
    pub(super) own: Option<Reason>,
    /// The English sentences that say how a system without reasons of its own coped with the faults.
    pub(super) coping: Vec<&'static str>,
    /// The witness of the violated property, which may be `progress`, in a sentence.
    pub(super) witness: Option<String>,
    /// What the work waits for, in a sentence of the system.
    pub(super) awaited: Option<String>,
    /// What stops all further work, in a sentence of the system.
    pub(super) obstacle: Option<String>,
    /// A round trip, and the name of the timeout that is shorter.
    pub(super) short_timeout: Option<(Span, &'static str)>,
    /// Whether an overloaded run also fails under a load that it can carry.
    pub(super) fails_under_light_load: bool,
    pub(super) bottleneck: Option<Bottleneck>,
    /// The most severe property, if a staged run keeps it.
    pub(super) kept: Option<&'static Property>,
    /// The violated property that the run gives up by design.
    pub(super) given_up: Option<&'static Property>,
    /// Whether the script alone times the run, to show one schedule.
    pub(super) is_staged: bool,
    /// The run without faults, if faults acted and it fails too.
    pub(super) failing_baseline: Option<Record>,
    /// Whether the reason is told at an instant before the last response.
    pub(super) is_ahead: bool,
    /// Whether the evidence is from the run without the faults and repairs after that instant.
    pub(super) has_later_faults: bool,
    /// The property that is violated with or without the action which the reason is about.
    pub(super) old_violation: Option<&'static Property>,
    /// The violation that the reason is about, or else the most severe violation.
    pub(super) violation: Option<Breach>,
}

/// The first violation of a property.
#[derive(Clone, Copy)]
pub(crate) struct Breach {
    pub(super) property: &'static Property,
    pub(super) at: Time,
    /// The next time at which a fault begins or ends. From then on, the witness may no longer
    /// describe the run.
    pub(super) outdated: Option<Time>,
}

impl Breach {
    fn new(scenario: &Scenario, property: &'static Property, at: Time) -> Self {
        let faults = scenario.script.iter();
        let faults =
            faults.filter(|action| action.is_failure() || action.kind() == ActionKind::Repair);
        let changes = faults.flat_map(|action| [Some(action.at), action.until]);
        Self {
            property,
            at,
            outdated: changes.flatten().filter(|change| *change > at).min(),
        }
    }
}

impl Evidence {
    /// Completes the evidence for a finding with the replays that point to its causes.
    async fn new(
        world: &dyn World,
        run: Record,
        finding: Finding,
        mut event_findings: EventFindings,
        trials: &Trials,
    ) -> Self {
        let scenario = world.scenario();
        let explainer = explainer(world.scenario());
        // Without a failure, replays only measure a cost. They get a spare budget, so that
        // exceeding it does not leave the outcome unconfirmed.
        let spare_trials = Trials::of(world);
        let inquiry = Inquiry {
            scenario,
            run: &run,
            finding: &finding,
            broken: OnceCell::new(),
            baseline: OnceCell::new(),
            measured: RefCell::default(),
            explainer,
            trials: if finding.kind().is_failure() {
                trials
            } else {
                &spare_trials
            },
        };
        let mut contrasts = inquiry.contrasts().await;
        if let Some((baseline, baseline_contrasts)) =
            first_cause::find_first_cause(&inquiry, &contrasts).await
        {
            event_findings.failing_baseline = Some(baseline);
            contrasts.extend(baseline_contrasts);
        }
        Self {
            explainer,
            run,
            finding,
            contrasts,
            is_confirmed: !trials.is_exceeded(),
            seen: event_findings,
        }
    }

    /// Gathers the evidence for a violation. Only the run up to the violation is used, so the
    /// evidence stays the same however far the run has been played.
    pub(super) async fn of_violation(
        world: &dyn World,
        FirstViolation {
            property, witness, ..
        }: FirstViolation<'_>,
    ) -> Self {
        let scenario = world.scenario();
        let explainer = explainer(world.scenario());
        let at_violation = Trials::of_one_run()
            .run_until(scenario, witness.at, &|_| false)
            .await;
        // Some properties are evaluated only at the end.
        let at_violation = at_violation
            .filter(|replay| violated_at(replay.properties(), property) == Some(witness.at));
        let world = at_violation.as_deref().unwrap_or(world);
        let run = Record::of(world, explainer);
        let trials = Trials::of(world);
        let mut event_findings = EventFindings {
            witness: Some(told(world, witness)),
            violation: Some(Breach::new(scenario, property, witness.at)),
            ..EventFindings::default()
        };
        if trials.afford(world) {
            event_findings.own = (explainer.violated)(world, property, witness).await;
        }
        // The record stops at the violation. If faults may end later, their ends are read from the
        // whole run.
        let may_heal = scenario
            .script
            .iter()
            .any(|action| action.until.is_some() || action.kind() == ActionKind::Repair);
        let mut evidence = Self::new(
            world,
            run,
            Finding::Violated(property),
            event_findings,
            &trials,
        )
        .await;
        if may_heal && let Some(whole_run) = Trials::of_one_run().run(scenario).await {
            evidence.run.add_later_ends(&*whole_run);
        }
        evidence
    }

    /// Gathers the evidence for how a run ended, leaving any violation aside.
    pub(super) async fn of_end(world: &dyn World) -> Self {
        let scenario = world.scenario();
        let explainer = explainer(world.scenario());
        // The second budget is for replays that only add detail.
        let trials = Trials::of(world);
        let spare_trials = Trials::of(world);
        let (mut run, finding) = diagnosis::diagnose(world, explainer, &trials).await;
        // Any other finding has more to tell than a wait that is over.
        if !matches!(finding, Finding::Tolerated | Finding::Unguaranteed(_)) {
            run.voters.holdup = None;
        }
        let kind = finding.kind();
        let mut event_findings = EventFindings::default();
        // Note any violation that accompanies the ending.
        let incidental =
            FirstViolation::gravest(world.properties(), &|property| !property.is_of_progress());
        event_findings.given_up = incidental.map(|violation| violation.property);
        event_findings.violation =
            incidental.map(|gravest| Breach::new(scenario, gravest.property, gravest.witness.at));
        // A run is staged if its timers are off and the script forces the timeouts.
        event_findings.is_staged = kind == OutcomeKind::OutOfTime
            && timeouts::are_off(scenario, explainer.timeouts)
            && run
                .acted()
                .any(|acted| acted.action.fault.name == names::TIME_OUT);
        if event_findings.is_staged {
            event_findings.kept = kept(world);
        }
        event_findings.bottleneck = bottleneck::find_bottleneck(world, &run).await;
        // Ask the system to explain the result: why requests failed, what the remaining work waits
        // for, why consensus held, or how the faults were handled.
        if let (Finding::RequestsFailed, Some(first_failure)) =
            (&finding, run.requests.first_failure)
        {
            // Of several faults, the one that shows at that instant may not be the cause. An alert is
            // in the present tense, so it must still stand at the end.
            if let Some(alert) = work::alert(world).filter(|_| run.acted().count() <= 1) {
                let before = Time(first_failure.0.saturating_sub(1));
                let past = trials.run_until(scenario, before, &|_| false).await;
                let earlier_alert = past.and_then(|past| work::alert(&*past));
                event_findings.awaited =
                    earlier_alert.filter(|earlier_alert| *earlier_alert == alert);
            }
        } else if run.is_unfinished {
            event_findings.awaited = (explainer.awaited)(world);
            event_findings.obstacle = (explainer.obstacle)(world);
            event_findings.witness = work::late_response(world).map(|witness| told(world, witness));
        } else if !kind.is_failure() && explainer.is_consensus {
            let budget = if kind == OutcomeKind::Normal {
                &spare_trials
            } else {
                &trials
            };
            if budget.afford(world) {
                event_findings.own = (explainer.held)(world).await;
            }
        } else if matches!(kind, OutcomeKind::Tolerated | OutcomeKind::Unguaranteed)
            && !run.is_calm()
        {
            event_findings.coping = coping::summaries(world, &spare_trials).await;
        }
        let mut evidence = Self::new(world, run, finding, event_findings, &trials).await;
        // Look for a timeout that is shorter than a round trip, in the simplest variant of the run
        // that still fails.
        if explainer.timeouts.is_empty()
            && matches!(kind, OutcomeKind::RequestsFailed | OutcomeKind::Stuck)
        {
            let baseline = scenario.baseline();
            let light_load = first_cause::despite_light_load(world, &evidence.run).await;
            evidence.seen.fails_under_light_load = light_load.is_some();
            let (failing, record) = match (&light_load, &evidence.seen.failing_baseline) {
                (Some((light_load, record)), _) => (light_load, record),
                (None, Some(record)) => (&baseline, record),
                (None, None) => (scenario, &evidence.run),
            };
            evidence.seen.short_timeout =
                patience::short_timeout(failing, record, explainer, &Trials::of(world)).await;
        }
        evidence
    }
}

/// Returns the most severe of the checked properties, if that property holds.
fn kept(world: &dyn World) -> Option<&'static Property> {
    let checked = world
        .properties()
        .iter()
        .rev()
        .filter(|status| status.checked);
    let gravest = checked.max_by_key(|status| (status.promise.severity, !status.holds()))?;
    gravest.holds().then_some(gravest.promise)
}

/// Describes the witness of a violation in a sentence.
pub(crate) fn told(world: &dyn World, witness: &Witness) -> String {
    work::sentence(world, Operations::of(world).witness(witness))
}
