//! What the export formats show of particular systems.

mod critical_path;
mod diagrams;
mod exam;
mod logical_time;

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
