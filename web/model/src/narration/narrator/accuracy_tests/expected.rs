//! Recomputes the expected value of each field of a narrated sentence, from the events alone.
//!
//! The accuracy tests compare these values with the fields that the narrator filled in.
//! [`expected_values`] is the entry point.

use super::*;
use quorumscope_engine::fault::NodeReference;
use quorumscope_engine::text::template::Arg;

/// Returns the acceptable values of the template field `name`, for a line that covers `events`.
pub(super) fn expected_values(narrator: &Narrator<'_>, events: &[&Event], name: &str) -> Vec<Arg> {
    let set = |nodes: BTreeSet<NodeId>| Arg::Nodes(nodes.into_iter().collect());
    let who = set(events.iter().map(|event| event.node).collect());
    // Accepts a value only if all events of the line agree on it.
    let one = |value: fn(&Narrator<'_>, &Event, &str) -> Option<Arg>| {
        let mut all: Vec<Option<Arg>> = events.iter().map(|e| value(narrator, e, name)).collect();
        all.dedup();
        match all.as_slice() {
            [Some(arg)] => vec![arg.clone()],
            _ => Vec::new(),
        }
    };
    match (name, &events[0].kind) {
        (_, EventKind::ActionStarted(index) | EventKind::ActionEnded(index)) => {
            action_field(narrator, *index, name)
        }
        ("who", _) => vec![who],
        ("count", _) => {
            let named = |event: &&&Event| operation(narrator, event, label(narrator, event));
            let all: BTreeSet<String> = events.iter().filter_map(|event| named(&event)).collect();
            vec![Arg::Number(all.len() as u64)]
        }
        (
            "to",
            EventKind::Sent {
                to: Recipients::Role { role, copies: 1 },
                ..
            },
        ) => {
            let membership = narrator.scenario.membership;
            let all = membership.nodes_of((*role).into()).map(NodeId);
            vec![set(all.filter(|node| *node != events[0].node).collect())]
        }
        ("to", EventKind::Sent { .. } | EventKind::Dropped(..)) => {
            let to = events.iter().flat_map(|event| recipients(event));
            // A line that lists recipients must have a single sender.
            let senders: BTreeSet<NodeId> = events.iter().map(|event| sender(event)).collect();
            assert_eq!(senders.len(), 1, "{events:?}");
            vec![set(to.collect())]
        }
        // A duplicate's label still names the request executed earlier.
        ("value", EventKind::Claimed(Claim::Applied { label, ops, .. }))
            if ops.is_empty() && label.digest != 0 =>
        {
            let about = value(narrator, narrator.event_log.expect("a run"), label.digest);
            vec![
                Arg::Text("nothing new".into()),
                Arg::Text(about.unwrap_or_default()),
            ]
        }
        // The numbers within the `about` text are checked as separate fields.
        ("about", _) => about(narrator, events[0]),
        ("quorum" | "prepares" | "weak", _) => vec![Arg::Number(vote_threshold(narrator, name))],
        // The repeat count as of the last event.
        ("again", EventKind::Sent { .. }) => {
            let last = events[events.len() - 1];
            let same = |event: &&Event| is_same_message(event, last);
            let before = narrator.events()[..last.id as usize].iter();
            vec![Arg::Number(before.filter(same).count() as u64)]
        }
        ("again", EventKind::TimerFired { timer }) => {
            let last = events[events.len() - 1];
            let same = |event: &&Event| match event.kind {
                EventKind::TimerFired { timer: other } => {
                    (event.node, other) == (last.node, *timer)
                }
                _ => false,
            };
            let before = narrator.events()[..last.id as usize].iter();
            let max = before.filter(same).count() as u64;
            (1..=max).map(Arg::Number).collect()
        }
        _ => one(event_field),
    }
}

fn recipients(event: &Event) -> Vec<NodeId> {
    match &event.kind {
        EventKind::Sent {
            to: Recipients::One(to),
            ..
        } => vec![*to],
        EventKind::Sent {
            to: Recipients::These(nodes),
            ..
        } => nodes.to_vec(),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => vec![transit.to],
        _ => Vec::new(),
    }
}

