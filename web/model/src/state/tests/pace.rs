//! Tests that playback rests on the deciding event.

use super::*;
use crate::action::{Edit, Navigation};
use crate::edit::experiments::fitting;
use crate::edit::sliders::Move;
use quorumscope_engine::base::time::Span;
use quorumscope_explain::outcome::OutcomeKind::{self, *};
use quorumscope_systems as systems;

const FRAME_MS: f64 = 60.0;

impl Page {
    /// Plays at normal speed until playback stops, or for a minute, and returns the seconds.
    fn watch(&mut self) -> f64 {
        let mut seconds = 0.0;
        while self.state.playback.is_playing() && seconds < 60.0 {
            self.browser.wall.set(self.browser.wall.get() + FRAME_MS);
            self.act(External::Frame(self.browser.wall.get()));
            seconds += FRAME_MS / 1000.0;
        }
        seconds
    }

    /// Plays on a device that draws a frame every `frame_ms`, until playback stops or for a minute.
    /// Returns each caption with the seconds for which it stayed.
    fn watch_slowly(&mut self, frame_ms: f64) -> Vec<(String, f64)> {
        let mut captions: Vec<(String, f64)> = Vec::new();
        let start = self.browser.wall.get();
        let mut wall = start;
        while self.state.playback.is_playing() && wall < start + 60_000.0 {
            let caption = self.state.view.caption.as_ref();
            let text = caption.map(|line| line.titled()).unwrap_or_default();
            match captions.last_mut().filter(|(last, _)| *last == text) {
                Some((_, seconds)) => *seconds += frame_ms / 1000.0,
                None => captions.push((text, frame_ms / 1000.0)),
            }
            wall += frame_ms;
            self.browser.wall.set(wall);
            self.act(External::Frame(wall));
        }
        captions
    }

    fn of_system(name: &str) -> Self {
        let mut page = Self::open("?autoplay=0");
        page.act(Change::System(name.into()));
        page
    }

    fn try_out(&mut self, title: &str) -> f64 {
        let offered = fitting(&self.state.view.scenario);
        let experiment = offered
            .into_iter()
            .find(|experiment| experiment.title == title);
        self.act(Change::Experiment(experiment.expect(title)));
        self.watch()
    }

    /// Returns the outcome that is visible once the page is at rest, in its panel or in the
    /// caption.
    fn told(&mut self) -> Option<(OutcomeKind, String)> {
        self.settle();
        let view = &self.state.view;
        let outcome = view
            .shown_explanation()
            .map(|explanation| &explanation.outcome);
        outcome
            .or(view.outcome_in_caption())
            .map(|outcome| (outcome.kind(), outcome.text()))
    }
}

#[test]
fn playback_rests_where_the_deceived_replica_has_caught_up() {
    let mut page = Page::of_system("pbft");
    assert!(page.try_out("Let the primary lie") < 28.0);
    let (kind, says) = page.told().expect("a reason");
    assert!(
        kind == Tolerated && says.contains("short of the quorum"),
        "{says}"
    );
    let answered = page
        .state
        .view
        .present
        .actors
        .iter()
        .filter(|actor| actor.client);
    assert_eq!(answered.map(|client| client.summary.done).sum::<u64>(), 2);
    let correct = &page.state.view.present.actors[1..4];
    assert!(correct.iter().all(|replica| replica.summary.done == 2));
}

#[test]
fn playback_rests_where_the_new_leader_serves_and_then_goes_on() {
    for (system, title) in [
        ("pbft", "Crash the primary"),
        ("raft", "Crash the leader"),
        ("hotstuff", "Crash the leader"),
    ] {
        let mut page = Page::of_system(system);
        page.try_out(title);
        let (_, says) = page.told().expect(system);
        assert!(
            (says.contains("took over from") || says.contains("as their leader"))
                && !page.state.view.is_over(),
            "{says}"
        );
        let mut actors = page.state.view.present.actors.iter();
        assert!(
            actors.any(|actor| actor.status.up && actor.summary.leads),
            "{system}"
        );
        let rest = page.now();
        page.act(Navigation::Toggle);
        page.frame();
        page.frame();
        assert!(page.now() > rest && page.state.view.explanation.is_none());
    }
}

