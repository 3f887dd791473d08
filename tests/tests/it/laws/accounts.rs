//! The laws of inferred accounts, tried on seeded runs of all systems. An account explains a whole
//! run in a few captioned steps. `LAW_PRINT=1` shows the accounts.

use super::run::Run;
use super::runs;
use super::templates::sentences;
use crate::outcomes::replays::without;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::PointSource;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_explain::account::{self, Focus};
use quorumscope_explain::outcome::{self, Cause, OutcomeKind};
use quorumscope_export::link;
use quorumscope_systems as systems;
use rayon::prelude::*;

/// The instant and the sentence of a step. The last step of an account is its ending.
type Told = (Time, String);
/// Returns what an account gets wrong about its run.
type Law = fn(&Run, &[Told]) -> Vec<String>;

const LAWS: &[(&str, Law)] = &[
    ("cost", a_cost_is_saved_without_its_fault),
    ("faults", every_fault_is_told_or_counted),
    ("leaders", every_change_of_leader_is_told_or_counted),
    ("quorum", the_fault_that_takes_the_quorum_is_a_step),
    ("future", no_step_tells_the_future),
    ("placeholder", no_step_is_a_placeholder),
    ("twice", nothing_is_said_twice),
    ("ending", the_ending_is_the_result_and_its_first_cause),
];

/// Returns the steps of a run's account, unless an author has written them.
fn inferred(scenario: &Scenario) -> Option<Vec<Told>> {
    let told = finish(account::build(scenario, Focus::default()));
    let steps = told.lead.into_iter().chain([told.point]);
    (told.source == PointSource::Inferred)
        .then(|| steps.map(|step| (step.at, step.sentence)).collect())
}

/// Returns the failures that have had an effect by an instant, each with its index.
fn acted(run: &Run, end: Time) -> Vec<(usize, FaultInjection)> {
    let past = Run::until(run.scenario(), end);
    let begun = past.world.begun_actions().into_iter();
    let failures = begun.filter(|begun| begun.has_acted && begun.action.is_failure());
    // Nothing more can be done to a node that stays down.
    let is_moot = |action: &FaultInjection| {
        let is_down = |at, node: NodeId| !past.state(at).nodes[node.index()].up;
        matches!(action.subjects()[..], [node] if is_down(action.at, node) && is_down(end, node))
            && action.fault.name != names::CRASH
    };
    let failures = failures.filter(|begun| !is_moot(begun.action));
    Vec::from_iter(failures.map(|begun| (begun.index, begun.action.clone())))
}

fn ending(steps: &[Told]) -> &Told {
    steps.last().unwrap()
}

/// Returns the number that precedes these words in a sentence.
fn number_before(sentence: &str, words: &str) -> Option<u64> {
    let (before, _) = sentence.split_once(words)?;
    before.rsplit(' ').next()?.parse().ok()
}

/// Checks that a stated delay disappears in the run without the latest faults. The delay is that of
/// a request against that run, so the two are comparable.
fn a_cost_is_saved_without_its_fault(run: &Run, steps: &[Told]) -> Vec<String> {
    let is_saved = |(at, sentence): &Told| {
        let mut faults = acted(run, *at);
        // A restart goes with its crash.
        let is_repair = |action: &FaultInjection| action.fault.name == names::RESTART;
        let starts = faults.iter().filter(|(_, action)| !is_repair(action));
        let latest = starts.map(|(_, action)| action.at).max();
        faults.retain(|(_, action)| Some(action.at) >= latest);
        let causes = Vec::from_iter(faults.iter().map(|(index, _)| Cause::Action(*index)));
        let replay = Run::of(&without(run.scenario(), &causes));
        let mut answered = run
            .requests()
            .filter(|own| own.end().is_some_and(|end| end <= *at));
        answered.any(|own| {
            let mut usual = replay
                .requests()
                .filter(|usual| usual.op.client == own.op.client);
            let usual = usual.find(|usual| usual.op.number == own.op.number);
            let latency = |end: Option<Time>, start| end.map(|end| end.since(start));
            let saved = usual.and_then(|usual| latency(usual.end(), usual.at));
            let lost = latency(own.end(), own.at).zip(saved);
            lost.is_some_and(|(slow, fast)| {
                slow > fast
                    && sentence.contains(&format!("{} late", duration(Span(slow.0 - fast.0))))
            })
        })
    };
    let costs = steps.iter().filter(|(_, sentence)| {
        [" ms late.", " s late."]
            .iter()
            .any(|words| sentence.contains(words))
    });
    let wrong = costs.filter(|step| !is_saved(step));
    Vec::from_iter(wrong.map(|(_, sentence)| sentence.clone()))
}

