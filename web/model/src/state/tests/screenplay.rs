//! The animation and the strip of stills are what the page plays.

use super::*;
use crate::address::link_view::LinkView;
use crate::edit::setup::opening_run;
use crate::state::screenplay::Screenplay;
use quorumscope_explain::outcome::slices::finish;
use quorumscope_export::Size;
use quorumscope_systems as systems;

const ATTACK: &str = "?n=4&f=2&attack=two-faced&latency=40";

fn scenario(query: &str) -> Scenario {
    address::read(query).unwrap().scenario
}

fn played(scenario: &Scenario, hides_faults: bool) -> Screenplay {
    finish(Screenplay::of(
        scenario,
        &LinkView::default(),
        None,
        hides_faults,
    ))
}

fn titles(play: &Screenplay) -> Vec<String> {
    let title = |caption: &str| caption.split(':').next().unwrap_or_default().into();
    play.stills()
        .iter()
        .map(|still| title(&still.caption))
        .collect()
}

#[test]
fn the_film_goes_to_the_deciding_event_at_the_pace_of_the_captions_and_ends_on_the_reason() {
    let mut page = Page::open("?autoplay=0");
    page.finish(Change::Watch(Rc::new(scenario(ATTACK))));
    let shots = played(&scenario(ATTACK), false).shots;
    let (last, reason) = (
        shots.last().unwrap(),
        page.state.view.explanation.as_ref().unwrap(),
    );
    assert_eq!(last.at, page.now());
    assert!(
        last.caption.ends_with(&reason.outcome.says()),
        "{}",
        last.caption
    );
    for scene in shots.chunk_by(|one, other| one.caption == other.caption) {
        assert!(
            scene.iter().map(|it| it.ms).sum::<u32>() >= 750,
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
    let mut beats = titles(&played(&scenario("?preset=silent-primary"), false));
    beats.dedup();
    assert_eq!(
        (&*beats[0], &beats[beats.len() - 3..]),
        (
            "Fault",
            &["Wait", "Detection", "Recovery"].map(String::from)[..]
        )
    );
}

#[test]
#[ignore = "slow tier"]
fn every_system_has_three_to_six_stills_in_order() {
    for spec in systems::known()
        .into_iter()
        .filter(|it| !it.is_programmable())
    {
        let stills = played(&opening_run(spec), false).stills();
        assert!((3..=6).contains(&stills.len()), "{}: {stills:?}", spec.name);
        assert!(
            stills.is_sorted_by_key(|it| it.at),
            "{}: {stills:?}",
            spec.name
        );
        assert!(
            stills.iter().all(|it| !it.caption.is_empty()),
            "{}: {stills:?}",
            spec.name
        );
    }
}

#[test]
fn the_strip_of_an_exercise_shows_neither_the_traitors_nor_the_violation() {
    for (is_exercise, shows) in [(false, true), (true, false)] {
        let svg = finish(played(&scenario(ATTACK), is_exercise).strip("", None));
        for secret in ["#2b2233", "traitor", "split"] {
            assert_eq!(svg.contains(secret), shows, "{secret}");
        }
    }
}

fn strip_of(document: &str) -> Vec<String> {
    titles(&played(&Scenario::parse(document).unwrap(), false))
}

#[test]
fn a_strip_has_the_phases_of_a_job_a_repair_and_each_note() {
    let job = strip_of(r#"{ "protocol": "hadoop" }"#);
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
        let svg = finish(play.strip("", None));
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
        assert_eq!(all, ["Store", "Map", "Shuffle", "Reduce"], "{count}");
    }
}

#[test]
fn a_strip_ends_on_a_violation() {
    let all = titles(&played(&scenario("?preset=one-who-appoints-itself"), false));
    assert!(all.last().unwrap().contains("iolated"), "{all:?}");
    // Here the fault and the violation have the same instant.
    let all = titles(&played(&scenario("?preset=three-of-three"), false));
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
            let svg = finish(played(&scenario(query), false).strip("", Some(*size)));
            let stills = Vec::from_iter(svg.split("\n<g transform=").skip(2));
            let case = format!("{query} {size:?}");
            assert_eq!(stills.len(), 4, "{case}");
            assert!(stills[2].contains(">3. Shuffle: "), "{case}");
            assert!(stills[2].contains(">Shuffle<"), "{case}");
            let count = |word: &str| stills[3].matches(&format!(">{word}<")).count();
            // Each of these words is in two blocks, and its sum is at a task and at the client.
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
            let svg = finish(played(&slider.with(&demo, count), false).strip("", size));
            let is_broken = |text: &&str| text.parse::<u32>().is_ok() || text.contains('…');
            let broken = Vec::from_iter(svg.split(['<', '>']).filter(is_broken));
            // Up to three DataNodes, there is room for every word.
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

/// The phases before the outcome in a strip of at most so many stills, in their order.
fn phases_of_stills(play: &Screenplay, most: usize) -> Vec<&'static str> {
    let stills = play.stills_up_to(most);
    let mut phases = Vec::new();
    for still in &stills[..stills.len() - 1] {
        phases.extend(still.phase.filter(|phase| !phases.contains(phase)));
    }
    phases
}

#[test]
#[ignore = "slow tier"]
fn in_every_system_the_last_phase_gives_way_first() {
    let mut systems_with_phases = 0;
    for spec in systems::known() {
        // Without faults, the phases have no rivals.
        let play = played(&Scenario::of(spec), false);
        let phases = phases_of_stills(&play, usize::from(u8::MAX));
        let [first, _, .., last] = phases[..] else {
            continue;
        };
        for most in 3..=phases.len() {
            let kept = phases_of_stills(&play, most);
            assert_eq!(kept.first(), Some(&first), "{}: {most}", spec.name);
            assert!(!kept.contains(&last), "{}: {kept:?}", spec.name);
        }
        systems_with_phases += 1;
    }
    assert!(systems_with_phases > 3, "{systems_with_phases}");
}

#[test]
fn the_conclusion_of_a_demo_is_of_no_instant() {
    let svg = finish(played(&scenario("?preset=parallelism"), false).strip("", None));
    assert!(svg.contains("itself.<"), "{svg}");
}
