//! Explains a run without faults step by step: what each phase is for, and how many messages
//! agreement costs.
//!
//! `PHASES` follows a single request from the client to its reply. The functions `cost`, `batched`
//! and `asked_again` are alternative closing captions, and each returns `None` if it does not
//! describe the run.

use super::reading::{
    Sent, count, fields, has_losses, including, is_textbook, latency, name, request_of, sent,
    servers, step,
};
use crate::kinds::{self, PATH};
use crate::spec::{self, settings};
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};

pub(super) const PHASES: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::REQUEST.name), |moment| {
        let template = text!("The client sends request {request} to the primary, {primary}.");
        phase(moment, kinds::REQUEST.name, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::PRE_PREPARE.name), |moment| {
        let template = text!(
            "PRE-PREPARE: the primary proposes sequence number 1 for {request}. But a traitor could tell each backup something else."
        );
        phase(moment, kinds::PRE_PREPARE.name, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), |moment| {
        let template = text!(
            "PREPARE: so the backups tell everyone what they heard. Once {quorum} replicas agree, no rival request can get number 1."
        );
        phase(moment, kinds::PREPARE.name, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::COMMIT.name), |moment| {
        let template = text!(
            "COMMIT: nobody executes until {quorum} replicas have seen that agreement, so that a new primary cannot lose {request}."
        );
        phase(moment, kinds::COMMIT.name, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::REPLY.name), |moment| {
        let template = text!(
            "The replicas execute {request} and reply. The client waits for {weak:one reply|# matching replies}, so that at least one is honest."
        );
        let has_own_quorum = moment
            .world
            .scenario()
            .settings
            .flag(settings::REPLY_QUORUM.name);
        phase(moment, kinds::REPLY.name, template).filter(|_| !has_own_quorum)
    }),
];

/// Returns whether nothing fails, and each client makes at most one request.
pub(super) fn is_one_round(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.script.is_empty() && scenario.workload.number(REQUESTS.name) <= Some(1)
}

/// Returns whether the run is a single request under the paper's rules, without faults.
pub(super) fn is_one_request(world: &dyn World) -> bool {
    is_one_round(world) && world.scenario().clients() == 1 && is_textbook(world.scenario())
}

/// Returns whether the run has nothing unusual to explain: one client, no fault, default settings
/// and constant latency.
pub(super) fn is_plain(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.script.is_empty()
        && scenario.clients() == 1
        && scenario.settings == scenario.spec.defaults()
        && matches!(scenario.latency, Latency::Constant(_))
}

/// Returns a step that highlights all messages of one kind, with their senders and recipients.
/// Returns `None` unless the run has exactly one proposal.
fn phase(
    StepContext { world, at, .. }: StepContext<'_>,
    kind: &str,
    template: &str,
) -> Option<AccountStep> {
    let pre_prepares = sent(world, kinds::PRE_PREPARE.name, &|_| true);
    let &[Sent { from, label, .. }] = &pre_prepares[..] else {
        return None;
    };
    let op = request_of(world, label)?;
    let fields = fields(world)
        .node("primary", from)
        .number("weak", world.scenario().votes().weak())
        .text("request", name(world, op));
    let recipients: Vec<NodeId> = match kind {
        kinds::name::REQUEST => vec![from],
        kinds::name::REPLY => vec![op.client],
        _ => servers(world, &|_| true),
    };
    let messages = sent(world, kind, &|_| true);
    let step = step(world, at, template, &fields, &messages);
    Some(including(step, &recipients))
}

/// Returns a closing step that counts the messages of the normal case. Returns `None` after a
/// timeout, which adds messages that agreement does not need.
pub(super) fn cost(world: &dyn World) -> Option<AccountStep> {
    let mut requests = 0_u64;
    let mut last_reply_at = None;
    for request in issued_requests(world) {
        requests += 1;
        last_reply_at = last_reply_at.max(Some(request.response?.0));
    }
    // A read-only request goes to all replicas at once, and they agree on nothing.
    let is_read_only = world.scenario().settings.flag(settings::READ_ONLY.name);
    if is_read_only && issued_requests(world).any(|request| request.op.read) {
        return None;
    }
    let mut sent = world.kinds().iter().zip(&world.stats().sent);
    let is_normal = sent.all(|(kind, count)| *count == 0 || PATH.contains(&kind.name));
    let sentence = t!(
        "{n:One replica needs|# replicas need} {count} messages to agree on {requests:one request|# requests} and reply.",
        n = world.scenario().servers(),
        count = world.stats().total_sent(),
        requests
    );
    (is_normal && count(world, kinds::REQUEST.name) == requests)
        .then_some(AccountStep::new(last_reply_at?, sentence))
}

/// Returns a closing step that counts the rounds of agreement, if some requests share a proposal.
pub(super) fn batched(world: &dyn World) -> Option<AccountStep> {
    let end = cost(world)?.at;
    let requests = issued_requests(world).count() as u64;
    let backups = u64::from(world.scenario().servers()) - 1;
    // Each round sends one PRE-PREPARE to every backup. Without backups, the rounds cannot be
    // counted.
    let rounds = count(world, kinds::PRE_PREPARE.name).checked_div(backups)?;
    let sentence = t!(
        "Requests that wait share one sequence number. So {requests} requests cost only {rounds:one round|# rounds} of agreement.",
        requests,
        rounds
    );
    (rounds < requests).then_some(AccountStep::new(end, sentence))
}

/// Returns a closing step for a run in which only the client times out, although nothing is lost.
pub(super) fn asked_again(world: &dyn World) -> Option<AccountStep> {
    let timeout = spec::settings(&world.scenario().settings).client_timeout;
    let mut requests = issued_requests(world);
    let late = requests.find(|request| latency(request) >= Some(timeout))?;
    let is_needless = count(world, kinds::REQUEST.name) > issued_requests(world).count() as u64
        && count(world, kinds::VIEW_CHANGE.name) == 0
        && !has_losses(world);
    let sentence = t!(
        "No replica is faulty, but the network is slow: a reply takes {time}, so the client times out and asks again.",
        time = duration(latency(late)?)
    );
    is_needless.then_some(AccountStep::new(late.response?.0, sentence))
}
