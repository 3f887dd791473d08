//! Tests that each schematic fits over the whole range of its sliders, and shows the true state of
//! its run.

mod topics;
mod words;

use super::*;
use crate::description::describe;
use crate::stage::legibility::{NARROW_FRAME, STAGES, covered, problems, render};
use crate::testing::texts;
use crate::{Ink, Mark, Seg};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::schematic::TaskState;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems::{LISTED, presets};
use serde_json::{Value, json};

/// Returns the instant at `ms` milliseconds of a preset in which some fields are replaced.
fn run(preset: &str, changes: &Value, ms: u64) -> Present {
    let mut document: Value =
        serde_json::from_str(presets::find(preset).unwrap().document).unwrap();
    for (name, value) in changes.as_object().unwrap() {
        match value.as_object() {
            Some(fields) => fields
                .iter()
                .for_each(|(field, value)| document[name][field] = value.clone()),
            None => document[name] = value.clone(),
        }
    }
    seek(
        &mut Session::open(&Scenario::from_value(&document).unwrap()),
        Time(ms * 1000),
    )
}

fn data<T: 'static>(present: &Present) -> &T {
    present
        .board
        .schematic
        .as_ref()
        .unwrap()
        .data
        .downcast_ref()
        .unwrap()
}

fn count(present: &Present, wanted: &str) -> usize {
    texts(&render(present, STAGES[0]).1)
        .iter()
        .filter(|(text, ..)| *text == wanted)
        .count()
}

/// Counts the separate lines of a colour.
fn strokes(present: &Present, wanted: Ink) -> usize {
    let marks = render(present, STAGES[0]).1.marks.into_iter();
    let lines = marks.flat_map(|mark| match mark {
        Mark::Path {
            segs,
            stroke: Some((ink, _)),
            fill: None,
            ..
        } if ink == wanted => segs,
        _ => Vec::new(),
    });
    lines.filter(|seg| matches!(seg, Seg::Move(_))).count()
}

#[test]
fn every_demo_is_legible_and_breakable_over_the_range_of_its_sliders() {
    for demo in LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).demos())
    {
        let opening = presets::find(demo.name).unwrap().scenario();
        let (first, others) = demo.sliders.split_first().unwrap();
        let mut runs = Vec::from_iter(
            first
                .values
                .iter()
                .map(|value| first.with(&opening, *value)),
        );
        let largest = runs.last().unwrap().clone();
        for slider in others {
            runs.extend(
                [0, slider.values.len() - 1].map(|end| slider.with(&largest, slider.values[end])),
            );
        }
        for (index, scenario) in runs.iter().enumerate() {
            let mut session = Session::open(scenario);
            for present in [130, 1290, 2650, 8000].map(|ms| seek(&mut session, Time(ms * 1000))) {
                for size in STAGES.into_iter().chain([NARROW_FRAME]) {
                    let (layout, scene) = render(&present, size);
                    let case = format!("{} {index} at {} on {size:?}", demo.name, present.now);
                    assert!(layout.schematic.is_some(), "{case}");
                    assert_eq!(
                        [problems(&layout, &scene), covered(&layout, &scene)].concat(),
                        [""; 0],
                        "{case}"
                    );
                    for (node, place) in (0..scenario.servers()).zip(&layout.nodes) {
                        assert!(
                            scene.hits(place.at).contains(&Target::Node(NodeId(node))),
                            "{case}"
                        );
                    }
                }
            }
            session.conceal(Concealment::Secret);
            assert!(session.present(Span::ZERO).board.schematic.is_none());
        }
    }
}

#[test]
fn an_overloaded_queue_is_full_and_each_failure_is_a_cross() {
    for (servers, full, failed) in [(1, 1, 34), (3, 0, 0)] {
        let [busy, ended] =
            [2030, 9000].map(|ms| run("scaling", &json!({ "cast": { "servers": servers } }), ms));
        assert_eq!(count(&busy, "full"), full);
        assert_eq!(
            [Ink::Good, Ink::Bad].map(|ink| strokes(&ended, ink)),
            [60 - failed, 2 * failed]
        );
    }
}

#[test]
fn each_core_shows_the_progress_of_its_own_request() {
    // Requests of 200 ms arrive every 71 ms, from 100 ms on.
    let present = run("scaling", &json!({ "settings": { "cores": 4 } }), 250);
    let cores = data::<ServiceQueues>(&present).machines[1].cores.iter();
    let done =
        Vec::from_iter(cores.map(|core| core.map(|(_, done)| (done * 200.0).round() as u32)));
    assert_eq!(done, [Some(150), Some(79), Some(7), None]);
}

