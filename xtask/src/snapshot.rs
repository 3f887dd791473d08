//! `cargo xtask snapshot`: saves what users get from every preset, to compare across a refactoring.

use anyhow::{Context, Result};
use rayon::prelude::*;
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;
use xtask::{project, words};

/// The export formats to save: one for each writer, and the still.
const FORMATS: [&str; 11] = [
    "svg",
    "mermaid",
    "tikz",
    "metrics-json",
    "charts-csv",
    "shiviz",
    "trace",
    "exam-svg",
    "stamps-csv",
    "critical-path-csv",
    "stage-svg",
];

/// Writes the reports, exports, stills, descriptions and message identifiers into `folder`.
pub(crate) fn save(folder: &Path) -> Result<()> {
    let program = project::test_build("quorumscope")?;
    let mut calls = Vec::from(["presets --json", "describe --json"].map(String::from));
    for line in project::quorumscope(&["presets", "--json"])?.lines() {
        let preset: Value = serde_json::from_str(line)?;
        let name = preset["name"].as_str().context("a preset lacks its name")?;
        calls.push(format!("run --summary --preset {name}"));
        calls.push(format!("run --json --preset {name}"));
        calls.extend(FORMATS.map(|format| format!("export {format} --preset {name}")));
    }
    fs::create_dir_all(folder)?;
    fs::write(folder.join("messages"), words::identifiers()?.join("\n"))?;
    calls.par_iter().try_for_each(|call| {
        // A refusal is a result too, so the exit status is ignored and the error output is saved.
        let output = Command::new(&program).args(call.split(' ')).output()?;
        let file = folder.join(call.replace(" --", " ").replace(' ', "."));
        Ok(fs::write(file, [output.stdout, output.stderr].concat())?)
    })
}
