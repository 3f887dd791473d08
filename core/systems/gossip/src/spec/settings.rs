//! The settings of gossip: their definitions and their parsed values.

use crate::flaw;
use crate::state::Operation;
use crate::value::Element;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};

pub(crate) const MAX_NODES: u16 = 1024;

/// How nodes spread updates: by one of three forms of anti-entropy, or by rumour mongering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Spread {
    Push,
    Pull,
    PushPull,
    Rumour,
}

/// The type of the replicated object. All but `NaiveSet` are CRDTs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DataType {
    GCounter,
    PnCounter,
    LwwRegister,
    MvRegister,
    OrSet,
    NaiveSet,
}

impl DataType {
    pub(crate) const fn is_counter(self) -> bool {
        matches!(self, Self::GCounter | Self::PnCounter)
    }

    /// Returns the names of this type's operations. The first is the default.
    pub(crate) const fn operations(self) -> &'static [&'static str] {
        match self {
            Self::GCounter => &["increment"],
            Self::PnCounter => &["increment", "decrement"],
            Self::LwwRegister | Self::MvRegister => &["assign"],
            Self::OrSet | Self::NaiveSet => &["add", "remove"],
        }
    }

    /// Returns the operation that the arguments of an `update` action describe.
    pub(crate) fn operation(self, args: &Args) -> Operation {
        let amount = args.number("amount").unwrap_or(1) as u32;
        let element = Element::of(args);
        match args.name("op").unwrap_or(self.operations()[0]) {
            "increment" => Operation::Increment(amount),
            "decrement" => Operation::Decrement(amount),
            "assign" => Operation::Assign(
                element,
                args.number("timestamp").map(|number| number as u32),
            ),
            "add" => Operation::Add(element),
            _ => Operation::Remove(element),
        }
    }
}

/// The settings of one run.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    pub(crate) nodes: u16,
    pub(crate) spread: Spread,
    /// The length of a round; `None` if only the script makes calls.
    pub(crate) period: Option<Span>,
    /// In rumour mongering, a node whose call brought no news stops with probability 1/k.
    pub(crate) k: u8,
    pub(crate) data_type: DataType,
    /// The number of nodes that make an update at 0 ms.
    pub(crate) updates: u16,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const SPREAD: Parameter = Parameter::new(
        "spread",
        ParameterType::Choice(&["push", "pull", "push-pull", "rumour"]),
    )
    .title("Spreading")
    .description(
        "In anti-entropy, every node calls a random peer in every round, to push its state, pull \
         the peer's, or both. In rumour mongering, only nodes with news call, until they lose \
         interest.",
    )
    .default_value(DefaultValue::Name("push-pull"))
    .labels(&[
        ("push", text!("Push")),
        ("pull", text!("Pull")),
        ("push-pull", text!("Push-pull")),
        ("rumour", text!("Rumour mongering")),
    ]);

    pub(crate) const PERIOD_MS: Parameter = Parameter::new("period_ms", ParameterType::Span)
        .title("Round length")
        .description(
            "The time between two calls of a node; 0 means that only the script makes calls.",
        )
        .default_value(DefaultValue::Ms(200));

    pub(crate) const K: Parameter = Parameter::new("k", ParameterType::Number { min: 1, max: 20 })
        .title("Persistence k")
        .description(
            "In rumour mongering, a node whose call brought no news stops with probability 1/k.",
        )
        .default_value(DefaultValue::Number(2))
        .needs(&[SPREAD.is(&["rumour"])]);

    pub(crate) const DATA_TYPE: Parameter = Parameter::new(
        "data_type",
        ParameterType::Choice(&[
            "g-counter",
            "pn-counter",
            "lww-register",
            "mv-register",
            "or-set",
            "naive-set",
        ]),
    )
    .title("Data type")
    .description(
        "The replicated object: a grow-only counter, a counter with decrements, a last-writer-wins \
         register, a multi-value register, an observed-remove set, or a plain set, which is not a \
         CRDT.",
    )
    .default_value(DefaultValue::Name("g-counter"))
    .labels(&[
        ("g-counter", "G-Counter"),
        ("pn-counter", "PN-Counter"),
        ("lww-register", "LWW-Register"),
        ("mv-register", "MV-Register"),
        ("or-set", "OR-Set"),
        ("naive-set", text!("Naive set")),
    ]);

    pub(crate) const UPDATES: Parameter = Parameter::new(
        "updates",
        ParameterType::Number {
            min: 0,
            max: MAX_NODES as i64,
        },
    )
    .title("Initial updates")
    .description(
        "How many nodes, from the first, make an update at 0 ms. A number above that of the nodes \
         means all.",
    )
    .default_value(DefaultValue::Number(1));

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

impl Settings {
    pub(crate) fn read(args: &Args, membership: &Membership) -> Self {
        Self {
            nodes: membership.total(),
            spread: match args.name(SPREAD.name) {
                Some("push") => Spread::Push,
                Some("pull") => Spread::Pull,
                Some("rumour") => Spread::Rumour,
                _ => Spread::PushPull,
            },
            period: args.span(PERIOD_MS.name).filter(|span| *span > Span::ZERO),
            k: args.number(K.name).unwrap_or(1) as u8,
            data_type: match args.name(DATA_TYPE.name) {
                Some("pn-counter") => DataType::PnCounter,
                Some("lww-register") => DataType::LwwRegister,
                Some("mv-register") => DataType::MvRegister,
                Some("or-set") => DataType::OrSet,
                Some("naive-set") => DataType::NaiveSet,
                _ => DataType::GCounter,
            },
            updates: args.number(UPDATES.name).unwrap_or(0) as u16,
        }
    }

    /// Returns how many rounds an update is given to reach all nodes: 20 + 4 log₂ n, rounded up.
    pub(crate) const fn rounds_to_deliver(self) -> u64 {
        // The logarithm of n⁴, rounded up to a power of two, gives 4 log₂ n in integer arithmetic.
        20 + (self.nodes as u64).pow(4).next_power_of_two().ilog2() as u64
    }
}

/// Rejects a positive round length of less than 1 ms.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    match Settings::read(args, membership).period {
        Some(period) if period < Span::from_ms(1) => Err(ValidationError::new(
            PERIOD_MS.name,
            t!("must be at least 1 ms"),
        )),
        _ => Ok(()),
    }
}