#[test]
fn a_cache_shortens_the_latency_and_keeps_an_old_version() {
    let said = |changes| describe(&run("caching", &changes, 2500), None);
    assert!(said(json!({})).contains("Tokyo, last reads: 146 ms, 146 ms, 146 ms."));
    assert!(
        said(json!({ "cast": { "edges": 3 }, "latency": { "of": [0, 1, 2, 3, 1, 2, 3] } }))
            .contains("Tokyo, last reads: 30 ms, 30 ms, 30 ms.")
    );
    let written = json!({ "cast": { "edges": 3 }, "latency": { "of": [0, 1, 2, 3, 1, 2, 3] }, "script": [{ "at_ms": 1000, "do": "write" }] });
    for (ms, version, stale) in [
        (900, Hue::BLUE, 0),
        (2500, Hue::BLUE, 6),
        (6000, Hue::ORANGE, 0),
    ] {
        let present = run("caching", &written, ms);
        let last = data::<Caches>(&present).reads.last().unwrap();
        assert_eq!((last.version, last.is_stale), (Some(version), stale > 0));
        let marked = count(&present, "stale") + count(&present, "30 ms, stale");
        assert_eq!(marked, stale);
    }
}

#[test]
fn the_drawn_sums_are_what_the_client_reads() {
    let mut jobs = 0;
    for preset in registry::system("hadoop").presets() {
        let mut session = Session::open(&preset.scenario());
        if session.present(Span::ZERO).board.schematic.is_none() {
            continue;
        }
        let present = seek(&mut session, Time(30_000_000));
        let job = data::<Job>(&present);
        let done = job
            .tasks
            .iter()
            .filter(|task| task.is_reduce && task.state == TaskState::Done);
        let sums = Vec::from_iter(done.flat_map(|task| &task.counts));
        assert!(
            job.result.iter().all(|count| sums.contains(&count)),
            "{}",
            preset.name
        );
        jobs += usize::from(!job.result.is_empty());
    }
    assert!(jobs > 12, "{jobs}");
}

#[test]
fn the_shuffle_stays_and_a_lost_task_moves_to_a_copy() {
    let [mapping, ended] =
        [1000, 9000].map(|ms| run("parallelism", &json!({ "cast": { "workers": 3 } }), ms));
    // Deer occurs in two blocks, and its sum goes to the client.
    assert_eq!(
        [&mapping, &ended].map(|present| (
            strokes(present, Ink::Kind(Hue::SKY.0)),
            count(present, "Deer 2")
        )),
        [(0, 0), (3, 2)]
    );
    let crash = json!({ "cast": { "workers": 3 }, "script": [{ "at_ms": 1000, "do": "crash", "node": 3 }] });
    let present = run("parallelism", &crash, 9000);
    let said = describe(&present, None);
    assert!(
        said.contains("map 3 on DN3: lost. map 3 on DN1: Deer 1, Bear 1, Car 1."),
        "{said}"
    );
    assert_eq!(
        strokes(&present, Ink::Bad),
        2 + 4,
        "one arrow with its head, and the cross of the crashed node"
    );
}

#[test]
fn the_words_of_the_demo_are_whole_on_a_phone_too() {
    for workers in 1..=3 {
        let changes = json!({ "cast": { "workers": workers } });
        let present = run("parallelism", &changes, 9000);
        for size in STAGES.into_iter().chain([NARROW_FRAME]) {
            let scene = render(&present, size).1;
            let all = texts(&scene);
            let count = |wanted| all.iter().filter(|(text, ..)| *text == wanted).count();
            let found = ["River", "River 1", "River 2"].map(count);
            assert_eq!(found, [count("Deer"), 2, 2], "{workers} on {size:?}");
            assert_eq!(count("Shuffle"), 1, "{workers} on {size:?}");
            assert!(found[0] >= 2, "{workers} on {size:?}");
        }
    }
}

#[test]
fn the_client_has_whole_words_where_there_is_room_and_no_block_has_only_some() {
    let storing = run("parallelism", &json!({}), 10);
    for size in &STAGES[..2] {
        let scene = render(&storing, *size).1;
        let all = texts(&scene);
        let rivers = all.iter().filter(|(text, ..)| *text == "River");
        assert_eq!(rivers.count(), 2, "{size:?}");
    }
    // Deer and Bear are in the same blocks.
    let crowded = run("parallelism", &json!({ "cast": { "workers": 8 } }), 9000);
    let scene = render(&crowded, (390.0, 300.0)).1;
    let all = texts(&scene);
    let count = |wanted| all.iter().filter(|(text, ..)| *text == wanted).count();
    assert_eq!(count("Deer"), count("Bear"));
}

