//! The named rules of the key-value store, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const VOTING: &str = "Gifford, Weighted voting for replicated data, SOSP 1979";
const SHARING: &str =
    "Attiya, Bar-Noy & Dolev, Sharing memory robustly in message-passing systems, JACM 1995";
const DYNAMO: &str = "DeCandia et al., Dynamo, SOSP 2007";
const TIMESTAMPS: &str = "Johnson & Thomas, The maintenance of duplicate databases, RFC 677, 1975";
const EPIDEMIC: &str =
    "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987";
const PRIMARY: &str =
    "Alsberg & Day, A principle for resilient sharing of distributed resources, ICSE 1976";
const VIEWS: &str = "Oki & Liskov, Viewstamped replication, PODC 1988";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const ASK: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} requests the key's current version.")
        .source(VOTING)
        .term("Version query");

    pub(crate) const NEWEST: &Rule = Rule::new(text!("newest"), Request)
        .description("{Who} has a read quorum and takes the highest version.")
        .source(VOTING)
        .term("Read quorum");

    pub(crate) const REPAIR: &Rule = Rule::new(text!("repair"), Request)
        .description(
            "{Who} updates the stale replicas: read repair. In Dynamo, a coordinating replica does \
             this.",
        )
        .source(DYNAMO)
        .term("Read repair")
        .cue(Cue::recovery(
            "{Who} {who:updates|update} a stale replica: read repair.",
        ));

    pub(crate) const HAND_ON: &Rule = Rule::new(text!("write-back"), Request)
        .description("{Who} writes the value back to a write quorum before the read returns.")
        .source(SHARING)
        .term("Write-back");

    pub(crate) const NO_VERSION: &Rule = Rule::new(text!("no-version"), Request)
        .description(
            "{Who} {who:gets|get} no read quorum and {who:writes|write} with the highest version \
             known. In Dynamo, a write needs no read quorum at all.",
        )
        .source(DYNAMO)
        .narrated(true)
        .term("Write without a read quorum")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for enough replicas to answer.",
            "Timeout. {Who} {who:writes|write} without a read quorum.",
        ));

    pub(crate) const WRITE: &Rule = Rule::new(text!("write"), Request)
        .description("{Who} sends the new value.")
        .source(VOTING)
        .term("Write phase");

    pub(crate) const STORE: &Rule = Rule::new(text!("store"), Request)
        .description("{Who} stores the write, because its version is higher.")
        .source(TIMESTAMPS)
        .term("Replica write");

    pub(crate) const OLDER: &Rule = Rule::new(text!("older"), Request)
        .description(
            "{Who} already {who:has|have} a higher version and {who:discards|discard} a write.",
        )
        .source(TIMESTAMPS)
        .narrated(true)
        .term("Thomas write rule");

    pub(crate) const SIBLING: &Rule = Rule::new(text!("sibling"), Request)
        .description(
            "{Who} {who:keeps|keep} concurrent versions as siblings: neither vector clock covers \
             the other.",
        )
        .source(DYNAMO)
        .narrated(true)
        .term("Concurrent versions");

    pub(crate) const SIBLINGS: &Rule = Rule::new(text!("siblings"), Request)
        .description(
            "{Who} {who:reads|read} siblings, which {who:its|their} next write will supersede. \
             Unlike in Dynamo, the clocks count writes by client, not by replica.",
        )
        .source(DYNAMO)
        .narrated(true)
        .term("Version reconciliation");

    pub(crate) const STAND_IN: &Rule = Rule::new(text!("stand-in"), Request)
        .description(
            "{Who} {who:gets|get} no ack from a replica and {who:sends|send} a hinted write to a \
             fallback replica. Unlike in Dynamo, reads never use one, and one may ack for several \
             replicas.",
        )
        .source(DYNAMO)
        .narrated(true)
        .term("Sloppy quorum")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a missing acknowledgement.",
            "Timeout. {Who} {who:writes|write} to a fallback replica instead.",
        ));

    pub(crate) const ENOUGH: &Rule = Rule::new(text!("enough"), Request)
        .description("{Who} has received enough acks.")
        .source(VOTING)
        .term("Write quorum");

    pub(crate) const GIVE_UP: &Rule = Rule::new(text!("give-up"), Request)
        .description(
            "{Who} times out. A write that times out may still take effect: unlike in weighted \
             voting, no transaction undoes it.",
        )
        .source(VOTING)
        .term("Client timeout")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for enough replicas to answer.",
            "Timeout. Too few replicas have answered {who}.",
        ));

    pub(crate) const HAND_OVER: &Rule = Rule::new(text!("hand-over"), Request)
        .description("{Who} forwards the writes held for another replica: hinted handoff.")
        .source(DYNAMO)
        .term("Hinted handoff")
        .cue(Cue::recovery(
            "{Who} {who:forwards|forward} the writes held for another replica: hinted handoff.",
        ));

    pub(crate) const COMPARE: &Rule = Rule::new(text!("compare"), View)
        .description("{Who} compares versions with another replica: anti-entropy.")
        .source(EPIDEMIC)
        .term("Anti-entropy");

    pub(crate) const ORDER: &Rule = Rule::new(text!("order"), Request)
        .description("{Who} assigns the write the next sequence number.")
        .source(PRIMARY)
        .term("Sequencing");

    pub(crate) const ELSEWHERE: &Rule = Rule::new(text!("elsewhere"), Request)
        .description("{Who} is not the primary and redirects the client.")
        .source(PRIMARY)
        .term("Client redirection");

    pub(crate) const TAKE_OVER: &Rule = Rule::new(text!("take-over"), View)
        .description(
            "{Who} {who:gets|get} no heartbeat from the primary and {who:starts|start} a failover. \
             Unlike in Viewstamped Replication, it waits for a majority only if writes do.",
        )
        .source(VIEWS)
        .narrated(true)
        .term("Failover")
        .cue(Cue::detection(
            "{Who} {who:gets|get} no heartbeat from the primary.",
            "Timeout. {Who} {who:suspects|suspect} the primary, and {who:starts|start} a failover.",
        ));

    pub(crate) const STEP_BACK: &Rule = Rule::new(text!("step-back"), View)
        .description(
            "{Who} {who:adopts|adopt} the state of the new epoch and {who:discards|discard} \
             unreplicated writes.",
        )
        .source(VIEWS)
        .narrated(true)
        .term("Rollback");
);
