//! Scenarios written as YAML read back unchanged, and updating a source keeps its comments.

use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::{source, yaml};
use quorumscope_systems::{self as systems, presets};
use serde_json::{Value, json};

fn read(text: &str) -> Scenario {
    source::scenario(text).unwrap_or_else(|error| panic!("{error:?} in\n{text}"))
}

/// Returns the scenario in `text`, with other values in some top-level fields.
fn changed(text: &str, fields: &Value) -> Scenario {
    let mut document = read(text).canonical();
    for (name, value) in fields.as_object().into_iter().flatten() {
        document[name] = value.clone();
    }
    read(&document.to_string())
}

#[test]
fn every_preset_and_default_reads_back() {
    let defaults = systems::ALL.iter().map(|system| Scenario::of(system.spec));
    let known = presets::known().into_iter().map(Preset::scenario);
    for scenario in defaults.chain(known) {
        let text = yaml::write(&scenario);
        assert!(read(&text) == scenario, "{text}");
    }
}

#[test]
fn fields_are_in_reading_order_with_one_line_for_each_action() {
    let document = json!({
        "title": "Two crashes, one restart",
        "description": "First line.\n\nSecond: line.",
        "names": [null, "Berlin"],
        "script": [{ "at_ms": 100.5, "do": "crash", "node": 1 }],
        "notes": [{ "at_ms": 100, "text": "Now, watch.", "pause": true }],
    });
    let wanted = r#"title: Two crashes, one restart
description: |-
  First line.

  Second: line.
protocol: pbft
nodes: 4
clients: 1
names:
  1: Berlin
seed: 1
until_ms: 20000
script:
  - { at_ms: 100.5, do: crash, node: 1 }
notes:
  - { at_ms: 100, text: "Now, watch.", pause: true }
"#;
    assert_eq!(yaml::write(&read(&document.to_string())), wanted);
}

#[test]
fn any_text_reads_back() {
    let texts = [
        "no",
        "Null",
        "1e3",
        "0x1F",
        "12:30",
        "~",
        "a: b",
        "a #b",
        "- a",
        "[a]",
        "{a}",
        "a, b",
        "a?",
        "*a",
        "&a",
        "!a",
        "|",
        ">",
        "%a",
        "@a",
        "it's",
        "\"a\"",
        "“a”",
        "a\\nb",
        "a\tb",
        "a\nb",
        "a\r\nb",
        "a\n b",
        "a \nb",
        "a\n# b",
        "a\n---\nb",
        "a\n```\nb: 1\n```",
        "a\u{2028}b",
        "a\u{a0}b",
        "a\u{feff}b",
        "Größe 日本 🙂",
        "a // b",
        "a  b",
    ];
    for text in texts {
        let document = json!({ "title": text, "description": text, "notes": [{ "text": text }] });
        let scenario = Scenario::from_value(&document).unwrap();
        let written = yaml::write(&scenario);
        let texts =
            |scenario: &Scenario| (scenario.title(), scenario.description(), scenario.notes());
        assert_eq!(texts(&read(&written)), texts(&scenario));
    }
}

#[test]
fn an_update_touches_only_the_fields_that_changed() {
    let before = "# Week 3\nprotocol: raft # not pBFT\nnotes:\n# the first\n- at_ms: 5 # early\n  \
                  text: \"No #1\"\n\n# The faults\nscript: []\n";
    let fields = json!({ "title": "Elections", "names": ["Ada"], "notes": [{ "text": "Start" }] });
    let wanted = "# Week 3\ntitle: Elections\nprotocol: raft # not pBFT\nnames:\n  0: Ada\n\
                  # the first\n# early\nnotes:\n  - { at_ms: 0, text: Start }\n\n# The faults\n\
                  script: []\n";
    assert_eq!(yaml::update(before, &changed(before, &fields)), wanted);
    assert_eq!(yaml::update(before, &read(before)), before);

    let titled = "title: Old\nseed: 2\n";
    let untitled = changed(titled, &json!({ "title": "" }));
    assert_eq!(yaml::update(titled, &untitled), "seed: 2\n");
}

#[test]
fn a_source_that_cannot_be_updated_in_place_stays_as_a_comment() {
    let before = "{\n  // my seed\n  \"seed\": 7\n}";
    let scenario = changed(before, &json!({ "title": "Seven" }));
    let after = yaml::update(before, &scenario);
    assert_eq!(read(&after), scenario);
    assert!(after.contains("#   // my seed\n"), "{after}");
}
