//! Tests that the cards, labels and figures of `hadoop` match the state of its run.

use quorumscope_engine::analysis::space_time::{Marker, MarkerKind};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Fill, Row};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;
use quorumscope_hadoop::SYSTEM;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::{alert, cells, figure};
use quorumscope_testkit::stage::at;
use serde_json::json;
use std::collections::BTreeMap;

/// Visits a preset every 50 ms of its first 15 s.
fn sample_run(preset: &str, mut visit: impl FnMut(&dyn World)) {
    let mut world = at(preset, 0);
    for ms in (0..15_000).step_by(50) {
        world.run_until(Time(ms * 1000), u64::MAX);
        visit(world.as_ref());
    }
}

#[test]
fn the_displayed_counts_match_the_input_text() {
    let world = at("fifteen-words", 5000);
    let mut expected: BTreeMap<String, u32> = BTreeMap::new();
    for row in &world.visuals().card(NodeId(5)).rows[..3] {
        for word in row.spoken().trim_matches(['“', '”']).split(' ') {
            *expected.entry(word.into()).or_default() += 1;
        }
    }
    assert_eq!(expected.values().sum::<u32>(), 15);
    let counts = cells(world.as_ref(), 5, 3).cells.into_iter();
    let counts = counts.map(|cell| {
        let (word, count) = cell.text.full.split_once(' ').unwrap();
        (word.into(), count.parse().unwrap())
    });
    assert_eq!(counts.collect::<BTreeMap<String, u32>>(), expected);
    assert!(
        cells(at("fifteen-words", 1500).as_ref(), 5, 3)
            .cells
            .is_empty()
    );
}

#[test]
fn a_datanode_card_matches_the_blocks_and_task_in_its_details() {
    let mut corrupted = 0;
    let mut tasks = 0;
    for preset in ["worker-dies-mapping", "straggler-backed-up", "bad-block"] {
        sample_run(preset, |world| {
            for node in 1..=4 {
                let details = world.details(NodeId(node));
                let stored = details.log.iter().filter_map(|cell| {
                    Some((
                        format!("b{}", cell.slot),
                        cell.value.as_ref()? == "corrupted",
                    ))
                });
                let shown = cells(world, node, 0).cells.into_iter();
                let shown = shown.filter(|cell| cell.fill == Fill::Solid);
                let shown: Vec<_> = shown
                    .map(|one| (one.text.full.replace(" out", ""), one.flag.is_some()))
                    .collect();
                assert_eq!(shown, stored.collect::<Vec<_>>(), "{preset}");
                corrupted += shown.iter().filter(|(_, flagged)| *flagged).count();
                let card = world.visuals().card(NodeId(node));
                let Row::Meter { label, level, .. } = &card.rows[2] else {
                    panic!("{card:?}");
                };
                let task =
                    level.map(|level| format!("{}, {:02} %", label.full, (level * 100.0).round()));
                let up = world.node_status(NodeId(node)).up;
                assert_eq!(task.as_ref(), details.waiting.first().filter(|_| up));
                tasks += usize::from(task.is_some());
            }
        });
    }
    assert!(corrupted > 0 && tasks > 0);
}

#[test]
fn the_tasks_of_a_finished_job_do_not_count_for_the_next() {
    let crash = json!({ "at_ms": 8000, "do": "crash", "node": 0 });
    let request = json!({ "at_ms": 8100, "do": "request" });
    for (script, done) in [
        (json!([crash]), "8 / 8"),
        (json!([crash, request]), "0 / 8"),
    ] {
        let world = super::recorded(&json!({ "script": script }));
        assert_eq!(figure(world.as_ref(), "map tasks done"), done);
    }
}

#[test]
fn the_task_list_and_the_figures_are_the_view_of_the_namenode() {
    sample_run("team-of-four", |world| {
        let count = |row, fill| {
            let cells = cells(world, 0, row).cells;
            cells.iter().filter(|cell| cell.fill == fill).count()
        };
        let maps = count(0, Fill::Solid);
        let reduces = count(1, Fill::Solid);
        assert_eq!(maps + reduces, metric(world, "tasks") as usize);
        assert_eq!(figure(world, "map tasks done"), format!("{maps} / 8"));
        assert_eq!(figure(world, "reduce tasks done"), format!("{reduces} / 2"));
        let running = count(0, Fill::Tentative) + count(1, Fill::Tentative);
        assert_eq!(running, world.details(NodeId(0)).waiting.len());
    });
    let mut max = 0;
    sample_run("worker-dies-mapping", |world| {
        let under_replicated = metric(world, "short_blocks") as u32;
        assert_eq!(
            figure(world, "under-replicated blocks"),
            under_replicated.to_string()
        );
        max = max.max(under_replicated);
        let text = world.visuals().card(NodeId(0)).spoken();
        assert_eq!(
            text.contains("DN1 dead"),
            metric(world, "taken_for_dead") > 0.0
        );
    });
    assert!(max > 0);
    assert_eq!(
        figure(at("two-masters", 4000).as_ref(), "active NameNodes"),
        "2"
    );
}

