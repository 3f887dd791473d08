//! Says what the last change has done to the run, in a line such as "Messages: 92, was 29".
//!
//! The line compares two runs that differ in exactly one thing: a setting, a fault or the traitors.
//! `Baseline` watches the views and decides when a comparison is due, and `Moved::describe` words
//! it. Each ending has one comparison, and harm comes first: failed requests, and then a violation.
//!
//! After a setting has moved, most systems compare whole runs (`whole_runs`), and only a demo
//! states both a gain and a price. Byzantine agreement compares the runs at the *rest*, where
//! playback pauses on the deciding event. A fault or a traitor is compared there too (`cost`). The
//! other run may never have been played that far, so both runs are replayed to the point that
//! corresponds to the rest.

mod change;
mod cost;
mod whole_runs;

use crate::edit::setup::Field;
use crate::edit::sliders::with_limit;
use crate::narration::comparison::{latencies, mean};
use crate::view::View;
use change::{Cause, RunChange};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::{self, duration};
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::violation;
use quorumscope_scene::text::capital;
use quorumscope_session::session::point::Point;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// Remembers the run to compare with, which is the last run that rested, or the run before the
/// slider began to move. The run that *Undo* restores can be several rests older.
pub struct Baseline {
    /// The run as it was opened.
    origin: Rc<Scenario>,
    current: Rc<Scenario>,
    has_rested: bool,
    change: Option<RunChange>,
}

impl Baseline {
    /// Creates a baseline at the run on the stage.
    #[must_use]
    pub fn new(view: &View) -> Self {
        Self {
            origin: Rc::clone(&view.scenario),
            current: Rc::clone(&view.scenario),
            has_rested: false,
            change: None,
        }
    }

    /// Returns whether `run` is still the same run. A different time limit is ignored at first,
    /// because a move gets its limit a few frames later.
    fn is_current(&self, run: &Scenario) -> bool {
        *run == *self.current
            || !self.has_rested && with_limit(run, self.current.until) == *self.current
    }

    /// Works out which change has led to the run in `view`.
    fn note_change(&mut self, view: &View) {
        let run = &view.scenario;
        let subject = |run: &Scenario| (run.spec.name, Presentation::of(run).preset);
        // Another preset is an unrelated run, unless a slider can lead to it.
        let is_related = subject(run) == subject(&self.current)
            && (view.preset.is_none()
                || change::differ_in_one_setting(&self.current, run)
                || run.canonical() == self.origin.canonical());
        let change = is_related.then(|| RunChange::between(&self.current, run));
        let change = change.flatten();
        // While one slider is being dragged, keep comparing with the run from before the drag.
        let is_dragged = !self.has_rested
            && (self.change.as_ref().zip(change.as_ref()))
                .is_some_and(|(earlier, later)| earlier.is_continued_by(later));
        if !is_dragged {
            self.change = change;
        }
        self.has_rested = false;
        if !is_related {
            self.origin = Rc::clone(run);
        }
    }

    /// Observes a view, and returns the comparison that is due in it, if any.
    pub fn follow(&mut self, view: &View) -> Option<Moved> {
        let run = &view.scenario;
        if !Rc::ptr_eq(run, &self.current) && !self.is_current(run) {
            self.note_change(view);
        }
        self.current = Rc::clone(run);
        if view.ui.place.study.is_some() || !view.ui.allows(Fact::Faults) {
            // Make no comparison, because the view's scenario may lack the hidden faults.
            self.change = None;
        }
        let is_at_rest =
            (view.is_resting || view.is_over()) && !view.clock.playing && !view.clock.busy;
        self.has_rested |= is_at_rest;
        let RunChange { cause, other } = self.change.clone()?;
        let presentation = Presentation::of(run);
        let (is_due, is_of_whole_runs) = match cause {
            // A setting with a curve is compared at once, just as its curve is drawn at once.
            Cause::Setting(field) => (
                is_at_rest || !presentation.sliders.is_empty(),
                presentation.figures(field.name(run.spec)).is_some(),
            ),
            Cause::Fault => (is_at_rest, false),
            // If a traitor has violated a property, the verdict says so, and its reason needs the
            // room.
            Cause::Traitors => (
                is_at_rest && view.reader.with_world(violation).is_none(),
                false,
            ),
        };
        let rest = |world: &dyn World| (Point::of(world), world.now());
        (is_due && view.can_explain() && other != *run).then(|| Moved {
            cause,
            runs: [other, Rc::clone(run)],
            rest: (!is_of_whole_runs).then(|| view.reader.with_world(rest)),
            sentence: None,
        })
    }
}

/// A comparison that is due after a change.
#[derive(Clone, PartialEq)]
pub struct Moved {
    cause: Cause,
    /// The run to compare with, and the run on the stage.
    runs: [Rc<Scenario>; 2],
    /// The point and the time at which the runs are compared, or `None` to compare whole runs.
    rest: Option<(Point, Time)>,
    /// The figure's sentence that the comparison follows, if the page is a figure.
    sentence: Option<Rc<str>>,
}

