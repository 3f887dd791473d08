//! The banner shown while viewing a student's exported progress (a result code), with buttons to
//! leave or import it.

use super::{code, learn};
use crate::browser::lms::Package;
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, Study, work};
use yew::prelude::*;

/// Renders the banner, or returns `None` if no exported progress is being viewed.
pub(super) fn banner(context: &PageContext, study: &Study) -> Option<Html> {
    let own = &study.ownership.suspended.as_ref()?.progress;
    let button = |label: &'static str, action| {
        html! { <button type="button" class="button" onclick={learn(context, action)}>{ label }</button> }
    };
    Some(html! {
        <div class="warning viewing">
            <p role="status">
                <b>{ code::summary(&study.progress) }</b><br />
                { t!("You are viewing this result code. Nothing is saved, and your own work is unchanged.") }
            </p>
            <p class="choices">
                { button(t!("Back to my work"), CourseAction::EndViewing) }
                if !study.is_locked() && work::may_merge(own, &study.progress) { { button(t!("Add it to my work"), CourseAction::KeepViewed(true)) } }
                if Package::launched().is_none() { { button(t!("Continue this work instead"), CourseAction::KeepViewed(false)) } }
            </p>
        </div>
    })
}
