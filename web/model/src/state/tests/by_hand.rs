//! Tests the faults and repairs that the visitor makes on the stage.

use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Edit, History, Navigation, Pacing, Pointer};
use crate::edit::by_hand::{Intervention, Offer, in_lesson, offers};
use crate::edit::sliders::Move;
use crate::ui::Panel;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::InFlight;
use quorumscope_systems as systems;

const FRAME: &str = "?embed=1&view=stage,overview&latency=40";

impl Page {
    pub(super) fn offers(&self, node: u16) -> Vec<Offer> {
        let view = &self.state.view;
        view.reader
            .with_world(|world| offers(NodeId(node), &view.scenario, Some(world)))
    }

    /// Presses a button beside a node, and returns the caption on which playback rests.
    pub(super) fn break_node(&mut self, node: u16, title: &str) -> String {
        let offer = self
            .offers(node)
            .into_iter()
            .find(|offer| offer.title == title);
        self.finish(Change::ByHand(offer.expect(title).intervention));
        self.state.view.caption.as_ref().unwrap().titled()
    }

    pub(super) fn leader(&self) -> u16 {
        let mut actors = self.state.view.present.actors.iter();
        actors
            .find(|actor| actor.status.up && actor.summary.leads)
            .expect("a leader")
            .id
            .0
    }

    /// Opens a page, and plays its run to the end.
    pub(super) fn played(path: &str) -> Self {
        let mut page = Self::open(path);
        page.act(Pacing::Speed(5_000.0));
        page.finish(Navigation::End);
        page
    }
}

#[test]
fn after_the_end_a_leader_fails_over_then_the_cluster_stalls_and_recovers() {
    for path in ["?latency=40", FRAME, "?protocol=raft&n=3"] {
        let mut page = Page::played(path);
        let first = page.leader();
        let failover = page.break_node(first, "Crash");
        let is_beat = failover.starts_with("Recovery") && failover.ends_with("late.");
        let is_point = failover.starts_with("Result") && failover.contains(" instead of ");
        assert!(is_beat || is_point, "{path}: {failover}");
        let second = page.leader();
        assert_ne!(first, second);
        let stall = page.break_node(second, "Crash");
        assert!(stall.starts_with("No recovery: Only"), "{path}: {stall}");
        let recovery = page.break_node(first, "Restart");
        assert!(recovery.starts_with("Recovery"), "{path}: {recovery}");
        let scenario = Rc::clone(&page.state.view.scenario);
        assert_eq!(
            page.state.view.final_hash,
            Some(finished(&scenario).trace_hash()),
            "{path}"
        );
        if path != FRAME {
            assert_eq!(
                page.reload().state.view.scenario,
                scenario,
                "{path}: its link"
            );
        }
    }
}

#[test]
fn undo_takes_back_the_work_with_the_fault() {
    let mut page = Page::played("?latency=40");
    let before = Rc::clone(&page.state.view.scenario);
    page.break_node(0, "Crash");
    assert!(page.faults() > 1);
    page.finish(History::Undo);
    assert_eq!(page.state.view.scenario, before);
}

#[test]
fn a_repair_ends_only_its_own_fault() {
    let mut page = Page::played("?latency=40&n=7");
    for (node, title) in [(3, "Slow down"), (3, "Lose messages"), (4, "Cut off")] {
        page.break_node(node, title);
    }
    let titles = |page: &Page| Vec::from_iter(page.offers(3).iter().map(|offer| offer.title));
    assert_eq!(
        titles(&page)[..4],
        ["Crash", "Cut off", "Normal speed", "Stop the loss"]
    );
    page.break_node(4, "Reconnect");
    assert!(!page.state.view.present.is_partitioned());
    assert!(page.state.view.is_resting);
    page.break_node(3, "Stop the loss");
    assert_eq!(titles(&page)[2..4], ["Normal speed", "Lose messages"]);
}

#[test]
fn a_paused_primary_is_taken_for_dead_and_carries_on_when_it_resumes() {
    let mut page = Page::played("?latency=40");
    page.break_node(0, "Pause process");
    let present = &page.state.view.present;
    assert!(present.actors[0].is_paused);
    assert_eq!(present.actors[1].summary.round, 1);
    let waits = |flight: &&InFlight| flight.transit.to == NodeId(0) && flight.waits;
    assert!(present.flights.iter().filter(waits).count() > 3);
    page.break_node(0, "Resume");
    let primary = page.state.view.present.actors[0];
    assert_eq!((primary.is_paused, primary.summary.round), (false, 1));
}

