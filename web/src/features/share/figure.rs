//! The run as a figure in a web page or in notes: the kinds of embedding, and the figure's fields.

use super::ShareState;
use super::options::{Embedding, InNotes, ShareOptions, change};
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_engine::{t, text};
use quorumscope_model::address::figure::{button_name, buttons, choices};
use quorumscope_model::address::share::{Format, Shown};
use quorumscope_model::edit::setup::Field;
use quorumscope_model::state::snippet::Drawn;
use quorumscope_model::view::View;
use web_sys::HtmlSelectElement;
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

/// The address of a figure, with its forms or with the reason why there are none.
pub(super) type Written = (String, Result<Drawn, String>);

/// The radio buttons that choose what a web page or a note gets.
pub(super) fn kinds(sharing: &ShareState) -> Html {
    let chosen = &sharing.chosen;
    match chosen.form {
        Format::WebPage => radios(
            sharing,
            (&KINDS, chosen.embedding),
            t!(
                "If your site removes scripts, take an iframe. If it removes those too, take a picture."
            ),
            |chosen, kind| chosen.embedding = kind,
        ),
        Format::Markdown => radios(
            sharing,
            (&KINDS_IN_NOTES, chosen.in_notes),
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
    (all, chosen): (&[(T, &'static str)], T),
    hint: &'static str,
    set: fn(&mut ShareOptions, T),
) -> Html {
    let one = |&(kind, title): &(T, &'static str)| {
        let onchange = change(sharing, move |options, _: Event| set(options, kind));
        html! {
            <label key={title} class="box"><input type="radio" name="share-kind" checked={chosen == kind} {onchange} />{ t(title) }</label>
        }
    };
    html! {
        <div class="boxes kinds" role="radiogroup" aria-label={t!("Kind of embedding")} aria-describedby="share-kinds">
            { for all.iter().map(one) }
            <p id="share-kinds" class="hint">{ hint }</p>
        </div>
    }
}

/// A list of titled values, which writes the chosen one into the options.
fn list<T: Clone + PartialEq + 'static>(
    sharing: &ShareState,
    (id, label): (&'static str, &'static str),
    (all, chosen): (Vec<(T, String)>, &T),
    set: fn(&mut ShareOptions, T),
) -> Html {
    let selected = all
        .iter()
        .position(|(value, _)| value == chosen)
        .unwrap_or(0);
    let options = all.iter().enumerate().map(|(index, (_, title))| {
        html! { <option selected={index == selected}>{ title }</option> }
    });
    let options: Html = options.collect();
    let onchange = change(sharing, move |options, event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        if let Some((value, _)) = all.get(list.selected_index().max(0) as usize) {
            set(options, value.clone());
        }
    });
    html! {
        <div class="field stack"><label for={id}>{ label }</label><select {id} {onchange}>{ options }</select></div>
    }
}

/// The fields of a figure: its setting and its picture.
pub(super) fn fields(view: &View, sharing: &ShareState) -> Html {
    let (figure, spec) = (&sharing.chosen.figure, view.scenario.spec);
    let settings = choices(&view.scenario).into_iter();
    let title = |field: Field| match field {
        Field::Script(own) => format!("{}: {}", own.fault_title(), own.label()),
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
    pictures.push((Shown::Failures, t!("Failure models").into()));
    html! {
        <div class="of-figure">
            { list(sharing, ("figure-setting", t!("Setting")), (settings, &figure.setting), |chosen, name| chosen.figure.setting = name) }
            { list(sharing, ("figure-shows", t!("Shows")), (pictures, &figure.shown), |chosen, shown| chosen.figure.shown = shown) }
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

/// Has a figure drawn. The code for that is in the feature `export`.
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
