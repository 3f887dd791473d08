//! Draws the still picture of a figure, for the share dialog's snippets and for printing.
//!
//! The drawing is done in time slices between the page's frames, and the result is passed to a
//! callback.

use crate::browser::{app, language, parts, tasks, window};
use crate::features::{Id, loader};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::External;
use quorumscope_model::state::snippet::{Drawn, Snippet};
use quorumscope_model::ui::TableKind;
use quorumscope_model::view::View;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) scenario: Rc<Scenario>,
    /// The address of the live figure.
    pub(super) link: AttrValue,
    /// The page's view, if the figure is to be drawn as the reader has changed it, for printing.
    pub(super) shown: Option<Rc<View>>,
    /// Receives the address together with the drawn figure, or with the reason why it could not be
    /// drawn.
    pub(super) on_written: Callback<(String, Result<Drawn, String>)>,
}

/// Builds the snippet of a figure, and loads any code that its picture needs.
async fn prepared(scenario: &Scenario, link: &str) -> Result<Snippet, String> {
    let snippet = Snippet::of(scenario, link)?;
    if let Some(kind) = snippet.table()
        && !load_table(kind).await
    {
        return Err(t!(
            "The figure's picture could not be drawn. Take an iframe, or try again later."
        )
        .into());
    }
    Ok(snippet)
}

/// Loads the code that draws a kind of table. Returns whether that succeeded.
async fn load_table(kind: TableKind) -> bool {
    let (feature, missing_part) = match kind {
        TableKind::Failures => (Id::FailureTable, None),
        TableKind::Bound => (Id::BoundMap, None),
        TableKind::Audit => (Id::Audit, quorumscope_systems::absent_auditor()),
    };
    if loader::get(feature).is_none() {
        if !loader::load(feature).await {
            return false;
        }
        app::send(External::FeaturesChanged);
    }
    parts::fetch_all(Vec::from_iter(missing_part)).await
}

/// A component that renders nothing, and draws the figure in the background. The work is cancelled
/// when the link changes or the component is removed.
#[component]
pub(super) fn SnippetWriter(props: &Props) -> Html {
    let scenario = Rc::clone(&props.scenario);
    let on_written = props.on_written.clone();
    let shown = props.shown.clone();
    use_effect_with(props.link.clone(), move |link| {
        let link = link.to_string();
        let is_wanted = Rc::new(Cell::new(true));
        let on_removal = Rc::clone(&is_wanted);
        tasks::spawn(async move {
            let page = window::home().unwrap_or_default();
            let language = language::current();
            let mut snippet = prepared(&scenario, &link).await;
            if let Some(view) = &shown {
                snippet = snippet.map(|snippet| snippet.as_shown(view));
            }
            let work = async { Ok(snippet?.draw(&page, &language).await) };
            let written = tasks::in_slices(Box::pin(work), &|| is_wanted.get()).await;
            if let Some(written) = written {
                on_written.emit((link, written));
            }
        });
        move || on_removal.set(false)
    });
    Html::default()
}
