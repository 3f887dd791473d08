//! What visitors download: the visits that are measured.
//!
//! All size limits are stated here. Each is about 5 % above its size: it catches code that is linked
//! by mistake, and leaves room for ordinary changes.
//!
//! The measured chapter is that of the system `raft`.
//! `tests/browser/visits.test.mjs` checks that the real page needs no more than is listed here.

use crate::packing::Load;
use anyhow::Result;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use xtask::site::Needs;
use xtask::{lab, project, typeface};

/// Groups of names of downloads. A name with a dot is a file, and any other name is a part.
type Downloads = &'static [&'static [&'static str]];

/// A kind of visit whose downloads are measured. Each visit is a row in the table of download
/// sizes.
pub(crate) struct Visit {
    pub(crate) name: &'static str,
    loads: Downloads,
    /// What is loaded already, and does not count.
    after: Downloads,
    /// The size limit in gzipped bytes. The size of a visit without a limit is only printed.
    pub(crate) limit: Option<usize>,
}

pub(crate) const HTML: &str = "index.html";
pub(crate) const MAIN: &str = "quorumscope-web_bg.wasm";
pub(crate) const GLUE: &str = "quorumscope-web.js";
const WORKER: &str = "worker_bg.wasm";
const READING: &str = "reading";
const PRESETS: &str = "whole_pbft";

/// The downloads needed to play a link, plus the typeface, which every visit downloads but nothing
/// waits for.
const START: &[&str] = &[HTML, GLUE, "parts.js", MAIN, READING, typeface::FILE];
/// The parts that every page but the tour and a figure loads before its other features.
const PLAYER: &[&str] = &["player", "layout", "links", "captions"];
/// The further features that the bare address shows.
const FIRST_SCREEN: &[&str] = &["overview", "experiments", "diagram"];
/// The downloads that make `?preset=normal-case&figure` interactive.
const FIGURE: &[&str] = &[
    "player",
    "links",
    "host",
    "figure",
    PRESETS,
    "en.titles.json",
    "en-pbft.figures.json",
];
/// The text of `?chapter=raft&step=1`.
const CHAPTER: &[&str] = &[HTML, "en-raft.steps.json"];
/// The downloads needed to grade that step, in addition to the player.
const LESSON: &[&str] = &[
    "raft",
    "whole_raft",
    "lesson",
    "diagram",
    "en-course.lesson.bin",
    "en-raft.lesson.bin",
];
/// The static screen that `?tour` shows first. `TOUR` lists the downloads that make the tour
/// playable.
const TOUR_TEXT: &[&str] = &[HTML, "en-tour.steps.json", "screen.css"];
const TOUR: &[&str] = &["player", "layout", "links", "screen", "en-tour.lesson.bin"];

pub(crate) const MEASURED: &[Visit] = &[
    Visit::new("before the bare address plays", &[&[MAIN]]).limit(374_000),
    Visit::new("before a link or a frame plays", &[&[MAIN, READING]]).limit(528_000),
    Visit::new("a chapter's question is readable", &[CHAPTER]).limit(44_000),
    Visit::new("its run is on the stage", &[CHAPTER, START, &["raft"]]).limit(686_000),
    Visit::new("it can be graded", &[CHAPTER, START, PLAYER, LESSON]).limit(1_630_000),
    Visit::new("the tour is readable", &[TOUR_TEXT]),
    Visit::new("the tour can be played", &[TOUR_TEXT, START, TOUR]).limit(1_026_000),
    Visit::new(
        "a frame with a preset, in all",
        &[
            START,
            PLAYER,
            &[PRESETS, "host", "stories", "en.titles.json"],
        ],
    )
    .limit(1_168_000),
    Visit::new("a preset's figure, in all", &[START, FIGURE]).limit(1_052_000),
    Visit::new("the first screen", &[START, PLAYER, FIRST_SCREEN]).limit(1_200_000),
    Visit::new("a QR code", &[&["share"]])
        .after(&[START, PLAYER, FIRST_SCREEN, &["guide"]])
        .limit(60_000),
    Visit::new("the world map", &[&["atlas", lab::LAND]])
        .after(&[START, PLAYER, FIRST_SCREEN])
        .limit(17_700),
    Visit::new("the worker", &[&["worker.js", WORKER]]),
    Visit::new("the JavaScript engine of labs", &[&[lab::ENGINE]]).limit(326_000),
    Visit::new("the modules of Node.js", &[&[lab::POLYFILLS]]).limit(40_200),
    Visit::new("the code editor", &[&[lab::EDITOR]]).limit(159_000),
];

/// The limit of a first visit that is left open, in gzipped bytes. The page decides what that loads,
/// so `tests/browser/downloads.test.mjs` counts it at the server.
const OPEN_VISIT_LIMIT: usize = 1_780_000;

impl Visit {
    const fn new(name: &'static str, loads: Downloads) -> Self {
        Self {
            name,
            loads,
            after: &[],
            limit: None,
        }
    }

    const fn after(self, after: Downloads) -> Self {
        Self { after, ..self }
    }

    const fn limit(self, bytes: usize) -> Self {
        Self {
            limit: Some(bytes),
            ..self
        }
    }

    pub(crate) fn load(&self) -> Load<'static> {
        Load {
            parts: self.loads.concat(),
            earlier: self.after.concat(),
            is_measured: true,
        }
    }
}

/// Returns a visit that loads one part, after the parts that always precede it. A link's system
/// plays before the player arrives.
pub(crate) fn load_of<'a>(part: &'a str, needs: &Needs) -> Load<'a> {
    let earlier = match part {
        READING | "player" => Vec::new(),
        _ if part == "repairing" || is_system(part, needs) => vec![READING],
        _ if PLAYER.contains(&part) => vec!["player"],
        _ => PLAYER.to_vec(),
    };
    Load {
        parts: vec![part],
        earlier,
        is_measured: false,
    }
}

/// Returns the measured visits, and one visit for each part.
pub(crate) fn loads(needs: &Needs) -> Vec<Load<'_>> {
    let mut loads: Vec<Load<'_>> = MEASURED.iter().map(Visit::load).collect();
    loads.extend(needs.keys().map(|part| load_of(part, needs)));
    loads
}

/// Writes the files of each measured visit, with those loaded before it, for the browser tests.
pub(crate) fn record(needs: &Needs) -> Result<()> {
    let all = |visit: &Visit| files(&[visit.after, visit.loads].concat().concat(), needs);
    let visits: BTreeMap<_, _> = MEASURED
        .iter()
        .map(|visit| (visit.name, all(visit)))
        .collect();
    let path = project::target().join("visits.json");
    let record = serde_json::json!({ "files": visits, "openVisitLimit": OPEN_VISIT_LIMIT });
    Ok(fs::write(path, record.to_string())?)
}

/// Returns the names of the systems other than the default system. Each name is also the name of
/// that system's first part.
pub(crate) fn further_systems(needs: &Needs) -> impl Iterator<Item = &str> {
    let other_parts = needs.keys().filter(|part| *part != PRESETS);
    other_parts.filter_map(|part| part.strip_prefix("whole_"))
}

/// Replaces the name of each part by its files, and keeps every other name.
pub(crate) fn files(names: &[&str], needs: &Needs) -> BTreeSet<String> {
    let of = |name: &str| {
        needs
            .get(name)
            .cloned()
            .unwrap_or_else(|| vec![name.into()])
    };
    names.iter().copied().flat_map(of).collect()
}

pub(crate) fn is_system(part: &str, needs: &Needs) -> bool {
    part.starts_with("whole_") || needs.contains_key(&format!("whole_{part}"))
}
