//! Lays out the passages of a demo along a run.
//!
//! A passage is a written step of the demo's account. The passages follow one request, and then
//! state the problem. After a fault they continue, interleaved with the key beats of the fault's
//! story, such as its detection and the recovery.

use super::lead::{Candidate, Rank, of_beat};
use super::recording::Recording;
use crate::outcome::story::{self, Beat, Story, StoryEnding};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, WrittenStep};
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;

/// The minimum playback time of one passage, in milliseconds.
pub const MIN_MS: f64 = 2_400.0;

/// A step of a demo's account, with the event at which it begins.
#[derive(Clone)]
pub struct Passage {
    /// The written step.
    pub step: &'static WrittenStep,
    /// The event at which the step begins.
    pub event: Event,
}

/// The content of a part of the run.
pub enum Told {
    /// A passage of the demo.
    Passage(Passage),
    /// A beat of a fault's story.
    Beat(Beat),
}

/// A part of the run, which lasts until the next.
pub struct Part {
    /// The time at which the part begins.
    pub from: Time,
    /// The passage or the beat that the part shows.
    pub told: Told,
}

/// The passages that a run has, in order.
pub struct Passages {
    /// The passages and the beats between them.
    pub parts: Vec<Part>,
    /// The speed of the beats, in simulated milliseconds per second.
    pub speed: u32,
    /// The time at which the last request ends, or `Time::NEVER`.
    pub done: Time,
}

/// Returns the beats of a story that join the passages: the fault and, if the story `is_new`, the
/// first wait, detection and repair. What became of the requests is left to the conclusion.
fn key_beats<'a>(story: &'a Story, is_new: bool, world: &dyn World) -> Vec<&'a Beat> {
    let is_repair = story.has(story::BeatRole::Return);
    let membership = &world.scenario().membership;
    let mut chosen = Vec::from_iter(story.beats.first());
    // Add the first key beat of each role. A recovery is a key beat only if it involves a node
    // other than a client.
    for beat in story.beats.iter().filter(|_| is_new) {
        let is_key = match beat.part {
            story::BeatRole::Wait | story::BeatRole::Detection => !is_repair,
            story::BeatRole::Recovery => beat.nodes.iter().any(|node| !membership.is_client(*node)),
            _ => false,
        };
        if is_key && chosen.iter().all(|other| other.part != beat.part) {
            chosen.push(beat);
        }
    }
    chosen
}

/// Returns whether the passage that `beat` has interrupted is still true after the beat.
fn resumes(story: &Story, beat: &Beat) -> bool {
    match beat.part {
        story::BeatRole::Fault | story::BeatRole::Return => {
            story.ending != Some(StoryEnding::Blocked)
        }
        story::BeatRole::Detection => !story.has(story::BeatRole::NoRecovery),
        _ => false,
    }
}

/// Returns the times at which the passages begin: the start of the run, and again each job that
/// only a fault has brought about.
fn beginnings(world: &dyn World, stories: &[Story]) -> Vec<Time> {
    let jobs = || world.event_log().requests.iter().flatten();
    // If no job was open when a story began, the next job starts the passages again.
    let restarts = stories.iter().filter_map(|story| {
        let is_idle = !jobs().any(|job| job.is_open_at(story.start()));
        let later_job_times = jobs().map(|job| job.at).filter(|at| *at >= story.start());
        later_job_times
            .min()
            .filter(|_| is_idle && world.scenario().spec.words.jobs)
    });
    Vec::from_iter(std::iter::once(Time::ZERO).chain(restarts))
}

impl Passages {
    /// Lays out the `declared` steps along a run that was simulated to its end. `added` is the
    /// index of the script action that the visitor has just added.
    pub fn of(
        declared: &'static [WrittenStep],
        world: &dyn World,
        stories: &[Story],
        added: Option<usize>,
    ) -> Self {
        let log = world.event_log();
        // Only health checks may follow the last request, so that time passes quickly.
        let requests = log.requests.iter().flatten();
        let ends = requests.map(|request| request.end().unwrap_or(Time::NEVER));
        let mut passages = Self {
            parts: Vec::new(),
            speed: declared
                .iter()
                .filter_map(WrittenStep::speed)
                .max()
                .unwrap_or(1),
            done: ends.max().unwrap_or(Time::NEVER),
        };
        // Steps that lead nowhere would suggest that the work goes on.
        let blocked = stories
            .last()
            .filter(|story| story.ending == Some(StoryEnding::Blocked));
        let until = blocked.map_or(Time::NEVER, Story::start);
        // From each beginning, place every step at its event, provided that the step's sentence
        // holds there.
        for start in beginnings(world, stories) {
            let events = &log.events[log.events.partition_point(|event| event.at < start)..];
            for step in declared {
                let step_event = step.event(events, world).filter(|event| {
                    event.at <= until && step.sentence(world, event, world.now()).is_some()
                });
                if let Some(event) = step_event.cloned() {
                    passages.insert(event.at, Told::Passage(Passage { step, event }));
                }
            }
        }
        passages.join(world, stories, added);
        if passages
            .parts
            .last()
            .is_some_and(|last| last.from >= passages.done)
        {
            passages.done = Time::NEVER;
        }
        passages
    }

