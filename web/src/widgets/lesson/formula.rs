//! Renders a LaTeX formula in a lesson's text. The typesetter is a feature that is downloaded on
//! demand.

use crate::features::{Id, Inset, loader};
use quorumscope_course::lesson::Lesson;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) latex: AttrValue,
    /// Whether the formula stands on a line of its own.
    pub(crate) display: bool,
}

/// Renders the typeset formula. The LaTeX source is shown instead until the typesetter has loaded,
/// or if the formula is invalid.
#[component]
pub(crate) fn Formula(Props { latex, display }: &Props) -> Html {
    loader::use_feature(Id::Formulas);
    let content = loader::inset(Inset::Formula(latex, *display))
        .unwrap_or_else(|| html! { <code>{ latex.clone() }</code> });
    // An element that may scroll horizontally must be focusable.
    html! { <span class={if *display { "math-display" } else { "math-inline" }} translate="no" tabindex={display.then_some("0")}>{ content }</span> }
}

/// Loads the typesetter if a lesson has a formula.
pub(crate) async fn load_for(lesson: &Lesson) {
    if lesson.has_formulas() {
        loader::load(Id::Formulas).await;
    }
}
