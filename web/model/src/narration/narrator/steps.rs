//! Divides a run into the steps that captions describe during playback.
//!
//! A step is either a phase of the protocol or a single event. Each step covers a span of simulated
//! time, so its caption cannot outlast what the stage shows. The time between two steps is a
//! "lull", whose caption says what the run is waiting for.
//!
//! A run has far more events than anyone can read. [`Steps`] therefore scans ahead of the present
//! and selects the events that get a caption. Each caption has a topic, which tells a new event
//! from a repetition. Script actions, violations and the first event of each topic take precedence,
//! and repetitions are shown only when there is room.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};
use quorumscope_engine::world::World;
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::{self, LIE, Topic};
use quorumscope_explain::narrator::{Line, Narrator, Tone};
use quorumscope_explain::outcome::story::Story;
use quorumscope_explain::phases::{Phases, Stretch};
use quorumscope_session::playback::Tempo;
use quorumscope_session::present::Present;
use quorumscope_session::visibility::{Fact, Visibility};
use std::ops::Range;

/// The topic of the time between two steps.
pub(crate) const LULL: Topic = ("lull:", "", 0);
/// The topic of the repeated steps that playback passes over.
pub(crate) const SKIP: Topic = ("skip:", "", 0);
/// How many events are indexed ahead of the present.
const LOOK_AHEAD: EventId = 10_000;

/// What captions may reveal, and how quickly they may change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Viewer {
    pub(crate) visibility: Visibility,
    /// How long a step stays before a step with a repeated topic may replace it, in simulated time.
    pub(crate) dwell: Span,
}

impl Viewer {
    /// Returns the shortest span for a caption. A shorter caption would only flicker.
    const fn min_caption_span(&self) -> Span {
        Span(self.dwell.0 / 2)
    }
}

impl narrator::Viewer for Viewer {
    fn sees(&self, event: &Event) -> bool {
        self.visibility.shows_once_past(event)
    }

    fn knows_traitors(&self) -> bool {
        self.visibility.allows(Fact::GlobalState)
    }

    fn knows_future(&self) -> bool {
        self.visibility.allows(Fact::Future)
    }
}

/// The caption of an instant during playback.
pub(crate) struct Caption {
    pub(crate) line: Line,
    pub(crate) topic: Topic,
    /// The span of simulated time for which the caption applies.
    pub(crate) during: Range<Time>,
    /// The instant that best illustrates the caption, when its messages are halfway.
    pub(crate) clearest: Time,
    pub(crate) tempo: Tempo,
    /// Whether the caption has been read already, and only stays until there is something new to
    /// say.
    pub(crate) is_sequel: bool,
}

impl Caption {
    /// Appends the reason for the caption's phase, if this is the run's first pass through that
    /// phase. Returns whether a reason was added.
    pub(crate) fn add_reason(
        &mut self,
        narrator: Narrator<'_>,
        phases: &Phases,
        present: &Present,
    ) -> bool {
        let begun = &phases.stretches[..phases.begun(present.position())];
        let Some((latest, earlier)) = begun.split_last() else {
            return false;
        };
        let is_first = !earlier
            .iter()
            .any(|stretch| stretch.brief.is_like(latest.brief));
        let reason = narrator
            .phase_reason(latest, self.topic)
            .filter(|_| is_first);
        if let Some(reason) = reason {
            self.line.text = format!("{} {reason}", self.line.text);
        }
        reason.is_some()
    }
}

/// An event that has been selected to get a caption.
struct Step {
    event: EventId,
    /// The time of the event. The caption begins later if other steps of the same instant come
    /// first.
    at: Time,
    topic: Topic,
    /// Whether the event is a script action, or the first event of its topic.
    is_new: bool,
    /// Whether the event is a script action, a violation or a lie, or has a declared caption.
    is_important: bool,
    /// Whether the step's caption interrupts that of a phase.
    interrupts: bool,
    /// The kind of the step's messages, and how many of them are in flight.
    flying: Option<(u8, u64)>,
    during: Range<Time>,
}

impl Step {
    /// Counts the step's messages in flight, and ends the step when the last copy arrives or is
    /// lost. A step without messages does not end, because its effect stays in the picture.
    fn follow(&mut self, event: &Event) {
        let Some((step_kind, in_flight)) = &mut self.flying else {
            return;
        };
        match &event.kind {
            EventKind::Sent { kind, to, .. } if (event.at, *kind) == (self.at, *step_kind) => {
                *in_flight += to.copies();
                self.during.end = Time::NEVER;
            }
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                if (transit.sent, transit.kind) == (self.at, *step_kind) =>
            {
                *in_flight = in_flight.saturating_sub(1);
                if *in_flight == 0 {
                    self.during.end = event.at;
                }
            }
            _ => {}
        }
    }
}

/// An incremental index of the events that get a caption.
#[derive(Default)]
pub(crate) struct Steps {
    viewer: Option<Viewer>,
    /// The spans of time in which the stories of failures are told.
    stories: Vec<Range<Time>>,
    delay: Span,
    indexed: Range<EventId>,
    all: Vec<Step>,
    topics: Vec<Topic>,
}

