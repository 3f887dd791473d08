//! The share dialog's options, and the controls that set them.
//!
//! `ShareOptions` holds what the user has chosen. Its methods work out what follows from those
//! choices, such as whether a figure is shared, where the link begins to play, and how large a
//! frame is.

use super::{ShareState, ViewSnapshot};
use crate::widgets::NumberField;
use crate::widgets::qr::QrState;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_model::address::link_view::{KeptParts, LinkView};
use quorumscope_model::address::share::{FigureOptions, Format, Frame, TWIN_HEIGHT};
use quorumscope_model::ui::BottomPanel;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The way in which a run is embedded in a web page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Embedding {
    /// A figure with its still, which needs a script.
    Figure,
    /// A figure in an iframe.
    FigureFrame,
    /// The player in an iframe.
    Player,
}

/// The way in which a run is embedded in Markdown notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InNotes {
    /// A picture that links to the live figure.
    Picture,
    /// The figure in an iframe.
    Frame,
    /// A link to the run.
    Link,
}

/// The options selected in the dialog.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ShareOptions {
    /// Whether the link restores the time; `None` until the user has chosen.
    pub(super) moment: Option<bool>,
    /// Whether the link restores the layout. `selection` says the same of the selection.
    pub(super) tabs: bool,
    pub(super) selection: bool,
    /// The height of a frame, once the user has typed one.
    pub(super) height: Option<u16>,
    /// Whether the link opens in embed mode, which shows only the run.
    pub(super) embed: bool,
    /// Whether the run of a step is shared, and not the step.
    pub(super) run_alone: bool,
    /// The share format.
    pub(super) form: Format,
    /// Whether the rare formats are offered too.
    pub(super) offers_rare: bool,
    /// The embedding options.
    pub(super) frame: Frame,
    pub(super) embedding: Embedding,
    pub(super) in_notes: InNotes,
    /// The options of a figure. Its caption also serves as the sender's remark in every other
    /// format.
    pub(super) figure: FigureOptions,
}

impl Default for ShareOptions {
    fn default() -> Self {
        Self {
            moment: None,
            tabs: true,
            selection: true,
            height: None,
            embed: false,
            run_alone: false,
            form: Format::Link,
            offers_rare: false,
            frame: Frame::default(),
            embedding: Embedding::Figure,
            in_notes: InNotes::Picture,
            figure: FigureOptions::default(),
        }
    }
}

impl ShareOptions {
    fn has_moment(&self, snapshot: &ViewSnapshot) -> bool {
        self.has_note() || self.moment.unwrap_or(snapshot.is_chosen)
    }

    /// Returns whether the sender's remark becomes a note in the run. The link must then open at
    /// the note's moment.
    fn has_note(&self) -> bool {
        !self.is_figure() && !self.figure.caption.trim().is_empty()
    }

    /// Returns the options for the next time that the dialog opens, when the run may be a different
    /// one.
    pub(super) fn for_another_run(&self, figure: FigureOptions) -> Self {
        Self {
            moment: None,
            figure,
            ..self.clone()
        }
    }

    /// Returns the options that are in effect. A page of the course cannot be shared as a figure.
    pub(super) fn applied_to(&self, is_page: bool) -> Self {
        let mut applied = self.clone();
        if is_page {
            (applied.embedding, applied.in_notes) = (Embedding::Player, InNotes::Link);
        }
        applied
    }

    /// Returns whether a figure is shared, in any format.
    pub(super) fn is_figure(&self) -> bool {
        self.form == Format::WebPage && self.embedding != Embedding::Player
            || self.form == Format::Markdown && self.in_notes != InNotes::Link
    }

    /// Returns whether the format needs the figure's still picture, or the short link that is
    /// written with it.
    pub(super) fn is_drawn(&self) -> bool {
        self.is_figure() && (self.form == Format::Markdown || self.embedding == Embedding::Figure)
    }

    /// Returns whether the figure is shared as a line of Markdown with a linked picture.
    pub(super) fn is_line(&self) -> bool {
        self.form == Format::Markdown && self.in_notes == InNotes::Picture
    }

    fn is_exercise(&self) -> bool {
        self.frame().is_some_and(|frame| frame.exercise)
    }

    /// Returns the time just before the failure, if the link is to start playing there. An exercise
    /// never does, since that would give the fault away.
    fn start(&self, snapshot: &ViewSnapshot) -> Option<Time> {
        snapshot
            .before_failure
            .filter(|_| !self.has_moment(snapshot) && !self.is_exercise() && !self.is_figure())
    }

