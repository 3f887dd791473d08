//! The lab of the system `own`, in which the user writes the servers' program in JavaScript and
//! runs it.
//!
//! The lab has an editor, a list of files, the run's errors and violations, and a console. It keeps
//! two copies of the program: the one that is running on the stage, and the *draft* in the editor.
//! Every edit saves the draft in the browser, but the stage changes only when the user runs or
//! tests the program.

mod console;
mod editor;
mod files;
mod findings;
mod following;
mod given;
mod input;
mod reading;
mod search;
mod testing;

use crate::browser::icons::icon;
use crate::browser::{drafts, sandbox, saving, tasks};
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::counterexample::story::is_found;
use editor::Editor;
use given::Given;
use gloo_events::EventListener;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Change, Navigation};
use quorumscope_model::edit::program_drafts::{Drafts, Files, KEY, ProgramDraft, fingerprint};
use quorumscope_model::state::Controller;
use quorumscope_model::study::CourseAction;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::own::{self, ProgramError};
use quorumscope_systems::polyfills;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::html::Scope;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&testing::Testing)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Column && super::has_lab(&context.view)).then(
            || html! { <section class="lab" aria-label={t!("Lab")}>{ lab(context) }</section> },
        )
    }
}

/// A text from the program is cut after this many characters.
const MAX_CHARACTERS: usize = 1000;

/// Renders the contents of the lab.
fn lab(context: &PageContext) -> Html {
    html! { <Lab ..context.clone() /> }
}

