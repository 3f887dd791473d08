//! The files dialog, which exports and imports runs.
//!
//! The dialog shows a card for each format in `formats`, with options for the time range, the size
//! of figures and compression. One export runs at a time, in the background, and can be cancelled.
//! `save` makes the files, and `load` opens what the user brings.
//!
//! The feature also lends its pictures, snippets and printouts to other features, as insets.

mod animation;
mod formats;
mod lesson_import;
mod load;
mod names;
mod offline;
mod pictures;
mod save;
mod snippet;
mod write_lesson;

use crate::browser::theme::Theme;
use crate::browser::{film, gzip, print, transfer};
use crate::features::{Feature, Inset, Slot};
use crate::widgets::dialog::{copy_callback, dismissed, if_valid, use_dialog};
use crate::widgets::{Choice, NumberField, PageContext, collapsible};
use formats::{EXPORT_FORMATS, ExportFormat};
use load::Importer;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::{t, text};
use quorumscope_export::{Size, Stretch, exercise, supports};
use quorumscope_model::action::UiAction;
use quorumscope_model::action::commands::MORE_FORMATS;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::Dialog;
use quorumscope_session::visibility::Fact;
use save::{ExportOptions, ExportedFile};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Importer)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs && context.view.ui.may_open(Dialog::Files))
            .then(|| html! { <Files ..context.clone() /> })
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        match inset {
            Inset::Pictures(context, on_image) => Some(html! {
                <pictures::Pictures context={context.clone()} on_image={on_image.clone()} />
            }),
            Inset::Snippet(context, link, on_written)
            | Inset::Printout(context, link, on_written) => {
                let figure = &context.view.figure;
                let mut scenario = context.view.whole_scenario();
                // The author's commentary is true only of the author's run, so drop it once the
                // figure has been changed.
                if figure
                    .as_ref()
                    .is_some_and(|figure_view| figure_view.original.is_some())
                {
                    scenario = Rc::new(scenario.without_commentary());
                }
                let shown = matches!(inset, Inset::Printout(..)).then(|| Rc::clone(&context.view));
                Some(html! {
                    <snippet::SnippetWriter {scenario} {shown} link={link.to_owned()} on_written={on_written.clone()} />
                })
            }
            _ => None,
        }
    }

    fn paint(&self, state: &mut State, _: &Rc<Theme>) {
        film::note_paint(state);
    }
}

/// The current export's cancellation flag. Each export has its own, so that the next cannot reset
/// it.
type CancelToken = Rc<RefCell<Rc<Cell<bool>>>>;

/// The state of the export.
#[derive(Clone, PartialEq)]
enum ExportJob {
    Idle,
    Running(&'static str, f64),
    Done(Rc<ExportedFile>),
    Failed(String),
}

/// The files dialog.
#[component]
fn Files(context: &PageContext) -> Html {
    let job = use_state_eq(|| ExportJob::Idle);
    let cancel_token: CancelToken = use_mut_ref(Rc::default);
    let chosen_range = use_state(|| None::<(f64, f64)>);
    let open = context.view.ui.place.dialog == Some(Dialog::Files);
    let dialog = use_dialog(open);
    {
        // Closing the dialog cancels the export and removes the printed figure.
        let job = job.clone();
        let cancel_token = Rc::clone(&cancel_token);
        use_effect_with(open, move |open| {
            if !open {
                cancel_token.borrow().set(true);
                print::remove_figure();
                job.set(ExportJob::Idle);
            }
        });
    }

    let compress = use_state(|| false);
    let toggle_compress = {
        let compress = compress.clone();
        Callback::from(move |_: Event| compress.set(!*compress))
    };
    let other_run = use_state(|| None);
    let size = use_state(|| None);
    let saved = &saved(context, *other_run);
    let whole_range = full_range(saved);
    // Playback may have continued into the part of the run that only repeats. By default the range
    // ends before that part, which would fill most of a diagram.
    let repeats_from = saved
        .view
        .clock
        .repeats_from
        .filter(|_| other_run.is_none());
    let (from, to) = chosen_range.unwrap_or((0.0, repeats_from.map_or(whole_range.1, Time::ms)));
    let options = options(from, to, *size, *compress);
    let busy = matches!(*job, ExportJob::Running(..));
    let card = |format: &'static ExportFormat| {
        let job_handle = job.clone();
        let refuse = Callback::from(move |why| job_handle.set(ExportJob::Failed(why)));
        let on_screen = format.is_on_screen();
        let source_run = if on_screen { context } else { saved };
        let export = start_export(source_run, format, options, &job, &cancel_token);
        // Use `aria-disabled`, because a button that is really disabled loses the keyboard focus.
        let onclick = (!busy).then(|| if_valid(&dialog, refuse, export));
        html! {
            <button key={format.name} type="button" class="card" aria-disabled={busy.to_string()} {onclick}><b>{ t(format.title) }</b><span>{ t(format.description) }</span></button>
        }
    };
    html! {
        <dialog ref={dialog.clone()} class="files" aria-labelledby="files-title" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <h2 id="files-title" tabindex="-1">{ t!("Files") }</h2>
            { import_section(context) }
            <write_lesson::WriteLesson ..context.clone() />
            if open { <offline::Offline /> }
            <h3>{ t!("Time range to save") }</h3>
            { run_selector(context, &other_run) }
            { range_fields(saved, from, to, whole_range, &chosen_range) }
            { size_selector(&size) }
            <label class="box" hidden={!gzip::is_supported()}><input type="checkbox" checked={*compress} onchange={toggle_compress} />{ t!("Compress text files with gzip (this page can open them)") }</label>
            if open { { offers(context, saved, &card) } }
            { outcome(&job, &cancel_token) }
            <p class="end"><button type="button" class="button" onclick={context.on(UiAction::ShowDialog(None))}>{ t!("Close") }</button></p>
        </dialog>
    }
}

