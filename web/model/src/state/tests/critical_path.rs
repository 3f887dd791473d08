//! The panel "Where the time goes": which response it shows, what it hides, and its trials.

use super::{Page, link_to};
use crate::action::{Navigation, UiAction};
use crate::edit::placement::{Median, Trial};
use crate::scene::stage::draw_stage;
use crate::scene::{Ink, Mark, Scene};
use crate::state::diagram;
use crate::ui::BottomPanel;
use crate::view::critical_path::PathPanel;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::export::link::LinkExtras;
use quorumscope_core::systems;
use serde_json::json;
use std::rc::Rc;

fn opened(address: &str) -> Page {
    let mut page = Page::open(address);
    page.finish(UiAction::ShowBottomPanel(BottomPanel::Path));
    page.frame();
    page
}

fn panel(page: &Page) -> Rc<PathPanel> {
    page.state.view.path.clone().expect("an open panel")
}

fn is_offered(page: &Page) -> bool {
    let panels = page.state.view.bottom_panels();
    panels.iter().any(|it| it.0 == BottomPanel::Path)
}

#[test]
fn every_system_with_clients_has_a_path() {
    for spec in systems::known() {
        let mut page = Page::open(&format!("?protocol={}&autoplay=0", spec.name));
        let has_clients = page.state.view.scenario.cast.clients() > 0;
        assert_eq!(is_offered(&page), has_clients, "{}", spec.name);
        page.act(UiAction::ShowBottomPanel(BottomPanel::Path));
        assert_eq!(panel(&page).path.is_ok(), has_clients, "{}", spec.name);
    }
}

#[test]
fn both_pictures_number_the_messages_while_the_panel_is_open() {
    let numbers = |scene: Scene| {
        String::from_iter(scene.marks.into_iter().filter_map(|mark| match mark {
            Mark::Text {
                text,
                ink: Ink::Paper,
                ..
            } => Some(text),
            _ => None,
        }))
    };
    let both = |Page { state, .. }: &Page| {
        let stage = draw_stage(
            &state.track.present,
            &state.view.layout(),
            &state.stage_view(),
        );
        [stage, diagram::scene(state, (600.0, 200.0))].map(numbers)
    };
    let mut page = opened("?autoplay=0");
    page.act(super::External::Resized {
        size: (900.0, 440.0),
        text_scale: 1.0,
        narrow: false,
    });
    assert_eq!(both(&page), ["12345"; 2]);
    page.act(UiAction::ShowBottomPanel(BottomPanel::SpaceTime));
    assert_eq!(both(&page), [""; 2]);
}

#[test]
fn each_response_of_a_batch_can_be_chosen_and_survives_a_reload() {
    let mut page = opened("?preset=one-batch&autoplay=0");
    let shown = |page: &Page| panel(page).path.as_ref().unwrap().op.client;
    for client in [5, 6, 7].map(NodeId) {
        let (at, request) = panel(&page).next.unwrap();
        page.act(UiAction::ShowPathOf(request));
        page.finish(Navigation::PauseAt(at));
        let mut reloaded = page.reload();
        reloaded.settle();
        assert_eq!([shown(&page), shown(&reloaded)], [client; 2]);
    }
}

#[test]
fn an_exercise_and_a_local_view_have_no_path() {
    assert!(!is_offered(&Page::open("?reveal=0")) && !is_offered(&Page::open("?hide=charts")));
    assert!(Page::open("?reveal=0&view=path").state.view.path.is_none());
    let mut page = Page::open("?view=path");
    assert!(page.state.stage_view().overlay.is_some());
    page.act(UiAction::Viewpoint(Some(NodeId(1))));
    assert!(page.state.view.path.is_none() && page.state.stage_view().overlay.is_none());
}

#[test]
fn trials_measure_the_move_of_the_leader_and_the_loss_of_each_region() {
    // Two replicas and the client are in Virginia, 33 ms from Oregon and 99 ms from Sydney.
    let places = ["virginia", "oregon", "sydney"];
    let latency =
        json!({ "model": "regions", "jitter_ms": 0, "places": places, "of": [0, 1, 2, 0, 0] });
    let link = link_to(&json!({ "latency": latency }), &LinkExtras::default());
    let found = panel(&opened(&format!("?autoplay=0{link}")))
        .placement
        .clone()
        .unwrap();
    let median = |trial: &Option<Trial>| trial.as_ref().unwrap().1;
    assert_eq!(
        (found.leader, found.leader_changes),
        (Some((NodeId(0), 0)), false)
    );
    let [near, far] = [67_500, 199_500].map(|it| Median::Of(Span(it)));
    let crashed = Vec::from_iter(found.regions.iter().map(|it| median(&it.crashed)));
    assert_eq!(crashed, [Median::Unanswered, far, near]);
    assert_eq!(
        [found.median, median(&found.regions[0].with_leader)],
        [near; 2]
    );
    assert!(matches!(median(&found.regions[2].with_leader), Median::Of(it) if it.0 > 199_500));
}
