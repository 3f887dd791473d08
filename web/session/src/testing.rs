//! Helpers that open and move runs in the tests of this crate and of the crates above it.

use crate::present::Present;
use crate::session::Session;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_systems::{self as systems, presets};
use serde_json::json;

/// The number of slices of a run that [`at_end`] simulates. Only the longest runs have more.
const SLICES: usize = 60;

/// Moves to an instant and returns its state. Only the events of that very instant count as recent.
pub fn seek(session: &mut Session, time: Time) -> Present {
    session.seek(time);
    session.continue_move(&mut || true);
    session.present(Span::ZERO)
}

/// Moves to an instant that is given in milliseconds.
pub fn at(session: &mut Session, ms: u64) -> Present {
    seek(session, Time(ms * 1_000))
}

/// Moves to the end of a run, or as far as `SLICES` slices reach in a long run.
pub fn at_end(session: &mut Session) -> Present {
    let mut slices = 0;
    session.precompute(&mut || {
        slices += 1;
        slices < SLICES
    });
    let end = session.horizon().0;
    seek(session, end)
}

/// Opens the run of the preset with this name, at its start.
pub fn preset(name: &str) -> Session {
    Session::open(&presets::find(name).expect("a preset").scenario())
}

/// Opens a pBFT run in which the first `traitors` replicas have this behaviour.
pub fn attacked(nodes: u16, traitors: u16, behaviour: &str) -> Session {
    let corrupt = |node| json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
    let script = Vec::from_iter((0..traitors).map(corrupt));
    let document = json!({ "nodes": nodes, "workload": { "requests": 1 }, "script": script });
    Session::open(&Scenario::parse(&document.to_string()).expect("a scenario"))
}

/// Returns named runs that cover all systems: the presets, the counterexamples of removed rules,
/// and the experiments on each system's opening run.
pub fn runs() -> impl Iterator<Item = (String, Session)> {
    let known_presets = presets::known().into_iter();
    let presets =
        known_presets.map(|preset| (preset.name.to_owned(), Session::open(&preset.scenario())));
    let others = systems::LISTED.iter().flat_map(|system| {
        let rules = registry::system(system.name)
            .removable()
            .iter()
            .map(|rule| {
                let scenario = Scenario::parse(rule.counterexample).expect(rule.name);
                (
                    format!("{}/{}", system.name, rule.name),
                    Session::open(&scenario),
                )
            });
        let preset = registry::system(system.name)
            .opening()
            .preset
            .and_then(presets::find);
        let opening_scenario = preset.map_or_else(Scenario::default, Preset::scenario);
        let experiments = registry::system(system.name)
            .experiments()
            .iter()
            .filter_map(move |experiment| {
                let mut session = Session::open(&opening_scenario);
                match experiment.plan(&opening_scenario)? {
                    Plan::Rerun(changed) => session = Session::open(&changed),
                    Plan::Inject(mut action) => {
                        session.advance_until(|world| (experiment.ready)(world).then_some(()));
                        if let Some(node) = session
                            .reader()
                            .with_world(|world| experiment.target(world))
                        {
                            action["node"] = node.0.into();
                        }
                        let action = action_from_value(&action, &opening_scenario, "")
                            .expect(experiment.title);
                        session.inject(vec![action]);
                        session.continue_move(&mut || true);
                    }
                }
                Some((experiment.title.to_owned(), session))
            });
        rules.chain(experiments)
    });
    presets.chain(others)
}
