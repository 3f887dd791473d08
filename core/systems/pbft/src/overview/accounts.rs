//! The accounts of this system's runs. Of two with the same ending, the one with steps comes first.

mod bound;
mod commit;
mod episodes;
mod failover;
mod handover;
mod lie;
mod normal;
mod old_value;
mod reading;

use quorumscope_engine::declarations::account::Written;

pub(crate) const ACCOUNTS: &[Written] = &[
    Written::new(&[], &[failover::voted_out])
        .given(failover::may_time_out)
        .after(failover::SHORT_TIMEOUT)
        .concluding(),
    Written::new(&["three-phases"], &[normal::cost])
        .given(normal::is_one_request)
        .after(normal::PHASES)
        .concluding(),
    Written::new(
        &["one-batch"],
        &[normal::batched, normal::cost, normal::asked_again],
    )
    .given(normal::is_one_round)
    .concluding(),
    Written::new(&[], &[normal::cost, normal::asked_again]).given(normal::is_plain),
    Written::new(&["crashed-primary"], &[failover::late_reply])
        .and_experiments(&["Crash the primary"])
        .given(failover::has_one_crash)
        .after(failover::CRASH)
        .concluding(),
    Written::new(&["lying-primary"], bound::ENDINGS)
        .and_experiments(&["Let the primary lie", "Add too many traitors"])
        .given(bound::has_only_traitors)
        .after(lie::STEPS)
        .concluding(),
    Written::new(&["two-of-four"], bound::ENDINGS)
        .given(bound::has_only_traitors)
        .concluding(),
    Written::new(&["with-commit", "without-commit"], &[commit::lost_number])
        .given(commit::has_only_cuts)
        .after(commit::STEPS)
        .concluding(),
    Written::new(&["hidden-certificate"], &[handover::kept])
        .given(|world| handover::has_traitor_and_crash(world, "hiding-view-change"))
        .after(handover::HIDING),
    Written::new(&["lying-new-view"], &[handover::rejected])
        .given(|world| handover::has_traitor_and_crash(world, "lying-new-view"))
        .after(handover::OMITTING),
    Written::new(&[], &[failover::censored])
        .given(failover::has_only_censors)
        .concluding(),
    old_value::ORDERED,
    old_value::READ_ONLY,
    old_value::THREE_AND_FOUR,
    super::twins::TWO_TESTS,
    Written::of_episode(|world| episodes::split_read(world).unwrap_or_default()),
    Written::of_episode(|world| Vec::from_iter(episodes::false_report(world))),
    Written::of_episode(|world| episodes::gap(world).unwrap_or_default()),
];
