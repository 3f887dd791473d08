//! The map of the course: its chapters, how far one is in each, and what is handed in.

use super::heading::Heading;
use super::{code, grading, learn, open};
use crate::components::PageContext;
use crate::study::{Learn, Spot, Study};
use quorumscope_core::course::chapters::{LISTED, Listed};
use quorumscope_core::t;
use yew::prelude::*;

/// All chapters.
pub(super) fn map(context: &PageContext, study: &Study) -> Html {
    let chapter = |(at, chapter): (usize, &Listed)| {
        let (done, all) = (study.progress.done(at), chapter.steps);
        let state = match done {
            0 => String::new(),
            done if done == all => t!("done").into(),
            done => t!("{done} of {all}", done, all),
        };
        // Who was there goes on where they left.
        let next = (0..all).find(|step| study.progress.of(at, *step).is_none());
        let spot = Spot::Step(at, next.unwrap_or(0));
        html! {
            <li key={chapter.name}>
                <button type="button" onclick={open(context, spot)}>
                    <b>{ format!("{} · {}", at + 1, t(chapter.title)) }</b>
                    <span class="state">{ state }</span>
                    <span class="about">{ t!("{minutes} min. {story}", minutes = chapter.minutes, story = chapter.story) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <Heading text={t!("The course")} focus_on={Some(Spot::Map)} />
            <p>{ t!("In each chapter you predict what will happen, then the simulation shows it. Nothing is \
                locked, there is no time limit, and a wrong answer costs nothing.") }</p>
            <ol class="chapters">{ for LISTED.iter().enumerate().map(chapter) }</ol>
            <code::Code context={context.clone()} />
            <grading::Judge />
            <p class="onward"><button type="button" class="button" onclick={learn(context, Learn::Leave)}>{ t!("Leave the course") }</button></p>
        </>
    }
}
