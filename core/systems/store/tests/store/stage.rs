//! The node cards, message labels and headline figures of `store` match the state of its run.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{of_run, stale};
use quorumscope_engine::drawing::stage::Fill;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::{alert, cells, figure};
use quorumscope_testkit::stage::at;
use quorumscope_testkit::{read, run};
use serde_json::json;

/// Visits a preset every 15 ms of its first 3 s, with the rest of the run already in the event log.
fn for_each_instant(preset: &str, mut visit: impl FnMut(&dyn World)) {
    let mut world = at(preset, 0);
    let start = world.save();
    quorumscope_testkit::finish(world.as_mut());
    world.load(&start);
    for ms in (0..3000).step_by(15) {
        world.run_until(Time(ms * 1000), u64::MAX);
        visit(world.as_ref());
    }
}

fn card_text(world: &dyn World, node: u16) -> String {
    world.visuals().card(NodeId(node)).spoken()
}

#[test]
fn a_replica_card_matches_its_details_and_flags_stale_values() {
    let mut flagged = 0;
    for (preset, row) in [("majority-answers", 1), ("it-will-be-there-soon", 0)] {
        for_each_instant(preset, |world| {
            let logs = [0, 1, 2].map(|node| world.details(NodeId(node)).log);
            for (node, log) in (0..).zip(&logs) {
                for (slot, cell) in (1..).zip(cells(world, node, row).cells) {
                    let own = log.iter().find(|stored| stored.slot == slot);
                    assert_eq!(cell.fill == Fill::Solid, own.is_some());
                    if let Some(own) = own {
                        let entry = Operations::of(world).compact(own.value.as_ref().unwrap());
                        assert_eq!(
                            cell.description,
                            format!("{entry}, v{}", own.digest.unwrap())
                        );
                    }
                    let copies = || logs.iter().flatten().filter(|stored| stored.slot == slot);
                    let version = own.and_then(|own| own.digest);
                    if copies().any(|other| other.digest > version) {
                        assert_eq!(cell.flag.as_deref(), Some("stale"));
                        flagged += 1;
                    } else if copies().all(|other| Some(other) == own) {
                        assert_eq!(cell.flag, None);
                    }
                }
                let mut card = world.visuals().card(NodeId(node));
                card.conceal();
                assert!(!card.spoken().contains("stale"));
            }
        });
    }
    assert!(flagged > 0);
}

#[test]
fn a_client_shows_its_operation_and_its_quorum() {
    let mut results = 0;
    for preset in [
        "majority-answers",
        "every-copy-must-have-it",
        "written-back",
    ] {
        for_each_instant(preset, |world| {
            for node in (3..6).filter(|node| world.request_count(NodeId(*node)) > 0) {
                let request = world.event_log().requests[usize::from(node)]
                    [world.request_count(NodeId(node)) - 1];
                let names = Operations::of(world);
                let text = card_text(world, node);
                assert!(text.contains(&names.name(request.op)), "{text}");
                let cells = cells(world, node, 1).cells;
                let held = cells.iter().filter(|cell| cell.fill == Fill::Solid).count();
                let answered = request.response.filter(|(at, _)| *at <= world.now());
                if let Some(votes) = world.summary(NodeId(node)).votes {
                    assert_eq!(
                        (held, cells.len()),
                        (votes.held as usize, votes.needed as usize)
                    );
                    assert_eq!(text.contains(" acks"), votes.kind == "ack");
                } else if let Some((_, result)) = answered {
                    assert_eq!(held, cells.len());
                    let result = names.result(request.op, result).unwrap_or_default();
                    if let Some(value) = result.strip_prefix("x = ") {
                        assert!(text.contains(&format!("get x → {value}.")), "{text}");
                        results += 1;
                    }
                } else {
                    assert!(held < cells.len() && text.contains("timeout"), "{text}");
                }
            }
        });
    }
    assert!(results > 0);
}

#[test]
fn the_figures_count_the_stale_reads_and_timeouts_so_far() {
    for preset in [
        "one-copy-is-enough",
        "cut-three-of-five",
        "back-from-the-past",
    ] {
        for_each_instant(preset, |world| {
            assert_eq!(
                figure(world, "stale reads"),
                stale(&of_run(world)).len().to_string()
            );
            assert_eq!(
                figure(world, "timeouts"),
                metric(world, "failed").to_string()
            );
        });
    }
    let lost_write = at("buried-write", 2000);
    assert!(card_text(lost_write.as_ref(), 5).contains("2 of 2 replies"));
    assert!(card_text(lost_write.as_ref(), 5).contains("get x → 13, stale"));
}

