//! The sentences about replays, and about the faults that no replay singles out.

use super::naming::{self};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::causes::{Contrast, Gain};
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::factors::{Cause, is_among};
use crate::outcome::figure::Figure;
use crate::outcome::measure::Fault;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;

/// The most settings that get a sentence.
const MAX_TOLD: usize = 2;

pub(super) fn sentences(evidence: &Evidence) -> Vec<String> {
    let (run, mut all) = (&evidence.run, Vec::new());
    let (faults, mut settings): (Vec<_>, Vec<_>) =
        (evidence.contrasts.iter()).partition(|it| matches!(it.removed[0], Cause::Action(_)));
    // The system's own reason has taken the place of the result that would be compared.
    let faults = faults
        .into_iter()
        .find(|it| evidence.seen.own.is_none() || !matches!(it.gain, Gain::Achieved(_)));
    let told = faults.map_or(&[][..], |it| &it.removed);
    if let Some(contrast) = faults {
        let named = Vec::from_iter(run.acted().filter(|it| is_among(it, told)));
        let (some, what) = (list(&naming::faults(&run.setup, &named)), result(contrast));
        if contrast.is_joint {
            // They are not all to blame, so the sentence only says that they occurred.
            all.push(t!("The run had {some}.", some));
            all.push(t!("Without any fault, {what}", what));
        } else {
            all.push(t!("Without {some}, {what}", some, what));
        }
    }
    // What more time does has been told.
    settings.retain(|it| it.removed != [Cause::Setting("until_ms".into())]);
    for contrast in settings.iter().take(MAX_TOLD) {
        let some = naming::settings([run, &contrast.replay], &contrast.removed);
        all.push(t!("With {some}, {what}", some, what = result(contrast)));
    }
    // A table of votes shows the traitors. Beside another fault they are named all the same, or
    // that one would seem to be alone.
    let has_table =
        (evidence.seen.own.iter()).any(|it| matches!(it.figure, Some(Figure::Votes(_))));
    let is_shown = has_table && run.acted().all(Fault::is_traitor);
    let others = run.acted().filter(|it| !is_shown && !is_among(it, told));
    let others = naming::faults(&run.setup, &Vec::from_iter(others));
    let (count, some) = (others.len(), list(&others));
    match evidence.finding {
        _ if some.is_empty() => {}
        Finding::Violated(..) | Finding::Normal => {}
        Finding::NoQuorum(_) | Finding::Stuck(_) | Finding::RequestsFailed
            if evidence.contrasts.iter().any(|it| it.is_cure) => {}
        _ if told.is_empty() => all.push(t!("{count:Fault|Faults}: {some}.", count, some)),
        _ => all.push(t!("The run also had {some}.", some)),
    }
    if !evidence.is_confirmed {
        all.push(t!("The run is too long for the replays that would confirm a reason.").into());
    }
    all
}

fn result(contrast: &Contrast) -> String {
    let leader = contrast.replay.setup.spec.words.leads.unwrap_or_default();
    clause(&match contrast.gain {
        Gain::NoViolation => t!("This violation does not occur.").into(),
        Gain::NoStall => t!("The run does not stall.").into(),
        Gain::Achieved(ref result) => result.clone(),
        Gain::Quorum => t!("There is a quorum.").into(),
        Gain::NoReplacement => t!("No timeout interrupts a correct {leader}.", leader),
        Gain::Failed(0) => t!("No request fails.").into(),
        Gain::Failed(count) => t!("Only {count:# request fails|# requests fail}.", count),
        Gain::Slowest(span) => t!("The slowest request takes {time}.", time = duration(span)),
    })
}

/// A sentence as the end of another. A name such as "A" keeps its capital.
pub(crate) fn clause(sentence: &str) -> String {
    match sentence.split_at_checked(1) {
        Some((first, rest)) if rest.starts_with(char::is_lowercase) => {
            first.to_ascii_lowercase() + rest
        }
        _ => sentence.into(),
    }
}
