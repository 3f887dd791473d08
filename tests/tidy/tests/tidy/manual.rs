//! The manual's links and anchors resolve, and its pictures are used, described and small.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use quorumscope_tidy::{files, read, root};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// What a Markdown file refers to, and the anchors that it offers.
#[derive(Default)]
struct Document {
    /// The targets of links and pictures.
    targets: Vec<String>,
    /// The target and the alt text of each picture.
    pictures: Vec<(String, String)>,
    anchors: BTreeSet<String>,
}

impl Document {
    fn parse(markdown: &str) -> Self {
        let mut document = Self::default();
        let mut text = String::new();
        let mut picture = String::new();
        for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
            match event {
                Event::Text(part) | Event::Code(part) => text.push_str(&part),
                Event::Start(Tag::Heading { .. }) => text.clear(),
                Event::End(TagEnd::Heading(_)) => document.add_heading(&text),
                Event::Start(Tag::Link { dest_url, .. }) => {
                    document.targets.push(dest_url.to_string());
                }
                Event::Start(Tag::Image { dest_url, .. }) => {
                    text.clear();
                    picture = dest_url.to_string();
                }
                Event::End(TagEnd::Image) => {
                    document.targets.push(picture.clone());
                    document.pictures.push((picture.clone(), text.clone()));
                }
                Event::Html(html) | Event::InlineHtml(html) => {
                    let values = html.split(" id=\"").skip(1);
                    let ids = values.filter_map(|rest| rest.split('"').next());
                    document.anchors.extend(ids.map(String::from));
                }
                _ => {}
            }
        }
        document
    }

    /// Derives the anchor as GitHub does, which numbers repeated headings.
    fn add_heading(&mut self, heading: &str) {
        let mut slug = heading.to_lowercase().replace(' ', "-");
        slug.retain(|c| c.is_alphanumeric() || c == '-' || c == '_');
        let mut anchor = slug.clone();
        let mut repeats = 0;
        while !self.anchors.insert(anchor) {
            repeats += 1;
            anchor = format!("{slug}-{repeats}");
        }
    }
}

/// Returns every page of the manual, by its canonical path.
fn documents() -> BTreeMap<PathBuf, Document> {
    files(&[
        "README.md",
        "ARCHITECTURE.md",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "docs",
    ])
    .iter()
    .filter(|file| file.ends_with(".md"))
    .map(|file| (canonical(file), Document::parse(&read(file))))
    .collect()
}

fn canonical(file: &str) -> PathBuf {
    root().join(file).canonicalize().expect(file)
}

#[test]
fn every_link_anchor_and_picture_resolves() {
    let documents = documents();
    let mut broken = Vec::new();
    for (path, document) in &documents {
        for target in document
            .targets
            .iter()
            .filter(|target| !target.contains("://"))
        {
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let found = match file {
                "" => Ok(path.clone()),
                _ => path.with_file_name(file).canonicalize(),
            };
            let has_anchor = |page: &Document| anchor.is_empty() || page.anchors.contains(anchor);
            if !found.is_ok_and(|file| documents.get(&file).is_none_or(has_anchor)) {
                broken.push(format!("{}: {target}", path.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn every_picture_has_alt_text() {
    for (path, document) in documents() {
        for (target, alt) in document.pictures {
            assert!(!alt.trim().is_empty(), "{}: {target}", path.display());
        }
    }
}

#[test]
fn every_picture_is_used() {
    let mut used = BTreeSet::new();
    for (path, document) in documents() {
        for (target, _) in document.pictures {
            used.extend(path.with_file_name(target).canonicalize());
        }
    }
    let mut unused = files(&["docs/pictures"]);
    unused.retain(|file| !used.contains(&canonical(file)));
    assert!(unused.is_empty(), "{unused:#?}");
}

#[test]
fn every_picture_is_small() {
    for file in files(&["docs/pictures"]) {
        let limit_kb = if file.ends_with(".gif") { 400 } else { 80 };
        let bytes = canonical(&file).metadata().unwrap().len();
        assert!(bytes < limit_kb * 1000, "{file} has {bytes} bytes");
    }
}

/// The published manual takes its contents from these rows, and refuses any other entry.
#[test]
fn the_index_has_one_row_for_each_page() {
    let index = read("docs/README.md");
    let rows = index.lines().filter(|line| line.starts_with("| ["));
    let mut listed: Vec<_> = rows
        .map(|row| format!("docs/{}", Document::parse(row).targets[0]))
        .collect();
    listed.sort();
    let mut pages = files(&["docs"]);
    pages.retain(|file| file.ends_with(".md") && !file.contains("/systems/"));
    pages.retain(|file| file != "docs/README.md");
    let others = [
        "../ARCHITECTURE.md",
        "../CHANGELOG.md",
        "../CONTRIBUTING.md",
        "systems/README.md",
    ];
    pages.extend(others.map(|file| format!("docs/{file}")));
    pages.sort();
    assert_eq!(listed, pages);
}

#[test]
fn every_system_opens_with_a_picture_and_runs_to_try() {
    let sources = read("docs/guides/sources.md");
    for name in crate::systems() {
        let page = read(&format!("docs/systems/{name}.md"));
        let (opening, _) = page.split_once("\n## Specification\n").expect(&name);
        assert_eq!(opening.matches("\n- `?").count(), 3, "runs to try: {name}");
        let picture = format!("](../pictures/system-{name}.webp)");
        for part in [&picture, "**What is simplified.**", "](#simplifications)"] {
            assert!(opening.contains(part), "{name} lacks {part}");
        }
        let row = format!("](../systems/{name}.md) |");
        assert!(sources.contains(&row), "sources.md lacks {name}");
    }
}

#[test]
fn users_read_no_commit_hashes() {
    let is_hash = |word: &&str| {
        (7..=8).contains(&word.len())
            && word.chars().all(|c| c.is_ascii_hexdigit())
            && !word.ends_with("00")
    };
    let folders = ["docs/guides", "docs/systems", "docs/walkthroughs"];
    for file in files(&["README.md"]).iter().chain(&files(&folders)) {
        let text = read(file);
        let prose = text.split('`').step_by(2);
        let mut words = prose.flat_map(|part| part.split(|c: char| !c.is_alphanumeric()));
        assert_eq!(words.find(is_hash), None, "{file}");
    }
}
