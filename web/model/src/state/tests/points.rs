//! Tests that every preset has a point, which its run proves and its figure shows.

use crate::state::snippet::Snippet;
use crate::view::figure::KeyInstant;
use quorumscope_course::lesson::Query;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::point::{PointStatement, PresetPoint};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::world::{World, open};
use quorumscope_systems::{LISTED, Presentation, presets};

/// The maximum length of a point, in characters. A figure on a phone has room for three lines.
const MAX_LENGTH: usize = 170;
/// The fewest words that can explain a mechanism, not counting the title and any numbers.
const MIN_WORDS: usize = 8;
/// The points whose run has already violated a property, while their sentence is about something
/// else, such as a remedy. Marking the violation would distract from the sentence.
const BESIDE_A_VIOLATION: [&str; 15] = [
    "a-vote-forgotten-among-four",
    "always-broken",
    "hedged",
    "it-will-be-there-soon",
    "mutex-paused-client",
    "nobody-knows-the-time",
    "old-is-better-than-none",
    "one-client-budget",
    "one-false-clock",
    "one-slow-server",
    "patience-that-grows",
    "retry-budget",
    "rpc-idempotent",
    "short-queue",
    "siblings-reconciled",
];

fn run_to(preset: &Preset, end: Time) -> Box<dyn World> {
    let mut world = open(&preset.scenario());
    world.record(true);
    world.run_until(end, u64::MAX);
    world
}

/// Returns the numbers in a text, except those in names such as m1 or 2f.
fn numbers(text: &str) -> Vec<f64> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter));
    let digits = words.filter(|word| word.starts_with(|letter: char| letter.is_ascii_digit()));
    Vec::from_iter(digits.filter_map(|word| word.trim_end_matches('.').parse().ok()))
}

/// Returns whether a sentence adds nothing to a title but a count, or the words with which any run
/// ends.
fn is_title_with_count(sentence: &str, title: &str, closing: &str) -> bool {
    let rest = sentence.replace(title, "").replace(closing, "");
    let words = rest.split_whitespace();
    let words = words.filter(|word| word.starts_with(char::is_alphabetic));
    words.count() < MIN_WORDS
}

/// Returns what is wrong with a statement's claim, if anything.
fn fault_of_claim(statement: PointStatement, preset: &Preset, world: &dyn World) -> Option<String> {
    let at_ms = statement.at.0 as f64 / Span::from_ms(1).0 as f64;
    let holds = |run: &dyn World| Query::holds(statement.claim, &[("", run)], &[("at_ms", at_ms)]);
    match holds(world) {
        Ok(true) => {}
        Ok(false) => return Some("its claim is false".into()),
        Err(error) => return Some(format!("its claim is invalid: {error:?}")),
    }
    let proved = [numbers(statement.claim), numbers(preset.document)].concat();
    // A sentence may use seconds for milliseconds, and percent for a fraction or for thousandths.
    let is_proved = |number: f64| {
        let forms = [1.0, 1000.0, 0.01, 10.0].map(|factor| number * factor);
        (forms.iter()).any(|form| proved.iter().any(|known| (known - form).abs() < 1e-6))
    };
    let stated = numbers(statement.sentence);
    if let Some(number) = stated.into_iter().find(|number| !is_proved(*number)) {
        return Some(format!("neither its claim nor its scenario has {number}"));
    }
    let mut others = registry::system(world.scenario().spec.name)
        .presets()
        .iter();
    let is_refused = others.any(|other| matches!(holds(&*run_to(other, Time::NEVER)), Ok(false)));
    (!is_refused).then(|| "its claim holds for every preset".into())
}

/// Returns what is wrong with a statement's flag `violating`, given the finished run.
fn fault_of_violation(
    statement: PointStatement,
    preset: &str,
    world: &dyn World,
) -> Option<String> {
    let witnesses = world
        .properties()
        .iter()
        .flat_map(|status| &status.witnesses);
    let first = witnesses.map(|witness| witness.at).min();
    let is_violated_by_then = first.is_some_and(|at| at <= statement.at);
    let is_beside = BESIDE_A_VIOLATION.contains(&preset);
    let fault = if is_beside && (statement.tells_violation || !is_violated_by_then) {
        "it does not belong in `BESIDE_A_VIOLATION`"
    } else if statement.tells_violation && first.is_none() {
        "it is `violating`, but its run violates nothing"
    } else if !statement.tells_violation && is_violated_by_then && !is_beside {
        "its run has a violation by then: make it `violating`, or list it in `BESIDE_A_VIOLATION`"
    } else {
        return None;
    };
    Some(fault.into())
}

