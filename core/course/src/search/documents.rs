//! Builds the documents that the sentence search ranks.
//!
//! Everything that can be found becomes a [`SearchDocument`]: terms, systems, presets, settings,
//! chapters, steps, common questions, sections of the primer and the site's other pages. A document
//! holds the stems of its names and its text, and the systems that it is about.
//!
//! A document may also borrow names. For example, a preset takes the names of the glossary terms
//! that it shows, so that a search for a term finds its example too.

use super::companions::Companion;
use super::primer::{self, PrimerSection};
use super::sentence::Hit;
use super::stems::Analyzer;
use super::{SearchEntry, entries, words};
use crate::chapters;
use crate::curriculum::Curriculum;
use crate::glossary::questions::{QUESTIONS, Question};
use crate::glossary::{Term, terms};
use quorumscope_engine::registry;
use quorumscope_engine::text;
use quorumscope_engine::text::language::t;
use quorumscope_systems::{LISTED, Listed};

/// The stems of a name, in order.
pub(super) type Name = Vec<String>;

/// A possible result of the search, with the stems by which it can be found.
pub(super) struct SearchDocument {
    pub(super) hit: Hit,
    pub(super) names: Vec<Name>,
    /// The names of a term that have only one stem, each with its stop words, such as "up" in
    /// "scale up".
    short_names: Vec<(Name, Vec<String>)>,
    /// The distinct stems of the document's own names.
    title: Vec<String>,
    /// The stems of a description, or of a section's prose.
    text: Vec<String>,
    /// The stems of other words by which people ask for the document.
    keywords: Vec<String>,
    /// A term's definition or a section's prose with the stop words, as [`wording`] writes them.
    pub(super) wording: String,
    /// The systems that the document is about.
    pub(super) systems: Vec<&'static str>,
    /// Whether the document is a preset that introduces a topic: a demo, a figure of the primer, or
    /// the first preset of its system.
    pub(super) is_simplest: bool,
}

/// The names by which a text can refer to each system.
pub(super) struct SystemNames(Vec<(&'static str, Vec<Name>)>);

impl SystemNames {
    /// Collects each system's names: the parts of its title, and the glossary's synonyms for those
    /// parts.
    pub(super) fn new(analyzer: &Analyzer) -> Self {
        let glossary = Vec::from_iter(terms().map(|term| analyzer.in_both(term.names())));
        Self(Vec::from_iter(LISTED.iter().map(|system| {
            let title = system.title.trim_end_matches(" consensus");
            let parts = title
                .split(['(', ')', ':'])
                .flat_map(|part| part.split(" and "));
            let title_names = analyzer.in_both(parts.chain([system.title]));
            let terms = glossary
                .iter()
                .filter(|names| names.iter().any(|name| title_names.contains(name)));
            (
                system.name,
                terms.flatten().chain(&title_names).cloned().collect(),
            )
        })))
    }

    /// Returns the systems that have a name for which `occurs` holds.
    pub(super) fn named(&self, occurs: impl Fn(&Name) -> bool) -> Vec<&'static str> {
        self.0
            .iter()
            .filter_map(|(system, names)| names.iter().any(&occurs).then_some(*system))
            .collect()
    }

    /// Returns whether a stem is the last word of a system's name, as "clock" is in "Logical
    /// clocks".
    pub(super) fn has_noun(&self, stem: &String) -> bool {
        let mut names = self.0.iter().flat_map(|(_, names)| names);
        names.any(|name| name.last() == Some(stem))
    }

    fn of(&self, system: &Listed) -> impl Iterator<Item = &Name> {
        let matching = self.0.iter().filter(|(name, _)| *name == system.name);
        matching.flat_map(|(_, names)| names)
    }

    /// Returns the systems whose names occur in a sequence of stems.
    fn mentioned_in(&self, stems: &[String]) -> Vec<&'static str> {
        self.named(|name| stems.windows(name.len()).any(|part| part == name))
    }
}

