//! The settings of mutual exclusion: their definitions and their parsed values.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use crate::{flaw, voting_sets};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Algorithm {
    Central,
    TokenRing,
    Lamport,
    RicartAgrawala,
    Maekawa,
    Lease,
}

/// A node's part in the algorithm. Only `Central` and `Lease` have a server, and only `Lease` has a
/// storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Requester,
    Server,
    Storage,
}

impl Algorithm {
    pub(crate) fn of(args: &Args) -> Self {
        match args.name(ALGORITHM.name) {
            Some("central") => Self::Central,
            Some("token-ring") => Self::TokenRing,
            Some("lamport") => Self::Lamport,
            Some("maekawa") => Self::Maekawa,
            Some("lease") => Self::Lease,
            _ => Self::RicartAgrawala,
        }
    }

    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::Central => text!("Central server"),
            Self::TokenRing => text!("Token ring"),
            Self::Lamport => "Lamport",
            Self::RicartAgrawala => "Ricart-Agrawala",
            Self::Maekawa => "Maekawa",
            Self::Lease => text!("Lease"),
        }
    }

    /// Returns the role of `node` in a cluster of `nodes`. The server is the last node, and the
    /// storage is the one before it.
    pub(crate) const fn role(self, node: NodeId, nodes: u16) -> Role {
        // The second value is the node's position from the end, starting at 1.
        match (self, nodes.saturating_sub(node.0)) {
            (Self::Central | Self::Lease, 1) => Role::Server,
            (Self::Lease, 2) => Role::Storage,
            _ => Role::Requester,
        }
    }

    pub(crate) const fn needs_fifo(self) -> bool {
        matches!(self, Self::Lamport | Self::Maekawa)
    }

    /// Returns whether the algorithm admits nodes in the order of their timestamps.
    pub(crate) const fn is_fair(self) -> bool {
        matches!(self, Self::Lamport | Self::RicartAgrawala)
    }

    /// Returns whether any rule of the algorithm compares timestamps.
    pub(crate) const fn uses_timestamps(self) -> bool {
        matches!(self, Self::Lamport | Self::RicartAgrawala | Self::Maekawa)
    }
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) algorithm: Algorithm,
    /// The number of requests that each node makes by itself.
    pub(crate) entries: u32,
    /// The mean wait before an automatic request.
    pub(crate) gap: Span,
    /// The default length of a stay in the critical section.
    pub(crate) hold: Span,
    pub(crate) lease: Span,
    /// In Maekawa's algorithm, the other members of each node's voting set.
    pub(crate) other_voters: Vec<Rc<[NodeId]>>,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const ALGORITHM: Parameter = Parameter::new(
        "algorithm",
        ParameterType::Choice(&[
            "central",
            "token-ring",
            "lamport",
            "ricart-agrawala",
            "maekawa",
            "lease",
        ]),
    )
    .title("Algorithm")
    .description(
        "Who permits an entry: a server, a circulating token, all other nodes (Lamport, \
         Ricart-Agrawala), a voting set (Maekawa), or a server whose leases expire.",
    )
    .default_value(DefaultValue::Name("ricart-agrawala"))
    .labels(&[
        ("central", Algorithm::Central.title()),
        ("token-ring", Algorithm::TokenRing.title()),
        ("lamport", Algorithm::Lamport.title()),
        ("ricart-agrawala", Algorithm::RicartAgrawala.title()),
        ("maekawa", Algorithm::Maekawa.title()),
        ("lease", Algorithm::Lease.title()),
    ]);

    pub(crate) const ENTRIES: Parameter = Parameter::new(
        "entries",
        ParameterType::Number {
            min: 0,
            max: 1_000_000,
        },
    )
    .title("Automatic requests")
    .description("How often each node requests the critical section by itself.")
    .default_value(DefaultValue::Number(2));

    pub(crate) const GAP_MS: Parameter = Parameter::new("gap_ms", ParameterType::Span)
        .title("Mean gap")
        .description(
            "Each automatic request follows the start, or the node's last exit, by a uniformly \
             random wait of up to twice this time.",
        )
        .default_value(DefaultValue::Ms(200))
        .needs(&[ENTRIES.is_on()]);

    pub(crate) const HOLD_MS: Parameter = Parameter::new("hold_ms", ParameterType::Span)
        .title("Hold time")
        .description("How long a node stays in the critical section.")
        .default_value(DefaultValue::Ms(50));

    pub(crate) const LEASE_MS: Parameter = Parameter::new("lease_ms", ParameterType::Period)
        .title("Lease duration")
        .description("With leases, the server frees the lock this long after granting it.")
        .default_value(DefaultValue::Ms(300))
        .needs(&[ALGORITHM.is(&["lease"])]);

    pub(crate) const VOTING_SETS: Parameter =
        Parameter::new(voting_sets::SETTING, ParameterType::Paths)
            .title("Voting sets")
            .description(
                "For Maekawa's algorithm: each node's list of voters, including itself. Any two \
                 lists must share a node. Default: its row and column in a grid.",
            )
            .default_value(DefaultValue::Nothing)
            .needs(&[ALGORITHM.is(&["maekawa"])])
            .means(Meaning::PerNode(2))
            .means(Meaning::Quorums);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let algorithm = Algorithm::of(args);
    let nodes = membership.total();
    let voters = (0..nodes).filter(|_| algorithm == Algorithm::Maekawa);
    Settings {
        algorithm,
        entries: args.number(ENTRIES.name).unwrap_or(0) as u32,
        gap: args.span(GAP_MS.name).unwrap_or_default(),
        hold: args.span(HOLD_MS.name).unwrap_or_default(),
        lease: args.span(LEASE_MS.name).unwrap_or_default(),
        other_voters: voters
            .map(|voter| voting_sets::others(args, NodeId(voter), nodes))
            .collect(),
    }
}

/// Returns the longest stay in the critical section that the settings or the script ask for.
pub(crate) fn longest_stay(scenario: &Scenario) -> Span {
    let default_stay = scenario.settings.span(HOLD_MS.name).unwrap_or_default();
    let requests = scenario
        .script
        .iter()
        .filter(|action| scenario.spec.owns(action.fault));
    let scripted = requests.map(|request| request.args.span(HOLD_MS.name).unwrap_or(default_stay));
    let automatic = (scenario.settings.number(ENTRIES.name) != Some(0)).then_some(default_stay);
    scripted.chain(automatic).max().unwrap_or(default_stay)
}

/// Rejects a token ring in which every hop has a median latency of zero, because the token would
/// circle without time passing [3].
pub(crate) fn check_latency(scenario: &Scenario) -> Result<(), Problem> {
    let nodes = scenario.membership.total();
    // The middle of the range of 64 random bits samples the median latency.
    let median = |from| {
        scenario
            .latency
            .draw(NodeId(from), NodeId((from + 1) % nodes), 1 << 63)
    };
    if Algorithm::of(&scenario.settings) == Algorithm::TokenRing
        && (0..nodes).all(|from| median(from) == Span::ZERO)
    {
        let message =
            t!("must be above 0 in a token ring, or the token would circle forever in no time");
        return Err(Problem::new("latency", message));
    }
    Ok(())
}
