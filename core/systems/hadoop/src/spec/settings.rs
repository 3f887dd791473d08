//! The settings of Hadoop: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::word_counts::{WordCounts, split};
use super::super::{DATANODES, STANDBYS, content};
use crate::namenode::journal::JOURNALS;
use crate::spec::has_input_text;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::{On, When};
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::Op;
use quorumscope_engine::model::workload;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

/// The replica placement policy [3].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// The second replica goes to another rack, and the third to the rack of the second.
    RackAware,
    /// Uniformly random DataNodes.
    Random,
    /// Consecutive DataNodes, in turn.
    RoundRobin,
}

/// The policy for speculative execution [26].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Backups {
    /// No speculative execution.
    None,
    /// The oldest running task, once none is pending.
    NearEnd,
    /// A task whose progress lags behind the mean.
    Gap,
    /// LATE: the task with the longest estimated time left.
    Late,
}

/// The NameNode's high-availability mode [30-32].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standby {
    /// No standby.
    None,
    /// A standby that receives every edit, without fencing.
    Pair,
    /// A standby, with JournalNodes that fence the old NameNode.
    Quorum,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The number of input blocks, and so of map tasks.
    pub blocks: u32,
    /// The number of words per generated block.
    pub words: u32,
    /// The non-blank lines of the user's text, one per block; empty if the input is generated.
    pub(in super::super) lines: Rc<[&'static str]>,
    /// Whether reduces start to fetch before the last map has finished [22].
    pub(in super::super) early_shuffle: bool,
    /// Whether a DataNode stores a block without verifying its checksum [11].
    pub(in super::super) unverified_writes: bool,
    /// The number of reduce tasks.
    pub reduces: u32,
    /// The replication factor.
    pub replication: u32,
    /// The replica placement policy.
    pub placement: Placement,
    /// The number of racks.
    pub racks: u32,
    /// The number of map slots per DataNode, which is also its number of reduce slots.
    pub slots: u32,
    speeds: Rc<[u32]>,
    /// The CPU time of a map task.
    pub map: Span,
    /// The CPU time of a reduce task.
    pub reduce: Span,
    /// The time to write a block to disk.
    pub store: Span,
    /// The acknowledgement timeout, per node in the pipeline.
    pub ack: Span,
    /// The timeout for reading a block or fetching a map output.
    pub fetch: Span,
    /// The heartbeat interval.
    pub heartbeat: Span,
    /// The heartbeat timeout.
    pub dead_after: Span,
    /// The maximum number of concurrent re-replications from one DataNode.
    pub streams: u32,
    /// How long safe mode lasts after enough block reports.
    pub safe_extension: Span,
    /// How long a client waits before it resubmits its job.
    pub job_timeout: Span,
    /// The speculative execution policy.
    pub backups: Backups,
    /// The NameNode's high-availability mode.
    pub standby: Standby,
    /// The failover timeout.
    pub failover: Span,
}

impl Settings {
    /// Returns the speed of the DataNode with this index, in thousandths of normal speed.
    #[must_use]
    pub fn speed(&self, index: usize) -> u32 {
        self.speeds[index % self.speeds.len()]
    }

    /// Returns the word counts of one block of an operation's input file.
    pub(in super::super) fn block(&self, op: Op, index: u32) -> WordCounts {
        match self.lines.get(index as usize) {
            Some(line) => WordCounts::of(line),
            None => content::generate_block(op, index, self.words).into(),
        }
    }

    /// Returns the word counts of an operation's whole input file.
    pub(in super::super) fn input(&self, op: Op) -> WordCounts {
        if self.lines.is_empty() {
            content::expected_counts(op, self.blocks, self.words).into()
        } else {
            self.text_counts()
        }
    }

    /// Returns the word counts of the user's text, which are empty if there is no text.
    pub(in super::super) fn text_counts(&self) -> WordCounts {
        let mut counts = WordCounts::default();
        self.lines
            .iter()
            .for_each(|line| counts.add(&WordCounts::of(line)));
        counts
    }
}

