//! Tests that the cards, labels and figures of `cache` match the state of its run.

use quorumscope_cache::SYSTEM;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::consistency::{of_run, stale};
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::declarations::opening::OpeningPanel;
use quorumscope_engine::drawing::stage::{Cell, Fill, Row, duration};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::finish;
use quorumscope_testkit::inspect::{advance, card, figure};

fn at(preset: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&find(preset).expect("a preset").scenario());
    advance(world.as_mut(), ms);
    world
}

fn entries(world: &dyn World, node: u16) -> Vec<Cell> {
    match card(world, node).rows.remove(0) {
        Row::Cells(row) => row.cells,
        other => panic!("{other:?} are no entries"),
    }
}

/// Returns the version of a key in a node's details.
fn version(world: &dyn World, node: u16, key: u64) -> Option<u64> {
    let log = world.details(NodeId(node)).log;
    log.iter().find(|cell| cell.slot == key + 1)?.digest
}

#[test]
fn entries_match_node_details_and_are_flagged_when_stale() {
    for preset in ["hit-miss-stale", "yesterdays-news", "lost-invalidation"] {
        let mut world = at(preset, 0);
        let mut flagged = 0;
        for ms in (100..5000).step_by(100) {
            advance(world.as_mut(), ms);
            let world = world.as_ref();
            for node in 0..4 {
                for cell in entries(world, node) {
                    let key = cell.key.unwrap();
                    let newest = version(world, 0, key).unwrap_or(0);
                    let own = version(world, node, key).unwrap_or(0);
                    let valid = cell.fill == Fill::Solid;
                    let shown = if own == 0 { " = 0" } else { " = " };
                    assert!(!valid || cell.text.full.contains(shown));
                    assert!(!valid || cell.description.contains(&format!("version {own}")));
                    assert_eq!(cell.flag.is_some(), valid && own < newest, "{preset} {ms}");
                    flagged += usize::from(cell.flag.is_some());
                }
            }
        }
        assert!(flagged > 10, "{preset}");
    }
}

#[test]
fn a_ttl_bar_runs_out_by_the_clock_of_its_cache() {
    // The first fetch of each cache begins at 20 ms.
    let level = |preset, ms, node| {
        let cells = entries(at(preset, ms).as_ref(), node);
        cells
            .iter()
            .filter_map(|cell| cell.level)
            .fold(1.0, f32::min)
    };
    assert!((level("hit-miss-stale", 420, 2) - 0.5).abs() < 0.01);
    assert!((level("slow-clock-at-the-edge", 1020, 2) - 0.5).abs() < 0.01);
    assert!((level("slow-clock-at-the-edge", 1020, 1) - 0.75).abs() < 0.01);
    let expired = entries(at("no-answer-without-origin", 7000).as_ref(), 1);
    assert!(expired.iter().all(|cell| cell.fill == Fill::Tentative));
    assert!(entries(at("tokyo-goes-dark", 16_000).as_ref(), 3).is_empty());
}

#[test]
fn figures_equal_the_metrics_while_the_window_holds_the_whole_run() {
    for preset in [
        "hit-miss-stale",
        "yesterdays-news",
        "told-of-changes",
        "old-is-better-than-none",
        "a-lease-runs-out",
    ] {
        let mut world = at(preset, 0);
        for ms in [1000, 3000, 5000, 12_000] {
            advance(world.as_mut(), ms);
            let world = world.as_ref();
            let hit = (metric(world, "hit") * 100.0).round();
            assert_eq!(figure(world, "hit ratio"), format!("{hit} %"), "{preset}");
            let count = stale(&of_run(world)).len().to_string();
            assert_eq!(figure(world, "stale reads"), count, "{preset} at {ms}");
        }
    }
    let world = at("without-edges", 3000);
    let median = Span((metric(world.as_ref(), "latency_p50_ms") * 1000.0) as u64);
    assert_eq!(
        figure(world.as_ref(), "median GET latency"),
        duration(median)
    );
}

