//! Every system's texts use standard terms, and none that are specific to another system.

use quorumscope_course::glossary::terms;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{self as systems, System};
use quorumscope_tests::expected::expected;

/// Returns all user-facing texts of a system, normalised to lower-case words between spaces.
fn texts(system: &System) -> Vec<String> {
    let spec = system.spec;
    let usual = Scenario::of(spec);
    let mut all: Vec<String> = Vec::new();
    let mut add = |texts: &[&str]| all.extend(texts.iter().map(|text| plain(text)));
    add(&[
        spec.title,
        spec.description,
        spec.question,
        spec.why_no_false_messages,
    ]);
    for role in spec.roles {
        add(&[role.title, role.noun(), role.nouns()]);
    }
    for kind in spec.kinds {
        add(&[kind.title, kind.one, kind.description, kind.narration]);
    }
    for parameter in spec.parameters.iter().chain(spec.workload) {
        add(&[
            parameter.title,
            parameter.description,
            parameter.voids_guarantees,
        ]);
    }
    for property in spec.properties {
        add(&[&spec.property_title(property.name), property.description]);
    }
    for rule in registry::system(spec.name).removable() {
        add(&[rule.term, rule.title, rule.rule, rule.hint]);
    }
    for behaviour in spec.behaviours {
        add(&[behaviour.title, behaviour.description]);
    }
    for preset in system.presets {
        add(&[preset.title, preset.story, preset.watch]);
    }
    system
        .vocabulary
        .reasons
        .iter()
        .for_each(|reason| add(&[&(reason.explanation)(&usual)]));
    system
        .metrics
        .iter()
        .for_each(|metric| add(&[metric.title, metric.description]));
    spec.rules.iter().for_each(|rule| add(&[rule.description]));
    all
}

fn plain(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    format!(" {} ", words.join(" ").to_lowercase())
}

/// Returns the texts of a system that contain one of `words`.
fn uses(system: &System, words: &[String]) -> Vec<String> {
    let words = Vec::from_iter(words.iter().map(|word| plain(word)));
    let has = |text: &String| words.iter().any(|word| text.contains(word));
    texts(system).into_iter().filter(has).collect()
}

#[test]
fn no_system_paraphrases_a_standard_term() {
    let paraphrases = [
        "door", "doors", "beat", "seal", "seals", "sealed", "patience", "stand in",
    ];
    for system in systems::ALL {
        let found = uses(system, &paraphrases.map(String::from));
        assert_eq!(found, [""; 0], "{}", system.spec.name);
    }
}

#[test]
fn no_system_uses_the_terms_that_another_reserves() {
    let reserved = |system: &System| expected(system.spec.name).reserved_terms;
    let all = Vec::from_iter(systems::ALL.iter().flat_map(reserved));
    assert!(!all.is_empty());
    for system in systems::ALL {
        let own = reserved(system);
        let name = system.spec.name;
        assert_eq!(uses(system, &own).is_empty(), own.is_empty(), "{name}");
        let foreign = Vec::from_iter(all.iter().filter(|term| !own.contains(term)).cloned());
        assert_eq!(uses(system, &foreign), [""; 0], "{name}");
    }
}

#[test]
fn every_preset_names_a_term_of_the_glossary() {
    let names: Vec<String> = terms()
        .filter(|term| !["node", "client", "server", "replica"].contains(&term.id))
        .flat_map(|term| term.names().map(|name| plain(name).trim_end().to_owned()))
        .collect();
    let presets = systems::ALL.iter().flat_map(|system| system.presets);
    let unnamed = presets.filter(|preset| {
        let text = plain(&format!("{} {}", preset.title, preset.story));
        !names.iter().any(|name| text.contains(name))
    });
    let unnamed: Vec<String> = unnamed
        .map(|one| format!("{}: {}", one.name, one.title))
        .collect();
    assert!(unnamed.is_empty(), "{unnamed:#?}");
}

#[test]
fn no_two_properties_or_values_of_a_system_share_a_display_name() {
    let distinct = |mut labels: Vec<String>| {
        labels.sort();
        assert!(labels.windows(2).all(|two| two[0] != two[1]), "{labels:?}");
    };
    for spec in systems::ALL.iter().map(|system| system.spec) {
        distinct(
            spec.properties
                .iter()
                .map(|one| spec.property_title(one.name))
                .collect(),
        );
        distinct(spec.roles.iter().map(Role::prefix).collect());
        for parameter in spec.parameters {
            if let ParameterType::Choice(values) = parameter.value_type {
                distinct(
                    values
                        .iter()
                        .map(|value| spec.choice_label(parameter.name, value))
                        .collect(),
                );
            }
        }
    }
}

#[test]
fn display_names_leave_identifiers_alone() {
    let scenario =
        Scenario::parse(r#"{ "protocol": "hadoop", "cast": { "workers": 3 } }"#).unwrap();
    let membership = &scenario.membership;
    let master = quorumscope_engine::model::protocol::NodeId(0);
    assert_eq!(
        [membership.name(master), membership.short(master)],
        ["NameNode 0", "NN0"]
    );
    assert_eq!(membership.role(master).name, "master");
    assert_eq!(scenario.spec.property_title("one-master"), "No split brain");
    // The same identifier in another system keeps its own name.
    let [clocks, raft] = ["clocks", "raft"].map(|name| systems::find(name).unwrap().roles[0]);
    assert_eq!([clocks.name, raft.name], ["server"; 2]);
    assert_eq!([clocks.noun(), raft.noun()], ["time server", "server"]);
}

/// The page has only the names of the loaded systems, so no role may get its name from another.
#[test]
fn a_role_with_a_display_name_belongs_to_one_system() {
    let roles = Vec::from_iter(systems::ALL.iter().flat_map(|system| system.spec.roles));
    for role in &roles {
        let is_renamed = (role.noun(), role.nouns()) != (role.name, role.plural)
            || role.prefix() != String::from(role.letter);
        let is_same = |other: &&&Role| (other.name, other.title) == (role.name, role.title);
        let count = roles.iter().filter(is_same).count();
        assert!(!is_renamed || count == 1, "{}", role.title);
    }
}
