//! The settings of broadcast: their definitions and their parsed values.

use crate::flaw;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::{declare, text};

/// The broadcast algorithms, ordered from the weakest delivery order to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Algorithm {
    BestEffort,
    Reliable,
    Uniform,
    Fifo,
    Causal,
    Sequencer,
    Lamport,
}

const ALGORITHMS: &[&str] = &[
    "best-effort",
    "reliable",
    "uniform",
    "fifo",
    "causal",
    "sequencer",
    "lamport",
];

/// The settings of one run.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    pub(crate) algorithm: Algorithm,
    /// Whether nodes relay eagerly (rule 2 in `docs/systems/broadcast.md`).
    pub(crate) relays: bool,
    pub(crate) messages: u32,
    pub(crate) gap: Span,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const ALGORITHM: Parameter =
        Parameter::new("algorithm", ParameterType::Choice(ALGORITHMS))
            .title("Algorithm")
            .description(
                "What delivery guarantees: nothing, reliability, uniform reliability, FIFO order, \
                 causal order, or total order by a sequencer or by Lamport timestamps.",
            )
            .default_value(DefaultValue::Name("causal"))
            .labels(&[
                ("best-effort", text!("Best-effort broadcast")),
                ("reliable", text!("Reliable broadcast")),
                ("uniform", text!("Uniform reliable broadcast")),
                ("fifo", text!("FIFO broadcast")),
                ("causal", text!("Causal broadcast")),
                ("sequencer", text!("Total order: sequencer")),
                ("lamport", text!("Total order: Lamport timestamps")),
            ]);

    pub(crate) const RELAY: Parameter = Parameter::new("relay", ParameterType::Flag)
        .title("Eager relay")
        .description(
            "FIFO and causal broadcast pass each message on at its first receipt, as reliable \
             broadcast always does.",
        )
        .default_value(DefaultValue::Flag(false))
        .needs(&[ALGORITHM.is(&["fifo", "causal"])]);

    pub(crate) const MESSAGES: Parameter =
        Parameter::new("messages", ParameterType::Number { min: 0, max: 1000 })
            .title("Automatic broadcasts")
            .description(
                "How many messages each node broadcasts by itself, besides those of the script.",
            )
            .default_value(DefaultValue::Number(2));

    pub(crate) const GAP_MS: Parameter = Parameter::new("gap_ms", ParameterType::Span)
        .title("Mean gap")
        .description(
            "Each automatic broadcast follows a uniformly random wait of up to twice this time.",
        )
        .default_value(DefaultValue::Ms(60))
        .needs(&[MESSAGES.is_on()]);

    pub(crate) const ALSO_CHECK: Parameter = Parameter::new(
        "also_check",
        ParameterType::Choice(&[
            "none",
            "integrity",
            "validity",
            "agreement",
            "uniform-agreement",
            "fifo-order",
            "causal-order",
            "total-order",
        ]),
    )
    .title("Also check")
    .description(
        "A property to check although the algorithm does not provide it, to see it violated.",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("Nothing")),
        ("integrity", text!("Integrity")),
        ("validity", text!("Validity")),
        ("agreement", text!("Agreement")),
        ("uniform-agreement", text!("Uniform agreement")),
        ("fifo-order", text!("FIFO order")),
        ("causal-order", text!("Causal order")),
        ("total-order", text!("Total order")),
    ]);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

/// Parses the settings of a run.
pub(crate) fn read(args: &Args) -> Settings {
    let algorithm = match args.name(ALGORITHM.name) {
        Some("best-effort") => Algorithm::BestEffort,
        Some("reliable") => Algorithm::Reliable,
        Some("uniform") => Algorithm::Uniform,
        Some("fifo") => Algorithm::Fifo,
        Some("sequencer") => Algorithm::Sequencer,
        Some("lamport") => Algorithm::Lamport,
        _ => Algorithm::Causal,
    };
    Settings {
        algorithm,
        relays: match algorithm {
            Algorithm::Reliable | Algorithm::Uniform => true,
            Algorithm::Fifo | Algorithm::Causal => args.flag(RELAY.name),
            _ => false,
        },
        messages: args.number(MESSAGES.name).unwrap_or(0) as u32,
        gap: args.span(GAP_MS.name).unwrap_or_default(),
    }
}
