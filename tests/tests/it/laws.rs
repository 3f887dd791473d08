//! Tests that the sentences which explain a run are true.
//!
//! The sentences of an outcome's reason, of a failure's story and of the failure table come from
//! templates, which this test reads from the source. Each template must either only copy a known
//! fact, or have a law: a predicate that tests the sentence against the raw trace or a replay. A
//! law shares no code with the inference that produced the sentence.
//!
//! `LAW_SEEDS=200` tries more random runs, and `LAW_PRINT=1` shows their reasons.

mod accounts;
mod causes;
mod cells;
mod generals;
mod protocols;
mod quorums;
mod quotes;
mod remedies;
mod results;
mod run;
mod runs;
mod stalls;
mod statement;
mod stories;
mod templates;

use crate::outcomes::{attacked, first_screen, with_latency};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::cue::Sign;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::t;
use quorumscope_explain::outcome::story::{self, BeatRole};
use quorumscope_explain::outcome::{self, Grade, Outcome, OutcomeKind};
use quorumscope_export::link;
use quorumscope_model::edit::setup::opening_run;
use quorumscope_model::failure_table::{Cell, Question};
use quorumscope_systems as systems;
use quorumscope_testkit::read;
use quorumscope_tests::sample;
use rayon::prelude::*;
use run::Run;
use statement::{Law, Place, Statement};
use std::collections::BTreeSet;
use std::sync::Mutex;
use templates::{Template, sentences};

const LAWS: &[&[Law]] = &[
    results::LAWS,
    causes::LAWS,
    remedies::LAWS,
    quorums::LAWS,
    protocols::VOTES,
    protocols::LIES,
    stalls::LAWS,
    generals::LAWS,
    stories::LAWS,
    cells::LAWS,
];

/// The templates that only copy a field of the report or the script, or state nothing about a run.
const COPIES: &[&str] = &[
    "too long for the replays",
    "Theory guarantees this property",
    "A correct program keeps",
    "does not guarantee it under",
    "was not checked.",
    "No property could be checked",
    "holds in the whole run",
    "with or without this action",
    "Without the later faults and repairs",
    "leaves out the faults and repairs",
    "which faults mattered",
    "does not guarantee such a result",
    "ended at its time limit",
    "script never began",
    "The script had the action",
    "of the kind “{title}”",
    "was asked to hand over",
    "was asked to change the membership",
    "differed from its default",
    "took time to process",
    "bandwidth was limited",
    "The system had {some}",
    "The system had only {some}",
    "The system had no {some}",
    "No processor or uplink",
    "No request was sent",
    "The generals are in round",
    "is a traitor|are traitors}.",
    "{who:crashes|crash}",
    "{who:restarts|restart}",
    "{Who} is repaired",
    "crashes at random",
    "faults end at once",
    "links are slowed down",
    "changes at once",
    "up to the program",
    "survived",
    "survived at a price",
    "failed",
    "not tested",
    "not modelled",
    "not run",
    "not checked",
    "no guarantee",
];

/// The maximum number of events in a preset that is checked. A longer run takes too long to read.
const MAX_EVENTS: u64 = 30_000;

/// Checks sentences against their laws, and records which laws were tried and which were broken.
struct Court {
    templates: Vec<Template>,
    /// The first words of each law that has been tried.
    tried: Mutex<BTreeSet<&'static str>>,
    breaches: Mutex<Vec<String>>,
}

/// Returns the template that equals `words`, or else all templates that contain them.
fn matching<'a>(templates: &'a [Template], words: &str) -> Vec<&'a str> {
    let texts = templates.iter().map(|template| template.text.as_str());
    match texts.clone().find(|text| *text == words) {
        Some(whole) => vec![whole],
        None => texts.filter(|text| text.contains(words)).collect(),
    }
}

fn laws() -> impl Iterator<Item = &'static Law> {
    LAWS.iter().copied().flatten()
}

impl Court {
    fn new() -> Self {
        Self {
            templates: templates::all(),
            tried: Mutex::default(),
            breaches: Mutex::default(),
        }
    }

    fn has(&self, all_words: &[&str], template: &Template) -> bool {
        let own = all_words
            .iter()
            .filter(|words| template.text.contains(**words));
        own.into_iter()
            .any(|words| matching(&self.templates, words) == [&template.text])
    }

