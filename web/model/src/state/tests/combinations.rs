//! Tests a fault made by hand in combination with the script's faults, with other faults, and with
//! the sliders.

use super::experiments::{finished, paused};
use super::*;
use crate::action::{Edit, History, Navigation, Pointer};
use crate::edit::by_hand::Intervention;
use crate::edit::setup::{byzantine_nodes, with_loss};
use crate::edit::sliders::Move;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_systems as systems;

impl Page {
    /// Presses a button beside a node, and returns all captions up to the rest.
    fn tell(&mut self, node: u16, title: &str) -> String {
        let offer = self
            .offers(node)
            .into_iter()
            .find(|offer| offer.title == title);
        self.state.playback.apply(PlaybackCommand::Play);
        self.act(Change::ByHand(offer.expect(title).intervention));
        Vec::from_iter(self.story().into_iter().map(|caption| caption.text)).join("\n")
    }

    fn at(path: &str, ms: u64) -> Self {
        let mut page = Self::open(path);
        page.finish(Navigation::PauseAt(Time(ms * 1000)));
        page
    }

    fn slide(&mut self, to: Move) {
        self.finish(Action::Edit(Edit::moving("slider", to)));
    }

    fn reason(&self) -> String {
        self.state.view.explanation.as_ref().unwrap().outcome.text()
    }

    fn traitors(&self) -> Vec<u16> {
        Vec::from_iter(
            byzantine_nodes(&self.state.view.scenario)
                .iter()
                .map(|(node, _)| node.0),
        )
    }
}

#[test]
#[ignore = "slow tier"]
fn every_traitor_made_by_hand_lies_and_stays_when_f_rises() {
    let mut count = 0;
    for system in systems::LISTED.iter().map(|listed| listed.name) {
        for node in 0..4 {
            let mut page = Page::chosen(system, 20);
            if page
                .offers(node)
                .iter()
                .all(|offer| offer.title != "Make traitor")
            {
                break;
            }
            let told = page.tell(node, "Make traitor");
            assert!(
                told.lines().skip(1).any(|line| line.contains("traitor")),
                "{system}: {told}"
            );
            for begun in finished(&page.state.view.scenario).begun_actions() {
                assert!(
                    begun.has_acted && !begun.has_only_withheld,
                    "{system} {node}"
                );
            }
            let before = page.traitors();
            page.slide(Move::Traitors(before.len() + 1));
            let after = page.traitors();
            assert_eq!(after.len(), before.len() + 1, "{system} {node}");
            assert!(
                before.iter().all(|traitor| after.contains(traitor)),
                "{system}: {before:?} {after:?}"
            );
            assert_eq!(page.reload().traitors(), after);
            count += 1;
        }
    }
    assert!(count >= 15, "{count}");
}

#[test]
fn after_a_view_change_the_captions_follow_the_waiting_request() {
    let told = Page::chosen("pbft", 100).tell(0, "Crash");
    assert!(
        told.contains("vote for m6") && !told.contains("m1"),
        "{told}"
    );
}

#[test]
fn a_button_drops_the_later_faults_of_every_opening_run_and_undo_restores_them() {
    let mut count = 0;
    for system in systems::LISTED.iter().map(|listed| listed.name) {
        let mut page = Page::chosen(system, 5);
        let before = Rc::clone(&page.state.view.scenario);
        let now = page.now();
        if before
            .script
            .iter()
            .all(|action| !action.is_failure() || action.at <= now)
        {
            continue;
        }
        page.break_node(1, "Crash");
        assert!(page.notice().contains("Undo restores"), "{system}");
        let mut faults = page
            .state
            .view
            .scenario
            .script
            .iter()
            .filter(|action| action.is_failure());
        assert!(faults.all(|fault| fault.at.0 <= now.0 + 1), "{system}");
        page.finish(History::Undo);
        assert_eq!(page.state.view.scenario, before, "{system}");
        count += 1;
    }
    assert!(count >= 2, "{count}");
}

