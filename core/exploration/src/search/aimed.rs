//! Makes the runs of an *aimed* trial, which targets its faults at what earlier runs of a user's
//! program have shown, such as the busiest sender.
//!
//! The bugs of consensus protocols need several faults at the right nodes and moments, which random
//! changes rarely hit. But a run is deterministic, so a script that extends an earlier one meets
//! the same leader at the same time.
//!
//! An aimed trial first tries a few classic attacks by traitors, then the scripts in `tactics`, and
//! finally further seeds for a traitor's program.

mod tactics;
mod traffic;

use super::{FaultClass, FaultModel, programs};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::workload::{KEYS, REQUESTS};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::World;
use tactics::{PlannedFaults, Scale, Seen};
use traffic::Traffic;

/// The number of keys in every second aimed trial.
const SEVERAL_KEYS: i64 = 12;

/// How many of the first behaviours, which are the classic attacks, each aimed trial tries.
const ATTACKS: usize = 3;

/// How many further seeds an aimed trial tries with a traitor's program, which may be random.
const DRAWS: u16 = 8;

/// The aimed runs of one trial.
#[derive(Debug)]
pub(super) struct Aimed {
    base: Scenario,
    faults: FaultModel,
    scale: Scale,
    /// The behaviours whose traitors are yet to be tried alone, before the tactics.
    attacks: &'static [&'static Behaviour],
    /// The run of each tactic so far; `None` if it did not apply.
    seen: Vec<Option<Seen>>,
    /// How many of the [`DRAWS`] further seeds have been tried, after the tactics.
    drawn: u16,
}

impl Aimed {
    /// Prepares the aimed runs of the trial with this number, if it has any. The first trial has
    /// them, then the third, and from there every fourth.
    pub(super) fn of(mut base: Scenario, faults: FaultModel, trial: u64) -> Option<Self> {
        let is_due = trial == 0 || trial % 4 == 2;
        if !(is_due && base.spec.is_programmable() && base.script.is_empty()) {
            return None;
        }
        // Count only the aimed trials: trials 0, 2, 6 and 10 get the numbers 0, 1, 2 and 3.
        let aimed_number = trial.div_ceil(4);
        if aimed_number % 2 == 1 {
            // On one key, requests race; on several, a wrong value lasts until it is read.
            programs::set_workload(&mut base, KEYS.name, Value::Number(SEVERAL_KEYS));
        }
        let ms = |span: Span| span.0.div_ceil(1000);
        let scale = Scale {
            servers: base.servers(),
            hop_ms: ms(base.latency.p999()).max(1),
            fault_ms: ms(programs::settling_time(&base)) / 2 + ms(programs::PROBE_INTERVAL),
            busy_ms: ms(programs::busy_period(&base)),
            may_restart: faults.limit(FaultClass::Crashes) > 0,
            has_several_keys: base.workload.number(KEYS.name) > Some(1),
            choice: (aimed_number % u64::from(base.servers())) as u16,
        };
        let attacks = match faults.limit(FaultClass::Byzantine) {
            0 => &[],
            _ => &base.spec.behaviours[..ATTACKS.min(base.spec.behaviours.len())],
        };
        Some(Self {
            attacks,
            base,
            faults,
            scale,
            seen: Vec::new(),
            drawn: 0,
        })
    }

    /// Returns the scenario of the next attack, or of the next tactic that applies. The caller must
    /// then pass its run to [`Self::observe`].
    pub(super) fn next(&mut self) -> Option<Scenario> {
        if let Some(behaviour) = self.attacks.split_off_first() {
            return Some(self.attack(self.scale.choice, behaviour));
        }
        // Then try the tactics in order. Each gets an entry in `seen`, even if it does not apply.
        while let Some((earlier, build)) = tactics::ALL.get(self.seen.len()) {
            let no_run = Seen::default();
            let earlier = earlier.map_or(Some(&no_run), |index| self.seen[index].as_ref());
            let plan = earlier.and_then(|seen| build(seen, self.scale));
            let scenario = plan.as_ref().and_then(|plan| self.scenario(plan));
            let seen = plan.filter(|_| scenario.is_some());
            self.seen.push(seen.map(|plan| Seen { plan, ..no_run }));
            if scenario.is_some() {
                return scenario;
            }
        }
        // Finally, try further seeds with the traitor that the user has written, if there is one.
        let has_seeds_left = self.drawn < DRAWS && self.faults.limit(FaultClass::Byzantine) > 0;
        let behaviour = has_seeds_left.then(|| programs::written_traitor(&self.base))??;
        self.drawn += 1;
        let mut scenario = self.attack(self.scale.choice + self.drawn, behaviour);
        // The low bits of the seed count the trials.
        scenario.seed ^= u64::from(self.drawn) << 20;
        Some(scenario)
    }

    /// Returns a scenario whose only faults are traitors with this behaviour, from the server
    /// `first` on.
    fn attack(&self, first: u16, behaviour: &Behaviour) -> Scenario {
        let mut scenario = self.base.clone();
        programs::observe_all(&mut scenario);
        programs::add_traitors(&mut scenario, &self.faults, first, behaviour);
        let quiet_from = Time::ZERO + programs::busy_period(&scenario);
        scenario.until = (quiet_from + programs::settling_time(&scenario)).max(scenario.until);
        scenario
    }

    /// Takes note of the traffic in the recorded run of the last scenario.
    pub(super) fn observe(&mut self, world: &dyn World) {
        if let Some(Some(seen)) = self.seen.last_mut() {
            seen.traffic = Traffic::of(world);
        }
    }

    /// Builds the scenario of a plan. Returns `None` if the system or the fault model rejects it.
    fn scenario(&self, plan: &PlannedFaults) -> Option<Scenario> {
        let mut scenario = self.base.clone();
        programs::keep_updating(&mut scenario, !plan.updates_stop);
        if !plan.updates_stop {
            // A client that waits for a reply would wait out the fault. Probes go on regardless.
            programs::set_workload(&mut scenario, REQUESTS.name, Value::Number(0));
        }
        let script = plan.script(self.scale);
        let actions = script
            .iter()
            .map(|action| action_from_value(action, &scenario, ""));
        scenario.script = actions.collect::<Result<_, _>>().ok()?;
        let ends = scenario
            .script
            .iter()
            .map(|action| action.until.unwrap_or(action.at));
        let quiet_from = ends.max().unwrap_or(Time::ZERO);
        scenario.until = quiet_from + programs::settling_time(&scenario);
        self.faults.admits(&scenario).then_some(scenario)
    }
}
