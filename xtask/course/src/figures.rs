//! Precomputes the steps of the figures for every preset and for the primer, so that the page can
//! show them without a replay.

use anyhow::{Result, anyhow};
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_model::address;
use quorumscope_model::bound_map::{Survey, for_figure};
use quorumscope_model::state::features::figure::prebuilt;
use quorumscope_model::state::snippet::Snippet;
use quorumscope_model::ui::TableKind;
use quorumscope_systems::LISTED;
use serde_json::Map;
use std::fs;
use std::path::Path;

/// Writes one file for each system, in the current language.
pub(crate) fn write(folder: &Path, language: &str) -> Result<()> {
    let presets = LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).presets());
    let links = presets.map(|preset| format!("?preset={}", preset.name));
    let mut files = vec![Map::new(); LISTED.len()];
    for link in links.chain(crate::primer::links().map(String::from)) {
        let run = address::read(&link).map_err(|problem| anyhow!("{link}: {problem}"))?;
        let snippet =
            Snippet::of(&run.scenario, &link).map_err(|error| anyhow!("{link}: {error}"))?;
        let (name, entry) = match snippet.table() {
            None => finish(prebuilt::entry(snippet.request())),
            // A map's results contain no text and are cached, so all languages share the same runs.
            Some(TableKind::Bound) => {
                finish(Survey::of(for_figure(&run.scenario)).completed()).stored()
            }
            Some(TableKind::Failures | TableKind::Audit) => continue,
        };
        let mut systems = LISTED.iter();
        if let Some(index) = systems.position(|system| system.name == run.scenario.spec.name) {
            files[index].insert(name, entry);
        }
    }
    for (system, entries) in LISTED.iter().zip(files) {
        let file = folder.join(format!("{language}-{}.figures.json", system.name));
        fs::write(file, serde_json::to_string(&entries)?)?;
    }
    Ok(())
}
