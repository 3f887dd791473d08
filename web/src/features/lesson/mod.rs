//! The course panel, which shows the course's front page or one page of a lesson.
//!
//! A lesson has an introduction, a series of steps and a recap. The model's `Study` holds the open
//! page, the learner's progress and the step's runs, and the components here render it.
//!
//! This feature also handles the parts of a course that need a browser. `controller` applies the
//! course's actions, `records` and `storage` save progress, and `ownership` and `signing` decide
//! whose progress is open.

mod account;
mod accusation;
mod buttons;
mod code;
mod contents;
mod controller;
mod edited;
mod exhibits;
mod frame;
mod goal_settings;
mod handout;
mod heading;
mod identity;
mod map;
mod ownership;
mod pages;
mod plot;
mod poll;
mod question;
mod records;
mod reply;
mod route;
mod signing;
mod statements;
mod step;
mod storage;
mod unsaved;
mod viewing;

use crate::features::{Feature, Inset, Slot};
use crate::widgets::lesson::prose::{self, Images};
use crate::widgets::{PageContext, icon_button};
use controller::Lessons;
use heading::Heading;
use quorumscope_course::lesson::{Figures, Lesson, Prose, Task};
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::state::Controller;
use quorumscope_model::study::{CourseAction, CoursePage, Phase, Study, work};
use quorumscope_model::ui::Panel;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Lessons)
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        match inset {
            Inset::Term(id, text) => prose::term(id, text),
            _ => None,
        }
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            _ if context.view.ui.screen().is_some() => return None,
            Slot::Panel(Panel::Lesson) => lesson(context),
            Slot::AbovePanel if context.view.ui.shown_panel() != Some(Panel::Lesson) => {
                lesson(context)
            }
            Slot::SecondStage => plot::placed(context, plot::Place::MainArea)
                .or_else(|| accusation::hearing(context, plot::Place::MainArea))
                .or_else(|| accusation::proofs(context, plot::Place::MainArea))?,
            Slot::Notes => exhibits::exhibits(&context.view, context.view.ui.place.study.as_ref()?),
            Slot::Home => frame::link(
                &context.view.place_link,
                context.view.ui.place.study.as_ref()?,
            ),
            _ => return None,
        })
    }
}

/// Renders the open page of the course, or only its task while another panel is open.
fn lesson(context: &PageContext) -> Html {
    let Some(study) = &context.view.ui.place.study else {
        return Html::default();
    };
    if context.view.ui.shown_panel() != Some(Panel::Lesson) {
        return task(context, study);
    }
    let page = match (study.page, LessonPage::of(context)) {
        _ if study.shows_name_form => html! { <identity::Identity ..context.clone() /> },
        (CoursePage::Introduction(_), Some(page)) => pages::introduction(&page),
        (CoursePage::Step(_, step), Some(page)) => step::step(&page, step),
        (CoursePage::Recap(_), Some(page)) => pages::recap(&page),
        _ => match study.route() {
            Some(route) => route::list(context, study, route),
            None => map::map(context, study),
        },
    };
    // A page without a run also fills the stage's area.
    let is_text_only = study.shows_name_form || study.runs.given.is_none();
    let is_front = study.page == CoursePage::Contents && !study.shows_name_form;
    let label = if study.is_single() {
        t!("Lesson")
    } else {
        t!("The course")
    };
    html! {
        <section class={classes!("lesson", is_text_only.then_some("reading"), is_front.then_some("front"))} aria-label={label} onclick={follow_link(context)}>
            { unsaved::warning(study) }
            { unsaved::storage_warning(context, study) }
            { account::line(context, study) }
            { viewing::banner(context, study) }
            { edited::warning(context, study) }
            <div key={Rc::clone(&study.link)} class="lesson-page">{ page }</div>
            if let Some(href) = crate::browser::primer::origin() { <p class="to-primer"><a {href}>{ t!("Back to the primer") }</a></p> }
            { frame::warning(context, study) }
        </section>
    }
}

/// Renders the open step's question, and a button that returns to the lesson.
fn task(context: &PageContext, study: &Study) -> Html {
    let question = LessonPage::of(context)
        .zip(study.step())
        .map(|(page, step)| page.text(&step.question));
    let rejection = study.runs.rejection.as_deref().map(str::to_owned);
    html! {
        <section class="next task" aria-label={t!("Lesson")}>
            if let Some(question) = question { <div class="goal" tabindex="0">{ question }</div> }
            <p role="status" hidden={rejection.is_none()}>{ rejection }</p>
            <button type="button" class="button" onclick={context.on(UiAction::OpenPanel(Panel::Lesson))}>{ t!("Back to the lesson") }</button>
        </section>
    }
}

/// The data needed to render a page of a lesson.
struct LessonPage<'a> {
    context: &'a PageContext,
    study: &'a Study,
    /// The lesson's index in the curriculum.
    index: usize,
    lesson: &'a Rc<Lesson>,
    images: Images,
}

impl<'a> LessonPage<'a> {
    fn of(context: &'a PageContext) -> Option<Self> {
        let study = context.view.ui.place.study.as_ref()?;
        let index = study.page.lesson()?;
        let entry = study.curriculum.lessons.get(index)?;
        Some(Self {
            context,
            study,
            index,
            lesson: &entry.lesson,
            images: Images::of(study.own.as_ref(), entry.file.as_deref()),
        })
    }

