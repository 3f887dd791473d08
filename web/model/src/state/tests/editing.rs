//! Edits, injected faults, undo and the comparison run.

use super::*;
use crate::action::{Edit, History, Navigation, UiAction};
use crate::edit::setup::with_count;
use crate::edit::variation::Variation;

fn type_nodes(count: u16) -> Action {
    Action::Edit(Edit {
        field: Some("nodes".into()),
        change: Rc::new(move |it| with_count(it, 0, count)),
    })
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
        page.state.comparison.as_ref().unwrap().session.now(),
        page.now()
    );
}
