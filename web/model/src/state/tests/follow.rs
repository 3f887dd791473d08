//! Tests what follows a change: the replay, the rest, the announcement and the speed.

use super::*;
use crate::action::{Edit, History, Navigation, Pacing, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::setup::latency;
use crate::edit::sliders::Move;
use quorumscope_engine::base::time::Span;
use quorumscope_systems as systems;

const FRAME: &str = "?embed=1&view=stage,overview&n=4&f=1&behaviour=two-faced";

fn slide(page: &mut Page, change: Move) {
    page.act(Action::Edit(Edit::moving("nodes", change)));
    page.act(UiAction::LeaveField);
}

/// Returns everything that is announced until the page is at rest.
fn heard(page: &mut Page) -> Vec<Rc<str>> {
    let mut all = vec![Rc::clone(&page.state.view.announcement)];
    while all.len() == 1 || page.state.needs_frame() {
        page.frame();
        all.push(Rc::clone(&page.state.view.announcement));
        assert!(all.len() < 5_000, "the page never comes to rest");
    }
    all.dedup();
    all.into_iter()
        .skip(1)
        .filter(|announcement| !announcement.is_empty())
        .collect()
}

/// Asserts that the bound, the verdict and the reason are all that is announced.
fn assert_one_result(page: &mut Page, case: &str) {
    let all = heard(page);
    let view = &page.state.view;
    let outcome = &view.explanation.as_ref().expect(case).outcome;
    let bound = view.bound();
    let bound = bound.map(|bound| bound.description).unwrap_or_default();
    assert_eq!(all.len(), 1, "{case}: {all:?}");
    let title = outcome.heading(view.present.spec);
    let says = view.present.names().sentence(&outcome.text());
    for part in [&bound, &title, says.trim()] {
        assert!(all[0].contains(part), "{case}: {all:?} lacks {part}");
    }
}

#[test]
fn a_slider_replays_unless_the_user_has_paused() {
    for path in ["?n=4", FRAME] {
        let mut page = Page::open(path);
        page.settle();
        for (size, before, replays) in [
            (5, None, true),
            (6, None, true),
            (7, Some(Navigation::PauseAt(Time(5_000))), false),
            (8, None, false),
            (9, Some(Navigation::End), true),
        ] {
            before
                .into_iter()
                .for_each(|navigation| page.finish(navigation));
            slide(&mut page, Move::Size(size));
            assert_eq!(page.state.playback.is_playing(), replays, "{path} {size}");
            assert_eq!(heard(&mut page).len(), 1, "{path} {size}");
        }
    }
}

#[test]
fn the_result_is_announced_once_however_the_run_gets_there() {
    for (option, ends) in [
        ("", false),
        ("&motion=0", false),
        ("&speed=20000", false),
        ("", true),
    ] {
        let mut page = Page::open_in(&Browser::slow(), &format!("{FRAME}{option}"));
        for change in [Move::Traitors(2), Move::Size(7)] {
            slide(&mut page, change);
            if ends {
                page.act(Navigation::End);
            }
            assert_one_result(&mut page, option);
            assert!(ends || page.state.view.is_resting, "{option}");
        }
    }
    assert_one_result(&mut Page::open("?n=4&f=2&behaviour=two-faced"), "a link");
}

#[test]
#[ignore = "slow tier"]
fn reduced_motion_jumps_to_where_playback_rests() {
    for system in systems::LISTED {
        let [played, jumped] = ["?autoplay=0", "?motion=0"].map(|path| {
            let mut page = Page::open(path);
            page.act(Change::System(system.name.into()));
            page.act(Pacing::Speed(2_000.0));
            page.act(Change::Experiment(fitting(&page.state.view.scenario)[0]));
            assert_eq!(page.state.playback.is_playing(), path == "?autoplay=0");
            assert_one_result(&mut page, system.name);
            page.now()
        });
        assert_eq!(played, jumped, "{}", system.name);
    }
}

#[test]
fn a_jump_stops_where_a_traitor_asks_the_user() {
    let mut page = Page::open("?f=1&behaviour=puppet&motion=0");
    slide(&mut page, Move::Size(5));
    page.settle();
    assert!(!page.state.view.pending_choices().is_empty());
}

#[test]
#[ignore = "slow tier"]
fn latency_keeps_the_speed_and_the_axis_up_to_three_times() {
    let look = |page: &Page| {
        let view = &page.state.view;
        (view.clock.speed, view.ui.bottom.window.default_span)
    };
    for name in systems::LISTED.iter().map(|listed| listed.name) {
        let mut page = Page::open_in(&Browser::slow(), "");
        page.act(Change::System(name.into()));
        let usual = look(&page);
        let mean = latency::mean(&page.state.view.scenario.latency);
        for micros in [mean.0 / 2, mean.0 * 2] {
            slide(&mut page, Move::Latency(Span(micros)));
            assert_eq!(look(&page), usual, "{name}");
        }
        slide(&mut page, Move::Latency(Span(mean.0 * 9)));
        let far = look(&page);
        let clock = page.state.view.clock;
        assert!(far.1 > usual.1 && far.0 < usual.0 * 9.0, "{name}");
        assert_eq!(clock.is_adjusted, far.0 > usual.0, "{name}");
        assert_eq!(look(&page.reload()), far, "{name}");
        let other = systems::LISTED
            .iter()
            .rfind(|listed| listed.name != name)
            .unwrap();
        page.act(Change::System(other.name.into()));
        for expected in [far, usual] {
            page.act(History::Undo);
            assert_eq!(look(&page), expected, "{name}");
        }
    }
}

#[test]
fn the_diagram_is_as_wide_with_twice_the_latency() {
    let [usual, slow] = [40, 80].map(|ms| {
        let mut page = Page::open("");
        page.frame();
        slide(&mut page, Move::Latency(Span::from_ms(ms)));
        page.finish(Navigation::End);
        page.state.ui.bottom.window.span
    });
    assert!((slow / usual - 1.0).abs() < 0.05, "{usual} {slow}");
}
