//! Collects the candidate steps that the protocol itself offers to an account.
//!
//! There are three sources: the protocol's phases, the events for which the system declares a
//! caption, and events that the system's default run does not have. Each candidate gets a rank, and
//! `lead` chooses among them.

use super::lead::{Candidate, Rank};
use super::recording::Recording;
use super::showing::about_events;
use crate::narrator::{LIE, Level, Narrator, Topic, Viewer};
use crate::outcome::story::{self, BeatRole, Story};
use crate::phases::Stretch;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::declarations::overview::Brief;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, Traitors};
use quorumscope_engine::trace::{DropReason, Event, EventKind, event_index};
use quorumscope_engine::world::{World, open};

/// The number of simulation steps of the default run that are searched for a system's usual events.
const USUAL_STEPS: u64 = 3_000;
/// How many stretches of phases are read from the first fault on.
const MAX_STRETCHES: usize = 40;
/// How many steps just before the point are offered.
const MAX_LATEST: usize = 4;

/// A viewer that sees everything, since an account hides nothing.
struct Observer;

impl Viewer for Observer {
    fn sees(&self, _: &Event) -> bool {
        true
    }

    fn knows_traitors(&self) -> bool {
        true
    }

    fn knows_future(&self) -> bool {
        true
    }
}

/// Returns the first step of each kind from `since` on.
pub(super) fn candidates(run: &Recording, stories: &[Story], since: Time) -> Vec<Candidate> {
    let mut events = unusual_events(run, stories);
    let narrator = run.narrator();
    let later = narrator.events().iter().filter(|event| event.at >= since);
    events.extend(briefs(run, later));
    // Drop the events that a detection or recovery beat already describes.
    let delay = narrator.scenario.latency.sampled_mean();
    let beats = stories.iter().flat_map(|story| &story.beats);
    let beats = beats.filter(|beat| beat.during.start < run.world.now());
    let reactions =
        beats.filter(|beat| matches!(beat.part, BeatRole::Detection | BeatRole::Recovery));
    events.retain(|(rank, step)| {
        let is_covered = reactions.clone().any(|beat| {
            let starts_beat = step.nodes.iter().any(|node| beat.nodes.contains(node))
                && (step.at..step.at + delay).contains(&beat.during.start);
            starts_beat || beat.during.contains(&step.at)
        });
        step.at >= since && (!is_covered || *rank == Rank::Deviation)
    });
    [phases(run, since), events].concat()
}

/// Returns steps for the last phases since `since`, or else for the last declared events. The
/// latest step comes first.
pub(super) fn latest(run: &Recording, since: Time) -> Vec<AccountStep> {
    if !run.is_whole {
        return Vec::new();
    }
    let phases = run.phases();
    let now = run.world.now();
    let stretches = phases.stretches.iter().rev();
    let stretches =
        stretches.filter(|stretch| (since..now).contains(&stretch.from) && !is_request(stretch));
    let steps = Vec::from_iter(
        stretches
            .take(MAX_LATEST)
            .map(|stretch| of_stretch(run, stretch).1),
    );
    if !steps.is_empty() {
        return steps;
    }
    let events = run.narrator().events().iter().rev();
    let captioned =
        briefs(run, events.filter(|event| (since..now).contains(&event.at))).into_iter();
    let declared = captioned.filter(|(rank, _)| *rank <= Rank::Brief);
    declared.map(|(_, step)| step).take(MAX_LATEST).collect()
}

fn is_request(stretch: &Stretch) -> bool {
    stretch.brief.caption == Brief::REQUEST
}

/// Returns the topic of a stretch of a phase, and a step with its caption and its messages.
fn of_stretch(run: &Recording, stretch: &Stretch) -> (Topic, AccountStep) {
    let world = &*run.world;
    let narrator = run.narrator();
    let (topic, sentence) = narrator.phase_caption(world, stretch, &Observer);
    let scenario = world.scenario();
    let events = narrator.events();
    // Prefer the narration of the request, which names it. The caption for all clients' requests
    // cannot.
    let log = world.event_log();
    let request = log
        .event(stretch.event)
        .and_then(|sent| log.event(sent.cause));
    let request = request
        .filter(|event| is_request(stretch) && matches!(event.kind, EventKind::Requested { .. }));
    let request_line = request.and_then(|event| narrator.narrate(event, Level::Summary));
    let sentence = request_line.map_or(sentence, |line| line.text);
    // Attach the messages that are sent during the stretch.
    let kinds = stretch.brief.kinds(scenario.spec);
    let during = events[event_index(events, stretch.event)..].iter();
    let during = during.take_while(|event| event.at < stretch.to);
    let sent = during.filter(|event| stretch.shares_slot(event, kinds));
    let mut step = about_events(AccountStep::new(stretch.from, sentence), sent, scenario);
    let length = stretch
        .to
        .since(stretch.from)
        .min(scenario.latency.sampled_mean());
    step.clearest = Some(stretch.from + Span(length.0 / 2));
    step.end = Some(stretch.to.min(world.now()));
    (topic, step)
}

