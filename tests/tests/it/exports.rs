//! Tests what the export formats show of particular systems.

mod critical_path;
mod diagrams;
mod exam;
mod logical_time;

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_export::{self as export, Stretch};
use quorumscope_tests::channels::recorded;

fn part(format: &str, world: &dyn World, stretch: Stretch) -> String {
    let format = export::find(format).expect("a format");
    export::export(format, world, stretch).expect("a short run")
}

fn whole(format: &str, world: &dyn World) -> String {
    part(format, world, Stretch::ALL)
}

#[test]
fn the_load_chart_keeps_the_column_names_that_programs_select() {
    let scenario = Scenario::parse(r#"{"protocol": "service", "until_ms": 500}"#).unwrap();
    let world = recorded(&scenario);
    let table = whole("charts-csv", &*world);
    let head = table
        .lines()
        .find(|line| line.starts_with("rates,"))
        .unwrap();
    assert!(
        head.contains("asked") && head.contains("answered"),
        "{head}"
    );
}

#[test]
fn no_label_of_a_message_repeats_a_word_of_its_kind() {
    for system in quorumscope_systems::ALL {
        let mut scenario = Scenario::of(system.spec);
        scenario.until = scenario.until.min(Time::ZERO + Span::from_ms(400));
        let diagram = whole("mermaid", &*recorded(&scenario));
        for line in diagram.lines().filter(|line| line.contains(">>")) {
            let (_, label) = line.split_once(": ").unwrap_or_default();
            let words = Vec::from_iter(label.split(' ').take(3));
            let is_word = |word: &str| word.len() > 2 && word.chars().all(char::is_alphabetic);
            let repeats = |pair: &[&str]| pair[0] == pair[1] && is_word(pair[0]);
            assert!(!words.windows(2).any(repeats), "{line}");
        }
        if system.spec.name == "armies" {
            assert!(diagram.contains("last ack 3"), "{diagram}");
        }
    }
}
