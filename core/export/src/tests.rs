//! Tests of the export formats.

use super::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_systems::presets;
use quorumscope_testkit::sample;

fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    while !world.run_until(Time::NEVER, 1 << 20) {}
    world
}

fn document(text: &str) -> Box<dyn World> {
    recorded(&Scenario::parse(text).unwrap())
}

/// Returns a run of one request with 10 ms latency, as in the pBFT paper's figure of the normal
/// case.
fn normal_case() -> Box<dyn World> {
    document(r#"{ "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 } }"#)
}

fn written(name: &str, world: &dyn World) -> String {
    export(find(name).unwrap(), world, Stretch::ALL).unwrap()
}

fn ms(from: u64, to: u64) -> Stretch {
    Stretch {
        from: Time(from * 1000),
        to: Time(to * 1000),
    }
}

#[test]
fn every_format_has_its_own_name_and_writes_the_same_twice() {
    let world = normal_case();
    let names = NAMES.iter().chain(LOGICAL_NAMES).chain(CLIENT_NAMES);
    assert!(ALL.iter().map(|format| &format.name).eq(names));
    for (index, format) in ALL[..NAMES.len()].iter().enumerate() {
        let first = ALL.iter().position(|other| other.name == format.name);
        assert_eq!(first, Some(index));
        let text = written(format.name, world.as_ref());
        assert!(!text.is_empty() && text == written(format.name, world.as_ref()));
    }
}

#[test]
fn mermaid_of_the_normal_case() {
    let text = written("mermaid", normal_case().as_ref());
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    assert_eq!(
        lines[..8],
        [
            "sequenceDiagram",
            "participant c4 as client 4",
            "participant r0 as replica 0",
            "participant r1 as replica 1",
            "participant r2 as replica 2",
            "participant r3 as replica 3",
            "c4->>r0: REQUEST m1",
            "r0->>r1: PRE-PREPARE m1",
        ]
    );
    let arrows = lines.iter().filter(|line| line.contains("->>")).count();
    assert_eq!(arrows, 1 + 3 + 9 + 12 + 4);
    assert!(lines.contains(&"Note over r0: executed 1: request m1"));
    assert!(lines.contains(&"Note over c4: accepted the response to request m1"));
}

#[test]
fn tikz_of_the_normal_case() {
    let text = written("tikz", normal_case().as_ref());
    assert!(text.contains("\\documentclass[tikz"));
    assert!(text.contains("\\begin{tikzpicture}") && text.contains("\\end{tikzpicture}"));
    let arrows = text.lines().filter(|line| line.contains(",->,message]"));
    assert_eq!(arrows.count(), 1 + 3 + 9 + 12 + 4);
    assert!(text.contains("{replica 0}") && text.contains("{executed}"));
    let open = text.matches('{').count() - text.matches("\\{").count();
    assert_eq!(
        open,
        text.matches('}').count() - text.matches("\\}").count()
    );
}

#[test]
#[ignore = "slow tier"]
fn the_picture_is_xml_that_needs_nothing_else() {
    for preset in sample::presets() {
        let world = recorded(&preset.scenario());
        let stretch = ms(0, 1500);
        let Ok(svg) = export(find("svg").unwrap(), world.as_ref(), stretch) else {
            continue;
        };
        let tree = roxmltree::Document::parse(&svg).unwrap();
        assert_eq!(tree.root_element().tag_name().name(), "svg");
        for node in tree.descendants() {
            for attribute in node.attributes() {
                let name = attribute.name();
                let value = attribute.value();
                assert!(name != "href" || value.starts_with('#'), "{value}");
                assert!(!value.contains("NaN") && !value.contains("inf"), "{value}");
            }
        }
    }
}

#[test]
fn the_picture_of_the_normal_case_has_a_line_for_each_node_and_an_arrow_for_each_message() {
    let svg = written("svg", normal_case().as_ref());
    assert_eq!(svg.matches("marker-end").count(), 1 + 3 + 9 + 12 + 4);
    for name in [
        "client 4",
        "replica 0",
        "replica 3",
        "PRE-PREPARE",
        "COMMIT",
        "REPLY",
    ] {
        assert!(svg.contains(&format!(">{name}</text>")), "{name}");
    }
    assert!(!svg.contains(">lost</text>") && !svg.contains("new view"));
}

#[test]
fn what_is_lost_is_marked_in_every_picture() {
    let world =
        document(r#"{ "workload": { "requests": 1 }, "script": [{ "do": "crash", "node": 2 }] }"#);
    let svg = written("svg", world.as_ref());
    assert!(svg.contains("href=\"#lost\"") && svg.contains("<title>crashed</title>"));
    let mermaid = written("mermaid", world.as_ref());
    assert!(mermaid.contains("r0-xr2: PRE-PREPARE m1 (crashed)"));
    assert!(mermaid.contains("Note over r2: crash"));
    assert!(written("tikz", world.as_ref()).contains("{lost}"));
}

#[test]
#[ignore = "slow tier"]
fn events_have_a_row_each_and_no_field_is_forgotten() {
    for preset in sample::presets() {
        let mut world = open(&preset.scenario());
        world.record(true);
        world.run_until(Time(3_000_000), 200_000);
        for event in &world.event_log().events {
            let fields = crate::trace_json::event(event, world.scenario().spec);
            for field in fields.as_object().unwrap().keys() {
                let known = formats::events_csv::COLUMNS.contains(&field.as_str());
                assert!(known, "{field}");
            }
        }
    }
    let world = normal_case();
    let text = written("events-csv", world.as_ref());
    let mut table = csv::Reader::from_reader(text.as_bytes());
    let header = table.headers().unwrap().clone();
    assert_eq!(
        &header.iter().collect::<Vec<_>>()[..5],
        ["event", "at_ms", "node", "cause", "what"]
    );
    let rows: Vec<csv::StringRecord> = table.records().map(Result::unwrap).collect();
    assert_eq!(rows.len(), world.event_log().events.len());
    let what = header.iter().position(|name| name == "what").unwrap();
    let delivered = rows.iter().filter(|row| &row[what] == "delivered");
    assert_eq!(delivered.count(), 29);
}

#[test]
fn json_lines_are_those_of_the_trace() {
    let world = normal_case();
    let text = written("events-jsonl", world.as_ref());
    assert_eq!(text.lines().count(), world.event_log().events.len());
    let first: serde_json::Value = serde_json::from_str(text.lines().next().unwrap()).unwrap();
    assert_eq!(first["event"], 0);
}

#[test]
fn metrics_of_the_normal_case() {
    let world = normal_case();
    let metrics: serde_json::Value =
        serde_json::from_str(&written("metrics-json", world.as_ref())).unwrap();
    assert_eq!(metrics["sent"]["commit"], 12);
    assert_eq!(metrics["delivered"]["prepare"], 9);
    assert_eq!(metrics["latency_ms"]["c4#1"], 50.0);
    assert_eq!(metrics["latency_summary_ms"]["p99"], 50.0);
    assert_eq!(metrics["executed"]["replica 3"], 1);
    assert_eq!(metrics["dropped"]["crashed"], 0);
    let text = written("metrics-csv", world.as_ref());
    let mut table = csv::Reader::from_reader(text.as_bytes());
    assert_eq!(table.headers().unwrap(), vec!["metric", "of", "value"]);
    let rows: Vec<csv::StringRecord> = table.records().map(Result::unwrap).collect();
    assert!(rows.contains(&csv::StringRecord::from(vec!["latency_ms", "c4#1", "50.0"])));
}

#[test]
fn metrics_count_the_stretch_only() {
    let world = normal_case();
    let metrics = formats::metrics_json::value(world.as_ref(), ms(15, 25).known(world.as_ref()));
    assert_eq!(metrics["sent"]["request"], 0);
    assert_eq!(metrics["sent"]["prepare"], 9);
    assert_eq!(metrics["answered"]["all"], 0);
    assert_eq!(metrics["latency_ms"]["c4#1"], serde_json::Value::Null);
}

/// A receive event's vector clock dominates the send event's, and each node's own counter has no
/// gaps.
#[test]
fn vector_clocks_say_what_happened_before_what() {
    let world = normal_case();
    let text = written("shiviz", world.as_ref());
    let mut lines = text.lines();
    assert_eq!(
        lines.next(),
        Some("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)")
    );
    assert_eq!(lines.next(), Some(""));
    let mut own = std::collections::BTreeMap::new();
    let mut sent: Vec<(String, serde_json::Value)> = Vec::new();
    let mut received = 0;
    while let (Some(head), Some(description)) = (lines.next(), lines.next()) {
        let (host, clock) = head.split_once(' ').unwrap();
        let clock: serde_json::Value = serde_json::from_str(clock).unwrap();
        let count = own.entry(host.to_owned()).or_insert(0_u64);
        *count += 1;
        assert_eq!(clock[host], *count, "{description}");
        if description.starts_with("sends") {
            sent.push((host.to_owned(), clock));
        } else if let Some((what, rest)) = description.split_once(" from ") {
            received += 1;
            let from = rest.split(' ').next().unwrap();
            let what = what.strip_prefix("receives ").unwrap();
            let knows = |(host, past): &(String, serde_json::Value)| {
                host == from
                    && past
                        .as_object()
                        .unwrap()
                        .iter()
                        .all(|(node, count)| clock[node].as_u64() >= count.as_u64())
            };
            assert!(sent.iter().any(knows), "{what} from {from}");
        }
    }
    assert_eq!(received, 29);
    let last = text.lines().rev().nth(1).unwrap();
    assert!(
        last.starts_with("c4 ") && last.contains("\"r3\":"),
        "{last}"
    );
}

#[test]
fn the_scenario_is_read_again() {
    let world = normal_case();
    let text = written("scenario", world.as_ref());
    assert_eq!(&Scenario::parse(&text).unwrap(), world.scenario());
}

#[test]
fn a_stretch_holds_what_ends_in_it() {
    let world = normal_case();
    let mermaid = find("mermaid").unwrap();
    let text = export(mermaid, world.as_ref(), ms(15, 25)).unwrap();
    assert_eq!(text.matches("->>").count(), 3);
    let svg = export(find("svg").unwrap(), world.as_ref(), ms(15, 25)).unwrap();
    assert_eq!(svg.matches("marker-end").count(), 3);
    assert_eq!(svg.matches("class=\"message\"").count(), 3 + 9);
}

#[test]
fn the_end_that_a_refusal_advises_is_accepted() {
    let preset = quorumscope_systems::presets::find("one-cache-less").unwrap();
    let world = document(preset.document);
    let svg = find("svg").unwrap();
    let problem = export(svg, world.as_ref(), Stretch::ALL).unwrap_err();
    let (_, advice) = problem.message.split_once("end it before ").unwrap();
    let end: f64 = advice.trim_end_matches(" ms").parse().unwrap();
    let to = Time((end * 1000.0).round() as u64 - 1);
    assert!(export(svg, world.as_ref(), Stretch { to, ..Stretch::ALL }).is_ok());
}

#[test]
fn a_tikz_picture_larger_than_tex_can_draw_is_refused() {
    let tikz = |nodes: u16| {
        let world = document(&format!(r#"{{ "nodes": {nodes}, "until_ms": 1 }}"#));
        export(find("tikz").unwrap(), world.as_ref(), ms(0, 1))
    };
    assert!(tikz(700).is_ok());
    assert_eq!(tikz(800).unwrap_err().path, "nodes");
}

#[test]
fn too_much_and_nonsense_are_refused_in_words() {
    let world = document(r#"{ "workload": { "requests": 200, "gap_ms": 0 }, "until_ms": 90000 }"#);
    for name in ["mermaid", "tikz"] {
        let problem = export(find(name).unwrap(), world.as_ref(), Stretch::ALL).unwrap_err();
        assert_eq!(problem.path, "span");
        assert!(problem.message.contains("end it before"), "{problem}");
    }
    let backwards = export(ALL[0], world.as_ref(), ms(2, 1)).unwrap_err();
    assert!(backwards.message.contains("must not end"));
    for format in &ALL[..NAMES.len()] {
        assert!(export(format, world.as_ref(), ms(10_000_000, 20_000_000)).is_ok());
    }
}

#[test]
fn an_empty_run_can_be_written_too() {
    let world = document(r#"{ "clients": 0 }"#);
    for format in &ALL[..NAMES.len()] {
        assert!(
            export(format, world.as_ref(), Stretch::ALL).is_ok(),
            "{}",
            format.name
        );
    }
}

#[test]
fn mermaid_shows_the_value_of_a_message_without_a_sequence_number() {
    let world = recorded(&presets::find("gossip-register").unwrap().scenario());
    assert!(written("mermaid", world.as_ref()).contains("n1->>n0: reply B\n"));
}

#[test]
fn mermaid_names_rival_blocks_and_merged_values() {
    for (preset, line) in [
        ("nakamoto-fork", "m0->>m2: block 0.1\n"),
        ("nakamoto-fork", "m1->>m2: block 1.1\n"),
        ("gossip-naive-set", "Note over n2: merged: #123;A#125;\n"),
    ] {
        let world = recorded(&presets::find(preset).unwrap().scenario());
        let text = written("mermaid", world.as_ref());
        assert!(text.contains(line), "{text}");
    }
}

#[test]
fn an_exercise_of_any_system_tells_neither_its_fault_nor_its_commentary() {
    for spec in quorumscope_systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable())
    {
        let world = document(&format!(
            r#"{{ "protocol": "{}", "until_ms": 20, "title": "Secret", "description": "Secret",
                "notes": [{{ "at_ms": 0, "text": "Secret" }}], "script": [{{ "do": "crash", "node": 1 }}] }}"#,
            spec.name
        ));
        let tells = |format| {
            let text = written(format, world.as_ref());
            ["Secret", "crash", "lost", "dropped", ",order", "\"script\""]
                .into_iter()
                .find(|word| text.contains(word))
        };
        for (format, variant) in exercise::NAMES {
            assert!(tells(format).is_some(), "{}: {format}", spec.name);
            assert_eq!(tells(variant), None, "{}: {format}", spec.name);
        }
    }
}
