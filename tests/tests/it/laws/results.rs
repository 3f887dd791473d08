//! The laws of the sentences about requests, time limits and bottlenecks.

use super::run::Run;
use super::statement::{Law, Statement, law};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::cue::Sign;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{DropReason, EventKind};
use quorumscope_explain::outcome::{self, timeouts};
use quorumscope_testkit::read;

/// The law of a cue's summary: the run applies the cue's rule, and the run without faults does not.
pub(super) const SUMMARY: Law = law(&[], |said| {
    let mut cues = outcome::story::cues(said.run.scenario()).iter();
    let cue = cues.find(|cue| cue.summary == said.sentence);
    let Some(Sign::Rule(rule)) = cue.map(|cue| cue.sign) else {
        return false;
    };
    said.run.uses(rule).next().is_some() && said.run.baseline().uses(rule).next().is_none()
});

pub(super) const LAWS: &[Law] = &[
    law(
        &["requests {count:was|were} answered."],
        responses_are_counted,
    ),
    law(&["None of the # requests"], |said| {
        said.run.answered() == 0 && said.number("asked") >= said.run.requests().count() as u64
    }),
    law(&["All # requests were", "Both requests were"], |said| {
        let asked = said.field("asked").map_or(2, |_| said.number("asked"));
        said.run.answered() == asked && said.run.requests().count() as u64 == asked
    }),
    law(
        &[
            "Each of the # requests",
            "Each of the # jobs",
            "were answered, each}",
        ],
        |said| {
            let is_whole = said.run.answered() == said.run.requests().count() as u64;
            said.number("count") == said.run.answered()
                && (is_whole || said.field("asked").is_some())
                && said.is_span("time", said.run.latencies().max().unwrap())
        },
    ),
    law(&["still open when the run ended"], |said| {
        let open = said
            .run
            .requests()
            .filter(|request| request.end().is_none());
        said.number("open") == open.count() as u64
    }),
    law(&["was violated at {time}"], |said| {
        let spec = said.run.scenario().spec;
        said.run.world.properties().iter().any(|status| {
            spec.property_title(status.promise.name) == said.text("title")
                && (status.witnesses.first()).is_some_and(|first| said.is_time("time", first.at))
        })
    }),
    law(&["at {time} had no effect"], |said| {
        let mut warnings = no_effect::warnings(&*said.run.world).into_iter();
        warnings.any(|(index, _)| {
            let action = &said.run.world.scenario().script[index as usize];
            action.fault.title == said.text("title") && said.is_time("time", action.at)
        })
    }),
    law(&["Some requests timed out"], |said| {
        said.run.failed() > 0 && said.run.violated().is_empty()
    }),
    law(&["was checked and was not violated"], |said| {
        let spec = said.run.scenario().spec;
        let mut kept = said
            .run
            .world
            .properties()
            .iter()
            .filter(|status| status.is_satisfied());
        kept.any(|status| spec.property_title(status.promise.name) == said.text("title"))
    }),
    law(&["exceeded the capacity"], |said| {
        outcome::bound(&*said.run.world).is_some_and(|bound| !bound.holds) && said.run.failed() > 0
    }),
    law(&["reached its time limit with"], |said| {
        said.run.world.now() == said.run.scenario().until && responses_are_counted(said)
    }),
    law(&["The run stalled with"], |said| {
        !said.run.longer(4).is_done() && responses_are_counted(said)
    }),
    law(&["timeouts were too short"], is_done_with_patience),
    law(
        &[
            "requests} failed, {count:at",
            "requests} got only a fallback response, starting",
        ],
        failures_are_counted,
    ),
    law(&["# other requests} got only"], |said| {
        said.number("more") == fallbacks(said.run)
    }),
    law(&["failed even if there had been no faults"], |said| {
        let calm = said.run.baseline();
        calm.failed() > 0 || !calm.violated().is_empty() || !calm.is_done() || has_alarm(calm)
    }),
    law(
        &["A round trip can take"],
        a_timeout_is_below_the_round_trip,
    ),
    law(&["{now}, the run would have finished"], |said| {
        let longer = with_limit(said);
        longer.is_done() && (longer.failed() == 0 || longer.answered() > said.run.answered())
    }),
    law(&["the open requests would have failed"], |said| {
        let longer = with_limit(said);
        longer.answered() == said.run.answered() && longer.failed() > said.run.failed()
    }),
    law(&["answered more requests, but"], |said| {
        let longer = with_limit(said);
        longer.answered() > said.run.answered() && !longer.is_done()
    }),
    law(&["would not have finished"], |said| {
        let longer = with_limit(said);
        !longer.is_done() || longer.decisions().count() == said.run.decisions().count()
    }),
    law(&["no message or timer is pending"], |said| {
        said.run.longer(4).events().len() == said.run.events().len()
    }),
    law(&["no timer expires by itself"], |said| {
        let is_ordered = |at: Time| {
            said.run
                .during(at..=at)
                .any(|event| matches!(event.kind, EventKind::ActionStarted(_)))
        };
        let alarms = said.run.scenario().spec.timeouts;
        said.run.events().iter().all(|event| {
            !matches!(event.kind, EventKind::TimerFired { timer } if alarms.contains(&timer))
                || is_ordered(event.at)
        })
    }),
    law(&["done before any fault"], |said| {
        let results = |run: &Run| {
            let responses = Vec::from_iter(run.requests().map(|request| request.response));
            (responses, run.decisions().next().map(|event| event.at))
        };
        said.run.is_done() && results(said.run) == results(said.run.baseline())
    }),
    law(&["but followed the protocol"], |said| {
        let who = said.nodes("who");
        who.iter().all(|node| !said.run.is_honest(*node))
            && !said.run.events().iter().any(|event| match &event.kind {
                EventKind::Delivered(transit) => transit.forged && who.contains(&transit.from),
                EventKind::Dropped(transit, DropReason::Withheld) => who.contains(&transit.from),
                _ => false,
            })
    }),
    law(
        &["although that changed no message"],
        an_idle_fault_hides_a_violation,
    ),
    law(&["is down, so it sends"], |said| {
        !said.run.state(said.end()).nodes[said.node("client").index()].up
    }),
    law(&["is paused, so it takes"], |said| {
        said.run.state(said.end()).paused[said.node("client").index()]
    }),
    law(&["is cut off, so it gets"], |said| {
        let state = said.run.state(said.end());
        let mut servers = said.run.nodes().take(said.run.scenario().servers().into());
        !servers.any(|server| state.joins(said.node("client"), server))
            && !state.paused[said.node("client").index()]
    }),
    law(&["which this design accepts"], |said| {
        said.run
            .violated()
            .iter()
            .any(|title| title == said.text("title"))
    }),
    law(
        &["the processor of {who}", "bottleneck is processing"],
        |said| gains(said, |document| document["processing_ms"] = 0.into()),
    ),
    law(
        &["the uplink of {who}", "bottleneck is bandwidth"],
        |said| {
            gains(said, |document| {
                document["bandwidth_mbit"] = "unlimited".into();
            })
        },
    ),
    law(&["bottleneck is the client"], |said| {
        gains(said, |document| {
            document["workload"]["concurrency"] = (2 * said.number("count")).into();
        })
    }),
    law(&["latency of the protocol's rounds"], |said| {
        let latency = Latency::Constant(Span(said.run.scenario().latency.sampled_mean().0 / 2));
        is_faster(
            &Run::of(&Scenario {
                latency,
                ..said.run.scenario().clone()
            }),
            said.run,
        )
    }),
];

