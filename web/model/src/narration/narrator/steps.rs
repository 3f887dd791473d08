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
        let Some((own, count)) = &mut self.flying else {
            return;
        };
        match &event.kind {
            EventKind::Sent { kind, to, .. } if (event.at, *kind) == (self.at, *own) => {
                *count += to.copies();
                self.during.end = Time::NEVER;
            }
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                if (transit.sent, transit.kind) == (self.at, *own) =>
            {
                *count = count.saturating_sub(1);
                if *count == 0 {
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
        let told = stories.iter().filter(|story| !story.is_attack);
        let spans = told.map(|story| story.start()..story.end() + Span(1));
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
        let none = Phases::default();
        let phases = if viewer.visibility.allows(Fact::GlobalState) {
            phases
        } else {
            &none
        };
        let now = present.now;
        self.update(narrator, &phases.stretches, viewer, present.events);
        let begun = self
            .all
            .partition_point(|step| step.during.start <= now && step.event < present.events);
        let next_step = self
            .all
            .get(begun)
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
        let bridged = |end: Time, next: Time, gap| if next.since(end) < gap { next } else { end };
        let mut from = Time::ZERO;
        if let Some(step) = self.all[..begun].last() {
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
            from = end.min(now);
        }
        let (earlier, later) = phases.stretches.split_at(phases.begun(present.position()));
        let next = later
            .first()
            .map_or(next_step, |upcoming| upcoming.from.min(next_step));
        let stretch = phases.current(present.position());
        let end = |stretch: &Stretch| {
            if stretch.is_final {
                stretch.to.min(next)
            } else {
                bridged(stretch.to, next, viewer.min_caption_span())
            }
        };
        let (during, (topic, text)) =
            match stretch.filter(|stretch| now < stretch.to.max(end(stretch))) {
                Some(stretch) => (
                    stretch.from.max(from)..end(stretch),
                    narrator.phase_caption(world, stretch, &viewer),
                ),
                None => {
                    let during = earlier
                        .last()
                        .map_or(from, |previous| previous.to.max(from))
                        ..next;
                    let step = self.all.get(begun).filter(|_| next == next_step);
                    let event = step
                        .map(|step| step.event)
                        .or(later.first().map(|upcoming| upcoming.event));
                    let awaited = narrator.awaited(event, &during, &viewer);
                    // A round lasts until its timer fires, and so does the caption of its messages.
                    let round = self.all[..begun].last().filter(|last| {
                        awaited.is_some_and(|timer| narrator.ends_round(timer, last.at))
                    });
                    let text = match round.and_then(|last| narrator.brief(last.event, &viewer)) {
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
        let first = events.first().map_or(0, |event| event.id);
        if self.viewer != Some(viewer) || self.indexed.start != first {
            *self = Self {
                viewer: Some(viewer),
                delay: narrator.scenario.latency.sampled_mean(),
                indexed: first..first,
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
                let is_beat = matches!(*class, "action:" | "lifted:" | "lost:" | "timer:");
                viewer.visibility.shows_once_past(event)
                    && !(is_beat && self.stories.iter().any(|story| story.contains(&event.at)))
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
        let near =
            stretches.partition_point(|stretch| stretch.from <= at + viewer.min_caption_span());
        let phase = stretches[..near].last().filter(|stretch| at < stretch.to);
        let mut moment = self.all.iter().rev().take_while(|step| step.at == at);
        if phase.is_some() && !is_urgent || moment.any(|step| step.topic == topic) {
            return;
        }
        let is_important = match narrator.template(topic) {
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
        let turn = Span((self.delay.0 / 4).max(1));
        let is_late = |last: &Step| last.during.start > at + turn;
        let gives_way = |last: &mut Step| {
            is_important && !last.is_important && last.at == at || is_urgent && is_late(last)
        };
        let displaced = self.all.pop_if(gives_way).is_some();
        let mut from = at;
        if let Some(last) = self.all.last() {
            let is_free = if last.at == at {
                is_important || is_new && last.topic.0 == "action:"
            } else {
                is_new || displaced || at >= last.during.end.min(last.at + viewer.dwell)
            };
            if !is_urgent && (!is_free || is_late(last)) {
                return;
            }
            from = at.max(last.during.start + turn);
        }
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
            during: from..phase.map_or(Time::NEVER, |phase| phase.from.max(from + turn)),
        });
    }
}

/// Returns whether an event violates the most severe of the system's properties.
fn is_gravest(narrator: Narrator<'_>, event: &Event) -> bool {
    let EventKind::Violated { property, .. } = event.kind else {
        return false;
    };
    let all = narrator.scenario.spec.properties;
    all.iter()
        .all(|other| other.severity <= all[usize::from(property)].severity)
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
