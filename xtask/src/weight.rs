//! What the page weighs, and what it may weigh: bytes are time.

use crate::split::Needs;
use crate::{project, site};
use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// What is loaded at one time, and how many bytes it may have, gzipped.
struct Budget {
    when: &'static str,
    /// Files by their names.
    files: &'static [&'static str],
    /// Parts of the program by their marks in its source.
    parts: &'static [&'static str],
    limit: usize,
}

const FIRST: &str = "quorumscope-web_bg.wasm";

const PAGE: &str = "index.html";

const BUDGETS: [Budget; 8] = [
    Budget {
        when: "before a run plays",
        files: &[FIRST],
        parts: &[],
        limit: 187_000,
    },
    Budget {
        when: "before a link or a frame plays",
        files: &[FIRST],
        parts: &["reading"],
        limit: 260_000,
    },
    Budget {
        when: "before a prepared run plays",
        files: &[FIRST],
        parts: &["reading", "whole_pbft"],
        limit: 320_000,
    },
    Budget {
        when: "before its controls are there",
        files: &[FIRST],
        parts: &["controls"],
        limit: 335_000,
    },
    Budget {
        when: "before all is there",
        files: &[FIRST],
        parts: &["controls", "later", "reading"],
        limit: 782_000,
    },
    Budget {
        when: "when files are wanted",
        files: &["files_bg.wasm"],
        parts: &[],
        limit: 648_000,
    },
    Budget {
        when: "scripts around them",
        files: &["quorumscope-web.js", "parts.js", "files.js"],
        parts: &[],
        limit: 28_500,
    },
    Budget {
        when: "the page around it, and its look",
        files: &[PAGE],
        parts: &[],
        limit: 20_500,
    },
];

/// A part that no budget names is a system, fetched when it is wanted, and may weigh so much.
const SYSTEM: usize = 25_000;
/// The systems that weigh more than they should, each held to what it has.
const HEAVY: [(&str, usize); 5] = [
    ("cache", 26_500),
    ("store", 34_000),
    ("service", 37_000),
    ("raft", 39_000),
    ("hadoop", 74_500),
];
/// The course, fetched when somebody opens it, and then some chapters of it at a time: 60 kB together.
const COURSE: usize = 47_500;
const CHAPTERS: usize = 12_500;
/// What there is to see of a system, fetched while it already runs, may weigh so much more.
const TO_SEE: usize = 34_000;
/// What the parts are called that bring the latter.
const WHOLE: &str = "whole_";

/// A row of the table: when it is loaded, how many bytes it has gzipped, how many it may have.
type Row = (String, usize, usize);

/// Bytes by file, gzipped.
type Sizes = BTreeMap<String, usize>;

/// Weighs the program in `dist/`, whose parts need these files.
pub(crate) fn weigh(needs: &Needs) -> Result<Vec<Row>> {
    let folders = fs::read_dir(project::dist())?.flatten();
    let mut sizes = Sizes::new();
    let (page, bytes) = site::read(&project::dist().join(PAGE))?;
    sizes.insert(page, gzipped(&bytes));
    for folder in folders
        .map(|entry| entry.path())
        .filter(|path| path.join(FIRST).is_file())
    {
        for entry in fs::read_dir(folder)? {
            let (name, bytes) = site::read(&entry?.path())?;
            sizes.insert(name, gzipped(&bytes));
        }
    }
    Ok(rows(&sizes, needs))
}

fn rows(sizes: &Sizes, needs: &Needs) -> Vec<Row> {
    let files_of = |part: &str| needs.get(part).into_iter().flatten().map(String::as_str);
    // What is missing weighs nothing, and is found out by that.
    let sum = |files: BTreeSet<&str>| {
        let sizes = files.iter().map(|file| sizes.get(*file));
        sizes.sum::<Option<usize>>().unwrap_or(0)
    };
    let budgets = BUDGETS.iter().map(|budget| {
        let parts = budget.parts.iter().flat_map(|part| files_of(part));
        let files = budget.files.iter().copied().chain(parts);
        let missing = budget.parts.iter().any(|part| !needs.contains_key(*part));
        let size = if missing { 0 } else { sum(files.collect()) };
        (budget.when.to_owned(), size, budget.limit)
    });
    let page = || BUDGETS.iter().flat_map(|budget| budget.parts);
    let usual: BTreeSet<&str> = page().flat_map(|part| files_of(part)).collect();
    let systems = needs
        .keys()
        .filter(|part| !page().any(|known| known == part));
    // A system of which nothing is fetched alone is here from the start.
    let systems = systems.filter_map(|part| {
        let (when, limit, before) = match part.strip_prefix(WHOLE) {
            None if part == "course" => ("the course".into(), COURSE, BTreeSet::new()),
            None if part.starts_with("chapters_") => {
                let before = files_of("course").collect();
                (part.replace('_', " "), CHAPTERS, before)
            }
            None => {
                let heavy = HEAVY.iter().find(|(name, _)| name == part);
                let limit = heavy.map_or(SYSTEM, |(_, limit)| *limit);
                (format!("the system {part}"), limit, BTreeSet::new())
            }
            Some(name) => (format!("all of {name}"), TO_SEE, files_of(name).collect()),
        };
        let own = files_of(part).filter(|file| !usual.contains(file) && !before.contains(file));
        let own: BTreeSet<&str> = own.collect();
        (!own.is_empty()).then(|| (when, sum(own), limit))
    });
    budgets.chain(systems).collect()
}

