//! Generates the list in `course::chapters` from the Markdown files.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it course::generate` rewrites it.

use quorumscope_course::library;

const FILE: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../core/course/src/chapters/listed.rs"
);
const HEAD: &str = "//! Generated from `course/*.md`: do not edit.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it course::generate` rewrites this file.

use super::ChapterInfo;

/// All chapters, by number.
pub const LISTED: &[ChapterInfo] = &[
";

#[test]
fn the_list_of_chapters_is_up_to_date() {
    let mut list = HEAD.to_owned();
    for entry in &library::course().lessons {
        let lesson = &entry.lesson;
        list += &format!(
            "    ChapterInfo {{ name: {:?}, title: {:?}, summary: {:?} }},\n",
            lesson.id, lesson.title, lesson.summary
        );
    }
    list += "];\n";
    if std::env::var_os("UPDATE_GOLDENS").is_some() {
        std::fs::write(FILE, &list).unwrap();
    }
    assert!(
        std::fs::read_to_string(FILE).unwrap() == list,
        "run `UPDATE_GOLDENS=1 cargo test --test it course::generate`"
    );
}
