//! Measures the page's download sizes and checks their limits.

use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use xtask::site::Needs;
use xtask::{lab, project, site};

/// A stage of loading the page.
struct Stage {
    when: &'static str,
    /// The names of the files that it loads.
    files: &'static [&'static str],
    /// The split points that it loads.
    parts: &'static [&'static str],
    /// The size limit in gzipped bytes. Stages without one are only printed.
    limit: Option<usize>,
}

const FIRST: &str = "quorumscope-web_bg.wasm";

const PAGE: &str = "index.html";

const STAGES: [Stage; 7] = [
    Stage {
        when: "before the bare address plays",
        files: &[FIRST],
        parts: &[],
        limit: Some(268_000),
    },
    Stage {
        when: "before a link or a frame plays",
        files: &[FIRST],
        parts: &["reading"],
        limit: Some(365_000),
    },
    Stage {
        when: "before a preset plays",
        files: &[FIRST],
        parts: &["reading", "whole_pbft"],
        limit: None,
    },
    Stage {
        when: "before the controls appear",
        files: &[FIRST],
        parts: &["controls"],
        limit: None,
    },
    Stage {
        when: "with all panels",
        files: &[FIRST],
        parts: &["controls", "later", "reading"],
        limit: None,
    },
    Stage {
        when: "exports and imports",
        files: &["worker_bg.wasm"],
        parts: &[],
        limit: None,
    },
    Stage {
        when: "HTML, CSS and scripts",
        files: &[PAGE, "quorumscope-web.js", "parts.js", "worker.js"],
        parts: &[],
        limit: None,
    },
];

/// The files that only the system `own` loads, with their limits in gzipped bytes.
const LAB_FILES: [(&str, usize); 2] = [(lab::ENGINE, 300_000), (lab::EDITOR, 175_000)];

/// A row of the table: what is loaded, its gzipped bytes, and its limit.
type Row = (String, usize, Option<usize>);

/// Bytes by file, gzipped.
type Sizes = BTreeMap<String, usize>;

/// Measures the build in `dist/`; `needs` lists the files of each split point.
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
    let mut rows = rows(&sizes, needs);
    rows.extend(LAB_FILES.map(|(file, limit)| {
        let size = sizes.get(file).copied().unwrap_or(0);
        (format!("on demand: {file}"), size, Some(limit))
    }));
    Ok(rows)
}

fn rows(sizes: &Sizes, needs: &Needs) -> Vec<Row> {
    let files_of = |part: &str| needs.get(part).into_iter().flatten().map(String::as_str);
    // A missing file makes the sum 0, which `check` rejects.
    let sum = |files: BTreeSet<&str>| {
        let sizes = files.iter().map(|file| sizes.get(*file));
        sizes.sum::<Option<usize>>().unwrap_or(0)
    };
    let stages = STAGES.iter().map(|stage| {
        let parts = stage.parts.iter().flat_map(|part| files_of(part));
        let files = stage.files.iter().copied().chain(parts);
        let missing = stage.parts.iter().any(|part| !needs.contains_key(*part));
        let size = if missing { 0 } else { sum(files.collect()) };
        (stage.when.to_owned(), size, stage.limit)
    });
    let usual = usual(needs);
    let on_demand = needs.keys().filter_map(|part| {
        let own: BTreeSet<&str> = files_of(part)
            .filter(|file| !usual.contains(*file))
            .collect();
        (!own.is_empty()).then(|| (format!("on demand: {part}"), sum(own), None))
    });
    stages.chain(on_demand).collect()
}

/// The wasm files of all [`STAGES`], which excludes those that load only on demand.
pub(crate) fn usual(needs: &Needs) -> BTreeSet<String> {
    let files = STAGES.iter().flat_map(|stage| stage.files).copied();
    let parts = STAGES.iter().flat_map(|stage| stage.parts);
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
        let limit = limit.map_or(String::new(), |limit| limit.to_string());
        println!("{when:<32} {size:>12} {limit:>8}");
    }
}

/// Fails if a stage exceeds its limit or lacks a file.
pub(crate) fn check(rows: &[Row]) -> Result<()> {
    let heavy = rows
        .iter()
        .filter(|(_, size, limit)| limit.is_some_and(|limit| *size > limit) || *size == 0);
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
        for file in STAGES.iter().flat_map(|stage| stage.files) {
            sizes.insert((*file).into(), 1);
        }
        for file in needs.values().flatten() {
            sizes.insert(file.clone(), 1);
        }
        sizes.insert("split_vote.wasm".into(), 1_000_000);
        sizes.insert(FIRST.into(), 268_000);
        sizes.insert("split_reading.wasm".into(), 97_000);
        assert!(check(&rows(&sizes, &needs)).is_ok());
        let refusal = |file: &str| {
            let mut heavier = sizes.clone();
            *heavier.get_mut(file).unwrap() += 1;
            check(&rows(&heavier, &needs)).unwrap_err().to_string()
        };
        assert!(refusal(FIRST).contains(": before the bare address plays"));
        assert!(refusal("split_reading.wasm").ends_with(": before a link or a frame plays"));
        let gone = Needs::from([("vote".into(), needs["vote"].clone())]);
        assert!(check(&rows(&sizes, &gone)).is_err());
        sizes.remove(FIRST);
        assert!(check(&rows(&sizes, &needs)).is_err());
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
        assert_eq!(rows.last(), Some(&("on demand: vote".to_owned(), 7, None)));
    }
}
