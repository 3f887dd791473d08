//! The catalogue of removable rules is complete, and the setting `broken` takes its names and terms.
//!
//! Each system's `flaws.rs` violates each rule's property, through `assert_flaw_detected`.

use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_systems::{self as systems, raft};
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn specs() -> impl Iterator<Item = &'static Spec> {
    systems::ALL
        .iter()
        .map(|system| system.spec)
        .filter(|spec| !spec.is_programmable())
}

fn rules() -> impl Iterator<Item = (&'static Spec, &'static RemovableRule)> {
    specs().flat_map(|spec| {
        registry::system(spec.name)
            .removable()
            .iter()
            .map(move |rule| (spec, rule))
    })
}

#[test]
fn every_system_offers_exactly_its_rules() {
    for spec in specs() {
        let rules = registry::system(spec.name).removable();
        assert!(!rules.is_empty(), "{}", spec.name);
        let mut parameters = spec.parameters.iter();
        let parameter = parameters
            .find(|parameter| parameter.name == removable::SETTING)
            .unwrap();
        let mut names = vec![removable::NONE];
        names.extend(rules.iter().map(|rule| rule.name));
        assert_eq!(spec.names(parameter.value_type), names);
        let distinct = |text: fn(&RemovableRule) -> &'static str| {
            rules.iter().map(text).collect::<BTreeSet<_>>().len() == rules.len()
        };
        assert!(distinct(|rule| rule.name) && distinct(|rule| rule.title));
    }
}

#[test]
fn every_rule_has_its_texts_and_a_property_of_its_system() {
    for (spec, rule) in rules() {
        let is_sentence = |text: &str| text.starts_with(char::is_uppercase) && text.ends_with('.');
        assert!(is_sentence(rule.rule) && is_sentence(rule.hint), "{rule:?}");
        assert!(rule.title.starts_with(char::is_uppercase), "{rule:?}");
        assert!(!rule.source.is_empty(), "{rule:?}");
        let is_url = rule.bug.starts_with("https://") && !rule.bug.contains(' ');
        assert!(rule.bug.is_empty() || is_url, "{rule:?}");
        let mut properties = spec.properties.iter();
        assert!(
            properties.any(|property| property.name == rule.property),
            "{rule:?}"
        );
    }
}

#[test]
fn a_setup_is_a_scenario_in_which_the_correct_protocol_violates_nothing() {
    for (spec, rule) in rules().filter(|(_, rule)| !rule.setup.is_empty()) {
        let mut document: Value = serde_json::from_str(rule.setup).unwrap();
        document["protocol"] = spec.name.into();
        let scenario = read(&document);
        assert_ne!(scenario, Scenario::of(spec), "{rule:?}");
        assert_eq!(broken(&*run(&scenario)), [""; 0], "{rule:?}");
        document["settings"][removable::SETTING] = rule.name.into();
        assert_eq!(Scenario::from_value(&document).err(), None);
    }
}

#[test]
fn a_removed_rule_survives_documents_and_links_and_voids_every_guarantee() {
    for (spec, rule) in rules() {
        let query = format!("?protocol={}&broken={}", spec.name, rule.name);
        let (scenario, _) = link::open(&query).unwrap();
        assert_eq!(removable::removed(&scenario.settings), Some(rule.name));
        assert_eq!(read(&scenario.to_value()), scenario);
        assert_eq!(read(&scenario.canonical()), scenario);
        let code = link::encode(&scenario, &LinkExtras::default());
        assert_eq!(link::decode(&code).unwrap().0, scenario);
        let verdicts = verdicts(&*run(&scenario));
        assert!(
            verdicts
                .iter()
                .all(|verdict| !verdict.given.is_guaranteed()),
            "{query}"
        );
    }
}

#[test]
fn a_correct_scenario_does_not_mention_the_setting() {
    for spec in specs() {
        let scenario = read(&json!({ "protocol": spec.name, "settings": { "broken": "none" } }));
        assert_eq!(scenario, Scenario::of(spec));
        assert_eq!(scenario.to_value()["settings"].get("broken"), None);
    }
}

#[test]
fn a_bug_outside_the_catalogue_is_refused_with_the_choices() {
    for name in [raft::flaw::CHANGES_EARLY, "believes-one"] {
        let document = json!({ "protocol": "raft", "settings": { "broken": name } });
        let problem = Scenario::from_value(&document).unwrap_err().to_string();
        assert!(problem.contains("settings.broken"), "{problem}");
        assert!(problem.contains("election-restriction"), "{problem}");
    }
}

#[test]
fn a_stored_counterexample_violates_its_property_only_without_the_rule() {
    for (spec, rule) in rules() {
        let name = format!("{} of {}", rule.name, spec.name);
        let mut scenario = Scenario::parse(rule.counterexample).expect(&name);
        assert_eq!(scenario.spec.name, spec.name, "{name}");
        assert_eq!(removable::removed(&scenario.settings), Some(rule.name));
        assert!(broken(&*run(&scenario)).contains(&rule.property), "{name}");
        scenario.settings = spec.with(&scenario.settings, removable::SETTING, None);
        assert_eq!(broken(&*run(&scenario)), [""; 0], "{name}");
    }
}

#[test]
fn a_term_selects_its_rule_in_a_link_and_in_a_document() {
    for (spec, rule) in rules() {
        let query = format!("?protocol={}&broken={}", spec.name, rule.alias());
        let (scenario, _) = link::open(&query).unwrap();
        assert_eq!(scenario.canonical()["settings"]["broken"], rule.name);
        let document = json!({ "protocol": spec.name, "settings": { "broken": rule.term } });
        assert_eq!(read(&document), scenario);
    }
    for meant in ["election-restriction", "longer-wins"] {
        let problem = link::open(&format!("?protocol=raft&broken={meant}s")).unwrap_err();
        let suggestion = format!("did you mean \"{meant}\"");
        assert!(problem.to_string().contains(&suggestion), "{problem}");
    }
}

#[test]
fn every_rule_has_a_term() {
    for spec in specs() {
        let recorded = spec.rules.iter().map(|rule| spec.rule_term(rule.name));
        for term in recorded.chain(
            registry::system(spec.name)
                .removable()
                .iter()
                .map(|rule| rule.term),
        ) {
            assert!(term.starts_with(char::is_uppercase), "{term}");
        }
    }
}
