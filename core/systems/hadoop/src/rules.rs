//! The named rules of Hadoop, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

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

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const WRITE: &Rule = Rule::new(text!("write"), Request)
        .description(
            "{Who} {who:starts|start} writing {who:its input file|their input files} to HDFS.",
        )
        .source(HDFS)
        .narrated(true)
        .term("File write")
        .caption(text!("Store: the input file goes into HDFS."));

    pub(crate) const PLACE: &Rule = Rule::new(text!("place"), Number)
        .description("{Who} chooses the DataNodes for a block's replicas.")
        .source(HDFS)
        .term("Replica placement");

    pub(crate) const STORE: &Rule = Rule::new(text!("store"), Number)
        .description("{Who} {who:has|have} written a replica to disk.")
        .source(HDFS)
        .term("Replica write");

    pub(crate) const ALONE: &Rule = Rule::new(text!("alone"), Number)
        .description(
            "{Who} {who:times|time} out on the next DataNode in the pipeline and \
             {who:acknowledges|acknowledge} without it (HDFS would rebuild the pipeline).",
        )
        .source(FILE_WRITE)
        .term("Pipeline recovery")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the next DataNode in a pipeline.",
            "Timeout. {Who} {who:acknowledges|acknowledge} a block without the next DataNode.",
        ));

    pub(crate) const ELSEWHERE: &Rule = Rule::new(text!("elsewhere"), Request)
        .description(
            "{Who} times out on the first DataNode in the pipeline and requests a new pipeline \
             (HDFS would keep the remaining DataNodes).",
        )
        .source(FILE_WRITE)
        .term("Pipeline replacement")
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for a DataNode to store a block.",
                "Timeout. {Who} {who:asks|ask} for other DataNodes.",
            )
            .summary("When the write of a block timed out, the writer asked for other DataNodes."),
        );

    pub(crate) const ANEW: &Rule = Rule::new(text!("anew"), Request)
        .description(
            "{Who} gets no response for the rest of its file and writes it again from the start.",
        )
        .source(OWN)
        .term("File write retry")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the NameNode.",
            "Timeout. {Who} {who:starts|start} writing the file again.",
        ));

    pub(crate) const SUBMIT: &Rule = Rule::new(text!("submit"), Request)
        .description(
            "{Who} {who:has|have} written the input and {who:submits a word count job|submit word \
             count jobs}.",
        )
        .source(MAP_REDUCE)
        .narrated(true)
        .term("Job submission")
        .caption(text!("Submit: {who} {who:asks|ask} for a word count."));

    pub(crate) const SUBMIT_AGAIN: &Rule = Rule::new(text!("submit-again"), Request)
        .description("{Who} times out and resubmits the job.")
        .source(MAP_REDUCE)
        .term("Job resubmission");

    pub(crate) const SPLIT: &Rule = Rule::new(text!("split"), Request)
        .description("{Who} {who:creates|create} one map task per block, plus the reduce tasks.")
        .source(MAP_REDUCE)
        .narrated(true)
        .term("Input splitting")
        .untold();

    pub(crate) const MAP: &Rule = Rule::new(text!("map"), View)
        .description("{Who} assigns a map task, near its block if possible (data locality).")
        .source(MAP_REDUCE)
        .term("Map scheduling")
        .caption(text!("Map: each task counts one block's words."));

    pub(crate) const NO_BLOCK: &Rule = Rule::new(text!("no-block"), View)
        .description(
            "{Who} cannot read any replica of a map task's input block, and the attempt fails.",
        )
        .source(TASK_FAILURE)
        .term("Missing block");

    pub(crate) const MAPPED: &Rule = Rule::new(text!("mapped"), View)
        .description("{Who} {who:finishes|finish} a map task: the words of one block are counted.")
        .source(MAP_REDUCE)
        .term("Map completion")
        .caption(text!("Map: {who} {who:has|have} counted a block."));

    pub(crate) const REDUCE: &Rule = Rule::new(text!("reduce"), View)
        .description("{Who} assigns a reduce task to a DataNode.")
        .source(MAP_REDUCE)
        .term("Reduce scheduling");

    pub(crate) const SHUFFLED: &Rule = Rule::new(text!("shuffled"), View)
        .description(
            "{Who} {who:finishes|finish} the shuffle: {who:it has its|they have their} partition \
             of every map output.",
        )
        .source(MAP_REDUCE)
        .term("Shuffle barrier")
        .caption(text!(
            "Reduce: {who} {who:sums|sum} the counts into an output file."
        ));

    pub(crate) const SILENT_SOURCE: &Rule = Rule::new(text!("silent-source"), View)
        .description("{Who} {who:times|time} out while fetching a map output.")
        .source(FETCH_FAILURES)
        .term("Fetch failure")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the output of a map task.",
            "Timeout. {Who} {who:reports|report} that a map output cannot be fetched.",
        ));

    pub(crate) const UNREACHABLE: &Rule = Rule::new(text!("unreachable"), View)
        .description(
            "{Who} {who:has|have} received three fetch failures for a map output and \
             {who:reschedules|reschedule} the map task.",
        )
        .source(FETCH_FAILURES)
        .narrated(true)
        .term("Lost map output");

    pub(crate) const REDUCED: &Rule = Rule::new(text!("reduced"), View)
        .description(
            "{Who} {who:finishes|finish} a reduce task: the summed counts are stored in HDFS.",
        )
        .source(MAP_REDUCE)
        .term("Reduce completion");

    pub(crate) const FINISH: &Rule = Rule::new(text!("finish"), Request)
        .description("{Who} {who:marks|mark} the job as complete: all reduce tasks have finished.")
        .source(MAP_REDUCE)
        .narrated(true)
        .term("Job completion")
        .caption(text!("Result: all reduce tasks have finished."));

    pub(crate) const SHOW: &Rule = Rule::new(text!("show"), Request)
        .description("{Who} {who:visualizes|visualize} the word counts.")
        .source(OWN)
        .term("Result display");

    pub(crate) const BACK_UP: &Rule = Rule::new(text!("back-up"), View)
        .description(
            "{Who} {who:launches|launch} a speculative attempt of a slow task on another DataNode.",
        )
        .source(BACKUPS)
        .narrated(true)
        .term("Speculative execution")
        .caption(text!("Speculation: a slow task gets a second attempt."))
        .cue(
            Cue::recovery(
                "{Who} {who:starts|start} a second attempt of a slow task: speculative execution.",
            )
            .summary(
                "When a task was slow, the NameNode started a second attempt (speculative \
                 execution).",
            ),
        );

    pub(crate) const FIRST_COUNTS: &Rule = Rule::new(text!("first-counts"), View)
        .description("{Who} accepts the first attempt to finish and kills the other.")
        .source(MAP_REDUCE)
        .term("Atomic task commit");

    pub(crate) const AGAIN: &Rule = Rule::new(text!("again"), View)
        .description("{Who} schedules a task for re-execution.")
        .source(MAP_REDUCE)
        .term("Task re-execution")
        .cue(
            Cue::recovery("The lost tasks are scheduled again.")
                .summary("When a task failed or was lost, the NameNode scheduled it again."),
        );

    pub(crate) const DEAD: &Rule = Rule::new(text!("dead"), State)
        .description("{Who} has received no heartbeat from a DataNode within the timeout.")
        .source(HDFS)
        .term("Heartbeat timeout");

    pub(crate) const REGISTER: &Rule = Rule::new(text!("registered"), State)
        .description("{Who} receives a DataNode's block report.")
        .source(HDFS)
        .term("Block report");

    pub(crate) const MEND: &Rule = Rule::new(text!("mend"), Number)
        .description("{Who} schedules a new replica of an under-replicated block.")
        .source(GFS)
        .term("Re-replication")
        .cue(
            Cue::recovery("{Who} {who:orders|order} new copies of the under-replicated blocks.")
                .summary(
                    "When a block had too few replicas, the NameNode ordered another replica.",
                ),
        );

    pub(crate) const SPREAD: &Rule = Rule::new(text!("spread"), Number)
        .description(
            "{Who} schedules a replica in another rack, because all replicas of a block share one \
             rack.",
        )
        .source(REPLICATION)
        .term("Rack awareness");

    pub(crate) const TOO_MANY: &Rule = Rule::new(text!("too-many"), Number)
        .description("{Who} schedules the deletion of a replica that is no longer needed.")
        .source(REPLICATION)
        .term("Excess replica deletion");

    pub(crate) const BAD: &Rule = Rule::new(text!("bad"), Number)
        .description("{Who} marks a replica as corrupted.")
        .source(REPLICATION)
        .term("Corruption detection");

    pub(crate) const SAFE: &Rule = Rule::new(text!("out-of-safe-mode"), State)
        .description(
            "{Who} {who:has|have} learned the block locations and {who:leaves|leave} safe mode.",
        )
        .source(HDFS)
        .narrated(true)
        .term("Leaving safe mode")
        .cue(
            Cue::recovery(
                "{Who} {who:knows|know} where the blocks are, and {who:leaves|leave} safe mode.",
            )
            .summary("The NameNode waited in safe mode for the DataNodes to report their blocks."),
        );

    pub(crate) const TAKE_OVER: &Rule = Rule::new(text!("take-over"), State)
        .description(
            "{Who} {who:times|time} out on the active NameNode and {who:starts|start} a failover \
             (HDFS uses ZooKeeper for this).",
        )
        .source(QJM)
        .narrated(true)
        .term("NameNode failover")
        .cue(
            Cue::detection(
                "{Who} {who:hears|hear} nothing from the active NameNode.",
                "Timeout. {Who} {who:starts|start} a failover.",
            )
            .summary(
                "When the standby NameNode heard nothing from the active one, it started a \
                 failover.",
            ),
        );

    pub(crate) const STEP_DOWN: &Rule = Rule::new(text!("step-down"), State)
        .description("{Who} {who:learns|learn} of a newer epoch and {who:steps|step} down.")
        .source(QJM)
        .narrated(true)
        .term("Epoch fencing");

    pub(crate) const REJECT: &Rule = Rule::new(text!("reject-block"), Number)
        .description("{Who} {who:rejects|reject} a block whose checksum does not match.")
        .source("Apache Hadoop, BlockReceiver.shouldVerifyChecksum")
        .term("Checksum verification");
);