#[test]
fn a_traitor_made_by_hand_is_that_of_the_slider() {
    let mut by_hand = Page::played("?latency=40");
    let mut slid = Page::played("?latency=40");
    by_hand.break_node(0, "Make traitor");
    slid.finish(Action::Edit(Edit::moving("traitors", Move::Traitors(1))));
    assert_eq!(
        by_hand.state.view.scenario.script,
        slid.state.view.scenario.script
    );
    assert_eq!(
        by_hand.state.view.scenario.membership,
        slid.state.view.scenario.membership
    );
    by_hand.break_node(2, "Make traitor");
    by_hand.break_node(0, "Make correct");
    let actors = by_hand.state.view.present.actors.iter();
    assert_eq!(
        Vec::from_iter(
            actors
                .filter(|actor| !actor.status.honest)
                .map(|actor| actor.id.0)
        ),
        [2]
    );
}

#[test]
fn a_system_that_runs_once_is_replayed_with_the_fault_in_time() {
    let mut page = Page::played("?protocol=commit");
    let caption = page.break_node(0, "Crash");
    assert!(page.notice().contains("replayed"), "{}", page.notice());
    assert!(
        caption.contains("until the coordinator returns"),
        "{caption}"
    );
    let caption = page.break_node(0, "Restart");
    assert!(
        caption.starts_with("Result") && caption.contains("block"),
        "{caption}"
    );
}

/// Returns whether crashing a server after the end of a system's opening run changes the run's
/// messages.
fn crash_matters(system: &str, node: u16) -> bool {
    let messages = |scenario: &Scenario| {
        let world = finished(scenario);
        let is_lost = |event: &&Event| matches!(event.kind, EventKind::Dropped(..));
        let lost = world.event_log().events.iter().filter(is_lost).count();
        (lost, world.stats().total_sent())
    };
    let mut page = paused(&opening(system));
    page.act(Pacing::Speed(20_000.0));
    page.finish(Navigation::End);
    page.break_node(node, "Crash");
    let mut scenario = (*page.state.view.scenario).clone();
    let with = messages(&scenario);
    scenario.script.pop();
    with != messages(&scenario)
}

/// The crash need not matter for every server, because a lookup passes only a few nodes of a ring.
#[test]
#[ignore = "slow tier"]
fn in_every_system_a_crash_after_the_end_can_change_what_the_others_get() {
    for system in systems::LISTED {
        if !systems::find(system.name).unwrap().is_programmable() {
            let mut servers = 0..opening(system.name).servers();
            assert!(
                servers.any(|node| crash_matters(system.name, node)),
                "{}",
                system.name
            );
        }
    }
}

#[test]
fn a_paused_run_stays_paused_and_keeps_its_work() {
    let mut page = Page::open("?t=0.1");
    page.settle();
    page.break_node(0, "Crash");
    assert_eq!((page.now(), page.faults()), (Time(100_001), 1));
}

#[test]
fn a_click_on_a_node_keeps_the_settings_in_view() {
    let mut page = Page::played("?latency=40");
    page.finish(Pointer::Press(NodeId(1)));
    assert_eq!(page.state.ui.side.panel, Panel::Overview);
}

#[test]
fn only_a_frame_with_settings_can_be_broken() {
    for (path, can) in [
        (FRAME.into(), true),
        ("?embed=1".into(), false),
        (format!("{FRAME}&editable=0"), false),
        (format!("{FRAME}&reveal=0"), false),
    ] {
        let mut page = Page::played(&path);
        page.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(1)))));
        assert_eq!(!page.state.track.scenario.script.is_empty(), can, "{path}");
    }
}

#[test]
fn the_hint_comes_after_the_first_response_and_never_after_a_fault() {
    let mut page = Page::open("?latency=40&t=0.1");
    page.settle();
    assert!(!page.state.view.hints_at_breaking());
    page.finish(Navigation::End);
    assert!(page.state.view.hints_at_breaking());
    page.break_node(3, "Crash");
    let mut next = Page::open_in(&page.browser, "?latency=40");
    next.finish(Navigation::End);
    assert!(!next.state.view.hints_at_breaking());
}

#[test]
#[ignore = "slow tier"]
fn forty_faults_and_repairs_stay_within_the_memory_budget() {
    let mut page = Page::played("?latency=40&n=7");
    for round in 0..20 {
        let leader = page.leader();
        // A single crash of the primary has a written account.
        let ending = if round == 0 { "Result" } else { "Recovery" };
        assert!(page.break_node(leader, "Crash").starts_with(ending));
        page.break_node(leader, "Restart");
    }
    assert!(!page.state.view.clock.out_of_memory && page.notice().is_empty());
}

#[test]
fn a_lesson_offers_one_heal_in_place_of_the_repairs_of_single_faults() {
    let mut page = Page::played("?latency=40");
    let titles =
        |page: &Page| Vec::from_iter(in_lesson(page.offers(1)).iter().map(|offer| offer.title));
    assert_eq!(
        titles(&page),
        [
            "Crash",
            "Cut off",
            "Slow down",
            "Lose messages",
            "Pause process"
        ]
    );
    page.break_node(1, "Slow down");
    page.break_node(1, "Lose messages");
    assert_eq!(titles(&page), ["Crash", "Cut off", "Pause process", "Heal"]);
}