    /// Returns the view that the link restores.
    pub(super) fn view(&self, snapshot: &ViewSnapshot) -> LinkView {
        let kept = |moment| {
            snapshot.shown.clone().keeping(KeptParts {
                moment,
                tabs: self.tabs,
                selection: self.selection,
            })
        };
        match self.start(snapshot) {
            Some(start) => kept(true).playing_from(start),
            // Set the moment explicitly. A view omits a moment at the start of a run, and the link
            // would then play past the note.
            None if self.has_note() => LinkView {
                moment: Some(snapshot.now),
                ..kept(true)
            },
            None if self.has_moment(snapshot) => kept(true),
            None if self.is_exercise() => kept(false),
            None => kept(true).playing_to_rest(),
        }
    }

    /// Returns the size of the frame. A table, such as that of the failure models, needs extra room
    /// below the stage.
    pub(super) fn size(&self, snapshot: &ViewSnapshot) -> (u16, u16) {
        const WITH_TABLE: u16 = 960;
        if self.is_figure() {
            let (width, default_height) = Frame::default().size;
            let twin = self.figure.twin(&snapshot.shown);
            return (width, twin.map_or(default_height, |_| TWIN_HEIGHT));
        }
        let panel = self.view(snapshot).tabs.bottom;
        let has_table = panel.is_some_and(BottomPanel::has_own_runs) && !self.is_exercise();
        let (width, default_height) = self.frame.size;
        (
            width,
            self.height.unwrap_or(if has_table {
                WITH_TABLE
            } else {
                default_height
            }),
        )
    }

    /// Returns the embedding options, if the link is for a frame.
    pub(super) fn frame(&self) -> Option<&Frame> {
        // A picture shows the stage as it is, so it cannot hide the faults as an exercise does.
        let framed = self.embed && self.form != Format::Picture || self.is_markup();
        (framed && !self.is_figure()).then_some(&self.frame)
    }

    /// Returns the format in use. A page of the course cannot be shared as a picture.
    pub(super) fn format(&self, is_page: bool) -> Format {
        match self.form {
            Format::Picture if is_page => Format::Link,
            form => form,
        }
    }

    /// Returns whether the format produces an iframe.
    pub(super) fn is_markup(&self) -> bool {
        matches!(self.form, Format::WebPage | Format::Jupyter)
    }
}

/// Returns a callback that edits the options and clears the outdated QR code.
pub(super) fn change<E: 'static>(
    sharing: &ShareState,
    how: impl Fn(&mut ShareOptions, E) + 'static,
) -> Callback<E> {
    let chosen = sharing.chosen.clone();
    let code: QrState = sharing.code.clone();
    Callback::from(move |event| {
        let mut changed = (*chosen).clone();
        how(&mut changed, event);
        chosen.set(changed);
        code.set(None);
    })
}

fn checkbox(
    sharing: &ShareState,
    id: &'static str,
    label: String,
    on: bool,
    disabled: bool,
    set: fn(&mut ShareOptions, bool),
) -> Html {
    let onchange = change(sharing, move |chosen, event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        set(chosen, input.checked());
    });
    html! {
        <label key={id} class="box"><input {id} type="checkbox" checked={on} disabled={disabled} {onchange} />{ label }</label>
    }
}

/// Renders the checkboxes for the state that the link restores.
pub(super) fn boxes(sharing: &ShareState, snapshot: &ViewSnapshot) -> Html {
    let chosen = &sharing.chosen;
    // A link omits a moment at the start of the run, and a figure then opens at its key moment.
    let is_omitted = chosen.is_figure() && snapshot.shown.moment.is_none();
    let moment = chosen.has_moment(snapshot) && !is_omitted;
    let is_markup = chosen.is_markup();
    let autoplays = chosen.frame().is_some_and(|frame| frame.autoplay);
    let at = if autoplays || chosen.is_figure() {
        t!("This moment: {at}", at = ms(snapshot.now))
    } else {
        t!("This moment: {at}, paused", at = ms(snapshot.now))
    };
    let moment = checkbox(
        sharing,
        "share-moment",
        at,
        moment,
        chosen.has_note() || is_omitted,
        |chosen, on| chosen.moment = Some(on),
    );
    if chosen.is_figure() {
        let twin = FigureOptions::possible_twin(&snapshot.shown).map(|_| {
            let label = t!("Both runs, side by side").into();
            let is_checked = !chosen.figure.is_alone;
            checkbox(
                sharing,
                "share-twin",
                label,
                is_checked,
                false,
                |chosen, on| {
                    chosen.figure.is_alone = !on;
                },
            )
        });
        return html! { <>{ moment }{ twin }</> };
    }
    html! {
        <>
            { moment }
            { checkbox(sharing, "share-view", t!("Open tabs").into(), chosen.tabs, false, |chosen, on| chosen.tabs = on) }
            { checkbox(sharing, "share-selected", t!("Current selection").into(), chosen.selection && snapshot.shown.selected.is_some(), snapshot.shown.selected.is_none(), |chosen, on| chosen.selection = on) }
            { checkbox(sharing, "share-embed", t!("Only the run, as when embedded").into(), chosen.frame().is_some(), is_markup || chosen.form == Format::Picture, |chosen, on| chosen.embed = on) }
            <p key="start" class="hint" hidden={chosen.start(snapshot).is_none()}>{ t!("The run begins just before its first fault.") }</p>
        </>
    }
}