impl SearchDocument {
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
            keywords: Vec::new(),
            wording: String::new(),
            systems,
            is_simplest: false,
        }
    }

    /// Returns the four fields for the index: title, description, keywords and prose.
    pub(super) fn fields(&self) -> [&[String]; 4] {
        match self.hit {
            Hit::Primer(_) => [&self.title, &[], &self.keywords, &self.text],
            _ => [&self.title, &self.text, &self.keywords, &[]],
        }
    }

    /// Adds the names of what the document shows. Their stems become keywords, which count for less
    /// than the title.
    fn borrow_names<'a>(&mut self, names: impl IntoIterator<Item = &'a Name>) {
        for name in names {
            for stem in name {
                if !self.keywords.contains(stem) {
                    self.keywords.push(stem.clone());
                }
            }
            self.names.push(name.clone());
        }
    }

    /// Returns whether a query that has the stems of `name` also has the stop words that belong to
    /// that name. `given` holds the query's stop words.
    pub(super) fn is_whole(&self, name: &Name, given: &[String]) -> bool {
        let mut spellings = self
            .short_names
            .iter()
            .filter(|(short_name, _)| short_name == name)
            .peekable();
        spellings.peek().is_none()
            || spellings.any(|(_, needed)| needed.iter().all(|word| given.contains(word)))
    }

    /// Builds the document of a term, a system, a preset, a setting or a chapter.
    fn of_entry(entry: SearchEntry, analyzer: &Analyzer, systems: &SystemNames) -> Self {
        let (title, description) = entry.texts();
        let (names, heading, system): (_, _, Option<&Listed>) = match entry {
            SearchEntry::Term(term) => (term.names().collect(), "", term.preset.and_then(owner)),
            SearchEntry::Preset(system, preset) => {
                (vec![title], preset.chapter.title(), Some(system))
            }
            SearchEntry::System(system) | SearchEntry::Setting(system, _) => {
                (vec![title], "", Some(system))
            }
            SearchEntry::Chapter(_) => (vec![title], "", None),
        };
        let names = analyzer.in_both(names);
        let text = analyzer.in_both([description]).concat();
        let systems = system.map_or_else(
            || systems.mentioned_in(&names.concat()),
            |system| vec![system.name],
        );
        let mut document = Self::new(Hit::Related(entry), names, text, systems);
        // A term also records its definition word for word, and the stop words of its names with a
        // single stem.
        if let SearchEntry::Term(term) = entry {
            document.wording = wording(&words::normalized_words(t(description)));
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
        // If a preset's title shares a stem with its heading in the gallery, it takes the whole
        // heading. A preset that "crashes" a node is then also about a "failure".
        let heading = analyzer.in_both([heading]).concat();
        if heading.iter().any(|stem| document.title.contains(stem)) {
            document.title.extend(heading);
        }
        document
    }

    fn of_companion(companion: Companion, analyzer: &Analyzer) -> Self {
        let synonyms = [companion.synonyms(), t(companion.synonyms())];
        let synonyms = synonyms.into_iter().flat_map(|list| list.split(','));
        let mut names = analyzer.in_both([companion.title()]);
        for synonym in synonyms {
            names.push(analyzer.stems(synonym, analyzer.english));
            names.push(analyzer.stems(synonym, analyzer.own));
        }
        let text = analyzer.in_both([companion.description()]).concat();
        Self::new(Hit::Companion(companion), names, text, Vec::new())
    }

    fn of_question(
        question: &'static Question,
        analyzer: &Analyzer,
        systems: &SystemNames,
    ) -> Self {
        let names = analyzer.in_both([question.text]);
        let keywords = analyzer.in_both([question.keywords]).concat();
        let systems = systems.mentioned_in(&[names.concat(), keywords.clone()].concat());
        Self {
            keywords,
            ..Self::new(Hit::Question(question), names, Vec::new(), systems)
        }
    }
}

/// Joins words with a space on each side, so that one wording contains another only as whole words.
pub(super) fn wording(words: &[String]) -> String {
    format!(" {} ", words.join(" "))
}

