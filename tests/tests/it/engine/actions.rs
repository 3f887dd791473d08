//! Tests of each script action's effect on the network and on nodes.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::{Scope, actions};
use quorumscope_engine::model::protocol::{DiskState, Label, NodeId};
use quorumscope_engine::network::*;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::DropReason;
use quorumscope_systems as systems;
use serde_json::{Value, json};

/// Applies script actions to a network of four replicas and a client; also returns the node
/// actions.
fn after(script: &[Value]) -> (Network, Vec<NodeAction>) {
    let scenario = Scenario::default();
    let mut network = Network::new(1);
    let mut actions = Vec::new();
    for (index, entry) in script.iter().enumerate() {
        let entry = action_from_value(entry, &scenario, "").unwrap();
        let scope = Scope {
            args: &entry.args,
            action_index: index as u32,
            membership: &Membership::with_default_counts(systems::first().roles),
            now: Time::ZERO,
            spec: systems::first(),
        };
        actions.extend((entry.fault.apply)(&scope, &mut network));
    }
    (network, actions)
}

fn network(entry: Value) -> Network {
    after(&[entry]).0
}

fn action(entry: Value) -> NodeAction {
    after(&[entry]).1.pop().unwrap()
}

fn kind(name: &str) -> u8 {
    let mut kinds = systems::first().kinds.iter();
    kinds.position(|kind| kind.name == name).unwrap() as u8
}

fn verdict(network: &Network, from: u16, to: u16, name: &str) -> PacketFate {
    let packet = Packet {
        from: NodeId(from),
        to: NodeId(to),
        kind: kind(name),
        count: 0,
    };
    network.clone().decide_fate(Time::ZERO, &packet)
}

fn lost(network: &Network, from: u16, to: u16) -> Option<DropReason> {
    verdict(network, from, to, "commit").lost
}

#[test]
fn omission_respects_direction_cause_and_kinds() {
    let sends = network(json!({ "do": "omit", "node": 1 }));
    assert_eq!(lost(&sends, 1, 2), Some(DropReason::RouterQueueOverflow));
    assert_eq!(lost(&sends, 2, 1), None);
    let receives = network(json!({ "do": "omit", "node": 1, "direction": "receive", "peer": 0 }));
    assert_eq!(
        lost(&receives, 0, 1),
        Some(DropReason::ReceiveBufferOverflow)
    );
    assert_eq!((lost(&receives, 2, 1), lost(&receives, 1, 0)), (None, None));
    let chosen = network(json!({ "do": "omit", "cause": "corruption", "kinds": ["prepare"] }));
    assert_eq!(lost(&chosen, 0, 1), None);
    assert_eq!(
        verdict(&chosen, 0, 1, "prepare").lost,
        Some(DropReason::Corruption)
    );
    let unchecked = network(json!({ "do": "omit", "cause": "corruption", "checksum": false }));
    assert_eq!(lost(&unchecked, 0, 1), None);
    assert!(verdict(&unchecked, 0, 1, "commit").garble.is_some());
}

#[test]
fn total_loss_severs_a_link() {
    let severed = |entry: Value| network(entry).severed(NodeId(1), NodeId(2));
    assert!(severed(json!({ "do": "omit", "node": 1 })));
    assert!(severed(json!({ "do": "omit", "per_mille": 1000 })));
    assert!(!severed(
        json!({ "do": "omit", "node": 1, "per_mille": 999 })
    ));
    assert!(!severed(
        json!({ "do": "omit", "node": 1, "kinds": ["prepare"] })
    ));
    assert!(!severed(json!({ "do": "omit", "node": 2 })));
}

#[test]
fn a_finite_queue_applies_to_sending_or_receiving() {
    let queue = |direction| {
        network(
            json!({ "do": "omit", "node": 0, "direction": direction, "capacity": 1,
            "service_ms": 5 }),
        )
    };
    let exit = queue("send");
    let entrance = queue("receive");
    assert!(!exit.is_fault_free() && !exit.buffers());
    assert!(entrance.is_fault_free() && entrance.buffers());
    assert_eq!(verdict(&exit, 0, 1, "commit").extra, Span::from_ms(5));
    assert_eq!(verdict(&exit, 1, 0, "commit").extra, Span::ZERO);
}

