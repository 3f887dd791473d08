//! Sentences, cards and charts call a named node by its name, exactly as it was given.

use super::beginning;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{ChartSource, Pick};
use quorumscope_engine::fault::sentence;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::{catalogue, load_catalogue};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_tests::sample;
use quorumscope_tests::{read, systems};
use serde_json::json;
use std::collections::BTreeSet;

fn narrate(names: &[&str], nodes: impl IntoIterator<Item = u16>) -> String {
    let membership = Scenario::default().membership.with(0, 10).named(names);
    let nodes = Vec::from_iter(nodes.into_iter().map(NodeId));
    let fields = Fields::new(&membership).nodes("who", &nodes);
    say("{Who} {who:agrees|agree}[ with {peer}].", &fields).text
}

#[test]
fn a_name_is_neither_capitalized_nor_read_as_a_template() {
    assert_eq!(narrate(&["p1"], [0]), "p1 agrees.");
    assert_eq!(narrate(&["r"], [1]), "Replica 1 agrees.");
    assert_eq!(narrate(&["{who} [#]"], [0]), "{who} [#] agrees.");
    let world = beginning(&read(&json!({ "names": ["p1"] })), Time::ZERO);
    assert_eq!(world.visuals().card(NodeId(0)).title.full, "p1");
}

#[test]
fn lists_have_the_names_and_stay_short() {
    let names = ["a", "b", "c", "d", "e", "f", "g"];
    assert_eq!(narrate(&names, 0..2), "a and b agree.");
    assert_eq!(narrate(&names, 6..9), "g and replicas 7 and 8 agree.");
    assert_eq!(narrate(&names, 0..6), "a, b, c, d, e and f agree.");
    assert_eq!(narrate(&names, 0..10), "a, b, c, d, e and 5 others agree.");
}

#[test]
fn a_name_is_not_translated() {
    assert!(load_catalogue(
        "de",
        catalogue(&[("leader", "Anführer")]).unwrap()
    ));
    assert_eq!(narrate(&["leader"], [0]), "leader agrees.");
    let text = t!("{role} {node}", role = "leader", node = "leader");
    assert_eq!(text, "Anführer leader");
}

/// Returns the text of a run's cards, charts, witnesses and script sentences.
fn texts(world: &dyn World) -> String {
    let scenario = world.scenario();
    let visuals = world.visuals();
    let mut all = vec![format!("{:?}", visuals.headline())];
    let nodes = (0..scenario.total_nodes()).map(NodeId);
    all.extend(nodes.map(|node| format!("{:?}", visuals.card(node))));
    for chart in registry::system(scenario.spec.name).charts() {
        let plot = match chart.plot {
            ChartSource::Run(plot) => plot(world),
            ChartSource::Picked(plot) => plot(world, Pick::default()),
            ChartSource::Sweep(_) => continue,
        };
        all.push(format!("{} {:?}", plot.caption, plot.table()));
    }
    let witnesses = world.properties().iter().flat_map(|one| &one.witnesses);
    all.extend(witnesses.map(|witness| witness.says.clone()));
    let script = scenario.script.iter();
    all.extend(script.map(|action| sentence(action, scenario, None, false).text));
    all.join("\n")
}

#[test]
fn no_text_calls_a_named_node_by_its_number() {
    let _ = systems();
    let mut found = BTreeSet::new();
    for preset in sample::presets() {
        let mut scenario = preset.scenario();
        let plain = scenario.membership;
        let names = Vec::from_iter((0..plain.total()).map(|node| format!("host_{node}")));
        scenario.membership = plain.named(&Vec::from_iter(names.iter().map(String::as_str)));
        let texts = texts(&*beginning(&scenario, Time::NEVER));
        for node in (0..plain.total().min(12)).map(NodeId) {
            let mut numbered = vec![format!("{} {node}", plain.role(node).noun())];
            // A program's witnesses quote the addresses that its messages and its log use.
            numbered.extend((!scenario.spec.is_programmable()).then(|| plain.short(node)));
            for name in numbered {
                let word = |letter: char| letter.is_alphanumeric();
                let places = texts.match_indices(&name).filter(|(at, _)| {
                    !texts[..*at].ends_with(word) && !texts[at + name.len()..].starts_with(word)
                });
                let before = |at: usize| texts[..at].rsplit(['"', '\n']).next().unwrap_or("");
                found.extend(
                    places
                        .take(1)
                        .map(|(at, _)| format!("{}: {}{name}", preset.name, before(at))),
                );
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
