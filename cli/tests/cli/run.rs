//! Tests of `run`: the human-readable summary, resource limits and streamed output.

use quorumscope_engine::analysis::forecast::beyond;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_export::report::report;
use quorumscope_export::{self as export, Stretch, link};
use quorumscope_systems::comparison::paired_with;
use quorumscope_systems::{self as systems, presets};
use quorumscope_testkit::sample;
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};
use textwrap::core::display_width;

struct Said {
    status: Option<i32>,
    out: String,
    error: String,
}

fn with_environment(args: &[&str], scenario: &Value, environment: &[(&str, &str)]) -> Said {
    let mut child = Command::new(env!("CARGO_BIN_EXE_quorumscope"))
        .args(args)
        .env_remove("NO_COLOR")
        .env_remove("CLICOLOR_FORCE")
        .envs(environment.iter().copied())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it has just been built");
    if let Some(mut pipe) = child.stdin.take() {
        // A program that rejects its arguments may have ended already.
        let _ = pipe.write_all(scenario.to_string().as_bytes());
    }
    let output = child.wait_with_output().expect("it ends by itself");
    Said {
        status: output.status.code(),
        out: String::from_utf8_lossy(&output.stdout).into(),
        error: String::from_utf8_lossy(&output.stderr).into(),
    }
}

fn quorumscope(args: &[&str], scenario: &Value) -> Said {
    with_environment(args, scenario, &[])
}

pub(super) fn summary(scenario: &Value) -> String {
    quorumscope(&["run", "-", "--summary"], scenario).out
}

fn read(document: &Value) -> Scenario {
    Scenario::from_value(document).expect("a valid scenario")
}

fn finished(scenario: &Scenario, recorded: bool) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(recorded);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Returns a text without its line breaks and indentation.
fn flowing(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the number of entries that a summary's timeline says it leaves out.
fn omitted(summary: &str) -> usize {
    let Some((_, heading)) = summary.split_once("Timeline (") else {
        return 0;
    };
    let mut numbers = heading
        .split(' ')
        .filter_map(|word| word.parse::<usize>().ok());
    let shown = numbers.next().expect("the entries shown");
    numbers.next().expect("all entries") - shown
}

#[test]
fn the_audit_calls_a_request_by_its_name_on_the_stage() {
    let link = "?preset=two-of-four&audit=true";
    let text = quorumscope(&["run", link, "--summary"], &Value::Null).out;
    assert!(text.contains("for m1") && !text.contains("c4#"), "{text}");
}

#[test]
fn the_summary_names_a_removed_rule() {
    let text = summary(&json!({ "protocol": "raft", "settings": { "broken": "clears-vote" } }));
    for part in [
        "BROKEN PROTOCOL  Forget the vote on hearing from a leader (clears-vote)",
        "Removed rule     A server keeps its vote until its term changes.",
    ] {
        assert!(text.contains(part), "{text}");
    }
    assert!(!text.contains("Guaranteed by theory"), "{text}");
    assert!(!summary(&json!({ "protocol": "raft" })).contains("BROKEN"));
}

#[test]
#[ignore = "slow tier"]
fn every_preset_has_a_short_summary_without_templates() {
    let all = sample::presets();
    let mut lines = 0;
    for preset in &all {
        let said = quorumscope(&["run", "--summary", "--preset", preset.name], &Value::Null);
        let text = &said.out;
        let broken = preset.expects.breaks.len();
        assert_eq!(said.status, Some(i32::from(broken > 0)), "{}", said.error);
        let is_alone = paired_with(preset.name).is_none();
        assert_eq!(text.starts_with(preset.title), is_alone, "{text}");
        assert!(text.lines().count() <= 45, "{text}");
        assert!(
            text.lines().all(|line| display_width(line) <= 100),
            "{text}"
        );
        // The values of replicated sets are not templates.
        let prose = if preset.name.starts_with("gossip-") {
            text.replace("{A}", "").replace("{}", "")
        } else {
            text.clone()
        };
        assert!(
            !prose.contains(['{', '}', '#', '\u{1b}', '\u{fffd}']),
            "{text}"
        );
        assert_eq!(text.matches("VIOLATED").count(), broken, "{text}");
        assert!(!(1..=2).contains(&omitted(text)), "{text}");
        let spec = preset.scenario().spec;
        for property in spec.properties {
            assert!(text.contains(&spec.property_title(property.name)), "{text}");
        }
        lines += text.lines().count();
    }
    assert!(lines <= 25 * all.len(), "{lines} lines in all");
}

#[test]
fn a_fault_does_not_appoint_the_commander_again() {
    let crash = json!({ "at_ms": 10, "do": "crash", "node": 2 });
    let text = summary(&json!({ "protocol": "generals", "script": [crash] }));
    assert!(!text.contains("becomes the commander"), "{text}");
}

#[test]
fn the_summary_tells_who_led_and_has_the_authors_words_and_the_link() {
    let scenario = json!({ "protocol": "raft", "nodes": 3, "until_ms": 6000,
        "title": "A lost leader", "description": "Who takes over?", "names": ["Oslo", "Lima", "Pune"],
        "notes": [{ "at_ms": 2000, "text": "Watch {who} times out." }],
        "script": [{ "do": "time-out", "node": 1 }, { "at_ms": 2000, "do": "crash", "node": 1 }] });
    let text = summary(&scenario);
    let mut rest = text.as_str();
    for part in [
        "A lost leader\nWho takes over?\nRaft",
        "3 servers, 1 client · seed 1",
        "Lima becomes the leader in term 1.",
        "2.000 s  Lima crashes",
        "2.000 s  Note: Watch {who} times out.",
        "becomes the leader in term ",
        "6.000 s  The run ends",
        "holds        Guaranteed by theory: Election Safety",
        "Median latency: ",
        " ms",
    ] {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("{part}\n{text}"))
            .1;
    }
    let page = ["--page", "https://example.org/q/"];
    let link = quorumscope(&["link", "-", page[0], page[1]], &scenario).out;
    let linked = quorumscope(&["run", "-", "--summary", page[0], page[1]], &scenario).out;
    assert!(linked.ends_with(&format!("\nLink     {link}")), "{linked}");
}

