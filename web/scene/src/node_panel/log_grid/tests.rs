//! Tests that the grid of logs shows what the servers store, stays in its place, and hides what the
//! viewer may not know.

use super::*;
use crate::description::describe;
use crate::stage::draw_stage;
use crate::stage::legibility::{NARROW_FRAME, STAGES, covered, problems, render};
use crate::testing::texts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems::presets;

/// The size of each stage when two runs, or three, stand side by side.
const SHARED_STAGES: [(f32, f32); 2] = [(468.0, 421.0), (312.0, 421.0)];

fn open_preset(name: &str) -> Session {
    Session::open(&presets::find(name).unwrap().scenario())
}

/// Returns the texts in the grid's row of a server, from left to right, or `None` without that row.
fn row(layout: &Layout, scene: &Scene, name: &str) -> Option<String> {
    let panel = layout.node_panel.unwrap();
    let mut all = texts(scene);
    all.retain(|(_, _, area)| panel.intersects(*area));
    let (_, _, head) = *all.iter().find(|(text, ..)| *text == name)?;
    all.retain(|(_, _, area)| area.x > head.x && (area.y - head.y).abs() < 7.0);
    Some(Vec::from_iter(all.iter().map(|(text, ..)| *text)).join(" "))
}

#[test]
fn the_logs_of_figure_7_diverge_and_heal() {
    let mut session = open_preset("figure-7");
    let start = seek(&mut session, Time(0));
    let end = seek(&mut session, Time(500_000));
    for size in STAGES {
        let (layout, scene) = render(&start, size);
        let first = row(&layout, &scene, "S0").unwrap();
        let last = row(&layout, &scene, "S6").unwrap();
        assert!(first.ends_with("1 1 4 4 5 5 6 6 6"), "{first} on {size:?}");
        assert!(last.ends_with("1 1 2 2 2 3 3 3 3 3"), "{last} on {size:?}");
        let (layout, scene) = render(&end, size);
        assert_eq!(row(&layout, &scene, "S6"), row(&layout, &scene, "S0"));
    }
    let spoken = describe(&start, None);
    assert!(
        spoken.contains("S6 ends with entry 11 of term 3"),
        "{spoken}"
    );
}

#[test]
fn the_grid_is_legible_and_shows_the_leader_at_every_size() {
    for nodes in [1, 3, 5, 7, 16, 40] {
        let last = nodes - 1;
        let script = serde_json::json!([{ "at_ms": 1, "do": "time-out", "node": last }]);
        let document = serde_json::json!({ "protocol": "raft", "nodes": nodes, "script": script });
        let mut session = Session::open(&Scenario::from_value(&document).unwrap());
        let start = session.present(Span::ZERO);
        let present = seek(&mut session, Time(400_000));
        assert!(present.actors[last].summary.leads);
        let sizes = STAGES.into_iter().chain(SHARED_STAGES);
        for size in sizes.chain([NARROW_FRAME]) {
            let case = format!("{nodes} on {size:?}");
            let (layout, scene) = render(&present, size);
            let found = [problems(&layout, &scene), covered(&layout, &scene)];
            assert_eq!(found.concat(), [""; 0], "{case}");
            assert_eq!(layout.extent(), size, "{case}");
            assert!(layout == Layout::of(size, &start), "{case}");
            let panel = layout.node_panel.unwrap();
            let mut places = layout.nodes.iter();
            assert!(
                places.all(|node| !node.bounds().intersects(panel)),
                "{case}"
            );
            let leader = row(&layout, &scene, &present.names().short(NodeId(last as u16)));
            assert!(leader.is_some_and(|row| row.starts_with("1 1")), "{case}");
        }
    }
}

#[test]
fn both_leaders_of_a_partition_show_their_terms_on_a_phone() {
    let present = seek(&mut open_preset("leaders-of-two-terms"), Time(3_900_000));
    let (layout, scene) = render(&present, (390.0, 270.0));
    for (leader, term) in [("S0", "1 "), ("S2", "2 ")] {
        let row = row(&layout, &scene, leader).unwrap();
        assert!(row.starts_with(term), "{leader}: {row}");
    }
}

#[test]
fn a_nodes_own_view_and_an_exercise_show_only_the_log_of_the_chosen_server() {
    let mut session = open_preset("figure-7");
    let global = seek(&mut session, Time(0));
    let layout = Layout::of(STAGES[0], &global);
    let shown = |present: &Present, viewpoint: Option<NodeId>| {
        assert!(layout == Layout::of(STAGES[0], present));
        let view = StageView {
            viewpoint: viewpoint.map(|node| (node, &[][..])),
            ..StageView::still(present.now)
        };
        let scene = draw_stage(present, &layout, &view);
        let has_row = |node: &u16| row(&layout, &scene, &format!("S{node}")).is_some();
        let rows = Vec::from_iter((0..7).filter(has_row));
        let sentences = describe(present, viewpoint).matches("The log of").count();
        assert_eq!(sentences, rows.len());
        rows
    };
    assert_eq!(shown(&global, None).len(), 7);
    let own = Some(NodeId(2));
    assert_eq!(shown(&global, own), [0; 0]);
    let selected = ActiveNodes::of(Some(Target::Node(NodeId(4))), None);
    let local = session.present_after(&global, Span::ZERO, selected.seen_through(own));
    assert_eq!(shown(&local, own), [2]);
    session.conceal(Concealment::Secret);
    assert_eq!(shown(&session.present(Span::ZERO), None), [0; 0]);
    let concealed = session.present_after(&global, Span::ZERO, selected);
    assert_eq!(shown(&concealed, None), [4]);
}
