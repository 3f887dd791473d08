//! Tests that a figure tells its account one step at a time, by *Play* or as the reader chooses.

use super::figure::{instant, open};
use super::{CONTROLLERS, Page, link_to};
use crate::action::{Action, Edit, External, Navigation, StepChoice, UiAction};
use crate::address;
use crate::edit::sliders::Move;
use crate::state::features::figure::{Illustrating, prebuilt};
use crate::state::snippet::Snippet;
use crate::view::telling::Request;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::link::LinkExtras;
use quorumscope_session::step::StepDirection;
use quorumscope_testkit::sample;
use serde_json::{Value, json};
use std::rc::Rc;
use std::task::Poll;

const FRAME_MS: usize = 50;
const NEXT: UiAction = UiAction::ShowStep(StepChoice::Beside(StepDirection::Forward));

/// A sentence, and how long it was shown.
#[derive(Debug)]
pub(super) struct TimedSentence {
    pub(super) sentence: String,
    /// The simulated instant of each frame that showed the sentence.
    pub(super) instants: Vec<Time>,
}

impl Page {
    fn step(&self) -> (usize, Time) {
        (self.state.view.figure.as_ref().unwrap().step, self.now())
    }

    /// Watches a figure until it stands still.
    pub(super) fn follow_steps(&mut self) -> Vec<TimedSentence> {
        let mut all: Vec<TimedSentence> = Vec::new();
        let mut shown = None;
        for _ in 0..2_000 {
            let wall = self.browser.wall.get() + FRAME_MS as f64;
            self.browser.wall.set(wall);
            self.act(External::Frame(wall));
            let figure = self.state.view.figure.clone().unwrap();
            if !figure.is_current {
                continue;
            }
            if shown.replace(figure.step) != Some(figure.step) {
                let sentence = figure.sentence().into();
                all.push(TimedSentence {
                    sentence,
                    instants: Vec::new(),
                });
            }
            let now = self.state.track.session.now();
            all.last_mut().unwrap().instants.push(now);
            if !figure.is_moving {
                self.settle();
                return all;
            }
        }
        panic!("it plays for ever: {all:?}");
    }

    fn play(&mut self) -> Vec<TimedSentence> {
        self.act(Navigation::Toggle);
        self.follow_steps()
    }
}

fn sentences(told: &[TimedSentence]) -> Vec<&str> {
    Vec::from_iter(told.iter().map(|own| &*own.sentence))
}

#[test]
#[ignore = "slow tier"]
fn play_tells_each_step_of_a_preset_long_enough_and_the_point_last() {
    for preset in sample::presets() {
        let name = preset.name;
        let mut page = open(&format!("?figure&preset={name}"));
        let found = instant(&page);
        assert!(!found.lead.is_empty() || found.at == Time::ZERO, "{name}");
        let told = page.play();
        let lead = found.lead.iter().map(|step| &*step.sentence);
        let expected = Vec::from_iter(lead.chain([&*found.sentence]));
        assert_eq!(sentences(&told), expected, "{name}");
        assert_eq!(page.step(), (found.lead.len(), found.at), "{name}");
        for (index, (told, step)) in told.iter().zip(&found.lead).enumerate() {
            let words = step.sentence.split_whitespace().count();
            let ms = told.instants.len() * FRAME_MS;
            assert!(ms >= 2_000.max(240 * words), "{name}: {told:?}");
            assert!(ms <= 5_500.max(2_600 + 240 * words), "{name}: {told:?}");
            assert_ne!(step.sentence, found.sentence, "{name}");
            let next = found.lead.get(index + 1).map_or(found.at, |next| next.from);
            let is_its_own = |at: &Time| (step.from..=next).contains(at);
            assert!(told.instants.iter().all(is_its_own), "{name}: {told:?}");
        }
    }
}

#[test]
fn the_shuffle_takes_as_long_as_any_other_phase() {
    let told = open("?figure&preset=parallelism&workers=3").play();
    for phase in ["Store", "Map", "Shuffle", "Reduce"] {
        let own = told.iter().rfind(|own| own.sentence.starts_with(phase));
        let mut instants = own.expect(phase).instants.clone();
        instants.dedup();
        assert!(instants.len() * FRAME_MS >= 2_000, "{phase}");
    }
}

