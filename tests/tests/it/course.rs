//! The built-in course's claims match its runs, and its chapters have the required structure.

mod generate;
mod plots;
mod stored;

use quorumscope_course::glossary;
use quorumscope_course::lesson::{Choice, Figures, Lesson, Node, Prose, Step, Tag, Task, check};
use quorumscope_course::library;
use quorumscope_systems::presets;
use std::rc::Rc;

fn chapters() -> Vec<Rc<Lesson>> {
    let entries = library::course().lessons.into_iter();
    entries.map(|entry| entry.lesson).collect()
}

fn steps() -> Vec<Rc<Step>> {
    chapters()
        .iter()
        .flat_map(|chapter| chapter.steps.clone())
        .collect()
}

fn retired() -> Lesson {
    Lesson::parse(include_str!("../../../course/retired.md")).expect("it is a lesson")
}

/// Returns the name of a chapter's file in `course/`.
fn file_of(chapter: &Lesson) -> String {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../course"));
    let file = folder.expect("the folder exists").flatten().find(|entry| {
        std::fs::read_to_string(entry.path()).ok().as_deref() == library::source(&chapter.id)
    });
    let name = file.expect("the chapter has a file").file_name();
    name.to_string_lossy().into()
}

fn words(text: &Prose) -> usize {
    text.plain(&Figures::default()).split_whitespace().count()
}

fn options(step: &Step) -> &[Choice] {
    match &step.task {
        Task::Choice(options) => options,
        _ => &[],
    }
}

