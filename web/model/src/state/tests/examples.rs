//! Tests what the results of a search open: the example of a term, and the answer to a question.

use super::*;
use crate::action::UiAction;
use crate::address::example::Example;
use crate::address::share::{FigureOptions, Shown};
use crate::study::{Answer, CourseAction, Phase};
use quorumscope_course::glossary::questions::{self, QUESTIONS};
use quorumscope_course::glossary::{self, terms};
use quorumscope_course::search::primer::sections;

#[test]
fn a_term_of_each_section_plays_its_figure_and_hands_it_to_share() {
    let mut count = 0;
    for section in sections() {
        let link = section.figures().next().unwrap();
        let query = query_of(link);
        let given = |wanted: &str| {
            let found = query.iter().find(|(name, _)| name == wanted);
            found.map(|(_, value)| value.as_str())
        };
        for term in terms().filter(|term| term.section() == Some(section)) {
            let example = Example::of(term).expect(term.id);
            let run = example.scenario().expect(term.id);
            if term.preset != given("twin") {
                assert_eq!(run, address::read(link).unwrap().scenario, "{}", term.id);
            }
            let system = run.spec.name;
            let mut page = Page::open("?autoplay=0");
            page.act(Change::Watch(run.into()));
            page.act(UiAction::ShowTerm(term, example.handover(system)));
            let view = &page.state.view;
            let handover = view.ui.side.handover().expect(term.id);
            let shared = FigureOptions::initial(handover, &view.scenario, view.preset);
            assert_eq!(Some(&*shared.setting), given("figure"), "{}", term.id);
            let picture = match shared.shown {
                Shown::Stage => None,
                Shown::Votes => Some("votes"),
                Shown::SpaceTime => Some("spacetime"),
                Shown::Table(kind) => Some(kind.name()),
                Shown::Chart(name) => Some(name),
            };
            assert_eq!(picture, given("chart").or(given("view")), "{}", term.id);
            let has_panel = !matches!(shared.shown, Shown::Stage | Shown::Votes);
            assert_eq!(example.panel(system).is_some(), has_panel, "{}", term.id);
            count += 1;
        }
    }
    assert!(count > 50, "{count}");
}

#[test]
fn of_two_runs_the_example_is_the_one_that_shows_its_term() {
    for (id, preset) in [
        ("timing-failure", "heartbeats-late"),
        ("fail-silent", "heartbeats-stop"),
    ] {
        let example = Example::of(glossary::find(id).unwrap()).unwrap();
        assert_eq!(example.preset(), Some(preset));
    }
}

#[test]
fn the_answer_to_each_question_plays_and_is_not_graded() {
    for question in QUESTIONS {
        let questions::Answer::Step(chapter, number) = question.answer else {
            continue;
        };
        let mut page = Page::open("?autoplay=0");
        page.finish(Change::Study(CourseAction::FindAnswer(
            chapter.into(),
            number,
        )));
        let study = page.state.view.ui.place.study.as_ref().unwrap();
        assert_eq!(
            study.phase,
            Phase::Explained(Answer::Ungraded),
            "{}",
            question.text
        );
        assert!(page.now() > Time::ZERO, "{}", question.text);
        assert!(!study.progress.is_done(&study.step().unwrap().name));
    }
}
