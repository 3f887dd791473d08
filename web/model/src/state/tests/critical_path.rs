//! Tests the panel *Where the time goes*: which response it shows, what it hides, and its trials.

use super::{Page, link_to};
use crate::action::{Navigation, UiAction};
use crate::edit::placement::{Measured, Placement, Trial};
use crate::state::features::diagram;
use crate::ui::BottomPanel;
use crate::view::critical_path::PathPanel;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_export::link::LinkExtras;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::{Ink, Mark, Scene};
use quorumscope_systems as systems;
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
    panels.iter().any(|panel| panel.0 == BottomPanel::Path)
}

#[test]
fn every_system_with_clients_has_a_path() {
    for spec in systems::known() {
        let mut page = Page::open(&format!("?protocol={}&autoplay=0", spec.name));
        let has_clients = page.state.view.scenario.membership.clients() > 0;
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

/// Returns the trials for a system whose nodes are in the regions `of`, out of four. The client
/// comes last.
fn trials(protocol: &str, of: &[u8]) -> Rc<Placement> {
    let places = ["virginia", "oregon", "ireland", "sydney"];
    let latency = json!({ "model": "regions", "jitter_ms": 0, "places": places, "of": of });
    let document = json!({ "protocol": protocol, "nodes": of.len() - 1, "latency": latency, "workload": { "requests": 12 } });
    let link = link_to(&document, &LinkExtras::default());
    panel(&opened(&format!("?autoplay=0{link}")))
        .placement
        .clone()
        .unwrap()
}

fn mean_ms(trial: Option<&Trial>) -> Option<u64> {
    match trial?.1 {
        Measured::Of { mean, .. } => Some(mean.0 / 1000),
        _ => None,
    }
}

#[test]
fn trials_measure_the_loss_of_each_region() {
    // Two replicas and the client are in Virginia, 33 ms from Oregon and 99 ms from Sydney.
    let found = trials("pbft", &[0, 1, 3, 0, 0]);
    assert_eq!(
        (found.leader, found.leader_changes),
        (Some((NodeId(0), 0)), false)
    );
    let crashed = Vec::from_iter(
        found
            .regions
            .iter()
            .map(|region| mean_ms(region.crashed.as_ref())),
    );
    assert_eq!(crashed, [None, Some(199), None, Some(67)]);
    assert_eq!(
        found.regions[0].crashed.as_ref().unwrap().1,
        Measured::Unanswered
    );
}

#[test]
fn moving_the_leader_moves_the_role_and_no_server() {
    let found = trials("raft", &[0, 1, 2, 0]);
    let moved = Vec::from_iter(
        found
            .regions
            .iter()
            .map(|region| mean_ms(region.with_leader.as_ref())),
    );
    assert_eq!(moved, [Some(67), Some(132), Some(136), None]);
}

#[test]
fn a_lost_region_shows_its_outage_and_the_turns_of_its_leader() {
    let fixed = trials("pbft", &[3, 0, 1, 2, 0]);
    let outage = |region: usize| {
        fixed.regions[region]
            .crashed
            .as_ref()?
            .1
            .outage(fixed.measured)
    };
    assert!(outage(3) > Some(Span::from_ms(1500)) && outage(1).is_none());
    let rotating = &trials("hotstuff", &[0, 1, 2, 3, 0]).regions;
    let usual = mean_ms(rotating[0].with_leader.as_ref()).unwrap();
    assert!(mean_ms(rotating[3].crashed.as_ref()) > Some(usual * 3 / 2));
}
