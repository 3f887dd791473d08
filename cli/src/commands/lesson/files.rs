//! Reads a lesson or course file from disk, with the lessons and images that it refers to.

use crate::commands::input::{diagnostic, link_in};
use crate::commands::output::open_input;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use quorumscope_course::curriculum::{Bundle, Curriculum, FileError, MARK, MAX_BUNDLE};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Reads and parses the lessons of a file, a link, or standard input for `-`.
pub(super) fn open(input: &str) -> Result<Curriculum, String> {
    parse(input, &bundle(input)?)
}

/// Returns whether a text is or contains a link with lessons.
pub(super) fn is_lesson_link(text: &str) -> bool {
    text.contains(MARK)
        || link_in(text).is_ok_and(|found| found.is_some_and(|link| link.contains(MARK)))
}

/// Reads the input, and the lesson files that it lists.
pub(in crate::commands) fn bundle(input: &str) -> Result<Bundle, String> {
    if is_lesson_link(input) && !Path::new(input).exists() {
        return Bundle::decode(input).map_err(|problem| problem.to_string());
    }
    let (main_name, main) = match input {
        "-" => ("lesson.md".into(), limited(io::stdin())),
        file => (
            Path::new(file)
                .file_name()
                .unwrap_or_default()
                .to_string_lossy(),
            read(file.as_ref()),
        ),
    };
    let main = text(input.as_ref(), main)?;
    let mut bundle = Bundle::new(&main_name, &main);
    // A lesson may link to another lesson, so a file is treated as a link only if it is not a
    // lesson itself.
    if is_lesson_link(&main) && !main.lines().any(is_structure) {
        return Bundle::decode(&main).map_err(|problem| problem.to_string());
    }
    for lesson in bundle.missing_lessons() {
        let path = path_of(input, &lesson);
        bundle.files.insert(lesson, text(&path, read(&path))?);
    }
    Ok(bundle)
}

/// Adds the images of a bundle to it; returns a message for each that cannot be read.
pub(super) fn add_images(input: &str, bundle: &mut Bundle) -> Vec<String> {
    let mut failures = Vec::new();
    for image in bundle.missing_images() {
        let path = path_of(input, &image);
        match (Bundle::image_type(&image), read(&path)) {
            (Some(media_type), Ok(bytes)) => {
                let url = format!("data:{media_type};base64,{}", STANDARD.encode(bytes));
                bundle.files.insert(image, url);
            }
            (None, _) => failures.push(format!(
                "{}: an image must be PNG, JPEG, GIF, WebP or SVG",
                path.display()
            )),
            (_, Err(error)) => failures.push(format!("{}: {error}", path.display())),
        }
    }
    failures
}

/// Parses the lessons of a bundle. An error names the file and shows the faulty line.
pub(in crate::commands) fn parse(input: &str, bundle: &Bundle) -> Result<Curriculum, String> {
    bundle.open().map_err(|FileError { file, error, .. }| {
        let name = name_of(input, &file);
        let text = bundle.files.get(&file);
        let message = diagnostic(&name, text.map_or("", String::as_str), &error);
        match error.position {
            Some(_) => message,
            None => format!("{name}: {message}"),
        }
    })
}

/// Returns the name by which messages refer to a file of the bundle.
pub(super) fn name_of(input: &str, file: &str) -> String {
    if is_lesson_link(input) {
        file.into()
    } else {
        path_of(input, file).display().to_string()
    }
}

/// Returns whether a line is a heading or a delimiter of front matter. Every lesson has such a
/// line.
fn is_structure(line: &str) -> bool {
    ["# ", "## ", "---", "==="]
        .iter()
        .any(|marker| line.starts_with(marker))
}

fn path_of(input: &str, file: &str) -> PathBuf {
    Path::new(input)
        .parent()
        .unwrap_or(Path::new(""))
        .join(file)
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    limited(open_input(path)?)
}

fn limited(file: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    match file.take(MAX_BUNDLE as u64 + 1).read_to_end(&mut bytes)? {
        ..=MAX_BUNDLE => Ok(bytes),
        _ => Err(io::Error::other(format!(
            "is longer than {MAX_BUNDLE} bytes"
        ))),
    }
}

fn text(path: &Path, bytes: io::Result<Vec<u8>>) -> Result<String, String> {
    let bytes = bytes.map_err(|error| format!("{}: {error}", path.display()))?;
    Bundle::decode_file(&bytes).map_err(|problem| format!("{}: {problem}", path.display()))
}
