//! What the page's first screen shows of this system, and the experiments that it offers.

mod accounts;

use crate::spec::settings::{ACKS, DAWN_MS, Settings};
use crate::{kinds, presets};
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

pub(super) const OPENING: Opening = Opening {
    preset: Some(presets::ARMIES_ALL_ARRIVE.name),
    speed: Some(50.0),
    thumbnail_ms: 60,
    settings: &[ACKS.name, DAWN_MS.name, "latency"],
    ..Opening::DEFAULT
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Lose the last messenger"), |scenario| match scenario
        .settings
        .number(ACKS.name)
    {
        Some(0) => losing(scenario, &kinds::ORDER),
        _ => losing(scenario, &kinds::LAST_ACK),
    })
    .when(|world| unsent(world) > 0)
    .promises("(lost(kind = last-ack) or messages == 1 and lost) and attackers == 1"),
    Experiment::inject(text!("Lose an earlier one"), |scenario| {
        losing(scenario, &kinds::ACK).filter(|_| scenario.settings.number(ACKS.name) > Some(1))
    })
    .when(|world| unsent(world) > 1)
    .promises("lost(kind = ack) and attackers == 0"),
    Experiment::rerun(text!("Add an acknowledgement"), |scenario| {
        let acks = scenario.settings.number(ACKS.name)? + 1;
        // A longer exchange still reaches its end only if the script loses nothing but the last
        // acknowledgement.
        let mut lost = scenario
            .script
            .iter()
            .map(|action| action.args.names("kinds"));
        let reaches_end = lost.all(|lost| lost == [kinds::LAST_ACK.name]);
        reaches_end.then(|| json!({ "settings": { ACKS.name: acks } }))
    })
    .promises("messages > before.messages"),
];

/// Returns a script action that drops all messages of this kind. Returns `None` if the script
/// already has a fault, since the exchange might then never reach such a message.
fn losing(scenario: &Scenario, kind: &Kind) -> Option<Value> {
    (scenario.script.is_empty()).then(|| json!({ "do": "cut", "kinds": [kind.name] }))
}

/// Returns how many messages of the planned exchange have not been sent yet.
fn unsent(world: &dyn World) -> u64 {
    let planned = Settings::of(&world.scenario().settings).messages;
    u64::from(planned).saturating_sub(world.stats().total_sent())
}
