//! The bottom panel during a comparison: the aligned diagrams of all runs, and the label that says
//! which runs the panel shows.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use crate::widgets::PageContext;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::state::State;
use quorumscope_model::state::features::comparison::aligned::{Alignment, scene};
use quorumscope_model::state::pictures;
use quorumscope_model::ui::BottomPanel;
use quorumscope_model::view::View;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static CANVAS: RefCell<Surface> = RefCell::default();
}

/// Renders the canvas for the aligned diagrams, or returns `None` if the runs are not aligned.
pub(super) fn picture(view: &View) -> Option<Html> {
    let description = view
        .is_aligned()
        .then(|| Alignment::of(view).description())?;
    let canvas = CANVAS.with_borrow(|surface| surface.node.clone());
    Some(
        html! { <canvas ref={canvas} class="aligned" role="img" aria-label={description}></canvas> },
    )
}

pub(super) fn paint(state: &mut State, theme: &Rc<Theme>) {
    if state.view.is_aligned() {
        let version = pictures::diagram_version(state);
        CANVAS.with_borrow_mut(|surface| {
            surface.show(version, theme, &mut |size| scene(state, size))
        });
    }
}

/// Renders the label that says which runs the bottom panel shows, with a checkbox to align all
/// runs.
///
/// Returns `None` in a lesson, which labels its diagrams itself. A chart that sweeps a setting and
/// a panel with runs of its own get no label either, since they do not show a single run.
pub(super) fn bar(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    view.comparison.as_ref()?;
    let is_sweep = (view.chart()).is_some_and(|chart| matches!(chart.plot, ChartSource::Sweep(_)));
    let panel = view.ui.bottom.panel;
    let has_no_run = panel == BottomPanel::Hidden || panel.has_own_runs();
    if view.ui.place.study.is_some() || has_no_run || is_sweep {
        return None;
    }
    let checked = view.is_aligned();
    let text = match view.compared_system() {
        _ if checked => Alignment::of(view).subject(),
        Some(system) => t!("{system} only", system),
        None => t!("First run only").into(),
    };
    Some(html! {
        <>
            if view.can_align() {
                <label class="all-runs"><input type="checkbox" {checked} onchange={context.on(UiAction::Align(!checked))} />{ t!("All runs") }</label>
            }
            <span class="subject">{ text }</span>
        </>
    })
}
