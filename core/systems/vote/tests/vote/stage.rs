//! Tests that the cards of the vote show each process's estimate, and the messages that it counts.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Fill, Hue, InputSource, Row};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::figures;
use quorumscope_testkit::{read, replicas, run};
use quorumscope_vote as vote;
use serde_json::{Value, json};

fn at(preset: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&find(preset).expect("a preset").scenario());
    world.record(true);
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Returns the kinds of the first report (or proposal) that a process sent in a round, and of the
/// first that it received.
fn first_two(world: &dyn World, node: NodeId, round: u32, proposals: bool) -> Vec<u8> {
    let mut own = None;
    let mut other = None;
    for event in world.event_log().events.iter().filter(|e| e.node == node) {
        let (first, kind, label) = match &event.kind {
            EventKind::Sent { kind, label, .. } => (&mut own, *kind, *label),
            EventKind::Delivered(transit) => (&mut other, transit.kind, transit.label),
            _ => continue,
        };
        if label.view == round && (kind >= 2) == proposals {
            first.get_or_insert(kind);
        }
    }
    own.into_iter().chain(other).collect()
}

#[test]
fn cards_rings_and_figures_follow_the_events_of_every_preset() {
    for preset in vote::SYSTEM.presets {
        for ms in [0, 15, 25, 54, 75, 130, 555] {
            let world = at(preset.name, ms);
            for node in replicas(&*world) {
                let card = world.visuals().card(node);
                let details = world.details(node);
                let round = details.log.len() as u32;
                assert_eq!(card.tag.full, format!("round {round}"));
                let state = details.summary.phase.replace("for", "estimate");
                assert!(card.rows[0].spoken().starts_with(&state));
                for (row, proposals) in card.rows[1..].iter().zip([false, true]) {
                    let Row::Cells(row) = row else {
                        panic!("no cells: {row:?}");
                    };
                    let solid = row.cells.iter().filter(|cell| cell.fill == Fill::Solid);
                    let shown = Vec::from_iter(solid.map(|cell| (&*cell.text.full, cell.hue)));
                    let counted = first_two(&*world, node, round, proposals);
                    let looks = [("0", Hue::BLUE), ("1", Hue::ORANGE), ("?", Hue::SLATE)];
                    let look = |kind: &u8| looks[usize::from(kind - 2 * u8::from(proposals))];
                    let counted = Vec::from_iter(counted.iter().map(look));
                    assert_eq!(shown, counted, "{} at {ms} ms", preset.name);
                    assert_eq!(row.cells.len(), 2);
                    let rings = world.visuals().rings(node, None);
                    let inputs = rings.rounds[usize::from(proposals)].inputs.iter();
                    let slots = inputs.filter(|input| input.source == InputSource::Counted);
                    let letters = String::from_iter(slots.map(|input| input.letter));
                    assert_eq!(
                        letters,
                        String::from_iter(counted.iter().map(|look| look.0))
                    );
                    assert_eq!(rings.value.level >= 1.0, details.summary.done > 0);
                }
            }
            let figures = figures(&*world);
            assert_eq!(figures[0], metric(&*world, "rounds").to_string());
            assert_eq!(figures[2], format!("{} of 3", metric(&*world, "decided")));
        }
    }
}

#[test]
fn the_only_possible_value_is_the_one_that_is_decided_and_no_healthy_run_stalls() {
    let mut early = 0;
    for seed in 0..40 {
        let nodes = 3 + seed % 3;
        let coin = seed % 2 == 0;
        let scenario = read(&json!({ "protocol": "vote", "nodes": nodes, "seed": seed,
            "settings": { "coin": coin, "starts": [0, 1] } }));
        let decided = run(&scenario).summary(NodeId(0)).phase;
        let mut world = open(&scenario);
        loop {
            let figures = figures(&*world);
            if figures[1] != "0 or 1" {
                assert_eq!(figures[1].replace("only", "decided"), decided);
                early += u32::from(figures[2].starts_with("0 "));
            }
            assert_eq!(world.visuals().headline().alert, None);
            if !world.step() {
                break;
            }
        }
    }
    assert!(early > 0, "univalence shows before the first decision");
}

#[test]
fn a_stall_names_its_cause() {
    let alert = |script: Value| {
        let scenario: Scenario = read(&json!({ "protocol": "vote", "script": script }));
        let alert = run(&scenario).visuals().headline().alert;
        alert.map(|alert| alert.full)
    };
    let fault = |what: &str, node: u16| json!({ "do": what, "node": node });
    assert_eq!(alert(json!([fault("crash", 0)])), None);
    assert_eq!(
        alert(json!([fault("crash", 0), fault("crash", 1)])).unwrap(),
        "Only 1 of 3 processes can vote, but a quorum needs 2"
    );
    assert_eq!(
        alert(json!([fault("isolate", 0), fault("isolate", 1)])).unwrap(),
        "3 processes wait for lost messages"
    );
    assert_eq!(
        alert(json!([fault("silence", 0), fault("silence", 1)])).unwrap(),
        "Only 1 of 3 processes can vote, but a quorum needs 2"
    );
}

#[test]
fn the_opening_stays_bivalent_round_after_round() {
    let opening = registry::system("vote").opening();
    let preset = opening.preset.unwrap();
    let speed = opening.speed.unwrap() as u64;
    assert_eq!(figures(&*at(preset, 10 * speed)), ["5", "0 or 1", "0 of 3"]);
    let later = at(preset, 600 * speed);
    assert!(!later.ended());
    assert_eq!(figures(&*later), ["241", "0 or 1", "0 of 3"]);

    let world = at(preset, opening.thumbnail_ms);
    let mut late = 0;
    world.in_flight(&mut |flight| {
        let transit = flight.transit;
        let label = world.visuals().label(&flight.transit);
        // The proposals of round 3 left at 50 ms.
        let is_late = transit.sent < Time(50_000);
        assert_eq!(label.text.full.ends_with(": too late"), is_late);
        let title = world.kinds()[transit.kind as usize].title;
        assert!(is_late || label.text.full == title.replace("PROPOSE(?)", "? = no majority"));
        assert_eq!(label.faint, is_late);
        late += u32::from(is_late);
    });
    assert_eq!(late, 4);
}

#[test]
fn a_card_says_where_its_estimate_comes_from() {
    let estimate =
        |ms, node| at("four-slow-links", ms).visuals().card(NodeId(node)).rows[0].spoken();
    assert_eq!(estimate(5, 0), "estimate 0, initial value");
    assert_eq!(estimate(54, 0), "estimate 0, by default");
    assert_eq!(estimate(54, 2), "estimate 1, from a proposal");
}