/// Returns some words, of which a sentence about this fault must have one.
fn words_of(fault: &str) -> &'static [&'static str] {
    match fault {
        names::CRASH => &["crash"],
        names::RESTART => &["restart"],
        names::ISOLATE => &["cut off"],
        names::PARTITION => &["partition"],
        names::SLOW => &["slowed"],
        names::SILENCE => &["silent"],
        names::PAUSE => &["pause"],
        names::CORRUPT => &["Byzantine"],
        _ => &[""],
    }
}

fn names_node(sentence: &str, node: NodeId, scenario: &Scenario) -> bool {
    let numbers = sentence.split(|letter: char| !letter.is_ascii_digit());
    scenario
        .membership
        .given_name(node)
        .is_some_and(|name| sentence.contains(name))
        || numbers
            .flat_map(str::parse)
            .any(|number: u16| number == node.0)
}

fn every_fault_is_told_or_counted(run: &Run, steps: &[Told]) -> Vec<String> {
    let is_violated =
        outcome::explain_blocking(&*run.world).unwrap().kind() == OutcomeKind::Violated;
    let end = if is_violated {
        ending(steps).0
    } else {
        Time::NEVER
    };
    let is_told = |action: &FaultInjection| {
        let lead = &steps[..steps.len() - 1];
        lead.iter().any(|(at, sentence)| {
            let is_of_kind = words_of(action.fault.name)
                .iter()
                .any(|word| sentence.contains(word));
            let is_of_node = action.fault.name != names::CORRUPT
                || names_node(sentence, action.subjects()[0], run.scenario());
            *at == action.at && (is_of_kind && is_of_node || sentence.contains("at once"))
                || *at >= action.at && sentence.contains(" more fault")
        })
    };
    let untold = acted(run, end)
        .into_iter()
        .filter(|(_, action)| !is_told(action));
    let mut wrong = Vec::from_iter(untold.map(|(index, _)| format!("action {index} is not told")));
    wrong.extend((!steps.is_sorted_by_key(|(at, _)| *at)).then(|| "out of order".into()));
    wrong
}

fn every_change_of_leader_is_told_or_counted(run: &Run, steps: &[Told]) -> Vec<String> {
    let spec = run.scenario().spec;
    // In the other systems, leaders take turns or compete.
    let mut leader = match spec.name {
        "pbft" => Some(NodeId(0)),
        "raft" => None,
        _ => return Vec::new(),
    };
    let is_violated =
        outcome::explain_blocking(&*run.world).unwrap().kind() == OutcomeKind::Violated;
    let mut latest = 0;
    let mut wrong = Vec::new();
    for (round, since, new) in run.offices() {
        if round <= latest || is_violated && since > ending(steps).0 {
            continue;
        }
        latest = round;
        let named = format!("{} {round}", spec.words.round.unwrap());
        let is_told = steps.iter().any(|(at, sentence)| {
            let is_named = sentence.contains(&named) && names_node(sentence, new, run.scenario());
            *at >= since && (is_named || sentence.contains("has changed"))
        });
        if leader.replace(new).is_some_and(|old| old != new) && !is_told {
            wrong.push(format!("{named} is not told"));
        }
    }
    wrong
}

fn the_fault_that_takes_the_quorum_is_a_step(run: &Run, steps: &[Told]) -> Vec<String> {
    let kind = outcome::explain_blocking(&*run.world).unwrap().kind();
    let Some(sizes) = run
        .scenario()
        .quorums()
        .filter(|_| kind == OutcomeKind::NoQuorum)
    else {
        return Vec::new();
    };
    let voters = run.voters();
    let short = run.states().iter().rev().take_while(|state| {
        let mut reached = voters.iter().map(|voter| state.reach(*voter, &voters).0);
        reached.all(|correct| correct < sizes.quorum.into())
    });
    let untold = short.last().filter(|state| {
        (steps.iter()).all(|(at, sentence)| *at != state.at || sentence.contains(" more fault"))
    });
    Vec::from_iter(untold.map(|state| format!("no step at {}", state.at)))
}

/// Returns the instants that a sentence names, as in "at 1.5 s", each as early as its rounding
/// allows.
fn dates(sentence: &str) -> Vec<Time> {
    let words = Vec::from_iter(sentence.split([' ', '\u{a0}']));
    let date = |words: &[&str]| {
        let micros = match words[2].trim_end_matches(['.', ',', ':', ')', ';']) {
            "ms" => 1e3,
            "s" => 1e6,
            _ => return None,
        };
        let is_date = ["at", "At", "From", "since"].contains(&words[0]);
        let number: f64 = words[1].parse().ok().filter(|_| is_date)?;
        let step = 10f64.powi(-(words[1].split_once('.').map_or(0, |(_, rest)| rest.len()) as i32));
        Some(Time(((number - step / 2.0) * micros).max(0.0) as u64))
    };
    words.windows(3).filter_map(date).collect()
}

