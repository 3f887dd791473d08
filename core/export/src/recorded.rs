//! Imports recorded runs: reads a file, replays its scenario and compares the two.
//!
//! Scenario documents, reports and traces are distinguished by their content. A recording that
//! differs from its replay is not an error: the result says where the two diverge.
//!
//! A report may come from another version or language. Before the comparison, the parts that
//! legitimately differ, such as explanatory sentences and newer fields, are aligned with the
//! recording.

use crate::report::{report, trace_hash};
use crate::{source, trace_json};
use quorumscope_engine::base::json::{self, Field};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::world::{World, open};
use serde_json::Value;

/// The maximum size of a file.
pub const MAX_BYTES: usize = 64_000_000;

/// The maximum size of a scenario document or a report.
const MAX_DOCUMENT: usize = 1_000_000;
/// The maximum number of events in a replay.
pub const MAX_EVENTS: u64 = 3_000_000;

/// An imported file.
#[derive(Clone, Debug, PartialEq)]
pub struct Recorded {
    /// The scenario that the file holds.
    pub scenario: Scenario,
    /// The comparison with the replay; `None` for a plain scenario.
    pub verdict: Option<ReplayComparison>,
}

/// How a recording compares with its replay.
#[derive(Clone, Debug, PartialEq)]
pub struct ReplayComparison {
    /// Whether the replay matches everything that was recorded.
    pub same: bool,
    /// A description of what matches, or of the first difference.
    pub description: String,
    /// The first event that differs.
    pub event: Option<EventId>,
}

/// Reads a scenario, in any form that [`source::scenario`] accepts, a report or a trace.
///
/// A trace without a scenario is compared with a run of `present`.
///
/// # Errors
/// Describes what is invalid, and where.
pub fn read(text: &str, present: &Scenario) -> Result<Recorded, Problem> {
    if text.len() > MAX_BYTES {
        return Err(Problem::new(
            "",
            t!("is longer than 64 MB: record a shorter time range"),
        ));
    }
    let text: &str = &source::with_line_feeds(text);
    // A trace begins with an event, or with a header that has a trace hash. A report on one line
    // has a hash too, but also has `messages`.
    match head(text) {
        Some(head) if head.get("event").is_some_and(Value::is_u64) => trace(None, text, present),
        Some(head) if head.get("trace_hash").is_some() && head.get("messages").is_none() => {
            trace(Some(&head), text, present)
        }
        _ if text.len() > MAX_DOCUMENT => {
            let message =
                t!("is longer than 1 MB and not a recorded trace; scenarios are shorter than that");
            Err(Problem::new("", message))
        }
        _ => document(text),
    }
}

/// Reads the scenario in a text, which may be a scenario file, a report or a recorded trace.
///
/// # Errors
/// Describes what is invalid, and where.
pub fn scenario(text: &str) -> Result<Scenario, Problem> {
    Ok(source::scenario(text)?)
}

/// Parses the first non-empty line, if it is JSON.
fn head(text: &str) -> Option<Value> {
    let first = text.lines().find(|line| !line.trim().is_empty())?;
    json::parse(first).ok()
}

/// Reads a scenario file or a report. A report is also compared with its replay.
fn document(text: &str) -> Result<Recorded, Problem> {
    let (scenario, report) = source::document(text)?;
    let verdict = match report.filter(|report| report.get("trace_hash").is_some()) {
        Some(report) => Some(against_report(&report, &scenario)?),
        None => None,
    };
    Ok(Recorded { scenario, verdict })
}

/// Parses the scenario inside a recording. The path of an error starts with `scenario`.
fn inside(document: &Value) -> Result<Scenario, Problem> {
    Scenario::from_value(document).map_err(|problem| {
        let path = format!("scenario.{}", problem.path);
        Problem::new(path.trim_end_matches('.'), &problem.message)
    })
}

