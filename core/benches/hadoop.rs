//! Hadoop: seek time in a job of 200 tasks on 20 DataNodes, with one crash and one straggler; a
//! sweep of speculative execution over 100 seeds; and seek time with 100,000 tasks on 1,000
//! DataNodes.
//!
//! Quote ratios between rows of one run, not seconds: machines differ.

mod setup;

use criterion::measurement::{Measurement, WallTime};
use criterion::{Criterion, criterion_group, criterion_main};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{Snapshot, World, open};
use quorumscope_exploration::chart::Sweeping;

const JOB: &str = r#"{"protocol":"hadoop","cast":{"workers":20},"until_ms":200000,
    "settings":{"blocks":190,"reduces":10},
    "script":[{"at_ms":9000,"do":"crash","node":3},{"do":"weaken","node":1,"per_mille":200}]}"#;
/// The maximum number of events that a seek replays from a snapshot.
const REPLAY_EVENTS: u64 = 20_000;

fn job(c: &mut Criterion) {
    let scenario = Scenario::parse(JOB).expect("a valid scenario");
    let mut group = c.benchmark_group("hadoop");
    group.sample_size(10);
    let mut world = open(&scenario);
    while world.events() < REPLAY_EVENTS && world.step() {}
    let snapshot = world.save();
    group.bench_function("to any moment", |b| {
        b.iter(|| {
            world.load(&snapshot);
            while world.events() < 2 * REPLAY_EVENTS && world.step() {}
        });
    });
    let mut sweeps = registry::system("hadoop")
        .charts()
        .iter()
        .map(|chart| chart.plot);
    let sweep = sweeps.find_map(|plot| match plot {
        ChartSource::Sweep(sweep) => Some(sweep),
        ChartSource::Run(_) | ChartSource::Picked(_) => None,
    });
    let sweep = sweep.expect("a chart of many runs");
    group.bench_function("backups over 100 seeds", |b| {
        b.iter(|| Sweeping::new(sweep, &scenario).resume(&mut || true));
    });
    group.finish();
}

/// A scenario with one concurrent job per client, and 99,968 tasks in all.
const JOBS: &str = r#"{"protocol":"hadoop","cast":{"workers":1000,"clients":64},"until_ms":10000000,
    "settings":{"blocks":1561,"reduces":1,"heartbeat_ms":3000,"dead_after_ms":630000,
    "job_timeout_ms":600000}}"#;
/// The number of steps between two snapshots of `JOBS`.
const SNAPSHOT_STEPS: u64 = 10_000;

/// Runs until nearly all tasks are done. Returns each snapshot with the time of the next.
fn take_snapshots(world: &mut dyn World) -> Vec<(Snapshot, Time)> {
    let mut snapshots = Vec::new();
    let done = |world: &dyn World| world.summary(NodeId(0)).done;
    while done(world) < 99_000 {
        let from = world.save();
        for _ in 0..SNAPSHOT_STEPS {
            world.step();
        }
        snapshots.push((from, world.now()));
    }
    snapshots
}

/// Measures worst-case seeks: each iteration loads another snapshot, and replays until just before
/// the next.
fn jobs(c: &mut Criterion) {
    let mut world = open(&Scenario::parse(JOBS).expect("a valid scenario"));
    let snapshots = take_snapshots(world.as_mut());
    let bytes: usize = snapshots.iter().map(|(from, _)| from.bytes).sum();
    println!("{} moments in at most {} MB", snapshots.len(), bytes >> 20);
    let mut index = 0;
    let mut seek = || {
        index = (index + 7919) % snapshots.len();
        let (from, next) = &snapshots[index];
        world.load(from);
        world.run_until(Time(next.0 - 1), u64::MAX);
    };
    let measure = |seek: &mut dyn FnMut()| {
        let begin = WallTime.start();
        seek();
        WallTime.end(begin)
    };
    let longest = snapshots
        .iter()
        .map(|_| measure(&mut seek))
        .max()
        .unwrap_or_default();
    println!("the longest way takes {longest:?}");
    let mut group = c.benchmark_group("hadoop");
    group.sample_size(10);
    group.bench_function("to any moment of 100,000 tasks", |b| b.iter(&mut seek));
    group.finish();
}

criterion_group!(benches, job, jobs);
criterion_main!(benches);
