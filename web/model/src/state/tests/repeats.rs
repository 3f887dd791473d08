//! Tests which runs repeat themselves, and from when.

use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::repeats::Repeats;
use quorumscope_session::session::Session;
use quorumscope_systems::presets;

fn repeats(scenario: &Scenario) -> Repeats {
    let mut session = Session::open(scenario);
    session.precompute(&mut || true);
    let mut repeats = Repeats::default();
    session.reader().event_log(|run| {
        run.events.iter().for_each(|event| repeats.observe(event));
    });
    repeats
}

#[test]
fn default_run_has_no_repeats() {
    let default = repeats(&Scenario::default());
    assert_eq!((default.repeated().len(), default.steady_from()), (0, None));
}

#[test]
fn a_clock_that_is_still_slewing_is_not_steady() {
    let steady_from = |name| {
        let preset = presets::find(name).expect("a preset");
        repeats(&preset.scenario()).steady_from()
    };
    assert_eq!(steady_from("slowed-down"), None);
    assert!(steady_from("cristian-fair").is_some());
}

#[test]
fn lone_view_change_repeats_until_the_end() {
    let preset = presets::find("fast-clock").expect("a preset").scenario();
    let alone = repeats(&preset);
    let steady_from = alone.steady_from().expect("nothing but repeats");
    assert!(steady_from < preset.until, "{steady_from}");
    assert!(alone.repeated().last().is_some_and(|(_, times)| *times > 5));
}
