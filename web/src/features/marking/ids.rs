//! Lets the instructor choose the student ID column when an imported table has several candidates.

use super::{Checker, MarkingState, Message};
use quorumscope_course::intake::{Ambiguity, Column, Submission};
use quorumscope_engine::t;
use std::collections::BTreeSet;
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

/// How the students of a job were identified.
pub(super) struct Ids {
    /// The possible student ID columns, from all tables whose ID column is ambiguous.
    pub(super) columns: Vec<Column>,
    pub(super) chosen: Option<String>,
    unresolved: Vec<Ambiguity>,
}

impl Ids {
    /// Applies the chosen column to the files in which it is a candidate.
    pub(super) fn apply(submissions: &mut [Submission], chosen: Option<&str>) -> Self {
        let ambiguities = Ambiguity::find(submissions, None);
        let mut columns: Vec<_> = ambiguities
            .iter()
            .flat_map(|ambiguity| ambiguity.candidates.clone())
            .collect();
        // Keep only the first column of each name.
        let mut names = BTreeSet::new();
        columns.retain(|column| names.insert(column.name.clone()));
        let has_chosen_column = |ambiguity: &Ambiguity| {
            ambiguity
                .candidates
                .iter()
                .any(|candidate| Some(&*candidate.name) == chosen)
        };
        let (resolved, unresolved): (Vec<_>, Vec<_>) =
            ambiguities.into_iter().partition(has_chosen_column);
        for submission in submissions {
            if resolved
                .iter()
                .any(|ambiguity| ambiguity.file == submission.file)
            {
                submission.identify_by(chosen.unwrap_or_default());
            }
        }
        let chosen = chosen.filter(|_| !resolved.is_empty()).map(String::from);
        Self {
            columns,
            chosen,
            unresolved,
        }
    }
}

/// Renders the menu of candidate columns, with a warning for each table that is still ambiguous.
/// Returns `None` if there is nothing to choose.
pub(super) fn chooser(checker: &Checker, link: &Scope<Checker>) -> Option<Html> {
    // Without candidates there is nothing to choose.
    checker.id_columns.first()?;
    let unresolved = match &checker.state {
        MarkingState::Done(report) => report.ids.unresolved.as_slice(),
        _ => &[],
    };
    let onchange = link.callback(|event: Event| {
        Message::IdentifyBy(event.target_unchecked_into::<HtmlSelectElement>().value())
    });
    let chosen = checker.id_column.as_ref();
    let option = |column: &Column| {
        html! {
            <option value={column.name.clone()} selected={chosen == Some(&column.name)}>{ column.to_string() }</option>
        }
    };
    Some(html! {
        <div class={classes!("checker-ids", (!unresolved.is_empty()).then_some("warning"))}>
            <div aria-live="polite">{ for unresolved.iter().map(|ambiguity| html! { <p>{ ambiguity.to_string() }</p> }) }</div>
            <label class="checker-row">{ t!("Identify students by") }
                <select {onchange}>
                    <option value="" selected={chosen.is_none()}>{ t!("Choose a column…") }</option>
                    { for checker.id_columns.iter().map(option) }
                </select>
            </label>
        </div>
    })
}
