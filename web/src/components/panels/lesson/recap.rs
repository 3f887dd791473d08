//! The end of a chapter: what was thought otherwise, what is to be kept, and where it goes on.

use super::{head, open, right_of, sheet};
use crate::action::Change;
use crate::components::PageContext;
use crate::study::{Learn, Spot, Study};
use quorumscope_core::course::chapters::{LISTED, whole};
use quorumscope_core::t;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// What is to be kept of a chapter.
pub(super) fn recap(context: &PageContext, study: &Study, chapter: usize) -> Html {
    let Some(one) = whole(chapter) else {
        return Html::default();
    };
    let wrong = one.steps.iter().enumerate().filter(|(at, _)| {
        let record = study.progress.of(chapter, *at);
        record.is_some_and(|record| record.first.is_some() && !record.right)
    });
    let wrong: Vec<Html> = wrong
        .map(|(at, step)| {
            html! {
                <li key={at.to_string()}>
                    { t(step.asks) }{ " " }<b>{ t(right_of(step)) }</b>{ ". " }
                    <button type="button" class="decided" onclick={open(context, Spot::Step(chapter, at))}>{ t!("Try it again") }</button>
                </li>
            }
        })
        .collect();
    let write = {
        let act = context.act.clone();
        Callback::from(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlTextAreaElement>();
            act.emit(Change::Study(Learn::Write(chapter, field.value().into())).into());
        })
    };
    let words = study
        .progress
        .words
        .get(one.name)
        .cloned()
        .unwrap_or_default();
    let covers: Vec<&str> = one.covers.iter().map(|topic| t(topic)).collect();
    let next = LISTED.get(chapter + 1);
    html! {
        <>
            { head(context, study, chapter, None) }
            if !wrong.is_empty() {
                <h3>{ t!("Questions to review") }</h3>
                <ul class="wrong">{ wrong }</ul>
            }
            <h3>{ t!("Key points") }</h3>
            <ul>{ for one.recap.iter().map(|line| html! { <li>{ t(line) }</li> }) }</ul>
            <label class="own"><b>{ t!("In your own words") }</b>{ t(one.explain) }
                <textarea rows="3" maxlength="4000" value={words} onchange={write} />
                <span class="hint">{ t!("It stays in this browser and is not graded.") }</span>
            </label>
            <details class="teacher">
                <summary>{ t!("For teachers") }</summary>
                <p>{ t(one.teacher) }</p>
                <p class="hint">{ t!("Topics: {topics}.", topics = covers.join("; ")) }</p>
                <sheet::Sheet {chapter} />
                <p class="hint">{ t!("In projector mode, each question takes a show of hands before and after discussion.") }</p>
            </details>
            <p class="onward">
                <button type="button" class="button" onclick={open(context, Spot::Map)}>{ t!("All chapters") }</button>
                if let Some(next) = next {
                    <button type="button" class="button strong" onclick={open(context, Spot::Step(chapter + 1, 0))}>{ t!("Next: {title}", title = next.title) }</button>
                }
            </p>
        </>
    }
}