/// Runs a scenario up to `until`, and fails if it has more than [`MAX_EVENTS`] events.
fn replay(scenario: &Scenario, record: bool, until: Time) -> Result<Box<dyn World>, Problem> {
    let mut world = open(scenario);
    world.record(record);
    // The limit is checked after every 65,536 steps.
    while !world.run_until(until, 1 << 16) {
        if world.events() > MAX_EVENTS {
            let message = t!(
                "has more than {most} events: too long to be replayed",
                most = MAX_EVENTS
            );
            return Err(Problem::new("scenario", message));
        }
    }
    Ok(world)
}

/// Replays a scenario, and compares the new report with the `recorded` one.
fn against_report(recorded: &Value, scenario: &Scenario) -> Result<ReplayComparison, Problem> {
    let world = replay(scenario, false, Time::NEVER)?;
    let mut replayed = report(world.as_ref());
    // Versions without `confirmed` judged the outcome and the actions without effect by other rules.
    if let (None, Some(fields)) = (
        recorded.pointer("/outcome/confirmed"),
        replayed.as_object_mut(),
    ) {
        for name in ["outcome", "no_effect"] {
            match recorded.get(name) {
                Some(recorded_value) => fields.insert(name.into(), recorded_value.clone()),
                None => fields.remove(name),
            };
        }
    }
    if let (None, Some(fields)) = (recorded.get("warnings"), replayed.as_object_mut()) {
        fields.remove("warnings");
    }
    for pointer in ["/scenario/settings", "/metrics"] {
        drop_additions(recorded.pointer(pointer), replayed.pointer_mut(pointer));
    }
    // Workload parameters that the recording lacks are left out. The scenario has set them to what
    // the recording's version did.
    if let Some(Value::Object(workload)) = replayed.pointer_mut("/scenario/workload") {
        workload.retain(|name, _| recorded["scenario"]["workload"].get(name).is_some());
    }
    drop_unchecked_additions(recorded, &mut replayed);
    keep_whole_run_rates(recorded, &mut replayed);
    keep_explanations(recorded, &mut replayed);
    let first_difference = difference(recorded, &replayed, "");
    Ok(ReplayComparison {
        same: first_difference.is_none(),
        description: match first_difference {
            Some(found) => t!("the report differs from its replay here: {found}", found),
            None => t!(
                "the report and its replay are the same, trace hash {hash}",
                hash = trace_hash(world.as_ref())
            ),
        },
        event: None,
    })
}

/// Copies the recorded report's explanatory sentences and causes into the replay's report. These
/// change with the version and the language, while the run does not.
fn keep_explanations(recorded: &Value, replayed: &mut Value) {
    let mut pointers = Vec::from_iter(
        ["/outcome/causes", "/outcome/confirmed", "/stalled/reason"].map(String::from),
    );
    for (list, name) in [
        ("properties", "reason"),
        ("properties", "why_not_guaranteed"),
        ("no_effect", "reason"),
        ("warnings", "reason"),
    ] {
        let length = recorded[list].as_array().map_or(0, Vec::len);
        pointers.extend((0..length).map(|index| format!("/{list}/{index}/{name}")));
    }
    for pointer in &pointers {
        if let (Some(recorded_value), Some(replayed_value)) =
            (recorded.pointer(pointer), replayed.pointer_mut(pointer))
        {
            replayed_value.clone_from(recorded_value);
        }
    }
}

/// Copies the recorded rates and bottleneck into the replay's report, if the recording's version
/// measured throughput over the whole run.
fn keep_whole_run_rates(recorded: &Value, replayed: &mut Value) {
    let number = |value: &Value| value.as_f64().unwrap_or(f64::NAN);
    let whole_run_rate =
        number(&replayed["metrics"]["answered"]) * 1000.0 / number(&replayed["ended_at_ms"]);
    if (number(&recorded["metrics"]["answered_per_s"]) - whole_run_rate).abs()
        <= 1e-9 * whole_run_rate
    {
        for (part, name) in [
            ("metrics", "answered_per_s"),
            ("metrics", "processor_utilization"),
            ("metrics", "uplink_utilization"),
            ("outcome", "bottleneck"),
        ] {
            if let Some(Value::Object(fields)) = replayed.get_mut(part) {
                match recorded[part].get(name) {
                    Some(recorded_value) => fields.insert(name.into(), recorded_value.clone()),
                    None => fields.remove(name),
                };
            }
        }
    }
}

