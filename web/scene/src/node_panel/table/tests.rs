//! Tests that the table has a tick for each vote so far, and is legible at every size.

use super::*;
use crate::Mark;
use crate::stage::legibility::render;
use crate::testing::{text_problems, texts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::session::Session;
use quorumscope_session::staging::Staging;
use quorumscope_session::testing::seek;
use quorumscope_systems::LISTED;
use quorumscope_systems::attack::{leading, with_servers, with_traitors};

const SIZES: [(f32, f32); 3] = [(640.0, 260.0), (320.0, 260.0), (316.0, 150.0)];

fn table_at(scenario: &Scenario, ms: u64) -> Present {
    let mut session = Session::open(scenario);
    session.set_staging(Staging::Votes);
    seek(&mut session, Time(ms * 1000))
}

/// Asserts that the coloured boxes are exactly the votes, each under its voter. Returns their
/// number.
fn check_boxes(present: &Present, size: (f32, f32)) -> usize {
    let (layout, scene) = render(present, size);
    assert_eq!(text_problems(&scene, size), [""; 0], "{size:?}");
    let columns = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Path {
            segs,
            fill: Some(Ink::Kind(_)),
            ..
        } => match segs[..] {
            [Seg::Arc(right, ..), Seg::Arc(left, ..), ..] => Some(left.x.midpoint(right.x).round()),
            _ => None,
        },
        _ => None,
    });
    let rows = present.tally().into_iter().flat_map(|tally| &tally.rows);
    let voters = rows.flat_map(|row| &row.voters);
    let expected = Vec::from_iter(voters.map(|voter| layout.nodes[voter.index()].at.x));
    let columns = Vec::from_iter(columns);
    assert_eq!(columns.len(), expected.len());
    for (drawn, wanted) in columns.iter().zip(&expected) {
        assert!((drawn - wanted).abs() <= 1.0, "{columns:?}, {expected:?}");
    }
    columns.len()
}

#[test]
fn every_system_that_votes_has_a_table() {
    for system in LISTED.iter() {
        let Some(scenario) = registry::system(system.name)
            .presets()
            .first()
            .map(|preset| preset.scenario())
        else {
            continue;
        };
        if scenario.spec.has_votings {
            let instants = [0, 60, 250, 600, 2000].map(|ms| table_at(&scenario, ms));
            let boxes = instants
                .iter()
                .flat_map(|present| SIZES.map(|size| check_boxes(present, size)));
            assert!(boxes.sum::<usize>() > 0, "{}", system.name);
        }
    }
}

#[test]
fn it_stays_on_the_slot_that_traitors_have_split_at_every_size_of_cluster() {
    for n in [3, 4, 7, 10, 16, 31] {
        let cluster = with_servers(&Scenario::default(), n);
        let f = (n - 1) / 3 + 1;
        let present = table_at(
            &with_traitors(&cluster, f.into(), leading(cluster.spec)[0]),
            3000,
        );
        let tally = present.tally().unwrap();
        let [first, second] = &tally.rows[..] else {
            panic!("{n}: {tally:?}");
        };
        let both = first
            .voters
            .iter()
            .filter(|voter| second.voters.contains(voter));
        assert_eq!(both.count(), usize::from(f), "{n}");
        assert!(tally.description.contains("(R0"), "{}", tally.description);
        for size in SIZES {
            check_boxes(&present, size);
            let scene = render(&present, size).1;
            let has = |wanted: &str| texts(&scene).iter().any(|(text, ..)| text.contains(wanted));
            assert!(
                has("traitor") && has(&first.name) && has(&second.name),
                "{n}, {size:?}"
            );
        }
    }
}

#[test]
fn its_heading_names_the_vote_that_it_stays_on() {
    let lie = quorumscope_systems::presets::find("lying-primary").unwrap();
    let present = table_at(&lie.scenario(), 3000);
    for size in SIZES {
        let scene = render(&present, size).1;
        let has = |wanted: &str| texts(&scene).iter().any(|(text, ..)| text.contains(wanted));
        assert!(has("number 1 in view 0") && has("3 needed"), "{size:?}");
    }
}
