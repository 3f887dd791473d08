//! What the ranking knows of everything that can be found: its names, its text and its systems.

use super::sentence::Hit;
use super::stems::Analyzer;
use super::{Entry, entries};
use crate::chapters;
use crate::curriculum::Curriculum;
use crate::glossary::questions::{QUESTIONS, Question};
use crate::glossary::terms;
use quorumscope_engine::text::language::t;
use quorumscope_systems::{LISTED, Listed};

/// The stems of a name, in order.
pub(super) type Name = Vec<String>;

pub(super) struct Document {
    pub(super) hit: Hit,
    pub(super) names: Vec<Name>,
    /// The names of a term that have one stem, each with its stop words, such as "up" in "scale up".
    short_names: Vec<(Name, Vec<String>)>,
    /// The distinct stems of those names.
    pub(super) title: Vec<String>,
    pub(super) text: Vec<String>,
    /// The systems that it is about.
    pub(super) systems: Vec<&'static str>,
}

/// The names by which a text can refer to each system.
pub(super) struct SystemNames(Vec<(&'static str, Vec<Name>)>);

impl SystemNames {
    /// The parts of each title, and what the glossary also calls them.
    pub(super) fn new(analyzer: &Analyzer) -> Self {
        let glossary = Vec::from_iter(terms().map(|term| analyzer.in_both(term.names())));
        Self(Vec::from_iter(LISTED.iter().map(|system| {
            let title = system.title.trim_end_matches(" consensus");
            let parts = title
                .split(['(', ')', ':'])
                .flat_map(|part| part.split(" and "));
            let own = analyzer.in_both(parts.chain([system.title]));
            let terms = glossary
                .iter()
                .filter(|names| names.iter().any(|name| own.contains(name)));
            (system.name, terms.flatten().chain(&own).cloned().collect())
        })))
    }

    /// The systems that have a name for which `occurs` holds.
    pub(super) fn named(&self, occurs: impl Fn(&Name) -> bool) -> Vec<&'static str> {
        self.0
            .iter()
            .filter_map(|(system, names)| names.iter().any(&occurs).then_some(*system))
            .collect()
    }

    fn mentioned_in(&self, stems: &[String]) -> Vec<&'static str> {
        self.named(|name| stems.windows(name.len()).any(|part| part == name))
    }
}

impl Document {
    fn new(hit: Hit, names: Vec<Name>, text: Vec<String>, systems: Vec<&'static str>) -> Self {
        let mut title = names.concat();
        title.sort();
        title.dedup();
        Self {
            hit,
            names,
            short_names: Vec::new(),
            title,
            text,
            systems,
        }
    }

    /// Whether a query with the stems of a name and these stop words has all of that name.
    pub(super) fn is_whole(&self, name: &Name, given: &[String]) -> bool {
        let mut spellings = self
            .short_names
            .iter()
            .filter(|(own, _)| own == name)
            .peekable();
        spellings.peek().is_none()
            || spellings.any(|(_, needed)| needed.iter().all(|word| given.contains(word)))
    }

    fn of_entry(entry: Entry, analyzer: &Analyzer, systems: &SystemNames) -> Self {
        let (title, description) = entry.texts();
        let owner = |preset| {
            LISTED
                .iter()
                .find(|system| system.presets.contains(&preset))
        };
        let (names, heading, system): (_, _, Option<&Listed>) = match entry {
            Entry::Term(term) => (term.names().collect(), "", term.preset.and_then(owner)),
            Entry::Preset(system, preset) => (vec![title], preset.chapter.title(), Some(system)),
            Entry::System(system) | Entry::Setting(system, _) => (vec![title], "", Some(system)),
            Entry::Chapter(_) => (vec![title], "", None),
        };
        let (names, text) = (
            analyzer.in_both(names),
            analyzer.in_both([description]).concat(),
        );
        let systems = system.map_or_else(
            || systems.mentioned_in(&names.concat()),
            |system| vec![system.name],
        );
        let mut document = Self::new(Hit::Related(entry), names, text, systems);
        if let Entry::Term(term) = entry {
            let both = |name| [(name, analyzer.english), (t(name), analyzer.own)];
            for (name, stemmer) in term.names().flat_map(both) {
                let stems = analyzer.stems(name, stemmer);
                if stems.len() == 1 {
                    document
                        .short_names
                        .push((stems, analyzer.stop_words_in(name)));
                }
            }
        }
        // Under its heading, a preset that "crashes" a node is also about a "failure".
        let heading = analyzer.in_both([heading]).concat();
        if heading.iter().any(|stem| document.title.contains(stem)) {
            document.title.extend(heading);
        }
        document
    }

    fn of_question(
        question: &'static Question,
        analyzer: &Analyzer,
        systems: &SystemNames,
    ) -> Self {
        let (names, text) = (
            analyzer.in_both([question.asks]),
            analyzer.in_both([question.keywords]).concat(),
        );
        let systems = systems.mentioned_in(&[names.concat(), text.clone()].concat());
        Self::new(Hit::Question(question), names, text, systems)
    }
}

/// All documents. The page has only the titles of the course's steps, so a step's text is the title of
/// its chapter.
pub(super) fn all(
    analyzer: &Analyzer,
    systems: &SystemNames,
    course: Option<&Curriculum>,
) -> Vec<Document> {
    let mut all =
        Vec::from_iter(entries().map(|entry| Document::of_entry(entry, analyzer, systems)));
    all.extend(
        QUESTIONS
            .iter()
            .map(|question| Document::of_question(question, analyzer, systems)),
    );
    for (chapter, entry) in course
        .iter()
        .flat_map(|course| course.lessons.iter().enumerate())
    {
        let around = analyzer.stems(&entry.lesson.title, analyzer.own);
        let is_own = |document: &&mut Document| matches!(document.hit, Hit::Related(Entry::Chapter(index)) if chapters::LISTED[index].name == entry.lesson.id);
        if let Some(own) = all.iter_mut().find(is_own) {
            let topics = Vec::from_iter(
                entry
                    .lesson
                    .topics
                    .iter()
                    .map(|topic| analyzer.stems(topic, analyzer.own)),
            );
            own.text.extend(topics.concat());
            own.names
                .extend(topics.into_iter().filter(|topic| topic.len() > 1));
        }
        let about = systems.mentioned_in(&around);
        for (index, step) in entry.lesson.steps.iter().enumerate() {
            if QUESTIONS
                .iter()
                .all(|question| t(question.asks) != step.title)
            {
                let names = vec![analyzer.stems(&step.title, analyzer.own)];
                all.push(Document::new(
                    Hit::Step(chapter, index),
                    names,
                    around.clone(),
                    about.clone(),
                ));
            }
        }
    }
    all
}