/// A single phase of one request or round, whose caption names a round or a value.
#[derive(Clone, Copy)]
struct Pass {
    phase: usize,
    round: u32,
    /// The slot, or 0 in a phase that serves all slots.
    slot: u64,
}

impl Pass {
    fn of(stretch: &Stretch, topic: Topic) -> Option<Self> {
        let (_, template, _) = topic;
        let names_round_or_value = ["{round", "{value", "{first"]
            .iter()
            .any(|field| template.contains(field));
        names_round_or_value.then_some(Self {
            phase: stretch.phase,
            round: stretch.label.view,
            slot: stretch.label.sequence,
        })
    }

    /// Returns whether `later` would wrongly seem to continue this pass, as "accept B" would after
    /// "proposes A".
    fn jumps_to(self, later: Self) -> bool {
        let is_other_slot = self.slot != later.slot && self.slot.min(later.slot) > 0;
        self.phase < later.phase && (self.round != later.round || is_other_slot)
    }
}

/// Returns the first caption of each phase, and of each way in which a phase deviates from the
/// usual.
fn phases(run: &Recording, since: Time) -> Vec<Candidate> {
    let briefs = registry::system(run.world.scenario().spec.name).briefs();
    let mut accepted: Vec<(Topic, Option<Pass>, Candidate)> = Vec::new();
    let phases = run.phases();
    let mut has_rival = false;
    let mut attacked_slot = None;
    let has_faults = story::is_possible(run.world.scenario());
    let stretches = phases
        .stretches
        .iter()
        .filter(|stretch| stretch.from >= since);
    for stretch in stretches.take(MAX_STRETCHES) {
        let (topic, step) = of_stretch(run, stretch);
        let pass = Pass::of(stretch, topic);
        let mut passes = accepted
            .iter()
            .filter_map(|(topic, pass, (_, step))| Some((*topic, (*pass)?, step)));
        // Later steps may speak of a second proposal for the first slot, so that is told too.
        let proposal = passes.clone().find(|(_, first, _)| first.slot > 0);
        let is_rival = proposal
            .zip(pass)
            .is_some_and(|((kind, first, proposal_step), current)| {
                (kind, first.slot) == (topic, current.slot)
                    && current.round > first.round
                    && proposal_step.sentence != step.sentence
            });
        let is_jump =
            pass.is_some_and(|current| passes.any(|(_, other, _)| other.jumps_to(current)));
        // A caption that the system does not declare describes a deviation.
        let is_declared = briefs.iter().any(|brief| brief.caption == topic.1);
        let rank = if is_rival && !has_rival {
            has_rival = true;
            Rank::Deviation
        } else if accepted.iter().any(|(other, ..)| *other == topic) {
            continue;
        } else if !is_declared {
            // Other slots only repeat an attack, or show its traitors alone.
            let slot = stretch.label.sequence;
            if *attacked_slot.get_or_insert(slot) != slot {
                continue;
            }
            Rank::Deviation
        } else if is_jump {
            continue;
        } else if is_request(stretch) && has_faults {
            // A client's request says nothing about a fault, but may be all that there is to tell.
            Rank::Event
        } else {
            Rank::Phase
        };
        accepted.push((topic, pass, (rank, step)));
    }
    accepted
        .into_iter()
        .map(|(.., candidate)| candidate)
        .collect()
}

/// Returns the caption of the first of `events` for each topic that no phase and no cause covers.
fn briefs<'a>(run: &Recording, events: impl Iterator<Item = &'a Event>) -> Vec<Candidate> {
    let narrator = run.narrator();
    let scenario = run.world.scenario();
    let mut candidates = Vec::new();
    let mut seen_topics = Vec::new();
    let mut begins_phase = false;
    let traitors = Traitors::of(narrator.scenario);
    for event in events {
        let Some(topic) = narrator
            .topic_with(event, &Observer, &|| {
                traitors.includes(event.node, event.at)
            })
            .filter(|topic| !seen_topics.contains(topic))
        else {
            continue;
        };
        seen_topics.push(topic);
        let is_message = matches!(event.kind, EventKind::Sent { .. });
        // A phase of work is represented by the first caption at or after the rule that begins the
        // phase.
        let mut phases = registry::system(scenario.spec.name).phases().iter();
        begins_phase |= topic.0 == Brief::RULE && phases.any(|phase| phase.rule == Some(topic.1));
        let rank = match narrator.template(topic) {
            _ if matches!(
                topic.0,
                Brief::ACTION | "lifted:" | "violation:" | "lost:" | "timer:"
            ) =>
            {
                continue;
            }
            Some("") => continue,
            Some(_) if topic == LIE => Rank::Deviation,
            Some(_) if std::mem::take(&mut begins_phase) => Rank::Phase,
            Some(_) => Rank::Brief,
            None if is_message && registry::system(scenario.spec.name).has_message_phases() => {
                continue;
            }
            None if !narrator.is_narrated(event, Level::Summary) => continue,
            None if matches!(topic.0, Brief::RULE | Brief::STAGE) => Rank::Rule,
            None => Rank::Event,
        };
        candidates.extend(brief(narrator, event).map(|step| (rank, step)));
    }
    candidates
}

