//! Tests of the options and the output for the costs of messages.

use super::commands::{quorumscope, text};

/// Runs a command, and returns its standard output followed by its standard error.
fn output(line: &str) -> String {
    let output = quorumscope(&Vec::from_iter(line.split(' ')), "");
    text(&output.stdout) + &text(&output.stderr)
}

#[test]
fn a_processing_time_lets_the_linear_protocol_overtake() {
    let csv = output(
        "compare --systems pbft,hotstuff --nodes 4,31 --processing-ms 1 --concurrency 8 --csv",
    );
    let rates = Vec::from_iter(
        csv.lines()
            .filter_map(|line| line.rsplit(',').next()?.parse::<f64>().ok()),
    );
    assert!(rates[0] > rates[2] && rates[1] < rates[3], "{csv}");
}

#[test]
fn costs_change_neither_the_messages_nor_the_delays_of_a_decision() {
    let counts = |flags: &str| {
        let csv = output(&format!("compare --nodes 4 --csv{flags}"));
        Vec::from_iter(
            csv.lines()
                .map(|line| Vec::from_iter(line.split(',').take(5)).join(",")),
        )
    };
    assert_eq!(counts("")[1], "pbft,4,29,29,5");
    assert_eq!(counts(" --processing-ms 0.5"), counts(""));
}

#[test]
fn a_bandwidth_counts_bytes_in_the_systems_that_have_sizes() {
    let csv = output("compare --nodes 4 --bandwidth-mbit 25 --request-bytes 500 --csv");
    let bytes = csv
        .lines()
        .nth(1)
        .and_then(|line| line.split(',').nth(9)?.parse().ok());
    assert_eq!((csv.lines().count(), bytes), (5, Some(28 * 128 + 3 * 500)));
    assert!(
        output("compare --systems paxos --bandwidth-mbit 25")
            .contains("--bandwidth-mbit: applies only to")
    );
    assert!(output("compare --processing-ms NaN").contains("--processing-ms: must be"));
}

#[test]
fn throughput_is_marked_while_processing_is_free() {
    for command in [
        "run --summary",
        "sweep --vary n=4,7 --seeds 1 --metric answered_per_s",
    ] {
        for (query, is_marked) in [("", true), ("&processing_ms=1", false)] {
            let printed = output(&format!("{command} ?concurrency=2{query}"));
            assert_eq!(
                printed.contains("rocessing is free"),
                is_marked,
                "{printed}"
            );
        }
    }
}

#[test]
fn a_run_that_reaches_a_limit_names_the_overloaded_server() {
    let load = "?processing_ms=50&concurrency=1000&requests=1000";
    let printed = output(&format!("run {load} --max-events 40K"));
    assert!(
        printed.contains("reached the limit") && printed.contains("is overloaded"),
        "{printed}"
    );
}
