//! Tests that the recipient of a link or a frame sees what its sender saw, and that a reload shows
//! the same too.

use super::*;
use crate::action::{Edit, Navigation, Pacing, Pointer, UiAction};
use crate::address::link_view::LinkView;
use crate::address::share::{Frame, link};
use crate::edit::experiments::fitting;
use crate::edit::sliders::Move;
use crate::state::follow::is_resting;
use crate::state::follow::replays_settings;
use crate::state::pointer::window;
use crate::ui::{BottomPanel, LANGUAGE_KEY, Panel};
use quorumscope_engine::base::rng::{below, mix};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_explain::narrator::Level;
use quorumscope_session::target::Target;
use quorumscope_systems as systems;

fn settled(mut page: Page) -> Page {
    page.settle();
    page
}

/// Returns the page that another browser shows for the link from *Share*.
fn received(page: &Page, frame: Option<&Frame>) -> Page {
    let view = &page.state.view;
    let shown = LinkView::of(&view.ui, &view.scenario, &view.clock, page.now());
    settled(Page::open(&link("", &view.link, &shown, frame).unwrap()))
}

/// Describes the part of the page that a frame shows too. This is read from the page, and not from
/// the `LinkView` under test.
fn stage(page: &Page) -> String {
    let view = &page.state.view;
    let clock = &view.clock;
    let ui = &view.ui;
    let run = (page.now(), view.present.hash, view.is_resting);
    let focus = (ui.selection.current, ui.selection.viewpoint);
    let pacing = (clock.speed, clock.pace, clock.playing);
    format!(
        "{run:?} {focus:?} {pacing:.3?} {:?}",
        (ui.preferences.language, ui.preferences.level)
    )
}

fn bottom(page: &Page) -> String {
    let view = &page.state.view;
    let window = window(&page.state);
    let panel = view.ui.bottom.panel;
    let is_zoomed = window.default_span.is_none() || !window.follow;
    let from = (!window.follow).then_some(window.from.round());
    let zoom = is_zoomed.then_some((from, window.span.round()));
    let diagram = (panel.has(BottomPanel::SpaceTime)).then_some((zoom, view.shows_timestamps()));
    format!("{panel:?} {diagram:?} {}", view.path.is_some())
}

fn assert_restored(page: &Page, case: &str) {
    let whole = |page: &Page| {
        let view = &page.state.view;
        let reason = view
            .shown_explanation()
            .map(|explanation| explanation.outcome.text());
        (stage(page), bottom(page), view.ui.shown_panel(), reason)
    };
    assert_eq!(whole(&received(page, None)), whole(page), "link: {case}");
    for _ in 0..2 {
        assert_eq!(
            whole(&settled(page.reload())),
            whole(page),
            "reload: {case}"
        );
    }
    let frame = received(page, Some(&Frame::default()));
    assert_eq!((stage(&frame), frame.notice()), (stage(page), ""), "{case}");
    let sent = &page.state.view;
    let got = &frame.state.view;
    let usual = [
        BottomPanel::default_for(&sent.scenario),
        BottomPanel::Hidden,
    ];
    if !usual.contains(&sent.ui.bottom.panel) || !got.ui.mode.hides_bottom {
        assert_eq!(
            (bottom(&frame), got.ui.mode.hides_bottom),
            (bottom(page), false),
            "{case}"
        );
    }
    if let Some(reason) = sent.shown_explanation() {
        assert_eq!(
            got.outcome_in_caption().expect(case).text(),
            reason.outcome.text()
        );
    }
    let out = Page::open(&got.place_link);
    assert_eq!(
        out.state.ui.preferences.language,
        sent.ui.preferences.language
    );
}

fn random_action(bits: u64) -> Action {
    let pick = |bound| below(mix(bits), bound);
    let node = NodeId(pick(2) as u16);
    match below(bits, 13) {
        0 => Pacing::Speed(1.0 + pick(900) as f64 / 7.0).into(),
        1 => Pacing::TogglePace.into(),
        2 => Pointer::Zoom(0.37, None).into(),
        3 => Pointer::Pan(0.3).into(),
        4 => UiAction::ShowReason(pick(2) == 0).into(),
        5 => UiAction::OpenPanel(Panel::tabs().nth(pick(5) as usize).unwrap()).into(),
        6 => UiAction::Select(Some(Target::Node(node))).into(),
        7 => UiAction::Viewpoint(Some(node)).into(),
        8 => UiAction::SetLevel(Level::Paper).into(),
        9 => UiAction::Timestamps(pick(2) == 0).into(),
        _ => {
            let codes = ["spacetime", "ledger", "hidden", "both", "path", "failures"];
            let panel = BottomPanel::from_code(codes[pick(6) as usize]).unwrap();
            UiAction::ShowBottomPanel(panel).into()
        }
    }
}

#[test]
fn any_view_of_any_system_is_restored() {
    let built_in = systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable());
    for (seed, spec) in (0..).zip(built_in.flat_map(|spec| [spec; 2])) {
        let language = ["", "&lang=de", "&lang=es&speed=7"][seed as usize % 3];
        let path = format!("?protocol={}&until=2000&t=0.03{language}", spec.name);
        let mut page = settled(Page::open(&path));
        if seed % 2 == 1 {
            page.finish(Navigation::End);
        }
        for step in 0..6 {
            page.finish(random_action(mix(seed * 100 + step + 1)));
        }
        assert_restored(&page, &format!("{path}, seed {seed}"));
    }
}

