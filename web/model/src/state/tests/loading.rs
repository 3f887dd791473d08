//! Tests what happens to actions while their features load, or fail to load.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::state::Need;
use crate::study::{CourseAction, CoursePage, Phase, Section};
use crate::ui::{Dialog, Panel};

const EDITS: Need = Need::Action(Action::edits_run);

#[test]
fn the_player_needs_no_feature() {
    let mut page = Page::bare(&Rc::default(), "");
    page.settle();
    assert!(page.state.view.is_over());
}

#[test]
fn late_controllers_give_the_same_run_in_any_order() {
    let actions = || -> [Action; 3] {
        [
            crash(1).into(),
            Navigation::Seek(Time(40_000)).into(),
            crash(2).into(),
        ]
    };
    let mut expected = Page::open("?autoplay=0");
    for action in actions() {
        expected.act(action);
    }
    assert_eq!(expected.faults(), 2);
    for ranks in [[LINKS, EDITING], [EDITING, LINKS]] {
        for early in 0..2 {
            let mut page = Page::bare(&Rc::default(), "?autoplay=0");
            for rank in &ranks[..early] {
                page.load(*rank);
            }
            for action in actions() {
                page.act(action);
            }
            assert!(page.state.has_need(EDITS) && page.faults() == 0);
            for rank in &ranks[early..] {
                page.load(*rank);
            }
            assert_eq!(
                page.state.view.link, expected.state.view.link,
                "{ranks:?} {early}"
            );
        }
    }
}

#[test]
fn a_failed_download_withdraws_its_actions_and_releases_the_others() {
    let mut page = Page::bare(&Rc::default(), "?autoplay=0");
    page.load(LINKS);
    page.act(crash(1));
    page.act(Navigation::Seek(Time(40_000)));
    assert!(page.state.withdraw(&[EDITS]));
    page.load(EDITING);
    assert_eq!((page.faults(), page.now()), (0, Time(40_000)));
}

#[test]
fn a_failed_download_closes_only_its_own_dialog() {
    let mut page = Page::open("?autoplay=0");
    page.act(UiAction::ShowDialog(Some(Dialog::Help)));
    assert!(!page.state.withdraw(&[Need::Dialog(Dialog::Share)]));
    assert!(page.state.withdraw(&[Need::Dialog(Dialog::Help)]));
    assert_eq!(page.state.ui.place.dialog, None);
}

#[test]
fn neither_a_frame_nor_a_chapter_needs_the_overview() {
    for (path, is_needed) in [
        ("", true),
        ("?embed=1", false),
        ("?chapter=raft&step=1", false),
    ] {
        let state = Page::open(path).state;
        assert_eq!(
            state.visible_panel() == Some(Panel::Overview),
            is_needed,
            "{path}"
        );
        assert_eq!(state.shows_main_settings(), is_needed, "{path}");
    }
}

#[test]
fn the_tour_needs_only_the_links_and_its_own_controller() {
    let mut page = Page::bare(&Rc::default(), "?tour");
    page.load(LINKS);
    assert!(page.state.has_need(Need::Action(Action::opens_tour)));
    page.load(TOUR);
    for step in 0..page.study().curriculum.lessons[0].lesson.steps.len() {
        page.learn(CourseAction::Open(CoursePage::Step(0, step)));
        page.learn(CourseAction::Try(1));
        // Let ten seconds pass.
        for _ in 0..167 {
            page.frame();
        }
        assert!(matches!(page.study().phase, Phase::Explained(_)), "{step}");
    }
    page.learn(CourseAction::GoTo(Section::Explore));
    assert!(page.state.ui.place.study.is_none() && !page.state.is_waiting());
}
