//! Defines the inputs and outputs of a step, which form the interface between the simulator and a
//! user's program.

use std::fmt;
use std::rc::Rc;

/// A service that Maelstrom offers to programs. `runtime/cluster.js` has the same names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    /// A linearizable key-value store.
    LinKv,
    /// A sequentially consistent key-value store.
    SeqKv,
    /// A last-write-wins key-value store.
    LwwKv,
    /// A linearizable timestamp oracle.
    LinTso,
}

impl Service {
    /// All services.
    pub const ALL: [Self; 4] = [Self::LinKv, Self::SeqKv, Self::LwwKv, Self::LinTso];

    /// Returns the service's name in messages.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::LinKv => "lin-kv",
            Self::SeqKv => "seq-kv",
            Self::LwwKv => "lww-kv",
            Self::LinTso => "lin-tso",
        }
    }

    /// Returns the service with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|service| service.name() == name)
    }
}

/// A node as programs name it: `n0`, `c0` or `lin-kv`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Address {
    /// The server with this index.
    Server(u32),
    /// The client with this index.
    Client(u32),
    /// A service.
    Service(Service),
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Server(index) => write!(f, "n{index}"),
            Self::Client(index) => write!(f, "c{index}"),
            Self::Service(service) => f.write_str(service.name()),
        }
    }
}

/// The clocks and randomness of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// The node's clock, in microseconds.
    pub local: i64,
    /// The node's monotonic clock, in microseconds.
    pub monotonic: i64,
    /// The seed of `Math.random`.
    pub random: u64,
}

/// What a server knows when it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Start {
    /// The server's index among the servers.
    pub index: u32,
    /// The number of servers.
    pub servers: u32,
    /// The number of clients.
    pub clients: u32,
    /// The number of the server's earlier starts, which keeps `msg_id` unique.
    pub restarts: u32,
    /// The secret from which the signatures of this run are made. No program can read it.
    pub secret: u64,
    /// The contents of the disk, as keys with JSON texts. A later entry overrides an earlier one
    /// with the same key.
    pub disk: Vec<(Rc<str>, Rc<str>)>,
    /// The neighbours of each server as JSON, if a `topology` message is due.
    pub topology: Option<String>,
}

/// The cause of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// Runs the main file, then delivers `init` and `topology`. This is the first input.
    Start(Start),
    /// A message arrives.
    Message {
        /// The sender.
        src: Address,
        /// A JSON object.
        body: Rc<str>,
    },
    /// A client's request arrives from a server. The program cannot tell it from a `Message`.
    Forwarded {
        /// The client.
        src: Address,
        /// A JSON object.
        body: Rc<str>,
    },
    /// The timer with this number fires.
    Timer(u32),
}

/// An effect of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Sends a message.
    Send {
        /// An existing node, possibly the sender.
        dest: Address,
        /// The body's `type`.
        kind: Rc<str>,
        /// A JSON object.
        body: Rc<str>,
    },
    /// Sends a message under a client's name. The caller must check that the client sent it.
    Forward {
        /// The index of an existing client.
        client: u32,
        /// An existing server, possibly the sender, or a service.
        dest: Address,
        /// The body's `type`.
        kind: Rc<str>,
        /// A JSON object.
        body: Rc<str>,
    },
    /// Sets a timer that fires once.
    SetTimer {
        /// The timer's number, which an interval reuses.
        id: u32,
        /// The delay in milliseconds, which is at least 1.
        ms: u32,
    },
    /// Cancels a timer.
    ClearTimer(u32),
    /// Writes to the disk.
    Write {
        /// The key.
        key: Rc<str>,
        /// A JSON text.
        value: Rc<str>,
    },
    /// Sets a field of the server's card.
    Show {
        /// The field.
        key: Rc<str>,
        /// A JSON text.
        value: Rc<str>,
    },
    /// Prints a line.
    Log(Rc<str>),
}

/// The result of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// The step's effects, in order. A step that exceeds a limit keeps only the end of its log.
    pub outputs: Vec<Output>,
    /// The error that stopped the program.
    pub failure: Option<Failure>,
    /// The work that the step took, in ticks.
    pub ticks: u32,
}

/// An error that stops a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The category of the error.
    pub kind: FailureKind,
    /// The file of the program, if known.
    pub file: Option<String>,
    /// The line, from 1, if known.
    pub line: Option<u32>,
    /// The explanation.
    pub message: String,
}

impl Failure {
    /// Creates a failure that has no place in the program.
    pub fn new(kind: FailureKind, message: impl Into<String>) -> Self {
        Self {
            kind,
            file: None,
            line: None,
            message: message.into(),
        }
    }
}

/// The category of a [`Failure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureKind {
    /// A file does not compile.
    Syntax,
    /// An exception or a rejection was not handled.
    Exception,
    /// Too many ticks.
    Steps,
    /// Too much memory.
    Memory,
    /// Too many nested calls.
    Stack,
    /// An invalid message, or too much output.
    Message,
    /// Too many messages or timers in a short time.
    Storm,
    /// The machine is out of memory, which is not an error of the program.
    Machine,
}

impl FailureKind {
    /// Returns the category's name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Syntax => "syntax",
            Self::Exception => "exception",
            Self::Steps => "steps",
            Self::Memory => "memory",
            Self::Stack => "stack",
            Self::Message => "message",
            Self::Storm => "storm",
            Self::Machine => "machine",
        }
    }
}
