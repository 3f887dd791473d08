//! Prints lessons on paper, as a worksheet with or without answers, or as a curriculum's revision
//! sheet.
//!
//! A worksheet needs the figures and pictures of each step, so the runs are simulated first. The
//! finished sheet is then added to the document, printed in place of the page, and removed again.

use super::logs::{self, Logs};
use super::prose::{Images, phrase, prose, step_title};
use crate::browser::worksheet::WorksheetStep;
use crate::browser::{chapters, tasks, window, worksheet};
use crate::widgets::lesson::formula;
use quorumscope_course::curriculum::{Curriculum, Entry};
use quorumscope_course::lesson::{Choice, Figures, Lesson, Step, Task};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::narration::answer::accused_text;
use quorumscope_model::study::{OwnLessons, Shared};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Element, HtmlImageElement};
use yew::prelude::*;

/// The lesson to print.
#[derive(Clone, Properties)]
pub(crate) struct SheetProps {
    pub(crate) lesson: Rc<Lesson>,
    /// The lesson with its answers, if `lesson` is the students' copy of it.
    #[prop_or_default]
    pub(crate) original: Option<Rc<Lesson>>,
    #[prop_or_default]
    pub(crate) images: Images,
}

impl PartialEq for SheetProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && self.original.as_ref().map(Rc::as_ptr) == other.original.as_ref().map(Rc::as_ptr)
            && self.images == other.images
    }
}

/// Renders the buttons that print a lesson as a worksheet, with or without its answers.
#[component]
pub(crate) fn Sheet(props: &SheetProps) -> Html {
    let paper = use_state(|| None::<Html>);
    let busy = use_state(|| false);
    let original = props.original.as_ref().unwrap_or(&props.lesson);
    let has_key = !original.steps.iter().any(|step| step.withheld);
    let print = |solved: bool| {
        let mut props = props.clone();
        let paper = paper.setter();
        let busy = busy.clone();
        if solved {
            props.lesson = Rc::clone(original);
        }
        Callback::from(move |_: MouseEvent| {
            if *busy {
                return;
            }
            busy.set(true);
            let props = props.clone();
            let paper = paper.clone();
            let busy = busy.setter();
            tasks::spawn(async move {
                formula::load_for(&props.lesson).await;
                logs::load_for(&props.lesson).await;
                let mut steps = Vec::new();
                for step in &props.lesson.steps {
                    if !solved && props.lesson.is_solution_section(step) {
                        continue;
                    }
                    let evaluated = worksheet::evaluate(step, solved).await;
                    steps.push(question(step, &evaluated, &props.images, solved));
                }
                paper.set(Some(worksheet(&props, steps, solved)));
                busy.set(false);
            });
        })
    };
    html! {
        <div class="printing">
            <button type="button" class="button" onclick={print(false)}>{ t!("Print the questions") }</button>
            if has_key {
                <button type="button" class="button" onclick={print(true)}>{ t!("Print with answers") }</button>
            }
            <span role="status">{ busy.then(|| t!("Simulating…")) }</span>
            <Printer {paper} />
        </div>
    }
}

/// The curriculum to print.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RevisionProps {
    pub(crate) curriculum: Shared<Curriculum>,
    /// The indices of the lessons to print, in order.
    pub(crate) lessons: Vec<usize>,
    pub(crate) own: Option<Rc<OwnLessons>>,
}

