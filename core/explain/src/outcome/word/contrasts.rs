//! The sentence about a replay, and the one about the faults that no replay singles out.

use super::{fields, naming};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::causes::{Contrast, Gain, Scope};
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::factors::{Cause, is_among};
use crate::outcome::figure::Figure;
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{list, say};

/// The one replay that a reason tells.
pub(super) fn chosen(evidence: &Evidence) -> Option<&Contrast> {
    let of_faults = evidence.contrasts.iter().find(|contrast| {
        // The system's own reason has taken the place of the result that would be compared.
        let is_comparable =
            evidence.seen.own.is_none() || !matches!(contrast.gain, Gain::Achieved(_));
        contrast.is_of_faults() && is_comparable
    });
    // What more time does has its own sentence.
    let time_limit = [Cause::Setting("until_ms".into())];
    let settings = evidence.contrasts.iter().filter(|contrast| {
        // A setting that only hastens the run explains no failure.
        !contrast.is_of_faults()
            && contrast.removed != time_limit
            && !matches!(contrast.gain, Gain::Slowest(_))
    });
    // Against a timeout, a smaller cluster helps by chance, and a lower latency always.
    let latency = [Cause::Setting("latency".into())];
    let of_setting = settings.min_by_key(|contrast| contrast.blamed != latency);
    let has_quorums = evidence.seen.own.iter().any(|own| own.quorums.is_some());
    // A setting comes first if the faults are not the whole cause, or the picture shows them.
    let prefers_setting = of_faults.is_none_or(|contrast| !contrast.is_cure)
        || matches!(evidence.finding, Finding::TimeoutTooShort)
        || has_quorums
        || shows_all_faults(evidence);
    let named = of_faults.map(|all| all.costliest.as_deref().unwrap_or(all));
    match prefers_setting {
        true => of_setting.or(named),
        false => named,
    }
}

/// The name of the fault without which a correct leader stays in office, as it does in a replay
/// with other settings.
fn other_cure(evidence: &Evidence, told: &Contrast) -> Option<String> {
    let other = evidence.contrasts.iter().find(|other| {
        other.scope == Scope::Fault && other.gain == Gain::NoReplacement && other.gain == told.gain
    })?;
    Some(removed_faults(&evidence.run, other))
}

fn removed_faults(run: &Record, contrast: &Contrast) -> String {
    let removed = run
        .acted()
        .filter(|fault| is_among(fault, &contrast.removed));
    naming::faults(&run.setup, &Vec::from_iter(removed))
}

/// Whether the faults are all traitors, whom a table of votes shows.
fn shows_all_faults(Evidence { run, seen, .. }: &Evidence) -> bool {
    let figure = seen.own.as_ref().and_then(|own| own.figure.as_ref());
    matches!(figure, Some(Figure::Votes(_))) && run.acted().all(Fault::is_traitor)
}

/// What that replay did.
pub(super) fn replay(evidence: &Evidence) -> Option<String> {
    let (run, contrast) = (&evidence.run, chosen(evidence)?);
    let some = match contrast.scope {
        Scope::Fault | Scope::AllFaults => removed_faults(run, contrast),
        _ => naming::settings([run, &contrast.replay], &contrast.removed),
    };
    if let (Gain::Slowest(usual), Some((own, ..))) = (&contrast.gain, run.requests.slowest) {
        // Beside an outage, a delay that is mostly due to something else would seem to be its length.
        let outage = run.voters.last_outage();
        if matches!(evidence.finding, Finding::Recovered)
            && (contrast.is_cure || contrast.scope != Scope::Fault)
            && outage.is_some_and(|outage| *usual + outage.length().times(2) < own)
        {
            return None;
        }
        let template = match (run.setup.spec.words.jobs, contrast.scope) {
            (true, Scope::Fault) => {
                "{asked:The job|The slowest job} took {time}, against {usual} without {some}."
            }
            (true, _) => {
                "{asked:The job|The slowest job} took {time}, against {usual} without any fault."
            }
            (_, Scope::Fault) => "The slowest request took {time}, against {usual} without {some}.",
            _ => "The slowest request took {time}, against {usual} without any fault.",
        };
        let fields = fields(&run.setup)
            .number("asked", run.requests.asked as u64)
            .text("time", duration(own))
            .text("usual", duration(*usual))
            .text("some", some);
        return Some(say(template, &fields).text);
    }
    // That all nodes are a quorum is no news.
    if (contrast.scope, &contrast.gain) == (Scope::AllFaults, &Gain::Quorum) {
        return None;
    }
    let what = result(evidence, contrast);
    Some(match contrast.scope {
        Scope::Fault => t!("Without {some}, {what}", some, what),
        // They are not all to blame, so none is named.
        Scope::AllFaults => t!("Without any fault, {what}", what),
        Scope::Settings => match other_cure(evidence, contrast) {
            Some(fault) => t!("With {some}, or without {fault}, {what}", some, fault, what),
            None => t!("With {some}, {what}", some, what),
        },
        Scope::SettingsWithoutFaults => t!("With {some} and no fault, {what}", some, what),
    })
}

