//! Tests that queues, losses and lagging nodes are drawn in the right places.

mod marks;
mod narrow;
mod pictures;
mod quantities;
mod rings;
mod voters;

use super::super::Mark;
use super::*;
use crate::Ink;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{DropReason, Transit};
use quorumscope_session::present::FlashKind;
use quorumscope_session::session::Session;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_systems::presets;

const SIZE: (f32, f32) = (912.0, 380.0);

fn render(present: &Present, layout: &Layout) -> Scene {
    let view = StageView::still(present.now);
    draw_stage(present, layout, &view)
}

/// Returns the first instant of a preset that meets a condition, with its layout and its scene.
fn run_until(preset: &str, predicate: impl Fn(&Present) -> bool) -> (Present, Layout, Scene) {
    quorumscope_systems::add(quorumscope_systems::FIRST);
    let preset = presets::find(preset).expect("a preset");
    let mut session = Session::open(&preset.scenario());
    for _ in 0..20_000 {
        session.step(StepUnit::Event, StepDirection::Forward, 1);
        session.continue_move(&mut || true);
        let present = session.present(Span::ZERO);
        if predicate(&present) {
            let layout = Layout::of(SIZE, &present);
            let scene = render(&present, &layout);
            return (present, layout, scene);
        }
    }
    panic!("it never is so");
}

fn has_text(scene: &Scene, wanted: &str) -> bool {
    let is = |mark: &Mark| matches!(mark, Mark::Text { text, .. } if text == wanted);
    scene.marks.iter().any(is)
}

#[test]
fn buffers_and_queues_show_their_occupancy() {
    let half =
        |held: Option<(u64, u64)>| held.is_some_and(|(used, capacity)| used > 0 && used < capacity);
    let (present, _, scene) = run_until("receive-buffer", |present| {
        present
            .actors
            .iter()
            .any(|actor| half(actor.status.arriving))
    });
    let mut held = present
        .actors
        .iter()
        .filter_map(|actor| actor.status.arriving);
    let (used, capacity) = held.find(|held| half(Some(*held))).expect("a buffer");
    assert!(has_text(&scene, &format!("{used}/{capacity}")));
    let (present, _, scene) = run_until("router-queue", |present| {
        present
            .actors
            .iter()
            .any(|actor| half(actor.status.leaving))
    });
    let mut held = present
        .actors
        .iter()
        .filter_map(|actor| actor.status.leaving);
    let (used, capacity) = held.find(|held| half(Some(*held))).expect("a queue");
    assert!(has_text(&scene, &format!("{used}/{capacity}")));
}

/// Returns the centres of the crosses that mark dropped messages.
fn crosses(scene: &Scene) -> Vec<crate::geometry::Point> {
    let stroke = |mark: &Mark| match mark {
        Mark::Path {
            segs,
            stroke: Some((Ink::Bad, width)),
            ..
        } if *width == 2.5 => match segs.as_slice() {
            [super::super::Seg::Move(from), super::super::Seg::Line(to)] => {
                Some(from.lerp(*to, 0.5))
            }
            _ => None,
        },
        _ => None,
    };
    scene.marks.iter().filter_map(stroke).collect()
}

fn lost(present: &Present, wanted: DropReason) -> Option<Transit> {
    present.flashes.iter().find_map(|flash| match flash.kind {
        FlashKind::Lost(transit, reason) if reason == wanted => Some(transit),
        _ => None,
    })
}

#[test]
fn drops_are_marked_where_they_occur() {
    for (preset, reason, at_sender) in [
        ("router-queue", DropReason::RouterQueueOverflow, true),
        ("receive-buffer", DropReason::ReceiveBufferOverflow, false),
    ] {
        let (present, layout, scene) = run_until(preset, |present| lost(present, reason).is_some());
        let transit = lost(&present, reason).expect("a loss");
        let distance = |node: NodeId| {
            let place = layout.nodes[node.index()];
            let crosses = crosses(&scene).into_iter();
            let near =
                crosses.map(|cross| place.bounds().gap(Rect::from_center(cross, (0.0, 0.0))));
            near.fold(f32::MAX, f32::min)
        };
        let (own, other) = if at_sender {
            (distance(transit.from), distance(transit.to))
        } else {
            (distance(transit.to), distance(transit.from))
        };
        assert!(
            own < 30.0 && own < other,
            "{preset}: {own} from its place, {other} from the other"
        );
    }
}

#[test]
fn straggler_in_a_large_cluster_is_labelled() {
    let document = r#"{ "nodes": 100, "script": [{ "do": "crash", "node": 57 }] }"#;
    let scenario = Scenario::parse(document).expect("a sound scenario");
    let mut session = Session::open(&scenario);
    session.seek(scenario.until);
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    let max = present.actors[0].summary.done;
    assert!(max >= 2, "there is something to lag behind");
    let scene = render(&present, &Layout::of((640.0, 250.0), &present));
    assert!(has_text(&scene, "R57") && has_text(&scene, "Crashed") && !has_text(&scene, "R56"));
}

#[test]
fn a_lag_of_one_counts_only_if_rare() {
    let scenario = Scenario::parse(r#"{ "nodes": 30 }"#).unwrap();
    let mut present = Session::open(&scenario).present(Span::ZERO);
    let mut with = |done: &dyn Fn(usize) -> u64| {
        let replicas = present.actors[..30].iter_mut().enumerate();
        replicas.for_each(|(index, actor)| actor.summary.done = done(index));
        present.stragglers()
    };
    assert_eq!(with(&|_| 5), []);
    assert_eq!(
        with(&|index| if index == 7 { 4 } else { 5 }),
        [(NodeId(7), 1)]
    );
    assert_eq!(with(&|index| 4 + index as u64 % 2), [], "all are about to");
    assert_eq!(
        with(&|index| if index == 7 { 1 } else { 4 + index as u64 % 2 }),
        [(NodeId(7), 4)]
    );
}

#[test]
fn among_many_nodes_messages_become_dots_sooner() {
    let dense = |nodes: u16, flights: usize| {
        let scenario = Scenario::parse(&format!(r#"{{ "nodes": {nodes} }}"#)).unwrap();
        let mut session = Session::open(&scenario);
        session.seek(quorumscope_engine::base::time::Time(70_000));
        session.continue_move(&mut || true);
        let mut present = session.present(Span::ZERO);
        present.flights = vec![present.flights[0]; flights];
        present.is_dense()
    };
    assert_eq!(
        [dense(7, 70), dense(31, 60), dense(31, 70)],
        [false, false, true]
    );
}
