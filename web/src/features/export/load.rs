//! Imports a file, text or link that the user has chosen, dropped or pasted.
//!
//! The input may be a lesson, a link, a scenario or a recorded run, and is tried in that order.
//! Scenarios and recordings are read by a worker, which also replays a recording to check that the
//! run is the same. The current run stays on the page until the import has succeeded.

use super::lesson_import;
use crate::browser::source::{self, load_and_parse};
use crate::browser::worker::{self, ImportError, Imported};
use crate::browser::{gzip, js, parts, sandbox, tasks, transfer, window};
use crate::widgets::PageContext;
use crate::widgets::encoding::{self, Decoder};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_export::exercise;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::source::decode;
use quorumscope_model::action::{Action, Change, External, Navigation, UiAction};
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::{Dialog, Notice, Panel};
use quorumscope_session::target::Target;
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
        if let Some(received) =
            transfer::take().filter(|_| state.ui.place.dialog != Some(Dialog::Checker))
        {
            if received.files.is_empty() {
                text(PageContext::of(state), received.name.into(), received.text);
            } else {
                files(PageContext::of(state), received.files);
            }
        }
        true
    }
}

/// Opens the lesson or course among the files, or else the first file.
pub(super) fn files(context: PageContext, chosen_files: Vec<File>) {
    files_as(context, chosen_files, None);
}

/// Opens files in the given text encoding. If a file cannot be decoded, the error notice lets the
/// user retry with another encoding.
fn files_as(context: PageContext, chosen_files: Vec<File>, encoding: Option<&'static str>) {
    tasks::spawn(async move {
        let decoder = Decoder::new(encoding);
        let Err((file, why)) = open_files(&context, &chosen_files, &decoder).await else {
            return;
        };
        let page = context.clone();
        let retry = move |chosen| files_as(page.clone(), chosen_files.clone(), Some(chosen));
        encoding::OF_NOTICE.set(decoder.choice(retry.into()));
        reject(&context, &clipped(&file), &why, |notice| {
            notice.offers_encodings = decoder.has_refused();
        });
    });
}

/// Opens the files. An error holds the name of a file, and the reason why it cannot be read.
async fn open_files(
    context: &PageContext,
    chosen_files: &[File],
    decoder: &Decoder,
) -> Result<(), (String, String)> {
    let is_opened = !context.view.ui.mode.locked
        && lesson_import::open_files(context, chosen_files, decoder).await?;
    // If no lesson was opened, the first file is read as a scenario, a recording or a link.
    let Some(first_file) = chosen_files.first().filter(|_| !is_opened) else {
        return Ok(());
    };
    let bytes = gzip::bytes_of(first_file.clone().into()).await;
    let bytes = bytes.map_err(|error| (first_file.name(), js::message(error)))?;
    match decoder.apply(|| decode(&bytes)) {
        Ok(decoded) if decoded.trim().is_empty() => {
            return Err((first_file.name(), text!("it is empty").into()));
        }
        Ok(decoded) => text(context.clone(), clipped(&first_file.name()), decoded),
        Err(problem) => return Err((first_file.name(), problem.to_string())),
    }
    Ok(())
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
        return match link::repaired(&text) {
            Ok(link) => open_link(context, name, link),
            Err(problem) => report_error(&context, &name, &problem.to_string()),
        };
    }
    tasks::spawn(async move {
        // The program is not known before the replay, so its polyfills are loaded in any case.
        let load_engine = async { sandbox::load().await && sandbox::load_polyfills().await };
        if is_recording_of_code(&text) && !tasks::tracked(load_engine).await {
            let reason = window::missing_part();
            return report_error(&context, &name, reason);
        }
        // The worker module parses the text. An error with a position can be corrected in the
        // editor.
        let opened = match worker::import(&text, &context.view.scenario).await {
            Ok(imported) => open(&context, &name, imported).await,
            Err(ImportError {
                link: Some(link), ..
            }) => return open_link(context, name, link),
            Err(error) => {
                let is_editable = error.has_position && text.len() <= MAX_EDITED;
                let source = is_editable.then(|| text.into());
                return reject(&context, &name, &error.message, |notice| {
                    notice.rejected = source;
                });
            }
        };
        if let Err(why) = opened {
            report_error(&context, &name, &why);
        }
    });
}

