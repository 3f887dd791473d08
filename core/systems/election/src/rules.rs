//! The named rules of the election algorithms, as traces and narration cite them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const CHANG_ROBERTS: &str = "Chang & Roberts, CACM, 1979";
pub(super) const COULOURIS: &str =
    "Coulouris et al., Distributed Systems: Concepts and Design, 2012";
pub(super) const TANENBAUM: &str = "van Steen & Tanenbaum, Distributed Systems, 2017";
const PROBES: &str = "A rule of this simulator's failure detector";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const FORWARD: &Rule = Rule::new(text!("forward-higher"), Number)
        .description("{Who} {who:forwards|forward} the higher identifier {value}.")
        .source(CHANG_ROBERTS)
        .narrated(true)
        .term("Higher identifier");

    pub(crate) const DROP: &Rule = Rule::new(text!("drop-lower"), Number)
        .description("{Who} {who:drops|drop} the lower identifier {value}.")
        .source(CHANG_ROBERTS)
        .narrated(true)
        .term("Message extinction");

    pub(crate) const RETURNED: &Rule = Rule::new(text!("own-identifier"), Number)
        .description(
            "{Who} {who:receives|receive} {who:its|their} own identifier, which has passed every \
             other node.",
        )
        .source(CHANG_ROBERTS)
        .narrated(true)
        .term("Own identifier");

    pub(crate) const APPEND: &Rule = Rule::new(text!("append-identifier"), Number)
        .description("{Who} {who:adds|add} {who:its|their} identifier to the list.")
        .source(TANENBAUM)
        .narrated(true)
        .term("Member list");

    pub(crate) const LIST_COMPLETE: &Rule = Rule::new(text!("list-complete"), Number)
        .description("{Who} {who:gets|get} the list back. Its highest identifier is {value}.")
        .source(TANENBAUM)
        .narrated(true)
        .term("Complete member list");

    pub(crate) const SKIP: &Rule = Rule::new(text!("skip-successor"), Number)
        .description(
            "{Who} {who:gets|get} no acknowledgement from {value}, and {who:tries|try} the node \
             after it.",
        )
        .source(TANENBAUM)
        .narrated(true)
        .term("Skipping a crashed successor")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a missing acknowledgement.",
            "Timeout. {Who} {who:skips its|skip their} successor in the ring.",
        ));

    pub(crate) const YIELD: &Rule = Rule::new(text!("first-ok"), Number)
        .description(
            "{Who} {who:learns|learn} that a higher node is alive, and {who:waits|wait} for the \
             winner.",
        )
        .source(TANENBAUM)
        .narrated(true)
        .term("Reply from a higher node")
        .caption(text!("Answer: {who} {who:yields|yield} to a higher node."));

    pub(crate) const UNOPPOSED: &Rule = Rule::new(text!("ok-timeout"), Number)
        .description("{Who} {who:has|have} received no ok from a higher node in time.")
        .source(TANENBAUM)
        .narrated(true)
        .term("Reply timeout")
        .caption(text!("Timeout: no higher node has answered {who}."))
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for an ok from a higher node.",
            "Timeout. No higher node has answered {who}.",
        ));

    pub(crate) const NO_WINNER: &Rule = Rule::new(text!("coordinator-timeout"), Number)
        .description("{Who} {who:has|have} heard of no winner in time.")
        .source(COULOURIS)
        .narrated(true)
        .term("Coordinator timeout")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} to hear of a winner.",
            "Timeout. {Who} {who:has|have} heard of no winner, and {who:starts|start} again.",
        ));

    pub(crate) const SUSPECT: &Rule = Rule::new(text!("pong-timeout"), Number)
        .description("{Who} {who:gets|get} no reply from leader {value}.")
        .source(PROBES)
        .narrated(true)
        .term("Suspected leader")
        .caption(text!("Timeout: leader {value} has not answered."))
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the leader to answer a probe.",
            "Timeout. {Who} {who:suspects|suspect} the leader, and {who:starts|start} an election.",
        ));
);
