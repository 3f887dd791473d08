//! Renders the witnesses' logs in a lesson step that asks the student to accuse faulty nodes. The
//! code that draws them belongs to the audit feature, and loads on demand.

use crate::browser::window;
use crate::features::{Id, Inset, loader};
use quorumscope_course::lesson::Lesson;
use quorumscope_engine::audit::Statement;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::study::Shared;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) scenario: Shared<Scenario>,
    pub(crate) witnesses: Vec<NodeId>,
    /// Whether the proofs are shown too.
    pub(crate) is_revealed: bool,
    /// Receives the messages that the student picks. If this is set, the logs are shown as a
    /// hearing.
    #[prop_or_default]
    pub(crate) on_pick: Option<Callback<Vec<Statement>>>,
}

/// Renders the evidence board of a step's run, or a placeholder until its code has loaded.
#[component]
pub(crate) fn Logs(props: &Props) -> Html {
    let has_failed = loader::use_feature(Id::Audit);
    let scenario = use_memo(props.scenario.clone(), |shared| Scenario::clone(shared));
    let board = match &props.on_pick {
        Some(on_pick) => Inset::Hearing(&scenario, &props.witnesses, on_pick),
        None => Inset::Evidence(&scenario, &props.witnesses, props.is_revealed),
    };
    loader::inset(board).unwrap_or_else(|| if has_failed {
        html! { <p role="alert">{ window::with_cause(t!("The logs could not be loaded.")) }</p> }
    } else {
        html! { <p class="hint">{ t!("Loading the logs…") }</p> }
    })
}

/// Loads the evidence board's code if a lesson has an accusation.
pub(crate) async fn load_for(lesson: &Lesson) {
    if lesson.steps.iter().any(|step| step.accusation().is_some()) {
        loader::load(Id::Audit).await;
    }
}
