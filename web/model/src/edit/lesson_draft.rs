//! Holds the files that the lesson editor works on, and converts them for the browser's storage.
//!
//! A [`LessonDraft`] is a bundle of Markdown files and images, together with the open file and the
//! options for handing the lesson out. Texts and images are stored separately, because images are
//! large and rarely change.

use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{TEMPLATE, with_own_id};
use quorumscope_course::library;
use quorumscope_engine::t;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The maximum size of one image, in bytes.
pub const MAX_IMAGE: usize = 1_000_000;
/// The maximum size of all images of a draft as `data:` URLs: 2 MB in Base64.
const MAX_IMAGE_URLS: usize = 2_700_000;

/// A lesson or course that is being written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonDraft {
    /// The draft's Markdown files and images.
    pub bundle: Bundle,
    /// The Markdown file that is open.
    pub file: String,
    /// How the lesson is handed out.
    pub terms: HandoutOptions,
    /// Whether the draft has changed since it was opened, in which case no other copy may exist.
    pub modified: bool,
}

/// How a lesson is handed out.
///
/// Browsers store these fields with each draft, so their serialized names must never change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandoutOptions {
    /// The keyword that makes the lesson an assignment. May be empty.
    pub keyword: String,
    /// Whether the answer key is included even though there is a keyword.
    pub is_practice: bool,
    /// Whether the answer key is left out even though there is no keyword.
    #[serde(rename = "withholds")]
    pub omits_key: bool,
}

impl HandoutOptions {
    /// Returns whether the lesson has a keyword, which makes it an assignment.
    #[must_use]
    pub fn has_keyword(&self) -> bool {
        !self.keyword.trim().is_empty()
    }

    /// Returns whether students get a copy without the answer key.
    #[must_use]
    pub fn is_withheld(&self) -> bool {
        if self.has_keyword() {
            !self.is_practice
        } else {
            self.omits_key
        }
    }
}

/// The result of adding a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Added {
    /// The file was missing, and the draft already refers to it.
    Supplied,
    /// The file was stored at this path, to which nothing refers yet.
    New(String),
}

/// Whether a path names an image.
#[must_use]
pub fn is_image(path: &str) -> bool {
    Bundle::image_type(path).is_some()
}

impl LessonDraft {
    /// Creates a draft from the lesson template, with an identifier made from `random`.
    #[must_use]
    pub fn lesson(random: u32) -> Self {
        Self::of(Bundle::new("my-lesson.md", &with_own_id(TEMPLATE, random)))
    }

    /// Creates an unmodified draft of these files, with line endings normalised to LF as in a text
    /// area.
    #[must_use]
    pub fn of(mut bundle: Bundle) -> Self {
        for text in bundle.files.values_mut() {
            *text = with_line_feeds(text);
        }
        Self {
            file: bundle.main.clone(),
            bundle,
            terms: HandoutOptions::default(),
            modified: false,
        }
    }

    /// Creates a draft of a course that contains the template lesson and a built-in chapter.
    #[must_use]
    pub fn course(random: u32) -> Self {
        let title = t!("My course");
        let part_title = t!("Week 1");
        let first_chapter = library::course().lessons.into_iter().next();
        let chapter_link = first_chapter.map(|lesson| {
            format!(
                "- [{}](chapter:{})\n",
                lesson.lesson.title, lesson.lesson.id
            )
        });
        let chapter_link = chapter_link.unwrap_or_default();
        let lesson_title = t!("My lesson");
        let text = format!(
            "---\ncourse: 1\nid: my-course\ntitle: {title}\n---\n\n## {part_title}\n\n{chapter_link}- [{lesson_title}](my-lesson.md)\n"
        );
        let mut bundle = Bundle::new("my-course.md", &with_own_id(&text, random));
        bundle.files.extend(Self::lesson(random).bundle.files);
        Self::of(bundle)
    }

