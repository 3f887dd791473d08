//! Draws a still image of each figure in the primer. `xtask/src/primer.rs` puts these stills into
//! the primer's page.

use anyhow::{Context, Result, anyhow};
use quorumscope_course::search::primer::{self, PrimerSection};
use quorumscope_engine::replay::slices::finish;
use quorumscope_model::address;
use quorumscope_model::state::snippet::{Drawn, Snippet};
use serde_json::json;

/// Returns a JSON object that maps each figure's link to the figure's forms (HTML, SVG and
/// embedding code) in the current language.
pub(crate) fn stills(language: &str) -> Result<String> {
    let mut stills = serde_json::Map::new();
    for section in sections() {
        for (index, link) in section.figures().enumerate() {
            let drawn = draw(link, language)?;
            // Drop the figure's script, since the page includes it once for all figures.
            let (_, html) = drawn.html.split_once("</script>\n").context("no script")?;
            let file = format!("stills/{}.svg", name(section, index));
            let still = json!({
                "html": html,
                "line": drawn.line(&format!("./{file}")),
                "iframe": drawn.iframe,
                "file": file,
                "svg": drawn.svg,
            });
            stills.insert(link.into(), still);
        }
    }
    Ok(serde_json::to_string(&stills)?)
}

/// Returns the name of a figure's file. Readers' notes refer to this name, so it is as stable as
/// the section's address.
fn name(section: PrimerSection, index: usize) -> String {
    match (section.anchor, index) {
        ("", 0) => "opening".into(),
        (anchor, 0) => anchor.into(),
        (anchor, _) => format!("{anchor}-{}", index + 1),
    }
}

fn sections() -> impl Iterator<Item = PrimerSection> {
    std::iter::once(primer::opening()).chain(primer::sections())
}

pub(crate) fn links() -> impl Iterator<Item = &'static str> {
    sections().flat_map(PrimerSection::figures)
}

/// Draws a figure as *Share* would, with paths for an English page in a folder of the site or for
/// its translation.
pub(crate) fn draw(link: &str, language: &str) -> Result<Drawn> {
    // A translation is one folder deeper than the English page.
    let root = if language == "en" { "../" } else { "../../" };
    let run = address::read(link).map_err(|problem| anyhow!("{link}: {problem}"))?;
    let snippet = Snippet::of(&run.scenario, link).map_err(|error| anyhow!("{link}: {error}"))?;
    Ok(finish(snippet.draw(root, language)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn each_figure_has_a_still_a_file_of_its_own_and_a_link_into_the_site() {
        let stills: serde_json::Value = serde_json::from_str(&stills("en").unwrap()).unwrap();
        let mut files = BTreeSet::new();
        for link in links() {
            let [html, line, file] = ["html", "line", "file"].map(|name| &stills[link][name]);
            let html = html.as_str().unwrap();
            assert!(html.starts_with("<figure") && html.contains("src=\"data:image/svg"));
            assert!(html.contains("<a href=\"../"), "{link}");
            let file = file.as_str().unwrap();
            assert!(
                line.as_str()
                    .unwrap()
                    .contains(&format!("](./{file})](../"))
            );
            files.insert(file);
        }
        assert_eq!(files.len(), primer::sections().count() + 1);
    }
}
