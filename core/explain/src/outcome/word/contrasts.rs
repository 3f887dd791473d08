//! Puts what the replays show into words: the causes of an outcome, and what would have helped.
//!
//! Several replays (*contrasts*) may have gone better than the run, but an ending describes only
//! one of them, which `chosen` picks. The sentence must say exactly which faults that replay lacks,
//! and is left out if they have no short, exact name.

use super::faults::{self, ToldFaults};
use super::{CauseSentence, fields, settings, since_start};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::causes::{Contrast, Gain, Scope};
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::compare::factors::{Cause, is_among};
use crate::outcome::figure::Figure;
use crate::outcome::measure::Fault;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};

fn of_faults(evidence: &Evidence) -> Option<&Contrast> {
    (evidence.contrasts.iter()).find(|contrast| contrast.is_of_faults())
}

/// Returns the replay with other settings that best explains a failure.
fn best_setting(evidence: &Evidence) -> Option<&Contrast> {
    // What more time does has its own sentence.
    let time_limit = [Cause::Setting("until_ms".into())];
    let settings = evidence.contrasts.iter().filter(|contrast| {
        // A setting that only hastens the run explains no failure.
        !contrast.is_of_faults()
            && contrast.blamed != time_limit
            && !matches!(contrast.gain, Gain::Slowest(_))
    });
    // Against a timeout, a smaller cluster helps by chance, and a lower latency always.
    let latency = [Cause::Setting("latency".into())];
    settings.min_by_key(|contrast| contrast.blamed != latency)
}

/// Returns the one replay that the ending describes.
pub(super) fn chosen(evidence: &Evidence) -> Option<&Contrast> {
    let of_faults = of_faults(evidence);
    let has_quorums = evidence
        .seen
        .own
        .iter()
        .any(|reason| reason.quorums.is_some());
    // A setting comes first if the faults are not the whole cause, or the picture shows them.
    let prefers_setting = of_faults.is_none_or(|contrast| !contrast.is_cure)
        || matches!(evidence.finding, Finding::TimeoutTooShort)
        || has_quorums
        || shows_all_faults(evidence);
    let fault_contrast = of_faults.map(|all| all.costliest.as_deref().unwrap_or(all));
    if prefers_setting {
        best_setting(evidence).or(fault_contrast)
    } else {
        fault_contrast
    }
}

/// Returns whether all faults are traitors that the outcome's table of votes already shows.
fn shows_all_faults(Evidence { run, seen, .. }: &Evidence) -> bool {
    let figure = seen.own.as_ref().and_then(|own| own.figure.as_ref());
    matches!(figure, Some(Figure::Votes(_))) && run.acted().all(Fault::is_traitor)
}

/// Returns the faults that the ending mentions: the causes of a failure, or else all faults that
/// acted.
fn told_faults(evidence: &Evidence) -> ToldFaults<'_> {
    let Evidence {
        run, finding, seen, ..
    } = evidence;
    let replayed = chosen(evidence).filter(|contrast| contrast.scope == Scope::Fault);
    let replayed = replayed.map_or(&[][..], |contrast| &contrast.removed);
    // A wait for correct voters has causes too, but only the search among several faults finds them.
    let has_causes = finding.kind().is_failure()
        || run.voters.holdup.is_some()
            && of_faults(evidence).is_some_and(|contrast| contrast.scope == Scope::AllFaults);
    // A fault that is listed beside another explanation would seem to be a cause too.
    let has_other_cause = seen.failing_baseline.is_some()
        || best_setting(evidence).is_some()
        || matches!(finding, Finding::OutOfTime(_));
    let is_told = |fault: &&Fault| match of_faults(evidence) {
        _ if !has_causes => true,
        Some(contrast) => is_among(fault, &contrast.blamed) || is_among(fault, replayed),
        None => !has_other_cause,
    };
    let mentioned = Vec::from_iter(run.acted().filter(is_told));
    faults::tell(&run.setup, &mentioned, replayed)
}

