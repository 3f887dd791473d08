//! Tests that the texts around the stage give nodes the same names as the boxes on the stage do.

use super::*;
use crate::edit::experiments::fitting;
use quorumscope_course::lesson::Figures;
use quorumscope_course::library;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::open;
use quorumscope_explain::narrator::Line;
use quorumscope_scene::description::describe;
use quorumscope_session::names::Names;
use quorumscope_session::present::Present;
use quorumscope_systems as systems;

/// Returns whether a text contains these whole words, ignoring case.
fn has_words(text: &str, words: &str) -> bool {
    let text = text.to_lowercase();
    let words = words.to_lowercase();
    let is_letter = |letter: char| letter.is_alphanumeric();
    text.match_indices(&words).any(|(start, _)| {
        !text[..start].ends_with(is_letter) && !text[start + words.len()..].starts_with(is_letter)
    })
}

/// Returns the core's names for the nodes whose boxes show another name.
fn undrawn_names(present: &Present) -> Vec<String> {
    let board = &present.board;
    let membership = &present.membership;
    let mut names = Vec::new();
    for (slot, card) in board.arrangement.slots().zip(&board.cards) {
        for node in &slot.nodes {
            let own = membership.bare_name(*node);
            let is_drawn = slot.nodes.len() == 1 && card.title.full.contains(&own);
            if !is_drawn && membership.given_name(*node).is_none() {
                names.extend([membership.name(*node), membership.short(*node)]);
            }
        }
    }
    let clients = (membership.servers()..membership.total()).map(NodeId);
    for client in clients.map(|client| membership.short(client)) {
        names.extend((1..10).map(|number| format!("request {number} of {client}")));
    }
    names
}

/// Plays a run, and lists the texts that name what its stage does not show.
fn misnomers(page: &mut Page) -> Vec<String> {
    let mut texts = Vec::from_iter(page.story().into_iter().map(|shown| shown.text));
    let view = &page.state.view;
    let line = view.caption.as_deref();
    texts.extend(line.map(Line::titled));
    texts.extend(line.and_then(|line| line.why.clone()));
    texts.extend(view.stall());
    texts.push(describe(&view.present, None));
    texts.push(view.headline().spoken());
    texts.extend(fitting(&view.scenario).iter().map(|one| one.title.into()));
    let undrawn = undrawn_names(&view.present);
    texts.retain(|text| undrawn.iter().any(|name| has_words(text, name)));
    texts
}

fn opened(system: &str) -> Page {
    let mut page = Page::open("?autoplay=1");
    page.act(Change::System(system.into()));
    page
}

#[test]
fn the_only_node_of_a_role_has_no_number_on_its_card() {
    for system in systems::LISTED {
        let page = opened(system.name);
        let present = &page.state.view.present;
        let lone = present.membership.role_ranges();
        for (_, nodes) in lone.filter(|(_, nodes)| nodes.len() == 1) {
            let node = NodeId(nodes.start);
            let title = &present.board.card(node).expect(system.name).title;
            let is_given = present.membership.given_name(node).is_some();
            let both = [&*title.full, &*title.short].concat();
            let has_number = both.contains(|letter: char| letter.is_ascii_digit());
            assert!(is_given || !has_number, "{}: {title:?}", system.name);
        }
    }
}

#[test]
fn the_caption_has_the_names_of_the_stage_and_the_event_log_has_numbers() {
    let mut page = Page::open("?latency=40&autoplay=1");
    assert_eq!(misnomers(&mut page), [""; 0]);
    let view = &page.state.view;
    let events = view.present.events as usize;
    let log = view.story(|_| true, |story| story.newest(events, 100));
    assert!(log.iter().any(|line| line.text.starts_with("Client 4 ")));
}

#[test]
#[ignore = "slow tier"]
fn every_system_names_nodes_only_as_its_stage_does() {
    let mut faults = Vec::new();
    for system in systems::LISTED {
        let mut found = misnomers(&mut opened(system.name));
        for experiment in fitting(&opened(system.name).state.view.scenario) {
            let mut page = opened(system.name);
            page.act(Change::Experiment(experiment));
            found.extend(misnomers(&mut page));
        }
        faults.extend(found.iter().map(|text| format!("{}: {text}", system.name)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_course_names_nodes_as_the_stage_of_its_step_does() {
    let course = library::course();
    let mut faults = Vec::new();
    for step in course.lessons.iter().flat_map(|entry| &entry.lesson.steps) {
        let scenarios = step.scenarios().unwrap();
        let stages = Vec::from_iter(scenarios.iter().take(2).map(|scenario| {
            let arrangement = open(scenario).visuals().arrangement();
            (scenario, arrangement)
        }));
        for prose in [&step.question, &step.explanation] {
            let text = prose.plain(&Figures::default());
            let mut said = (stages.iter())
                .map(|(scenario, arrangement)| Names::of(scenario, arrangement).sentence(&text));
            // Beside a second run, a name need only be on one of the two stages.
            if !stages.is_empty() && said.all(|renamed| renamed != text) {
                faults.push(format!("{}: {text}", step.name));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
