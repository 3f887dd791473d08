//! Tests the main values of all systems with cards. A node's main value is all that the stage shows
//! when the node is drawn small.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Card, MainValue, Row};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::read;
use quorumscope_tests::systems;
use serde_json::json;
use std::collections::BTreeSet;

const MAX_SHORT: usize = 7;

/// Returns the main values at equal intervals over four seconds, and the run after that time.
fn watch(scenario: &Scenario, every_ms: usize) -> (Vec<Vec<MainValue>>, Box<dyn World>) {
    let mut world = open(scenario);
    let frames = Vec::from_iter((0..4000).step_by(every_ms).map(|ms| {
        world.run_until(Time(ms * 1000), 2000);
        let visuals = world.visuals();
        Vec::from_iter((0..scenario.total_nodes()).map(|node| visuals.main_value(NodeId(node))))
    }));
    (frames, world)
}

/// Returns whether a card shows a value: as a cell in the value's colour, or else by its text or
/// its figures.
fn is_on(card: &Card, value: &MainValue) -> bool {
    let has_colour = |row: &Row| match row {
        Row::Cells(row) => row.cells.iter().any(|cell| Some(cell.hue) == value.hue),
        _ => false,
    };
    let spoken = card.spoken().to_lowercase();
    let text = &value.text.full.to_lowercase();
    let figures = text.trim_matches(|sign: char| !sign.is_ascii_digit());
    card.rows.iter().any(has_colour)
        || spoken.contains(text)
        || !figures.is_empty() && spoken.contains(figures)
        || MainValue::of_card(card.clone())
            .hand
            .is_some_and(|hand| Some(hand) == value.hand)
}

#[test]
fn ten_nodes_show_short_values_that_change_and_are_on_their_cards() {
    let mut faults = BTreeSet::new();
    for spec in systems()
        .iter()
        .filter(|system| system.illustration.is_none())
    {
        let nodes = spec.roles[spec.main_role()].bounds.1.min(10);
        let (frames, world) = watch(&read(&json!({ "protocol": spec.name, "nodes": nodes })), 1);
        let mut report = |fault: String| faults.insert(format!("{}: {fault}", spec.name));
        let changes = |node: &usize| {
            frames
                .iter()
                .any(|frame| frame[*node] != frames[0][*node] && !frame[*node].text.is_empty())
        };
        if (0..frames[0].len()).filter(changes).count() < usize::from(nodes / 2) {
            report("fewer than half of the nodes change".into());
        }
        for text in frames.iter().flatten().map(|value| &value.text) {
            let short = if text.short.is_empty() {
                &text.full
            } else {
                &text.short
            };
            if short.chars().count() > MAX_SHORT {
                report(format!("`{short}` is too long"));
            }
        }
        for (node, value) in (0..).map(NodeId).zip(&frames[frames.len() - 1]) {
            let card = world.visuals().card(node);
            if !is_on(&card, value) {
                report(format!(
                    "`{}` is not in `{}`",
                    value.text.full,
                    card.spoken()
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn in_every_preset_a_colour_has_a_text_and_a_level_is_a_fraction() {
    for spec in systems()
        .iter()
        .filter(|system| system.illustration.is_none())
    {
        for preset in registry::system(spec.name).presets() {
            for value in watch(&preset.scenario(), 59).0.iter().flatten() {
                let is_named = value.hue.is_none() || !value.text.is_empty();
                assert!(
                    is_named && (0.0..=1.0).contains(&value.level),
                    "{}: {value:?}",
                    preset.name
                );
            }
        }
    }
}
