//! Chooses the contents of a starter scenario from a system's specification.
//!
//! No system has a hand-written starter. The roles, the workload and the first few settings come
//! from the system's declarations, with their descriptions as comments. The script shows one fault
//! that suits the system, such as an isolated leader or a Byzantine node.

use super::document::{Content, Item};
use crate::reference::parameters::{choices, default_value};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::spec::{Spec, Words};
use quorumscope_engine::model::workload::{GAP, READS, REQUESTS};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::t;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::world::open;
use quorumscope_systems::FrontEndFields;
use serde_json::{Value, json};

/// How many settings a starter shows. A system lists its most important ones first.
const SETTINGS: usize = 4;
/// Enough requests for each client to outlast the faults of the script.
const REQUEST_COUNT: i64 = 20;

/// Returns the top-level fields of the starter, grouped into paragraphs.
pub(super) fn top_level_fields(spec: &'static Spec) -> Vec<Vec<Item>> {
    let story = story(spec);
    let latency = inline([
        ("model", json!("uniform")),
        ("min_ms", json!(20)),
        ("max_ms", json!(60)),
    ]);
    let note = inline([("at_ms", story.at_ms.into()), ("text", story.note.into())]);
    let mut parts = vec![
        vec![
            field("protocol", "", scalar(spec.name)),
            field("title", "", scalar(story.title)),
        ],
        vec![membership(spec)],
        vec![
            field(
                "seed",
                "A number or any text. The same seed gives the same run.",
                scalar(1),
            ),
            field(
                "until_ms",
                "The time limit. All times are milliseconds of simulated time.",
                scalar(20_000),
            ),
            field("latency", "The one-way delay of messages.", latency),
        ],
        object("workload", workload(spec)),
        object("settings", settings(spec)),
        vec![field("script", "", Content::List(story.script))],
        vec![field(
            "notes",
            "Captions that the page shows during playback.",
            Content::List(vec![entry("", note)]),
        )],
    ];
    if let Some(code) = Scenario::of(spec).code() {
        let comment = "The program of every server. The option --code FILE replaces it.";
        parts.push(vec![field("code", comment, scalar(code.to_json()))]);
    }
    parts.retain(|part| !part.is_empty());
    parts
}

fn field(key: &'static str, comment: &str, content: Content) -> Item {
    Item {
        key: Some(key),
        ..entry(comment, content)
    }
}

fn entry(comment: &str, content: Content) -> Item {
    Item {
        comment: comment.into(),
        key: None,
        content,
    }
}

fn scalar(value: impl Into<Value>) -> Content {
    Content::Scalar(value.into())
}

