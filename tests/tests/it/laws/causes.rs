//! The laws of the sentences that name a fault or a setting.
//!
//! A sentence about a fault must fit actions that have acted, with their nodes and times, and the
//! trace must show the effect that it claims.

use super::quorums::has_its_sizes;
use super::run::Run;
use super::statement::{Law, Statement, law};
use super::templates::sentences;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::registry;
use quorumscope_engine::trace::EventKind;
use quorumscope_explain::outcome::Cause;

/// The law of the sentence that a behaviour declares.
pub(super) const MISDEED: Law = law(&[], |said| {
    let spec = said.run.scenario().spec;
    said.each("who", |node| {
        let has_it = |action: &FaultInjection| {
            let behaviour = action.corrupts(node).and_then(|name| spec.behaviour(name));
            behaviour.is_some_and(|behaviour| behaviour.misdeed == said.template)
        };
        !said.run.is_honest(node) && told(said, &["corrupt"]).iter().any(has_it)
    })
});

pub(super) const LAWS: &[Law] = &[
    law(
        &[
            "crashed at {time}[ and",
            "crashed at the start",
            "crashed at {time} and restarted",
        ],
        |said| {
            let restarts = acted(said.run, &["restart"]);
            let restarts_as_told = |node: NodeId| {
                restarts.iter().any(|action| {
                    action.subjects() == [node]
                        && said.is_time("end", action.at)
                        && loses_data(action) == said.contains("data missing")
                })
            };
            strikes_each(said, "crash")
                && said.each("who", |node| said.run.world.node_status(node).crashes > 0)
                && (said.field("end").is_none() || said.each("who", restarts_as_told))
        },
    ),
    law(
        &["restarted at {time}.", "restarted at {time}, with"],
        |said| {
            let restarts = told(said, &["restart"]);
            strikes_each(said, "restart")
                && (restarts.iter())
                    .any(|action| loses_data(action) == said.contains("data missing"))
        },
    ),
    law(&["restarted at random"], |said| {
        !told(said, &["wear"]).is_empty()
            && (said.run.events().iter()).any(|event| event.kind == EventKind::RandomCrash)
    }),
    law(&["{Who} stayed silent"], |said| {
        strikes_each(said, "silence")
    }),
    law(&["{who:was|were} paused"], |said| {
        strikes_each(said, "pause")
    }),
    law(&["cut off from the network"], |said| {
        strikes_each(said, "isolate")
    }),
    law(&["of the normal speed"], |said| {
        strikes_each(said, "weaken")
    }),
    law(&["forced to time out"], |said| {
        strikes_each(said, "time-out")
    }),
    law(&["of their normal rate"], |said| {
        !told(said, &["surge"]).is_empty()
    }),
    law(
        &["{amount} too fast", "{amount} too slow", "at wrong speeds"],
        |said| {
            strikes_each(said, "drift") && has_sign(said, "drift", "ppm", ["too slow", "too fast"])
        },
    ),
    law(
        &["set ahead by", "set back by", "set to wrong times"],
        |said| {
            strikes_each(said, "set-clock")
                && has_sign(said, "set-clock", "offset_ms", ["back", "ahead"])
        },
    ),
    law(
        &["A partition separated", "split the network into"],
        |said| {
            told(said, &["partition"]).iter().any(|action| {
                let groups = action.args.groups("groups");
                let is_group = |name: &str| {
                    // A long list ends in a count of the remaining nodes.
                    said.field(name).is_none_or(|text| {
                        let is_within =
                            |group: &Vec<NodeId>| said.each(name, |node| group.contains(&node));
                        text == "all other nodes" || groups.iter().any(is_within)
                    })
                };
                said.agrees("number", groups.len() as u64) && is_group("side") && is_group("others")
            })
        },
    ),
    law(&["links}] were delayed"], |said| on_links(said, &["slow"])),
    law(&["links}] were lost"], |said| {
        on_links(said, &["cut", "omit"]) && has_lost_a_message(said)
    }),
    law(&["links}] were held back"], |said| on_links(said, &["cut"])),
    law(&["links}] were duplicated"], |said| {
        on_links(said, &["duplicate"])
    }),
    law(&["arrive out of order"], |said| {
        on_links(said, &["reorder"])
    }),
    law(&["without being detected", "had room for only"], |said| {
        on_links(said, &["omit"])
    }),
    law(
        &[
            "{count:was|were} lost.",
            "{count:was|were} duplicated.",
            "{count:was|were} delayed by",
        ],
        |said| on_links(said, &["tamper"]) && (!said.contains(" lost") || has_lost_a_message(said)),
    ),
    law(
        &["a traitor and lied to", "a traitor and kept {count"],
        |said| on_links(said, &["dictate"]),
    ),
    law(&["This summary leaves out"], |said| {
        let faults = said.run.world.begun_actions().into_iter();
        let count = faults.filter(|begun| begun.has_acted).count() as u64;
        let says = said.outcome().text();
        let place = sentences(&says)
            .iter()
            .position(|own| *own == said.sentence);
        place > Some(3) && (2..=count.saturating_sub(3)).contains(&said.number("count"))
    }),
    law(&["The latency was"], |said| {
        let longest = said.run.scenario().latency.upper_bound().unwrap();
        blames(said, "latency") && said.text("time").ends_with(&duration(longest))
    }),
    law(&["The quorum size was"], |said| {
        blames(said, "quorum") && has_its_sizes(said)
    }),
    law(&["The rule “{title}” was removed"], |said| {
        let scenario = said.run.scenario();
        let mut rules = registry::system(scenario.spec.name).removable().iter();
        let named = rules.find(|rule| rule.term == said.text("title"));
        blames(said, "settings.broken")
            && named.map(|rule| rule.name) == removable::removed(&scenario.settings)
    }),
    law(&["The setting “{title}” was"], |said| {
        let spec = said.run.scenario().spec;
        let mut own = spec.parameters.iter().chain(spec.workload);
        let named = own.find(|parameter| parameter.title == said.text("title"));
        said.outcome().causes().iter().any(|cause| {
            matches!(cause, Cause::Setting(path)
                if named.is_none_or(|parameter| path.ends_with(parameter.name)))
        })
    }),
];

