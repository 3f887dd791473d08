//! Tests the event log when eviction, snapshots and forks occur together.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world;
use quorumscope_systems as systems;

#[test]
fn a_limited_log_holds_the_latest_events_after_rewinds_and_forks() {
    const END: Time = Time(1_500_000);
    for spec in systems::known() {
        let open = |limit| {
            let mut world = world::open(&Scenario::of(spec));
            world.record(true);
            world.set_event_limit(limit);
            world
        };
        let mut complete = open(usize::MAX);
        complete.run_until(END, u64::MAX);
        let all = &complete.event_log().events;
        for limit in [1, 7, 100] {
            let mut world = open(limit);
            let [early, middle, late] = [20_000, 400_000, 900_000].map(|at| {
                world.run_until(Time(at), u64::MAX);
                world.save()
            });
            for snapshot in [middle, early, late] {
                world.load(&snapshot);
                let mut fork = world.fork(Vec::new()).unwrap();
                for run in [&mut world, &mut fork] {
                    run.run_until(END, u64::MAX);
                    let kept = &run.event_log().events;
                    assert!(kept.len() <= limit && all.ends_with(kept), "{}", spec.name);
                    assert_eq!(run.trace_hash(), complete.trace_hash());
                }
            }
        }
    }
}
