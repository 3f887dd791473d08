//! Tests playing, pausing, the tour and the saved panels.

use super::*;
use crate::action::{Navigation, Pointer, UiAction};
use crate::ui::{BottomPanel, Dialog, LoopMark, Panel};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_session::step::{StepDirection, StepUnit};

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
        (Dialog::Game, false),
        (Dialog::Checker, false),
        (Dialog::Counterexample { searches: true }, false),
    ] {
        let mut page = Page::open("?autoplay=1");
        page.act(UiAction::ShowDialog(Some(dialog)));
        assert_eq!(page.state.view.clock.playing, plays, "{dialog:?}");
    }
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
    page.act(UiAction::OpenPanel(Panel::Overview));
    assert_eq!(
        Page::open_in(&page.browser, "").state.ui.side.panel,
        Panel::Overview
    );
}

/// Browsers have these keys and values stored, so never change them.
#[test]
fn the_panels_that_version_0_7_1_saved_open() {
    let mut charts = registry::system("pbft").charts().iter();
    let index = charts
        .position(|chart| chart.title == "Consistency")
        .unwrap();
    let consistency = BottomPanel::Chart(index as u8);
    for (side, panel, below, bottom) in [
        ("setup", Panel::Settings, "ledger", BottomPanel::Table),
        ("break", Panel::Faults, "hidden", BottomPanel::Hidden),
        ("story", Panel::Log, "chart-1", consistency),
        (
            "inspect",
            Panel::Inspect,
            "spacetime",
            BottomPanel::SpaceTime,
        ),
        ("gallery", Panel::Presets, "unknown", BottomPanel::SpaceTime),
    ] {
        let browser = Rc::<Browser>::default();
        let stored = [
            ("quorumscope-panel", side),
            ("quorumscope-view-pbft", below),
        ];
        browser
            .storage
            .replace(stored.map(|(key, value)| (key.into(), value.into())).into());
        let ui = Page::open_in(&browser, "").state.ui;
        assert_eq!((ui.shown_panel(), ui.bottom.panel), (Some(panel), bottom));
    }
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

#[test]
fn steps_back_and_forward_lead_to_the_same_instant() {
    let mut page = Page::open("?autoplay=0");
    let mut step = |direction, count| {
        for _ in 0..count {
            page.finish(Navigation::Step(StepUnit::Event, direction, 1));
        }
        (page.state.view.present.events, page.state.view.present.hash)
    };
    let there = step(StepDirection::Forward, 12);
    assert!(there.0 >= 12 && step(StepDirection::Back, 5).0 < there.0);
    assert_eq!(step(StepDirection::Forward, 5), there);
}

/// Plays until the time jumps back, and asserts that the jump lies between `start` and `end`, in
/// microseconds.
fn assert_loops(page: &mut Page, start: u64, end: u64) {
    let jump = (0..200).find_map(|_| {
        let before = page.now();
        page.frame();
        (page.now() < before).then(|| (before.0, page.now().0))
    });
    assert!(
        jump.is_some_and(|(from, to)| from <= end && to >= start),
        "{jump:?}"
    );
}

#[test]
fn playback_loops_as_the_address_or_the_marks_say() {
    assert_loops(&mut Page::open("?loop=1&requests=1&speed=200"), 0, u64::MAX);
    assert_loops(
        &mut Page::open("?autoplay=1&t=0.05&speed=200&loop=0.05..0.1"),
        50_000,
        100_000,
    );
    let mut page = Page::open("?autoplay=0&speed=200");
    for (at, mark) in [(100_000, LoopMark::In), (150_000, LoopMark::Out)] {
        page.finish(Navigation::Seek(Time(at)));
        page.act(UiAction::Loop(mark));
    }
    page.act(Navigation::Toggle);
    assert_loops(&mut page, 100_000, 150_000);
}

#[test]
fn a_read_only_page_plays_on_where_a_traitor_would_ask() {
    const PATH: &str = "?f=1&behaviour=puppet&speed=400";
    let mut page = Page::open(PATH);
    page.settle();
    assert!(!page.state.view.pending_choices().is_empty());
    let mut page = Page::open(&format!("{PATH}&editable=0"));
    for _ in 0..100 {
        page.frame();
        assert!(page.state.view.pending_choices().is_empty());
    }
    assert!(page.state.view.present.events > 40);
}

#[test]
fn the_overview_returns_when_the_selection_that_replaced_it_is_cleared() {
    let press = |node| Action::Pointer(Pointer::Press(NodeId(node)));
    let mut page = Page::open("?autoplay=0");
    for _ in 0..2 {
        page.act(press(1));
        page.act(UiAction::OpenPanel(Panel::Inspect));
        assert_eq!(page.state.ui.selection.history, []);
        page.act(press(2));
        page.act(UiAction::Select(None));
        assert_eq!(page.state.ui.shown_panel(), Some(Panel::Overview));
    }
    // An inspector that was chosen by its tab stays.
    page.act(press(1));
    page.act(UiAction::OpenPanel(Panel::Log));
    page.act(UiAction::OpenPanel(Panel::Inspect));
    page.act(UiAction::Select(None));
    assert_eq!(page.state.ui.shown_panel(), Some(Panel::Inspect));
}
