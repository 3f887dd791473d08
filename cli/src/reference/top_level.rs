//! Describes the top-level fields of a scenario.
//!
//! The texts are kept apart from the engine's table of fields, so that the page need not download
//! them. A test checks that the two agree.

/// The fields that authors write, with their descriptions.
pub(crate) const MAIN_FIELDS: [(&str, &str); 17] = [
    ("protocol", "The system to simulate."),
    ("title", "A title for the run."),
    ("description", "What the run shows."),
    ("cast", "The number of nodes in each role."),
    (
        "names",
        "Display names of nodes: a list by node number, or an object whose keys are node numbers.",
    ),
    (
        "request_names",
        "Display names of the requests m1, m2 and so on, in systems that number their requests.",
    ),
    (
        "seed",
        "The random seed: a number or any text. The same seed gives the same run.",
    ),
    (
        "until_ms",
        "The time limit, in milliseconds of simulated time. A run ends earlier if no event is left.",
    ),
    ("latency", "The one-way delay of messages."),
    (
        "fifo",
        "Whether messages from one node to another arrive in the order in which they were sent \
         (FIFO). A message that would overtake an earlier one waits for it, unless the earlier \
         message is lost. Default: false, unless the system needs such channels.",
    ),
    (
        "processing_ms",
        "How long a server takes to handle one received message. Other messages wait in a queue meanwhile. Default: 0.",
    ),
    (
        "bandwidth_mbit",
        "The bandwidth of a server's uplink in Mbit/s, in systems whose workload has `request_bytes`. \
         The uplink sends one copy of a message at a time. Default: unlimited.",
    ),
    ("workload", "The requests that clients issue."),
    ("settings", "The system's parameters, such as timeouts."),
    (
        "code",
        "The JavaScript program of the system `own`: either its source text, or an object with `main` and `files`.",
    ),
    ("script", "The faults and other actions to inject."),
    (
        "notes",
        "A list of captions for moments of the run. Each note has `at_ms` and `text`, and \
         `pause: true` if playback should pause there.",
    ),
];

/// The shorthands and the fields that are meant for tools, with their descriptions.
pub(crate) const OTHER_FIELDS: [(&str, &str); 5] = [
    ("$schema", "The address of this schema, for editors."),
    ("version", "The version of the document format."),
    (
        "nodes",
        "Shorthand for the size of the main role in `cast`.",
    ),
    ("clients", "Shorthand for the number of clients in `cast`."),
    ("quorum", "The same as `settings.quorum`."),
];