#[test]
fn a_violation_has_its_witness_and_the_reason_why_theory_allows_it() {
    let scenario = presets::find("two-of-four").unwrap().scenario();
    let text = flowing(&summary(&scenario.to_value()));
    let world = finished(&scenario, false);
    let verdicts = verdicts(world.as_ref());
    let why = verdicts[0].given.why_not().unwrap();
    assert!(
        text.contains(&format!("sequence 1. Not guaranteed. {why}"))
            && text.contains("Violated: Agreement.")
            && text.contains("VIOLATED Agreement: replica 3 executed"),
        "{text}"
    );
    let (opened, _) =
        link::open(text.split(' ').find(|word| word.starts_with('?')).unwrap()).unwrap();
    assert_eq!(opened, scenario);
}

#[test]
fn scripted_reads_and_writes_are_told_with_their_outcome() {
    let text = summary(
        &json!({ "protocol": "store", "workload": { "requests": 0 }, "script": [
        { "do": "request", "key": 0 },
        { "at_ms": 1000, "do": "request", "key": 0, "read": true },
        { "at_ms": 2000, "do": "crash", "node": 0 }, { "at_ms": 2000, "do": "crash", "node": 1 },
        { "at_ms": 3000, "do": "request", "key": 0, "read": true }] }),
    );
    for outcome in [
        "put x = 1; it succeeds",
        "get x; it returns x = 1",
        "get x; it fails",
    ] {
        assert!(text.contains(outcome), "{text}");
    }
}