#[test]
fn a_long_run_counts_only_recent_stale_reads_until_it_ends() {
    let world = run(&read(&json!({ "protocol": "store", "clients": 8,
        "settings": { "r": 1, "w": 1, "ask": "exact" },
        "workload": { "requests": 120, "gap_ms": 1 } })));
    let all = stale(&of_run(world.as_ref())).len();
    assert_eq!(figure(world.as_ref(), "stale reads"), all.to_string());
    let late = Time(world.now().0 / 10 * 9);
    let mut world = quorumscope_engine::world::open(world.scenario());
    world.run_until(late, u64::MAX);
    let recent: usize = figure(world.as_ref(), "recent stale reads")
        .parse()
        .unwrap();
    assert!((1..stale(&of_run(world.as_ref())).len()).contains(&recent));
}

#[test]
fn primary_backup_shows_roles_lag_and_lost_writes() {
    let before = at("dies-with-the-primary", 1140);
    assert!(card_text(before.as_ref(), 0).contains("not replicated"));
    let backup = card_text(before.as_ref(), 1);
    assert!(
        backup.contains("backup") && backup.contains("stale"),
        "{backup}"
    );
    assert_eq!(figure(before.as_ref(), "lost writes"), "0");
    let after = at("dies-with-the-primary", 20_000);
    let mut properties = after.properties().iter();
    assert!(
        !properties
            .find(|one| one.promise.name == "kept")
            .unwrap()
            .holds()
    );
    assert_ne!(figure(after.as_ref(), "lost writes"), "0");
    assert_eq!(figure(after.as_ref(), "primary"), "R1");
    for_each_instant("outlives-the-primary", |world| {
        assert_eq!(figure(world, "lost writes"), "0");
    });
    assert_eq!(
        figure(at("two-primaries", 3000).as_ref(), "primary"),
        "R0, R1"
    );
}

#[test]
fn a_fallback_replica_shows_its_hints() {
    let mut max = 0;
    for_each_instant("stand-ins", |world| {
        let hints = cells(world, 3, 0);
        let count = hints.cells.len() + hints.more;
        assert_eq!(count, world.summary(NodeId(3)).waiting as usize);
        max = max.max(count);
    });
    assert!(max > 1);
}

#[test]
fn a_stall_names_its_cause_and_a_healthy_or_finished_run_has_none() {
    for (preset, ms, cause) in [
        (
            "every-copy-must-have-it",
            1500,
            "Writes need 3 of 3 replicas, but can reach only 2",
        ),
        (
            "cut-three-of-four",
            1000,
            "Requests need 3 of 4 replicas, but can reach only 2",
        ),
        (
            "cut-three-of-five",
            1000,
            "Requests of C6 need 3 of 5 replicas, but can reach only 2",
        ),
        ("outlives-the-primary", 1300, "The primary is down"),
        ("every-copy-must-have-it", 20_000, ""),
    ] {
        assert_eq!(alert(at(preset, ms).as_ref()), cause, "{preset}");
    }
    for preset in [
        "majority-answers",
        "cut-one-of-five",
        "stand-ins",
        "near-and-far",
    ] {
        for_each_instant(preset, |world| assert_eq!(alert(world), "", "{preset}"));
    }
}

#[test]
fn labels_show_the_value_that_a_message_carries() {
    let mut checked = 0;
    for_each_instant("majority-answers", |world| {
        world.in_flight(&mut |flight| {
            let label = world.visuals().label(&flight.transit);
            let kind = world.kinds()[usize::from(flight.transit.kind)].name;
            assert_eq!(label.faint, kind == "ack");
            let value = &world.contents(flight.transit.message).unwrap()["value"];
            match (kind, value["wrote"].as_str()) {
                ("write", Some(op)) => {
                    assert_eq!(label.text.full, Operations::of(world).resolve(op));
                }
                ("value", Some(_)) => {
                    assert!(label.text.full.contains(&format!("v{}", value["version"])));
                }
                _ => return,
            }
            checked += 1;
        });
    });
    assert!(checked > 0);
}

#[test]
fn the_opening_completes_a_write_and_a_read_within_ten_seconds() {
    let opening = registry::system("store").opening();
    let world = at(opening.preset.unwrap(), opening.speed.unwrap() as u64 * 10);
    let mut history = of_run(world.as_ref());
    history.retain(|op| op.returned.is_some() && op.value != 0);
    assert!(history.iter().any(|op| op.writes) && history.iter().any(|op| !op.writes));
    assert!(at(opening.preset.unwrap(), opening.thumbnail_ms).in_flight_count() > 0);
}

#[test]
fn concurrent_writes_differ_in_colour_and_neither_is_stale() {
    for w in [1, 2] {
        let mut document = at("two-sides-write", 0).scenario().canonical();
        document["settings"]["w"] = w.into();
        let world = run(&read(&document));
        let [first, second] = [0, 2].map(|node| cells(&*world, node, 1).cells.remove(0));
        assert_eq!(first.text, second.text, "the same version number");
        assert_ne!(first.hue, second.hue);
        assert_eq!([first.flag, second.flag], [None, None], "W = {w}");
    }
}
