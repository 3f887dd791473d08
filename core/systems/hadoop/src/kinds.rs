//! The message kinds of Hadoop, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, text};

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &[BLOCK.name, ASSIGN.name, PARTITION.name, DATA.name];

declare!(
    /// All message kinds of Hadoop.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const ALLOCATE: Kind = Kind::new(
        text!("allocate"),
        'A',
        Request,
        "asks the NameNode to allocate the next block of a file",
    )
    .titled(text!("addBlock"))
    .with_article("an addBlock request");

    pub(crate) const PLACED: Kind = Kind::new(
        text!("placed"),
        'P',
        Number,
        "lists the DataNodes of a block's write pipeline",
    )
    .titled(text!("addBlock reply"))
    .with_article("an addBlock reply");

    pub(crate) const BLOCK: Kind = Kind::new(
        text!("block"),
        'B',
        Number,
        "carries a block to the next DataNode in the write pipeline",
    )
    .titled(text!("writeBlock"))
    .with_article("a writeBlock request");

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'K',
        Number,
        "confirms that the sender and the DataNodes after it in the pipeline have stored a block",
    )
    .with_article("an acknowledgement");

    pub(crate) const RECEIVED: Kind = Kind::new(
        text!("received"),
        'V',
        Number,
        "tells the NameNode that a DataNode has stored a replica",
    )
    .titled(text!("blockReceived"))
    .with_article("a blockReceived message");

    pub(crate) const COMPLETE: Kind = Kind::new(
        text!("complete"),
        'C',
        Request,
        "asks the NameNode to close a fully written file",
    )
    .with_article("a request to complete a file");

    pub(crate) const COMPLETED: Kind = Kind::new(
        text!("completed"),
        'D',
        Request,
        "confirms that a file is closed",
    )
    .titled(text!("complete reply"))
    .with_article("a file completion reply");

    pub(crate) const SUBMIT: Kind = Kind::new(
        text!("submit"),
        'S',
        Request,
        "requests a word count job on the client's file",
    )
    .titled(text!("submit job"))
    .with_article("a job submission");

    pub(crate) const ASSIGN: Kind = Kind::new(
        text!("assign"),
        'T',
        View,
        "launches a map or reduce task on a DataNode",
    )
    .titled(text!("launch task"))
    .with_article("a task assignment");

    pub(crate) const MAP_DONE: Kind = Kind::new(
        text!("map-done"),
        'M',
        View,
        "says that a map task has finished and its output is on the sender's local disk",
    )
    .titled(text!("map done"))
    .with_article("a map completion report");

    pub(crate) const MAP_FAILED: Kind = Kind::new(
        text!("map-failed"),
        'f',
        View,
        "says that a map task could not read any replica of its input block",
    )
    .titled(text!("map failed"))
    .with_article("a map failure report");

    pub(crate) const FETCH: Kind = Kind::new(
        text!("fetch"),
        'F',
        View,
        "requests a reduce task's partition of one map output",
    )
    .titled(text!("shuffle fetch"))
    .with_article("a shuffle fetch")
    .caption(text!("Shuffle: reduce tasks fetch counts, to add them up."));

    pub(crate) const PARTITION: Kind = Kind::new(
        text!("partition"),
        'p',
        View,
        "carries one partition of a map task's intermediate results to its reduce task",
    )
    .titled(text!("map output"))
    .with_article("a map output");

    pub(crate) const FETCH_FAILED: Kind = Kind::new(
        text!("fetch-failed"),
        'x',
        View,
        "says that a reduce task could not fetch a map output",
    )
    .titled(text!("fetch failed"))
    .with_article("a fetch failure report");

    pub(crate) const MOVED: Kind = Kind::new(
        text!("moved"),
        'm',
        View,
        "tells a reduce task which DataNode now holds a map output",
    )
    .titled(text!("output location"))
    .with_article("an output location");

    pub(crate) const REDUCE_DONE: Kind = Kind::new(
        text!("reduce-done"),
        'R',
        View,
        "says that a reduce task has finished and its output is stored in HDFS",
    )
    .titled(text!("reduce done"))
    .with_article("a reduce completion report");

    pub(crate) const KILL: Kind = Kind::new(
        text!("kill"),
        'k',
        View,
        "stops a task attempt that is no longer needed",
    )
    .titled(text!("kill task"))
    .with_article("a kill command");

    pub(crate) const FINISHED: Kind = Kind::new(
        text!("finished"),
        'E',
        Request,
        "tells the client that its job has finished",
    )
    .titled(text!("job done"))
    .with_article("a job completion notice");

    pub(crate) const LOCATE: Kind = Kind::new(
        text!("locate"),
        'L',
        Request,
        "asks the NameNode where the job's output blocks are",
    )
    .titled(text!("getBlockLocations"))
    .with_article("a getBlockLocations request");

    pub(crate) const LOCATED: Kind = Kind::new(
        text!("located"),
        'l',
        Request,
        "lists the DataNodes that hold each output block",
    )
    .titled(text!("locations reply"))
    .with_article("a getBlockLocations reply");

    pub(crate) const READ: Kind =
        Kind::new(text!("read"), 'r', Number, "asks a DataNode for a block")
            .titled(text!("readBlock"))
            .with_article("a readBlock request");

    pub(crate) const DATA: Kind = Kind::new(
        text!("data"),
        'd',
        Number,
        "carries the contents of a block",
    )
    .titled(text!("readBlock reply"))
    .with_article("a readBlock reply");

    pub(crate) const REGISTER: Kind = Kind::new(
        text!("register"),
        'G',
        State,
        "registers a DataNode with a NameNode and lists the blocks it holds",
    )
    .titled(text!("block report"))
    .with_article("a block report");

    pub(crate) const REGISTER_AGAIN: Kind = Kind::new(
        text!("register-again"),
        'g',
        State,
        "asks a DataNode that the NameNode does not know for a block report",
    )
    .titled(text!("re-register"))
    .with_article("a re-register command");

    pub(crate) const HEARTBEAT: Kind = Kind::new(
        text!("heartbeat"),
        'H',
        State,
        "shows that a DataNode is alive and reports the progress of its tasks",
    )
    .with_article("a heartbeat");

    pub(crate) const REPLICATE: Kind = Kind::new(
        text!("replicate"),
        'Y',
        Number,
        "tells a DataNode to copy a block to another DataNode",
    )
    .with_article("a replicate command");

    pub(crate) const DELETE: Kind = Kind::new(
        text!("delete"),
        'X',
        Number,
        "tells a DataNode to delete a replica",
    )
    .with_article("a delete command");

    pub(crate) const BAD_COPY: Kind = Kind::new(
        text!("bad-copy"),
        'b',
        Number,
        "reports a replica whose checksum does not match",
    )
    .titled(text!("reportBadBlocks"))
    .with_article("a reportBadBlocks message");

    pub(crate) const EDIT: Kind = Kind::new(
        text!("edit"),
        'e',
        State,
        "carries the active NameNode's metadata changes to the standby or a JournalNode",
    )
    .titled(text!("edit log"))
    .with_article("an edit log message");

    pub(crate) const EDITED: Kind = Kind::new(
        text!("edited"),
        'w',
        State,
        "says how many edit log entries the sender has stored",
    )
    .titled(text!("edit log ack"))
    .with_article("an edit log ack");

    pub(crate) const EPOCH: Kind = Kind::new(
        text!("epoch"),
        'O',
        State,
        "asks a JournalNode to accept the sender as the active NameNode in a new epoch",
    )
    .titled(text!("newEpoch"))
    .with_article("a newEpoch request");

    pub(crate) const PROMISED: Kind = Kind::new(
        text!("promised"),
        'o',
        State,
        "promises to reject older epochs (fencing) and returns the sender's edit log",
    )
    .titled(text!("newEpoch reply"))
    .with_article("a newEpoch reply");
);