fn is_done_with_patience(said: &Statement<'_>) -> bool {
    let own = registry::system(said.run.scenario().spec.name).timeouts();
    [2, 4, 8, 16, 32, 64, 128].into_iter().any(|factor| {
        let patient = timeouts::scaled(said.run.scenario(), own, factor);
        Run::of(&Scenario {
            until: Time(patient.until.0 * factor),
            ..patient
        })
        .is_done()
    })
}

pub(super) fn responses_are_counted(said: &Statement<'_>) -> bool {
    said.number("count") == said.run.answered()
        && said.number("asked") >= said.run.requests().count() as u64
}

fn fallbacks(run: &Run) -> u64 {
    let failures = run.requests().filter_map(|request| request.failed);
    failures.filter(|(_, is_fallback)| *is_fallback).count() as u64
}

fn failures_are_counted(said: &Statement<'_>) -> bool {
    let failures = said.run.requests().filter_map(|request| request.failed);
    let first = failures.map(|(at, _)| at).min().unwrap();
    let count = if said.contains(" failed") {
        said.run.failed() - fallbacks(said.run)
    } else {
        fallbacks(said.run)
    };
    said.number("count") == count
        && said.number("asked") == said.run.requests().count() as u64
        && said.is_time("time", first)
}

/// Without the faults of the named nodes, the same messages arrive, and the property is violated.
fn an_idle_fault_hides_a_violation(said: &Statement<'_>) -> bool {
    let who = said.nodes("who");
    let mut blameless = said.run.scenario().clone();
    for action in &mut blameless.script {
        let is_named = (action.args.node("node")).is_some_and(|node| who.contains(&node));
        if is_named && action.is_failure() {
            action.at = blameless.until + Span(1);
            action.until = None;
        }
    }
    let replay = Run::of(&blameless);
    let traffic = |run: &Run| {
        let delivered = run.delivered();
        Vec::from_iter(delivered.map(|(at, transit)| (at, transit.to, transit.label)))
    };
    let violates = |run: &Run| {
        run.violated()
            .iter()
            .any(|title| title == said.text("title"))
    };
    traffic(&replay) == traffic(said.run) && violates(&replay) && !violates(said.run)
}

