//! Tests a figure that is presented: a single key moves through it, and going back undoes changes.

use super::Page;
use super::figure::{instant, open};
use crate::action::{Action, Change, Edit, Navigation, StepChoice, UiAction};
use crate::edit::by_hand::Intervention;
use crate::edit::sliders::Move;
use crate::embed::notifications::{Notifier, Topic};
use crate::view::figure::FigureView;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_session::step::StepDirection::{self, Back, Forward};
use quorumscope_systems as systems;
use std::rc::Rc;

const fn key(direction: StepDirection) -> UiAction {
    UiAction::ShowStep(StepChoice::Beside(direction))
}

impl Page {
    fn presented(&self) -> Rc<FigureView> {
        self.state.view.figure.clone().unwrap()
    }

    fn turn(&mut self, direction: StepDirection) {
        self.finish(key(direction));
        self.follow_steps();
    }

    /// Returns the names of the events that a host page receives now.
    fn host_events(&self, notifier: &mut Notifier) -> Vec<String> {
        let (events, _) = notifier.poll(&self.state.view, &self.state.playback);
        Vec::from_iter((events.iter()).map(|event| event["event"].as_str().unwrap().to_owned()))
    }

    /// Returns the run and the sentence that are shown.
    fn on_show(&self) -> (String, String) {
        let run = self.state.track.scenario.canonical().to_string();
        (run, self.presented().sentence().into())
    }
}

#[test]
fn one_key_goes_through_every_step_and_then_asks_for_the_next_figure() {
    for spec in systems::known() {
        let preset = registry::system(spec.name).opening().preset;
        let run = preset.map_or(format!("protocol={}", spec.name), |name| {
            format!("preset={name}")
        });
        let mut page = open(&format!("?figure&present&{run}"));
        let told = instant(&page);
        let name = spec.name;
        page.turn(Back);
        assert_eq!(page.presented().exit, Some((Back, 0)), "{name}");
        for (index, step) in told.lead.iter().enumerate() {
            assert_eq!(
                (page.presented().step, page.now()),
                (index, step.at),
                "{name}"
            );
            page.turn(Forward);
        }
        assert_eq!(page.presented().sentence(), &*told.sentence, "{name}");
        assert_eq!(page.presented().exit, Some((Back, 0)), "{name}");
        page.turn(Forward);
        assert_eq!(page.presented().exit, Some((Forward, 1)), "{name}");
    }
}

#[test]
fn it_opens_at_a_step_or_a_moment() {
    let at = |value: &str| open(&format!("?figure&preset=three-phases&present={value}"));
    let told = instant(&at("1"));
    assert_eq!(at("3").presented().step, 2);
    assert_eq!(at("999").presented().step, told.lead.len());
    assert_eq!(
        at(&format!("{}s", told.lead[3].at.ms() / 1e3))
            .presented()
            .step,
        3
    );
    assert!(at("soon").notice().contains("present=soon"));
}

#[test]
fn going_back_undoes_two_changes_in_turn() {
    let mut page = open("?figure=n&preset=three-phases&present=2");
    let first = page.on_show();
    for count in [5, 6, 7] {
        page.finish(Action::Edit(Edit::moving("nodes", Move::Size(count))));
    }
    assert_eq!(page.presented().step, 1);
    page.turn(Forward);
    let second = page.on_show();
    page.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(2)))));
    page.follow_steps();
    assert!(page.on_show().1.contains("crash"), "{:?}", page.on_show());
    page.turn(Back);
    assert_eq!(page.on_show(), second);
    page.turn(Back);
    assert_eq!(
        (page.state.track.scenario.servers(), page.presented().step),
        (7, 1)
    );
    page.turn(Back);
    assert_eq!(page.on_show(), first);
    assert_eq!(
        (page.presented().original.clone(), page.presented().exit),
        (None, None)
    );
}

#[test]
fn a_press_waits_for_the_steps_of_a_changed_run() {
    let mut page = open("?figure=n&preset=three-phases&present");
    page.act(Action::Edit(Edit::moving("nodes", Move::Size(7))));
    assert!(!page.presented().is_current);
    page.act(key(Forward));
    page.turn(Forward);
    assert_eq!(page.presented().step, 2);
}

#[test]
fn the_host_page_gets_a_key_for_each_press_past_the_end() {
    let mut page = open("?figure&preset=three-phases&present=999");
    let mut notifier = Notifier::default();
    assert!(page.host_events(&mut notifier).is_empty());
    for _ in 0..3 {
        page.act(key(Forward));
    }
    assert_eq!(page.host_events(&mut notifier), ["key"; 3]);
    page.turn(Back);
    assert!(page.host_events(&mut notifier).is_empty());
}

#[test]
fn the_host_page_hears_of_a_seek_during_playback() {
    let mut page = Page::open("?embed=1&autoplay=0");
    let mut notifier = Notifier::default();
    notifier.subscribe(&[Topic::StateChange]);
    page.act(Navigation::Toggle);
    assert_eq!(page.host_events(&mut notifier), ["stateChange"]);
    page.frame();
    assert!(page.host_events(&mut notifier).is_empty());
    page.act(Navigation::Seek(Time(100_000)));
    assert!(page.state.playback.is_playing());
    assert_eq!(page.host_events(&mut notifier), ["stateChange"]);
}
