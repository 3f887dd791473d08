//! Tests the captions during playback, and compares them with their golden files.

#[path = "../../../../../tests/tests/it/goldens/file.rs"]
pub(super) mod file;

use super::experiments::paused;
use super::*;
use crate::action::{Navigation, UiAction};
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use crate::edit::setup::with_traitors;
use crate::narration::narrator::written::WRITTEN;
use crate::state::features::accounts;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::phases::{PhaseProgress, Stretch};
use quorumscope_session::exercise::Concealment;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_session::visibility::Fact;
use quorumscope_systems as systems;

const FRAME_MS: f64 = 50.0;
/// The maximum number of frames that a story is played. It also ends where playback stops.
const FRAMES: usize = 800;
const MAX_WORDS: usize = 12;
/// The word limit for a beat, which has a title and may have two sentences. The same limit applies
/// to a step of an account, and to a phase with its reason.
const MAX_BEAT_WORDS: usize = 22;
/// The word limit for the point of an account. It is higher because the point is read at rest.
const MAX_POINT_WORDS: usize = 30;
/// The minimum time that a caption must stay, in seconds. A shorter caption flickers.
const MIN_SECONDS: f64 = 0.3;

/// A caption, the instant at which it appears, and for how many seconds it plays.
pub(super) struct TimedCaption {
    pub(super) text: String,
    at: Time,
    pub(super) seconds: f64,
    max_words: usize,
}

impl Page {
    /// Plays the run and returns its captions. Checks each frame's caption against the phase bar
    /// and the messages on the stage.
    pub(super) fn story(&mut self) -> Vec<TimedCaption> {
        let mut story: Vec<TimedCaption> = Vec::new();
        for _ in 0..FRAMES {
            self.browser.wall.set(self.browser.wall.get() + FRAME_MS);
            self.act(External::Frame(self.browser.wall.get()));
            if !self.state.playback.is_playing() || self.state.view.is_over() {
                self.settle();
                let last = self
                    .state
                    .view
                    .caption
                    .as_ref()
                    .filter(|line| line.beat.is_some());
                story.extend(last.map(|line| TimedCaption {
                    text: line.titled(),
                    at: self.now(),
                    seconds: 0.0,
                    max_words: match accounts::shown_account(&self.state) {
                        Some(_) => MAX_POINT_WORDS,
                        None => MAX_BEAT_WORDS,
                    },
                }));
                break;
            }
            let view = &self.state.view;
            let stage = &self.state.track.present;
            let line = view.caption.as_ref().expect("a caption");
            let text = line.titled();
            let at = stage.now;
            assert_is_a_sentence(&text, at);
            let topic = self.state.track.features.captions.topic();
            let is_written = topic.is_some_and(|(_, name, _)| name == WRITTEN);
            let tells_phase = self.state.ui.selection.viewpoint.is_none()
                && self.state.ui.allows(Fact::Faults)
                && line.beat.is_none()
                && !is_written
                && text != "Skipping ahead.";
            let current = self.state.track.marks.phases.current(stage.position());
            if let Some(stretch) = current.filter(|stretch| {
                tells_phase
                    && at < stretch.to
                    && !matches!(line.tone, Tone::Action | Tone::Violation)
            }) {
                let lit = view
                    .phases
                    .iter()
                    .find(|phase| phase.progress == PhaseProgress::Current);
                let title = t(lit.expect("a lit phase").phase.title);
                assert!(
                    text.starts_with(&format!("{title}: ")),
                    "{title} at {at}: {text}"
                );
                let mut kinds = stage.kinds.iter().zip(&stage.in_flight_by_kind);
                assert!(
                    kinds.any(|(kind, count)| *count > 0
                        && stretch.brief.kinds(stage.spec) & stage.spec.mask_of(&[kind.name]) != 0),
                    "at {at}: {text}"
                );
            }
            let seconds = FRAME_MS / 1000.0;
            match story.last_mut().filter(|last| last.text == text) {
                Some(last) => last.seconds += seconds,
                None => story.push(TimedCaption {
                    text,
                    at,
                    seconds,
                    max_words: max_words(line, is_written, current),
                }),
            }
        }
        story
    }
}

/// Returns the word limit for a caption during playback. `stretch` is the current stretch of a
/// phase, if there is one.
fn max_words(line: &Line, is_written: bool, stretch: Option<&Stretch>) -> usize {
    let reason = stretch.map_or("", |stretch| stretch.brief.reason);
    let has_reason = !reason.is_empty() && line.text.ends_with(reason);
    if line.beat.is_some() || is_written || has_reason {
        MAX_BEAT_WORDS
    } else {
        MAX_WORDS
    }
}

fn assert_is_a_sentence(text: &str, at: Time) {
    let gaps = ["{", "}", "  ", " .", " ,", " :"];
    // A value in the text may be a set, written in braces.
    let words = text
        .split_once(" {")
        .filter(|_| !text.contains('|'))
        .map_or(text, |parts| parts.0);
    assert!(
        text.ends_with('.')
            && !text.starts_with(' ')
            && !gaps.iter().any(|gap| words.contains(gap)),
        "at {at}: {text}"
    );
}

