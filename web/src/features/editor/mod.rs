//! The scenario editor, a dialog with two views of the same draft: a form for the title,
//! description, notes and node names, and the whole scenario as source text.
//!
//! An edit in either tab is carried over to the other. The source is checked in the background
//! whenever typing pauses, and the run changes only when the user applies the draft.
//!
//! The draft survives closing the dialog, and is replaced only when the run has been changed
//! elsewhere. If the replaced draft had comments or unapplied changes, the user can restore it.

mod form;
mod frame;
mod reference;
mod source_text;

use crate::browser::{download, source, tasks};
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::dialog::show;
use gloo_timers::callback::Timeout;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::source::warnings;
use quorumscope_export::yaml;
use quorumscope_model::action::{Change, Navigation, UiAction};
use quorumscope_model::edit::annotations::{AnnotationField, NoteRow};
use quorumscope_model::edit::draft::{EditorDraft, SourceProblem, SourceState};
use quorumscope_model::ui::{Dialog, EditorStart};
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <EditorDialog ..context.clone() /> })
    }
}

/// The source is checked after this many milliseconds without typing.
const CHECK_AFTER: u32 = 300;

/// The size of the largest draft that is kept across a reload, in bytes.
const MAX_SAVED: usize = 100_000;

/// The editor's tabs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EditorTab {
    Form,
    Source,
}

/// What gets the focus after the next render.
#[derive(Clone, Copy)]
enum Focus {
    Field(AnnotationField),
    AddNote,
    /// The source text, with the caret at its error if it has one.
    Source,
    Heading,
}

/// An action deferred until the source is checked.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PendingAction {
    Apply,
    ShowError,
}

/// The editor component's messages.
enum Message {
    Show(EditorTab),
    Set(AnnotationField, String),
    AddNote,
    RemoveNote(usize),
    TogglePause(usize),
    NamesPage(usize),
    Typed(String),
    /// Typing has paused.
    Idle,
    /// Carries the result of checking the source of the given revision.
    Checked(u32, Box<Result<Scenario, SourceProblem>>),
    ShowError,
    Apply,
    Discard,
    Restore,
    Download,
    Report(String),
}

/// The dialog's state.
struct EditorDialog {
    dialog: NodeRef,
    /// The scenario that the draft was created from, or that applying the draft last produced.
    run: Rc<Scenario>,
    draft: EditorDraft,
    /// A draft that was discarded or replaced, and has text that the run lacks.
    previous: Option<EditorDraft>,
    /// Counts changes of the draft, so that results for an earlier one are ignored.
    revision: u32,
    tab: EditorTab,
    names_page: usize,
    timer: Option<Timeout>,
    pending: Option<PendingAction>,
    focus: Option<Focus>,
    /// The result of a download, a warning about the source, or why the source is not available.
    report: String,
}

/// Returns how the editor was opened, or `None` if it is closed.
fn start(context: &PageContext) -> Option<EditorStart> {
    match context.view.ui.place.dialog {
        Some(Dialog::Editor(start)) => Some(start),
        _ => None,
    }
}

impl Component for EditorDialog {
    type Message = Message;
    type Properties = PageContext;

