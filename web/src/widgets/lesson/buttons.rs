//! The buttons that lead from the course to the lesson editor.

use crate::browser::tasks;
use crate::widgets::PageContext;
use crate::widgets::lesson::package::with_images;
use quorumscope_core::course::curriculum::Bundle;
use quorumscope_core::course::library;
use quorumscope_core::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::{CourseAction, OwnLessons};
use quorumscope_model::ui::Dialog;
use std::rc::Rc;
use yew::prelude::*;

/// A copy of a built-in chapter, to adapt.
pub(crate) fn copy_of(chapter: &str) -> Option<Bundle> {
    let text = library::copy(chapter)?;
    Some(Bundle::new(&format!("my-{chapter}.md"), &text))
}

/// Opens the saved draft, or the template.
pub(crate) fn write(context: &PageContext) -> Html {
    let onclick = context.on(Change::Study(CourseAction::Edit(None)));
    button(context, t!("Write a lesson"), onclick)
}

/// Opens a copy of a built-in chapter.
pub(crate) fn edit_copy(context: &PageContext, chapter: &str) -> Html {
    let chapter = chapter.to_owned();
    let edit = move |_| Change::Study(CourseAction::Edit(copy_of(&chapter).map(Rc::new))).into();
    button(context, t!("Edit a copy"), context.act.reform(edit))
}

/// Opens an instructor's own lessons, with the images that lie beside their files.
pub(crate) fn edit(context: &PageContext, own: &Rc<OwnLessons>) -> Html {
    let (act, own) = (context.act.clone(), Rc::clone(own));
    let onclick = Callback::from(move |_| {
        let (act, own) = (act.clone(), Rc::clone(&own));
        tasks::spawn(async move {
            let files = Rc::new(with_images(&own).await);
            act.emit(Change::Study(CourseAction::Edit(Some(files))).into());
        });
    });
    button(context, t!("Open in the editor"), onclick)
}

fn button(context: &PageContext, label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    let hidden = !context.view.ui.may_open(Dialog::LessonEditor);
    html! { <button type="button" class="button" aria-haspopup="dialog" {hidden} {onclick}>{ label }</button> }
}
