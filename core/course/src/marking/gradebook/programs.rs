//! The students' programs as files, for an instructor to read.

use super::selection::is_in;
use super::{Gradebook, Student, progress_of};
use quorumscope_export::link;
use std::collections::BTreeSet;

/// The most bytes of a folder's or file's name, before a number and an extension.
const MAX_NAME_BYTES: usize = 80;

impl Gradebook {
    /// The files of every program in the marked lessons, as pairs of path and text.
    ///
    /// A path is `STEP/STUDENT/FILE`, where `FILE` may have folders. It is valid on every system,
    /// also where letter case is ignored, and ends in `.js`, `.mjs`, `.cjs` or `.json`.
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

    /// The runs that count in the marked lessons, by step. A student whom an interruption has left
    /// without marks still has the runs of one code.
    fn runs_of<'a>(&self, student: &'a Student) -> Vec<(&'a String, &'a String)> {
        let mut runs = Vec::new();
        for (source, submission) in student.submissions().enumerate() {
            for (step, record) in progress_of(submission)
                .into_iter()
                .flat_map(|code| &code.steps)
            {
                let is_marked = self.chapters.iter().any(|chapter| is_in(step, &chapter.id));
                let mut marks = student.marks.iter();
                let counts = !student.is_marked()
                    || marks.any(|mark| mark.step == *step && mark.source == source);
                runs.extend(
                    record
                        .run
                        .as_ref()
                        .filter(|_| is_marked && counts)
                        .map(|run| (step, run)),
                );
            }
        }
        runs
    }
}

/// The safe path of a program's file, and its extension. Unlike a file, a folder has no dot.
fn safe_path(name: &str) -> (String, &'static str) {
    let mut known = [".js", ".mjs", ".cjs", ".json"].into_iter();
    let split = known.find_map(|it| Some((name.strip_suffix(it)?, it)));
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

/// A name of letters, digits and a few signs, which is neither hidden nor a device on Windows.
fn safe(name: &str) -> String {
    let mut safe = String::new();
    for sign in name.chars() {
        let is_plain = sign.is_alphanumeric() || "-.@".contains(sign);
        if safe.len() + sign.len_utf8() > MAX_NAME_BYTES {
            break;
        }
        safe.push(if is_plain { sign } else { '_' });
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

/// A path that is not `taken` yet, with a number if necessary.
fn unique(taken: &mut BTreeSet<String>, path: &str, extension: &str) -> String {
    let mut unique = format!("{path}{extension}");
    let mut number = 1;
    while !taken.insert(unique.to_uppercase()) {
        number += 1;
        unique = format!("{path}-{number}{extension}");
    }
    unique
}