fn sender(event: &Event) -> NodeId {
    match event.kind {
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => transit.from,
        _ => event.node,
    }
}

/// Returns all nodes involved in an event.
fn ends(event: &Event) -> impl Iterator<Item = NodeId> {
    let ends = [event.node, sender(event)].into_iter();
    ends.chain(recipients(event))
}

/// Returns the label of an event, together with what the label is about.
fn label(narrator: &Narrator<'_>, event: &Event) -> Option<(About, Label)> {
    let of_message = |kind, label| Some((narrator.label_meaning(kind, label), label));
    match &event.kind {
        EventKind::Sent { kind, label, .. } => of_message(*kind, *label),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            of_message(transit.kind, transit.label)
        }
        EventKind::RuleApplied(rule, label) => Some((rule.about, *label)),
        EventKind::Claimed(
            Claim::Reached { label, .. }
            | Claim::Applied { label, .. }
            | Claim::Truncated { label },
        ) => Some((About::Number, *label)),
        EventKind::Claimed(Claim::StateTransferred { label }) => Some((About::State, *label)),
        _ => None,
    }
}

/// Returns the vote threshold that a field names.
fn vote_threshold(narrator: &Narrator<'_>, name: &str) -> u64 {
    let votes = narrator.scenario.votes();
    let count = match name {
        "quorum" => votes.quorum,
        "prepares" => votes.quorum - 1,
        _ => votes.f + 1,
    };
    count.into()
}

/// Returns a slot's system-specific name, or else its number.
fn slot_name(narrator: &Narrator<'_>, slot: u64) -> Arg {
    let name = (narrator.scenario.spec.slot_name)(slot);
    name.map_or(Arg::Number(slot), Arg::Text)
}

/// Returns the expected value of a field for one event.
fn event_field(narrator: &Narrator<'_>, event: &Event, name: &str) -> Option<Arg> {
    let text = |text: &str| Some(Arg::Text(text.into()));
    let number = |number: u64| Some(Arg::Number(number));
    let labelled = label(narrator, event);
    let names = narrator.operations();
    if let ("error", EventKind::Claimed(Claim::SetClock { after, .. })) = (name, &event.kind) {
        return text(&Span(after.abs_diff(event.at.0.cast_signed())).to_string());
    }
    if let EventKind::Claimed(claim) = &event.kind
        && let Some(arg) = claim_field(name, claim)
    {
        return Some(arg);
    }
    match (name, &event.kind) {
        ("slot", _) => Some(slot_name(narrator, labelled?.1.sequence)),
        ("round", _) => number(labelled?.1.view.into()),
        ("digest", _) => text(&digest(labelled?.1.digest)),
        ("number", _) => number(labelled?.1.sequence),
        ("value", EventKind::Claimed(Claim::Applied { ops, .. })) if !ops.is_empty() => {
            text(&names.resolve(&value_name(ops)))
        }
        ("value", _) => text(&value(narrator, narrator.event_log?, labelled?.1.digest)?),
        ("votes", EventKind::Claimed(Claim::Reached { votes, .. })) => {
            number(expected_votes(narrator, event, *votes)?)
        }
        ("by", EventKind::Claimed(Claim::Answered { by, .. })) => {
            assert_eq!(*by, count_matching_replies(narrator, event), "{event:?}");
            number((*by).into())
        }
        ("op", _) => text(&names.resolve(&operation(narrator, event, labelled)?)),
        ("result", EventKind::Claimed(Claim::Answered { op, result, .. })) => {
            text(&names.result(*op, *result)?)
        }
        ("rule", EventKind::RuleApplied(rule, _)) => text(rule.name),
        ("source", EventKind::RuleApplied(rule, _)) => text(rule.source),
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
            "witness" | "promise" | "violation",
            EventKind::Violated {
                property: promise,
                witness,
            },
        ) => {
            let property = &narrator.properties[usize::from(*promise)];
            let spec = narrator.scenario.spec;
            text(&match name {
                "witness" => names.witness(&property.witnesses[*witness as usize]),
                "promise" => spec.property_title(property.promise.name),
                _ => spec.violation(property.promise.name),
            })
        }
        _ => message_field(narrator, event, name),
    }
}

