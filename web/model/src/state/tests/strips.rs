//! Tests that the strip of stills tells the account of a run, and that the animation plays up to
//! the account's point.

use super::findings::alike;
use super::*;
use crate::address::link_view::LinkView;
use crate::edit::setup::opening_run;
use crate::state::animation;
use crate::state::strip::Strip;
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::Size;
use quorumscope_systems as systems;

const ATTACK: &str = "?n=4&f=2&attack=two-faced&latency=40";

fn scenario(query: &str) -> Scenario {
    address::read(query).unwrap().scenario
}

fn played(scenario: &Scenario, hides_faults: bool) -> Strip {
    finish(Strip::of(scenario, &LinkView::default(), hides_faults))
}

fn titles(strip: &Strip) -> Vec<String> {
    let title = |caption: &str| caption.split(':').next().unwrap_or_default().into();
    let stills = strip.stills(usize::MAX);
    stills.iter().map(|still| title(&still.caption)).collect()
}

#[test]
fn the_film_goes_to_the_point_at_the_pace_of_the_captions() {
    let shots = finish(animation::frames(
        &scenario(ATTACK),
        &LinkView::default(),
        None,
        false,
    ));
    let point = played(&scenario(ATTACK), false)
        .stills(usize::MAX)
        .pop()
        .unwrap();
    let last = shots.last().unwrap();
    assert_eq!((last.at, &*last.caption), (point.at, &*point.caption));
    assert!(shots.is_sorted_by_key(|shot| shot.at) && shots.len() > 100);
    for scene in shots.chunk_by(|one, other| one.caption == other.caption) {
        assert!(
            scene.iter().map(|shot| shot.ms).sum::<u32>() >= 750,
            "{}",
            scene[0].caption
        );
    }
}

#[test]
fn the_strip_has_the_phases_of_a_run_or_the_beats_of_its_failure() {
    let phases = titles(&played(&scenario("?latency=40"), false));
    assert_eq!(
        phases[..5],
        ["Request", "Pre-prepare", "Prepare", "Commit", "Reply"]
    );
    let mut beats = titles(&played(&alike("silent-primary"), false));
    beats.dedup();
    assert_eq!(
        (&*beats[0], &beats[beats.len() - 4..]),
        (
            "Fault",
            &["Wait", "Detection", "Recovery", "Faults tolerated"].map(String::from)[..]
        )
    );
}

#[test]
#[ignore = "slow tier"]
fn every_system_has_three_to_six_stills_in_order() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable())
    {
        let stills = played(&opening_run(spec), false).stills(usize::MAX);
        assert!((3..=6).contains(&stills.len()), "{}: {stills:?}", spec.name);
        assert!(
            stills.is_sorted_by_key(|still| still.at),
            "{}: {stills:?}",
            spec.name
        );
        assert!(
            stills.iter().all(|still| !still.caption.is_empty()),
            "{}: {stills:?}",
            spec.name
        );
    }
}

#[test]
fn the_strip_of_an_exercise_shows_neither_the_traitors_nor_the_violation() {
    for (is_exercise, shows) in [(false, true), (true, false)] {
        let svg = finish(played(&scenario(ATTACK), is_exercise).svg("", None));
        for secret in ["#2b2233", "traitor", "split"] {
            assert_eq!(svg.contains(secret), shows, "{secret}");
        }
    }
}

#[test]
fn the_strip_of_an_exercise_repeats_no_caption() {
    for query in [ATTACK, "?preset=crashed-primary", "?preset=silent-primary"] {
        let stills = played(&scenario(query), true).stills(usize::MAX);
        let mut told = Vec::from_iter(stills.into_iter().map(|still| still.caption));
        told.retain(|caption| !caption.is_empty());
        let is_repeated = told.windows(2).any(|pair| pair[0] == pair[1]);
        assert!(!told.is_empty() && !is_repeated, "{told:?}");
    }
}

#[test]
fn the_notes_of_an_exercise_stay_and_give_no_traitor_away() {
    let run = Scenario::parse(
        r#"{ "script": [{ "do": "corrupt", "node": 0, "behaviour": "equivocate" }],
            "notes": [{ "at_ms": 900, "text": "Look" }] }"#,
    )
    .unwrap();
    for is_exercise in [false, true] {
        let stills = played(&run, is_exercise).stills(usize::MAX);
        assert!(stills.iter().any(|still| still.caption == "Look"));
        let told = String::from_iter(stills.into_iter().map(|still| still.caption));
        for secret in ["Byzantine", "traitor"] {
            assert_eq!(told.contains(secret), !is_exercise, "{told}");
        }
    }
}

#[test]
fn a_single_note_is_one_still_of_the_story_unless_it_pauses() {
    let with_note = |at_ms: u32, pause: bool| {
        let document = serde_json::json!({ "protocol": "raft",
            "script": [{ "at_ms": 1500, "do": "crash", "node": "leader" }],
            "notes": [{ "at_ms": at_ms, "text": "Look", "pause": pause }] });
        Scenario::from_value(&document).unwrap()
    };
    let early = with_note(900, false);
    let mut story = titles(&played(&early.without_commentary(), false));
    assert!(story.contains(&"Fault".into()) && story.contains(&"Recovery".into()));
    let film = finish(animation::frames(&early, &LinkView::default(), None, false));
    assert!(film.last().unwrap().at.ms() > 1500.0);

    let noted = titles(&played(&early, false));
    assert_eq!((&*noted[0], &noted[1..]), ("Look", &story[..]));
    let paused = titles(&played(&with_note(900, true), false));
    assert_eq!(paused.last().unwrap(), "Look");
    story.push("Look".into());
    assert_eq!(titles(&played(&with_note(9000, false), false)), story);
}

