//! Tests opening and closing the audit, and the address of a case of the game.

use super::Page;
use crate::action::{Change, History, Navigation, Pointer, UiAction};
use crate::ui::{BottomPanel, Dialog, Panel};
use quorumscope_engine::audit::is_on;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::visibility::Fact;

fn marks_a_traitor(page: &Page) -> bool {
    let actors = &page.state.view.present.actors;
    actors.iter().any(|actor| !actor.status.honest)
}

#[test]
fn the_audit_hides_the_marks_until_it_is_closed_or_undone() {
    let mut page = Page::open("?preset=two-of-four&autoplay=0");
    page.finish(Navigation::End);
    let now = page.now();
    let hash = page.state.view.present.hash;
    page.finish(Change::Audit(false));
    assert!(is_on(&page.state.view.scenario.settings) && !marks_a_traitor(&page));
    assert_eq!((page.now(), page.state.view.present.hash), (now, hash));
    assert!(page.faults() == 2 && page.state.ui.may_open(Dialog::Share));

    page.act(UiAction::OpenPanel(Panel::Log));
    assert!(marks_a_traitor(&page) && page.state.ui.allows(Fact::GlobalState));
    page.finish(Change::Audit(true));
    page.finish(History::Undo);
    assert!(!is_on(&page.state.view.scenario.settings) && marks_a_traitor(&page));
    assert_eq!(page.state.ui.shown_panel(), Some(Panel::Overview));
}

#[test]
fn clicks_pool_logs_and_a_reload_keeps_them() {
    let mut page = Page::open("?preset=two-of-four&autoplay=0");
    page.finish(Change::Audit(false));
    page.act(Pointer::Press(NodeId(2)));
    assert_eq!(page.state.ui.selection.viewpoint, Some(NodeId(2)));
    page.finish(Pointer::Press(NodeId(3)));
    for page in [&page, &page.reload()] {
        let selection = &page.state.view.ui.selection;
        assert_eq!((selection.witnesses, selection.viewpoint), (0b1100, None));
        assert!(page.state.view.ui.visibility().shows_audit() && !marks_a_traitor(page));
    }
}

#[test]
fn the_audit_replaces_a_chart_and_brings_it_back() {
    let mut page = Page::open("?protocol=generals&autoplay=0");
    let chart = page.state.ui.bottom.panel;
    page.finish(Change::Audit(false));
    assert_eq!(page.state.ui.bottom.panel, BottomPanel::SpaceTime);
    page.act(UiAction::OpenPanel(Panel::Overview));
    assert!(matches!(chart, BottomPanel::Chart(_)) && page.state.ui.bottom.panel == chart);
}

#[test]
fn too_many_servers_are_refused_with_the_limit() {
    let mut page = Page::open("?n=65&requests=1&autoplay=0");
    page.finish(Change::Audit(false));
    assert!(
        page.notice().contains("at most 64 servers"),
        "{}",
        page.notice()
    );
    assert!(!page.state.ui.visibility().shows_audit());
}

#[test]
fn an_exercise_keeps_its_secret() {
    let mut page = Page::open("?preset=two-of-four&audit=true&reveal=0&autoplay=0&case=2");
    page.act(UiAction::OpenPanel(Panel::Audit));
    assert_ne!(page.state.ui.shown_panel(), Some(Panel::Audit));
    assert!(!page.state.ui.allows(Fact::Script) && page.state.ui.place.dialog.is_none());
}

#[test]
fn a_link_names_a_case_and_the_address_follows_the_game() {
    let mut page = Page::open("?case=7");
    let shown = |page: &Page| (page.state.ui.place.dialog, page.state.ui.place.case);
    assert_eq!(shown(&page), (Some(Dialog::Game), 7));
    page.finish(UiAction::Case(8));
    assert_eq!(shown(&page.reload()), (Some(Dialog::Game), 8));
    let page = Page::open("?case=0");
    assert!(shown(&page) == (None, 1) && page.notice().contains("case=0"));
}
