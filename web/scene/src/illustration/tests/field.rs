//! Tests that a field of dots takes few paths, and shows only what its viewer can know.

use super::*;
use crate::Seg;

/// Returns the segments of all paths whose style is `wanted`.
fn segments(scene: &Scene, wanted: fn(Option<Ink>, f32) -> bool) -> Vec<Seg> {
    let paths = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Path {
            segs, fill, stroke, ..
        } if wanted(*fill, stroke.map_or(0.0, |stroke| stroke.1)) => Some(segs),
        _ => None,
    });
    paths.flatten().copied().collect()
}

/// Returns an instant of a push epidemic at which the calls of its fifth round are in flight.
fn epidemic() -> Present {
    let fields = r#""protocol": "gossip", "nodes": 1000, "settings": { "spread": "push" }"#;
    seek(&mut open(fields), Time(1_001_000))
}

#[test]
fn a_thousand_calls_take_few_paths_and_only_news_is_bold() {
    let present = epidemic();
    let (layout, scene) = render(&present, STAGES[0]);
    assert_eq!(problems(&layout, &scene), [""; 0]);
    assert!(scene.marks.len() < 100, "{}", scene.marks.len());
    assert!(has_text(&scene, "predicted"));
    let news = present
        .board
        .labels
        .iter()
        .filter(|label| !label.faint)
        .count();
    let bold = segments(&scene, |_, width| width > 2.0);
    assert!((1..=16).contains(&news), "{news}");
    assert_eq!(
        bold.iter()
            .filter(|segment| matches!(segment, Seg::Quad(..)))
            .count(),
        news
    );
}

#[test]
fn a_node_sees_only_its_own_infection() {
    let present = epidemic();
    let (layout, scene) = render(&present, STAGES[0]);
    let filled = |scene: &Scene| {
        let segs = segments(scene, |fill, _| matches!(fill, Some(Ink::Kind(_))));
        segs.iter()
            .filter(|seg| matches!(seg, Seg::Arc(..)))
            .count()
    };
    let view = StageView {
        viewpoint: Some((NodeId(0), &[])),
        ..StageView::still(present.now)
    };
    assert!(filled(&scene) > 10);
    assert_eq!(filled(&draw_stage(&present, &layout, &view)), 1);
}
