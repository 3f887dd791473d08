//! The settings of broadcast: their definitions and their parsed values.

use crate::flaw;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};

/// From the weakest delivery order to the strongest.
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
    /// Whether nodes relay eagerly [2].
    pub(crate) relays: bool,
    pub(crate) messages: u32,
    pub(crate) gap: Span,
}

pub(crate) const PARAMETERS: &[Parameter] = &[
    Parameter::new("algorithm", ParameterType::Choice(ALGORITHMS))
        .title("Algorithm")
        .description(
            "What delivery guarantees: nothing, reliability, uniform reliability, FIFO order, \
             causal order, or total order by a sequencer or by Lamport timestamps.",
        )
        .default_value(DefaultValue::Name("causal")),
    Parameter::new("relay", ParameterType::Flag)
        .title("Eager relay")
        .description(
            "FIFO and causal broadcast pass each message on at its first receipt, as reliable \
             broadcast always does.",
        )
        .default_value(DefaultValue::Flag(false)),
    Parameter::new("messages", ParameterType::Number { min: 0, max: 1000 })
        .title("Automatic broadcasts")
        .description(
            "How many messages each node broadcasts by itself, besides those of the script.",
        )
        .default_value(DefaultValue::Number(2)),
    Parameter::new("gap_ms", ParameterType::Span)
        .title("Mean gap")
        .description(
            "Each automatic broadcast follows a uniformly random wait of up to twice this time.",
        )
        .default_value(DefaultValue::Ms(60)),
    Parameter::new(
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
    .default_value(DefaultValue::Name("none")),
    flaw::SETTING,
];

pub(crate) fn read(args: &Args) -> Settings {
    let algorithm = match args.name("algorithm") {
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
            Algorithm::Fifo | Algorithm::Causal => args.flag("relay"),
            _ => false,
        },
        messages: args.number("messages").unwrap_or(0) as u32,
        gap: args.span("gap_ms").unwrap_or_default(),
    }
}