#[test]
fn a_stall_names_its_cause() {
    for (preset, ms, cause) in [
        ("master-falls", 3400, "The NameNode is down"),
        ("master-falls", 20_000, "The NameNode is down"),
        ("master-comes-back", 5500, "safe mode"),
        ("master-loses-its-disk", 9000, "lost the file's metadata"),
        ("standby-takes-over", 4500, "No NameNode is active"),
        ("two-masters-and-journals", 5000, "Client 9 cannot reach"),
        ("three-of-three", 15_000, "has no live replica"),
        ("six-hundred-and-thirty-seconds", 60_000, "DataNode 1"),
    ] {
        let text = alert(at(preset, ms).as_ref());
        assert!(text.contains(cause), "{preset}: {text}");
    }
    let down = cells(at("master-falls", 3400).as_ref(), 0, 0).cells;
    assert!(down.len() == 8 && down.iter().all(|cell| cell.fill == Fill::Empty));
}

#[test]
fn there_is_an_alert_at_the_end_exactly_if_a_job_is_unfinished() {
    for preset in SYSTEM.presets {
        let world = quorumscope_testkit::run(&preset.scenario());
        let world = world.as_ref();
        let unfinished = metric(world, "answered") < metric(world, "asked");
        assert_eq!(!alert(world).is_empty(), unfinished, "{}", preset.name);
    }
    for preset in ["team-of-four", "fifteen-words", "straggler", "bad-block"] {
        sample_run(preset, |world| assert_eq!(alert(world), "", "{preset}"));
    }
}

#[test]
fn labels_name_the_block_and_the_counts_that_a_message_carries() {
    let mut checked = [0, 0];
    sample_run("fifteen-words", |world| {
        world.in_flight(&mut |flight| {
            let transit = flight.transit;
            let label = world.visuals().label(&transit);
            let contents = world.contents(transit.message).unwrap();
            match world.kinds()[usize::from(transit.kind)].name {
                "block" => {
                    assert_eq!(label.text.full, format!("block {}", contents["block"]));
                    checked[0] += 1;
                }
                "partition" => {
                    let pairs = label.text.full.split(", ");
                    for (word, count) in pairs.filter_map(|pair| pair.split_once(": ")) {
                        assert_eq!(contents["words"][word].to_string(), count);
                        checked[1] += 1;
                    }
                }
                "heartbeat" | "ack" => assert!(label.faint),
                _ => {}
            }
        });
    });
    assert!(checked[0] > 0 && checked[1] > 0);
}

#[test]
fn racks_are_framed_groups() {
    let tiers = at("rack-goes-dark", 0).visuals().arrangement().tiers;
    let racks = tiers[1].iter();
    let racks = racks.map(|rack| (&*rack.title, rack.slots[0].nodes[0].0, rack.slots.len()));
    assert_eq!(
        racks.collect::<Vec<_>>(),
        [("rack 1", 1, 5), ("rack 2", 6, 5)]
    );
}

#[test]
fn fifteen_words_stores_its_blocks_and_starts_its_maps_within_ten_seconds() {
    let opening = registry::system("hadoop").opening();
    let world = at("fifteen-words", opening.speed.unwrap() as u64 * 10);
    assert_eq!(metric(world.as_ref(), "copies") as u32, 6);
    let history = world.history().iter();
    let begun = history.filter(|entry| matches!(entry.annotation, Annotation::Began(_)));
    assert_eq!(begun.count(), 3);
    assert!(at(opening.preset.unwrap(), opening.thumbnail_ms).in_flight_count() > 0);
}

#[test]
fn datanodes_show_word_counts_during_the_shuffle() {
    let world = at("fifteen-words", 1400);
    let pairs = [1, 2, 3].map(|node| world.visuals().card(NodeId(node)).rows[1].spoken());
    assert_eq!(
        pairs,
        ["the: 3, and: 1", "of: 2, to: 1", "of: 3, and: 1 (+1)"]
    );
}

#[test]
fn output_blocks_are_told_from_input_blocks() {
    let world = at("fifteen-words", 3000);
    let rows = |node| world.visuals().card(NodeId(node)).rows;
    assert_eq!(rows(0)[2].spoken(), "3 input + 2 output blocks");
    let Row::Cells(disk) = &rows(1)[0] else {
        panic!("a DataNode shows its disk first");
    };
    let names = Vec::from_iter(disk.cells.iter().map(|cell| cell.text.full.as_str()));
    assert_eq!(names, ["b1", "b4 out"]);
}

#[test]
fn a_standby_enters_an_epoch_and_not_a_task() {
    let mut world = at("standby-takes-over", 0);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let events = world.event_log().events.iter();
    let mut markers = events.filter_map(|event| Marker::of(event, world.scenario()));
    assert!(markers.any(|marker| marker.kind == MarkerKind::Entered("epoch")));
}