/// Reports the captions that vanish at once. The last caption is exempt, because the end of the
/// story cuts it short.
fn flicker(story: &[TimedCaption]) -> impl Iterator<Item = String> {
    let short = story
        .iter()
        .rev()
        .skip_while(|caption| caption.seconds == 0.0)
        .skip(1)
        .filter(|caption| caption.seconds < MIN_SECONDS - 1e-6);
    short.map(|caption| format!("flickers at {}: {}", caption.at, caption.text))
}

/// Returns a run for each Byzantine behaviour of each system, with two traitors among seven nodes.
fn attacks() -> impl Iterator<Item = (String, Scenario)> {
    systems::LISTED.iter().flat_map(|system| {
        let parse =
            |more| Scenario::parse(&format!(r#"{{ "protocol": "{}"{more} }}"#, system.name));
        let behaviours = parse("").map_or(&[][..], |scenario| scenario.spec.behaviours);
        behaviours.iter().map(move |behaviour| {
            let scenario = parse(r#", "nodes": 7"#).unwrap();
            (
                format!("{} {}", system.name, behaviour.name),
                with_traitors(&scenario, 2, behaviour.name),
            )
        })
    })
}

#[test]
#[ignore = "slow tier"]
fn every_preset_and_attack_has_whole_captions_that_match_the_stage() {
    let presets = systems::LISTED
        .iter()
        .flat_map(|listed| registry::system(listed.name).presets());
    let mut faults = Vec::new();
    let large = Scenario::parse(r#"{ "nodes": 31 }"#).unwrap();
    let large = [10, 11].map(|f| (format!("{f} of 31"), with_traitors(&large, f, "two-faced")));
    let attacks = large.into_iter().chain(attacks());
    for (name, scenario) in
        attacks.chain(presets.map(|preset| (preset.name.into(), preset.scenario())))
    {
        println!("# {name}");
        let story = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            let mut page = paused(&scenario);
            page.state.playback.apply(PlaybackCommand::Play);
            page.story()
        }));
        faults.extend(story.is_err().then_some(name));
        for TimedCaption { text, seconds, .. } in story.unwrap_or_default() {
            println!("{seconds:5.2} s  {text}");
        }
    }
    assert!(faults.is_empty(), "{faults:?}");
}

#[test]
#[ignore = "slow tier"]
fn a_local_view_and_an_exercise_name_no_traitor() {
    let lies = attacks().filter(|attack| attack.0.ends_with("two-faced"));
    for ((name, scenario), is_local) in lies.flat_map(|lie| [(lie.clone(), true), (lie, false)]) {
        let mut page = paused(&scenario);
        let correct = (0..7)
            .map(NodeId)
            .find(|node| scenario.behaviour_of(*node, Time::ZERO).is_none());
        if !is_local {
            page.state.track.session.conceal(Concealment::Secret);
        }
        page.state.ui.mode.concealment = Concealment::secret_if(!is_local);
        page.finish(UiAction::Viewpoint(correct.filter(|_| is_local)));
        page.state.playback.apply(PlaybackCommand::Play);
        for TimedCaption { text, .. } in page.story() {
            let secrets = ["traitor", "Byzantine", "violated"];
            assert!(
                !secrets.iter().any(|secret| text.contains(secret)),
                "{name}: {text}"
            );
        }
    }
}

/// Returns whether a text contains a form of the word in its title. For example, "accepts" is a
/// form of "Accepted".
fn repeats_title(title: &str, text: &str) -> bool {
    const ENDINGS: [&str; 9] = ["ies", "ing", "ion", "al", "ed", "es", "e", "s", "y"];
    let stem = |word: &str| {
        let word = word.to_lowercase();
        let stem = ENDINGS.iter().find_map(|ending| word.strip_suffix(ending));
        stem.unwrap_or(&word).to_owned()
    };
    let mut words = text.split(|sign: char| !sign.is_alphabetic() && sign != '-');
    words.any(|word| stem(word) == stem(title))
}

#[test]
fn each_phase_says_what_happens_and_why_without_repeating_its_title() {
    assert!(repeats_title("Accepted", "acceptors accept A."));
    assert!(!repeats_title("Reply", "replicas send the result."));
    for system in systems::ALL {
        let briefs = system.vocabulary.briefs;
        for phase in system.phases {
            for kind in phase.kinds {
                let case = format!("{}, {}: {kind}", system.spec.name, t(phase.title));
                // A message kind that several phases list has one caption for each phase, in the
                // order of the phases.
                let before = system.phases.iter().take_while(|other| *other != phase);
                let place = before.filter(|other| other.kinds.contains(kind)).count();
                let mut own = briefs.iter().filter(|brief| brief.is_for(kind));
                let brief = own.nth(place).expect(&case);
                assert!(brief.reason.ends_with('.'), "{case}");
                assert!(!repeats_title(t(phase.title), brief.caption), "{case}");
            }
        }
        // Other captions begin with a title of their own.
        for (title, text) in briefs
            .iter()
            .filter_map(|brief| brief.caption.split_once(": "))
        {
            assert!(!repeats_title(title, text), "{title}: {text}");
        }
    }
}

#[test]
fn the_opening_run_gives_the_reason_for_each_phase_once() {
    let story = Page::open("?autoplay=1").story();
    for phase in registry::system("pbft").phases().iter().take(5) {
        let title = format!("{}: ", t(phase.title));
        let own = story.iter().filter(|shown| shown.text.starts_with(&title));
        let sentences = own.map(|shown| (shown.text.matches('.').count(), shown.seconds > 3.0));
        assert_eq!(
            Vec::from_iter(sentences.take(2)),
            [(2, true), (1, false)],
            "{title}"
        );
    }
}

/// Returns the stories of a crash, a slow node, a partition, and a restart after the crash. Each
/// fault uses the node and the instant of the system's first experiment that injects a fault.
fn failures(system: &str) -> Vec<(&'static str, Vec<TimedCaption>)> {
    let opening = super::experiments::opening(system);
    let crash = registry::system(system)
        .experiments()
        .iter()
        .find_map(|experiment| {
            let mut page = paused(&experiment.start(&opening.baseline()));
            page.act(Change::Experiment(experiment));
            let mut scenario = (*page.state.view.scenario).clone();
            let action = scenario
                .script
                .pop()
                .filter(|action| matches!(action.fault.name, "crash" | "isolate"))?;
            Some((scenario, action.at, action.args.node("node")?.0))
        });
    let Some((calm, at, node)) = crash else {
        return Vec::new();
    };
    let extra_ms = 50.0 * calm.latency.sampled_mean().ms();
    let faults = [
        ("Crash", json!({ "do": "crash", "node": node })),
        (
            "Slow down",
            json!({ "do": "slow", "from": node, "extra_ms": extra_ms.ceil() }),
        ),
        ("Cut off", json!({ "do": "isolate", "node": node })),
    ];
    let mut stories = Vec::new();
    for (title, fault) in faults {
        let mut page = paused(&calm);
        page.finish(Navigation::PauseAt(Time(at.0.saturating_sub(1))));
        let mut play = |title, action| {
            page.state.playback.apply(PlaybackCommand::Play);
            page.act(Change::ByHand(Intervention::Inject(vec![action])));
            stories.push((title, page.story()));
        };
        play(title, fault);
        if title == "Crash" {
            play("Restart", json!({ "do": "restart", "node": node }));
        }
    }
    stories
}

#[test]
#[ignore = "slow tier"]
fn the_stories_of_the_opening_runs_and_experiments_are_unchanged_and_brief() {
    let mut faults = Vec::new();
    for system in super::experiments::selected_systems() {
        let open = || {
            let mut page = Page::open("?autoplay=1");
            page.act(Change::System(system.name.into()));
            page
        };
        let mut stories = vec![("Opening run", open().story())];
        for experiment in fitting(&open().state.view.scenario) {
            let mut page = open();
            page.act(Change::Experiment(experiment));
            stories.push((experiment.title, page.story()));
        }
        stories.extend(failures(system.name));
        let mut lines = Vec::new();
        for (title, story) in stories {
            lines.push(format!("# {title}"));
            faults
                .extend(flicker(&story).map(|fault| format!("{}, {title}: {fault}", system.name)));
            for TimedCaption {
                text,
                at,
                seconds,
                max_words,
            } in story
            {
                lines.push(format!("{seconds:5.2} s from {:7.1} ms  {text}", at.ms()));
                if text.split(' ').count() > max_words {
                    faults.push(format!("{} is too long: {text}", system.name));
                }
            }
            lines.push(String::new());
        }
        faults.extend(file::difference(
            &format!("captions/{}", system.name),
            &lines.join("\n"),
        ));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn playback_waits_for_a_caption_only_the_first_time() {
    let mut page = Page::open("?latency=40&autoplay=1");
    let commit = |story: Vec<TimedCaption>| {
        story
            .iter()
            .find(|caption| caption.text.starts_with("Commit"))
            .unwrap()
            .seconds
    };
    assert!(commit(page.story()) > 1.5);
    page.act(Navigation::Restart);
    page.state.playback.apply(PlaybackCommand::Play);
    assert!(commit(page.story()) < 1.2);
}

#[test]
fn a_preset_skips_repeated_steps_to_reach_its_fault() {
    for preset in ["not-my-machine", "door-falls", "one-cache-less"] {
        let story = Page::open(&format!("?preset={preset}&autoplay=1")).story();
        let before = story
            .iter()
            .take_while(|caption| !caption.text.starts_with("Fault"));
        let seconds: f64 = before.map(|caption| caption.seconds).sum();
        assert!((4.0..=10.0).contains(&seconds), "{preset}: {seconds}");
    }
}

#[test]
fn the_caption_of_a_synchronous_round_stays_until_the_round_ends() {
    let story = Page::open("?protocol=generals&autoplay=1").story();
    let texts = Vec::from_iter(story.iter().map(|shown| &shown.text));
    assert!(
        texts[0].starts_with("Round 1") && texts[1].starts_with("Round 2"),
        "{texts:?}"
    );
    assert!(
        texts.iter().all(|text| !text.starts_with("Waiting")),
        "{texts:?}"
    );
}
