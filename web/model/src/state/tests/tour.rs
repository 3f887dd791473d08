//! Tests the tour: every choice that a visitor has, and the ways in and out.

use super::*;
use crate::plain::{self, Card, PlainRequest};
use crate::study::{CourseAction, CoursePage, Phase, Section};
use crate::ui::Panel;
use quorumscope_export::link;

impl Page {
    /// Plays a choice at normal speed, and returns the text of its result.
    fn try_choice(&mut self, choice: usize) -> String {
        self.act(Change::Study(CourseAction::Try(choice)));
        // Let ten seconds pass. Playback counts at most 60 ms for a frame.
        for _ in 0..167 {
            self.frame();
        }
        let study = self.study();
        assert!(
            matches!(study.phase, Phase::Explained(_)),
            "{:?}",
            study.phase
        );
        let outcome = study.runs.attempt.as_ref().unwrap();
        assert_eq!(self.now(), outcome.stop);
        let text = study.step().unwrap().result_text(outcome.result);
        text.plain(&outcome.figures)
    }

    fn cards(&self) -> [Vec<Card>; 2] {
        let view = &self.state.view;
        let details = &view.ui.screen().unwrap().details;
        (view.reader).with_world(|world| plain::cards(world, &view.present, details, true))
    }

    /// Returns for each correct server its number of votes, how many of them came from traitors,
    /// and what it executed.
    fn tallies(&self) -> Vec<(usize, usize, String)> {
        let tally = |card: &Card| {
            let voters = card.votes.as_ref().map_or(&[][..], |vote| &vote.voters);
            let executed = card.executed.as_ref().map_or("", |request| &request.name);
            let traitors = voters.iter().filter(|voter| voter.1).count();
            (voters.len(), traitors, executed.into())
        };
        self.cards()[1].iter().map(tally).collect()
    }
}

fn screen(number: usize) -> Page {
    let mut page = Page::open(&format!("?tour&step={number}"));
    page.settle();
    let ignored = link::warnings(&page.browser.address(), page.state.view.scenario.spec);
    assert!(page.state.ui.shows_cards());
    assert_eq!(ignored, [""; 0]);
    page
}

#[test]
fn one_server_answers_unless_it_crashes() {
    let mut page = screen(1);
    assert!(page.try_choice(0).contains("has recorded"));
    assert_eq!(page.cards()[0][0].state, "got an answer");
    assert_eq!(page.tallies(), [(0, 0, "pay A".into())]);
    assert!(page.try_choice(1).starts_with("No answer"));
    assert_eq!(
        page.cards().map(|cards| cards[0].state),
        ["waiting", "crashed"]
    );
}

#[test]
fn each_lie_has_the_result_that_its_text_states() {
    for (step, traitors, quorum) in [(2, 1, 0), (3, 1, 3), (4, 2, 3)] {
        let mut page = screen(step);
        let correct = 4 - traitors;
        for choice in 0..1 << correct {
            let text = page.try_choice(choice);
            let view = &page.state.view;
            let told = (0..correct).map(|bit| {
                let request =
                    |world: &_| PlainRequest::of_client(choice >> bit & 1, world, &view.present);
                view.reader.with_world(request).name
            });
            let told: Vec<_> = told.collect();
            let is_lie = told.iter().any(|name| *name != told[0]);
            let expected = told.iter().map(|name| {
                let votes = traitors + told.iter().filter(|other| *other == name).count();
                let executed = if votes >= quorum { name } else { "" };
                (votes.min(quorum), traitors.min(quorum), executed.into())
            });
            let expected: Vec<(_, _, String)> = expected.collect();
            let mut found = page.tallies();
            // Without a lie there are votes to spare, so the accomplice's may come too late.
            for counted in found.iter_mut().filter(|tally| !is_lie && tally.1 == 1) {
                counted.1 = traitors;
            }
            assert_eq!(found, expected, "screen {step}, choice {choice}");
            let is_paid = |name| expected.iter().any(|tally| tally.2 == name);
            let is_twice = is_paid("pay A") && is_paid("pay B");
            assert_eq!(text.contains("pent twice"), is_twice, "{text}");
            assert_eq!(is_twice, is_lie && step != 3);
            assert_eq!(text.contains("Tell them different things"), !is_lie);
        }
    }
}

