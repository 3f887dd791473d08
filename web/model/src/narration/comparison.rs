//! Compares two runs, such as a run before and after its last change, in a sentence and a table of
//! metrics.
//!
//! Both runs are read from their event logs up to the same instant, so the comparison follows
//! playback. The module also labels the two runs by what differs between their scenarios, and finds
//! the first event at which they diverge.

use crate::edit::rules;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::{Claim, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::event_log::{EventLog, RequestRecord};
use quorumscope_engine::trace::{Event, EventId, EventKind};
use quorumscope_engine::{t, text};
use quorumscope_scene::text::capital;

/// A run in a comparison of two.
#[derive(Clone, Copy)]
pub struct ComparedRun<'a> {
    /// The run's scenario.
    pub scenario: &'a Scenario,
    /// The run's event log.
    pub event_log: &'a EventLog,
}

/// How two runs differ.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The first event that occurs only in the newer run.
    pub first: Option<(EventId, Time)>,
    /// The difference in a sentence.
    pub description: String,
    /// Each metric with its value in both runs.
    pub rows: Vec<(String, [String; 2])>,
}

/// Compares the outcomes in a sentence; `title` names the newer run.
#[must_use]
pub(crate) fn summarize(title: &str, runs: [ComparedRun<'_>; 2], until: Time) -> String {
    let [older, newer] = runs.map(|compared| outcome(compared.event_log, until));
    let all = |outcome: &Outcome| outcome.requests == outcome.answered;
    match (older.latency, newer.latency) {
        // The latencies are in microseconds, and a smaller difference would print as 0.0 ms.
        (Some(older_value), Some(newer_value))
            if all(&older) && all(&newer) && older_value.abs_diff(newer_value) >= 50 =>
        {
            let time = ms(older_value.abs_diff(newer_value));
            if newer_value < older_value {
                t!(
                    "Both answer every request; mean latency is {time} lower for {title}.",
                    title,
                    time
                )
            } else {
                t!(
                    "Both answer every request; mean latency is {time} higher for {title}.",
                    title,
                    time
                )
            }
        }
        _ if runs.iter().all(|run| run.scenario.clients() == 0) => t!(
            "So far {title} has sent {theirs:one message|# messages}, and this run {ours}.",
            title,
            theirs = newer.messages,
            ours = older.messages
        ),
        _ if runs[0].scenario.clients() == 0 => t!(
            "So far {title} has answered {answered} of {asked}.",
            title,
            answered = newer.answered,
            asked = newer.requests
        ),
        _ => t!(
            "So far {title} has answered {answered} of {asked}, and this run {ours} of {all}.",
            title,
            answered = newer.answered,
            asked = newer.requests,
            ours = older.answered,
            all = older.requests
        ),
    }
}

/// A run's metrics up to a given time.
struct Outcome {
    requests: usize,
    answered: usize,
    /// The mean latency, in microseconds.
    latency: Option<u64>,
    messages: u64,
    round: u32,
}

/// Labels two runs by the change between them, the older first.
#[must_use]
pub fn names(older: &Scenario, newer: &Scenario) -> [String; 2] {
    let removed = extra_actions(older, newer);
    let added = extra_actions(newer, older);
    let with = |actions: &[&FaultInjection]| t!("With {what}", what = noun(actions));
    let without = |actions: &[&FaultInjection]| t!("Without {what}", what = noun(actions));
    match (removed.as_slice(), added.as_slice()) {
        ([], []) => names_by_setting(older, newer),
        ([], added) => [without(added), with(added)],
        (removed, []) => [with(removed), without(removed)],
        (removed, added) if noun(removed) != noun(added) => [with(removed), with(added)],
        _ => default_names(),
    }
}

/// Returns one-word labels for two runs, for narrow layouts.
#[must_use]
pub fn short_names(older: &Scenario, newer: &Scenario) -> [&'static str; 2] {
    let [without, with] = [text!("run" | "Without"), text!("run" | "With")];
    match (
        extra_actions(older, newer).len(),
        extra_actions(newer, older).len(),
    ) {
        (0, 1..) => [without, with],
        (1.., 0) => [with, without],
        _ => [text!("run" | "Before"), text!("run" | "After")],
    }
    .map(t)
}

/// Returns the labels to use if the change has no simple name.
fn default_names() -> [String; 2] {
    [
        t!("Before the change").into(),
        t!("After the change").into(),
    ]
}

/// Returns the actions in `ours` that `theirs` lacks.
fn extra_actions<'a>(ours: &'a Scenario, theirs: &Scenario) -> Vec<&'a FaultInjection> {
    let ours = ours.script.iter();
    ours.filter(|action| !theirs.script.contains(action))
        .collect()
}