#[test]
fn the_number_of_a_task_without_words_is_not_taken_for_a_count() {
    let scene = render(&run("deer-bear-river", &json!({}), 9000), STAGES[2]).1;
    let all = Vec::from_iter(texts(&scene).into_iter().map(|(text, ..)| text));
    assert!(all.contains(&"#1") && !all.contains(&"1"), "{all:?}");
}

#[test]
fn a_map_output_is_lost_with_its_node_until_all_reduces_have_it() {
    for (ms, expected) in [(3000, TaskState::Lost), (20_000, TaskState::Done)] {
        let crash =
            json!({ "script": [{ "at_ms": ms, "do": "crash", "node": 1 }], "until_ms": 30_000 });
        let states =
            [ms - 1, ms + 1].map(|ms| data::<Job>(&run("parallelism", &crash, ms)).tasks[0].state);
        assert_eq!(states, [TaskState::Done, expected]);
    }
}

#[test]
fn a_finished_map_has_a_source_which_may_be_remote() {
    let mut remote = 0;
    for preset in registry::system("hadoop").presets() {
        let present = run(preset.name, &json!({}), 20_000);
        let tasks = present
            .board
            .schematic
            .iter()
            .flat_map(|_| &data::<Job>(&present).tasks);
        for map in tasks.filter(|task| !task.is_reduce && task.state == TaskState::Done) {
            let source = map.source.expect(preset.name);
            // A wiped disk has no block for the line to begin at.
            let job = data::<Job>(&present);
            let mut stored = job.workers[source.index() - job.masters.len()]
                .replicas
                .iter();
            if source != map.node && stored.any(|replica| replica.block == map.number) {
                assert!(
                    has_line(&present, source, map.node),
                    "{}: {}",
                    preset.name,
                    map.number
                );
                remote += 1;
            }
        }
    }
    assert!(remote > 0);
}

/// Returns whether the line of a read goes from the lane of one DataNode to that of another.
fn has_line(present: &Present, from: NodeId, to: NodeId) -> bool {
    let (layout, scene) = render(present, STAGES[0]);
    let is_in = |node: NodeId, y: f32| {
        let distance = |place: &NodePlace| (place.at.y - y).abs();
        let servers = &layout.nodes[..present.servers()];
        let own = distance(&servers[node.index()]);
        servers.iter().all(|other| distance(other) >= own)
    };
    scene.marks.iter().any(|mark| match mark {
        Mark::Path { segs, stroke: Some((Ink::Edge, 1.25)), .. } => {
            matches!(segs[..], [Seg::Move(start), .., Seg::Quad(_, end)] if is_in(from, start.y) && is_in(to, end.y))
        }
        _ => false,
    })
}

#[test]
fn a_reduce_task_that_starts_too_early_shows_its_wrong_sum() {
    let sums = |rule: Value| {
        let settings = json!({ "broken": rule, "reduces": 1, "text": "owl\nowl\nowl" });
        let present = run("parallelism", &json!({ "settings": settings }), 29_000);
        let reduce = data::<Job>(&present)
            .tasks
            .iter()
            .find(|task| task.is_reduce);
        (
            reduce.unwrap().counts[0].1,
            ["owl 2", "owl 3"].map(|sum| count(&present, sum) > 0),
        )
    };
    assert_eq!(sums(Value::Null), (3, [false, true]));
    assert_eq!(sums("reduces-early".into()), (2, [true, false]));
}

#[test]
fn a_stored_block_abridges_its_long_words() {
    let text = "Donaudampfschifffahrtsgesellschaftskapitän Rindfleischetikettierungsüberwachung";
    let present = run(
        "parallelism",
        &json!({ "settings": { "text": text } }),
        1000,
    );
    let scene = render(&present, STAGES[0]).1;
    let shown = Vec::from_iter(texts(&scene).into_iter().map(|(text, ..)| text));
    assert!(!shown.contains(&"D") && !shown.contains(&"R"), "{shown:?}");
    assert!(
        shown
            .iter()
            .any(|text| text.starts_with("Do") && text.contains('…')),
        "{shown:?}"
    );
}

#[test]
fn a_word_is_whole_or_has_an_ellipsis() {
    let text = "quick grey foxes jumped\nlazy sleeping hounds";
    for workers in [1, 3, 8] {
        let changes = json!({ "cast": { "workers": workers }, "settings": { "text": text } });
        let present = run("parallelism", &changes, 29_000);
        for size in STAGES.into_iter().chain([NARROW_FRAME]) {
            for (shown, ..) in texts(&render(&present, size).1) {
                let letters =
                    shown.trim_end_matches(|last: char| last.is_ascii_digit() || last == ' ');
                let is_cut = |word: &str| word != letters && word.starts_with(letters);
                assert!(
                    letters.is_empty() || !text.split_whitespace().any(is_cut),
                    "{shown}"
                );
            }
        }
    }
}