#[test]
fn every_pair_shows_both_attacks_and_only_the_least_that_survives_has_the_formula() {
    let mut page = screen(5);
    let mut second = plain::SecondRun::default();
    let paid = |cards: &[Card]| {
        let names = cards
            .iter()
            .filter_map(|card| Some(card.executed.clone()?.name));
        names.collect::<std::collections::BTreeSet<_>>().len()
    };
    let mut is_solved = false;
    for choice in 0..12 {
        let nodes = 6 + choice % 3;
        let quorum = 3 + choice / 3;
        let text = page.try_choice(choice);
        let study = page.study();
        let offer = page.state.view.ui.screen().unwrap();
        let (run, present) = second.at(study.runs.screen.second.as_ref().unwrap(), page.now());
        let [_, silence] = run.cards(&present, &offer.details, true);
        let [_, lies] = page.cards();
        for cards in [&lies, &silence] {
            let needed = cards[0].votes.as_ref().unwrap().needed;
            assert_eq!((cards.len() + 2, needed), (nodes, quorum));
        }
        let failed = [2 * quorum <= nodes + 2, quorum > nodes - 2];
        assert_eq!([paid(&lies) == 2, paid(&silence) == 0], failed, "{text}");
        let verdicts = offer.verdicts(study.runs.attempt.as_ref().unwrap().result.unwrap());
        assert_eq!([verdicts[0].1, verdicts[1].1], failed, "{text}");
        assert_eq!(text.contains("3f"), (nodes, quorum) == (7, 5), "{text}");
        is_solved |= text.contains("3f");
        assert_eq!(study.runs.screen.is_solved, is_solved);
    }
}

#[test]
fn only_the_highest_latency_replaces_the_leader() {
    let mut page = screen(6);
    for (choice, roles) in [["leader", ""], ["leader", ""], ["former leader", "leader"]]
        .iter()
        .enumerate()
    {
        assert_eq!(page.try_choice(choice).contains("replaced"), choice == 2);
        assert_eq!(page.cards().map(|cards| cards[0].role), *roles);
        let waited = format!("{} of 1000 ms", [400, 800, 1000][choice]);
        assert_eq!(page.cards()[1][2].timer.unwrap().text(), Some(waited));
    }
}

#[test]
fn the_last_screen_pays_one_shop_and_leads_to_the_full_page_and_back() {
    let mut page = screen(99);
    assert!(page.try_choice(0).starts_with("Only shop A"));
    let paid = [5, 5, 5, 4, 4].map(|votes| (votes, 2, "pay A".to_owned()));
    assert_eq!(page.tallies(), paid);
    page.learn(CourseAction::OpenFullPage);
    for page in [&page, &page.reload()] {
        let view = &page.state.view;
        assert_eq!(view.ui.shown_panel(), Some(Panel::Overview));
        assert_eq!(view.scenario.membership.request_names().count(), 0);
        assert!(view.scenario.title().contains("pBFT"));
        assert_eq!((view.scenario.servers(), page.faults()), (7, 2));
    }
    assert!(page.go(-1));
    assert_eq!(page.study().page, CoursePage::Step(0, 6));
    assert!(matches!(page.study().phase, Phase::Explained(_)));
}

#[test]
fn the_tour_leaves_no_trace_in_the_course() {
    course::SAVED.take();
    let mut page = Page::open("?tour&keyword=ds27");
    page.try_choice(0);
    assert!(page.browser.address().ends_with("?tour&step=1"));
    assert!(course::SAVED.with_borrow(BTreeMap::is_empty));
    page.learn(CourseAction::GoTo(Section::Course));
    assert!(!page.study().is_tour());
}

#[test]
fn a_frame_stays_in_the_tour_and_reduced_motion_goes_straight_to_the_result() {
    let mut page = Page::open("?tour&step=7&embed=1&motion=0");
    page.learn(CourseAction::Try(0));
    for _ in 0..3 {
        assert!(!page.state.playback.is_playing());
        page.frame();
    }
    assert!(matches!(page.study().phase, Phase::Explained(_)));
}

#[test]
fn a_choice_may_come_before_the_runs_are_evaluated_or_during_another() {
    let mut page = Page::open_in(&Browser::slow(), "?tour&step=5");
    page.learn(CourseAction::Try(0));
    page.learn(CourseAction::Try(1));
    page.settle();
    assert_eq!(page.study().runs.attempt.as_ref().unwrap().result, Some(1));
    assert_eq!(page.state.view.scenario.servers(), 7);
}
