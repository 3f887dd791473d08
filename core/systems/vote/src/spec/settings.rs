//! The settings of the FLP vote: their definitions and their parsed values.

use quorumscope_engine::model::knob::{Args, DefaultValue, Knob, KnobType, ValidationError, Value};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::NodeId;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How many voters may be down [18].
    pub f: u32,
    /// Whether a coin decides where no proposal comes.
    pub coin: bool,
    /// Who is for 1 as it begins; all but the first if it is not said.
    starts: Option<Vec<NodeId>>,
}

impl Settings {
    /// What a voter is for as it begins.
    pub(crate) fn starts_with(&self, node: NodeId) -> bool {
        match &self.starts {
            None => node.0 > 0,
            Some(ones) => ones.contains(&node),
        }
    }
}

/// What may be set, in the order of forms.
pub(super) const KNOBS: &[Knob] = &[
    Knob::setting(
        "coin",
        "Coin toss",
        "Ben-Or's algorithm: a process that receives no proposed value picks its next value at \
            random. Off: it picks 0, a deterministic variant that is not in his paper.",
        KnobType::Flag,
        DefaultValue::Flag(false),
    ),
    Knob::optional(
        "starts",
        KnobType::Nodes,
        "The processes that start with 1; all others start with 0. Default: all but the first.",
    )
    .titled("Initial values"),
    super::super::flaw::SETTING,
];

/// The settings of a scenario, whose defaults are filled in.
pub(crate) fn read(args: &Args, cast: &Membership) -> Settings {
    let starts = args.nodes("starts");
    Settings {
        f: u32::from(cast.total().saturating_sub(1) / 2),
        coin: args.flag("coin"),
        starts: (!starts.is_empty()).then(|| starts.to_vec()),
    }
}

/// The processes that start with 1, where the scenario names none.
pub(super) fn meant(name: &str, _: &Args, cast: &Membership) -> Option<Value> {
    (name == "starts").then(|| Value::Nodes((1..cast.total()).map(NodeId).collect()))
}

/// All goes with all.
pub(super) const fn check(_: &Args, _: &Membership) -> Result<(), ValidationError> {
    Ok(())
}
