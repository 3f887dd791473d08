//! Tests that a fault that the visitor made is removed only by the visitor, and can be repaired
//! while it lasts.

use super::experiments::{opening, paused, selected_systems};
use super::*;
use crate::action::{Edit, Navigation, UiAction};
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use crate::edit::sliders::Move;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;

impl Page {
    fn pause_at_ms(&mut self, ms: u64) {
        self.finish(Navigation::PauseAt(Time(ms * 1_000)));
    }

    fn toggle_node(&mut self, node: u16) {
        self.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(node)))));
    }

    fn has_button(&self, title: &str) -> bool {
        let offered = fitting(&self.state.view.scenario);
        offered.iter().any(|experiment| experiment.title == title)
    }

    fn click_button(&mut self, title: &str) {
        let mut offered = fitting(&self.state.view.scenario).into_iter();
        let experiment = offered.find(|experiment| experiment.title == title);
        self.finish(Change::Experiment(experiment.expect(title)));
    }

    /// Returns the faults and repairs of the script.
    fn scripted(&self) -> Vec<FaultInjection> {
        let script = self.state.view.scenario.script.iter();
        script
            .filter(|action| !action.is_in_baseline())
            .cloned()
            .collect()
    }

    /// Returns the servers that are down when the run ends.
    fn down_at_end(&self) -> Vec<u16> {
        let run = &self.state.view.scenario;
        let world = super::experiments::finished(run);
        let servers = 0..run.servers();
        servers
            .filter(|node| !world.node_status(NodeId(*node)).up)
            .collect()
    }

    fn reloaded(&self) -> Self {
        let mut page = self.reload();
        page.settle();
        page
    }
}

#[test]
fn a_crash_during_the_replay_keeps_the_crash_of_a_button() {
    let mut page = Page::open("");
    page.settle();
    page.click_button("Crash the primary");
    page.act(Action::Edit(Edit::moving("nodes", Move::Size(7))));
    page.finish(UiAction::LeaveField);
    page.pause_at_ms(50);
    page.toggle_node(3);
    assert_eq!((page.down_at_end(), page.notice()), (vec![0, 3], ""));
}

#[test]
fn later_faults_traitors_and_repairs_stay_after_a_reload() {
    let mut page = Page::open("?n=10&latency=40&autoplay=0");
    for (ms, entry) in [
        (300, json!({ "do": "isolate", "node": 4 })),
        (
            400,
            json!({ "do": "corrupt", "node": 5, "behaviour": "silent" }),
        ),
        (500, json!({ "do": "crash", "node": 6 })),
        (600, json!({ "do": "restart", "node": 6 })),
    ] {
        page.pause_at_ms(ms);
        page.finish(Change::ByHand(Intervention::Insert(entry)));
    }
    page.pause_at_ms(700);
    page.break_node(4, "Reconnect");
    let made = page.scripted();
    assert!(made.len() == 4 && made[0].until.is_some());
    let mut page = page.reloaded();
    for (ms, node) in [(350, 2), (100, 3)] {
        page.pause_at_ms(ms);
        page.toggle_node(node);
        assert_eq!(page.scripted()[..4], made, "{ms} ms");
    }
}

#[test]
#[ignore = "slow tier"]
fn an_earlier_fault_keeps_a_later_one_in_every_system() {
    let mut later = 0;
    for system in selected_systems() {
        let run = opening(system.name);
        let mut page = paused(&run);
        page.finish(Navigation::PauseAt(Time(page.state.timeline().end().0 / 2)));
        let entry = json!({ "do": "isolate", "node": run.servers() - 1 });
        page.finish(Change::ByHand(Intervention::Inject(vec![entry])));
        let made = page.scripted().pop().unwrap();
        later += usize::from(made.at > Time::ZERO);
        let mut page = page.reloaded();
        page.pause_at_ms(0);
        page.toggle_node(0);
        let script = page.scripted();
        assert_eq!(
            script.last().unwrap().fault.name,
            names::CRASH,
            "{}",
            system.name
        );
        assert!(script.contains(&made), "{}", system.name);
    }
    assert!(2 * later > selected_systems().count());
}

#[test]
fn a_preset_loses_its_later_faults_beside_those_of_the_visitor() {
    let mut page = Page::open("?preset=crashed-primary&autoplay=0");
    page.act(Action::Edit(Edit::moving("nodes", Move::Size(7))));
    page.finish(UiAction::LeaveField);
    page.pause_at_ms(3_000);
    page.toggle_node(5);
    assert_eq!(page.down_at_end(), [0, 5]);
    let mut page = page.reloaded();
    page.pause_at_ms(1);
    page.toggle_node(3);
    assert_eq!(page.down_at_end(), [3, 5]);
    assert!(page.notice().starts_with("The later faults"));
}

#[test]
fn a_restart_keeps_its_crash_and_its_node() {
    // The crash comes from the preset, and the restart from the visitor.
    let mut page = Page::open("?preset=crashed-primary&n=7&autoplay=0");
    page.pause_at_ms(3_000);
    page.click_button("Restart the crashed node");
    for (ms, node, down) in [(1, 3, vec![3]), (2_000, 4, vec![3, 4])] {
        page.pause_at_ms(ms);
        page.toggle_node(node);
        assert_eq!(page.down_at_end(), down);
    }
    assert_eq!(page.scripted().len(), 4);
}

#[test]
fn each_repair_is_offered_for_as_long_as_its_fault_lasts() {
    const RESTART: &str = "Restart the crashed node";
    const HEAL: &str = "Heal the network";
    let mut page = Page::open("?n=10&latency=40");
    page.settle();
    let isolate = json!({ "do": "isolate", "node": 4 });
    page.finish(Change::ByHand(Intervention::Inject(vec![isolate])));
    page.toggle_node(2);
    page.toggle_node(3);
    for down in [vec![2], vec![]] {
        page.click_button(RESTART);
        assert_eq!(page.down_at_end(), down);
    }
    page.click_button(HEAL);
    assert!(!page.has_button(RESTART) && !page.has_button(HEAL));
}
