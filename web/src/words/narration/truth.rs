//! Every sentence of every preset is held against the run: who, to whom, which numbers, how many.
//!
//! What a sentence tells comes back with it. Here each of these values is worked out once
//! more, from the events alone, and no number may stand in a sentence beside them.

mod said;

use super::filter::Search;
use super::story::Story;
use super::*;
use crate::run::marks::Marks;
use crate::run::session::Session;
use crate::text::{digest, ms};
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::fault::Behaviour;
use quorumscope_core::engine::model::knob::Value;
use quorumscope_core::engine::model::protocol::{About, Claim, value_name};
use quorumscope_core::engine::text::template::{capital, list, names};
use quorumscope_core::engine::trace::MessageId;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::systems::presets;
use said::{claimed, says_the_same};
use std::collections::BTreeSet;

const LEVELS: [Level; 3] = [Level::First, Level::Steps, Level::Paper];
/// Of a longer run, about so many events are looked at, from its beginning to its end.
const MANY: usize = 4_000;

/// Opens a run, plays it to its end and hands it over.
fn with_run(scenario: &Scenario, read: impl FnOnce(Narrator<'_>)) {
    let mut session = Session::open(scenario);
    session.explore(&mut || true);
    session.seek(scenario.until);
    session.pursue(&mut || true);
    let present = session.present(Span::ZERO);
    let scenario = session.scenario();
    let mut marks = Marks::default();
    marks.look(&session.reader());
    session.reader().event_log(|event_log| {
        read(Narrator {
            scenario: &scenario,
            promises: &present.promises,
            run: Some(event_log),
            idle: &event_log.idle,
            again: marks.repeats.again(),
        });
    });
}

#[test]
fn lines_of_every_preset_tell_what_happened() {
    for preset in presets::known() {
        with_run(&preset.scenario(), |narrator| {
            for level in LEVELS {
                let events = narrator.events();
                let some = events.iter().step_by(events.len() / MANY + 1);
                let lines = some.filter_map(|event| narrator.tell(event, level));
                lines.for_each(|line| hold(&narrator, &line, preset.name));
            }
        });
    }
}

#[test]
fn every_line_of_every_story_names_those_who_did_it_and_no_event_is_told_twice() {
    for preset in presets::known() {
        with_run(&preset.scenario(), |narrator| {
            let story = Story::new(narrator, Level::First, &|_| true).deeper(1_000);
            let lines = story.before(usize::MAX, usize::MAX);
            lines
                .iter()
                .for_each(|line| hold(&narrator, line, preset.name));
            let mut told: Vec<EventId> = lines.iter().flat_map(ids).collect();
            told.sort_unstable();
            let events = narrator.events().iter();
            let tells = events.filter(|event| narrator.tells(event, Level::First));
            let all: Vec<EventId> = tells.map(|event| event.id).collect();
            assert_eq!(told, all, "{}", preset.name);
        });
    }
}

#[test]
fn every_caption_tells_of_what_has_happened_by_then() {
    for preset in presets::known() {
        with_run(&preset.scenario(), |narrator| {
            let story = Story::new(narrator, Level::First, &|_| true);
            let events = narrator.events().len();
            for happened in (1..=events).step_by(events / 50 + 1) {
                for line in story.newest(happened, 8) {
                    hold(&narrator, &line, preset.name);
                    assert!(ids(&line).all(|id| (id as usize) < happened));
                }
            }
        });
    }
}

#[test]
fn a_click_leads_to_the_time_that_is_shown_and_the_line_is_still_there() {
    for preset in presets::known() {
        with_run(&preset.scenario(), |narrator| {
            let story = Story::new(narrator, Level::First, &|_| true).deeper(1_000);
            let lines = story.before(usize::MAX, usize::MAX);
            let every = lines.len() / 40 + 1;
            for line in lines.iter().step_by(every) {
                let at = format!("{}: {}", preset.name, line.text);
                assert_eq!(
                    (line.aim, narrator.events()[line.aim as usize].at),
                    line.last,
                    "{at}"
                );
                let then = story.newest(line.aim as usize + 1, 30);
                let there = then.iter().find(|other| other.id == line.id);
                assert_eq!(there.map(|other| &other.text), Some(&line.text), "{at}");
                for node in &line.nodes {
                    let cast = narrator.scenario.cast;
                    let sought = Search::new(&cast.short(*node), cast).aimed(line.clone());
                    let event = &narrator.events()[sought.aim as usize];
                    assert_eq!((event.node, event.at), (*node, sought.at), "{at}");
                }
            }
        });
    }
}

fn ids(line: &Line) -> impl Iterator<Item = EventId> + '_ {
    line.members.iter().map(|member| member.id)
}

