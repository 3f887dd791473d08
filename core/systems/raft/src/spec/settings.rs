//! Declares the settings of Raft, and parses and validates their values.
//!
//! `PARAMETERS` describes each setting for forms and scenario files, and `read` turns the chosen
//! values into the [`Settings`] that nodes use. Besides timeouts and optional features, a scenario
//! can set each server's initial log, term and vote, so that a run starts in the middle of an
//! interesting situation. `check` rejects initial logs that Raft could not have produced.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use crate::server::members::Configuration;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

/// How a leader answers reads [32].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// The leader commits a read through the log, like a write.
    Log,
    /// ReadIndex: the leader answers from its state, once a quorum has confirmed its leadership.
    Index,
    /// The leader answers from its state at once, without confirming its leadership.
    Local,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The minimum and maximum election timeout.
    pub election: (Span, Span),
    /// Each server's fixed election timeout. A server without an entry uses a random timeout.
    fixed_timeouts: Vec<Span>,
    /// The heartbeat interval.
    pub heartbeat: Span,
    /// The timeout after which unacknowledged entries are retransmitted.
    pub rpc_timeout: Span,
    /// Whether a new leader appends a no-op entry [15].
    pub no_op: bool,
    /// Fast backtracking: whether a leader skips a whole term after a rejection [12].
    pub fast_backtracking: bool,
    /// Whether the leader broadcasts a new commit index at once.
    pub broadcast_commit: bool,
    /// Whether PreVote precedes an election [35].
    pub pre_vote: bool,
    /// Whether CheckQuorum and leader stickiness are on [36].
    pub check_quorum: bool,
    /// How reads are answered.
    pub reads: Reads,
    /// How long a client waits before it asks another server.
    pub client_timeout: Span,
    /// The number of entries between snapshots; 0 disables compaction [25].
    pub snapshot_every: u64,
    /// Whether membership changes use joint consensus, or else single-server changes [38].
    pub joint: bool,
    /// The initial configuration.
    pub members: Rc<Configuration>,
    /// The size of a command in bytes, taken from the workload.
    pub(crate) request_bytes: u64,
    logs: Vec<Vec<u32>>,
    terms: Vec<u32>,
    votes: Vec<Option<NodeId>>,
}

impl Settings {
    /// Returns the longest interval between a leader's checks for due heartbeats and
    /// retransmissions.
    #[must_use]
    pub(crate) fn tick_interval(&self) -> Span {
        self.heartbeat.min(self.rpc_timeout)
    }

    /// Returns a server's fixed election timeout, or `None` if its timeout is random.
    #[must_use]
    pub(crate) fn fixed_timeout_of(&self, node: NodeId) -> Option<Span> {
        self.fixed_timeouts.get(node.index()).copied()
    }

    /// Returns the terms of the entries in a server's initial log.
    #[must_use]
    pub fn log_of(&self, node: NodeId) -> &[u32] {
        self.logs.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// Returns a server's initial term, which defaults to the highest term in any log.
    #[must_use]
    pub(crate) fn term_of(&self, node: NodeId) -> u32 {
        let highest = || {
            let last_terms = self.logs.iter().filter_map(|log| log.last());
            last_terms.copied().max().unwrap_or(0)
        };
        self.terms
            .get(node.index())
            .copied()
            .unwrap_or_else(highest)
    }

    /// Returns a server's initial `votedFor`.
    #[must_use]
    pub(crate) fn vote_of(&self, node: NodeId) -> Option<NodeId> {
        self.votes.get(node.index()).copied().flatten()
    }
}

/// Declares a setting that is either on or off.
const fn flag(
    name: &'static str,
    title: &'static str,
    description: &'static str,
    default: bool,
) -> Parameter {
    Parameter::new(name, ParameterType::Flag)
        .title(title)
        .description(description)
        .default_value(DefaultValue::Flag(default))
}

/// Declares a duration, with a default of `ms` milliseconds.
const fn period(
    name: &'static str,
    title: &'static str,
    description: &'static str,
    ms: u64,
) -> Parameter {
    Parameter::new(name, ParameterType::Period)
        .title(title)
        .description(description)
        .default_value(DefaultValue::Ms(ms))
}

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const QUORUM: Parameter = Parameter::new("quorum", ParameterType::Votes)
        .title("Quorum size")
        .description("Servers needed to elect a leader or commit an entry. Default: a majority.")
        .default_value(DefaultValue::Nothing);