#[test]
fn delays_and_cuts_are_directional() {
    let slow = network(json!({ "do": "slow", "from": 3, "to": null, "extra_ms": 200 }));
    let extra = |network: &Network, from, to| verdict(network, from, to, "commit").extra;
    assert_eq!(extra(&slow, 3, 0), Span::from_ms(200));
    assert_eq!(extra(&slow, 0, 3), Span::ZERO);
    assert_eq!(slow.added_delay(NodeId(3)), Span::from_ms(200));
    let both = network(json!({ "do": "slow", "from": 3, "both": true, "extra_ms": 200 }));
    assert_eq!(extra(&both, 0, 3), Span::from_ms(200));
    let everything = network(json!({ "do": "slow", "both": true, "extra_ms": 200 }));
    assert_eq!(extra(&everything, 0, 1), Span::from_ms(200), "not twice");
    let cut = network(json!({ "do": "cut", "from": 0, "to": 1, "hold": true }));
    assert_eq!(verdict(&cut, 0, 1, "commit").held_by, Some(0));
    assert_eq!(verdict(&cut, 1, 0, "commit").held_by, None);
    assert!(cut.severed(NodeId(0), NodeId(1)) && !cut.severed(NodeId(1), NodeId(0)));
}

#[test]
fn duplication_and_reordering_delays_are_bounded() {
    let twice = network(json!({ "do": "duplicate", "within_ms": 3 }));
    assert!(verdict(&twice, 0, 1, "commit").duplicate <= Some(Span::from_ms(3)));
    assert!(verdict(&twice, 0, 1, "commit").duplicate.is_some());
    let late = network(json!({ "do": "reorder", "spread_ms": 3 }));
    assert!(verdict(&late, 0, 1, "commit").extra <= Span::from_ms(3));
}

#[test]
fn every_lasting_fault_can_be_lifted_and_healed() {
    let script = [
        json!({ "do": "silence", "node": 0 }),
        json!({ "do": "omit", "node": 1 }),
        json!({ "do": "omit", "node": 1, "capacity": 1, "service_ms": 1 }),
        json!({ "do": "omit", "node": 1, "direction": "receive", "capacity": 1, "service_ms": 1 }),
        json!({ "do": "slow", "extra_ms": 1 }),
        json!({ "do": "drift", "node": 0, "ppm": 1_000_000 }),
        json!({ "do": "partition", "groups": [[0], [1]] }),
        json!({ "do": "isolate", "node": 2 }),
        json!({ "do": "cut", "from": 0, "to": 1 }),
        json!({ "do": "weaken", "node": 0, "per_mille": 500 }),
        json!({ "do": "duplicate" }),
        json!({ "do": "reorder" }),
        json!({ "do": "surge", "per_mille": 2000 }),
        json!({ "do": "pause", "node": 0 }),
        json!({ "do": "wear", "mttf_ms": 500, "mttr_ms": 50 }),
    ];
    let lasting = actions::ALL
        .iter()
        .filter(|fault| fault.has_duration && (fault.applies_to)(systems::first()));
    for fault in lasting {
        assert!(
            script.iter().any(|entry| entry["do"] == fault.name),
            "{}",
            fault.name
        );
    }
    let is_fault_free = |network: &Network| {
        let second = Span::from_ms(1000);
        network.is_fault_free()
            && !network.buffers()
            && network.by_clock_of(NodeId(0), second) == second
    };
    let (mut network, actions) = after(&script);
    assert!(matches!(
        actions.as_slice(),
        [NodeAction::RandomCrashes { action: 14, .. }]
    ));
    assert_eq!(
        network.clone().heal(Time::ZERO),
        (0..15).collect::<Vec<_>>()
    );
    for entry in 0..15 {
        assert!(entry >= 12 || !is_fault_free(&network));
        network.end_faults(entry, Time::ZERO);
    }
    assert!(is_fault_free(&network));
}

#[test]
fn script_actions_become_node_actions() {
    let node = NodeId(2);
    let restart = |keeps: Value| action(json!({ "do": "restart", "node": 2, "keeps": keeps }));
    assert_eq!(
        action(json!({ "do": "crash", "node": 2 })),
        NodeAction::Crash(node)
    );
    assert_eq!(
        restart(json!("everything")),
        NodeAction::Restart(node, DiskState::Everything)
    );
    assert_eq!(
        restart(json!("stale")),
        NodeAction::Restart(node, DiskState::AllBut(8))
    );
    assert_eq!(
        restart(json!("checkpoint")),
        NodeAction::Restart(node, DiskState::Image("checkpoint"))
    );
    assert_eq!(
        restart(json!("nothing")),
        NodeAction::Restart(node, DiskState::Nothing)
    );
    assert_eq!(action(json!({ "do": "heal" })), NodeAction::Heal);
    let request = NodeAction::Request {
        client: NodeId(4),
        read: true,
        key: None,
        work: None,
    };
    assert_eq!(action(json!({ "do": "request", "read": true })), request);
    let how = |how: Value| match action(how) {
        NodeAction::Tamper {
            message: 9,
            to: NodeId(1),
            how,
            ..
        } => how,
        action => panic!("{action:?}"),
    };
    let tamper = |name| json!({ "do": "tamper", "message": 9, "to": 1, "how": name });
    assert_eq!(how(tamper("drop")), Tampering::Drop);
    assert_eq!(how(tamper("duplicate")), Tampering::Duplicate);
}

