//! Tests that violations are ranked by severity.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::base::time::Time;
use quorumscope_explain::narrator::{caption::*, *};
use quorumscope_systems::presets;

#[test]
fn agreement_is_the_most_severe_violation() {
    let preset = presets::find("two-of-four").expect("a preset");
    let mut session = quorumscope_session::session::Session::open(&preset.scenario());
    session.seek(Time(2_000_000));
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    let scenario = session.scenario();
    let found = session.reader().event_log(|event_log| {
        violations(&Narrator {
            scenario: &scenario,
            no_effect_actions: &Default::default(),
            repeats: &[],
            properties: &present.properties,
            event_log: Some(event_log),
        })
    });
    assert_eq!(found.len(), 3);
    let worst = most_severe(&found).expect("a break");
    assert_eq!(worst.line.text, "Property violated: Agreement.");
    assert!(worst.line.why.is_some());
    assert!(found.is_sorted_by_key(|broken| broken.line.at));
}
