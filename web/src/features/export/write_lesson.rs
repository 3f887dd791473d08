//! Opens the lesson editor from the files dialog.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::CourseAction;
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

/// The button that opens the lesson editor.
#[component]
pub(super) fn WriteLesson(context: &PageContext) -> Html {
    let open = context.on::<()>(Change::Study(CourseAction::Edit(None)));

    html! {
        <p class="write-lesson" hidden={!context.view.ui.may_open(Dialog::LessonEditor)}>
            <button type="button" class="button" aria-haspopup="dialog" onclick={open.reform(drop)}>{ t!("Write a lesson") }</button>
            <span class="hint">{ t!("Turn runs into questions for your students.") }</span>
        </p>
    }
}
