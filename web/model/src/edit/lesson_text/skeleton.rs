//! Provides a working template for each type of lesson step, which the author then overwrites.

use quorumscope_engine::t;

/// The run of a step that cannot inherit one.
const RUN: &str = "```run\nprotocol: raft\nnodes: 3\n```";
const GOAL: &str = "goal: longest_wait_ms >= 5000
allow: crash
max_faults: 2
solution:
  faults:
    - { do: crash, node: 0 }
    - { do: crash, node: 1 }";
const AUDITED_RUN: &str = "```run
protocol: pbft
workload: { requests: 1 }
script:
  - { do: corrupt, node: 2, behaviour: double-vote }
```";

/// The types of step that the editor can add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// Multiple choice.
    Choice,
    /// A numeric answer.
    Number,
    /// Selecting an event.
    Point,
    /// Reaching a goal.
    Goal,
    /// Accusing the nodes that logs prove faulty.
    Accusation,
    /// An answer in one's own words.
    OwnWords,
    /// A text without a task.
    Read,
}

impl StepKind {
    /// All types, in the order of the menu.
    pub const ALL: [Self; 7] = [
        Self::Choice,
        Self::Number,
        Self::Point,
        Self::Goal,
        Self::Accusation,
        Self::OwnWords,
        Self::Read,
    ];

    /// Returns the name of the step type, in the current language.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Choice => t!("Multiple choice"),
            Self::Number => t!("Enter a number"),
            Self::Point => t!("Select an event"),
            Self::Goal => t!("Reach a goal"),
            Self::Accusation => t!("Accuse a traitor"),
            Self::OwnWords => t!("In your own words"),
            Self::Read => t!("Read and watch"),
        }
    }

    /// Returns whether the step's template needs its own `run` block. The sample questions work
    /// with any inherited run that has messages, but the sample goal and accusation do not.
    pub(super) const fn needs_own_run(self, can_inherit: bool) -> bool {
        match self {
            Self::Goal | Self::Accusation => true,
            Self::Choice | Self::Number | Self::Point => !can_inherit,
            Self::OwnWords | Self::Read => false,
        }
    }

    /// Returns the Markdown of a sample step with the anchor `id`, which has a `run` block if
    /// `has_own_run` is set.
    pub(super) fn skeleton(self, id: &str, has_own_run: bool) -> String {
        let (question, task) = match self {
            Self::Choice => (t!("Write your question here."), "claims: messages > 0"),
            Self::Number => (
                t!("How many messages are sent in this run?"),
                "answer: messages\ntolerance: 10%",
            ),
            Self::Point => (
                t!("Select the first delivery of a message."),
                "point: first(delivered)",
            ),
            Self::Goal => (
                t!("Crash servers so that the client waits for five seconds."),
                GOAL,
            ),
            Self::Accusation => (t!("Whom do these logs prove faulty?"), "witnesses: [1, 3]"),
            Self::OwnWords => (t!("Write your question here."), "answer: own words"),
            Self::Read => (t!("Say what students should watch for."), ""),
        };
        let mut blocks = vec![format!("## {} {{#{id}}}", self.title()), question.into()];
        let run = if self == Self::Accusation {
            AUDITED_RUN
        } else {
            RUN
        };
        blocks.extend(has_own_run.then(|| run.into()));
        if self == Self::Choice {
            let wrong_option = t!("A wrong option");
            let feedback = t!("Say why it is wrong.");
            let correct_option = t!("The correct option");
            blocks.push(format!(
                "- [ ] {wrong_option}\n  > {feedback}\n- [x] {correct_option}"
            ));
        }
        if self != Self::Read {
            let heading = match self {
                Self::OwnWords => t!("Model answer"),
                _ => t!("Explanation"),
            };
            let text = t!("Students see this text after they answer.");
            blocks.push(format!("```task\n{task}\n```\n\n### {heading}\n\n{text}"));
        }
        blocks.join("\n\n") + "\n"
    }
}
