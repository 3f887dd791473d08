//! The checker's output: its progress, the entries that cannot be read, the downloads and the table.

use super::job::MarkingProgress;
use super::report::{Import, MarkingReport};
use super::sources::Problem;
use super::table::Table;
use super::{Checker, MarkingState, Message};
use crate::browser::window;
use quorumscope_course::code::Finding;
use quorumscope_course::gradebook::Lms;
use quorumscope_engine::t;
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

/// The most problems that are listed.
const MAX_PROBLEMS: usize = 500;

pub(super) fn results(checker: &Checker, link: &Scope<Checker>) -> Html {
    let state = &checker.state;
    let bar_controls = match state {
        MarkingState::Working(stage) => progress(*stage, link),
        MarkingState::Done(report) if !report.book.students.is_empty() => {
            downloads(report, report.import(checker.choices), checker.lms, link)
        }
        _ => Html::default(),
    };
    html! {
        <section class="checker-results" aria-label={t!("Marks")}>
            <div class="checker-bar">
                <p role="status" class={classes!(matches!(state, MarkingState::Failed | MarkingState::OutOfMemory | MarkingState::Refused(_)).then_some("warning bad"))}>{ status(state) }</p>
                { bar_controls }
            </div>
            { super::ids::chooser(checker, link) }
            if let MarkingState::Done(report) = state {
                { problems(&report.problems) }
                { for checker.sources.iter().enumerate().filter_map(|(index, source)| {
                    let choice = source.decoder.choice(link.callback(move |encoding| Message::Decode(index, encoding)))?;
                    Some(html! { <div class="checker-row" role="group" aria-label={source.name.clone()}><b>{ &source.name }</b>{ choice }</div> })
                }) }
                { setup_warnings(report) }
                { unknown_steps(report).filter(|_| !report.book.lacks_key()) }
                if report.has_gradebook() { { import_notes(checker, report, link) } }
                if !report.book.students.is_empty() { <Table report={report.clone()} /> }
            }
            <p class="hint">
                { t!("Every run that claims to reach a goal is replayed. Chosen options and numbers are graded by their key. A code does not prove who made a run.") }
                { " " }{ t!("Nothing leaves this device, and nothing is kept when you close the tab.") }
            </p>
        </section>
    }
}

fn status(state: &MarkingState) -> String {
    match state {
        MarkingState::Empty => t!("Add files or paste codes to see the marks.").into(),
        MarkingState::Working(MarkingProgress::Reading(..)) => t!("Reading the files…").into(),
        MarkingState::Working(MarkingProgress::Testing(..)) => t!("Testing the programs…").into(),
        MarkingState::Working(MarkingProgress::Marking(..)) => t!("Checking the codes…").into(),
        MarkingState::Cancelled => t!("The check was cancelled.").into(),
        MarkingState::Failed => window::with_cause(t!(
            "Nobody was marked, because a system that the runs need could not be loaded. Check the codes again."
        )),
        MarkingState::OutOfMemory => t!(
            "Nobody was marked, because this device ran out of memory. Close other tabs or applications, and check the codes again."
        )
        .into(),
        MarkingState::Refused(cause) => cause.clone(),
        MarkingState::Done(report) => {
            let students = &report.book.students;
            let marked = students.iter().filter(|student| student.progress().is_some()).count();
            let flagged = students.iter().filter(|student| !student.flags.is_empty()).count();
            let mut text = match marked {
                0 => t!("No result code was found.").into(),
                _ => t!("{count:One student was|# students were} marked.", count = marked),
            };
            if flagged > 0 {
                text += " ";
                text += &t!("{flagged:One row has|# rows have} flags.", flagged);
            }
            text
        }
    }
}

fn progress(stage: MarkingProgress, link: &Scope<Checker>) -> Html {
    let (MarkingProgress::Reading(done, total)
    | MarkingProgress::Testing(done, total)
    | MarkingProgress::Marking(done, total)) = stage;
    html! {
        <div class="checker-row checker-progress">
            <progress max={total.max(1).to_string()} value={done.to_string()} aria-label={t!("Progress")}></progress>
            <span hidden={matches!(stage, MarkingProgress::Reading(..))}>{ t!("{done} of {all}", done, all = total) }</span>
            <button type="button" class="button" onclick={link.callback(|_| Message::Cancel)}>{ t!("Cancel") }</button>
        </div>
    }
}

