//! A top-level field means the same in a link, a file, the schema, a sweep, a cause and a goal.

use quorumscope::reference::schema;
use quorumscope_course::lesson::Lesson;
use quorumscope_course::library;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::top_level::{self, FieldType, Purpose};
use quorumscope_explain::outcome::{Cause, without};
use quorumscope_exploration::sweep::Sweep;
use quorumscope_export::{link, source, yaml};
use quorumscope_systems::{self as systems, attack, presets};
use serde_json::json;

/// Returns a value in YAML that is not the field's default, or `None` for a field that has no such
/// value in pBFT.
fn sample(name: &str) -> Option<&'static str> {
    Some(match name {
        "version" | "$schema" | "code" => return None,
        "protocol" => "raft",
        "title" | "description" => "Text",
        "nodes" | "seed" | "latency" | "processing_ms" | "bandwidth_mbit" => "7",
        "clients" | "quorum" => "2",
        "cast" => "{ replicas: 7 }",
        "names" | "request_names" => "[Ann]",
        "fifo" => "true",
        "workload" => "{ requests: 2 }",
        "settings" => "{ batch: 2 }",
        "until_ms" => "90000",
        "script" => "[{ do: crash, node: 1 }]",
        "notes" => "[{ text: Look }]",
        _ => panic!("{name} needs a sample"),
    })
}

