//! Tests of importing recorded runs and comparing them with their replays.

use super::*;
use crate::{Piece, Stretch, Writing, export, find};

const RUN: &str = r#"{ "seed": 3, "workload": { "requests": 2 } }"#;

fn written(format: &str) -> String {
    let world = replay(&Scenario::parse(RUN).unwrap(), true, Time::NEVER).unwrap();
    export(find(format).unwrap(), world.as_ref(), Stretch::ALL).unwrap()
}

fn verdict(text: &str) -> ReplayComparison {
    read(text, &Scenario::default()).unwrap().verdict.unwrap()
}

#[test]
fn a_scenario_is_a_scenario() {
    let read = read(RUN, &Scenario::default()).unwrap();
    assert_eq!((read.scenario.seed, read.verdict), (3, None));
}

#[test]
fn a_trace_is_the_same_as_its_replay() {
    let read = read(&written("trace"), &Scenario::default()).unwrap();
    assert_eq!(read.scenario.seed, 3);
    let verdict = read.verdict.unwrap();
    assert!(
        verdict.same && verdict.description.contains("to the end, trace hash"),
        "{verdict:?}"
    );
}

#[test]
fn a_stretch_of_a_run_that_is_too_long_to_be_replayed_is_read_all_the_same() {
    let endless = r#"{ "nodes": 40, "workload": { "requests": 1000000 }, "until_ms": 1000000000 }"#;
    let scenario = Scenario::parse(endless).unwrap();
    let stretch = Stretch {
        from: Time(40_000),
        to: Time(90_000),
    };
    let mut writing = Writing::new(&scenario, find("trace").unwrap(), stretch).unwrap();
    let mut text = String::new();
    let text = loop {
        match writing.go_on(100).unwrap() {
            Piece::More(more) => text += &more,
            Piece::Last(more, head) => break head + &text + &more,
        }
    };
    let verdict = verdict(&text);
    assert!(
        verdict.same && verdict.description.ends_with("the run goes on after them"),
        "{verdict:?}"
    );
    let cut: Vec<&str> = text.lines().take(9).collect();
    assert!(self::verdict(&cut.join("\n")).same);
}

#[test]
fn a_report_is_the_same_as_its_replay_and_a_changed_one_is_not() {
    let world = replay(&Scenario::parse(RUN).unwrap(), false, Time::NEVER).unwrap();
    let mut told = report(world.as_ref());
    assert!(verdict(&format!("{told:#}")).same);
    told["replicas"][1]["executed"][0]["value"] = "c4#9".into();
    let differs = verdict(&format!("{told:#}"));
    assert!(!differs.same);
    assert!(
        differs
            .description
            .contains("replicas[1].executed[0].value was recorded as \"c4#9\" and is \"c4#1\""),
        "{}",
        differs.description
    );
}

#[test]
fn a_report_from_before_outcomes_is_the_same_as_its_replay() {
    let idle = r#"{ "script": [{ "do": "corrupt", "node": 3, "behaviour": "equivocate" }] }"#;
    let world = replay(&Scenario::parse(idle).unwrap(), false, Time::NEVER).unwrap();
    let mut told = report(world.as_ref());
    told["no_effect"] = Value::Array(Vec::new());
    assert!(!verdict(&told.to_string()).same);
    told.as_object_mut().unwrap().remove("outcome");
    let replayed = verdict(&told.to_string());
    assert!(replayed.same, "{}", replayed.description);
}

#[test]
fn a_report_with_other_causes_and_sentences_is_the_same_as_its_replay() {
    let repaired = r#"{ "workload": { "requests": 12 }, "script": [
        { "at_ms": 500, "do": "crash", "node": 0 }, { "at_ms": 3000, "do": "restart", "node": 0 },
        { "at_ms": 4500, "do": "pause", "node": 2 }, { "at_ms": 5200, "do": "isolate", "node": 3 }
    ] }"#;
    let world = replay(&Scenario::parse(repaired).unwrap(), false, Time::NEVER).unwrap();
    let mut told = report(world.as_ref());
    // Version 0.23.0 also blamed the crash.
    let causes = told["outcome"]["causes"].as_array_mut().unwrap();
    causes.insert(0, serde_json::json!({ "action": 0 }));
    told["outcome"]["confirmed"] = false.into();
    told["outcome"]["says"] = "Other words.".into();
    told["stalled"]["reason"] = "Other words.".into();
    for property in told["properties"].as_array_mut().unwrap() {
        property["reason"] = "Other words.".into();
        property["why_not_guaranteed"] = "Other words.".into();
    }
    let replayed = verdict(&told.to_string());
    assert!(replayed.same, "{}", replayed.description);
    told["outcome"]["kind"] = "tolerated".into();
    assert!(!verdict(&told.to_string()).same);
}

