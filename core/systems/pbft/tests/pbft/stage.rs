//! Tests that pBFT's node cards, message labels and headline figures match the simulation state.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Fill, Row};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::registry;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_testkit::replicas;
use quorumscope_testkit::stage::{alert, at, slots, watch};
use std::collections::BTreeSet;

/// Returns the labels of all messages in flight.
fn labels(world: &dyn World) -> Vec<String> {
    let mut labels = Vec::new();
    world.in_flight(&mut |flight| labels.push(world.visuals().label(&flight.transit).text.full));
    labels
}

/// Returns whether a replica becomes prepared, at the present instant, for the slot that it is
/// working on.
fn prepares_now(world: &dyn World, node: NodeId) -> bool {
    world.event_log().events.iter().any(|event| {
        (event.node, event.at) == (node, world.now())
            && matches!(event.kind, EventKind::Claimed(Claim::Reached { stage, label, .. })
                if world.scenario().spec.stages[usize::from(stage)].name == "prepared"
                    && label.sequence == world.summary(node).slot)
    })
}

#[test]
fn a_card_shows_the_votes_slots_and_view() {
    let mut counted = 0;
    let mut compared = 0;
    for preset in [
        "normal-case",
        "crashed-primary",
        "two-faced-held",
        "empty-disk",
    ] {
        watch(preset, |world| {
            for node in replicas(world) {
                let card = world.visuals().card(node);
                let details = world.details(node);
                let summary = details.summary;
                let view = card
                    .tag
                    .full
                    .trim_start_matches(|letter: char| !letter.is_ascii_digit());
                let view = if view.is_empty() { "0" } else { view };
                assert_eq!(view, summary.round.to_string());
                let Row::Arc { held, of, .. } = card.rows[0] else {
                    panic!("the arc comes first");
                };
                let counts = world.node_status(node).up && summary.phase != "idle";
                let votes = summary.votes.filter(|_| counts);
                let is_fresh = summary.phase == "prepared" && prepares_now(world, node);
                let expected = votes.map_or((0, 0), |votes| {
                    if is_fresh {
                        (votes.needed, votes.needed)
                    } else {
                        (votes.held, votes.needed)
                    }
                });
                assert_eq!((held, of), expected);
                counted += u32::from(counts);
                let cells = slots(&card);
                for slot in details
                    .log
                    .iter()
                    .filter(|slot| slot.slot.abs_diff(summary.done) <= 3)
                {
                    let cell = cells
                        .iter()
                        .find(|cell| cell.key == Some(slot.slot))
                        .unwrap();
                    assert_eq!(cell.fill == Fill::Solid, slot.stage >= Some(2));
                    if let Some(value) = &slot.value {
                        let name = value.replace("c4#", "m").replace("null", "no-op");
                        assert_eq!(cell.text.full, name);
                        compared += 1;
                    }
                }
            }
            let correct = replicas(world).filter(|node| world.node_status(*node).honest);
            let executed = correct.map(|node| world.summary(node).done).max();
            let figures = world.visuals().headline().figures;
            assert_eq!(figures[1].value.full.parse().ok(), executed);
            assert_eq!(figures[2].value.full, "3 of 4");
        });
    }
    assert!(counted > 50 && compared > 1000);
}

#[test]
fn equivocation_shows_as_different_requests_in_one_slot() {
    let world = at("two-faced-held", 125);
    let first = |node| slots(&world.visuals().card(NodeId(node))).remove(0);
    let one = first(1);
    let two = first(2);
    let three = first(3);
    assert_eq!(
        [&one.text.full, &two.text.full, &three.text.full],
        ["m1", "m1", "no-op"]
    );
    assert!(one.hue == two.hue && one.hue != three.hue);
    let mut seen = Vec::new();
    watch("two-faced-held", |world| seen.extend(labels(world)));
    for label in ["PREPARE m1", "PREPARE no-op"] {
        assert!(seen.iter().any(|seen| seen == label), "{label}");
    }
}

#[test]
fn the_alert_names_the_cause_of_a_stall_and_no_healthy_run_has_one() {
    let no_quorum = "Only 2 of 4 replicas answer, but a quorum needs 3";
    assert_eq!(alert("too-many-crashes", 3000), no_quorum);
    assert_eq!(alert("crashed-primary", 1200), "Primary R0 has crashed");
    assert_eq!(alert("crashed-primary", 7000), "");
    assert_eq!(alert("even-split", 3000), no_quorum);
    // Links that drop only some message types still count as connected.
    assert_eq!(alert("without-commit", 50), "");
    let byzantine = "Primary R0 is Byzantine";
    assert_eq!(alert("skipped-numbers", 1200), byzantine);
    for preset in ["normal-case", "crashed-backup", "many-clients"] {
        watch(preset, |world| {
            assert_eq!(world.visuals().headline().alert, None);
        });
    }
}

#[test]
fn the_opening_is_the_default_run_and_its_still_frame_has_votes_in_flight() {
    let opening = registry::system("pbft").opening();
    assert_eq!(opening.preset, None);
    let world = at("normal-case", opening.thumbnail_ms);
    assert!(labels(world.as_ref()).contains(&"PREPARE m1".into()));
    let world = at("normal-case", 300);
    let client = world.visuals().card(NodeId(4)).spoken();
    assert_eq!(client, "Client 4. 1 of 1 answered. m1");
}

#[test]
fn a_disagreement_marks_both_correct_replicas_and_no_byzantine_one() {
    let two_faced = |node| serde_json::json!({ "do": "corrupt", "node": node, "behaviour": "two-faced", "camps": [[2], [3]] });
    let document = serde_json::json!({ "script": [two_faced(0), two_faced(1)] });
    let world = quorumscope_testkit::run(&quorumscope_testkit::read(&document));
    let is_marked = |node| slots(&world.visuals().card(NodeId(node)))[0].flag.is_some();
    assert_eq!([0, 1, 2, 3].map(is_marked), [false, false, true, true]);
}

#[test]
fn a_proposal_above_the_high_watermark_shows_its_number() {
    let proposals = |preset: &str| labels(at(preset, 60).as_ref());
    assert_eq!(
        proposals("skipped-numbers"),
        ["PRE-PREPARE m1 at sequence number 1000001"; 3]
    );
    assert_eq!(proposals("three-phases"), ["PRE-PREPARE m1"; 3]);
}

#[test]
fn a_vote_for_an_unproposed_request_names_it_and_only_an_invented_digest_is_forged() {
    let names = |preset: &str| {
        let mut world = at(preset, 0);
        world.record(true);
        world.run_until(Time(100_000), u64::MAX);
        let values = world.scenario().spec.values.unwrap();
        let mut names = BTreeSet::new();
        world.in_flight(&mut |flight| {
            let kind = flight.transit.kind;
            let label = flight.transit.label;
            let value = (values.stated)(world.event_log(), kind, label);
            names.extend(value.map(|value| (values.name)(world.as_ref(), value).1.full));
        });
        Vec::from_iter(names)
    };
    assert_eq!(names("without-pre-prepare"), ["m2", "m3"]);
    assert_eq!(names("double-vote"), ["forged", "m1"]);
}
