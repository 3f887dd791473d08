//! Opens the lesson editor on the files that an action names.

use super::package::with_images;
use crate::browser::{app, tasks};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::with_own_id;
use quorumscope_course::library;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::state::{Controller, State};
use quorumscope_model::study::{CourseAction, OwnLessons};
use quorumscope_model::ui::Dialog;
use std::rc::Rc;

pub(super) struct Opener;

impl Controller for Opener {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Study(action)) = action else {
            return false;
        };
        match action {
            CourseAction::Edit(files) => open(state, files.clone()),
            CourseAction::EditCopy(chapter) => open(state, copy_of(chapter).map(Rc::new)),
            CourseAction::EditOwn(own) => tasks::spawn(open_with_images(Rc::clone(own))),
            CourseAction::Edited(files) => state.ui.dialogs.edited_lessons = Some(Rc::clone(files)),
            _ => return false,
        }
        true
    }
}

fn open(state: &mut State, files: Option<Rc<Bundle>>) {
    state.ui.dialogs.lesson_to_edit = files;
    state.dispatch(UiAction::ShowDialog(Some(Dialog::LessonEditor)).into());
}

/// Downloads the missing images of an instructor's lessons, and then opens the lessons in the
/// editor.
async fn open_with_images(own: Rc<OwnLessons>) {
    let files = Rc::new(with_images(&own).await);
    app::send(Change::Study(CourseAction::Edit(Some(files))));
}

/// Returns a copy of a built-in chapter for the author to adapt, with an identifier of its own.
pub(super) fn copy_of(chapter: &str) -> Option<Bundle> {
    let text = with_own_id(&library::copy(chapter)?, random());
    Some(Bundle::new(&format!("my-{chapter}.md"), &text))
}

/// Returns a random number for the identifier of a new lesson.
pub(super) fn random() -> u32 {
    getrandom::u32().unwrap_or_default()
}