    /// Returns the label of a button that leads to the list of lessons.
    fn list_label(&self) -> &'static str {
        if self.study.is_labs() {
            t!("All labs")
        } else if self.study.route().is_some() {
            t!("Short route")
        } else {
            t!("All chapters")
        }
    }

    /// Returns the language of the lesson's text, if its author has given one.
    fn lang(&self) -> Option<String> {
        self.lesson.language.clone()
    }

    /// Renders lesson text, with placeholders filled in from the step's runs.
    fn text(&self, text: &Prose) -> Html {
        self.with_figures(|figures| {
            html! { <div lang={self.lang()}>{ prose::prose(text, figures, &self.images) }</div> }
        })
    }

    fn with_figures<R>(&self, read: impl FnOnce(&Figures) -> R) -> R {
        match &self.study.runs.outcome {
            Some(outcome) => read(&outcome.figures),
            None => read(&Figures::default()),
        }
    }

    /// Renders the lesson's header: its title, a button for each page and, in an assignment, the
    /// hand-in section.
    fn head(&self) -> Html {
        let page = self.study.page;
        let is_single = self.study.is_single();
        let number = self.study.curriculum.reading_number(self.index);
        // The short route numbers its steps itself, so the lesson's number and dots are hidden
        // there.
        let is_on_route = route::number(self.study).is_some();
        let title = if is_single || is_on_route {
            self.lesson.title.clone()
        } else {
            format!("{number} · {}", self.lesson.title)
        };
        let steps = (0..self.lesson.steps.len()).map(|step| self.step_button(step));
        html! {
            <>
            <header class="chapter">
                if !is_single { { icon_button("left", self.list_label(), false, open(self.context, CoursePage::Contents)) } }
                <Heading level="h2" text={title} lang={self.lang()} takes_focus={!matches!(page, CoursePage::Step(..))} />
                <ol class="dots" hidden={is_on_route} aria-label={t!("Steps")}>
                    { self.button(CoursePage::Introduction(self.index), "i".into(), t!("Introduction").into(), "") }
                    { for steps }
                    { self.button(CoursePage::Recap(self.index), "✓".into(), t!("Key points").into(), "") }
                </ol>
            </header>
            { route::position(self.study) }
            if self.study.is_assigned() { <code::Code context={self.context.clone()} open={matches!(page, CoursePage::Recap(_))} /> }
            </>
        }
    }

    fn step_button(&self, index: usize) -> Html {
        let step = &self.lesson.steps[index];
        let page = CoursePage::Step(self.index, index);
        // Do not reveal whether the answer is correct before the run does.
        let is_pending = matches!(self.study.phase, Phase::Evaluating(_) | Phase::Running(_));
        let progress = &self.study.progress;
        let is_done = progress.is_done(&step.name) && !(is_pending && page == self.study.page);
        let is_correct = progress
            .steps
            .get(&step.name)
            .is_some_and(|step| step.right);
        let number = index + 1;
        let total = self.lesson.steps.len();
        let (class, label) = match (is_done, is_correct || matches!(step.task, Task::OwnWords)) {
            _ if work::is_outdated(progress, step) => (
                "",
                t!(
                    "Step {number} of {all}, to be reached again",
                    number,
                    all = total
                ),
            ),
            (true, true) => (
                "done",
                t!("Step {number} of {all}, done", number, all = total),
            ),
            (true, false) => (
                "seen",
                t!("Step {number} of {all}, answered", number, all = total),
            ),
            (false, _) => ("", t!("Step {number} of {all}, open", number, all = total)),
        };
        self.button(page, number.to_string(), label, class)
    }

    fn button(&self, page: CoursePage, symbol: String, label: String, class: &'static str) -> Html {
        let title = match page {
            CoursePage::Step(_, step) => self.lesson.steps[step].title.clone(),
            _ => label.clone(),
        };
        let current = (page == self.study.page).then_some("step");
        html! {
            <li>
                <button type="button" class={classes!("dot", class)} aria-current={current} aria-label={label} {title}
                    onclick={open(self.context, page)}>{ symbol }</button>
            </li>
        }
    }
}

/// Returns a callback that dispatches a course action.
fn learn<E: 'static>(context: &PageContext, learn: CourseAction) -> Callback<E> {
    context.on(Change::Study(learn))
}

/// Returns a callback that opens a page of the course.
fn open<E: 'static>(context: &PageContext, page: CoursePage) -> Callback<E> {
    learn(context, CourseAction::Open(page))
}

/// Returns a click handler that opens links to lessons of the open curriculum without reloading the
/// page.
fn follow_link(context: &PageContext) -> Callback<MouseEvent> {
    let view = Rc::clone(&context.view);
    let target = move |event: &MouseEvent| {
        let link = event
            .target_dyn_into::<Element>()?
            .closest("[data-chapter]");
        let address = link.ok()??.get_attribute("data-chapter")?;
        let (name, step) = address.split_once("&step=").unwrap_or((&address, "0"));
        let curriculum = &view.ui.place.study.as_ref()?.curriculum;
        let lesson = curriculum.find(name)?;
        Some(CoursePage::numbered(curriculum, lesson, step.parse().ok()?))
    };
    let act = context.act.clone();
    Callback::from(move |event: MouseEvent| {
        let opens_new_tab = event.ctrl_key() || event.meta_key() || event.shift_key();
        if let Some(page) = target(&event)
            && !opens_new_tab
        {
            event.prevent_default();
            act.emit(Change::Study(CourseAction::Open(page)).into());
        }
    })
}