impl Moved {
    /// Returns the comparison for a figure that rests at the instant `at`, if the runs differ in
    /// one of the figure's settings.
    pub(crate) async fn of_setting(
        older: &Scenario,
        newer: &Rc<Scenario>,
        fields: &[Field],
        at: Time,
    ) -> Option<Self> {
        let (cause, other) = change::setting(older, newer, fields)?;
        let is_of_whole_runs = match cause {
            Cause::Setting(field) => {
                let figures = Presentation::of(newer).figures(field.name(newer.spec));
                figures.is_some()
            }
            // The figure's sentence already says what the traitors have done.
            _ => return None,
        };
        let rest = if is_of_whole_runs {
            None
        } else {
            Some(Point::of_figure(newer, at).await?)
        };
        Some(Self {
            cause,
            runs: [Rc::new(other), Rc::clone(newer)],
            rest,
            sentence: None,
        })
    }

    /// Makes the comparison follow a figure's sentence, which it must not repeat.
    pub(crate) fn after(mut self, sentence: Rc<str>) -> Self {
        self.sentence = Some(sentence);
        self
    }

    /// Returns whether the comparison may be long enough to need two lines.
    #[must_use]
    pub const fn is_pair(&self) -> bool {
        self.rest.is_none() || !matches!(self.cause, Cause::Setting(_))
    }

    /// Replays the newer run as far as the stage shows it. Returns the point that was reached, and
    /// the world there.
    async fn replay(&self) -> Option<(Point, Box<dyn World>)> {
        let (point, at) = self.rest?;
        let world = point.replay(&self.runs[1]).await?;
        if world.now() == at {
            return Some((point, world));
        }
        // Playback can end between the last event and the time limit.
        let point = Point::Instant(at);
        Some((point, point.replay(&self.runs[1]).await?))
    }

    /// Says what has changed. The result is `None` if a run is too long to replay, or if there is
    /// nothing to compare.
    pub fn describe(&self) -> Sliced<'_, Option<String>> {
        Box::pin(async move {
            let Cause::Setting(field) = self.cause else {
                let (point, new_reading) = self.rest?;
                return cost::until(&self.runs, point, new_reading, self.cause).await;
            };
            if self.rest.is_none() {
                return whole_runs::compared(&self.runs, field, self.sentence.as_deref()).await;
            }
            let (point, newer) = self.replay().await?;
            let older = point.replay(&self.runs[0]).await?;
            if let Some(property) = violated(&*newer) {
                // A figure's sentence has already told the violation.
                let is_untold = self.sentence.is_none();
                return is_untold.then(|| violation_since(property, &*older));
            }
            if let Some(unanswered) = unanswered(&*newer, &*older, point) {
                return Some(unanswered);
            }
            // Report the first reading that has changed, or otherwise the first that has a value.
            let [newer, older] = [newer, older].map(|world| readings(&*world, point, field));
            let mut pairs = newer.iter().filter_map(|new_reading| {
                Some((
                    new_reading,
                    older
                        .iter()
                        .find(|earlier| earlier.kind == new_reading.kind)?,
                ))
            });
            let first_with_value = pairs
                .clone()
                .find(|(new_reading, _)| new_reading.value.is_some())?;
            let (new_reading, old_reading) = pairs
                .find(|(new_reading, old_reading)| new_reading.value != old_reading.value)
                .unwrap_or(first_with_value);
            Some(contrast(
                &new_reading.kind.title(point),
                new_reading.value.as_deref(),
                old_reading.value.as_deref(),
            ))
        })
    }
}

/// Returns the property whose violation is the outcome of a run.
fn violated(world: &dyn World) -> Option<Broken> {
    let name = FirstViolation::leading(world)?.property.name;
    let title = world.scenario().spec.property_title(name);
    Some(Broken { name, title })
}

/// A violated property.
struct Broken {
    name: &'static str,
    title: String,
}

impl Broken {
    fn is_violated_in(&self, world: &dyn World) -> bool {
        let is_this = |violation: &FirstViolation<'_>| violation.property.name == self.name;
        FirstViolation::gravest(world.properties(), &is_this).is_some()
    }
}

/// Words the comparison for a run in which a property is violated. It states no number, because any
/// number would make the broken run look cheaper or faster.
fn violation_since(property: Broken, older: &dyn World) -> String {
    let was_violated = property.is_violated_in(older);
    let what = property.title;
    if was_violated {
        t!("{what}: violated, as before", what)
    } else {
        t!("{what}: violated, but held before", what)
    }
}

