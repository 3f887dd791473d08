//! The picture of a figure that shows two runs side by side, which the code calls twins. This
//! feature owns the canvas, and has it painted and described.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_model::state::features::twin::{Twinning, picture};
use quorumscope_model::state::{Controller, State};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static CANVAS: RefCell<Surface> = RefCell::default();
}

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Twinning)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let view = &context.view;
        (slot == Slot::SecondStage).then(|| {
            let canvas = CANVAS.with_borrow(|surface| surface.node.clone());
            let description = view.figure.as_deref().map(|figure| picture::describe(view, figure));
            html! {
                <canvas ref={canvas} data-picture="twins" role="img" aria-label={description}></canvas>
            }
        })
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        let version = state.pictures.version;
        let figure = state.view.figure.clone();
        CANVAS.with_borrow_mut(|surface| {
            surface.show(version, theme, &mut |size| {
                let scene = figure
                    .as_deref()
                    .and_then(|figure| picture::draw(state, figure, size));
                scene.unwrap_or_default()
            });
        });
    }
}