fn has_alarm(run: &Run) -> bool {
    let alarms = run.scenario().spec.timeouts;
    (run.events().iter()).any(
        |event| matches!(event.kind, EventKind::TimerFired { timer } if alarms.contains(&timer)),
    )
}

/// The named timeout is shorter than the round trip, and the run goes well once all are long.
fn a_timeout_is_below_the_round_trip(said: &Statement<'_>) -> bool {
    let cures = |run: &Run| {
        let scenario = run.scenario();
        let begun = run.world.begun_actions();
        let acted = begun.iter().filter(|begun| begun.has_acted);
        let delays = acted.filter_map(|begun| begun.action.args.span("extra_ms"));
        let trip =
            scenario.latency.upper_bound().unwrap().times(2) + delays.max().unwrap_or_default();
        let mut patient = scenario.clone();
        let mut is_short = false;
        for setting in scenario
            .spec
            .parameters
            .iter()
            .filter(|setting| setting.title.contains("imeout") || setting.name == "probe_ms")
        {
            if let Some(span) = scenario
                .settings
                .span(setting.name)
                .filter(|span| span.0 > 0)
            {
                is_short |=
                    span < trip && said.contains(&format!("“{}” is only {span}", setting.title));
                patient
                    .settings
                    .0
                    .insert(setting.name, Value::Span(span.max(trip).times(8)));
            }
        }
        patient.until = Time(patient.until.0 * 8);
        let patient = Run::of(&patient);
        let goes_well = |replay: &Run| replay.failed() == 0 && replay.is_done();
        // A slowdown counts only if the run needs it to fail.
        let mut prompt = scenario.clone();
        for action in &mut prompt.script {
            if action.args.span("extra_ms").is_some() {
                (action.at, action.until) = (prompt.until + Span(1), None);
            }
        }
        let is_delayed = trip > scenario.latency.upper_bound().unwrap().times(2);
        is_short
            && said.is_span("time", trip)
            && goes_well(&patient)
            && (!is_delayed || goes_well(&Run::of(&prompt)))
    };
    // Under too much load, the timeout is only one of two causes.
    let light = || {
        let mut light = said.run.scenario().baseline();
        let rate = light.workload.number("rate_per_s").unwrap();
        light.until = Time(light.until.0 * rate as u64);
        light.workload.0.insert("rate_per_s", Value::Number(1));
        Run::of(&light)
    };
    let is_overloaded = outcome::bound(&*said.run.world).is_some_and(|bound| !bound.holds);
    cures(said.run) || cures(said.run.baseline()) || is_overloaded && cures(&light())
}

/// Returns the run with the time limit that a sentence names.
fn with_limit(said: &Statement<'_>) -> Run {
    let fits = |factor: &u64| {
        said.is_span(
            "limit",
            Span(said.run.scenario().until.0 * factor).min(Span::MAX),
        )
    };
    said.run
        .longer([4, 16, 64, 256].into_iter().find(fits).unwrap())
}

/// Returns whether responses come sooner once a bottleneck is widened.
fn gains(said: &Statement<'_>, widen: impl Fn(&mut serde_json::Value)) -> bool {
    let mut document = said.run.scenario().to_value();
    widen(&mut document);
    is_faster(&Run::of(&read(&document)), said.run)
}

fn is_faster(one: &Run, other: &Run) -> bool {
    let last = |run: &Run| run.requests().filter_map(|request| request.response).max();
    let total = |run: &Run| run.latencies().map(|span| span.0).sum::<u64>();
    one.answered() > other.answered() || last(one) < last(other) || total(one) < total(other)
}