#[test]
fn a_report_may_lack_only_a_setting_that_is_off_and_a_metric_that_is_null() {
    let world = replay(&Scenario::default(), false, Time::NEVER).unwrap();
    let mut told = report(world.as_ref());
    let mut is_same_without = |object: &str, name: &str| {
        let fields = told.pointer_mut(object).and_then(Value::as_object_mut);
        fields.unwrap().remove(name).unwrap();
        verdict(&told.to_string()).same
    };
    assert!(is_same_without("/scenario/settings", "audit"));
    assert!(is_same_without("/metrics", "culprits"));
    assert!(!is_same_without("/metrics", "answered"));
}

#[test]
fn the_first_difference_is_named() {
    let trace = written("trace");
    let mut lines: Vec<String> = trace.lines().map(String::from).collect();
    lines[13] = lines[13].replace("\"node\":", "\"node\":1");
    let verdict = verdict(&lines.join("\n"));
    assert_eq!((verdict.same, verdict.event), (false, Some(12)));
    assert!(
        verdict.description.contains("first in event 12 at "),
        "{}",
        verdict.description
    );
    assert!(
        verdict.description.contains("node was recorded as"),
        "{}",
        verdict.description
    );
}

#[test]
fn what_is_missing_and_what_is_too_much_are_differences() {
    let trace = written("trace");
    let mut lines: Vec<&str> = trace.lines().collect();
    let last = lines.len() - 1;
    let further = lines[last].replace(
        &format!("\"event\":{}", last - 1),
        &format!("\"event\":{last}"),
    );
    lines.push(&further);
    assert!(
        verdict(&lines.join("\n"))
            .description
            .contains("its replay ends with event")
    );
    lines.remove(7);
    let gap = verdict(&lines.join("\n"));
    assert_eq!((gap.same, gap.event), (false, Some(6)));
}

#[test]
fn another_hash_is_a_difference() {
    let trace = written("trace");
    let digits = trace
        .split("\"trace_hash\":\"")
        .nth(1)
        .unwrap()
        .get(..16)
        .unwrap();
    let differs = verdict(&trace.replace(digits, "0123456789abcdef"));
    assert!(
        !differs.same
            && differs
                .description
                .contains("was recorded as 0123456789abcdef"),
        "{}",
        differs.description
    );
}

#[test]
fn lines_without_a_scenario_are_held_against_the_present_run() {
    let events = written("events-jsonl");
    assert!(!verdict(&events).same);
    let present = Scenario::parse(RUN).unwrap();
    assert!(read(&events, &present).unwrap().verdict.unwrap().same);
    let half: Vec<&str> = events.lines().skip(9).take(20).collect();
    assert!(
        read(&half.join("\n"), &present)
            .unwrap()
            .verdict
            .unwrap()
            .same
    );
}

#[test]
fn numbers_are_equal_however_they_are_written() {
    let trace = written("trace").replace("\"at_ms\":0.0", "\"at_ms\":0");
    assert!(verdict(&trace).same);
}

#[test]
fn what_cannot_be_read_is_refused_where_it_stands() {
    let refused = |text: &str| read(text, &Scenario::default()).unwrap_err().to_string();
    assert!(refused("{\n  \"nodes\": 4,,\n}").contains("line 2 column 14"));
    assert!(
        refused(r#"{ "script": [{ "at_ms": 0, "do": "crash", "node": 99 }] }"#)
            .starts_with("script[0].node: ")
    );
    assert!(
        refused(r#"{ "scenario": { "nodes": 0 }, "trace_hash": "0", "replicas": [] }"#)
            .starts_with("scenario.nodes: ")
    );
    let trace = written("trace");
    let (head, _) = trace.split_once('\n').unwrap();
    assert!(
        refused(&format!("{head}\n{{\"event\": 0,,}}")).starts_with("line 2: not valid JSON: ")
    );
    assert!(refused(&format!("{head}\n[]")).starts_with("line 2 event: "));
    for text in [
        "",
        "[]",
        "null",
        "\u{0}",
        "{",
        &"[".repeat(100_000),
        &" ".repeat(1_000_001),
    ] {
        assert!(!refused(text).is_empty());
    }
}

#[test]
fn a_file_without_a_scenario_is_refused() {
    let others = [
        "Why is 2f+1 wrong at n = 5? See http://example.org for more.",
        "{\"event\":\"commit\",\"node\":\"p0\"}\n{\"event\":\"prepare\",\"node\":\"p1\"}\n",
    ];
    let exports = ["svg", "events-csv", "mermaid"].map(written);
    for text in others.into_iter().chain(exports.iter().map(String::as_str)) {
        let refusal = read(text, &Scenario::default()).unwrap_err().to_string();
        assert!(refusal.starts_with("it holds no scenario"), "{refusal}");
    }
}
