//! Tests that Raft's node cards, message labels and headline figures match the simulation state.

use quorumscope_engine::drawing::stage::{Fill, Hue, Row};
use quorumscope_engine::registry;
use quorumscope_testkit::inspect::card;
use quorumscope_testkit::replicas;
use quorumscope_testkit::stage::{alert, at, slots, watch};

#[test]
fn a_card_shows_the_log_role_and_term() {
    let mut compared = 0;
    for preset in [
        "the-leader-crashes",
        "figure-7",
        "too-late-for-the-log",
        "three-become-five",
    ] {
        watch(preset, |world| {
            for node in replicas(world) {
                let card = card(world, node.0);
                let details = world.details(node);
                let cells = slots(&card);
                let summary = details.summary;
                assert_eq!(cells.len(), details.log.len().min(16));
                for (cell, entry) in cells.iter().rev().zip(details.log.iter().rev()) {
                    assert_eq!(cell.key, Some(entry.slot));
                    assert_eq!(cell.text.full, entry.round.to_string());
                    assert_eq!(cell.hue, Hue::nth(entry.round.into()));
                    assert_eq!(cell.fill == Fill::Solid, entry.slot <= summary.done);
                    compared += 1;
                }
                let tag = card.tag.full;
                assert_eq!(tag.starts_with("leader"), summary.leads);
                assert!(tag.ends_with(&format!("term {}", summary.round)) || tag == "not a member");
            }
            let figures = world.visuals().headline().figures;
            let term = replicas(world).map(|node| world.summary(node).round).max();
            let commit = replicas(world).map(|node| world.summary(node).done).max();
            assert_eq!(figures[0].value.full.parse().ok(), term);
            let shown = figures.iter().find(|figure| figure.label == "commit index");
            assert_eq!(shown.unwrap().value.full.parse().ok(), commit);
        });
    }
    assert!(compared > 1000);
}

#[test]
fn the_second_row_counts_votes_and_copies_and_stops_in_a_crash() {
    let mut seen = [0; 4];
    watch("three-of-five-are-down", |world| {
        for node in replicas(world) {
            let details = world.details(node);
            let Row::Line(text, _) = &card(world, node.0).rows[1] else {
                panic!("a line");
            };
            let newest = details.log.last();
            let open = newest.filter(|entry| entry.slot > details.summary.done);
            if !world.node_status(node).up {
                assert!(!text.full.contains(" of "), "{text:?}");
                seen[0] += 1;
            } else if let Some(votes) = details.summary.votes {
                assert_eq!(text.full, format!("{} of 3 votes", votes.held));
                seen[1] += 1;
            } else if let Some(entry) = open
                && details.summary.leads
            {
                let copies = entry.votes[0].1.len();
                let expected = format!("Entry {} · {copies} of 3 copies", entry.slot);
                assert_eq!(text.full, expected);
                seen[2] += 1;
            } else if let Some(vote) = text.full.strip_prefix("Voted for ") {
                assert_eq!(details.fact("voted for"), Some(vote));
                seen[3] += 1;
            }
        }
    });
    assert!(!seen.contains(&0), "{seen:?}");
}

#[test]
fn joint_consensus_needs_the_quorums_of_both_configurations() {
    let world = at("three-become-five", 2530);
    assert_eq!(
        world.visuals().headline().figures[1].value.full,
        "2 of 3 + 3 of 5"
    );
    let leader = card(world.as_ref(), 0).spoken();
    assert!(
        leader.ends_with("1/2 old, 1/3 new. joint: 3 and 5 members"),
        "{leader}"
    );
}

#[test]
fn labels_name_the_entries_that_a_message_carries() {
    let mut ranges = 0;
    watch("the-leader-crashes", |world| {
        world.in_flight(&mut |flight| {
            let label = world.visuals().label(&flight.transit);
            let contents = world.contents(flight.transit.message).unwrap();
            let Some(entries) = contents["entries"].as_array() else {
                return;
            };
            let expected = match entries.as_slice() {
                [] => "heartbeat".into(),
                [only] => format!("AppendEntries {}", only["index"]),
                [first, .., last] => {
                    ranges += 1;
                    format!("AppendEntries {}–{}", first["index"], last["index"])
                }
            };
            assert_eq!(
                (label.text.full, label.faint),
                (expected, entries.is_empty())
            );
        });
    });
    assert!(ranges > 0);
}

#[test]
fn only_the_observer_sees_that_an_entry_conflicts_with_the_leader() {
    let mut flagged = 0;
    watch("figure-7", |world| {
        let Some(leader) = replicas(world).find(|node| world.summary(*node).leads) else {
            return;
        };
        let standard = world.details(leader).log;
        for node in replicas(world) {
            let mut card = card(world, node.0);
            for (cell, entry) in slots(&card)
                .iter()
                .rev()
                .zip(world.details(node).log.iter().rev())
            {
                let theirs = standard.iter().find(|theirs| theirs.slot == entry.slot);
                let conflicts = theirs.is_some_and(|theirs| theirs.round != entry.round);
                assert_eq!(cell.flag.is_some(), conflicts);
                flagged += u32::from(conflicts);
            }
            card.conceal();
            assert!(!card.spoken().contains("conflicts"));
        }
    });
    assert!(flagged > 0);
}

#[test]
fn the_alert_names_the_cause_of_a_stall_and_no_healthy_run_has_one() {
    assert_eq!(alert("the-leader-crashes", 1600), "Leader S0 has crashed");
    assert_eq!(alert("the-leader-crashes", 3000), "");
    let no_quorum = "Only 2 of 5 servers answer, but a quorum needs 3";
    assert_eq!(alert("three-of-five-are-down", 3000), no_quorum);
    let split = "No leader is elected in term 3";
    assert_eq!(alert("all-lose-patience-at-once", 1800), split);
    for preset in [
        "one-leader-one-log",
        "two-of-five-are-down",
        "three-become-five",
    ] {
        watch(preset, |world| {
            assert_eq!(world.visuals().headline().alert, None);
        });
    }
}

#[test]
fn the_opening_elects_a_leader_and_commits_an_entry_within_ten_seconds() {
    let opening = registry::system("raft").opening();
    let world = at(
        opening.preset.unwrap(),
        (opening.speed.unwrap() * 10.0) as u64,
    );
    assert_eq!(card(world.as_ref(), 0).tag.full, "leader, term 1");
    for node in replicas(world.as_ref()) {
        assert_eq!(slots(&card(world.as_ref(), node.0))[0].fill, Fill::Solid);
    }
}
