//! Tests the story of a failure: its beats, their pace, and the picture that goes with them.

use super::experiments::{opening, paused};
use super::*;
use crate::action::{Navigation, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::setup::with_traitors;
use quorumscope_engine::declarations::cue::Sign;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::{Sliced, advance, finish};
use quorumscope_explain::outcome::story::{self, BeatRole, Story, StoryEnding};
use quorumscope_scene::layout::Layout;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_systems as systems;
use std::task::Poll;

fn stories(document: &Value) -> Vec<Story> {
    finish(story::stories_of(&Scenario::from_value(document).unwrap()))
}

fn pbft(script: &Value) -> Value {
    json!({ "latency": { "model": "constant", "ms": 40 }, "script": script })
}

fn told(story: &Story) -> String {
    Vec::from_iter(story.beats.iter().map(story::Beat::caption)).join("\n")
}

#[test]
fn a_missing_beat_is_told_and_not_invented() {
    let backup = &stories(&pbft(&json!([{ "do": "crash", "node": 3 }])))[0];
    assert_eq!(
        told(backup),
        "Fault: Replica 3 crashes.\nTolerated: Nobody waits for replica 3: the other 3 are a quorum."
    );
    let two = json!([{ "do": "crash", "node": 3 }, { "do": "crash", "node": 2 }]);
    let two = &stories(&pbft(&two))[0];
    assert_eq!(two.ending, Some(StoryEnding::NoQuorum));
    assert!(!two.has(BeatRole::Recovery), "{}", told(two));
    let slow = json!([{ "do": "slow", "from": 0, "extra_ms": 200 }]);
    let slow = &stories(&pbft(&slow))[0];
    assert!(
        slow.has(BeatRole::Wait) && !slow.has(BeatRole::Detection),
        "{}",
        told(slow)
    );
    assert!(told(slow).ends_with("200 ms late."), "{}", told(slow));
}

#[test]
fn the_leader_of_a_first_round_takes_over_from_nobody() {
    let attacked = with_traitors(&opening("tendermint"), 1, "two-faced");
    let mut leaders = Vec::new();
    for run in [opening("tendermint"), attacked] {
        let all = finish(story::stories_of(&run));
        let captions = all.iter().flat_map(|story| &story.beats);
        let captions = captions.map(story::Beat::caption);
        leaders.extend(captions.filter(|caption| caption.contains("takes over")));
    }
    assert!(!leaders.is_empty());
    for caption in leaders {
        assert!(caption.contains("of round 1 of height "), "{caption}");
    }
}

#[test]
fn a_deceived_minority_complains_in_vain_and_catches_up() {
    let attack = |nodes: u16, traitors| {
        let mut document = pbft(&json!([]));
        document["nodes"] = nodes.into();
        let calm = Scenario::from_value(&document).unwrap();
        let attacked = with_traitors(&calm, traitors, "two-faced");
        told(&finish(story::stories_of(&attacked))[0])
    };
    assert_eq!(
        attack(4, 1),
        "Fault: Replica 0 is a traitor.\n\
        Wait: Replica 3 has no quorum for m2, so it executes nothing.\n\
        Detection: Timeout. Replica 3 suspects the primary, and sends VIEW-CHANGE to call for a new one.\n\
        Result: One complaint replaces nobody: a new view needs 3, so the traitor stays primary.\n\
        Recovery: Replica 1 sends another replica what it may have missed, with proof.\n\
        Recovery: Replica 3 catches up: it executes m1 like the others, not m2. \
        Request m2 gets its turn later."
    );
    let two = attack(7, 2);
    assert!(two.contains("2 complaints replace nobody"), "{two}");
    assert!(two.contains("Replicas 4 and 5 catch up"), "{two}");
    // With one traitor among seven, neither value gets a quorum.
    let all = attack(7, 1);
    assert!(all.contains("NEW-VIEW") && !all.contains("nobody"), "{all}");
}

#[test]
fn the_store_opens_without_a_fault_and_ends_on_the_overlap() {
    let mut page = Page::open("?autoplay=1");
    page.act(Change::System("store".into()));
    let captions = Vec::from_iter(page.story().into_iter().map(|shown| shown.text));
    let place = |words| captions.iter().position(|text| text.starts_with(words));
    assert_eq!(place("Fault"), None, "{captions:?}");
    let steps = ["Before it writes", "The write goes", "Replica 0 answers"].map(place);
    assert!(steps[0].is_some() && steps.is_sorted(), "{captions:?}");
    let last = &page.state.view.caption.as_ref().unwrap().titled();
    assert!(last.contains("overlap, here in replica 1."), "{last}");
}

#[test]
fn a_general_relays_what_he_heard_or_else_the_default() {
    let captions = |script: Value| {
        let document = json!({ "protocol": "generals", "nodes": 7, "script": script });
        let mut page = paused(&Scenario::from_value(&document).unwrap());
        page.state.playback.apply(PlaybackCommand::Play);
        Vec::from_iter(page.story().into_iter().map(|shown| shown.text)).join("\n")
    };
    let lied = captions(json!([{ "do": "corrupt", "node": 6, "behaviour": "flip" }]));
    assert!(lied.contains("Round 1: general 0 sends ATTACK."), "{lied}");
    assert!(
        lied.contains("Round 3: 5 generals relay what they heard: RETREAT."),
        "{lied}"
    );
    let silent = captions(json!([{ "do": "corrupt", "node": 6, "behaviour": "silent" }]));
    assert!(silent.contains("RETREAT, the default"), "{silent}");
    assert!(!silent.contains("heard: RETREAT"), "{silent}");
}

#[test]
fn a_response_is_told_when_it_comes_although_a_restarted_node_is_still_stale() {
    let script = json!([{ "at_ms": 24, "do": "crash", "node": 0 },
        { "at_ms": 814, "do": "restart", "node": 0 }]);
    let mut document = opening("tendermint").to_value();
    document["script"] = script;
    let repair = told(&stories(&document)[1]);
    let place = |words| repair.find(words).expect(&repair);
    assert!(place("is answered") < place("is stale"), "{repair}");
    assert!(place("is stale") < place("caught up"), "{repair}");
}

#[test]
fn an_update_that_only_a_crashed_node_has_is_told_as_no_recovery() {
    let script = json!([{ "at_ms": 1, "do": "crash", "node": 0 }]);
    let all = stories(&json!({ "protocol": "gossip", "script": script }));
    assert_eq!(
        told(&all[0]),
        "Fault: Node 0 crashes.\nNo recovery: Only failed nodes have the update."
    );
}

#[test]
fn a_long_script_has_its_first_stories_and_the_page_paints_between_them() {
    let slow = |at| json!({ "at_ms": 1000 + at, "do": "slow", "from": at % 4, "extra_ms": 1 });
    let scenario = Scenario::from_value(&pbft(&(0..500).map(slow).collect())).unwrap();
    let mut work = Box::pin(story::stories_of(&scenario)) as Sliced<'_, _>;
    let mut slices = 0;
    let all: Vec<Story> = loop {
        match advance(&mut work) {
            Poll::Ready(all) => break all,
            Poll::Pending => slices += 1,
        }
    };
    assert_eq!((all.len(), &all[199].actions[..]), (200, &[199][..]));
    assert!(slices >= all.len(), "{slices} slices");
}

#[test]
fn a_timeout_that_comes_anyway_is_blamed_on_no_fault() {
    let mut document = opening("raft").to_value();
    document["script"] = json!([{ "do": "crash", "node": 4 }]);
    let all = stories(&document);
    assert!(!all[0].has(BeatRole::Detection), "{}", told(&all[0]));
}

#[test]
fn a_split_vote_is_named() {
    let split = (1..60).find_map(|seed| {
        let script = json!([{ "at_ms": 1000, "do": "crash", "node": "leader" }]);
        let all = stories(&json!({ "protocol": "raft", "seed": seed, "script": script }));
        Some(told(all.first()?)).filter(|text| text.contains("Split vote"))
    });
    let split = split.expect("a seed whose vote splits");
    let place = |words| split.find(words).expect(&split);
    assert!(
        place("Split vote") < place("another election")
            && place("another election") < place("wins")
    );
}

#[test]
fn each_cue_names_something_that_its_system_has() {
    for system in systems::ALL {
        let spec = system.spec;
        for cue in story::cues(&Scenario::of(spec)) {
            let exists = match cue.sign() {
                Sign::Rule(name) => spec.rules.iter().any(|rule| rule.name == name),
                Sign::Stage(name) => spec.stages.iter().any(|stage| stage.name == name),
                Sign::Absent(role) => role < spec.roles.len(),
                _ => true,
            };
            assert!(exists, "{}: {cue:?}", spec.name);
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn the_beats_of_every_preset_are_whole_sentences_in_order() {
    let presets = systems::LISTED
        .iter()
        .filter(|listed| !systems::find(listed.name).unwrap().is_programmable());
    let mut count = 0;
    for preset in presets.flat_map(|preset| registry::system(preset.name).presets()) {
        let all = finish(story::stories_of(&preset.scenario()));
        let beats = Vec::from_iter(all.iter().flat_map(|story| &story.beats));
        println!(
            "# {}\n{}",
            preset.name,
            Vec::from_iter(all.iter().map(told)).join("\n")
        );
        for pair in beats.windows(2) {
            assert!(
                pair[0].during.end <= pair[1].during.start,
                "{}: {pair:?}",
                preset.name
            );
        }
        for beat in &beats {
            let is_whole = beat.sentence.ends_with('.')
                && !["  ", " .", " ,"]
                    .iter()
                    .any(|blemish| beat.sentence.contains(blemish));
            assert!(
                is_whole && !beat.during.is_empty(),
                "{}: {beat:?}",
                preset.name
            );
        }
        count += beats.len();
    }
    assert!(count > 500, "{count}");
}

/// Returns a page on which the primary has crashed, paused at `ms` milliseconds.
fn after_crash(nodes: u16, ms: u64) -> Page {
    let mut document = pbft(&json!([{ "at_ms": 100, "do": "crash", "node": 0 }]));
    document["nodes"] = nodes.into();
    let mut page = paused(&Scenario::from_value(&document).unwrap());
    page.finish(Navigation::PauseAt(Time(ms * 1000)));
    page
}

#[test]
fn timers_run_down_on_every_node_that_waits() {
    for nodes in [4, 16] {
        let left = |ms| {
            after_crash(nodes, ms)
                .state
                .view
                .present
                .board
                .timeouts
                .clone()
        };
        let early = left(1700);
        let late = left(2100);
        assert_eq!(late[0], None, "a crashed node has no timer");
        for backup in 1..usize::from(nodes) {
            assert!(
                late[backup].unwrap() < 0.2 && early[backup].unwrap() > 0.8,
                "{early:?} {late:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn in_every_system_a_wait_for_a_timeout_shows_a_timer() {
    let mut count = 0;
    for system in systems::LISTED {
        for experiment in fitting(&opening(system.name)) {
            let mut page = paused(&opening(system.name));
            page.act(Change::Experiment(experiment));
            page.finish(Navigation::PauseAt(Time::ZERO));
            let all = page
                .state
                .track
                .features
                .stories
                .all()
                .cloned()
                .unwrap_or_default();
            let pairs = all.iter().flat_map(|story| story.beats.windows(2));
            for pair in pairs.filter(|pair| {
                (pair[0].part, pair[1].part) == (BeatRole::Wait, BeatRole::Detection)
            }) {
                page.finish(Navigation::PauseAt(Time(pair[0].during.end.0 - 1_000)));
                let timeouts = &page.state.view.present.board.timeouts;
                let least = pair[0]
                    .nodes
                    .iter()
                    .filter_map(|node| timeouts[node.index()])
                    .reduce(f32::min);
                assert!(
                    least.is_some_and(|remaining| remaining < 0.1),
                    "{}: {pair:?} {least:?}",
                    system.name
                );
                count += 1;
            }
        }
    }
    assert!(count > 15, "{count}");
}

#[test]
fn no_stall_is_shown_while_a_request_commits() {
    let alert = |ms| {
        after_crash(4, ms)
            .state
            .view
            .present
            .board
            .headline
            .alert
            .clone()
    };
    assert_eq!([alert(110), alert(150), alert(190)], [None, None, None]);
    assert!(alert(900).is_some());
}

#[test]
fn a_viewpoint_hides_the_story() {
    let mut page = after_crash(4, 900);
    let beat = |page: &Page| {
        page.state
            .view
            .caption
            .as_ref()
            .and_then(|caption| caption.beat)
    };
    assert_eq!(beat(&page), Some(BeatRole::Wait));
    page.finish(UiAction::Viewpoint(Some(NodeId(1))));
    assert_eq!(beat(&page), None);
    let link = link_to(
        &pbft(&json!([{ "do": "crash", "node": 0 }])),
        &LinkExtras::default(),
    );
    let mut exercise = Page::open(&format!("?reveal=0&t=0.9{link}"));
    exercise.settle();
    assert_eq!(beat(&exercise), None);
}

#[test]
fn a_partition_moves_no_node() {
    for system in systems::LISTED
        .iter()
        .filter(|listed| systems::find(listed.name).unwrap().illustration.is_none())
    {
        let mut page = paused(&opening(system.name));
        page.finish(Navigation::PauseAt(Time(1_000)));
        let places = |page: &Page| {
            let layout = Layout::of((900.0, 420.0), &page.state.view.present);
            Vec::from_iter(layout.nodes.iter().map(|node| node.at))
        };
        let before = places(&page);
        page.finish(Change::Inject(json!({ "do": "isolate", "node": 1 })));
        assert!(page.state.view.present.is_partitioned());
        assert_eq!(places(&page), before, "{}", system.name);
    }
}

#[test]
fn a_node_that_has_caught_up_is_no_longer_stale() {
    for system in ["pbft", "raft", "tendermint", "hotstuff"] {
        let script = json!([{ "at_ms": 2000, "do": "restart", "node": 2, "keeps": "nothing" }]);
        let document =
            json!({ "protocol": system, "workload": { "requests": 20 }, "script": script });
        let mut page = paused(&Scenario::from_value(&document).unwrap());
        page.finish(Navigation::PauseAt(Time(2_000_000)));
        assert!(page.state.view.present.actors[2].is_stale(), "{system}");
        page.finish(Navigation::End);
        assert!(!page.state.view.present.actors[2].is_stale(), "{system}");
    }
}

#[test]
#[ignore = "slow tier"]
fn after_a_visitors_fault_a_slow_device_plays_on_once_it_knows_the_story() {
    let now = |page: &Page| page.state.track.session.now();
    // Count the frames of waiting before the fault, and at the fault.
    let mut waits = [0, 0];
    for spec in systems::known() {
        let run = Rc::new(opening(spec.name));
        let buttons = fitting(&run).into_iter().map(Change::Experiment);
        for change in buttons.chain([crash(1)]) {
            let mut page = Page::open_in(&Browser::slow(), "?autoplay=0&motion=0");
            page.finish(Change::OpenAt(Rc::clone(&run), Time::ZERO));
            page.state.playback.apply(PlaybackCommand::Play);
            page.act(change);
            let Some(fault) = page.state.edits.injected_at else {
                continue;
            };
            let pressed = page.state.track.session.destination();
            // Each frame takes at least 100 ms.
            for _ in 0..10 {
                if page.state.track.features.stories.is_working() {
                    page.frame();
                    assert!(now(&page) <= pressed, "{}", spec.name);
                    waits[usize::from(fault <= pressed)] += 1;
                }
            }
            for _ in 0..30 {
                page.frame();
            }
            assert!(now(&page) > pressed, "{}", spec.name);
        }
    }
    assert!(waits.iter().all(|count| *count > 0), "{waits:?}");
}
