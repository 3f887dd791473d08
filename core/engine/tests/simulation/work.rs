//! Tests of machines, clocks, randomness, arrivals and random crashes, on minimal nodes.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    About, Claim, DiskState, Input, Kind, Label, Message, Moment, NodeContext, NodeDetails, NodeId,
    NodeSummary, Out, Protocol, Resource, To,
};
use quorumscope_engine::model::spec::{Machine, Spec, Uses};
use quorumscope_engine::model::workload::WORKING;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// A node that runs each request locally and reports it answered; `event` actions send a message.
#[derive(Clone, Debug)]
struct Worker {
    context: NodeContext<()>,
    /// The clock reading and random bits at each scripted event.
    seen: Vec<(i64, u64)>,
    number: u32,
}

#[derive(Clone, Debug)]
struct Note;

impl Message for Note {
    fn kind(&self) -> usize {
        0
    }
    fn label(&self) -> Label {
        Label::default()
    }
    fn contents(&self) -> Value {
        json!({})
    }
    fn garbled(&self, _bits: u64) -> Option<Self> {
        None
    }
}

const WORKER: &Spec = &Spec {
    name: "worker",
    kinds: &[Kind::new(
        "note",
        'N',
        About::Request,
        "is sent at an event",
    )],
    workload: WORKING,
    uses: Uses {
        work: true,
        clock: true,
        events: true,
        ..Uses::MESSAGES
    },
    machine: |_, _| Machine {
        cores: 2,
        speed_per_mille: 500,
    },
    start: Spec::bare::<Worker>("worker").start,
    ..*super::TICKER
};

impl Protocol for Worker {
    type Msg = Note;
    type Timer = u32;
    type Settings = ();
    const SPEC: &'static Spec = WORKER;

    fn settings(_args: &Args, _cast: &Membership) {}

    fn new(context: NodeContext<()>) -> Self {
        Self {
            context,
            seen: Vec::new(),
            number: 0,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Request(op) => {
                self.number = op.number;
                out.work(op.number, op.work, Resource::Core);
            }
            Input::Done(number) => {
                let op = quorumscope_engine::model::protocol::Op::plain(
                    self.context.id(),
                    number,
                    false,
                );
                out.claim(Claim::Answered {
                    op,
                    result: 0,
                    by: 1,
                    early: true,
                });
            }
            Input::Event { to } => {
                self.seen.push((moment.local(), moment.bits(0)));
                match to {
                    Some(to) => out.send_to(To::These([to, NodeId(0)].into()), Note),
                    None => out.send_to(To::Role(1), Note),
                }
            }
            _ => {}
        }
    }

    fn rebooted(&self, _kept: DiskState) -> Self {
        self.clone()
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary::default()
    }

    fn details(&self) -> NodeDetails {
        let seen = self
            .seen
            .iter()
            .map(|(local, bits)| format!("{local} {bits}"));
        NodeDetails {
            waiting: seen.collect(),
            ..NodeDetails::default()
        }
    }

    fn timer_name(_timer: u32) -> &'static str {
        "job"
    }
}

fn open(document: Value) -> Box<dyn World> {
    quorumscope_engine::registry::add(quorumscope_engine::registry::System::bare(WORKER));
    let mut document = document;
    document["protocol"] = "worker".into();
    let scenario = Scenario::from_value(&document).expect("a valid scenario");
    let mut world = quorumscope_engine::world::open(&scenario);
    world.record(true);
    world
}

