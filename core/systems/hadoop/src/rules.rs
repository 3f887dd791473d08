//! The named rules of Hadoop, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::text;

const HDFS: &str = "Apache Hadoop, HDFS architecture";
const GFS: &str = "Ghemawat, Gobioff & Leung, The Google file system, SOSP 2003";
const MAP_REDUCE: &str = "Dean & Ghemawat, MapReduce, OSDI 2004, section 3";
const BACKUPS: &str = "Dean & Ghemawat, MapReduce, OSDI 2004, section 3.6";
const REPLICATION: &str =
    "Shvachko et al., The Hadoop distributed file system, MSST 2010, section III";
const FILE_WRITE: &str =
    "White, Hadoop: The definitive guide, 4th edition, chapter 3, Anatomy of a file write";
const TASK_FAILURE: &str =
    "White, Hadoop: The definitive guide, 4th edition, chapter 7, Task failure";
const FETCH_FAILURES: &str =
    "Apache Hadoop, MapReduce setting mapreduce.reduce.shuffle.max-fetch-failures-notifications";
const OWN: &str = "A rule of this simulator, not of Hadoop";
const QJM: &str = "Apache Hadoop, HDFS high availability using the quorum journal manager";

/// All rules, in the order in which an operation encounters them.
pub(super) const ALL: &[&Rule] = &[
    WRITE,
    PLACE,
    STORE,
    ALONE,
    ELSEWHERE,
    ANEW,
    SUBMIT,
    SUBMIT_AGAIN,
    SPLIT,
    MAP,
    NO_BLOCK,
    MAPPED,
    REDUCE,
    SHUFFLED,
    SILENT_SOURCE,
    UNREACHABLE,
    REDUCED,
    FINISH,
    SHOW,
    BACK_UP,
    FIRST_COUNTS,
    AGAIN,
    DEAD,
    REGISTER,
    MEND,
    SPREAD,
    TOO_MANY,
    BAD,
    SAFE,
    TAKE_OVER,
    STEP_DOWN,
    REJECT,
];

pub(super) const WRITE: &Rule = &Rule::new(text!("write"), Request)
    .description("{Who} {who:starts|start} writing {who:its input file|their input files} to HDFS.")
    .source(HDFS)
    .narrated(true);

pub(super) const PLACE: &Rule = &Rule::new(text!("place"), Number)
    .description("{Who} chooses the DataNodes for a block's replicas.")
    .source(HDFS);

pub(super) const STORE: &Rule = &Rule::new(text!("store"), Number)
    .description("{Who} {who:has|have} written a replica to disk.")
    .source(HDFS);

pub(super) const ALONE: &Rule = &Rule::new(text!("alone"), Number)
    .description(
        "{Who} {who:times|time} out on the next DataNode in the pipeline and \
         {who:acknowledges|acknowledge} without it (HDFS would rebuild the pipeline).",
    )
    .source(FILE_WRITE);

pub(super) const ELSEWHERE: &Rule = &Rule::new(text!("elsewhere"), Request)
    .description(
        "{Who} times out on the first DataNode in the pipeline and requests a new pipeline (HDFS \
         would keep the remaining DataNodes).",
    )
    .source(FILE_WRITE);

pub(super) const ANEW: &Rule = &Rule::new(text!("anew"), Request)
    .description(
        "{Who} gets no response for the rest of its file and writes it again from the start.",
    )
    .source(OWN);

pub(super) const SUBMIT: &Rule = &Rule::new(text!("submit"), Request)
    .description(
        "{Who} {who:has|have} written the input and {who:submits a word count job|submit word \
         count jobs}.",
    )
    .source(MAP_REDUCE)
    .narrated(true);

pub(super) const SUBMIT_AGAIN: &Rule = &Rule::new(text!("submit-again"), Request)
    .description("{Who} times out and resubmits the job.")
    .source(MAP_REDUCE);

pub(super) const SPLIT: &Rule = &Rule::new(text!("split"), Request)
    .description("{Who} {who:creates|create} one map task per block, plus the reduce tasks.")
    .source(MAP_REDUCE)
    .narrated(true);

pub(super) const MAP: &Rule = &Rule::new(text!("map"), View)
    .description("{Who} assigns a map task, near its block if possible (data locality).")
    .source(MAP_REDUCE);

pub(super) const NO_BLOCK: &Rule = &Rule::new(text!("no-block"), View)
    .description(
        "{Who} cannot read any replica of a map task's input block, and the attempt fails.",
    )
    .source(TASK_FAILURE);

pub(super) const MAPPED: &Rule = &Rule::new(text!("mapped"), View)
    .description("{Who} {who:finishes|finish} a map task: the words of one block are counted.")
    .source(MAP_REDUCE);

pub(super) const REDUCE: &Rule = &Rule::new(text!("reduce"), View)
    .description("{Who} assigns a reduce task to a DataNode.")
    .source(MAP_REDUCE);

pub(super) const SHUFFLED: &Rule = &Rule::new(text!("shuffled"), View)
    .description(
        "{Who} {who:finishes|finish} the shuffle: {who:it has its|they have their} partition of \
         every map output.",
    )
    .source(MAP_REDUCE);