/// Returns the value of a field that describes the message of an event.
fn message_field(narrator: &Narrator<'_>, event: &Event, name: &str) -> Option<Arg> {
    let text = |text: &str| Some(Arg::Text(text.into()));
    let one = |node: NodeId| Some(Arg::Nodes(vec![node]));
    let kind = |kind: u8| narrator.scenario.spec.kinds[usize::from(kind)];
    match (name, &event.kind) {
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
        ) => text(narrator.scenario.membership.roles()[usize::from(*role)].nouns()),
        _ => None,
    }
}

/// Returns an event's operation, which is either explicit or derived from the client and the
/// label's sequence number.
fn operation(
    narrator: &Narrator<'_>,
    event: &Event,
    labelled: Option<(About, Label)>,
) -> Option<String> {
    let (client, number) = match &event.kind {
        EventKind::Claimed(
            Claim::Answered { op, .. } | Claim::Failed { op, .. } | Claim::Worked { op },
        ) => return Some(op.to_string()),
        EventKind::Requested { number } => (event.node, u64::from(*number)),
        _ => {
            let client = ends(event).find(|node| narrator.scenario.membership.is_client(*node));
            (client?, labelled?.1.sequence)
        }
    };
    Some(format!("c{client}#{number}"))
}

/// Returns the description of an event's label, both without and with the digest.
fn about(narrator: &Narrator<'_>, event: &Event) -> Vec<Arg> {
    let Some((about, label)) = label(narrator, event) else {
        return Vec::new();
    };
    let ends: Vec<NodeId> = ends(event).collect();
    let texts = [false, true].map(|exact| narrator.about(about, label, &ends, exact).text);
    texts.map(Arg::Text).to_vec()
}

/// Returns the name of the value with this digest, taken from a message or an executed entry.
fn value(narrator: &Narrator<'_>, run: &EventLog, digest: u64) -> Option<String> {
    if let Some(system_name) = (narrator.scenario.spec.value_name)(digest) {
        return Some(system_name);
    }
    let null = || Some(narrator.scenario.spec.sentences.null.into());
    if digest == 0 {
        return null().filter(|_| !narrator.scenario.spec.labels_positions);
    }
    let mut entries = run.executed.iter().flatten();
    let executed = || Some(&entries.find(|entry| entry.digest == digest)?.ops);
    let ops = run.value(digest).or_else(executed)?;
    if ops.is_empty() {
        null()
    } else {
        Some(narrator.operations().resolve(&value_name(ops)))
    }
}

/// Counts the matching votes delivered to a replica, plus its own vote and, for "prepared", the
/// primary's proposal.
fn count_votes(narrator: &Narrator<'_>, event: &Event) -> u32 {
    let EventKind::Claimed(Claim::Reached { stage, label, .. }) = event.kind else {
        return 0;
    };
    let name = narrator.scenario.spec.stages[usize::from(stage)].name;
    let mut kinds = narrator.scenario.spec.kinds.iter().map(|kind| kind.name);
    // A certificate combines the votes of any one kind.
    if name == "certified" {
        let voters = |kind| {
            let senders = senders_delivered(narrator, event, kind, |about| about == label);
            senders.chain([event.node]).collect::<BTreeSet<_>>().len() as u32
        };
        let votes = kinds.filter(|kind| kind.ends_with("vote"));
        return votes.map(voters).max().expect(name);
    }
    // For any other stage, the stage's name or else its sentence names the kind of message whose
    // votes lead to it.
    let Some(kind) = kinds.clone().find(|kind| name.starts_with(kind)) else {
        let description = narrator.scenario.spec.stages[usize::from(stage)].description;
        let kind = kinds.find(|kind| description.contains(kind)).expect(name);
        return count_relayed_votes(narrator, event, kind, label);
    };
    let mut voters = BTreeSet::from([event.node]);
    if name == "prepared" {
        voters.insert(NodeId(
            (label.view % u32::from(narrator.scenario.servers())) as u16,
        ));
    }
    voters.extend(senders_delivered(narrator, event, kind, |about| {
        about == label
    }));
    voters.len() as u32
}