/// Returns one sentence for each cause or tolerated fault. Settings come first, since they hold
/// from the start.
pub(super) fn causes(evidence: &Evidence) -> Vec<CauseSentence> {
    let Evidence { run, seen, .. } = evidence;
    let mut sentences = Vec::new();
    // A timeout that is too short has a sentence of its own, which gives both numbers.
    if let Some(contrast) = best_setting(evidence).filter(|_| seen.short_timeout.is_none()) {
        let paths = settings::paths(&contrast.blamed);
        sentences.extend(paths.map(|path| CauseSentence::timeless(settings::sentence(run, path))));
    }
    let told = told_faults(evidence);
    for group in told.groups {
        // If the system's own reason is about exactly these traitors, its sentence replaces the
        // general one.
        let reason = (seen.own.as_ref()).filter(|reason| {
            !reason.traitors.is_empty()
                && reason.traitors == group.nodes
                && group.faults[0].is_traitor()
        });
        sentences.push(CauseSentence {
            text: reason.map_or(group.sentence, |reason| reason.fact.clone()),
            known_from: group.known_from,
        });
    }
    if !told.rest.is_empty() {
        sentences.push(CauseSentence::timeless(t!(
            "This summary leaves out {count} more faults.",
            count = told.rest.len()
        )));
    }
    sentences
}

/// Returns the words by which a sentence refers to the faults that a replay lacks, such as "this
/// fault" or "the crash of replica 2". Returns `None` if no short words would be exact.
fn reference(evidence: &Evidence, contrast: &Contrast) -> Option<String> {
    let ToldFaults { groups, rest } = told_faults(evidence);
    let is_removed = |fault: &&Fault| is_among(fault, &contrast.removed);
    let mentioned = groups.iter().flat_map(|group| &group.faults).chain(&rest);
    let (removed, kept): (Vec<&Fault>, Vec<&Fault>) = mentioned.copied().partition(is_removed);
    let count = removed.len();
    let lacks_others = evidence.run.acted().filter(is_removed).count() > count;
    // "These faults" is exact only if the replay lacks all mentioned faults, and no others.
    if kept.is_empty() && count > 0 && !lacks_others {
        return Some(t!("{count:this fault|these faults}", count));
    }
    // Otherwise the removed faults must form one group, which is identified by its name or by its
    // time.
    let group = (groups.iter()).find(|group| group.faults == removed && !lacks_others)?;
    group.name(&evidence.run.setup, &kept).or_else(|| {
        let at = removed[0].action.at;
        let time = since_start(at);
        let has_time = at > Time::ZERO && group.sentence.contains(&time);
        let is_unique = (kept.iter()).all(|fault| since_start(fault.action.at) != time);
        (has_time && is_unique).then(|| t!("the {count:fault|faults} at {time}", count, time))
    })
}

/// Adds the fields that say which faults a replay lacks: `which` for some of them, or `calm` for all.
/// Returns `None` if the faults cannot be named.
fn with_missing_faults<'a>(
    fields: Fields<'a>,
    evidence: &Evidence,
    contrast: &Contrast,
) -> Option<Fields<'a>> {
    Some(match contrast.scope {
        Scope::Fault => fields.text("which", reference(evidence, contrast)?),
        // "These faults" would not be exact. Such a replay also lacks the faults that the ending
        // leaves out, and those that come after a violation.
        Scope::AllFaults | Scope::SettingsWithoutFaults => fields.text("calm", ""),
        Scope::Settings => fields,
    })
}

/// Says what the faults have cost, or else what would have helped, as the chosen replay shows.
pub(super) fn replay(evidence: &Evidence) -> Option<String> {
    let contrast = chosen(evidence)?;
    if let Gain::Slowest(usual) = contrast.gain {
        return cost(evidence, contrast, usual);
    }
    let template = remedy_template(evidence, contrast)?;
    let requests = contrast.replay.requests;
    let mut fields = fields(&evidence.run.setup)
        .number("count", requests.answered as u64)
        .number("failed", requests.failed as u64);
    if !contrast.is_of_faults() {
        let values = settings::values(&contrast.replay, &contrast.removed);
        fields = fields.text("some", values);
    }
    Some(say(template, &with_missing_faults(fields, evidence, contrast)?).text)
}

