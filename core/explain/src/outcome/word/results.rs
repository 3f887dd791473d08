//! Writes the sentences that say how much of its work a run has done.

use crate::outcome::compare::Evidence;
use crate::outcome::measure::Record;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::t;

/// Says what the run has achieved. If the stage has not yet counted all responses, the sentence
/// makes clear what it counts.
pub(super) fn achieved(Evidence { run, seen, .. }: &Evidence) -> String {
    if seen.has_later_faults && run.requests.asked > 0 {
        t!(
            "Without the later faults and repairs, {count} of {asked:# request|# requests} \
                {count:is|are} answered.",
            count = run.requests.answered,
            asked = run.requests.asked
        )
    } else if seen.is_ahead {
        in_whole_run(run.setup.spec, &run.requests)
    } else {
        run.achieved.clone()
    }
}

/// Counts the responses of the whole run, for an instant at which some of them are still to come.
pub(in crate::outcome) fn in_whole_run(spec: &Spec, requests: &Requests) -> String {
    let count = requests.answered;
    let asked = requests.asked;
    if spec.words.jobs {
        t!(
            "In the whole run, {count} of {asked:# job|# jobs} {count:is|are} completed.",
            count,
            asked
        )
    } else {
        t!(
            "In the whole run, {count} of {asked:# request|# requests} {count:is|are} answered.",
            count,
            asked
        )
    }
}

/// Returns the result of a run without faults, which also says how long its requests took.
pub(super) fn timed(Evidence { run, seen, .. }: &Evidence) -> Option<String> {
    if seen.is_ahead || seen.has_later_faults {
        return None;
    }
    let (slowest, ..) = run.requests.slowest?;
    let time = duration(slowest);
    let count = run.requests.answered;
    let asked = run.requests.asked;
    Some(if run.setup.spec.words.jobs {
        // There is no such sentence for a run with unfinished jobs.
        (count == asked).then_some(())?;
        t!(
            "{count:The job|Each of the # jobs} was completed within {time}.",
            count,
            time
        )
    } else if count == asked {
        t!(
            "{count:The request|Each of the # requests} was answered within {time}.",
            count,
            time
        )
    } else {
        t!(
            "{count} of {asked} requests {count:was answered,|were answered, each} within {time}.",
            count,
            asked,
            time
        )
    })
}

/// Returns the result of a run with requests left, which has either stalled or only run out of
/// time.
pub(super) fn unfinished(evidence: &Evidence, is_stuck: bool) -> String {
    let Evidence { run, seen, .. } = evidence;
    let count = run.requests.answered;
    let asked = run.requests.asked;
    // With a broken client, the work of the other clients has not stalled.
    let has_only_lost_client = is_stuck && run.broken_client.is_some();
    if asked == 0 || run.setup.spec.words.jobs || seen.has_later_faults || has_only_lost_client {
        achieved(evidence)
    } else if is_stuck {
        t!(
            "The run stalled with {count} of {asked:# request|# requests} answered.",
            count,
            asked
        )
    } else {
        t!(
            "The run reached its time limit with {count} of {asked:# request|# requests} answered.",
            count,
            asked
        )
    }
}

/// Accounts for the requests that have neither failed nor been answered.
pub(super) fn open_requests(run: &Record) -> Option<String> {
    let open = run.requests.open();
    (open > 0).then(|| {
        t!(
            "{open:One request was|# requests were} still open when the run ended.",
            open
        )
    })
}