/// Counts the node's own vote and the votes delivered to it. Once the node has received another
/// node's state, as in gossip, it may hold any vote that was sent.
fn count_relayed_votes(narrator: &Narrator<'_>, event: &Event, kind: &str, vote: Label) -> u32 {
    let kind_of = |index: u8| &narrator.scenario.spec.kinds[usize::from(index)];
    let past = &narrator.events()[..event.id as usize];
    let has_state = past.iter().any(|earlier| match earlier.kind {
        EventKind::Delivered(transit) => {
            transit.to == event.node && kind_of(transit.kind).about == About::State
        }
        _ => false,
    });
    let sent = past.iter().filter(|event| match event.kind {
        EventKind::Sent {
            kind: index, label, ..
        } => kind_of(index).name == kind && label == vote,
        _ => false,
    });
    let direct_or_relayed = sent
        .filter(|send| has_state || send.node == event.node)
        .map(|send| send.node);
    let delivered = senders_delivered(narrator, event, kind, |label| label == vote);
    BTreeSet::from_iter(direct_or_relayed.chain(delivered)).len() as u32
}

/// Checks the number of votes that a stage reports against the trace, and returns the expected
/// number.
fn expected_votes(narrator: &Narrator<'_>, event: &Event, votes: u32) -> Option<u64> {
    if narrator.scenario.spec.quorums.is_none() {
        return count_dropped_blocks(narrator, event);
    }
    // Early votes were buffered, and are counted one by one.
    let counted = count_votes(narrator, event);
    let min_votes = narrator.scenario.votes().quorum.min(counted);
    assert!(
        (min_votes..=counted).contains(&votes),
        "{event:?}, of {counted}"
    );
    Some(votes.into())
}

/// Returns the depth of a reorganisation: from the miner's previous tip down to the lowest dropped
/// block.
fn count_dropped_blocks(narrator: &Narrator<'_>, event: &Event) -> Option<u64> {
    let step = |other: &Event| match other.kind {
        EventKind::Claimed(Claim::Reached {
            stage,
            label,
            votes,
        }) if other.node == event.node => Some((stage, label.sequence, votes)),
        _ => None,
    };
    let past = &narrator.events()[..event.id as usize];
    let (stage, lowest, reported) = step(event)?;
    let (previous, tip, _) = past.iter().rev().find_map(step)?;
    // The trace does not name the tip directly after another reorganization.
    Some(if previous == stage {
        reported.into()
    } else {
        tip + 1 - lowest
    })
}

/// Counts the replicas whose delivered replies match the accepted result.
fn count_matching_replies(narrator: &Narrator<'_>, event: &Event) -> u32 {
    let EventKind::Claimed(Claim::Answered { op, result, .. }) = event.kind else {
        return 0;
    };
    let same = |label: Label| label.sequence == u64::from(op.number) && label.digest == result;
    let senders: BTreeSet<NodeId> = senders_delivered(narrator, event, "reply", same).collect();
    senders.len() as u32
}

/// Returns the senders of the messages of a kind that were delivered to an event's node before the
/// event.
fn senders_delivered<'a>(
    narrator: &Narrator<'a>,
    event: &'a Event,
    kind: &'a str,
    wanted: impl Fn(Label) -> bool + 'a,
) -> impl Iterator<Item = NodeId> + 'a {
    let kinds = narrator.scenario.spec.kinds;
    let past = &narrator.events()[..event.id as usize];
    past.iter().filter_map(move |other| match other.kind {
        EventKind::Delivered(transit) if other.node == event.node => {
            let has_kind = kinds[usize::from(transit.kind)].name == kind;
            (has_kind && wanted(transit.label)).then_some(transit.from)
        }
        _ => None,
    })
}

