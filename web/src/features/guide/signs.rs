//! Explains the symbols and terms on the stage, either in a tooltip for the one under the pointer
//! or in a list of all of them.

use crate::widgets::glossed::terms_in;
use quorumscope_course::glossary::{self, Term};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::t;
use quorumscope_model::view::View;
use quorumscope_scene::signs::Sign;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::text::hundredths;
use yew::prelude::*;

/// Returns the glossary terms that a text on the stage mentions, including by words such as "view"
/// that are too common to be linked in prose.
fn terms(text: &str, spec: &Spec) -> Vec<&'static Term> {
    let has_primary = spec.words.leads == Some("primary");
    // Each entry has a word, the glossary term that the word stands for, and whether it does so in
    // this system.
    let common_words = [
        (t!("Byzantine"), "byzantine-failure", true),
        (t!("traitor"), "byzantine-failure", true),
        (t!("primary"), "primary", has_primary),
        (t!("backup"), "primary", has_primary),
        (t!("view"), "view", spec.words.round == Some("view")),
    ];
    let mentioned = common_words
        .into_iter()
        .filter(|(word, _, applies)| *applies && text.split([' ', ',']).any(|part| part == *word));
    let linked = terms_in(text).into_iter().map(|mention| mention.1);
    Vec::from_iter(linked.chain(mentioned.filter_map(|entry| glossary::find(entry.1))))
}

/// Returns the name and meaning of a symbol, or of each term in a text.
fn meanings(sign: &Sign, view: &View) -> Vec<[&'static str; 2]> {
    match sign {
        Sign::Symbol(symbol) => vec![symbol.explained()],
        Sign::Text(text) => Vec::from_iter(
            terms(text, view.present.spec)
                .into_iter()
                .map(|term| [t(term.name), t(term.definition)]),
        ),
    }
}

/// Renders the explanation of the sign under the pointer, above or below the sign, whichever has
/// more room.
pub(super) fn tooltip(view: &View) -> Option<Html> {
    let (area, sign) = view
        .ui
        .selection
        .sign
        .as_ref()
        .filter(|_| view.ui.tools.menu.is_none())?;
    let [name, meaning] = *meanings(sign, view).first()?;
    let scale = view.ui.viewport.scale;
    let (_, height) = view.ui.viewport.stage;
    let (side, offset) = if area.center().y < height / 2.0 {
        ("top", area.bottom())
    } else {
        ("bottom", height - area.y)
    };
    let [x, offset] = [area.center().x, offset].map(|length| hundredths(length * scale));
    Some(
        html! { <p class="gloss on-stage" role="tooltip" style={format!("--x:{x}px;{side}:{offset}px")}><b>{ name }</b>{ meaning }</p> },
    )
}

/// Lists every sign that is on the stage now, without duplicates.
pub(super) fn list(view: &View) -> Html {
    let stage = StageView {
        viewpoint: view
            .ui
            .visibility()
            .viewpoint()
            .zip(view.last_received.as_deref()),
        ..StageView::still(view.present.now)
    };
    let mut unique_meanings = Vec::new();
    for (_, sign) in draw_stage(&view.present, &view.layout(), &stage).signs() {
        for meaning in meanings(&sign, view) {
            unique_meanings
                .extend(Some(meaning).filter(|meaning| !unique_meanings.contains(meaning)));
        }
    }
    let item = |[name, meaning]: [&str; 2]| html! { <li><span><b>{ name }{ ": " }</b>{ meaning }</span></li> };
    unique_meanings.into_iter().map(item).collect()
}
