//! The captioned steps that lead up to the final step of each account of the service's smallest
//! runs.

use super::failed_by;
use crate::spec::settings;
use crate::{SERVERS, kinds};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

/// The playback speed for watching many requests at once, in simulated milliseconds per second.
const LOAD: u32 = 400;

const REQUEST: Trigger = Trigger::Send(kinds::REQUEST.name);
const RESPONSE: Trigger = Trigger::Send(kinds::ANSWER.name);

pub(super) const ROUND_TRIP: &[WrittenStep] = &[
    WrittenStep::at(REQUEST, |StepContext { world, .. }| {
        Some(t!(
            "The client sends a request, which is on its way for {time}.",
            time = duration(world.scenario().latency.sampled_mean())
        ))
    })
    .optional(),
    WrittenStep::at(RESPONSE, |_| {
        let sentence = t!(
            "The server has done the work, and sends its response. Until that arrives, the client knows nothing."
        );
        Some(sentence.into())
    })
    .optional(),
];

pub(super) const IMAGE: &[WrittenStep] =
    &[WrittenStep::at(REQUEST, |StepContext { world, .. }| {
        let sentence = if is_by_name(world) {
            t!("The user must know the machines, and name the one that is to do the work.")
        } else {
            t!("The user hands the work to the system, and does not learn where it runs.")
        };
        Some(sentence.into())
    })
    .optional()];

pub(super) const ONE_USER: &[WrittenStep] = &[
    WrittenStep::showing(REQUEST, |StepContext { world, at, .. }| {
        let sentence = if is_by_name(world) {
            t!("One user sends all work to one server, by its name.")
        } else {
            t!("One user sends all work to the system, and names no server.")
        };
        Some(AccountStep::new(at, sentence))
    })
    .passage(LOAD),
    WrittenStep::showing(
        Trigger::Where(is_response),
        |StepContext { world, at, .. }| {
            let sentence = match (is_by_name(world), Requests::of(world).failed) {
                (true, 0) => return None,
                (true, _) => t!("Requests queue at that server, and it turns some away."),
                (false, _) => t!("The system gives each request to the next server."),
            };
            Some(AccountStep::new(at, sentence))
        },
    )
    .passage(LOAD),
];

pub(super) const OUTAGE: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |StepContext { world, at, .. }| {
        let begins = world.scenario().script.first()?.at;
        let mut answers = issued_requests(world).filter_map(|request| request.response);
        let sentence = t!("While the network works, requests get their responses.");
        (answers.any(|(end, _)| end < begins) && failed_by(world, begins) == 0)
            .then(|| AccountStep::new(at, sentence))
    })
    .passage(LOAD),
    WrittenStep::at(Trigger::Action(names::PARTITION), |_| {
        Some(t!("The network fails. Every machine still runs.").into())
    })
    .optional(),
    WrittenStep::showing(Trigger::Where(is_failure), |StepContext { at, .. }| {
        let sentence = t!("No request gets through. Each client waits for a while, and gives up.");
        Some(AccountStep::new(at, sentence))
    })
    .passage(LOAD),
];

pub(super) const TWO_SERVERS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |moment| first_outage(moment.world, 0)).passage(LOAD),
    WrittenStep::showing(Trigger::Start, |moment| first_outage(moment.world, 1)).passage(LOAD),
];

fn is_by_name(world: &dyn World) -> bool {
    let scenario = world.scenario();
    settings(&scenario.settings, &scenario.membership).by_name
}

fn is_response(event: &Event, _: &dyn World) -> bool {
    matches!(event.kind, EventKind::Claimed(Claim::Answered { .. }))
}

fn is_failure(event: &Event, _: &dyn World) -> bool {
    matches!(event.kind, EventKind::Claimed(Claim::Failed { .. }))
}

/// Returns the step that tells when the server with this index first crashes, and how long its
/// repair takes.
fn first_outage(world: &dyn World, index: usize) -> Option<AccountStep> {
    let server = NodeId(world.scenario().membership.nodes_of(SERVERS).nth(index)?);
    let first = |annotation: Annotation| {
        let mut history = world.history().iter();
        Some(
            history
                .find(|past| past.node == server && past.annotation == annotation)?
                .at,
        )
    };
    let down = first(Annotation::Down)?;
    let up = first(Annotation::Up)?;
    let sentence = t!(
        "Server {number} first crashes after {time}, and its repair takes {repair}.",
        number = server.0,
        time = duration(down.since(Time::ZERO)),
        repair = duration(up.since(down))
    );
    Some(AccountStep::new(down, sentence))
}
