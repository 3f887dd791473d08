//! The search for a whole sentence: it also finds common questions and the steps of the course, and
//! falls back to single words.

use super::{Entry, Indexed, MAX_QUERY, Match, Phrase, entries, find_in, is_typo, words};
use crate::curriculum::Curriculum;
use crate::glossary::questions::{QUESTIONS, Question};
use quorumscope_engine::text;
use quorumscope_engine::text::language::t;
use std::cmp::Reverse;

/// Words of a sentence that say nothing about its topic. A translation lists those of its language.
const STOP_WORDS: &str = text!(
    "a about actually after all also an and any are as at be but by can cannot \
    could did do does doesn don even for from get happen has have how i if in instead is isn it its \
    just many me my need needed no not of on only or really s should so t than that the their them \
    then there they this to up use was we what when where whether which while who why will with \
    would you"
);
/// The weight of a word that only one question has.
const UNIQUE: usize = 60;
/// Words that many questions share, such as "replica", do not add up to an answer.
const MIN_SCORE: usize = UNIQUE * 2 / 3;
const MAX_QUESTIONS: usize = 3;
const MAX_STEPS: usize = 5;
/// Two words with this many equal first letters count as forms of one.
const STEM: usize = 5;

/// Something that the search for a sentence finds.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Hit {
    /// An entry that matches the whole query.
    Entry(Entry, Match),
    /// An entry that matches only some of its words.
    Related(Entry),
    /// A common question.
    Question(&'static Question),
    /// A step of the course, by the indices of its chapter and of itself.
    Step(usize, usize),
}

/// Everything that a query finds, best first. Steps are found only if the `course` is given.
#[must_use]
pub fn find(query: &str, course: Option<&Curriculum>) -> Vec<Hit> {
    let query: String = query.chars().take(MAX_QUERY).collect();
    let (index, asked) = (
        Vec::from_iter(entries().map(Indexed::new)),
        topic_words(&query),
    );
    let whole = find_in(index.iter(), &query);
    let by_name = whole.partition_point(|it| it.1 >= Match::Partial);
    // One word asks for a name. More are a sentence, unless they are themselves a name.
    let leading = if asked.len() > 1 {
        by_name.min(1)
    } else {
        by_name
    };
    let entry = |&(entry, how): &(Entry, Match)| Hit::Entry(entry, how);
    let questions = questions(&asked);
    let mut steps = course.map_or_else(Vec::new, |it| steps(&asked, it, &questions));
    steps.truncate(MAX_STEPS);
    let mut hits = Vec::from_iter(whole[..leading].iter().map(entry));
    hits.extend(questions.into_iter().map(Hit::Question));
    hits.extend(whole[leading..by_name].iter().map(entry).chain(steps));
    hits.extend(whole[by_name..].iter().map(entry));
    if hits.is_empty() {
        return related(&index, &asked);
    }
    hits
}

/// The distinct words of a text without its stop words. "3f + 1" is one word, and not "f + 1".
fn topic_words(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for word in words::of(text) {
        let is_count =
            |it: &str| ["f", "m", "t"].contains(&it.trim_start_matches(char::is_numeric));
        match all.last_mut() {
            Some(last) if word == "1" && is_count(last) => last.push_str("+1"),
            _ => all.push(word),
        }
    }
    let mut seen = words::of(&[STOP_WORDS, t(STOP_WORDS)].join(" "));
    all.retain(|word| {
        let is_new = !seen.contains(word);
        seen.push(word.clone());
        is_new
    });
    all
}

fn has(own: &[String], word: &str) -> bool {
    let stem = word.get(..STEM);
    // In a word as short as "round", one typo would make it "bound".
    let is_form = |own: &str| {
        stem.is_some_and(|it| own.starts_with(it)) || word.len() > STEM && is_typo(own, word)
    };
    own.iter().any(|own| own == word || is_form(own))
}

/// The questions that share most with the query. A word weighs less the more questions have it.
fn questions(asked: &[String]) -> Vec<&'static Question> {
    let text = |it: &Question| [it.asks, t(it.asks), it.keywords, t(it.keywords)].join(" ");
    let own = Vec::from_iter(QUESTIONS.iter().map(|it| topic_words(&text(it))));
    let weight = |word: &String| UNIQUE / own.iter().filter(|it| has(it, word)).count();
    let rated = QUESTIONS.iter().zip(&own).filter_map(|(question, own)| {
        let shared = Vec::from_iter(asked.iter().filter(|word| has(own, word)));
        let is_enough = shared.len() >= asked.len().min(2) && shared.len() * 3 >= asked.len();
        let score: usize = shared.into_iter().map(weight).sum();
        (is_enough && score >= MIN_SCORE).then_some((Reverse(score), question))
    });
    let mut rated = Vec::from_iter(rated);
    rated.sort_by_key(|it| it.0);
    rated
        .into_iter()
        .take(MAX_QUESTIONS)
        .map(|it| it.1)
        .collect()
}