fn blames(said: &Statement<'_>, path: &str) -> bool {
    (said.outcome().causes()).contains(&Cause::Setting(path.into()))
}

fn loses_data(restart: &FaultInjection) -> bool {
    (restart.args.name("keeps")).is_some_and(|kept| kept != "everything")
}

/// Returns the actions of these types that have had an effect, each with the time at which it
/// really ended.
fn acted(run: &Run, types: &[&str]) -> Vec<FaultInjection> {
    let begun = run.world.begun_actions().into_iter();
    let own = begun.filter(|begun| begun.has_acted && types.contains(&begun.action.fault.name));
    Vec::from_iter(own.map(|begun| FaultInjection {
        until: begun.ended,
        ..begun.action.clone()
    }))
}

/// Returns the actions that have the times and the delay that the sentence gives.
fn told(said: &Statement<'_>, types: &[&str]) -> Vec<FaultInjection> {
    let fits = |name: &str, at: Option<Time>| {
        said.field(name).is_none_or(|text| {
            at.is_some_and(|at| said.is_time(name, at) || text == at.to_string())
        })
    };
    let mut all = acted(said.run, types);
    all.retain(|action| {
        let delay = action
            .args
            .span("extra_ms")
            .filter(|_| said.field("amount").is_some());
        let is_from_start = ["time", "start", "since"]
            .iter()
            .all(|name| said.field(name).is_none());
        let has_times = said.template.contains("{since}") || said.contains("at the start");
        let lasts = action.fault.has_duration;
        ["time", "start", "since"]
            .iter()
            .all(|name| fits(name, Some(action.at)))
            && (!has_times || !is_from_start || action.at == Time::ZERO)
            && (!lasts || fits("end", action.until))
            && (!lasts || said.field("end").is_some() == action.until.is_some())
            && delay.is_none_or(|delay: Span| said.is_span("amount", delay))
    });
    all
}

fn strikes_each(said: &Statement<'_>, name: &str) -> bool {
    let all = told(said, &[name]);
    said.each("who", |node| {
        all.iter().any(|action| action.subjects() == [node])
    })
}

/// Returns whether the sentence has the right word for the sign of a parameter, if it has either
/// word.
fn has_sign(said: &Statement<'_>, name: &str, parameter: &str, words: [&str; 2]) -> bool {
    told(said, &[name]).iter().any(|action| {
        let is_negative = action.args.number(parameter) < Some(0);
        !said.contains(words[usize::from(is_negative)])
    })
}

/// Returns whether some action of these types strikes the link and the kind of messages that the
/// sentence names.
fn on_links(said: &Statement<'_>, types: &[&str]) -> bool {
    let all = told(said, types);
    if said.field("links").is_some() {
        return (1..=all.len() as u64).contains(&said.number("links"));
    }
    let named = |names: &[&str]| {
        let name = names.iter().find(|name| said.field(name).is_some())?;
        Some(said.node(name))
    };
    let ends = [named(&["from", "one", "both"]), named(&["to", "other"])];
    let kinds = said.run.scenario().spec.kinds;
    let fitting = all.iter().filter(|action| {
        let [from, to] = match (action.fault.name, action.args.name("direction")) {
            ("omit", Some("receive")) => ["peer", "node"],
            ("omit", _) => ["node", "peer"],
            _ => ["from", "to"],
        }
        .map(|name| action.args.fixed_node(name));
        let is_whole = action.args.names("kinds").len() < 2
            && action
                .args
                .number("per_mille")
                .is_none_or(|share| share >= 1000);
        let has_kind = said.field("kind").is_none_or(|title| {
            let mut own = kinds
                .iter()
                .filter(|kind| action.args.names("kinds") == [kind.name]);
            own.any(|kind| title.ends_with(kind.title))
        });
        ([from, to] == ends || said.field("both").is_some() && [to, from] == ends)
            && has_kind
            && (is_whole || !said.sentence.starts_with("All "))
    });
    fitting.count() as u64 >= said.field("count").map_or(1, |_| said.number("count"))
}

fn has_lost_a_message(said: &Statement<'_>) -> bool {
    let is_end = |name: &str, node: NodeId| said.field(name).is_none() || said.node(name) == node;
    said.run.events().iter().any(|event| match &event.kind {
        EventKind::Dropped(transit, _) => is_end("from", transit.from) && is_end("to", transit.to),
        _ => false,
    })
}
