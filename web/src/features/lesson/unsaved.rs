//! The warnings that the browser or a learning management system is not saving the learner's progress.

use super::code::Code;
use crate::browser::lms::Package;
use crate::browser::saving;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::study::{CoursePage, Study};
use yew::prelude::*;

/// Returns whether the open page already offers the result code.
pub(super) fn shows_code(study: &Study) -> bool {
    study.is_assigned() || matches!(study.page, CoursePage::Contents | CoursePage::Recap(_))
}

/// Warns that the browser refused to store an answer, and offers the result code (the student's
/// exported progress) to copy.
pub(super) fn storage_warning(context: &PageContext, study: &Study) -> Option<Html> {
    let is_at_risk = saving::PROGRESS_IS_UNSAVED.get() && !study.progress.steps.is_empty();
    is_at_risk.then(|| html! {
        <>
            <p class="warning unsaved" role="alert">{ t!("This browser is not saving your answers: its storage is full or blocked. Copy your result code before you leave.") }</p>
            if !shows_code(study) {
                <Code context={context.clone()} open=false />
            }
        </>
    })
}

/// In a SCORM package, warns if progress is not being saved to the learning management system.
pub(super) fn warning(study: &Study) -> Option<Html> {
    let package = Package::current()?;
    if package.is_launched && !package.contains(&study.curriculum) {
        return Some(html! {
            <p class="warning unsaved" role="alert">
                { t!("These lessons are not part of your activity, so your answers here are neither saved nor scored.") }
                { " " }<a href={package.home}>{ t!("Back to the activity") }</a>
            </p>
        });
    }
    let shows_code = matches!(study.page, CoursePage::Contents | CoursePage::Recap(_));
    let text = match package.problem.as_str() {
        "absent" => t!(
            "No learning management system was found, so no score is reported. Open this activity from your course, or hand in your result code."
        ),
        "refused" => t!(
            "Your learning management system is not saving your progress. Copy your result code, open the activity again, and restore your progress from the code."
        ),
        "review" => {
            t!("This activity is open for review. New answers are neither saved nor scored.")
        }
        "full" => t!(
            "Your learning management system has no room for more answers, and saves only your score. Copy your result code before you leave."
        ),
        "unreadable" => t!(
            "The answers that your learning management system has saved cannot be read. Your score is kept."
        ),
        "shortened" if shows_code => t!(
            "Your score is saved, but your learning management system has no room for all your runs and typed answers. To keep them, copy your result code."
        ),
        _ => return None,
    };
    Some(html! { <p class="warning unsaved" role="alert">{ text }</p> })
}
