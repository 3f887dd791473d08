//! Imports a chosen, dropped or pasted file or link. The current run stays until that has succeeded.

use super::lesson_import;
use crate::browser::parts;
use crate::browser::source::{self, load_and_parse};
use crate::browser::transfer;
use crate::browser::{files, language, sandbox, tasks};
use crate::widgets::PageContext;
use quorumscope_core::engine::base::json::clipped;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::{self, LinkExtras};
use quorumscope_core::{t, text};
use quorumscope_model::action::External;
use quorumscope_model::action::{Action, Change, Navigation, UiAction};
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::Dialog;
use quorumscope_model::ui::Notice;
use quorumscope_model::ui::{Panel, Rejected, Target};
use std::rc::Rc;
use web_sys::File;

/// A file with more bytes than this is not offered for correction in the editor.
const MAX_EDITED: usize = 1_000_000;

/// Imports what is dropped or pasted: its files, or else its text.
pub(super) struct Importer;

impl Controller for Importer {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        if !matches!(action, Action::External(External::Transfer)) {
            return false;
        }
        // While the checker is open, dropped or pasted data must not replace the run.
        if let Some(it) =
            transfer::take().filter(|_| state.ui.dialogs.open != Some(Dialog::Checker))
        {
            match it.files.is_empty() {
                true => text(PageContext::of(state), it.name.into(), it.text),
                false => files(PageContext::of(state), it.files),
            }
        }
        true
    }
}

/// Opens the lesson or course among these files, or else the first of them.
pub(super) fn files(context: PageContext, all: Vec<File>) {
    tasks::spawn(async move {
        let opened =
            !context.view.ui.mode.locked && lesson_import::open_files(&context, &all).await;
        if let Some(first) = all.into_iter().next().filter(|_| !opened) {
            file(context, first);
        }
    });
}

/// Reads a file and opens what is in it.
fn file(context: PageContext, file: File) {
    let name = clipped(&file.name());
    tasks::spawn(async move {
        let read = files::call("text_of", &[file.into()]).await;
        match read.map(|read| read.as_string()) {
            Ok(Some(read)) if read.trim().is_empty() => {
                report_error(&context, &name, text!("it is empty"));
            }
            Ok(Some(read)) => text(context, name, read),
            Ok(None) => report_error(&context, &name, text!("cannot be read")),
            Err(why) => report_error(&context, &name, &why),
        }
    });
}

/// Opens a link, a lesson, a scenario or a recorded run; `name` says where it came from.
pub(super) fn text(context: PageContext, name: String, text: String) {
    if text.trim().is_empty() {
        return;
    }
    if context.view.ui.mode.locked {
        return report_error(&context, &name, text!("this run is read-only"));
    }
    if lesson_import::open_text(&context, &text) {
        return;
    }
    if link::is_link(&text) {
        return tasks::spawn(async move {
            // A failed download is ignored here, because the parser reports the missing system.
            parts::fetch_all(link::missing_systems(&text)).await;
            follow(&context, &name, &text, link::open(&text));
        });
    }
    tasks::spawn(async move {
        if is_recording_of_code(&text) && !tasks::tracked(sandbox::load()).await {
            let reason =
                sandbox::unavailable().unwrap_or(t!("a part of the page could not be loaded"));
            return report_error(&context, &name, reason);
        }
        let present = context.view.scenario.to_value().to_string();
        language::share_with_files().await;
        let read = files::call("read", &[text.as_str().into(), present.into()]).await;
        let read = read.map(|read| files::to_strings(&read));
        let opened = match read {
            Ok(fields) => open(&context, &name, &fields).await,
            Err(why) => Err(why),
        };
        if let Err(why) = opened {
            offer_editor(&context, error_message(&name, &why), text).await;
            report_error(&context, &name, &why);
        } else if let Some(warning) = source::warnings(&text).await {
            notify(
                &context,
                true,
                format!("{} {warning}", t!("{name} is open.", name)),
            );
        }
    });
}

/// Whether a text is a report or trace whose replay needs the JavaScript engine.
fn is_recording_of_code(text: &str) -> bool {
    let mut values = text.split("\"protocol\":").skip(1);
    values.any(|value| value.split('"').nth(1) == Some(sandbox::SYSTEM))
        && text.contains("trace_hash")
}

/// Lets a notice offer the editor, if the text is a scenario with an error at a known position.
async fn offer_editor(context: &PageContext, notice: String, source: String) {
    if source.len() > MAX_EDITED {
        return;
    }
    let checked = source::check(&source).await;
    if checked.is_err_and(|problem| problem.position.is_some()) {
        let rejected = Rc::new(Rejected { notice, source });
        context.act.emit(UiAction::Reject(rejected).into());
    }
}

/// A decoded link.
type Opened = (Scenario, LinkExtras);

/// Opens a link. One with an encoded scenario (`#s=…`) is opened by setting the page's URL
/// fragment.
fn follow(context: &PageContext, name: &str, text: &str, opened: Result<Opened, Problem>) {
    match (opened, link::find_in(text), web_sys::window()) {
        (Err(problem), ..) => report_error(context, name, &problem.to_string()),
        (Ok(_), Some(code), Some(window)) => {
            context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
            let _ = window.location().set_hash(&format!("s={code}"));
        }
        (Ok((scenario, _)), ..) => {
            let warnings = link::warnings(text, scenario.spec);
            context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
            context
                .act
                .emit(Action::Change(Change::Propose(scenario.into())));
            if !warnings.is_empty() {
                notify(context, true, warnings.join(" "));
            }
        }
    }
}

/// Opens the imported scenario and reports whether its replay matched.
async fn open(context: &PageContext, name: &str, fields: &[String]) -> Result<(), String> {
    let part = |index: usize| fields.get(index).map_or("", String::as_str);
    let scenario = load_and_parse(part(0)).await;
    let scenario = scenario.map_err(|problem| problem.to_string())?;
    context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
    context
        .act
        .emit(Action::Change(Change::Propose(scenario.into())));
    if let Ok(event) = part(3).parse() {
        context
            .act
            .emit(Action::Navigation(Navigation::GoTo(event)));
        context
            .act
            .emit(Action::Ui(UiAction::Select(Some(Target::Event(event)))));
        context
            .act
            .emit(Action::Ui(UiAction::OpenPanel(Panel::Inspect)));
    }
    let text = match part(2) {
        "" => t!("{name} is open.", name),
        verdict => t!("{name} is open: {verdict}.", name, verdict),
    };
    notify(context, part(1) == "false", text);
    Ok(())
}

fn report_error(context: &PageContext, name: &str, why: &str) {
    context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
    notify(context, true, error_message(name, why));
}

fn error_message(name: &str, why: &str) -> String {
    t!(
        "{name} cannot be opened: {why}. The run below is unchanged.",
        name,
        why
    )
}

fn notify(context: &PageContext, bad: bool, text: String) {
    context.act.emit(Action::Ui(UiAction::Notify(Some(Notice {
        is_error: bad,
        text,
        offer_default: false,
    }))));
}
