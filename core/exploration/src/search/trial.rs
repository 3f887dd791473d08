//! Runs one trial of a search: a short series of related runs.
//!
//! A trial picks a random seed, workload and latencies. It then adds faults, called *moves*, run by
//! run, and places each move at an event of the previous run. A run that shows new kinds or counts
//! of events is kept as the basis for the next move, and any other run is kept half of the time.
//!
//! Some trials use another strategy, for bugs that random moves rarely reach. They generate whole
//! schedules of elections or views, race a system's own actions against each other, or aim faults
//! at a user's program.

use super::aimed::Aimed;
use super::lone_leaders::LoneLeaders;
use super::moves::{self, Move, Placement};
use super::rng::TrialRng;
use super::sliced_run::SlicedRun;
use super::triggers::{Trigger, Triggers};
use super::views::Views;
use super::{
    Coverage, FaultClass, FaultModel, Finding, MAX_STEPS, Search, classify, elections, programs,
};
use quorumscope_engine::base::json::MAX_WHOLE;
use quorumscope_engine::base::time::{MAX_MS, Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, LivenessExpectation};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::{self, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests, open};
use std::task::Poll;

/// The number of runs in a trial: run `r` of a search belongs to trial `r / RUNS_PER_TRIAL`.
pub const RUNS_PER_TRIAL: u64 = 16;
/// The number of initial trials with only simple faults; after them, every second trial is simple.
const SIMPLE_TRIALS: u64 = 64;
/// If the fault model allows pauses, one in this many trials injects them.
const PAUSING_TRIALS: u64 = 4;
/// With more moves than this, one is dropped before the next is added.
const MAX_MOVES: usize = 8;
/// The number of attempts to find a move that the system and the fault model accept.
const ATTEMPTS: usize = 12;
/// How long a request is waited for in a system that states no bound.
const LONGEST_WAIT: Span = Span::from_ms(1_000_000);

/// A trial of a search, which proceeds one run at a time.
#[derive(Debug)]
pub struct Trial {
    search: Search,
    /// The number, within the search, of the trial's next run.
    run: u64,
    rng: TrialRng,
    /// The scenario without the moves.
    base: Scenario,
    /// The fault model for election schedules, if the trial generates those instead of using one
    /// base scenario.
    elections: Option<FaultModel>,
    /// The schedules by view, if the trial uses those.
    views: Option<Views>,
    /// The schedules of lone leaders, if the trial uses those.
    lone_leaders: Option<LoneLeaders>,
    /// The aimed runs of a program, which precede those with random moves.
    aimed: Option<Aimed>,
    /// Whether each run picks all of its moves afresh, within the first message delays.
    races: bool,
    /// The kinds of move in this trial. A few at a time reach deeper than all at once (Groce et
    /// al., *Swarm Testing*, ISSTA 2012).
    repertoire: Vec<Move>,
    /// The moves so far.
    moves: Vec<AppliedMove>,
    /// The events of the run with `moves`, at which the next fault can be placed.
    reached: Triggers,
    /// Per kind of event, a bit set of the event counts seen so far, bucketed by their logarithm.
    seen: Vec<u16>,
    /// The run in progress.
    running: Option<(SlicedRun, FaultSource)>,
}

/// Where the faults of a run come from.
#[derive(Debug)]
enum FaultSource {
    /// A scenario whose faults are aimed at what earlier runs of a program have shown.
    Aimed(Box<Scenario>),
    Moves(Vec<AppliedMove>),
}

/// A move that was made.
#[derive(Clone, Debug)]
struct AppliedMove {
    kind: Move,
    trigger: Trigger,
    span: Span,
    actions: Vec<FaultInjection>,
}

/// Returns the schedules of lone leaders, if this trial uses them. They reach few bugs, so only
/// every eighth trial after the simple ones does.
fn lone_leaders(search: &Search, number: u64, faults: FaultModel) -> Option<LoneLeaders> {
    let is_due = number > SIMPLE_TRIALS && number % 8 == 1 && search.scenario.script.is_empty();
    is_due.then(|| LoneLeaders::of(&search.scenario, faults))?
}

