//! Computes the table of failure models, by simulating its runs in time slices between the page's
//! frames.

use crate::browser::tasks;
use quorumscope_model::failure_table::{FailureTable, Question};
use quorumscope_model::view::View;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// A table, or the sentence that says why there is none.
type TableResult = Result<Rc<FailureTable>, String>;

/// Returns the most recent table, and whether it belongs to the run on the stage.
///
/// While a new table is computed, an earlier table of the same system is still returned, so that
/// nothing jumps while a slider moves.
#[hook]
pub(super) fn use_table(view: &View) -> (Option<TableResult>, bool) {
    let ui = &view.ui;
    let inputs = (
        Rc::clone(&view.scenario),
        ui.bottom.failing,
        ui.shown_comparison().cloned(),
    );
    let question = use_memo(inputs, |(scenario, node, beside)| {
        Question::new(scenario, *node, beside.as_ref())
    });
    let latest = use_state(|| None::<(Rc<Question>, TableResult)>);
    let report = latest.setter();
    use_effect_with(Rc::clone(&question), move |question| {
        let is_dropped = Rc::new(Cell::new(false));
        let question = Rc::clone(question);
        let is_over = Rc::clone(&is_dropped);
        tasks::spawn(async move {
            let answer = tasks::in_slices(Box::pin(question.answer()), &|| !is_over.get()).await;
            if let Some(answer) = answer {
                report.set(Some((question, answer.map(Rc::new))));
            }
        });
        move || is_dropped.set(true)
    });
    let is_current = latest
        .as_ref()
        .is_some_and(|answered| answered.0 == question);
    let is_showable = |result: &TableResult| {
        is_current
            || result
                .as_ref()
                .is_ok_and(|table| table.base.spec == view.scenario.spec)
    };
    (
        latest
            .as_ref()
            .map(|answered| answered.1.clone())
            .filter(is_showable),
        is_current,
    )
}
