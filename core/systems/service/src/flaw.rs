//! Deliberate bugs of the load-balanced service. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declarations::needs::Condition::When;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::{declare, text};

/// A client abandons a request without counting it as failed.
pub const FORGETS: &str = "forgets";
/// A client fails over on any timeout, even of an attempt sent to the other load balancer.
pub const ANY_TIMEOUT: &str = "any-timeout";
/// A server that left the rotation never returns to it.
pub const NEVER_IN: &str = "never-in";
/// A client retries without limit.
pub const NO_CAP: &str = "no-cap";
/// A load balancer counts an unanswered health check as passed.
pub const TRUSTS_SILENCE: &str = "trusts-silence";
/// A server drops requests that have waited longer than the client's timeout.
pub const DROPS_LATE: &str = "drops-late";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    COUNTS_TWICE,
    FORGETS,
    TAKES_COPIES,
    ANY_TIMEOUT,
    NEVER_IN,
    NO_CAP,
    TRUSTS_SILENCE,
    DROPS_LATE,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A server processes a duplicated request again.
    pub const TAKES_COPIES: RemovableRule =
        RemovableRule::new("takes-copies", properties::DONE_ONCE)
            .term("At-most-once execution")
            .counterexample(include_str!("../counterexamples/takes-copies.json"))
            .title("Process duplicated requests")
            .rule(
                "A server recognizes a duplicated message by its sequence number, and processes it \
                 only once.",
            )
            .omission(
                "{Who} receives a second copy of {op} from {from}, with the same sequence number \
                 {number}, and processes it again.",
            )
            .source("Birrell & Nelson, Implementing remote procedure calls, TOCS 1984")
            .hint("Duplicate the messages from the load balancer to a server.")
            .needs(&[When(
                |scenario| scenario.settings.name(settings::POLICY.name) != Some("by-name"),
                text!("No effect: it needs a policy with a load balancer."),
            )]);

    /// A client accepts every response to a request, not only the first.
    pub const COUNTS_TWICE: RemovableRule = RemovableRule::new("counts-twice", properties::ONCE)
        .term("Duplicate reply filtering")
        .counterexample(include_str!("../counterexamples/counts-twice.json"))
        .title("Accept every response to a request")
        .rule("A client completes a request on its first response, and discards later ones.")
        .omission("{Who} has already completed {op}, and accepts another response to it.")
        .source("Birrell & Nelson, Implementing remote procedure calls, TOCS 1984")
        .hint("Duplicate the responses to a client.");
);