impl Trial {
    /// Prepares the trial with this number, and picks its base scenario and its strategy. The first
    /// run of trial 0 is the scenario itself.
    #[must_use]
    pub fn new(search: &Search, number: u64) -> Self {
        let mut rng = TrialRng::new(search.scenario.seed, number);
        // Build the base scenario. About half of the later trials drop the user's own faults, and
        // all of them vary the workload.
        let mut base = search.scenario.clone();
        if !search.keeps_script() || number > 0 && rng.one_in(2) {
            base.script
                .retain(|action| FaultClass::of(action).is_none());
        }
        if number > 0 {
            base.seed = base.seed.wrapping_add(number) & MAX_WHOLE as u64;
            vary(&mut base, search, &mut rng);
        }
        let faults = faults_of(search, number);
        let given = Scenario {
            seed: base.seed,
            script: base.script.clone(),
            ..search.scenario.clone()
        };
        let aimed = Aimed::of(given, faults, number);
        // Choose the kinds of move, from those that the fault model allows.
        let allowed = |(class, _): &Move| class.is_none_or(|class| faults.limit(class) > 0);
        let mut repertoire: Vec<Move> = moves::ALL.iter().copied().filter(allowed).collect();
        if faults.limit(FaultClass::Partitions) == 0 {
            repertoire.extend(Some(moves::PARTIAL_SEND).filter(allowed));
        }
        if faults.limit(FaultClass::Byzantine) > 1 {
            repertoire.push(moves::COLLUSION);
        }
        thin_out(&mut repertoire, &mut rng);
        let is_program = base.spec.is_programmable();
        if is_program {
            repertoire.extend(Some(moves::REBOOT).filter(allowed));
            draw_traitors(&mut base, &faults, number, &mut rng);
        }
        // A system with actions of its own either races them, or mixes them into the other moves.
        let has_actions = !is_program && !base.spec.actions.is_empty();
        let races = has_actions
            && number > 0
            && number.is_multiple_of(2)
            && base.script.is_empty()
            && !rng.one_in(3);
        if races {
            repertoire = moves::RACE.into_iter().filter(allowed).collect();
            shorten(&mut base, &faults, &mut rng);
        } else if has_actions {
            let count = repertoire.len().div_ceil(rng.choose([1, 2, 4]));
            repertoire.extend(vec![moves::OWN; count.max(1)]);
            repertoire.extend(Some(moves::REBOOT).filter(allowed));
        }
        if number % PAUSING_TRIALS == 2 {
            repertoire.extend([moves::PAUSE; 2].into_iter().filter(allowed));
        }
        let base = base.with_timeouts_following(&search.scenario);
        // Decide whether whole schedules replace the base scenario.
        let uses_elections = number > 0
            && base.script.is_empty()
            && elections::is_applicable(&base, &faults)
            && !rng.one_in(8);
        let views = Views::of(&search.scenario, faults);
        Self {
            views: views
                .filter(|_| number > 0 && number.is_multiple_of(2) && base.script.is_empty()),
            lone_leaders: lone_leaders(search, number, faults),
            elections: uses_elections.then_some(faults),
            aimed,
            races,
            search: search.clone(),
            run: number * RUNS_PER_TRIAL,
            rng,
            base,
            repertoire,
            moves: Vec::new(),
            reached: Triggers::default(),
            seen: Vec::new(),
            running: None,
        }
    }

    /// Makes up to `runs` of the trial's [`RUNS_PER_TRIAL`] runs, and stops at the first finding.
    pub fn finish(mut self, runs: u64, coverage: &mut Coverage) -> Option<Finding> {
        (0..runs.min(RUNS_PER_TRIAL)).find_map(|_| self.step(coverage))
    }

    /// Makes the next run, and adds it to the coverage. Returns a finding if the run is a
    /// counterexample.
    pub fn step(&mut self, coverage: &mut Coverage) -> Option<Finding> {
        loop {
            if let Poll::Ready(finding) = self.advance(coverage) {
                return finding;
            }
        }
    }