/// Removes the settings and metrics that an earlier version lacked, if they are off or unmeasured.
fn drop_additions(recorded: Option<&Value>, replayed: Option<&mut Value>) {
    if let (Some(Value::Object(recorded_fields)), Some(Value::Object(replayed_fields))) =
        (recorded, replayed)
    {
        replayed_fields.retain(|name, value| {
            recorded_fields.contains_key(name) || !(value.is_null() || *value == false)
        });
    }
}

/// Removes the properties that an earlier version lacked, if they are not checked. They come last.
fn drop_unchecked_additions(recorded: &Value, replayed: &mut Value) {
    if let (Some(recorded_properties), Some(Value::Array(replayed_properties))) = (
        recorded["properties"].as_array(),
        replayed.get_mut("properties"),
    ) {
        while replayed_properties.len() > recorded_properties.len()
            && replayed_properties
                .pop_if(|property| property["status"] == "not-checked")
                .is_some()
        {}
    }
}

/// Compares a recorded trace with its replay, line by line. Without a header, the trace is compared
/// with a run of `present`.
fn trace(head: Option<&Value>, text: &str, present: &Scenario) -> Result<Recorded, Problem> {
    let scenario = match head {
        Some(head) => source::as_recorded(inside(&head["scenario"])?, head),
        None => present.clone(),
    };
    let world = replay(&scenario, true, last_instant(text))?;
    let missing = || Problem::new("event", t!("is missing: its number"));
    let mut expected_id = None;
    let mut count = 0;
    let lines = text
        .lines()
        .enumerate()
        .filter(|(_, line)| !line.trim().is_empty());
    for (line_index, line) in lines.skip(usize::from(head.is_some())) {
        let recorded = json::parse(line).map_err(|problem| on_line(line_index, &problem))?;
        let id = recorded.get("event").and_then(Value::as_u64);
        let id = id.ok_or_else(|| on_line(line_index, &missing()))?;
        let verdict = against_event(&recorded, id, expected_id, world.as_ref());
        if let Some(verdict) = verdict {
            return Ok(Recorded {
                scenario,
                verdict: Some(verdict),
            });
        }
        expected_id = Some(id + 1);
        count += 1;
    }
    let verdict = Some(at_the_end(head, count, expected_id, world.as_ref()));
    Ok(Recorded { scenario, verdict })
}

/// Returns the time of the last recorded event, after which the replay can stop.
fn last_instant(text: &str) -> Time {
    let last = text.lines().rev().find(|line| !line.trim().is_empty());
    let last = last.and_then(|line| json::parse(line).ok());
    let at = last.and_then(|last| Field::new(&last["at_ms"], "at_ms").span().ok());
    at.map_or(Time::NEVER, |at| Time::ZERO + at)
}

/// Adds the line number to a problem in a JSON Lines file.
fn on_line(line_index: usize, problem: &Problem) -> Problem {
    let message = problem.message.replace(" at line 1 column ", " at column ");
    let path = format!(
        "{} {}",
        t!("line {line}", line = line_index + 1),
        problem.path
    );
    Problem::new(path.trim_end(), message)
}

/// Describes how a recorded event differs from its replay, or returns `None` if they match. `next`
/// is the event number that was expected.
fn against_event(
    recorded: &Value,
    id: EventId,
    next: Option<EventId>,
    world: &dyn World,
) -> Option<ReplayComparison> {
    let differs = |event, description| {
        Some(ReplayComparison {
            same: false,
            description,
            event,
        })
    };
    if let Some(next) = next.filter(|next| *next != id) {
        return differs(
            Some(next),
            t!(
                "the recorded trace goes from event {last} to event {id}",
                last = next - 1,
                id
            ),
        );
    }
    let Some(event) = world.event_log().event(id) else {
        let description = t!(
            "the recorded trace goes on with event {id}, and its replay ends with event {last}",
            id,
            last = world.events().saturating_sub(1)
        );
        return differs(None, description);
    };
    let replayed = trace_json::event(event, world.scenario().spec);
    let found = difference(recorded, &replayed, "")?;
    differs(
        Some(id),
        t!(
            "the recorded trace differs from its replay, first in event {id} at {at}: {found}",
            id,
            at = event.at,
            found
        ),
    )
}