    fn law(&self, template: &Template) -> Option<&'static Law> {
        let text = template.text.as_str();
        if template.file == templates::MISDEEDS {
            return Some(&causes::MISDEED);
        }
        if template.file == templates::SUMMARIES {
            return Some(&results::SUMMARY);
        }
        let own = laws().find(|law| self.has(law.templates, template));
        own.or_else(|| {
            let scenarios = systems::ALL.iter().map(|system| Scenario::of(system.spec));
            let cues = Vec::from_iter(scenarios.flat_map(|scenario| story::cues(&scenario)));
            let denies = [" no ", " nothing "].iter().any(|word| text.contains(word));
            let is_event = cues.iter().any(|cue| {
                !matches!(cue.sign, Sign::Absent(_))
                    && [cue.caption, cue.again]
                        .iter()
                        .any(|says| sentences(says).contains(&text))
            });
            if cues.iter().any(|cue| cue.waits == text) {
                (!denies).then_some(&stories::WAIT)
            } else {
                is_event.then_some(&stories::EVENT)
            }
        })
    }

    /// Returns whether a sentence is true by the law of its template, or is a quotation.
    fn holds(&self, statement: &Statement<'_>) -> bool {
        // A witness may have the words of a cue.
        let is_reason = matches!(statement.place, Place::Reason(_));
        let candidates = self
            .templates
            .iter()
            .filter(|template| !(is_reason && template.file == templates::CUES));
        let by_template =
            templates::find(candidates, statement.sentence).is_some_and(|(template, fields)| {
                let Some(law) = self.law(template) else {
                    return self.has(COPIES, template);
                };
                self.tried.lock().unwrap().extend(law.templates.first());
                (law.holds)(&Statement {
                    template: &template.text,
                    fields,
                    ..statement.clone()
                })
            });
        by_template || quotes::has(statement)
    }

    fn require(&self, holds: bool, what: &str, run: &Run) {
        if !holds {
            let breach = format!("{what}\n    {}", run.scenario().canonical());
            self.breaches.lock().unwrap().push(breach);
        }
    }

    fn hear(&self, run: &Run, place: Place<'_>, sentence: &str) {
        let statement = Statement {
            run,
            place,
            sentence,
            template: "",
            fields: Vec::new(),
        };
        let when = match place {
            Place::Story(beat, ..) => format!(" {:?}", beat.during),
            _ => String::new(),
        };
        self.require(self.holds(&statement), &format!("{sentence}{when}"), run);
    }

    fn hear_run(&self, scenario: &Scenario) {
        if let Some(run) = self.hear_reason(scenario) {
            self.hear_stories(&run);
        }
    }

    /// Checks the reason for a run's outcome. Returns the run, unless it is too long to read.
    fn hear_reason(&self, scenario: &Scenario) -> Option<Run> {
        outcome::finished(scenario, MAX_EVENTS)?;
        let run = Run::of(scenario);
        let outcome = outcome::explain_blocking(&*run.world).unwrap();
        let says = outcome.text();
        if std::env::var_os("LAW_PRINT").is_some() {
            println!("{}\n{}. {says}\n", scenario.canonical(), outcome.title());
        }
        self.require(is_short(&run, &outcome), &format!("too long: {says}"), &run);
        self.require(has_its_title(&run, &outcome), outcome.title(), &run);
        for sentence in sentences(&says) {
            self.hear(&run, Place::Reason(&outcome), sentence);
        }
        Some(run)
    }

    fn hear_stories(&self, run: &Run) {
        let stories = finish(story::stories_of(run.scenario()));
        for story in &stories {
            // Only the first random crash has a story, but each crash ends the story before it.
            let later = stories
                .iter()
                .map(story::Story::start)
                .find(|at| *at > story.start());
            let wear = run.events().iter().find(|event| {
                use quorumscope_engine::trace::EventKind::{RandomCrash, Repaired};
                event.at > story.start() && matches!(event.kind, RandomCrash | Repaired)
            });
            let end = later.into_iter().chain(wear.map(|event| event.at)).min();
            // The first beat copies the script.
            for beat in &story.beats[1..] {
                for sentence in sentences(&beat.sentence) {
                    self.hear(
                        run,
                        Place::Story(beat, story.start(), end.unwrap_or(Time::NEVER)),
                        sentence,
                    );
                }
            }
        }
    }

    fn hear_table(&self, scenario: &Scenario) {
        let table = finish(Question::new(scenario, None, None).answer()).unwrap();
        let first = &table.rows[0].cells[0];
        if let Some(demo) = demo::find_demo(scenario) {
            let cure = scenario
                .spec
                .roles
                .iter()
                .position(|role| role.plural == demo.sliders[0].name);
            let is_subject = cure.is_none_or(|role| {
                scenario.membership.count(role) == 0
                    || scenario.membership.role_index(table.node) == role
            });
            assert!(is_subject, "{} fails node {}", demo.name, table.node);
        }
        for row in &table.rows {
            let (Some(scenario), cell) = (&row.scenario, &row.cells[0]) else {
                continue;
            };
            let run = Run::of(scenario);
            let is_no_better = cell.grade == Grade::Untested || cell.grade <= first.grade;
            self.require(is_no_better, "better than without a fault", &run);
            self.require(ends_as_marked(cell), &cell.story, &run);
            let place = Place::Cell(table.node, table.at);
            if !quotes::has_text(&run, place, &cell.words) {
                cell.words
                    .split("; ")
                    .for_each(|phrase| self.hear(&run, place, phrase));
            }
        }
    }
}

