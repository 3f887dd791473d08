//! The share dialog's controls for sharing the run as a figure, in a web page or in Markdown notes.
//!
//! The user chooses how the figure is embedded, which setting its reader can change, and which
//! picture it shows.

use super::ShareState;
use super::options::{Embedding, InNotes, ShareOptions, change};
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_engine::{t, text};
use quorumscope_model::address::figure::{button_name, buttons, choices};
use quorumscope_model::address::share::{Format, Shown};
use quorumscope_model::edit::setup::Field;
use quorumscope_model::state::features::positions;
use quorumscope_model::state::snippet::Drawn;
use quorumscope_model::ui::TableKind;
use quorumscope_model::view::View;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const KINDS: [(Embedding, &str); 3] = [
    (Embedding::Figure, text!("Figure")),
    (Embedding::FigureFrame, text!("Figure, as a plain iframe")),
    (Embedding::Player, text!("Player, as a plain iframe")),
];

const KINDS_IN_NOTES: [(InNotes, &str); 3] = [
    (InNotes::Picture, text!("Figure, as a linked picture")),
    (InNotes::Frame, text!("Figure, as an iframe for Obsidian")),
    (InNotes::Link, text!("Only a link")),
];

/// The address of a figure, with the drawn figure or the reason why it could not be drawn.
pub(super) type Written = (String, Result<Drawn, String>);

/// Renders the radio buttons that choose how the run is embedded in a web page or in notes.
pub(super) fn kinds(sharing: &ShareState) -> Html {
    let chosen = &sharing.chosen;
    match chosen.form {
        Format::WebPage => radios(
            sharing,
            &KINDS,
            chosen.embedding,
            t!(
                "If your site removes scripts, take an iframe. If it removes those too, take a picture."
            ),
            |chosen, kind| chosen.embedding = kind,
        ),
        Format::Markdown => radios(
            sharing,
            &KINDS_IN_NOTES,
            chosen.in_notes,
            t!(
                "The picture opens the live figure. On a site that loads embed.js, it comes alive in place."
            ),
            |chosen, kind| chosen.in_notes = kind,
        ),
        _ => Html::default(),
    }
}

fn radios<T: Copy + PartialEq + 'static>(
    sharing: &ShareState,
    kinds: &[(T, &'static str)],
    chosen: T,
    hint: &'static str,
    set: fn(&mut ShareOptions, T),
) -> Html {
    let radio = |&(kind, title): &(T, &'static str)| {
        let onchange = change(sharing, move |options, _: Event| set(options, kind));
        html! {
            <label key={title} class="box"><input type="radio" name="share-kind" checked={chosen == kind} {onchange} />{ t(title) }</label>
        }
    };
    html! {
        <div class="boxes kinds" role="radiogroup" aria-label={t!("Kind of embedding")} aria-describedby="share-kinds">
            { for kinds.iter().map(radio) }
            <p id="share-kinds" class="hint">{ hint }</p>
        </div>
    }
}

/// Renders a dropdown of titled values. Choosing a value writes it into the options with `set`.
fn list<T: Clone + PartialEq + 'static>(
    sharing: &ShareState,
    id: &'static str,
    label: &'static str,
    entries: Vec<(T, String)>,
    chosen: &T,
    set: fn(&mut ShareOptions, T),
) -> Html {
    let selected = entries
        .iter()
        .position(|(value, _)| value == chosen)
        .unwrap_or(0);
    let options = entries.iter().enumerate().map(|(index, (_, title))| {
        html! { <option selected={index == selected}>{ title }</option> }
    });
    let options: Html = options.collect();
    let onchange = change(sharing, move |options, event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        if let Some((value, _)) = entries.get(list.selected_index().max(0) as usize) {
            set(options, value.clone());
        }
    });
    html! {
        <div class="field stack"><label for={id}>{ label }</label><select {id} {onchange}>{ options }</select></div>
    }
}

