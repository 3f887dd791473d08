//! The grading dialog, called the checker, in which an instructor marks students' work.
//!
//! Students hand in result codes, which encode their progress. The instructor drops in the files
//! that contain the codes, or pastes them, and gets a table of marks and a gradebook to export. All
//! marking happens in the browser.
//!
//! `Checker` holds the inputs, and starts a new `MarkingJob` whenever they change. Each job has a
//! generation number, by which an outdated job notices that it was cancelled.

mod dialog;
mod form;
mod ids;
mod job;
mod lessons;
mod programs;
mod report;
mod results;
mod sources;
mod steps;
mod table;

use crate::browser::folders::FileSource;
use crate::browser::window::document;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use job::{MarkingJob, MarkingProgress};
use lessons::OnScreen;
use quorumscope_course::gradebook::Lms;
use quorumscope_course::intake::Column;
use quorumscope_model::study::Shared;
use quorumscope_model::ui::Dialog;
use report::{Choices, MarkingReport};
use sources::Source;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{
    ClipboardEvent, DataTransfer, Element, HtmlElement, HtmlInputElement, HtmlTextAreaElement,
};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <dialog::CheckerDialog ..context.clone() /> })
    }
}

/// Renders the contents of the checker's dialog. Reference this only from the feature's wasm split
/// point, so that it stays lazily loaded.
fn checker(context: &PageContext) -> Html {
    let ui = &context.view.ui;
    let open = ui.place.study.as_ref().and_then(|study| study.own.clone());
    let own = OnScreen::new(open, ui.dialogs.edited_lessons.clone());
    html! { <Checker {own} open={ui.place.dialog == Some(Dialog::Checker)} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    own: OnScreen,
    open: bool,
}

#[derive(Default)]
struct Checker {
    sources: Vec<Rc<Source>>,
    /// The instructor's lessons that `state` was computed with.
    own: OnScreen,
    /// The title of each lesson in `own`, and where on the page it is.
    listed: Vec<(String, &'static str)>,
    state: MarkingState,
    /// The gradebook's export format, if the instructor has chosen one.
    lms: Option<Lms>,
    choices: Choices,
    /// The column that identifies the students, if the instructor has chosen one.
    id_column: Option<String>,
    /// The candidate student ID columns; kept visible while the next grading job runs.
    id_columns: Vec<Column>,
    /// The current job's number; incrementing it cancels the running job.
    generation: Rc<Cell<u32>>,
    is_drop_target: bool,
    /// Whether the marks are to be scrolled to when they are ready.
    scroll_pending: bool,
    pasted: NodeRef,
    keyword: NodeRef,
    only: NodeRef,
}

#[derive(Default)]
enum MarkingState {
    #[default]
    Empty,
    Working(MarkingProgress),
    Cancelled,
    /// A system that a run needs could not be loaded.
    Failed,
    /// The device had no memory for a program.
    OutOfMemory,
    /// The lessons to mark are unknown, or cannot be told apart. The text says which.
    Refused(String),
    Done(Shared<MarkingReport>),
}

enum Message {
    Add(Vec<FileSource>),
    /// Adds text to the field for pasted codes.
    Paste(String),
    Remove(usize),
    /// Reads a source again, in an encoding.
    Decode(usize, &'static str),
    RemoveAll,
    Check,
    Cancel,
    /// The state that the job with this number has reached.
    Reached(u32, MarkingState),
    Choose(Lms),
    ToggleOtherVersions,
    ToggleReplaceGrades,
    IdentifyBy(String),
    Drag(bool),
}

impl Component for Checker {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            own: ctx.props().own.clone(),
            listed: ctx.props().own.listed(),
            ..Self::default()
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let Props { own, open } = ctx.props();
        if *open && *own != self.own {
            (self.own, self.listed) = (own.clone(), own.listed());
            self.start(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        self.scroll_pending |= matches!(
            message,
            Message::Add(_) | Message::Paste(_) | Message::Check
        );
        match message {
            Message::Add(chosen) => {
                self.sources.extend(chosen.into_iter().map(Source::new));
                self.start(ctx);
            }
            Message::Paste(text) => {
                if let Some(area) = self.pasted.cast::<HtmlTextAreaElement>() {
                    area.set_value(format!("{}\n{text}", area.value()).trim_start());
                }
                self.start(ctx);
            }
            Message::Remove(index) => {
                if index < self.sources.len() {
                    self.sources.remove(index);
                }
                self.start(ctx);
            }
            Message::Decode(index, encoding) => {
                if let Some(source) = self.sources.get_mut(index) {
                    *source = source.in_encoding(encoding);
                }
                self.start(ctx);
            }
            Message::RemoveAll => {
                self.sources.clear();
                self.start(ctx);
            }
            Message::Check => self.start(ctx),
            Message::Cancel => {
                self.generation.set(self.generation.get() + 1);
                self.state = MarkingState::Cancelled;
            }
            Message::Reached(generation, _) if generation != self.generation.get() => return false,
            Message::Reached(_, state) => {
                if let MarkingState::Done(report) = &state {
                    self.id_columns.clone_from(&report.ids.columns);
                    self.id_column.clone_from(&report.ids.chosen);
                }
                self.state = state;
            }
            Message::IdentifyBy(column) => {
                self.id_column = Some(column);
                self.start(ctx);
            }
            Message::Choose(lms) => {
                self.lms = Some(lms);
                // Each format overwrites different grades, so the instructor must agree again.
                self.choices.replaces_grades = false;
            }
            Message::ToggleOtherVersions => self.choices.imports_other_versions ^= true,
            Message::ToggleReplaceGrades => self.choices.replaces_grades ^= true,
            Message::Drag(is_over) => {
                return std::mem::replace(&mut self.is_drop_target, is_over) != is_over;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let ondragover = link.callback(|_| Message::Drag(true));
        let ondragleave = link.callback(|_| Message::Drag(false));
        let ondrop = link.batch_callback(|event: DragEvent| {
            let mut messages = vec![Message::Drag(false)];
            messages.extend(receive(&event, event.data_transfer()));
            messages
        });
        let onpaste = link.batch_callback(|event: Event| {
            let data = event.dyn_ref().and_then(ClipboardEvent::clipboard_data);
            receive(&event, data)
        });
        html! {
            <div class={classes!("checker-body", self.is_drop_target.then_some("target"))} tabindex="-1" {ondragover} {ondragleave} {ondrop} {onpaste}>
                { form::form(self, link) }
                { results::results(self, link) }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if ctx.props().open {
            keep_focus();
        }
        if !matches!(self.state, MarkingState::Working(_))
            && std::mem::take(&mut self.scroll_pending)
        {
            scroll_to_marks();
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.generation.set(self.generation.get() + 1);
    }
}

impl Checker {
    /// Cancels any running job, and starts grading with the form's current inputs.
    fn start(&mut self, ctx: &Context<Self>) {
        self.generation.set(self.generation.get() + 1);
        // The instructor has agreed to replace the grades that were listed, not those of other inputs.
        self.choices.replaces_grades = false;
        let pasted = self.pasted.cast::<HtmlTextAreaElement>();
        let pasted = pasted.map(|area| area.value()).unwrap_or_default();
        if self.sources.is_empty() && pasted.trim().is_empty() {
            self.state = MarkingState::Empty;
            (self.id_column, self.id_columns) = (None, Vec::new());
            return;
        }
        self.state = MarkingState::Working(MarkingProgress::Reading(0, 1));
        let keyword = self
            .keyword
            .cast::<HtmlInputElement>()
            .map(|field| field.value());
        let only = self
            .only
            .cast::<HtmlInputElement>()
            .map(|field| field.value());
        let job = MarkingJob {
            only: only.unwrap_or_default(),
            sources: self.sources.clone(),
            pasted,
            id_column: self.id_column.clone(),
            keyword: keyword.filter(|keyword| !keyword.trim().is_empty()),
            own: self.own.clone(),
        };
        let generation = Rc::clone(&self.generation);
        let job_number = self.generation.get();
        let link = ctx.link().clone();
        ctx.link().send_future(async move {
            let on_progress = |stage| {
                link.send_message(Message::Reached(job_number, MarkingState::Working(stage)));
                generation.get() == job_number
            };
            let state = match job.run(&on_progress).await {
                Some(Ok(report)) => MarkingState::Done(Shared::new(report)),
                Some(Err(job::Refusal::Lessons(cause))) => MarkingState::Refused(cause),
                Some(Err(job::Refusal::Memory)) => MarkingState::OutOfMemory,
                None => MarkingState::Failed,
            };
            Message::Reached(job_number, state)
        });
    }
}

/// Takes the files or text of a drop or paste, and stops the page-wide handler from importing them
/// as a run.
fn receive(event: &Event, data: Option<DataTransfer>) -> Option<Message> {
    event.stop_propagation();
    let data = data?;
    let chosen = FileSource::from_transfer(&data);
    let text = data.get_data("text").ok()?;
    let has = |kind: &str| data.types().includes(&kind.into(), 0);
    // A spreadsheet copies a picture of its cells along with their text.
    if !chosen.is_empty() && (text.is_empty() || !has("text/html")) {
        event.prevent_default();
        return Some(Message::Add(chosen));
    }
    let target = event.target_dyn_into::<Element>()?;
    if target.matches("textarea, input[type=text], input[type=search]") == Ok(true) {
        return None;
    }
    event.prevent_default();
    Some(Message::Paste(text))
}

/// Focuses the dialog's body, which handles pastes, if the focus is on the heading or was lost with
/// a removed button.
fn keep_focus() -> Option<()> {
    let document = document()?;
    let active = document.active_element()?;
    if active
        .matches("body, [data-parked], #checker-heading")
        .ok()?
    {
        let body = document.query_selector(".checker-body").ok()??;
        body.dyn_ref::<HtmlElement>()?.focus().ok()?;
    }
    Some(())
}

/// Scrolls to the marks, which a narrow window shows below the form.
fn scroll_to_marks() -> Option<()> {
    let form = document()?.query_selector(".checker-form").ok()??;
    let body = document()?.query_selector(".checker-body").ok()??;
    body.set_scroll_top(form.client_height());
    Some(())
}