/// The name of the one fault without which the failure is gone.
pub(super) fn sole_cause(evidence: &Evidence) -> Option<String> {
    let told = chosen(evidence).filter(|told| told.scope == Scope::Fault && told.is_cure)?;
    (!is_blame_shared(evidence)).then(|| removed_faults(&evidence.run, told))
}

/// That sentence, if it tells by how much the faults have delayed the work.
pub(super) fn delay(evidence: &Evidence) -> Option<String> {
    replay(evidence)
        .filter(|_| chosen(evidence).is_some_and(|told| matches!(told.gain, Gain::Slowest(_))))
}

/// Says that the faults are not the first cause.
pub(super) fn fails_anyway(evidence: &Evidence) -> Option<String> {
    // A replay without them has said it with a figure.
    let is_told = chosen(evidence).is_some_and(Contrast::is_of_faults);
    (evidence.seen.failing_baseline.is_some() && !is_told)
        .then(|| t!("The run fails without any fault too.").into())
}

/// Lists the faults that acted, without any that replays have cleared. It is silent where the
/// replay's sentence or the picture names them.
pub(super) fn faults(evidence: &Evidence) -> Option<String> {
    let run = &evidence.run;
    let is_named = chosen(evidence).is_some_and(|contrast| contrast.scope == Scope::Fault)
        && !is_blame_shared(evidence)
        && replay(evidence).is_some();
    if is_named || shows_all_faults(evidence) {
        return None;
    }
    let mut contrasts = evidence.contrasts.iter();
    let Some(contrast) = contrasts.find(|contrast| contrast.is_of_faults()) else {
        return all_faults(run);
    };
    let blamed = (run.faults.iter()).filter(|fault| is_among(fault, &contrast.blamed));
    let blamed = Vec::from_iter(blamed);
    let has_cleared =
        (run.acted()).any(|fault| fault.action.is_failure() && !blamed.contains(&fault));
    let has_failure = evidence.finding.kind().is_failure() || run.voters.holdup.is_some();
    if has_failure && has_cleared && !blamed.is_empty() {
        let some = naming::faults(&run.setup, &blamed);
        return Some(t!("The failure is due to {some}.", some));
    }
    all_faults(run)
}

fn is_blame_shared(evidence: &Evidence) -> bool {
    (evidence.contrasts.iter()).any(|contrast| contrast.scope == Scope::AllFaults)
}

/// To name only some of many faults would seem to blame those, and to count them explains nothing.
pub(super) fn all_faults(run: &Record) -> Option<String> {
    let acted = Vec::from_iter(run.acted());
    let phrases = naming::phrases(&run.setup, &acted);
    (1..=naming::MAX_PHRASES)
        .contains(&phrases.len())
        .then(|| t!("The run had {some}.", some = list(&phrases)))
}

/// The two last sentences for a lost quorum. The result gives way to a `change` of leader, and both to
/// the faults that share the blame.
pub(super) fn with_causes(evidence: &Evidence, change: Option<String>) -> Vec<Option<String>> {
    let result = Some(evidence.run.achieved.clone());
    match chosen(evidence).map(|contrast| contrast.scope) {
        Some(Scope::AllFaults) => vec![faults(evidence), change, replay(evidence), result],
        Some(Scope::Fault) if is_blame_shared(evidence) || replay(evidence).is_none() => {
            vec![faults(evidence), replay(evidence), change, result]
        }
        _ => with_replay(evidence, change.or(result)),
    }
}

/// The two last sentences of a reason: `why`, and the replay. The faults fill a place that is left.
pub(super) fn with_replay(evidence: &Evidence, why: Option<String>) -> Vec<Option<String>> {
    match why.filter(|why| !why.is_empty()) {
        Some(why) => vec![Some(why), replay(evidence), faults(evidence)],
        None => vec![faults(evidence), replay(evidence)],
    }
}

fn result(evidence: &Evidence, contrast: &Contrast) -> String {
    let leader = contrast.replay.setup.spec.words.leads.unwrap_or_default();
    clause(&match contrast.gain {
        Gain::NoViolation => t!("This violation does not occur.").into(),
        Gain::NoStall => t!("The run does not stall.").into(),
        Gain::Achieved(ref result) => result.clone(),
        Gain::Quorum => t!("There is a quorum.").into(),
        Gain::NoReplacement if evidence.explainer.collects_votes => {
            t!("No correct {leader} has to start again.", leader)
        }
        Gain::NoReplacement => t!("No correct {leader} is replaced.", leader),
        Gain::Failed(0) => t!("No request fails.").into(),
        Gain::Failed(count) => t!("Only {count:# request fails|# requests fail}.", count),
        // It has a sentence of its own.
        Gain::Slowest(_) => String::new(),
    })
}

/// A result that is told before all of it has happened.
pub(crate) fn in_whole_run(result: &str) -> String {
    t!("In the whole run, {what}", what = clause(result))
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
