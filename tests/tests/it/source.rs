//! Scenario files as people write them give the same scenario, or an error at the right line.

mod groups;
mod habits;
mod link_words;
mod textbook;
mod traitors;
mod typed;
mod values;

use quorumscope_engine::model::parameter::defaults;
use quorumscope_engine::scenario::{Scenario, parse_seed, seed_of_text, write_value};
use quorumscope_engine::world::open;
use quorumscope_export::{link, recorded, report, source};
use quorumscope_systems as systems;
use quorumscope_tests::sample;
use serde_json::{Value, json};

const STRICT: &str = r#"{
  "protocol": "raft", "title": "Müller’s “first” run", "nodes": 3,
  "settings": { "pre_vote": true, "reads": "index" },
  "script": [{ "at_ms": 1500, "do": "time-out", "node": 2 }]
}"#;

const YAML: &str = "# Week 6
protocol: raft
title: Müller’s “first” run
nodes: 3
settings:
  pre_vote: true
  reads: index
script:
  - at_ms: 1500 # after the first election
    do: time-out
    node: 2
";

fn read(text: &str) -> Scenario {
    source::scenario(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn strict(document: &str) -> Scenario {
    Scenario::parse(document).unwrap_or_else(|error| panic!("{document}: {error}"))
}

/// Asserts that each text is rejected on that line, with a message that contains these words.
fn assert_rejected(table: &[(&str, usize, &str)]) {
    let wrong = table.iter().filter_map(|(text, line, words)| {
        let Err(error) = source::scenario(text) else {
            return Some(format!("{text:.200} is accepted"));
        };
        let right = error.position.map(|at| at.line) == Some(*line);
        let right = right && error.to_string().contains(words);
        (!right).then(|| format!("{text:.200} gives {error}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn every_usual_form_gives_the_same_scenario() {
    let relaxed =
        "// Week 6\n{ $schema: 'scenario.schema.json', protocol: 'raft', /* few */ nodes: 3,
        title: 'Müller’s “first” run', settings: { pre_vote: true, reads: 'index', },
        script: [{ at_ms: 1.5e3, do: 'time-out', node: 2 },], }";
    let loose = r#"{ " Protocol ": " RAFT ", "Title": "Müller’s “first” run", "NODES": "3",
        "version": "1", "Settings": { "Pre-Vote": "True", "reads": "Ｉndex." },
        "script": [{ "atMs": "1.5 s", "Do": "TIME_OUT", "node": 2 }] }"#;
    let curly = STRICT.replace(" \"", " “").replace('"', "”");
    let forms = [
        YAML.into(),
        relaxed.into(),
        loose.into(),
        curly,
        STRICT.replace('"', ""),
        format!("# A comment\n{STRICT}"),
        format!("\u{feff}{}", YAML.replace('\n', "\r\n")),
        YAML.replace('\n', "\r"),
        relaxed.replace('\n', "\r"),
        format!("---\n{YAML}workload:\nnotes: # none yet\n---\n"),
        YAML.replace("true", "Yes").replace("1500", "1 500 ms"),
        YAML.replace("raft", "“raft”"),
        YAML.replace("  ", "\u{a0}\u{a0}")
            .replace(": ", ":\u{a0}")
            .replace("- ", "-\u{a0}"),
        format!("```json\n{STRICT}\n```"),
        format!(
            "Title: homework\n\n```yaml\n{YAML}```\n\nThen:\n\n```sh\nquorumscope run a\n```\n"
        ),
        format!(
            "1. Save this:\n\n   ~~~\n   {}~~~",
            YAML.replace('\n', "\n   ")
        ),
    ];
    for form in forms {
        assert_eq!(read(&form), strict(STRICT), "{form}");
        let imported = recorded::read(&form, &Scenario::default()).unwrap();
        assert_eq!(imported.scenario, strict(STRICT), "{form}");
    }
}

#[test]
fn only_utf_8_and_what_a_byte_order_mark_says_are_decoded() {
    let marked = format!("\u{feff}{YAML}");
    let little: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    for bytes in [YAML.as_bytes(), marked.as_bytes(), &little, &big] {
        assert_eq!(source::decode(bytes).unwrap(), YAML);
    }
    for (bytes, words) in [
        (&b"a\0:\0 \0b\0"[..], "line 1 is not UTF-8"),
        (&little[..9], "not valid UTF-16"),
        (b"a: 1\r\ntitle: M\xfcller", "line 2 is not UTF-8"),
        (&b"\x89PNG\r\n\x1a\n\0\0"[..], "no text file"),
        (b"\xff\xfe\0\0a\0\0\0", "UTF-32"),
        (
            b"\xef\xbb\xbfa: \xc3\xa4\xc3\xb6\nb: \xfc",
            "(line 2 column 4)",
        ),
    ] {
        let problem = source::decode(bytes).unwrap_err();
        assert!(problem.message.contains(words), "{problem}");
    }
}

#[test]
fn texts_stay_as_typed() {
    let scenario = read(
        "protocol: logical\ntitle: 2024\nnames: [no, ~, 1.50]\ndescription: |\n  Note:\u{a0}a\n  \
         ```\n  nodes: 9\n  ```\nnotes:\n- {text: TRUE, pause: on}\n\
         script:\n- {do: event, node: 0, name: 007}",
    );
    let expected = json!({
        "protocol": "logical", "title": "2024", "names": ["no", null, "1.50"],
        "description": "Note:\u{a0}a\n```\nnodes: 9\n```",
        "notes": [{ "text": "TRUE", "pause": true }],
        "script": [{ "do": "event", "node": 0, "name": "007" }],
    });
    assert_eq!(scenario, Scenario::from_value(&expected).unwrap());
}

#[test]
fn aliases_and_merge_keys_are_resolved() {
    let yaml =
        "script:\n- &first {at_ms: 5, do: crash, node: &n 1}\n- {<<: *first, node: 2}\nseed: *n";
    let plain = r#"{ "script": [{ "at_ms": 5, "do": "crash", "node": 1 },
        { "at_ms": 5, "do": "crash", "node": 2 }] }"#;
    assert_eq!(read(yaml), strict(plain));
}

#[test]
fn a_number_is_read_rightly_or_rejected_with_its_right_form() {
    for (written, micros) in [
        ("2s", 2_000_000),
        ("1.1 s", 1_100_000),
        ("1.500 s", 1_500_000),
        ("2 min", 120_000_000),
        ("20_000", 20_000_000),
        ("1,000,000", 1_000_000_000),
        ("10.125", 10_125),
        ("'0.250'", 250),
    ] {
        assert_eq!(read(&format!("until_ms: {written}")).until.0, micros);
    }
    assert_eq!(read(r#"{ "until_ms": 1.000 }"#).until.0, 1000);
    assert_eq!(
        read("script: [{do: omit, per_mille: 2.5%}]"),
        read("script: [{do: omit, per_mille: 25}]")
    );
    assert_rejected(&[
        ("nodes: 4\nuntil_ms: 1,5", 2, "write 1.5"),
        ("until_ms: 1,5 s", 1, "write 1.5 s"),
        ("until_ms: 1.000", 1, "write 1000 or 1 ("),
        ("until_ms: 2,500", 1, "write 2500 or 2.5 ("),
        (r#"{ "until_ms": "1.234" }"#, 1, "write 1234 or 1.234,"),
        ("{\n\"until_ms\": 1,5\n}", 2, "cannot contain a comma"),
        ("{\n\"until_ms\": 2,000\n}", 2, "cannot contain a comma"),
        (
            "script:\n- {do: heal, at_ms: 2,000}",
            2,
            "cannot contain a comma",
        ),
        ("nodes: 4s", 1, "must be a whole number"),
        ("until_ms: -2s", 1, "from 0 to"),
        ("nodes:", 1, "must be a whole number"),
        (
            "protocol: raft\nsettings:\n  timeouts_ms: 150,300",
            3,
            "[150,300]",
        ),
    ]);
}

#[test]
fn a_syntax_error_names_its_cause_and_line() {
    assert_rejected(&[
        ("{\n\"nodes\": 4\n\"seed\": 2\n}", 2, "a comma is missing"),
        ("{\n\"nodes\": 4,,\n}", 2, "(line 2 column 12)"),
        ("{\n\"title\": \"a,\n\"seed\": 2\n}", 2, "closing quote"),
        ("{\n\"nodes\": 4,\n“seed”: 2\n}", 3, "curly quotes"),
        ("{\n\"title\": \"a”,\n\"seed\": 2\n}", 2, "curly quotes"),
        ("{ \"nodes\": 4", 1, "no closing brace"),
        ("{ \"seed\": 1,\n\"seed\": 2 }", 2, "twice, first on line 1"),
        ("seed: 1\nnodes: 4\nSeed: 2", 3, "twice, first on line 1"),
        ("seed: 1\n---\nseed: 2", 2, "a second YAML document"),
        ("latency:\n\tmodel: constant\n\tms: 4", 2, "a tab"),
        ("workload:\n  requests: 1\n\tgap_ms: 4", 3, "a tab"),
        ("nodes: 4\ntitle: Week 6: elections", 2, "must be in quotes"),
        ("nodes: 4\ntitle: “Week 6: elections”", 2, "curly quotes"),
        ("nodes: 4\ntitle: !important run", 2, "YAML tag"),
        ("{ \"seed\": None }", 1, "must be in quotes"),
        ("{ \"until_ms\": 2s, \"seed\": 1 }", 1, "a plain number"),
        ("seed: 5,\nnodes: 4", 1, "without a comma"),
        ("script:\n– do: heal", 2, "a hyphen"),
        ("title: [draft] one", 1, "must be in quotes"),
        ("nodes:4", 1, "a space must follow"),
        ("seed:1\nnodes: 4", 1, "a space must follow"),
        ("nodes: 4\nseed 1\nclients: 2", 2, "a colon must follow"),
        ("script:\n- {do:heal}", 2, "a space must follow"),
        ("script:\n- {do:\u{a0}heal}", 2, "no-break space"),
        ("script:\n- do: crash\n   node: 1", 3, "indentation"),
        ("// Week 6\nnodes: 4", 1, "begins with #"),
        ("seed: 42 // mine", 1, "begins with #"),
        ("seed: 42\u{a0}# mine", 1, "no-break space"),
        (
            "```\nseed: 1\n```\nor\n```\nseed: 2\n```",
            5,
            "a second code block",
        ),
    ]);
}

#[test]
fn a_validation_error_names_its_line_and_what_would_be_right() {
    assert_rejected(&[
        ("protocol: hadoop\nworker: 6", 2, "mean \"cast.workers\"?"),
        ("protocol: hadoop\nstandby: 1", 2, "write \"cast.standbys\""),
        ("workers: 6", 1, "with the protocol \"hadoop\""),
        ("protocol: raft\nserver: 5", 2, "mean \"cast.servers\"?"),
        ("protocol: raft\nreplicas: 5", 2, "mean \"nodes\"?"),
        ("settings:\n  requests: 3", 2, "mean \"workload.requests\"?"),
        ("workload:\n  batch: 3", 2, "mean \"settings.batch\"?"),
        ("settings:\n  seed: 3", 2, "top level"),
        ("script:\n- do: heal\n  at: 5", 3, "mean \"at_ms\"?"),
        ("script:\n  do: heal", 1, "dash"),
        ("nodes: 4\nlatency: slow", 2, "\"constant\""),
        ("preset:\n  chapter: byzantine", 1, "title is missing"),
        ("nodse: 4", 1, "mean \"nodes\"?"),
        (
            "script:\n- do: heal\n- do: crash",
            3,
            "script[1].node: is missing",
        ),
        ("Look:\n\n```\nseed: 1\nnodes: 0\n```", 5, "nodes: must be"),
        ("{\"scenario\": {\n\"nodes\": 0}}", 2, "scenario.nodes: "),
        (
            "quorum: 2\nsettings:\n  quorum: 3",
            3,
            "differs from quorum",
        ),
        ("settings:\n  quorum: 9", 2, "settings.quorum: must be"),
    ]);
    let problem = recorded::scenario("seed: 1\nnodes: 0").unwrap_err();
    assert_eq!(problem.path, "nodes");
    assert!(problem.message.ends_with("(line 2 column 1)"), "{problem}");
}

#[test]
fn size_nesting_and_aliases_are_bounded() {
    let levels = (0..30).map(|n| format!("&a{} [*a{n}, *a{n}, *a{n}], ", n + 1));
    let bomb = format!("script: [&a0 x, {}]", levels.collect::<String>());
    let chain = (0..99).map(|n| format!("&a{} [*a{n}], ", n + 1));
    let chain = format!("script: [&a0 x, {}]", chain.collect::<String>());
    assert_rejected(&[
        (&bomb, 1, "expand to more than"),
        (&chain, 1, "nested more than 64"),
        ("script: &a [*a]", 1, "its own anchor"),
        (
            &format!("script:\n{}", "- ".repeat(50_000)),
            2,
            "nested more than 64",
        ),
        (
            &format!("script: {}", "[".repeat(50_000)),
            1,
            "nested more than 64",
        ),
        (&"[".repeat(50_000), 1, "nested more than 64"),
    ]);
    let long = source::scenario(&format!("seed: 1\n#{}", "x".repeat(1_000_000)));
    assert!(long.unwrap_err().to_string().contains("is longer than"));
}

#[test]
fn other_files_are_rejected() {
    for text in [
        "Dear all: see https://example.org.\nThanks",
        "# Notes\n\n```sh\nls\n```",
        "nodes,seed\n4,1\n7,2",
        "---\nservices:\n  web: {}\nvolumes: {}",
        r#"{ "name": "a package", "main": "index.js" }"#,
    ] {
        let error = source::scenario(text).unwrap_err().to_string();
        assert!(error.starts_with("it holds no scenario"), "{error}");
    }
}

#[test]
fn a_report_is_still_compared_with_its_replay() {
    let mut world = open(&strict(STRICT));
    while !world.run_until(world.scenario().until, 1 << 16) {}
    let text = format!("// Kept for marking\n{:#}", report::report(world.as_ref()));
    let imported = recorded::read(&text, &Scenario::default()).unwrap();
    assert_eq!(imported.scenario, strict(STRICT));
    let verdict = imported.verdict.unwrap();
    assert!(verdict.same, "{}", verdict.description);
}

/// Returns a document with its keys in capitals, and its booleans, times and amounts in quotes.
fn uppercased(value: &Value, key: &str) -> Value {
    let amount = key.ends_with("ms") || key.ends_with("mille");
    match value {
        Value::Object(fields) => {
            let field = |(key, value): (&String, _)| (key.to_uppercase(), uppercased(value, key));
            Value::Object(fields.iter().map(field).collect())
        }
        Value::Array(items) => items.iter().map(|item| uppercased(item, key)).collect(),
        Value::Bool(flag) => flag.to_string().into(),
        Value::Number(number) if amount && !number.is_f64() => number.to_string().into(),
        Value::String(name) if ["do", "behaviour", "kinds", "model"].contains(&key) => {
            name.to_uppercase().into()
        }
        other => other.clone(),
    }
}

#[test]
fn every_preset_is_read_as_json_as_yaml_and_in_capitals() {
    for preset in sample::presets() {
        let scenario = preset.scenario();
        let document = preset.scenario().to_value();
        assert_eq!(read(preset.document), scenario);
        assert_eq!(read(&format!("---\n{document:#}")), scenario);
        assert_eq!(read(&uppercased(&document, "").to_string()), scenario);
    }
}

#[test]
fn every_role_setting_and_workload_field_is_accepted_where_it_is_listed() {
    for spec in systems::known() {
        let usual = Scenario::of(spec);
        let with = |section: &str, key: &str, value: Value| {
            let document = json!({ "protocol": spec.name, section: { key: value } });
            assert_eq!(read(&document.to_string()), usual, "{document}");
        };
        for role in spec.roles {
            for key in [role.name, role.plural, role.noun(), role.nouns()] {
                with("cast", key, role.default_count.into());
            }
        }
        for (section, parameters) in [("settings", spec.parameters), ("workload", spec.workload)] {
            for parameter in parameters {
                let default = parameter.default(&defaults(parameters));
                let default = default.map_or(Value::Null, |value| write_value(&value));
                with(section, parameter.name, default);
            }
        }
    }
    let at_top = strict(r#"{ "quorum": 2 }"#);
    for document in [
        r#"{ "settings": { "quorum": 2 } }"#,
        r#"{ "quorum": null, "settings": { "quorum": 2 } }"#,
        r#"{ "quorum": 2, "settings": { "quorum": 2.0 }, "$schema": "a.json" }"#,
    ] {
        assert_eq!(strict(document), at_top);
    }
}

#[test]
fn a_text_seed_is_its_fnv_hash_in_files_and_links() {
    // Computed independently: 64-bit FNV-1a, modulo 2^53.
    for (text, seed) in [
        ("s100231", 1_396_447_026_071_677),
        (" Jörg ", 8_612_546_795_165_055),
        ("42", 42),
        ("0042", 42),
        ("1e3", 1000),
    ] {
        assert_eq!((seed_of_text(text), parse_seed(text)), (seed, Ok(seed)));
        assert_eq!(read(&format!("seed: {text}")).seed, seed);
        assert_eq!(strict(&json!({ "seed": text }).to_string()).seed, seed);
        assert_eq!(link::open(&format!("?seed={text}")).unwrap().0.seed, seed);
    }
    assert_eq!(parse_seed("2021-0042"), Ok(seed_of_text("2021-0042")));
    let long = "x".repeat(201);
    let huge = "9".repeat(30);
    for bad in ["-1", "1.5", "9007199254740992", "1e999", "", &long, &huge] {
        assert!(parse_seed(bad).is_err(), "{bad}");
        assert!(source::scenario(&format!("seed: {bad}")).is_err(), "{bad}");
        assert!(link::open(&format!("?seed={bad}")).is_err(), "{bad}");
    }
}

#[test]
fn a_json_string_may_hold_a_raw_line_break() {
    assert_eq!(read("{ \"description\": \"a\nb\" }").description(), "a\nb");
}
