//! The first sentence of a run that has done its work, where it would otherwise only count.

use super::{clause, fields, in_whole_run, limit, naming};
use crate::outcome::compare::Evidence;
use crate::outcome::compare::bottleneck::Limit;
use crate::outcome::compare::diagnosis::Finding;
use crate::outcome::measure::Record;
use crate::outcome::measure::voters::BrokenClient;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;

/// The result of a run with requests or a program, and the faults that it has withstood.
pub(super) fn despite_faults(Evidence { run, finding, .. }: &Evidence) -> Option<String> {
    let has_work = run.requests.asked > 0 || run.setup.spec.is_programmable();
    let has_withstood = matches!(finding, Finding::Tolerated | Finding::Unguaranteed(_));
    let acted = Vec::from_iter(run.acted());
    (has_work && has_withstood && !acted.is_empty()).then(|| {
        let (some, what) = (naming::faults(&run.setup, &acted), achievement(run));
        t!("Despite {some}, {what}", some, what)
    })
}

/// Any other result: what limits the throughput, how long the requests took, or who had no part.
pub(super) fn plain(evidence: &Evidence) -> String {
    let Evidence {
        run, finding, seen, ..
    } = evidence;
    let is_limited =
        (seen.bottleneck.as_ref()).is_some_and(|found| !matches!(found.limit, Limit::Unknown));
    let own = match finding {
        Finding::Normal => limit(evidence)
            .filter(|_| is_limited)
            .or_else(|| timed(evidence)),
        _ => without_absent(run),
    };
    own.unwrap_or_else(|| run.achieved.clone())
}

fn timed(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    let (slowest, ..) = run.requests.slowest?;
    let template = match run.setup.spec.words.jobs {
        true => "{count} of {asked:# job|# jobs} completed, {count:after|each within} {time}.",
        false => {
            "{count} of {asked:# request|# requests} got a response, {count:after|each within} {time}."
        }
    };
    let fields = fields(&run.setup)
        .number("count", run.requests.answered as u64)
        .number("asked", run.requests.asked as u64)
        .text("time", duration(slowest));
    let sentence = say(template, &fields).text;
    Some(match seen.is_ahead {
        true => in_whole_run(&sentence),
        false => sentence,
    })
}

/// A system's own result counts the nodes that take part, so this names the others.
fn without_absent(run: &Record) -> Option<String> {
    // A detector's result is about those nodes.
    let achieved = run.achieved.to_lowercase();
    let is_named = |node: &NodeId| {
        let name = run.setup.membership.name(*node).to_lowercase();
        let mut sequels = achieved.split(&name).skip(1);
        sequels.any(|sequel| !sequel.starts_with(|next: char| next.is_ascii_digit()))
    };
    (run.requests.asked == 0 && !run.absent.iter().all(is_named)).then(|| without(run, &run.absent))
}

/// The result of a run whose last client that waits is down, paused or cut off.
pub(super) fn without_client(run: &Record, client: BrokenClient) -> String {
    if client.is_down || client.is_paused {
        return without(run, &[client.node]);
    }
    let fields = (fields(&run.setup).node("who", client.node)).text("what", achievement(run));
    say("{Who} is cut off at the end; overall, {what}", &fields).text
}

/// The result of a run at whose end some nodes take no part. They may have had a part before.
fn without(run: &Record, absent: &[NodeId]) -> String {
    let fields = (fields(&run.setup).nodes("who", absent)).text("what", achievement(run));
    say(
        "{Who} {who:is|are} out of service at the end; overall, {what}",
        &fields,
    )
    .text
}

/// The result as the second part of a sentence. A node's own name keeps its capital.
pub(super) fn achievement(run: &Record) -> String {
    let mut names = run.setup.membership.given_names();
    match names.any(|(_, name)| run.achieved.starts_with(name)) {
        true => run.achieved.clone(),
        false => clause(&run.achieved),
    }
}
