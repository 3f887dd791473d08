//! Tests that each sign on the stage means one thing.

use super::*;
use crate::action::{Navigation, Pointer, UiAction};
use crate::ui::Picture;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_scene::signs::{Sign, Symbol};
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::{Mark, Scene};
use quorumscope_session::target::Target;

impl Page {
    fn stage(&mut self) -> Scene {
        self.finish(External::Resized {
            size: (936.0, 420.0),
            text_scale: 1.0,
            narrow: false,
        });
        let view = &self.state.view;
        draw_stage(&view.present, &view.layout(), &self.state.stage_view())
    }

    fn has_text(&mut self, part: &str) -> bool {
        let mut marks = self.stage().marks.into_iter();
        marks.any(|mark| matches!(mark, Mark::Text { text, .. } if text.contains(part)))
    }
}

#[test]
fn a_symbol_that_is_pointed_at_is_explained() {
    let mut page = Page::open("?autoplay=0");
    page.state.pictures.stage = page.stage().into();
    let crown = Sign::Symbol(Symbol::Crown);
    let (area, _) = page
        .state
        .pictures
        .stage
        .signs()
        .find(|sign| sign.1 == crown)
        .unwrap();
    let [x, y] = [area.center().x, area.center().y]
        .map(|coordinate| coordinate * page.state.ui.viewport.scale);
    page.finish(Action::Pointer(Pointer::Over(Picture::Stage, Some((x, y)))));
    assert_eq!(page.state.view.ui.selection.sign, Some((area, crown)));
    page.finish(Action::Pointer(Pointer::Over(Picture::Stage, None)));
    assert_eq!(page.state.view.ui.selection.sign, None);
}

#[test]
fn a_past_violation_leaves_the_stage_until_the_end() {
    let mut page = Page::open("?preset=one-slow-server&autoplay=0");
    for (ms, is_shown) in [(1170, true), (4917, false)] {
        page.finish(Navigation::PauseAt(Time(ms * 1000)));
        assert_eq!(page.has_text("processed"), is_shown, "{ms}");
    }
    page.finish(Navigation::End);
    assert!(page.has_text("processed"));
}

#[test]
fn a_log_that_lags_has_its_entries_where_the_others_have_them() {
    let document = json!({ "workload": { "requests": 7 }, "script": [{ "do": "crash", "node": 3, "at_ms": 2300 }] });
    let mut page = Page::open(&link_to(&document, &LinkExtras::default()));
    page.finish(Navigation::End);
    let [running, crashed] = [1, 3].map(|node| {
        page.finish(UiAction::Hover(Some(Target::Node(NodeId(node)))));
        let scene = page.stage();
        // The open card is drawn last.
        let x_of = |wanted: &str| {
            scene.marks.iter().rev().find_map(|mark| match mark {
                Mark::Text { text, at, .. } if text == wanted => Some(at.x),
                _ => None,
            })
        };
        (x_of("m4").unwrap() - x_of(&format!("Replica {node}")).unwrap()).round()
    });
    assert_eq!(running, crashed);
}

#[test]
fn a_fork_of_hotstuff_has_both_branches_unless_faults_are_hidden() {
    for (query, is_shown) in [("", true), ("&reveal=0", false)] {
        let mut page = Page::open(&format!("?preset=hotstuff-fork&autoplay=0{query}"));
        page.finish(Navigation::End);
        assert_eq!(page.has_text("committed the upper branch"), is_shown);
    }
}