/// Returns what is wrong with a point, if anything.
pub(crate) fn fault(point: &PresetPoint) -> Option<String> {
    let preset = presets::find(point.preset)?;
    let scenario = preset.scenario();
    let world = run_to(preset, Time::NEVER);
    match Snippet::of(&scenario, &point.link()) {
        Ok(snippet) if snippet.warnings().is_empty() => {}
        Ok(snippet) => return Some(snippet.warnings().join(" ")),
        Err(error) => return Some(error),
    }
    let told = finish(KeyInstant::of(&scenario, None, None));
    if is_title_with_count(
        &told.sentence,
        preset.title,
        &quorumscope_explain::account::result(&*world),
    ) && point.statement.is_some()
    {
        return Some(format!("it says too little: {}", told.sentence));
    }
    let Some(statement) = point.statement else {
        let mut written = registry::system(scenario.spec.name).accounts().iter();
        let is_told = written.any(|account| account.presets.contains(&preset.name))
            || Presentation::of(&scenario).plays_whole()
            || preset.document.contains("\"notes\"");
        let says_little = is_title_with_count(&told.sentence, preset.title, "");
        return (!is_told || says_little).then(|| "no account tells its point".into());
    };
    let step = point.step(&*run_to(preset, statement.at))?;
    if statement.sentence.chars().count() > MAX_LENGTH {
        Some(format!("it has more than {MAX_LENGTH} characters"))
    } else if told.at != statement.at {
        Some(format!("its figure rests at {}", told.at))
    } else if (point.nodes.iter()).any(|node| *node >= scenario.membership.total()) {
        Some("it names a node that the run lacks".into())
    } else if point.messages.is_some() && step.messages.is_empty() {
        Some("no such message is in flight between its nodes".into())
    } else {
        fault_of_violation(statement, preset.name, &*world)
            .or_else(|| fault_of_claim(statement, preset, &*world))
    }
}

#[test]
fn every_preset_has_one_point() {
    for system in LISTED {
        let declared = registry::system(system.name)
            .points()
            .iter()
            .map(|point| point.preset);
        assert_eq!(Vec::from_iter(declared), system.presets);
    }
}

#[test]
#[ignore = "slow tier"]
fn every_run_proves_its_point() {
    let all = super::experiments::selected_systems()
        .flat_map(|system| registry::system(system.name).points());
    let faults = all.filter_map(|point| Some(format!("{}: {}\n", point.preset, fault(point)?)));
    let faults = String::from_iter(faults);
    assert!(faults.is_empty(), "{faults}");
}

#[test]
fn a_lazy_point_is_refused() {
    let stating = |sentence, claim| {
        let statement = PointStatement::new(120, sentence, claim, false);
        let preset = presets::find("paxos-adopt").unwrap();
        fault_of_claim(statement, preset, &*run_to(preset, Time::NEVER))
    };
    let adopts = "rule(name = adopt, node = 4, time_ms = at_ms)";
    assert_eq!(stating("Proposer 4 adopts X.", adopts), None);
    assert!(stating("Proposer 7 adopts X.", adopts).is_some());
    assert!(stating("Proposer 4 adopts X.", "true").is_some());
    assert!(stating("Proposer 4 crashes.", "fault(name = crash)").is_some());
    let title = "Why the COMMIT phase is needed";
    let counted = format!("{title}. 2 of 2 requests got a response.");
    assert!(is_title_with_count(&counted, title, ""));
}

#[test]
fn the_run_decides_whether_a_point_is_violating() {
    for (name, is_violated) in [("all-forget", true), ("paxos-adopt", false)] {
        let world = run_to(presets::find(name).unwrap(), Time::NEVER);
        let accepts = |tells_violation| {
            let statement = PointStatement::new(3000, "", "", tells_violation);
            fault_of_violation(statement, name, &*world).is_none()
        };
        assert_eq!(accepts(true), is_violated, "{name}");
        assert_eq!(accepts(false), !is_violated, "{name}");
    }
}
