//! Promises hold where theory gives them, in any scenario.

use quorumscope_core::systems::vote;
use quorumscope_tests::judge::hold_to_promises;

#[test]
fn no_promise_breaks_that_theory_gives() {
    hold_to_promises(vote::SPEC, 100);
}
