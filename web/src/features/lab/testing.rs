//! Runs the tests that a lesson requests for the program on the stage.
//!
//! The model issues a `TestOrder`. This controller runs the tests in the background, and delivers
//! their reports to the order's inbox as they arrive.

use crate::browser::lab_tests::LabTests;
use quorumscope_course::lesson::Verdict;
use quorumscope_course::lesson::lab_task::Report;
use quorumscope_engine::base::problem::Problem;
use quorumscope_model::state::lesson::lab;
use quorumscope_model::state::{Controller, Signal, State, TestOrder};
use wasm_bindgen_futures::spawn_local;

pub(super) struct Testing;

impl Controller for Testing {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Advanced)
            && let Some(order) = lab::advance_lab_tests(state)
        {
            spawn_local(async move {
                let final_report = test(&order)
                    .await
                    .unwrap_or_else(|problem| Some(Report::of_error(problem)));
                order.deliver(|inbox| inbox.reports.extend(final_report));
            });
        }
    }
}

/// Runs the tests, and returns their final report, or `None` if they are stopped first.
async fn test(order: &TestOrder) -> Result<Option<Report>, Problem> {
    let final_report = follow(LabTests::with_feedback(order.program.clone())?, order).await;
    // If the program passed with fewer than three stars, rate the previously recorded program too.
    if let (Some(..3), Some(recorded)) = (final_report.as_ref().and_then(stars), &order.recorded) {
        let tests = LabTests::with_verdicts(std::slice::from_ref(recorded))?;
        let report = follow(tests, order).await;
        order.deliver(|inbox| inbox.recorded_stars = report.as_ref().and_then(stars));
    }
    Ok(final_report)
}

/// Delivers every report but the final one, which is returned. Returns `None` once nobody waits for
/// the reports.
async fn follow(mut tests: LabTests, order: &TestOrder) -> Option<Report> {
    loop {
        let mut reports = tests.reports().await?;
        if let Some(last) = reports.iter().position(|report| report.is_final) {
            // Split off the final report, and discard any that follow it.
            let last = reports.drain(last..).next();
            return order
                .deliver(|inbox| inbox.reports.extend(reports))
                .and(last);
        }
        order.deliver(|inbox| inbox.reports.extend(reports))?;
    }
}

fn stars(report: &Report) -> Option<u8> {
    match report.result.as_ref()?.as_ref().ok()?.verdict {
        Some(Verdict::Reached(stars)) => stars,
        _ => None,
    }
}
