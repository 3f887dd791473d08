//! Checks the narration of every preset against its events.
//!
//! Each sentence comes with the values of its fields. These tests recompute the values from the
//! events alone, and allow no other number in the sentence.

mod event_fields;
mod expected;

use super::filter::Search;
use event_fields::{claim_field, is_same_message};
use expected::expected_values;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::protocol::{About, Claim, value_name};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::Arg;
use quorumscope_engine::text::template::{capital, list, names};
use quorumscope_engine::trace::Event;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::MessageId;
use quorumscope_engine::trace::Recipients;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_explain::narrator::story::NarratedLog;
use quorumscope_explain::narrator::*;
use quorumscope_explain::narrator::{digest, ms};
use quorumscope_session::marks::Marks;
use quorumscope_session::session::Session;
use quorumscope_systems::presets;
use std::collections::BTreeSet;

const LEVELS: [Level; 3] = [Level::Summary, Level::Steps, Level::Paper];
/// The approximate number of events sampled evenly from a long run.
const SAMPLE_SIZE: usize = 4_000;

/// Runs a scenario to its end and calls `read` with its narrator.
fn with_run(scenario: &Scenario, read: impl FnOnce(Narrator<'_>)) {
    let mut session = Session::open(scenario);
    session.precompute(&mut || true);
    session.seek(scenario.until);
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    let scenario = session.scenario();
    let mut marks = Marks::default();
    marks.update(&session.reader());
    session.reader().event_log(|event_log| {
        read(Narrator {
            scenario: &scenario,
            properties: &present.properties,
            event_log: Some(event_log),
            no_effect_actions: &event_log.no_effect,
            repeats: marks.repeats.repeated(),
        });
    });
}

#[test]
#[ignore = "slow tier"]
fn the_narration_of_every_preset_is_accurate() {
    // Use several threads, since no other slow test in this binary would use the remaining cores.
    const THREADS: usize = 4;
    std::thread::scope(|scope| {
        for first in 0..THREADS {
            scope.spawn(move || check_presets(first, THREADS));
        }
    });
}

fn check_presets(first: usize, step: usize) {
    for preset in presets::known().into_iter().skip(first).step_by(step) {
        with_run(&preset.scenario(), |narrator| {
            let story =
                NarratedLog::new(narrator, Level::Summary, &|_| true).scale_scan_limit(1_000);
            let lines = story.before(usize::MAX, usize::MAX);
            lines_match_events(narrator, preset.name);
            grouped_lines_cover_each_event_exactly_once(narrator, &lines, preset.name);
            captions_cover_only_past_events(narrator, preset.name);
            seeking_to_a_line_preserves_its_time_and_text(narrator, &lines, preset.name);
        });
    }
}

fn lines_match_events(narrator: Narrator<'_>, preset: &str) {
    for level in LEVELS {
        let events = narrator.events();
        let sample = events.iter().step_by(events.len() / SAMPLE_SIZE + 1);
        let lines = sample.filter_map(|event| narrator.narrate(event, level));
        lines.for_each(|line| check_line(&narrator, &line, preset));
    }
}

fn grouped_lines_cover_each_event_exactly_once(
    narrator: Narrator<'_>,
    lines: &[Line],
    preset: &str,
) {
    lines
        .iter()
        .for_each(|line| check_line(&narrator, line, preset));
    let mut covered: Vec<EventId> = lines.iter().flat_map(ids).collect();
    covered.sort_unstable();
    let events = narrator.events().iter();
    let narrated = events.filter(|event| narrator.is_narrated(event, Level::Summary));
    let expected: Vec<EventId> = narrated.map(|event| event.id).collect();
    assert_eq!(covered, expected, "{preset}");
}

fn captions_cover_only_past_events(narrator: Narrator<'_>, preset: &str) {
    let story = NarratedLog::new(narrator, Level::Summary, &|_| true);
    let events = narrator.events().len();
    for count in (1..=events).step_by(events / 50 + 1) {
        for line in story.newest(count, 8) {
            check_line(&narrator, &line, preset);
            assert!(ids(&line).all(|id| (id as usize) < count));
        }
    }
}

fn seeking_to_a_line_preserves_its_time_and_text(
    narrator: Narrator<'_>,
    lines: &[Line],
    preset: &str,
) {
    let story = NarratedLog::new(narrator, Level::Summary, &|_| true).scale_scan_limit(1_000);
    let stride = lines.len() / 40 + 1;
    for line in lines.iter().step_by(stride) {
        let at = format!("{preset}: {}", line.text);
        assert_eq!(
            (line.target, narrator.events()[line.target as usize].at),
            line.last,
            "{at}"
        );
        let lines_after_seek = story.newest(line.target as usize + 1, 30);
        let same_line = lines_after_seek.iter().find(|other| other.id == line.id);
        assert_eq!(same_line.map(|other| &other.text), Some(&line.text), "{at}");
        for node in &line.nodes {
            let membership = narrator.scenario.membership;
            let found = Search::new(&membership.short(*node), membership).retarget(line.clone());
            let event = &narrator.events()[found.target as usize];
            assert_eq!((event.node, event.at), (*node, found.at), "{at}");
        }
    }
}

fn ids(line: &Line) -> impl Iterator<Item = EventId> + '_ {
    line.members.iter().map(|member| member.id)
}