impl Steps {
    /// Leaves faults, losses and timers to these stories while they last. The index is rebuilt if
    /// the stories have changed.
    pub(crate) fn yield_to(&mut self, stories: &[Story]) {
        let failure_stories = stories.iter().filter(|story| !story.is_attack);
        let spans = failure_stories.map(|story| story.start()..story.end() + Span(1));
        if !spans.clone().eq(self.stories.iter().cloned()) {
            (self.stories, self.viewer) = (spans.collect(), None);
        }
    }

    /// Returns the caption of the present instant: that of the latest step, else of the current
    /// phase, else of a lull.
    pub(crate) fn caption(
        &mut self,
        narrator: Narrator<'_>,
        world: &dyn World,
        present: &Present,
        phases: &Phases,
        viewer: Viewer,
    ) -> Caption {
        // A viewer who may not see the global state gets no captions about phases.
        let no_phases = Phases::default();
        let phases = if viewer.visibility.allows(Fact::GlobalState) {
            phases
        } else {
            &no_phases
        };
        let now = present.now;
        self.update(narrator, &phases.stretches, viewer, present.events);
        let begun_steps = self
            .all
            .partition_point(|step| step.during.start <= now && step.event < present.events);
        let next_step = self
            .all
            .get(begun_steps)
            .map_or(Time::NEVER, |step| step.during.start);
        let caption = |topic, line, during: Range<Time>| Caption {
            line,
            topic,
            clearest: during.start + Span(during.end.since(during.start).min(self.delay).0 / 2),
            during,
            tempo: Tempo::Step,
            is_sequel: false,
        };
        // Extend a caption across a short gap before the next caption.
        let bridged = |end: Time, next_caption_at: Time, gap| {
            if next_caption_at.since(end) < gap {
                next_caption_at
            } else {
                end
            }
        };
        let mut free_from = Time::ZERO;
        // The latest step has precedence for as long as it lasts.
        if let Some(step) = self.all[..begun_steps].last() {
            let end = if step.interrupts {
                step.during.end.min(next_step)
            } else {
                bridged(
                    step.during.end,
                    next_stretch(phases, step.at).min(next_step),
                    viewer.dwell,
                )
            };
            if now < end
                && let Some((topic, line)) = narrator.brief(step.event, &viewer)
            {
                return caption(topic, line, step.during.start..end);
            }
            free_from = end.min(now);
        }
        // Otherwise describe the current phase, or the lull if there is none.
        let (earlier, later) = phases.stretches.split_at(phases.begun(present.position()));
        let next_caption_at = later
            .first()
            .map_or(next_step, |upcoming| upcoming.from.min(next_step));
        let stretch = phases.current(present.position());
        let end = |stretch: &Stretch| {
            if stretch.is_final {
                stretch.to.min(next_caption_at)
            } else {
                bridged(stretch.to, next_caption_at, viewer.min_caption_span())
            }
        };
        let (during, (topic, text)) = match stretch
            .filter(|stretch| now < stretch.to.max(end(stretch)))
        {
            Some(stretch) => (
                stretch.from.max(free_from)..end(stretch),
                narrator.phase_caption(world, stretch, &viewer),
            ),
            None => {
                let during = earlier
                    .last()
                    .map_or(free_from, |previous| previous.to.max(free_from))
                    ..next_caption_at;
                let step = self
                    .all
                    .get(begun_steps)
                    .filter(|_| next_caption_at == next_step);
                let event = step
                    .map(|step| step.event)
                    .or(later.first().map(|upcoming| upcoming.event));
                let awaited = narrator.awaited(event, &during, &viewer);
                // A round lasts until its timer fires, and so does the caption of its messages.
                let round_step = self.all[..begun_steps].last().filter(|last| {
                    awaited.is_some_and(|timer| narrator.ends_round(timer, last.at))
                });
                let text = match round_step.and_then(|last| narrator.brief(last.event, &viewer)) {
                    Some((_, line)) => line.text,
                    None => narrator.lull(awaited),
                };
                (during, (LULL, text))
            }
        };
        let place = (present.events.saturating_sub(1), during.start);
        caption(topic, Line::summary(place, Tone::Step, text), during)
    }

    /// Returns a single caption that covers all repeated steps, up to the next step that may be
    /// new.
    pub(crate) fn skip(&self, present: &Present, phases: &Phases) -> Caption {
        let now = present.now;
        let later = &self.all[self.all.partition_point(|step| step.during.start <= now)..];
        let next = later.iter().find(|step| step.is_new).or(later.last());
        let end = next.map_or(Time::NEVER, |step| step.during.start);
        let place = (present.events.saturating_sub(1), now);
        Caption {
            line: Line::summary(place, Tone::Step, t!("Skipping ahead.").into()),
            topic: SKIP,
            during: now..end.min(next_stretch(phases, now)),
            clearest: now,
            tempo: Tempo::Step,
            is_sequel: false,
        }
    }

