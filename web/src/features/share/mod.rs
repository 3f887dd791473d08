//! The share dialog, which turns the run, or the open page of the course, into a link.
//!
//! The link is offered in several formats, such as plain text, HTML, Markdown or a QR code, and the
//! user chooses what it restores. Playback continues behind the dialog, so the time and layout are
//! captured in a `ViewSnapshot` when the dialog opens.
//!
//! A link is not possible if the run is too long or the page is a local file. The dialog then
//! suggests saving a file instead.

mod code;
mod figure;
mod line;
mod options;
mod picture;
mod preview;
mod remark;

use crate::browser::icons::icon;
use crate::browser::{loader, window};
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::dialog::{
    copy_callback, dismissed, if_valid, link_warnings, use_cleared_by, use_dialog,
};
use crate::widgets::qr::{self, QrState};
use js_sys::{Function, Object, Reflect};
use options::ShareOptions;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::{t, text};
use quorumscope_model::action::UiAction;
use quorumscope_model::address::link_view::LinkView;
use quorumscope_model::address::share::{self, FigureOptions, Format};
use quorumscope_model::study::{Phase, Study};
use quorumscope_model::ui::{Dialog, EditorStart};
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs && context.view.ui.may_open(Dialog::Share))
            .then(|| html! { <Share ..context.clone() /> })
    }
}

/// The dialog's state.
struct ShareState {
    chosen: UseStateHandle<ShareOptions>,
    /// The QR code.
    code: QrState,
    /// The result of copying or sharing.
    status: UseStateHandle<String>,
}

/// Returns the dialog's state. Opening the dialog clears the QR code, the status and the options
/// that applied only to the previous run.
#[hook]
fn use_sharing(view: &View, open: bool) -> ShareState {
    let sharing = ShareState {
        chosen: use_state(ShareOptions::default),
        code: use_state(|| None),
        status: use_state(String::new),
    };
    let status = sharing.status.clone();
    let code = sharing.code.clone();
    let chosen = sharing.chosen.clone();
    let scenario = Rc::clone(&view.scenario);
    let preset = view.preset;
    let handover = view.ui.side.handover().cloned();
    use_effect_with(open, move |_| {
        let address = handover.unwrap_or_else(|| loader::initial_address().into());
        let figure = FigureOptions::initial(&address, &scenario, preset);
        chosen.set(chosen.for_another_run(figure));
        status.set(String::new());
        code.set(None);
    });
    sharing
}

/// The time and the view at the moment the dialog opened.
struct ViewSnapshot {
    now: Time,
    /// Whether the sender has paused at that time, or has gone to it.
    is_chosen: bool,
    shown: LinkView,
    /// Where a link begins by default, if it is to show a failure.
    before_failure: Option<Time>,
}

#[hook]
fn use_snapshot(view: &View, open: bool) -> Rc<ViewSnapshot> {
    use_memo(open, |_| {
        let now = view.present.now;
        ViewSnapshot {
            now,
            is_chosen: view.clock.is_moment_chosen,
            shown: LinkView::of(&view.ui, &view.scenario, &view.clock, now),
            before_failure: view.clock.before_failure,
        }
    })
}

/// Returns the page of the course that is shared, or `None` if only the run is shared.
fn shared_page<'a>(view: &'a View, chosen: &ShareOptions) -> Option<&'a Study> {
    view.ui
        .place
        .study
        .as_ref()
        .filter(|_| !(chosen.run_alone && offers_run_alone(view)))
}

/// Returns the state of the course, if its open step has a run whose script is not secret.
fn step_with_run(view: &View) -> Option<&Study> {
    let study = view.ui.place.study.as_ref()?;
    let has_run = study.runs.given.is_some() && !study.step()?.withheld;
    (has_run && view.ui.allows(Fact::Script)).then_some(study)
}

/// Returns whether the open step's run may be shared alone, because the step asks nothing more
/// about it. A step counts as answered while its run is still playing.
fn offers_run_alone(view: &View) -> bool {
    step_with_run(view).is_some_and(|study| {
        view.ui.allows(Fact::Future) || matches!(study.phase, Phase::Running(_))
    })
}

/// Renders the checkbox for sharing only a step's run, or says when that will become possible.
fn run_alone(view: &View, sharing: &ShareState) -> Html {
    match step_with_run(view) {
        None => Html::default(),
        Some(_) if offers_run_alone(view) => {
            html! { <div class="boxes">{ options::run_alone(sharing) }</div> }
        }
        Some(_) => {
            html! { <p class="hint">{ t!("Once you have answered, you can also share the run alone.") }</p> }
        }
    }
}