    /// Adds a part, replacing any part that begins at the same instant.
    fn insert(&mut self, from: Time, told: Told) {
        self.parts.retain(|other| other.from != from);
        let place = self.parts.partition_point(|other| other.from < from);
        self.parts.insert(place, Part { from, told });
    }

    /// Adds the key beats, and after them the passages that they interrupt.
    fn join(&mut self, world: &dyn World, stories: &[Story], added: Option<usize>) {
        // A fault that was just ended has two stories, and that of its repair is the news.
        let newest = stories
            .iter()
            .rposition(|story| added.is_some_and(|index| story.actions.contains(&index)));
        let mut to_resume = Vec::new();
        let scripted = stories.iter().enumerate();
        for (index, story) in scripted.filter(|(_, story)| !story.actions.is_empty()) {
            for beat in key_beats(story, newest == Some(index), world) {
                if resumes(story, beat) {
                    to_resume.extend(self.passage_at(beat.during.end).zip(Some(beat.during.end)));
                }
                // A passage that begins with the beat follows it.
                let same_instant = self
                    .parts
                    .iter()
                    .find(|part| part.from == beat.during.start);
                if let Some(Told::Passage(passage)) = same_instant.map(|part| &part.told) {
                    let following = Told::Passage(passage.clone());
                    self.insert(Time(beat.during.start.0 + 1), following);
                }
                self.insert(beat.during.start, Told::Beat(beat.clone()));
            }
        }
        // Resume each interrupted passage, if there is time to read it before the next part.
        // Milliseconds of playback times `speed` give simulated microseconds.
        for (passage, from) in to_resume {
            let place = self.parts.partition_point(|part| part.from < from);
            let next_start = self.parts.get(place).map_or(self.done, |next| next.from);
            let is_interrupted = self.parts[..place]
                .last()
                .is_some_and(|part| matches!(part.told, Told::Beat(_)));
            if is_interrupted && next_start.since(from).0 as f64 >= MIN_MS * f64::from(self.speed) {
                self.insert(from, Told::Passage(passage));
            }
        }
    }

    /// Returns the latest passage that has begun by `at`.
    fn passage_at(&self, at: Time) -> Option<Passage> {
        let mut begun = self.parts.iter().rev().filter(|part| part.from <= at);
        begun.find_map(|part| match &part.told {
            Told::Passage(passage) => Some(passage.clone()),
            Told::Beat(_) => None,
        })
    }
}

/// Returns the passages of a run and the beats between them as candidate steps. The faults
/// themselves are left out.
pub(super) async fn candidates(
    declared: &'static [WrittenStep],
    world: &dyn World,
    stories: &[Story],
    added: Option<usize>,
) -> Vec<Candidate> {
    let parts = Passages::of(declared, world, stories, added).parts;
    let mut steps = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        let Passage { step, event } = match &part.told {
            Told::Passage(passage) => passage,
            Told::Beat(beat) => {
                let is_cause =
                    matches!(beat.part, story::BeatRole::Fault | story::BeatRole::Return);
                steps.extend((!is_cause).then(|| (Rank::Reaction, of_beat(beat, world))));
                continue;
            }
        };
        let mut sentence = step.sentence(world, event, part.from);
        // A claim about the state of the nodes holds only at the present of its run.
        if sentence.is_none() {
            let past = Recording::until(world.scenario(), part.from).await.world;
            sentence = step.sentence(&*past, event, part.from);
        }
        let Some(mut account_step) = sentence.map(|sentence| AccountStep::new(part.from, sentence))
        else {
            continue;
        };
        let next_start = parts.get(index + 1).map_or(world.now(), |next| next.from);
        account_step.speed = step.speed();
        account_step.clearest = (part.from == Time::ZERO).then(|| under_way(next_start, world));
        steps.push((Rank::Beat, account_step));
    }
    steps
}

/// Returns the instant that best shows a demo's first passage, which follows a request until the
/// time `over`.
///
/// The instant is the middle of the passage. If no message travels then, the instant is halfway
/// along the last message before.
fn under_way(over: Time, world: &dyn World) -> Time {
    let middle = Time(over.0 / 2);
    let mut arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let last_sent = arrows.rfind(|arrow| arrow.transit.sent < middle);
    match last_sent {
        Some(arrow) if arrow.ended <= middle => Time(arrow.transit.sent.0.midpoint(arrow.ended.0)),
        _ => middle,
    }
}
