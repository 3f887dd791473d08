//! Says how a run has ended, for a learner who has tried in vain to violate a property.

use super::metrics::operations;
use super::workload::Workload;
use crate::history::quoted;
use crate::node::Node;
use crate::stage::console::errors;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_sandbox::Address;
use std::collections::BTreeMap;

/// Sums up a run, and returns the summary with a time at which to show it.
///
/// If a program failed, the summary is its first error. Otherwise it says what the traitors'
/// programs have sent, and gives the last result of each correct server. The time is then chosen so
/// that the traitors' first message is in flight.
pub(super) fn summarize_run(world: &dyn World) -> Option<(Time, String)> {
    if let Some(error) = errors(world).first() {
        let server = Address::Server(error.node.0.into());
        let file = error.file.as_deref();
        let place = file
            .zip(error.line)
            .map(|(file, line)| format!(" ({file}:{line})"));
        let message = error.message.trim_end_matches('.');
        let reason = format!("{message}{}", place.unwrap_or_default());
        let sentence = t!("{server} stopped: {reason}", server, reason);
        return Some((error.at, sentence));
    }
    let mut sentences = Vec::new();
    let mut first_send_times = Vec::new();
    for (index, node) in (0..).zip(world.node_states::<Node>()?) {
        let traitor = node.server().and_then(|server| server.traitor.as_ref());
        if let Some(traitor) = traitor.filter(|traitor| traitor.program.is_some()) {
            sentences.push(traitor.outbox.describe(Address::Server(index)));
            first_send_times.extend(traitor.outbox.start());
        }
    }
    let (answered_at, sentence) = answers(world).unzip();
    sentences.extend(sentence);
    let half_way = Span(world.scenario().latency.p999().0 / 2);
    let in_flight_at = first_send_times
        .into_iter()
        .min()
        .map(|start| start + half_way);
    Some((
        in_flight_at.or(answered_at).unwrap_or(world.now()),
        sentences.join(" "),
    ))
}

/// Returns when the correct servers last answered, and a sentence with their answers.
fn answers(world: &dyn World) -> Option<(Time, String)> {
    let scenario = world.scenario();
    let mut last_answers = BTreeMap::new();
    let traitors = Vec::from_iter(scenario.byzantine_by(world.now()));
    for operation in operations(world.node_states::<Node>()?) {
        if let Some(result) = operation.result(Workload::of(scenario))
            && !traitors.contains(&operation.server)
        {
            let answer = format!("{}: {}", operation.server_address(), quoted(result));
            last_answers.insert(operation.server, (operation.ended, answer));
        }
    }
    let at = last_answers.values().map(|answer| answer.0).max()?;
    let answers = Vec::from_iter(last_answers.into_values().map(|answer| answer.1)).join(", ");
    Some((
        at,
        t!(
            "By {at}, the correct servers had answered {answers}",
            at,
            answers
        ),
    ))
}