/// Returns a short noun phrase for the actions.
fn noun(actions: &[&FaultInjection]) -> &'static str {
    let first = actions.first().map_or("", |action| action.noun());
    if actions.iter().all(|action| action.noun() == first) {
        first
    } else {
        text!("the faults")
    }
}

/// Labels two runs by the first setting that differs.
fn names_by_setting(older: &Scenario, newer: &Scenario) -> [String; 2] {
    let parameters = older.spec.parameters.iter().chain(older.spec.workload);
    let value = |scenario: &Scenario, name: &str| {
        let settings = &scenario.settings;
        let workload = &scenario.workload;
        settings.0.get(name).or(workload.0.get(name)).cloned()
    };
    let changed = |name: &str| value(older, name) != value(newer, name);
    let mut changed = parameters.filter(|parameter| changed(parameter.name));
    match changed.next() {
        Some(parameter) if !parameter.title.is_empty() => {
            let label = |compared| {
                t!(
                    "{setting} {value}",
                    setting = parameter.title,
                    value = format_setting(compared, parameter.name)
                )
            };
            [older, newer].map(label)
        }
        _ => default_names(),
    }
}

/// Formats a setting's value in words.
fn format_setting(scenario: &Scenario, name: &str) -> String {
    let args = if scenario.settings.0.contains_key(name) {
        &scenario.settings
    } else {
        &scenario.workload
    };
    let span = args.span(name).map(|span| span.to_string());
    let number = || args.number(name).map(|number| number.to_string());
    let word = || {
        args.name(name)
            .map(|value| rules::choice_label(scenario.spec, name, value))
    };
    let flag = || {
        if args.flag(name) {
            text!("on").into()
        } else {
            text!("off").into()
        }
    };
    span.or_else(number).or_else(word).unwrap_or_else(flag)
}

/// Compares two runs up to `until`.
#[must_use]
pub fn difference(older: ComparedRun<'_>, newer: ComparedRun<'_>, until: Time) -> Difference {
    let runs = [older, newer];
    let outcomes = runs.map(|compared| outcome(compared.event_log, until));
    let both = |render: &dyn Fn(&Outcome) -> String| [render(&outcomes[0]), render(&outcomes[1])];
    let answered = |o: &Outcome| {
        if o.requests == 0 {
            return "—".into();
        }
        t!(
            "{answered} of {asked}",
            answered = o.answered,
            asked = o.requests
        )
    };
    let latency = |o: &Outcome| o.latency.map_or("—".into(), ms);
    let mut rows = vec![
        (t!("Answered").into(), both(&answered)),
        (t!("Mean latency").into(), both(&latency)),
        (t!("Messages").into(), both(&|o| o.messages.to_string())),
    ];
    // Rounds are compared only if both systems use the same word for them.
    let round_words = runs.map(|compared| compared.scenario.spec.words.round);
    let round = round_words[0].filter(|_| round_words[0] == round_words[1]);
    if let Some(round) = round {
        rows.push((capital(t(round)), both(&|o| o.round.to_string())));
    }
    let responses = compare_responses(older, newer, until);
    let rounds = round.map(|round| compare_rounds(round, [&outcomes[0], &outcomes[1]]));
    let clauses: Vec<String> = [Some(responses), rounds].into_iter().flatten().collect();
    Difference {
        first: same_nodes(runs)
            .then(|| first_divergence(older, newer, until))
            .flatten(),
        description: format!("{}.", clauses.join(", ")),
        rows,
    }
}

