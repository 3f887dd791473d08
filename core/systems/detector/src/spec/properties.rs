//! The properties of a failure detector, their guarantees and their checkers [13].
//!
//! Completeness demands that every crash is eventually detected. Accuracy demands that no live node
//! is ever suspected, and eventual accuracy demands this only from some time on.
//!
//! A finite run cannot refute "eventually" directly. The checkers therefore derive a time limit
//! from the settings and the maximum message delay, and report a violation only once that limit has
//! passed. Each checker keeps a `Tracker` of crashes and suspicions.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use super::settings::{self, Config, Mode, Settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::shared::timeouts::suffices;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

const SOURCE: &str =
    "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM 1996";

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const COMPLETENESS: &Property = Property::builder(text!("completeness"))
        .title(text!("Strong completeness"))
        .description(
            "Every crashed node is eventually suspected by every correct live node. A run violates \
             this once the detector's longest detection time has passed.",
        )
        .source(SOURCE)
        .severity(7)
        .guarantee(|assumptions| {
            if assumptions.disturbed || assumptions.byzantine > 0 {
                Guarantee::NotNow(
                    t!(
                        "Detection may take longer after a restart or irregular messages, or with \
                         slow clocks."
                    )
                    .into(),
                )
            } else {
                Guarantee::Promised
            }
        })
        .claims(&[ClaimFilter::Suspects])
        .checker(|scenario| {
            Box::new(EventualChecker {
                tracker: Tracker::new(scenario),
                evaluate: evaluate_completeness,
                why_unchecked: why_completeness_is_unchecked,
            })
        })
        .violation(text!("Undetected crash"));

    pub(crate) const ACCURACY: &Property = Property::builder(text!("accuracy"))
        .title(text!("Strong accuracy"))
        .description("No node comes under suspicion while it is alive.")
        .source(SOURCE)
        .severity(5)
        .guarantee(accuracy_guarantee)
        .claims(&[ClaimFilter::Suspects])
        .checker(|scenario| Box::new(Accuracy(Tracker::new(scenario))))
        .violation(text!("False suspicion"));

    pub(crate) const EVENTUAL: &Property = Property::builder(text!("eventual-accuracy"))
        .title(text!("Eventual strong accuracy"))
        .description(
            "From some time on, no live node is suspected. A run shows this if the second half of \
             the time since its last fault has no false positive.",
        )
        .source(SOURCE)
        .severity(6)
        .guarantee(eventual_accuracy_guarantee)
        .claims(&[ClaimFilter::Suspects])
        .checker(|scenario| {
            Box::new(EventualChecker {
                tracker: Tracker::new(scenario),
                evaluate: evaluate_eventual_accuracy,
                why_unchecked: why_eventual_accuracy_is_unchecked,
            })
        });
);

/// Adjusts the assumptions for the minimum delay of a link. All heartbeats share that part of the
/// delay, so it does not widen the gaps between them.
///
/// The guarantees then use a shorter interval: from a heartbeat's earliest arrival until the next
/// heartbeat is sent. That interval is never below zero, since the first heartbeat takes its whole
/// delay. Eventual accuracy does not depend on the first heartbeat, so a timeout that covers all
/// later gaps is recorded separately.
pub(crate) fn allow_for_minimum_delay(world: &dyn World, assumptions: &mut FaultAssumptions) {
    let settings = settings::read(&assumptions.settings);
    let latency = &world.scenario().latency;
    let (Mode::Fixed | Mode::Adaptive, Some(max), Some(slowest)) = (
        settings.mode,
        latency.upper_bound(),
        assumptions.max_latency,
    ) else {
        return;
    };
    let min_delay = match latency {
        Latency::Constant(min) | Latency::Uniform { min, .. } | Latency::Pareto { min, .. } => {
            max.min(*min)
        }
        // A link may have no delay, and then the timeout must exceed the interval.
        Latency::Regions(regions) if settings.timeout > settings.heartbeat_interval => {
            max - regions.jitter
        }
        _ => Span::ZERO,
    };
    if suffices(
        settings.timeout + min_delay,
        settings.heartbeat_interval,
        1,
        slowest,
    ) {
        assumptions.add_effect(FaultEffect::SparesProgress);
    }
    let interval = settings.heartbeat_interval - min_delay.min(settings.heartbeat_interval);
    assumptions
        .settings
        .0
        .insert(settings::BEAT_MS.name, Value::Span(interval));
}

