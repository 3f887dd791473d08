//! The named rules of the algorithms, as traces and narration cite them, and why nodes request.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(crate) const TEXTBOOK: &str =
    "Coulouris et al., Distributed Systems: Concepts and Design, 2012, section 15.2";
pub(crate) const LAMPORT: &str =
    "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978";
pub(crate) const RICART_AGRAWALA: &str =
    "Ricart & Agrawala, An optimal algorithm for mutual exclusion in computer networks, CACM 1981";
pub(crate) const MAEKAWA: &str =
    "Maekawa, A √N algorithm for mutual exclusion in decentralized systems, ACM TOCS 1985";
pub(crate) const KLEPPMANN: &str = "Kleppmann, How to do distributed locking, 2016";

rules! {
    QUEUE = text!("queue"), "{Who} {who:queues|queue} a request, because the lock is taken.", TEXTBOOK, View, told;
    DEFER = text!("defer"), "{Who} {who:defers|defer} the reply to a request with timestamp {round}, because {who:its|their} own request comes first.", RICART_AGRAWALA, View, told;
    DEFER_INSIDE = text!("defer-inside"), "{Who} {who:is|are} in the critical section, and {who:defers|defer} the reply.", RICART_AGRAWALA, View, told;
    VOTE_TAKEN = text!("vote-taken"), "{Who} {who:has|have} already voted, and {who:queues|queue} a request.", MAEKAWA, View, told;
    RETURN_VOTE = text!("return-vote"), "{Who} {who:is|are} unable to enter yet, and {who:returns|return} a vote.", MAEKAWA, View, told;
    EXPIRE = text!("lease-expiry"), "{Who} {who:frees|free} the lock, because the lease with token {round} has expired.", KLEPPMANN, Number, told;
    OLD_RELEASE = text!("old-release"), "{Who} {who:ignores|ignore} a release with the old token {round}.", KLEPPMANN, Number;
    BUSY = text!("already-requested"), "{Who} {who:is|are} already waiting or inside, and {who:makes|make} no second request.", TEXTBOOK, View, told;
}

pub(crate) const REASONS: &[Reason] = &[Reason {
    kind: "request",
    says: |_| {
        t!("No node can see whether the critical section is free, so it must ask for permission, and wait.").into()
    },
}];

/// The textbook term for each rule.
pub(crate) const TERMS: &[(&str, &str)] = &[
    ("queue", "Request queue"),
    ("defer", "Deferred reply"),
    ("defer-inside", "Deferral by the holder"),
    ("vote-taken", "One vote at a time"),
    ("return-vote", "Relinquished vote"),
    ("lease-expiry", "Lease expiry"),
    ("old-release", "Outdated release"),
    ("already-requested", "One request at a time"),
];
