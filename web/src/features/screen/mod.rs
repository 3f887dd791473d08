//! Shows a lesson's step as a *screen*, a plain layout that replaces the whole page.
//!
//! A screen has only a text, a simplified stage and the step's own buttons. The learner makes a
//! choice, the run plays, and the result replaces the question. The tour is a lesson made of such
//! screens.

mod controls;
mod painter;
mod stage;
mod tour;

use crate::browser::theme::Theme;
use crate::browser::{app, window};
use crate::features::{Feature, Slot};
use crate::widgets::lesson::prose::{Images, prose_without_glossary as prose};
use crate::widgets::lesson::translatable::translatable;
use crate::widgets::{PageContext, home_link};
use gloo_events::EventListener;
use quorumscope_course::lesson::{Figures, Lesson, Outcome, Screen, Step};
use quorumscope_engine::t;
use quorumscope_model::action::{Change, External};
use quorumscope_model::state::{Controller, State};
use quorumscope_model::study::{CourseAction, CoursePage, Phase, Section, Study};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&tour::Tour)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let page = ScreenPage::of(context).filter(|_| slot == Slot::Screen)?;
        Some(html! { <OneScreen key={Rc::clone(&page.study.link)} ..context.clone() /> })
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        painter::paint(state, theme);
    }
}

/// The open screen, and its place in its lesson.
struct ScreenPage<'a> {
    context: &'a PageContext,
    study: &'a Study,
    lesson: &'a Lesson,
    step: &'a Step,
    screen: &'a Screen,
    /// The indices of the lesson and of the step.
    place: (usize, usize),
}

impl<'a> ScreenPage<'a> {
    fn of(context: &'a PageContext) -> Option<Self> {
        let screen = context.view.ui.screen()?;
        let study = context.view.ui.place.study.as_ref()?;
        let CoursePage::Step(lesson, step) = study.page else {
            return None;
        };
        Some(Self {
            context,
            study,
            lesson: &study.curriculum.lessons[lesson].lesson,
            step: study.step()?,
            screen,
            place: (lesson, step),
        })
    }

    fn act<E: 'static>(&self, action: CourseAction) -> Callback<E> {
        self.context.on(Change::Study(action))
    }

    fn open<E: 'static>(&self, step: usize) -> Callback<E> {
        self.act(CourseAction::Open(CoursePage::Step(self.place.0, step)))
    }

    /// Returns the outcome of the learner's choice, once playback has reached it.
    fn result(&self) -> Option<&'a Outcome> {
        let is_shown = matches!(self.study.phase, Phase::Explained(_));
        self.study.runs.attempt.as_deref().filter(|_| is_shown)
    }

    /// Renders a dot for each step, and the button or link that leaves the screens.
    fn bar(&self) -> Html {
        let steps = &self.lesson.steps;
        let dot = |(index, step): (usize, &Rc<Step>)| {
            let number = index + 1;
            let total = steps.len();
            let label = t!(
                "Step {number} of {all}: {title}",
                number,
                all = total,
                title = step.title
            );
            let current = (index == self.place.1).then_some("step");
            let class = (index < self.place.1).then_some("past");
            html! { <li><button type="button" {class} aria-label={label} aria-current={current} onclick={self.open(index)}></button></li> }
        };
        // Skipping leaves the tour. In a lesson, it goes to the next step that is not a screen, or
        // else past the last step.
        let mut remaining = steps.iter().enumerate().skip(self.place.1);
        let skip = match remaining.find(|entry| entry.1.screen().is_none()) {
            _ if self.study.is_tour() => self.act(CourseAction::GoTo(Section::Explore)),
            found => self.open(found.map_or(steps.len(), |entry| entry.0)),
        };
        html! {
            <div class="screen-bar">
                <ol aria-label={t!("Steps")}>{ for steps.iter().enumerate().map(dot) }</ol>
                if !self.context.view.ui.mode.abilities().navigates && self.study.is_tour() {
                    { home_link(&self.context.view.place_link) }
                } else {
                    <button type="button" class="button bare" onclick={skip}>{ translatable(t!("Skip")) }</button>
                }
            </div>
        }
    }

    /// Renders the question, until a result replaces it. Only the result is in the live region.
    fn text(&self) -> Html {
        let runs = &self.study.runs;
        let no_figures = Figures::default();
        let file = self.study.curriculum.lessons[self.place.0].file.as_deref();
        let images = Images::of(self.study.own.as_ref(), file);
        let result = self
            .result()
            .map(|result| (self.step.result_text(result.result), &result.figures));
        let result = result.filter(|result| !result.0.is_empty());
        let reply = match &runs.problem {
            Some(problem) => Some(html! { <p>{ problem.to_string() }</p> }),
            None => result.map(|(text, figures)| prose(&text, figures, &images)),
        };
        let figures = runs
            .outcome
            .as_deref()
            .map_or(&no_figures, |outcome| &outcome.figures);
        let question = reply
            .is_none()
            .then(|| prose(&self.step.question, figures, &images));
        html! {
            <>
                <div>{ question }</div>
                <div aria-live="polite" aria-atomic="true"><div key={runs.choice.to_string()}>{ reply }</div></div>
            </>
        }
    }
}

/// The screen of one step. Its text takes the focus when it opens.
#[component]
fn OneScreen(context: &PageContext) -> Html {
    let text = use_node_ref();
    use_effect_with((), {
        let text = text.clone();
        move |()| {
            // A frame must not take the focus from its host page.
            let is_in_use =
                window::document().is_some_and(|document| document.has_focus() == Ok(true));
            if let Some(text) = text.cast::<HtmlElement>().filter(|_| is_in_use) {
                drop(text.focus());
            }
            let repaint = |_: &Event| app::send(External::Repaint);
            let listener =
                web_sys::window().map(|window| EventListener::new(&window, "resize", repaint));
            move || drop(listener)
        }
    });
    let Some(page) = ScreenPage::of(context) else {
        return Html::default();
    };
    let is_busy = matches!(page.study.phase, Phase::Evaluating(_) | Phase::Running(_));
    let state = match page.study.phase {
        _ if is_busy => "playing",
        Phase::Open => "open",
        _ => "result",
    };
    html! {
        <main class="screen" data-state={state} lang={page.lesson.language.clone()}>
            { page.bar() }
            <div ref={text} class="screen-text" tabindex="-1">
                <h1 class={(!page.screen.opens_full_page).then_some("visually-hidden")}>{ translatable(&page.step.title) }</h1>
                { page.text() }
            </div>
            { stage::stage(&page, is_busy) }
            { controls::controls(&page) }
        </main>
    }
}
