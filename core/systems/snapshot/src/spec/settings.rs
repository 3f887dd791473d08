//! The settings of snapshots: their definitions and their parsed values.

use crate::flaw;
use crate::topology::{self, Topology};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};

pub(crate) const MAX_MONEY: i64 = 1_000_000_000;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) is_naive: bool,
    pub(crate) is_ring: bool,
    pub(crate) topology: Topology,
    /// The initial balance of each node.
    pub(crate) balances: Vec<u64>,
    pub(crate) transfers: u32,
    pub(crate) gap: Span,
    /// The time at which node 0 initiates snapshot 1, or `None` if there is no automatic snapshot.
    pub(crate) snapshot_at: Option<Span>,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const ALGORITHM: Parameter = Parameter::new(
        "algorithm",
        ParameterType::Choice(&["chandy-lamport", "naive"]),
    )
    .title("Algorithm")
    .description(
        "Chandy-Lamport records nodes and channels with markers. The naive algorithm only asks \
         every node for its balance.",
    )
    .default_value(DefaultValue::Name("chandy-lamport"))
    .labels(&[
        ("chandy-lamport", "Chandy-Lamport"),
        ("naive", text!("Naive snapshot")),
    ]);

    pub(crate) const TOPOLOGY: Parameter =
        Parameter::new("topology", ParameterType::Choice(&["complete", "ring"]))
            .title("Topology")
            .description(
                "Channels between all pairs of nodes, or only from each node to the next in a \
                 ring.",
            )
            .default_value(DefaultValue::Name("complete"))
            .labels(&[
                ("complete", text!("Complete graph")),
                ("ring", text!("Ring")),
            ]);

    pub(crate) const BALANCES: Parameter = Parameter::new(
        "balances",
        ParameterType::Numbers {
            min: 0,
            max: MAX_MONEY,
        },
    )
    .title("Initial balances")
    .description("The money that each node starts with: one number for all, or one for each node.")
    .default_value(DefaultValue::Of(|_| Value::Numbers(vec![100])))
    .means(Meaning::PerNode(2));

    pub(crate) const TRANSFERS: Parameter = Parameter::new(
        "transfers",
        ParameterType::Number {
            min: 0,
            max: 10_000,
        },
    )
    .title("Automatic transfers")
    .description(
        "How many transfers of 1 to 10 each node makes by itself, on random outgoing channels.",
    )
    .default_value(DefaultValue::Number(5));

    pub(crate) const GAP_MS: Parameter = Parameter::new("gap_ms", ParameterType::Span)
        .title("Mean gap")
        .description(
            "Each automatic transfer follows a uniformly random wait of up to twice this time.",
        )
        .default_value(DefaultValue::Ms(40))
        .needs(&[TRANSFERS.is_on()]);

    pub(crate) const SNAPSHOT_MS: Parameter = Parameter::new("snapshot_ms", ParameterType::Span)
        .title("Automatic snapshot")
        .description("When node 0 initiates snapshot 1 by itself; 0 means never.")
        .default_value(DefaultValue::Ms(100));

    pub(crate) const CHANNELS: Parameter = Parameter::new("channels", ParameterType::Paths)
        .title("Channels")
        .description(
            "The only channels that exist, each as its sender and its recipient. A longer entry is \
             a path of channels. Default: those of the topology.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    // Cycling lets a single number serve for all nodes.
    let balances = args
        .numbers(BALANCES.name)
        .iter()
        .cycle()
        .map(|balance| balance.unsigned_abs());
    Settings {
        is_naive: args.name(ALGORITHM.name) == Some("naive"),
        is_ring: args.name(TOPOLOGY.name) == Some("ring"),
        topology: Topology::of(args, membership),
        balances: balances.take(membership.total().into()).collect(),
        transfers: args.number(TRANSFERS.name).unwrap_or(0) as u32,
        gap: args.span(GAP_MS.name).unwrap_or_default(),
        snapshot_at: args
            .span(SNAPSHOT_MS.name)
            .filter(|span| *span > Span::ZERO),
    }
}

/// Rejects a wrong number of initial balances, and an invalid list of channels.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let count = usize::from(membership.total());
    if [1, count].contains(&args.numbers(BALANCES.name).len()) {
        topology::check(args, membership)
    } else {
        Err(ValidationError::new(
            BALANCES.name,
            t!("must be one number, or one for each node: {count}", count),
        ))
    }
}
