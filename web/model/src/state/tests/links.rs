//! The address restores the run, the view and the open dialog.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::ui::{Dialog, Panel};

#[test]
fn a_reload_restores_the_run_the_instant_and_the_panel() {
    let mut page = Page::open("?n=7");
    page.act(crash(1));
    page.act(Navigation::PauseAt(Time(40_000)));
    page.act(UiAction::OpenPanel(Panel::Log));
    let mut again = page.reload();
    again.settle();
    let view = &again.state.view;
    assert!(view.matches_link && view.scenario == page.state.view.scenario);
    assert_eq!(
        (again.now(), view.ui.side.panel),
        (Time(40_000), Panel::Log)
    );
}

#[test]
fn a_damaged_address_keeps_the_run() {
    let mut page = Page::open("?n=7");
    page.browser.address.replace(format!("{SITE}#s=1.damaged"));
    page.act(External::Address);
    assert!(page.state.view.notice.as_ref().unwrap().is_error);
    assert_eq!(page.state.view.scenario.servers(), 7);
}

#[test]
fn parameters_open_dialogs() {
    for (path, dialog, removed) in [
        ("?checker", Dialog::Checker, None),
        ("?term=quorum", Dialog::Search, Some("term")),
        ("?vary=nodes", Dialog::Sweep, Some("vary")),
    ] {
        let mut page = Page::bare(&Rc::default(), path);
        let name = page.load(LINKS).into_iter().find_map(|it| match it {
            Effect::RemoveParameter(name) => Some(name),
            _ => None,
        });
        assert_eq!(
            (page.state.view.ui.dialogs.open, name.as_deref()),
            (Some(dialog), removed)
        );
    }
}
