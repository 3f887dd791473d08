//! The textbook failure models of nodes and networks.
//!
//! The classes are those of Cristian, *Understanding fault-tolerant distributed systems*, CACM
//! 1991, and Tanenbaum & van Steen, *Distributed systems*, chapter 8. Omission failures are listed
//! three times, once for each cause.

/// A class of failure.
pub struct Failure {
    /// The name of the class in textbooks.
    pub title: &'static str,
    /// A description of the failure.
    pub description: &'static str,
    /// How other nodes can distinguish this class from the others, if at all.
    pub detection: &'static str,
}

/// All classes, from the mildest to the most severe.
pub const ALL: &[Failure] = &[
    FAIL_STOP,
    FAIL_RESTART,
    FAIL_SILENT,
    ROUTER_QUEUE,
    CORRUPTION,
    RECEIVE_BUFFER,
    TIMING,
    PARTITION,
    BYZANTINE,
];

/// A fail-stop failure.
pub const FAIL_STOP: Failure = Failure {
    title: "Crash (fail-stop)",
    description: "A node crashes and stays down.",
    detection: "Other nodes see only that its messages stop. In an asynchronous network, they cannot \
        distinguish it from a slow node.",
};

/// A fail-restart failure.
pub const FAIL_RESTART: Failure = Failure {
    title: "Fail-restart",
    description: "A node crashes and restarts from the state on its disk.",
    detection: "Its messages resume, but its state may be stale. Other nodes cannot see which state it lost.",
};

/// A fail-silent failure.
pub const FAIL_SILENT: Failure = Failure {
    title: "Fail-silent",
    description: "A node keeps running, but sends nothing.",
    detection: "Other nodes cannot distinguish this from a crash.",
};

/// An omission at a router's full queue.
pub const ROUTER_QUEUE: Failure = Failure {
    title: "Omission: router queue full",
    description: "Some of a node's outgoing messages are lost because its router's queue overflows.",
    detection: "Other messages still arrive, so it is not a crash. Recipients cannot tell what caused an omission.",
};

/// An omission by corruption.
pub const CORRUPTION: Failure = Failure {
    title: "Omission: message corrupted",
    description: "Some of a node's outgoing messages are corrupted in transit and discarded.",
    detection: "The recipient's checksum detects the corruption. To the protocol it is a lost message.",
};

/// An omission at a full receive buffer.
pub const RECEIVE_BUFFER: Failure = Failure {
    title: "Omission: receive buffer full",
    description: "Some of a node's incoming messages are lost because its receive buffer overflows.",
    detection: "The sender cannot distinguish this from a loss in transit.",
};

/// A timing failure.
pub const TIMING: Failure = Failure {
    title: "Timing failure",
    description: "A node responds correctly, but too late.",
    detection: "Its messages arrive eventually. Until they do, it is indistinguishable from a crash.",
};

/// A network partition.
pub const PARTITION: Failure = Failure {
    title: "Network partition",
    description: "The network splits into subnetworks that cannot communicate. The nodes in each keep running.",
    detection: "To each side, the other appears to have crashed, until the partition heals.",
};

/// A Byzantine failure.
pub const BYZANTINE: Failure = Failure {
    title: "Byzantine failure",
    description: "A node behaves arbitrarily, or even maliciously.",
    detection: "If messages are signed, two conflicting ones prove it. A node that received only one of \
        them cannot tell.",
};
