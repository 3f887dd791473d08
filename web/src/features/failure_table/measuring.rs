//! Makes the runs of the table between frames.

use crate::browser::tasks;
use quorumscope_model::failure_table::{FailureTable, Question};
use quorumscope_model::view::View;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// A table, or the sentence that says why there is none.
type TableResult = Result<Rc<FailureTable>, String>;

/// The latest answer, and whether it is that of the run on the stage. An earlier one of the same
/// system stays meanwhile, so that nothing jumps while a slider moves.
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
    let is_current = latest.as_ref().is_some_and(|it| it.0 == question);
    let fits = |it: &TableResult| {
        is_current
            || it
                .as_ref()
                .is_ok_and(|it| it.base.spec == view.scenario.spec)
    };
    (
        latest.as_ref().map(|it| it.1.clone()).filter(fits),
        is_current,
    )
}
