//! Measures the page's download sizes and checks their limits.

use crate::packing::Load;
use crate::visits::{self, HTML, MAIN, MEASURED};
use anyhow::{Context, Result, ensure};
use rayon::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use xtask::project;
use xtask::site::Needs;

/// A row in the table of download sizes.
pub(crate) struct Row {
    name: String,
    files: BTreeSet<String>,
    /// The total size in gzipped bytes, or `None` if the build lacks one of the row's files or
    /// parts.
    size: Option<usize>,
    limit: Option<usize>,
}

/// Measures the build in `dist/`; `needs` lists the files of each split point.
pub(crate) fn weigh(needs: &Needs) -> Result<Vec<Row>> {
    let dist = project::dist();
    let mut folders = fs::read_dir(&dist)?.flatten().map(|entry| entry.path());
    let hashed = folders
        .find(|path| path.join(MAIN).is_file())
        .context("dist/ holds no build")?;
    Ok(rows(needs, |file| {
        let folder = if file == HTML { &dist } else { &hashed };
        Some(gzipped(&fs::read(folder.join(file)).ok()?))
    }))
}

/// Returns a row for each measured visit, and then a row for what each part adds to the parts that
/// precede it.
fn rows(needs: &Needs, size_of: impl Fn(&str) -> Option<usize> + Sync) -> Vec<Row> {
    let row = |name: String, load: Load<'_>, limit| Row {
        name,
        files: &visits::files(&load.parts, needs) - &visits::files(&load.earlier, needs),
        size: None,
        limit,
    };
    let measured = MEASURED
        .iter()
        .map(|visit| row(visit.name.into(), visit.load(), visit.limit));
    let parts = needs
        .keys()
        .map(|part| row(format!("part: {part}"), visits::load_of(part, needs), None));
    let mut rows: Vec<Row> = measured.chain(parts).collect();
    // Measure each file once. A row's sum is `None` if any of its files is missing.
    let files: BTreeSet<String> = rows.iter().flat_map(|row| row.files.clone()).collect();
    let sizes: BTreeMap<_, _> = files.par_iter().map(|file| (file, size_of(file))).collect();
    for row in &mut rows {
        row.size = row.files.iter().map(|file| sizes[file]).sum();
    }
    rows
}

/// Prints the table.
pub(crate) fn print(rows: &[Row]) {
    println!("\nloaded                           files  bytes gzipped    limit");
    for row in rows {
        let size = row.size.map_or("missing".into(), |size| size.to_string());
        let limit = row.limit.map_or(String::new(), |limit| limit.to_string());
        println!(
            "{:<32} {:>5} {size:>14} {limit:>8}",
            row.name,
            row.files.len()
        );
    }
}

/// Fails if a visit exceeds its limit or lacks a file.
pub(crate) fn check(rows: &[Row]) -> Result<()> {
    // A row without a limit fails only if its size is unknown.
    let fails = |row: &&Row| row.size.is_none_or(|size| size > row.limit.unwrap_or(size));
    let heavy: Vec<&str> = rows.iter().filter(fails).map(|row| &*row.name).collect();
    ensure!(
        heavy.is_empty(),
        "too heavy, or missing: {}",
        heavy.join("; ")
    );
    Ok(())
}

/// Returns the gzipped size of `bytes`. A gzip file is a deflate stream between a header of ten
/// bytes and a trailer of eight.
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
        let with = |name: &str, size| {
            let size_of = |file: &str| if file == name { size } else { Some(1) };
            check(&rows(&Needs::new(), size_of)).map_err(|error| error.to_string())
        };
        let limit = MEASURED[0].limit.unwrap();
        assert_eq!(with(MAIN, Some(limit)), Ok(()));
        let heavy = with(MAIN, Some(limit + 1)).unwrap_err();
        assert!(heavy.ends_with(": before the bare address plays"));
        let missing = with("host", None).unwrap_err();
        let visits = ["a frame with a preset, in all", "a preset's figure, in all"];
        assert!(
            visits.iter().all(|visit| missing.contains(visit)),
            "{missing}"
        );
        assert!(!missing.contains("the first screen"), "{missing}");
    }

    #[test]
    fn what_a_feature_shares_with_the_player_does_not_count_for_it() {
        let needs = Needs::from([
            ("player".into(), vec!["shared.wasm".into()]),
            (
                "sweep".into(),
                vec!["shared.wasm".into(), "own.wasm".into()],
            ),
        ]);
        let row = rows(&needs, |file| Some(file.len())).pop().unwrap();
        assert_eq!((&*row.name, row.size), ("part: sweep", Some(8)));
    }
}