    pub(crate) const ELECTION_MIN_MS: Parameter = period(
        "election_min_ms",
        "Min. election timeout",
        "The shortest time that a follower waits to hear from a leader before it starts an \
         election.",
        400,
    )
    .means(Meaning::FailoverTimeout);

    pub(crate) const ELECTION_MAX_MS: Parameter = period(
        "election_max_ms",
        "Max. election timeout",
        "The longest election timeout. Each timeout is drawn at random from this range, which \
         makes split votes rare.",
        800,
    )
    .means(Meaning::FailoverTimeout);

    pub(crate) const HEARTBEAT_MS: Parameter = period(
        "heartbeat_ms",
        "Heartbeat interval",
        "The leader sends a heartbeat to a follower after sending it nothing for this long.",
        100,
    );

    pub(crate) const REPEAT_MS: Parameter = period(
        "repeat_ms",
        "RPC timeout",
        "The leader retransmits entries that are not acknowledged within this time.",
        150,
    );

    pub(crate) const CLIENT_TIMEOUT_MS: Parameter = period(
        "client_timeout_ms",
        "Client timeout",
        "How long a client waits for a reply before it retries with the next server.",
        1000,
    );

    pub(crate) const NO_OP: Parameter = flag(
        "no_op",
        "No-op entry",
        "A new leader appends a no-op entry, so that entries of earlier terms commit without \
         waiting for the next command.",
        true,
    );

    pub(crate) const PRE_VOTE: Parameter = flag(
        "pre_vote",
        "PreVote",
        "A server starts an election only if a majority would vote for it, so a rejoining server \
         does not depose the leader.",
        false,
    );

    pub(crate) const CHECK_QUORUM: Parameter = flag(
        "check_quorum",
        "CheckQuorum",
        "A leader steps down if it loses contact with a majority, and servers ignore RequestVote \
         while they have a live leader.",
        false,
    );

    pub(crate) const READS: Parameter = Parameter::new(
        "reads",
        ParameterType::Choice(&[text!("log"), text!("index"), text!("local")]),
    )
    .title("Read mode")
    .description(
        "Through the log: a read is committed like a write. ReadIndex: the leader confirms its \
         leadership with a majority, then reads its state. Local read: it replies at once, and the \
         value may be stale.",
    )
    .default_value(DefaultValue::Name("log"))
    .labels(&[
        ("log", text!("Through the log")),
        ("index", text!("ReadIndex")),
        ("local", text!("Local read")),
    ]);

    pub(crate) const BY_TERM: Parameter = flag(
        "by_term",
        "Fast backtracking",
        "After a rejected AppendEntries, the leader lowers nextIndex by a whole term instead of \
         one entry.",
        false,
    );

    pub(crate) const TELL_COMMITS: Parameter = flag(
        "tell_commits",
        "Broadcast commit index",
        "The leader sends a new commit index at once, instead of with the next AppendEntries.",
        false,
    );

    pub(crate) const SNAPSHOT_EVERY: Parameter = Parameter::new(
        "snapshot_every",
        ParameterType::Number {
            min: 0,
            max: 1_000_000,
        },
    )
    .title("Snapshot interval")
    .description(
        "Log compaction: after this many entries a server takes a snapshot and discards the log up \
         to it. 0 turns it off.",
    )
    .default_value(DefaultValue::Number(0));

    pub(crate) const CHANGE: Parameter = Parameter::new(
        "change",
        ParameterType::Choice(&[text!("joint"), text!("single")]),
    )
    .title("Membership change")
    .description(
        "Joint consensus: the transition needs majorities of both the old and the new \
         configuration. Single server: one server is added or removed at a time.",
    )
    .default_value(DefaultValue::Name("joint"))
    .labels(&[
        ("joint", text!("Joint consensus")),
        ("single", text!("Single server")),
    ]);

