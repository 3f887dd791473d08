//! The texts that people paste are counted as Hadoop's `WordCount` counts them.

use super::recorded;
use quorumscope_testkit::inspect::{cells, state};
use serde_json::{Value, json};

fn counts(text: &str) -> Value {
    let world = recorded(&json!({ "settings": { "text": text } }));
    state(&*world, 5)["word_counts"].take()
}

#[test]
fn only_the_spaces_of_ascii_separate_words() {
    assert_eq!(
        counts("oui\u{a0}? oui\r\n山\u{3000}川\t山\n\u{a0}"),
        json!({ "oui\u{a0}?": 1, "oui": 1, "山\u{3000}川": 1, "山": 1, "\u{a0}": 1 })
    );
}

#[test]
fn a_word_may_be_as_long_as_the_text() {
    for word in ["https://example.org/course/notes/", &"山川".repeat(1000)] {
        assert_eq!(counts(word), json!({ word: 1 }));
    }
}

#[test]
fn every_word_may_be_different() {
    let words = Vec::from_iter(('一'..).take(1000).map(String::from));
    let expected = Value::from_iter(words.iter().map(|word| (word, 1)));
    assert_eq!(counts(&words.join(" ")), expected);
}

#[test]
fn long_words_that_differ_in_their_endings_differ_on_the_cards() {
    let world = recorded(&json!({ "settings": { "text": "internationalize internationalism" } }));
    let cells = cells(&*world, 5, 1).cells;
    let mut texts = Vec::from_iter(cells.iter().map(|cell| cell.text.full.as_str()));
    texts.sort_unstable();
    assert_eq!(texts, ["interna…ism 1", "interna…ize 1"]);
}
