//! Draws a still image of every preset. `xtask/src/primer/gallery.rs` builds the pages of
//! `figures/` from these stills.

use crate::primer::draw;
use anyhow::{Context, Result};
use quorumscope_engine::registry;
use quorumscope_engine::text::language::t;
use quorumscope_systems::{LISTED, Listed};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// Writes the figures of the current language, grouped by system, into a JSON file that is named
/// after the language's code.
pub(crate) fn write(folder: &Path, language: &str) -> Result<()> {
    let topics = LISTED.iter().map(|system| topic(system, language));
    let topics = Value::from(topics.collect::<Result<Vec<_>>>()?);
    let file = folder.join(format!("{language}.json"));
    Ok(fs::write(file, topics.to_string())?)
}

/// Returns a system's section of the gallery: its title, its question, and a figure for each
/// preset.
fn topic(system: &Listed, language: &str) -> Result<Value> {
    let mut figures = Vec::new();
    for preset in registry::system(system.name).presets() {
        let point = registry::system(system.name).point(preset.name);
        let point = point.with_context(|| format!("{} has no point", preset.name))?;
        let drawn = draw(&point.link(), language)?;
        let file = format!("{}.svg", drawn.name);
        figures.push(json!({
            "name": preset.name,
            "chapter": t(preset.chapter.title()),
            "title": drawn.title,
            "sentence": drawn.sentence,
            "link": drawn.link,
            "height": drawn.drawing_height,
            "line": drawn.line(&format!("./{file}")),
            "iframe": drawn.iframe,
            "file": file,
            "svg": drawn.svg,
        }));
    }
    Ok(json!({
        "name": system.name,
        "title": t(system.title),
        "asks": t(system.question),
        "figures": figures,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_still_has_the_name_of_its_preset_and_opens_it() {
        let system = LISTED.iter().min_by_key(|system| system.presets.len());
        let system = system.unwrap();
        let topic = topic(system, "en").unwrap();
        let figures = topic["figures"].as_array().unwrap();
        assert_eq!(figures.len(), system.presets.len());
        for (figure, name) in figures.iter().zip(registry::system(system.name).presets()) {
            let name = name.name;
            let line = format!("](./{name}.svg)](../?preset={name}&figure=");
            assert!(figure["line"].as_str().unwrap().contains(&line), "{name}");
        }
    }
}