/// Renders the cards of the most useful formats, followed by the others in groups behind *More
/// formats*.
fn offers(
    context: &PageContext,
    saved: &PageContext,
    card: &dyn Fn(&'static ExportFormat) -> Html,
) -> Html {
    let mut featured = Vec::new();
    let mut groups = Vec::new();
    for (title, formats) in EXPORT_FORMATS {
        if !supports(saved.view.scenario.spec, formats[0].name) {
            continue;
        }
        let offered = formats
            .iter()
            .filter(|format| is_offered(format, context, saved));
        let (featured_here, rest): (Vec<_>, Vec<_>) =
            offered.partition(|format| format.is_featured());
        featured.extend(featured_here);
        if !rest.is_empty() {
            groups.push(html! {
                <section key={title}><h3>{ t(title) }</h3><div class="cards">{ for rest.into_iter().map(card) }</div></section>
            });
        }
    }
    let more = html! { <div class="offers">{ for groups }</div> };
    html! {
        <>
            <h3>{ t!("Save as") }</h3>
            <div class="cards featured">{ for featured.into_iter().map(card) }</div>
            { collapsible(context, MORE_FORMATS, t!("More formats"), more) }
        </>
    }
}

fn options(from: f64, to: f64, size: Option<Size>, compress: bool) -> ExportOptions {
    let from = instant(from);
    let to = instant(to);
    ExportOptions {
        range: Stretch { from, to },
        size,
        compress,
        is_paced: false,
    }
}

/// Returns whether `format` can be offered for the run to export, which is `saved`.
fn is_offered(format: &ExportFormat, context: &PageContext, saved: &PageContext) -> bool {
    // The open chart belongs to the main run, so the comparison run cannot export it.
    let is_main = Rc::ptr_eq(&saved.view, &context.view);
    match format.name {
        "stage-svg" | "stage-png" | "story-svg" | "story-png" | "diagram-png" => true,
        name if !context.view.ui.allows(Fact::Script) => exercise::variant_of(name).is_some(),
        "reason-svg" => context.view.explanation.is_some(),
        name if name.starts_with("chart") => {
            !saved.view.charts().is_empty() && (is_main || !format.is_on_screen())
        }
        name => supports(saved.view.scenario.spec, name),
    }
}

/// Renders the menu for the target size of figures.
fn size_selector(size: &UseStateHandle<Option<Size>>) -> Html {
    let options: [(AttrValue, AttrValue); 3] = [
        ("any".into(), t!("As large as needed").into()),
        (Size::Slide.name().into(), t!("Slide (1280 × 720)").into()),
        (Size::Column.name().into(), t!("A4 column (115 mm)").into()),
    ];
    let value = size.map_or("any", Size::name);
    let size = size.clone();
    let change = Callback::from(move |name: String| size.set(Size::find(&name)));
    let hint = t!("For the stage, the reason, the space-time diagram and exam sheets.");
    html! { <Choice id="figure-size" label={t!("Size of figures")} options={Rc::from(options.as_slice())} {value} {hint} {change} /> }
}

/// Returns the context of the run to export: the comparison run with the index `other`, or else the
/// main run.
fn saved(context: &PageContext, other: Option<usize>) -> PageContext {
    let other = other.and_then(|index| context.view.comparison_view(index));
    PageContext {
        view: other.map_or_else(|| Rc::clone(&context.view), Rc::new),
        act: context.act.clone(),
    }
}

/// Renders the menu that chooses which run to export, if there is a comparison run.
fn run_selector(context: &PageContext, other: &UseStateHandle<Option<usize>>) -> Option<Html> {
    const OTHERS: [&str; 2] = ["other", "third"];
    context.view.comparison.as_ref()?;
    let main = (context.view.compared_system()).unwrap_or_else(|| t!("This run"));
    let mut options: Vec<(AttrValue, AttrValue)> = vec![("this".into(), main.into())];
    let others = OTHERS.into_iter().zip(context.view.compared_runs());
    options.extend(others.map(|(name, run)| (name.into(), run.title.clone().into())));
    let chosen = other.and_then(|index| options.get(index + 1));
    let value = chosen.unwrap_or(&options[0]).0.clone();
    let other = other.clone();
    let change = Callback::from(move |chosen: String| {
        other.set(OTHERS.iter().position(|name| *name == chosen));
    });
    let hint = t!("The stage and its animation show every run; the story shows the first.");
    Some(
        html! { <Choice id="saved-run" label={t!("Diagrams and data of")} options={Rc::from(options.as_slice())} {value} {hint} {change} /> },
    )
}

/// Returns the time range of the whole run, in milliseconds.
fn full_range(context: &PageContext) -> (f64, f64) {
    let clock = &context.view.clock;
    let end = if clock.complete {
        clock.horizon
    } else {
        context.view.scenario.until
    };
    (0.0, end.ms())
}

fn instant(ms: f64) -> Time {
    Time::ZERO + Span::try_from_ms(ms).unwrap_or(Span::ZERO)
}

/// Returns the name and time range of the selected request, or else of the latest one. A request
/// that is still open lasts until `end`.
fn this_request(context: &PageContext, end: f64) -> Option<(String, (f64, f64))> {
    let request = context.view.focused_request()?;
    let answered = request.response.map(|(at, _)| at);
    let ended_at = answered.or(request.failed.map(|(at, _)| at));
    let to = ended_at.map_or(end, Time::ms);
    let name = context.view.with_operations(&request.op.to_string());
    Some((name, (request.at.ms(), to)))
}

/// Renders the fields for the time range, and three buttons for common ranges.
fn range_fields(
    context: &PageContext,
    from: f64,
    to: f64,
    full_range: (f64, f64),
    chosen: &UseStateHandle<Option<(f64, f64)>>,
) -> Html {
    let set = |value: Option<(f64, f64)>| {
        let chosen = chosen.clone();
        Callback::from(move |_: MouseEvent| chosen.set(value))
    };
    let [left, right] = context.view.diagram_range();
    // Convert microseconds to milliseconds with one decimal.
    let tenths = |micros: f64| (micros / 100.0).round() / 10.0;
    let visible_range = (tenths(left), tenths(right).min(full_range.1));
    let request = this_request(context, full_range.1);
    let (name, request_range) = request.unzip();
    let request_label = match name {
        Some(name) => t!("Only {name}", name),
        None => t!("Only one request").into(),
    };
    let max = context.view.scenario.until.ms();
    let change = |edit: fn((f64, f64), f64) -> (f64, f64)| {
        let chosen = chosen.clone();
        Callback::from(move |ms| chosen.set(Some(edit((from, to), ms))))
    };
    html! {
        <div class="stretch">
            <NumberField id="span-from" label={t!("From")} value={from} min={0.0} max={max} step={0.001} unit="ms" change={change(|(_, to), ms| (ms, to))} />
            <NumberField id="span-to" label={t!("Until")} value={to} min={0.0} max={max} step={0.001} unit="ms" change={change(|(from, _), ms| (from, ms))} />
            <button type="button" class="button" onclick={set(Some(full_range))}>{ t!("Whole run") }</button>
            <button type="button" class="button" disabled={request_range.is_none()} onclick={set(request_range)}>{ request_label }</button>
            <button type="button" class="button" disabled={visible_range.0 >= visible_range.1} onclick={set(Some(visible_range))}>{ t!("Visible in the diagram") }</button>
        </div>
    }
}

/// Returns a callback that exports a file, downloads it and reports the result in `job`.
fn start_export(
    context: &PageContext,
    format: &'static ExportFormat,
    options: ExportOptions,
    job: &UseStateHandle<ExportJob>,
    stop: &CancelToken,
) -> Callback<MouseEvent> {
    let context = context.clone();
    let job = job.clone();
    let stop = Rc::clone(stop);
    Callback::from(move |_| {
        let is_cancelled = Rc::new(Cell::new(false));
        stop.replace(Rc::clone(&is_cancelled));
        job.set(ExportJob::Running(format.title, 0.0));
        let context = context.clone();
        let job = job.clone();
        spawn_local(async move {
            let job_handle = job.clone();
            let cancel_flag = Rc::clone(&is_cancelled);
            let progress = Rc::new(move |fraction: f64| {
                if !cancel_flag.get() {
                    job_handle.set(ExportJob::Running(format.title, fraction));
                }
                !cancel_flag.get()
            });
            let result = save::export_file(&context, format, options, progress).await;
            if is_cancelled.get() {
                // The export was cancelled, so `job` may already belong to a newer export.
                return;
            }
            job.set(match result {
                Ok(result) => ExportJob::Done(Rc::new(result)),
                Err(why) => ExportJob::Failed(format!("{}: {why}", t(format.title))),
            });
        });
    })
}

/// Renders the export's status. If the download may have been blocked, also shows the file in the
/// page.
fn outcome(job: &UseStateHandle<ExportJob>, stop: &CancelToken) -> Html {
    let message = match &**job {
        ExportJob::Idle => String::new(),
        ExportJob::Running(title, fraction) if *fraction > 0.0 => {
            format!("{}: {:.0} %", t(title), fraction * 100.0)
        }
        ExportJob::Running(title, _) => t!("{title}: working…", title),
        ExportJob::Done(made) => made.description(),
        ExportJob::Failed(why) => why.clone(),
    };
    let is_running = matches!(**job, ExportJob::Running(..));
    let has_failed = matches!(**job, ExportJob::Failed(_));
    let cancel = {
        let job = job.clone();
        let stop = Rc::clone(stop);
        Callback::from(move |_: MouseEvent| {
            stop.borrow().set(true);
            job.set(ExportJob::Idle);
        })
    };
    let inline_file = match &**job {
        ExportJob::Done(made) if !made.downloaded => html! { <Inline {made} /> },
        _ => html! { <div hidden=true></div> },
    };
    html! {
        <div class={classes!("outcome", has_failed.then_some("bad"))} hidden={**job == ExportJob::Idle}>
            <p role="status">{ message }</p>
            <button type="button" class="button" hidden={!is_running} onclick={cancel}>{ t!("Cancel") }</button>
            { inline_file }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct InlineProps {
    made: Rc<ExportedFile>,
}

/// A file shown in the page, to copy or to save by hand.
#[component]
fn Inline(props: &InlineProps) -> Html {
    let field = use_node_ref();
    let status = use_state(String::new);
    let made = &props.made;
    let onclick = copy_callback(text!("The file"), &field, &status);
    let url = made.url.clone();
    html! {
        <div class="inline">
            <textarea ref={field} readonly=true rows="6" aria-label={made.name.clone()} hidden={made.text.is_none()} value={made.text.clone().unwrap_or_default()} />
            <img src={url.clone()} alt={made.name.clone()} hidden={!made.mime.starts_with("image/")} />
            <div class="menu">
                <button type="button" class="button" hidden={made.text.is_none()} {onclick}>{ t!("Copy") }</button>
                <a class="button" href={url} target="_blank" rel="noopener">{ t!("Open in a new tab") }</a>
            </div>
            <p role="status">{ (*status).clone() }</p>
        </div>
    }
}

/// Renders the import controls: a file picker and a field to paste into.
fn import_section(context: &PageContext) -> Html {
    let field = NodeRef::default();
    let onchange = {
        let context = context.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            if let Some(files) = input.files() {
                load::files(context.clone(), transfer::files(&files));
            }
            // Clear the input, so that choosing the same file again fires `change`.
            input.set_value("");
        })
    };
    let onclick = {
        let context = context.clone();
        let field = field.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(area) = field.cast::<HtmlTextAreaElement>() {
                load::text(
                    context.clone(),
                    text!("The pasted text").into(),
                    area.value(),
                );
            }
        })
    };
    html! {
        <section class="incoming" aria-label={t!("Open a run")} hidden={context.view.ui.mode.locked}>
            <h3>{ t!("Open a scenario, a lesson, a recorded run or a link") }</h3>
            <div class="menu">
                <label class="button strong" for="file-in">{ t!("Choose a file…") }<input id="file-in" class="visually-hidden" type="file" multiple=true accept=".json,.jsonc,.json5,.yaml,.yml,.md,.markdown,.txt,.jsonl,.gz,.png,.jpg,.jpeg,.gif,.webp,.svg,application/json" {onchange} /></label>
                <span class="hint">{ t!("or drop one anywhere on the page, or paste with Ctrl+V") }</span>
            </div>
            <details>
                <summary>{ t!("Paste it here") }</summary>
                <textarea ref={field} rows="3" aria-label={t!("A scenario as YAML or JSON, a recorded run or a link")} spellcheck="false" />
                <button type="button" class="button" {onclick}>{ t!("Open") }</button>
            </details>
        </section>
    }
}