fn strip_of(document: &str) -> Vec<String> {
    titles(&played(&Scenario::parse(document).unwrap(), false))
}

#[test]
fn a_strip_has_the_phases_of_a_job_a_repair_and_each_note() {
    let job = strip_of(r#"{ "protocol": "hadoop", "seed": 2 }"#);
    assert_eq!(job[..4], ["Store", "Map", "Shuffle", "Reduce"]);
    let repaired = strip_of(
        r#"{ "script": [{ "at_ms": 500, "do": "crash", "node": 0 }, { "at_ms": 4000, "do": "restart", "node": 0 }] }"#,
    );
    assert!(
        ["Fault", "Recovery", "Repair"]
            .iter()
            .all(|beat| repaired.contains(&(*beat).into())),
        "{repaired:?}"
    );
    let noted = strip_of(r#"{ "notes": [{ "at_ms": 700, "text": "Look" }] }"#);
    assert!(
        ["Look", "Pre-prepare", "Prepare"]
            .iter()
            .all(|title| noted.contains(&(*title).into())),
        "{noted:?}"
    );
}

#[test]
fn the_strip_of_a_job_has_whole_words_and_what_each_phase_has_produced() {
    for query in ["?preset=parallelism", "?preset=deer-bear-river"] {
        let play = played(&scenario(query), false);
        assert_eq!(titles(&play)[..4], ["Store", "Map", "Shuffle", "Reduce"]);
        let svg = finish(play.svg("", None));
        assert!(!svg.contains('…'), "{query}");
        // The title comes before the stills.
        let stills = Vec::from_iter(svg.split("\n<g transform=").skip(2));
        assert_eq!(stills[1].matches(">River 1<").count(), 2, "{query}");
        assert!(stills[3].contains(">River 2<"), "{query}");
        assert_eq!(stills[4].matches(">River 2<").count(), 2, "{query}");
        assert_eq!(stills.len(), 5, "{query}: the result is the last still");
    }
}

#[test]
#[ignore = "slow tier"]
fn with_any_number_of_datanodes_the_strip_of_a_job_has_its_phases_in_order() {
    let demo = scenario("?preset=parallelism");
    let slider = &systems::Presentation::of(&demo).sliders[0];
    for &count in slider.values {
        let mut all = titles(&played(&slider.with(&demo, count), false));
        all.pop();
        all.dedup();
        assert_eq!(
            all,
            ["Store", "Map", "Shuffle", "Reduce", "Result"],
            "{count}"
        );
    }
}

#[test]
fn a_strip_ends_on_a_violation() {
    let all = titles(&played(&alike("one-who-appoints-itself"), false));
    assert!(all.last().unwrap().contains("iolated"), "{all:?}");
    // Here the fault and the violation have the same instant.
    let all = titles(&played(&alike("three-of-three"), false));
    assert_eq!(all[all.len() - 2..], ["Fault", "Block lost"]);
}

#[test]
fn no_still_is_spent_on_skipping_ahead() {
    let titles = titles(&played(&scenario("?preset=one-who-appoints-itself"), false));
    assert!(!titles.concat().contains("Skipping"), "{titles:?}");
}

#[test]
fn in_every_size_the_strip_of_a_job_has_whole_words_and_its_shuffle() {
    for query in ["?preset=parallelism", "?preset=deer-bear-river"] {
        for size in Size::ALL {
            let svg = finish(played(&scenario(query), false).svg("", Some(*size)));
            let stills = Vec::from_iter(svg.split("\n<g transform=").skip(2));
            let case = format!("{query} {size:?}");
            assert_eq!(stills.len(), 4, "{case}");
            assert!(stills[2].contains(">3. Shuffle: "), "{case}");
            assert!(stills[2].contains(">Shuffle<"), "{case}");
            let count = |word: &str| stills[3].matches(&format!(">{word}<")).count();
            // Each of these words is in two blocks, and its sum appears at a task and at the
            // client.
            for word in ["Deer", "Bear", "River"] {
                let counted = [1, 2].map(|times| count(&format!("{word} {times}")));
                assert_eq!(counted, [2, 2], "{case}: {word}");
                assert!(count(word) >= 2 && count(word) == count("Deer"), "{case}");
            }
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn with_any_number_of_datanodes_the_strip_of_a_job_has_whole_words_or_only_colours() {
    let demo = scenario("?preset=parallelism");
    let slider = &systems::Presentation::of(&demo).sliders[0];
    let mut wrong = Vec::new();
    for &count in slider.values {
        for size in Size::ALL.iter().copied().map(Some).chain([None]) {
            let svg = finish(played(&slider.with(&demo, count), false).svg("", size));
            let is_broken = |text: &&str| text.parse::<u32>().is_ok() || text.contains('…');
            let broken = Vec::from_iter(svg.split(['<', '>']).filter(is_broken));
            // With up to three DataNodes, there is room for every word.
            let last = svg.rsplit("\n<g transform=").next().unwrap();
            let is_spelled = last.matches(">River 1<").count() == 2;
            let has_shuffle = last.contains(">Shuffle<");
            if !broken.is_empty() || !has_shuffle || count <= 3 && !is_spelled {
                wrong.push(format!("{count} in {size:?}: {is_spelled}, {broken:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_conclusion_of_a_demo_is_of_no_instant() {
    let svg = finish(played(&scenario("?preset=parallelism"), false).svg("", None));
    assert!(svg.contains("itself.<"), "{svg}");
}
