//! Recognises lessons among imported files and texts, and passes them on to the course.

use crate::widgets::PageContext;
use crate::widgets::encoding::Decoder;
use js_sys::Uint8Array;
use quorumscope_course::curriculum::{Bundle, MARK, MAX_BUNDLE};
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::edit::lesson_draft::is_lesson;
use quorumscope_model::study::{CourseAction, DroppedFile};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// Opens a pasted lesson, or a link that contains one. Returns `false` if the text is neither.
pub(super) fn open_text(context: &PageContext, text: &str) -> bool {
    let link = text.trim();
    // A bare link has no spaces and no markup, unlike a lesson that merely contains a link.
    let action = if link.contains(MARK)
        && !link.contains(char::is_whitespace)
        && !link.contains(['<', '[', '"'])
    {
        CourseAction::OpenLink(link.into())
    } else if is_lesson(text) {
        let name = "lesson.md".into();
        let bytes = text.into();
        CourseAction::OpenFiles([DroppedFile { name, bytes }].into())
    } else {
        return false;
    };
    open(context, action);
    true
}

/// Opens the files if any of them is a lesson or a course, and returns whether it did.
///
/// If a text file needs an encoding to be chosen, the error holds the file's name and a message
/// that says so.
pub(super) async fn open_files(
    context: &PageContext,
    files: &[File],
    decoder: &Decoder,
) -> Result<bool, (String, String)> {
    let mut dropped = Vec::new();
    let mut has_lesson = false;
    for file in files.iter().filter(|file| file.size() <= MAX_BUNDLE as f64) {
        // Skip what cannot be read, such as a folder.
        let Ok(buffer) = JsFuture::from(file.array_buffer()).await else {
            continue;
        };
        let name = file.name();
        let bytes = Uint8Array::new(&buffer).to_vec();
        if Bundle::image_type(&name).is_some() {
            dropped.push(DroppedFile { name, bytes });
            continue;
        }
        match decoder.apply(|| Bundle::decode_file(&bytes)) {
            Ok(text) if is_lesson(&text) => {
                has_lesson = true;
                dropped.push(DroppedFile {
                    name,
                    bytes: text.into(),
                });
            }
            Err(problem) if decoder.has_refused() => return Err((name, problem.to_string())),
            _ => {}
        }
    }
    if has_lesson {
        open(context, CourseAction::OpenFiles(dropped.into()));
    }
    Ok(has_lesson)
}

fn open(context: &PageContext, action: CourseAction) {
    context.act.emit(UiAction::ShowDialog(None).into());
    // The person who opens a lesson may not be the student who left this tab open, so ask again who
    // they are.
    context
        .act
        .emit(Change::Study(CourseAction::AskAgain).into());
    context.act.emit(Change::Study(action).into());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_lessons_from_documents_with_a_scenario() {
        assert!(is_lesson("---\r\ncourse: 1\r\n---\r\n"));
        assert!(is_lesson("# Quorums\n## One\n```run slow\nnodes: 5\n```"));
        assert!(!is_lesson("# Notes\n```yaml\nnodes: 5\n```\nrun it"));
        assert!(!is_lesson("---\ncourse: Networks\n---\nlesson: 1\n"));
    }
}
