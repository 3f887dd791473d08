//! Exports the students' programs as files, for an instructor to read.
//!
//! The paths are built from names that students chose, so each part is reduced to safe characters
//! and made unique.

use super::selection::is_in;
use super::{Gradebook, Student, progress_of};
use quorumscope_export::link;
use std::collections::BTreeSet;

/// The maximum length of a folder's or file's name in bytes, before a number and an extension are
/// added.
const MAX_NAME_BYTES: usize = 80;

impl Gradebook {
    /// Returns the files of every program in the marked lessons, as pairs of path and text.
    ///
    /// A path has the form `STEP/STUDENT/FILE`, where `FILE` may include folders. Each path is
    /// valid on every operating system, even where letter case is ignored, and ends in `.js`,
    /// `.mjs`, `.cjs` or `.json`.
    #[must_use]
    pub fn programs(&self) -> Vec<(String, String)> {
        let mut files = Vec::new();
        let mut taken = BTreeSet::new();
        for student in &self.students {
            for (step, run) in self.runs_of(student) {
                let Some(program) = link::decode(run).ok().and_then(|(run, _)| run.code()) else {
                    continue;
                };
                let folder = format!("{}/{}", safe(step), safe(&owner(student)));
                let folder = unique(&mut taken, &folder, "");
                for (name, text) in program.files() {
                    let (stem, extension) = safe_path(name);
                    let path = format!("{folder}/{stem}");
                    files.push((unique(&mut taken, &path, extension), text.clone()));
                }
            }
        }
        files
    }

    /// Returns a student's runs that count in the marked lessons, each with its step. If an
    /// interruption left the student without marks, returns the runs of one code.
    fn runs_of<'a>(&self, student: &'a Student) -> Vec<(&'a String, &'a String)> {
        let mut runs = Vec::new();
        for (source, submission) in student.submissions().enumerate() {
            for (step, record) in progress_of(submission)
                .into_iter()
                .flat_map(|code| &code.steps)
            {
                let is_marked = self.chapters.iter().any(|chapter| is_in(step, &chapter.id));
                let mut marks = student.marks.iter();
                let is_counted = !student.is_marked()
                    || marks.any(|mark| mark.step == *step && mark.source == source);
                runs.extend(
                    record
                        .run
                        .as_ref()
                        .filter(|_| is_marked && is_counted)
                        .map(|run| (step, run)),
                );
            }
        }
        runs
    }
}

/// Returns the safe path of a program's file, and its extension separately. Dots are removed from
/// the names of folders.
fn safe_path(name: &str) -> (String, &'static str) {
    let mut known = [".js", ".mjs", ".cjs", ".json"].into_iter();
    let split = known.find_map(|extension| Some((name.strip_suffix(extension)?, extension)));
    let (path, extension) = split.unwrap_or((name, ".js"));
    let mut parts = path.split('/');
    let stem = safe(parts.next_back().unwrap_or_default());
    let folders = parts.map(|part| safe(&part.replace('.', "_")) + "/");
    (folders.collect::<String>() + &stem, extension)
}

fn owner(student: &Student) -> String {
    match (student.name(), student.id()) {
        ("", "") => student.label(),
        (name, id) => format!("{name} {id}"),
    }
}

/// Reduces a name to letters, digits and a few signs. The result is neither a hidden file nor the
/// name of a device on Windows.
fn safe(name: &str) -> String {
    let mut safe = String::new();
    for character in name.chars() {
        let is_plain = character.is_alphanumeric() || "-.@".contains(character);
        if safe.len() + character.len_utf8() > MAX_NAME_BYTES {
            break;
        }
        safe.push(if is_plain { character } else { '_' });
    }
    let safe = safe.trim_matches(['.', '-', '_']);
    let stem = safe.split('.').next().unwrap_or_default().to_lowercase();
    let stem = stem.trim_end_matches(char::is_numeric);
    if ["con", "prn", "aux", "nul", "com", "lpt"].contains(&stem) || safe.is_empty() {
        format!("_{safe}")
    } else {
        safe.into()
    }
}

/// Returns a path that is not `taken` yet, adding a number if necessary, and records it. Paths are
/// compared without regard to case.
fn unique(taken: &mut BTreeSet<String>, path: &str, extension: &str) -> String {
    let mut unique = format!("{path}{extension}");
    let mut number = 1;
    while !taken.insert(unique.to_uppercase()) {
        number += 1;
        unique = format!("{path}-{number}{extension}");
    }
    unique
}
