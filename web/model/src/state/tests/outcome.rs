//! Tests when the reason for an outcome appears, and where its next step leads.

use super::*;
use crate::action::{Navigation, Pacing, UiAction};
use crate::ui::BottomPanel;
use quorumscope_explain::outcome::OutcomeKind::{self, *};

impl Page {
    fn shown_kind(&self) -> Option<OutcomeKind> {
        Some(self.state.view.shown_explanation()?.outcome.kind())
    }

    /// Goes to the end, past any steady state.
    fn end(&mut self) -> Option<OutcomeKind> {
        self.finish(Navigation::End);
        self.shown_kind()
    }

    /// Takes the next step, and returns its title.
    fn follow(&mut self) -> String {
        let next = self.state.view.explanation.as_ref().unwrap().next.clone();
        let next = next.expect("a next step");
        self.act(Change::Watch(next.scenario));
        next.title
    }
}

#[test]
fn playback_rests_once_on_a_violation_of_agreement() {
    let mut page = Page::open("?n=4&f=2&behaviour=two-faced");
    assert_eq!(page.shown_kind(), None);
    page.settle();
    let view = &page.state.view;
    let witness = view.present.properties[0].witnesses[0].at;
    assert_eq!((page.now(), page.shown_kind()), (witness, Some(Violated)));
    assert!(
        view.announcement.contains("in both"),
        "{}",
        view.announcement
    );
    page.act(Pacing::Speed(2000.0));
    page.finish(Navigation::Toggle);
    assert!(page.state.view.is_over());
    page.finish(Navigation::PauseAt(Time::ZERO));
    assert_eq!(page.shown_kind(), None);
}

#[test]
fn a_reload_returns_to_the_rest() {
    let mut page = Page::open("?n=4&f=2&behaviour=two-faced");
    page.settle();
    let mut reloaded = page.reload();
    assert!(!reloaded.state.playback.is_playing());
    reloaded.settle();
    assert_eq!(
        (reloaded.now(), reloaded.shown_kind()),
        (page.now(), Some(Violated))
    );
}

#[test]
fn a_chosen_panel_stays_until_the_reason_is_asked_for() {
    let mut page = Page::open("?n=4");
    page.act(UiAction::ShowBottomPanel(BottomPanel::SpaceTime));
    assert_eq!(page.end(), None);
    page.act(UiAction::ShowReason(true));
    assert_eq!(page.shown_kind(), Some(Normal));
}

#[test]
fn hidden_faults_have_no_outcome() {
    let mut page = Page::open("?n=4&f=2&behaviour=two-faced&reveal=0");
    page.act(UiAction::ShowReason(true));
    assert_eq!(page.end(), None);
    assert!(page.state.view.explanation.is_none());
}

#[test]
fn each_next_step_leads_to_the_outcome_that_it_promises() {
    let slow = link_to(
        &json!({ "latency": { "model": "constant", "ms": 400 } }),
        &LinkExtras::default(),
    );
    let silent = |n: u16, nodes: &[u16]| {
        let corrupt = |node| json!({ "do": "corrupt", "node": node, "behaviour": "silent" });
        let script = Value::from_iter(nodes.iter().map(corrupt));
        link_to(
            &json!({ "nodes": n, "script": script }),
            &LinkExtras::default(),
        )
    };
    let idle = json!({ "script": [{ "do": "corrupt", "node": 3, "behaviour": "equivocate" }] });
    let idle = link_to(&idle, &LinkExtras::default());
    for (path, before, title, after) in [
        ("?n=4".into(), Normal, "Add a traitor", Tolerated),
        (
            "?n=4&f=2&behaviour=two-faced".into(),
            Violated,
            "The same attack with n = 7",
            Tolerated,
        ),
        (
            silent(4, &[2, 3]),
            NoQuorum,
            "The same attack with n = 7",
            Tolerated,
        ),
        (
            "?n=6&f=2&behaviour=replay".into(),
            Unguaranteed,
            "Show an attack that succeeds",
            Violated,
        ),
        (
            silent(22, &[0, 1, 2, 3, 4, 5, 6]),
            OutOfTime,
            "Run longer",
            Tolerated,
        ),
        (slow, TimeoutTooShort, "Raise the timeout", Normal),
        (idle, NotAttacked, "Let the traitor act", Tolerated),
    ] {
        let mut page = Page::open(&path);
        assert_eq!(page.end(), Some(before), "{title}");
        assert_eq!(page.follow(), title);
        assert_eq!(page.end(), Some(after), "{title}");
    }
}

#[test]
fn a_step_that_would_mislead_is_not_offered() {
    let stalled = json!({ "script": [{ "do": "corrupt", "node": 0, "behaviour": "two-faced" }, { "do": "crash", "node": 2 }] });
    for (path, title) in [
        (
            "?n=4&f=2&behaviour=two-faced&latency=75..225",
            "The same attack with n = 7",
        ),
        ("?protocol=hotstuff&n=7&f=2&latency=150..450", "Run longer"),
        (
            &link_to(&stalled, &LinkExtras::default()),
            "Restart the crashed node",
        ),
    ] {
        let mut page = Page::open(path);
        let before = page.end();
        assert_eq!(page.follow(), title);
        assert!(page.end() > before, "{title}");
    }
}

#[test]
fn every_system_has_the_outcome_of_the_command_line_however_slow_the_page() {
    use quorumscope_explain::outcome;
    for system in quorumscope_systems::ALL {
        let document = json!({ "protocol": system.spec.name, "script": [{ "do": "isolate", "node": 0, "at_ms": 70 }],
            "latency": { "model": "uniform", "min_ms": 250, "max_ms": 750 } });
        let mut page = Page::open_in(
            &Browser::slow(),
            &link_to(&document, &LinkExtras::default()),
        );
        page.end();
        page.finish(UiAction::ShowReason(true));
        let world = outcome::finished(&Scenario::from_value(&document).unwrap(), u64::MAX).unwrap();
        let shown = page
            .state
            .view
            .shown_explanation()
            .map(|explanation| &explanation.outcome);
        assert_eq!(
            shown,
            Some(&outcome::explain_blocking(&*world).unwrap()),
            "{document}"
        );
    }
}

#[test]
fn the_replays_are_spread_over_frames() {
    let mut page = Page::open_in(&Browser::slow(), "?n=4&f=2&autoplay=0");
    page.act(Navigation::End);
    while !page.state.track.features.outcomes.is_working() {
        page.frame();
    }
    page.frame();
    assert!(page.shown_kind().is_none() && page.state.needs_frame());
    page.settle();
    assert_eq!(page.shown_kind(), Some(NoQuorum));
}
