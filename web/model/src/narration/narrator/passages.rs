//! The passages of a demo's account as captions. They follow one request and then state the problem,
//! at a pace that ends the run within about 20 seconds. They go on after a fault, joined with the
//! key beats of its story.

use super::steps::Caption;
use super::{Line, Tone, beats};
use crate::playback::Tempo;
use crate::run::present::Present;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::WrittenStep;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::story::{self, Beat, Ending, Story};

/// The class of a passage's topic.
pub(crate) const PASSAGE: &str = "passage:";
/// The wall time that a new caption needs for each word, in milliseconds.
pub(crate) const WORD_MS: f64 = 240.0;
/// The least and the most wall time of one passage, and the most of all, in milliseconds.
const MIN_MS: f64 = 2_400.0;
const MAX_MS: f64 = 11_000.0;
const TOTAL_MS: f64 = 18_000.0;
/// The least and the most wall time of a beat, in milliseconds.
const BEAT_MS: (f64, f64) = (1_500.0, 4_000.0);
/// The wall time of what follows the work, in milliseconds.
const IDLE_MS: f64 = 400.0;

/// A step of a demo's account, with the event at which it begins.
#[derive(Clone)]
struct Passage {
    step: &'static WrittenStep,
    event: Event,
}

/// What a part of the run tells.
enum Told {
    Passage(Passage),
    Beat(Beat),
}

struct Part {
    from: Time,
    told: Told,
}

/// The passages that a run has, in order.
pub(crate) struct Passages {
    parts: Vec<Part>,
    /// The speed of the beats, in simulated milliseconds per second.
    speed: u32,
    /// When the work is done.
    done: Time,
}

/// The beats of a story that join the passages: the fault, and if it `is_new`, the first wait,
/// detection and repair. The conclusion tells what became of the requests.
fn key_beats<'a>(story: &'a Story, is_new: bool, world: &dyn World) -> Vec<&'a Beat> {
    let is_repair = story.has(story::Part::Return);
    let membership = &world.scenario().membership;
    let mut chosen = Vec::from_iter(story.beats.first());
    for beat in story.beats.iter().filter(|_| is_new) {
        let is_key = match beat.part {
            story::Part::Wait | story::Part::Detection => !is_repair,
            story::Part::Recovery => beat.nodes.iter().any(|node| !membership.is_client(*node)),
            _ => false,
        };
        if is_key && chosen.iter().all(|other| other.part != beat.part) {
            chosen.push(beat);
        }
    }
    chosen
}

/// Whether the passage that a beat has interrupted is still true after it.
fn resumes(story: &Story, beat: &Beat) -> bool {
    match beat.part {
        story::Part::Fault | story::Part::Return => story.ending != Some(Ending::Blocked),
        story::Part::Detection => !story.has(story::Part::NoRecovery),
        _ => false,
    }
}

/// When the passages begin: at the start, and again with a job that only a fault has brought.
fn beginnings(world: &dyn World, stories: &[Story]) -> Vec<Time> {
    let jobs = || world.event_log().requests.iter().flatten();
    let later = stories.iter().filter_map(|story| {
        let is_idle = !jobs().any(|job| job.is_open_at(story.start()));
        let next = jobs().map(|job| job.at).filter(|at| *at >= story.start());
        next.min()
            .filter(|_| is_idle && world.scenario().spec.extensions().jobs)
    });
    Vec::from_iter(std::iter::once(Time::ZERO).chain(later))
}