/// Returns whether false positives are guaranteed to cease. This needs bounded delay, and a timeout
/// that is long enough or can grow.
fn eventual_accuracy_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let Some(max_delay) = assumptions.max_latency else {
        return Guarantee::Never(
            t!("Message delay is unbounded, so no timeout is ever long enough.").into(),
        );
    };
    let covers_heartbeat = assumptions.has_spared_progress()
        || suffices(settings.timeout, settings.heartbeat_interval, 1, max_delay);
    let is_long_enough = match settings.mode {
        Mode::Fixed => covers_heartbeat,
        Mode::Adaptive => settings.adapt > Span::ZERO || covers_heartbeat,
        Mode::Swim => suffices(settings.heartbeat_interval, Span::ZERO, 2, max_delay),
        Mode::Phi => {
            let why = "Phi accrual makes false positives improbable, not impossible.";
            return Guarantee::Never(t(why).into());
        }
    };
    match (is_long_enough, assumptions.byzantine) {
        (false, _) => Guarantee::Never(
            t!("The timeout is too short and never grows, so false positives can recur.").into(),
        ),
        (true, 0) if !assumptions.disturbed => Guarantee::Promised,
        (true, 0)
            if assumptions.faulty_clocks == 0 && !assumptions.may_have(FaultEffect::Ongoing) =>
        {
            Guarantee::NotNow(
                t!("A restart, or a lost or late message, can cause a false positive, and the run could end before it is corrected.")
                    .into(),
            )
        }
        (true, 0) if assumptions.faulty_clocks == 0 => Guarantee::NotNow(
            t!("False positives can recur for as long as messages are lost or late.").into(),
        ),
        (true, 0) => Guarantee::NotNow(t!("Clock drift distorts intervals and timeouts.").into()),
        (true, _) => {
            Guarantee::NotNow(t!("A Byzantine node may stay silent for any length of time.").into())
        }
    }
}

/// Returns whether the run is guaranteed to have no false positive. This needs bounded delay, a
/// constant timeout that covers the delay, and undisturbed messages.
fn accuracy_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let Some(max_delay) = assumptions.max_latency else {
        let why = "Message delay is unbounded (an asynchronous network), so a timeout does not prove a crash.";
        return Guarantee::Never(t(why).into());
    };
    let timeout = match settings.mode {
        Mode::Fixed => settings.timeout,
        Mode::Swim => settings.heartbeat_interval,
        _ => {
            let why = "This detector learns its timeout from false positives or past heartbeats, so it may be too short.";
            return Guarantee::Never(t(why).into());
        }
    };
    // A ping and its ack take two message delays. A heartbeat takes one, and is sent up to an
    // interval after the previous one.
    let (interval, delays) = match settings.mode {
        Mode::Swim => (Span::ZERO, 2),
        _ => (settings.heartbeat_interval, 1),
    };
    if !suffices(timeout, interval, delays, max_delay) {
        // The sentence does not quote the bound on the delay, because that bound grows with the
        // queues and would differ between instants.
        return Guarantee::Never(t!(
            "The detector waits only {patience}, but a live node may take longer to be heard from.",
            patience = timeout
        ));
    }
    if !assumptions.disturbed && assumptions.byzantine == 0 {
        Guarantee::Promised
    } else if settings.mode == Mode::Swim {
        Guarantee::NotNow(t!("A lost or late ping or ack looks like a crash.").into())
    } else {
        Guarantee::NotNow(t!("A lost or late heartbeat looks like a crash.").into())
    }
}

