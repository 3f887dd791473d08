//! Remote procedure calls: the balance, the duplicate table, and what a restart leaves of them.

use super::{event_times, latencies, recorded, rule_times};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_testkit::broken;
use quorumscope_testkit::channels::{rejected_field, with};
use serde_json::{Value, json};

/// Returns the balance of node 0, and its number of executions.
pub(super) fn outcome(world: &dyn World) -> (u64, u64) {
    let details = world.details(NodeId(0));
    let balance = details
        .fact("balance")
        .expect("a balance")
        .parse()
        .expect("a number");
    (balance, details.summary.done)
}

fn one_call(table: &str) -> Value {
    json!({
        "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "workload": { "requests": 1 },
        "settings": { "procedure": "add", "duplicate_table": table, "attempts": 3, "timeout_ms": 100 },
    })
}

fn is_guaranteed(world: &dyn World) -> bool {
    let mut properties = world.scenario().spec.properties.iter();
    let property = properties
        .find(|property| property.name == "done-once")
        .expect("the service has it");
    matches!(
        FaultAssumptions::of(world).guarantee(property),
        Guarantee::Promised
    )
}

#[test]
fn only_a_table_on_an_intact_disk_survives_a_restart() {
    for (table, keeps, expected) in [
        ("none", "everything", (20, 2)),
        ("memory", "everything", (20, 2)),
        ("disk", "everything", (10, 1)),
        // The balance and the table entry are lost together.
        ("disk", "stale", (10, 2)),
        ("disk", "nothing", (10, 2)),
    ] {
        let mut fields = one_call(table);
        fields["script"] = json!([
            { "do": "cut", "from": 0, "to": 1, "until_ms": 30 },
            { "at_ms": 50, "do": "restart", "node": 0, "keeps": keeps },
            { "at_ms": 60, "do": "restart", "node": 0 },
        ]);
        let world = recorded(&fields);
        assert_eq!(outcome(&*world), expected, "{table}, {keeps}");
        assert_eq!(is_guaranteed(&*world), expected.1 == 1, "{table}, {keeps}");
    }
}

#[test]
fn a_retry_of_a_call_in_progress_has_no_effect() {
    for (cores, replied) in [(1, 151.0), (2, 151.0)] {
        let mut fields = one_call("memory");
        fields["workload"]["work_ms"] = 150.into();
        fields["settings"]["cores"] = cores.into();
        let world = recorded(&fields);
        assert_eq!(outcome(&*world), (10, 1));
        assert_eq!(rule_times(&*world, "resend-reply"), [replied]);
        assert!(is_guaranteed(&*world));
    }
}

/// Returns a scenario with one call of 250 ms on a server with three cores, and two retries that
/// arrive during the call.
fn slow_call(table: &str) -> Value {
    json!({
        "latency": { "model": "constant", "ms": 10 },
        "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "workload": { "requests": 0, "work_ms": 250 },
        "settings": { "timeout_ms": 100, "attempts": 3, "procedure": "add", "duplicate_table": table, "cores": 3 },
        "script": [{ "do": "write" }],
    })
}

#[test]
fn retries_wait_for_a_call_in_progress_and_all_finished_work_counts() {
    for (table, pieces, waits) in [("memory", 1, 2), ("disk", 1, 2), ("none", 3, 0)] {
        let world = &*recorded(&slow_call(table));
        let finished = event_times(world, |event| {
            matches!(event.kind, EventKind::WorkDone { .. })
        });
        assert_eq!(finished.len() as u64, pieces, "{table}");
        assert_eq!(outcome(world), (10 * pieces, pieces), "{table}");
        assert_eq!(rule_times(world, "await-call").len(), waits, "{table}");
        assert_eq!(rule_times(world, "resend-reply"), vec![260.0; waits]);
        assert_eq!(broken(world).contains(&"done-once"), pieces > 1, "{table}");
        assert_eq!(latencies(world), [270.0], "{table}");
    }
}

/// Returns a scenario in which the first attempt of `set(1)` arrives after its retry, and after
/// `set(2)`.
fn late_attempt(table: &str) -> Value {
    json!({
        "protocol": "service",
        "latency": { "model": "constant", "ms": 10 },
        "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "workload": { "requests": 0, "work_ms": 10 },
        "settings": { "timeout_ms": 100, "attempts": 3, "procedure": "set", "duplicate_table": table },
        "script": [
            { "do": "slow", "from": 1, "to": 0, "extra_ms": 500, "until_ms": 1 },
            { "do": "write", "value": 1 },
            { "at_ms": 200, "do": "write", "value": 2 },
        ],
    })
}

#[test]
fn a_late_attempt_undoes_the_next_call_unless_there_is_a_table() {
    assert_eq!(outcome(&*recorded(&late_attempt("none"))), (1, 3));
    assert_eq!(outcome(&*recorded(&late_attempt("memory"))), (2, 2));
}

#[test]
fn arguments_may_repeat_and_pass_through_a_load_balancer() {
    let script = [json!(7), json!(7), json!(0), json!(u32::MAX)];
    let mut script = script
        .map(|value| json!({ "do": "write", "value": value }))
        .to_vec();
    script.push(json!({ "do": "write" }));
    let world = recorded(&json!({
        "cast": { "servers": 1, "clients": 1 }, "workload": { "requests": 0 },
        "settings": { "procedure": "add" }, "script": script,
    }));
    let balance = (24 + u64::from(u32::MAX)).to_string();
    assert_eq!(world.details(NodeId(1)).fact("balance"), Some(&*balance));
}

#[test]
fn an_argument_needs_a_procedure_and_is_a_whole_number() {
    for (procedure, value) in [
        ("none", json!(1)),
        ("set", json!("milk")),
        ("add", json!(-1)),
    ] {
        let change = json!({ "settings": { "procedure": procedure }, "script": [{ "do": "write", "value": value }] });
        let document = with(late_attempt("none"), &change);
        assert_eq!(rejected_field(&document), "script[0].value", "{value}");
    }
}

#[test]
fn servers_do_not_share_their_tables() {
    let mut fields = one_call("disk");
    fields["cast"] = json!({ "servers": 2, "clients": 1 });
    fields["workload"]["work_ms"] = 150.into();
    let world = recorded(&fields);
    assert!(broken(&*world).contains(&"done-once") && !is_guaranteed(&*world));
}

#[test]
fn a_stale_disk_loses_only_its_last_writes() {
    let mut fields = one_call("disk");
    fields["workload"] = json!({ "requests": 300, "gap_ms": 0, "work_ms": 1 });
    fields["script"] =
        json!([{ "at_ms": 2000, "do": "restart", "node": 0, "keeps": "stale", "lost_writes": 3 }]);
    assert_eq!(outcome(&*recorded(&fields)), (2970, 300));
}

#[test]
fn a_read_leaves_the_balance_unchanged() {
    let mut fields = one_call("none");
    fields["workload"]["reads_per_mille"] = 1000.into();
    assert_eq!(outcome(&*recorded(&fields)), (0, 1));
}