/// Holds a line against the events that it tells.
fn hold(narrator: &Narrator<'_>, line: &Line, preset: &str) {
    let events: Vec<&Event> = ids(line)
        .map(|id| &narrator.events()[id as usize])
        .collect();
    let at = format!(
        "{preset}, event {}: {:?} {:?}",
        line.id, line.text, line.why
    );
    let (first, last) = (events[0], events[events.len() - 1]);
    let repeats = narrator.repeats(last.id) > 0;
    let stands = if repeats { last } else { first };
    assert_eq!((line.id, line.at), (stands.id, stands.at), "{at}");
    assert_eq!(line.last, (last.id, last.at), "{at}");
    assert!(events.is_sorted_by(|one, other| one.id < other.id), "{at}");
    let nodes: BTreeSet<NodeId> = events.iter().map(|event| event.node).collect();
    assert_eq!(line.nodes, Vec::from_iter(nodes.clone()), "{at}");
    for (name, arg) in &line.told {
        let known = known(narrator, &events, name);
        // A multicast names its recipients in the order of the script.
        let sorted = match arg {
            Arg::Nodes(nodes) => {
                let mut nodes = nodes.clone();
                nodes.sort_unstable();
                Arg::Nodes(nodes)
            }
            other => other.clone(),
        };
        assert!(
            known.contains(arg) || known.contains(&sorted),
            "{at}: {name} is {arg:?}, not {known:?}"
        );
    }
    for role in narrator.scenario.cast.roles() {
        let one = format!(" 1 {} ", role.nouns());
        assert!(!format!(" {} ", line.text).contains(&one), "{at}");
    }
    if let EventKind::Broken {
        promise: property,
        witness,
    } = first.what
    {
        return show(narrator, line, property, witness, &at);
    }
    // All numbers are values that were told.
    let mut text = format!("{} {}", line.text, line.why.as_deref().unwrap_or_default());
    let told = line
        .told
        .iter()
        .map(|(_, arg)| arg.text(&narrator.scenario.cast));
    let mut told: Vec<String> = told.flat_map(|one| [capital(&one), one]).collect();
    told.sort_by_key(|one| std::cmp::Reverse(one.len()));
    // A value that is a number stands in the names of its stages.
    let stages = narrator.scenario.spec.stages.iter();
    let values = stages.filter_map(|stage| stage.name.rsplit(' ').next());
    let values = values.filter(|value| value.len() == 1);
    let fixed = values.chain(["last 8 writes"]);
    text = text.replace("above 125 ms", "");
    for one in told.iter().map(String::as_str).chain(fixed) {
        text = text.replace(one, "");
    }
    assert!(!text.contains(|c: char| c.is_ascii_digit()), "{at}: {text}");
}

/// A broken promise is told with the nodes, the number and the values of its witness.
fn show(narrator: &Narrator<'_>, line: &Line, property: u8, witness: u32, at: &str) {
    let witness = &narrator.promises[usize::from(property)].witnesses[witness as usize];
    let says = line.why.as_deref().unwrap_or_default().to_lowercase();
    let all = names(&witness.nodes, &narrator.scenario.cast).to_lowercase();
    let one = |node: &NodeId| says.contains(&narrator.scenario.cast.name(*node).to_lowercase());
    assert!(says.contains(&all) || witness.nodes.iter().all(one), "{at}");
    let slot = narrator.scenario.spec.words.slot.unwrap_or_default();
    let mut slots = ["sequence", "position", slot].into_iter();
    let named = slots.any(|slot| {
        says.contains(
            &narrator
                .operations()
                .with_keys(format!("{slot} {}", witness.sequence)),
        )
    });
    assert!(witness.sequence == 0 || named, "{at}");
}

