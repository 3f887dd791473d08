//! The lesson editor: a dialog that shows a lesson's Markdown source beside a live preview, a check
//! of its steps and its files.
//!
//! `LessonEditor` is a Yew component that holds the editor's state and handles its `Message`s; the
//! submodules render its tabs. The source is parsed whenever typing pauses, and the step at the
//! caret is then run in the background for the preview.
//!
//! The draft is saved on every change, so the dialog can be closed at any time to set up a run.

mod checking;
mod controller;
mod drafts;
mod files;
mod frame;
mod handout;
mod package;
mod parsed;
mod preview;
mod reference;
mod source;
mod store;

use crate::browser::tasks;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::dialog::show;
use checking::{Check, CheckJob, StepResult};
use files::Intent;
use gloo_timers::callback::Timeout;
use parsed::{Finding, Parsed};
use quorumscope_course::curriculum::Bundle;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, Navigation, UiAction};
use quorumscope_model::edit::lesson_draft::{Added, HandoutOptions, LessonDraft, is_image};
use quorumscope_model::edit::lesson_text::{
    self, Capture, LessonSection, Outline, StepKind, TextEdit,
};
use quorumscope_model::state::Controller;
use quorumscope_model::study::{CourseAction, ParsedLessons, Shared};
use quorumscope_model::ui::{BottomPanel, Dialog};
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use std::cell::Cell;
use store::{Record, Snapshot, Store};
use yew::html::Scope;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&controller::Opener)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <OnDemand ..context.clone() /> })
    }
}

/// The source is parsed after this many milliseconds without typing.
const PARSE_AFTER: u32 = 250;

/// The editor's tabs. A wide window always shows the source, and so has no `Source` tab.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LessonEditorTab {
    Source,
    Preview,
    Check,
    Files,
    Format,
    HandOut,
}

/// The editor component's messages.
#[derive(Clone)]
enum Message {
    Show(LessonEditorTab),
    Typed(String),
    /// A command has changed the text.
    Edited(String),
    CaretMoved,
    /// Typing has paused.
    Idle,
    /// Another tab has saved a draft.
    Look,
    /// Carries the drafts that other tabs have saved, once they have been read.
    Follow(Box<Snapshot>),
    /// Saving has begun to fail, or succeeds again.
    SavingChanged,
    /// Opens a file of the draft, at a line and column.
    GoTo(String, Option<(usize, usize)>),
    /// Moves the caret to the next section if the flag is set, and otherwise to the previous one.
    MoveSection(bool),
    ToggleSteps,
    AddStep(StepKind),
    UseRun,
    Evaluated(Box<StepResult>),
    ToggleCheck,
    /// The number of check runs just finished or skipped, and their findings.
    Checked(usize, Vec<Finding>),
    Start(LessonDraft),
    Restore(Record),
    /// The images of a draft that is being restored have been loaded.
    Fetched(Record),
    Delete(Record),
    Undelete(Record),
    Read(Intent, Vec<(String, String)>),
    Remove(String),
    Put(String, String),
    Download(String),
    ShowStatus(String),
    ShowError(String),
    /// Shows an error, with a menu of text encodings if another encoding may fix it.
    Refuse(String, Option<Html>),
    SetTerms(HandoutOptions),
    Try,
    Dismiss,
}

/// The result of the last command.
#[derive(Default)]
struct CommandResult {
    text: String,
    is_error: bool,
    undo: Option<Message>,
    encodings: Option<Html>,
}

/// A text area operation deferred until after the next render, when it is visible and up to date.
enum PendingTextEdit {
    Edit(TextEdit),
    /// Moves the caret to this offset; the flag also focuses the text area.
    Caret(usize, bool),
    /// Scrolls to the caret.
    Reveal,
}