/// Renders the checkbox that shares a step's run instead of the step.
pub(super) fn run_alone(sharing: &ShareState) -> Html {
    let label = t!("Only this run, without the lesson").into();
    checkbox(
        sharing,
        "share-run",
        label,
        sharing.chosen.run_alone,
        false,
        |chosen, on| chosen.run_alone = on,
    )
}

/// Renders the format buttons. The rare formats are behind *More*, but the chosen one is always
/// visible.
pub(super) fn forms(sharing: &ShareState, is_page: bool) -> Html {
    let offers_rare = sharing.chosen.offers_rare;
    let one = |form: Format| {
        let pressed = sharing.chosen.format(is_page) == form;
        let onclick = change(sharing, move |chosen, _: MouseEvent| chosen.form = form);
        let is_folded = form.is_rare() && !offers_rare && !pressed;
        html! { <button key={form.title()} type="button" class="button" hidden={is_folded || is_page && form == Format::Picture} aria-pressed={pressed.to_string()} {onclick}>{ t(form.title()) }</button> }
    };
    let (rare, usual): (Vec<_>, Vec<_>) = Format::ALL.into_iter().partition(|form| form.is_rare());
    let onclick = change(sharing, |chosen, _: MouseEvent| chosen.offers_rare ^= true);
    html! {
        <>
            { for usual.into_iter().map(one) }
            <button type="button" class="button bare" aria-expanded={offers_rare.to_string()} {onclick}>{ t!("More") }</button>
            { for rare.into_iter().map(one) }
        </>
    }
}

/// Renders the fields of the embedding options. A page of the course has only a size.
pub(super) fn frame(sharing: &ShareState, (width, height): (u16, u16), is_page: bool) -> Html {
    let Frame {
        size: _,
        autoplay: plays,
        controls,
        exercise,
        sliders,
    } = sharing.chosen.frame;
    let has_size = sharing.chosen.is_markup();
    let set_width = change(sharing, |chosen, px: f64| chosen.frame.size.0 = px as u16);
    let set_height = change(sharing, |chosen, px: f64| chosen.height = Some(px as u16));
    html! {
        <fieldset hidden={if is_page { !has_size } else { sharing.chosen.frame().is_none() }}>
            <legend>{ t!("Embedded frame") }</legend>
            <div class="boxes" hidden={is_page}>
                { checkbox(sharing, "frame-sliders", t!("With the main settings").into(), sliders && !exercise, exercise, |chosen, on| chosen.frame.sliders = on) }
                { checkbox(sharing, "frame-plays", t!("Autoplay").into(), plays, false, |chosen, on| chosen.frame.autoplay = on) }
                { checkbox(sharing, "frame-controls", t!("Without controls").into(), !controls, false, |chosen, on| chosen.frame.controls = !on) }
                { checkbox(sharing, "frame-exercise", t!("As an exercise: hide faults and Byzantine nodes").into(), exercise, false, |chosen, on| chosen.frame.exercise = on) }
            </div>
            <div class="stretch" hidden={!has_size}>
                <NumberField id="frame-width" label={t!("Width")} value={f64::from(width)} min={200.0} max={4000.0} unit="px" change={set_width} />
                <NumberField id="frame-height" label={t!("Height")} value={f64::from(height)} min={200.0} max={4000.0} unit="px" change={set_height} />
            </div>
        </fieldset>
    }
}