/// Compares the numbers of responses, if the newer run has none or lacks some that cannot just be
/// late. Without this, that run's fewer messages would read as a gain.
fn unanswered(newer: &dyn World, older: &dyn World, point: Point) -> Option<String> {
    let [now, before] = [newer, older].map(|world| Requests::of(world).answered);
    let is_stalled = match point {
        Point::FirstResponse => false,
        Point::Instant(_) => now == 0,
        Point::End => Requests::of(newer).unsent > 0 || now == 0,
    };
    (is_stalled && now < before).then(|| {
        let [now, before] = [now, before].map(|count| count.to_string());
        let title = Measure::Answered.title(point);
        contrast(&title, Some(&now), Some(&before))
    })
}

/// Formats one reading of two runs, such as "Messages: 92, was 29".
fn contrast(what: &str, now: Option<&str>, before: Option<&str>) -> String {
    match [now, before].map(|value| value.unwrap_or(NO_VALUE)) {
        [now, before] if now == before => t!("{what}: {now}, as before", what, now),
        [now, before] => t!("{what}: {now}, was {before}", what, now, before),
    }
}

/// What a headline shows for a reading that has no value yet.
const NO_VALUE: &str = "–";

/// What a reading measures. Two runs are compared by readings of the same kind.
#[derive(Clone, Debug, PartialEq)]
enum Measure {
    Answered,
    Messages,
    /// The system's own count of messages, which may leave out its background traffic.
    OwnMessages,
    FirstResponse,
    MeanLatency,
    Length,
    /// Another reading of the system's headline, with its label.
    Own(String),
}

impl Measure {
    fn title(&self, point: Point) -> String {
        match (self, point) {
            (Self::Messages, Point::FirstResponse) => t!("Messages until first response").into(),
            (Self::Messages, Point::Instant(at)) => t!("Messages in {time}", time = clock(at)),
            (Self::Messages | Self::OwnMessages, _) => t!("Messages").into(),
            // The earlier run never rested at this instant, so the title must state the time.
            (_, Point::Instant(at)) => t!(
                "{some} at {time}",
                some = self.title(Point::End),
                time = clock(at)
            ),
            (Self::Answered, _) => t!("Answered requests").into(),
            (Self::FirstResponse, _) => t!("First response time").into(),
            (Self::MeanLatency, _) => t!("Mean latency").into(),
            (Self::Length, _) => t!("Length of the run").into(),
            (Self::Own(label), _) => capital(label),
        }
    }
}

/// A measurement of a run, formatted for display.
#[derive(Clone, Debug, PartialEq)]
struct Reading {
    kind: Measure,
    value: Option<String>,
}

impl Reading {
    const fn new(kind: Measure, value: String) -> Self {
        Self {
            kind,
            value: Some(value),
        }
    }

    fn of_headline(shown: stage::HeadlineMetric) -> Self {
        let kind = if shown.counts_messages {
            Measure::OwnMessages
        } else {
            Measure::Own(shown.label)
        };
        let value = Some(shown.value.full).filter(|text| text != NO_VALUE);
        Self { kind, value }
    }
}

fn clock(at: Time) -> String {
    duration(at.since(Time::ZERO))
}

/// Returns a run's readings, beginning with those on which `field` has the most bearing.
fn readings(world: &dyn World, point: Point, field: Field) -> Vec<Reading> {
    let latencies = latencies(world.event_log(), world.now());
    let latency = mean(&latencies).map(|mean| duration(Span(mean)));
    let mut message_readings = Vec::new();
    let mut time_readings = Vec::new();
    let mut system_readings = Vec::new();
    if point != Point::FirstResponse || latency.is_some() {
        let sent = world.stats().total_sent().to_string();
        message_readings.push(Reading::new(Measure::Messages, sent));
    }
    if point == Point::FirstResponse {
        let latency = latency.unwrap_or_else(|| t!("no response").into());
        time_readings.push(Reading::new(Measure::FirstResponse, latency));
    } else {
        time_readings.extend(latency.map(|latency| Reading::new(Measure::MeanLatency, latency)));
        let headline = world.visuals().headline().figures.into_iter();
        system_readings.extend(headline.map(Reading::of_headline));
    }
    // The system's own count of messages replaces the general count.
    if let Some(own_count) = system_readings
        .iter()
        .find(|reading| reading.kind == Measure::OwnMessages)
    {
        message_readings = vec![own_count.clone()];
    }
    if point == Point::End && world.now() < world.scenario().until {
        time_readings.push(Reading::new(Measure::Length, clock(world.now())));
    }
    match field {
        Field::Count(_) => [message_readings, time_readings, system_readings],
        // Totals come last, because an attack may add a client, and totals would credit the traitor
        // with that client's requests.
        Field::Latency | Field::Byzantine => [time_readings, system_readings, message_readings],
        _ => [system_readings, time_readings, message_readings],
    }
    .concat()
}

#[cfg(test)]
mod tests;
