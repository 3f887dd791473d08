//! What a main setting has changed, as one figure of two runs: "Messages: 92, was 29".
//!
//! The earlier run may never have been played as far as the rest, so both runs are replayed to the
//! point that corresponds to it.

use crate::edit::setup::{Field, byzantine_nodes, loss};
use crate::narration::comparison::{latencies, mean};
use crate::run::session::point::Point;
use crate::text::capital;
use crate::view::View;
use quorumscope_core::analysis::outcome::slices::Sliced;
use quorumscope_core::analysis::outcome::violation;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::World;
use quorumscope_core::t;
use std::rc::Rc;

/// Remembers the run to compare with: the last one that rested, or the one before the slider began
/// to move. The run that *Undo* restores can be several rests older.
pub struct Baseline {
    /// The run before any slider moved.
    origin: Rc<Scenario>,
    current: Rc<Scenario>,
    has_rested: bool,
    moved: Option<(Field, Rc<Scenario>)>,
}

impl Baseline {
    /// Starts at the run on the stage.
    #[must_use]
    pub fn new(view: &View) -> Self {
        Self {
            origin: Rc::clone(&view.scenario),
            current: Rc::clone(&view.scenario),
            has_rested: false,
            moved: None,
        }
    }

    /// Takes note of a view, and returns the comparison that is due in it.
    pub fn follow(&mut self, view: &View) -> Option<Moved> {
        let (run, is_open) = (&view.scenario, view.ui.place.study.is_none());
        if !Rc::ptr_eq(run, &self.current) && *run != self.current {
            // Another preset is a new run, unless a slider can lead to it.
            let is_related = view.preset.is_none()
                || differ_in_one_setting(&self.current, run)
                || run.canonical() == self.origin.canonical();
            let field = moved_field(&self.current, run).filter(|_| is_related && is_open);
            let dragged = self.moved.take();
            let dragged = dragged.filter(|it| Some(it.0) == field && !self.has_rested);
            self.moved = dragged.or_else(|| Some((field?, Rc::clone(&self.current))));
            self.has_rested = false;
            if field.is_none() {
                self.origin = Rc::clone(run);
            }
        }
        self.current = Rc::clone(run);
        if !is_open || view.ui.mode.hides_faults {
            // The view's scenario may lack the hidden faults.
            self.moved = None;
        }
        let rests = (view.is_resting || view.is_over()) && !view.clock.playing && !view.clock.busy;
        self.has_rested |= rests;
        let (field, before) = self.moved.clone().filter(|_| rests && view.can_explain())?;
        // What a traitor has changed is then the verdict, whose reason needs the room.
        let is_told = field == Field::Byzantine && view.reader.with_world(violation).is_some();
        (!is_told && before != *run).then(|| Moved {
            field,
            runs: [before, Rc::clone(run)],
            point: view.reader.with_world(Point::of),
            at: view.reader.with_world(World::now),
        })
    }
}

fn differ_in_one_setting(older: &Scenario, newer: &Scenario) -> bool {
    let fields = Field::all(newer.spec).into_iter();
    (older.spec, &older.script) == (newer.spec, &newer.script)
        && fields.filter(|it| it.differs(older, newer)).count() == 1
}

/// The first main setting in which two runs of one system differ.
fn moved_field(older: &Scenario, newer: &Scenario) -> Option<Field> {
    let differs = |field: &Field| match field {
        Field::Byzantine => byzantine_nodes(older) != byzantine_nodes(newer),
        Field::Loss => loss(older) != loss(newer),
        _ => field.differs(older, newer),
    };
    let fields = (older.spec == newer.spec).then(|| Field::primary(newer))?;
    fields.into_iter().find(differs)
}

/// A rest after a main setting has moved.
#[derive(Clone, PartialEq)]
pub struct Moved {
    field: Field,
    runs: [Rc<Scenario>; 2],
    point: Point,
    at: Time,
}

impl Moved {
    /// The newer run as the stage shows it, and the point to which that is.
    async fn replay(&self) -> Option<(Point, Box<dyn World>)> {
        let world = self.point.replay(&self.runs[1]).await?;
        if world.now() == self.at {
            return Some((self.point, world));
        }
        // Playback can end between the last event and the time limit.
        let point = Point::Instant(self.at);
        Some((point, point.replay(&self.runs[1]).await?))
    }

    /// Names the first figure that differs; `None` if a run is too long to replay.
    #[must_use]
    pub fn describe(&self) -> Sliced<'_, Option<String>> {
        Box::pin(async move {
            let (point, newer) = self.replay().await?;
            let newer = figures(&*newer, point, self.field);
            let older = figures(&*point.replay(&self.runs[0]).await?, point, self.field);
            let mut pairs = newer.iter().filter_map(|(what, now)| {
                let (_, before) = older.iter().find(|it| it.0 == *what)?;
                Some((what, now, before))
            });
            let first = pairs.clone().find(|it| it.1 != "–")?;
            let (what, now, before) = pairs.find(|it| it.1 != it.2).unwrap_or(first);
            Some(match now == before {
                true => t!("{what}: {now}, as before", what, now),
                false => t!("{what}: {now}, was {before}", what, now, before),
            })
        })
    }
}

/// A run's figures with their names. Those that `field` bears on come first.
fn figures(world: &dyn World, point: Point, field: Field) -> Vec<(String, String)> {
    let figure = |what: &str, value: String| vec![(what.to_owned(), value)];
    let clock = |at: Time| duration(at.since(Time::ZERO));
    let latencies = latencies(world.event_log(), world.now());
    let latency = mean(&latencies).map(|it| duration(Span(it)));
    let sent = world.stats().total_sent().to_string();
    let (mut time, mut own) = (Vec::new(), Vec::new());
    let mut messages = match point {
        Point::FirstResponse if latency.is_none() => Vec::new(),
        Point::FirstResponse => figure(t!("Messages until first response"), sent),
        Point::Instant(at) => figure(&t!("Messages in {time}", time = clock(at)), sent),
        Point::End => figure(t!("Messages"), sent),
    };
    if point == Point::FirstResponse {
        let latency = latency.unwrap_or_else(|| t!("no response").into());
        time = figure(t!("First response time"), latency);
    } else {
        time.extend(latency.map(|it| (t!("Mean response time").into(), it)));
        let headline = world.visuals().headline().figures.into_iter();
        own.extend(headline.map(|it| (capital(&it.label), it.value.full)));
    }
    // A system that shows a count of its own may leave out its background traffic.
    if let Some(index) = own.iter().position(|it| it.0 == t!("Messages")) {
        messages = vec![own[index].clone()];
    }
    // The earlier run never rested at this instant, so its figure needs the time.
    if let Point::Instant(at) = point {
        for (what, _) in own.iter_mut().chain(&mut time) {
            *what = t!("{some} at {time}", some = *what, time = clock(at));
        }
    }
    if point == Point::End && world.now() < world.scenario().until {
        time.extend(figure(t!("Length of the run"), clock(world.now())));
    }
    match field {
        Field::Count(_) => [messages, time, own],
        // An attack may add a client, so totals would credit the traitor with its requests.
        Field::Latency | Field::Byzantine => [time, own, messages],
        _ => [own, time, messages],
    }
    .concat()
}

#[cfg(test)]
mod tests;
