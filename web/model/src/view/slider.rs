//! What a main setting has changed.
//!
//! Most systems report a gain and a price over whole runs (`whole_runs`). Byzantine agreement reports
//! one figure at the rest, "Messages: 92, was 29", since an attack may add work. The earlier run may
//! never have been played as far, so both runs are replayed to the point that corresponds to it.

pub(crate) mod whole_runs;

use crate::edit::setup::{Field, byzantine_nodes, loss};
use crate::edit::sliders::with_limit;
use crate::narration::comparison::{latencies, mean};
use crate::run::session::point::Point;
use crate::text::capital;
use crate::view::View;
use crate::visibility::Fact;
use quorumscope_core::analysis::demo;
use quorumscope_core::analysis::outcome::slices::Sliced;
use quorumscope_core::analysis::outcome::violation;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::{self, duration};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::{World, open};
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

    /// Whether this is still the same run. A move gets its time limit a few frames later.
    fn is_current(&self, run: &Scenario) -> bool {
        *run == *self.current
            || !self.has_rested && with_limit(run, self.current.until) == *self.current
    }

    /// Takes note of a view, and returns the comparison that is due in it.
    pub fn follow(&mut self, view: &View) -> Option<Moved> {
        let (run, is_open) = (&view.scenario, view.ui.place.study.is_none());
        if !Rc::ptr_eq(run, &self.current) && !self.is_current(run) {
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
        if !is_open || !view.ui.allows(Fact::Faults) {
            // The view's scenario may lack the hidden faults.
            self.moved = None;
        }
        let rests = (view.is_resting || view.is_over()) && !view.clock.playing && !view.clock.busy;
        self.has_rested |= rests;
        // A demo answers a move at once, as its curve does.
        let is_due = rests || demo::of(run).is_some();
        let (field, before) = self
            .moved
            .clone()
            .filter(|_| is_due && view.can_explain())?;
        // What a traitor has changed is then the verdict, whose reason needs the room.
        let is_told = field == Field::Byzantine && view.reader.with_world(violation).is_some();
        (!is_told && before != *run).then(|| Moved {
            field,
            runs: [before, Rc::clone(run)],
            rest: whole_runs::figures(run, field).is_none().then(|| {
                view.reader
                    .with_world(|world| (Point::of(world), world.now()))
            }),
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
    let name = |run| demo::of(run).map(|demo| demo.name);
    let fields =
        (older.spec == newer.spec && name(older) == name(newer)).then(|| Field::main(newer))?;
    fields.into_iter().find(differs)
}

/// A rest after a main setting has moved.
#[derive(Clone, PartialEq)]
pub struct Moved {
    field: Field,
    runs: [Rc<Scenario>; 2],
    /// Where the runs are compared, unless they are as a whole.
    rest: Option<(Point, Time)>,
}

impl Moved {
    /// Whether it is told as a gain and a price.
    #[must_use]
    pub const fn is_of_whole_runs(&self) -> bool {
        self.rest.is_none()
    }

    /// The newer run as the stage shows it, and the point to which that is.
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

    /// Says what has changed; `None` if a run is too long to replay, or none compares.
    #[must_use]
    pub fn describe(&self) -> Sliced<'_, Option<String>> {
        Box::pin(async move {
            if self.is_of_whole_runs() {
                return whole_runs::compared(&self.runs, self.field).await;
            }
            let (point, newer) = self.replay().await?;
            let older = point.replay(&self.runs[0]).await?;
            // Another attack may need no change of leader, which would read as if traitors helped.
            if self.field == Field::Byzantine && has_new_leader(&*older) && !has_new_leader(&*newer)
            {
                return None;
            }
            let [newer, older] = [newer, older].map(|it| figures(&*it, point, self.field));
            let mut pairs = newer
                .iter()
                .filter_map(|now| Some((now, older.iter().find(|it| it.kind == now.kind)?)));
            let first = pairs.clone().find(|(now, _)| now.value.is_some())?;
            let (now, before) = pairs
                .find(|(now, before)| now.value != before.value)
                .unwrap_or(first);
            Some(contrast(
                &now.kind.title(point),
                now.value.as_deref(),
                before.value.as_deref(),
            ))
        })
    }
}

/// One figure of two runs.
fn contrast(what: &str, now: Option<&str>, before: Option<&str>) -> String {
    match [now, before].map(|value| value.unwrap_or(NO_VALUE)) {
        [now, before] if now == before => t!("{what}: {now}, as before", what, now),
        [now, before] => t!("{what}: {now}, was {before}", what, now, before),
    }
}

/// What a headline shows for a figure that has no value yet.
const NO_VALUE: &str = "–";

/// What a figure measures. Two runs are compared in figures of the same kind.
#[derive(Clone, Debug, PartialEq)]
enum FigureKind {
    Messages,
    /// The system's own count of messages, which may leave out its background traffic.
    OwnMessages,
    FirstResponse,
    MeanLatency,
    Length,
    /// Another figure of the system's headline, with its label.
    Own(String),
}

impl FigureKind {
    fn title(&self, point: Point) -> String {
        match (self, point) {
            (Self::Messages, Point::FirstResponse) => t!("Messages until first response").into(),
            (Self::Messages, Point::Instant(at)) => t!("Messages in {time}", time = clock(at)),
            (Self::Messages | Self::OwnMessages, _) => t!("Messages").into(),
            // The earlier run never rested at this instant, so its figure needs the time.
            (_, Point::Instant(at)) => t!(
                "{some} at {time}",
                some = self.title(Point::End),
                time = clock(at)
            ),
            (Self::FirstResponse, _) => t!("First response time").into(),
            (Self::MeanLatency, _) => t!("Mean latency").into(),
            (Self::Length, _) => t!("Length of the run").into(),
            (Self::Own(label), _) => capital(label),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
struct Figure {
    kind: FigureKind,
    value: Option<String>,
}

impl Figure {
    const fn new(kind: FigureKind, value: String) -> Self {
        Self {
            kind,
            value: Some(value),
        }
    }

    /// A headline has only texts, and its public type cannot gain a field. They are read here, once.
    fn of_headline(figure: stage::Figure) -> Self {
        let kind = if figure.label == t!("messages") {
            FigureKind::OwnMessages
        } else {
            FigureKind::Own(figure.label)
        };
        let value = Some(figure.value.full).filter(|it| it != NO_VALUE);
        Self { kind, value }
    }
}

/// Whether a correct server has given up the round in which it started.
fn has_new_leader(world: &dyn World) -> bool {
    let first = open(world.scenario());
    let mut servers = (0..world.scenario().servers()).map(NodeId);
    servers
        .any(|it| world.node_status(it).honest && world.sketch(it).round > first.sketch(it).round)
}

fn clock(at: Time) -> String {
    duration(at.since(Time::ZERO))
}

/// A run's figures. Those that `field` bears on come first.
fn figures(world: &dyn World, point: Point, field: Field) -> Vec<Figure> {
    let latencies = latencies(world.event_log(), world.now());
    let latency = mean(&latencies).map(|it| duration(Span(it)));
    let (mut messages, mut time, mut own) = (Vec::new(), Vec::new(), Vec::new());
    if point != Point::FirstResponse || latency.is_some() {
        let sent = world.stats().total_sent().to_string();
        messages.push(Figure::new(FigureKind::Messages, sent));
    }
    if point == Point::FirstResponse {
        let latency = latency.unwrap_or_else(|| t!("no response").into());
        time.push(Figure::new(FigureKind::FirstResponse, latency));
    } else {
        time.extend(latency.map(|it| Figure::new(FigureKind::MeanLatency, it)));
        let headline = world.visuals().headline().figures.into_iter();
        own.extend(headline.map(Figure::of_headline));
    }
    if let Some(count) = own.iter().find(|it| it.kind == FigureKind::OwnMessages) {
        messages = vec![count.clone()];
    }
    if point == Point::End && world.now() < world.scenario().until {
        time.push(Figure::new(FigureKind::Length, clock(world.now())));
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