/// What a field of a sentence about these events may say, by the events alone: one value, or none.
fn known(narrator: &Narrator<'_>, events: &[&Event], name: &str) -> Vec<Arg> {
    let set = |nodes: BTreeSet<NodeId>| Arg::Nodes(nodes.into_iter().collect());
    let who = set(events.iter().map(|event| event.node).collect());
    let one = |value: fn(&Narrator<'_>, &Event, &str) -> Option<Arg>| {
        let mut all: Vec<Option<Arg>> = events.iter().map(|e| value(narrator, e, name)).collect();
        all.dedup();
        match all.as_slice() {
            [Some(arg)] => vec![arg.clone()],
            _ => Vec::new(),
        }
    };
    match (name, &events[0].what) {
        (_, EventKind::Ordered(index) | EventKind::Lifted(index)) => {
            ordered(narrator, *index, name)
        }
        ("who", _) => vec![who],
        ("count", _) => {
            let named = |event: &&&Event| operation(narrator, event, label(narrator, event));
            let all: BTreeSet<String> = events.iter().filter_map(|event| named(&event)).collect();
            vec![Arg::Number(all.len() as u64)]
        }
        ("to", EventKind::Sent { .. } | EventKind::Dropped(..)) => {
            let to = events.iter().flat_map(|event| recipients(event));
            // All recipients are those of each sender, or there is but one sender.
            let senders: BTreeSet<NodeId> = events.iter().map(|event| sender(event)).collect();
            assert_eq!(senders.len(), 1, "{events:?}");
            vec![set(to.collect())]
        }
        // What it is about is still the request that was done before.
        ("value", EventKind::Claimed(Claim::Applied { label, ops, .. }))
            if ops.is_empty() && label.digest != 0 =>
        {
            let about = value(narrator, narrator.run.expect("a run"), label.digest);
            vec![
                Arg::Text("nothing new".into()),
                Arg::Text(about.unwrap_or_default()),
            ]
        }
        // Its numbers are told beside it.
        ("about", _) => about(narrator, events[0]),
        ("quorum" | "prepares" | "weak", _) => vec![Arg::Number(counted(narrator, name))],
        // How often it was said before, by the last of them.
        ("again", EventKind::Sent { .. }) => {
            let last = events[events.len() - 1];
            let same = |event: &&Event| says_the_same(event, last);
            let before = narrator.events()[..last.id as usize].iter();
            vec![Arg::Number(before.filter(same).count() as u64)]
        }
        ("again", EventKind::TimerFired { timer }) => {
            let last = events[events.len() - 1];
            let same = |event: &&Event| match event.what {
                EventKind::TimerFired { timer: other } => {
                    (event.node, other) == (last.node, *timer)
                }
                _ => false,
            };
            let before = narrator.events()[..last.id as usize].iter();
            let most = before.filter(same).count() as u64;
            (1..=most).map(Arg::Number).collect()
        }
        _ => one(fact),
    }
}

fn recipients(event: &Event) -> Vec<NodeId> {
    match &event.what {
        EventKind::Sent {
            to: Recipients::One(to),
            ..
        } => vec![*to],
        EventKind::Sent {
            to: Recipients::These(some),
            ..
        } => some.to_vec(),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => vec![transit.to],
        _ => Vec::new(),
    }
}

fn sender(event: &Event) -> NodeId {
    match event.what {
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => transit.from,
        _ => event.node,
    }
}

/// All nodes that have to do with an event.
fn ends(event: &Event) -> impl Iterator<Item = NodeId> {
    let ends = [event.node, sender(event)].into_iter();
    ends.chain(recipients(event))
}

/// The label of an event, and what it means.
fn label(narrator: &Narrator<'_>, event: &Event) -> Option<(About, Label)> {
    let kinds = narrator.scenario.spec.kinds;
    match &event.what {
        EventKind::Sent { kind, label, .. } => Some((kinds[usize::from(*kind)].about, *label)),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            Some((kinds[usize::from(transit.kind)].about, transit.label))
        }
        EventKind::Because(rule, label) => Some((rule.about, *label)),
        EventKind::Claimed(
            Claim::Reached { label, .. } | Claim::Applied { label, .. } | Claim::Erased { label },
        ) => Some((About::Number, *label)),
        EventKind::Claimed(Claim::TookOver { label }) => Some((About::State, *label)),
        _ => None,
    }
}

