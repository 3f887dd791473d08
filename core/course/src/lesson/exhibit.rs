//! Exhibits: the evidence that a step shows with its answer.
//!
//! Each entry of a step's `show` list is parsed into an [`ExhibitQuery`], which asks for a figure,
//! a count of events, a list of nodes or a time interval. Evaluating the entry over the finished
//! runs gives an [`Exhibit`], which has a value to print and events to highlight.

use super::query::{RunSet, Scope, Value};
use super::{Figures, Query};
use crate::finding;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_export::source::{Fragment, SourceError};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The maximum number of events to highlight. If there are more, they are only counted, because
/// they could not be told apart.
const MAX_HIGHLIGHTED: usize = 300;
/// The maximum number of nodes to name. If there are more, they are only counted.
const MAX_NAMED: usize = 8;

/// An entry of a step's `show` list.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct ExhibitQuery {
    label: String,
    unit: String,
    decimals: Option<usize>,
    /// The query for the figure, for the events, or for the start of the interval.
    pub(super) query: Query,
    kind: ExhibitKind,
}

/// What an exhibit measures.
#[derive(Clone, Debug, Serialize, Deserialize)]
enum ExhibitKind {
    Figure,
    Count,
    Nodes,
    /// An interval, with the query for its end.
    Interval(Query),
}

/// A piece of evidence, measured in a step's runs.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Exhibit {
    /// A description of what is measured, as plain text.
    pub label: String,
    /// The index of the run that the exhibit describes, or `None` if it reads several runs.
    pub run: Option<usize>,
    /// The value as text in the current language, or `None` if the run has no such value.
    pub value: Option<String>,
    /// The unit of the value; may be empty.
    pub unit: String,
    /// The value, if it is a number.
    pub number: Option<f64>,
    /// The events to highlight. A message is represented by its delivery or loss at each recipient.
    pub events: Vec<Event>,
    /// The start and end of an interval.
    pub interval: Option<(Time, Time)>,
    /// Whether the exhibit reads a hidden run, so that the stage cannot confirm it.
    pub is_off_stage: bool,
    /// The runs that the exhibit reads.
    pub(super) read: RunSet,
    /// The time of the last event that the exhibit selects.
    pub(super) last: Time,
}

impl Exhibit {
    /// Returns the value with its unit, or "none" if there is no value.
    #[must_use]
    pub fn text(&self) -> String {
        let with_unit = |value| format!("{value} {}", self.unit).trim_end().into();
        self.value
            .as_ref()
            .map_or_else(|| t!("none").into(), with_unit)
    }
}

impl ExhibitQuery {
    /// Parses an entry of a `show` list, which needs a label and exactly one kind of query.
    pub(super) fn parse(entry: Fragment) -> Result<Self, SourceError> {
        let mut fields = entry.object()?;
        fields.only(&[
            "label", "figure", "count", "nodes", "from", "to", "unit", "decimals",
        ])?;
        let parse = |field: Fragment| Query::parse(field.text()?, field.at());
        let query_fields = ["figure", "count", "nodes", "from", "to"].map(|key| fields.take(key));
        let (kind, query) = match query_fields {
            [Some(figure), None, None, None, None] => (ExhibitKind::Figure, figure),
            [None, Some(events), None, None, None] => (ExhibitKind::Count, events),
            [None, None, Some(events), None, None] => (ExhibitKind::Nodes, events),
            [None, None, None, Some(from), Some(to)] => (ExhibitKind::Interval(parse(to)?), from),
            _ => {
                return Err(fields.refuse(t!(
                    "give exactly one of \"figure\", \"count\", \"nodes\", or \"from\" with \"to\""
                )));
            }
        };
        let Some(label) = fields.take("label") else {
            return Err(fields.refuse(t!("add a \"label\" that says what this measures")));
        };
        let unit = match (&kind, fields.take("unit")) {
            (ExhibitKind::Interval(_), Some(unit)) => unit.name(&["ms"])?.into(),
            (ExhibitKind::Interval(_), None) => "ms".into(),
            (_, unit) => unit.as_ref().map_or(Ok(""), Fragment::text)?.into(),
        };
        let decimals = fields
            .take("decimals")
            .map(|field| field.whole(9))
            .transpose()?;
        Ok(Self {
            label: label.text()?.into(),
            unit,
            decimals: decimals.map(|places| places as usize),
            query: parse(query)?,
            kind,
        })
    }

    /// Evaluates the query on the first run, and also on the side-by-side run `beside` unless the
    /// query names a specific run.
    pub(super) fn evaluate(
        &self,
        scope: &Scope<'_>,
        beside: Option<usize>,
        stop: Time,
    ) -> Result<Vec<Exhibit>, SourceError> {
        let mut exhibits = vec![self.measure(scope, 0, stop)?];
        if let Some(run) = beside.filter(|_| exhibits[0].run == Some(0)) {
            // Keep the second measurement only if it has read the second run.
            exhibits.extend(
                Some(self.measure(scope, run, stop)?).filter(|exhibit| exhibit.run == beside),
            );
        }
        Ok(exhibits)
    }

