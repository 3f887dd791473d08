//! The warning about steps that the instructor has edited since they were answered.

use super::open;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::study::{CoursePage, Study};
use yew::prelude::*;

/// Renders the warning. Inside an edited step, it says why the step is open again; outside the
/// steps, it links to each edited step.
pub(super) fn warning(context: &PageContext, study: &Study) -> Option<Html> {
    if let Some(step) = study.step() {
        return study.is_asked_again(step).then(|| html! {
            <p class="warning outdated" role="status">{ t!("This step has changed since you answered it. Answer it again.") }</p>
        });
    }
    let mut items = Vec::new();
    for (lesson, entry) in study.curriculum.lessons.iter().enumerate() {
        let steps = entry.lesson.steps.iter().enumerate();
        for (index, step) in steps.filter(|(_, step)| study.is_asked_again(step)) {
            let onclick = open(context, CoursePage::Step(lesson, index));
            items.push(html! { <li><button type="button" class="decided" {onclick}>{ step.title.clone() }</button></li> });
        }
    }
    (!items.is_empty() && !study.shows_name_form).then(|| html! {
        <div class="warning outdated">
            <p>{ t!("These steps have changed since you answered them. Answer them again before you hand in:") }</p>
            <ul>{ items }</ul>
        </div>
    })
}
