//! Shows two or three runs side by side.
//!
//! The player draws the main run. This feature adds the stages of the other runs, a footer under
//! every stage with the run's verdict and totals, the aligned diagrams and a side panel.

mod diagrams;
mod panel;

use crate::browser::stage_painter::StagePainter;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::verdict::verdict;
use quorumscope_engine::model::removable;
use quorumscope_engine::t;
use quorumscope_model::state::features::comparison::Comparing;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::study::Study;
use quorumscope_model::ui::Panel;
use quorumscope_model::view::ComparisonRun;
use quorumscope_model::view::totals::{totals, verdict_of};
use quorumscope_scene::description::describe;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::comparison::short_title;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static STAGES: RefCell<[StagePainter; 2]> = RefCell::default();
}

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Comparing)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::SecondStage => stages(context),
            Slot::Overlay => footer(context, None),
            Slot::BottomBar => return diagrams::bar(context),
            Slot::Bottom => return diagrams::picture(&context.view),
            Slot::Panel(Panel::Comparison) => panel::panel(context),
            _ => return None,
        })
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        diagrams::paint(state, theme);
        STAGES.with_borrow_mut(|stages| {
            for (run, painter) in state.compared.iter().zip(stages) {
                let stage_view = StageView {
                    now: run.session.now(),
                    focus: run.focus,
                    stroke: None,
                    overlay: None,
                    viewpoint: None,
                    ..state.stage_view()
                };
                painter.paint(state.pictures.version, &run.present, &stage_view, theme);
            }
        });
    }
}

/// Renders the stages of the comparison runs. The second run's canvas is only hidden when unused,
/// so that it stays mounted for the renderer.
fn stages(context: &PageContext) -> Html {
    let view = &context.view;
    let is_before = view
        .ui
        .place
        .study
        .as_ref()
        .is_some_and(Study::is_second_before);
    STAGES.with_borrow(|[second, third]| html! {
        <>
            <section class={classes!("stage", "beside", is_before.then_some("before"))} hidden={view.comparison.is_none()} aria-label={t!("The second run")}>
                { stage(context, view.comparison.as_ref(), &second.surface.node) }
            </section>
            if let Some(run) = &view.third_run {
                <section class="stage beside third" aria-label={t!("The third run")}>{ stage(context, Some(run), &third.surface.node) }</section>
            }
        </>
    })
}

/// Renders the canvas and the footer of a comparison run.
fn stage(context: &PageContext, other: Option<&ComparisonRun>, canvas: &NodeRef) -> Html {
    let label = other.map(|other| {
        let title = &other.title;
        let stage = describe(&other.present, None);
        match removable::removed(&other.scenario.settings) {
            Some(_) => format!("{}. {title}. {stage}", t!("Broken protocol")),
            None => format!("{title}. {stage}"),
        }
    });
    html! {
        <>
            <canvas ref={canvas.clone()} data-picture="beside" role="img" aria-label={label}></canvas>
            { footer(context, other) }
        </>
    }
}

/// Renders the verdict and totals under the canvas of the run `other`, or of the main run if
/// `other` is `None`.
fn footer(context: &PageContext, other: Option<&ComparisonRun>) -> Html {
    let view = &context.view;
    if view.comparison.is_none() {
        return html! { <div class="sums" hidden=true></div> };
    }
    let present = other.map_or(&view.present, |run| &run.present);
    // The canvas shows only the system's name, so a run that differs in anything else needs a
    // title. With three canvases, there may be no room even for the name, so the footer shows it.
    let study = view.ui.place.study.as_ref();
    let title = other.filter(|_| present.spec == view.present.spec && study.is_none());
    let name = view.third_run.as_ref().map(|_| short_title(present.spec));
    let title = name.or(title.map(|title| &*title.title));
    let label = study.map(|study| study.runs.labels[usize::from(other.is_some())].to_string());
    let shows_verdict = view.ui.allows(Fact::OtherNodes);
    let verdict = shows_verdict.then(|| verdict(context, verdict_of(view, other), other.is_none()));
    html! {
        <>
            <div class="sums">
                <p>{ title.map(|title| html! { <b>{ title }</b> }) }{ verdict }</p>
                { for totals(view, other).into_iter().map(|line| html! { <p><span>{ line }</span></p> }) }
            </div>
            if let Some(label) = label { <p class="run-label" title={label.clone()}>{ label }</p> }
        </>
    }
}