#[test]
fn behaviours_become_byzantine_plans() {
    let plan = |entry: Value| match action(entry) {
        NodeAction::Corrupt(NodeId(0), plan) => plan,
        action => panic!("{action:?}"),
    };
    let acts = |name: &str| {
        let plan = plan(json!({ "do": "corrupt", "node": 0, "behaviour": name }));
        plan.rules.first().map(|rule| (rule.act, rule.kinds))
    };
    let proposals = 1 << kind("pre-prepare");
    let third = Span::from_ms(300);
    assert_eq!(acts("silent"), Some((ByzantineAct::Withhold, u64::MAX)));
    assert_eq!(acts("withhold"), Some((ByzantineAct::Withhold, u64::MAX)));
    assert_eq!(acts("delay"), Some((ByzantineAct::Delay(third), u64::MAX)));
    assert_eq!(
        acts("slow-primary"),
        Some((ByzantineAct::Delay(third), proposals))
    );
    assert_eq!(
        acts("replay"),
        Some((ByzantineAct::Replay(Span::from_ms(1000)), u64::MAX))
    );
    for lie in ["double-vote", "lying-new-view", "corrupt-reply"] {
        assert_eq!(acts(lie), Some((ByzantineAct::Lie(lie), u64::MAX)));
    }
    let two_faced = json!({ "do": "corrupt", "node": 0, "behaviour": "two-faced" });
    assert_eq!(plan(two_faced).groups, Some(Vec::new()));
    let alarm = json!({ "do": "corrupt", "node": 0, "behaviour": "false-view-change" });
    assert_eq!(plan(alarm).disruption_period, Some(Span::from_ms(500)));
}

#[test]
fn tampering_can_match_a_message_by_its_fields() {
    let like = |more: Value| {
        let mut entry = json!({ "do": "tamper", "message": 9, "to": 1, "how": "drop" });
        let fields = entry.as_object_mut().unwrap();
        fields.extend(more.as_object().unwrap().clone());
        match action(entry) {
            NodeAction::Tamper { pattern: like, .. } => like,
            action => panic!("{action:?}"),
        }
    };
    assert!(like(json!({})).is_blank());
    let known = like(json!({ "from": 2, "kinds": ["prepare"], "view": 1, "sequence": 4 }));
    let label = |view, sequence| Label {
        view,
        sequence,
        digest: 7,
    };
    let prepare = kind("prepare");
    assert!(known.matches(NodeId(2), prepare, label(1, 4)));
    assert!(!known.matches(NodeId(3), prepare, label(1, 4)));
    assert!(!known.matches(NodeId(2), kind("commit"), label(1, 4)));
    assert!(!known.matches(NodeId(2), prepare, label(0, 4)));
    assert!(!known.matches(NodeId(2), prepare, label(1, 3)));
}

#[test]
fn a_system_refuses_the_own_actions_of_another() {
    for (protocol, action) in [
        ("raft", json!({ "do": "broadcast", "node": 0 })),
        (
            "broadcast",
            json!({ "do": "transfer", "node": 0, "to": 1, "amount": 1 }),
        ),
    ] {
        let document = json!({ "protocol": protocol, "script": [action] });
        assert_eq!(
            quorumscope_tests::channels::rejected_field(&document),
            "script[0].do"
        );
    }
}

#[test]
fn unsupported_behaviours_are_rejected_with_a_reason() {
    for (protocol, behaviour, reason) in [
        ("service", "two-faced", "trust every message"),
        ("hadoop", "corrupt-reply", "trust each other"),
    ] {
        let action = json!({ "do": "corrupt", "node": 1, "behaviour": behaviour });
        let document = json!({ "protocol": protocol, "script": [action] });
        let problem = Scenario::from_value(&document).unwrap_err();
        assert_eq!(problem.path, "script[0].behaviour");
        assert!(problem.to_string().contains(reason), "{problem}");
    }
}
