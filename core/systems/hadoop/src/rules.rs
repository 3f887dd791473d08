//! The named rules of Hadoop, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::shared::rules::rules;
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

rules! {
    WRITE = text!("write"), "{Who} {who:starts|start} writing {who:its input file|their input files} to HDFS.", HDFS, Request, told;
    PLACE = text!("place"), "{Who} chooses the DataNodes for a block's replicas.", HDFS, Number;
    STORE = text!("store"), "{Who} {who:has|have} written a replica to disk.", HDFS, Number;
    ALONE = text!("alone"), "{Who} {who:times|time} out on the next DataNode in the pipeline and \
        {who:acknowledges|acknowledge} without it (HDFS would rebuild the pipeline).", FILE_WRITE, Number;
    ELSEWHERE = text!("elsewhere"), "{Who} times out on the first DataNode in the pipeline and requests a new pipeline (HDFS would keep the remaining DataNodes).", FILE_WRITE, Request;
    ANEW = text!("anew"), "{Who} gets no response for the rest of its file and writes it again from the start.", OWN, Request;
    SUBMIT = text!("submit"), "{Who} {who:has|have} written the input and {who:submits a word count job|submit word count jobs}.", MAP_REDUCE, Request, told;
    SUBMIT_AGAIN = text!("submit-again"), "{Who} times out and resubmits the job.", MAP_REDUCE, Request;
    SPLIT = text!("split"), "{Who} {who:creates|create} one map task per block, plus the reduce tasks.", MAP_REDUCE, Request, told;
    MAP = text!("map"), "{Who} assigns a map task, near its block if possible (data locality).", MAP_REDUCE, View;
    NO_BLOCK = text!("no-block"), "{Who} cannot read any replica of a map task's input block, and the attempt fails.", TASK_FAILURE, View;
    MAPPED = text!("mapped"), "{Who} {who:finishes|finish} a map task: the words of one block are counted.", MAP_REDUCE, View;
    REDUCE = text!("reduce"), "{Who} assigns a reduce task to a DataNode.", MAP_REDUCE, View;
    SHUFFLED = text!("shuffled"), "{Who} {who:finishes|finish} the shuffle: {who:it has its|they have their} partition of \
        every map output.", MAP_REDUCE, View;
    SILENT_SOURCE = text!("silent-source"), "{Who} {who:times|time} out while fetching a map output.", FETCH_FAILURES, View;
    UNREACHABLE = text!("unreachable"), "{Who} {who:has|have} received three fetch failures for a map output and \
        {who:reschedules|reschedule} the map task.", FETCH_FAILURES, View, told;
    REDUCED = text!("reduced"), "{Who} {who:finishes|finish} a reduce task: the summed counts are stored in HDFS.", MAP_REDUCE, View;
    FINISH = text!("finish"), "{Who} {who:marks|mark} the job as complete: all reduce tasks have finished.", MAP_REDUCE, Request, told;
    SHOW = text!("show"), "{Who} {who:visualizes|visualize} the word counts.", OWN, Request;
    BACK_UP = text!("back-up"), "{Who} {who:launches|launch} a speculative attempt of a slow task on another DataNode.", BACKUPS, View, told;
    FIRST_COUNTS = text!("first-counts"), "{Who} accepts the first attempt to finish and kills the other.", MAP_REDUCE, View;
    AGAIN = text!("again"), "{Who} schedules a task for re-execution.", MAP_REDUCE, View;
    DEAD = text!("dead"), "{Who} has received no heartbeat from a DataNode within the timeout.", HDFS, State;
    REGISTER = text!("registered"), "{Who} receives a DataNode's block report.", HDFS, State;
    MEND = text!("mend"), "{Who} schedules a new replica of an under-replicated block.", GFS, Number;
    SPREAD = text!("spread"), "{Who} schedules a replica in another rack, because all replicas of a block share one rack.", REPLICATION, Number;
    TOO_MANY = text!("too-many"), "{Who} schedules the deletion of a replica that is no longer needed.", REPLICATION, Number;
    BAD = text!("bad"), "{Who} marks a replica as corrupted.", REPLICATION, Number;
    SAFE = text!("out-of-safe-mode"), "{Who} {who:has|have} learned the block locations and {who:leaves|leave} safe mode.", HDFS, State, told;
    TAKE_OVER = text!("take-over"), "{Who} {who:times|time} out on the active NameNode and {who:starts|start} a failover (HDFS uses ZooKeeper for this).", QJM, State, told;
    STEP_DOWN = text!("step-down"), "{Who} {who:learns|learn} of a newer epoch and {who:steps|step} down.", QJM, State, told;
    REJECT = text!("reject-block"), "{Who} {who:rejects|reject} a block whose checksum does not match.", HDFS, Number;
}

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
