//! Tests of timers, with a node that never reuses a timer name, and of the registry.
//!
//! A unit test that runs a scenario would compile most of the engine a second time.

mod loading;
mod work;

use loading::{early, late};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Label, Message, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out,
    Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::{Membership, Role};
use quorumscope_engine::registry::{LoadState, System};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::simulation::peak_timer_slots;
use quorumscope_engine::world::{World, open};

quorumscope_engine::define_registry!(
    built_in: &[System::bare(TICKER)],
    state: LoadState::Complete,
    listed: [early, late],
    linked: 1
);

/// Sets a new timer whenever one expires, plus a second timer that it cancels.
#[derive(Clone, Debug)]
struct Ticker {
    next: u32,
}

/// The message type of a protocol that never sends a message.
#[derive(Clone, Debug)]
enum NoMessage {}

impl Message for NoMessage {
    fn kind(&self) -> usize {
        match *self {}
    }

    fn label(&self) -> Label {
        match *self {}
    }

    fn contents(&self) -> serde_json::Value {
        match *self {}
    }

    fn garbled(&self, _bits: u64) -> Option<Self> {
        match *self {}
    }
}

/// Timers numbered from this value on are cancelled before they expire.
const STOPPED: u32 = 1_000_000;

const TICKER: &Spec = &Spec {
    roles: &[
        Role {
            name: "replica",
            plural: "replicas",
            ..Role::SERVES
        },
        Role::CLIENT,
    ],
    ..Spec::bare::<Ticker>("ticker")
};

impl Protocol for Ticker {
    type Msg = NoMessage;
    type Timer = u32;
    type Settings = ();
    const SPEC: &'static Spec = TICKER;

    fn settings(_args: &Args, _cast: &Membership) {}

    fn new(_context: NodeContext<()>) -> Self {
        Self { next: 0 }
    }

    fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
        if let Input::Timer(name) = input {
            assert_eq!(name, self.next, "no other timer was left running");
            out.cancel_timer(STOPPED + name);
            self.next += 1;
        }
        out.set_timer(self.next, Span(10));
        // If not cancelled, this would expire at the same instant as a later timer.
        out.set_timer(STOPPED + self.next, Span(50));
    }

    fn rebooted(&self, _kept: DiskState) -> Self {
        self.clone()
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            done: self.next.into(),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails::default()
    }

    fn timer_name(_timer: u32) -> &'static str {
        "tick"
    }
}

fn tickers() -> Box<dyn World> {
    let text = r#"{"nodes":4,"until_ms":10000,"workload":{"requests":0}}"#;
    let scenario = Scenario::parse(text).expect("a valid scenario");
    open(&scenario)
}

#[test]
fn timer_memory_is_bounded_by_pending_timers() {
    let mut world = tickers();
    assert!(world.run_until(Time(250_000), u64::MAX));
    for node in 0..4 {
        let ticks = world.summary(NodeId(node)).done;
        assert_eq!(ticks, 25_000);
    }
    let max = peak_timer_slots(world.scenario(), world.now());
    assert!(max <= 4 * 8, "{max} numbers for four nodes");
    assert!(world.save().bytes < 1 << 17);
}

#[test]
fn a_run_is_over_when_nothing_is_due_any_more() {
    let mut world = tickers();
    let mut steps = 0;
    while world.step() {
        assert_eq!(world.ended(), world.due().is_none(), "after {steps} steps");
        steps += 1;
    }
    assert!(world.ended() && steps > 1000, "{steps}");
}

#[test]
fn snapshot_restores_timers() {
    let mut world = tickers();
    world.run_until(Time(1005), u64::MAX);
    let snapshot = world.save();
    world.run_until(Time(5000), u64::MAX);
    let hash = world.trace_hash();
    world.load(&snapshot);
    world.run_until(Time(5000), u64::MAX);
    assert_eq!(world.trace_hash(), hash);
}
