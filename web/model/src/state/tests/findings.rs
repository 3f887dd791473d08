//! Tests that a figure's sentence, callouts and instant are all about the same thing.

use super::Page;
use crate::address;
use crate::state::features::figure::Illustrating;
use crate::state::snippet::Snippet;
use crate::view::figure::KeyInstant;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::signs::Sign;
use quorumscope_scene::stage::draw_stage;
use quorumscope_systems::comparison::paired_with;
use quorumscope_systems::presets;
use quorumscope_testkit::sample;

/// Opens the figure of a preset, and lets it come to rest.
fn open(preset: &str) -> (Page, KeyInstant) {
    at_rest(&format!("?figure&preset={preset}"))
}

/// Returns a run with a preset's title and events, but without the preset's written point.
pub(super) fn alike(preset: &str) -> Scenario {
    let preset = presets::find(preset).unwrap();
    let mut document = preset.scenario().canonical();
    document["title"] = preset.title.into();
    let mut run = Scenario::from_value(&document).unwrap();
    run.until = Time(run.until.0 - 1);
    run
}

/// Opens the figure of the run that [`alike`] returns.
pub(super) fn open_alike(preset: &str) -> (Page, KeyInstant) {
    let link = address::link(&alike(preset), None).unwrap();
    at_rest(&format!("?figure{link}"))
}

fn at_rest(address: &str) -> (Page, KeyInstant) {
    let mut page = Page::open(address);
    page.state.install(super::CONTROLLERS.len(), &Illustrating);
    page.settle();
    let figure = page.state.view.figure.as_ref().unwrap();
    let instant = figure.current().unwrap().clone();
    (page, instant)
}

/// Returns the texts of the facts on the stage.
fn callouts(page: &Page) -> Vec<&str> {
    let conflict = page.state.view.present.board.conflict.iter();
    let facts = conflict.flat_map(|conflict| &conflict.facts);
    facts.map(|fact| &*fact.text.full).collect()
}

fn numbers(text: &str) -> Vec<u64> {
    let words = text.split(|letter: char| !letter.is_ascii_digit());
    words.flat_map(str::parse).collect()
}

/// Returns the first number of "18 of 160 requests failed", or of the same phrase with another
/// verb.
fn count_of(sentence: &str, verb: &str) -> Option<u64> {
    let (before, _) = sentence.split_once(&format!(" requests {verb}"))?;
    let (before, all) = before.rsplit_once(" of ")?;
    all.parse::<u64>().ok()?;
    numbers(before).pop()
}

/// Lists what a figure's picture shows that its sentence does not tell, and what the sentence tells
/// that the picture lacks.
fn contradictions(preset: &str) -> Vec<String> {
    let (page, instant) = open_alike(preset);
    let view = &page.state.view;
    let sentence = &*instant.sentence;
    let mut found = Vec::new();
    // A system that writes its own sentence is also responsible for the picture.
    if instant.callouts == Callouts::Any {
        return found;
    }
    if let Some(conflict) = &view.present.board.conflict
        && !conflict.facts.is_empty()
    {
        let is_told = |index: usize| {
            let first = view.present.properties[index].witnesses.first();
            first.is_some_and(|witness| (witness.at, conflict.at) == (instant.at, instant.at))
        };
        if !matches!(instant.callouts, Callouts::First(index) if is_told(index)) {
            found.push(format!("{:?} at {}", callouts(&page), conflict.at));
        }
    }
    let requests = view.reader.with_world(Requests::of);
    for (verb, shown) in [
        ("failed", requests.failed),
        ("were answered", requests.answered),
    ] {
        let stated = count_of(sentence, verb).filter(|stated| *stated != shown as u64);
        // Such a sentence says explicitly that it also counts the responses after the picture's
        // instant.
        let counts_ahead = verb != "failed" && sentence.contains("the middle of the run");
        if stated.is_some() && !counts_ahead {
            found.push(format!("only {shown} {verb}"));
        }
    }
    let described = |flaw| format!("{preset} at {}: {sentence} But: {flaw}", instant.at);
    found.into_iter().map(described).collect()
}