/// The dialog's state.
struct LessonEditor {
    dialog: NodeRef,
    area: NodeRef,
    store: Store,
    _other_tabs: Option<gloo_events::EventListener>,
    parsed: Parsed,
    /// The caret's byte offset, and its section.
    caret: usize,
    section: LessonSection,
    /// The result of the runs in the caret's section. `job` computes it.
    result: Option<StepResult>,
    job: Option<CheckJob>,
    check: Check,
    tab: LessonEditorTab,
    shows_steps: bool,
    /// The timer for the next parse, which is set while the text is newer than `parsed`.
    timer: Option<Timeout>,
    pending: Option<PendingTextEdit>,
    report: CommandResult,
    /// The files last opened with "Try it as a student"; editing those reopens the draft.
    tried: Option<Bundle>,
    /// Whether the page shows a button to reopen the editor while it is closed.
    offers_return: bool,
}

thread_local! {
    /// Holds the drafts between the time that they have loaded and the time that the editor is
    /// created.
    static LOADED: Cell<Option<Store>> = const { Cell::new(None) };
}

/// Loads the drafts when the editor is first opened, and then creates it. The editor stays from then
/// on, with its undo history.
#[component]
fn OnDemand(context: &PageContext) -> Html {
    let was_ever_open = use_memo((), |()| Cell::new(false));
    was_ever_open.set(was_ever_open.get() || is_open(context));
    let is_loaded = use_state(|| false);
    let setter = is_loaded.setter();
    use_effect_with(was_ever_open.get(), move |is_wanted| {
        if *is_wanted {
            tasks::spawn(async move {
                LOADED.set(Some(Store::load().await));
                setter.set(true);
            });
        }
    });
    html! { if *is_loaded { <LessonEditor ..context.clone() /> } }
}

fn is_open(context: &PageContext) -> bool {
    context.view.ui.place.dialog == Some(Dialog::LessonEditor)
}