    /// Does a short slice of [`Self::step`], and returns its result once the run is over.
    pub fn advance(&mut self, coverage: &mut Coverage) -> Poll<Option<Finding>> {
        // Continue the run in progress, or start the next.
        let (mut run, plan) = self.running.take().unwrap_or_else(|| {
            let plan = self.next_plan();
            let run = match &plan {
                FaultSource::Aimed(scenario) => SlicedRun::new(scenario, true),
                FaultSource::Moves(moves) => SlicedRun::new(&self.scenario(moves), true),
            };
            (run, plan)
        });
        if !run.advance() {
            self.running = Some((run, plan));
            return Poll::Pending;
        }
        Poll::Ready(match plan {
            FaultSource::Aimed(scenario) => self.conclude_aimed(run.world(), *scenario, coverage),
            FaultSource::Moves(moves) => self.conclude(run.world(), moves, coverage),
        })
    }

    /// Counts the next run, and chooses its faults.
    fn next_plan(&mut self) -> FaultSource {
        let run = self.run;
        let mut moves = self.moves.clone();
        self.run += 1;
        let is_first = run.is_multiple_of(RUNS_PER_TRIAL);
        // Aimed runs come first, after the trial's opening run.
        let aimed = self.aimed.as_mut().filter(|_| !is_first);
        if let Some(scenario) = aimed.and_then(Aimed::next) {
            return FaultSource::Aimed(Box::new(scenario));
        }
        // A trial with schedules generates one, which replaces the base scenario and all moves.
        let election_faults = self.elections.filter(|_| is_first || self.rng.one_in(2));
        let given = &self.search.scenario;
        let rng = &mut self.rng;
        let schedule = match (&mut self.views, &mut self.lone_leaders) {
            (Some(views), _) => views.draw(given, rng),
            (_, Some(lone_leaders)) => lone_leaders.draw(given, rng),
            _ => election_faults.and_then(|model| elections::draw(given, &model, rng)),
        };
        if let Some(schedule) = schedule {
            self.base = Scenario {
                seed: self.base.seed,
                ..schedule
            };
            moves.clear();
            self.seen.clear();
        } else if self.races {
            moves.clear();
            // A race begins anew in each run, with this many moves.
            let (min, max) = if self.is_long_race() { (8, 16) } else { (2, 4) };
            for _ in 0..self.rng.between(min, max) {
                let next = (0..ATTEMPTS).find_map(|_| self.next_move(&moves));
                moves.extend(next);
            }
        } else if !is_first {
            // Otherwise add one move to those of the last kept run. If no move is accepted, repeat
            // that run with another seed.
            if moves.len() >= MAX_MOVES {
                moves.remove(self.rng.index(moves.len()));
            }
            match (0..ATTEMPTS).find_map(|_| self.next_move(&moves)) {
                Some(next) => moves.push(next),
                None => (moves, self.base.seed) = (self.moves.clone(), self.rng.between(1, 999)),
            }
        }
        FaultSource::Moves(moves)
    }

    /// Learns from the finished run of an aimed scenario, and judges it.
    fn conclude_aimed(
        &mut self,
        world: &dyn World,
        scenario: Scenario,
        coverage: &mut Coverage,
    ) -> Option<Finding> {
        self.aimed.as_mut()?.observe(world);
        coverage.record(world, &Triggers::of(world));
        let (property, _) = classify::violation(&self.search, world)?;
        Some(Finding {
            run: self.run - 1,
            scenario,
            property,
        })
    }

    /// Learns from a finished run with these moves, and judges it.
    fn conclude(
        &mut self,
        world: &dyn World,
        moves: Vec<AppliedMove>,
        coverage: &mut Coverage,
    ) -> Option<Finding> {
        let run = self.run - 1;
        let scenario = self.scenario(&moves);
        let reached = Triggers::of(world);
        coverage.record(world, &reached);
        if let Some(views) = &mut self.views {
            views.observe(world);
        }
        if let Some(lone_leaders) = &mut self.lone_leaders {
            lone_leaders.observe(world);
        }
        // Decide whether the next move builds on this run.
        if self.is_new(&reached) || self.rng.one_in(2) {
            (self.moves, self.reached) = (moves, reached);
        }
        let finding = |world: &dyn World| {
            let (property, _) = classify::violation(&self.search, world)?;
            let until = world.scenario().until;
            let scenario = Scenario {
                until,
                ..scenario.clone()
            };
            Some(Finding {
                run,
                scenario,
                property,
            })
        };
        // A stalled request may become a violation only in a longer run.
        finding(world).or_else(|| finding(&*self.prolonged(world)?))
    }