/// Renders the fields of a figure: its setting and its picture.
pub(super) fn fields(view: &View, sharing: &ShareState) -> Html {
    let figure = &sharing.chosen.figure;
    let spec = view.scenario.spec;
    let settings = choices(&view.scenario).into_iter();
    let title = |field: Field| match field {
        Field::Script(script_field) => {
            format!("{}: {}", script_field.fault_title(), script_field.label())
        }
        _ => field.title(spec).into(),
    };
    let mut settings = Vec::from_iter(settings.map(|(name, field)| (name, title(field))));
    let offered = buttons(&view.scenario).into_iter();
    settings.extend(offered.map(|button| {
        let title = t!("Button: {title}", title = t(button.title));
        (button_name(button), title)
    }));
    settings.push(("none".into(), t!("None").into()));
    // An opened figure may have several settings, or a range.
    if !figure.setting.is_empty() && settings.iter().all(|(name, _)| *name != figure.setting) {
        settings.push((figure.setting.clone(), t!("As in the figure").into()));
    }
    let mut pictures = vec![
        (Shown::Stage, t!("Stage").into()),
        (Shown::SpaceTime, t!("Space-time diagram").into()),
    ];
    if view.present.has_votes() {
        pictures.insert(1, (Shown::Votes, t!("Votes").into()));
    }
    let charts = view.charts().iter();
    pictures.extend(charts.map(|chart| (Shown::Chart(chart.name), t(chart.title).into())));
    let tables = TableKind::ALL.into_iter();
    let tables = tables.filter(|kind| kind.refusal(&view.scenario).is_none());
    pictures.extend(tables.map(|kind| (Shown::Table(kind), kind.title().into())));
    html! {
        <div class="of-figure">
            { list(sharing, "figure-setting", t!("Setting"), settings, &figure.setting, choose_setting) }
            { list(sharing, "figure-shows", t!("Shows"), pictures, &figure.shown, |chosen, shown| chosen.figure.shown = shown) }
            { further_positions(view, sharing) }
        </div>
    }
}

/// Changes the figure's setting. The further positions were values of the previous setting, so they
/// are cleared.
fn choose_setting(chosen: &mut ShareOptions, name: String) {
    chosen.figure.setting = name;
    chosen.figure.then.clear();
}

/// Renders the field for the further positions, to which the figure moves its own control after the
/// last step.
fn further_positions(view: &View, sharing: &ShareState) -> Html {
    let figure = &sharing.chosen.figure;
    if figure.setting == "none" {
        return Html::default();
    }
    let controls = figure.controls();
    // If the only control is a button, the only further position is to press it.
    if figure.only_control().is_some() && !controls.buttons(&view.scenario).is_empty() {
        let onchange = change(sharing, |chosen, event: Event| {
            chosen.figure.then.clear();
            if event.target_unchecked_into::<HtmlInputElement>().checked() {
                chosen.figure.then.clone_from(&chosen.figure.setting);
            }
        });
        return html! {
            <label class="box then"><input type="checkbox" checked={!figure.then.is_empty()} {onchange} />{ t!("Press the button after the last step") }</label>
        };
    }
    // A figure that names no setting has the run's first one, and its positions need that name.
    let first_setting = choices(&view.scenario).into_iter().next();
    let first_setting = first_setting.map(|(name, _)| name).unwrap_or_default();
    let oninput = change(sharing, move |chosen, event: InputEvent| {
        if chosen.figure.setting.is_empty() {
            chosen.figure.setting.clone_from(&first_setting);
        }
        chosen.figure.then = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let placeholder = if figure.setting.contains(',') {
        t!("Optional, for example: n:7, f:2")
    } else {
        t!("Optional, for example: 3, 4")
    };
    let problem = positions::read(&controls, &view.scenario).err();
    html! {
        <div class="field stack then">
            <label for="figure-then">{ t!("After the last step, move the setting to") }</label>
            <input id="figure-then" type="text" maxlength="200" autocapitalize="off" spellcheck="false" {placeholder} value={figure.then.clone()}
                aria-invalid={problem.is_some().to_string()} aria-describedby="figure-then-problem" {oninput} />
            <span id="figure-then-problem" class="hint" role="status">{ problem }</span>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    /// The address of the live figure.
    pub(super) link: AttrValue,
    pub(super) written: UseStateHandle<Option<Written>>,
}

/// An invisible component that draws the figure, using the code of the feature `export`.
#[component]
pub(super) fn Writer(props: &Props) -> Html {
    let has_failed = loader::use_feature(Id::Export);
    let written = props.written.setter();
    let on_written = use_callback((), move |result: Written, ()| written.set(Some(result)));
    if has_failed {
        return html! { <p class="warning" role="alert">{ t!("The figure's picture could not be drawn. Take an iframe, or try again later.") }</p> };
    }
    loader::inset(Inset::Snippet(&props.context, &props.link, &on_written)).unwrap_or_default()
}