fn inline<const N: usize>(fields: [(&'static str, Value); N]) -> Content {
    Content::Inline(fields.into())
}

/// Returns a paragraph that holds one object, or an empty paragraph if the object has no fields.
fn object(key: &'static str, fields: Vec<Item>) -> Vec<Item> {
    if fields.is_empty() {
        Vec::new()
    } else {
        vec![field(key, "", Content::Object(fields))]
    }
}

fn membership(spec: &Spec) -> Item {
    let roles = spec.roles.iter();
    let counts = roles.map(|role| field(role.plural, "", scalar(role.default_count)));
    let comment = "How many nodes have each role. Nodes are numbered from 0, in this order.";
    field("cast", comment, Content::Object(counts.collect()))
}

fn workload(spec: &Spec) -> Vec<Item> {
    let is_shown = |parameter: &&Parameter| {
        registry::system(spec.name).means(parameter.name, Meaning::Problem)
            || [REQUESTS.name, GAP.name, READS.name].contains(&parameter.name)
    };
    let item = |parameter: &Parameter| {
        let mut item = setting(spec, parameter, spec.workload);
        // A default of one request marks a system whose requests are long jobs.
        if parameter.name == REQUESTS.name
            && !matches!(parameter.default_value, DefaultValue::Number(1))
        {
            item.content = scalar(REQUEST_COUNT);
        }
        item
    };
    spec.workload.iter().filter(is_shown).map(item).collect()
}

/// Returns the first few settings at their defaults. Settings with a derived default are skipped:
/// once written out, they would no longer follow the setting that they derive from.
fn settings(spec: &'static Spec) -> Vec<Item> {
    let is_shown = |parameter: &&Parameter| match parameter.default_value {
        _ if parameter.name == "quorum" || !parameter.voids_guarantees.is_empty() => false,
        _ if Scenario::of(spec).default_timeout(parameter.name).is_some() => false,
        DefaultValue::Of(_) => false,
        DefaultValue::Nothing => matches!(
            parameter.value_type,
            ParameterType::Number { .. } | ParameterType::Votes
        ),
        _ => true,
    };
    let parameters = spec.parameters.iter().filter(is_shown).take(SETTINGS);
    parameters
        .map(|parameter| setting(spec, parameter, spec.parameters))
        .collect()
}

/// Returns the field for a parameter at its default. The comment lists the choices, or gives the
/// first sentence of the description.
fn setting(spec: &Spec, parameter: &Parameter, siblings: &[Parameter]) -> Item {
    let description = t(parameter.description);
    let default = default_value(parameter, siblings);
    let choice_names = choices(spec, parameter).into_iter().map(|(name, _)| name);
    let choice_names = choice_names.collect::<Vec<_>>().join(", ");
    let mut comment = if !choice_names.is_empty() {
        format!("{}: one of {choice_names}.", capital(t(parameter.title)))
    } else if parameter.name.ends_with("per_mille") {
        first_sentence(description).trim_end_matches('.').to_owned() + ", in thousandths."
    } else {
        first_sentence(description)
    };
    // A parameter without a default value is written as `null`, so the comment explains that value.
    if let (None, Some((_, meaning))) = (&default, description.split_once(" Default: ")) {
        comment += &format!(" null means {}", first_sentence(meaning));
    }
    field(parameter.name, &comment, scalar(default))
}

fn first_sentence(text: &str) -> String {
    let first = text.split(". ").next().unwrap_or(text);
    format!("{}.", first.trim_end_matches('.'))
}

/// A script, with a title and a note that say what it does.
struct Story {
    title: String,
    script: Vec<Item>,
    /// The time at which the note appears, in milliseconds.
    at_ms: u32,
    note: String,
}

/// Chooses the fault that the starter's script demonstrates for a system.
fn story(spec: &'static Spec) -> Story {
    let membership = Membership::with_default_counts(spec.roles);
    // The faulty node is the last node of the largest group of servers.
    let servers = membership.role_ranges().filter(|(role, _)| role.serves);
    let largest = servers.max_by_key(|(_, nodes)| nodes.len());
    let (noun, node) = largest.map_or(("node", 0), |(role, nodes)| {
        (t(role.noun()), nodes.end.saturating_sub(1))
    });
    let false_behaviour = spec.behaviours.first();
    let false_behaviour = false_behaviour
        .filter(|_| spec.why_no_false_messages.is_empty() && !spec.is_programmable());
    // Isolate the leader only if the system always has one: elected, or as a dedicated role.
    let has_leader_role = spec
        .roles
        .first()
        .is_some_and(|role| role.default_count == 1);
    let Words { leads, follows, .. } = spec.words;
    let is_brief = is_brief(spec);
    let preferred_fault = registry::system(spec.name).starter_fault();
    let can_isolate_leader =
        follows.is_some() || has_leader_role || preferred_fault == Some("isolate");
    match (leads.filter(|_| can_isolate_leader), false_behaviour) {
        (Some(leader), _) if !is_brief => isolated_leader(t(leader), follows.map(t)),
        _ if spec.uses.events => message(),
        (None, Some(behaviour)) => byzantine(noun, node, behaviour.name, t(behaviour.description)),
        _ if preferred_fault == Some("slow") => slow(noun, node),
        _ if preferred_fault == Some("crash") => crash(noun, node, 2000, None),
        // Without timers, a run is over after a few message delays.
        _ if spec.uses.untimed => crash(noun, node, 50, None),
        // Timeouts let this system recover from a crash, which comes just after the first message
        // delay.
        _ if is_brief && spec.forced_timeouts => crash(noun, node, 61, Some(500)),
        _ if is_brief => slow(noun, node),
        _ => crash(noun, node, 2000, Some(5000)),
    }
}

/// Returns whether the default run ends within a second, so that a fault must come early to affect
/// it.
fn is_brief(spec: &'static Spec) -> bool {
    let mut world = open(&Scenario::of(spec));
    world.run_until(Time::ZERO + Span::from_ms(1000), u64::MAX);
    world.ended()
}

fn action(comment: &str, at_ms: u32, name: &str, fields: &[(&'static str, Value)]) -> Item {
    let start = [("at_ms", at_ms.into()), ("do", name.into())];
    entry(comment, Content::Inline([&start, fields].concat()))
}

fn isolated_leader(leader: &str, follower: Option<&str>) -> Story {
    let comment = format!("Cut off whichever node is the {leader} at 2 s, until 5 s.");
    let fields = [("node", json!("leader")), ("until_ms", json!(5000))];
    let mut script = vec![action(&comment, 2000, "isolate", &fields)];
    if let Some(follower) = follower {
        let comment = format!("Crash a {follower}, and restart it a second later.");
        script.push(action(
            &comment,
            7000,
            "crash",
            &[("node", json!("follower"))],
        ));
        script.push(action("", 8000, "restart", &[("node", json!("crashed"))]));
    }
    Story {
        title: format!("The {leader} is isolated"),
        script,
        at_ms: 2000,
        note: format!("The {leader} is cut off from all other nodes."),
    }
}

fn message() -> Story {
    let send = [
        ("node", json!(0)),
        ("to", json!(1)),
        ("name", json!("a")),
        ("received_as", json!("b")),
        ("arrives_ms", json!(150)),
    ];
    let local = [("node", json!(2)), ("name", json!("c"))];
    let comment = "Event a sends a message from node 0 to node 1, which receives it as event b.";
    Story {
        title: "A message orders two events".into(),
        script: vec![
            action(comment, 100, "event", &send),
            action("Event c is local to node 2.", 120, "event", &local),
        ],
        at_ms: 150,
        note: "Event a happened before event b.".into(),
    }
}

fn byzantine(noun: &str, node: u16, behaviour: &str, description: &str) -> Story {
    let fields = [("node", json!(node)), ("behaviour", json!(behaviour))];
    Story {
        title: format!("One {noun} is Byzantine"),
        script: vec![action(description, 0, "corrupt", &fields)],
        at_ms: 0,
        note: format!("{} {node} is Byzantine.", capital(noun)),
    }
}

fn slow(noun: &str, node: u16) -> Story {
    let fields = [("to", json!(node)), ("extra_ms", json!(100))];
    let description = format!("Messages to {noun} {node} take 100 ms longer.");
    Story {
        title: format!("The links to one {noun} are slow"),
        script: vec![action(&description, 0, "slow", &fields)],
        at_ms: 0,
        note: description,
    }
}

fn crash(noun: &str, node: u16, at_ms: u32, restart_ms: Option<u32>) -> Story {
    let fields = [("node", json!(node))];
    let name = format!("{} {node}", capital(noun));
    let crash_comment = format!("{name} stops, and messages to it are lost.");
    let mut script = vec![action(&crash_comment, at_ms, "crash", &fields)];
    let restart_comment = "It restarts with the state on its disk.";
    script.extend(restart_ms.map(|at_ms| action(restart_comment, at_ms, "restart", &fields)));
    Story {
        title: format!("One {noun} crashes"),
        script,
        at_ms,
        note: format!("{name} has crashed."),
    }
}
