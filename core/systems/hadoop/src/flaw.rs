//! Deliberate bugs of Hadoop, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// The completed map tasks of a dead DataNode are not re-executed.
pub const KEEPS_LOST_MAPS: &str = "keeps-lost-maps";
/// Map and reduce tasks share slots, so waiting reduce tasks can starve map tasks.
pub const ONE_KIND_OF_SLOT: &str = "one-kind-of-slot";
/// A DataNode waits without a timeout for the rest of its pipeline.
pub const PATIENT_PIPELINE: &str = "patient-pipeline";
/// A restarted NameNode re-replicates blocks while it is still in safe mode.
pub const MENDS_AT_ONCE: &str = "mends-at-once";
/// A restarted NameNode trusts the replica locations that it knew before.
pub const PLACES_ON_DISK: &str = "places-on-disk";
/// All replicas of a block are placed in one rack.
pub const ONE_RACK: &str = "one-rack";
/// A DataNode sends no heartbeat while it runs a task.
pub const SILENT_AT_WORK: &str = "silent-at-work";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    REDUCES_EARLY,
    KEEPS_LOST_MAPS,
    MISSES_BLINKS,
    COUNTS_BOTH,
    ONE_KIND_OF_SLOT,
    WAITS_FOR_EVER,
    PATIENT_PIPELINE,
    MENDS_AT_ONCE,
    PLACES_ON_DISK,
    ONE_RACK,
    SILENT_AT_WORK,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// Reduce tasks run while one map task is unfinished.
    pub const REDUCES_EARLY: RemovableRule =
        RemovableRule::new("reduces-early", properties::COUNTS)
            .term("Shuffle barrier")
            .counterexample(include_str!("../counterexamples/reduces-early.json"))
            .title("Reduce before the last map task has finished")
            .rule("A reduce task runs only after it has fetched its partition from every map task.")
            .omission(
                "{Who} starts reduce task {task} with the output of only {count} of {all} map \
                 tasks.",
            )
            .source("Dean & Ghemawat, MapReduce, OSDI 2004, section 3.1")
            .hint(
                "No fault is needed. Let the job finish, and compare the word counts with the \
                 input.",
            );

    /// Every attempt of a task is committed.
    pub const COUNTS_BOTH: RemovableRule =
        RemovableRule::new("counts-both", properties::COUNTED_ONCE)
            .term("Atomic task commit")
            .counterexample(include_str!("../counterexamples/counts-both.json"))
            .title("Commit every attempt of a task")
            .rule("Only the first attempt of a task to finish is committed.")
            .omission(
                "{Who} commits reduce task {task} from {from}, although it has already committed \
                 that task from {first}.",
            )
            .source("Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3")
            .hint(
                "Slow down a DataNode during its reduce task, just enough that both it and the \
                 speculative attempt finish before the job does.",
            )
            .setup(r#"{ "settings": { "backups": "near-end", "reduces": 4 } }"#)
            .needs(&[settings::BACKUPS.is(&["near-end", "gap", "late"])]);

    /// A DataNode that restarts before it is declared dead is assumed to keep its tasks.
    pub const MISSES_BLINKS: RemovableRule =
        RemovableRule::new("misses-blinks", properties::PROGRESS)
            .term("Task re-execution")
            .counterexample(include_str!("../counterexamples/misses-blinks.json"))
            .title("Overlook a quick restart")
            .rule(
                "The tasks of a DataNode that has restarted are scheduled again, even if it was \
                 never declared dead.",
            )
            .omission(
                "{Who} overlooks that {from} has restarted and lost its work, and still expects \
                 {count:# task|# tasks} from it.",
            )
            .source(
                "This simulator's extension of Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
            )
            .hint(
                "Crash a DataNode during its task, and restart it before it is declared dead. Then \
                 let the run continue for some minutes.",
            );

    /// Lost commands and reports are not recovered from heartbeats or timeouts.
    pub const WAITS_FOR_EVER: RemovableRule =
        RemovableRule::new("waits-for-ever", properties::PROGRESS)
            .term("Task reconciliation")
            .counterexample(include_str!("../counterexamples/waits-for-ever.json"))
            .title("Never recover a lost command")
            .rule(
                "The master compares each heartbeat with the tasks that it has assigned, and \
                 schedules a missing task again.",
            )
            .omission(
                "{Who} ignores a heartbeat from {from}, which shows that {count:# task assigned to \
                 it is|# tasks assigned to it are} not running.",
            )
            .source(
                "This simulator's extension of Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3",
            )
            .hint(
                "Lose the message that assigns a task. Then let the run continue for some minutes.",
            );
);
