//! The primer is true: each section's claims hold in its figure, at both ends of the control.
//!
//! The test of the section `{#scale-out}` opens `Figure::of("scale-out")` or its like.

mod failures;
mod figure;
mod ideas;
mod marks;

use super::Page;
use figure::Figure;

const PRIMER: &str = include_str!("../../../../../primer/index.md");
const CLAIMS: [&str; 2] = [
    include_str!("primer/ideas.rs"),
    include_str!("primer/failures.rs"),
];

/// One idea of the primer.
struct Section {
    anchor: &'static str,
    /// The lines below its heading.
    body: &'static str,
}

impl Section {
    /// The queries of its figures.
    fn figures(&self) -> Vec<&'static str> {
        let lines = self.body.lines();
        let queries = lines.filter_map(|line| line.strip_prefix("![](../")?.strip_suffix(')'));
        queries.collect()
    }

    /// The text and the query of each link to the page.
    fn links(&self) -> Vec<(&'static str, &'static str)> {
        let link = |rest: &'static str| {
            let (text, rest) = rest.split_once("](../")?;
            Some((text, rest.split_once(')')?.0)).filter(|_| !text.is_empty())
        };
        self.body.split('[').skip(1).filter_map(link).collect()
    }

    fn words(&self) -> usize {
        let is_prose = |line: &&str| !line.starts_with("![") && !line.starts_with("[Try it");
        let prose = self.body.lines().filter(is_prose);
        prose.flat_map(str::split_whitespace).count()
    }
}

fn sections() -> Vec<Section> {
    let section = |text: &'static str| {
        let (heading, rest) = text.split_once('\n').unwrap();
        let (_, anchor) = heading.split_once("{#").unwrap();
        Section {
            anchor: anchor.trim_end_matches('}'),
            body: rest.split("\n## ").next().unwrap(),
        }
    };
    PRIMER.split("\n### ").skip(1).map(section).collect()
}

fn section(anchor: &str) -> Section {
    let found = sections().into_iter().find(|own| own.anchor == anchor);
    found.unwrap_or_else(|| panic!("the primer has no section {anchor}"))
}

#[test]
fn each_section_has_one_figure_a_test_and_100_to_200_words() {
    assert_eq!(sections().len(), 19);
    for section in sections() {
        let anchor = section.anchor;
        assert_eq!(section.figures().len(), 1, "{anchor}");
        let words = section.words();
        assert!((100..=200).contains(&words), "{anchor}: {words} words");
        let opening = format!("(\"{anchor}\"");
        let is_tested = CLAIMS.iter().any(|tests| tests.contains(&opening));
        assert!(is_tested, "{anchor}: no test holds its claims");
    }
}

#[test]
fn each_figure_says_something_else_when_a_control_moves_from_end_to_end() {
    for Section { anchor, .. } in sections() {
        let controls = Figure::of(anchor).controls();
        assert!(!controls.is_empty(), "{anchor}");
        for name in &controls {
            let ends = Figure::of(anchor).ends(name);
            let [low, high] = ends.map(|value| {
                let figure = Figure::of(anchor).with(name, value);
                format!("{} {}", figure.sentence(), figure.change())
            });
            assert_ne!(low, high, "{anchor}: {name}");
        }
    }
}

#[test]
fn each_section_links_to_a_step_by_its_title() {
    for section in sections() {
        let mut steps = 0;
        for (text, query) in section.links() {
            let mut page = Page::open(query);
            page.settle();
            assert_eq!(page.notice(), "", "{query}");
            let Some(title) = text.strip_prefix("Try it: ") else {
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
