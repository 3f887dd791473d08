//! Paints the links and messages of the plain stage, on a canvas behind the nodes' cards.
//!
//! The cards are HTML elements that the browser lays out, so their positions are measured from the
//! page before each painting.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_model::plain::picture::draw;
use quorumscope_model::plain::{PlainRun, SecondRun};
use quorumscope_model::state::State;
use quorumscope_model::study::{Phase, StepRuns};
use quorumscope_scene::Scene;
use quorumscope_scene::geometry::rect;
use quorumscope_session::present::Present;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::NodeRef;

thread_local! {
    static SURFACE: RefCell<Surface> = RefCell::default();
    static SECOND: RefCell<SecondRun> = RefCell::default();
}

/// Returns the screen's second run at the time `now`, if the screen shows two runs.
pub(super) fn second_run(runs: &StepRuns, now: Time) -> Option<(PlainRun, Present)> {
    let scenario = runs.screen.second.as_ref()?;
    Some(SECOND.with_borrow_mut(|second| second.at(scenario, now)))
}

/// Returns the `ref` of the canvas.
pub(super) fn canvas() -> NodeRef {
    SURFACE.with_borrow(|surface| surface.node.clone())
}

pub(super) fn paint(state: &State, theme: &Rc<Theme>) {
    SURFACE.with_borrow_mut(|surface| {
        let canvas = surface.node.clone();
        surface.show(state.pictures.version, theme, &mut |_| {
            scene(state, theme, &canvas).unwrap_or_default()
        });
    });
}

/// Builds the scene for each shown run, from the measured positions of its cards.
fn scene(state: &State, theme: &Theme, canvas: &NodeRef) -> Option<Scene> {
    let stage = canvas.cast::<Element>()?.parent_element()?;
    let origin = stage.get_bounding_client_rect();
    // Convert an element's box to scene units, relative to the stage.
    let bounds = |element: &Element| {
        let measured = element.get_bounding_client_rect();
        let edges = [
            measured.x() - origin.x(),
            measured.y() - origin.y(),
            measured.width(),
            measured.height(),
        ];
        let [x, y, w, h] = edges.map(|length| length as f32 / theme.scale);
        rect(x, y, w, h)
    };
    let study = state.ui.place.study.as_ref()?;
    let session = &state.track.session;
    let is_playing = matches!(study.phase, Phase::Running(_)) && state.playback.is_playing();
    let shows_details = !state.ui.screen()?.details.is_empty();
    let picture = |area: &Element, run: &PlainRun, present: &Present| {
        let card = |node: NodeId| {
            let found = area.query_selector(&format!("[data-node='{}']", node.0));
            Some((node, bounds(&found.ok()??)))
        };
        let cards: Vec<_> = present
            .actors
            .iter()
            .filter_map(|actor| card(actor.id))
            .collect();
        let flights = if is_playing {
            run.flights(present, session.now())
        } else {
            Vec::new()
        };
        draw(&cards, &flights, bounds(area).bottom(), shows_details)
    };
    let first = stage.query_selector(".screen-run").ok()?.unwrap_or(stage);
    let mut scene = picture(&first, &PlainRun::of(session), &state.track.present);
    if let Some((run, present)) = second_run(&study.runs, session.now()) {
        scene.append(&mut picture(&first.next_element_sibling()?, &run, &present));
    }
    Some(scene)
}
