//! The message kinds of Hadoop, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &["block", "assign", "partition", "data"];

/// All message kinds, indexed by kind number.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("allocate"),
        'A',
        Request,
        "asks the NameNode to allocate the next block of a file",
    )
    .titled(text!("addBlock"))
    .with_article("an addBlock request"),
    Kind::new(
        text!("placed"),
        'P',
        Number,
        "lists the DataNodes of a block's write pipeline",
    )
    .titled(text!("addBlock reply"))
    .with_article("an addBlock reply"),
    Kind::new(
        text!("block"),
        'B',
        Number,
        "carries a block to the next DataNode in the write pipeline",
    )
    .titled(text!("writeBlock"))
    .with_article("a writeBlock request"),
    Kind::new(
        text!("ack"),
        'K',
        Number,
        "confirms that the sender and the DataNodes after it in the pipeline have stored a block",
    )
    .with_article("an acknowledgement"),
    Kind::new(
        text!("received"),
        'V',
        Number,
        "tells the NameNode that a DataNode has stored a replica",
    )
    .titled(text!("blockReceived"))
    .with_article("a blockReceived message"),
    Kind::new(
        text!("complete"),
        'C',
        Request,
        "asks the NameNode to close a fully written file",
    )
    .with_article("a request to complete a file"),
    Kind::new(
        text!("completed"),
        'D',
        Request,
        "confirms that a file is closed",
    )
    .titled(text!("complete reply"))
    .with_article("a file completion reply"),
    Kind::new(
        text!("submit"),
        'S',
        Request,
        "requests a word count job on the client's file",
    )
    .titled(text!("submit job"))
    .with_article("a job submission"),
    Kind::new(
        text!("assign"),
        'T',
        View,
        "launches a map or reduce task on a DataNode",
    )
    .titled(text!("launch task"))
    .with_article("a task assignment"),
    Kind::new(
        text!("map-done"),
        'M',
        View,
        "says that a map task has finished and its output is on the sender's local disk",
    )
    .titled(text!("map done"))
    .with_article("a map completion report"),
    Kind::new(
        text!("map-failed"),
        'f',
        View,
        "says that a map task could not read any replica of its input block",
    )
    .titled(text!("map failed"))
    .with_article("a map failure report"),
    Kind::new(
        text!("fetch"),
        'F',
        View,
        "requests a reduce task's partition of one map output",
    )
    .titled(text!("shuffle fetch"))
    .with_article("a shuffle fetch"),
    Kind::new(
        text!("partition"),
        'p',
        View,
        "carries one partition of a map task's intermediate results to its reduce task",
    )
    .titled(text!("map output"))
    .with_article("a map output"),
    Kind::new(
        text!("fetch-failed"),
        'x',
        View,
        "says that a reduce task could not fetch a map output",
    )
    .titled(text!("fetch failed"))
    .with_article("a fetch failure report"),
    Kind::new(
        text!("moved"),
        'm',
        View,
        "tells a reduce task which DataNode now holds a map output",
    )
    .titled(text!("output location"))
    .with_article("an output location"),
    Kind::new(
        text!("reduce-done"),
        'R',
        View,
        "says that a reduce task has finished and its output is stored in HDFS",
    )
    .titled(text!("reduce done"))
    .with_article("a reduce completion report"),
    Kind::new(
        text!("kill"),
        'k',
        View,
        "stops a task attempt that is no longer needed",
    )
    .titled(text!("kill task"))
    .with_article("a kill command"),
    Kind::new(
        text!("finished"),
        'E',
        Request,
        "tells the client that its job has finished",
    )
    .titled(text!("job done"))
    .with_article("a job completion notice"),
    Kind::new(
        text!("locate"),
        'L',
        Request,
        "asks the NameNode where the job's output blocks are",
    )
    .titled(text!("getBlockLocations"))
    .with_article("a getBlockLocations request"),
    Kind::new(
        text!("located"),
        'l',
        Request,
        "lists the DataNodes that hold each output block",
    )
    .titled(text!("locations reply"))
    .with_article("a getBlockLocations reply"),
    Kind::new(text!("read"), 'r', Number, "asks a DataNode for a block")
        .titled(text!("readBlock"))
        .with_article("a readBlock request"),
    Kind::new(
        text!("data"),
        'd',
        Number,
        "carries the contents of a block",
    )
    .titled(text!("readBlock reply"))
    .with_article("a readBlock reply"),
    Kind::new(
        text!("register"),
        'G',
        State,
        "registers a DataNode with a NameNode and lists the blocks it holds",
    )
    .titled(text!("block report"))
    .with_article("a block report"),
    Kind::new(
        text!("register-again"),
        'g',
        State,
        "asks a DataNode that the NameNode does not know for a block report",
    )
    .titled(text!("re-register"))
    .with_article("a re-register command"),
    Kind::new(
        text!("heartbeat"),
        'H',
        State,
        "shows that a DataNode is alive and reports the progress of its tasks",
    )
    .with_article("a heartbeat"),
    Kind::new(
        text!("replicate"),
        'Y',
        Number,
        "tells a DataNode to copy a block to another DataNode",
    )
    .with_article("a replicate command"),
    Kind::new(
        text!("delete"),
        'X',
        Number,
        "tells a DataNode to delete a replica",
    )
    .with_article("a delete command"),
    Kind::new(
        text!("bad-copy"),
        'b',
        Number,
        "reports a replica whose checksum does not match",
    )
    .titled(text!("reportBadBlocks"))
    .with_article("a reportBadBlocks message"),
    Kind::new(
        text!("edit"),
        'e',
        State,
        "carries the active NameNode's metadata changes to the standby or a JournalNode",
    )
    .titled(text!("edit log"))
    .with_article("an edit log message"),
    Kind::new(
        text!("edited"),
        'w',
        State,
        "says how many edit log entries the sender has stored",
    )
    .titled(text!("edit log ack"))
    .with_article("an edit log ack"),
    Kind::new(
        text!("epoch"),
        'O',
        State,
        "asks a JournalNode to accept the sender as the active NameNode in a new epoch",
    )
    .titled(text!("newEpoch"))
    .with_article("a newEpoch request"),
    Kind::new(
        text!("promised"),
        'o',
        State,
        "promises to reject older epochs (fencing) and returns the sender's edit log",
    )
    .titled(text!("newEpoch reply"))
    .with_article("a newEpoch reply"),
];