/// Tracks crashes and suspicions for the checkers.
#[derive(Clone, Debug)]
struct Tracker {
    settings: Rc<Config>,
    max_delay: Option<Span>,
    /// For each node, the time since which it has been down or silent, if it is.
    down: Vec<Option<Time>>,
    /// For each node, the time of its last start.
    up: Vec<Time>,
    /// The time since which no fault other than crashes has been active, or `None` while such a
    /// fault is active.
    stable_since: Option<Time>,
    /// The start of each current suspicion, indexed by suspect and then observer.
    suspected_by: Vec<Vec<Option<Time>>>,
    /// How often a node was declared alive, which bounds the increases of an adaptive timeout.
    trust_claims: u64,
    /// Whether crashes were the only faults so far, and no node was restarted.
    only_crashes: bool,
    /// Which nodes are not Byzantine; only their suspicions are reported to the checkers.
    honest: Vec<bool>,
    /// When a live node last came under suspicion.
    last_false_positive: Option<Time>,
}

impl Tracker {
    fn new(scenario: &quorumscope_engine::scenario::Scenario) -> Self {
        let total = usize::from(scenario.membership.total());
        Self {
            settings: settings::read(&scenario.settings).into(),
            max_delay: scenario.max_delay(),
            down: vec![None; total],
            up: vec![Time::ZERO; total],
            stable_since: Some(Time::ZERO),
            suspected_by: vec![vec![None; total]; total],
            trust_claims: 0,
            only_crashes: true,
            honest: vec![true; total],
            last_false_positive: None,
        }
    }

    /// Clears a restarted node's suspicions. It counts as down until the next `changed` call
    /// records its start time.
    fn restarted(&mut self, node: NodeId) {
        for suspected_by in &mut self.suspected_by {
            suspected_by[node.index()] = None;
        }
        self.down[node.index()].get_or_insert(Time::ZERO);
        self.only_crashes = false;
    }

    fn are_live(&self, nodes: [NodeId; 2]) -> bool {
        nodes.iter().all(|node| self.down[node.index()].is_none())
    }

    /// Returns the indices of the live, correct nodes that monitor others.
    fn observers(&self) -> impl Iterator<Item = usize> {
        let central = self.settings.central_monitor();
        (0..self.suspected_by.len())
            .filter(move |node| central.is_none_or(|monitor| monitor.index() == *node))
            .filter(|node| self.down[*node].is_none() && self.honest[*node])
    }