    /// Records a run's event counts. Returns `true` if any count falls into a logarithmic bucket
    /// that is new to this trial.
    fn is_new(&mut self, reached: &Triggers) -> bool {
        self.seen.resize(reached.counts().count(), 0);
        let mut is_new = false;
        for (seen, count) in self.seen.iter_mut().zip(reached.counts()) {
            let bit = 1 << (count + 1).ilog2();
            is_new |= *seen & bit == 0;
            *seen |= bit;
        }
        is_new
    }

    /// Picks a kind of move, an event and a duration at random. The event usually comes after that
    /// of the `last` move.
    fn draw(&mut self, last: Option<&AppliedMove>) -> Option<(Move, Trigger, Span)> {
        let rng = &mut self.rng;
        // Deep bugs need the same fault injected into successive leaders.
        if let Some(last) = last
            && rng.one_in(3)
        {
            return Some((last.kind, self.reached.next_like(&last.trigger)?, last.span));
        }
        // Pick the event from a window that begins at the last move, or at time zero.
        let last = last.map_or(Time::ZERO, |last| last.trigger.at);
        let start = rng.choose([last, last, Time::ZERO]);
        let window = if self.base.spec.is_programmable() {
            programs::busy_period(&self.base)
        } else {
            Span(self.base.until.0 / 2)
        };
        let trigger = self.reached.draw(rng, start, start + window)?;
        // The duration is between a quarter of and four times a message delay or one of the run's
        // timers.
        let hop = self.base.latency.p999().max(Span::from_ms(1));
        let timer = self.reached.timer(rng).unwrap_or(hop);
        let timer = timer.clamp(hop, window.max(hop));
        let span = Span(rng.choose([hop, timer, timer]).0 / 4 * rng.between(1, 16));
        // With reliable links, the delays of all moves together must stay within the program's
        // limit.
        let span = programs::reliable_links(&self.base)
            .map_or(span, |most| span.min(Span(most.0 / MAX_MOVES as u64)));
        Some((rng.pick(&self.repertoire)?, trigger, span))
    }

    /// Returns whether this trial races many actions, with restarts in between. Early trials race
    /// only a few.
    const fn is_long_race(&self) -> bool {
        let number = (self.run - 1) / RUNS_PER_TRIAL;
        number >= SIMPLE_TRIALS && !number.is_multiple_of(8)
    }

    /// Picks a move for a trial of racing actions: the first near time zero, and each later one
    /// about a message delay after the previous one.
    fn draw_race(&mut self, last: Option<&AppliedMove>) -> Option<(Move, Trigger, Span)> {
        let (mut kind, mut trigger, span) = self.draw(None)?;
        if self.is_long_race() {
            let peers: Vec<u16> = self.base.membership.peers().collect();
            kind = self.rng.choose([moves::OWN, moves::REBOOT]);
            (trigger.node, trigger.peer) = (NodeId(self.rng.pick(&peers)?), None);
        }
        let quarter_delay = Span(self.base.latency.p999().0 / 4);
        let (kind, at) = match last {
            None => (
                moves::OWN,
                Time::ZERO + quarter_delay.times(self.rng.choose([0, 0, 1])),
            ),
            // A delay keeps the time of the message that it targets.
            Some(_) if kind.0 == Some(FaultClass::Delays) => return Some((kind, trigger, span)),
            Some(last) => (
                kind,
                last.trigger.at + quarter_delay.times(self.rng.choose([1, 4, 5, 6, 12])),
            ),
        };
        Some((kind, Trigger { at, ..trigger }, Span::ZERO))
    }

