//! The settings of snapshots: their definitions and their parsed values.

use crate::flaw;
use crate::topology::{self, Topology};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::knob::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::t;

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
    /// When node 0 initiates snapshot 1, if it does.
    pub(crate) snapshot_at: Option<Span>,
}

pub(crate) const PARAMETERS: &[Parameter] = &[
    Parameter::setting(
        "algorithm",
        "Algorithm",
        "Chandy-Lamport records nodes and channels with markers. The naive algorithm only asks every node for its balance.",
        ParameterType::Choice(&["chandy-lamport", "naive"]),
        DefaultValue::Name("chandy-lamport"),
    ),
    Parameter::setting(
        "topology",
        "Topology",
        "Channels between all pairs of nodes, or only from each node to the next in a ring.",
        ParameterType::Choice(&["complete", "ring"]),
        DefaultValue::Name("complete"),
    ),
    Parameter::setting(
        "balances",
        "Initial balances",
        "The money that each node starts with: one number for all, or one for each node.",
        ParameterType::Numbers {
            min: 0,
            max: MAX_MONEY,
        },
        DefaultValue::Of(|_| Value::Numbers(vec![100])),
    ),
    Parameter::setting(
        "transfers",
        "Automatic transfers",
        "How many transfers of 1 to 10 each node makes by itself, on random outgoing channels.",
        ParameterType::Number {
            min: 0,
            max: 10_000,
        },
        DefaultValue::Number(5),
    ),
    Parameter::setting(
        "gap_ms",
        "Mean gap",
        "Each automatic transfer follows a uniformly random wait of up to twice this time.",
        ParameterType::Span,
        DefaultValue::Ms(40),
    ),
    Parameter::setting(
        "snapshot_ms",
        "Automatic snapshot",
        "When node 0 initiates snapshot 1 by itself; 0 means never.",
        ParameterType::Span,
        DefaultValue::Ms(100),
    ),
    Parameter::setting(
        "channels",
        "Channels",
        "The only channels that exist, each as its sender and its recipient. A longer entry is a path of channels. Default: those of the topology.",
        ParameterType::Paths,
        DefaultValue::Nothing,
    ),
    flaw::SETTING,
];

pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let balances = args
        .numbers("balances")
        .iter()
        .cycle()
        .map(|it| it.unsigned_abs());
    Settings {
        is_naive: args.name("algorithm") == Some("naive"),
        is_ring: args.name("topology") == Some("ring"),
        topology: Topology::of(args, membership),
        balances: balances.take(membership.total().into()).collect(),
        transfers: args.number("transfers").unwrap_or(0) as u32,
        gap: args.span("gap_ms").unwrap_or_default(),
        snapshot_at: args.span("snapshot_ms").filter(|it| *it > Span::ZERO),
    }
}

pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let count = usize::from(membership.total());
    match [1, count].contains(&args.numbers("balances").len()) {
        true => topology::check(args, membership),
        false => Err(ValidationError::new(
            "balances",
            t!("must be one number, or one for each node: {count}", count),
        )),
    }
}
