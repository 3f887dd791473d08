//! The sentences about replays, and about the faults that no replay singles out.

use super::naming::{self, since_start};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::causes::{Contrast, Gain};
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::factors::{Cause, is_among};
use crate::outcome::figure::Figure;
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;

/// The most replays that get a sentence of their own, of faults and of settings each.
const MAX_TOLD: usize = 2;

pub(super) fn sentences(evidence: &Evidence) -> Vec<String> {
    let (run, mut all, mut told) = (&evidence.run, Vec::new(), Vec::new());
    let (mut faults, mut settings): (Vec<_>, Vec<_>) =
        (evidence.contrasts.iter()).partition(|it| matches!(it.removed[0], Cause::Action(_)));
    // The system's own reason has taken the place of the result that would be compared.
    faults.retain(|it| evidence.seen.own.is_none() || !matches!(it.gain, Gain::Achieved(_)));
    for _ in 0..MAX_TOLD {
        if faults.is_empty() {
            break;
        }
        let first = faults.remove(0);
        let count = faults.iter().filter(|it| it.is_cure).count();
        let some = phrase(run, |it| is_among(it, &first.removed));
        all.push(t!("Without {some}, {what}", some, what = result(first)));
        let alike = faults.extract_if(.., |it| {
            it.is_cure || !first.is_cure && it.gain == first.gain
        });
        let alike = Vec::from_iter(alike.flat_map(|it| it.removed.clone()));
        match phrase(run, |it| is_among(it, &alike)) {
            _ if first.is_joint && first.is_cure => {
                all.push(t!("Removing only one of them does not help.").into());
            }
            some if some.is_empty() => {}
            _ if first.is_cure && count > MAX_TOLD => {
                all.push(t!("The failure also needs {count} other faults.", count));
            }
            some if first.is_cure => all.push(t!("The failure also needs {some}.", some)),
            some => all.push(t!("The same goes for {some}.", some)),
        }
        told.extend([&first.removed[..], &alike].concat());
    }
    // What more time does has been told.
    settings.retain(|it| it.removed != [Cause::Setting("until_ms".into())]);
    for contrast in settings.iter().take(MAX_TOLD) {
        let some = naming::settings([&run.setup, &contrast.replay.setup], &contrast.removed);
        all.push(t!("With {some}, {what}", some, what = result(contrast)));
    }
    // A table of votes shows the traitors. Beside another fault they are named all the same, or
    // that one would seem to be alone.
    let has_table =
        (evidence.seen.own.iter()).any(|it| matches!(it.figure, Some(Figure::Votes(_))));
    let is_shown = has_table && run.acted().all(Fault::is_traitor);
    let others = run.acted().filter(|it| !is_shown && !is_among(it, &told));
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

fn phrase(run: &Record, test: impl Fn(&Fault) -> bool) -> String {
    list(&naming::faults(
        &run.setup,
        &Vec::from_iter(run.faults.iter().filter(|it| test(it))),
    ))
}

fn result(contrast: &Contrast) -> String {
    let leader = contrast.replay.setup.spec.words.leads.unwrap_or_default();
    clause(&match contrast.gain {
        Gain::NoViolation => t!("This violation does not occur.").into(),
        Gain::LaterViolation(at) => t!(
            "This violation does not occur, though another does at {time}.",
            time = since_start(at)
        ),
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
