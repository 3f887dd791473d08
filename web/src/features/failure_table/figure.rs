//! The table as the picture of a figure.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use quorumscope_model::state::State;
use quorumscope_model::view::View;
use quorumscope_model::view::table_figure::{FailureModels, TableFigure};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static CANVAS: RefCell<Surface> = RefCell::default();
}

pub(super) fn canvas(view: &View) -> Html {
    let canvas = CANVAS.with_borrow(|surface| surface.node.clone());
    let figure = view.figure.as_deref().filter(|own| own.instant.is_some());
    let description = figure.map(|figure| FailureModels.describe(figure));
    html! {
        <canvas ref={canvas} class="failure-figure" data-picture="failures" role="img" aria-hidden={figure.is_none().to_string()} aria-label={description}></canvas>
    }
}

pub(super) fn paint(state: &State, theme: &Rc<Theme>) {
    let (figure, now) = (state.view.figure.as_deref(), state.track.session.now());
    CANVAS.with_borrow_mut(|surface| {
        surface.show(state.pictures.version, theme, &mut |size| {
            figure.map_or_default(|figure| FailureModels.draw(figure, now, size))
        });
    });
}
