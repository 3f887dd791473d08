//! Tests when scenes are built, and how background work gives way to them.

use super::*;
use crate::action::Edit;
use crate::edit::sliders::Move;
use crate::state::follow::is_resting;

fn resized(servers: u16) -> Page {
    let mut page = Page::open_in(&Browser::slow(), "");
    page.act(Action::Edit(Edit::moving("nodes", Move::Size(servers))));
    page
}

#[test]
fn a_large_edited_run_is_painted_before_it_is_simulated_ahead() {
    let mut page = resized(31);
    page.frame();
    let session = &page.state.track.session;
    assert_eq!(session.horizon(), (session.now(), false));
    assert_eq!(page.state.view.forecast, None);
    page.settle();
    assert!(page.state.track.session.horizon().1 && is_resting(&page.state));
}

#[test]
fn a_small_edited_run_has_its_whole_timeline_in_the_first_picture() {
    assert!(resized(5).state.track.session.horizon().1);
}

#[test]
fn background_work_shares_one_deadline_in_a_frame() {
    let mut page = Page::open("");
    assert!(!page.state.background_deadline().passed());
    page.browser.wall.set(page.browser.wall.get() + 20.0);
    assert!(page.state.background_deadline().passed());
    page.frame();
    assert!(!page.state.background_deadline().passed());
}

#[test]
fn a_frame_in_which_nothing_changes_builds_no_scene() {
    let mut page = Page::open("?autoplay=0");
    page.settle();
    page.frame();
    let version = page.state.pictures.version;
    page.frame();
    assert_eq!(page.state.pictures.version, version);
    page.finish(crash(0));
    assert!(page.state.pictures.version > version);
}
