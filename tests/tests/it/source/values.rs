//! Files and readable links take the same forms of each type of value.

use super::{assert_rejected, read, strict};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, write_value};
use quorumscope_export::{link, source, yaml};
use quorumscope_systems::{self as systems, FrontEndFields, presets};
use serde_json::{Value, json};

fn linked(query: &str) -> Scenario {
    let opened = link::open(&format!("?{query}"));
    opened.unwrap_or_else(|error| panic!("{query}: {error}")).0
}

/// Returns the ways to write some values of a parameter, each with the strict value.
fn forms(name: &str, takes: ParameterType) -> Vec<(String, Value)> {
    let forms = match takes {
        ParameterType::Span | ParameterType::Period => vec![
            ("250 ms", json!(250)),
            ("1.5s", json!(1500)),
            ("2 minutes", json!(120_000)),
            ("1 h", json!(3_600_000)),
            ("2_000", json!(2000)),
        ],
        ParameterType::Number { .. } if name.ends_with("per_mille") => {
            vec![("0.3", json!(300)), ("30%", json!(300)), ("1", json!(1))]
        }
        ParameterType::Number { .. } if name.ends_with("percent") => vec![("30%", json!(30))],
        ParameterType::Number { .. } | ParameterType::Votes => vec![("2.0", json!(2))],
        ParameterType::Numbers { .. } if name.ends_with("per_mille") => vec![
            ("[1, 0.5]", json!([1000, 500])),
            ("150%, 500", json!([1500, 500])),
        ],
        ParameterType::Flag => vec![("Yes", json!(true)), ("off", json!(false))],
        ParameterType::Nodes => vec![("0, 1", json!([0, 1])), ("[1]", json!([1]))],
        ParameterType::Choice(names) if takes != ParameterType::TEXT => {
            let shouted = |name: &&str| (name.to_uppercase().replace('-', " "), json!(name));
            return names.iter().map(shouted).collect();
        }
        _ => Vec::new(),
    };
    Vec::from_iter(forms.into_iter().map(|(text, value)| (text.into(), value)))
}

#[test]
fn every_parameter_takes_the_same_forms_in_a_file_and_in_a_link() {
    let mut accepted = 0;
    for spec in systems::ALL.iter().map(|system| system.spec) {
        for (section, parameters) in [("settings", spec.parameters), ("workload", spec.workload)] {
            for parameter in parameters {
                let system = spec.name;
                let name = parameter.name;
                for (text, value) in forms(name, parameter.value_type) {
                    let document = json!({ "protocol": system, section: { name: value } });
                    let expected = Scenario::from_value(&document).ok();
                    let file = format!("protocol: {system}\n{section}:\n  {name}: {text}");
                    assert_eq!(source::scenario(&file).ok(), expected, "{file}");
                    let query = format!("?protocol={system}&{name}={text}");
                    assert_eq!(
                        link::open(&query).ok().map(|opened| opened.0),
                        expected,
                        "{query}"
                    );
                    accepted += usize::from(expected.is_some());
                }
            }
        }
    }
    assert!(accepted > 500, "{accepted}");
}

#[test]
fn a_latency_is_a_time_or_a_range() {
    let constant = |ms: f64| json!({ "model": "constant", "ms": ms });
    let uniform = |min: u32, max: u32| json!({ "model": "uniform", "min_ms": min, "max_ms": max });
    for (text, model) in [
        ("10", constant(10.0)),
        ("0.5 ms", constant(0.5)),
        ("2 s", constant(2000.0)),
        ("20..70", uniform(20, 70)),
        ("20-70 ms", uniform(20, 70)),
        ("1 to 2 s", uniform(1000, 2000)),
        ("500 ms..2 s", uniform(500, 2000)),
    ] {
        let expected = strict(&json!({ "latency": model }).to_string());
        assert_eq!(read(&format!("latency: {text}")), expected, "{text}");
        assert_eq!(linked(&format!("latency={text}")), expected, "{text}");
    }
    assert_rejected(&[
        ("latency: 1,5", 1, "write 1.5"),
        ("seed: 1\nlatency: 9..3", 2, "at least min_ms"),
    ]);
}

#[test]
fn weights_may_be_shares_that_add_up() {
    let expected = r#"{ "protocol": "nakamoto", "nodes": 4, "until_ms": 86400000,
        "settings": { "power": [3, 3, 2, 2] } }"#;
    for power in ["0.3, 0.3, 0.2, 0.2", "30%, 30%, 20%, 0.2", "3,3,2,2"] {
        for list in [power.into(), format!("[{power}]")] {
            let file = format!("protocol: bitcoin\nuntil_ms: 24 h\nsettings:\n  power: {list}");
            assert_eq!(read(&file), strict(expected), "{file}");
            let query = format!("protocol=bitcoin&until=24h&power={list}");
            assert_eq!(linked(&query), strict(expected), "{query}");
        }
    }
    assert_rejected(&[
        (
            "protocol: nakamoto\nsettings: {power: [30%, 30%]}",
            2,
            "add up to 60%",
        ),
        (
            "protocol: nakamoto\nsettings: {power: 0.3}",
            2,
            "add up to 30%",
        ),
        (
            "protocol: nakamoto\nsettings: {power: [50%, 1]}",
            2,
            "add up to 150%",
        ),
    ]);
}

