//! Tests that the cards, labels and figures of `detector` match the state of the run.

use quorumscope_detector as detector;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::{Card, Hue, Row, Tone, duration};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::{self, presets};
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::{card, labels};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn preset_at(name: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&presets::find(name).expect("a preset").scenario());
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Returns a finished run in which messages take 40 ms.
fn ended(settings: &Value, script: &Value, until_ms: u64) -> Box<dyn World> {
    run(&read(&json!({
        "protocol": "detector",
        "latency": { "model": "constant", "ms": 40 },
        "settings": settings,
        "script": script,
        "until_ms": until_ms,
    })))
}

/// Returns, for each peer in order, whether the card shows it as suspected.
fn shown(card: &Card) -> Vec<bool> {
    if let Row::Cells(row) = &card.rows[0] {
        return row.cells.iter().map(|cell| cell.hue == Hue::RED).collect();
    }
    let meters = card.rows.iter().filter_map(|row| match row {
        Row::Meter { note, .. } => Some(note.full == "suspected"),
        _ => None,
    });
    meters.collect()
}

#[test]
fn cards_and_figures_match_node_details_and_metrics() {
    for preset in detector::SYSTEM.presets {
        let mut world = open(&preset.scenario());
        let end = world.scenario().until.0;
        for part in 1..=23 {
            world.run_until(Time(end * part / 23), u64::MAX);
            let up = |node: u64| {
                let status = world.node_status(NodeId(node as u16));
                status.up && !status.silent
            };
            for node in (0..world.nodes() as u16).filter(|node| up((*node).into())) {
                let card = card(&*world, node);
                let log = world.details(NodeId(node)).log;
                let suspects: Vec<bool> = log.iter().map(|cell| cell.stage == Some(1)).collect();
                assert_eq!(shown(&card), suspects, "{}", preset.name);
                let mut peers = log.iter().zip(&suspects);
                let wrong = peers.any(|(cell, suspected)| *suspected && up(cell.slot - 1));
                assert_eq!(card.spoken().contains("false positive"), wrong);
            }
            let headline = world.visuals().headline();
            let mean = (registry::system("detector").metrics()[0].measure)(&*world);
            let mean = mean.map_or("–".into(), |ms| duration(Span((ms * 1000.0) as u64)));
            assert_eq!(headline.figures[0].value.full, mean);
            let mistakes = metric(&*world, "mistakes").to_string();
            assert_eq!(headline.figures[1].value.full, mistakes);
            assert_eq!(headline.alert, None);
        }
    }
}

#[test]
fn a_meter_shows_the_silence_against_the_timeout() {
    // The last heartbeat of node 3 arrives at 240 ms.
    let crash = json!([{ "at_ms": 250, "do": "crash", "node": 3 }]);
    let world = ended(&json!({}), &crash, 415);
    assert_eq!(
        card(&*world, 0).spoken(),
        "Node 0. N1: 30 %, trusted. N2: 30 %, trusted. N3: 70 %, silent 175 ms. undetected crash: N3"
    );
    assert_eq!(card(&*world, 3).spoken(), "Node 3");
}

#[test]
fn a_concealed_card_does_not_tell_a_crash_from_a_cut_off() {
    for settings in [json!({}), json!({ "mode": "swim", "ack_ms": 90 })] {
        let [mut crashed, mut cut_off] = ["crash", "isolate"].map(|fault| {
            let script = json!([{ "at_ms": 250, "do": fault, "node": 3 }]);
            card(&*ended(&settings, &script, 1015), 0)
        });
        assert_ne!(crashed, cut_off);
        crashed.conceal();
        cut_off.conceal();
        assert_eq!(crashed, cut_off);
        assert_eq!(crashed.tag.full, "suspects N3");
    }
}

#[test]
fn swim_shows_its_indirect_probes_and_its_gossip() {
    let seen = |preset| {
        let mut world = preset_at(preset, 0);
        let mut all = String::new();
        for ms in (2000..6000).step_by(10) {
            world.run_until(Time(ms * 1000), u64::MAX);
            let cards = [0, 1].map(|node| card(&*world, node).spoken());
            all += &format!("{}|{}|", cards.join("|"), labels(&*world).join("|"));
        }
        all
    };
    let helped = seen("second-opinion");
    for text in ["3 × ping-req", "ping-req N1", "ping for N0", "ack from N1"] {
        assert!(helped.contains(text), "{text}");
    }
    assert!(helped.contains("ping N1: ack via N") && !helped.contains("suspect"));
    let alone = seen("no-second-opinion");
    for text in ["no ack", "suspect N1", "N1 alive", "Node 1, incarnation 1"] {
        assert!(alone.contains(text), "{text}");
    }
}

#[test]
fn among_many_peers_the_suspected_come_first_and_the_figures_are_recent() {
    let script = json!([{ "at_ms": 150, "do": "crash", "node": 69 }]);
    let document =
        json!({ "protocol": "detector", "nodes": 70, "until_ms": 500, "script": script });
    let world = run(&read(&document));
    let suspects = shown(&card(&*world, 0));
    assert_eq!(
        (suspects.len(), suspects[0], suspects[1]),
        (69, true, false)
    );
    let figures = world.visuals().headline().figures;
    let mean = Span((metric(&*world, "detection_mean_ms") * 1000.0) as u64);
    assert_eq!(figures[0].value.full, duration(mean));
    assert_eq!(figures[1].label, "false positives");
    let mut running = quorumscope_engine::world::open(&read(&document));
    running.run_until(Time(400_000), u64::MAX);
    let figures = running.visuals().headline().figures;
    assert_eq!(figures[1].label, "recent false positives");
}

#[test]
fn the_alert_is_raised_once_no_node_is_left() {
    let alert = |crashes: u16| {
        let crash = |node| json!({ "at_ms": 100, "do": "crash", "node": node });
        let world = ended(&json!({}), &(0..crashes).map(crash).collect(), 500);
        world.visuals().headline().alert.map(|alert| alert.full)
    };
    assert_eq!(alert(3), None);
    assert_eq!(alert(4).unwrap(), "All nodes are down");
}

#[test]
fn the_opening_run_detects_a_crash_within_ten_seconds_and_then_errs() {
    let opening = registry::system("detector").opening();
    let preset = opening.preset.unwrap();
    let world = preset_at(preset, (opening.speed.unwrap() * 8.0) as u64);
    for node in 0..3 {
        assert_eq!(card(&*world, node).tag.full, "suspects N3");
    }
    assert_eq!(metric(&*world, "mistakes"), 0.0);
    let still = preset_at(preset, opening.thumbnail_ms);
    assert_eq!(card(&*still, 0).tag.full, "suspects N1, N3");
    assert_eq!(still.visuals().headline().figures[1].value.tone, Tone::Bad);
    assert!(labels(&*still).contains(&"late heartbeat".into()));
}