/// Returns the link with the selected options, or the reason why there is none. The link is empty
/// while the dialog is closed.
#[hook]
fn use_link(
    view: &View,
    open: bool,
    snapshot: &ViewSnapshot,
    chosen: &ShareOptions,
) -> Rc<Result<String, &'static str>> {
    let page = shared_page(view, chosen)
        .filter(|_| open)
        .map(Study::shared_link);
    use_memo(
        (open, view.link.clone(), page, chosen.clone()),
        |(open, run, page, chosen)| {
            let shown = chosen.view(snapshot);
            match window::home().filter(|_| *open) {
                // `page` is `None` for a run, and `Some(None)` for a page whose lessons do not fit
                // in a link.
                Some(home) => match page {
                    Some(Some(page)) => Ok(share::lesson_link(
                        &home,
                        page,
                        shown.language,
                        chosen.is_markup(),
                    )),
                    Some(None) => Err(LESSON_TOO_LONG),
                    None if chosen.is_figure() => {
                        share::figure_link(&home, run, &shown, &chosen.figure).map_err(|_| TOO_LONG)
                    }
                    None => share::with_remark(run, snapshot.now, &chosen.figure.caption)
                        .and_then(|run| share::link(&home, &run, &shown, chosen.frame()))
                        .map_err(|_| TOO_LONG),
                },
                None if *open => Err(LOCAL_FILE),
                None => Ok(String::new()),
            }
        },
    )
}

/// Returns the link's title and description. For an exercise, they do not reveal the faults.
fn title_and_description(view: &View, chosen: &ShareOptions) -> (String, String) {
    if let Some(study) = shared_page(view, chosen) {
        return (study.title.to_string(), format!("{}.", study.title));
    }
    if chosen.frame().is_some_and(|frame| frame.exercise) {
        let title = t!(
            "What happens here? {system}",
            system = view.scenario.spec.title
        );
        (title.clone(), format!("{title}."))
    } else {
        (view.title(), view.description())
    }
}

const TOO_LONG: &str = text!(
    "With all its actions, this run is too long for a link. Share it as a file: whoever opens it \
        sees the same run, event for event."
);
const LESSON_TOO_LONG: &str = text!("These lessons are too long for a link. Share their files.");

const LOCAL_FILE: &str = text!(
    "This page is a local file, so a link would not work for others. Share the run as a file: \
        any Quorumscope page opens it."
);

/// Says what is shared, or why it is `refused`.
fn heading(view: &View, is_page: bool, refused: Option<&'static str>) -> Html {
    let (title, lead) = if is_page {
        (
            t!("Share this page"),
            t!("The link opens this page of the course, without your name and your answers."),
        )
    } else {
        (
            t!("Share this run"),
            t!("The link contains the whole run: whoever opens it sees the same, event for event."),
        )
    };
    let name = view.run_id().filter(|_| !is_page && refused.is_none());
    html! {
        <>
            <h2 id="share-title" tabindex="-1">{ title }</h2>
            <p class="lead">{ refused.map_or(lead, t) }
                <span hidden={name.is_none()}>{ " " }{ t!("It is {name}.", name = name.unwrap_or_default()) }</span></p>
        </>
    }
}

/// Renders the text to copy, with its buttons. A `text` of `None` means that the still picture of a
/// figure is being drawn.
#[hook]
fn use_output(
    dialog: &NodeRef,
    sharing: &ShareState,
    name: Format,
    text: Option<String>,
    link: &str,
    on_share: Callback<MouseEvent>,
) -> Html {
    let ShareState { code, status, .. } = sharing;
    let field = use_node_ref();
    let is_drawing = text.is_none();
    let text = text.unwrap_or_default();
    use_cleared_by(text.clone(), status);
    let setter = status.clone();
    let on_error = Callback::from(move |text| setter.set(text));
    let copy = copy_callback(name.title(), &field, status);
    let onclick = (!is_drawing).then(|| if_valid(dialog, on_error, copy));
    let placeholder = is_drawing.then(|| t!("Drawing the picture…"));
    html! {
        <>
            <textarea ref={field} id="share-text" readonly=true rows="4" aria-label={t(name.title())} aria-busy={is_drawing.to_string()} {placeholder} value={text} />
            <div class="menu">
                <button type="button" class="button strong" aria-disabled={is_drawing.then_some("true")} {onclick}>{ t!("Copy") }</button>
                <button type="button" class="button" hidden={!has_web_share()} onclick={on_share}>{ t!("Send with…") }</button>
                <button type="button" class="button" aria-expanded={code.is_some().to_string()} onclick={qr::draw(link, code)}>{ t!("QR code") }</button>
            </div>
        </>
    }
}

