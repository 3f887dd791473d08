//! The line above a lesson that says whose work is open, with the button that signs out or in.

use super::learn;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, Study, work};
use yew::prelude::*;

/// Renders the line. Returns `None` while no stored work is open, and in a browser where no student
/// has worked.
pub(super) fn line(context: &PageContext, study: &Study) -> Option<Html> {
    let ownership = &study.ownership;
    if study.shows_name_form || ownership.suspended.is_some() {
        return None;
    }
    let (text, button) = if !work::student(&study.progress).is_empty() {
        (
            t!("Signed in as {by}", by = study.progress.who),
            t!("Sign out"),
        )
    } else if ownership.has_students {
        (
            t!("You are practising without signing in.").to_owned(),
            t!("Sign in"),
        )
    } else {
        return None;
    };
    Some(html! {
        <p class="account">
            <span>{ text }</span>
            if !ownership.is_from_lms {
                <button type="button" class="decided" onclick={learn(context, CourseAction::SignOut)}>{ button }</button>
            }
        </p>
    })
}