fn file(text: &str) -> Scenario {
    source::scenario(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn as_file(query: &str) -> String {
    query.replace('=', ": ").replace('&', "\n")
}

/// Returns the scenario of a query, which a file with the same words must give too.
fn linked(query: &str) -> Scenario {
    let (scenario, _) =
        link::open(&format!("?{query}")).unwrap_or_else(|problem| panic!("{query}: {problem}"));
    assert_eq!(scenario, file(&as_file(query)), "{query}");
    scenario
}

fn allows(name: &str, given: &Scenario, attempt: &Scenario) -> bool {
    let text =
        format!("# T\n## S\n```run\nseed: 1\n```\n```task\ngoal: holds\nallow: [{name}]\n```");
    let lesson = Lesson::parse(&text).expect("a valid lesson");
    lesson.steps[0]
        .goal()
        .is_some_and(|goal| goal.objection(given, attempt).is_none())
}

fn swept(base: &Scenario, field: &str, value: &str) -> Scenario {
    let sweep = Sweep::new(
        base,
        &json!({ "vary": [{ "field": field, "values": value }] }),
    );
    sweep
        .and_then(|sweep| sweep.cell(0))
        .expect("a valid sweep")
}

#[test]
fn every_field_passes_through_every_entry() {
    let base = Scenario::default();
    let schema = schema::scenario_schema(&[systems::first()]);
    for field in top_level::ALL {
        let name = field.name;
        assert!(
            schema["properties"][name]["description"].is_string(),
            "{name}"
        );
        let Some(value) = sample(name) else { continue };
        let changed = file(&format!("{name}: {value}"));
        assert_ne!(changed, base, "{name}");
        assert_eq!(file(&yaml::write(&changed)), changed);
        assert_eq!(
            changed.unannotated() == base,
            field.purpose == Purpose::Annotation
        );
        for word in field.words.iter().chain(field.aliases) {
            assert_eq!(linked(&format!("{word}={value}")), changed);
            if field.purpose == Purpose::SetUp {
                assert_eq!(swept(&base, word, value), changed, "{word}");
                assert!(
                    allows(word, &base, &changed) && !allows("nothing", &base, &changed),
                    "{word}"
                );
                let cause = [Cause::Setting(name.into())];
                assert_eq!(without(&changed, &cause).as_ref(), Some(&base), "{word}");
                let words = link::differences(&base, &changed);
                assert_eq!(words, [(field.words[0].into(), value.into())]);
                assert_eq!(link::read_over(&base, &words).0, changed);
                let back = link::read_over(&changed, &link::differences(&changed, &base)).0;
                assert!(back == base || field.value_in(&base).is_null(), "{word}");
            }
        }
    }
}

#[test]
fn n_is_the_size_of_the_main_role() {
    for spec in systems::known() {
        let base = Scenario::of(spec);
        let role = spec.main_role();
        let n = base.membership.count(role) + 1;
        if n > spec.roles[role].bounds.1 {
            let refusal = link::open(&format!("?protocol={}&n={n}", spec.name)).unwrap_err();
            assert_eq!(refusal.path, "n");
            continue;
        }
        let changed = linked(&format!("protocol={}&n={n}", spec.name));
        assert!(
            changed
                .membership
                .has_sizes_of(&base.membership.with(role, n))
        );
        assert_eq!(swept(&base, "n", &n.to_string()), changed);
        assert!(allows("n", &base, &changed), "{}", spec.name);
        assert_eq!(
            link::differences(&base, &changed),
            [("n".into(), n.to_string())]
        );
    }
}

#[test]
fn links_and_files_resize_a_preset_alike() {
    for preset in presets::known() {
        for n in [3, 8] {
            let query = format!("preset={}&n={n}", preset.name);
            let read = link::open(&format!("?{query}")).ok().map(|opened| opened.0);
            assert_eq!(read, source::scenario(&as_file(&query)).ok(), "{query}");
            assert!(
                read.is_none_or(
                    |scenario| scenario.membership.count(scenario.spec.main_role()) == n
                )
            );
        }
    }
    let base = file("protocol: raft\nn: 3\ntimeouts_ms: [200, 300, 400]");
    // A list that is still valid stays.
    for (n, list) in [("2", &[200, 300][..]), ("4", &[200, 300, 400])] {
        let (resized, _) = link::read_over(&base, &[("n".into(), n.into())]);
        assert_eq!(resized.settings.numbers("timeouts_ms"), list);
    }
}

#[test]
fn an_attack_is_that_of_the_sliders() {
    for spec in systems::known() {
        for name in attack::leading(spec) {
            for (word, f) in [("&f=0", 0), ("", 1), ("&f=2", 2)] {
                let read = linked(&format!("protocol={}&attack={name}{word}", spec.name));
                assert_eq!(read, attack::with_traitors(&Scenario::of(spec), f, name));
            }
        }
    }
    for query in [
        "attack=silnt",
        "attack=silent&behaviour=silent",
        "attack=silent&f=5",
    ] {
        assert!(link::open(&format!("?{query}")).is_err(), "{query}");
        assert!(source::scenario(&as_file(query)).is_err(), "{query}");
    }
    for query in ["attack=two-faced&clients=1", "f=0&behaviour=silnt"] {
        assert_eq!(
            link::warnings(&format!("?{query}"), systems::first()).len(),
            1
        );
        assert_eq!(source::warnings(&as_file(query)).len(), 1);
    }
}

#[test]
fn first_attempts_are_read_or_corrected() {
    for text in ["latency_ms: 80", "network:\n  latency: 80"] {
        assert_eq!(file(text), linked("latency=80"));
    }
    assert!(link::warnings("?n=4&crash=0", systems::first())[0].contains("do: crash"));
    let slow = source::scenario("script: [{ do: slow, node: 1, latency_ms: 900 }]");
    assert!(slow.unwrap_err().to_string().contains("latency_ms"));
}

#[test]
fn published_round_trip_tables_need_no_retyping() {
    let regions = |rest: &str| format!("latency: {{ model: regions, places: {rest} }}");
    let table = |rows: &str| regions(&format!("[a, b, c], round_trip_ms: [{rows}]"));
    for rows in [
        "[0, 7, 8], [0, 9], [0]",
        "[7, 8], [9], []",
        "[0], [7, 0], [8, 9, 0]",
        "[], [7], [8, 9]",
        "['-', 7, 8], [null, '', 9], [~, ~, ~]",
    ] {
        assert_eq!(
            file(&table(rows)),
            file(&table("[0, 7, 8], [7, 0, 9], [8, 9, 0]"))
        );
    }
    assert!(source::scenario(&table("[~, 8], [9], []")).is_err());
    assert_eq!(
        source::warnings(&table("[0, 7, 8], [0, 0, 9], [0, 0, 0]")).len(),
        1
    );
    assert_eq!(
        file(&regions("[us-east-1, São Paulo]")),
        file(&regions("[virginia, sao-paulo]"))
    );
}

/// Returns the scenario with one change of each field that it accepts.
fn with_each_field(given: &Scenario) -> Vec<Scenario> {
    let mut all = vec![given.clone()];
    for field in top_level::ALL {
        if let Some(role) = field.role(given.spec) {
            all.push(attack::with_count(
                given,
                role,
                given.membership.count(role) + 1,
            ));
        } else if let Some(value) = sample(field.name)
            .filter(|_| field.name != "script" && field.value_type != FieldType::System)
        {
            let mut document = given.canonical();
            document[field.name] = field.value_in(&file(&format!("{}: {value}", field.name)));
            all.extend(Scenario::from_value(&document));
        }
    }
    all
}

/// Returns copies of the scenario, each with one change to an action's time or to one of its
/// arguments.
fn with_each_forgery(honest: &Scenario) -> Vec<Scenario> {
    let mut all = Vec::new();
    for (index, action) in honest.script.iter().enumerate() {
        for name in action.args.0.keys().copied().chain(["at_ms"]) {
            let mut forged = honest.clone();
            let changed = &mut forged.script[index];
            match changed.args.0.get_mut(name) {
                Some(parameter::Value::Node(node)) => node.0 ^= 2,
                Some(_) => drop(changed.args.0.remove(name)),
                None => changed.at = action.at + Span(1),
            }
            all.push(forged);
        }
    }
    all
}

#[test]
fn no_field_lets_a_student_change_a_given_fault() {
    let mut refused = 0;
    for step in library::lessons().flat_map(|lesson| lesson.steps.clone()) {
        let Some(goal) = step.goal() else { continue };
        let given = &step.scenarios().unwrap()[0];
        if let Some(solution) = step.solution().unwrap() {
            assert_eq!(goal.objection(given, &solution), None, "{}", step.name);
        }
        let mut bare = given.clone();
        bare.script.clear();
        if goal.objection(given, &bare).is_none() {
            continue;
        }
        for forged in with_each_field(given).iter().flat_map(with_each_forgery) {
            assert!(
                goal.objection(given, &forged).is_some(),
                "{}: {}",
                step.name,
                forged.canonical()
            );
            refused += 1;
        }
    }
    assert!(refused > 100, "{refused}");
}

#[test]
fn a_resize_renumbers_given_faults_and_does_nothing_else_to_them() {
    for text in [
        "script: [{ do: cut, from: 4, to: 3 }]",
        "f: 2\nattack: two-faced",
    ] {
        let given = file(text);
        for honest in with_each_field(&given) {
            assert!(
                allows("settings", &given, &honest),
                "{}",
                honest.canonical()
            );
            assert!(
                !with_each_forgery(&honest)
                    .iter()
                    .any(|forgery| allows("settings", &given, forgery))
            );
        }
    }
    let given = file("script: [{ do: crash, node: 3 }]");
    assert!(!allows("n", &given, &attack::with_servers(&given, 3)));
}
