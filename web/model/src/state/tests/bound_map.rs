//! Tests the view *Which n and f work?* below the stage, as a figure, and as exported files.

use super::Page;
use super::figure::{instant, open};
use super::table_figure::{SIZES, assert_legible, texts};
use crate::action::{Action, Change, Edit, StepChoice, UiAction, commands};
use crate::address;
use crate::address::share::{FigureOptions, Shown, handover};
use crate::bound_map::{Mark, Survey, for_figure, short_number};
use crate::edit::sliders::Move;
use crate::state::snippet::Snippet;
use crate::ui::{BottomPanel, TableKind};
use crate::view::mode::Appearance;
use crate::view::table_figure::{BoundFigure, TableFigure};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::MESSAGES_PER_ANSWER;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::finished;
use quorumscope_export::Size;
use quorumscope_export::link::query_of;
use quorumscope_scene::Scene;
use quorumscope_systems::attack::{with_servers, with_traitors};
use quorumscope_systems::bound_map::{BoundMap, Cell, Cost};
use serde_json::json;
use std::rc::Rc;

const FIGURE: &str = "?preset=normal-case&figure=n:2..10,f:0..3&view=bound";

fn picture(page: &Page, size: (f32, f32)) -> Scene {
    BoundFigure.draw(page.state.view.figure.as_ref().unwrap(), Time::ZERO, size)
}

/// Returns a map with few runs: n up to 4, and at most one traitor.
fn small_map(scenario: &Scenario) -> Survey {
    Survey::of(BoundMap::up_to(scenario, Cell { n: 4, f: 1 }))
}

#[test]
fn the_map_stays_while_a_cell_plays_and_a_reload_restores_its_cost() {
    let mut page = Page::open("?autoplay=0");
    for action in commands::bound_map(&page.state.view).actions {
        page.act(action);
    }
    page.act(UiAction::ShowCost(Some(Cost::Messages)));
    let attacked = with_traitors(&page.state.view.scenario, 2, "silent");
    page.act(Change::Watch(Rc::new(attacked)));
    page.frame();
    for page in [&page, &page.reload()] {
        let bottom = &page.state.view.ui.bottom;
        assert_eq!(bottom.panel, BottomPanel::Bound);
        assert_eq!(bottom.cost, Some(Cost::Messages));
    }
    let next_visit = Page::open_in(&page.browser, "");
    assert_ne!(next_visit.state.view.ui.bottom.panel, BottomPanel::Bound);

    page.finish(Change::System("generals".into()));
    assert_eq!(page.state.view.ui.bottom.panel, BottomPanel::Bound);
    page.finish(Change::System("raft".into()));
    assert_ne!(page.state.view.ui.bottom.panel, BottomPanel::Bound);
    assert!(!commands::bound_map(&page.state.view).enabled);
}

#[test]
fn an_exercise_a_locked_page_and_an_open_question_withhold_the_map() {
    assert!(
        Page::open("?view=bound")
            .state
            .view
            .offers(BottomPanel::Bound)
    );
    for query in [
        "?n=4&f=1&reveal=0&view=bound",
        "?editable=0&view=bound",
        "?chapter=pbft&step=1",
    ] {
        let view = Rc::clone(&Page::open(query).state.view);
        assert!(!view.ui.allows_other_runs(), "{query}");
        assert!(!commands::bound_map(&view).enabled, "{query}");
    }
    let exercise = Page::open("?n=4&f=1&reveal=0&figure&view=bound");
    assert_ne!(exercise.state.view.ui.mode.appearance, Appearance::Figure);
    assert!(!exercise.state.view.ui.allows_other_runs());
}

#[test]
fn a_wrong_cost_or_system_gets_a_notice() {
    for (query, words) in [
        ("?view=bound&cost=money", "one of: messages, latency"),
        ("?cost=messages", "only with view=bound"),
    ] {
        assert!(Page::open(query).notice().contains(words), "{query}");
    }
    for (link, words) in [
        ("?protocol=raft&view=bound", "limited number of traitors"),
        ("?protocol=generals&view=bound&cost=latency", "not measure"),
    ] {
        let run = address::read(link).unwrap().scenario;
        assert!(Snippet::of(&run, link).unwrap_err().contains(words));
    }
}