#[test]
fn dropping_the_future_leaves_random_losses_as_they_were() {
    // The preset crashes node 0 at 500 ms.
    let preset = systems::presets::find("crashed-primary").unwrap();
    let mut page = paused(&with_loss(&preset.scenario(), 200));
    page.finish(Navigation::PauseAt(Time(450_000)));
    let counts = |page: &Page| {
        page.state
            .view
            .reader
            .with_world(|world| world.stats().delivered.clone())
    };
    let before = counts(&page);
    page.break_node(3, "Crash");
    assert_eq!(counts(&page), before);
    page.finish(Navigation::End);
    assert!(page.state.view.present.actors[0].status.up);
}

#[test]
fn the_panel_keeps_a_later_fault_which_the_verdict_at_the_rest_does_not_count() {
    let mut page = Page::at("?latency=40", 1300);
    page.tell(0, "Crash");
    page.finish(Navigation::PauseAt(Time(10_000)));
    page.state.playback.apply(PlaybackCommand::Play);
    page.finish(Change::ByHand(Intervention::Insert(
        json!({ "do": "crash", "node": 3 }),
    )));
    assert!(page.state.view.is_resting);
    assert_eq!(page.state.view.verdict().text, "Agreement holds");
    page.finish(Navigation::End);
    assert_eq!(page.state.view.verdict().text, "No quorum");
}

#[test]
fn a_story_is_about_its_own_node_and_ends_on_its_ending() {
    let told = Page::chosen("detector", 10).tell(0, "Crash");
    let last = told.lines().last().unwrap();
    assert!(last.contains("suspect node 0"), "{told}");
    for title in ["Crash", "Cut off", "Slow down"] {
        let told = Page::at("?preset=hit-miss-stale", 128).tell(0, title);
        assert!(
            told.lines().last().unwrap().starts_with("No recovery"),
            "{told}"
        );
    }
    let told = Page::chosen("generals", 20).tell(0, "Crash");
    assert!(told.contains("counts as RETREAT"), "{told}");
    let told = Page::chosen("raft", 100).tell(0, "Cut off");
    assert!(!told.contains("servers hear from no leader"), "{told}");
}

#[test]
fn a_broken_client_is_no_lost_quorum() {
    for system in ["pbft", "raft", "tendermint", "hotstuff"] {
        for (title, words) in [("Cut off", "is cut off, so"), ("Crash", "is down, so")] {
            let mut page = Page::at(&format!("?protocol={system}&n=4&latency=40"), 60);
            let told = page.tell(4, title);
            for text in [told.lines().last().unwrap(), &page.reason()] {
                assert!(
                    text.contains(words) && !text.contains("quorum"),
                    "{system}: {text}"
                );
            }
            assert_eq!(page.state.view.verdict().text, "Client failed", "{system}");
        }
    }
    let mut page = Page::at("?latency=40", 60);
    page.tell(4, "Crash");
    let told = page.tell(4, "Restart");
    assert!(!told.contains("Timeout"), "{told}");
}

#[test]
fn a_crashed_leader_is_still_the_leader_after_n_moves() {
    for size in 4..8 {
        let mut page = Page::at("?protocol=raft&n=3", 1000);
        let leader = page.leader();
        page.tell(leader, "Crash");
        page.tell(leader, "Restart");
        page.slide(Move::Size(size));
        page.finish(Navigation::PauseAt(Time(1_000_000)));
        let leader = usize::from(page.leader());
        page.finish(Navigation::PauseAt(Time(1_001_000)));
        assert!(!page.state.view.present.actors[leader].status.up, "{size}");
        page.finish(Navigation::End);
        assert!(page.state.view.present.actors[leader].status.up, "{size}");
    }
}

#[test]
fn the_card_of_a_broken_node_closes_until_it_is_chosen_again() {
    let mut page = Page::at("?latency=40&n=31", 500);
    let is_open = |page: &Page| page.state.view.present.board.expanded.is_some();
    page.finish(Pointer::Press(NodeId(0)));
    assert!(is_open(&page));
    page.finish(Change::ByHand(Intervention::Toggle(None)));
    assert!(!is_open(&page));
    page.finish(Pointer::Press(NodeId(1)));
    page.finish(Pointer::Press(NodeId(0)));
    assert!(is_open(&page));
}
