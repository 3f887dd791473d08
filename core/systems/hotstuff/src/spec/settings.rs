//! The settings of HotStuff: their definitions and their parsed values.

use crate::flaw;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::AtLeast;
use quorumscope_engine::declarations::needs::LIMITED_BANDWIDTH;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::sizes;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{audit, declare, text};

/// The settings of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Settings {
    /// Whether the run uses chained HotStuff (Algorithm 4) rather than basic HotStuff (Algorithm
    /// 2).
    pub is_chained: bool,
    /// How many QCs commit a block: 3 or 2.
    pub phases: u8,
    /// For how many views in a row a replica leads (k).
    pub views_per_leader: u32,
    /// The initial view timeout (T): how long a replica with a pending request stays in a view.
    pub view_timeout: Span,
    /// How long a client waits for a result before it sends its request again.
    pub client_timeout: Span,
    /// The most requests in a block.
    pub batch: u32,
}

impl Settings {
    /// Returns the leader of a view among `n` replicas.
    #[inline]
    pub(crate) const fn leader(&self, view: u32, n: u32) -> NodeId {
        NodeId((view.saturating_sub(1) / self.views_per_leader % n) as u16)
    }

    /// Returns the first view of the leader that follows this view's leader.
    pub(crate) const fn next_turn(&self, view: u32) -> u32 {
        view + self.views_per_leader - (view - 1) % self.views_per_leader
    }

    /// Returns how many views in a row must succeed for a block to be committed.
    pub(crate) const fn views_to_commit(&self) -> u32 {
        if self.is_chained {
            self.phases as u32 + 1
        } else {
            1
        }
    }
}

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const VARIANT: Parameter =
        Parameter::new("variant", ParameterType::Choice(&["chained", "basic"]))
            .title("Variant")
            .description(
                "In basic HotStuff, a block passes all its phases in one view. In chained \
                 HotStuff, each view has one round of votes, which serves several blocks.",
            )
            .default_value(DefaultValue::Name("chained"))
            .labels(&[
                ("chained", text!("Chained HotStuff")),
                ("basic", text!("Basic HotStuff")),
            ]);

    pub(crate) const PHASES: Parameter =
        Parameter::new("phases", ParameterType::Number { min: 2, max: 3 })
            .title("Phases")
            .description(
                "How many QCs commit a block. Two are as safe as three, but a new leader may then \
                 miss a lock, so liveness is not guaranteed.",
            )
            .default_value(DefaultValue::Number(3));

    pub(crate) const VIEWS_PER_LEADER: Parameter = Parameter::new(
        "views_per_leader",
        ParameterType::Number { min: 1, max: 1000 },
    )
    .title("Views per leader (k)")
    .description(
        "For how many views in a row a replica leads. Default: 4 if chained, which lets one leader \
         commit a block alone, and otherwise 1.",
    )
    .default_value(DefaultValue::Of(|args| {
        Value::Number(if is_chained(args) { 4 } else { 1 })
    }));

    pub(crate) const VIEW_TIMEOUT_MS: Parameter =
        Parameter::new("view_timeout_ms", ParameterType::Period)
            .title("View timeout")
            .description(
                "How long a replica with a waiting request stays in a view before it asks for the \
                 next leader. It doubles with each failed leader, until a block is executed.",
            )
            .default_value(DefaultValue::Ms(1000))
            .means(Meaning::FailoverTimeout);

    pub(crate) const CLIENT_TIMEOUT_MS: Parameter =
        Parameter::new("client_timeout_ms", ParameterType::Period)
            .title("Client timeout")
            .description("How long a client waits for a result before it sends its request again.")
            .default_value(DefaultValue::Ms(1000));

    pub(crate) const QUORUM: Parameter = Parameter::new("quorum", ParameterType::Votes)
        .title("Quorum")
        .description(
            "The votes in a quorum certificate. Default: n − f, which is more than two thirds of \
             the replicas.",
        )
        .default_value(DefaultValue::Nothing)
        .means(Meaning::MovesBound);

    pub(crate) const BATCH: Parameter = Parameter::new(
        "batch",
        ParameterType::Number {
            min: 1,
            max: 1_000_000,
        },
    )
    .title("Batch size")
    .description("The most requests in one block.")
    .default_value(DefaultValue::Number(1))
    .needs(&[AtLeast("clients", 2), AtLeast("concurrency", 2)]);

    pub(crate) const AGGREGATE_SIGNATURES: Parameter = sizes::AGGREGATE.needs(LIMITED_BANDWIDTH);

    pub(crate) const AUDIT: Parameter = audit::SETTING;

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

fn is_chained(args: &Args) -> bool {
    args.name(VARIANT.name) != Some("basic")
}

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let count = |name| args.number(name).unwrap_or(1).max(1) as u32;
    Settings {
        is_chained: is_chained(args),
        phases: count(PHASES.name).clamp(2, 3) as u8,
        views_per_leader: count(VIEWS_PER_LEADER.name),
        view_timeout: span(VIEW_TIMEOUT_MS.name),
        client_timeout: span(CLIENT_TIMEOUT_MS.name),
        batch: count(BATCH.name),
    }
}

/// Returns the quorum sizes: a supermajority of the replicas, unless the setting `quorum` overrides
/// it.
pub(super) fn quorums(args: &Args, membership: &Membership) -> Quorums {
    let set = args.number(QUORUM.name).map(|quorum| quorum as u32);
    Quorums::supermajority(membership.servers().into()).overridden(set)
}