    /// Picks a move to follow `moves`. Returns `None` if the system or the fault model rejects it.
    fn next_move(&mut self, moves: &[AppliedMove]) -> Option<AppliedMove> {
        let (kind, trigger, span) = if self.races {
            self.draw_race(moves.last())?
        } else {
            self.draw(moves.last())?
        };
        let rng = &mut self.rng;
        let (_, write) = kind;
        let scenario = &self.base;
        let actions = write(&mut Placement {
            rng,
            scenario,
            trigger,
            span,
        });
        let actions = actions
            .iter()
            .map(|action| action_from_value(action, scenario, ""));
        let actions: Vec<_> = actions.collect::<Result<_, _>>().ok()?;
        let mut extended = self.scenario(moves);
        extended.script.extend(actions.iter().cloned());
        (!actions.is_empty() && self.search.faults.admits(&extended)).then_some(AppliedMove {
            kind,
            trigger,
            span,
            actions,
        })
    }

    /// Returns the base scenario with these moves, extended so that their consequences have time to
    /// show.
    fn scenario(&self, moves: &[AppliedMove]) -> Scenario {
        let mut scenario = self.base.clone();
        scenario
            .script
            .extend(moves.iter().flat_map(|applied| applied.actions.clone()));
        if scenario.spec.is_programmable() {
            let quiet_from =
                script_end(&scenario).max(Time::ZERO + programs::busy_period(&scenario));
            let end = ceil_to_ms(quiet_from + programs::settling_time(&scenario));
            // Probes never end, so only the first trial lasts as long as the given scenario.
            scenario.until = if self.run <= RUNS_PER_TRIAL {
                end.max(scenario.until)
            } else {
                end
            };
        } else if !moves.is_empty() {
            let end = ceil_to_ms(script_end(&scenario) + Span(self.base.until.0 / 2));
            scenario.until = scenario.until.max(end);
        }
        scenario
    }

    /// If a request is stalled at the end of a run, repeats the run with a later end. Returns the
    /// longer run if a request is still stalled then.
    fn prolonged(&self, world: &dyn World) -> Option<Box<dyn World>> {
        let is_due = || FaultAssumptions::of(world).progress() == LivenessExpectation::Guaranteed;
        if self.base.spec.is_programmable()
            || !(world.ended() && has_stalled_request(world) && is_due())
        {
            return None;
        }
        let mut scenario = world.scenario().clone();
        scenario.script.iter_mut().for_each(FaultInjection::unbind);
        let bound = (scenario.spec.response_bound)(&scenario).unwrap_or(LONGEST_WAIT);
        // Timeouts may have grown to the order of the time since the start.
        scenario.until =
            ceil_to_ms(Time(world.now().0.saturating_mul(5)) + bound).min(Time::ZERO + Span::MAX);
        let mut longer = open(&scenario);
        let mut checkpoint = world.now();
        longer.record(false);
        // Advance by half of the elapsed time in each pass, and stop early if no request is stalled
        // any more.
        loop {
            checkpoint = Time(checkpoint.0 + checkpoint.0 / 2 + 1);
            let is_reached = longer.run_until(checkpoint, MAX_STEPS);
            if !is_reached || !has_stalled_request(&*longer) || longer.events() > MAX_STEPS {
                return None;
            } else if longer.ended() {
                return Some(longer);
            }
        }
    }
}

/// Keeps a random number of the kinds of move.
fn thin_out(repertoire: &mut Vec<Move>, rng: &mut TrialRng) {
    let kinds = rng.choose([3, 5, 8, moves::ALL.len()]);
    while repertoire.len() > kinds {
        repertoire.remove(rng.index(repertoire.len()));
    }
}

/// Returns the faults that the trial with this number may add. Complex faults that the user has
/// asked for are tried from the start.
fn faults_of(search: &Search, number: u64) -> FaultModel {
    let is_asked_for = |class: &FaultClass| {
        class.is_complex()
            && search.faults.limit(*class) > FaultModel::tolerated(&search.scenario).limit(*class)
    };
    if number % 2 == 1 && (number >= SIMPLE_TRIALS || FaultClass::ALL.iter().any(is_asked_for)) {
        search.faults
    } else {
        search.faults.simple()
    }
}

