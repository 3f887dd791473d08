//! The named rules of Chord, which traces and narration cite.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, State};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const PAPER: &str = "Stoica et al., Chord: a scalable peer-to-peer lookup service for Internet applications, SIGCOMM 2001";
pub(super) const ZAVE: &str =
    "Zave, Reasoning about identifier spaces: how to make Chord correct, IEEE TSE 2017";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const CLOSEST_FINGER: &Rule = Rule::new(text!("closest-finger"), Number)
        .description("{Who} {who:chooses|choose} {value}, the closest finger before key {slot}.")
        .source(PAPER)
        .narrated(true)
        .term("Closest preceding finger")
        .caption(text!(
            "Hop: {who} {who:points|point} to {value} for key {slot}."
        ));

    pub(crate) const NEXT_SUCCESSOR: &Rule = Rule::new(text!("next-successor"), Number)
        .description("{Who} {who:routes|route} the lookup of key {slot} to the successor, {value}.")
        .source(PAPER)
        .narrated(true)
        .term("Linear lookup");

    pub(crate) const SUCCESSOR_OWNS: &Rule = Rule::new(text!("successor-owns"), Number)
        .description("{Who} {who:finds|find} that key {slot} belongs to the successor, {value}.")
        .source(PAPER)
        .narrated(true)
        .term("Successor of the key")
        .caption(text!(
            "Last hop: {who} {who:names|name} {value} as the owner."
        ));

    pub(crate) const DEAD_NODE: &Rule = Rule::new(text!("dead-node"), Number)
        .description(
            "{Who} {who:gets|get} no answer from {value}, and {who:seeks|seek} another route to \
             key {slot}.",
        )
        .source(PAPER)
        .narrated(true)
        .term("Routing around a failure")
        .caption(text!("Detour: {value} does not answer {who}."))
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for the next hop to answer.",
                "Timeout. {Who} {who:seeks|seek} another route.",
            )
            .summary(
                "When the next hop of a lookup did not answer in time, the node looked for \
                 another route.",
            ),
        );

    pub(crate) const LOOKUP_FAILED: &Rule = Rule::new(text!("lookup-failed"), Number)
        .description("{Who} {who:fails|fail} to find the owner of key {slot}.")
        .source(PAPER)
        .narrated(true)
        .term("Failed lookup");

    pub(crate) const JOIN: &Rule = Rule::new(text!("join"), Number)
        .description(
            "{Who} {who:looks|look} up identifier {slot} in order to join, starting at {value}.",
        )
        .source(PAPER)
        .narrated(true)
        .term("Node join")
        .caption(text!("Join: {who} {who:asks|ask} {value} for a successor."));

    pub(crate) const DROP_SUCCESSOR: &Rule = Rule::new(text!("drop-successor"), State)
        .description("{Who} {who:drops|drop} {value} from the successor list: it did not answer.")
        .source(ZAVE)
        .narrated(true)
        .term("Successor failure")
        .cue(
            Cue::detection(
                "{Who} {who:waits for its|wait for their} successor to answer.",
                "Timeout. {Who} {who:drops its|drop their} successor.",
            )
            .summary(
                "When the successor of a node did not answer in time, the node moved on to the \
                 next in its successor list.",
            ),
        );

    pub(crate) const CLOSER_SUCCESSOR: &Rule = Rule::new(text!("closer-successor"), State)
        .description(
            "{Who} {who:learns|learn} of a closer successor, {value}, and {who:queries|query} it \
             first.",
        )
        .source(ZAVE)
        .narrated(true)
        .term("Stabilization");

    pub(crate) const KEEP_SUCCESSOR: &Rule = Rule::new(text!("keep-successor"), State)
        .description("{Who} {who:keeps|keep} {value} as successor: the closer node did not answer.")
        .source(ZAVE)
        .narrated(true)
        .term("Unresponsive new successor");

    pub(crate) const RECTIFY: &Rule = Rule::new(text!("rectify"), State)
        .description("{Who} {who:checks|check} whether the predecessor, {value}, is alive.")
        .source(ZAVE)
        .narrated(true)
        .term("Predecessor check");
);
