//! The settings of Raft: their definitions and their parsed values.

use crate::server::members::Members;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::knob::{Args, DefaultValue, Knob, KnobType, ValidationError};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use std::rc::Rc;

/// How a leader answers reads [32].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// As commands: each has a place in the log.
    Log,
    /// From its state, once a majority has said that it still leads.
    Index,
    /// From its state, at once.
    Local,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How long a server waits for a leader: at least, and at most.
    pub election: (Span, Span),
    /// How long each waits, where that is not drawn.
    patience: Vec<Span>,
    /// After how long without a message a leader says that it is there.
    pub heartbeat: Span,
    /// After how long it sends again what had no answer.
    pub repeat: Span,
    /// Whether a new leader begins with an empty entry [15].
    pub no_op: bool,
    /// Whether a leader skips whole terms when it looks for where a log differs [12].
    pub by_term: bool,
    /// Whether followers hear of a commit at once.
    pub tell_commits: bool,
    /// Whether a server asks first whether it would get votes [35].
    pub pre_vote: bool,
    /// Whether a leader steps down that hears no majority, and voters keep to one that they hear [36].
    pub check_quorum: bool,
    /// How reads are answered.
    pub reads: Reads,
    /// How long a client waits before it asks another server.
    pub client_timeout: Span,
    /// After how many entries a log is made shorter; never if 0 [25].
    pub snapshot_every: u64,
    /// Whether members change by way of both groups; else one at a time [38].
    pub joint: bool,
    /// Who takes part at the start.
    pub members: Rc<Members>,
    logs: Vec<Vec<u32>>,
    terms: Vec<u32>,
    votes: Vec<Option<NodeId>>,
}

impl Settings {
    /// How often a leader looks whom it has to tell something.
    #[must_use]
    pub fn beat(&self) -> Span {
        self.heartbeat.min(self.repeat)
    }

    /// How long a server waits for a leader, if that is not drawn.
    #[must_use]
    pub fn patience_of(&self, node: NodeId) -> Option<Span> {
        self.patience.get(node.index()).copied()
    }