/// Renders a button that prints the definitions and key points of some lessons.
#[component]
pub(crate) fn RevisionSheet(props: &RevisionProps) -> Html {
    let paper = use_state(|| None::<Html>);
    let has_failed = use_state(|| false);
    let onclick = {
        let props = props.clone();
        let paper = paper.setter();
        let has_failed = has_failed.setter();
        Callback::from(move |_: MouseEvent| {
            let mut props = props.clone();
            let paper = paper.clone();
            let has_failed = has_failed.clone();
            tasks::spawn(async move {
                let completed = chapters::fetch_lessons(&props.curriculum, &|_| true).await;
                has_failed.set(completed.is_none());
                let Some(completed) = completed else { return };
                props.curriculum = Shared::new(completed);
                for entry in &props.curriculum.lessons {
                    formula::load_for(&entry.lesson).await;
                }
                paper.set(Some(revision(&props)));
            });
        })
    };
    html! {
        <div class="printing">
            <button type="button" class="button" {onclick}>{ t!("Print the revision sheet") }</button>
            if *has_failed { <span role="alert">{ chapters::failure() }</span> }
            <Printer {paper} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct PrinterProps {
    paper: UseStateHandle<Option<Html>>,
}

/// Prints a sheet in place of the page once its images have loaded, and removes it afterwards.
#[component]
fn Printer(PrinterProps { paper }: &PrinterProps) -> Html {
    let sheet = use_node_ref();
    use_effect_with(paper.is_some(), {
        let sheet = sheet.clone();
        let paper = paper.setter();
        move |_| {
            let printing = sheet.cast::<Element>().zip(web_sys::window());
            let listener = printing.map(|(sheet, window)| {
                spawn_local(print(sheet));
                gloo_events::EventListener::new(&window, "afterprint", move |_| paper.set(None))
            });
            move || drop(listener)
        }
    });
    let Some(content) = (**paper).clone() else {
        return Html::default();
    };
    let Some(body) = window::document().and_then(|document| document.body()) else {
        return Html::default();
    };
    let content = html! { <figure ref={sheet} id="figure-to-print" class="sheet" translate="no">{ content }</figure> };
    create_portal(content, body.into())
}

/// Waits for the sheet's images, and then opens the browser's print dialog.
async fn print(sheet: Element) {
    if let Ok(images) = sheet.query_selector_all("img") {
        for image in (0..images.length()).filter_map(|index| images.item(index)) {
            // An image that does not load is printed as its alternative text.
            drop(JsFuture::from(image.unchecked_into::<HtmlImageElement>().decode()).await);
        }
    }
    if let Some(window) = web_sys::window() {
        drop(window.print());
    }
}

/// Renders a whole worksheet around its rendered `steps`. If `solved` is true, the key points and
/// the notes for instructors follow.
fn worksheet(props: &SheetProps, steps: Vec<Html>, solved: bool) -> Html {
    let SheetProps { lesson, images, .. } = props;
    let text = |text| prose(text, &Figures::default(), images);
    html! {
        <div lang={lesson.language.clone()}>
            <h1>{ lesson.title.clone() }</h1>
            { text(&lesson.introduction) }
            <ol class="questions">{ steps }</ol>
            if solved && !lesson.key_points.is_empty() {
                <h2>{ t!("Key points") }</h2>{ text(&lesson.key_points) }
            }
            if solved && !lesson.instructor_notes.is_empty() {
                <h2>{ t!("For instructors") }</h2>{ text(&lesson.instructor_notes) }
            }
        </div>
    }
}

/// Renders one step of a worksheet, with its answer if `solved` is true, and otherwise with room to
/// write.
fn question(step: &Step, evaluated: &WorksheetStep, images: &Images, solved: bool) -> Html {
    let figures = &evaluated.figures;
    let option = |option: &Choice| {
        let mark = if solved && option.correct {
            "☒ "
        } else {
            "☐ "
        };
        html! { <div class="option">{ mark }{ phrase(&option.text, figures, images) }</div> }
    };
    let task = match &step.task {
        Task::Choice(options) => options.iter().map(option).collect(),
        Task::Number(number) => {
            let value = evaluated.number.filter(|_| solved);
            let value = value.map_or_else(|| "_".repeat(12), Figures::number);
            html! { <p>{ t!("Answer:") }{ format!(" {value} {}", number.unit) }</p> }
        }
        Task::Accusation(_) => accusation(evaluated, solved).unwrap_or_default(),
        _ => Html::default(),
    };
    let picture = |(label, src): &(String, String)| {
        html! { <figure><p>{ label.clone() }</p><img src={src.clone()} alt={t!("The run")} /></figure> }
    };
    html! {
        <li>
            <h2>{ step_title(step) }</h2>
            { prose(&step.question, figures, images) }
            <div class="runs">{ for evaluated.pictures.iter().map(picture) }</div>
            { task }
            if solved || matches!(step.task, Task::Read) {
                <div class="why">{ prose(&step.explanation, &evaluated.explanation_figures, images) }</div>
            } else {
                <div class={classes!("room", step.task.name())}></div>
            }
            if let Some(error) = evaluated.error.clone() {
                <p><b>{ t!("This step has an error. Please tell its author.") }</b>{ " " }{ error }</p>
            }
        </li>
    }
}

/// Renders an accusation's logs, with a check box for each server and one for accusing nobody.
fn accusation(evaluated: &WorksheetStep, solved: bool) -> Option<Html> {
    let (scenario, ruling) = evaluated.case.as_ref()?;
    let option = |accused: &[NodeId]| {
        let is_right = match accused {
            [node] => ruling.culprits.contains(node),
            _ => ruling.culprits.is_empty(),
        };
        let mark = if solved && is_right { '☒' } else { '☐' };
        format!(
            "{mark}\u{a0}{}\u{2003}",
            accused_text(accused, &scenario.membership)
        )
    };
    let servers = (0..scenario.servers()).map(|node| option(&[NodeId(node)]));
    Some(html! {
        <>
            <Logs scenario={scenario.clone()} witnesses={ruling.witnesses.clone()} is_revealed={solved} />
            <p>{ t!("Select every node that the logs prove faulty.") }</p>
            <div class="option">{ for servers }{ option(&[]) }</div>
        </>
    })
}

/// Renders the revision sheet, with the introduction and the key points of each lesson.
fn revision(
    RevisionProps {
        curriculum,
        lessons,
        own,
    }: &RevisionProps,
) -> Html {
    let lesson = |index: usize| {
        let entry: &Entry = &curriculum.lessons[index];
        let lesson = &entry.lesson;
        let images = Images::of(own.as_ref(), entry.file.as_deref());
        let text = |text| prose(text, &Figures::default(), &images);
        html! {
            <section lang={lesson.language.clone()}>
                <h2>{ format!("{} · {}", curriculum.reading_number(index), lesson.title) }</h2>
                { text(&lesson.introduction) }
                if !lesson.key_points.is_empty() {
                    <h3>{ t!("Key points") }</h3>{ text(&lesson.key_points) }
                }
            </section>
        }
    };
    html! {
        <>
            <h1>{ curriculum.title.clone() }{ " · " }{ t!("Revision sheet") }</h1>
            <div class="revision">{ for lessons.iter().copied().map(lesson) }</div>
        </>
    }
}