fn run_to_end(document: Value) -> Box<dyn World> {
    let mut world = open(document);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Returns when each request of the first client was answered, in milliseconds.
fn response_times(world: &dyn World) -> Vec<f64> {
    let asked = world.event_log().requests[4].iter();
    asked
        .filter_map(|asked| asked.response.map(|(at, _)| at.ms()))
        .collect()
}

fn events(world: &dyn World, is: impl Fn(&EventKind) -> bool) -> Vec<(f64, NodeId)> {
    let all = world
        .event_log()
        .events
        .iter()
        .filter(|event: &&Event| is(&event.kind));
    all.map(|event| (event.at.ms(), event.node)).collect()
}

/// Returns a scenario with five requests at once, each of which needs 10 ms of work on a machine
/// with two cores at half speed.
fn five_at_once() -> Value {
    json!({ "workload": { "requests": 5, "arrivals": "even", "rate_per_s": 1_000_000 } })
}

#[test]
fn pieces_wait_for_a_core_first_come_first_served() {
    let world = run_to_end(five_at_once());
    let answers = response_times(&*world);
    assert_eq!(answers.len(), 5);
    let rounded: Vec<f64> = answers.iter().map(|ms| ms.round()).collect();
    assert_eq!(rounded, [20.0, 20.0, 40.0, 40.0, 60.0]);
    assert_eq!(world.node_status(NodeId(4)).load, (0, 0));
}

#[test]
fn speed_change_rescales_remaining_work() {
    let mut document = five_at_once();
    document["workload"]["requests"] = 1.into();
    document["script"] = json!([
        { "at_ms": 10, "do": "weaken", "node": 4, "per_mille": 100, "until_ms": 60 }
    ]);
    // The request needs 10 ms of work. The machine does 5 ms of it in 10 ms at half speed, then 2.5
    // ms in 50 ms at 1/20 speed, and the last 2.5 ms in 5 ms.
    assert_eq!(response_times(&*run_to_end(document)), [65.0]);
}

#[test]
fn crash_discards_pending_work() {
    let mut document = five_at_once();
    document["script"] = json!([{ "at_ms": 30, "do": "crash", "node": 4 }]);
    let world = run_to_end(document);
    assert_eq!(response_times(&*world).len(), 2);
    assert_eq!(world.node_status(NodeId(4)).load, (0, 0));
    assert!(world.ended(), "nothing is left to happen");
}

#[test]
fn snapshot_restores_pending_work() {
    let mut world = open(five_at_once());
    world.run_until(Time(25_000), u64::MAX);
    let snapshot = world.save();
    world.run_until(Time::NEVER, u64::MAX);
    let hash = world.trace_hash();
    world.load(&snapshot);
    assert_eq!(world.node_status(NodeId(4)).load, (2, 1));
    world.run_until(Time::NEVER, u64::MAX);
    assert_eq!(world.trace_hash(), hash);
}

#[test]
fn clock_faults_change_readings_but_not_random_draws() {
    let clock = |script: Value| {
        let world = run_to_end(json!({ "workload": { "requests": 0 }, "script": script }));
        let seen = world.details(NodeId(2)).waiting;
        let read = |line: &String| line.split(' ').next().and_then(|text| text.parse().ok());
        let readings: Vec<i64> = seen.iter().filter_map(read).collect();
        let bits = seen
            .iter()
            .filter_map(|line| line.split(' ').nth(1).map(String::from));
        (readings, bits.collect::<Vec<_>>())
    };
    let event = |at: u32| json!({ "at_ms": at, "do": "event", "node": 2 });
    let (plain, bits) = clock(json!([event(1000), event(3000)]));
    assert_eq!(plain, [1_000_000, 3_000_000]);
    assert_ne!(bits[0], bits[1]);
    let drift =
        json!({ "at_ms": 1000, "do": "drift", "node": 2, "ppm": 100_000, "until_ms": 2000 });
    let set = json!({ "at_ms": 2500, "do": "set-clock", "node": 2, "offset_ms": -5000 });
    let (off, same) = clock(json!([drift, event(1500), set, event(3000)]));
    // Running 10% fast for a second puts the clock 100 ms ahead; `set-clock` then moves it back 5
    // s.
    assert_eq!(off, [1_550_000, 3_100_000 - 5_000_000]);
    assert_eq!(
        same, bits,
        "other faults change nothing of what a node draws"
    );
}

#[test]
fn a_message_reaches_a_role_or_a_list_and_never_its_sender() {
    let to = |action: Value| {
        let world =
            run_to_end(json!({ "workload": { "requests": 0 }, "clients": 3, "script": [action] }));
        let landed = events(&*world, |what| matches!(what, EventKind::Delivered(_)));
        let mut nodes: Vec<u16> = landed.iter().map(|(_, node)| node.0).collect();
        nodes.sort_unstable();
        nodes
    };
    assert_eq!(to(json!({ "do": "event", "node": 5 })), [4, 6]);
    assert_eq!(to(json!({ "do": "event", "node": 1, "to": 3 })), [0, 3]);
    assert_eq!(to(json!({ "do": "event", "node": 0, "to": 6 })), [6]);
}

#[test]
fn random_crashes_end_with_their_action() {
    let world = run_to_end(
        json!({ "workload": { "requests": 0 }, "until_ms": 100_000, "script": [
            { "do": "wear", "node": 1, "mttf_ms": 900, "mttr_ms": 100, "until_ms": 90_000 }
        ]}),
    );
    let broke = events(&*world, |what| *what == EventKind::RandomCrash);
    let repaired = events(&*world, |what| *what == EventKind::Repaired);
    assert_eq!(broke.len(), repaired.len());
    assert!((60..130).contains(&broke.len()), "{} in 90 s", broke.len());
    assert!(
        broke
            .iter()
            .all(|(at, node)| *node == NodeId(1) && *at < 90_000.0)
    );
    assert!(world.node_status(NodeId(1)).up);
}

#[test]
fn operations_come_at_their_rate_and_faster_in_a_surge() {
    let count = |script: Value| {
        let world = run_to_end(
            json!({ "clients": 2, "until_ms": 1000, "script": script, "workload": {
            "requests": 1000, "arrivals": "even", "rate_per_s": 100, "work_ms": 0 } }),
        );
        world
            .event_log()
            .requests
            .iter()
            .map(Vec::len)
            .sum::<usize>()
    };
    // Requests due exactly at the time limit count too.
    assert_eq!(count(json!([])), 101);
    let surge = json!({ "do": "surge", "per_mille": 3000 });
    assert!((295..=302).contains(&count(json!([surge]))));
}

#[test]
fn unsupported_actions_are_rejected() {
    for action in [
        json!({ "do": "set-clock", "node": 1, "offset_ms": 5 }),
        json!({ "do": "event", "node": 1 }),
    ] {
        let read = Scenario::from_value(&json!({ "script": [action] }));
        assert_eq!(read.unwrap_err().path, "script[0].do");
    }
}
