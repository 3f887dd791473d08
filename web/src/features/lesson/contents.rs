//! The parts that the front pages of a course and of its short route share: the header with the
//! start button, and a card for each lesson.

use super::heading::Heading;
use super::open;
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_engine::t;
use quorumscope_model::study::{CoursePage, Study};
use yew::prelude::*;

/// Renders the header: the title, the introduction, the button that starts or continues the course,
/// a less prominent `alternative` to that button, and the progress.
pub(super) fn top(
    context: &PageContext,
    study: &Study,
    title: &str,
    introduction: Html,
    alternative: Option<Html>,
) -> Html {
    let steps = study.listed_steps();
    let done = steps.len() - study.open_steps(&steps).len();
    let total = steps.len();
    html! {
        <header class="front-top">
            <Heading level="h2" text={title.to_owned()} takes_focus=true />
            { introduction }
            <div class="way-in">
                { start(context, study, done > 0) }
                { alternative }
                <p class="overall" hidden={done == 0}>
                    <progress value={done.to_string()} max={total.to_string()} aria-label={t!("Progress")}></progress>
                    { t!("Steps done: {done}/{all}", done, all = total) }
                </p>
            </div>
            <Covers />
        </header>
    }
}

/// Renders the button that opens the next page to work on, unless every step is done.
fn start(context: &PageContext, study: &Study, has_begun: bool) -> Option<Html> {
    let page = study.next_page()?;
    let title = &study.curriculum.lessons[page.lesson()?].lesson.title;
    let label = match page {
        _ if !has_begun => t!("Start: {title}", title),
        CoursePage::Step(_, step) if step > 0 => {
            t!("Continue: {title}, step {number}", title, number = step + 1)
        }
        _ => t!("Continue: {title}", title),
    };
    Some(html! {
        <button type="button" class="button strong" onclick={open(context, page)}>{ translatable(label) }</button>
    })
}

/// Loads the pictures. The cards work without them, so a failure is not reported.
#[component]
fn Covers() -> Html {
    loader::use_feature(Id::Covers);
    Html::default()
}

/// A lesson on a front page.
pub(super) struct Card {
    /// The lesson's index in the curriculum.
    pub(super) lesson: usize,
    pub(super) title: String,
    /// A summary of the lesson.
    pub(super) about: String,
    pub(super) minutes: Option<u32>,
    /// The number of listed steps that are done, and the number of all listed steps.
    pub(super) steps: (usize, usize),
    /// How many steps of an earlier version are done.
    pub(super) retired: usize,
    /// The page that the card opens.
    pub(super) page: CoursePage,
}

/// Renders the cards of some lessons, below the title of their part if they have one.
pub(super) fn part(
    context: &PageContext,
    study: &Study,
    title: Option<String>,
    cards: Vec<Card>,
) -> Html {
    html! {
        <div class="part" style={format!("--lessons: {}", cards.len())}>
            if let Some(title) = title { <h3>{ translatable(title) }</h3> }
            <ol class="chapters">{ for cards.into_iter().map(|lesson| card(context, study, lesson)) }</ol>
        </div>
    }
}

fn card(context: &PageContext, study: &Study, card: Card) -> Html {
    let entry = &study.curriculum.lessons[card.lesson];
    let language = &entry.lesson.language;
    let (done, total) = card.steps;
    let state = match done {
        0 => String::new(),
        done if done == total => t!("done").into(),
        done => t!("{done} of {all}", done, all = total),
    };
    let minutes = card.minutes.map(|minutes| t!("{minutes} min.", minutes));
    let retired = card.retired;
    html! {
        <li>
            <button type="button" onclick={open(context, card.page)}>
                <span class="cover">{ loader::inset(Inset::Cover(entry)) }</span>
                <b lang={language.clone()}>{ translatable(card.title) }</b>
                <span class="about" lang={language.clone()}>{ translatable(card.about) }</span>
                if retired > 0 {
                    <span class="about retired">{ t!("Your result code also keeps {retired:one step|# steps} of an earlier version.", retired) }</span>
                }
                <span class="effort">
                    <span>{ minutes }</span>
                    <i style={format!("--share: {}%", 100 * done / total.max(1))}></i>
                    <span class="state">{ state }</span>
                </span>
            </button>
        </li>
    }
}