/// Returns a step for an event and for the events with the same topic at the same instant.
fn brief(narrator: Narrator<'_>, event: &Event) -> Option<AccountStep> {
    let events = narrator.events();
    let topic = narrator.topic(event, &Observer);
    let same_instant = events[events.partition_point(|other| other.at < event.at)..].iter();
    let same_instant = same_instant.take_while(|other| other.at == event.at);
    let mut similar = same_instant.filter(|other| narrator.topic(other, &Observer) == topic);
    // A lie is what one traitor sends at once.
    let first = if topic == Some(LIE) {
        event
    } else {
        similar.clone().next()?
    };
    let (_, line) = narrator.brief(first.id, &Observer)?;
    let covered = similar
        .by_ref()
        .filter(|other| topic != Some(LIE) || other.node == event.node);
    Some(about_events(
        AccountStep::new(event.at, line.text),
        covered,
        narrator.scenario,
    ))
}

/// The class and the name of an event that may set a run apart.
type Feature = (u8, &'static str);

/// Returns an event's feature, unless the feature is already in `seen`.
fn new_feature(event: &Event, world: &dyn World, seen: &[Feature]) -> Option<Feature> {
    // The class number keeps a rule, a loss and a message of the same name apart.
    let feature = match event.kind {
        EventKind::RuleApplied(rule, _) => (0, rule.name),
        EventKind::Dropped(_, reason) => (1, reason.name()),
        EventKind::Sent { kind, .. } => (2, world.kinds().get(usize::from(kind))?.name),
        _ => return None,
    };
    (!seen.contains(&feature)).then_some(feature)
}

/// Returns whether an event is a rule applied by a traitor. Such a rule describes only the correct
/// program that the traitor pretends to run.
fn is_pretence(event: &Event, traitors: &Traitors) -> bool {
    matches!(event.kind, EventKind::RuleApplied(..)) && traitors.includes(event.node, event.at)
}

/// Returns whether an event is the loss of a single message that a script action drops.
fn is_dropped_by_hand(event: &Event, scenario: &Scenario) -> bool {
    let drops =
        |action: &FaultInjection| action.fault.name == names::TAMPER && action.at == event.at;
    matches!(event.kind, EventKind::Dropped(_, DropReason::Chosen))
        && scenario.script.iter().any(drops)
}

/// Returns steps for the first use of each rule, and the first loss of each kind, that the system's
/// default run does not have. The first message of a new kind also gets a step, if a traitor sends
/// it.
fn unusual_events(run: &Recording, stories: &[Story]) -> Vec<Candidate> {
    let world = &*run.world;
    let narrator = run.narrator();
    let scenario = world.scenario();
    // A story with a detection tells its own mechanism, so it needs only the declared rules.
    let beats = stories.iter().flat_map(|story| &story.beats);
    let mut past = beats.filter(|beat| beat.during.start < world.now());
    let only_declared = past.any(|beat| beat.part == BeatRole::Detection);
    let is_declared = |rule| {
        let mut all = registry::system(scenario.spec.name).briefs().iter();
        all.any(|brief| (brief.class, brief.name) == (Brief::RULE, rule))
    };
    let mut known_features = usual_features(scenario);
    let mut all = Vec::new();
    let traitors = Traitors::of(scenario);
    for event in narrator.events() {
        let feature = new_feature(event, world, &known_features);
        let Some(feature) = feature.filter(|_| !is_pretence(event, &traitors)) else {
            continue;
        };
        known_features.push(feature);
        let step = match event.kind {
            EventKind::Sent { .. } if narrator.topic(event, &Observer) == Some(LIE) => {
                let step = brief(narrator, event).filter(|_| narrator.template(LIE).is_none());
                all.extend(step.map(|step| (Rank::Deviation, step)));
                continue;
            }
            EventKind::Sent { .. } => continue,
            // The step of the fault already describes this loss.
            EventKind::Dropped(..) if is_dropped_by_hand(event, scenario) => continue,
            EventKind::RuleApplied(rule, _) if is_declared(rule.name) => {
                narrator.narrate(event, Level::Paper)
            }
            _ => narrator
                .narrate(event, Level::Paper)
                .filter(|_| !only_declared),
        };
        let step =
            step.map(|line| about_events(AccountStep::new(event.at, line.text), [event], scenario));
        all.extend(step.map(|step| (Rank::Unusual, step)));
    }
    all
}

/// Returns the features of the system's default run. A user's program has none.
fn usual_features(scenario: &Scenario) -> Vec<Feature> {
    let mut seen = Vec::new();
    if !scenario.spec.is_programmable() {
        let mut usual = open(&Scenario::of(scenario.spec));
        usual.record(true);
        usual.run_until(Time::NEVER, USUAL_STEPS);
        for event in &usual.event_log().events {
            seen.extend(new_feature(event, &*usual, &seen));
        }
    }
    seen
}