#[test]
fn the_next_step_is_played_and_any_other_is_shown_at_once() {
    for motion in [true, false] {
        let mut page = open(&format!("?figure&preset=normal-case&motion={motion}"));
        let found = instant(&page);
        page.act(UiAction::ShowStep(StepChoice::At(1)));
        assert_eq!(page.step(), (1, found.lead[1].at));
        page.act(NEXT);
        let told = page.follow_steps();
        assert_eq!(sentences(&told), [&*found.lead[2].sentence]);
        assert_eq!(told[0].instants.len() > 5, motion);
        assert_eq!(page.step(), (2, found.lead[2].at));
        let rest = page.play();
        assert_eq!(rest.len(), found.lead.len() - 1, "it goes on from there");
        let stands = |own: &TimedSentence| own.instants.iter().all(|at| *at == own.instants[0]);
        assert_eq!(rest.iter().all(stands), !motion);
        page.finish(NEXT);
        assert_eq!(page.step(), (found.lead.len(), found.at));
    }
}

#[test]
fn the_sentence_follows_a_pause_a_seek_and_a_chosen_speed() {
    let mut page = open("?figure&preset=normal-case");
    let found = instant(&page);
    page.act(Navigation::Toggle);
    (0..50).for_each(|_| page.frame());
    page.finish(Navigation::Toggle);
    let (step, now) = page.step();
    assert!(step == 1 && now > found.lead[1].from, "{step} at {now}");
    page.finish(Navigation::Seek(found.lead[3].at));
    assert_eq!(page.step(), (3, found.lead[3].at));
    for parameter in ["speed=100", "autoplay"] {
        let mut page = Page::open(&format!("?figure&preset=normal-case&autoplay&{parameter}"));
        page.state.install(CONTROLLERS.len(), &Illustrating);
        let told = page.follow_steps();
        assert_eq!(told.len(), found.lead.len() + 1, "{parameter}");
        let frames: usize = told.iter().map(|own| own.instants.len()).sum();
        assert_eq!(frames < 40, parameter == "speed=100", "{frames}");
    }
}

#[test]
fn notes_are_the_steps_of_the_figure_and_of_its_snippet() {
    let texts = ["Asked", "Proposed at 12.345 ms", "Also <b>now</b>", "Done"];
    let times = [10, 60, 60, 200];
    let notes = times.iter().zip(texts);
    let notes = notes.map(|(at, text)| json!({ "at_ms": at, "text": text, "pause": true }));
    let link = link_to(
        &json!({ "notes": Value::from_iter(notes) }),
        &LinkExtras::default(),
    );
    let scenario = address::read(&link).unwrap().scenario;
    let html = finish(Snippet::of(&scenario, "").unwrap().html("./", "en"));
    let (_, rest) = html.split_once(" scenario=\"").unwrap();
    let (run, _) = rest.split_once('"').unwrap();
    assert_eq!(sentences(&open(&format!("?figure{run}")).play()), texts);
    let mut earlier = open(&format!("?figure&t=0.06{link}"));
    assert_eq!(sentences(&earlier.play()), texts[..3]);
}

/// Returns a file of stored steps in which the opening demo has another sentence than a replay
/// would give.
fn altered_file(_: &str) -> Poll<Option<Rc<Value>>> {
    let scenario = address::read("?preset=scaling").unwrap().scenario;
    let (name, mut entry) = finish(prebuilt::entry(Request::of(Rc::new(scenario))));
    entry["sentence"] = json!("Stored.");
    Poll::Ready(Some(Rc::new(json!({ name: entry }))))
}

#[test]
fn only_an_unchanged_run_takes_its_stored_steps() {
    let with_file = |address: &str| {
        let mut page = Page::open(address);
        prebuilt::set_source(&mut page.state, altered_file);
        page.state.install(CONTROLLERS.len(), &Illustrating);
        page.settle();
        page
    };
    let mut page = with_file("?figure&preset=scaling");
    let mut replayed = instant(&open("?figure&preset=scaling"));
    replayed.sentence = "Stored.".into();
    assert_eq!(instant(&page), replayed);
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(3))));
    assert!(instant(&page).sentence.starts_with("3 servers"));
    for (more, says) in [("n=3", "3 servers"), ("t=1", ""), ("caption=Mine", "Mine")] {
        let sentence = instant(&with_file(&format!("?figure&preset=scaling&{more}"))).sentence;
        assert!(
            sentence.starts_with(says) && &*sentence != "Stored.",
            "{more}"
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn every_preset_finds_its_stored_steps_whole() {
    for preset in sample::presets() {
        let link = format!("?figure&preset={}", preset.name);
        let snippet = Snippet::of(&preset.scenario(), &link).unwrap();
        let (name, entry) = finish(prebuilt::entry(snippet.request()));
        let page = open(&link);
        let request = Request::of(Rc::clone(&page.state.track.scenario));
        let stored = prebuilt::look_up(&json!({ name: entry }), &request);
        assert_eq!(stored, Some(instant(&page)), "{link}");
    }
}
