//! The buttons that lead from the course to the lesson editor.

use super::learn;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, OwnLessons};
use quorumscope_model::ui::Dialog;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the button that opens the saved draft, or else the template.
pub(super) fn write(context: &PageContext) -> Html {
    button(context, t!("Write a lesson"), CourseAction::Edit(None))
}

/// Renders the button that opens a copy of a built-in chapter.
pub(super) fn edit_copy(context: &PageContext, chapter: &str) -> Html {
    button(
        context,
        t!("Edit a copy"),
        CourseAction::EditCopy(chapter.into()),
    )
}

/// Renders the button that opens an instructor's own lessons, with the images that lie beside their
/// files.
pub(super) fn edit(context: &PageContext, own: &Rc<OwnLessons>) -> Html {
    button(
        context,
        t!("Open in the editor"),
        CourseAction::EditOwn(Rc::clone(own)),
    )
}

fn button(context: &PageContext, label: &'static str, action: CourseAction) -> Html {
    let hidden = !context.view.ui.may_open(Dialog::LessonEditor);
    html! { <button type="button" class="button" aria-haspopup="dialog" {hidden} onclick={learn(context, action)}>{ label }</button> }
}