    pub(crate) const VOTERS: Parameter = Parameter::new("voters", ParameterType::Votes)
        .title("Initial members")
        .description(
            "How many servers are in the initial configuration; the others can be added later. \
             Default: all.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const TIMEOUTS_MS: Parameter = Parameter::new(
        "timeouts_ms",
        ParameterType::Numbers {
            min: 1,
            max: 100_000_000,
        },
    )
    .title("Fixed election timeouts")
    .description(
        "A fixed election timeout for each server, in milliseconds. Default: all are randomized.",
    )
    .default_value(DefaultValue::Nothing)
    // A list of six or more entries also sets the number of servers, if the scenario leaves that
    // out. A shorter list leaves the other default servers as they are.
    .means(Meaning::PerNode(6));

    pub(crate) const LOGS: Parameter = Parameter::new("logs", ParameterType::SEQUENCES)
        .title("Initial logs")
        .description(
            "The initial log of each server, as a list of the terms of its entries, such as [1, 1, \
             10]. A number has one digit per entry: 112 means [1, 1, 2]. Default: all are empty.",
        )
        .default_value(DefaultValue::Nothing)
        .means(Meaning::PerNode(6));

    pub(crate) const TERMS: Parameter = Parameter::new(
        "terms",
        ParameterType::Numbers {
            min: 0,
            max: 1_000_000,
        },
    )
    .title("Initial terms")
    .description("The initial term of each server. Default: the highest term in any log.")
    .default_value(DefaultValue::Nothing)
    .means(Meaning::PerNode(6));

    pub(crate) const VOTES: Parameter =
        Parameter::new("votes", ParameterType::Numbers { min: -1, max: 1023 })
            .title("Initial votes")
            .description(
                "Each server's votedFor in its initial term: a server number, or -1 for none. \
                 Default: none.",
            )
            .default_value(DefaultValue::Nothing)
            .needs(&[TERMS.is_on()])
            .means(Meaning::PerNode(6));

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let number = |name| args.number(name).map(i64::unsigned_abs);
    let voters = number(VOTERS.name).unwrap_or_else(|| membership.servers().into());
    let votes = args.numbers(VOTES.name).iter();
    Settings {
        election: (
            span(ELECTION_MIN_MS.name),
            span(ELECTION_MAX_MS.name).max(span(ELECTION_MIN_MS.name)),
        ),
        fixed_timeouts: args
            .numbers(TIMEOUTS_MS.name)
            .iter()
            .map(|ms| Span::from_ms(ms.unsigned_abs()))
            .collect(),
        heartbeat: span(HEARTBEAT_MS.name),
        rpc_timeout: span(REPEAT_MS.name),
        no_op: args.flag(NO_OP.name),
        fast_backtracking: args.flag(BY_TERM.name),
        broadcast_commit: args.flag(TELL_COMMITS.name),
        pre_vote: args.flag(PRE_VOTE.name),
        check_quorum: args.flag(CHECK_QUORUM.name),
        reads: match args.name(READS.name) {
            Some("index") => Reads::Index,
            Some("local") => Reads::Local,
            _ => Reads::Log,
        },
        client_timeout: span(CLIENT_TIMEOUT_MS.name),
        snapshot_every: number(SNAPSHOT_EVERY.name).unwrap_or(0),
        joint: args.name(CHANGE.name) != Some("single"),
        members: Rc::new(Configuration {
            current: (0..voters as u16).map(NodeId).collect(),
            next: None,
            quorum_override: number(QUORUM.name).map(|quorum| quorum as u32),
        }),
        request_bytes: 0,
        logs: args.sequences(LOGS.name),
        terms: args
            .numbers(TERMS.name)
            .iter()
            .map(|term| *term as u32)
            .collect(),
        // The value -1 fails the conversion, and so becomes `None`.
        votes: votes
            .map(|vote| u16::try_from(*vote).ok().map(NodeId))
            .collect(),
    }
}

/// The settings that list one value per server.
const LISTS: &[&str] = &[TIMEOUTS_MS.name, LOGS.name, TERMS.name, VOTES.name];

/// The shortest timeout or interval allowed. Shorter periods would flood the network.
const MIN_PERIOD: Span = Span::from_ms(1);