#[test]
fn a_cell_has_the_cost_of_the_run_that_it_plays_and_only_if_that_is_tolerated() {
    let survey = finish(small_map(&Scenario::default()).completed());
    let run = survey.worst(Cell { n: 4, f: 1 }).unwrap();
    let world = finished(&survey.map.scenario_of(run.attempt).unwrap(), u64::MAX).unwrap();
    let measured = (MESSAGES_PER_ANSWER.measure)(world.as_ref()).unwrap();
    assert!((run.cost(Cost::Messages).unwrap() - measured).abs() < 0.001);
    let subject = survey.subject(Some(Cost::Messages));
    assert!(subject.contains(survey.attack(run.attempt)), "{subject}");

    let failed = survey.worst(Cell { n: 3, f: 1 }).unwrap();
    assert_ne!(failed.mark(), Mark::Tolerated);
    assert_eq!(failed.cost(Cost::Messages), None);

    let csv = survey.csv();
    let header = "n,f,behaviour,seed,messages_per_answer,latency_mean_ms,violated,status,outcome,";
    assert!(csv.starts_with(header), "{csv}");
    assert_eq!(csv.lines().count(), survey.map.attempts().len() + 1);
    let svg = survey.svg(Some(Cost::Messages), Size::Column);
    assert!(svg.contains(&format!(">{}<", short_number(measured))));
}

#[test]
fn a_large_cost_is_abbreviated() {
    let shown = [28.4, 999.4, 999.5, 12_345.0, 250_000.0].map(short_number);
    assert_eq!(shown, ["28", "999", "1.0k", "12k", "250k"]);
}

#[test]
fn stored_results_serve_every_n_and_f_but_no_other_settings() {
    let scenario = Scenario::default();
    let (name, results) = finish(small_map(&scenario).completed()).stored();
    let file = json!({ name: results });
    // A new thread has no cached results, just like a reader's page.
    let restoring = std::thread::spawn(move || {
        let moved = with_traitors(&with_servers(&Scenario::default(), 7), 2, "silent");
        let slower = address::read("?latency=80").unwrap().scenario;
        [moved, slower].map(|scenario| {
            let mut survey = small_map(&scenario);
            assert_eq!(survey.done(), 0);
            survey.restore(&file);
            survey.is_complete()
        })
    });
    assert_eq!(restoring.join().unwrap(), [true, false]);
}

#[test]
fn the_figure_adds_a_row_for_each_traitor_and_its_still_and_link_agree() {
    let mut page = open(FIGURE);
    let found = instant(&page);
    assert_eq!((page.notice(), found.lead.len()), ("", 4));
    assert_eq!(
        &*found.sentence,
        "Every attack tried is tolerated exactly where n ≥ 3f + 1: \
         from n = 4 for f = 1, n = 7 for f = 2 and n = 10 for f = 3."
    );
    assert!(found.lead[2].sentence.contains("2 traitors, n = 7 is"));
    for size in SIZES {
        assert_legible(&picture(&page, size), size, FIGURE);
    }
    page.finish(UiAction::ShowStep(StepChoice::At(1)));
    let figure = page.state.view.figure.as_ref().unwrap();
    let description = BoundFigure.describe(figure).unwrap();
    assert!(description.ends_with("f = 1, n = 4–10: Every attack tried was tolerated."));

    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(6))));
    assert!(instant(&page).sentence.starts_with("n = 6, f = 0: within"));

    let link = format!("{FIGURE}&cost=messages");
    let run = address::read(&link).unwrap().scenario;
    let drawn = finish(Snippet::of(&run, &link).unwrap().draw("../", "en"));
    assert!(drawn.html.contains(" view=\"bound\" cost=\"messages\""));
    let live = open(drawn.link.trim_start_matches("../"));
    assert_eq!(drawn.sentence, *instant(&live).sentence);
    assert!(drawn.sentence.starts_with("Messages per response"));
    let survey = Survey::of(for_figure(&run));
    let largest = survey.worst(Cell { n: 10, f: 3 }).unwrap();
    let number = short_number(largest.cost(Cost::Messages).unwrap());
    for size in SIZES {
        let scene = picture(&live, size);
        assert!(texts(&scene).contains(&&*number));
        assert_legible(&scene, size, &link);
    }

    let address = format!("?{}", handover("pbft", &query_of(&link)).unwrap());
    let full = Page::open(&address);
    assert_eq!(full.state.ui.bottom.panel, BottomPanel::Bound);
    assert_eq!(full.state.ui.bottom.cost, Some(Cost::Messages));
    let shared = FigureOptions::initial(&address, &run, None);
    assert_eq!(shared.shown, Shown::Table(TableKind::Bound));
}