/// Returns whether an ending is a short list that begins with a short result. A checker's witness
/// may be longer.
fn is_short(run: &Run, outcome: &Outcome) -> bool {
    const MAX_SENTENCES: usize = 12;
    const MAX_RESULT_WORDS: usize = 15;
    let says = outcome.text();
    let all = sentences(&says);
    let is_witness = outcome.kind() != OutcomeKind::Violated
        && outcome.property().is_some()
        && quotes::has_text(run, Place::Reason(outcome), all[0]);
    all.len() <= MAX_SENTENCES && (is_witness || all[0].split(' ').count() <= MAX_RESULT_WORDS)
}

/// Returns whether a title names the violated property. The agreement of a consensus protocol is
/// exempt.
fn has_its_title(run: &Run, outcome: &Outcome) -> bool {
    let Some(index) = outcome
        .property()
        .filter(|_| outcome.kind() == OutcomeKind::Violated)
    else {
        return !outcome.title().contains('“') && outcome.title() != "Safety violated";
    };
    let spec = run.scenario().spec;
    let name = run.world.properties()[index].promise.name;
    if ["agreement", "IC1", "state-machine-safety"].contains(&name)
        && registry::system(spec.name).explains_outcomes()
    {
        outcome.title() == "Safety violated"
    } else {
        outcome.title().contains(&spec.property_title(name))
    }
}

/// Returns whether a cell's story matches its mark. A failed row's story must not end in a
/// recovery, and a replaced leader's story must tell of the replacement.
fn ends_as_marked(cell: &Cell) -> bool {
    let title = |part: BeatRole| format!("{}: ", t(part.title()));
    let last = sentences(&cell.story)
        .into_iter()
        .rfind(|sentence| !sentence.starts_with("That took"));
    let recovers = last.is_some_and(|sentence| sentence.starts_with(&title(BeatRole::Recovery)));
    let tells_change = ["takes over", "wins the election", "is replaced"]
        .iter()
        .any(|words| cell.story.contains(words));
    (cell.grade > Grade::Failed || !recovers)
        && (tells_change || !cell.words.contains("though alive"))
}

#[test]
fn every_template_is_a_copy_or_has_a_law() {
    let court = Court::new();
    let mut faults = Vec::new();
    for words in laws().flat_map(|law| law.templates).chain(COPIES) {
        let found = matching(&court.templates, words);
        if found.len() != 1 {
            faults.push(format!(
                "“{words}” must stand for one template, not {found:?}"
            ));
        }
    }
    for template in &court.templates {
        if court.law(template).is_some() == court.has(COPIES, template) {
            faults.push(format!(
                "{}: give a law to, or delete: {}",
                template.file, template.text
            ));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(court.templates.len() > 200, "{}", court.templates.len());
}

#[test]
fn a_quoted_assumption_is_that_of_the_run_itself() {
    let court = Court::new();
    for seed in 10..=20 {
        let mut document = attacked("generals", 6, 3, "split");
        document["seed"] = seed.into();
        court.hear_run(&with_latency(&read(&document), Span::from_ms(100)));
    }
    let breaches = court.breaches.into_inner().unwrap();
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn the_reasons_of_the_first_screen_obey_their_laws() {
    let court = Court::new();
    let mut runner = TestRunner::deterministic();
    for _ in 0..sample::count(sample::MIXED, 400) {
        court.hear_reason(&first_screen().new_tree(&mut runner).unwrap().current());
    }
    let breaches = court.breaches.into_inner().unwrap();
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn every_sentence_obeys_its_law_and_every_law_is_tried() {
    let court = Court::new();
    let seeds = std::env::var("LAW_SEEDS").map_or(8, |text| text.parse().unwrap());
    let presets = systems::presets::known();
    (presets.par_iter()).for_each(|preset| court.hear_run(&preset.scenario()));
    (0..runs::rare().len())
        .into_par_iter()
        .for_each(|index| court.hear_run(&runs::rare()[index]));
    systems::ALL
        .par_iter()
        .map(|system| system.spec)
        .for_each(|spec| {
            // The systems with reasons of their own have most of the templates.
            let weight = if registry::system(spec.name).explains_outcomes() {
                6
            } else {
                1
            };
            let random = (1..=seeds * weight).filter_map(|seed| runs::random(spec, seed));
            random.for_each(|scenario| court.hear_run(&scenario));
            court.hear_table(&opening_run(spec));
        });
    (runs::TABLES.par_iter()).for_each(|query| court.hear_table(&link::open(query).unwrap().0));
    let tried = court.tried.into_inner().unwrap();
    let mut faults = court.breaches.into_inner().unwrap();
    let idle = laws()
        .map(|law| law.templates[0])
        .filter(|words| !tried.contains(words));
    faults.extend(idle.map(|words| format!("no run says “{words}”")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
