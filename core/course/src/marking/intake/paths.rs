//! Finds the student in the path of a download that has a folder or a file for each student.
//!
//! Canvas, Brightspace, Moodle and Blackboard each name the files of a bulk download in their own
//! way, and each pattern has a parser here. A last parser handles files that an instructor has
//! named by hand.

use super::Submission;
use super::person::{self, Person, is_date};
use crate::gradebook::Lms;

/// Generic file names, for which the student is looked for in the folder name instead.
const PLAIN_NAMES: &str = "code codigo código result results submission onlinetext answer abgabe";

/// Attributes a file's submissions to the student named in its path, if any.
pub(super) fn attribute(path: &str, found: Vec<Submission>) -> Vec<Submission> {
    let parts: Vec<&str> = path.rsplit(['/', '\\']).collect();
    let by_hand = || by_hand(&parts).filter(|_| person::is_one_without_id(&found));
    match by_lms(path).map(|(person, _)| person).or_else(by_hand) {
        Some(person) => person.owns(path, found),
        None => found,
    }
}

/// Parses the student from the path of an LMS bulk download. Also returns the LMS if the id is
/// internal to it.
pub(super) fn by_lms(path: &str) -> Option<(Person, Option<Lms>)> {
    // The outermost match counts, because students choose the names inside their own folder.
    path.split(['/', '\\']).find_map(|part| {
        let forms = [
            (canvas(part), Some(Lms::Canvas)),
            (brightspace(part), Some(Lms::Brightspace)),
            (moodle(part), Some(Lms::Moodle)),
            (blackboard(part), None),
        ];
        forms
            .into_iter()
            .find_map(|(person, lms)| Some((person?, lms)))
    })
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn person(id: &str, name: Option<&str>) -> Person {
    Person {
        id: Some(id.into()),
        name: name.filter(|name| !name.is_empty()).map(String::from),
        columns: Vec::new(),
    }
}

/// Parses a name from Moodle, such as `Ada Brook_5501_assignsubmission_onlinetext`.
fn moodle(part: &str) -> Option<Person> {
    let lower = part.to_ascii_lowercase();
    let (name, id) = part[..lower.find("_assignsubmission_")?].rsplit_once('_')?;
    is_number(id).then(|| person(id, Some(name)))
}

/// Parses a name from Blackboard, such as `Week 4_abrook_attempt_2026-10-12-09-14-00.txt`.
fn blackboard(part: &str) -> Option<Person> {
    let lower = part.to_ascii_lowercase();
    let mut marks = ["_attempt_20", "_versuch_20", "_intento_20"].into_iter();
    let (_, login) = part[..marks.find_map(|mark| lower.find(mark))?].rsplit_once('_')?;
    Some(person(login, None))
}

/// Parses a name from Brightspace, such as `31245-88102 - Ada Brook - Oct 8, 2026 805 AM`.
fn brightspace(part: &str) -> Option<Person> {
    let mut fields = part.split(" - ");
    let (id, assignment) = fields.next()?.split_once('-')?;
    let name = fields.next()?;
    let date = fields.next()?;
    // Require a time of day, to rule out a folder such as `2026-27 - Systems - Autumn 2026`.
    let has_time = date.contains("20") && date.bytes().filter(u8::is_ascii_digit).count() >= 8;
    let is_year = id.len() == 4 && id.starts_with("20") && assignment.len() <= 4;
    (is_number(id) && is_number(assignment) && has_time && !is_year).then(|| person(id, Some(name)))
}

/// Parses a name from Canvas, such as `brookada_900_text.html` or
/// `brookada_LATE_900_123456_code.txt`.
fn canvas(file: &str) -> Option<Person> {
    let mut words = file.split('_').filter(|word| *word != "LATE");
    let name = words.next()?;
    let id = words.next()?;
    let third = words.next()?;
    let is_typed = ["text.html", "link.html"].contains(&third);
    // An upload has a file number of at least five digits, followed by the file's own name.
    let is_upload =
        is_number(third) && third.len() >= 5 && !is_date(third) && words.next().is_some();
    let is_name =
        !name.contains(|c: char| c.is_uppercase() || c.is_whitespace()) && !is_number(name);
    let is_student = is_name && is_number(id) && file.contains('.');
    (is_student && (is_typed || is_upload && !is_date(id))).then(|| person(id, Some(name)))
}

/// Parses a path that was named by hand, such as `s100231.txt`, `Ada Brook_s100231.txt` or
/// `s100231/code.txt`. `parts` holds the path's components, beginning with the file's name.
fn by_hand(parts: &[&str]) -> Option<Person> {
    let stem = parts[0].rsplit_once('.').map_or(parts[0], |(stem, _)| stem);
    let is_plain = PLAIN_NAMES
        .split(' ')
        .any(|part| part == stem.to_lowercase());
    let label = if is_plain { *parts.get(1)? } else { stem };
    let words: Vec<&str> = label.split([' ', '_']).collect();
    // A year or a date is not a student number.
    let is_time = |word: &&str| {
        is_date(word) || (1..5).contains(&word.bytes().filter(u8::is_ascii_digit).count())
    };
    Some(Person::in_words(&words)).filter(|person| person.is_known() && !words.iter().any(is_time))
}