    fn create(ctx: &Context<Self>) -> Self {
        let run = Rc::clone(&ctx.props().view.scenario);
        let saved = &ctx.props().view.ui.dialogs.draft;
        // A text that was saved before a reload is offered as the earlier draft.
        let previous = (!saved.is_empty()).then(|| {
            let mut draft = EditorDraft::of(&run);
            draft.edit_source(saved);
            draft
        });
        let mut editor = Self {
            dialog: NodeRef::default(),
            draft: EditorDraft::of(&run),
            run,
            previous,
            revision: 0,
            tab: EditorTab::Form,
            names_page: 0,
            timer: None,
            pending: None,
            focus: None,
            report: String::new(),
        };
        editor.open(ctx);
        editor
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &PageContext) -> bool {
        let old_start = start(before);
        let new_start = start(ctx.props());
        if old_start != new_start {
            self.pending = None;
            self.open(ctx);
        }
        old_start.is_some() || new_start.is_some()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Show(tab) => {
                self.tab = tab;
                self.synchronize(ctx.link());
            }
            Message::Set(field, text) => self.edit().edit_form(|form| form.set(field, text)),
            Message::AddNote => self.add_note(ctx.props()),
            Message::RemoveNote(row) => {
                self.edit().edit_form(|form| drop(form.notes.remove(row)));
                self.focus = Some(Focus::AddNote);
            }
            Message::TogglePause(row) => {
                self.edit().edit_form(|form| form.notes[row].pause ^= true);
            }
            Message::NamesPage(page) => self.names_page = page,
            Message::Typed(text) => {
                self.edit().edit_source(&text);
                let link = ctx.link().clone();
                let idle = move || link.send_message(Message::Idle);
                self.timer = Some(Timeout::new(CHECK_AFTER, idle));
            }
            Message::Idle => self.synchronize(ctx.link()),
            // The draft has changed since this check began.
            Message::Checked(revision, _) if revision != self.revision => {}
            Message::Checked(_, result) => {
                self.draft.checked(*result);
                match self.pending.take() {
                    Some(PendingAction::Apply) if self.draft.problem.is_none() => self.apply(ctx),
                    Some(_) => self.show_error(),
                    None => {}
                }
            }
            Message::ShowError => self.show_error(),
            Message::Apply => self.apply(ctx),
            Message::Discard => self.switch_to(EditorDraft::of(&self.run), ctx.link()),
            Message::Restore => {
                if let Some(previous) = self.previous.take() {
                    self.switch_to(previous, ctx.link());
                }
            }
            Message::Download => self.download(ctx.link()),
            Message::Report(text) => self.report = text,
        }
        self.save_draft(ctx.props());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        frame::frame(self, ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        show(&self.dialog, start(ctx.props()).is_some());
        if let Some(focus) = self.focus.take() {
            frame::focus(self, focus);
        }
    }
}

impl EditorDialog {
    /// Prepares the draft, if the dialog is open. Pauses playback, so that the time for new notes
    /// is fixed.
    fn open(&mut self, ctx: &Context<Self>) {
        let context = ctx.props();
        let Some(start) = start(context) else {
            return;
        };
        let view = &context.view;
        if view.clock.playing {
            context.act.emit(Navigation::Toggle.into());
        }
        self.report.clear();
        // The run has been changed elsewhere, so the draft starts afresh.
        if view.scenario != self.run {
            self.run = Rc::clone(&view.scenario);
            self.replace(EditorDraft::of(&self.run));
        }
        match (
            start,
            view.notice
                .as_ref()
                .and_then(|notice| notice.rejected.as_ref()),
        ) {
            (EditorStart::Resume, _) => {}
            (EditorStart::Form, _) => self.tab = EditorTab::Form,
            // Open the text that the page rejected, and go to its error once the text is checked.
            (EditorStart::Rejected, Some(rejected)) => {
                self.replace(EditorDraft::of(&self.run));
                self.draft.edit_source(rejected);
                (self.tab, self.pending) = (EditorTab::Source, Some(PendingAction::ShowError));
                context.act.emit(UiAction::Notify(None).into());
            }
            (EditorStart::Source | EditorStart::Rejected, _) => self.tab = EditorTab::Source,
        }
        self.synchronize(ctx.link());
    }

    /// Gives the model any text that the run lacks, so that the text can be restored after a
    /// reload.
    fn save_draft(&self, context: &PageContext) {
        let draft = Some(&self.draft)
            .filter(|draft| draft.has_own_text())
            .or(self.previous.as_ref());
        // An outdated source is first updated from the form. If the form has an error, the saved
        // text stays.
        let text = match draft.map(|draft| (draft.state, &draft.scenario, &draft.source)) {
            Some((SourceState::Outdated, Ok(scenario), source)) => yaml::update(source, scenario),
            Some((SourceState::Outdated, Err(_), _)) => return,
            Some((.., source)) if source.len() <= MAX_SAVED => source.clone(),
            _ => String::new(),
        };
        if text != *context.view.ui.dialogs.draft {
            context.act.emit(UiAction::SaveDraft(text.into()).into());
        }
    }

