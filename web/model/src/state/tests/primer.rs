//! Tests that the primer is true: each section's claims hold in its figure, at both ends of the
//! control.
//!
//! For example, the test of the section `{#scale-out}` opens `RestingFigure::of("scale-out")` or a
//! variant of it.

mod combinations;
mod endings;
mod failures;
mod figure;
mod ideas;
mod marks;
mod orders;
mod pictures;
mod slides;

use super::Page;
use figure::RestingFigure;
use quorumscope_course::search::primer::{PrimerLine, PrimerSection, opening, sections};

const CLAIMS: [&str; 3] = [
    include_str!("primer/ideas.rs"),
    include_str!("primer/failures.rs"),
    include_str!("primer/slides.rs"),
];

/// Returns the text and the query of each link from a section to the page.
fn links(section: PrimerSection) -> Vec<(&'static str, &'static str)> {
    let inline = |rest: &'static str| {
        let (text, rest) = rest.split_once("](")?;
        Some((text, rest.split_once(')')?.0))
    };
    let all = section.blocks().flat_map(|block| match block {
        PrimerLine::Step { label, link } => vec![(label, link)],
        PrimerLine::Paragraph(text) => text.split('[').skip(1).filter_map(inline).collect(),
        _ => Vec::new(),
    });
    all.filter_map(|(text, link)| Some((text, link.strip_prefix("../")?)))
        .collect()
}

fn words(section: PrimerSection) -> usize {
    let count = |block| match block {
        PrimerLine::Paragraph(text) => text.split_whitespace().count(),
        _ => 0,
    };
    section.blocks().map(count).sum()
}

fn section(anchor: &str) -> PrimerSection {
    let found = sections()
        .chain([opening()])
        .find(|own| own.anchor == anchor);
    found.unwrap_or_else(|| panic!("the primer has no section {anchor}"))
}

#[test]
fn each_section_has_one_figure_a_test_and_80_to_200_words() {
    assert_eq!(sections().count(), 36);
    for section in sections() {
        let anchor = section.anchor;
        assert_eq!(section.figures().count(), 1, "{anchor}");
        let words = words(section);
        assert!((80..=200).contains(&words), "{anchor}: {words} words");
        let opening = format!("(\"{anchor}\"");
        let is_tested = CLAIMS.iter().any(|tests| tests.contains(&opening));
        assert!(is_tested, "{anchor}: no test holds its claims");
    }
}

#[test]
fn the_text_takes_about_twenty_minutes() {
    const WORDS_PER_MINUTE: usize = 210;
    let total: usize = sections().chain([opening()]).map(words).sum();
    assert!(total <= 20 * WORDS_PER_MINUTE, "{total} words");
}

#[test]
fn the_first_figure_stands_under_at_most_60_words() {
    let [PrimerLine::Paragraph(text), PrimerLine::Figure { .. }, ..] =
        Vec::from_iter(opening().blocks())[..]
    else {
        panic!("one paragraph stands before the first figure");
    };
    let above = format!("{} {text}", opening().heading);
    assert!(above.split_whitespace().count() <= 60);
}

#[test]
fn each_figure_says_something_else_when_a_control_moves_from_end_to_end() {
    for PrimerSection { anchor, .. } in sections() {
        let controls = RestingFigure::of(anchor).controls();
        let pressed = RestingFigure::of(anchor).pressed();
        assert!(!controls.is_empty() || pressed.is_some(), "{anchor}");
        for name in &controls {
            // A control such as read repair may matter only once the figure has moved another
            // control.
            let ends = RestingFigure::of(anchor).ends(name);
            let [low, high] = ends.map(|value| {
                let figure = RestingFigure::before_moving(anchor, name).with(name, value);
                format!(
                    "{} {} {:?}",
                    figure.sentence(),
                    figure.change(),
                    figure.verdicts()
                )
            });
            assert_ne!(low, high, "{anchor}: {name}");
        }
    }
}

#[test]
fn each_section_links_to_a_step_by_its_title() {
    for section in sections() {
        let mut steps = 0;
        for (text, query) in links(section) {
            let mut page = Page::open(query);
            page.settle();
            assert_eq!(page.notice(), "", "{query}");
            let Some(title) = text.strip_prefix("Test yourself: ") else {
                continue;
            };
            let study = page.state.view.ui.place.study.as_ref();
            let step = study.and_then(|study| study.step());
            let found = step.map(|step| step.title.to_lowercase());
            assert_eq!(found, Some(title.to_lowercase()), "{query}");
            steps += 1;
        }
        assert_eq!(steps, 1, "{}", section.anchor);
    }
}
