//! Tests of the engine that need a real system, which its own crate cannot depend on.

mod actions;
mod assumptions;
mod bounds;
mod causality;
mod deeds;
mod event_log;
mod forecast;
mod logical_time;
mod metric;
mod operations;
mod pause;
mod rates;
mod scenario;
mod sentence;
mod simulation;
mod surge;

#[test]
#[should_panic(expected = "invalid preset two-of-four")]
fn an_invalid_preset_does_not_run_the_default_scenario() {
    let mut preset = *quorumscope_systems::presets::find("two-of-four").unwrap();
    preset.document = r#"{ "protocol": "rafft" }"#;
    let _ = preset.scenario();
}