/// Returns the system that has the preset with this name.
fn owner(preset: &'static str) -> Option<&'static Listed> {
    LISTED
        .iter()
        .find(|system| system.presets.contains(&preset))
}

/// Returns the glossary terms among these documents, with their names.
fn glossary(documents: &[SearchDocument]) -> Vec<(&'static Term, Vec<Name>)> {
    let terms = documents.iter().filter_map(|document| match document.hit {
        Hit::Related(SearchEntry::Term(term)) => Some((term, document.names.clone())),
        _ => None,
    });
    terms.collect()
}

/// Gives each preset the names of the terms, the system and the topic of which it is the simplest
/// example.
fn name_presets(documents: &mut [SearchDocument], analyzer: &Analyzer, systems: &SystemNames) {
    let glossary = glossary(documents);
    let primer_presets = Vec::from_iter(primer::sections().filter_map(PrimerSection::preset));
    for document in documents {
        let Hit::Related(SearchEntry::Preset(system, preset)) = document.hit else {
            continue;
        };
        let shown_terms = glossary
            .iter()
            .filter(|(term, _)| term.preset == Some(preset.name));
        document.borrow_names(shown_terms.flat_map(|(_, names)| names));
        let is_first = system.presets.first() == Some(&preset.name);
        if is_first {
            document.names.extend(systems.of(system).cloned());
        }
        let is_demo = registry::system(system.name)
            .demos()
            .iter()
            .any(|demo| demo.name == preset.name);
        document.is_simplest = is_first || is_demo || primer_presets.contains(&preset.name);
        // A title such as "Caching: the readers are far away" begins with its topic.
        for (title, stemmer) in [
            (preset.title, analyzer.english),
            (t(preset.title), analyzer.own),
        ] {
            if let Some((topic, _)) = title.split_once(": ")
                && document.is_simplest
            {
                document.names.push(analyzer.stems(topic, stemmer));
            }
        }
    }
}

/// Builds the documents of the primer and its sections. The page has translations of their headings
/// only, so a section also takes the names that the glossary has for its terms.
fn of_primer(
    entries: &[SearchDocument],
    analyzer: &Analyzer,
    systems: &SystemNames,
) -> Vec<SearchDocument> {
    let glossary = glossary(entries);
    let opening = primer::opening();
    let names = analyzer.in_both([opening.heading, text!("Primer"), text!("Introduction")]);
    let mut documents = vec![SearchDocument::new(
        Hit::Primer(opening),
        names,
        Vec::new(),
        Vec::new(),
    )];
    let mut pending_question = None;
    for section in primer::sections() {
        let mut names = analyzer.in_both(section.label().into_iter().chain([section.heading]));
        names.extend(
            section
                .terms()
                .map(|term| analyzer.stems(term, analyzer.english)),
        );
        let section_terms = glossary.iter().filter(|(term, documents)| {
            term.is_shown_in(section) || documents.iter().any(|name| names.contains(name))
        });
        let synonyms = Vec::from_iter(section_terms.flat_map(|(_, documents)| documents));
        // If a section ends with a question, the next section answers it. So move the question
        // there.
        let mut sentences = Vec::from_iter(section.sentences());
        let closing_question = sentences.pop_if(|last| last.ends_with('?'));
        sentences.extend(std::mem::replace(&mut pending_question, closing_question));
        let prose = sentences.join(" ");
        let text = analyzer.stems(&prose, analyzer.english);
        let mut related_systems = systems.mentioned_in(&names.concat());
        related_systems.extend(section.preset().and_then(owner).map(|system| system.name));
        let mut document = SearchDocument::new(Hit::Primer(section), names, text, related_systems);
        document.wording = wording(&words::normalized_words(&prose));
        document.borrow_names(synonyms);
        documents.push(document);
    }
    documents
}

/// Builds all documents. The page has only the titles of the course's steps, so the title of a
/// step's chapter serves as the step's text.
pub(super) fn all(
    analyzer: &Analyzer,
    systems: &SystemNames,
    course: Option<&Curriculum>,
) -> Vec<SearchDocument> {
    let mut documents =
        Vec::from_iter(entries().map(|entry| SearchDocument::of_entry(entry, analyzer, systems)));
    documents.extend(
        QUESTIONS
            .iter()
            .map(|question| SearchDocument::of_question(question, analyzer, systems)),
    );
    name_presets(&mut documents, analyzer, systems);
    documents.extend(of_primer(&documents, analyzer, systems));
    documents
        .extend(Companion::ALL.map(|companion| SearchDocument::of_companion(companion, analyzer)));
    // Add each chapter's topics to its document, and add a document for each of its steps.
    for (chapter, entry) in course
        .iter()
        .flat_map(|course| course.lessons.iter().enumerate())
    {
        let chapter_title = analyzer.stems(&entry.lesson.title, analyzer.own);
        let is_this_chapter = |document: &&mut SearchDocument| matches!(document.hit, Hit::Related(SearchEntry::Chapter(index)) if chapters::LISTED[index].name == entry.lesson.id);
        if let Some(chapter_document) = documents.iter_mut().find(is_this_chapter) {
            let topics = Vec::from_iter(
                entry
                    .lesson
                    .topics
                    .iter()
                    .map(|topic| analyzer.stems(topic, analyzer.own)),
            );
            chapter_document.text.extend(topics.concat());
            chapter_document
                .names
                .extend(topics.into_iter().filter(|topic| topic.len() > 1));
        }
        let related_systems = systems.mentioned_in(&chapter_title);
        for (index, step) in entry.lesson.steps.iter().enumerate() {
            // Skip a step whose title is a common question, which already has a document.
            if QUESTIONS
                .iter()
                .all(|question| t(question.text) != step.title)
            {
                let names = vec![analyzer.stems(&step.title, analyzer.own)];
                documents.push(SearchDocument::new(
                    Hit::Step(chapter, index),
                    names,
                    chapter_title.clone(),
                    related_systems.clone(),
                ));
            }
        }
    }
    documents
}
