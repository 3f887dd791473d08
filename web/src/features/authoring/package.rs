//! Turns a bundle, which holds the texts and images of an instructor's lessons, into ordinary
//! files, and chooses their names.

use crate::browser::archive::ArchiveEntry;
use crate::browser::site;
use quorumscope_course::curriculum::{Bundle, Curriculum, MAX_BUNDLE};
use quorumscope_model::study::OwnLessons;

/// The end of the file name of a students' copy, before the extension.
const COPY_SUFFIX: &str = "-students";
/// The most characters of a title that a file name takes.
const MAX_NAME_CHARS: usize = 100;

/// Returns the bundle with any missing images that can be downloaded. Their paths are relative to
/// the main file.
pub(crate) async fn with_images(own: &OwnLessons) -> Bundle {
    let mut bundle = own.bundle.clone();
    let Some(path) = &own.path else {
        return bundle;
    };
    for image in bundle.missing_images() {
        let bytes = site::download(&site::sibling_path(path, &image), MAX_BUNDLE).await;
        if let Some((media_type, bytes)) = Bundle::image_type(&image).zip(bytes.ok())
            && let Some(url) = site::data_url(media_type, &bytes)
        {
            bundle.files.insert(image, url);
        }
        // Stop at the size limit; parsing the bundle reports the error.
        if bundle.files.values().map(String::len).sum::<usize>() > MAX_BUNDLE {
            break;
        }
    }
    bundle
}

/// Returns the name under which the main file is saved. The name is always one that `?lesson=`
/// accepts.
pub(crate) fn main_name(bundle: &Bundle) -> &str {
    let name = bundle.main.as_str();
    if site::is_inside(name) && !name.contains('/') && site::is_lesson_name(name) {
        name
    } else {
        "lesson.md"
    }
}

/// Returns the title of the main file. A draft may have errors, so the lines are searched instead
/// of parsed.
pub(super) fn title(bundle: &Bundle) -> Option<&str> {
    let mut lines = bundle.text().lines();
    lines.find_map(|line| line.strip_prefix("title:").or(line.strip_prefix("# ")))
}

/// Returns whether the lessons are a students' copy, from which answers have been withheld.
pub(super) fn is_copy(course: &Curriculum) -> bool {
    let mut steps = course.lessons.iter().flat_map(|entry| &entry.lesson.steps);
    steps.any(|step| step.withheld)
}

/// Returns the name under which the main file is downloaded.
///
/// A name that the author chose is kept. The page gives every new or pasted lesson the same default
/// name, which is replaced here by the words of the title.
pub(super) fn download_name(bundle: &Bundle, is_copy: bool) -> String {
    let current_name = main_name(bundle);
    let (stem, extension) = current_name
        .rsplit_once('.')
        .unwrap_or((current_name, "md"));
    let title = title(bundle).unwrap_or_default().to_lowercase();
    let words = title.split(|sign: char| !sign.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let is_default = stem == "lesson" || stem.starts_with("my-");
    let mut name: String = if is_default && !words.is_empty() {
        words.join("-").chars().take(MAX_NAME_CHARS).collect()
    } else {
        stem.into()
    };
    if is_copy && !name.ends_with(COPY_SUFFIX) {
        name += COPY_SUFFIX;
    }
    // A course may have the same title as one of its lessons, so the name may already be taken.
    let is_taken = |file: &str| file != bundle.main && bundle.files.contains_key(file);
    while is_taken(&format!("{name}.{extension}")) {
        name.insert_str(0, "course-");
    }
    format!("{name}.{extension}")
}

/// Returns the files of a bundle, with the main file under the name `main`.
///
/// The bundle may come from anybody's link, so only lessons and images below its folder are
/// included.
pub(crate) fn lesson_files(bundle: &Bundle, main: &str) -> Vec<ArchiveEntry> {
    let others = bundle.files.iter().filter_map(|(path, text)| {
        if *path == bundle.main || path == main || !site::is_inside(path) {
            return None;
        }
        let bytes = match Bundle::image_type(path) {
            Some(_) => site::data_url_bytes(text)?,
            None => site::is_lesson_name(path).then(|| text.clone().into_bytes())?,
        };
        Some((path.clone(), bytes))
    });
    let main = (main.into(), bundle.text().into());
    std::iter::once(main).chain(others).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_file_leaves_the_folder_or_is_a_program() {
        let mut bundle = Bundle::new("../course.md", "main");
        for path in ["week 1/a.md", "../b.md", "/c.md", "d.js"] {
            bundle.files.insert(path.into(), "text".into());
        }
        let paths: Vec<_> = lesson_files(&bundle, main_name(&bundle))
            .into_iter()
            .map(|(path, _)| path)
            .collect();
        assert_eq!(paths, ["lesson.md", "week 1/a.md"]);
    }

    #[test]
    fn a_download_is_named_after_its_lesson_and_marked_if_it_is_the_copy() {
        for (file, is_copy, expected) in [
            ("my-lesson.md", false, "week-3-quorums.md"),
            ("my-lesson.md", true, "week-3-quorums-students.md"),
            ("w3.txt", true, "w3-students.txt"),
            ("w3-students.md", true, "w3-students.md"),
        ] {
            let bundle = Bundle::new(file, "# Week 3: Quorums");
            assert_eq!(download_name(&bundle, is_copy), expected);
        }
        let mut course = Bundle::new("my-course.md", "# Raft");
        course.files.insert("raft.md".into(), "# Raft".into());
        assert_eq!(download_name(&course, false), "course-raft.md");
    }
}
