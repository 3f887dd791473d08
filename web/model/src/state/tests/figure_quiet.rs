//! Tests that the stage of a live figure draws what the current step is about.

use super::{CONTROLLERS, Page};
use crate::address;
use crate::state::features::figure::Illustrating;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::{Ink, Mark};

fn figure(query: &str) -> Page {
    let mut page = Page::open(query);
    page.state.install(CONTROLLERS.len(), &Illustrating);
    page.settle();
    page
}

#[test]
fn a_figure_at_rest_quiets_what_its_sentence_leaves_out() {
    let page = figure("?preset=read-after-restart&figure");
    let present = &page.state.view.present;
    let own = page.state.stage_view();
    let layout = Layout::of((640.0, 296.0), present);
    let whole = StageView {
        spotlight: None,
        ..own
    };
    assert!(own.is_resting);
    assert_ne!(
        draw_stage(present, &layout, &own),
        draw_stage(present, &layout, &whole)
    );
}

#[test]
fn the_steps_of_an_opening_name_the_nodes_and_messages_of_their_sentences() {
    // Each case has the preset, the step, and how many nodes and messages the step names. A step
    // that names no node is about all nodes.
    let cases = [
        ("hotstuff-phases", 5, (4, 21)),
        ("vector-tells", 4, (3, 2)),
        ("vector-tells", 5, (0, 1)),
        ("own-set", 0, (0, 0)),
        ("own-set", 3, (3, 0)),
        ("four-slow-links", 2, (2, 1)),
    ];
    for (preset, index, expected) in cases {
        let scenario = address::read(&format!("?preset={preset}"))
            .unwrap()
            .scenario;
        let mut world = world::open(&scenario);
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        let account = super::experiments::written(world.scenario()).expect(preset);
        let step = account.lead.get(index).unwrap_or(&account.point);
        let named = (step.nodes.len(), step.messages.len());
        assert_eq!(named, expected, "{preset}: {}", step.sentence);
    }
}

#[test]
fn a_figure_of_votes_says_who_has_voted() {
    let page = figure("?preset=lying-primary&figure&view=votes");
    let text = page.state.view.stage_description();
    assert!(text.contains("(R0, R3)"), "{text}");
    let page = figure("?preset=caching&figure&view=votes");
    assert_eq!(
        page.notice(),
        "view=votes needs a system that counts votes."
    );
}

#[test]
fn a_traitor_whose_lie_has_misled_the_named_node_is_drawn_in_full() {
    let page = figure("?preset=three-generals-liar&figure");
    let present = &page.state.view.present;
    let layout = Layout::of((640.0, 296.0), present);
    let scene = draw_stage(present, &layout, &page.state.stage_view());
    let is_inverted = |mark: &Mark| {
        matches!(
            mark,
            Mark::Text {
                ink: Ink::OnTraitor,
                ..
            }
        )
    };
    assert!(scene.marks.iter().any(is_inverted));
}