/// The steps whose titles, with those of their chapters, have all words. `found` are not repeated.
fn steps(asked: &[String], course: &Curriculum, found: &[&Question]) -> Vec<Hit> {
    let mut hits = Vec::new();
    for chapter in course.reading_order() {
        let lesson = &course.lessons[chapter].lesson;
        let around = words::of(&lesson.title);
        for (index, step) in lesson.steps.iter().enumerate() {
            let own = words::of(&step.title);
            if asked.iter().any(|word| has(&own, word))
                && asked
                    .iter()
                    .all(|word| has(&own, word) || has(&around, word))
                && !found.iter().any(|it| t(it.asks) == step.title)
            {
                hits.push(Hit::Step(chapter, index));
            }
        }
    }
    hits
}

/// The entries that match single words, or two joined as in "cloud front". Rare words weigh most.
fn related(index: &[Indexed], asked: &[String]) -> Vec<Hit> {
    let joined = asked.windows(2).map(<[String]>::concat);
    let mut scores = vec![0; index.len()];
    for word in asked
        .iter()
        .cloned()
        .chain(joined)
        .filter(|it| it.len() > 2)
    {
        let phrase = Phrase::new(&word);
        let rated = index.iter().enumerate();
        let rated = Vec::from_iter(rated.filter_map(|(at, it)| Some((at, it.rate(&phrase)?.0))));
        for (at, how) in &rated {
            scores[*at] += (*how as usize + 1) * 1000 / (rated.len() + 4);
        }
    }
    let mut found = Vec::from_iter(scores.into_iter().zip(index).filter(|it| it.0 > 0));
    found.sort_by_key(|it| Reverse(it.0));
    found
        .into_iter()
        .map(|it| Hit::Related(it.1.entry))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::glossary::questions::Answer;
    use crate::library;

    fn first(query: &str) -> Hit {
        find(query, None)[0]
    }

    #[test]
    fn each_question_finds_itself_and_the_chapter_lists_those_that_a_step_answers() {
        let chapter = library::source("questions").unwrap();
        let mut listed = 0;
        for question in QUESTIONS {
            assert!(
                matches!(first(question.asks), Hit::Question(it) if it == question),
                "{question:?}"
            );
            if let Answer::Step(id, number) = question.answer {
                listed += 1;
                let link = format!("{listed}. [{}](?chapter={id}&step={number})", question.asks);
                assert!(chapter.contains(&link), "{link}");
                assert!(
                    !library::chapter(id).unwrap().steps[number - 1]
                        .runs
                        .is_empty()
                );
            }
        }
        assert_eq!(chapter.matches("](?chapter=").count(), listed);
    }

    #[test]
    fn a_question_is_found_in_other_words_and_a_name_stays_first() {
        for (query, answer) in [
            ("why 3f+1 and not 2f+1", Answer::Step("questions", 2)),
            ("can we skip the comit phase", Answer::Step("questions", 1)),
            ("types of failures", Answer::FailureModels),
            ("revision", Answer::Route),
        ] {
            assert!(
                matches!(first(query), Hit::Question(it) if it.answer == answer),
                "{query}"
            );
        }
        for query in [
            "view change",
            "oral messages",
            "split brain",
            "gossip protocol",
        ] {
            assert!(
                matches!(first(query), Hit::Entry(Entry::Term(_), _)),
                "{query}"
            );
        }
    }

    #[test]
    fn a_step_is_found_by_its_title() {
        let course = library::course();
        let wanted = (course.find("it-stops").unwrap(), 5);
        let hits = find("what about a forgotten vote?", Some(&course));
        assert!(
            hits.iter()
                .take(2)
                .any(|it| matches!(*it, Hit::Step(chapter, step) if (chapter, step) == wanted))
        );
    }

    #[test]
    fn single_words_are_tried_before_giving_up() {
        for query in [
            "delegate its storage",
            "amazon cloud front",
            "contradictory information",
        ] {
            assert!(!find(query, None).is_empty(), "{query}");
        }
        for query in ["", " ?! ", "<b>xyzzy</b>", &"é".repeat(100_000)] {
            assert!(find(query, None).is_empty(), "{query:.20}");
        }
    }
}