    /// Creates a draft from the names and contents of chosen files. Returns `None` if none of the
    /// files is Markdown.
    ///
    /// # Errors
    /// Fails as [`Self::add`] does.
    pub fn open(mut files: Vec<(String, String)>) -> Result<Option<Self>, String> {
        // A course file comes first, and lessons before the images that they refer to.
        files.sort_by_cached_key(|(name, text)| {
            (is_image(name), !Bundle::new(name, text).is_course())
        });
        let Some((name, text)) = files.first().filter(|(name, _)| !is_image(name)) else {
            return Ok(None);
        };
        let mut draft = Self::of(Bundle::new(name, text));
        for (name, content) in &files[1..] {
            draft.add(name, content)?;
        }
        draft.modified = false;
        Ok(Some(draft))
    }

    /// The text of the open file.
    #[must_use]
    pub fn text(&self) -> &str {
        self.bundle.files.get(&self.file).map_or("", String::as_str)
    }

    /// Sets the content of a file.
    pub fn set(&mut self, path: &str, content: String) {
        self.bundle.files.insert(path.into(), content);
        self.modified = true;
    }

    /// Removes a file other than the main one, and returns its content.
    pub fn remove(&mut self, path: &str) -> Option<String> {
        if path == self.bundle.main {
            return None;
        }
        if path == self.file {
            self.file.clone_from(&self.bundle.main);
        }
        self.modified = true;
        self.bundle.files.remove(path)
    }

    /// Adds a lesson, or an image as a `data:` URL, and overwrites nothing.
    ///
    /// # Errors
    /// Rejects an image that would exceed the limit for all images.
    pub fn add(&mut self, name: &str, content: &str) -> Result<Added, String> {
        let files = &self.bundle.files;
        let images = files.iter().filter(|(path, _)| is_image(path));
        let images_size: usize = images.map(|(_, url)| url.len()).sum();
        if is_image(name) && images_size + content.len() > MAX_IMAGE_URLS {
            return Err(t!("the images of a draft may have 2 MB together").into());
        }
        // A file that the draft refers to but lacks is stored at the path of that reference.
        let missing_paths = if is_image(name) {
            self.bundle.missing_images()
        } else {
            self.bundle.missing_lessons()
        };
        let has_name = |path: &String| path.rsplit('/').next() == Some(name);
        let (path, added) = match missing_paths.into_iter().find(has_name) {
            Some(path) => (path, Added::Supplied),
            None => {
                let path = self.unused_path(name);
                (path.clone(), Added::New(path))
            }
        };
        self.set(&path, with_line_feeds(content));
        Ok(added)
    }

    /// Returns a path for a new file that needs no escaping in a link. An image goes beside the
    /// open file.
    fn unused_path(&self, name: &str) -> String {
        let (stem, extension) = name.rsplit_once('.').unwrap_or((name, ""));
        let stem = stem.replace(
            |character: char| !character.is_alphanumeric() && character != '_',
            "-",
        );
        let (stem, extension) = if is_image(name) {
            (
                Bundle::image_path(&self.file, &stem).unwrap_or(stem),
                extension,
            )
        } else {
            (stem, "md")
        };
        let mut paths = (1..=usize::MAX).map(|number| match number {
            1 => format!("{stem}.{extension}"),
            _ => format!("{stem}-{number}.{extension}"),
        });
        paths
            .find(|path| !self.bundle.files.contains_key(path))
            .unwrap_or_default()
    }

    /// Returns the draft as JSON, without its images, which are large and rarely change.
    #[must_use]
    pub fn texts(&self) -> Value {
        let files = self.files(false);
        json!({ "main": self.bundle.main, "files": files, "open": self.file, "modified": self.modified,
            "terms": self.terms })
    }

    /// Returns the draft's images as JSON.
    #[must_use]
    pub fn images(&self) -> Value {
        self.files(true)
    }

    /// Returns either the images or the other files, as a JSON object keyed by path.
    fn files(&self, wants_images: bool) -> Value {
        let files = self.bundle.files.iter();
        let files = files
            .filter(|(path, _)| wants_images == (is_image(path) && **path != self.bundle.main));
        Value::Object(
            files
                .map(|(path, content)| (path.clone(), content.as_str().into()))
                .collect(),
        )
    }

