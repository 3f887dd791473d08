//! Tests of the command line's contract: input, output and exit status.

use quorumscope_course::code;
use quorumscope_course::progress::Progress;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_testkit::sample;
use std::io::Write;
use std::process::{Command, Output, Stdio};

pub(crate) fn quorumscope(args: &[&str], input: &str) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_quorumscope"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it has just been built");
    if let Some(mut pipe) = child.stdin.take() {
        // The process may reject its arguments and exit before this write.
        let _ = pipe.write_all(input.as_bytes());
    }
    child.wait_with_output().expect("it ends by itself")
}

pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

#[test]
fn a_document_and_its_links_give_the_same_report() {
    let document = quorumscope(&["run", "-"], r#"{ "nodes": 7, "seed": 42 }"#);
    assert_eq!(document.status.code(), Some(0));
    let report: serde_json::Value = serde_json::from_slice(&document.stdout).unwrap();
    assert_eq!(report["scenario"]["nodes"], 7);
    let link = quorumscope(&["run", "https://example.org/?n=7&seed=42"], "");
    assert_eq!(text(&link.stdout), text(&document.stdout));
    let piped = quorumscope(&["run", "-"], "?n=7&seed=42\n");
    assert_eq!(text(&piped.stdout), text(&document.stdout));
}

#[test]
fn a_violated_property_ends_with_1() {
    let output = quorumscope(&["run", "?preset=two-of-four"], "");
    assert_eq!(output.status.code(), Some(1));
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["properties"][0]["holds"], false);
}

#[test]
fn a_stall_and_an_action_without_effect_are_noted() {
    let scenario = r#"{ "script": [{ "do": "crash", "node": 0 }, { "do": "crash", "node": 1 },
        { "at_ms": 5, "do": "heal" }] }"#;
    let output = quorumscope(&["run", "-"], scenario);
    assert_eq!(output.status.code(), Some(0));
    let notes = text(&output.stderr);
    assert!(notes.starts_with("warning: script[2] at 5 ms: "), "{notes}");
    assert!(notes.contains("note: Stalled. Only 2 of 4"), "{notes}");
    assert_eq!(text(&quorumscope(&["run", "-"], "{}").stderr), "");
}

#[test]
fn a_refusal_is_one_line_with_the_fields_path_and_ends_with_2() {
    let table = [
        (
            &["run", "-"][..],
            r#"{ "script": [{ "do": "crash", "node": 9 }] }"#,
            "<stdin>:1:31: script[0].node: ",
        ),
        (&["run", "-"], "{", "<stdin>:1:1: not valid JSON"),
        (&["run", "?n=0"], "", "n: must be a whole number"),
        (&["run", "1.AAAA"], "", "link: is damaged"),
        (&["run", "no-such-file.json"], "", "no-such-file.json: "),
        (&["run"], "", "the following required arguments were not"),
        (&["run", "-", "-"], "{}", "unexpected argument '-' found"),
        (
            &["run", "--quiet"],
            "",
            "unexpected argument '--quiet' found",
        ),
        (
            &["run", "-", "--preset", "normal-case"],
            "{}",
            "the argument '[SCENARIO]' cannot be used with '--preset",
        ),
        (&["run", "-"], r#"{ "nodse": 4 }"#, "<stdin>:1:3: nodse: "),
        (
            &["run", "-"],
            r#"{ "version": 2 }"#,
            "<stdin>:1:3: version: is 2",
        ),
        (
            &["run", "--preset", "nonsense"],
            "",
            "invalid value 'nonsense' for '--preset <NAME>' [possible values: normal-case, ",
        ),
        (&["link", "-"], "[]", "it holds no scenario"),
        (&["presets", "all"], "", "unexpected argument 'all' found"),
        (
            &["soak", "--seeds", "many"],
            "",
            "invalid value 'many' for '--seeds <N>'",
        ),
        (
            &["soak", "nonsense"],
            "",
            "invalid value 'nonsense' for '[PLAN]' [possible values: safety, liveness, given, beyond]",
        ),
        (
            &["rum"],
            "",
            "unrecognized subcommand 'rum' tip: a similar subcommand exists: 'run'",
        ),
    ];
    for (args, input, says) in table {
        let refusal = refused(args, input);
        assert!(refusal.starts_with(says), "{refusal}");
    }
}

#[test]
fn files_of_other_programs_are_refused() {
    let other = "it holds no scenario (YAML or JSON), report, recorded trace or link\n";
    let table = [
        ("-", "Why? See https://example.org/ for more.", other),
        ("-", "", "it is empty\n"),
        ("../package.json", "", other),
        ("../Cargo.toml", "", other),
        ("../static/icon-192.png", "", "it is no text file\n"),
    ];
    for (file, input, wanted) in table {
        assert_eq!(refused(&["run", file], input), wanted);
    }
}

#[test]
fn a_link_is_taken_from_a_mail() {
    let link = text(&quorumscope(&["link", "?protocol=mutex&n=3"], "").stdout);
    let (start, end) = link.trim().split_at(20);
    let expected = quorumscope(&["export", "scenario", "?protocol=mutex&n=3"], "").stdout;
    let mail = format!("You wrote:\n> See <https://example.org/{start}\n> {end}>.\n");
    for (argument, input) in [("-", mail.as_str()), (mail.as_str(), "")] {
        let output = quorumscope(&["export", "scenario", argument], input);
        assert_eq!(text(&output.stdout), text(&expected));
    }
}

/// Runs a command that must fail, and returns its one-line error.
fn refused(args: &[&str], input: &str) -> String {
    let output = quorumscope(args, input);
    let refusal = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{refusal}");
    let reasons = refusal.lines().filter(|line| !line.starts_with("  | "));
    assert_eq!(reasons.count(), 1, "{refusal}");
    assert!(output.stdout.is_empty());
    refusal
}

#[test]
fn binary_input_is_refused() {
    let picture = std::fs::File::open("../static/icon-192.png").expect("it is there");
    let output = Command::new(env!("CARGO_BIN_EXE_quorumscope"))
        .args(["run", "-"])
        .stdin(picture)
        .output()
        .expect("it ends by itself");
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stderr).starts_with("it is no text file"));
}

