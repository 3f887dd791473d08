//! Declares deliberate bugs, each of which removes one rule from Tendermint to show why the rule is
//! needed.
//!
//! At most one bug is enabled in a run. Users choose among those in `REMOVABLE` with the setting
//! `broken`. Each of these names the property that it breaks, and comes with a counterexample and a
//! hint for finding one. Tests can inject any bug in `ALL`, with the Cargo feature `flaws`.
//!
//! Most of the bugs concern the lock, or the *polka*: a quorum of prevotes for one value.

use crate::rules::lines;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A lock ends with its round.
pub const LOCK_EXPIRES: &str = "lock-expires";
/// Precommits count towards a decision whatever their value.
pub const IGNORES_VALUES: &str = "ignores-values";
/// A proposer proposes a new value although it has a valid one.
pub const IGNORES_VALID_VALUE: &str = "ignores-valid-value";
/// A validator waits for a proposal without a timer.
pub const TRUSTS_PROPOSER: &str = "trusts-proposer";
/// A validator does not answer the gossip of a validator that is behind.
pub const KEEPS_DECISIONS: &str = "keeps-decisions";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    NO_LOCK,
    FORGET_LOCK,
    DECIDES_ON_POLKA,
    NEVER_UNLOCKS,
    LOCK_EXPIRES,
    IGNORES_VALUES,
    IGNORES_VALID_VALUE,
    TRUSTS_PROPOSER,
    KEEPS_DECISIONS,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A validator prevotes for any proposal, whatever it is locked on.
    pub const NO_LOCK: RemovableRule = RemovableRule::new("no-lock", properties::AGREEMENT)
        .term("Locking rule")
        .counterexample(include_str!("../counterexamples/no-lock.json"))
        .title("Prevote regardless of the lock")
        .rule("A locked validator prevotes for another value only if that has had a polka since.")
        .omission(
            "{Who} prevotes for {value} at height {slot}, although it has been locked on {own} \
             since round {round}.",
        )
        .source(lines!("23 and 29"))
        .hint(
            "With two clients, let only one validator decide a height. The next proposer must not \
             have seen that value.",
        )
        .setup(TWO_VALUES);

    /// A validator does not write its lock to disk, and so forgets the lock in a restart.
    pub const FORGET_LOCK: RemovableRule = RemovableRule::new("forget-lock", properties::AGREEMENT)
        .term("Durable lock")
        .counterexample(include_str!("../counterexamples/forget-lock.json"))
        .title("Forget the lock in a restart")
        .rule("A validator writes its lock to stable storage before it precommits.")
        .omission(
            "{Who} has forgotten that it locked {own} in round {round} of height {slot}, because \
             it never wrote that to disk.",
        )
        .source(lines!("38 to 40"))
        .hint(
            "With two clients, let only one validator decide a height, and restart the other \
             locked ones. The next proposer must not have seen that value.",
        )
        .setup(TWO_VALUES);

    /// A validator decides as soon as it sees a polka, without waiting for precommits.
    pub const DECIDES_ON_POLKA: RemovableRule =
        RemovableRule::new("decides-on-polka", properties::AGREEMENT)
            .term("Precommit quorum")
            .counterexample(include_str!("../counterexamples/decides-on-polka.json"))
            .title("Decide as soon as there is a polka")
            .rule(
                "A validator decides a value only after a quorum of validators has precommitted \
                 it.",
            )
            .omission(
                "{Who} decides {value} at height {slot} on a polka, with only {count:# PRECOMMIT|# \
                 PRECOMMITs} for it.",
            )
            .source(lines!("49 to 54"))
            .hint(
                "With two clients, let only one validator see a polka. The others are not locked, \
                 and decide another value in the next round.",
            )
            .setup(TWO_VALUES);

    /// A later polka does not override a lock.
    pub const NEVER_UNLOCKS: RemovableRule =
        RemovableRule::new("never-unlocks", properties::PROGRESS)
            .term("Unlocking rule")
            .counterexample(include_str!("../counterexamples/never-unlocks.json"))
            .title("Keep the lock despite a later polka")
            .rule(
                "A locked validator prevotes for another value if the proposal shows a polka for \
                 it that is at least as recent as the lock.",
            )
            .omission(
                "{Who} refuses {value} despite its polka of round {polka}, because it has been \
                 locked on {own} since round {round}.",
            )
            .source(lines!("28 to 33"))
            .hint(
                "With two clients, let two validators lock different values in different rounds. \
                 Then crash a third, and let the run continue.",
            )
            .setup(TWO_VALUES);
);

/// The set-up that these bugs need in order to show: two clients, so that two values compete, and
/// slow gossip, so that a round can fail before gossip repairs it.
const TWO_VALUES: &str = r#"{ "clients": 2, "settings": { "gossip_ms": 3000 } }"#;