    /// The terms of the entries that a server begins with.
    #[must_use]
    pub fn log_of(&self, node: NodeId) -> &[u32] {
        self.logs.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// The term that it begins in: the highest of any log, if it is not set.
    #[must_use]
    pub fn term_of(&self, node: NodeId) -> u32 {
        let highest = || {
            let last = self.logs.iter().filter_map(|log| log.last());
            last.copied().max().unwrap_or(0)
        };
        self.terms
            .get(node.index())
            .copied()
            .unwrap_or_else(highest)
    }

    /// For whom it has voted in that term.
    #[must_use]
    pub fn vote_of(&self, node: NodeId) -> Option<NodeId> {
        self.votes.get(node.index()).copied().flatten()
    }
}

const fn flag(name: &'static str, title: &'static str, says: &'static str, usual: bool) -> Knob {
    Knob::setting(name, title, says, KnobType::Flag, DefaultValue::Flag(usual))
}

const fn period(name: &'static str, title: &'static str, says: &'static str, ms: u64) -> Knob {
    Knob::setting(name, title, says, KnobType::Period, DefaultValue::Ms(ms))
}

/// What may be set, in the order of forms.
pub(super) const KNOBS: &[Knob] = &[
    Knob::setting(
        "quorum",
        "Quorum size",
        "Servers needed to elect a leader or commit an entry. Default: a majority.",
        KnobType::Votes,
        DefaultValue::Nothing,
    ),
    period(
        "election_min_ms",
        "Min. election timeout",
        "The shortest time that a follower waits to hear from a leader before it starts an election.",
        400,
    ),
    period(
        "election_max_ms",
        "Max. election timeout",
        "The longest election timeout. Each timeout is drawn at random from this range, which makes \
            split votes rare.",
        800,
    ),
    period(
        "heartbeat_ms",
        "Heartbeat interval",
        "The leader sends a heartbeat to a follower after sending it nothing for this long.",
        100,
    ),
    period(
        "repeat_ms",
        "RPC timeout",
        "The leader retransmits entries that are not acknowledged within this time.",
        150,
    ),
    period(
        "client_timeout_ms",
        "Client timeout",
        "How long a client waits for a reply before it retries with the next server.",
        1000,
    ),
    flag(
        "no_op",
        "No-op entry",
        "A new leader appends a no-op entry, so that entries of earlier terms commit without waiting \
            for the next command.",
        true,
    ),
    flag(
        "pre_vote",
        "PreVote",
        "A server starts an election only if a majority would vote for it, so a rejoining server \
            does not depose the leader.",
        false,
    ),
    flag(
        "check_quorum",
        "CheckQuorum",
        "A leader steps down if it loses contact with a majority, and servers ignore RequestVote \
            while they have a live leader.",
        false,
    ),
    Knob::setting(
        "reads",
        "Read mode",
        "Through the log: a read is committed like a write. ReadIndex: the leader confirms its \
            leadership with a majority, then reads its state. Local read: it replies at once, and the \
            value may be stale.",
        KnobType::Choice(&[text!("log"), text!("index"), text!("local")]),
        DefaultValue::Name("log"),
    ),
    flag(
        "by_term",
        "Fast backtracking",
        "After a rejected AppendEntries, the leader lowers nextIndex by a whole term instead of one entry.",
        false,
    ),
    flag(
        "tell_commits",
        "Broadcast commit index",
        "The leader sends a new commit index at once, instead of with the next AppendEntries.",
        false,
    ),
    Knob::setting(
        "snapshot_every",
        "Snapshot interval",
        "Log compaction: after this many entries a server takes a snapshot and discards the log up \
            to it. 0 turns it off.",
        KnobType::Number {
            min: 0,
            max: 1_000_000,
        },
        DefaultValue::Number(0),
    ),
    Knob::setting(
        "change",
        "Membership change",
        "Joint consensus: the transition needs majorities of both the old and the new configuration. \
            Single server: one server is added or removed at a time.",
        KnobType::Choice(&[text!("joint"), text!("single")]),
        DefaultValue::Name("joint"),
    ),
    Knob::optional(
        "voters",
        KnobType::Votes,
        "How many servers are in the initial configuration; the others can be added later. Default: all.",
    )
    .titled("Initial members"),
    Knob::optional(
        "timeouts_ms",
        KnobType::Numbers {
            min: 1,
            max: 100_000_000,
        },
        "A fixed election timeout for each server, in milliseconds. Default: all are randomized.",
    )
    .titled("Fixed election timeouts"),
    Knob::optional(
        "logs",
        KnobType::SEQUENCES,
        "The initial log of each server, as a list of the terms of its entries, such as [1, 1, 10]. \
            A number has one digit per entry: 112 means [1, 1, 2]. Default: all are empty.",
    )
    .titled("Initial logs"),
    Knob::optional(
        "terms",
        KnobType::Numbers {
            min: 0,
            max: 1_000_000,
        },
        "The initial term of each server. Default: the highest term in any log.",
    )
    .titled("Initial terms"),
    Knob::optional(
        "votes",
        KnobType::Numbers { min: -1, max: 1023 },
        "Each server's votedFor in its initial term: a server number, or -1 for none. Default: none.",
    )
    .titled("Initial votes"),
    super::super::flaw::SETTING,
];

/// The settings of a scenario, whose defaults are filled in.
pub(crate) fn read(args: &Args, cast: &Membership) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let number = |name| args.number(name).map(i64::unsigned_abs);
    let voters = number("voters").unwrap_or_else(|| cast.servers().into());
    let votes = args.numbers("votes").iter();
    Settings {
        election: (
            span("election_min_ms"),
            span("election_max_ms").max(span("election_min_ms")),
        ),
        patience: args
            .numbers("timeouts_ms")
            .iter()
            .map(|ms| Span::from_ms(ms.unsigned_abs()))
            .collect(),
        heartbeat: span("heartbeat_ms"),
        repeat: span("repeat_ms"),
        no_op: args.flag("no_op"),
        by_term: args.flag("by_term"),
        tell_commits: args.flag("tell_commits"),
        pre_vote: args.flag("pre_vote"),
        check_quorum: args.flag("check_quorum"),
        reads: match args.name("reads") {
            Some("index") => Reads::Index,
            Some("local") => Reads::Local,
            _ => Reads::Log,
        },
        client_timeout: span("client_timeout_ms"),
        snapshot_every: number("snapshot_every").unwrap_or(0),
        joint: args.name("change") != Some("single"),
        members: Rc::new(Members {
            now: (0..voters as u16).map(NodeId).collect(),
            next: None,
            enough: number("quorum").map(|quorum| quorum as u32),
        }),
        logs: args.sequences("logs"),
        terms: args
            .numbers("terms")
            .iter()
            .map(|term| *term as u32)
            .collect(),
        votes: votes
            .map(|vote| u16::try_from(*vote).ok().map(NodeId))
            .collect(),
    }
}

