//! Tests of sweeps over the size of a cluster.

use super::sweep;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::Sweep;
use quorumscope_systems as systems;
use serde_json::json;

#[test]
fn a_fault_stays_with_its_node_in_every_system() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let usual = Scenario::of(spec).membership;
        for node in 0..usual.total() {
            let most = spec.roles[spec.main_role()].bounds.1;
            let size = most.min(usual.count(spec.main_role()) + 1);
            let sweep = Sweep::from_value(&json!({
                "scenario": { "protocol": spec.name, "script": [{ "do": "isolate", "node": node }] },
                "vary": [{ "field": "n", "values": size.to_string() }] }))
            .expect(spec.name);
            let place = |scenario: &Scenario| {
                let node = scenario.script[0].args.node("node").unwrap();
                let role = scenario.membership.role_index(node);
                (role, node.0 - scenario.membership.nodes_of(role).start)
            };
            assert_eq!(
                place(&sweep.cell(0).unwrap()),
                place(sweep.scenario()),
                "{}",
                spec.name
            );
        }
    }
}

#[test]
fn a_crashed_provider_fails_all_requests_at_any_size() {
    let scenario = "{ protocol: service, cast: { servers: 2, providers: 1 },
        script: [{ do: crash, node: provider }] }";
    let table = sweep(scenario, "--vary n=1..4 --seeds 1");
    assert_eq!(table.column("failed"), ["20"; 4]);
    assert_eq!(table.column("service_availability"), ["0"; 4]);
}

#[test]
fn a_size_without_the_faulty_node_is_rejected() {
    let table = sweep(
        "script: [{ do: isolate, node: 3 }]",
        "--vary n=3,4 --seeds 1",
    );
    assert_eq!(table.column("status"), ["rejected", "complete"]);
    assert!(
        table.errors.contains("script[0]: names a node"),
        "{}",
        table.errors
    );
}

#[test]
fn idle_edge_caches_are_reported_once() {
    let errors = sweep("protocol: cache", "--vary n=2..6 --seeds 2").errors;
    assert_eq!(errors.matches("are idle").count(), 1, "{errors}");
    assert!(errors.contains("with n=4"), "{errors}");
}

#[test]
fn the_availability_of_a_service_follows_the_textbook_curve() {
    let manual = include_str!("../../../../docs/systems/service.md");
    let section = manual.split_once("## Availability").unwrap().1;
    let scenario = section
        .split("```")
        .nth(1)
        .unwrap()
        .trim_start_matches("yaml");
    let table = sweep(scenario, "--vary n=1..4 --seeds 10");
    for (servers, runs) in (1..).zip(table.column("service_availability").chunks(10)) {
        let mean = runs
            .iter()
            .map(|run| run.parse::<f64>().unwrap())
            .sum::<f64>()
            / 10.0;
        let all_down = 0.25f64.powi(servers);
        assert!(
            (1.0 - mean - all_down).abs() < 0.15 * all_down + 0.004,
            "{servers}: {mean}"
        );
    }
}