    /// Extends the index to [`LOOK_AHEAD`] events beyond the `present` event. Starts afresh if the
    /// viewer or the log's first event has changed.
    fn update(
        &mut self,
        narrator: Narrator<'_>,
        stretches: &[Stretch],
        viewer: Viewer,
        present: EventId,
    ) {
        let events = narrator.events();
        let first_id = events.first().map_or(0, |event| event.id);
        if self.viewer != Some(viewer) || self.indexed.start != first_id {
            *self = Self {
                viewer: Some(viewer),
                delay: narrator.scenario.latency.sampled_mean(),
                indexed: first_id..first_id,
                stories: std::mem::take(&mut self.stories),
                ..Self::default()
            };
        }
        for event in &events[event_index(events, self.indexed.end)..] {
            if event.id > present + LOOK_AHEAD {
                break;
            }
            self.indexed.end = event.id + 1;
            let topic = narrator.topic(event, &viewer).filter(|(class, ..)| {
                let is_told_by_stories =
                    matches!(*class, "action:" | "lifted:" | "lost:" | "timer:");
                viewer.visibility.shows_once_past(event)
                    && !(is_told_by_stories
                        && self.stories.iter().any(|story| story.contains(&event.at)))
            });
            if let Some(topic) = topic {
                self.add(narrator, stretches, viewer, event, topic);
            }
            if let Some(last) = self.all.last_mut() {
                last.follow(event);
            }
        }
    }

    /// Adds a step for an event, unless a phase or an earlier step leaves no room for its caption.
    fn add(
        &mut self,
        narrator: Narrator<'_>,
        stretches: &[Stretch],
        viewer: Viewer,
        event: &Event,
        topic: Topic,
    ) {
        let is_action = matches!(
            event.kind,
            EventKind::ActionStarted(_) | EventKind::ActionEnded(_)
        );
        let at = event.at;
        let is_new = is_action || !self.topics.contains(&topic);
        let is_urgent = is_action || is_new && is_gravest(narrator, event);
        // A phase has its own caption, and leaves no room for another caption just before it.
        let upcoming_end =
            stretches.partition_point(|stretch| stretch.from <= at + viewer.min_caption_span());
        let phase = stretches[..upcoming_end]
            .last()
            .filter(|stretch| at < stretch.to);
        let mut same_instant = self.all.iter().rev().take_while(|step| step.at == at);
        if phase.is_some() && !is_urgent || same_instant.any(|step| step.topic == topic) {
            return;
        }
        let is_important = match narrator.template(topic) {
            // An empty template suppresses the caption.
            Some("") if topic.2 == 0 => return,
            Some(_) => true,
            None if !narrator.is_narrated(event, Level::Summary) => return,
            None => {
                is_action
                    || is_new && (topic == LIE || matches!(event.kind, EventKind::Violated { .. }))
            }
        };
        // Up to three events of one instant are told in turn, while that instant's messages are in
        // flight.
        let turn_length = Span((self.delay.0 / 4).max(1));
        let is_late = |previous: &Step| previous.during.start > at + turn_length;
        // An important step displaces an unimportant one of the same instant, and an urgent step
        // displaces one that would delay it.
        let gives_way = |previous: &mut Step| {
            is_important && !previous.is_important && previous.at == at
                || is_urgent && is_late(previous)
        };
        let displaced = self.all.pop_if(gives_way).is_some();
        let mut caption_start = at;
        if let Some(previous) = self.all.last() {
            let has_room = if previous.at == at {
                is_important || is_new && previous.topic.0 == "action:"
            } else {
                is_new || displaced || at >= previous.during.end.min(previous.at + viewer.dwell)
            };
            if !is_urgent && (!has_room || is_late(previous)) {
                return;
            }
            caption_start = at.max(previous.during.start + turn_length);
        }
        // Remember the topic, so that later events with it count as repetitions. Script actions
        // always count as new.
        self.topics.extend((is_new && !is_action).then_some(topic));
        self.all.push(Step {
            event: event.id,
            at,
            topic,
            is_new,
            is_important,
            interrupts: phase.is_some(),
            flying: match event.kind {
                EventKind::Sent { kind, .. } => Some((kind, 0)),
                _ => None,
            },
            during: caption_start..phase.map_or(Time::NEVER, |phase| {
                phase.from.max(caption_start + turn_length)
            }),
        });
    }
}

/// Returns whether an event violates the most severe of the system's properties.
fn is_gravest(narrator: Narrator<'_>, event: &Event) -> bool {
    let EventKind::Violated { property, .. } = event.kind else {
        return false;
    };
    let properties = narrator.scenario.spec.properties;
    properties
        .iter()
        .all(|other| other.severity <= properties[usize::from(property)].severity)
}

/// Returns when the first stretch of a phase after `at` begins.
fn next_stretch(phases: &Phases, at: Time) -> Time {
    let next = phases
        .stretches
        .partition_point(|stretch| stretch.from <= at);
    phases
        .stretches
        .get(next)
        .map_or(Time::NEVER, |stretch| stretch.from)
}
