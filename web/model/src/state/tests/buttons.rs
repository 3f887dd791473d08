//! Tests every button of a node, in the run that the list of systems opens.

use super::captions::file;
use super::experiments::opening;
use super::*;
use crate::action::Navigation;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_systems as systems;

const MAX_SECONDS: f64 = 30.0;

impl Page {
    /// Opens a system from the list, and plays `percent` of its run.
    pub(super) fn chosen(system: &str, percent: u64) -> Self {
        let mut page = Self::open("?latency=40&autoplay=0");
        page.act(Change::System(system.into()));
        page.finish(Navigation::PauseAt(Time::ZERO));
        let end = page.state.timeline().end();
        page.finish(Navigation::PauseAt(Time(end.0 * percent / 100)));
        page.state.playback.apply(PlaybackCommand::Play);
        page
    }
}

/// Returns the captions, the verdict and the reason after each button of a node. Adds any problem
/// to `faults`.
fn stories(system: &str, percent: u64, node: u16, faults: &mut Vec<String>) -> Vec<String> {
    let mut lines = Vec::new();
    for offer in Page::chosen(system, percent).offers(node) {
        let mut page = Page::chosen(system, percent);
        let case = format!("{system} at {percent} %, node {node}: {}", offer.title);
        page.act(Change::ByHand(offer.intervention));
        let story = page.story();
        let seconds: f64 = story.iter().map(|caption| caption.seconds).sum();
        let view = &page.state.view;
        if seconds > MAX_SECONDS || !view.is_resting {
            faults.push(format!("{case}: no rest after {seconds:.0} s"));
        }
        lines.push(format!("# {case}"));
        lines.extend(story.into_iter().map(|caption| caption.text));
        lines.extend(view.caption.iter().map(|line| line.titled()));
        lines.dedup();
        let reason = view
            .explanation
            .as_ref()
            .map(|explanation| explanation.outcome.brief());
        lines.push(format!(
            "= {}. {}\n",
            view.verdict().text,
            reason.unwrap_or_default()
        ));
    }
    lines
}

#[test]
#[ignore = "slow tier"]
fn every_button_gives_a_story_that_rests_in_time() {
    let mut faults = Vec::new();
    for system in super::experiments::selected_systems().map(|system| system.name) {
        if systems::find(system).unwrap().is_programmable() {
            continue;
        }
        let mut lines = Vec::new();
        for percent in [20, 100] {
            for node in [0, (opening(system).servers() - 1).clamp(1, 2)] {
                lines.extend(stories(system, percent, node, &mut faults));
            }
        }
        faults.extend(file::difference(
            &format!("buttons/{system}"),
            &lines.join("\n"),
        ));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_two_generals_tell_each_loss_that_the_visitor_causes() {
    let lose = |page: &mut Page, node| {
        let mut offers = page.offers(node).into_iter();
        let offer = offers.find(|offer| offer.title == "Lose messages");
        page.act(Change::ByHand(offer.unwrap().intervention));
    };
    for percent in [0, 20, 100] {
        for nodes in [&[0][..], &[1], &[0, 1]] {
            let mut page = Page::chosen("armies", percent);
            for node in nodes {
                lose(&mut page, *node);
            }
            let told = Vec::from_iter(page.story().into_iter().map(|shown| shown.text));
            let is_fault = |text: &String| text.starts_with("Fault") && text.contains("50 %");
            assert!(
                told.iter().any(is_fault),
                "{percent} %, {nodes:?}: {told:?}"
            );
        }
    }
}
