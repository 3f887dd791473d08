//! The account of a run: what it means, in a few steps that end on its point.
//!
//! An account is a function of the scenario. It is [`written`] if an author's words fit the run.
//! A fault of one vote or reply ends on what its recipient has counted (`count`). Otherwise the point is the
//! outcome's result with its first cause, so the two cannot disagree (`ending`). Steps that nobody
//! has written are inferred (`lead`): the faults, their detection and the recovery, or the phases of
//! a run without faults.
//!
//! Its sentences number every node, and hide nothing. A reader applies the stage's names and
//! rounded times to them, and leaves out what an exercise or a viewpoint hides.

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

/// What an account must get to. The default is the whole run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Focus {
    /// The instant of its point, in place of the run's own.
    pub moment: Option<Time>,
    /// The index of an action that the reader has added to the script.
    pub added: Option<usize>,
}

/// The account of a scenario's run, in [`slices`](quorumscope_engine::replay::slices).
pub async fn build(scenario: &Scenario, Focus { moment, added }: Focus) -> Account {
    let added_at = added.map(|index| scenario.script[index].at);
    let moment = moment.map(|at| at.min(scenario.until));
    let whole = written(scenario).await;
    let whole = whole.filter(|account| Some(account.point.at) >= added_at);
    // A count has one step, while the reader must see all faults.
    let is_count = matches!(&whole, Some(account) if account.source == PointSource::Count);
    let (steps, point) = match whole {
        Some(account) => written::until(account, moment),
        None => (Vec::new(), None),
    };
    // A demo's passages are joined with the story of its faults.
    let is_demo = demo::find_demo(scenario).is_some() && scenario.notes().is_empty();
    let tells_added = added_at.is_none_or(|at| steps.iter().any(|step| step.at == at));
    let has_lead = !steps.is_empty() && tells_added && !is_demo && !is_count;
    let stories = if has_lead && point.is_some() {
        Vec::new()
    } else {
        story::stories_of(scenario).await
    };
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

/// The written account of two runs that share a figure, ready to be shown.
pub async fn twins(runs: [&Scenario; 2]) -> Option<Twins> {
    let (mut twins, worlds) = written::of_twins(runs).await?;
    showing::complete_twins(&mut twins.account, [&*worlds[0], &*worlds[1]]);
    Some(twins)
}