/// Renders what the instructor should know before the import, and the choices about the students
/// who are left out.
fn import_notes(checker: &Checker, report: &MarkingReport, link: &Scope<Checker>) -> Html {
    let import = report.import(checker.choices);
    let lms = import.form(checker.lms);
    if let Some(error) = import.book.format_error(lms) {
        return html! { <p class="warning bad">{ error }</p> };
    }
    let notes = import.book.import_notes(lms);
    let replace_label: Option<&str> = if lms == Lms::MoodleWorksheet {
        let label = t!("Replace the grades that the worksheet already has");
        import.book.has_existing_grades().then_some(label)
    } else {
        let label = t!("Import students with missing work, even if that overwrites earlier marks");
        import.book.has_missing_work().then_some(label)
    };
    html! {
        <>
            if !notes.is_empty() {
                <div class="checker-notes" role="group" aria-label={t!("Notes on the gradebook")} tabindex="0">
                    { for notes.into_iter().map(|note| html! { <p class="checker-note">{ note }</p> }) }
                </div>
            }
            if let Some(label) = replace_label {
                <label class="checker-choice">
                    <input type="checkbox" checked={checker.choices.replaces_grades} onchange={link.callback(|_| Message::ToggleReplaceGrades)} />
                    { label }
                </label>
            }
            if report.book.has_other_versions() {
                <label class="checker-choice">
                    <input type="checkbox" checked={checker.choices.imports_other_versions} onchange={link.callback(|_| Message::ToggleOtherVersions)} />
                    { t!("Import students with a step from another version, without a point for it") }
                </label>
            }
        </>
    }
}

/// Renders the menu of gradebook formats, and the links that download the gradebook, the steps and
/// the programs.
fn downloads(
    report: &MarkingReport,
    import: &Import,
    chosen: Option<Lms>,
    link: &Scope<Checker>,
) -> Html {
    let lms = import.form(chosen);
    let onchange = link.callback(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Message::Choose(Lms::named(&select.value()).unwrap_or(Lms::Moodle))
    });
    let option = |form: Lms| {
        let label = match form {
            Lms::Canvas => t!("For Canvas"),
            Lms::Brightspace => t!("For Brightspace"),
            Lms::MoodleWorksheet => t!("Moodle grading worksheet"),
            _ => t!("For Moodle and others"),
        };
        html! { <option key={form.name()} value={form.name()} selected={form == lms}>{ label }</option> }
    };
    html! {
        <div class="checker-row">
            if report.has_gradebook() {
                <select aria-label={t!("Form of the gradebook")} {onchange}>
                    { for import.forms.iter().map(|(form, _)| option(*form)) }
                </select>
                if import.is_offered(lms) {
                    <a class="button strong" download="gradebook.csv" href={import.gradebook(lms).map(|file| file.url.clone())}>{ t!("Download the gradebook") }</a>
                }
            }
            <a class="button" download="steps.csv" href={report.steps.url.clone()}>{ t!("Download all steps") }</a>
            if let Some(programs) = &report.programs {
                <a class="button" download="programs.zip" href={programs.url.clone()}>{ t!("Download the programs") }</a>
            }
        </div>
    }
}

fn problems(problems: &[Problem]) -> Option<Html> {
    let count = Some(problems.len()).filter(|count| *count > 0)?;
    let item = |problem: &Problem| html! { <li><b>{ problem.place.clone() }</b>{ ": " }{ problem.cause.clone() }</li> };
    Some(html! {
        <details class="warning bad checker-problems" open=true>
            <summary>{ t!("{count:One entry|# entries} could not be read", count) }</summary>
            <ul tabindex="0">
                { for problems.iter().take(MAX_PROBLEMS).map(item) }
                if count > MAX_PROBLEMS { <li>{ t!("Only the first {most} are listed.", most = MAX_PROBLEMS) }</li> }
            </ul>
        </details>
    })
}

fn setup_warnings(report: &MarkingReport) -> Html {
    let warnings = report.book.setup_warnings().into_iter();
    html! { <>{ for warnings.map(|text| html! { <p class="warning bad">{ text }</p> }) }</> }
}

/// Warns if a result code has steps that belong to none of the known lessons.
fn unknown_steps(report: &MarkingReport) -> Option<Html> {
    let mut marks = report
        .book
        .students
        .iter()
        .flat_map(|student| &student.marks);
    let example_step = marks
        .find(|mark| mark.finding == Finding::Unknown)?
        .step
        .clone();
    Some(html! {
        <p class="warning">{ t!("Some steps are unknown and earn no points, such as {some}. Add the file of the lesson that they belong to.", some = example_step) }</p>
    })
}