/// The input may also start with a byte order mark, which some editors prepend.
#[test]
fn what_was_written_about_a_run_runs_it_again() {
    let document = "{ \"nodes\": 5, \"seed\": 3 }";
    let report = text(&quorumscope(&["run", "-"], document).stdout);
    let trace = text(&quorumscope(&["export", "trace", "-"], document).stdout);
    for written in [&format!("\u{feff}{document}"), &report, &trace] {
        assert_eq!(text(&quorumscope(&["run", "-"], written).stdout), report);
    }
}

#[test]
fn a_trace_is_a_json_object_on_each_line() {
    let output = quorumscope(&["run", "--trace", "-"], "{}");
    assert_eq!(output.status.code(), Some(0));
    let lines = text(&output.stdout);
    assert!(lines.lines().count() > 100);
    assert!(
        lines
            .lines()
            .all(|line| serde_json::from_str::<serde_json::Value>(line).is_ok())
    );
}

#[test]
fn a_report_has_the_names_that_other_programs_rely_on() {
    let output = quorumscope(&["run", "-"], r#"{ "workload": { "requests": 1 } }"#);
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let names = |value: &serde_json::Value| -> Vec<String> {
        value.as_object().unwrap().keys().cloned().collect()
    };
    assert_eq!(
        names(&report),
        [
            "clients",
            "ended_at_ms",
            "events",
            "messages",
            "metrics",
            "no_effect",
            "outcome",
            "properties",
            "replicas",
            "scenario",
            "stalled",
            "trace_hash",
            "warnings"
        ]
    );
    assert_eq!(names(&report["messages"]), ["dropped", "sent", "total"]);
    let replica = &report["replicas"][0];
    let fields = [
        "executed",
        "honest",
        "id",
        "stable_checkpoint",
        "state",
        "up",
        "view",
    ];
    assert_eq!(names(replica), fields);
    let executed = ["at_ms", "sequence", "value", "view"];
    assert_eq!(names(&replica["executed"][0]), executed);
    let request = &report["clients"][0]["requests"][0];
    let fields = [
        "accepted_at_ms",
        "latency_ms",
        "number",
        "result",
        "sent_at_ms",
    ];
    assert_eq!(names(request), fields);
    assert_eq!(
        names(&report["properties"][0]),
        [
            "guaranteed",
            "holds",
            "judged",
            "name",
            "reason",
            "status",
            "why_not_guaranteed",
            "witness"
        ]
    );
    assert_eq!(report["trace_hash"].as_str().unwrap().len(), 16);
}

#[test]
fn a_printed_link_is_the_scenario() {
    let document = r#"{ "nodes": 7, "seed": 3, "script": [{ "do": "crash", "node": 0 }] }"#;
    let link = quorumscope(&["link", "-"], document);
    assert_eq!(link.status.code(), Some(0));
    let linked = quorumscope(&["run", "-"], &text(&link.stdout));
    assert_eq!(
        text(&linked.stdout),
        text(&quorumscope(&["run", "-"], document).stdout)
    );
}

#[test]
#[ignore = "slow tier"]
fn every_listed_preset_has_a_link() {
    let list = text(&quorumscope(&["presets"], "").stdout);
    for line in sample::part(sample::MIXED, list.lines()) {
        let name = line.split(' ').next().unwrap_or_default();
        let output = quorumscope(&["link", &format!("?preset={name}")], "");
        assert_eq!(output.status.code(), Some(0), "{line}");
    }
}

#[test]
fn presets_are_listed_and_run_by_name() {
    let list = text(&quorumscope(&["presets"], "").stdout);
    assert!(list.lines().any(|line| line.starts_with("normal-case ")));
    let run = quorumscope(&["run", "--trace", "--preset", "normal-case"], "");
    assert_eq!(run.status.code(), Some(0));
}

#[test]
fn decisions_are_compared_as_a_table_and_for_spreadsheets() {
    let plain = text(&quorumscope(&["compare", "--nodes", "4"], "").stdout);
    let words = |line: &str| {
        line.split_whitespace()
            .map(String::from)
            .collect::<Vec<_>>()
    };
    assert!(
        plain
            .lines()
            .any(|line| words(line).starts_with(&["pbft", "4", "29", "29", "5"].map(String::from)))
    );
    let csv = text(&quorumscope(&["compare", "--nodes", "4,7", "--csv"], "").stdout);
    assert!(csv.starts_with("system,n,messages,by formula,delays,"));
    assert!(csv.contains("\nraft,7,14,14,4,"));
    assert!(csv.contains("\ncommit,4,12,12,3,,,\n"));
    assert_eq!(
        quorumscope(&["compare", "--nodes", "2"], "").status.code(),
        Some(2)
    );
}

#[test]
fn chosen_systems_are_compared_with_the_cost_of_a_failed_leader() {
    let compare = [
        "compare",
        "--nodes",
        "4",
        "--systems",
        "hotstuff,tendermint",
    ];
    let csv = text(&quorumscope(&[&compare[..], &["--csv"]].concat(), "").stdout);
    assert_eq!(
        Vec::from_iter(csv.lines()),
        [
            "system,n,messages,by formula,delays,failover ms,failover messages,timeouts",
            "hotstuff,4,32,32,9,1020,10,view_timeout_ms=1000 client_timeout_ms=1000",
            "tendermint,4,35,35,5,570,11,propose_timeout_ms=400 vote_timeout_ms=150",
        ]
    );
    let plain = text(&quorumscope(&compare, "").stdout);
    assert!(
        plain.contains("\nhotstuff    view_timeout_ms=1000 "),
        "{plain}"
    );
    for bad in ["zab", "chord", "pbft,"] {
        let output = quorumscope(&["compare", "--systems", bad], "");
        assert_eq!(output.status.code(), Some(2), "{bad}");
        assert!(
            text(&output.stderr).contains("is not one of pbft, "),
            "{bad}"
        );
    }
}

#[test]
fn a_system_is_described_as_it_runs() {
    let list = text(&quorumscope(&["describe"], "").stdout);
    assert!(list.lines().any(|line| line.starts_with("pbft ")), "{list}");
    let output = quorumscope(&["describe", "pbft", "--json"], "");
    assert_eq!(output.status.code(), Some(0));
    let described: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let run = quorumscope(&["run", "-"], "{}");
    let report: serde_json::Value = serde_json::from_slice(&run.stdout).unwrap();
    for part in ["settings", "workload"] {
        for parameter in described[part].as_array().unwrap() {
            let name = parameter["name"].as_str().unwrap();
            // Reports omit settings that break the protocol while these have their default.
            if let Some(usual) = parameter
                .get("usual")
                .filter(|_| parameter.get("breaks").is_none())
            {
                assert_eq!(report["scenario"][part][name], *usual, "{name}");
            }
        }
    }
    let promises = described["promises"].as_array().unwrap();
    let judged = report["properties"].as_array().unwrap();
    let names = |list: &[serde_json::Value]| -> Vec<String> {
        list.iter().map(|one| one["name"].to_string()).collect()
    };
    assert_eq!(names(promises), names(judged));
}

#[test]
fn display_names_are_described_beside_identifiers() {
    let all = text(&quorumscope(&["describe", "--json"], "").stdout);
    assert!(!all.contains("\\u0004"), "a message context is shown");
    for line in all.lines() {
        let system: serde_json::Value = serde_json::from_str(line).unwrap();
        for part in ["roles", "kinds", "promises", "behaviours"] {
            for entry in system[part].as_array().unwrap() {
                assert!(entry["title"].is_string(), "{entry}");
            }
        }
    }
}

#[test]
fn a_run_draws_with_the_seed_that_is_asked_for_or_with_one_that_nobody_foresees() {
    let seed = |asked: &str| {
        let run = quorumscope(&["run", "--preset", "normal-case", "--seed", asked], "");
        let report: serde_json::Value = serde_json::from_slice(&run.stdout).unwrap();
        report["scenario"]["seed"].as_u64().unwrap()
    };
    assert_eq!(seed("77"), 77);
    assert_ne!(seed("random"), seed("random"));
    for bad in ["1.5", "-1", "9007199254740992"] {
        let refused = quorumscope(&["run", "--preset", "normal-case", "--seed", bad], "");
        assert_eq!(refused.status.code(), Some(2), "{bad}");
    }
}

#[test]
fn soak_ends_with_0_or_with_1_and_a_scenario_that_fails_by_itself() {
    let calm = quorumscope(&["soak", "--seeds", "20", "--from", "100"], "");
    assert_eq!(calm.status.code(), Some(0), "{}", text(&calm.stderr));
    assert_eq!(text(&calm.stdout).lines().count(), 1);
    let beyond = quorumscope(&["soak", "beyond", "--seeds", "20"], "");
    assert_eq!(beyond.status.code(), Some(1));
    let replayed = quorumscope(&["run", "-"], &text(&beyond.stdout));
    assert_eq!(
        replayed.status.code(),
        Some(1),
        "{}",
        text(&replayed.stderr)
    );
}

#[test]
fn help_is_printed_when_asked_for_and_when_no_command_is_given() {
    let lost = quorumscope(&[], "");
    assert_eq!(lost.status.code(), Some(2));
    assert!(lost.stdout.is_empty());
    let asked = quorumscope(&["--help"], "");
    assert_eq!(asked.status.code(), Some(0));
    assert_eq!(text(&asked.stdout), text(&lost.stderr));
    for name in commands() {
        let help = quorumscope(&[&name, "--help"], "");
        assert_eq!(help.status.code(), Some(0), "{name}");
        assert!(text(&help.stdout).contains(&format!("Usage: quorumscope {name}")));
    }
}

/// Returns the names of the commands, as the help lists them.
fn commands() -> Vec<String> {
    let help = text(&quorumscope(&["--help"], "").stdout);
    let list = help.split("Commands:\n").nth(1).unwrap_or_default();
    let lines = list.lines().take_while(|line| !line.is_empty());
    let names = lines.filter_map(|line| line.split_whitespace().next());
    let names: Vec<String> = names
        .filter(|name| *name != "help")
        .map(String::from)
        .collect();
    assert!(names.len() >= 8, "{help}");
    names
}

#[test]
fn shells_and_man_know_every_command() {
    let complete = text(&quorumscope(&["completions", "bash"], "").stdout);
    let whole = text(&quorumscope(&["man"], "").stdout);
    for name in commands() {
        assert!(complete.contains(&name), "{name}");
        assert!(
            whole.contains(&format!("quorumscope\\-{name}(1)")),
            "{name}"
        );
        let page = text(&quorumscope(&["man", &name], "").stdout);
        assert!(
            page.contains(&format!("\n.TH quorumscope-{name} 1")),
            "{page}"
        );
    }
    assert!(complete.contains("shiviz") && complete.contains("two-of-four"));
    assert_eq!(quorumscope(&["man", "nonsense"], "").status.code(), Some(2));
}

#[test]
fn a_run_leaves_in_every_format_and_in_part() {
    let usage = text(&quorumscope(&["export", "--help"], "").stdout);
    for format in quorumscope_export::ALL {
        let link = if quorumscope_export::LOGICAL_NAMES.contains(&format.name) {
            "?protocol=logical"
        } else {
            "?seed=7"
        };
        let output = quorumscope(&["export", format.name, link, "--to", "300"], "");
        assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
        assert!(!output.stdout.is_empty());
        assert!(usage.contains(format.name), "{}", format.name);
    }
    let events = |from: &str| {
        let output = quorumscope(&["export", "events-jsonl", "-", "--from", from], "{}");
        text(&output.stdout).lines().count()
    };
    assert!(events("0") > events("100.5") && events("100.5") > 0);
}

#[test]
fn an_export_that_cannot_be_is_refused_in_one_line() {
    let table = [
        (
            &["export", "gif", "?n=4"][..],
            "invalid value 'gif' for '<FORMAT>' [possible values: svg,",
        ),
        (
            &["export", "svg"],
            "the following required arguments were not provided",
        ),
        (
            &["export", "svg", "?n=4", "--to", "noon"],
            "invalid value 'noon' for '--to <MS>': must be a number of milliseconds",
        ),
        (
            &["export", "svg", "?n=4", "--from", "-1"],
            "invalid value '-1' for '--from <MS>': must be",
        ),
        (
            &["export", "svg", "?n=4", "--from", "2", "--to", "1"],
            "span: must not end",
        ),
        (&["export", "mermaid", "?requests=100"], "span: from 0 ms"),
    ];
    for (args, says) in table {
        let output = quorumscope(args, "");
        let refusal = text(&output.stderr);
        assert_eq!(output.status.code(), Some(2), "{args:?}");
        assert!(refusal.starts_with(says), "{refusal}");
        assert_eq!(refusal.lines().count(), 1);
    }
}

#[test]
fn a_link_holds_the_scenario_and_the_digits_of_its_trace() {
    let link = quorumscope(
        &["link", "-", "--page", "https://example.org/q/"],
        r#"{ "seed": 9 }"#,
    );
    let link = text(&link.stdout);
    assert!(link.starts_with("https://example.org/q/#s=1."), "{link}");
    let (scenario, extras) = quorumscope_export::link::open(link.trim()).unwrap();
    assert_eq!(scenario.seed, 9);
    let report = quorumscope(&["run", link.trim()], "");
    let report: serde_json::Value = serde_json::from_slice(&report.stdout).unwrap();
    let digits = format!("{:08x}", extras.trace.unwrap());
    assert!(report["trace_hash"].as_str().unwrap().starts_with(&digits));
    let named = quorumscope(&["link", "--preset", "normal-case"], "");
    let linked = quorumscope(&["link", "?preset=normal-case"], "");
    assert_eq!(text(&named.stdout), text(&linked.stdout));
}

#[test]
fn what_learners_hand_in_is_run_again() {
    let handed = |who: &str, document: &str| {
        let scenario = Scenario::parse(document).expect("it is a scenario");
        let mut progress = Progress {
            who: who.into(),
            ..Progress::default()
        };
        let run = link::encode(&scenario, &LinkExtras::default());
        progress.record_attempt("one-service.5", true, Some(run));
        format!("https://q.example/#r={}\n", code::encode(&progress))
    };
    let solved = r#"{"script": [{"do": "crash", "node": 2}]}"#;
    let both = handed("Ada", solved) + &handed("=Bob", solved);
    let plain = quorumscope(&["check", "-"], &both);
    let said = text(&plain.stdout);
    assert_eq!(said.matches(" reproduced").count(), 2, "{said}");
    assert!(
        said.contains("identical runs for one-service.5: Ada, =Bob"),
        "{said}"
    );
    assert_eq!(plain.status.code(), Some(0));
    let csv = text(&quorumscope(&["check", "-", "--csv"], &both).stdout);
    assert!(
        csv.contains("\n'=Bob,one-service.5,reproduced,,yes,1"),
        "{csv}"
    );
    let wrong = quorumscope(&["check", "-"], &handed("Eve", "{}"));
    assert!(text(&wrong.stdout).contains("not reproduced"));
    assert_eq!(wrong.status.code(), Some(1));
    let refused = quorumscope(&["check", "-"], "#r=1.abc");
    assert_eq!(refused.status.code(), Some(2));
    assert!(text(&refused.stderr).contains("line 1"));
}
