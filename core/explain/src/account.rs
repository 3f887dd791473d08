//! Builds the account of a run: a few captioned steps that explain what the run means. The last
//! step is the *point*, and the steps before it are the *lead*.
//!
//! An account depends only on the scenario. If an author's words fit the run, the account is
//! [`written`]. If a fault strikes one vote or reply, the point says what the recipient has counted
//! (`count`). Otherwise the point is the outcome's result with its first cause, so that the account
//! and the outcome cannot disagree (`ending`). Steps that nobody has written are inferred (`lead`):
//! the faults, their detection and the recovery, or the phases of a run without faults.
//!
//! The sentences refer to every node by number, and hide nothing. The code that shows them applies
//! the stage's names and rounded times, and leaves out what an exercise or a viewpoint hides.

mod causes;
mod count;
mod ending;
mod lead;
pub mod passages;
mod protocol;
mod recording;
mod showing;
mod written;

pub use count::is_lie_of;
pub use ending::{Ending, result};
pub use written::written;

use crate::outcome::story;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{Account, PointSource, Twins};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::scenario::Scenario;
use recording::Recording;

/// The part of a run that an account must reach. The default is the whole run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Focus {
    /// The instant at which the account should end, instead of the run's own point.
    pub moment: Option<Time>,
    /// The index of an action that the reader has added to the script.
    pub added: Option<usize>,
}

/// Builds the account of a scenario's run. The work is done in
/// [`slices`](quorumscope_engine::replay::slices).
pub async fn build(scenario: &Scenario, Focus { moment, added }: Focus) -> Account {
    let added_at = added.map(|index| scenario.script[index].at);
    let moment = moment.map(|at| at.min(scenario.until));
    // Prefer a written account, unless it ends before the reader's action.
    let written_account = written(scenario).await;
    let written_account = written_account.filter(|account| Some(account.point.at) >= added_at);
    // A vote count leads up to its point with only one fault, but the reader must see all faults.
    let is_count =
        matches!(&written_account, Some(account) if account.source == PointSource::Count);
    let (steps, point) = match written_account {
        Some(account) => written::until(account, moment),
        None => (Vec::new(), None),
    };
    // A demo's passages are joined with the story of its faults.
    let is_demo = demo::find_demo(scenario).is_some() && scenario.notes().is_empty();
    let covers_added_action = added_at.is_none_or(|at| steps.iter().any(|step| step.at == at));
    let has_lead = !steps.is_empty() && covers_added_action && !is_demo && !is_count;
    // Stories cost replays, so build them only if the lead or the point must be inferred.
    let stories = if has_lead && point.is_some() {
        Vec::new()
    } else {
        story::stories_of(scenario).await
    };
    // Choose the point first, and then the steps that lead up to it.
    let mut account = match (point, moment) {
        (Some(account), _) => ending::of_written(account),
        (None, Some(moment)) => ending::at(scenario, &stories, moment).await,
        (None, None) => ending::ending_account(scenario, &stories, added).await,
    };
    let run = Recording::until(scenario, account.point.at).await;
    account.lead = if has_lead {
        steps
    } else {
        lead::lead_steps(&run, &stories, &account, added).await
    };
    let has_notes = !scenario.notes().is_empty();
    if !(has_lead && has_notes) {
        showing::complete_lead(&mut account, &*run.world);
    }
    if account.source != PointSource::Notes {
        showing::complete(&mut account.point, &*run.world);
    }
    account
}

/// Returns the written account of twins (two runs that share a figure), ready to be shown, if there
/// is such an account.
pub async fn twins(runs: [&Scenario; 2]) -> Option<Twins> {
    let (mut twins, worlds) = written::of_twins(runs).await?;
    showing::complete_twins(&mut twins.account, [&*worlds[0], &*worlds[1]]);
    Some(twins)
}