/// A number of votes by its name.
fn counted(narrator: &Narrator<'_>, name: &str) -> u64 {
    let votes = narrator.scenario.votes();
    let count = match name {
        "quorum" => votes.quorum,
        "prepares" => votes.quorum - 1,
        _ => votes.f + 1,
    };
    count.into()
}

/// What a slot is called, by its number or by the name that its system has for it.
fn named(narrator: &Narrator<'_>, slot: u64) -> Arg {
    let name = (narrator.scenario.spec.names_slot)(slot);
    name.map_or(Arg::Number(slot), Arg::Text)
}

/// What a field says of one event.
fn fact(narrator: &Narrator<'_>, event: &Event, name: &str) -> Option<Arg> {
    let text = |text: &str| Some(Arg::Text(text.into()));
    let number = |number: u64| Some(Arg::Number(number));
    let one = |node: NodeId| Some(Arg::Nodes(vec![node]));
    let (labelled, names) = (label(narrator, event), narrator.operations());
    let kind = |kind: u8| narrator.scenario.spec.kinds[usize::from(kind)];
    if let EventKind::Claimed(claim) = &event.what
        && let Some(said) = claimed(name, claim)
    {
        return Some(said);
    }
    match (name, &event.what) {
        ("slot", _) => Some(named(narrator, labelled?.1.sequence)),
        ("round", _) => number(labelled?.1.view.into()),
        ("digest", _) => text(&digest(labelled?.1.digest)),
        ("number", _) => number(labelled?.1.sequence),
        ("value", EventKind::Claimed(Claim::Applied { ops, .. })) if !ops.is_empty() => {
            text(&names.resolve(&value_name(ops)))
        }
        ("value", _) => text(&value(narrator, narrator.run?, labelled?.1.digest)?),
        ("votes", EventKind::Claimed(Claim::Reached { votes, .. })) => {
            // What came too early was kept, and is counted one by one.
            let most = vouching(narrator, event);
            let enough = narrator.scenario.votes().quorum.min(most);
            assert!((enough..=most).contains(votes), "{event:?}, of {most}");
            number((*votes).into())
        }
        ("by", EventKind::Claimed(Claim::Answered { by, .. })) => {
            assert_eq!(*by, answering(narrator, event), "{event:?}");
            number((*by).into())
        }
        ("op", _) => text(&names.resolve(&operation(narrator, event, labelled)?)),
        ("result", EventKind::Claimed(Claim::Answered { op, result, .. })) => {
            text(&names.result(*op, *result)?)
        }
        ("from", EventKind::Delivered(transit) | EventKind::Dropped(transit, _)) => {
            one(transit.from)
        }
        ("message", EventKind::Sent { kind: index, .. }) => text(kind(*index).one),
        ("kind", EventKind::Sent { kind: index, .. }) => text(kind(*index).title),
        ("message", EventKind::Delivered(transit) | EventKind::Dropped(transit, _)) => {
            text(kind(transit.kind).one)
        }
        (
            "servers",
            EventKind::Sent {
                to: Recipients::Role { role, .. },
                ..
            },
        ) => text(narrator.scenario.cast.roles()[usize::from(*role)].nouns()),
        ("rule", EventKind::Because(rule, _)) => text(rule.name),
        ("source", EventKind::Because(rule, _)) => text(rule.source),
        (
            "timer",
            EventKind::TimerSet { timer, .. }
            | EventKind::TimerCancelled { timer }
            | EventKind::TimerFired { timer },
        ) => text(narrator.word(timer)),
        ("piece", EventKind::WorkBegun { piece, .. } | EventKind::WorkDone { piece }) => {
            text(narrator.word(piece))
        }
        ("until", EventKind::TimerSet { until, .. } | EventKind::WorkBegun { until, .. }) => {
            text(&ms(*until))
        }
        (
            "witness",
            EventKind::Broken {
                promise: property,
                witness,
            },
        ) => {
            let property = &narrator.promises[usize::from(*property)];
            text(&names.witness(&property.witnesses[*witness as usize]))
        }
        (
            "promise",
            EventKind::Broken {
                promise: property, ..
            },
        ) => {
            let name = narrator.promises[usize::from(*property)].promise.name;
            text(&narrator.scenario.spec.property_title(name))
        }
        _ => None,
    }
}

