//! The account of a single lookup: captioned steps that follow the lookup from finger to finger,
//! and conclude why O(log n) hops suffice.

use crate::message::{key_in, node_in};
use crate::rules;
use crate::spec::lookups::Lookups;
use crate::spec::settings::Settings;
use crate::spec::stages::index::ANSWERED;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["chord-lookup"], &[found_by_halving])
        .given(has_only_one_lookup)
        .after(HOPS)
        .concluding()];

const HOPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Rule(rules::CLOSEST_FINGER.name), |moment| {
        hop(
            moment,
            text!(
                "{Node} seeks key {key}, but knows only a few nodes: its fingers. It asks {value}, the last one before the key."
            ),
        )
    }),
    WrittenStep::showing(Trigger::Rule(rules::CLOSEST_FINGER.name), |moment| {
        hop(
            moment,
            text!(
                "{Node} is nearer to the key, and so has a finger that is nearer still: {value}."
            ),
        )
    })
    .optional(),
    WrittenStep::showing(Trigger::Rule(rules::SUCCESSOR_OWNS.name), |moment| {
        hop(
            moment,
            text!(
                "Key {key} lies between {node} and its successor, so that successor, {value}, is the owner."
            ),
        )
    }),
];

fn has_only_one_lookup(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let actions = scenario.script.iter().map(|action| action.fault.name);
    actions.eq(["lookup"]) && Settings::of(scenario).lookups == 0
}

/// Builds the step about one routing decision. The template may use `{node}`, `{key}`, and
/// `{value}` for the next node.
fn hop(
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
    template: &str,
) -> Option<AccountStep> {
    let EventKind::RuleApplied(_, label) = event.kind else {
        return None;
    };
    let fields = Fields::new(&world.scenario().membership)
        .node("node", event.node)
        .number("key", key_in(label))
        .text("value", node_in(label.digest)?);
    Some(AccountStep::new(at, say(template, &fields).text))
}

/// Returns the closing step, if the lookup found the right owner and each hop but the last at least
/// halved the distance to the key.
fn found_by_halving(world: &dyn World) -> Option<AccountStep> {
    let trail = world.checker::<Lookups>()?.latest.as_ref()?;
    let owner = trail.owner.filter(|_| !trail.is_wrong)?;
    let (_, path_before_owner) = trail.path.split_last()?;
    let settings = Settings::of(world.scenario());
    let key = u32::from(trail.request.key);
    // Distances are measured clockwise, from an identifier to the key.
    let distance = |id| (key + settings.size() - u32::from(id)) % settings.size();
    let mut hops = path_before_owner.windows(2);
    if !hops.all(|hop| 2 * distance(hop[1].id) <= distance(hop[0].id)) {
        return None;
    }
    let mut events = world.event_log().events.iter();
    let answer = events.rfind(|event| match event.kind {
        EventKind::Claimed(ref claim) => claimed(claim).is_some_and(|(stage, _)| stage == ANSWERED),
        _ => false,
    })?;
    let fields = Fields::new(&world.scenario().membership)
        .node("node", answer.node)
        .node("to", owner.node)
        .number("hops", path_before_owner.len() as u64);
    let template = text!(
        "{Node} finds the owner, {to}, in {hops:# hop|# hops}. Each finger at least halved the distance to the key, so O(log n) hops suffice among n nodes."
    );
    Some(AccountStep::new(answer.at, say(template, &fields).text))
}
