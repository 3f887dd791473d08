//! Tests of `quorumscope sweep`.

mod sizes;

use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::{Results, Sweep, fields};
use quorumscope_export::link;
use quorumscope_systems::{self as systems, FrontEndFields};
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};

const RAFT: &str = r#"{"protocol":"raft","seed":7,"until_ms":4000}"#;
const ELECTION: &str = "--vary settings.election_min_ms=100..400:150";

struct Answer {
    status: i32,
    out: String,
    errors: String,
}

/// Runs a command on a scenario; `flags` are separated by spaces.
fn call(command: &str, scenario: &str, flags: &str) -> Answer {
    let mut child = Command::new(env!("CARGO_BIN_EXE_quorumscope"))
        .args([command, "-"])
        .args(flags.split_whitespace())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it has just been built");
    // A command that rejects its flags may end before it reads.
    let _ = child
        .stdin
        .take()
        .expect("it is piped")
        .write_all(scenario.as_bytes());
    let output = child.wait_with_output().expect("it ends");
    Answer {
        status: output.status.code().expect("it ends by itself"),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        errors: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

fn sweep(scenario: &str, flags: &str) -> Answer {
    let answer = call("sweep", scenario, flags);
    assert_eq!(answer.status, 0, "{}", answer.errors);
    answer
}

impl Answer {
    fn column(&self, heading: &str) -> Vec<String> {
        let mut reader = csv::Reader::from_reader(self.out.as_bytes());
        let head = reader.headers().expect("it is CSV");
        let index = head.iter().position(|name| name == heading).expect(heading);
        let rows = reader.records().map(|row| row.expect("it is CSV"));
        rows.map(|row| row[index].to_owned()).collect()
    }
}

#[test]
fn the_table_has_a_row_for_each_run_and_a_seed_for_each_repetition() {
    let flags = "--vary nodes=3,5 --vary settings.pre_vote=false,true --seeds 2 --metric leaders";
    let table = sweep(RAFT, flags);
    let header = "nodes,settings.pre_vote,seed,leaders,violated,status\n";
    assert!(table.out.starts_with(header), "{}", table.out);
    assert_eq!(table.column("nodes").join(""), "33335555");
    assert_eq!(table.column("seed").join(""), "78787878");
    assert_eq!(table.column("settings.pre_vote")[1..3], ["false", "true"]);
    let fine = sweep("{}", "--vary latency.min_ms=0.1..0.3:0.1,7 --seeds 1");
    assert_eq!(fine.column("latency.min_ms"), ["0.1", "0.2", "0.3", "7"]);
}

#[test]
fn a_row_equals_the_report_of_its_scenario() {
    let table = sweep(RAFT, &format!("{ELECTION} --seeds 2"));
    let scenario = json!({ "protocol": "raft", "seed": 8, "until_ms": 4000,
        "settings": { "election_min_ms": 250 } });
    let report = call("run", &scenario.to_string(), "").out;
    let report: Value = serde_json::from_str(&report).unwrap();
    for (name, value) in report["metrics"].as_object().unwrap() {
        let cell: Value = serde_json::from_str(&table.column(name)[3]).unwrap_or_default();
        assert_eq!(cell, *value, "{name}");
    }
}

#[test]
fn shards_concatenate_and_threads_do_not_matter() {
    let table = |more: &str| sweep(RAFT, &format!("{ELECTION} --seeds 3 {more}")).out;
    let whole = table("--threads 1");
    assert_eq!(whole.lines().count(), 10);
    assert_eq!(table("--threads 5"), whole);
    for count in [2, 11] {
        let shards = (1..=count).map(|number| table(&format!("--shard {number}/{count}")));
        assert_eq!(shards.collect::<String>(), whole);
    }
}

#[test]
fn a_derived_default_follows_the_varied_setting() {
    let table = sweep("{}", "--vary settings.checkpoint_interval=5,50 --seeds 1");
    assert_eq!(table.column("status"), ["complete", "complete"]);
}

#[test]
fn a_rejected_combination_leaves_its_cells_empty_and_is_reported_once() {
    let table = sweep(
        RAFT,
        "--vary settings.election_min_ms=900,400,1000 --seeds 2 --metric asked",
    );
    assert_eq!(table.column("status")[1..3], ["rejected", "complete"]);
    let empty: Vec<bool> = table.column("asked").iter().map(String::is_empty).collect();
    assert_eq!(empty, [true, true, false, false, true, true]);
    assert_eq!(
        table.errors.matches("is rejected").count(),
        1,
        "{}",
        table.errors
    );
    assert!(table.errors.contains("2 combinations"), "{}", table.errors);
}

#[test]
fn violations_are_listed_and_are_no_failure() {
    let split = r#"{"clients":2,"script":[{"do":"partition","groups":[[0,1,4],[2,3,5]]}]}"#;
    let table = sweep(split, "--vary quorum=2,3 --seeds 1 --metric violations");
    assert_eq!(table.column("violations"), ["1", "0"]);
    assert!(
        table.column("violated")[0].contains("agreement"),
        "{}",
        table.out
    );
}

#[test]
fn availability_counts_the_time_that_slow_requests_wait() {
    let outage = r#"{"latency":{"model":"constant","ms":10},"workload":{"requests":2},
        "script":[{"do":"omit","per_mille":0,"until_ms":100}]}"#;
    let flags = "--vary script[0].per_mille=0,1000 --seeds 1 --metric availability,latency_p99_ms";
    let table = sweep(outage, flags);
    let number = |name, row: usize| table.column(name)[row].parse::<f64>().unwrap();
    assert_eq!(number("availability", 0), 1.0);
    // After the slow request come a pause of 400 ms and a request of five message delays.
    let expected = 450.0 / (450.0 + number("latency_p99_ms", 1));
    assert!(
        (number("availability", 1) - expected).abs() < 1e-9,
        "{}",
        table.out
    );
    let down = r#"{"script":[{"do":"crash","node":0},{"do":"crash","node":1}]}"#;
    assert_eq!(
        sweep(down, "--vary nodes=4 --seeds 1").column("availability"),
        ["0"]
    );
}

#[test]
fn bad_input_names_its_flag_and_its_cause() {
    for (flags, cause) in [
        (
            "--vary election_mn_ms=1",
            r#"did you mean "settings.election_min_ms""#,
        ),
        ("--vary script[0].at_ms=1", "--vary: unknown field"),
        (
            "--vary nodes=3 --metric availabilty",
            r#"--metric: unknown metric "availabilty"; did"#,
        ),
        (
            "--vary nodes=5..3",
            "--vary: nodes: a range must not end below",
        ),
        ("--vary nodes=3..5:0", "step must be more than 0"),
        ("--vary nodes=3,3", "given twice"),
        ("--vary nodes==1+1", "expected a range"),
        ("--vary nodes=1..1e12", "at most 1000 values"),
        ("--vary nodes=1..1e99", "is not a number"),
        ("--vary nodes=3 --vary cast.servers=5", "varied twice"),
        (
            "--vary nodes=1..999 --vary until_ms=1..999",
            "at most 100000",
        ),
        (
            "--vary nodes=3 --seeds 0",
            "--seeds: must be a whole number from 1",
        ),
        (
            "--vary nodes=3 --seeds 60000 --svg",
            "--seeds: gives 60000 runs",
        ),
        (
            "--vary nodes=3 --vary clients=1 --vary quorum=2 --svg",
            "two fields",
        ),
        ("--vary nodes=3 --svg --shard 1/2", "--shard"),
        ("--vary n=3 --vary nodes=5", "varied twice"),
        ("--vary loss=101", "loss: must be a percentage"),
        ("--vary f=6", "f: must be a whole number from 0 to 5"),
        ("--vary n=3 --size slide", "--svg"),
        (
            "--vary n=3 --svg --title a\u{1}b",
            "--title: must be one line",
        ),
        ("--vary seed=1..3", "number of seeds"),
        ("--vary attack=silent", r#"vary "behaviour""#),
        (
            "--vary settings.election_min_ms=900,1000",
            "no combination is a valid scenario: settings",
        ),
    ] {
        let answer = call("sweep", RAFT, flags);
        assert_eq!((answer.status, &*answer.out), (2, ""), "{flags}");
        assert!(answer.errors.contains(cause), "{flags}: {}", answer.errors);
    }
}

#[test]
fn the_chart_has_the_closed_form_only_where_it_holds() {
    let chart = |scenario, more| {
        sweep(
            scenario,
            &format!("--vary nodes=4,7 --seeds 2 --svg {more}"),
        )
        .out
    };
    let plain = chart("{}", "");
    assert!(plain.starts_with("<svg ") && !plain.contains("var("));
    assert!(plain.contains("Messages per response against Replicas</title>"));
    assert!(plain.contains("(pBFT)</text>"));
    assert!(plain.contains("closed form: 2n² − n + 1"));
    let crashed = chart(r#"{"script":[{"do":"crash","node":1}]}"#, "");
    assert!(!crashed.contains("closed form"));
    assert!(chart("{}", "--vary clients=1 --heat-map").contains(">92</text>"));
}

#[test]
fn the_link_contains_the_sweep() {
    let flags =
        format!("{ELECTION} --link --title Elections --metric leaders --page https://example.org/");
    let address = sweep(RAFT, &flags).out;
    assert!(address.starts_with("https://example.org/#s="));
    let (scenario, extras) = link::open(address.trim()).unwrap();
    let linked = Sweep::new(&scenario, &extras.view.unwrap()["sweep"]).unwrap();
    assert_eq!((linked.runs(), linked.seed(1)), (60, 8));
    assert_eq!(linked.title(), Some("Elections"));
    assert_eq!(linked.metrics()[0].name, "leaders");
}

#[test]
fn every_field_has_a_suggested_range_that_can_be_read() {
    for system in systems::ALL {
        let scenario = Scenario::of(system.spec);
        for field in fields(&scenario) {
            let problem =
                Sweep::new(&scenario, &json!({ "vary": [{ "field": field.path }] })).err();
            // Some settings apply only together with another.
            let is_read = problem
                .as_ref()
                .is_none_or(|problem| problem.message.starts_with("no combination"));
            assert!(is_read, "{} {}: {problem:?}", system.spec.name, field.path);
        }
    }
}

#[test]
fn the_closed_forms_agree_with_the_measurements() {
    let constant = json!({ "model": "constant", "ms": 1 });
    let service = json!({ "protocol": "service", "latency": constant, "settings": { "policy": "random" },
        "workload": { "arrivals": "poisson", "work": "exponential", "requests": 1000 } });
    let cache = json!({ "protocol": "cache", "latency": constant, "settings": { "ttl_ms": 100 },
        "workload": { "arrivals": "poisson", "rate_per_s": 300, "requests": 1000 } });
    let detector =
        json!({ "protocol": "detector", "script": [{ "do": "omit", "per_mille": 300 }] });
    let signed = json!({ "protocol": "generals", "settings": { "algorithm": "sm" } });
    for (scenario, field, values, metric, tolerance) in [
        (json!({}), "nodes", "1..10", "messages_per_answer", 0.0),
        (
            json!({ "protocol": "generals" }),
            "nodes",
            "3..8",
            "messages",
            0.0,
        ),
        (signed, "nodes", "3..8", "messages", 0.0),
        (
            service,
            "workload.rate_per_s",
            "100,200",
            "latency_mean_ms",
            0.1,
        ),
        (cache, "settings.ttl_ms", "100,300", "hit", 0.1),
        (
            detector,
            "settings.timeout_ms",
            "150,250",
            "mistakes_per_hour",
            0.15,
        ),
    ] {
        let document = json!({ "scenario": scenario, "seeds": 3, "metrics": [metric],
            "vary": [{ "field": field, "values": values }] });
        let sweep = Sweep::from_value(&document).unwrap();
        let mut results = Results::new(
            &sweep,
            registry::system(sweep.scenario().spec.name).closed_forms(),
        )
        .unwrap();
        (0..sweep.runs()).for_each(|run| results.add(sweep.run(run)));
        for point in results.points(sweep.metrics()[0]) {
            let (value, theory) = point.value.zip(point.theory).expect(metric);
            assert!(!point.formula.is_empty(), "{metric}");
            assert!(
                (value - theory).abs() <= tolerance * theory,
                "{document}: {point:?}"
            );
        }
    }
}

#[test]
fn a_chart_draws_both_closed_forms_of_a_metric() {
    let scenario = json!({ "protocol": "nakamoto", "latency": { "model": "constant", "ms": 1 },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "double-spend", "give_up": 30 }] });
    let flags = "--vary confirmations=1..3 --seeds 1 --metric attack_success --svg";
    let svg = call("sweep", &scenario.to_string(), flags).out;
    assert_eq!(svg.matches(">closed form: ").count(), 2, "{svg}");
    // The second dotted line is the legend's.
    let dotted = r#"stroke-width="2" stroke-dasharray="2 3""#;
    assert_eq!(svg.matches(dotted).count(), 2, "{svg}");
}

#[test]
fn a_point_is_the_median_run_within_its_band() {
    let document = json!({ "scenario": {}, "seeds": 10, "metrics": ["latency_mean_ms"],
        "vary": [{ "field": "nodes", "values": "4" }] });
    let sweep = Sweep::from_value(&document).unwrap();
    let mut results = Results::new(&sweep, &[]).unwrap();
    (0..10).rev().for_each(|run| results.add(sweep.run(run)));
    let mut values: Vec<f64> = results.rows().filter_map(|row| row.values[0]).collect();
    values.sort_by(f64::total_cmp);
    let point = &results.points(sweep.metrics()[0])[0];
    assert_eq!(
        (point.value, point.band),
        (Some(values[4]), Some([values[0], values[8]]))
    );
    assert_eq!(sweep.run(point.run.unwrap()).values[0], point.value);
}

/// Returns the scenario that a sweep makes of a link, with one value for each of `parameters`.
fn varied(address: &str, parameters: &str) -> Scenario {
    let pairs = parameters
        .split('&')
        .filter_map(|part| part.split_once('='));
    let vary: Value = pairs
        .map(|(field, values)| json!({ "field": field, "values": values }))
        .collect();
    let sweep = Sweep::new(&linked(address), &json!({ "vary": vary })).expect(parameters);
    sweep.cell(0).expect(parameters)
}

fn linked(address: &str) -> Scenario {
    link::open(address).expect(address).0
}

#[test]
fn a_link_parameter_means_the_same_in_a_sweep() {
    for (system, parameters) in [
        ("pbft", "f=2&loss=2.5&n=7&behaviour=two-faced"),
        ("pbft", "f=1&quorum=2&gap=7&requests=2"),
        ("raft", "latency=12&timeout=700&until=900&heartbeat_ms=30"),
        ("store", "N=5&r=1&w=4"),
        ("generals", "n=11&f=3"),
    ] {
        let base = format!("?protocol={system}");
        assert_eq!(
            varied(&base, parameters),
            linked(&format!("{base}&{parameters}"))
        );
    }
    assert_eq!(varied("?loss=9&f=2", "loss=1&f=1"), linked("?loss=1&f=1"));
}

#[test]
fn a_slide_has_its_title_in_large_type_and_no_marker() {
    let chart = |more: &str| sweep("{}", &format!("--vary n=4,7 --seeds 1 --svg {more}")).out;
    assert!(chart("").contains("this scenario"));
    let slide = chart("--size slide --title R&W");
    assert!(slide.contains(r#"640 360" width="1280" height="720""#));
    assert!(slide.contains(">R&amp;W</text>") && slide.contains("Messages per response"));
    assert!(!slide.contains("this scenario") && !slide.contains("incomplete"));
}

/// A sweep that would run for hours.
const LONG: &str = "sweep ?n=4 --vary n=4..99 --seeds 1000000 --threads 1";

fn command(arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.args(arguments.split(' '));
    command
}

#[cfg(unix)]
#[test]
fn ctrl_c_prints_the_rows_so_far() {
    use std::io::Read;
    let mut child = command(LONG)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // Once there is output, the signal handler has been installed.
    child.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
    crate::interrupt::press_ctrl_c(&child);
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.code(), Some(130));
    let [table, errors] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(table.ends_with(",complete\n"));
    let rows = table.lines().count() - 1;
    assert!(
        errors.contains(&format!("interrupted after {rows} of")),
        "{errors}"
    );
}

#[test]
fn a_closed_pipe_does_not_change_the_exit_status() {
    for (arguments, status) in [
        (LONG, 0),
        ("search ?n=4 --runs 2", 0),
        ("run ?preset=two-of-four --trace", 1),
        ("run ?n=4 --summary", 0),
        ("run ?preset=unknown", 2),
        ("describe raft", 0),
        ("presets", 0),
        ("--help", 0),
    ] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let ended = command(arguments)
            .stdout(writer.try_clone().unwrap())
            .stderr(writer)
            .status();
        assert_eq!(ended.unwrap().code(), Some(status), "{arguments}");
    }
}

#[test]
fn each_protocol_has_the_rows_of_its_own_sweep_and_a_line_in_the_chart() {
    let flags = "--vary timeout=900,2000 --seeds 1 --metric messages_per_answer";
    let base = "n: 7\nf: 1\nrequests: 2";
    let varied = "--vary protocol=tendermint,hotstuff,pbft";
    let all = sweep(base, &format!("{varied} {flags}")).column("messages_per_answer");
    for (index, name) in ["tendermint", "hotstuff", "pbft"].iter().enumerate() {
        let alone =
            sweep(&format!("{base}\nprotocol: {name}"), flags).column("messages_per_answer");
        assert_eq!(
            Vec::from_iter(all.iter().skip(index).step_by(3).cloned()),
            alone
        );
    }
    let chart = sweep(base, &format!("{varied} --vary n=4,7 --seeds 1 --svg")).out;
    let legend = chart
        .split_once(">System:<")
        .expect("the systems are the lines")
        .1;
    assert!(
        [">Tendermint<", ">HotStuff<", ">pBFT<"]
            .iter()
            .all(|name| legend.contains(name))
    );
    assert!(
        call("sweep", base, "--vary protocol=rafd")
            .errors
            .contains("did you mean \"raft\"")
    );
}

#[test]
fn any_system_can_be_swept_beside_the_default_one() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| *spec != systems::first())
    {
        let base = format!("protocol: {}\nuntil: 50", spec.name);
        let flags = format!(
            "--seeds 1 --vary protocol={},{}",
            spec.name,
            systems::first().name
        );
        let answer = sweep(&base, &flags);
        assert_eq!(
            answer.column("status"),
            ["complete"; 2],
            "{base}: {}",
            answer.errors
        );
    }
}