/// Checks a line against its events.
fn check_line(narrator: &Narrator<'_>, line: &Line, preset: &str) {
    let events: Vec<&Event> = ids(line)
        .map(|id| &narrator.events()[id as usize])
        .collect();
    let at = format!(
        "{preset}, event {}: {:?} {:?}",
        line.id, line.text, line.why
    );
    let first = events[0];
    let last = events[events.len() - 1];
    let is_repeated = narrator.repeat_count(last.id) > 0;
    let anchor = if is_repeated { last } else { first };
    assert_eq!((line.id, line.at), (anchor.id, anchor.at), "{at}");
    assert_eq!(line.last, (last.id, last.at), "{at}");
    assert!(events.is_sorted_by(|one, other| one.id < other.id), "{at}");
    let nodes: BTreeSet<NodeId> = events.iter().map(|event| event.node).collect();
    assert_eq!(line.nodes, Vec::from_iter(nodes.clone()), "{at}");
    for (name, arg) in &line.args {
        let expected = expected_values(narrator, &events, name);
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
            expected.contains(arg) || expected.contains(&sorted),
            "{at}: {name} is {arg:?}, not {expected:?}"
        );
    }
    for role in narrator.scenario.membership.roles() {
        let one = format!(" 1 {} ", role.nouns());
        assert!(!format!(" {} ", line.text).contains(&one), "{at}");
    }
    if let EventKind::Violated { property, witness } = first.kind {
        return check_violation(narrator, line, property, witness, &at);
    }
    // Every number must be a field value.
    let mut text = format!("{} {}", line.text, line.why.as_deref().unwrap_or_default());
    let args = line
        .args
        .iter()
        .map(|(_, arg)| arg.text(&narrator.scenario.membership));
    let mut args: Vec<String> = args.flat_map(|one| [capital(&one), one]).collect();
    args.sort_by_key(|one| std::cmp::Reverse(one.len()));
    // Stage names may end in a numeric value.
    let stages = narrator.scenario.spec.stages.iter();
    let values = stages.filter_map(|stage| stage.name.rsplit(' ').next());
    let values = values.filter(|value| value.len() == 1);
    let fixed = values.chain(["last 8 writes"]);
    text = text.replace("above 125 ms", "");
    for one in args.iter().map(String::as_str).chain(fixed) {
        text = text.replace(one, "");
    }
    assert!(!text.contains(|c: char| c.is_ascii_digit()), "{at}: {text}");
}

/// Checks that a violation names its witness's nodes and slot.
fn check_violation(narrator: &Narrator<'_>, line: &Line, property: u8, witness: u32, at: &str) {
    let witness = &narrator.properties[usize::from(property)].witnesses[witness as usize];
    let text = line.why.as_deref().unwrap_or_default().to_lowercase();
    let all_names = names(&witness.nodes, &narrator.scenario.membership).to_lowercase();
    let one =
        |node: &NodeId| text.contains(&narrator.scenario.membership.name(*node).to_lowercase());
    assert!(
        text.contains(&all_names) || witness.nodes.iter().all(one),
        "{at}"
    );
    let slot = narrator.scenario.spec.words.slot.unwrap_or_default();
    let mut slots = ["sequence", "position", slot].into_iter();
    let names_slot = slots.any(|slot| {
        text.contains(
            &narrator
                .operations()
                .with_keys(format!("{slot} {}", witness.sequence)),
        )
    });
    assert!(witness.sequence == 0 || names_slot, "{at}");
}

#[test]
fn rule_templates_have_plural_forms() {
    let specs = presets::known()
        .into_iter()
        .map(|preset| preset.scenario().spec);
    for rule in specs
        .flat_map(|spec| spec.rules)
        .filter(|rule| rule.narrated)
    {
        let (_, verb) = rule.description.split_once("{Who} ").expect("who does it");
        let verb = verb.replace("no longer ", "").replace("already ", "");
        let past = verb.split(' ').next().is_some_and(|v| v.ends_with("ed"));
        assert!(past || verb.starts_with("{who:"), "{}", rule.description);
    }
}