#[test]
fn a_long_timeline_is_abridged_and_long_texts_are_cut() {
    let notes = (0..100).map(|at| json!({ "at_ms": at, "text": "分散".repeat(250) }));
    let script = (0..500).map(|at| json!({ "at_ms": at, "do": "heal" }));
    let scenario = json!({ "title": "x".repeat(120), "description": "word ".repeat(400),
        "notes": notes.collect::<Value>(), "script": script.collect::<Value>() });
    let said = quorumscope(&["run", "-", "--summary"], &scenario);
    let text = said.out;
    assert!(text.lines().count() <= 40, "{text}");
    assert!(
        text.lines().all(|line| display_width(line) <= 100),
        "{text}"
    );
    for part in [
        " of 603 entries)",
        "…\n",
        "Note:",
        "The run ends",
        "`quorumscope link`",
    ] {
        assert!(text.contains(part), "{part}\n{text}");
    }
    assert_eq!(said.error.lines().count(), 11);
    assert!(said.error.contains("warning: 500 actions had no effect"));
}

#[test]
fn a_short_timeline_with_the_users_actions_is_whole() {
    let on = |at: u32, action: &str, node: u32| json!({ "at_ms": at, "do": action, "node": node });
    let text = summary(&json!({ "protocol": "raft", "until_ms": 4000,
        "notes": [{ "at_ms": 100, "text": "Watch." }],
        "script": [on(500, "crash", 0), on(1000, "restart", 0), on(1500, "crash", 1),
            on(2500, "restart", 1),
            { "at_ms": 3500, "do": "slow", "extra_ms": 50, "until_ms": 3800 }] }));
    assert!(text.contains("\nTimeline\n"), "{text}");
    for at in [
        "0.100", "0.500", "1.000", "1.500", "2.500", "3.500", "3.800",
    ] {
        assert!(text.contains(&format!("{at} s  ")), "{at}\n{text}");
    }
}

#[test]
fn the_users_entries_are_dropped_last_and_never_one_or_two_entries() {
    for count in 15..=26 {
        let notes = (0..count).map(|at| json!({ "at_ms": 1000 + at, "text": "Look." }));
        let text = summary(&json!({ "notes": notes.collect::<Value>() }));
        let shown = text.matches("Note: Look.").count();
        assert!(!(1..=2).contains(&omitted(&text)), "{text}");
        assert!(text.contains("The run ends"), "{text}");
        assert_eq!(shown, if count <= 20 { count } else { 19 }, "{text}");
        assert!(shown == count || !text.contains("First response"), "{text}");
    }
}