    /// Explains why there are no observers.
    fn why_unobserved(&self) -> &'static str {
        match self.settings.central_monitor() {
            Some(_) => t!("The central monitor is faulty."),
            None => t!("No correct node is up."),
        }
    }

    /// Returns whether an observer suspects a live node at present.
    fn has_false_positive(&self) -> bool {
        let mut live = (0..self.suspected_by.len()).filter(|node| self.down[*node].is_none());
        live.any(|node| {
            self.observers()
                .any(|observer| self.suspected_by[node][observer].is_some())
        })
    }

    /// Records which nodes are down, and whether any other fault is active.
    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.only_crashes &= change.fault_free;
        self.stable_since = change
            .fault_free
            .then(|| self.stable_since.unwrap_or(change.now));
        for (index, down_since) in self.down.iter_mut().enumerate() {
            let is_down = change.down.contains(&NodeId(index as u16));
            match (is_down, *down_since) {
                (true, None) => *down_since = Some(change.now),
                // The node has come back up.
                (false, Some(_)) => {
                    (*down_since, self.up[index], self.only_crashes) = (None, change.now, false);
                }
                _ => {}
            }
        }
    }

    /// Records the start or end of a suspicion.
    fn on_claim(&mut self, claim: &Claim, context: &CheckContext<'_>) {
        if let Claim::Suspects { node, on } = claim {
            self.suspected_by[node.index()][context.node.index()] = on.then_some(context.now);
            self.trust_claims += u64::from(!on);
            if *on && self.are_live([*node, context.node]) {
                self.last_false_positive = Some(context.now);
            }
        }
    }

    /// Returns how long a false positive may last once faults have ended, or `None` if delay is
    /// unbounded.
    fn max_false_positive_duration(&self) -> Option<Span> {
        let beat = self.settings.heartbeat_interval;
        let max_delay = self.max_delay?;
        Some(match self.settings.mode {
            // A node learns that it is suspected at the latest when all peers have probed it.
            Mode::Swim => beat.times(2 * self.suspected_by.len() as u64 + 4) + max_delay.times(4),
            _ => beat.times(3) + max_delay,
        })
    }

    /// Returns how long all observers may take to detect a crash, or `None` if there is no bound.
    fn max_detection_time(&self) -> Option<Span> {
        let Settings {
            mode,
            heartbeat_interval,
            timeout,
            adapt,
            min_sigma,
            ..
        } = **self.settings;
        let nodes = self.suspected_by.len() as u64;
        let base = self.max_delay? + heartbeat_interval.times(2);
        Some(match mode {
            Mode::Fixed => base + timeout,
            Mode::Adaptive => base + timeout + adapt.times(self.trust_claims),
            // Round robin probes each peer once in n - 1 periods.
            Mode::Swim => base + heartbeat_interval.times(2 * nodes + 2),
            // The estimated timeout is bounded only while inter-arrival times are.
            Mode::Phi => self
                .only_crashes
                .then(|| base.times(20) + timeout + min_sigma.times(10) + self.settings.pause)?,
        })
    }
}

/// Checks a property that must hold eventually. The checker only keeps its tracker up to date, and
/// leaves the judgement to the property's two functions.
#[derive(Clone, Debug)]
struct EventualChecker {
    tracker: Tracker,
    evaluate: fn(&Tracker, &EvaluationContext<'_>) -> Evaluation,
    why_unchecked: fn(&Tracker) -> String,
}

impl Checker for EventualChecker {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn restarted(&mut self, node: NodeId) {
        self.tracker.restarted(node);
    }