#[test]
#[ignore = "slow tier"]
fn every_claim_figure_and_solution_holds_over_twenty_seeds() {
    let mut found = Vec::new();
    for chapter in chapters() {
        for diagnostic in check::lesson(&chapter, check::SEEDS) {
            let line = diagnostic.error.position.map_or(0, |at| at.line);
            found.push(format!(
                "course/{}:{line}: {}",
                file_of(&chapter),
                diagnostic.message()
            ));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_course_file_lists_every_chapter() {
    let mut listed: Vec<_> = chapters()
        .iter()
        .map(|chapter| chapter.id.clone())
        .collect();
    listed.sort();
    assert_eq!(listed, library::identifiers().collect::<Vec<_>>());
}

#[test]
fn chapters_are_read_by_topic_and_keep_their_numbers() {
    let course = library::course();
    let id = |index: usize| course.lessons[index].lesson.id.as_str();
    for (number, expected) in [
        ("1", "one-service"),
        ("12", "pbft"),
        ("15", "challenges"),
        ("22", "paxos"),
        ("23", "rpc"),
        ("26", "chord"),
        ("27", "gossip"),
        ("29", "nakamoto"),
        ("30", "accountability"),
    ] {
        assert_eq!(course.find(number).map(id), Some(expected));
    }
    let links = include_str!("../../../course/index.md").lines();
    let listed = links.filter_map(|line| line.split_once("](")?.1.strip_suffix(')'));
    let file = |index: usize| file_of(&course.lessons[index].lesson);
    assert!(course.reading_order().into_iter().map(file).eq(listed));
    let numbers = course
        .reading_order()
        .into_iter()
        .map(|index| course.reading_number(index));
    assert!(numbers.eq(1..=course.lessons.len()));
    let after = |name| course.after(course.find(name).unwrap()).map(id);
    assert_eq!(
        [after("lost-late-cut"), after("questions")],
        [Some("rpc"), None]
    );
}

#[test]
fn a_chapter_opens_with_a_run_asks_in_every_step_and_ends_with_key_points() {
    for chapter in chapters() {
        let id = &chapter.id;
        let defines = |node: &&Node| matches!(node, Node::Element(Tag::Term(_), _));
        assert!(chapter.introduction.nodes().iter().any(defines), "{id}");
        assert!(
            !chapter.opens_with_introduction() && !chapter.steps[0].runs.is_empty(),
            "{id}"
        );
        assert!(
            words(&chapter.key_points) > 30 && words(&chapter.instructor_notes) > 15,
            "{id}"
        );
        assert!(
            !chapter.summary.is_empty() && chapter.minutes.is_some(),
            "{id}"
        );
        assert!(
            chapter
                .steps
                .iter()
                .all(|step| !matches!(step.task, Task::Read)),
            "{id}"
        );
        assert!(matches!(
            chapter.step(&format!("{id}.words")).unwrap().task,
            Task::OwnWords
        ));
    }
}

#[test]
fn links_between_chapters_and_from_the_glossary_lead_somewhere() {
    for chapter in library::identifiers() {
        for link in library::source(chapter)
            .unwrap()
            .split("](chapter:")
            .skip(1)
        {
            let (id, _) = link.split_once(')').unwrap();
            assert!(library::source(id).is_some(), "{chapter} links to {id}");
        }
    }
    let untaught = glossary::terms().filter(|term| {
        let text = term
            .chapter
            .map(|id| library::source(id).unwrap().to_lowercase());
        let named = |text: &str| term.names().any(|name| text.contains(&name.to_lowercase()));
        text.is_some_and(|text| !named(&text) && !text.contains(&format!("(term:{})", term.id)))
    });
    let untaught: Vec<_> = untaught.map(|term| (term.id, term.chapter)).collect();
    assert_eq!(untaught, []);
}

#[test]
fn pbft_is_not_used_before_byzantine_failures_are_the_point() {
    for chapter in chapters().iter().take_while(|chapter| chapter.id != "pbft") {
        for step in &chapter.steps {
            let runs = step.scenarios().unwrap();
            let mut pbft = runs.iter().filter(|run| run.spec.name == "pbft");
            let has_byzantine = |run: &quorumscope_engine::scenario::Scenario| {
                run.script
                    .iter()
                    .any(|action| action.fault.name == "corrupt")
            };
            assert!(pbft.all(has_byzantine), "{}", step.name);
        }
    }
}

#[test]
fn neither_place_nor_length_gives_the_correct_option_away() {
    let mut places = [0; 3];
    let mut longest = 0;
    for step in steps().iter().filter(|step| !options(step).is_empty()) {
        let options = options(step);
        assert_eq!(options.len(), 3, "{}", step.name);
        let correct = options.iter().position(|option| option.correct).unwrap();
        let length = |index: usize| options[index].text.plain(&Figures::default()).len();
        places[correct] += 1;
        longest +=
            u32::from((0..3).all(|index| index == correct || length(index) < length(correct)));
    }
    let all: u32 = places.iter().sum();
    assert!(places.iter().all(|count| count * 4 >= all), "{places:?}");
    assert!(longest * 5 <= all * 2, "{longest} of {all}");
}

#[test]
fn a_step_fits_its_panel_and_each_topic_has_one_chapter() {
    for step in steps() {
        let counts = [words(&step.question), words(&step.explanation)];
        assert!(
            counts.iter().all(|count| (3..=130).contains(count)),
            "{}: {counts:?}",
            step.name
        );
    }
    let mut topics: Vec<_> = chapters()
        .iter()
        .flat_map(|chapter| chapter.topics.clone())
        .collect();
    topics.sort();
    let repeated: Vec<_> = topics
        .windows(2)
        .filter(|pair| pair[0] == pair[1])
        .collect();
    assert!(repeated.is_empty(), "{repeated:?}");
}

#[test]
fn the_syllabus_names_every_chapter_and_only_presets_that_exist() {
    let syllabus = include_str!("../../../docs/guides/syllabus.md");
    let course = library::course();
    for (index, chapter) in chapters().into_iter().enumerate() {
        let number = course.reading_number(index);
        let link = format!(
            "{number}. [{}](../../course/{})",
            chapter.title,
            file_of(&chapter)
        );
        assert!(syllabus.contains(&link), "{link}");
    }
    let rows = syllabus.lines().filter(|line| line.starts_with('|'));
    for preset in rows.flat_map(|row| row.split('`').skip(1).step_by(2)) {
        assert!(presets::find(preset).is_some(), "{preset}");
    }
}