const fn count(min: i64, max: i64) -> ParameterType {
    ParameterType::Number { min, max }
}

/// The number of jobs per client, which is one by default.
const REQUESTS: Parameter = workload::REQUESTS.default_value(DefaultValue::Number(1));

/// The workload parameters.
pub(super) const WORKLOAD: &[Parameter] =
    &[REQUESTS, workload::GAP, workload::ARRIVALS, workload::RATE];

declare!(
    /// The parameters, in the order that forms show them.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const BLOCKS: Parameter = Parameter::new("blocks", count(1, 100_000))
        .title("Blocks")
        .description(
            "The number of blocks in the input file, unless an input text gives them. Each block \
             gets one map task.",
        )
        .default_value(DefaultValue::Number(DEFAULT_BLOCKS))
        .needs(&[When(
            |scenario| !has_input_text(scenario),
            text!("No effect: the input text gives the blocks and their words."),
        )]);

    pub(crate) const REDUCES: Parameter = Parameter::new("reduces", count(1, 1000))
        .title("Reduce tasks")
        .description(
            "The number of reduce tasks. Each sums the counts for one partition of the words.",
        )
        .default_value(DefaultValue::Number(2));

    pub(crate) const WORDS: Parameter = Parameter::new("words", count(1, 10_000))
        .title("Words per block")
        .description("The number of words in each input block.")
        .default_value(DefaultValue::Number(DEFAULT_WORDS))
        .needs(&[When(
            |scenario| !has_input_text(scenario),
            text!("No effect: the input text gives the blocks and their words."),
        )]);

    pub(crate) const TEXT: Parameter = Parameter::new("text", ParameterType::TEXT)
        .title("Input text")
        .description(
            "The input file, instead of generated words. Each line that is not blank is one block. \
             As in Hadoop's WordCount, spaces and tabs separate words, and case and punctuation \
             count. At most 2000 characters.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const EARLY_SHUFFLE: Parameter =
        Parameter::new("early_shuffle", ParameterType::Flag)
            .title("Early shuffle")
            .description(
                "Reduce tasks start once 5 % of the map tasks have finished, as in Hadoop, and \
                 fetch each map output when it is ready. They still sum only after the last one. \
                 Default: they start after the last map task.",
            )
            .default_value(DefaultValue::Nothing);

    pub(crate) const REPLICATION: Parameter = Parameter::new("replication", count(1, 8))
        .title("Replication factor")
        .description(
            "The target number of replicas of each block. Default: 3, or the number of DataNodes \
             if that is smaller.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const PLACEMENT: Parameter = Parameter::new(
        "placement",
        ParameterType::Choice(&[text!("rack-aware"), text!("random"), text!("in-turn")]),
    )
    .title("Replica placement")
    .description(
        "Rack-aware: the second replica goes to another rack, the third to the same rack as the \
         second, and a block that is left in one rack is copied to another. Random: any DataNodes. \
         Round robin: consecutive DataNodes.",
    )
    .default_value(DefaultValue::Name("rack-aware"))
    .labels(&[
        ("rack-aware", text!("Rack-aware")),
        ("random", text!("random")),
        ("in-turn", text!("Round robin")),
    ]);

    pub(crate) const RACKS: Parameter = Parameter::new("racks", count(1, 1000))
        .title("Racks")
        .description("The number of racks over which the DataNodes are spread.")
        .default_value(DefaultValue::Number(2));

    pub(crate) const SLOTS: Parameter = Parameter::new("slots", count(1, 16))
        .title("Task slots")
        .description(
            "Each DataNode runs up to this many map tasks and this many reduce tasks at once, each \
             on its own core.",
        )
        .default_value(DefaultValue::Number(1));

    pub(crate) const SPEEDS_PER_MILLE: Parameter = Parameter::new(
        "speeds_per_mille",
        ParameterType::Numbers {
            min: 1,
            max: 100_000,
        },
    )
    .title("DataNode speeds (‰)")
    .description(
        "The speed of each DataNode, where 1000 is normal speed. The list repeats if there are \
         more DataNodes.",
    )
    .default_value(DefaultValue::Of(|_| Value::Numbers(vec![1000])));

    pub(crate) const MAP_MS: Parameter = Parameter::new("map_ms", ParameterType::Span)
        .title("Map task time")
        .description("The CPU time of one map task at normal speed.")
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const REDUCE_MS: Parameter = Parameter::new("reduce_ms", ParameterType::Span)
        .title("Reduce task time")
        .description("The CPU time of one reduce task at normal speed.")
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const STORE_MS: Parameter = Parameter::new("store_ms", ParameterType::Span)
        .title("Block write time")
        .description("The time to write one block to disk at normal speed.")
        .default_value(DefaultValue::Ms(10));

    pub(crate) const ACK_MS: Parameter = Parameter::new("ack_ms", ParameterType::Period)
        .title("Ack timeout")
        .description(
            "How long a node waits for a response. For a block write, it waits this long per \
             DataNode in the pipeline.",
        )
        .default_value(DefaultValue::Ms(500))
        .means(Meaning::Timeout);

    pub(crate) const FETCH_MS: Parameter = Parameter::new("fetch_ms", ParameterType::Period)
        .title("Read timeout")
        .description(
            "How long a reader waits for a block or a map output before it retries or tries \
             another replica.",
        )
        .default_value(DefaultValue::Ms(500))
        .means(Meaning::Timeout);

    pub(crate) const HEARTBEAT_MS: Parameter =
        Parameter::new("heartbeat_ms", ParameterType::Period)
            .title("Heartbeat interval")
            .description("The time between a DataNode's heartbeats. HDFS default: 3000 ms.")
            .default_value(DefaultValue::Ms(500));

    pub(crate) const DEAD_AFTER_MS: Parameter =
        Parameter::new("dead_after_ms", ParameterType::Period)
            .title("Heartbeat timeout")
            .description(
                "A DataNode is declared dead after this long without a heartbeat. HDFS default: \
                 630000 ms.",
            )
            .default_value(DefaultValue::Ms(2000))
            .means(Meaning::Timeout);

    pub(crate) const STREAMS: Parameter = Parameter::new("streams", count(1, 100))
        .title("Replication streams")
        .description("How many blocks a DataNode sends at once during re-replication.")
        .default_value(DefaultValue::Number(2));

    pub(crate) const SAFE_EXTENSION_MS: Parameter =
        Parameter::new("safe_extension_ms", ParameterType::Span)
            .title("Safe mode extension")
            .description(
                "How long a starting NameNode stays in safe mode after it has learned the block \
                 locations. HDFS default: 30000 ms.",
            )
            .default_value(DefaultValue::Ms(1000));

    pub(crate) const JOB_TIMEOUT_MS: Parameter =
        Parameter::new("job_timeout_ms", ParameterType::Period)
            .title("Job timeout")
            .description("How long a client waits for its job to finish before it resubmits it.")
            .default_value(DefaultValue::Ms(6000))
            .means(Meaning::Timeout);

    pub(crate) const BACKUPS: Parameter = Parameter::new(
        "backups",
        ParameterType::Choice(&[
            text!("none"),
            text!("near-end"),
            text!("gap"),
            text!("late"),
        ]),
    )
    .title("Speculative execution")
    .description(
        "Which running task gets a second attempt once no task is waiting. Backup tasks: the one \
         that started first. Progress gap: one that is over 20 percentage points behind the mean. \
         LATE: the one with the longest estimated time left. Off by default here, but on in Hadoop \
         (mapreduce.map.speculative).",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("No speculation")),
        ("near-end", text!("Backup tasks")),
        ("gap", text!("Progress gap")),
        ("late", text!("LATE scheduler")),
    ]);

    pub(crate) const STANDBY: Parameter = Parameter::new(
        "standby",
        ParameterType::Choice(&[text!("none"), text!("pair"), text!("quorum")]),
    )
    .title("HA mode")
    .description(
        "High availability (HA) for the NameNode. Standby pair: the standby receives every edit, \
         without fencing. Quorum journal: the first three DataNodes also act as JournalNodes and \
         accept edits from one NameNode only. Default with a standby: quorum journal, or standby \
         pair with fewer than three DataNodes.",
    )
    .default_value(DefaultValue::Nothing)
    .labels(&[
        ("none", text!("No standby")),
        ("pair", text!("Standby pair")),
        ("quorum", text!("Quorum journal")),
    ]);

    pub(crate) const FAILOVER_MS: Parameter = Parameter::new("failover_ms", ParameterType::Period)
        .title("Failover timeout")
        .description(
            "The standby takes over after this long without a message from the active NameNode.",
        )
        .default_value(DefaultValue::Ms(1500))
        .needs(&[On("standbys")])
        .means(Meaning::Timeout);

    pub(crate) const UNVERIFIED_WRITES: Parameter =
        Parameter::new("unverified_writes", ParameterType::Flag)
            .title("Unverified writes")
            .description(
                "DataNodes store a block without verifying its checksum, so only a reader finds a \
                 corrupted replica. Default: they reject a corrupted block, as in HDFS.",
            )
            .default_value(DefaultValue::Nothing)
            .needs(&[When(
                |scenario| {
                    scenario
                        .script
                        .iter()
                        .any(|action| action.delivers_corruption(scenario.spec))
                },
                text!("No effect: no message is corrupted without a checksum."),
            )]);

    pub(crate) const DEMO: Parameter = demo::setting(&["parallelism"]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

const DEFAULT_BLOCKS: i64 = 8;
const DEFAULT_WORDS: i64 = 100;
const DEFAULT_REPLICATION: u32 = 3;

/// Reads the settings of a scenario from `args`, in which the defaults are filled in.
pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let datanodes = u32::from(membership.count(DATANODES));
    let span = |name| args.span(name).unwrap_or_default();
    let count = |name| args.number(name).unwrap_or(1).unsigned_abs().max(1) as u32;
    let speeds = args.numbers(SPEEDS_PER_MILLE.name).iter();
    let speeds: Rc<[u32]> = speeds.map(|speed| *speed as u32).collect();
    let lines = args.name(TEXT.name).unwrap_or_default().split(['\n', '\r']);
    let lines: Rc<[&str]> = lines.filter(|line| split(line).next().is_some()).collect();
    Settings {
        blocks: match lines.len() {
            0 => count(BLOCKS.name),
            lines => lines as u32,
        },
        lines,
        early_shuffle: args.flag(EARLY_SHUFFLE.name),
        unverified_writes: args.flag(UNVERIFIED_WRITES.name),
        words: count(WORDS.name),
        reduces: count(REDUCES.name),
        replication: match args.number(REPLICATION.name) {
            Some(_) => count(REPLICATION.name),
            None => DEFAULT_REPLICATION.min(datanodes),
        },
        placement: match args.name(PLACEMENT.name) {
            Some("random") => Placement::Random,
            Some("in-turn") => Placement::RoundRobin,
            _ => Placement::RackAware,
        },
        racks: count(RACKS.name),
        slots: count(SLOTS.name),
        speeds: if speeds.is_empty() {
            Rc::new([1000])
        } else {
            speeds
        },
        map: span(MAP_MS.name),
        reduce: span(REDUCE_MS.name),
        store: span(STORE_MS.name),
        ack: span(ACK_MS.name),
        fetch: span(FETCH_MS.name),
        heartbeat: span(HEARTBEAT_MS.name),
        dead_after: span(DEAD_AFTER_MS.name),
        streams: count(STREAMS.name),
        safe_extension: span(SAFE_EXTENSION_MS.name),
        job_timeout: span(JOB_TIMEOUT_MS.name),
        backups: match args.name(BACKUPS.name) {
            Some("near-end") => Backups::NearEnd,
            Some("gap") => Backups::Gap,
            Some("late") => Backups::Late,
            _ => Backups::None,
        },
        standby: match args.name(STANDBY.name) {
            Some("pair") => Standby::Pair,
            Some("quorum") => Standby::Quorum,
            None if membership.count(STANDBYS) > 0 && datanodes >= u32::from(JOURNALS) => {
                Standby::Quorum
            }
            None if membership.count(STANDBYS) > 0 => Standby::Pair,
            _ => Standby::None,
        },
        failover: span(FAILOVER_MS.name),
    }
}

