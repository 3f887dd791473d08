//! The named rules of the algorithms, which traces and narration cite, and the publications that
//! they come from.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(crate) const TEXTBOOK: &str =
    "Coulouris et al., Distributed Systems: Concepts and Design, 2012, section 15.2";
pub(crate) const LAMPORT: &str =
    "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978";
pub(crate) const RICART_AGRAWALA: &str =
    "Ricart & Agrawala, An optimal algorithm for mutual exclusion in computer networks, CACM 1981";
pub(crate) const MAEKAWA: &str =
    "Maekawa, A √N algorithm for mutual exclusion in decentralized systems, ACM TOCS 1985";
pub(crate) const KLEPPMANN: &str = "Kleppmann, How to do distributed locking, 2016";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const QUEUE: &Rule = Rule::new(text!("queue"), View)
        .description("{Who} {who:queues|queue} a request, because the lock is taken.")
        .source(TEXTBOOK)
        .narrated(true)
        .term("Request queue");

    pub(crate) const DEFER: &Rule = Rule::new(text!("defer"), View)
        .description(
            "{Who} {who:defers|defer} the reply to a request with timestamp {round}, because \
             {who:its|their} own request comes first.",
        )
        .source(RICART_AGRAWALA)
        .narrated(true)
        .term("Deferred reply")
        .caption(text!("Defer: {who} {who:has|have} an earlier request."));

    pub(crate) const DEFER_INSIDE: &Rule = Rule::new(text!("defer-inside"), View)
        .description(
            "{Who} {who:is|are} in the critical section, and {who:defers|defer} the reply.",
        )
        .source(RICART_AGRAWALA)
        .narrated(true)
        .term("Deferral by the holder")
        .caption(text!("Defer: {who} {who:is|are} still inside."));

    pub(crate) const VOTE_TAKEN: &Rule = Rule::new(text!("vote-taken"), View)
        .description("{Who} {who:has|have} already voted, and {who:queues|queue} a request.")
        .source(MAEKAWA)
        .narrated(true)
        .term("One vote at a time");

    pub(crate) const RETURN_VOTE: &Rule = Rule::new(text!("return-vote"), View)
        .description("{Who} {who:is|are} unable to enter yet, and {who:returns|return} a vote.")
        .source(MAEKAWA)
        .narrated(true)
        .term("Relinquished vote");

    pub(crate) const EXPIRE: &Rule = Rule::new(text!("lease-expiry"), Number)
        .description(
            "{Who} {who:frees|free} the lock, because the lease with token {round} has expired.",
        )
        .source(KLEPPMANN)
        .narrated(true)
        .term("Lease expiry")
        .caption(text!("Expiry: the lease with token {round} ends."))
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the lock's release, and the lease is running.",
            "The lease expires, and {who} {who:frees|free} the lock.",
        ));

    pub(crate) const OLD_RELEASE: &Rule = Rule::new(text!("old-release"), Number)
        .description("{Who} {who:ignores|ignore} a release with the old token {round}.")
        .source(KLEPPMANN)
        .term("Outdated release");

    pub(crate) const BUSY: &Rule = Rule::new(text!("already-requested"), View)
        .description(
            "{Who} {who:is|are} already waiting or inside, and {who:makes|make} no second request.",
        )
        .source(TEXTBOOK)
        .narrated(true)
        .term("One request at a time");
);