fn no_step_tells_the_future(run: &Run, steps: &[Told]) -> Vec<String> {
    let is_past = |(at, sentence): &Told| {
        let past = Run::until(run.scenario(), *at);
        let share = |verb: &str| {
            let (before, _) = sentence.split_once(&format!(" requests {verb}"))?;
            let (before, _) = before.rsplit_once(" of ")?;
            before.rsplit(' ').next()?.parse::<u64>().ok()
        };
        let lies = past.events().iter().filter(|event| {
            matches!(event.kind, EventKind::Sent { .. }) && !run.is_honest(event.node)
        });
        let repeated = (lies.count() + past.claims().count()) as u64;
        dates(sentence).iter().all(|date| date <= at)
            && share("were answered").is_none_or(|count| count <= past.answered())
            && share("failed").is_none_or(|count| count <= past.failed())
            && [" times.", " times,"]
                .iter()
                .find_map(|words| number_before(sentence, words))
                .is_none_or(|count| count <= repeated)
            && !sentence.contains("In the whole run")
            && !sentence.contains("for the rest of the run")
    };
    let wrong = (steps.iter()).filter(|step| !is_past(step) && under_load(run, &step.1).is_none());
    Vec::from_iter(wrong.map(|(at, sentence)| format!("at {at}: {sentence}")))
}

fn no_step_is_a_placeholder(_: &Run, steps: &[Told]) -> Vec<String> {
    const SIGNS: [&str; 7] = [
        "{",
        "_",
        "#",
        "too long",
        "Skipping",
        "Nothing new",
        "At first",
    ];
    let is_placeholder = |sentence: &str| {
        // Text in quotes is a user's own word, such as “echo_ok”.
        let ours = String::from_iter(sentence.split(['“', '”']).step_by(2));
        !sentence.ends_with('.') || SIGNS.iter().any(|sign| ours.contains(sign))
    };
    let wrong = steps
        .iter()
        .filter(|(_, sentence)| is_placeholder(sentence));
    Vec::from_iter(wrong.map(|(_, sentence)| sentence.clone()))
}

fn nothing_is_said_twice(run: &Run, steps: &[Told]) -> Vec<String> {
    let mut wrong = Vec::new();
    for (index, (at, text)) in steps.iter().enumerate() {
        let own = sentences(text);
        let repeats = (1..own.len()).any(|count| own[..count].contains(&own[count]));
        // A script may do the same twice.
        let is_action = run.scenario().script.iter().any(|action| action.at == *at);
        let echoes = index > 0
            && !(is_action && steps[index - 1].0 < *at)
            && own.contains(&&*steps[index - 1].1);
        wrong.extend((repeats || echoes).then(|| text.clone()));
    }
    wrong
}

fn the_ending_is_the_result_and_its_first_cause(run: &Run, steps: &[Told]) -> Vec<String> {
    let outcome = outcome::explain_blocking(&*run.world).unwrap();
    let (at, told) = ending(steps);
    let own = under_load(run, told).unwrap_or(told);
    let rest = own.strip_prefix(outcome.main_sentence()).unwrap_or(own);
    let is_same = own.starts_with(outcome.main_sentence());
    let paragraphs = outcome.paragraphs();
    let first_cause = paragraphs.get(1).map(|causes| sentences(causes)[0]);
    let rest = first_cause
        .and_then(|cause| rest.strip_prefix(&format!(" {cause}")))
        .unwrap_or(rest);
    // A violation that the reason is not about follows in a sentence of its own.
    let is_violated = |title: &String| rest.starts_with(&format!(" “{title}” was violated at"));
    let properties = run.world.properties().iter();
    let mut violations = properties.filter(|status| status.promise.name != "progress");
    let must_tell = outcome.kind() != OutcomeKind::Violated
        && violations.any(|status| {
            status
                .witnesses
                .first()
                .is_some_and(|first| first.at <= *at)
        });
    let is_complete = if must_tell {
        run.violated().iter().any(is_violated)
    } else {
        rest.is_empty()
    };
    Vec::from_iter((!is_same || !is_complete).then(|| told.clone()))
}

/// Recognises the ending of a service without faults, which is shown while its queues are in use.
fn under_load<'a>(run: &Run, sentence: &'a str) -> Option<&'a str> {
    let is_plain =
        run.scenario().spec.name == "service" && !outcome::story::is_possible(run.scenario());
    sentence
        .strip_suffix(" The picture shows the middle of the run.")
        .filter(|_| is_plain)
}