#[test]
#[ignore = "slow tier"]
fn no_preset_marks_an_untold_violation_or_counts_what_is_yet_to_come() {
    let presets = sample::presets().into_iter();
    let found = Vec::from_iter(presets.flat_map(|preset| contradictions(preset.name)));
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_callouts_have_the_values_of_the_sentence() {
    for preset in ["two-primaries", "all-forget"] {
        let (page, instant) = open_alike(preset);
        let marked = callouts(&page).join(" ");
        let told = numbers(&instant.sentence);
        let last = callouts(&page).into_iter().map(|text| numbers(text).pop());
        let values = Vec::from_iter(last.flatten().filter(|value| *value > 0));
        assert!(!values.is_empty(), "{preset}");
        assert!(
            values.iter().all(|value| told.contains(value)) && !marked.contains("prepared"),
            "{marked} beside {}",
            instant.sentence
        );
    }
    for preset in [
        "one-server-shedding",
        "one-false-clock",
        "stale-while-revalidate",
    ] {
        assert_eq!(callouts(&open_alike(preset).0), [""; 0], "{preset}");
    }
}

#[test]
fn a_count_of_the_whole_run_rests_where_it_is_complete() {
    for preset in ["fast-clock", "one-server-shedding"] {
        assert_eq!(contradictions(preset), [""; 0]);
    }
    assert!(open_alike("unverifiable").0.state.view.is_over());
    // The fifth proposer is replaced at 10.7 s.
    let (_, instant) = open_alike("tendermint-slow-network");
    assert!(instant.sentence.contains("replaced 5 times") && instant.at >= Time(10_700_000));
}

#[test]
fn a_run_without_damage_states_what_sets_it_apart() {
    for (preset, says) in [
        ("two-choices", "within 246 ms."),
        (
            "own-anti-entropy",
            "The property “Convergence” was checked and was not violated.",
        ),
        ("a-loyal-king", "Generals 1, 2 and 3 obey ATTACK."),
    ] {
        let sentence = open_alike(preset).1.sentence.replace('\u{a0}', " ");
        assert!(sentence.contains(says), "{sentence}");
    }
}

#[test]
fn the_value_that_all_decide_is_that_of_the_nodes() {
    let mut decided = Vec::new();
    for seed in 2..=13 {
        let (page, instant) = open(&format!("a-vote&seed={seed}"));
        let stage = format!("{:?}", page.state.view.present.board.cards);
        let is_decided = |value: &u8| stage.contains(&format!("decided {value}"));
        let values = Vec::from_iter([0, 1].into_iter().filter(is_decided));
        let [value] = values[..] else {
            panic!("seed {seed}: {stage}");
        };
        let says =
            format!("2 of 3 processes start with 1, and the rest with 0. All decide {value}.");
        assert_eq!(instant.sentence.replace('\u{a0}', " "), says);
        decided.push(value);
    }
    assert!(decided.contains(&0) && decided.contains(&1), "{decided:?}");
}

#[test]
fn a_read_after_a_restart_is_summarized_only_if_the_node_missed_the_write_of_its_key() {
    let document = presets::find("read-after-restart").unwrap().document;
    let is_summarized = |document: &str| {
        let run = Scenario::parse(document).unwrap();
        let instant = finish(KeyInstant::of(&run, None, None));
        instant.sentence.contains("was down during the last write")
    };
    assert!(is_summarized(document));
    for (given, other) in [
        (r#""key":"x"}"#, r#""key":"y"}"#),
        (r#""at_ms":120"#, r#""at_ms":170"#),
        (r#""at_ms":280"#, r#""at_ms":220"#),
    ] {
        assert!(document.contains(given), "{given}");
        assert!(!is_summarized(&document.replace(given, other)), "{other}");
    }
}

#[test]
fn a_lock_is_shown_while_one_node_holds_it_and_another_waits() {
    let (page, instant) = open_alike("mutex-lamport");
    let sentence = "Mutual exclusion: Lamport. Node 0 is in the critical section, and node 1 waits. \
        The whole run takes 12 messages for 2 entries.";
    assert_eq!((&*instant.sentence, instant.at), (sentence, Time(20_000)));
    let cards = format!("{:?}", page.state.view.present.board.cards);
    assert!(
        cards.contains("held") && cards.contains("wanted"),
        "{cards}"
    );
}

#[test]
fn a_mean_in_the_headline_is_named_so_beside_the_time_of_the_last_detection() {
    for (preset, label) in [
        ("silence-is-noticed", "mean detection"),
        ("too-patient", "mean detection"),
        ("heartbeats-stop", "detection time"),
    ] {
        let (page, instant) = open_alike(preset);
        let figure = &page.state.view.present.board.headline.figures[0];
        assert_eq!(figure.label, label, "{preset}");
        let is_told = instant.sentence.contains(&*figure.value.full);
        assert_eq!(is_told, label == "detection time", "{}", instant.sentence);
    }
}

#[test]
fn a_plain_run_of_a_service_rests_while_its_queues_are_in_use() {
    let (page, instant) = open_alike("two-looks");
    let actors = page.state.view.present.actors.iter();
    let queues = actors.filter(|actor| !actor.client && actor.summary.waiting > 0);
    assert!(queues.count() >= 10);
    let sentence = &instant.sentence;
    assert!(
        sentence.starts_with("The power of two choices. "),
        "{sentence}"
    );
    assert!(sentence.ends_with("the middle of the run."), "{sentence}");
}

#[test]
fn one_run_of_a_pair_does_not_have_the_title_of_both() {
    let mut pairs = sample::presets();
    pairs.retain(|preset| paired_with(preset.name).is_some());
    assert!(!pairs.is_empty());
    for preset in pairs {
        let (page, instant) = open(preset.name);
        let told = format!("{} {}", page.state.view.title(), instant.sentence);
        assert!(!told.contains(preset.title), "{told}");
        let snippet = Snippet::of(&preset.scenario(), "").unwrap();
        let html = finish(snippet.html("https://quorumscope.example/", "en"));
        assert!(!html.contains(preset.title), "{}", preset.name);

        let mut page = Page::open(&format!("?autoplay=0&preset={}", preset.name));
        assert_eq!(page.state.view.title(), preset.title);
        assert!(page.state.view.introduced_preset().is_some());
        page.state.ui.comparison = None;
        page.state.refresh();
        assert!(page.state.view.introduced_preset().is_none());
        assert_ne!(page.state.view.title(), preset.title);
    }
}

#[test]
fn a_figure_leaves_out_the_facts_for_which_it_has_no_room() {
    // Round nodes leave room for their facts even on a phone.
    for (preset, fact, fits_a_phone) in [
        ("not-my-machine", "single point", false),
        ("hotstuff-fork", "position 1", true),
        ("dies-with-the-primary", "does not store it", false),
    ] {
        let (page, _) = open_alike(preset);
        let present = &page.state.view.present;
        let shows_fact = |size| {
            let layout = Layout::of(size, present);
            let scene = draw_stage(present, &layout, &page.state.stage_view());
            let mut signs = scene.signs();
            signs.any(|(_, sign)| matches!(sign, Sign::Text(text) if text.contains(fact)))
        };
        let sizes = [(638.0, 294.0), (356.0, 294.0)];
        assert_eq!(sizes.map(shows_fact), [true, fits_a_phone], "{preset}");
    }
}
