//! Carries out the tests that a lesson requests for the program on stage.

use crate::browser::lab_tests::LabTests;
use quorumscope_core::course::lesson::Verdict;
use quorumscope_core::course::lesson::lab_task::Report;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_model::state::{Controller, Signal, State, TestOrder};
use wasm_bindgen_futures::spawn_local;

pub(super) struct Testing;

impl Controller for Testing {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Advanced)
            && let Some(order) = state.advance_lab_tests()
        {
            spawn_local(async move {
                let last = test(&order)
                    .await
                    .unwrap_or_else(|it| Some(Report::of_error(it)));
                if let Some(inbox) = order.inbox.upgrade() {
                    inbox.borrow_mut().reports.extend(last);
                }
            });
        }
    }
}

/// Returns the last report, unless the tests are stopped first.
async fn test(order: &TestOrder) -> Result<Option<Report>, Problem> {
    let last = follow(LabTests::with_feedback(order.program.clone())?, order).await;
    if let (Some(..3), Some(recorded)) = (last.as_ref().and_then(stars), &order.recorded) {
        let tests = LabTests::with_verdicts(std::slice::from_ref(recorded))?;
        if let (Some(report), Some(inbox)) = (follow(tests, order).await, order.inbox.upgrade()) {
            inbox.borrow_mut().recorded_stars = stars(&report);
        }
    }
    Ok(last)
}

/// Delivers all reports but the last, and returns that; `None` once nobody waits for it.
async fn follow(mut tests: LabTests, order: &TestOrder) -> Option<Report> {
    loop {
        let reports = tests.reports().await?;
        let inbox = order.inbox.upgrade()?;
        for report in reports {
            if report.is_final {
                return Some(report);
            }
            inbox.borrow_mut().reports.push(report);
        }
    }
}

fn stars(report: &Report) -> Option<u8> {
    match report.result.as_ref()?.as_ref().ok()?.verdict {
        Some(Verdict::Reached(stars)) => stars,
        _ => None,
    }
}