pub(super) const SILENT_SOURCE: &Rule = &Rule::new(text!("silent-source"), View)
    .description("{Who} {who:times|time} out while fetching a map output.")
    .source(FETCH_FAILURES);

pub(super) const UNREACHABLE: &Rule = &Rule::new(text!("unreachable"), View)
    .description(
        "{Who} {who:has|have} received three fetch failures for a map output and \
         {who:reschedules|reschedule} the map task.",
    )
    .source(FETCH_FAILURES)
    .narrated(true);

pub(super) const REDUCED: &Rule = &Rule::new(text!("reduced"), View)
    .description("{Who} {who:finishes|finish} a reduce task: the summed counts are stored in HDFS.")
    .source(MAP_REDUCE);

pub(super) const FINISH: &Rule = &Rule::new(text!("finish"), Request)
    .description("{Who} {who:marks|mark} the job as complete: all reduce tasks have finished.")
    .source(MAP_REDUCE)
    .narrated(true);

pub(super) const SHOW: &Rule = &Rule::new(text!("show"), Request)
    .description("{Who} {who:visualizes|visualize} the word counts.")
    .source(OWN);

pub(super) const BACK_UP: &Rule = &Rule::new(text!("back-up"), View)
    .description(
        "{Who} {who:launches|launch} a speculative attempt of a slow task on another DataNode.",
    )
    .source(BACKUPS)
    .narrated(true);

pub(super) const FIRST_COUNTS: &Rule = &Rule::new(text!("first-counts"), View)
    .description("{Who} accepts the first attempt to finish and kills the other.")
    .source(MAP_REDUCE);

pub(super) const AGAIN: &Rule = &Rule::new(text!("again"), View)
    .description("{Who} schedules a task for re-execution.")
    .source(MAP_REDUCE);

pub(super) const DEAD: &Rule = &Rule::new(text!("dead"), State)
    .description("{Who} has received no heartbeat from a DataNode within the timeout.")
    .source(HDFS);

pub(super) const REGISTER: &Rule = &Rule::new(text!("registered"), State)
    .description("{Who} receives a DataNode's block report.")
    .source(HDFS);

pub(super) const MEND: &Rule = &Rule::new(text!("mend"), Number)
    .description("{Who} schedules a new replica of an under-replicated block.")
    .source(GFS);

pub(super) const SPREAD: &Rule = &Rule::new(text!("spread"), Number)
    .description(
        "{Who} schedules a replica in another rack, because all replicas of a block share one \
         rack.",
    )
    .source(REPLICATION);

pub(super) const TOO_MANY: &Rule = &Rule::new(text!("too-many"), Number)
    .description("{Who} schedules the deletion of a replica that is no longer needed.")
    .source(REPLICATION);

pub(super) const BAD: &Rule = &Rule::new(text!("bad"), Number)
    .description("{Who} marks a replica as corrupted.")
    .source(REPLICATION);

pub(super) const SAFE: &Rule = &Rule::new(text!("out-of-safe-mode"), State)
    .description(
        "{Who} {who:has|have} learned the block locations and {who:leaves|leave} safe mode.",
    )
    .source(HDFS)
    .narrated(true);

pub(super) const TAKE_OVER: &Rule = &Rule::new(text!("take-over"), State)
    .description(
        "{Who} {who:times|time} out on the active NameNode and {who:starts|start} a failover (HDFS \
         uses ZooKeeper for this).",
    )
    .source(QJM)
    .narrated(true);

pub(super) const STEP_DOWN: &Rule = &Rule::new(text!("step-down"), State)
    .description("{Who} {who:learns|learn} of a newer epoch and {who:steps|step} down.")
    .source(QJM)
    .narrated(true);

pub(super) const REJECT: &Rule = &Rule::new(text!("reject-block"), Number)
    .description("{Who} {who:rejects|reject} a block whose checksum does not match.")
    .source("Apache Hadoop, BlockReceiver.shouldVerifyChecksum");

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("write", "File write"),
    ("place", "Replica placement"),
    ("store", "Replica write"),
    ("alone", "Pipeline recovery"),
    ("elsewhere", "Pipeline replacement"),
    ("anew", "File write retry"),
    ("submit", "Job submission"),
    ("submit-again", "Job resubmission"),
    ("split", "Input splitting"),
    ("map", "Map scheduling"),
    ("no-block", "Missing block"),
    ("mapped", "Map completion"),
    ("reduce", "Reduce scheduling"),
    ("shuffled", "Shuffle barrier"),
    ("silent-source", "Fetch failure"),
    ("unreachable", "Lost map output"),
    ("reduced", "Reduce completion"),
    ("finish", "Job completion"),
    ("show", "Result display"),
    ("back-up", "Speculative execution"),
    ("first-counts", "Atomic task commit"),
    ("again", "Task re-execution"),
    ("dead", "Heartbeat timeout"),
    ("registered", "Block report"),
    ("mend", "Re-replication"),
    ("spread", "Rack awareness"),
    ("too-many", "Excess replica deletion"),
    ("bad", "Corruption detection"),
    ("out-of-safe-mode", "Leaving safe mode"),
    ("take-over", "NameNode failover"),
    ("step-down", "Epoch fencing"),
    ("reject-block", "Checksum verification"),
];
