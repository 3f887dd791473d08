//! Reads a class list, from which each student gets a personal link.
//!
//! The list may be an export of an LMS, or a plain list of names or identifiers. This module reuses
//! the file readers for submissions, with its own way of finding students in the rows. A known
//! header is used if there is one. Otherwise each row is split into ids and names by their form. A
//! row that names no student is reported as skipped.

use super::headings::{self, Header};
use super::person::{self, Person};
use super::table::{self, TableRow};
use super::{Ambiguity, Content, FileReader, Submission};
use crate::assignment::Learner;
use crate::gradebook::place;
use quorumscope_engine::t;
use std::collections::BTreeMap;

/// The maximum number of students in a class list.
pub(crate) const MAX_STUDENTS: usize = 5_000;

/// The students of a class.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ClassList {
    /// The students, in the order of the file.
    pub students: Vec<ListedStudent>,
    /// Each row, column or file that was left out, with its place and the cause.
    pub skipped: Vec<String>,
}

/// A student of a class list.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ListedStudent {
    /// The student's name and identifier, one of which may be empty.
    pub learner: Learner,
    /// The mail address; may be empty.
    pub mail: String,
}

impl ClassList {
    /// Reads a file in any form that [`read`](super::read) takes, with or without codes.
    ///
    /// # Errors
    /// Rejects a file with no students, too many, or a duplicate, and says where.
    pub fn read(file: &str, bytes: &[u8]) -> Result<Self, String> {
        let mut list = Self::default();
        let mut known: BTreeMap<(String, String), Submission> = BTreeMap::new();
        let found = FileReader::new(entries).file(file, bytes);
        let ambiguous = Ambiguity::find(&found, None);
        list.skipped
            .extend(ambiguous.iter().map(Ambiguity::to_string));
        for entry in found {
            let learner = learner(&entry);
            if learner == Learner::default() {
                let cause = match &entry.content {
                    Content::Unreadable(cause) => cause,
                    _ => t!("no name or id is recognized here, so nobody gets a link for it"),
                };
                list.skipped.push(format!("{}: {cause}", place(&entry)));
                continue;
            }
            if is_mangled(&learner.id) {
                return Err(mangled_id(&place(&entry), &learner.id));
            }
            // Students are told apart by their ids, and by their names only if they have no id.
            let name = learner.id.is_empty().then_some(&learner.name);
            let name = name.map(|name| name.to_lowercase()).unwrap_or_default();
            let key = (learner.id.to_lowercase(), name);
            match known.get(&key) {
                Some(first_entry) if is_row(first_entry) && is_row(&entry) => {
                    let who = learner.who();
                    let location = place(first_entry);
                    let second_location = place(&entry);
                    return Err(t!(
                        "{by} is listed twice ({from} and {to}): remove one entry, or give each student an id of their own",
                        by = who,
                        from = location,
                        to = second_location
                    ));
                }
                Some(_) => {}
                None => {
                    let mail = mail(&entry);
                    list.students.push(ListedStudent { learner, mail });
                    known.insert(key, entry);
                }
            }
        }
        let location = file.to_owned();
        let max_students = MAX_STUDENTS;
        match list.students.len() {
            0 if list.skipped.is_empty() => Err(t!("{from} lists no student", from = location)),
            0 => Err(list.skipped.swap_remove(0)),
            1..=MAX_STUDENTS => Ok(list),
            _ => Err(t!(
                "{from} lists more than {most} students: split it",
                from = location,
                most = max_students
            )),
        }
    }
}

/// Returns whether an entry is a plain row of a class list, as opposed to a submission, of which a
/// student may have several.
fn is_row(entry: &Submission) -> bool {
    entry.content == Content::Missing && entry.row.is_some()
}

/// Returns the student that the file gives for an entry, or else the student in the entry's code.
fn learner(entry: &Submission) -> Learner {
    let [name, id] = [&entry.name, &entry.id].map(|field| field.as_deref().unwrap_or_default());
    match &entry.content {
        Content::Code(code, _) if name.is_empty() && id.is_empty() => {
            let (name, id) = Learner::parts(&code.who);
            Learner::new(name, id)
        }
        _ => Learner::new(name, id),
    }
}