/// The limit on maps times reduces, which bounds the memory of the shuffle.
const MAX_PARTITIONS: u64 = 2_000_000;

/// The shortest allowed heartbeat interval or timeout. A shorter period would flood the network.
const MIN_PERIOD: Span = Span::from_ms(1);

/// Rejects the settings that an input text would override.
fn check_text(args: &Args, settings: &Settings) -> Result<(), ValidationError> {
    let lines = settings.blocks;
    let blocks = args.number(BLOCKS.name).unwrap_or(DEFAULT_BLOCKS);
    if blocks != DEFAULT_BLOCKS && blocks != i64::from(lines) {
        let why = t!(
            "must be left out, or be {lines}: each line of the input text is one block",
            lines
        );
        return Err(ValidationError::new(BLOCKS.name, why));
    }
    if i64::from(settings.words) != DEFAULT_WORDS {
        let why = t!("must be left out: the input text gives the words of each block");
        return Err(ValidationError::new(WORDS.name, why));
    }
    Ok(())
}

/// Returns the default replication factor, which depends on the cluster size, and `None` for any
/// other setting.
pub(super) fn implied_value(name: &str, _: &Args, membership: &Membership) -> Option<Value> {
    let replicas = DEFAULT_REPLICATION.min(membership.count(DATANODES).into());
    (name == REPLICATION.name).then_some(Value::Number(replicas.into()))
}

