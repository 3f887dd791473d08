//! The settings of Nakamoto consensus: their definitions and their parsed values.
//!
//! Each miner has a weight, which is its mining power. The setting `attacker_percent` overrides the
//! share of one miner, called the attacker's miner. The setting `attacker` names that miner, or
//! else the script implies it by making a miner Byzantine at 0 ms.
//!
//! Numbers in brackets refer to the rules in `docs/systems/nakamoto.md`.

use crate::flaw;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::When;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{declare, t, text};

pub(crate) const MAX_MINERS: u16 = 64;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The mining power of each miner, in any unit.
    pub(crate) weights: Vec<u64>,
    total_weight: u64,
    /// T: the mean time between two blocks of the whole network; zero if only the script mines.
    pub(crate) interval: Span,
    /// z: the number of confirmations after which a block counts as confirmed.
    pub(crate) confirmations: u32,
    /// γ: the probability, in thousandths, of switching to a new block that is only as high as the
    /// tip.
    pub(crate) switch_per_mille: u32,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const POWER: Parameter = Parameter::new(
        "power",
        ParameterType::Numbers {
            min: 0,
            max: 1_000_000,
        },
    )
    .title("Mining power")
    .description(
        "One weight for all miners, or one for each. A miner finds blocks in proportion to its \
         weight.",
    )
    .default_value(DefaultValue::Of(|_| Value::Numbers(vec![1])))
    .means(Meaning::PerNode(2))
    .means(Meaning::Weights);

    pub(crate) const ATTACKER_PERCENT: Parameter = Parameter::new(
        "attacker_percent",
        ParameterType::Number { min: 0, max: 100 },
    )
    .title("Attacker's power (%)")
    .description(
        "The share of all power that the attacker's miner has; the others divide the rest by their \
         weights. Default: what its weight gives it.",
    )
    .default_value(DefaultValue::Nothing)
    .needs(&[When(
        powers_an_attacker,
        text!(
            "This power goes to a miner that the script leaves honest: set attacker to the \
             Byzantine miner."
        ),
    )]);

    pub(crate) const ATTACKER: Parameter = Parameter::new(
        "attacker",
        ParameterType::Number {
            min: 0,
            max: MAX_MINERS as i64 - 1,
        },
    )
    .title("Attacker's miner")
    .description(
        "The miner that gets the attacker's power; the last one if there are fewer. It mines \
         honestly until it is made Byzantine. Default: the first miner that the script makes \
         Byzantine at 0 ms, or else miner 0.",
    )
    .default_value(DefaultValue::Nothing)
    .needs(&[When(
        |scenario| {
            scenario.settings.0.contains_key(ATTACKER_PERCENT.name)
                || scenario
                    .behaviour_of(attackers_miner(scenario), scenario.until)
                    .is_some()
        },
        text!("No effect: it needs attacker_percent."),
    )]);

    pub(crate) const BLOCK_MS: Parameter = Parameter::new("block_ms", ParameterType::Span)
        .title("Block interval")
        .description(
            "T: the mean time between two blocks of the whole network. With 0, miners find blocks \
             only by script.",
        )
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const CONFIRMATIONS: Parameter = Parameter::new(
        "confirmations",
        ParameterType::Number {
            min: 1,
            max: 10_000,
        },
    )
    .title("Confirmations")
    .description("z: a block is confirmed once it and the blocks above it are this many.")
    .default_value(DefaultValue::Number(3));

    pub(crate) const SWITCH_PER_MILLE: Parameter = Parameter::new(
        "switch_per_mille",
        ParameterType::Number { min: 0, max: 1000 },
    )
    .title("Switching on a tie")
    .description(
        "γ: the probability that a miner switches to a new block that is only as high as its tip.",
    )
    .default_value(DefaultValue::Number(0));

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

impl Settings {
    /// Reads the settings of a scenario, whose script may decide which miner has the attacker's
    /// power.
    pub(crate) fn of(scenario: &Scenario) -> Self {
        Self::with_attacker(
            &scenario.settings,
            &scenario.membership,
            attackers_miner(scenario),
        )
    }

    /// Reads the settings without regard to a script.
    pub(crate) fn read(args: &Args, membership: &Membership) -> Self {
        Self::with_attacker(args, membership, named_miner(args, membership))
    }