    /// Reads what [`Self::texts`] and [`Self::images`] wrote.
    #[must_use]
    pub fn restored(texts: &Value, images: &Value) -> Option<Self> {
        let mut draft = Self::of(Bundle::from_value(texts).ok()?);
        let open = texts["open"].as_str();
        if let Some(open) = open.filter(|open| draft.bundle.files.contains_key(*open)) {
            draft.file = open.into();
        }
        draft.modified = texts["modified"] != false;
        draft.terms = HandoutOptions::deserialize(&texts["terms"]).unwrap_or_default();
        let images = images.as_object().into_iter().flatten();
        let images = images.filter_map(|(path, url)| Some((path.clone(), url.as_str()?.into())));
        draft.bundle.files.extend(images);
        Some(draft)
    }
}

fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns whether a text is meant as a lesson or course, which it shows by a `run` block or by its
/// front matter.
///
/// This check does not use the Markdown parser, because the parser is not loaded yet and a lesson
/// with an error must be recognised too.
pub fn is_lesson(text: &str) -> bool {
    // Skip a byte order mark.
    let mut lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    let opens_run = |line: &str| {
        let info = line.trim_start_matches(['`', '~']);
        line.len() - info.len() >= 3 && info.split_whitespace().next() == Some("run")
    };
    let gives_version = |line: &str| {
        line.split_once(':').is_some_and(|(key, version)| {
            matches!(key, "lesson" | "course") && version.trim().parse::<u32>().is_ok()
        })
    };
    let has_front_matter = lines.clone().next() == Some("---");
    let mut front_matter = lines.clone().skip(1).take_while(|line| *line != "---");
    has_front_matter && front_matter.any(gives_version) || lines.any(opens_run)
}

#[cfg(test)]
mod tests {
    use super::*;

    const IMAGE: &str = "data:image/png;base64,AAAA";

    #[test]
    fn a_stored_draft_is_restored_with_its_images() {
        let mut draft = LessonDraft::course(1);
        draft.terms.keyword = "ds27".into();
        assert_eq!(draft.bundle.open().unwrap().lessons.len(), 2);
        draft.file = "my-lesson.md".into();
        draft.add("a.png", IMAGE).unwrap();
        assert!(!draft.texts().to_string().contains(IMAGE));
        assert_eq!(
            LessonDraft::restored(&draft.texts(), &draft.images()),
            Some(draft)
        );
        assert_eq!(LessonDraft::restored(&json!([1]), &Value::Null), None);
    }

    #[test]
    fn a_draft_from_version_0_23_keeps_its_handout_options() {
        let stored = json!({
            "main": "week3.md",
            "files": { "week3.md": "# Week 3" },
            "open": "week3.md",
            "modified": true,
            "terms": { "keyword": "ds27", "is_practice": true, "withholds": true },
        });
        let draft = LessonDraft::restored(&stored, &Value::Null).unwrap();
        let options = HandoutOptions {
            keyword: "ds27".into(),
            is_practice: true,
            omits_key: true,
        };
        assert_eq!(draft.terms, options);
        assert_eq!(draft.texts(), stored);
    }

    #[test]
    fn an_added_file_supplies_a_missing_one_or_gets_an_unused_name() {
        let mut draft = LessonDraft::of(Bundle::new("a.md", "# A\r\n## S\r\n![x](img/x.png)"));
        assert!(!draft.text().contains('\r'));
        assert_eq!(draft.add("x.png", IMAGE), Ok(Added::Supplied));
        assert_eq!(draft.bundle.files["img/x.png"], IMAGE);
        for path in ["my--1-.png", "my--1--2.png"] {
            assert_eq!(draft.add("my (1).png", IMAGE), Ok(Added::New(path.into())));
        }
        assert!(draft.add("large.png", &"A".repeat(MAX_IMAGE_URLS)).is_err());
        assert_eq!(draft.bundle.files.len(), 4);
    }

    #[test]
    fn among_chosen_files_the_course_is_the_main_one() {
        let course = LessonDraft::course(1);
        let files = course.bundle.files.clone().into_iter().rev().collect();
        assert_eq!(LessonDraft::open(files), Ok(Some(course)));
        assert_eq!(
            LessonDraft::open(vec![("a.png".into(), IMAGE.into())]),
            Ok(None)
        );
    }
}
