//! What the page's first screen shows of this system, and the experiments that it offers.

mod accounts;

use crate::spec::settings::{self, Settings, attackers_miner};
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::declarations::experiment::{Experiment, has_time_left, is_violated};
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use serde_json::{Value, json};

pub(super) const OPENING: Opening = Opening {
    preset: Some("nakamoto-attacker"),
    speed: Some(800.0),
    thumbnail_ms: 6100,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "miners",
        settings::ATTACKER_PERCENT.name,
        "latency",
        settings::CONFIRMATIONS.name,
        settings::BLOCK_MS.name,
    ],
};

/// Returns the initial view for a run in which only the script finds blocks. Mining power decides
/// nothing there, so the view offers only the number of miners.
pub(super) fn scenario_opening(scenario: &Scenario) -> Option<Opening> {
    (scenario.settings.span(settings::BLOCK_MS.name) == Some(Span::ZERO)).then_some(Opening {
        settings: &["miners"],
        ..OPENING
    })
}

pub(super) const ATTACKS: Attacks = Attacks {
    leading: STRATEGIES,
    follower_lie: None,
    occasions: &[Occasion {
        behaviours: STRATEGIES,
        traitors: Traitors::LedBy(|scenario| attackers_miner(scenario).0),
        ..Occasion::NONE
    }],
    needs: &[("double-spend", OWN_BLOCK), ("selfish", OWN_BLOCK)],
};

const STRATEGIES: &[&str] = &["double-spend", "selfish"];
const OWN_BLOCK: &str = text!("It must find a block before it can withhold one.");

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::rerun(text!("Double-spend with 45 %"), |scenario| {
        let mut fields = attack(scenario, "double-spend", 45);
        // A single attempt can last a hundred blocks, so extend the run, and let the merchant wait
        // for at most two confirmations.
        let long_enough = fields["settings"]["block_ms"].as_f64()? * 120.0;
        fields["until_ms"] = scenario.until.ms().max(long_enough).into();
        fields["settings"]["confirmations"] = scenario.settings.number(settings::CONFIRMATIONS.name)?.min(2).into();
        Some(fields)
    })
    .when(|world| is_violated(world, "finality"))
    .promises("double_spends > 0 and violated(finality)"),
    Experiment::rerun(text!("Mine selfishly with 40 %"), |scenario| {
        let mut fields = attack(scenario, "selfish", 40);
        // The gain is small compared with chance, so undo any rise of the time limit that an
        // earlier fault has caused.
        fields["until_ms"] = scenario.until.ms().min(60_000.0).into();
        Some(fields)
    })
    .promises(
        "rule(name = publish-branch) \
            and attacker_share > count(reached(name = found, node = 0)) / blocks",
    ),
    Experiment::inject(text!("Partition the network"), |scenario| {
        let half = scenario.servers().div_ceil(2);
        let all = scenario.servers();
        let groups = [0..half, half..all].map(Value::from_iter);
        Some(json!({ "do": "partition", "groups": groups }))
    })
    .when(has_time_left)
    .promises(
        "lost(reason = partition) and height < before.height \
            and stale_rate > before.stale_rate",
    ),
    Experiment::rerun(text!("Mine five times as fast"), |scenario| {
        Some(json!({ "settings": { "block_ms": scenario.settings.span(settings::BLOCK_MS.name)?.ms() / 5.0 } }))
    })
    .promises("blocks > 3 * before.blocks and stale_rate > before.stale_rate"),
];

/// Returns the scenario fields of a run with random mining, whose only fault is an attacker with
/// this behaviour and `percent` of the power.
fn attack(scenario: &Scenario, behaviour: &str, percent: u32) -> Value {
    let node = attackers_miner(scenario).0;
    let interval = scenario
        .settings
        .span(settings::BLOCK_MS.name)
        .filter(|span| span.0 > 0);
    let block_ms = interval.unwrap_or(Span::from_ms(1000)).ms();
    json!({ "settings": { "attacker_percent": percent, "block_ms": block_ms },
        "script": [{ "do": "corrupt", "node": node, "behaviour": behaviour }] })
}

/// Checks the assumption that Byzantine miners have less than half of the power, and words the
/// result.
pub(crate) fn honest_majority(scenario: &Scenario) -> Bound {
    let attackers = || scenario.byzantine_by(scenario.until);
    let share = Settings::of(scenario).share(attackers());
    let holds = share < 0.5;
    let node = attackers_miner(scenario);
    let description = if holds && attackers().all(|attacker| attacker != node) {
        let node = scenario.membership.name(node);
        t!("That power belongs to {node}, which is honest.", node)
    } else if holds {
        t!("Honest miners have the majority.").into()
    } else {
        t!("With half the power, no block is safe.").into()
    };
    Bound {
        setting: settings::ATTACKER_PERCENT.name,
        threshold: Some(49),
        holds,
        description,
    }
}
