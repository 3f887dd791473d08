//! Tests that what a step says agrees with its stage.

use super::*;
use crate::state::lesson::grading::answer;
use quorumscope_scene::layout::Layout;
use quorumscope_systems::presets;

fn at(chapter: &str, number: usize) -> Page {
    let course = Shared::new(library::course());
    Page::at_step(&course, course.find(chapter).unwrap(), number - 1)
}

#[test]
fn a_fallback_is_no_failure_and_a_failure_is_not_green() {
    let world = crate::state::tests::experiments::finished(
        &presets::find("with-a-default").unwrap().scenario(),
    );
    let outcome = quorumscope_explain::outcome::explain_blocking(&*world).unwrap();
    let text = outcome.main_sentence();
    assert!(
        text.contains("got only a fallback") && !text.contains("failed"),
        "{text}"
    );
    let mut page = Page::open("?preset=with-a-default&autoplay=0");
    page.finish(Navigation::End);
    page.settle();
    assert_eq!(page.state.view.verdict().text, "Fallbacks served");

    let mut page = at("many-or-one", 2);
    answer(&mut page.state, Answer::Ungraded);
    page.settle();
    assert_eq!(page.state.view.verdict().text, "Requests failed");
}

#[test]
#[ignore = "slow tier"]
fn a_tested_run_is_played_whether_it_fails_or_passes() {
    let mut page = at("available-or-reliable", 7);
    let is_faulty = |page: &Page| {
        let present = &page.state.view.present;
        present.is_partitioned() || present.actors.iter().any(|actor| !actor.status.up)
    };
    assert!(!is_faulty(&page));
    test_setup(&mut page.state);
    page.settle();
    assert!(page.study().phase == Phase::Missed && page.study().runs.rejection.is_some());
    assert!(is_faulty(&page));

    let mut page = at("many-or-one", 6);
    let solution = page.study().step().unwrap().solution().unwrap().unwrap();
    page.finish(Change::Revise(solution.into()));
    page.finish(Navigation::PauseAt(Time::ZERO));
    test_setup(&mut page.state);
    page.settle();
    assert!(matches!(page.study().phase, Phase::Reached(_)) && is_faulty(&page));
    assert_eq!(Some(page.now()), page.study().rests_at());
    assert_eq!(page.study().stop_at(), None);
}

#[test]
fn paired_runs_share_one_layout() {
    for (chapter, number) in [
        ("someone-elses", 3),
        ("many-or-one", 1),
        ("available-or-reliable", 4),
    ] {
        let mut page = at(chapter, number);
        page.settle();
        let view = &page.state.view;
        let runs = [
            &view.present,
            &view.comparison.as_ref().expect(chapter).present,
        ];
        for size in [
            (470.0, 420.0),
            (390.0, 200.0),
            (320.0, 400.0),
            (700.0, 300.0),
        ] {
            let [a, b] = runs
                .map(|run| Layout::of(size, run))
                .map(|layout| (layout.flow, layout.cards.is_empty()));
            assert_eq!(a, b, "{chapter} at {size:?}");
        }
    }
}