#[test]
fn a_list_for_each_node_gives_the_number_of_nodes() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        for name in [Meaning::Weights, Meaning::Quorums]
            .into_iter()
            .flat_map(|meaning| registry::system(spec.name).names_meaning(meaning))
        {
            assert!(
                registry::system(spec.name)
                    .per_node_settings()
                    .any(|setting| setting.0 == name),
                "{name}"
            );
        }
        for (name, least) in registry::system(spec.name).per_node_settings() {
            assert!(least == 2 || least == usize::from(Scenario::of(spec).servers()) + 1);
            let list = if registry::system(spec.name).means(name, Meaning::Quorums) {
                ["0,1,2,3,4,5,6"; 7].join("|")
            } else if name == "votes" {
                ["-1"; 7].join(",")
            } else {
                "1,2,3,4,5,6,7".into()
            };
            let file = format!("protocol: {}\nsettings:\n  {name}: {list}", spec.name);
            let query = format!("protocol={}&{name}={list}", spec.name);
            assert_eq!(read(&file).servers(), 7, "{file}");
            assert_eq!(linked(&query), read(&file), "{query}");
            assert!(
                source::scenario(&format!("{file}\nnodes: 6")).is_err(),
                "{file}"
            );
            assert!(link::open(&format!("?{query}&n=6")).is_err(), "{query}");
        }
    }
}

#[test]
fn a_list_is_counted_first_and_only_if_it_must_be_complete() {
    // The count comes first: three bits are too few for the default nodes.
    assert_eq!(linked("protocol=chord&bits=3&ids=0,1,3").servers(), 3);
    assert_eq!(linked("protocol=raft&terms=1,1,1").servers(), 5);
}

#[test]
fn every_algorithm_has_a_name_as_a_protocol() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let aliases = registry::system(spec.name).aliases();
        for (names, setting) in aliases {
            let expected = linked(&format!("protocol={}&{setting}", spec.name));
            if let Some((key, value)) = setting.split_once('=') {
                let written = write_value(&expected.settings.0[&key]).to_string();
                assert_eq!(written.trim_matches('"'), value);
            }
            for name in names.split(' ') {
                let spoken = name.to_uppercase().replace('-', " ");
                assert_eq!(linked(&format!("protocol={name}")), expected, "{name}");
                assert_eq!(read(&format!("protocol: {spoken}")), expected, "{name}");
            }
        }
        let choices = spec
            .parameters
            .iter()
            .filter(|parameter| matches!(parameter.name, "algorithm" | "mode"));
        for parameter in choices {
            for choice in spec.names(parameter.value_type) {
                let setting = format!("{}={choice}", parameter.name);
                let is_named = aliases.iter().any(|alias| alias.1 == setting);
                assert!(is_named || matches!(choice, "none" | "naive"), "{setting}");
            }
        }
    }
}

#[test]
fn a_misspelt_algorithm_gets_a_suggestion() {
    assert_rejected(&[
        ("protocol: buly", 1, "did you mean \"bully\"?"),
        ("protocol: lamport", 1, "lamport-mutex"),
    ]);
    let problem = link::open("?protocol=bitcion").unwrap_err();
    assert!(problem.message.contains("\"bitcoin\""), "{problem}");
}

#[test]
fn a_number_that_is_another_nodes_identifier_gets_a_warning_or_a_suggestion() {
    let per_node = systems::ALL.iter().map(|system| system.spec);
    for spec in
        per_node.filter(|spec| registry::system(spec.name).means("ids", Meaning::Identifiers))
    {
        let file = |node: &str| {
            let ids = "settings: { ids: [1, 2, 3, 4, 5, 6, 7] }";
            format!(
                "protocol: {}\n{ids}\nscript:\n- {{ do: crash, node: {node} }}",
                spec.name
            )
        };
        assert_eq!(read(&file("4")), read(&file("N5")));
        let warnings = source::warnings(&file("4"));
        let [warning] = &warnings[..] else {
            panic!("{warnings:?}");
        };
        let words = "selects \"N5\": write \"N4\"";
        assert!(warning.to_string().contains(words), "{warning}");
        assert_eq!(warning.position.map(|at| at.line), Some(4));
        for plain in ["N4", "0"] {
            assert_eq!(source::warnings(&file(plain)), []);
        }
        assert_rejected(&[(&file("7"), 4, "did you mean \"N7\"?")]);
    }
}

#[test]
fn given_names_and_link_parameters_get_the_warning_too() {
    let named = "protocol: logical\nnames: [P1, P2]\nscript: [{do: partition, groups: [[0], [1]]}]";
    assert_eq!(source::warnings(named).len(), 1);
    let query = "protocol=chord&ids=1,2,3,4&outside=3";
    let warnings = link::warnings(&format!("?{query}"), linked(query).spec).concat();
    assert!(warnings.contains("write \"N3\""), "{warnings}");
}

#[test]
fn what_quorumscope_writes_gets_no_warning() {
    for preset in presets::known() {
        let scenario = preset.scenario();
        for text in [yaml::write(&scenario), scenario.to_value().to_string()] {
            assert_eq!(source::warnings(&text), [], "{text}");
        }
    }
}