#[test]
fn a_main_setting_plays_from_the_start_to_its_deciding_event() {
    let edit = |id, change| Action::Edit(Edit::moving(id, change));
    let mut page = Page::open("?n=4");
    page.act(edit("behaviour", Move::Behaviour("silent".into())));
    page.act(edit("traitors", Move::Traitors(2)));
    assert!(page.watch() < 15.0);
    assert_eq!(page.told().map(|outcome| outcome.0), Some(NoQuorum));
    page.act(edit("traitors", Move::Traitors(0)));
    page.act(edit("mean-latency", Move::Latency(Span::from_ms(400))));
    assert!(page.now() == Time::ZERO && page.watch() < 15.0);
    assert_eq!(page.told().map(|outcome| outcome.0), Some(TimeoutTooShort));
    assert!(!page.state.view.is_over());
}

#[test]
fn a_main_setting_reaches_its_deciding_event_within_15_seconds_however_slow_the_frames() {
    let moves = [
        ("traitors", Move::Traitors(1)),
        ("traitors", Move::Traitors(2)),
        ("size", Move::Size(7)),
        ("mean-latency", Move::Latency(Span::from_ms(400))),
    ];
    for (id, change) in moves {
        let rests = [FRAME_MS, 400.0].map(|frame_ms| {
            let mut page = Page::open("?n=4");
            page.act(Action::Edit(Edit::moving(id, change.clone())));
            let captions = page.watch_slowly(frame_ms);
            let seconds: f64 = captions.iter().map(|(_, seconds)| seconds).sum();
            assert!(seconds < 15.0, "{id}, {frame_ms} ms a frame: {seconds} s");
            page.settle();
            assert!(page.state.view.is_resting, "{id}, {frame_ms} ms a frame");
            page.now()
        });
        assert_eq!(rests[0], rests[1], "{id}");
    }
}

#[test]
fn a_deadline_drops_whole_captions_and_a_pause_lifts_it() {
    let with_traitor = || {
        let mut page = Page::open("?n=4");
        page.act(Action::Edit(Edit::moving("traitors", Move::Traitors(1))));
        page
    };
    let hurried = with_traitor().watch_slowly(FRAME_MS);
    let mut page = with_traitor();
    page.act(Navigation::Toggle);
    page.act(Navigation::Toggle);
    let whole = page.watch_slowly(FRAME_MS);
    let (last, told) = hurried.split_last().unwrap();
    assert_eq!(last.0, "Skipping ahead.");
    assert!(told.len() >= 3 && whole.len() > hurried.len(), "{whole:?}");
    for ((text, seconds), (same, unhurried)) in told.iter().zip(&whole) {
        assert!(
            text == same && *seconds > 0.9 * unhurried,
            "{hurried:?} {whole:?}"
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn every_experiment_rests_with_a_reason_within_40_seconds_of_playing_and_reading() {
    for system in systems::LISTED {
        for experiment in fitting(&Page::of_system(system.name).state.view.scenario) {
            let mut page = Page::of_system(system.name);
            let title = experiment.title;
            let seconds = page.try_out(title);
            println!("{seconds:.1} s: {}, {title}", system.name);
            // A run that plays whole has its conclusion in the caption, and its reason on request.
            let plays_whole = systems::Presentation::of(&page.state.view.scenario).plays_whole();
            let is_told = page.told().is_some();
            let has_reason = page.state.view.explanation.is_some();
            assert!(seconds < 40.0 && has_reason && is_told != plays_whole);
        }
    }
}

#[test]
fn playback_holds_on_the_closed_rings_of_the_first_request_if_the_phases_are_shown() {
    for (query, expected) in [("", &[120, 160, 200][..]), ("&hide=phases", &[])] {
        let mut page = Page::open(&format!("?latency=40{query}"));
        let mut held = Vec::new();
        while page.now() < Time(900_000) {
            page.frame();
            let wait = page.state.playback.wait();
            held.extend(
                wait.filter(|wait| wait.hold_ms > 0.0)
                    .map(|_| page.now().0 / 1_000),
            );
        }
        assert!(held.len() >= 4 * expected.len(), "{held:?}");
        held.dedup();
        assert_eq!(held, expected, "{query}");
    }
}