    /// Measures the exhibit with `run` as the default run of its queries, and records which runs
    /// they read.
    fn measure(&self, scope: &Scope<'_>, run: usize, stop: Time) -> Result<Exhibit, SourceError> {
        let (measured, runs) = scope.tracking(|| match &self.kind {
            ExhibitKind::Figure => scope.read_in(run, &self.query, |value| self.figure(value)),
            ExhibitKind::Count | ExhibitKind::Nodes => scope.read_in(run, &self.query, |value| {
                let (run, events) = value.events()?;
                Ok(Exhibit {
                    run: Some(run),
                    ..self.selection(scope.world(run)?, events)
                })
            }),
            ExhibitKind::Interval(end) => self.interval(scope, run, end, stop),
        });
        let measured = measured?;
        Ok(Exhibit {
            label: self.label.clone(),
            unit: self.unit.clone(),
            run: measured.run.or(runs.only()),
            read: runs,
            ..measured
        })
    }

    fn number(&self, number: Option<f64>) -> Exhibit {
        // Adding 0.0 turns a negative zero into a positive one.
        let text = |number: f64| {
            self.decimals.map_or_else(
                || Figures::number(number),
                |places| decimal(number + 0.0, places),
            )
        };
        Exhibit {
            value: number.map(text),
            number,
            ..Exhibit::default()
        }
    }

    /// Formats the value of a `figure` query, which may be a flag, a text or a number.
    fn figure(&self, value: &Value<'_>) -> Result<Exhibit, String> {
        let text = match value.single() {
            Value::Flag(true) => t!("yes"),
            Value::Flag(false) => t!("no"),
            Value::Text(text) => text,
            _ => return Ok(self.number(value.number()?)),
        };
        Ok(Exhibit {
            value: Some(text.into()),
            ..Exhibit::default()
        })
    }

    /// Counts the events, where a send counts once for each recipient. For `ExhibitKind::Nodes`,
    /// lists the events' nodes instead.
    fn selection(&self, world: &dyn World, events: &[&Event]) -> Exhibit {
        let copies = |event: &&Event| match &event.kind {
            EventKind::Sent { to, .. } => to.copies(),
            _ => 1,
        };
        let counted = match self.kind {
            ExhibitKind::Nodes => Exhibit {
                value: Some(node_names(world, events)),
                ..Exhibit::default()
            },
            _ => self.number(Some(events.iter().map(copies).sum::<u64>() as f64)),
        };
        Exhibit {
            events: highlighted(world, events),
            last: events.last().map_or(Time::ZERO, |event| event.at),
            ..counted
        }
    }

    /// Measures the time from the first starting event to the first ending event after it. If the
    /// run has no ending event, measures up to `stop` and marks the value with `>`.
    fn interval(
        &self,
        scope: &Scope<'_>,
        run: usize,
        end: &Query,
        stop: Time,
    ) -> Result<Exhibit, SourceError> {
        let select = |query| {
            scope.read_in(run, query, |value| {
                value.events().map(|(run, events)| (run, events.to_vec()))
            })
        };
        let (run, starts) = select(&self.query)?;
        let (end_run, ends) = select(end)?;
        if run != end_run {
            return Err(end.refuse(t!("both ends of an interval must be in the same run")));
        }
        let Some(&from) = starts.first() else {
            return Ok(Exhibit {
                run: Some(run),
                ..Exhibit::default()
            });
        };
        let to = ends.iter().copied().find(|end| end.at >= from.at);
        if to.is_none() && !ends.is_empty() {
            return Err(end.refuse(t!("the interval ends before it starts")));
        }
        let end_time = to.map_or(stop.max(from.at), |event| event.at);
        let length = self.number(Some(end_time.since(from.at).ms()));
        let prefix = if to.is_some() { "" } else { "> " };
        Ok(Exhibit {
            run: Some(run),
            value: length.value.map(|text| format!("{prefix}{text}")),
            events: [from].into_iter().chain(to).cloned().collect(),
            interval: Some((from.at, end_time)),
            last: end_time,
            ..length
        })
    }
}

/// Lists the short names of the nodes at which the events occur, or counts the nodes if there are
/// too many.
fn node_names(world: &dyn World, events: &[&Event]) -> String {
    let membership = &world.scenario().membership;
    let nodes = events
        .iter()
        .map(|event| event.node)
        .filter(|node| node.0 < membership.total());
    let names: Vec<_> = BTreeSet::from_iter(nodes)
        .into_iter()
        .map(|node| membership.short(node))
        .collect();
    match names.len() {
        0 => t!("none").into(),
        1..=MAX_NAMED => names.join(", "),
        count => t!("{count:one node|# nodes}", count),
    }
}

/// Returns the events to highlight, with each send replaced by the message's delivery or loss at
/// each recipient. Returns none if there would be too many.
fn highlighted(world: &dyn World, events: &[&Event]) -> Vec<Event> {
    let mut messages = BTreeSet::new();
    let mut other_events = BTreeSet::new();
    for event in events {
        match event.kind {
            EventKind::Sent { message, .. } => messages.insert(message.0),
            _ => other_events.insert(event.id),
        };
    }
    let is_selected = |event: &&Event| match &event.kind {
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
            if messages.contains(&transit.message.0) =>
        {
            true
        }
        _ => other_events.contains(&event.id),
    };
    let selected = finding::events(world).iter().filter(is_selected);
    let first_selected: Vec<Event> = selected.take(MAX_HIGHLIGHTED + 1).cloned().collect();
    if first_selected.len() > MAX_HIGHLIGHTED {
        Vec::new()
    } else {
        first_selected
    }
}
