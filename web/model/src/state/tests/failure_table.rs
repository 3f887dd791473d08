//! Tests the table of failure models: its rows in every system, and its place in the page.

use super::Page;
use crate::action::{Change, UiAction, commands};
use crate::edit::setup::opening_run;
use crate::edit::variation::Variation;
use crate::failure_table::{Class, FailureTable, Question};
use crate::ui::BottomPanel;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_explain::outcome::Grade;
use quorumscope_systems as systems;
use std::rc::Rc;

fn table(scenario: &Scenario) -> FailureTable {
    finish(Question::new(scenario, None, None).answer()).unwrap()
}

fn question(page: &Page) -> Question {
    let view = &page.state.view;
    Question::new(
        &view.scenario,
        view.ui.bottom.failing,
        view.ui.shown_comparison(),
    )
}

/// Checks the conditions that every table must meet.
fn check(start: &Scenario) {
    let table = table(start);
    let system = start.spec.name;
    let crash = &table.rows[1];
    for row in &table.rows {
        let place = format!("{system}, {:?}", row.class);
        let Some(scenario) = &row.scenario else {
            assert!(!row.cells[0].story.is_empty(), "{place} does not say why");
            continue;
        };
        assert_eq!(
            Question::new(scenario, None, None),
            Question::new(start, None, None),
            "{place}"
        );
        assert_eq!(table.left_out(scenario), None, "{place}");
        let fault = scenario.script.iter().find(|action| action.is_failure());
        let expected = (row.class != Class::None).then(|| (table.at, vec![table.node]));
        assert_eq!(
            fault.map(|action| (action.at, action.subjects())),
            expected,
            "{place}"
        );
        if let Some(same) = table.same.as_ref()
            && row.is_like_crash
        {
            let within = |compared: &crate::failure_table::Row| {
                Vec::from_iter(
                    compared
                        .heard
                        .iter()
                        .map(|message| (message.at, message.kind))
                        .filter(|arrival| arrival.0 < same.end),
                )
            };
            assert_eq!(within(row), within(crash), "{place}");
        }
    }
    assert!(!table.rows[0].is_like_crash, "{system}");
}

#[test]
fn in_every_system_the_same_node_fails_at_the_same_instant_and_the_table_stays() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable())
    {
        check(&Scenario::of(spec));
        check(&opening_run(spec));
    }
}

#[test]
fn in_every_system_the_fault_meets_work_and_five_models_look_like_a_crash() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable())
    {
        let table = table(&Scenario::of(spec));
        for row in &table.rows[1..=5] {
            assert!(row.is_like_crash, "{}, {:?}", spec.name, row.class);
            assert_ne!(
                row.cells[0].grade,
                Grade::Untested,
                "{}, {:?}",
                spec.name,
                row.class
            );
        }
    }
}

#[test]
fn a_long_wait_outlasts_the_timeouts_at_any_size_and_latency() {
    for query in [
        "?n=4&latency=2",
        "?n=7&latency=900",
        "?protocol=raft&n=3&latency=300",
    ] {
        let table = table(&Page::open(query).state.view.scenario);
        let words = |class| {
            &table
                .rows
                .iter()
                .find(|row| row.class == class)
                .unwrap()
                .cells[0]
                .words
        };
        assert!(
            words(Class::Timing).starts_with("Replaced, though alive"),
            "{query}: {}",
            words(Class::Timing)
        );
        assert!(
            words(Class::FailRestart).contains("stale"),
            "{query}: {}",
            words(Class::FailRestart)
        );
    }
}

#[test]
fn an_overflow_comes_from_a_queue_and_not_from_chance() {
    for row in &table(&Scenario::default()).rows[6..=7] {
        let scenario = row.scenario.as_ref().unwrap();
        assert!(scenario.script[0].args.number("capacity").is_some());
        let mut world = open(scenario);
        world.run_until(Time::NEVER, u64::MAX);
        assert!(world.stats().dropped.iter().sum::<u64>() > 0);
    }
}

#[test]
fn beside_pbft_only_the_traitor_breaks_raft() {
    let raft = Variation::System("raft".into());
    let table = finish(Question::new(&Scenario::default(), None, Some(&raft)).answer()).unwrap();
    for row in &table.rows {
        let is_bad = Vec::from_iter(row.cells.iter().map(|cell| cell.grade <= Grade::Failed));
        assert_eq!(is_bad, [false, row.class == Class::Byzantine], "{row:?}");
    }
}

#[test]
fn a_row_plays_below_the_table_and_a_reload_restores_both() {
    let mut page = Page::open("?autoplay=0&beside=raft");
    for action in commands::failure_table(&page.state.view).actions {
        page.act(action);
    }
    page.act(UiAction::FailNode(NodeId(2)));
    let asked = question(&page);
    let table = finish(asked.answer()).unwrap();
    page.act(Change::Watch(Rc::clone(
        table.rows[4].scenario.as_ref().unwrap(),
    )));
    page.frame();
    for page in [&page, &page.reload()] {
        assert_eq!(page.state.view.ui.bottom.panel, BottomPanel::Failures);
        assert_eq!(question(page), asked);
        assert_eq!(table.row_of(&page.state.view.scenario), Some(4));
    }
    page.finish(Change::System("commit".into()));
    let bottom = &page.state.view.ui.bottom;
    assert_eq!(
        (bottom.panel, bottom.failing),
        (BottomPanel::Failures, None)
    );
    let next_visit = Page::open_in(&page.browser, "");
    assert_ne!(next_visit.state.view.ui.bottom.panel, BottomPanel::Failures);
}

#[test]
fn an_exercise_and_an_open_question_have_no_table() {
    for query in [
        "?preset=crashed-primary&reveal=0&view=failures",
        "?chapter=it-stops&step=1",
    ] {
        let view = Page::open(query).state.view.clone();
        assert!(
            !view.ui.allows_failure_table() && !view.offers(BottomPanel::Failures),
            "{query}"
        );
    }
}

#[test]
fn the_chapters_on_failures_end_with_the_table() {
    for chapter in ["it-stops&step=7", "lost-late-cut&step=8"] {
        let mut page = Page::open(&format!("?chapter={chapter}"));
        page.settle();
        let ui = &page.state.view.ui;
        assert!(
            ui.bottom.panel == BottomPanel::Failures && ui.allows_failure_table(),
            "{chapter}"
        );
    }
}