/// Returns the breaches of the laws in the accounts of these runs, and the number of those accounts
/// that are inferred.
fn breaches(runs: usize, run: impl Fn(usize) -> Option<Scenario> + Sync) -> (Vec<String>, usize) {
    let heard = (0..runs).into_par_iter().filter_map(|index| {
        let scenario = run(index)?;
        outcome::finished(&scenario, super::MAX_EVENTS)?;
        let steps = inferred(&scenario)?;
        let run = Run::of(&scenario);
        let lines = steps.iter().map(|(at, text)| format!("    {at}: {text}\n"));
        let case = format!("{}\n{}", scenario.canonical(), String::from_iter(lines));
        if std::env::var_os("LAW_PRINT").is_some() {
            println!("{case}");
        }
        let wrong = LAWS.iter().flat_map(|(name, law)| {
            let found = law(&run, &steps).into_iter();
            found
                .map(|breach| format!("[{name}] {breach}\n{case}"))
                .collect::<Vec<_>>()
        });
        Some(Vec::from_iter(wrong))
    });
    let heard: Vec<_> = heard.collect();
    (heard.concat(), heard.len())
}

/// Runs in which a later fault, or the number of faults, can displace the main event.
const CROWDED: &[(&str, &str)] = &[
    (
        "?n=7&latency=40",
        r#"{"at_ms": 500, "do": "crash", "node": 0}, {"at_ms": 1000, "do": "crash", "node": 5}"#,
    ),
    (
        "?n=7&latency=40",
        r#"{"at_ms": 500, "do": "crash", "node": 0},
            {"at_ms": 3000, "until_ms": 3300, "do": "pause", "node": 5}"#,
    ),
    ("?n=4&latency=40&attack=lying-new-view", ""),
    (
        "?protocol=raft",
        r#"{"at_ms": 1500, "do": "crash", "node": "leader"},
            {"at_ms": 4000, "until_ms": 4200, "do": "pause", "node": "follower"}"#,
    ),
    (
        "?n=7&requests=12",
        r#"{"at_ms": 1000, "do": "crash", "node": 6}, {"at_ms": 2500, "do": "crash", "node": 5},
            {"at_ms": 4000, "do": "crash", "node": 4}"#,
    ),
    (
        "?n=19&requests=20",
        r#"{"at_ms": 100, "do": "crash", "node": 18}, {"at_ms": 200, "do": "crash", "node": 17},
            {"at_ms": 300, "do": "crash", "node": 16}, {"at_ms": 400, "do": "crash", "node": 15},
            {"at_ms": 500, "do": "crash", "node": 14}, {"at_ms": 600, "do": "crash", "node": 13},
            {"at_ms": 700, "do": "crash", "node": 12}, {"at_ms": 800, "do": "crash", "node": 11},
            {"at_ms": 900, "do": "crash", "node": 10}"#,
    ),
    ("?n=7&f=2&latency=40&attack=silent", ""),
    ("?n=4&latency=40&attack=false-view-change", ""),
    ("?n=7&f=3&latency=40&attack=lying-checkpoint", ""),
    ("?protocol=raft&latency=400&seed=3", ""),
];

#[test]
fn crowded_runs_obey_the_laws_of_accounts() {
    let (wrong, count) = breaches(CROWDED.len(), |index| {
        let (query, actions) = CROWDED[index];
        Some(runs::of_link(query, actions))
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(count >= 8, "{count}");
}

#[test]
#[ignore = "slow tier"]
fn random_runs_obey_the_laws_of_accounts() {
    let seeds = std::env::var("LAW_SEEDS").map_or(20, |text| text.parse().unwrap());
    let (wrong, count) = breaches(systems::ALL.len() * seeds, |index| {
        runs::random(
            systems::ALL[index / seeds].spec,
            (1001 + index % seeds) as u64,
        )
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(count > 300, "{count}");
}

#[test]
#[ignore = "slow tier"]
fn a_run_of_a_hundred_nodes_has_its_ending() {
    for query in ["?n=100", "?n=100&f=34", "?protocol=raft&n=100"] {
        let crash = r#"{"at_ms": 900, "do": "crash", "node": "leader"}"#;
        for scenario in [link::open(query).unwrap().0, runs::of_link(query, crash)] {
            let Some(steps) = inferred(&scenario) else {
                continue;
            };
            let world = outcome::finished(&scenario, u64::MAX).unwrap();
            let outcome = outcome::explain_blocking(&*world).unwrap();
            assert_eq!(
                ending(&steps).1,
                outcome.ending(ending(&steps).0),
                "{query}"
            );
            assert!(steps.len() > 1, "{query}");
        }
    }
}
