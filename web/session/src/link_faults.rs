//! Converts the network's active faults into the link faults that the page shows.

use quorumscope_engine::model::protocol::{About, Kind, NodeId};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::Impairment;
use quorumscope_engine::world::World;

/// The largest number of servers for which the stage draws a fault that affects all links of a
/// node.
pub const MAX_DRAWN_SERVERS: usize = 16;

/// Returns the active link faults.
///
/// A fault on all links of a server may affect only kinds of messages that servers send to each
/// other. Such a fault is replaced by one fault for each link between servers, so that the links to
/// clients look healthy.
pub(super) fn active_faults(world: &dyn World) -> Vec<Impairment> {
    let spec = world.scenario().spec;
    let servers = world.scenario().servers();
    let mut shown = Vec::new();
    for rule in world.impairments() {
        // A rule that names exactly one end affects all links of that node. The field `rule.kinds`
        // has one bit for each kind of message.
        let only_end =
            (rule.from.xor(rule.to)).filter(|_| usize::from(servers) <= MAX_DRAWN_SERVERS);
        let mut kinds = spec.kinds.iter().enumerate();
        let is_among_servers = only_end.is_some_and(|only_end| only_end.0 < servers)
            && kinds
                .all(|(bit, kind)| rule.kinds >> bit & 1 == 0 || is_between_servers(spec, kind));
        if !is_among_servers {
            shown.push(rule);
            continue;
        }
        for peer in (0..servers).map(NodeId) {
            shown.push(Impairment {
                from: rule.from.or(Some(peer)),
                to: rule.to.or(Some(peer)),
                ..rule
            });
        }
    }
    shown
}

/// Returns whether only servers exchange this kind of message. Where servers vote on requests, a
/// client sends and receives only messages about its request.
fn is_between_servers(spec: &Spec, kind: &Kind) -> bool {
    let is_about_request = |kind: &Kind| kind.about == About::Request;
    spec.has_votings && spec.kinds.iter().any(is_about_request) && !is_about_request(kind)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::network::LinkFaultKind;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_engine::world::open;
    use quorumscope_systems::{self as systems, presets};
    use serde_json::json;

    #[test]
    fn a_fault_of_a_server_reaches_a_client_only_if_its_kinds_do() {
        let mut spared = 0;
        for spec in systems::known() {
            for kind in spec.kinds {
                let script = json!([{ "do": "omit", "node": 0, "kinds": [kind.name] }]);
                let document = json!({ "protocol": spec.name, "script": script });
                let mut world = open(&Scenario::parse(&document.to_string()).expect(spec.name));
                world.run_until(Time(1), u64::MAX);
                let shown = active_faults(&*world);
                let reaches = |to| shown.iter().any(|rule| rule.joins(NodeId(0), NodeId(to)));
                let servers = world.scenario().servers();
                let case = (spec.name, kind.name);
                assert!((1..servers).all(reaches), "{case:?}");
                assert_eq!(
                    reaches(servers),
                    !is_between_servers(spec, kind),
                    "{case:?}"
                );
                spared += usize::from(!reaches(servers));
            }
        }
        assert!(spared > 20, "{spared}");
    }

    #[test]
    fn each_fault_of_a_server_has_its_own_links() {
        let script = json!([
            { "do": "omit", "node": 0, "kinds": ["prepare"] },
            { "do": "slow", "from": 0, "extra_ms": 50 },
        ]);
        let document = json!({ "protocol": "pbft", "script": script });
        let mut world = open(&Scenario::parse(&document.to_string()).unwrap());
        world.run_until(Time(1), u64::MAX);
        let client = NodeId(world.scenario().servers());
        let shown = active_faults(&*world).into_iter();
        let to_client = shown.filter(|rule| rule.joins(NodeId(0), client));
        let faults = Vec::from_iter(to_client.map(|rule| rule.kind));
        assert_eq!(faults, [LinkFaultKind::Slow]);
    }

    #[test]
    fn no_client_sends_or_gets_a_message_that_is_said_to_be_between_servers() {
        for preset in presets::known() {
            let scenario = preset.scenario();
            let spec = scenario.spec;
            if !spec.kinds.iter().any(|kind| is_between_servers(spec, kind)) {
                continue;
            }
            let mut world = open(&scenario);
            for ms in (0..1_500).step_by(5) {
                world.run_until(Time(ms * 1_000), 50);
                world.in_flight(&mut |flight| {
                    let transit = flight.transit;
                    let kind = &spec.kinds[usize::from(transit.kind)];
                    let has_client = scenario.membership.is_client(transit.from.max(transit.to));
                    let is_wrong = has_client && is_between_servers(spec, kind);
                    assert!(!is_wrong, "{}: {}", preset.name, kind.name);
                });
            }
        }
    }
}