/// The wasm files that the page is made of, without what only further systems need.
pub(crate) fn usual(needs: &Needs) -> BTreeSet<String> {
    let files = BUDGETS.iter().flat_map(|budget| budget.files).copied();
    let parts = BUDGETS.iter().flat_map(|budget| budget.parts);
    let of_parts = parts
        .filter_map(|part| needs.get(*part))
        .flatten()
        .map(String::as_str);
    let all = files.chain(of_parts).filter(|file| file.ends_with(".wasm"));
    all.map(String::from).collect()
}

/// Prints the table.
pub(crate) fn print(rows: &[Row]) {
    println!("\nloaded                          bytes gzipped    limit");
    for (when, size, limit) in rows {
        println!("{when:<32} {size:>12} {limit:>8}");
    }
}

/// Fails if anything is heavier than it may be.
pub(crate) fn check(rows: &[Row]) -> Result<()> {
    let heavy = rows
        .iter()
        .filter(|(_, size, limit)| size > limit || *size == 0);
    let heavy: Vec<&str> = heavy.map(|(when, ..)| when.as_str()).collect();
    ensure!(
        heavy.is_empty(),
        "too heavy, or missing: {}",
        heavy.join(", ")
    );
    Ok(())
}

/// A gzip file is a deflate stream between a header of ten bytes and a trailer of eight.
fn gzipped(bytes: &[u8]) -> usize {
    miniz_oxide::deflate::compress_to_vec(bytes, 9).len() + 18
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repetition_weighs_little() {
        assert!(gzipped(&[0; 100_000]) < 500);
        assert!(gzipped(b"abc") > 18);
    }

    #[test]
    fn what_is_too_heavy_or_missing_is_named() {
        let needs: Needs = ["reading", "controls", "later", "whole_pbft", "vote"]
            .map(|part| (part.to_owned(), vec![format!("split_{part}.wasm")]))
            .into();
        let mut sizes = Sizes::new();
        for file in BUDGETS.iter().flat_map(|budget| budget.files) {
            sizes.insert((*file).into(), 1);
        }
        for file in needs.values().flatten() {
            sizes.insert(file.clone(), 1);
        }
        sizes.insert("split_vote.wasm".into(), SYSTEM);
        assert!(check(&rows(&sizes, &needs)).is_ok());
        sizes.insert("split_vote.wasm".into(), SYSTEM + 1);
        let refused = check(&rows(&sizes, &needs)).unwrap_err().to_string();
        assert!(refused.ends_with(": the system vote"), "{refused}");
        sizes.insert("split_vote.wasm".into(), SYSTEM);
        let gone = Needs::from([("vote".into(), needs["vote"].clone())]);
        assert!(check(&rows(&sizes, &gone)).is_err());
        sizes.remove(FIRST);
        assert!(check(&rows(&sizes, &needs)).is_err());
    }

    #[test]
    fn what_there_is_to_see_is_weighed_without_what_runs() {
        let files = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        let needs = Needs::from([
            ("vote".into(), files(&["chunk_1.wasm"])),
            ("whole_vote".into(), files(&["chunk_1.wasm", "runs.wasm"])),
        ]);
        let sizes = Sizes::from([("chunk_1.wasm".into(), 5), ("runs.wasm".into(), 7)]);
        let rows = rows(&sizes, &needs);
        let seen = rows.iter().rev().take(2).map(|(_, size, _)| *size);
        assert_eq!(seen.collect::<Vec<_>>(), [7, 5]);
    }

    #[test]
    fn what_systems_share_with_the_page_is_not_theirs() {
        let needs = Needs::from([
            ("later".into(), vec!["chunk_1.wasm".into()]),
            (
                "vote".into(),
                vec!["chunk_1.wasm".into(), "split_vote.wasm".into()],
            ),
        ]);
        let sizes = Sizes::from([("chunk_1.wasm".into(), 5), ("split_vote.wasm".into(), 7)]);
        let rows = rows(&sizes, &needs);
        assert_eq!(
            rows.last(),
            Some(&("the system vote".to_owned(), 7, SYSTEM))
        );
    }
}