/// Opens a repaired link to a run or to lessons.
fn open_link(context: PageContext, name: String, link: String) {
    if !lesson_import::open_text(&context, &link) {
        tasks::spawn(async move {
            // A failed download is ignored here, because the parser reports the missing system.
            parts::fetch_all(link::missing_systems(&link)).await;
            follow(&context, &name, &link, link::open(&link));
        });
    }
}

/// Returns whether a text is a report or trace whose replay needs the JavaScript engine.
fn is_recording_of_code(text: &str) -> bool {
    // The JSON is searched instead of parsed: a field's value is the first quoted text after its
    // key.
    let mut values = text.split("\"protocol\":").skip(1);
    values.any(|value| value.split('"').nth(1) == Some(sandbox::SYSTEM))
        && text.contains("trace_hash")
}

/// A decoded link.
type Opened = (Scenario, LinkExtras);

/// Opens a link, or reports why it could not be decoded. A link with an encoded scenario (`#s=…`)
/// is opened by setting the page's URL fragment.
fn follow(context: &PageContext, name: &str, text: &str, opened: Result<Opened, Problem>) {
    match (opened, link::find_in(text), web_sys::window()) {
        (Err(problem), ..) => report_error(context, name, &problem.to_string()),
        // Only the page's own address can make the run an exercise.
        (Ok(_), _, Some(window)) if exercise::is_requested(text) => {
            let query = &text[text.find('?').unwrap_or(0)..];
            _ = window
                .location()
                .set_href(&(window::base_url() + query.trim()));
        }
        (Ok(_), Some(code), Some(window)) => {
            context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
            let location = window.location();
            let hash = format!("#s={code}");
            // The address is written with a delay, so it may still name an earlier run. Setting an
            // equal fragment fires no event.
            if location.hash().is_ok_and(|current| current == hash) {
                context.act.emit(External::Address.into());
            } else if window::parent().is_some() {
                // Replace the entry instead of adding one, because a frame shares the history of
                // its host page.
                _ = location.replace(&hash);
            } else {
                _ = location.set_hash(&hash);
            }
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
async fn open(context: &PageContext, name: &str, imported: Imported) -> Result<(), String> {
    let Imported {
        document,
        warnings,
        replay,
    } = imported;
    let scenario = load_and_parse(&document).await;
    let scenario = scenario.map_err(|problem| problem.to_string())?;
    context.act.emit(Action::Ui(UiAction::ShowDialog(None)));
    context
        .act
        .emit(Action::Change(Change::Propose(scenario.into())));
    // If the replay differs from the recording, show the first event that differs.
    if let Some(event) = replay.as_ref().and_then(|replay| replay.first_difference) {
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
    let (is_error, text) = match (source::warning(&warnings), replay) {
        (Some(warning), _) => (true, format!("{} {warning}", t!("{name} is open.", name))),
        (None, Some(replay)) => (
            !replay.matches,
            t!(
                "{name} is open: {verdict}.",
                name,
                verdict = replay.description
            ),
        ),
        (None, None) => (false, t!("{name} is open.", name)),
    };
    notify(context, is_error, text);
    Ok(())
}

fn report_error(context: &PageContext, name: &str, why: &str) {
    reject(context, name, why, |_| ());
}

/// Reports that `name` cannot be opened. `offer` can add a remedy to the notice.
fn reject(context: &PageContext, name: &str, why: &str, offer: impl FnOnce(&mut Notice)) {
    let mut notice = Notice::error(t!(
        "{name} cannot be opened: {why}. The run below is unchanged.",
        name,
        why
    ));
    offer(&mut notice);
    context.act.emit(UiAction::ShowDialog(None).into());
    context.act.emit(UiAction::Notify(Some(notice)).into());
}

fn notify(context: &PageContext, is_error: bool, text: String) {
    context.act.emit(Action::Ui(UiAction::Notify(Some(Notice {
        is_error,
        ..Notice::info(text)
    }))));
}
