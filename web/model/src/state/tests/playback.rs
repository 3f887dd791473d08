//! Playing, pausing, the tour and the saved panels.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::ui::{BottomPanel, Dialog, Panel};

#[test]
fn a_run_plays_to_its_end_and_then_from_its_start() {
    let mut page = Page::open("?n=4");
    page.settle();
    assert!(page.state.view.is_over() && !page.state.view.clock.playing);
    assert!(page.state.view.caption.is_some());
    page.act(Navigation::Toggle);
    assert_eq!(
        (page.now(), page.state.view.clock.playing),
        (Time::ZERO, true)
    );
}

#[test]
fn the_menu_resumes_only_a_run_that_it_paused() {
    for (path, plays) in [("?autoplay=1", true), ("?autoplay=0", false)] {
        let mut page = Page::open(path);
        page.act(UiAction::Menu(Some((1.0, 1.0))));
        assert!(!page.state.view.clock.playing);
        page.act(UiAction::Menu(None));
        assert_eq!(page.state.view.clock.playing, plays);
    }
}

#[test]
fn only_dialogs_that_compute_pause_the_run() {
    for (dialog, plays) in [
        (Dialog::Help, true),
        (Dialog::Sweep, false),
        (Dialog::Checker, false),
        (Dialog::Counterexample { searches: true }, false),
    ] {
        let mut page = Page::open("?autoplay=1");
        page.act(UiAction::ShowDialog(Some(dialog)));
        assert_eq!(page.state.view.clock.playing, plays, "{dialog:?}");
    }
}

#[test]
fn the_tour_stops_a_first_visit_and_is_not_repeated() {
    let mut page = Page::open("");
    page.settle();
    assert!(page.state.view.ui.tour.unwrap().stop.is_some());
    // This ends the tour, and would start that of the same system in the same update.
    page.act(Change::System(page.state.view.scenario.spec.name.into()));
    assert_eq!(page.state.view.ui.tour, None);
    assert_eq!(Page::open_in(&page.browser, "").state.view.ui.tour, None);
}

#[test]
fn saved_panels_open_on_a_plain_visit_only() {
    let mut page = Page::open("");
    page.act(UiAction::OpenPanel(Panel::Log));
    page.act(UiAction::ShowBottomPanel(BottomPanel::Table));
    assert_eq!(page.browser.stored("quorumscope-panel").unwrap(), "story");
    assert_eq!(
        page.browser.stored("quorumscope-view-pbft").unwrap(),
        "ledger"
    );
    let panels = |path| {
        let ui = Page::open_in(&page.browser, path).state.ui;
        (ui.side.panel, ui.bottom.panel)
    };
    assert_eq!(panels(""), (Panel::Log, BottomPanel::Table));
    assert_eq!(panels("?n=7"), (Panel::Overview, BottomPanel::SpaceTime));
}

#[test]
fn a_frame_stores_nothing() {
    let browser = Rc::new(Browser {
        is_framed: true,
        ..Browser::default()
    });
    let mut page = Page::open_in(&browser, "");
    page.act(UiAction::OpenPanel(Panel::Log));
    page.act(crash(1));
    assert_eq!(*browser.storage.borrow(), BTreeMap::new());
}
