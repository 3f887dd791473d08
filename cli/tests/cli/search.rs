//! Tests of `quorumscope search`, through the real command.

use std::io::{Read, Write};
use std::process::{Child, Command, Stdio};

const SLOPPY: &str = r#"{ "protocol": "store", "settings": { "r": 1, "w": 1 } }"#;
const VOTE: &str = "protocol: vote\nsettings: { broken: counts-late }";

/// Runs a command with a scenario as its input, and returns its exit status, standard output and
/// standard error.
fn command(arguments: &str, scenario: &str) -> (i32, String, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(arguments.split(' ')).stdin(Stdio::piped());
    program.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    // A refused flag ends the program before it reads.
    drop((child.stdin.take().expect("it is piped")).write_all(scenario.as_bytes()));
    let output = child.wait_with_output().expect("it ends");
    let text = |bytes| String::from_utf8(bytes).expect("it is UTF-8");
    let status = output.status.code().expect("it ends by itself");
    (status, text(output.stdout), text(output.stderr))
}

#[test]
fn a_counterexample_is_a_scenario_and_a_link_that_violate_a_property() {
    let (status, scenario, told) = command("search - --runs 2000 --threads 1", SLOPPY);
    assert_eq!(status, 1, "{told}");
    assert!(told.starts_with("Fault model: ") && told.contains("Violation of "));
    assert_eq!(command("run -", &scenario).0, 1);
    let link = told.lines().find_map(|line| line.strip_prefix("Link: "));
    assert_eq!(command("run -", link.unwrap()).0, 1);
    let again = command("search - --runs 2000 --threads 5", SLOPPY);
    assert_eq!(again, (status, scenario, told));
}

#[test]
fn no_finding_is_reported_with_its_coverage_on_any_number_of_threads() {
    let (status, told, _) = command("search - --runs 100 --threads 1", "protocol: raft");
    assert_eq!(status, 0);
    assert!(told.contains("none in 100 runs") && told.contains("leader changes ("));
    assert!(!told.contains("safe"), "{told}");
    let again = command("search - --runs 100 --threads 3", "protocol: raft");
    assert_eq!(again.1, told);
    let (status, told, _) = command("search - --seconds 0.01", "protocol: raft");
    assert!(status == 0 && told.contains("none in "), "{told}");
}

#[test]
fn the_story_tells_where_the_removed_rule_would_act() {
    let (_, _, told) = command("search - --runs 1500", VOTE);
    assert!(
        told.contains("The removed rule would act here. Process "),
        "{told}"
    );
}

#[test]
fn the_outputs_of_shards_concatenate() {
    let output = |flags: &str| command(&format!("search - --runs 1500{flags}"), VOTE).1;
    let shards = |flags: &str| -> String {
        let shard = |number| output(&format!("{flags} --shard {number}/3"));
        (1..=3).map(shard).collect()
    };
    let all = output(" --all");
    assert!(all.lines().count() > 1, "{all}");
    assert_eq!(shards(" --all"), all);
    assert_eq!(shards("").lines().next(), output("").lines().next());
}

#[test]
fn a_wrong_flag_is_named() {
    for (flags, cause) in [
        ("--property frsh", "fresh"),
        ("--faults crashs=1", "crashes"),
        ("--faults crashes=9", "--faults"),
        ("--faults membership=yes", "does not apply"),
        ("--faults loss", "CLASS=LIMIT"),
        ("--seconds 0", "--seconds"),
        ("--runs 0", "--runs"),
        ("--shard 1/2", "--runs"),
        ("--runs 9 --shard 0/2", "K/N"),
    ] {
        let (status, _, told) = command(&format!("search - {flags}"), SLOPPY);
        assert!(status == 2 && told.contains(cause), "{flags}: {told}");
    }
}

#[test]
fn a_rule_is_named_by_its_term_and_its_settings_are_applied() {
    let scenario = "protocol: cache\nsettings: { broken: Lease revocation }";
    let (status, found, told) = command("search - --runs 2000", scenario);
    assert_eq!(status, 1, "{told}");
    assert!(found.contains(r#""broken":"early-ack","coherence":"lease""#));
    assert!(told.contains("Removed rule: Lease revocation."), "{told}");
    assert!(told.contains(r#"sets settings.coherence = "lease"."#));
    assert!(!told.contains("Theory allows"), "{told}");
}

#[test]
fn an_allowed_violation_is_labelled_or_passed_over() {
    let (status, _, told) = command("search - --runs 300", SLOPPY);
    assert!(status == 1 && told.contains("Theory allows"), "{told}");
    let (status, told, _) = command("search - --runs 300 --guaranteed-only", SLOPPY);
    assert!(status == 0 && told.contains("not guaranteed"), "{told}");
    assert!(told.contains("never applied: Read repair, "), "{told}");
}

/// Spawns a 60-second search and waits for its first output.
fn started(arguments: &[&str]) -> Child {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    program.args(["search", "--seconds", "60"]).args(arguments);
    program.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = program.spawn().expect("it has just been built");
    let errors = child.stderr.as_mut().expect("it is piped");
    errors.read_exact(&mut [0]).expect("it prints");
    child
}

#[cfg(unix)]
#[test]
fn ctrl_c_prints_the_coverage_so_far() {
    let child = started(&["?protocol=raft"]);
    crate::interrupt::press_ctrl_c(&child);
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(130));
    assert!(output.stdout.starts_with(b"Counterexamples: none in "));
}

#[test]
fn a_closed_pipe_ends_the_search() {
    let mut child = started(&["?protocol=logical&broken=own-only", "--all"]);
    drop(child.stdout.take());
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    // Before the pipe was closed, the search can have printed no more than the pipe holds.
    assert!(String::from_utf8_lossy(&output.stderr).lines().count() < 300);
}
