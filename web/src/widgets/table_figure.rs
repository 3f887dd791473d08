//! Provides the canvas of a figure that shows a table in place of its run.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use quorumscope_model::state::State;
use quorumscope_model::view::View;
use quorumscope_model::view::mode::Appearance;
use quorumscope_model::view::table_figure::TableFigure;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    /// A figure has one picture, so all tables share the canvas.
    static CANVAS: RefCell<Surface> = RefCell::default();
}

/// Returns whether the page is a figure of this table.
pub(crate) fn is_shown(view: &View, table: &dyn TableFigure) -> bool {
    view.ui.mode.appearance == Appearance::Figure && view.ui.bottom.panel == table.kind().panel()
}

/// Renders the canvas element, with the table's description for screen readers.
pub(crate) fn canvas(view: &View, table: &dyn TableFigure) -> Html {
    let canvas = CANVAS.with_borrow(|surface| surface.node.clone());
    let description = view
        .figure
        .as_deref()
        .and_then(|figure| table.describe(figure));
    html! {
        <canvas ref={canvas} class="table-figure" data-picture={table.kind().name()} role="img" aria-hidden={description.is_none().to_string()} aria-label={description.clone()}></canvas>
    }
}

/// Paints the canvas, if it shows this table.
pub(crate) fn paint(state: &State, theme: &Rc<Theme>, table: &dyn TableFigure) {
    if !is_shown(&state.view, table) {
        return;
    }
    let figure = state.view.figure.as_deref();
    let now = state.track.session.now();
    CANVAS.with_borrow_mut(|surface| {
        surface.show(state.pictures.version, theme, &mut |size| {
            figure.map_or_default(|figure| table.draw(figure, now, size))
        });
    });
}
