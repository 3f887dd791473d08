//! The written account of two writes whose timestamps come from clocks that disagree.
//!
//! The first writer's clock is ahead. If the skew is large enough, the later write gets the lower
//! timestamp, and the replicas discard it.

use crate::rules;
use crate::spec::{properties, settings};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::applies_rule;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};

pub(super) const LAST_WRITE_WINS: WrittenAccount =
    WrittenAccount::new(&["skewed-timestamps"], &[ending])
        .given(|world| skew(world).is_some())
        .after(STEPS)
        .concluding();

const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Rule(rules::WRITE.name), first_write),
    WrittenStep::showing(Trigger::Rule(rules::WRITE.name), second_write),
];

/// Returns the action that sets a clock ahead, and by how much, if the script has nothing else but
/// requests.
fn skew(world: &dyn World) -> Option<(&FaultInjection, Span)> {
    let scenario = world.scenario();
    let mut actions = (scenario.script.iter()).filter(|action| action.fault.name != names::REQUEST);
    let action = actions
        .next()
        .filter(|action| action.fault.name == names::SET_CLOCK)?;
    let ahead = u64::try_from(action.args.number("offset_ms")?).ok()?;
    let is_plain = actions.next().is_none()
        && ahead > 0
        && scenario.settings.name(settings::STAMP.name) == Some("clock")
        && scenario.settings.name(settings::MODE.name) == Some("quorum");
    is_plain.then(|| (action, Span::from_ms(ahead)))
}

/// Returns the three requests of the account: a write by the client with the fast clock, a write by
/// another client, and a read.
fn requests(world: &dyn World) -> Option<[&RequestRecord; 3]> {
    let issued = Vec::from_iter(issued_requests(world));
    let read = *issued.iter().find(|request| request.op.read)?;
    let writes = issued.iter().copied().filter(|request| !request.op.read);
    let first = writes.clone().min_by_key(|write| write.at)?;
    let second = writes.max_by_key(|write| write.at)?;
    let (action, _) = skew(world)?;
    let is_in_turn = issued.len() == 3
        && action.at <= first.at
        && first.response?.0 <= second.at
        && second.response?.0 <= read.at
        && action.args.node("node") == Some(first.op.client)
        && first.op.client != second.op.client
        && [first.op.key, second.op.key] == [read.op.key; 2];
    is_in_turn.then_some([first, second, read])
}

fn first_write(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let template =
        text!("The clock of {who} is {ahead} ahead. It writes a value, with the timestamp {time}.");
    write(world, requests(world)?[0], skew(world)?.1, template)
}

fn second_write(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let template = text!(
        "Later, {who} writes another value. Its clock is right, and gives the timestamp {time}."
    );
    write(world, requests(world)?[1], Span::ZERO, template)
}

/// Builds the step for one write, whose client's clock is `ahead` of the true time.
fn write(
    world: &dyn World,
    write: &RequestRecord,
    ahead: Span,
    template: &str,
) -> Option<AccountStep> {
    let fields = Fields::new(&world.scenario().membership)
        .node("who", write.op.client)
        .text("ahead", duration(ahead))
        .text("time", duration(Span((write.at + ahead).0)));
    let step = AccountStep::naming(write.at, say(template, &fields));
    let step = step.with_messages(world, &|transit| {
        (transit.from, transit.sent) == (write.op.client, write.at)
    });
    Some(step).filter(|step| !step.messages.is_empty())
}

/// Builds the conclusion, which says which of the two writes the read returns, and why.
fn ending(world: &dyn World) -> Option<AccountStep> {
    let [first, second, read] = requests(world)?;
    let (at, result) = read.response?;
    let mut statuses = world.properties().iter();
    let fresh =
        statuses.find(|status| status.promise.name == properties::FRESH.name && status.checked)?;
    let mut events = world.event_log().events.iter();
    let is_discarded = events.any(|event| applies_rule(event, rules::OLDER.name));
    let is_reversed = second.at < first.at + skew(world)?.1;
    let template = match (is_reversed, is_discarded, fresh.holds()) {
        (true, true, false) => text!(
            "The later write has the lower timestamp, so the replicas discard it. A read returns the older value, {value}."
        ),
        (false, false, true) => text!(
            "The skew is too small to reverse the timestamps, so the later write wins. A read returns {value}."
        ),
        _ => return None,
    };
    let value = Operations::of(world).result(read.op, result)?;
    let fields = Fields::new(&world.scenario().membership).text("value", value);
    Some(AccountStep::new(at, say(template, &fields).text))
}