#[test]
fn figures_of_a_long_run_are_recent_until_it_ends_and_hold_nothing_of_the_future() {
    let mut world = at("one-cache-less", 7300);
    assert_eq!(figure(world.as_ref(), "GETs"), "last 240");
    let recent = figure(world.as_ref(), "recent hit ratio").replace(" %", "");
    assert!(recent.parse::<f64>().unwrap() < metric(world.as_ref(), "hit") * 100.0 - 15.0);
    let shown = |world: &dyn World| (world.visuals().headline(), card(world, 0), card(world, 6));
    let kept = world.save();
    let before = shown(world.as_ref());
    finish(world.as_mut());
    let whole = format!("{:.0} %", metric(world.as_ref(), "hit") * 100.0);
    assert_eq!(figure(world.as_ref(), "hit ratio"), whole);
    assert_eq!(figure(world.as_ref(), "GETs"), "8000");
    let load = format!("mean load {:.0} /s", metric(world.as_ref(), "origin_per_s"));
    assert!(format!("{:?}", card(world.as_ref(), 0)).contains(&load));
    world.load(&kept);
    assert_eq!(shown(world.as_ref()), before);
}

#[test]
fn clients_stand_under_their_cache_and_links_give_the_round_trip() {
    let world = at("tokyo-goes-dark", 0);
    let arrangement = world.visuals().arrangement();
    let slots = arrangement.tiers[2][0].slots.iter();
    let clients: Vec<Vec<u16>> = slots
        .map(|slot| slot.nodes.iter().map(|node| node.0).collect())
        .collect();
    assert_eq!(clients, [[4, 7], [5, 8], [6, 9]]);
    let links = arrangement.links.unwrap();
    let tokyo = links
        .iter()
        .find(|link| link.ends == (NodeId(0), NodeId(3)));
    assert_eq!(tokyo.unwrap().label, "146 ms round trip");
}

#[test]
fn only_the_loss_of_the_origin_raises_the_alert() {
    for preset in SYSTEM.presets {
        let mut world = at(preset.name, 0);
        for ms in [2500, 6500] {
            advance(world.as_mut(), ms);
            let alert = world.visuals().headline().alert;
            let down = preset.name == "no-answer-without-origin" && ms > 3000;
            assert_eq!(alert.is_some(), down, "{} at {ms}", preset.name);
        }
    }
}

#[test]
fn a_client_that_is_stuck_shows_its_request_and_not_its_last_hit() {
    let world = at("a-lease-runs-out", 2800);
    let spoken = card(world.as_ref(), 4).spoken();
    assert!(spoken.contains("put x = ") && spoken.contains(" · 800 ms"));
    assert!(card(world.as_ref(), 0).spoken().contains("1 put waits"));
}

#[test]
fn hit_miss_stale_shows_a_miss_a_hit_and_a_stale_read_within_ten_seconds() {
    let opening = registry::system("cache").opening();
    let mut world = at("hit-miss-stale", 0);
    let mut seen = String::new();
    let mut own = String::new();
    for ms in (0..=opening.speed.unwrap() as u64 * 10).step_by(10) {
        advance(world.as_mut(), ms);
        for node in 0..7 {
            let mut card = card(world.as_ref(), node);
            seen += &card.spoken();
            card.conceal();
            own += &card.spoken();
        }
        world.in_flight(&mut |flight| seen += &world.visuals().label(&flight.transit).text.full);
    }
    for text in [
        "miss · 130 ms",
        "hit · 40 ms, stale",
        "fetch x",
        "put x",
        "x = 0 · hit",
    ] {
        assert!(seen.contains(text), "{text}");
    }
    assert!(!own.contains("stale"));
}

#[test]
fn the_hit_ratio_chart_is_no_square_wave() {
    let OpeningPanel::Chart(place) = registry::system("cache").opening().panel else {
        panic!("the opening has a chart");
    };
    let ChartSource::Run(plot) = SYSTEM.charts[usize::from(place)].plot else {
        panic!("it is a chart of the run");
    };
    let ChartShape::Curves(curves) = plot(at("yesterdays-news", 12_000).as_ref()).shape else {
        panic!("it has curves");
    };
    let hit = &curves.curves[0];
    assert_eq!(hit.key.name, "hit");
    let later = &hit.points[hit.points.len() / 4..];
    assert!(
        later
            .windows(2)
            .all(|pair| (pair[0].1 - pair[1].1).abs() < 0.25)
    );
    assert!(later.iter().all(|(_, share)| *share > 0.5));
}
