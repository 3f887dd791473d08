//! Tests the table of failure models as a figure, which has a step for each row, from the table's
//! own runs.

use super::Page;
use super::figure::{instant, open};
use crate::action::{External, Navigation, StepChoice, UiAction};
use crate::address;
use crate::address::share::{FigureOptions, Shown, handover};
use crate::edit::setup::Field;
use crate::failure_table::{Class, Question};
use crate::state::snippet::Snippet;
use crate::ui::{BottomPanel, TableKind};
use crate::view::table_figure::{FailureModels, TableFigure};
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::link::query_of;
use quorumscope_scene::{Ink, Mark, Scene};
use quorumscope_session::step::StepDirection;
use quorumscope_systems as systems;

const RAFT: &str = "?protocol=raft&figure&view=failures";
/// The size of the picture in a column of text, and on a phone.
pub(super) const SIZES: [(f32, f32); 2] = [(638.0, 294.0), (356.0, 266.0)];

fn picture(page: &Page, size: (f32, f32)) -> Scene {
    let figure = page.state.view.figure.as_ref().unwrap();
    FailureModels.draw(figure, page.state.track.session.now(), size)
}

pub(super) fn texts(scene: &Scene) -> Vec<&str> {
    Vec::from_iter(scene.marks.iter().filter_map(|mark| match mark {
        Mark::Text { text, .. } => Some(&**text),
        Mark::Path { .. } => None,
    }))
}

/// Asserts that all text of a picture lies inside the picture, and that no two texts overlap.
pub(super) fn assert_legible(scene: &Scene, size: (f32, f32), case: &str) {
    let (width, height) = size;
    let shown = texts(scene);
    let all = Vec::from_iter(scene.marks.iter().filter_map(Mark::text_bounds));
    for (index, bounds) in all.iter().enumerate() {
        let is_inside = bounds.right() <= width && bounds.bottom() <= height;
        let is_apart = all[..index].iter().all(|own| !own.intersects(*bounds));
        assert!(is_inside && is_apart, "{case}, {width}: {}", shown[index]);
    }
}

/// Returns the number of messages in the picture.
fn marks(page: &Page) -> usize {
    let is_message = |mark: &&Mark| {
        matches!(
            mark,
            Mark::Path {
                stroke: Some((Ink::Accent | Ink::Bad, _)),
                ..
            }
        )
    };
    let scene = picture(page, SIZES[0]);
    scene.marks.iter().filter(is_message).count()
}

#[test]
fn each_step_adds_one_row_of_the_table_and_says_its_result() {
    let mut page = open(RAFT);
    let table = finish(Question::new(&page.state.view.scenario, None, None).answer()).unwrap();
    let found = instant(&page);
    assert_eq!((page.notice(), found.lead.len()), ("", Class::ALL.len()));
    let mut heard = 0;
    for (step, row) in table.shown_rows().enumerate() {
        page.finish(UiAction::ShowStep(StepChoice::At(step)));
        let figure = page.state.view.figure.as_ref().unwrap();
        let says = figure.sentence();
        let words = &row.cells[0].words;
        assert!(says.ends_with(&format!("Result: {words}.")), "{says}");
        let is_alike = row.is_like_crash && row.class != Class::FailStop;
        assert_eq!(says.contains("like a crash"), is_alike, "{says}");
        let returns = matches!(row.class, Class::Timing);
        assert_eq!(says.contains("a crash until"), returns, "{says}");
        heard += row.heard.len();
        assert_eq!(marks(&page), heard, "{says}");
        let description = FailureModels.describe(figure).unwrap();
        assert!(description.ends_with(&format!("{words}.")), "{description}");
    }
    assert_eq!(
        &*found.sentence,
        "Until 3.7 s, 5 failures look the same to server 0, so a timeout is a guess. \
         In these runs, the system survives every failure but one: Byzantine failure."
    );
}

#[test]
fn play_tells_all_rows_and_then_the_point_even_if_the_run_is_short() {
    for link in [RAFT, "?figure&view=failures&until=50&motion=0"] {
        let mut page = open(link);
        let found = instant(&page);
        page.act(Navigation::Toggle);
        let told = page.follow_steps();
        let steps = found.lead.iter().map(|step| &*step.sentence);
        assert_eq!(
            Vec::from_iter(told.iter().map(|own| &*own.sentence)),
            Vec::from_iter(steps.chain([&*found.sentence])),
            "{link}"
        );
    }
}

#[test]
fn the_next_row_is_drawn_gradually_unless_motion_is_reduced() {
    for is_reduced in [false, true] {
        let mut page = open(RAFT);
        page.state.ui.preferences.reduced_motion = is_reduced;
        page.finish(UiAction::ShowStep(StepChoice::At(0)));
        page.act(UiAction::ShowStep(StepChoice::Beside(
            StepDirection::Forward,
        )));
        page.act(External::Frame(page.browser.wall.get()));
        let early = marks(&page);
        page.follow_steps();
        assert_eq!(early == marks(&page), is_reduced);
    }
}

#[test]
#[ignore = "slow tier"]
fn in_every_system_the_sentences_fit_and_no_text_meets_another() {
    for spec in systems::known().iter().filter(|own| !own.is_programmable()) {
        let page = open(&format!("?protocol={}&figure&view=failures", spec.name));
        let found = instant(&page);
        assert_eq!((page.notice(), found.lead.len()), ("", Class::ALL.len()));
        let steps = found.lead.iter().map(|step| &step.sentence);
        for sentence in steps.chain([&found.sentence]) {
            assert!(sentence.chars().count() <= 190, "{sentence}");
        }
        for size in SIZES {
            let scene = picture(&page, size);
            let shown = texts(&scene);
            assert!(Class::ALL.iter().all(|own| shown.contains(&own.title())));
            assert_legible(&scene, size, spec.name);
        }
    }
}

#[test]
fn it_offers_no_fault_and_no_twin_since_each_row_has_its_own_fault() {
    let page = open("?preset=crashed-primary&figure=f,n,crash-the-primary&view=failures");
    let figure = page.state.view.figure.as_ref().unwrap();
    assert_eq!((page.notice(), figure.buttons.len()), ("", 0));
    assert!(matches!(figure.fields[..], [Field::Count(_)]));
    let page = open("?figure&view=failures&twin=nodes:7&caption=Mine");
    assert!(page.notice().contains("twin has no effect"));
    assert_eq!(&*instant(&page).sentence, "Mine");
}

#[test]
fn its_still_has_the_point_and_its_link_opens_the_table() {
    let run = address::read(RAFT).unwrap().scenario;
    let drawn = finish(Snippet::of(&run, RAFT).unwrap().draw("../", "en"));
    assert_eq!(drawn.sentence, *instant(&open(RAFT)).sentence);
    assert!(drawn.svg.contains(">Network partition<"));
    assert!(drawn.html.contains(" view=\"failures\""));
    assert!(drawn.html.contains("; failed: Violates"), "it has a text");
    let live = open(drawn.link.trim_start_matches("../"));
    assert_eq!(drawn.sentence, *instant(&live).sentence);

    let handed = handover("raft", &query_of(RAFT)).unwrap();
    let address = format!("?protocol=raft&{handed}");
    let full = Page::open(&address);
    assert_eq!(full.state.ui.bottom.panel, BottomPanel::Failures);
    let shared = FigureOptions::initial(&address, &run, None);
    assert_eq!(shared.shown, Shown::Table(TableKind::Failures));
}