impl Component for LessonEditor {
    type Message = Message;
    type Properties = PageContext;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let mut store = LOADED.take().unwrap_or_default();
        store.on_status = link.callback(|()| Message::SavingChanged);
        let mut editor = Self {
            _other_tabs: store::watch(move || link.send_message(Message::Look)),
            dialog: NodeRef::default(),
            area: NodeRef::default(),
            parsed: Parsed::of(&store.draft, None),
            store,
            caret: 0,
            section: LessonSection::Introduction,
            result: None,
            job: None,
            check: Check::default(),
            tab: LessonEditorTab::Source,
            shows_steps: false,
            timer: None,
            pending: None,
            report: CommandResult::default(),
            tried: None,
            offers_return: true,
        };
        editor.open(ctx);
        editor
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &PageContext) -> bool {
        let was_open = is_open(before);
        let is_open_now = is_open(ctx.props());
        match (was_open, is_open_now) {
            (false, true) => self.open(ctx),
            (true, false) => {
                // Closing the dialog cancels the background work, and passes the edited files to
                // the page.
                self.job = None;
                self.check.stop();
                let files = self.store.draft.bundle.clone().into();
                ctx.props()
                    .act
                    .emit(Change::Study(CourseAction::Edited(files)).into());
            }
            _ => {}
        }
        // A closed editor renders again only if the permission to see faults has changed.
        was_open
            || is_open_now
            || before.view.ui.allows(Fact::Faults) != ctx.props().view.ui.allows(Fact::Faults)
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let link = ctx.link();
        match message {
            Message::Show(tab) => self.show(tab, link),
            Message::Typed(text) => self.typed(text, link),
            Message::Edited(text) => {
                self.typed(text, link);
                self.parse_if_pending(link);
                self.pending = Some(PendingTextEdit::Reveal);
            }
            Message::CaretMoved => return self.follow_caret(link),
            Message::Idle => self.parse(link),
            Message::GoTo(file, position) => self.go_to(file, position, link),
            Message::MoveSection(forward) => self.move_section(forward, link),
            Message::ToggleSteps => self.shows_steps ^= true,
            Message::AddStep(kind) => {
                self.shows_steps = false;
                self.edit(lesson_text::add_step(self.text(), self.caret, kind));
            }
            Message::UseRun => {
                let capture = capture(&ctx.props().view);
                self.edit(lesson_text::use_capture(self.text(), self.caret, &capture));
            }
            Message::Evaluated(result) => self.result = Some(*result),
            Message::ToggleCheck if self.check.is_running() => self.check.stop(),
            Message::ToggleCheck => {
                self.parse_if_pending(link);
                self.check = Check::start(&self.parsed, link);
            }
            Message::Checked(runs, findings) => self.check.advance(runs, findings),
            Message::Look => self.look_at_other_tabs(link),
            Message::Follow(snapshot) => self.follow_other_tabs(*snapshot, link),
            Message::SavingChanged => {}
            Message::Start(draft) => self.start(draft, link),
            Message::Restore(record) => self.fetch_earlier(record, link),
            Message::Fetched(record) => self.restore(record, link),
            Message::Delete(record) => {
                self.store.delete(&record);
                let undo = Some(Message::Undelete(record));
                self.show_status(t!("The earlier draft is deleted."), undo);
            }
            Message::Undelete(record) => {
                self.store.undelete(record);
                self.report = CommandResult::default();
            }
            Message::Read(intent, files) => self.receive(intent, files, link),
            Message::Remove(name) => {
                let content = self.change_files(|draft| draft.remove(&name), link);
                let text = t!("{name} is removed.", name);
                self.show_status(&text, content.map(|content| Message::Put(name, content)));
            }
            Message::Put(path, content) => {
                self.change_files(|draft| draft.set(&path, content), link);
            }
            Message::Download(path) => self.download(&path, link),
            Message::ShowStatus(text) => self.show_status(&text, None),
            Message::ShowError(text) => self.show_error(&text),
            Message::Refuse(text, encodings) => {
                self.show_error(&text);
                self.report.encodings = encodings;
            }
            Message::SetTerms(terms) => {
                self.store.draft.terms = terms;
                self.store.save_texts();
            }
            Message::Try => self.try_out(ctx),
            Message::Dismiss => self.offers_return = false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        frame::frame(self, ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        show(&self.dialog, is_open(ctx.props()));
        match (self.pending.take(), self.area.cast()) {
            (Some(PendingTextEdit::Edit(edit)), Some(area)) => {
                source::apply(&area, self.text(), &edit);
                ctx.link().send_message(Message::Edited(area.value()));
            }
            (Some(PendingTextEdit::Caret(at, focus)), Some(area)) => {
                source::place_caret(&area, self.text(), at, focus);
            }
            (Some(PendingTextEdit::Reveal), Some(area)) => {
                source::reveal(&area, self.text(), self.caret);
            }
            _ => {}
        }
        frame::keep_focus(&self.dialog);
    }
}

/// Captures the current scenario, playback time and open view, for use in a lesson step.
fn capture(view: &View) -> Capture {
    // A lesson can name only these views, the stage and the system's charts.
    let name = match view.ui.bottom.panel {
        BottomPanel::Both => BottomPanel::SpaceTime.name(),
        panel @ (BottomPanel::SpaceTime
        | BottomPanel::Table
        | BottomPanel::Path
        | BottomPanel::Failures) => panel.name(),
        _ => view.chart().map(|chart| chart.name),
    };
    let name = name.unwrap_or("stage");
    let event = view.selection().event;
    Capture::new(&view.scenario, view.preset, view.present.now, event, name)
}

impl LessonEditor {
    fn text(&self) -> &str {
        self.store.draft.text()
    }

    /// Loads the files to edit. Playback pauses, so that a captured time does not move.
    fn open(&mut self, ctx: &Context<Self>) {
        let context = ctx.props();
        let link = ctx.link();
        if context.view.clock.playing {
            context.act.emit(Navigation::Toggle.into());
        }
        (self.report, self.offers_return) = (CommandResult::default(), true);
        self.look_at_other_tabs(link);
        // The current draft stays open if the files are those that were last tried out, or equal
        // its own.
        let files = context.view.ui.dialogs.lesson_to_edit.as_deref();
        let files = files.filter(|files| self.tried.as_ref() != Some(files));
        let draft = files.cloned().map(LessonDraft::of);
        match draft.filter(|draft| draft.bundle != self.store.draft.bundle) {
            Some(draft) => self.start(draft, link),
            None => self.parse(link),
        }
        self.pending = Some(PendingTextEdit::Caret(self.caret, false));
    }

    fn show(&mut self, tab: LessonEditorTab, link: &Scope<Self>) {
        self.tab = tab;
        self.parse_if_pending(link);
        match tab {
            LessonEditorTab::Source => {
                self.pending = Some(PendingTextEdit::Caret(self.caret, false));
            }
            LessonEditorTab::Files => self.look_at_other_tabs(link),
            LessonEditorTab::Check if !self.check.is_current => {
                self.check = Check::start(&self.parsed, link);
            }
            _ => {}
        }
    }

    fn show_status(&mut self, text: &str, undo: Option<Message>) {
        self.report = CommandResult {
            text: text.into(),
            undo,
            ..CommandResult::default()
        };
    }

    fn show_error(&mut self, text: &str) {
        self.show_status(text, None);
        self.report.is_error = true;
    }

    /// Saves the text area's new text, and schedules a parse for when typing pauses.
    fn typed(&mut self, text: String, link: &Scope<Self>) {
        if text != self.text() {
            let file = self.store.draft.file.clone();
            self.store.draft.set(&file, text);
            self.store.save_texts();
            self.report = CommandResult::default();
            self.check.outdate();
            let link = link.clone();
            let idle = move || link.send_message(Message::Idle);
            self.timer = Some(Timeout::new(PARSE_AFTER, idle));
        }
        self.follow_caret(link);
    }

    /// Reads the caret's position from the text area. Returns whether the caret entered another
    /// section.
    fn follow_caret(&mut self, link: &Scope<Self>) -> bool {
        let caret = self.area.cast().and_then(|area| source::caret(&area));
        // While an operation on the text area is pending, the area's caret is out of date.
        let caret = caret.filter(|_| self.pending.is_none());
        caret.is_some_and(|units| {
            self.move_caret(lesson_text::byte_offset(self.text(), units), link)
        })
    }

    /// Records the caret's byte offset. Returns whether the caret entered another section, which is
    /// then evaluated.
    fn move_caret(&mut self, caret: usize, link: &Scope<Self>) -> bool {
        self.caret = caret;
        let section = Outline::of(self.text()).section_at(caret);
        let has_entered = section != self.section;
        if has_entered {
            (self.section, self.result) = (section, None);
            self.parse(link);
        }
        has_entered
    }

    /// Parses the draft, and evaluates the step at the caret in the background.
    fn parse(&mut self, link: &Scope<Self>) {
        self.timer = None;
        self.parsed = Parsed::of(&self.store.draft, self.parsed.document.take());
        let step = self.parsed.step(self.section);
        self.job = step.map(|step| checking::evaluate(step, &self.store.draft.file, link));
    }

    fn parse_if_pending(&mut self, link: &Scope<Self>) {
        if self.timer.is_some() {
            self.parse(link);
        }
    }

    /// Resets the caret and the parse results after another text was opened.
    fn reset(&mut self, link: &Scope<Self>) {
        (self.caret, self.section) = (0, LessonSection::Introduction);
        (self.parsed.document, self.result) = (None, None);
        self.pending = Some(PendingTextEdit::Caret(0, false));
        self.parse(link);
    }

    /// Shows `file` in the text area, with the caret at the given line and column, or else at the
    /// start.
    fn go_to(&mut self, file: String, position: Option<(usize, usize)>, link: &Scope<Self>) {
        if file != self.store.draft.file && self.store.draft.bundle.files.contains_key(&file) {
            self.store.draft.file = file;
            self.store.save_texts();
            self.reset(link);
        }
        let utf16_offset =
            quorumscope_model::edit::draft::caret(self.text(), position.unwrap_or((1, 1)));
        self.move_caret(
            lesson_text::byte_offset(self.text(), utf16_offset as u32),
            link,
        );
        self.pending = Some(PendingTextEdit::Caret(self.caret, true));
        // The Check tab stays open if the source is visible beside it.
        if self.tab != LessonEditorTab::Check || frame::is_narrow() {
            self.tab = LessonEditorTab::Source;
        }
    }

    fn move_section(&mut self, forward: bool, link: &Scope<Self>) {
        let starts: Vec<usize> = Outline::of(self.text()).starts().collect();
        let next = starts.partition_point(|start| *start <= self.caret);
        // The caret's section is `next - 1`, so the previous section is `next - 2`.
        let index = if forward {
            next
        } else {
            next.saturating_sub(2)
        };
        if let Some(start) = starts.get(index) {
            self.move_caret(*start, link);
            self.pending = Some(PendingTextEdit::Caret(*start, false));
        }
    }

    fn edit(&mut self, edit: TextEdit) {
        (self.pending, self.tab) = (Some(PendingTextEdit::Edit(edit)), LessonEditorTab::Source);
    }

    /// Applies `change` to the draft's files, and then saves and parses the draft.
    fn change_files<R>(
        &mut self,
        change: impl FnOnce(&mut LessonDraft) -> R,
        link: &Scope<Self>,
    ) -> R {
        let file = self.store.draft.file.clone();
        let result = change(&mut self.store.draft);
        self.store.save();
        self.report = CommandResult::default();
        self.check.outdate();
        if file == self.store.draft.file {
            self.parse(link);
        } else {
            self.reset(link);
        }
        result
    }

    /// Opens files as a new draft, or adds them to the current draft and links to them from its
    /// text.
    fn receive(&mut self, intent: Intent, files: Vec<(String, String)>, link: &Scope<Self>) {
        let has_text = files.iter().any(|(name, _)| !is_image(name));
        // Only a course can take further text files, so for a single lesson they open as a new
        // draft.
        if intent == Intent::Open || has_text && !self.parsed.is_course {
            return match LessonDraft::open(files) {
                Ok(Some(draft)) => self.start(draft, link),
                Ok(None) => {
                    self.show_error(t!("Choose a Markdown file, with its images if it has any."));
                }
                Err(why) => self.show_error(&t!("The files cannot be opened: {why}.", why)),
            };
        }
        // The files are added to a copy, so that an error leaves the draft unchanged.
        let mut draft = self.store.draft.clone();
        let mut links = Vec::new();
        let description = t!("Describe the image");
        let folder = Bundle::image_path(&draft.file, "").unwrap_or_default();
        for (name, content) in &files {
            match draft.add(name, content) {
                Ok(Added::New(path)) if is_image(&path) => {
                    let path = path.strip_prefix(&folder).unwrap_or(&path);
                    links.push(format!("![{description}]({path})"));
                }
                Ok(Added::New(path)) if draft.file == draft.bundle.main => {
                    links.push(format!("- [{path}]({path})"));
                }
                Ok(_) => {}
                Err(why) => {
                    return self.show_error(&t!("{name} cannot be added: {why}.", name, why));
                }
            }
        }
        self.change_files(|old| *old = draft, link);
        // Links to lessons go at the end of the text. Images go at the caret, with the description
        // selected.
        if !links.is_empty() {
            let caret = if has_text { usize::MAX } else { self.caret };
            let links = links.join("\n\n");
            let placeholder = if has_text { "" } else { description };
            self.edit(lesson_text::add_paragraph(
                self.text(),
                caret,
                &links,
                placeholder,
            ));
        }
    }

    /// Opens the draft in the player, at the step that holds the caret. If the draft has an error,
    /// shows the error instead.
    fn try_out(&mut self, ctx: &Context<Self>) {
        self.parse_if_pending(ctx.link());
        let curriculum = match self.parsed.course.clone() {
            Ok(course) => (*course).clone(),
            Err(error) => {
                self.go_to(error.file, error.position, ctx.link());
                return self.show_error(t!("Correct the error first."));
            }
        };
        let lesson = self.parsed.lesson().map_or("", |lesson| &lesson.id);
        // Steps are numbered from 1 here, and 0 stands for the introduction.
        let step = match self.section {
            LessonSection::Step(index) if !lesson.is_empty() => index + 1,
            _ => 0,
        };
        self.tried = Some(self.parsed.own.bundle.clone());
        let load = CourseAction::Load(Shared::new(ParsedLessons {
            own: self.parsed.own.clone(),
            curriculum,
            lesson: lesson.into(),
            step,
            link: None,
        }));
        ctx.props().act.emit(UiAction::ShowDialog(None).into());
        ctx.props().act.emit(Change::Study(load).into());
    }
}
