//! Tests that a figure's chart keeps its axes while the figure plays, and while its slider moves.

use super::{CONTROLLERS, Page};
use crate::action::{Action, Edit, Navigation, UiAction};
use crate::edit::setup::Field;
use crate::state::features::charts::{Charts, axes_partner};
use crate::state::features::figure::Illustrating;
use quorumscope_engine::base::time::Time;
use quorumscope_scene::Mark;
use quorumscope_scene::chart::compared_chart;

/// Returns the chart's marks, split into the numbers on the axes and all other marks.
fn chart(page: &Page) -> (Vec<Mark>, Vec<Mark>) {
    let plot = page.state.view.plot.as_ref();
    let axes = axes_partner(&page.state);
    let scene = plot.map(|plot| compared_chart(plot, axes.as_deref(), (640.0, 296.0), None));
    let is_number = |mark: &Mark| matches!(mark, Mark::Text { text, .. } if text.starts_with(|first: char| first.is_ascii_digit()));
    scene
        .unwrap_or_default()
        .marks
        .into_iter()
        .partition(is_number)
}

#[test]
fn the_curves_change_and_the_axes_do_not() {
    let mut page = Page::open("?preset=drifting-apart&figure=drift.ppm:100..5000&chart=offsets");
    page.state.install(CONTROLLERS.len(), &Illustrating);
    page.state.install(CONTROLLERS.len() + 1, &Charts);
    page.settle();
    let (axes, at_rest) = chart(&page);
    assert!(axes.len() > 4);
    let Field::Script(drift) = page.state.view.figure.as_ref().unwrap().fields[0] else {
        panic!("the drift is a number of the script");
    };
    let expect_same_axes = |page: &Page| {
        let (own, curves) = chart(page);
        assert_eq!(own, axes);
        assert_ne!(curves, at_rest);
    };
    page.finish(Navigation::PauseAt(Time(page.now().0 / 3)));
    expect_same_axes(&page);
    for ppm in [100.0, 5000.0] {
        page.act(Action::Edit(Edit::of_script(drift, ppm)));
        page.finish(UiAction::LeaveField);
        expect_same_axes(&page);
    }
}