/// The lists that have an entry for each server.
const LISTS: &[&str] = &["timeouts_ms", "logs", "terms", "votes"];

/// Below this a period floods the network with nothing but itself.
const SHORTEST: Span = Span::from_ms(1);

/// Refuses what cannot be.
pub(super) fn check(args: &Args, cast: &Membership) -> Result<(), ValidationError> {
    let (least, most) = (args.span("election_min_ms"), args.span("election_max_ms"));
    if most < least {
        return Err(ValidationError::new(
            "election_max_ms",
            t!("must be at least election_min_ms"),
        ));
    }
    for name in [
        "election_min_ms",
        "heartbeat_ms",
        "repeat_ms",
        "client_timeout_ms",
    ] {
        if args.span(name).is_some_and(|span| span < SHORTEST) {
            return Err(ValidationError::new(name, t!("must be at least 1 ms")));
        }
    }
    for name in LISTS {
        let count = args.numbers(name).len().max(args.groups(name).len());
        let servers = cast.servers();
        if count > usize::from(servers) {
            let message = t!("has {count} entries for {servers} servers", count, servers);
            return Err(ValidationError::new(name, message));
        }
    }
    let servers = i64::from(cast.servers());
    if let Some(vote) = args.numbers("votes").iter().find(|vote| **vote >= servers) {
        return Err(ValidationError::new(
            "votes",
            t!("there is no server {vote}", vote),
        ));
    }
    check_logs(&read(args, cast), cast)
}

/// Refuses logs that no run could have led to.
fn check_logs(settings: &Settings, cast: &Membership) -> Result<(), ValidationError> {
    let misfit = |name, message: &str| Err(ValidationError::new(name, t(message)));
    for log in &settings.logs {
        if log.contains(&0) || !log.is_sorted() {
            return misfit(
                "logs",
                "terms start at 1 and never decrease within a log; a number has digits from 1 to 9, \
                    so write higher terms in a list, such as [9, 10]",
            );
        }
        for other in &settings.logs {
            let both = log.iter().zip(other);
            let same = both.clone().rposition(|(one, other)| one == other);
            let upto = same.map_or(0, |last| last + 1);
            if log[..upto] != other[..upto] {
                let message = "two logs with the same term at an index must be identical up to that index (Log Matching)";
                return misfit("logs", message);
            }
        }
    }
    let nodes = || (0..cast.servers()).map(NodeId);
    let last = |node| settings.log_of(node).last().copied().unwrap_or(0);
    if nodes().any(|node| settings.term_of(node) < last(node)) {
        return misfit(
            "terms",
            "a server cannot be in an earlier term than its last log entry",
        );
    }
    let highest = nodes().map(last).max().unwrap_or(0);
    if !settings
        .members
        .agree(|node| settings.term_of(node) >= highest)
    {
        let message = "a majority must have reached the highest term in any log, since it elected that term's leader";
        return misfit("terms", message);
    }
    Ok(())
}

/// How long an answer may take once faults are over, where messages are fast against the timeouts:
/// a dozen elections, each of which may be split, and the client's way to the leader (§5.6).
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = read(&scenario.settings, &scenario.cast);
    let way = scenario.latency.typical_most();
    let (least, most) = settings.election;
    let width = Span(most.0 - least.0);
    let drawn = settings.patience.is_empty() && width >= way.times(4);
    let calm = least >= way.times(2) + settings.heartbeat.times(2);
    let patient = settings.client_timeout >= way.times(6);
    let servers = u64::from(scenario.servers());
    (drawn && calm && patient).then(|| most.times(12) + settings.client_timeout.times(2 * servers))
}

/// The votes that decide.
pub(super) fn quorums(args: &Args, cast: &Membership) -> Quorums {
    let voters = args.number("voters").map(|voters| voters as u32);
    let set = args.number("quorum").map(|quorum| quorum as u32);
    Quorums::majority(voters.unwrap_or_else(|| cast.servers().into())).overridden(set)
}