#[test]
fn a_job_leaves_the_room_that_it_does_not_need() {
    let changes = json!({ "settings": { "text": "owl" } });
    let (layout, _) = render(&run("parallelism", &changes, 29_000), STAGES[0]);
    for bounds in layout.cards.iter().chain(&layout.schematic) {
        assert!(bounds.h < 100.0, "{bounds:?}");
    }
}

#[test]
fn any_text_is_legible() {
    let many = Vec::from_iter((0..32).map(|word| format!("w{word}"))).join(" ");
    for text in [
        "a",
        "<b>&amp; 日本語 🦀\nÄ ä",
        "Donaudampfschifffahrtsge x",
        "at https://example.org/course/notes/",
        &"山川".repeat(1000),
        &many,
        &"to be or not\n".repeat(12),
    ] {
        for (workers, ms) in [(1, 100), (1, 29_000), (3, 1500), (8, 9000)] {
            let present = run(
                "parallelism",
                &json!({ "cast": { "workers": workers }, "settings": { "text": text } }),
                ms,
            );
            for (layout, scene) in [STAGES[0], NARROW_FRAME].map(|size| render(&present, size)) {
                assert!(layout.schematic.is_some());
                assert_eq!(problems(&layout, &scene), [""; 0], "{text} on {workers}");
            }
        }
    }
}

#[test]
fn quorums_overlap_unless_they_are_too_small() {
    for (r, word, sentence) in [
        (2, "in both", "read quorum: R0, R1. in both: R1."),
        (1, "no overlap", "read quorum: R0. no overlap."),
    ] {
        let present = run("write-then-read", &json!({ "settings": { "r": r } }), 760);
        assert!(describe(&present, None).contains(&format!("write quorum: R1, R2. {sentence}")));
        // Replica 0 has v2 by now, but its reply stays.
        assert_eq!(
            [word, "read quorum", "write quorum", "v1"].map(|text| count(&present, text)),
            [1; 4]
        );
    }
}

#[test]
fn an_incomplete_write_does_not_inherit_the_outline() {
    let script = json!({ "script": [
        { "at_ms": 0, "do": "write", "key": "x", "value": 1 },
        { "at_ms": 500, "do": "write", "key": "x", "value": 2 },
    ], "latency": { "model": "constant", "ms": 50 } });
    for (ms, earlier) in [(400, 0), (670, 1), (800, 0)] {
        assert_eq!(
            count(&run("write-then-read", &script, ms), "earlier write quorum"),
            earlier,
            "{ms}"
        );
    }
}

#[test]
fn a_receive_buffer_has_its_name_where_there_is_room() {
    let script = json!({ "script": [{ "do": "omit", "node": 0, "direction": "receive", "cause": "receive-buffer-overflow", "capacity": 4, "service_ms": 10 }] });
    for preset in ["scaling", "caching", "write-then-read"] {
        assert_eq!(count(&run(preset, &script, 300), "buffer"), 1, "{preset}");
    }
}

#[test]
fn the_generals_keep_a_spoke_for_each_order_of_a_traitor() {
    for (ms, attack, retreat) in [(99, 0, 0), (200, 0, 2)] {
        let present = run("four-generals-liar", &json!({}), ms);
        let arrows = &data::<Arrows>(&present).received;
        assert_eq!(
            [0, 1].map(|order| arrows.iter().filter(|(.., kind)| *kind == order).count()),
            [attack, retreat]
        );
        assert_eq!(strokes(&present, Ink::Kind(Hue::ORANGE.0)), retreat);
    }
}

#[test]
fn on_a_phone_every_word_of_a_result_has_its_count() {
    let mut session = Session::open(&Scenario::parse(r#"{ "protocol": "hadoop" }"#).unwrap());
    let present = seek(&mut session, Time(20_000_000));
    let counted = |size| {
        let (layout, scene) = render(&present, size);
        let client = layout.nodes.last().unwrap().card.unwrap().rect;
        let has_count = |text: &str| text.contains(' ') && text.ends_with(char::is_numeric);
        let all = texts(&scene).into_iter();
        all.filter(|(text, _, bounds)| client.contains(bounds.center()) && has_count(text))
            .count()
    };
    assert_eq!(counted((390.0, 380.0)), 12);
}
