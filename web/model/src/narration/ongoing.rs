//! Writes captions for the time between narrated events, about the messages in flight or the next
//! timeout.

use quorumscope_engine::declarations::overview::Occurs;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{EventKind, event_index};
use quorumscope_explain::narrator::ms;
use quorumscope_session::present::Present;

/// Returns a caption about the normal-case message type that has the most messages in flight.
pub(crate) fn in_flight(present: &Present) -> Option<String> {
    let kinds = present.kinds.iter().zip(&present.in_flight_by_kind);
    let normal_path =
        kinds.filter(|(kind, count)| **count > 0 && present.spec.normal_path.contains(&kind.name));
    let (kind, _) = normal_path.max_by_key(|(_, count)| **count)?;
    Some(t!(
        "{One} is in flight: it {story}.",
        one = kind.one,
        story = kind.description
    ))
}

/// Returns a caption about the timeout that causes the next message, if a timeout does.
pub(crate) fn next_timeout(log: &EventLog, present: &Present) -> Option<String> {
    /// The number of future events that are searched for the next message.
    const DEPTH: usize = 200;
    let spec = present.spec;
    let future = &log.events[event_index(&log.events, present.events)..];
    let (sent, kind) = future
        .iter()
        .take(DEPTH)
        .find_map(|event| match event.kind {
            EventKind::Sent { kind, .. } => Some((event, present.kinds[usize::from(kind)].name)),
            _ => None,
        })?;
    let causes = std::iter::successors(Some(sent), |event| log.event(event.cause));
    let timer = causes
        .take_while(|cause| cause.at == sent.at)
        .find_map(|event| match event.kind {
            EventKind::TimerFired { timer } if spec.timeouts.contains(&timer) => {
                Some(spec.word(timer))
            }
            _ => None,
        })?;
    let mut phases = registry::system(spec.name).phases().iter();
    let changes_leader =
        phases.any(|phase| phase.occurs == Occurs::LeaderChange && phase.kinds.contains(&kind));
    let node = present.membership.name(sent.node);
    let at = ms(sent.at);
    let text = match leader_change(spec).filter(|_| changes_leader) {
        Some(change) => t!(
            "{Node} is waiting: at {at} it times out and starts {change}.",
            node,
            at,
            change
        ),
        None => t!(
            "{Node} is waiting: its {timer} timer expires at {at}.",
            node,
            timer,
            at
        ),
    };
    Some(present.names().sentence(&text))
}

/// Names the mechanism by which a system replaces its leader.
pub(crate) fn leader_change(spec: &Spec) -> Option<&'static str> {
    match spec.words.round? {
        "view" => Some(t!("a view change")),
        "term" => Some(t!("an election")),
        _ => None,
    }
}
