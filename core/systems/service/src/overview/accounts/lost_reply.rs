//! The account of one remote procedure call whose reply is lost. Its captions follow the call, and
//! end by naming the semantics that the retry produced.

use crate::spec::settings;
use crate::{kinds, rules};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::declarations::account::{
    AccountStep, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::applies_rule;
use quorumscope_engine::fault::names;
use quorumscope_engine::t;
use quorumscope_engine::world::{World, issued_requests};

pub(super) const ONE_CALL: WrittenAccount = WrittenAccount::new(&["rpc-lost-reply"], &[ending])
    .given(adds_over_a_failing_link)
    .after(&[
        WrittenStep::at(Trigger::Send(kinds::REQUEST.name), |_| {
            Some(t!("The client asks the server to add an amount to a balance.").into())
        }),
        WrittenStep::at(Trigger::Send(kinds::ANSWER.name), |_| {
            Some(t!("The server executes the call, and replies.").into())
        }),
        WrittenStep::at(Trigger::Loss(kinds::ANSWER.name), |_| {
            Some(
                t!("The reply is lost. To the client, this looks the same as a lost request.")
                    .into(),
            )
        }),
        WrittenStep::at(Trigger::Send(kinds::REQUEST.name), |_| {
            Some(t!("Timeout. The client sends the same request again.").into())
        })
        .optional(),
    ])
    .concluding();

/// Returns whether the run has one client that calls `add` on one server, and a cut link as its
/// only fault.
fn adds_over_a_failing_link(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.settings.name(settings::PROCEDURE.name) == Some("add")
        && scenario.total_nodes() == 2
        && matches!(&scenario.script[..], [action] if action.fault.name == names::CUT)
}

/// Returns the final step, chosen by the numbers of retries, executions and repeated replies.
/// Returns `None` unless one lost reply explains the run.
fn ending(world: &dyn World) -> Option<AccountStep> {
    let [call] = Vec::from_iter(issued_requests(world))[..] else {
        return None;
    };
    let events = &world.event_log().events;
    let arrows = events.iter().filter_map(MessageArrow::of);
    let [lost] = Vec::from_iter(arrows.filter(|arrow| arrow.lost.is_some()))[..] else {
        return None;
    };
    let uses = |rule| events.iter().filter(move |event| applies_rule(event, rule));
    let counts =
        [rules::AGAIN, rules::WORKED, rules::RESEND_REPLY].map(|rule| uses(rule.name).count());
    let sentence = match (counts, call.response.is_some()) {
        ([0, 1, 0], false) => t!(
            "The call was executed, but its reply is lost. The client gives up, and cannot tell whether it ran."
        ),
        ([1, 2, 0], true) => t!(
            "The server executes the repeated request too, so one call adds its amount twice: at-least-once semantics."
        ),
        ([1, 1, 1], true) => t!(
            "The server finds the request in its duplicate table, and only repeats its reply: at-most-once semantics."
        ),
        _ => return None,
    };
    // A timeout that comes before the loss has another cause.
    let is_cause = lost.transit.to == call.op.client
        && !call.op.read
        && lost.ended <= call.end()?
        && uses(rules::AGAIN.name).all(|retry| retry.at >= lost.ended);
    is_cause.then_some(AccountStep::new(call.end()?, sentence))
}