/// In every second trial of a program, adds the traitors that the fault model allows, so that the
/// moves come on top of them.
fn draw_traitors(base: &mut Scenario, faults: &FaultModel, number: u64, rng: &mut TrialRng) {
    if faults.limit(FaultClass::Byzantine) == 0 || number == 0 {
        return;
    }
    programs::observe_all(base);
    let behaviours = base.spec.behaviours;
    // Prefer the first behaviours in the list, which are the classic attacks.
    let prefix_length = rng.choose([1, 2, behaviours.len()]).min(behaviours.len());
    if let Some(behaviour) = rng
        .pick(&behaviours[..prefix_length])
        .filter(|_| number % 2 == 1)
    {
        let node = rng.index(base.servers().into()) as u16;
        programs::add_traitors(base, faults, node, behaviour);
    }
}

/// Ends a scenario after a few message delays, which may all be equal, so that actions overlap.
fn shorten(scenario: &mut Scenario, faults: &FaultModel, rng: &mut TrialRng) {
    let hop = scenario.latency.p999();
    scenario.until = ceil_to_ms(Time::ZERO + hop.times(8));
    if faults.limit(FaultClass::Delays) > 0 && rng.one_in(2) {
        scenario.latency = Latency::Constant(hop);
    }
}

/// Returns when the script's last action begins or ends.
fn script_end(scenario: &Scenario) -> Time {
    let ends = scenario
        .script
        .iter()
        .map(|action| action.until.unwrap_or(action.at));
    ends.max().unwrap_or(Time::ZERO)
}

/// Rounds a time up to a whole millisecond, but not beyond the latest time that a scenario can
/// have.
fn ceil_to_ms(time: Time) -> Time {
    Time::ZERO + Span::from_ms(time.0.div_ceil(1000).min(MAX_MS as u64))
}

/// Returns whether a request has waited for a quarter of the run. This is not a verdict, and only
/// selects the runs that are worth prolonging.
fn has_stalled_request(world: &dyn World) -> bool {
    let is_open = |request: &&RequestRecord| request.response.is_none() && request.failed.is_none();
    let long_ago = Time(world.now().0 / 4 * 3);
    issued_requests(world)
        .filter(is_open)
        .any(|request| request.at <= long_ago)
}

/// Randomly varies the length, the clients, the workload and, if the fault model has delays, the
/// latencies.
fn vary(scenario: &mut Scenario, search: &Search, rng: &mut TrialRng) {
    if scenario.script.is_empty() && !scenario.spec.is_programmable() {
        // Most runs last a sixth or a third of the given time, and a few last three times as long.
        let sixths = rng.choose([1, 1, 1, 1, 2, 2, 2, 6, 6, 18]);
        scenario.until = ceil_to_ms(Time(scenario.until.0 / 6 * sixths));
    }
    // Add clients, if the system accepts that many.
    let roles = scenario.spec.roles;
    if let Some(clients) = roles.last().filter(|role| !role.serves)
        && !matches!(scenario.latency, Latency::Regions(_))
    {
        let count = scenario.clients().max(rng.choose([1, 2, 2, 3]));
        let membership = (scenario.membership).with(roles.len() - 1, count.min(clients.bounds.1));
        if (scenario.spec.check)(&scenario.settings, &membership).is_ok() {
            scenario.membership = membership;
        }
    }
    // Change each workload parameter that the system has, three times out of four.
    let hop = scenario.latency.p999().0.div_ceil(1000).max(1);
    let gap = Span::from_ms(hop * rng.choose([0, 1, 3, 8]));
    for (name, value) in [
        ("requests", Value::Number(rng.choose([1, 3, 6, 12, 24]))),
        ("gap_ms", Value::Span(gap)),
        ("reads_per_mille", Value::Number(rng.choose([0, 500, 700]))),
        ("keys", Value::Number(rng.choose([1, 1, 2]))),
    ] {
        let parameters = scenario.spec.workload;
        let changed = parameter::with(parameters, &scenario.workload, name, Some(value));
        let is_known = parameters.iter().any(|parameter| parameter.name == name);
        if is_known && !rng.one_in(4) && workload::check(&changed).is_ok() {
            scenario.workload = changed;
        }
    }
    if scenario.spec.is_programmable() {
        programs::keep_updating(scenario, rng.one_in(2));
    }
    if search.faults.limit(FaultClass::Delays) > 0 && rng.one_in(3) {
        scenario.latency = Latency::Uniform {
            min: Span::from_ms(1),
            max: Span::from_ms(hop * rng.choose([1, 2, 4])),
        };
    }
}
