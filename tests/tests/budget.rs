//! What the reader accepts can be played, however heavy it is: to its end, or until its memory is spent.
//!
//! A program of its own, whose tests take turns: what is taken is counted for all of a program.

use cap::Cap;
use quorumscope::fuzz::heavy::{Outcome, heavy, play};
use quorumscope_core::analysis::budget::Budget;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::world::open;
use std::alloc::System;
use std::sync::Mutex;

#[global_allocator]
static MEMORY: Cap<System> = Cap::new(System, usize::MAX);

static TURN: Mutex<()> = Mutex::new(());

/// A small budget, so that it is spent soon.
const BYTES: usize = 64 << 20;

#[test]
fn heavy_scenarios_stay_within_their_budget() {
    let _turn = TURN.lock();
    let budget = Budget::new(|| MEMORY.allocated()).of(BYTES);
    let outcomes: Vec<Outcome> = (0..60)
        .map(|number| {
            let (outcome, _) = play(&heavy(number), budget, 50_000)
                .unwrap_or_else(|says| panic!("scenario {number}: {says}"));
            outcome
        })
        .collect();
    for outcome in [Outcome::Ended, Outcome::Outgrew, Outcome::Interrupted] {
        assert!(outcomes.contains(&outcome), "{outcome:?}: {outcomes:?}");
    }
}

#[test]
fn a_kept_instant_of_a_hundred_copies_little_and_knows_what_it_comes_to_hold() {
    let _turn = TURN.lock();
    let document = r#"{ "nodes": 100, "workload": { "requests": 60, "gap_ms": 0 } }"#;
    let mut world = open(&Scenario::parse(document).unwrap());
    for _ in 0..6 {
        world.run_until(Time::NEVER, 87_000);
        let before = MEMORY.allocated();
        let kept = world.save();
        let copied = MEMORY.allocated() - before;
        assert!(copied < 200_000, "{copied} bytes were copied");
        world.run_until(Time::NEVER, 50_000);
        let (said, with) = (kept.bytes, MEMORY.allocated());
        drop(kept);
        let held = with - MEMORY.allocated();
        assert!(
            said.abs_diff(held) < held / 4,
            "it said {said} and held {held}"
        );
    }
}
