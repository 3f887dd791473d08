//! Provides the hand-outs for the open lessons: worksheets, the revision sheet and assignment
//! links. The course embeds them as insets.

use crate::features::{Feature, Handout, Inset};
use crate::widgets::lesson::assignment::AssignmentLink;
use crate::widgets::lesson::prose::Images;
use crate::widgets::lesson::sheet::{RevisionSheet, Sheet};
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let Inset::Handout(handout, study) = inset else {
            return None;
        };
        let curriculum = &study.curriculum;
        let own = study.own.clone();
        let open = study.page.lesson().map(|index| &curriculum.lessons[index]);
        Some(match handout {
            Handout::Worksheet => {
                let lesson = Rc::clone(&open?.lesson);
                let images = Images::of(own.as_ref(), open?.file.as_deref());
                html! { <Sheet {lesson} {images} /> }
            }
            Handout::RevisionSheet => {
                let lessons = match study.route() {
                    Some(route) => route.by_lesson().map(|steps| steps[0].0).collect(),
                    None => curriculum.reading_order(),
                };
                html! { <RevisionSheet curriculum={curriculum.clone()} {lessons} {own} /> }
            }
            Handout::AssignmentLink => {
                let chapter = match open {
                    Some(entry) => (!study.is_single()).then(|| entry.lesson.id.clone()),
                    None => study.is_labs().then(|| curriculum.id.clone()),
                };
                html! { <AssignmentLink {own} {chapter} /> }
            }
        })
    }
}
