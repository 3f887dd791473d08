//! Tests that titles, descriptions, notes and node names are kept and shown, and never change a
//! run.

mod exports;
mod sentences;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_tests::sample;
use quorumscope_tests::{read, systems};
use serde_json::{Value, json};

/// Texts that mean something in a markup language, a template or a spreadsheet.
const AWKWARD: [&str; 9] = [
    "<script>",
    "=1+1",
    r"\input{x}",
    "100% %%{init}%%",
    "{who} [{x}]",
    "\"a\", 'b' & c;#",
    "Ωμέγα 服务器",
    "wrap: $$x$$",
    "WWWWWWWWWWWWWWWWWWWWWWWW",
];

/// Returns the scenario with `AWKWARD` texts as its title, description, notes and node names.
fn annotated(scenario: &Scenario) -> Scenario {
    let mut document = scenario.to_value();
    let count = AWKWARD.len().min(scenario.total_nodes().into());
    document["names"] = json!(AWKWARD[..count]);
    document["title"] = AWKWARD[..5].join(" ").into();
    document["description"] = AWKWARD.join("\r\n").into();
    document["notes"] = json!([
        { "at_ms": 30.5, "text": AWKWARD.join("\n"), "pause": true },
        { "text": "The first note" },
    ]);
    read(&document)
}

/// Runs a scenario until an instant, or for some thousand steps if that is shorter.
fn beginning(scenario: &Scenario, until: Time) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(until, 3_000);
    world
}

#[test]
fn annotations_round_trip_and_change_no_trace() {
    let _ = systems();
    for preset in sample::presets() {
        let plain = preset.scenario();
        let name = preset.name;
        let scenario = annotated(&plain);
        let notes = scenario.notes();
        let times = Vec::from_iter(notes.iter().map(|note| (note.at, note.pause)));
        assert_eq!(times, [(Time::ZERO, false), (Time(30_500), true)]);
        assert_eq!(notes[1].text, AWKWARD.join("\n"));
        assert_eq!(scenario.membership.name(NodeId(0)), AWKWARD[0]);
        assert_eq!(read(&scenario.to_value()), scenario, "{name}");
        let link = link::fragment(&scenario, &LinkExtras::default()).unwrap();
        assert_eq!(link::open(&link).unwrap().0, scenario, "{name}");
        assert_ne!(scenario, plain);
        assert_eq!(scenario.unannotated(), plain.unannotated(), "{name}");
        let hash = |scenario| beginning(scenario, Time::NEVER).trace_hash();
        assert_eq!(hash(&scenario), hash(&plain), "{name}");
    }
}

#[test]
fn each_field_has_a_limit_and_errors_name_the_field() {
    let text = |length| "é".repeat(length);
    let notes = |count| Value::from(vec![json!({ "text": "a" }); count]);
    let largest = json!({ "title": text(120), "description": text(2000), "names": [text(24)],
        "notes": vec![json!({ "text": text(500) }); 100] });
    let largest = read(&largest);
    let link = link::fragment(&largest, &LinkExtras::default()).unwrap();
    assert_eq!(link::open(&link).unwrap().0, largest);
    for (document, path) in [
        (json!({ "title": text(121) }), "title"),
        (json!({ "title": "a\u{1b}[0m" }), "title"),
        (json!({ "description": text(2001) }), "description"),
        (json!({ "notes": notes(101) }), "notes"),
        (json!({ "notes": [{ "text": text(501) }] }), "notes[0].text"),
        (json!({ "notes": [{ "at_ms": 5 }] }), "notes[0].text"),
        (
            json!({ "notes": [{ "at_ms": -1, "text": "a" }] }),
            "notes[0].at_ms",
        ),
        (json!({ "names": [text(25)] }), "names[0]"),
        (json!({ "names": ["a", "A"] }), "names[1]"),
        (json!({ "names": ["a\nb"] }), "names[0]"),
        (json!({ "names": ["3"] }), "names[0]"),
        (json!({ "names": { "5": "a" } }), "names.5"),
        (json!({ "names": ["a", "b", "c", "d", "e", "f"] }), "names"),
    ] {
        let problem = Scenario::from_value(&document).unwrap_err();
        assert_eq!(problem.path, path, "{problem}");
    }
}

#[test]
fn a_scenario_owns_its_commentary() {
    let document = r#"{ "title": "Größe", "description": "🦀", "notes": [
        { "at_ms": 2, "text": "two", "pause": true }, { "at_ms": 1, "text": "一" }] }"#;
    let scenario = Scenario::parse(document).unwrap();
    let plain = scenario.unannotated();
    assert!(!scenario.commentary.is_empty() && plain.commentary.is_empty());
    assert_eq!([scenario.title(), scenario.description()], ["Größe", "🦀"]);
    assert!(
        scenario
            .notes()
            .iter()
            .map(|note| &note.text)
            .eq(["一", "two"])
    );
    assert!(scenario.note_times().eq([Time(1000), Time(2000)]));
}

#[test]
fn request_names_replace_numbers_and_change_no_run() {
    use quorumscope_engine::analysis::operations::Operations;
    use quorumscope_engine::model::protocol::{NodeId, Op};
    use quorumscope_export::{source, yaml};
    let mut accepted = 0;
    for spec in quorumscope_systems::known() {
        let parse =
            |names| Scenario::from_value(&json!({ "protocol": spec.name, "request_names": names }));
        let Ok(named) = parse(json!(["pay A", "no"])) else {
            assert!(!spec.numbers_requests, "{}", spec.name);
            continue;
        };
        accepted += 1;
        let names = Operations::new(&named, None);
        let client = NodeId(named.servers());
        let name = |number| names.compact(&Op::plain(client, number, false).to_string());
        assert_eq!([name(1), name(2), name(3)], ["pay A", "no", "m3"]);
        assert_eq!(source::scenario(&yaml::write(&named)).unwrap(), named);
        assert_eq!(named.membership.with(0, 7).request_names().count(), 2);
        assert_eq!(named.unannotated(), parse(json!([])).unwrap());
        for wrong in [
            json!(["a", "a"]),
            json!(["m2"]),
            json!([""]),
            json!(["a\nb"]),
            json!(["x".repeat(13)]),
        ] {
            assert!(parse(wrong.clone()).is_err(), "{wrong}");
        }
    }
    assert_eq!(accepted, 3);
}
