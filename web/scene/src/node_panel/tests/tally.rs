//! Tests that the tally (the table of votes) agrees with the phase bar, and hides what the viewer
//! may not know.

use crate::stage::legibility::{problems, render};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::marks::Marks;
use quorumscope_session::session::Session;
use quorumscope_session::tally::Tally;
use quorumscope_session::testing::seek;
use quorumscope_systems::{self as systems, presets};
use serde_json::json;

const FRAMES: [(f32, f32); 2] = [(640.0, 250.0), (358.0, 200.0)];

fn voting_systems() -> impl Iterator<Item = &'static Spec> {
    let all = systems::known().into_iter();
    all.filter(|spec| !registry::system(spec.name).votings().is_empty())
}

fn open(spec: &'static Spec, voters: u16) -> Session {
    let mut roles = Scenario::of(spec).membership.roles().iter();
    let sized = roles.find_map(|role| {
        Scenario::from_value(&json!({ "protocol": spec.name, "cast": { role.nouns(): voters } }))
            .ok()
    });
    let sized = sized
        .or_else(|| Scenario::from_value(&json!({ "protocol": spec.name, "nodes": voters })).ok());
    Session::open(&sized.expect(spec.name))
}

#[test]
fn it_follows_the_phase_bar_in_both_directions_and_reaches_the_quorum() {
    for spec in voting_systems() {
        let mut session = open(spec, 7);
        let mut marks = Marks::default();
        let mut told = Vec::new();
        let mut has_quorum = false;
        for ms in (0..2_500).step_by(13) {
            let present = seek(&mut session, Time(ms * 1_000));
            marks.update(&session.reader());
            let tally = present.tally().unwrap();
            if let Some((_, voting)) = marks
                .phases
                .current(present.position())
                .and_then(|stretch| stretch.voting(spec))
            {
                assert_eq!(tally.voting.votes, voting.votes, "{} at {ms}", spec.name);
            }
            has_quorum |= tally.rows.iter().any(|row| row.votes >= tally.quorum);
            told.push((present.now, tally.description.clone()));
        }
        assert!(has_quorum, "{}", spec.name);
        for (at, text) in told.into_iter().rev().step_by(9) {
            assert_eq!(seek(&mut session, at).tally().unwrap().description, text);
        }
    }
}

#[test]
fn only_the_observer_sees_the_traitors_in_both_quorums() {
    for spec in voting_systems().filter(|system| system.values.is_some()) {
        let fork = presets::known()
            .into_iter()
            .map(quorumscope_engine::declarations::preset::Preset::scenario)
            .filter(|scenario| scenario.spec.name == spec.name && scenario.servers() < 8);
        let mut runs = fork.map(|fork| Session::open(&fork));
        let found = runs.find_map(|mut session| {
            let mut instants = (0..30).map(|step| seek(&mut session, Time(step * 20_000)));
            let present = instants.find(|present| {
                let tally = present.tally().unwrap();
                tally
                    .rows
                    .iter()
                    .filter(|row| row.traitors > 0 && row.votes >= tally.quorum)
                    .count()
                    == 2
            })?;
            Some((session, present))
        });
        let (mut session, global) = found.expect(spec.name);
        let is_blind = |tally: &Tally| tally.rows.iter().all(|row| row.traitors == 0);
        for node in global.actors.iter().map(|actor| Some(actor.id)) {
            let local = session.present_after(
                &global,
                Span::ZERO,
                ActiveNodes::default().seen_through(node),
            );
            assert!(local.tally().is_none());
        }
        session.conceal(Concealment::Secret);
        assert!(is_blind(session.present(Span::ZERO).tally().unwrap()));
    }
}

#[test]
fn a_system_with_a_panel_shows_its_blocks_or_its_votes_in_both_frames() {
    for spec in voting_systems().filter(|system| system.node_panel.is_some()) {
        let present = seek(&mut Session::open(&Scenario::of(spec)), Time(300_000));
        for size in FRAMES {
            let (layout, scene) = render(&present, size);
            // A chain needs its panel, because nothing else shows it. A table may be left out,
            // because the rings count the same votes.
            let is_chain = matches!(spec.node_panel, Some(NodePanel::Chain(_)));
            assert!(layout.has_rings && (layout.node_panel.is_some() || !is_chain));
            assert_eq!(problems(&layout, &scene), [""; 0], "{}", spec.name);
        }
    }
}

#[test]
fn a_system_says_whether_it_has_votings() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let has_votings = !registry::system(spec.name).votings().is_empty();
        assert_eq!(spec.has_votings, has_votings, "{}", spec.name);
    }
}

#[test]
fn the_value_that_missed_its_quorum_keeps_its_row() {
    let document = json!({ "nodes": 7, "latency": { "model": "constant", "ms": 40 } });
    let attacked = quorumscope_systems::attack::with_traitors(
        &Scenario::from_value(&document).unwrap(),
        2,
        "two-faced",
    );
    let present = seek(&mut Session::open(&attacked), Time(140_000));
    let rows = present.tally().unwrap().rows.iter();
    assert_eq!(
        Vec::from_iter(rows.map(|row| (&*row.name, row.votes))),
        [("m1", 5), ("m2", 0)]
    );
}
