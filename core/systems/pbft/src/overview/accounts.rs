//! Lists the accounts of pBFT's runs. An *account* explains a whole run in a few captioned steps.
//!
//! An entry names the presets that it was written for, and its possible *endings*: functions that
//! return the closing step if the run fits. `given` adds a condition on the scenario, and `after`
//! adds the steps that lead up to the ending. An *episode* is a short passage that is told in any
//! run where it occurs.
//!
//! Visitors can edit any preset, so each step checks its sentence against the recorded run, and
//! returns `None` if the sentence would be false.

mod bound;
mod commit;
mod episodes;
mod failover;
mod handover;
mod lie;
mod normal;
mod old_value;
mod reading;

use quorumscope_engine::declarations::account::WrittenAccount;

/// All accounts. If two have the same ending, the account with steps comes first.
pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&[], &[failover::voted_out])
        .given(failover::may_time_out)
        .after(failover::SHORT_TIMEOUT)
        .concluding(),
    WrittenAccount::new(&["three-phases"], &[normal::cost])
        .given(normal::is_one_request)
        .after(normal::PHASES)
        .concluding(),
    WrittenAccount::new(
        &["one-batch"],
        &[normal::batched, normal::cost, normal::asked_again],
    )
    .given(normal::is_one_round)
    .concluding(),
    WrittenAccount::new(&[], &[normal::cost, normal::asked_again]).given(normal::is_plain),
    WrittenAccount::new(&["crashed-primary"], &[failover::late_reply])
        .and_experiments(&["Crash the primary"])
        .given(failover::has_one_crash)
        .after(failover::CRASH)
        .concluding(),
    WrittenAccount::new(&["lying-primary"], bound::ENDINGS)
        .and_experiments(&["Let the primary lie", "Add too many traitors"])
        .given(bound::has_only_traitors)
        .after(lie::STEPS)
        .concluding(),
    WrittenAccount::new(&["two-of-four"], bound::ENDINGS)
        .given(bound::has_only_traitors)
        .concluding(),
    WrittenAccount::new(&["with-commit", "without-commit"], &[commit::lost_number])
        .given(commit::has_only_cuts)
        .after(commit::STEPS)
        .concluding(),
    WrittenAccount::new(&["hidden-certificate"], &[handover::kept])
        .given(|world| handover::has_traitor_and_crash(world, "hiding-view-change"))
        .after(handover::HIDING),
    WrittenAccount::new(&["lying-new-view"], &[handover::rejected])
        .given(|world| handover::has_traitor_and_crash(world, "lying-new-view"))
        .after(handover::OMITTING),
    WrittenAccount::new(&[], &[failover::censored])
        .given(failover::has_only_censors)
        .concluding(),
    old_value::ORDERED,
    old_value::READ_ONLY,
    old_value::THREE_AND_FOUR,
    super::twins::TWO_TESTS,
    WrittenAccount::of_episode(|world| episodes::split_read(world).unwrap_or_default()),
    WrittenAccount::of_episode(|world| Vec::from_iter(episodes::false_report(world))),
    WrittenAccount::of_episode(|world| episodes::gap(world).unwrap_or_default()),
];