/// Returns the result once all recorded lines have matched, comparing the trace hashes if possible.
fn at_the_end(
    head: Option<&Value>,
    count: u64,
    next: Option<EventId>,
    world: &dyn World,
) -> ReplayComparison {
    let replayed_hash = trace_hash(world);
    let recorded_hash = head
        .and_then(|head| head.get("trace_hash"))
        .and_then(Value::as_str);
    let is_complete = next == Some(world.events()) && world.ended();
    // A trace that was exported mid-run has the hash of its last instant.
    let conflicting_hash = recorded_hash
        .filter(|recorded_hash| *recorded_hash != replayed_hash && ends_with(head, world));
    ReplayComparison {
        same: conflicting_hash.is_none(),
        description: match conflicting_hash {
            Some(recorded_hash) => t!(
                "{count} recorded {count:event is|events are} the same in the replay, but the trace \
                 hash was recorded as {seen} and is {here}",
                count,
                seen = recorded_hash,
                here = replayed_hash
            ),
            None if is_complete => t!(
                "{count} recorded {count:event is|events are} the same in the replay, to the end, \
                 trace hash {here}",
                count,
                here = replayed_hash
            ),
            None => t!(
                "{count} recorded {count:event is|events are} the same in the replay; the run goes on \
                 after them",
                count
            ),
        },
        event: None,
    }
}

/// Whether the trace was exported at the replay's current position, as far as its header tells.
fn ends_with(head: Option<&Value>, world: &dyn World) -> bool {
    // Earlier versions store the line count under "events".
    let lines = head.and_then(|head| head.get("lines").or(head.get("events")));
    let lines = lines.and_then(Value::as_u64);
    let replayed_events = world.events();
    lines.is_none_or(|lines| lines == replayed_events || lines > replayed_events && world.ended())
}

/// Describes the first difference between two JSON values; numbers are compared by value.
fn difference(recorded: &Value, replayed: &Value, path: &str) -> Option<String> {
    match (recorded, replayed) {
        (Value::Object(recorded_part), Value::Object(replayed_part)) => {
            let mut names: Vec<&String> =
                recorded_part.keys().chain(replayed_part.keys()).collect();
            names.sort();
            names.dedup();
            // The text of a violation is in the language of whoever recorded it.
            names.retain(|name| *name != "says");
            names.into_iter().find_map(|name| {
                let path = if path.is_empty() {
                    name.clone()
                } else {
                    format!("{path}.{name}")
                };
                part(recorded_part.get(name), replayed_part.get(name), &path)
            })
        }
        (Value::Array(recorded_part), Value::Array(replayed_part)) => {
            let length = recorded_part.len().max(replayed_part.len());
            (0..length).find_map(|index| {
                part(
                    recorded_part.get(index),
                    replayed_part.get(index),
                    &format!("{path}[{index}]"),
                )
            })
        }
        (Value::Number(recorded_part), Value::Number(replayed_part))
            if recorded_part.as_f64() == replayed_part.as_f64() =>
        {
            None
        }
        _ if recorded == replayed => None,
        _ => Some(t!(
            "{path} was recorded as {then} and is {now}",
            path,
            then = clipped(recorded),
            now = clipped(replayed)
        )),
    }
}

fn part(recorded: Option<&Value>, replayed: Option<&Value>, path: &str) -> Option<String> {
    match (recorded, replayed) {
        (Some(recorded), Some(replayed)) => difference(recorded, replayed, path),
        (Some(recorded), None) => Some(t!(
            "{path} was recorded as {then} and is not there",
            path,
            then = clipped(recorded)
        )),
        (None, Some(replayed)) => Some(t!(
            "{path} was not recorded and is {now}",
            path,
            now = clipped(replayed)
        )),
        (None, None) => None,
    }
}

/// Formats a value, truncated to fit into a message.
fn clipped(value: &Value) -> String {
    let text = value.to_string();
    match text.char_indices().nth(60) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

#[cfg(test)]
mod tests;
