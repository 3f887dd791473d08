//! Deliberate bugs of HotStuff. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// Any three QCs on a branch commit, even if their views are not consecutive.
pub const IGNORES_GAPS: &str = "ignores-gaps";
/// A replica votes more than once in a phase.
pub const VOTES_TWICE: &str = "votes-twice";
/// A restart clears the lock.
pub const FORGETS_LOCK: &str = "forgets-lock";
/// A replica votes only for blocks that extend its lock, even if they carry a newer QC.
pub const NEVER_UNLOCKS: &str = "never-unlocks";
/// The timer expires only once in a view, so a lost `timeout` is never sent again.
pub const NEVER_REPEATS: &str = "never-repeats";
/// A commit executes a block without its unexecuted ancestors.
pub const SKIPS_ANCESTORS: &str = "skips-ancestors";
/// A request is proposed and executed again although it is on the branch.
pub const EXECUTES_TWICE: &str = "executes-twice";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    NO_LOCK,
    COMMITS_EARLY,
    IGNORES_GAPS,
    VOTES_TWICE,
    FORGETS_LOCK,
    NEVER_UNLOCKS,
    NEVER_REPEATS,
    SKIPS_ANCESTORS,
    EXECUTES_TWICE,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A replica votes for a block regardless of its lock.
    pub const NO_LOCK: RemovableRule = RemovableRule::new("no-lock", properties::AGREEMENT)
        .term("Locking rule")
        .counterexample(include_str!("../counterexamples/no-lock.json"))
        .title("Vote whatever the lock")
        .rule(
            "A replica votes only for a block that extends its lock, or whose parent's QC is newer \
             than its lock.",
        )
        .omission(
            "{Who} votes for the block of view {view}, although it abandons the block of view \
             {lock}, on which the replica is locked.",
        )
        .source("Yin et al., PODC 2019, Algorithm 1, lines 25 to 27")
        .hint(
            "Let only one replica commit a block. Then let a Byzantine leader propose on an older \
             QC, so that the others commit another block at the same height.",
        )
        .setup(r#"{ "settings": { "variant": "basic" } }"#);

    /// A block's first QC commits it.
    pub const COMMITS_EARLY: RemovableRule =
        RemovableRule::new("commits-early", properties::AGREEMENT)
            .term("Commit rule")
            .counterexample(include_str!("../counterexamples/commits-early.json"))
            .title("Commit a block on its first QC")
            .rule("A replica commits a block only on a QC that proves a quorum to be locked on it.")
            .omission(
                "{Who} commits the block of view {view} on its first QC, before any quorum is \
                 locked on it.",
            )
            .source("Yin et al., PODC 2019, Algorithm 2, lines 27 to 34")
            .hint(
                "With two clients, let only the leader learn a QC, and cut it off. The next leader \
                 must propose the other request first.",
            )
            .setup(r#"{ "clients": 2, "settings": { "variant": "basic" } }"#);
);