/// Returns the expected value of a script action's field, from the action's arguments or its target
/// message.
fn action_field(narrator: &Narrator<'_>, index: u32, name: &str) -> Vec<Arg> {
    let action = &narrator.scenario.script[index as usize];
    let number = action.args.number("message").map(i64::unsigned_abs);
    let is_target = |message: MessageId| Some(message.0) == number;
    let mut events = narrator.events().iter();
    let sent =
        events.find(|e| matches!(e.kind, EventKind::Sent { message, .. } if is_target(message)));
    let from_message = sent.and_then(|sent| match (name, &sent.kind) {
        ("from", _) => Some(Arg::Nodes(vec![sent.node])),
        ("kind", EventKind::Sent { kind, .. }) => Some(Arg::Text(narrator.kind(*kind)?.one.into())),
        ("about", EventKind::Sent { label, .. }) => Some(Arg::Text(format!(
            "number {} in view {}",
            label.sequence, label.view
        ))),
        _ => None,
    });
    // The field `settings` lists the arguments that belong to the behaviour rather than to the
    // fault.
    if name == "settings" {
        let own = |name: &&str| {
            action
                .fault
                .parameters
                .iter()
                .all(|parameter| parameter.name != *name)
        };
        let args = action.args.0.iter().filter(|(name, _)| own(name));
        let args = args.map(|(name, value)| {
            let own = format!(
                "{}.{name}",
                action.args.name("behaviour").unwrap_or_default()
            );
            let mut phrases = narrator.scenario.spec.phrases.iter();
            let phrase = phrases.find(|(key, _)| *key == own || key == name);
            let name = name.trim_end_matches("_ms").replace('_', " ");
            let name = name.replace("per mille", "share").replace("kinds", "types");
            let text = expected_arg(narrator, &name, value).text(&narrator.scenario.membership);
            match value {
                Value::Groups(_) => text,
                _ if name == "split clients" => "with conflicting real requests".into(),
                _ if text.starts_with(&name) => text,
                _ if let Some((_, phrase)) = phrase => phrase.replace("{value}", &text),
                _ => format!("{name} {text}"),
            }
        });
        let args: Vec<String> = args.collect();
        return vec![Arg::Text(quorumscope_engine::text::template::list(&args))];
    }
    if action.unbound().args.node_reference(name) == Some(NodeReference::Leader) {
        let leader = action.args.node(name).expect("the leader of that instant");
        let leader = narrator.scenario.membership.name(leader);
        return vec![Arg::Text(format!("the leader ({leader})"))];
    }
    let own = action
        .args
        .0
        .get(name)
        .map(|value| expected_arg(narrator, name, value));
    from_message.or(own).into_iter().collect()
}

/// Returns the expected rendering of an action's argument.
fn expected_arg(narrator: &Narrator<'_>, field: &str, value: &Value) -> Arg {
    let spec = narrator.scenario.spec;
    match value {
        Value::Node(node) => Arg::Nodes(vec![*node]),
        Value::Nodes(nodes) => Arg::Nodes(nodes.clone()),
        Value::Groups(groups) => Arg::Sides(groups.clone()),
        Value::Span(span) => Arg::Text(span.to_string()),
        Value::Number(number) if field.starts_with("per") => {
            Arg::Text(format!("{} %", *number as f64 / 10.0))
        }
        Value::Number(number) if field == "ppm" => {
            Arg::Text(format!("{} %", number.abs() as f64 / 1e4))
        }
        Value::Number(key) if field == "key" && spec.takes_values() => Arg::Text(
            quorumscope_engine::analysis::operations::key_name(*key as u32),
        ),
        // A written value may be negative.
        Value::Number(number) if field == "value" => Arg::Text(number.to_string()),
        Value::Number(number) => Arg::Number(number.unsigned_abs()),
        Value::Name(name) if field == "value" && spec.takes_values() => {
            Arg::Text(format!("\"{name}\""))
        }
        Value::Name(name) => {
            let phrase = spec.behaviour(name).map(Behaviour::predicate_phrase);
            // A disk state's title is capitalized for menus, so lowercase it within a sentence.
            let lower = |title: &str| {
                if field == "keeps" {
                    title[..1].to_lowercase() + &title[1..]
                } else {
                    title.into()
                }
            };
            let is_titled = matches!(field, "choice" | "keeps");
            let title = phrase.or(spec.title_of(name).filter(|_| is_titled).map(lower));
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
