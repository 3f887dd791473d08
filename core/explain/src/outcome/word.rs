//! Words a reason: the measured result, what was seen, and what replays did without each cause.
//!
//! It gets only records, and neither a simulation nor the script.

mod bottleneck;
mod contrasts;
mod failures;
mod held;
mod naming;

use super::compare::Evidence;
use super::compare::diagnosis::Finding;
use super::compare::factors::{self, Cause};
pub(super) use super::explainer::scenario_fields as fields;
use super::figure::Roll;
use super::measure::Record;
use super::measure::voters::BrokenClient;
use super::{Grade, Outcome, OutcomeKind};
pub(super) use contrasts::clause;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use serde_json::json;

pub(super) fn outcome(evidence: &Evidence) -> Outcome {
    let Evidence {
        run, finding, seen, ..
    } = evidence;
    let kind = finding.kind();
    let mut reason = failures::reason(evidence).unwrap_or_else(|| held::reason(evidence));
    let mut rest = vec![reason.cause, std::mem::take(&mut reason.details)];
    rest.extend(contrasts::sentences(evidence));
    rest.extend(seen.aftermath.as_ref().and_then(failures::failed_requests));
    let name = |property: &Property| run.setup.spec.property_title(property.name);
    match seen
        .kept
        .map(|it| t!("“{title}” holds in the whole run.", title = name(it)))
    {
        Some(kept) if seen.is_staged => {
            rest = vec![
                t!("The script sets the schedule, and no timer expires by itself.").into(),
                std::mem::replace(&mut reason.fact, kept),
            ];
        }
        kept => rest.extend(kept),
    }
    rest.extend(seen.given_up.map(|it| {
        t!(
            "“{title}” is violated, which this design accepts.",
            title = name(it)
        )
    }));
    let bottleneck = seen.bottleneck.as_ref().map(|found| {
        let (name, says) = bottleneck::told(&run.setup, found);
        let entry = json!({ "kind": name, "node": found.node, "says": says });
        // A saturated server that has left work undone is the main reason.
        let leads =
            found.node.is_some() && matches!(kind, OutcomeKind::OutOfTime | OutcomeKind::Stuck);
        rest.insert(if leads { 0 } else { rest.len() }, says);
        entry
    });
    rest.retain(|it| !it.is_empty());
    reason.cause = rest.join(" ");
    let causes = evidence.contrasts.iter().filter(|_| kind.is_failure());
    let mut causes = Vec::from_iter(causes.flat_map(|it| it.removed.clone()));
    let acted = factors::actions(run.acted());
    causes.retain(|cause| matches!(cause, Cause::Setting(_)) || acted.contains(cause));
    // A restart with an intact disk ends a stall, and is no cause of it.
    for fault in run
        .faults
        .iter()
        .filter(|it| !it.has_lost_state && !it.is_traitor() && kind != OutcomeKind::Violated)
    {
        causes
            .retain(|it| !matches!(it, Cause::Action(index) if fault.indices[1..].contains(index)));
    }
    let remedy = evidence.contrasts.first().filter(|_| kind.is_failure());
    Outcome {
        kind,
        title: title(evidence),
        brief: joined(&[&reason.fact, rest.first().map_or("", |it| it)]),
        reason,
        causes,
        remedy: remedy.map_or(Vec::new(), |it| it.removed.clone()),
        grade: Grade::of(finding, run),
        property: finding.property(run),
        is_confirmed: evidence.is_confirmed,
        bottleneck,
    }
}

fn title(
    Evidence {
        run,
        finding,
        seen,
        explainer,
        ..
    }: &Evidence,
) -> &'static str {
    match finding {
        Finding::Violated(_) if !explainer.is_consensus => text!("Property violated"),
        Finding::Stuck(_) | Finding::OutOfTime(_) if finding.property(run).is_some() => {
            text!("Liveness violated")
        }
        Finding::Stuck(_) if run.broken_client.is_some() => text!("Client failed"),
        Finding::RequestsFailed if run.requests.failed == run.requests.degraded => {
            text!("Fallbacks served")
        }
        Finding::Tolerated if run.deposed().is_some() => text!("Running leader replaced"),
        Finding::Tolerated if run.has_timed_out => text!("Requests timed out"),
        Finding::Unchecked(_) => text!("Not checked"),
        _ if seen.is_staged => text!("Safe, with requests open"),
        _ => finding.kind().title(),
    }
}

/// The sentences that are not empty, as one text.
pub(super) fn joined(sentences: &[&str]) -> String {
    let mut sentences = sentences.to_vec();
    sentences.retain(|it| !it.is_empty());
    sentences.join(" ")
}

/// Says that a client has failed, and that the voters have not, if there are any.
pub(super) fn broken_client(
    scenario: &Scenario,
    client: BrokenClient,
    roll: Option<&Roll>,
) -> String {
    let fields = fields(scenario).node("client", client.node);
    let fact = match client.is_down {
        true => "{Client} is down, so it sends and receives nothing.",
        false => "{Client} is cut off, so it gets no response.",
    };
    let rest = match roll {
        Some(roll) if !roll.is_short() => "The {many} still have a quorum.",
        _ => "",
    };
    joined(&[&say(fact, &fields).text, &say(rest, &fields).text])
}

fn roll_fields<'a>(run: &'a Record, roll: &Roll) -> Fields<'a> {
    fields(&run.setup)
        .number("count", roll.answering() as u64)
        .number("n", roll.members.len() as u64)
        .number("quorum", roll.needed as u64)
}

/// Which assumption of a property this run breaks, if any.
fn not_guaranteed(run: &Record, property: &Property) -> Option<String> {
    let some = run.setup.spec.property_title(property.name);
    let lead = t!("“{some}” is not guaranteed here.", some);
    Some(joined(&[
        &lead,
        run.assumptions.guarantee(property).why_not()?,
    ]))
}
