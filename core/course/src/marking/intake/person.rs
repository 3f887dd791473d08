//! A student's identity, and heuristics that recognise ids and names in unlabelled text.
//!
//! When a file has no headings, only the form of a word tells what it is. An id is a short word
//! with several digits, or a mail address. A name is a few words that begin and end with a
//! capitalised word.

use super::{Content, Submission, scan};

/// What a file says about a student.
#[derive(Clone, Default)]
pub(super) struct Person {
    pub(super) id: Option<String>,
    pub(super) name: Option<String>,
    pub(super) columns: Vec<(String, String)>,
}

impl Person {
    pub(super) const fn is_known(&self) -> bool {
        self.id.is_some() || self.name.is_some()
    }

    /// Guesses the student in a row of a table without a header.
    pub(super) fn in_cells(cells: &[String]) -> Self {
        let mut names = cells.iter().filter(|cell| is_name(cell));
        // A name of one word is joined with the next name, as for separate columns of first and
        // last names.
        let name = names.next().map(|first| match names.next() {
            Some(second) if !first.contains(' ') => format!("{first} {second}"),
            _ => first.clone(),
        });
        let ids = || cells.iter().filter(|cell| is_id(cell));
        let id = ids().find(|id| !id.contains('@')).or_else(|| ids().next());
        Self {
            id: id.cloned(),
            name,
            columns: Vec::new(),
        }
    }

    /// Parses words that consist only of a student id, a full name, or both. Any other words give
    /// an unknown person.
    pub(super) fn in_words(words: &[&str]) -> Self {
        let (ids, other_words): (Vec<&str>, Vec<&str>) = words.iter().partition(|word| is_id(word));
        let name = other_words.join(" ");
        let has_name = is_name(&name) && (other_words.len() > 1 || !ids.is_empty());
        if !has_name && !other_words.is_empty() {
            return Self::default();
        }
        // Among several ids, prefer one that does not look like a date.
        Self {
            id: ids
                .iter()
                .min_by_key(|id| is_date(id))
                .map(|id| (*id).into()),
            name: has_name.then_some(name),
            columns: Vec::new(),
        }
    }

    /// Returns the student whose identifier or name stands before a code in its line.
    pub(super) fn before_code(line: &str) -> Self {
        let words = line.split([' ', '\t', ',', ';', '|', ':']);
        let words = words.map(|word| word.trim_matches(['"', '>', '<', '(', ')', '-']));
        let is_link = |word: &str| word.starts_with("http") || scan::is_code_like(word);
        let words = words.take_while(|word| !is_link(word));
        Self::in_words(&words.filter(|word| !word.is_empty()).collect::<Vec<_>>())
    }

    /// Attributes all submissions in a file to this student. If there are none, returns one entry
    /// with `Content::Missing`.
    pub(super) fn owns(&self, file: &str, found: Vec<Submission>) -> Vec<Submission> {
        let attributed = |submission: Submission| {
            Submission::new(
                &submission.file,
                submission.row,
                self.clone(),
                submission.content,
            )
        };
        let found = found.into_iter().map(attributed);
        let mut found: Vec<_> = found
            .filter(|submission| submission.content != Content::Missing)
            .collect();
        found.dedup_by(|a, b| a.content == b.content);
        if found.is_empty() {
            found.push(Submission::new(file, None, self.clone(), Content::Missing));
        }
        found
    }
}

/// Returns whether a file holds a single submission, possibly repeated, and does not identify its
/// student.
pub(super) fn is_one_without_id(found: &[Submission]) -> bool {
    let is_same_without_id =
        |submission: &Submission| submission.id.is_none() && submission.content == found[0].content;
    !found.is_empty()
        && found.iter().all(is_same_without_id)
        && found[0].content != Content::Missing
}

/// Returns whether a text looks like a student number, a login with digits, or a mail address.
pub(super) fn is_id(text: &str) -> bool {
    if let Some((user, host)) = text.split_once('@') {
        let is_separator = |c: char| c.is_whitespace() || ",;|#".contains(c);
        return !user.is_empty() && host.contains('.') && !text.contains(is_separator);
    }
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    digits >= 3 && text.len() <= 16 && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Returns whether a word looks like a date, such as `20261012`, `20261012T0805` or `12Oct2026`.
pub(super) fn is_date(text: &str) -> bool {
    const MONTHS: &str = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    // A compact date has 8 digits, or 12 or 14 with a time. The month and the day follow the year.
    let digits = text.replace(['T', 'Z'], "");
    let is_compact = [8, 12, 14].contains(&digits.len())
        && digits.bytes().all(|byte| byte.is_ascii_digit())
        && text.starts_with("20")
        && ("01"..="12").contains(&&digits[4..6])
        && ("01"..="31").contains(&&digits[6..8]);
    // The other form is the name of a month after some digits.
    let month = text.trim_matches(|c: char| c.is_ascii_digit());
    is_compact
        || !text.starts_with(month)
            && MONTHS
                .split('|')
                .any(|part| part.eq_ignore_ascii_case(month))
}

/// Returns whether a text looks like a person's name, or a part of one.
pub(super) fn is_name(text: &str) -> bool {
    const NO_NAMES: [&str; 12] = [
        "code", "codes", "código", "result", "results", "link", "hi", "hello", "hallo", "hola",
        "dear", "thanks",
    ];
    let words: Vec<&str> = text.split_whitespace().take(7).collect();
    let is_capitalised =
        |word: &&str| word.starts_with(|c: char| c.is_alphabetic() && !c.is_lowercase());
    let accent = |c: char| ('\u{300}'..='\u{36f}').contains(&c);
    let is_allowed = |c: char| c.is_alphabetic() || accent(c) || " .,-'’".contains(c);
    let is_common_word = |word: &&str| NO_NAMES.contains(&word.to_lowercase().as_str());
    (words.len() < 7 && text.len() <= 120 && text.chars().all(is_allowed))
        && (words.first().is_some_and(is_capitalised) && words.last().is_some_and(is_capitalised))
        && !words.iter().any(is_common_word)
}