/// Returns the template that says what a replay has changed, and how it went better.
fn remedy_template(evidence: &Evidence, contrast: &Contrast) -> Option<&'static str> {
    let requests = contrast.replay.requests;
    let counts_jobs = evidence.run.setup.spec.words.jobs;
    let counts_requests = requests.asked > 0 && !counts_jobs;
    let [without_some, without_all, with_settings] = match contrast.gain {
        Gain::NoViolation => [
            "Without {which}, the violation would not have occurred.",
            "If there had been no faults, the violation would not have occurred.",
            "With {some}[{?calm} and no faults], the violation would not have occurred.",
        ],
        Gain::MoreWork if counts_jobs && contrast.replay.is_unfinished => return None,
        // The replay may have another number of requests, so its total is not given.
        Gain::MoreWork if counts_requests && requests.answered == requests.asked => [
            "Without {which}, every request would have been answered.",
            "If there had been no faults, every request would have been answered.",
            "With {some}[{?calm} and no faults], every request would have been answered.",
        ],
        Gain::MoreWork if counts_requests => [
            "Without {which}, {count:one request|# requests} would have been answered.",
            "If there had been no faults, {count:one request|# requests} would have been answered.",
            "With {some}[{?calm} and no faults], {count:one request|# requests} would have been \
                answered.",
        ],
        Gain::MoreWork | Gain::NoStall => [
            "Without {which}, the run would have finished.",
            "If there had been no faults, the run would have finished.",
            "With {some}[{?calm} and no faults], the run would have finished.",
        ],
        Gain::Quorum => {
            return match contrast.scope {
                Scope::Fault => Some("Without {which}, there would have been a quorum."),
                // Nobody needs to be told that all nodes together are a quorum.
                Scope::AllFaults => None,
                Scope::Settings | Scope::SettingsWithoutFaults => {
                    Some("With {some}[{?calm} and no faults], there would have been a quorum.")
                }
            };
        }
        Gain::NoReplacement if evidence.explainer.collects_votes => [
            "Without {which}, no correct {leader} would have had to start again.",
            "If there had been no faults, no correct {leader} would have had to start again.",
            "With {some}[{?calm} and no faults], no correct {leader} would have had to start again.",
        ],
        Gain::NoReplacement => [
            "Without {which}, no correct {leader} would have been replaced.",
            "If there had been no faults, no correct {leader} would have been replaced.",
            "With {some}[{?calm} and no faults], no correct {leader} would have been replaced.",
        ],
        Gain::Failed(0) => [
            "Without {which}, no request would have failed.",
            "If there had been no faults, no request would have failed.",
            "With {some}[{?calm} and no faults], no request would have failed.",
        ],
        Gain::Failed(_) => [
            "Without {which}, only {failed:one request|# requests} would have failed.",
            "If there had been no faults, only {failed:one request|# requests} would have failed.",
            "With {some}[{?calm} and no faults], only {failed:one request|# requests} would have \
                failed.",
        ],
        Gain::Slowest(_) => return None,
    };
    Some(match contrast.scope {
        Scope::Fault => without_some,
        Scope::AllFaults => without_all,
        Scope::Settings | Scope::SettingsWithoutFaults => with_settings,
    })
}

/// Compares the time of the slowest request with the `usual` time in a replay without faults.
fn cost(evidence: &Evidence, contrast: &Contrast, usual: Span) -> Option<String> {
    let run = &evidence.run;
    let (slowest, ..) = run.requests.slowest?;
    // Beside an outage, a delay that is mostly due to something else would seem to be its length.
    let outage = run.voters.last_outage();
    if matches!(evidence.finding, Finding::Recovered)
        && (contrast.is_cure || contrast.scope != Scope::Fault)
        && outage.is_some_and(|outage| usual + outage.length().times(2) < slowest)
    {
        return None;
    }
    let template = if run.setup.spec.words.jobs {
        "{asked:The job|The slowest job} took {time}, compared with {usual}[ without {which}]\
            [{?calm} in a run with no faults]."
    } else {
        "The slowest request took {time}, compared with {usual}[ without {which}]\
            [{?calm} in a run with no faults]."
    };
    let fields = fields(&run.setup)
        .number("asked", run.requests.asked as u64)
        .text("time", duration(slowest))
        .text("usual", duration(usual));
    Some(say(template, &with_missing_faults(fields, evidence, contrast)?).text)
}

/// Says that the run would have failed without its faults too, if that is so.
pub(super) fn fails_anyway(evidence: &Evidence) -> Option<String> {
    // The sentence about a replay without the faults has already said this, with a number.
    let is_told = chosen(evidence).is_some_and(Contrast::is_of_faults);
    (evidence.seen.failing_baseline.is_some() && !is_told)
        .then(|| t!("The run would have failed even if there had been no faults.").into())
}