/// The share dialog.
#[component]
fn Share(context: &PageContext) -> Html {
    let image = use_state_eq(|| None::<String>);
    let written = use_state_eq(|| None::<figure::Written>);
    let view = &context.view;
    let open = view.ui.place.dialog == Some(Dialog::Share);
    let dialog = use_dialog(open);
    let sharing = use_sharing(view, open);
    let snapshot = use_snapshot(view, open);
    let is_page = shared_page(view, &sharing.chosen).is_some();
    let chosen = &sharing.chosen.applied_to(is_page);
    // Build the link, or find out why there is none.
    let link = use_link(view, open, &snapshot, chosen);
    let (link, refused) = match &*link {
        Ok(link) => (link.as_str(), None),
        Err(why) => ("", Some(*why)),
    };
    let has_no_link = refused.is_some();
    let has_link = !link.is_empty();
    let (title, description) = title_and_description(view, chosen);
    let form = chosen.format(is_page);
    let size = chosen.size(&snapshot);
    // A figure's still picture is drawn in the background. A picture for an earlier link is
    // ignored.
    let has_still = chosen.is_drawn();
    let result = written
        .as_ref()
        .filter(|(drawn_link, _)| has_still && drawn_link == link);
    let drawn = result.and_then(|(_, result)| result.as_ref().ok());
    let failure = result.and_then(|(_, result)| result.clone().err());
    let (line, saver) = line::use_line(drawn.filter(|_| chosen.is_line()));
    let plain = || share::format_link(form, link, &title, &description, size, image.as_deref());
    // Choose the text to copy, which is `None` while the still picture is not ready.
    let text = match form {
        _ if !has_still => Some(plain()),
        _ if failure.is_some() => Some(String::new()),
        _ if chosen.is_line() => line,
        Format::Markdown => drawn.map(|drawn| drawn.iframe.clone()),
        _ => drawn.map(|drawn| drawn.html.clone()),
    };
    let is_picture = form == Format::Picture;
    let output_format = if is_picture { Format::Markdown } else { form };
    let on_share = web_share(title, description, link.to_owned(), sharing.status.clone());
    let output = use_output(&dialog, &sharing, output_format, text, link, on_share);
    let is_framed = chosen.is_markup() || chosen.is_figure();
    let has_preview = is_framed && !is_page && link.starts_with(&window::base_url());
    let editor = Dialog::Editor(EditorStart::Form);
    html! {
        <dialog ref={dialog} class="share" aria-labelledby="share-title" oncancel={dismissed(context)} onclose={dismissed(context)}>
            { heading(view, is_page, refused) }
            { run_alone(view, &sharing) }
            if !is_page { { remark::field(&sharing, !has_no_link) } }
            <button type="button" class="button strong" hidden={!has_no_link || is_page} onclick={context.on(UiAction::ShowDialog(Some(Dialog::Files)))}>{ t!("Save as a file…") }</button>
            <div hidden={has_no_link}>
                <div class="menu" role="group" aria-label={t!("Format")}>{ options::forms(&sharing, is_page) }</div>
                if !is_page { { figure::kinds(&sharing) } }
                if has_link && chosen.is_figure() { { figure::fields(view, &sharing) } }
                <div class="boxes" hidden={is_page} role="group" aria-label={t!("Also include in the link")}>{ options::boxes(&sharing, &snapshot) }</div>
                { options::frame(&sharing, size, is_page) }
                if has_link && is_picture { <picture::Picture context={context.clone()} moment={snapshot.now} image={image.clone()} /> }
                if has_link && has_still { <figure::Writer context={context.clone()} link={link.to_owned()} {written} /> }
                if let Some(why) = failure { <p class="warning" role="alert">{ why }</p> }
                { saver }
                <div hidden={is_picture && image.is_none()}>{ output }</div>
                <p class="said" role="status">{ (*sharing.status).clone() }</p>
                { code::qr(&sharing.code, &sharing.chosen) }
                if has_preview { <preview::Preview link={link.to_owned()} {size} /> }
                { link_warnings(link) }
            </div>
            <p class="end">
                <button type="button" class="button" hidden={is_page || !view.ui.may_open(editor)} onclick={context.on(UiAction::ShowDialog(Some(editor)))}>{ icon("edit") }{ t!("Add a title or notes") }</button>
                <button type="button" class="button" onclick={context.on(UiAction::ShowDialog(None))}>{ t!("Close") }</button>
            </p>
        </dialog>
    }
}

/// Returns `navigator` and its `share` function, if the browser has one.
fn web_share_api() -> Option<(JsValue, Function)> {
    let navigator: JsValue = web_sys::window()?.navigator().into();
    let share = Reflect::get(&navigator, &"share".into()).ok()?;
    Some((navigator, share.dyn_into().ok()?))
}

fn has_web_share() -> bool {
    web_share_api().is_some()
}

/// Returns a callback that opens the browser's own share sheet, and reports the result in `status`.
fn web_share(
    title: String,
    text: String,
    link: String,
    status: UseStateHandle<String>,
) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let share_data = Object::new();
        for (name, value) in [("title", &title), ("text", &text), ("url", &link)] {
            let _: Result<bool, JsValue> = Reflect::set(&share_data, &name.into(), &value.into());
        }
        let promise = web_share_api()
            .and_then(|(navigator, share)| share.call1(&navigator, &share_data).ok());
        let status = status.clone();
        spawn_local(async move {
            let is_sent = match promise {
                Some(js_promise) => JsFuture::from(js_sys::Promise::resolve(&js_promise))
                    .await
                    .is_ok(),
                None => false,
            };
            let message = if is_sent {
                t!("Shared.")
            } else {
                t!("Not shared.")
            };
            status.set(message.into());
        });
    })
}