/// Rejects invalid combinations of settings.
///
/// # Errors
/// Names the invalid parameter and its allowed values.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let settings = read(args, membership);
    let datanodes = u32::from(membership.count(DATANODES));
    let error = |name, why: String| Err(ValidationError::new(name, why));
    if !settings.lines.is_empty() {
        check_text(args, &settings)?;
    }
    if settings.replication > datanodes {
        let why = t!(
            "must be at most {workers}, the number of DataNodes",
            workers = datanodes
        );
        return error(REPLICATION.name, why);
    }
    let partitions = u64::from(settings.blocks) * u64::from(settings.reduces);
    if partitions > MAX_PARTITIONS {
        let max = MAX_PARTITIONS / u64::from(settings.blocks);
        return error(
            REDUCES.name,
            t!(
                "must be at most {most}: each of the {blocks} map outputs has one partition per reduce task, \
                    and the limit is {all} partitions",
                most = max,
                blocks = settings.blocks,
                all = MAX_PARTITIONS
            ),
        );
    }
    for name in [
        HEARTBEAT_MS.name,
        JOB_TIMEOUT_MS.name,
        ACK_MS.name,
        FETCH_MS.name,
    ] {
        if args.span(name).is_some_and(|period| period < MIN_PERIOD) {
            return error(name, t!("must be at least 1 ms").into());
        }
    }
    if settings.dead_after <= settings.heartbeat {
        let why = "must be longer than heartbeat_ms, or live DataNodes are declared dead";
        return error(DEAD_AFTER_MS.name, t(why).into());
    }
    match (settings.standby, membership.count(STANDBYS)) {
        (Standby::None, 1) => error(
            STANDBY.name,
            t!("must be \"pair\" or \"quorum\" where cast.standbys is 1, or left out").into(),
        ),
        (Standby::Pair | Standby::Quorum, 0) => error(
            STANDBY.name,
            t!("needs a standby NameNode: set cast.standbys to 1").into(),
        ),
        (Standby::Quorum, _) if datanodes < u32::from(JOURNALS) => error(
            STANDBY.name,
            t!("needs three DataNodes to act as JournalNodes: set cast.workers to 3 or more")
                .into(),
        ),
        _ => Ok(()),
    }
}