#[test]
fn the_reason_at_a_rest_is_restored_and_a_slider_replays_from_there() {
    let mut rests = 0;
    for path in ["", "?motion=0"] {
        for experiment in fitting(&Page::open(path).state.view.scenario) {
            let mut page = Page::open(path);
            page.finish(Change::Experiment(experiment));
            if !is_resting(&page.state) {
                continue;
            }
            rests += 1;
            assert_restored(&page, &page.browser.address());
            assert!(replays_settings(&settled(page.reload()).state));
        }
    }
    assert!(rests >= 4, "{rests}");
}

#[test]
fn a_typed_address_holds_the_speed_and_the_rest() {
    let mut page = Page::open("?speed=5");
    page.act(Pacing::Speed(80.0));
    page.finish(Action::Edit(Edit::moving("nodes", Move::Traitors(2))));
    let address = page.browser.address();
    assert!(
        address.contains("?speed=80&") && address.ends_with("&rest=1"),
        "{address}"
    );
    assert_restored(&page, &address);
}

#[test]
fn a_link_shows_no_reason_before_its_event_or_in_an_exercise() {
    let early = settled(Page::open("?f=2&attack=two-faced&t=0.001&rest=1"));
    assert!(early.state.view.explanation.is_none() && !is_resting(&early.state));
    let mut page = settled(Page::open("?f=2&attack=two-faced"));
    page.finish(UiAction::ShowBottomPanel(BottomPanel::Path));
    page.finish(UiAction::ShowReason(true));
    let frame = Frame {
        exercise: true,
        ..Frame::default()
    };
    let view = received(&page, Some(&frame)).state.view;
    assert!(view.explanation.is_none() && !view.awaits_reason() && view.ui.mode.hides_bottom);
}

#[test]
fn a_language_from_the_menu_is_shared() {
    let browser = Rc::<Browser>::default();
    (browser.storage.borrow_mut()).insert(LANGUAGE_KEY.into(), "es".into());
    let page = received(&Page::open_in(&browser, ""), None);
    assert_eq!(page.state.ui.preferences.language, Some("es"));
}

#[test]
fn a_link_opens_on_the_event_that_was_stepped_to() {
    let step = Navigation::Step(
        quorumscope_session::step::StepUnit::Event,
        quorumscope_session::step::StepDirection::Forward,
        1,
    );
    for start in ["&t=0.15", "&autoplay=0"] {
        let mut page = settled(Page::open(&format!(
            "?n=4&f=2&attack=two-faced&latency=40{start}"
        )));
        let mut within = 0;
        for count in 1..=8 {
            page.finish(step.clone());
            let caption = |page: &Page| {
                page.state
                    .view
                    .caption
                    .as_ref()
                    .map(|caption| caption.text.clone())
            };
            for other in [
                received(&page, None),
                received(&page, Some(&Frame::default())),
                settled(page.reload()),
            ] {
                assert_eq!(stage(&other), stage(&page), "{start}, step {count}");
                if page.state.view.clock.within.is_some() {
                    within += 1;
                    assert_eq!(caption(&other), caption(&page), "{start}, step {count}");
                }
            }
        }
        assert!(within > 0, "{start}");
    }
}

#[test]
fn an_event_of_another_instant_leaves_the_moment_as_it_is() {
    let whole = settled(Page::open("?latency=40&t=0.08"));
    for event in [1, 999_999] {
        let page = settled(Page::open(&format!("?latency=40&t=0.08&event={event}")));
        assert_eq!(stage(&page), stage(&whole));
    }
}

/// Returns the titles of the views below the stage, without those of the system's charts.
fn listed_views(query: &str, is_wide: bool) -> Vec<&'static str> {
    let mut view = (*Page::open(query).state.view).clone();
    view.ui.viewport.wide = is_wide;
    let mut listed = view.bottom_panels();
    listed.retain(|(panel, _)| !matches!(panel, BottomPanel::Chart(_)));
    listed.into_iter().map(|(_, title)| title).collect()
}

#[test]
fn a_view_is_listed_if_its_requirements_hold() {
    let all = [
        "Space-time diagram",
        "Table of replica logs",
        "Diagram and table",
        "Where the time goes",
        "Failure models",
        "Which n and f work?",
        "No diagram",
    ];
    let without =
        |titles: &[&str]| Vec::from_iter(all.into_iter().filter(|title| !titles.contains(title)));
    assert_eq!(listed_views("?n=4", true), all);
    assert_eq!(listed_views("?n=4", false), without(&[all[2]]));
    assert_eq!(listed_views("?hide=table", true), without(&all[1..3]));
    assert_eq!(listed_views("?hide=charts", true), without(&all[3..6]));
    assert_eq!(listed_views("?editable=0", true), without(&all[4..6]));
    assert_eq!(listed_views("?reveal=0", true), without(&all[3..6]));
    assert_eq!(listed_views("?protocol=raft", true), without(&[all[5]]));
    assert_eq!(listed_views("?embed&view=stage,spacetime", true), [all[0]]);
}

#[test]
fn the_open_view_is_listed_even_without_room_for_it() {
    let mut view = (*Page::open("?n=4").state.view).clone();
    view.ui.viewport.wide = false;
    view.ui.bottom.panel = BottomPanel::Both;
    assert!(!view.offers(BottomPanel::Both));
    assert_eq!(view.bottom_panels()[2].0, BottomPanel::Both);
}