/// The operation that an event is about: as it says, or by its client and the number of its label.
fn operation(
    narrator: &Narrator<'_>,
    event: &Event,
    labelled: Option<(About, Label)>,
) -> Option<String> {
    let (client, number) = match &event.what {
        EventKind::Claimed(
            Claim::Answered { op, .. } | Claim::Failed { op, .. } | Claim::Worked { op },
        ) => return Some(op.to_string()),
        EventKind::Asked { number } => (event.node, u64::from(*number)),
        _ => {
            let client = ends(event).find(|node| narrator.scenario.cast.is_client(*node));
            (client?, labelled?.1.sequence)
        }
    };
    Some(format!("c{client}#{number}"))
}

/// What a message or a rule is about, with its digest or without.
fn about(narrator: &Narrator<'_>, event: &Event) -> Vec<Arg> {
    let Some((about, label)) = label(narrator, event) else {
        return Vec::new();
    };
    let ends: Vec<NodeId> = ends(event).collect();
    let said = [false, true].map(|exact| narrator.about(about, label, &ends, exact).text);
    said.map(Arg::Text).to_vec()
}

/// The value behind a digest, as a message that brought it said; or by those who executed it.
fn value(narrator: &Narrator<'_>, run: &EventLog, digest: u64) -> Option<String> {
    let null = || Some(narrator.scenario.spec.sentences.null.into());
    if digest == 0 {
        return null();
    }
    let mut all = run.executed.iter().flatten();
    let executed = || Some(&all.find(|entry| entry.digest == digest)?.ops);
    let ops = run.value(digest).or_else(executed)?;
    if ops.is_empty() {
        null()
    } else {
        Some(narrator.operations().resolve(&value_name(ops)))
    }
}

/// How many vouch for what a replica holds, by the votes that were delivered to it: itself and
/// the primary's proposal included.
fn vouching(narrator: &Narrator<'_>, event: &Event) -> u32 {
    let EventKind::Claimed(Claim::Reached { stage, label, .. }) = event.what else {
        return 0;
    };
    let name = narrator.scenario.spec.stages[usize::from(stage)].name;
    let kind = if name == "prepared" {
        "prepare"
    } else {
        "commit"
    };
    let mut voters = BTreeSet::from([event.node]);
    if name == "prepared" {
        voters.insert(NodeId(
            (label.view % u32::from(narrator.scenario.servers())) as u16,
        ));
    }
    voters.extend(delivered(narrator, event, kind, |about| about == label));
    voters.len() as u32
}

/// How many gave a client the result that it accepted, by the replies that were delivered to it.
fn answering(narrator: &Narrator<'_>, event: &Event) -> u32 {
    let EventKind::Claimed(Claim::Answered { op, result, .. }) = event.what else {
        return 0;
    };
    let same = |label: Label| label.sequence == u64::from(op.number) && label.digest == result;
    let senders: BTreeSet<NodeId> = delivered(narrator, event, "reply", same).collect();
    senders.len() as u32
}

/// Who sent the messages of a kind that reached a node up to an event.
fn delivered<'a>(
    narrator: &Narrator<'a>,
    event: &'a Event,
    kind: &'a str,
    wanted: impl Fn(Label) -> bool + 'a,
) -> impl Iterator<Item = NodeId> + 'a {
    let kinds = narrator.scenario.spec.kinds;
    let past = &narrator.events()[..event.id as usize];
    past.iter().filter_map(move |other| match other.what {
        EventKind::Delivered(transit) if other.node == event.node => {
            let named = kinds[usize::from(transit.kind)].name == kind;
            (named && wanted(transit.label)).then_some(transit.from)
        }
        _ => None,
    })
}

