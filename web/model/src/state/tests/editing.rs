//! Tests edits, injected faults, undo and the comparison run.

use super::*;
use crate::action::{Edit, History, Navigation, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::sliders::Move;
use crate::edit::variation::Variation;

pub(super) fn type_nodes(count: u16) -> Action {
    Action::Edit(Edit::moving("nodes", Move::Size(count)))
}

#[test]
fn typing_in_one_field_is_one_undo_step() {
    let mut page = Page::open("?autoplay=0");
    for action in [
        type_nodes(5),
        UiAction::LeaveField.into(),
        type_nodes(1),
        type_nodes(10),
    ] {
        page.act(action);
    }
    for expected in [10, 5, 4] {
        assert_eq!(page.state.view.scenario.servers(), expected);
        page.act(History::Undo);
    }
}

#[test]
fn undo_restores_the_run_and_says_what_it_removed() {
    let mut page = Page::open("?autoplay=0");
    let before = page.state.view.final_hash.unwrap();
    page.act(crash(1));
    assert_ne!(page.state.view.final_hash.unwrap(), before);
    page.act(History::Undo);
    page.act(External::Frame(200.0));
    assert_eq!(page.state.view.final_hash, Some(before));
    assert!(page.state.view.announcement.starts_with("Undone: "));
}

#[test]
fn an_invalid_fault_is_refused_with_its_reason() {
    let mut page = Page::open("?autoplay=0");
    page.act(crash(99));
    assert!(page.state.view.action_error.is_some() && page.faults() == 0);
}

#[test]
fn a_read_only_page_changes_no_run() {
    let mut page = Page::open("?editable=0");
    assert!(page.act(crash(1)).is_empty() && page.act(type_nodes(7)).is_empty());
    assert!(!page.state.view.can_undo);
}

#[test]
fn the_comparison_run_follows_the_clock_and_the_faults() {
    let mut page = Page::open("?autoplay=0");
    page.act(UiAction::Compare(Some(Variation::System("raft".into()))));
    page.act(Navigation::Seek(Time(30_000)));
    page.act(crash(1));
    page.settle();
    let other = page.state.view.comparison.as_ref().unwrap();
    assert_eq!(
        (other.scenario.spec.name, other.scenario.script.len()),
        ("raft", 1)
    );
    assert_eq!(
        page.state.compared.second().unwrap().session.now(),
        page.now()
    );
}

#[test]
fn a_smaller_cluster_names_the_faults_that_it_drops_and_undo_restores_them() {
    let mut page = Page::open("?autoplay=0&n=7");
    page.act(crash(6));
    page.act(type_nodes(4));
    assert!(page.notice().contains("were removed: Replica 6 crashes"));
    page.act(History::Undo);
    assert_eq!((page.state.view.scenario.servers(), page.faults()), (7, 1));
}

#[test]
fn an_experiment_that_violates_a_property_pauses_there() {
    let mut page = Page::open("?autoplay=0&speed=400");
    let mut all = fitting(&page.state.view.scenario).into_iter();
    page.finish(Change::Experiment(
        all.find(|experiment| experiment.title == "Add too many traitors")
            .unwrap(),
    ));
    let view = &page.state.view;
    let worst = &view
        .violations
        .iter()
        .max_by_key(|violation| violation.severity)
        .unwrap()
        .line;
    assert_eq!((view.clock.playing, page.now()), (false, worst.at));
    assert!(
        worst.text.contains("Agreement")
            && view.caption.as_ref().unwrap().text.contains("Agreement")
    );
}

#[test]
fn the_system_beside_a_paired_preset_waits_for_the_partition_to_end() {
    for (preset, during, all) in [
        ("gossip-beside-raft", 0.79, 2),
        ("nakamoto-beside-pbft", 0.47, 9),
    ] {
        let counts = |page: &Page| {
            page.state
                .view
                .comparison
                .as_ref()
                .unwrap()
                .present
                .request_and_response_counts()
        };
        let mut page = Page::open(&format!("?preset={preset}&t={during}"));
        page.settle();
        assert!(matches!(counts(&page), (2..=7, 1)), "{preset}");
        page.finish(Navigation::End);
        assert_eq!(counts(&page), (all, all), "{preset}");
    }
}