impl Passages {
    /// Those of a run that was simulated to its end. `added` is the script action that the visitor
    /// has just added.
    pub(crate) fn of(
        declared: &'static [WrittenStep],
        world: &dyn World,
        stories: &[Story],
        added: Option<usize>,
    ) -> Self {
        let log = world.event_log();
        // Only health checks may follow the last request, so that time passes quickly.
        let requests = log.requests.iter().flatten();
        let ends = requests.map(|request| request.end().unwrap_or(Time::NEVER));
        let mut all = Self {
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
            .filter(|story| story.ending == Some(Ending::Blocked));
        let until = blocked.map_or(Time::NEVER, Story::start);
        for start in beginnings(world, stories) {
            let events = &log.events[log.events.partition_point(|event| event.at < start)..];
            for step in declared {
                let first = step.event(events, world).filter(|event| {
                    event.at <= until && step.says(world, event, world.now()).is_some()
                });
                if let Some(event) = first.cloned() {
                    all.insert(event.at, Told::Passage(Passage { step, event }));
                }
            }
        }
        all.join(world, stories, added);
        if all.parts.last().is_some_and(|last| last.from >= all.done) {
            all.done = Time::NEVER;
        }
        all
    }

    /// Adds a part, in place of one that begins at the same instant.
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
        let mut gaps = Vec::new();
        let scripted = stories.iter().enumerate();
        for (index, story) in scripted.filter(|(_, story)| !story.actions.is_empty()) {
            for beat in key_beats(story, newest == Some(index), world) {
                if resumes(story, beat) {
                    gaps.extend(self.passage_at(beat.during.end).zip(Some(beat.during.end)));
                }
                // A passage that begins with the beat follows it.
                let hidden = self
                    .parts
                    .iter()
                    .find(|part| part.from == beat.during.start);
                if let Some(Told::Passage(passage)) = hidden.map(|part| &part.told) {
                    let following = Told::Passage(passage.clone());
                    self.insert(Time(beat.during.start.0 + 1), following);
                }
                self.insert(beat.during.start, Told::Beat(beat.clone()));
            }
        }
        for (passage, from) in gaps {
            let place = self.parts.partition_point(|part| part.from < from);
            let to = self.parts.get(place).map_or(self.done, |next| next.from);
            let is_interrupted = self.parts[..place]
                .last()
                .is_some_and(|part| matches!(part.told, Told::Beat(_)));
            if is_interrupted && to.since(from).0 as f64 >= MIN_MS * f64::from(self.speed) {
                self.insert(from, Told::Passage(passage));
            }
        }
    }

    /// The passage that has begun last at an instant.
    fn passage_at(&self, at: Time) -> Option<Passage> {
        let mut begun = self.parts.iter().rev().filter(|part| part.from <= at);
        begun.find_map(|part| match &part.told {
            Told::Passage(passage) => Some(passage.clone()),
            Told::Beat(_) => None,
        })
    }

    /// The caption of the present instant, and the wall time that is left for it. Playback ends at
    /// `end`.
    pub(crate) fn caption(
        &self,
        world: &dyn World,
        present: &Present,
        end: Time,
    ) -> Option<(Caption, f64)> {
        let to = |index: usize| {
            self.parts
                .get(index + 1)
                .map_or(end.min(self.done), |next| next.from.min(end))
        };
        let wall_ms = |index: usize| {
            let Part { from, told } = &self.parts[index];
            let length = to(index).since(*from).0 as f64;
            match told {
                Told::Passage(passage) => {
                    let speed = passage.step.speed().unwrap_or(self.speed);
                    (length / f64::from(speed)).clamp(MIN_MS, MAX_MS)
                }
                Told::Beat(_) => (length / f64::from(self.speed)).clamp(BEAT_MS.0, BEAT_MS.1),
            }
        };
        let index = self
            .parts
            .iter()
            .rposition(|part| part.from <= present.now)?;
        let share = (TOTAL_MS / (0..self.parts.len()).map(wall_ms).sum::<f64>()).min(1.0);
        let Part { from, told } = &self.parts[index];
        let place = (present.events.saturating_sub(1), *from);
        let line = match told {
            Told::Passage(Passage { step, event }) => {
                Line::summary(place, Tone::Step, step.says(world, event, world.now())?)
            }
            Told::Beat(beat) => beats::line(beat, present),
        };
        // The title of a caption is seen, and not read.
        let reading = (WORD_MS * (line.words() - 1) as f64).max(BEAT_MS.0);
        let (span, ms) = match present.now < self.done {
            true => (*from..to(index), reading.max(share * wall_ms(index))),
            false => (self.done..end, IDLE_MS),
        };
        let left = span.end.since(present.now).0 as f64 / span.end.since(span.start).0 as f64;
        let caption = Caption {
            line,
            topic: (PASSAGE, "", from.0),
            during: span,
            clearest: *from,
            tempo: Tempo::Wait,
            is_sequel: false,
        };
        (present.now < caption.during.end).then_some((caption, ms * left))
    }
}
