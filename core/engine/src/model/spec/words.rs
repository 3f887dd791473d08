//! A system's own words for the concepts and events that all systems share.
//!
//! The engine knows only generic terms, such as round and slot, but a caption should say "view" for
//! pBFT and "term" for Raft. [`Words`] holds such terms, and [`Sentences`] holds the templates that
//! narrate generic events.

use crate::model::protocol::About;
use crate::text;

/// A system's terms for generic concepts; `None` if it lacks the concept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Words {
    /// The system's word for a period with one leader, such as `view` or `term`.
    pub round: Option<&'static str>,
    /// The word for a position in the log, such as `number` or `index`.
    pub slot: Option<&'static str>,
    /// The word for the leader, such as `primary` or `leader`.
    pub leads: Option<&'static str>,
    /// The word for a node that is not the leader, such as `backup` or `follower`.
    pub follows: Option<&'static str>,
    /// The word for the final state of a value at a node, such as `executed` or `applied`.
    pub done: &'static str,
    /// Whether sentences call the system's requests jobs.
    pub jobs: bool,
}

impl Words {
    /// The terms of a system without rounds, a log or a leader.
    pub const NONE: Self = Self {
        round: None,
        slot: None,
        leads: None,
        follows: None,
        done: text!("done"),
        jobs: false,
    };
}

/// The templates that narrate generic events, for [`say`](crate::text::template::say).
///
/// The comment on each template describes its event, and names the fields that it can use. In all
/// templates, `{who}` are the nodes that act. A field has no value if the run does not provide one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sentences {
    /// A client issues the operation `{op}`.
    pub asked: &'static str,
    /// The nodes executed `{value}` at `{slot}`.
    pub applied: &'static str,
    /// The nodes installed the transferred state at `{slot}`.
    pub took_over: &'static str,
    /// The nodes lost their executions after `{slot}`.
    pub rolled_back: &'static str,
    /// The nodes time out and request `{round}`.
    pub gave_up: &'static str,
    /// The nodes join others in requesting `{round}`.
    pub joined: &'static str,
    /// The nodes start `{round}`, with `{leader}` as its leader.
    pub entered: &'static str,
    /// Clients accept the result of `{op}` after `{by}` matching replies.
    pub answered: &'static str,
    /// Clients give up on `{op}`.
    pub failed: &'static str,
    /// Clients use a fallback response for `{op}`.
    pub degraded: &'static str,
    /// The nodes processed `{op}`.
    pub worked: &'static str,
    /// The nodes adjust their clocks by `{by}`; `{back}` is set for a backward step.
    pub set_clock: &'static str,
    /// The nodes suspect `{node}`.
    pub suspects: &'static str,
    /// The nodes no longer suspect `{node}`.
    pub trusts: &'static str,
    /// The nodes vote for `{node}` to lead in `{round}`.
    pub voted: &'static str,
    /// The nodes truncate their logs from `{slot}` on.
    pub erased: &'static str,
    /// The subject of a message about `{op}`, or about request `{number}` if its client is unknown.
    /// This and the next three templates may also use `{digest}`.
    pub request: &'static str,
    /// The text template that says which log position a message concerns. It may use the position
    /// `{slot}`, the view or term `{round}`, and the proposed `{value}`.
    pub slot: &'static str,
    /// The subject of a message about the state at `{slot}`, which is unset before any execution.
    pub state: &'static str,
    /// The subject of a message about `{round}`.
    pub round: &'static str,
    /// The system's word for a no-op value.
    pub null: &'static str,
    /// The one word for the value of a key that was never written.
    pub initial_value: &'static str,
    /// The narration for a node that becomes leader, if it differs from `entered`.
    pub elected: Option<&'static str>,
    /// The narration for applying a slot without a new operation, if it differs from
    /// `applied`.
    pub applied_no_op: Option<&'static str>,
}

impl Sentences {
    /// The default templates, for a system that has none of its own.
    pub const PLAIN: Self = Self {
        asked: "{Who} {who:issues|issue} {op}.",
        applied: "{Who} {who:completes|complete} {value}[ at {slot}].",
        took_over: "{Who} {who:installs|install} the transferred state[ up to {slot}].",
        rolled_back: "{Who} {who:has|have} lost {who:its|their} state[ after {slot}].",
        gave_up: "{Who} {who:times|time} out and {who:requests|request} round {round}.",
        joined: "{Who} {who:joins|join} others in requesting round {round}.",
        entered: "{Who} {who:begins|begin} round {round}[, led by {leader}].",
        answered: "{Who} accepts the response to {op} from {by:one node|# nodes}.",
        failed: "{Who} {who:gives|give} up on {op}.",
        degraded: "{Who} {who:uses|use} a fallback response for {op}.",
        worked: "{Who} {who:has|have} processed {op}.",
        set_clock: "{Who} sets its clock {back|ahead} by {by}.",
        suspects: "{Who} {who:suspects|suspect} {node}.",
        trusts: "{Who} no longer {who:suspects|suspect} {node}.",
        voted: "{Who} {who:votes|vote} for {node}.",
        erased: "{Who} {who:deletes|delete} {who:its|their} entries from {slot} on.",
        request: "[{op}][request {number}]",
        slot: "[{value} at ]{slot}",
        state: "[up to {slot}]",
        round: "round {round}",
        null: text!("nothing"),
        initial_value: text!("value" | "empty"),
        elected: None,
        applied_no_op: None,
    };

    /// Returns the template for the subject of a message or a rule.
    #[must_use]
    pub const fn about(&self, about: About) -> &'static str {
        match about {
            About::Request => self.request,
            About::Number => self.slot,
            About::State => self.state,
            About::View => self.round,
        }
    }
}