/// Rejects settings with impossible timeouts, lists that name too many servers, or inconsistent
/// initial logs.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let min = args.span(ELECTION_MIN_MS.name);
    let max = args.span(ELECTION_MAX_MS.name);
    if max < min {
        return Err(ValidationError::new(
            ELECTION_MAX_MS.name,
            t!("must be at least election_min_ms"),
        ));
    }
    for name in [
        ELECTION_MIN_MS.name,
        HEARTBEAT_MS.name,
        REPEAT_MS.name,
        CLIENT_TIMEOUT_MS.name,
    ] {
        if args.span(name).is_some_and(|span| span < MIN_PERIOD) {
            return Err(ValidationError::new(name, t!("must be at least 1 ms")));
        }
    }
    for name in LISTS {
        let count = args.numbers(name).len().max(args.groups(name).len());
        let servers = membership.servers();
        if count > usize::from(servers) {
            let message = t!("has {count} entries for {servers} servers", count, servers);
            return Err(ValidationError::new(name, message));
        }
    }
    let servers = i64::from(membership.servers());
    if let Some(vote) = args
        .numbers(VOTES.name)
        .iter()
        .find(|vote| **vote >= servers)
    {
        return Err(ValidationError::new(
            VOTES.name,
            t!("there is no server {vote}", vote),
        ));
    }
    check_logs(&read(args, membership), membership)
}

/// Rejects initial logs that Raft could not have produced.
fn check_logs(settings: &Settings, membership: &Membership) -> Result<(), ValidationError> {
    let error = |name, message: &str| Err(ValidationError::new(name, t(message)));
    for log in &settings.logs {
        if log.contains(&0) || !log.is_sorted() {
            return error(
                LOGS.name,
                "terms start at 1 and never decrease within a log; a number has digits from 1 to 9, \
                    so write higher terms in a list, such as [9, 10]",
            );
        }
        for other in &settings.logs {
            // Find the last index at which the two logs have the same term. They must be equal up
            // to there.
            let pairs = log.iter().zip(other);
            let last_shared = pairs.clone().rposition(|(term, other)| term == other);
            let upto = last_shared.map_or(0, |last| last + 1);
            if log[..upto] != other[..upto] {
                let message = "two logs with the same term at an index must be identical up to that index (Log Matching)";
                return error(LOGS.name, message);
            }
        }
    }
    let nodes = || (0..membership.servers()).map(NodeId);
    let last = |node| settings.log_of(node).last().copied().unwrap_or(0);
    if nodes().any(|node| settings.term_of(node) < last(node)) {
        return error(
            TERMS.name,
            "a server cannot be in an earlier term than its last log entry",
        );
    }
    let highest = nodes().map(last).max().unwrap_or(0);
    if !settings
        .members
        .has_quorum(|node| settings.term_of(node) >= highest)
    {
        let message = "a majority must have reached the highest term in any log, since it elected that term's leader";
        return error(TERMS.name, message);
    }
    Ok(())
}

/// Returns the time within which a request must be answered while a quorum is available. The bound
/// is twelve elections, to allow for split votes, plus the client's search for the leader (§5.6).
///
/// Returns `None` unless the election timeouts are random, and delays are short relative to the
/// timeouts.
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = read(&scenario.settings, &scenario.membership);
    let delay = scenario.latency.p999();
    let (min, max) = settings.election;
    // The random range must be wide enough to separate the candidates, a leader must not be
    // suspected between heartbeats, and the client must wait long enough for a reply.
    let timeout_range = Span(max.0 - min.0);
    let is_randomized = settings.fixed_timeouts.is_empty() && timeout_range >= delay.times(4);
    let leader_is_stable = min >= delay.times(2) + settings.heartbeat.times(2);
    let is_client_patient = settings.client_timeout >= delay.times(6);
    let servers = u64::from(scenario.servers());
    (is_randomized && leader_is_stable && is_client_patient)
        .then(|| max.times(12) + settings.client_timeout.times(2 * servers))
}

/// Returns the quorum sizes of the initial configuration.
pub(super) fn quorums(args: &Args, membership: &Membership) -> Quorums {
    let voters = args.number(VOTERS.name).map(|voters| voters as u32);
    let set = args.number(QUORUM.name).map(|quorum| quorum as u32);
    Quorums::majority(voters.unwrap_or_else(|| membership.servers().into())).overridden(set)
}