    /// Borrows the draft for editing, and invalidates any check in progress.
    fn edit(&mut self) -> &mut EditorDraft {
        self.revision += 1;
        self.pending = None;
        self.report.clear();
        &mut self.draft
    }

    /// Replaces the draft, and keeps the old one if it has text that the run lacks.
    fn replace(&mut self, draft: EditorDraft) {
        let old = std::mem::replace(self.edit(), draft);
        if old.has_own_text() {
            self.previous = Some(old);
        }
    }

    /// Replaces the draft and focuses the heading, because the clicked button may disappear.
    fn switch_to(&mut self, draft: EditorDraft, link: &Scope<Self>) {
        self.replace(draft);
        self.focus = Some(Focus::Heading);
        self.synchronize(link);
    }

    /// Synchronises the two tabs. An edited source is parsed, and an outdated source is regenerated
    /// from the form if its tab is open.
    fn synchronize(&mut self, link: &Scope<Self>) {
        self.timer = None;
        self.revision += 1;
        let revision = self.revision;
        let text = self.draft.source.clone();
        let link = link.clone();
        match (self.draft.state, &self.draft.scenario) {
            (SourceState::Unchecked, _) => tasks::spawn(async move {
                let result = source::check(&text).await;
                if let Some(warning) = source::warning(&warnings(&text)) {
                    link.send_message(Message::Report(warning));
                }
                link.send_message(Message::Checked(revision, Box::new(result)));
            }),
            (SourceState::Outdated, Ok(scenario)) if self.tab == EditorTab::Source => {
                self.draft.written(yaml::update(&text, scenario));
            }
            _ => {}
        }
    }

    /// Appends an empty note at the current time, and focuses its text.
    fn add_note(&mut self, context: &PageContext) {
        let note = NoteRow {
            time: frame::now(context).to_string(),
            text: String::new(),
            pause: false,
        };
        self.focus = Some(Focus::Field(AnnotationField::Text(
            self.draft.form.notes.len(),
        )));
        self.edit().edit_form(|form| form.notes.push(note));
    }

    /// Runs the draft and closes the dialog, or else shows the first error.
    fn apply(&mut self, ctx: &Context<Self>) {
        match (self.draft.state, &self.draft.scenario) {
            // Check an invalid source again, because the error may have been a failed download.
            (SourceState::Unchecked | SourceState::Invalid, _) => {
                (self.draft.state, self.pending) =
                    (SourceState::Unchecked, Some(PendingAction::Apply));
                self.synchronize(ctx.link());
            }
            (_, Err(_)) => self.show_error(),
            (_, Ok(scenario)) => {
                self.run = Rc::new(scenario.clone());
                (self.draft.modified, self.previous) = (false, None);
                let act = &ctx.props().act;
                act.emit(UiAction::ShowDialog(None).into());
                act.emit(Change::Revise(Rc::clone(&self.run)).into());
            }
        }
    }

    /// Moves the focus to the first error, in whichever tab it is.
    fn show_error(&mut self) {
        // The form has no error, so the error is in the source.
        if self.draft.errors().is_empty() {
            (self.tab, self.focus) = (EditorTab::Source, Some(Focus::Source));
            return;
        }
        let errors = self.draft.errors().iter();
        let field = errors.filter_map(|error| error.field).min();
        if let Some(AnnotationField::Name(node)) = field {
            self.names_page = node / form::NAMES_PER_PAGE;
        }
        (self.tab, self.focus) = (
            EditorTab::Form,
            Some(field.map_or(Focus::Heading, Focus::Field)),
        );
    }

    fn download(&self, link: &Scope<Self>) {
        let text = &self.draft.source;
        // JSON begins with a brace or with a comment.
        let is_json = text.trim_start().starts_with(['{', '/']);
        let name = format!(
            "quorumscope-{}.{}",
            self.draft.form.base.spec.name,
            if is_json { "json" } else { "yaml" }
        );
        link.send_message(Message::Report(match download::save_text(&name, text) {
            Ok(true) => t!("Saved {name}.", name),
            Ok(false) => t!("If this frame blocked the download, copy the text.").into(),
            Err(why) => t!("{name} cannot be saved: {why}.", name, why),
        }));
    }
}