#[test]
fn colour_follows_the_environment_and_adds_no_information() {
    let args = ["run", "--summary", "--preset", "two-of-four"];
    let shown = |environment| with_environment(&args, &Value::Null, environment).out;
    let plain = shown(&[]);
    let coloured = shown(&[("CLICOLOR_FORCE", "1")]);
    assert!(coloured.contains("\u{1b}[31m") && !plain.contains('\u{1b}'));
    assert_eq!(anstream::adapter::strip_str(&coloured).to_string(), plain);
    assert_eq!(shown(&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")]), plain);
}

#[test]
fn users_text_cannot_control_the_terminal() {
    let forced = [("CLICOLOR_FORCE", "1")];
    let args = ["run", "-", "--summary", "--page", "\u{1b}[2J\u{9b}"];
    let said = with_environment(&args, &json!({ "title": "a\rb\u{202e}c" }), &forced);
    assert!(said.out.contains("a b\u{fffd}c"), "{}", said.out);
    assert!(!said.out.contains("\u{1b}[2J") && !said.out.contains('\u{9b}'));
    for scenario in [json!({ "title": "\u{1b}[2J" }), json!({ "\u{1b}[2J": 1 })] {
        let said = with_environment(&args, &scenario, &forced);
        assert_eq!(said.status, Some(2));
        assert!(!said.error.contains('\u{1b}'), "{:?}", said.error);
    }
}

#[test]
fn an_action_without_effect_is_a_warning_with_its_sentence() {
    let crash = |at: u32| json!({ "at_ms": at, "do": "crash", "node": 3 });
    let scenario = json!({ "script": [crash(5), crash(7)] });
    for form in ["--json", "--summary", "--trace"] {
        let said = quorumscope(&["run", "-", form], &scenario);
        assert_eq!(said.status, Some(0));
        assert!(
            said.error
                .starts_with("warning: script[1] at 7 ms: Replica 3 crashes"),
            "{}",
            said.error
        );
        assert!(said.error.ends_with(" No effect: the node is down.\n"));
    }
}

#[test]
fn export_and_link_warn_of_actions_without_effect_as_run_does() {
    let scenario = json!({ "protocol": "raft", "nodes": 3, "until_ms": 200,
        "script": [{ "at_ms": 100, "do": "crash", "node": "leader" }] });
    let warning = quorumscope(&["run", "-", "--summary"], &scenario).error;
    assert!(warning.contains("No effect"), "{warning}");
    assert_eq!(quorumscope(&["link", "-"], &scenario).error, warning);
    for format in ["svg", "events-jsonl"] {
        for (range, expected) in [
            (&[][..], warning.as_str()),
            (&["--to", "100"], &warning),
            (&["--to", "99"], ""),
        ] {
            let said = quorumscope(&[&["export", format, "-"], range].concat(), &scenario);
            assert_eq!((said.status, said.error.as_str()), (Some(0), expected));
        }
    }
}

/// Returns the first example of the scenario reference.
fn isolated_leader() -> Value {
    json!({ "protocol": "raft", "workload": { "requests": 20, "gap_ms": 300 }, "until_ms": 8000,
        "script": [{ "at_ms": 2000, "do": "isolate", "node": "leader", "until_ms": 5000 }] })
}

#[test]
fn an_export_from_after_the_end_of_the_run_warns() {
    let warning =
        "warning: the time range is empty: --from is 9000 ms, but the run ends at 8000 ms\n";
    for format in ["svg", "events-jsonl"] {
        for (from, expected) in [("9000", warning), ("7900", "")] {
            let said = quorumscope(&["export", format, "-", "--from", from], &isolated_leader());
            assert_eq!((said.status, said.error.as_str()), (Some(0), expected));
        }
    }
}

#[test]
fn streamed_output_is_the_same_as_that_built_in_memory() {
    for spec in systems::known() {
        let document = json!({ "protocol": spec.name, "until_ms": 9000,
            "script": [{ "at_ms": 100, "do": "crash", "node": 1 }] });
        let world = finished(&read(&document), true);
        let whole = format!("{:#}\n", report(world.as_ref()));
        assert_eq!(quorumscope(&["run", "-"], &document).out, whole);
        assert_eq!(quorumscope(&["run", "-", "--json"], &document).out, whole);
        let events = export::find("events-jsonl").unwrap();
        let events = export::export(events, world.as_ref(), Stretch::ALL).unwrap();
        assert!(
            quorumscope(&["run", "-", "--trace"], &document).out == events,
            "{}",
            spec.name
        );
    }
}

#[test]
fn an_export_of_a_range_is_that_of_the_fully_recorded_run() {
    let stretch = Stretch {
        from: Time(50_000),
        to: Time(400_000),
    };
    for document in [
        json!({ "protocol": "raft" }),
        json!({ "protocol": "logical" }),
    ] {
        let world = finished(&read(&document), true);
        let formats = export::ALL.iter();
        for format in formats.filter(|format| export::supports(world.scenario().spec, format.name))
        {
            let args = ["export", format.name, "-", "--from", "50", "--to", "400"];
            let whole = export::export(format, world.as_ref(), stretch).unwrap();
            assert!(
                quorumscope(&args, &document).out == whole,
                "{}",
                format.name
            );
        }
    }
}

/// Runs a command that must exceed a resource limit, and returns its one-line error.
fn exceeded(args: &[&str], scenario: &Value) -> String {
    let said = quorumscope(args, scenario);
    assert_eq!(
        (said.status, said.out.as_str()),
        (Some(3), ""),
        "{}",
        said.error
    );
    assert_eq!(said.error.lines().count(), 1, "{}", said.error);
    said.error
}

#[test]
fn a_run_that_the_forecast_puts_beyond_a_limit_is_refused() {
    let huge = json!({ "nodes": 31, "workload": { "requests": 1_000_000 }, "until_ms": 1e9 });
    for args in [&["run", "-"][..], &["export", "trace", "-"]] {
        let refusal = exceeded(args, &huge);
        assert!(
            refusal.starts_with("the run would have at least 3."),
            "{refusal}"
        );
        assert!(refusal.contains("billion events, and the limit is 100 million events"));
        assert!(
            refusal.contains("raise it with --max-events 8G"),
            "{refusal}"
        );
    }
    let refusal = exceeded(&["export", "svg", "-", "--max-events", "unlimited"], &huge);
    assert!(
        refusal.contains("the limit is 1 GiB of memory; raise it with --max-memory"),
        "{refusal}"
    );
}

#[test]
fn the_limit_that_a_message_suggests_is_enough() {
    let events = "--max-events";
    let memory = "--max-memory";
    let long = json!({ "protocol": "detector", "until_ms": 4e6 });
    for (scenario, flag, limit) in [
        (isolated_leader(), events, "1"),
        (isolated_leader(), events, "100"),
        (isolated_leader(), events, "606"),
        (isolated_leader(), memory, "1K"),
        (isolated_leader(), memory, "16K"),
        (long, events, "5K"),
    ] {
        let said = exceeded(&["run", "-", flag, limit], &scenario);
        assert!(
            said.contains("unlimited") && !said.contains("about"),
            "{said}"
        );
        let mut advice = said.split([' ', ',']).skip_while(|word| *word != flag);
        let again = quorumscope(&["run", "-", flag, advice.nth(1).unwrap()], &scenario);
        assert_eq!(again.status, Some(0), "{said}{}", again.error);
    }
}

#[test]
fn a_link_to_a_run_beyond_a_limit_has_no_trace_hash() {
    let said = quorumscope(&["link", "-", "--max-events", "10"], &json!({ "seed": 5 }));
    assert_eq!(said.status, Some(0));
    assert!(
        said.error
            .starts_with("warning: the link has no trace hash")
    );
    let (scenario, extras) = link::open(said.out.trim()).unwrap();
    assert_eq!((scenario.seed, extras.trace), (5, None));
}

#[test]
fn a_run_stops_at_a_limit_and_says_when() {
    let endless = json!({ "protocol": "detector", "until_ms": 1e9 });
    let said = exceeded(&["run", "-", "--max-events", "5k"], &endless);
    assert!(
        said.contains("limit of 5,000 events and was stopped at 16"),
        "{said}"
    );
    assert!(
        said.contains("of 1000000000 ms of simulated time; raise it with --max-events 601M"),
        "{said}"
    );
    let said = exceeded(&["export", "svg", "-", "--max-memory", "4MiB"], &endless);
    assert!(
        said.contains("reached the limit of 4 MiB of memory"),
        "{said}"
    );
    exceeded(&["compare", "--max-events", "100"], &Value::Null);
}

#[test]
fn the_limit_counts_the_events_of_the_report() {
    let events = finished(&Scenario::default(), false).stats().events();
    let status = |most: u64| {
        quorumscope(&["run", "-", "--max-events", &most.to_string()], &json!({})).status
    };
    assert_eq!((status(events), status(events - 1)), (Some(0), Some(3)));
}

#[test]
fn limits_are_read_as_people_write_them() {
    let status = |flag, value| quorumscope(&["run", "-", flag, value], &json!({})).status;
    for good in ["50M", "1.5k", "1e6", "1_000", "unlimited", "None"] {
        assert_eq!(status("--max-events", good), Some(0), "{good}");
    }
    for good in ["4G", "512 MB", "0.5gib", "unlimited"] {
        assert_eq!(status("--max-memory", good), Some(0), "{good}");
    }
    for bad in ["", "0", "M", "5X", "nan", "1,5M", "4GB", "é"] {
        assert_eq!(status("--max-events", bad), Some(2), "{bad}");
    }
    assert_eq!(status("--json", "--summary"), Some(2));
}

#[test]
fn no_run_is_refused_that_would_stay_within_the_limit() {
    let busy = json!({ "requests": 1_000_000, "gap_ms": 0 });
    let crashes = [0, 1, 2, 3, 4].map(|node| json!({ "at_ms": 500, "do": "crash", "node": node }));
    for document in [
        json!({ "workload": busy, "until_ms": 1e9, "script": crashes }),
        json!({ "protocol": "raft", "clients": 50, "workload": { "requests": 5, "gap_ms": 3000 } }),
        json!({ "protocol": "service", "clients": 64, "workload": busy, "until_ms": 2000 }),
        json!({ "nodes": 16, "clients": 64, "settings": { "batch": 64 }, "workload": { "gap_ms": 0 } }),
        json!({ "protocol": "cache", "workload": { "requests": 2000, "gap_ms": 0 } }),
    ] {
        let scenario = read(&document);
        let events = finished(&scenario, false).stats().events();
        let estimate = beyond(&scenario, |world| world.stats().events(), events);
        assert_eq!(estimate, None, "{document}: {events}");
    }
}

#[test]
fn the_summary_has_the_merges_and_blocks_that_explain_a_violation() {
    let of = |name| quorumscope(&["run", "--summary", "--preset", name], &Value::Null).out;
    let text = of("gossip-naive-set");
    assert!(
        text.contains("Node 2 merges") && omitted(&text) == 0,
        "{text}"
    );
    let text = of("nakamoto-double-spend");
    for part in [
        "Miner 0 finds block 0.1 at height 1.",
        "Miner 3 publishes a longer branch",
        "3 blocks, starting with 0.1.",
    ] {
        assert!(text.contains(part), "{text}");
    }
}

/// The servers need 1.4 GB together, and the shell allows the process 1 GB of addresses.
#[test]
#[cfg(target_os = "linux")]
fn a_machine_without_memory_is_not_an_error_of_the_program() {
    let scenario = json!({ "protocol": "own", "nodes": 25, "settings": { "memory_mb": 64 },
        "code": "globalThis.kept = new Uint8Array(55e6);" });
    let output = Command::new("sh")
        .args(["-c", r#"ulimit -v 1000000 && echo "$1" | "$0" run -"#])
        .args([env!("CARGO_BIN_EXE_quorumscope"), &scenario.to_string()])
        .output()
        .unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(3), "{error}");
    assert!(error.starts_with("the machine is out of memory") && output.stdout.is_empty());
}

#[test]
fn the_properties_of_other_workloads_are_not_required_of_a_program() {
    let slow = json!({ "protocol": "own", "latency": { "model": "constant", "ms": 300 }, "until_ms": 1000 });
    let text = summary(&slow);
    assert!(
        text.contains("not checked  Required of the program: Liveness\n"),
        "{text}"
    );
    assert!(text.contains("Of other workloads: Unique IDs"), "{text}");
}

#[test]
fn what_a_command_leaves_out_of_a_link_is_reported() {
    let told = |arguments: &[&str]| quorumscope(arguments, &Value::Null).error;
    let framed = "?n=4&embed=1&t=2";
    assert!(told(&["link", framed]).contains("leaves out embed, t:"));
    assert_eq!(told(&["link", framed, "--page", "/?embed=1&t=2"]), "");
    assert_eq!(told(&["run", framed]), "");
    assert!(told(&["run", "?n=4&beside=raft"]).contains("only the first is used"));
}

#[test]
fn the_response_to_a_scripted_request_is_told_once() {
    let script =
        json!([{ "at_ms": 100, "do": "silence", "node": 0 }, { "at_ms": 5000, "do": "request" }]);
    let told = summary(&json!({ "workload": { "requests": 0 }, "script": script }));
    assert!(
        told.contains("it succeeds after") && !told.contains("Next response"),
        "{told}"
    );
}