/// What a field says of an order of the script: its own value, or what is known of its message.
fn ordered(narrator: &Narrator<'_>, index: u32, name: &str) -> Vec<Arg> {
    let order = &narrator.scenario.script[index as usize];
    let number = order.args.number("message").map(i64::unsigned_abs);
    let is = |message: MessageId| Some(message.0) == number;
    let mut events = narrator.events().iter();
    let sent = events.find(|e| matches!(e.what, EventKind::Sent { message, .. } if is(message)));
    let known = sent.and_then(|sent| match (name, &sent.what) {
        ("from", _) => Some(Arg::Nodes(vec![sent.node])),
        ("kind", EventKind::Sent { kind, .. }) => Some(Arg::Text(narrator.kind(*kind)?.one.into())),
        ("about", EventKind::Sent { label, .. }) => Some(Arg::Text(format!(
            "number {} in view {}",
            label.sequence, label.view
        ))),
        _ => None,
    });
    if name == "settings" {
        let own = |name: &&str| order.fault.knobs.iter().all(|knob| knob.name != *name);
        let args = order.args.0.iter().filter(|(name, _)| own(name));
        let args = args.map(|(name, value)| {
            let name = name.trim_end_matches("_ms").replace('_', " ");
            let name = name.replace("per mille", "share");
            let says = plain(narrator, &name, value).text(&narrator.scenario.cast);
            match value {
                Value::Groups(_) => says,
                _ if says.starts_with(&name) => says,
                _ => format!("{name} {says}"),
            }
        });
        let args: Vec<String> = args.collect();
        return vec![Arg::Text(quorumscope_core::engine::text::template::list(
            &args,
        ))];
    }
    let own = order
        .args
        .0
        .get(name)
        .map(|value| plain(narrator, name, value));
    known.or(own).into_iter().collect()
}

/// A value of an order as it should be told.
fn plain(narrator: &Narrator<'_>, told: &str, value: &Value) -> Arg {
    let spec = narrator.scenario.spec;
    match value {
        Value::Node(node) => Arg::Nodes(vec![*node]),
        Value::Nodes(nodes) => Arg::Nodes(nodes.clone()),
        Value::Groups(groups) => Arg::Sides(groups.clone()),
        Value::Span(span) => Arg::Text(span.to_string()),
        Value::Number(number) if told.starts_with("per") => {
            Arg::Text(format!("{} %", *number as f64 / 10.0))
        }
        Value::Number(number) if told == "ppm" => {
            Arg::Text(format!("{} %", number.abs() as f64 / 1e4))
        }
        Value::Number(number) => Arg::Number(number.unsigned_abs()),
        Value::Name(name) => {
            let does = spec.behaviour(name).map(Behaviour::does);
            // What a disk keeps is a line of a menu, too.
            let lower = |title: &str| match told == "keeps" {
                true => title[..1].to_lowercase() + &title[1..],
                false => title.into(),
            };
            let title = does.or(spec.title_of(name).map(lower));
            Arg::Text(title.unwrap_or_else(|| name.replace('-', " ")))
        }
        Value::Names(names) => {
            let title = |name: &&str| spec.kinds.iter().find(|kind| kind.name == *name);
            let titles = names.iter().filter_map(title);
            let titles: Vec<String> = titles.map(|kind| kind.title.into()).collect();
            Arg::Text(list(&titles))
        }
        Value::Numbers(numbers) => {
            let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
            Arg::Text(list(&numbers))
        }
        Value::Flag(_) => Arg::Text("yes".into()),
    }
}

#[test]
fn what_several_do_at_once_is_said_of_several() {
    let specs = presets::known()
        .into_iter()
        .map(|preset| preset.scenario().spec);
    for rule in specs.flat_map(|spec| spec.rules).filter(|rule| rule.news) {
        let (_, verb) = rule.says.split_once("{Who} ").expect("who does it");
        let verb = verb.replace("no longer ", "").replace("already ", "");
        let past = verb.split(' ').next().is_some_and(|v| v.ends_with("ed"));
        assert!(past || verb.starts_with("{who:"), "{}", rule.says);
    }
}