/// Returns whether a spreadsheet has formatted an identifier as a number, or replaced it by an
/// error.
pub(crate) fn is_mangled(id: &str) -> bool {
    let is_number = id.replace(',', "").parse::<f64>().is_ok();
    let is_error = id.starts_with('#') && (id.ends_with(['!', '?']) || id == "#N/A");
    let has_decimals = id.ends_with(".0") || id.ends_with(".00");
    let has_sign = id.contains(['+', ',']) && !id.starts_with('+');
    is_error || is_number && (has_sign || has_decimals) || is_grouped(id)
}

/// Returns whether a text is a number with thousands separators, such as `100.231`.
fn is_grouped(text: &str) -> bool {
    let groups = Vec::from_iter(text.split(['.', ' ', '\u{a0}', '\u{202f}', '\'', '’']));
    groups.len() > 1
        && !text.starts_with('0')
        && (1..=3).contains(&groups[0].len())
        && groups[1..].iter().all(|group| group.len() == 3)
        && groups.concat().bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the error message for an identifier that a spreadsheet has changed. `location` is where
/// the identifier was found.
pub(crate) fn mangled_id(location: &str, id: &str) -> String {
    t!(
        "{from}: a spreadsheet has changed the id into {some}: export the list again, with the ids as text",
        from = location,
        some = id
    )
}

fn is_mail(text: &str) -> bool {
    text.contains('@') && person::is_id(text)
}

fn mail(entry: &Submission) -> String {
    let mut values = entry
        .columns
        .iter()
        .map(|(_, value)| value)
        .chain(&entry.id);
    values
        .find(|value| is_mail(value))
        .cloned()
        .unwrap_or_default()
}

/// Returns an entry for each row that may list a student. An entry has no person if none is
/// recognised. Rows with result codes are read as submissions instead.
fn entries(file: &str, rows: &[TableRow]) -> Vec<Submission> {
    let handed_in = table::submissions(file, rows);
    if (handed_in.iter()).any(|submission| matches!(submission.content, Content::Code(..))) {
        return handed_in;
    }
    let is_entry = |row: &&TableRow| {
        let mut cells = row
            .filled()
            .filter(|cell| cell.contains(char::is_alphanumeric));
        cells.next().is_some_and(|cell| !headings::is_summary(cell))
    };
    let rows: Vec<&TableRow> = rows.iter().filter(is_entry).collect();
    let people = below_header(&rows).unwrap_or_else(|| by_shape(&rows));
    let entry = |(row, person)| Submission::new(file, Some(row), person, Content::Missing);
    people.into_iter().map(entry).collect()
}

/// Returns the person in each row below the header, with the row's number. Returns `None` if there
/// is no header.
fn below_header(rows: &[&TableRow]) -> Option<Vec<(usize, Person)>> {
    let is_single = |row: &TableRow| row.filled().count() == 1;
    let is_single_column = rows.iter().all(|row| is_single(row));
    let header = |(index, row): (usize, &&TableRow)| {
        // A header needs two filled cells, so pad the rows of a single-column list.
        let padding = is_single_column.then(|| "-".to_owned());
        let cells: Vec<String> = row
            .cells
            .iter()
            .map(|cell| unquoted(cell))
            .chain(padding)
            .collect();
        // A role such as "Student" beside an identifier is not a heading.
        let is_data = cells.iter().any(|cell| person::is_id(cell));
        let header = Header::of(&cells).filter(|header| header.known() > 1 || !is_data)?;
        Some((index, header))
    };
    // Take the row with the most known headings. Reversing makes the earliest row win a tie.
    let headers = rows.iter().enumerate().rev().filter_map(header);
    let (index, header) = headers.max_by_key(|(_, header)| header.known())?;
    let person = |row: &&TableRow| {
        let cells: Vec<String> = row.cells.iter().map(|cell| unquoted(cell)).collect();
        let mut person = header.person(&cells);
        // A note below a table fills one cell, whatever that column is for.
        let is_note = is_single(row)
            && match &person.id {
                Some(id) => id.contains(' ') || !is_single_column && !person::is_id(id),
                None => !is_single_column && (header.has_id() || !person::is_name(&cells.concat())),
            };
        if is_note || person.name.as_ref().is_some_and(|name| name.contains(':')) {
            person = Person::default();
        }
        (row.number, person)
    };
    // Skip the header and any repetition of it.
    let below = rows[index..]
        .iter()
        .filter(|row| row.cells != rows[index].cells);
    let is_summary = |person: &Person| {
        person.id.is_none() && person.name.as_deref().is_some_and(headings::is_summary)
    };
    Some(
        below
            .map(person)
            .filter(|(_, student)| !is_summary(student))
            .collect(),
    )
}

/// Strips the quotes and stray separators that remain in the cells of a single-column file.
fn unquoted(cell: &str) -> String {
    let cell = cell.trim_matches([',', ';']);
    let inner = cell
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    inner.unwrap_or(cell).trim().into()
}

/// Returns the person in each row of a list without a header. Leading rows that differ in form from
/// most rows are taken for titles.
fn by_shape(rows: &[&TableRow]) -> Vec<(usize, Person)> {
    let rows: Vec<_> = rows
        .iter()
        .map(|row| (row.number, RowContents::of(row)))
        .collect();
    let is_usual = |has: &dyn Fn(&RowContents) -> bool| {
        rows.iter().filter(|(_, parts)| has(parts)).count() * 2 > rows.len()
    };
    let has_split_names =
        is_usual(&|row| row.texts.first().is_some_and(|text| !text.contains(' ')));
    let has_ids = is_usual(&|row| !row.ids.is_empty());
    let is_table = is_usual(&|row| row.cells > 1);
    let is_title =
        |parts: &RowContents| has_ids && parts.ids.is_empty() || is_table && parts.cells == 1;
    let title_count = rows.iter().take_while(|(_, row)| is_title(row)).count();
    let person = |(index, (number, parts)): (usize, &(usize, RowContents))| {
        let person = parts
            .person(has_split_names)
            .filter(|_| index >= title_count);
        (*number, person.unwrap_or_default())
    };
    rows.iter().enumerate().map(person).collect()
}

/// The ids and the other text in a row without a header.
#[derive(Default)]
struct RowContents {
    cells: usize,
    ids: Vec<String>,
    /// The text of each cell without its ids. Cells with no such text are skipped.
    texts: Vec<String>,
}

impl RowContents {
    fn of(row: &TableRow) -> Self {
        let mut parts = Self {
            cells: row.filled().count(),
            ..Self::default()
        };
        for cell in row.filled().flat_map(|cell| cell.split([';', '\t', '|'])) {
            // A space after each comma makes the comma separate words.
            let cell = cell.replace(',', ", ").replace('"', " ");
            let words: Vec<&str> = cell.split_whitespace().collect();
            let is_only_word = parts.cells == 1 && words.len() == 1;
            let mut text = Vec::new();
            for word in words {
                let bare = word.trim_matches([',', '<', '>', '(', ')', '[', ']']);
                let has_digit = bare.contains(|character: char| character.is_ascii_digit());
                let is_login = bare.starts_with(char::is_lowercase) && (has_digit || is_only_word);
                if person::is_id(bare) || is_mangled(bare) || is_login || is_only_word && has_digit
                {
                    parts.ids.push(bare.into());
                } else if !has_digit && bare.contains(char::is_alphabetic) {
                    text.push(word);
                }
            }
            let text = text.join(" ").trim_end_matches(',').to_owned();
            parts.texts.extend((!text.is_empty()).then_some(text));
        }
        parts
    }

    /// Returns the student in this row, or `None` if the row looks like a sentence or lists several
    /// students. If `is_split` is set, the name spans two cells.
    fn person(&self, is_split: bool) -> Option<Person> {
        let (mails, ids): (Vec<_>, Vec<_>) = self.ids.iter().partition(|id| is_mail(id));
        let name = self.texts.iter().take(1 + usize::from(is_split));
        let name = name.cloned().collect::<Vec<_>>().join(" ");
        let is_name = name.split(' ').count() < 7
            && name.matches(',').count() < 2
            && !name.contains([':', '#']);
        let columns = mails.iter().map(|mail| (String::new(), (*mail).clone()));
        (is_name && ids.len() < 2 && mails.len() < 2).then(|| Person {
            id: ids.first().or(mails.first()).map(|id| (*id).clone()),
            name: (!name.is_empty()).then_some(name),
            columns: columns.collect(),
        })
    }
}