fn clipped(text: &str) -> String {
    match text.char_indices().nth(MAX_CHARACTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

fn pause_at<E: 'static>(context: &PageContext, at: Time) -> Callback<E> {
    context.on(Navigation::PauseAt(at))
}

/// Returns whether the open lab's goal is a violation, which is then not a counterexample to the
/// program.
fn seeks_violation(context: &PageContext) -> bool {
    let study = context.view.ui.place.study.as_ref();
    let goal = study.and_then(|study| study.step()?.goal());
    goal.is_some_and(|goal| goal.is_lab() && goal.needs_violation())
}

enum Message {
    Loaded(Result<JsValue, String>),
    /// The text of the open file has changed.
    Edit(String),
    Run,
    /// Shows why the last action failed, with a menu of text encodings if another encoding may fix
    /// it.
    Refuse(String, Option<Html>),
    /// Another tab has saved a draft.
    Follow,
    OpenSubmitted,
    GoToError,
    ToggleFiles,
    OpenFile(usize),
    Create(String),
    /// Adds files, in place of those with the same names.
    Add(Files),
    /// Opens another program; the draft stays in the list.
    Replace(Files),
    Remove(usize),
    MakeMain(usize),
    /// Returns to the program on stage; the draft stays in the list.
    Revert,
    Resume(ProgramDraft),
    Delete(ProgramDraft),
}

struct Lab {
    context: PageContext,
    /// The student whose drafts are shown.
    owner: String,
    /// The program on stage.
    running: Files,
    /// The program in the editor.
    draft: ProgramDraft,
    /// The open lesson's lab, if it has given files.
    given: Option<Given>,
    /// The index of the open file.
    open: usize,
    /// Counts the changes of the draft.
    revision: u32,
    /// The run's first error. It stays when the user goes back in time.
    error: Option<ProgramError>,
    violations: findings::Violations,
    refusal: Option<String>,
    encodings: Option<Html>,
    _other_tabs: Option<EventListener>,
    /// The stored drafts, while the list of files is open.
    listed: Option<Drafts>,
    editor: Option<Result<Editor, String>>,
    editor_parent: NodeRef,
    new_name: NodeRef,
    _listeners: Option<[EventListener; 3]>,
}

impl Component for Lab {
    type Message = Message;
    type Properties = PageContext;

    fn create(ctx: &Context<Self>) -> Self {
        let is_editable = !ctx.props().view.ui.mode.locked;
        let follow = ctx.link().callback(|()| Message::Follow);
        let mut lab = Self {
            owner: following::owner(&ctx.props().view),
            encodings: None,
            _other_tabs: saving::watch(&[KEY], move || follow.emit(())).filter(|_| is_editable),
            context: ctx.props().clone(),
            running: Files::new(),
            draft: ProgramDraft::default(),
            given: Given::of(&ctx.props().view),
            open: 0,
            revision: 0,
            error: None,
            violations: findings::Violations::default(),
            refusal: None,
            listed: None,
            editor: None,
            editor_parent: NodeRef::default(),
            new_name: NodeRef::default(),
            _listeners: input::listen(ctx.link()).filter(|_| is_editable),
        };
        lab.follow_program();
        lab.follow_findings();
        lab
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &PageContext) -> bool {
        self.context = ctx.props().clone();
        self.follow_given();
        if self.follow_owner() || !self.context.view.has_same_run(&old.view) {
            (self.error, self.violations) = Default::default();
            self.follow_program();
            self.show_file();
        }
        self.follow_findings();
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            let loaded = ctx.link().callback(Message::Loaded);
            tasks::spawn(async move { loaded.emit(sandbox::editor().await) });
            self.prefetch_polyfills();
        }
        let context = ctx.props();
        // Tell the lesson whether the editor holds a program that has not been run.
        let is_edited = self.is_edited();
        if let Some(study) = &context.view.ui.place.study
            && study.runs.is_edited != is_edited
            && study.step().is_some_and(|step| step.is_lab())
        {
            context
                .act
                .emit(Change::Study(CourseAction::SetEdited(is_edited)).into());
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        (self.refusal, self.encodings) = (None, None);
        match message {
            Message::Loaded(module) => self.mount(module, ctx.link()),
            Message::Edit(text) => {
                let before = self.draft.clone();
                if let Some(file) = self.draft.files.get_mut(self.open) {
                    file.1 = text;
                }
                self.save(Some(&before));
            }
            Message::Run if self.is_edited() => drop(self.prepare(ctx.link())),
            Message::Run => self.replay(),
            Message::Refuse(reason, encodings) => {
                (self.refusal, self.encodings) = (Some(reason), encodings);
            }
            Message::Follow => self.follow_other_tab(),
            Message::OpenSubmitted => _ = self.open_submitted(),
            Message::GoToError => self.go_to_error(),
            Message::ToggleFiles => self.listed = self.listed.is_none().then(|| self.drafts()),
            Message::OpenFile(index) => self.open_file(index),
            Message::Create(name) => match self.position(&name) {
                Some(index) => self.open_file(index),
                None => self.add(vec![(name, String::new())]),
            },
            Message::Add(files) => self.add(files),
            Message::Replace(files) => self.replace(files),
            Message::Remove(index) if index < self.draft.files.len() => {
                self.draft.files.remove(index);
                self.save(None);
                self.open_file(self.first_own_file());
            }
            Message::MakeMain(index) if index < self.draft.files.len() => {
                let before = self.draft.clone();
                self.draft.files.swap(0, index);
                self.save(Some(&before));
                self.open_file(0);
            }
            Message::Remove(_) | Message::MakeMain(_) => {}
            Message::Revert => self.replace(self.running.clone()),
            Message::Resume(draft) => {
                self.listed = None;
                self.replace(draft.files);
            }
            Message::Delete(draft) => {
                drafts::update(|drafts| drafts.remove(&draft));
                self.listed = Some(self.drafts());
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let context = ctx.props();
        let link = ctx.link();
        let is_editable = !context.view.ui.mode.locked;
        let scope = link.clone();
        let prepare = Callback::from(move |()| scope.get_component()?.prepare(&scope));
        let tab = |(index, (name, _)): (usize, &(String, String))| {
            if self.draft.files.len() == 1 {
                return html! { <span class="tab">{ name }</span> };
            }
            html! { <button type="button" class="tab" aria-current={(index == self.open).then_some("true")} onclick={link.callback(move |_| Message::OpenFile(index))}>{ name }</button> }
        };
        let unsaved = drafts::has_unsaved()
            .then(|| t!("This browser cannot save your draft. Download it under Files."));
        html! {
            <>
                <div class="lab-bar">
                    <div class="tabs">{ for self.draft.files.iter().enumerate().map(tab) }</div>
                    if self.is_edited() {
                        <small class="lab-edited">{ t!("Not run yet") }</small>
                        <button type="button" class="button bare" title={t!("Return to the program that is running. Your draft stays under Files.")} onclick={link.callback(|_| Message::Revert)}>{ t!("Revert") }</button>
                    }
                    <button type="button" class="button bare" hidden={!is_editable} aria-expanded={self.listed.is_some().to_string()} onclick={link.callback(|_| Message::ToggleFiles)}>{ t!("Files") }</button>
                </div>
                if let Some(drafts) = &self.listed { { files::list(self, drafts, link) } }
                if self.is_given_open() { <p class="lab-given">{ t!("This file is given. You can read it, but not change it.") }</p> }
                <div class="lab-editor"><div ref={&self.editor_parent}></div>{ self.placeholder(link) }</div>
                <p id="lab-keys">{ t!("Ctrl+Enter runs. Esc, then Tab, leaves the editor.") }</p>
                if is_editable {
                    <div class="lab-actions">
                        <button type="button" class={classes!("button", context.view.ui.place.study.is_none().then_some("strong"))} aria-keyshortcuts="Control+Enter" title={t!("Run this program with the same seed and faults (Ctrl+Enter)")} onclick={link.callback(|_| Message::Run)}>{ icon("play") }{ t(text!("verb" | "Run")) }</button>
                        if !seeks_violation(context) { <search::SearchButton context={context.clone()} revision={self.revision} {prepare} /> }
                    </div>
                }
                <div class="lab-findings" aria-live="polite">
                    { for self.refusal.as_deref().into_iter().chain(unsaved).map(|text| html! { <p role="alert">{ text }</p> }) }
                    { self.encodings.clone() }
                    if context.view.ui.allows(Fact::GlobalState) {
                        if let Some(error) = &self.error { { findings::error(context, error, link.callback(|_| Message::GoToError)) } }
                        { self.violations.view(context) }
                        { findings::idle_traitors(context) }
                    }
                </div>
                <console::Console ..context.clone() />
            </>
        }
    }
}

impl Lab {
    /// Returns whether the draft differs from the program on the stage. The order of files is
    /// ignored, except for the main file.
    fn is_edited(&self) -> bool {
        let draft = &self.draft.files;
        let running = &self.running;
        draft.len() != running.len()
            || draft.first() != running.first()
            || draft.iter().any(|file| !running.contains(file))
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.draft.files.iter().position(|file| file.0 == name)
    }

    /// Collects any new violations, and the run's first error.
    fn follow_findings(&mut self) {
        self.violations.follow(&self.context);
        if self.error.is_none() {
            let errors = self
                .context
                .view
                .of_shown_nodes(own::errors, |error| error.node);
            self.error = errors.into_iter().min_by_key(|error| error.at);
            if self.error.is_some() {
                self.mark_error();
            }
        }
    }

    /// Stores the draft. The stored version that it `continues` is replaced; with `None`, the
    /// earlier version is kept as well.
    fn save(&mut self, continues: Option<&ProgramDraft>) {
        let study = self.context.view.ui.place.study.as_ref();
        self.draft.lesson = study.map(|study| study.title.to_string());
        self.draft.running = fingerprint(&self.running);
        self.draft.owner = Some(self.owner.clone());
        self.draft.edited_ms = js_sys::Date::now() as u64;
        self.revision += 1;
        let continues = continues.map(|before| ProgramDraft {
            owner: self.draft.owner.clone(),
            ..before.clone()
        });
        drafts::update(|drafts| drafts.save(&self.draft, continues.as_ref()));
        self.listed = self.listed.is_some().then(|| self.drafts());
        self.prefetch_polyfills();
    }

    /// Downloads the polyfills as soon as the draft asks for them, so that running it need not wait.
    fn prefetch_polyfills(&self) {
        if (self.draft.files.iter()).any(|(_, text)| own::lacks_polyfills(text)) {
            tasks::spawn(async { _ = sandbox::load_polyfills().await });
        }
    }

    fn replace(&mut self, files: Files) {
        self.draft.files = files;
        self.restore_given();
        self.save(None);
        self.open_file(self.first_own_file());
    }

    /// Adds files to the draft, in place of those with the same names. Given files cannot be
    /// replaced.
    fn add(&mut self, mut files: Files) {
        if let Some((file, _)) = files.iter().find(|file| self.is_given(&file.0)) {
            self.refusal = Some(t!("{file} is given, and cannot be replaced.", file));
            files.retain(|file| !self.is_given(&file.0));
            if files.is_empty() {
                return;
            }
        }
        // If a file is overwritten, the earlier version of the draft is kept as well.
        let overwrites = files.iter().any(|file| self.position(&file.0).is_some());
        let continues = (!overwrites).then(|| self.draft.clone());
        for file in files {
            self.open = self.position(&file.0).unwrap_or(self.draft.files.len());
            match self.draft.files.get_mut(self.open) {
                Some(old) => *old = file,
                None => self.draft.files.push(file),
            }
        }
        self.save(continues.as_ref());
        // Open the list of files, which offers to make the new file the main one.
        self.listed = (self.open > 0).then(|| self.drafts());
        self.show_file();
    }

    /// Puts the edited program on the stage, and returns its scenario.
    ///
    /// Returns `None` if the program is invalid, in which case the reason is shown, or if it is
    /// still waiting for its polyfills.
    fn prepare(&self, link: &Scope<Self>) -> Option<Scenario> {
        let current = &*self.context.view.scenario;
        if !self.is_edited() {
            return Some(current.clone());
        }
        let code = Code::new(&self.draft.files.first()?.0, self.draft.files.clone());
        // The notes of a counterexample describe the earlier program.
        let revised = if is_found(current) {
            current.unannotated().with_code(&code)
        } else {
            current.with_code(&code)
        };
        match &revised {
            Ok(scenario) => self
                .context
                .act
                .emit(Change::Revise(Rc::new(scenario.clone())).into()),
            Err(problem) => link.send_message(Message::Refuse(
                t!("The program cannot be run: {problem}.", problem),
                None,
            )),
        }
        // A program whose polyfills are still missing reaches the stage only once they have
        // arrived.
        (revised.ok()).filter(|scenario| polyfills::absent_for(scenario).is_none())
    }

    fn replay(&self) {
        pause_at(&self.context, Time::ZERO).emit(());
        self.context.act.emit(Navigation::Toggle.into());
    }

    fn mount(&mut self, module: Result<JsValue, String>, link: &Scope<Self>) {
        self.editor = Some(module.and_then(|module| {
            Editor::mount(&module, &self.editor_parent, link)
                .ok_or_else(|| t!("The editor could not be loaded.").into())
        }));
        self.show_file();
    }

    /// Renders what stands in for the editor: a note while it loads, and a plain text area if it
    /// failed to load.
    fn placeholder(&self, link: &Scope<Self>) -> Html {
        let reason = match &self.editor {
            None => return html! { <p class="placeholder">{ t!("Loading…") }</p> },
            Some(Ok(_)) => return Html::default(),
            Some(Err(reason)) => reason,
        };
        let value = self.draft.files.get(self.open).map(|file| file.1.clone());
        let oninput = link.callback(|event: InputEvent| {
            Message::Edit(
                event
                    .target_unchecked_into::<web_sys::HtmlTextAreaElement>()
                    .value(),
            )
        });
        html! {
            <>
                <p role="alert">{ reason }</p>
                <textarea class="mono" aria-label={t!("Program")} spellcheck="false" readonly={self.is_read_only()} {value} {oninput} />
            </>
        }
    }

    fn open_file(&mut self, index: usize) {
        self.open = index;
        self.show_file();
    }

    fn show_file(&self) {
        if let (Some(Ok(editor)), Some((name, text))) =
            (&self.editor, self.draft.files.get(self.open))
        {
            editor.show(name, text, self.is_read_only());
            self.mark_error();
        }
    }

    /// Marks the error's line, if the open file is the one that ran.
    fn mark_error(&self) {
        if let (Some(Ok(editor)), Some(file)) = (&self.editor, self.draft.files.get(self.open)) {
            let error = self.error.as_ref();
            let error = error.filter(|error| {
                error.file.as_ref() == Some(&file.0) && self.running.contains(file)
            });
            editor.mark(error.and_then(|error| Some((error.line?, &*error.message))));
        }
    }

    /// Pauses the run at the program's error, and shows the line in the editor.
    fn go_to_error(&mut self) {
        let Some(error) = &self.error else { return };
        pause_at(&self.context, error.at).emit(());
        let file = error.file.as_ref().and_then(|file| self.position(file));
        if let Some(index) = file.filter(|file| *file != self.open) {
            self.open_file(index);
        }
        if let Some(Ok(editor)) = &self.editor {
            editor.reveal();
        }
    }
}