    /// Reads the settings, and scales the weights so that `attacker` has `attacker_percent` of the
    /// power, if that is set.
    fn with_attacker(args: &Args, membership: &Membership, attacker: NodeId) -> Self {
        let power = args.numbers(POWER.name);
        let weight = |node| {
            power
                .get(usize::from(node))
                .or(power.first())
                .map_or(1, |weight| *weight as u64)
        };
        let mut weights: Vec<u64> = (0..membership.total()).map(weight).collect();
        if let Some(percent) = args.number(ATTACKER_PERCENT.name).map(i64::unsigned_abs) {
            let attacker = attacker.index();
            // Scaling the others by 100 − percent, and giving the attacker percent times their sum,
            // yields the exact share in whole numbers.
            let others_weight = weights.iter().sum::<u64>() - weights[attacker];
            for weight in &mut weights {
                *weight *= 100 - percent;
            }
            weights[attacker] = others_weight * percent;
        }
        Self {
            total_weight: weights.iter().sum(),
            weights,
            interval: args.span(BLOCK_MS.name).unwrap_or_default(),
            confirmations: args.number(CONFIRMATIONS.name).unwrap_or(1) as u32,
            switch_per_mille: args.number(SWITCH_PER_MILLE.name).unwrap_or(0) as u32,
        }
    }

    /// Returns the fraction of all power that these miners have together.
    pub(crate) fn share(&self, miners: impl IntoIterator<Item = NodeId>) -> f64 {
        let weight: u64 = miners
            .into_iter()
            .map(|miner| self.weights[miner.index()])
            .sum();
        weight as f64 / self.total_weight.max(1) as f64
    }

    /// Returns the mean time between two blocks of `miner`, or `None` if it finds blocks only by
    /// script [1].
    pub(crate) fn mean_interval(&self, miner: NodeId) -> Option<Span> {
        let share = self.share([miner]);
        (share > 0.0 && self.interval > Span::ZERO)
            .then(|| Span((self.interval.0 as f64 / share) as u64))
    }
}

/// Converts a fraction to a rounded percentage.
pub(crate) fn percent(fraction: f64) -> u32 {
    (fraction * 100.0 + 0.5) as u32
}

/// Returns the miner whose power `attacker_percent` sets. A `corrupt` action after 0 ms is ignored,
/// because a fault must not change what happened before it.
pub(crate) fn attackers_miner(scenario: &Scenario) -> NodeId {
    let args = &scenario.settings;
    let membership = &scenario.membership;
    let first_actions = scenario
        .script
        .iter()
        .filter(|action| action.at == Time::ZERO);
    // The script decides only if the setting `attacker` is absent. A choice that would leave no
    // miner with power is skipped.
    let corrupted = first_actions
        .filter(|action| action.fault.name == names::CORRUPT && !args.0.contains_key("attacker"))
        .filter_map(|action| action.unbound().args.fixed_node("node"))
        .filter(|node| Settings::with_attacker(args, membership, *node).total_weight > 0);
    corrupted.min().unwrap_or(named_miner(args, membership))
}

/// Returns the scenario's settings, with `attacker` filled in as the script decides it.
pub(crate) fn with_attackers_miner(scenario: &Scenario) -> Args {
    let miner = Value::Number(attackers_miner(scenario).0.into());
    scenario
        .spec
        .with(&scenario.settings, ATTACKER.name, Some(miner))
}

/// Returns whether the miner with the attacker's power is Byzantine, or no miner is Byzantine at
/// all.
pub(crate) fn powers_an_attacker(scenario: &Scenario) -> bool {
    let mut byzantine = scenario.byzantine_by(scenario.until).peekable();
    byzantine.peek().is_none() || byzantine.any(|node| node == attackers_miner(scenario))
}

/// Returns the miner that the setting `attacker` names, or else miner 0.
fn named_miner(args: &Args, membership: &Membership) -> NodeId {
    NodeId((args.number(ATTACKER.name).unwrap_or(0) as u16).min(membership.total() - 1))
}

/// Returns the default of `attacker_percent`, which is the share that the miner's weight gives it.
pub(crate) fn derived_default(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    (name == ATTACKER_PERCENT.name).then(|| {
        let share = Settings::read(args, membership).share([named_miner(args, membership)]);
        Value::Number(percent(share).into())
    })
}

/// Rejects a wrong number of weights, a total weight of zero, and a positive block interval below 1
/// ms.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let count = usize::from(membership.total());
    if ![1, count].contains(&args.numbers(POWER.name).len()) {
        let message = t!(
            "must have one weight for all miners, or one for each: {count}",
            count
        );
        return Err(ValidationError::new(POWER.name, message));
    }
    let settings = Settings::read(args, membership);
    if settings.total_weight == 0 {
        return Err(ValidationError::new(
            POWER.name,
            t!("must give an honest miner a weight above 0"),
        ));
    }
    if settings.interval > Span::ZERO && settings.interval < Span::from_ms(1) {
        return Err(ValidationError::new(
            BLOCK_MS.name,
            t!("must be at least 1 ms"),
        ));
    }
    Ok(())
}