    fn corrupted(&mut self, node: NodeId) {
        self.tracker.honest[node.index()] = false;
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.tracker.changed(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.tracker.on_claim(claim, context);
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some((self.evaluate)(&self.tracker, present))
    }

    fn why_unchecked(&self) -> Option<String> {
        Some((self.why_unchecked)(&self.tracker))
    }
}

/// Checks that every observer detects each crash within the detector's longest detection time.
fn evaluate_completeness(tracker: &Tracker, present: &EvaluationContext<'_>) -> Evaluation {
    let bound = tracker.max_detection_time();
    // This closure tests whether an instant lies further back than the detection bound.
    let long = |since: Time| bound.is_some_and(|bound| present.now > since + bound);
    let mut violations = Vec::new();
    let mut all_detected = true;
    for (index, since) in tracker.down.iter().enumerate() {
        let Some(since) = *since else {
            continue;
        };
        let unaware = || {
            tracker
                .observers()
                .filter(|who| tracker.suspected_by[index][*who].is_none())
        };
        all_detected &= unaware().next().is_none();
        // An observer is at fault only if both the crash and its own start lie further back than
        // the bound.
        let unaware = unaware().find(|who| long(since) && long(tracker.up[*who]));
        let Some(unaware) = unaware else {
            continue;
        };
        let node = NodeId(index as u16);
        let who = NodeId(unaware as u16);
        let fields = Fields::new(&present.membership)
            .node("node", node)
            .node("who", who)
            .text("ago", present.now.since(since).to_string());
        let says = say(
            "{node} crashed {ago} ago, and {who} has not detected it",
            &fields,
        );
        violations.push(Witness {
            at: present.now,
            nodes: vec![node, who],
            sequence: 0,
            values: Vec::new(),
            says: says.text,
        });
    }
    let has_crash_and_observer =
        tracker.down.iter().any(Option::is_some) && tracker.observers().next().is_some();
    Evaluation {
        checked: has_crash_and_observer && all_detected || !violations.is_empty(),
        violations,
    }
}

fn why_completeness_is_unchecked(tracker: &Tracker) -> String {
    let why = if tracker.down.iter().all(Option::is_none) {
        t!("No node is down, so there is no crash to detect.")
    } else if tracker.observers().next().is_none() {
        tracker.why_unobserved()
    } else {
        t!("A crash has not been detected by every live node yet, but still may be.")
    };
    why.into()
}

/// Checks that no live node stays suspected by a live node for too long. The property counts as
/// shown if false positives ceased in the first half of the time since the last fault.
fn evaluate_eventual_accuracy(tracker: &Tracker, present: &EvaluationContext<'_>) -> Evaluation {
    let limit = tracker
        .max_false_positive_duration()
        .zip(tracker.stable_since);
    // This closure returns the time of a node's last start, or `None` if the node is down.
    let up = |node: usize| tracker.down[node].is_none().then(|| tracker.up[node]);
    let mut violations = Vec::new();
    for (index, suspected_by) in tracker.suspected_by.iter().enumerate() {
        let mut overdue_observers = suspected_by.iter().enumerate().filter_map(|(who, since)| {
            let (bound, stable_since) = limit?;
            // Count from the latest of the suspicion, the end of the faults and the starts of the
            // two nodes. A node that is down is skipped.
            let since = since
                .as_ref()?
                .max(&stable_since)
                .max(&up(index)?)
                .max(&up(who)?)
                .0;
            (present.now > Time(since) + bound).then_some(who)
        });
        let Some(who) = overdue_observers.next() else {
            continue;
        };
        let node = NodeId(index as u16);
        let who = NodeId(who as u16);
        let fields = Fields::new(&present.membership)
            .node("node", node)
            .node("who", who);
        violations.push(Witness {
            at: present.now,
            nodes: vec![who, node],
            sequence: 0,
            values: Vec::new(),
            says: say("{who} still suspects {node}, which is alive", &fields).text,
        });
    }
    // Next, decide whether the run has shown that false positives cease.
    let stable_since = tracker.stable_since.unwrap_or(Time::ZERO);
    let observed = present.now.since(stable_since);
    let halfway = stable_since + Span(observed.0 / 2);
    // A shorter observation could not have shown a false positive.
    let Settings {
        heartbeat_interval,
        timeout,
        ..
    } = **tracker.settings;
    let is_long_enough = observed > heartbeat_interval.times(3) + timeout + tracker.settings.pause;
    let has_ceased =
        tracker.last_false_positive.is_none_or(|at| at <= halfway) && !tracker.has_false_positive();
    Evaluation {
        checked: is_long_enough && has_ceased && tracker.observers().next().is_some()
            || !violations.is_empty(),
        violations,
    }
}

fn why_eventual_accuracy_is_unchecked(tracker: &Tracker) -> String {
    match tracker.last_false_positive {
        _ if tracker.observers().next().is_none() => tracker.why_unobserved().into(),
        Some(at) => t!(
            "The run does not show that false positives cease: the latest began {time} into it.",
            time = at.since(Time::ZERO)
        ),
        None => t!("Too little time has passed since the start or the last fault.").into(),
    }
}

/// Checks strong accuracy, by testing each suspicion at the instant at which it begins.
#[derive(Clone, Debug)]
struct Accuracy(Tracker);

impl Checker for Accuracy {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No node has trusted or suspected another yet.").into())
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Suspects { node, on: true } = claim else {
            return;
        };
        if !self.0.are_live([*node, context.node]) {
            return;
        }
        let who = context.node;
        let fields = Fields::new(&context.membership)
            .node("who", who)
            .node("node", *node);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![who, *node],
            sequence: 0,
            values: Vec::new(),
            says: say("{who} suspects {node}, which is alive", &fields).text,
        });
    }
}