/// Returns whether both runs have the same system and membership, so that their events are
/// comparable.
fn same_nodes([one, other]: [ComparedRun<'_>; 2]) -> bool {
    one.scenario.spec == other.scenario.spec
        && one
            .scenario
            .membership
            .has_sizes_of(&other.scenario.membership)
}

fn ms(micros: u64) -> String {
    format!("{} ms", decimal(micros as f64 / 1000.0, 1))
}

/// Computes a run's metrics up to `until`.
fn outcome(run: &EventLog, until: Time) -> Outcome {
    let requests: Vec<&RequestRecord> = run
        .requests
        .iter()
        .flatten()
        .filter(|op| op.at <= until)
        .collect();
    let latencies = latencies(run, until);
    let past = &run.events[..run.events.partition_point(|event| event.at <= until)];
    let messages = past.iter().map(|event| match &event.kind {
        EventKind::Sent { to, .. } => to.copies(),
        _ => 0,
    });
    let rounds = past.iter().map(|event| match event.kind {
        EventKind::Claimed(Claim::Entered { round, .. }) => round,
        // Paxos emits no `Claim::Entered`, so read its ballot from `Claim::Reached`.
        EventKind::Claimed(Claim::Reached { label, .. }) => label.view,
        _ => 0,
    });
    Outcome {
        requests: requests.len(),
        answered: latencies.len(),
        latency: mean(&latencies),
        messages: messages.sum(),
        round: rounds.max().unwrap_or(0),
    }
}

/// Returns the latencies of the requests that are answered by `until`, in microseconds.
pub(crate) fn latencies(run: &EventLog, until: Time) -> Vec<u64> {
    let latency = |op: &RequestRecord| Some(response_time(op, until)?.since(op.at).0);
    run.requests.iter().flatten().filter_map(latency).collect()
}

pub(crate) fn mean(values: &[u64]) -> Option<u64> {
    values.iter().sum::<u64>().checked_div(values.len() as u64)
}

/// Formats the mean latency of the requests that are answered by `until`, with its unit.
pub(crate) fn mean_latency(run: &EventLog, until: Time) -> Option<String> {
    mean(&latencies(run, until)).map(ms)
}

/// Returns the time of an operation's response, if that is no later than `until`.
fn response_time(op: &RequestRecord, until: Time) -> Option<Time> {
    op.response.map(|(at, _)| at).filter(|at| *at <= until)
}

/// Describes the first response that differs in time or is missing from one run.
fn compare_responses(older: ComparedRun<'_>, newer: ComparedRun<'_>, until: Time) -> String {
    // Finds the same request in the older run. Client ids follow server ids, and the server counts
    // may differ.
    let same = |op: Op| {
        let index = op.client.0.checked_sub(newer.scenario.servers());
        let client = index.map_or(op.client.0, |index| older.scenario.servers() + index);
        let older_requests = older.event_log.requests.get(usize::from(client))?;
        older_requests.get((op.number as usize).checked_sub(1)?)
    };
    let newer_requests = newer.event_log.requests.iter().flatten();
    let mut pairs = newer_requests.filter_map(|op| {
        Some((
            op.op,
            [response_time(same(op.op)?, until), response_time(op, until)],
        ))
    });
    let names = Operations::new(newer.scenario, Some(newer.event_log));
    let first_difference = pairs.find(|(_, [before, after])| before != after);
    match first_difference.map(|(op, times)| (names.name(op), times)) {
        Some((op, [Some(before), Some(after)])) if after > before => {
            t!(
                "{op} is answered {time} later",
                op,
                time = ms(after.since(before).0)
            )
        }
        Some((op, [Some(before), Some(after)])) => {
            t!(
                "{op} is answered {time} earlier",
                op,
                time = ms(before.since(after).0)
            )
        }
        Some((op, [Some(_), None])) => t!("{op} is not answered", op),
        Some((op, _)) => t!("{op} is answered", op),
        None if any_answered(newer.event_log, until) => t!("response times are unchanged").into(),
        None => t!("no responses yet").into(),
    }
}

/// Whether any request has a response by `until`.
fn any_answered(run: &EventLog, until: Time) -> bool {
    let mut requests = run.requests.iter().flatten();
    requests.any(|op| response_time(op, until).is_some())
}

/// Compares the highest rounds reached.
fn compare_rounds(word: &str, [older, newer]: [&Outcome; 2]) -> String {
    match (older.round, newer.round) {
        (0, 0) => t!("no {word} change", word),
        (before, after) if before == after => t!("the same {word}", word),
        (before, after) => t!("{word} {after} instead of {before}", word, after, before),
    }
}

/// Returns the first event of the newer run that differs from the older run, if it occurs by
/// `until`.
fn first_divergence(
    older: ComparedRun<'_>,
    newer: ComparedRun<'_>,
    until: Time,
) -> Option<(EventId, Time)> {
    let same = |one: &Event, other: &Event| {
        // An action may have different indices in the two scripts, so compare the actions
        // themselves.
        let action = |compared: ComparedRun<'_>, kind: &EventKind| match kind {
            EventKind::ActionStarted(index) | EventKind::ActionEnded(index) => {
                compared.scenario.script.get(*index as usize).cloned()
            }
            _ => None,
        };
        let actions = (action(older, &one.kind), action(newer, &other.kind));
        let kind = match actions {
            (Some(one), Some(other)) => one == other,
            _ => one.kind == other.kind,
        };
        kind && (one.at, one.node) == (other.at, other.node)
    };
    let mut pairs = newer.event_log.events.iter().enumerate();
    let (_, event) = pairs.find(|(place, event)| {
        let other = older.event_log.events.get(*place);
        other.is_none_or(|other| !same(other, event))
    })?;
    (event.at <= until).then_some((event.id, event.at))
}

#[cfg(test)]
mod tests;
