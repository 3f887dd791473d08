//! The laws of the sentences about requests, replays and bottlenecks.

use super::quorums::quorum;
use super::quotes;
use super::run::{Run, State};
use super::statement::{Law, Statement, law};
use crate::outcomes::replays::without;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{DropReason, EventKind};
use quorumscope_explain::outcome::{self, Cause, timeouts};
use quorumscope_systems::declared;
use quorumscope_testkit::read;

pub(super) const LAWS: &[Law] = &[
    law(&["got a response."], |said| {
        said.number("count") == said.run.answered()
            && said.number("asked") >= said.run.requests().count() as u64
    }),
    law(
        &["got a response, {count:after", "completed, {count:after"],
        |said| {
            said.number("count") == said.run.answered()
                && said.is_span("time", said.run.latencies().max().unwrap())
        },
    ),
    law(&["The run satisfies"], |said| {
        let spec = said.run.scenario().spec;
        let mut kept = said
            .run
            .world
            .properties()
            .iter()
            .filter(|status| status.is_satisfied());
        kept.any(|status| spec.property_title(status.promise.name) == said.text("title"))
    }),
    law(&["Despite {some}, {what}"], |said| {
        let script = &said.run.scenario().script;
        let names_one = (0..script.len()).any(|index| is_named(said, index));
        let is_served = said.run.failed() == 0 || said.run.scenario().spec.is_programmable();
        names_one && is_served && said.ends_truly(said.run)
    }),
    law(&["Because of {some}, {what}"], |said| {
        names_its_replay(said) && remedied(said).failed() == 0 && said.ends_truly(said.run)
    }),
    law(&["The failure is due to"], |said| {
        // Without the faults that it does not name, the run still goes worse than without any.
        let mut named = said.run.scenario().clone();
        for (index, action) in named.script.iter_mut().enumerate() {
            if action.is_failure() && !is_named(said, index) {
                (action.at, action.until) = (named.until + Span(1), None);
            }
        }
        let (named, calm) = (Run::of(&named), said.run.baseline());
        let is_short = |state: &State| {
            let voters = named.voters();
            (voters.iter()).all(|voter| state.reach(*voter, &voters).0 < quorum(&named))
        };
        named.violated().len() > calm.violated().len()
            || named.failed() > calm.failed()
            || !named.is_done()
            || named.latencies().max() > calm.latencies().max()
            || named.states().iter().any(is_short)
    }),
    law(&["exceeds the capacity: "], |said| {
        outcome::bound(&*said.run.world).is_some_and(|bound| !bound.holds)
            && said.ends_truly(said.run)
    }),
    law(&["out of service at the end"], |said| {
        let state = said.run.state(said.end());
        let is_out = |node: NodeId| {
            let status = &state.nodes[node.index()];
            !status.up || status.silent || state.paused[node.index()]
        };
        said.each("who", is_out) && said.ends_truly(said.run)
    }),
    law(&["is cut off at the end"], |said| {
        let (state, client) = (said.run.state(said.end()), said.node("who"));
        let mut servers = said.run.nodes().take(said.run.scenario().servers().into());
        !servers.any(|server| state.joins(client, server)) && said.ends_truly(said.run)
    }),
    law(&["The time limit came first"], |said| {
        said.run.world.now() == said.run.scenario().until && said.ends_truly(said.run)
    }),
    law(&["The work stalled"], |said| {
        let longer = said.run.longer(4);
        let is_unchanged = || longer.requests().count() == 0 && said.ends_truly(&longer);
        (!longer.is_done() || is_unchanged()) && said.ends_truly(said.run)
    }),
    law(&["The timeouts are too short"], |said| {
        is_done_with_patience(said) && said.ends_truly(said.run)
    }),
    law(&["is not guaranteed: {some}"], |said| {
        quotes::has_text(said.run, said.place, said.text("some"))
    }),
    law(
        &[
            "failed, the first at",
            "requests} got only a fallback",
            "failed and {more} got",
        ],
        failures_are_counted,
    ),
    law(
        &[
            "Without {some}, {what}",
            "Without any fault, {what}",
            "With {some}, {what}",
            "With {some} and no fault",
        ],
        |said| names_its_replay(said) && said.ends_truly(&remedied(said)),
    ),
    law(&["or without {fault}, {what}"], |said| {
        said.ends_truly(&remedied(said)) && candidates(said).any(|replay| said.ends_truly(&replay))
    }),
    law(
        &[
            "request took {time}, against {usual} without {some}",
            "request took {time}, against {usual} without any fault",
            "job} took {time}, against {usual} without {some}",
            "job} took {time}, against {usual} without any fault",
        ],
        |said| {
            let slowest = |run: &Run| run.latencies().max().unwrap_or_default();
            said.is_span("time", slowest(said.run)) && said.is_span("usual", slowest(&usual(said)))
        },
    ),
    law(&["This violation does not occur"], |said| {
        said.run.world.properties()[said.outcome().property().unwrap()]
            .witnesses
            .is_empty()
    }),
    law(&["The run does not stall"], |said| said.run.is_done()),
    law(&["No request fails"], |said| {
        said.run.failed() == 0 && said.run.answered() > 0
    }),
    law(&["Only {count:# request fails"], |said| {
        said.number("count") == said.run.failed()
    }),
    law(&["fails without any fault too"], |said| {
        let calm = said.run.baseline();
        calm.failed() > 0 || !calm.violated().is_empty() || !calm.is_done() || has_alarm(calm)
    }),
    law(
        &["A round trip can take"],
        a_timeout_is_below_the_round_trip,
    ),
    law(&["With longer timeouts"], is_done_with_patience),
    law(&["{now}, the run finishes"], |said| {
        let longer = with_limit(said);
        longer.is_done() && (longer.failed() == 0 || longer.answered() > said.run.answered())
    }),
    law(&["the open requests fail"], |said| {
        let longer = with_limit(said);
        longer.answered() == said.run.answered() && longer.failed() > said.run.failed()
    }),
    law(&["got more responses, but"], |said| {
        let longer = with_limit(said);
        longer.answered() > said.run.answered() && !longer.is_done()
    }),
    law(&["did not finish either"], |said| {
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
    law(&["but never deviated"], |said| {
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
    let own = declared::timeouts(said.run.scenario().spec.name);
    [2, 4, 8, 16, 32, 64, 128].into_iter().any(|factor| {
        let patient = timeouts::scaled(said.run.scenario(), own, factor);
        Run::of(&Scenario {
            until: Time(patient.until.0 * factor),
            ..patient
        })
        .is_done()
    })
}

fn failures_are_counted(said: &Statement<'_>) -> bool {
    let failures = Vec::from_iter(said.run.requests().filter_map(|request| request.failed));
    let fallbacks = failures
        .iter()
        .filter(|(_, is_fallback)| *is_fallback)
        .count() as u64;
    let lost = failures.len() as u64 - fallbacks;
    said.number("count")
        == if said.says(" failed") {
            lost
        } else {
            fallbacks
        }
        && said.agrees("more", fallbacks)
        && said.agrees(
            "open",
            said.number("asked") - said.run.answered() - said.run.failed(),
        )
        && said.number("asked") == said.run.requests().count() as u64
        && said.is_time("time", failures.iter().map(|(at, _)| *at).min().unwrap())
}

/// The replay that a reason tells. Only a failure has a remedy, so for another run it is the one
/// without some faults that has the figure.
fn remedied(said: &Statement<'_>) -> Run {
    match said.outcome().remedy() {
        [] => candidates(said)
            .find(|replay| said.ends_truly(replay))
            .unwrap_or_else(|| Run::of(said.run.scenario())),
        remedy => Run::of(&without(said.run.scenario(), remedy)),
    }
}

fn usual(said: &Statement<'_>) -> Run {
    let fits = |replay: &Run| said.is_span("usual", replay.latencies().max().unwrap_or_default());
    match said.outcome().remedy() {
        [] => candidates(said)
            .find(fits)
            .unwrap_or_else(|| Run::of(said.run.scenario())),
        _ => remedied(said),
    }
}

/// The runs without the faults that a sentence may mean by the kinds that it names.
fn candidates<'a>(said: &'a Statement<'_>) -> impl Iterator<Item = Run> + 'a {
    let script = &said.run.scenario().script;
    let all = |test: &dyn Fn(usize) -> bool| {
        Vec::from_iter(
            (0..script.len())
                .filter(|index| test(*index))
                .map(Cause::Action),
        )
    };
    let mut sets = vec![
        all(&|index| !script[index].is_in_baseline()),
        all(&|index| script[index].fault.name != "request"),
    ];
    if !said.says("any fault") {
        sets.clear();
        for first in (0..script.len()).filter(|index| is_named(said, *index)) {
            let is_repair = |index: usize| {
                script[index].fault.name == "restart"
                    && script[index].subjects() == script[first].subjects()
            };
            sets.push(all(&|index| index == first || is_repair(index)));
            sets.push(all(&|index| {
                is_named(said, index) && script[index].at == script[first].at
            }));
        }
        sets.push(all(&|index| {
            is_named(said, index) || script[index].fault.name == "restart"
        }));
    }
    sets.into_iter()
        .map(|causes| Run::of(&without(said.run.scenario(), &causes)))
}

/// Whether the sentence has the noun of a script action.
fn is_named(said: &Statement<'_>, index: usize) -> bool {
    let action = &said.run.scenario().script[index];
    said.says(action.noun())
        || match action.fault.name {
            "corrupt" | "dictate" => said.says("traitor"),
            "omit" => said.says("limited queue") || said.says("undetected corruption"),
            "restart" => said.says("crash"),
            _ => false,
        }
}

/// Whether the replay lacks what the sentence says that it lacks, and nothing else.
fn names_its_replay(said: &Statement<'_>) -> bool {
    let remedy = said.outcome().remedy();
    let has_setting = remedy
        .iter()
        .any(|cause| matches!(cause, Cause::Setting(_)));
    let is_calm = || {
        without(said.run.scenario(), remedy)
            .script
            .iter()
            .all(|action| !action.is_failure())
    };
    match remedy.first() {
        None => !said.says("With "),
        Some(_) if said.says("any fault") || said.says("no fault") => {
            is_calm() && has_setting == said.says("With ")
        }
        Some(Cause::Action(index)) => !has_setting && is_named(said, *index),
        Some(_) => {
            said.says("With ")
                && remedy
                    .iter()
                    .all(|cause| matches!(cause, Cause::Setting(_)))
        }
    }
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
                is_short |= span < trip && said.says(&format!("“{}” = {span}", setting.title));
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

/// The run with the time limit that a sentence names.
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

/// Whether responses come sooner once a bottleneck is widened.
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
