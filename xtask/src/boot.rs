//! Inlines the loader (`web/boot/`) and the still picture into `index.html`.
//!
//! The loader is the JavaScript that fetches the wasm, and the still picture is shown until the
//! wasm has arrived. The loader also gets a JSON description of the build, which says where the
//! program's files are.

mod modules;

pub(crate) use modules::{code_lines, join};

use crate::project;
use crate::site::{self, Needs};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// The comments in `index.html` that the build replaces.
const LOADER: &str = "<!-- The build inserts web/boot here. -->";
const STILL: &str = "<!-- The build inserts the still picture here. -->";

/// Where a page finds its program.
#[derive(Clone, Copy)]
pub enum Source<'a> {
    /// In files on a site.
    Site {
        /// The relative URL of the files' folder, with a final slash.
        parts: &'a str,
        /// The files of each split point.
        needs: &'a Needs,
        /// The identifiers of the chapters and labs; null if they are compiled into the program.
        lessons: &'a Value,
    },
    /// In the page itself.
    Single {
        /// The URL of the hosted page, to which share links lead.
        home: Option<&'a str>,
    },
}

/// Returns the markup of `index.html` with the loader, the description of the build and the still
/// picture inserted.
pub fn inline(html: &str, source: Source<'_>) -> Result<String> {
    for mark in [LOADER, STILL] {
        ensure!(html.contains(mark), "index.html lacks {mark}");
    }
    // `web/boot/build.js` declares the type of this object.
    let (entry, mut build) = match source {
        Source::Site {
            parts,
            needs,
            lessons,
        } => (
            "site.js",
            json!({ "parts": parts, "needs": needs, "lessons": lessons }),
        ),
        Source::Single { home } => ("single.js", json!({ "home": home, "needs": {} })),
    };
    build["version"] = env!("CARGO_PKG_VERSION").into();
    build["styles"] = site::feature_styles()?
        .into_iter()
        .map(|file| file.0)
        .collect();
    build["defaultSystem"] = default_system()?.into();
    build["stillPresets"] = serde_json::from_str(&read("generated/still-presets.json")?)?;
    build["views"] = serde_json::from_str(&read("generated/views.json")?)?;
    // Escape `<`, so that no text in the JSON can end its script element.
    let build = build.to_string().replace('<', "\\u003c");
    let loader = join(entry, &read)?;
    ensure!(!loader.contains("</script"), "the loader ends its element");
    let unsupported: String = code_lines(&read("unsupported.js")?).collect();
    let scripts = format!(
        "<script id=\"build\" type=\"application/json\">{build}</script>\n\
         <script>{loader}</script>\n<script>{unsupported}</script>"
    );
    let html = html.replace(STILL, &read("generated/still.html")?);
    Ok(html.replace(LOADER, &scripts))
}

/// Returns each system's `name` and `title`, and the titles of its `presets` by their names.
pub fn systems() -> Result<Vec<Value>> {
    Ok(serde_json::from_str(&read("generated/titles.json")?)?)
}

/// Returns the name of the system that is always loaded, which is listed first.
pub(crate) fn default_system() -> Result<String> {
    let systems = systems()?;
    let name = systems.first().and_then(|system| system["name"].as_str());
    Ok(name.context("titles.json lists no system")?.into())
}

/// Returns the titles of all systems and presets in one language, as the JSON that
/// `web/boot/run.js` reads.
pub(crate) fn titles(translations: &BTreeMap<String, String>) -> Result<Vec<u8>> {
    let translate = |title: &mut Value| {
        if let Some(translation) = title.as_str().and_then(|title| translations.get(title)) {
            *title = translation.as_str().into();
        }
    };
    let mut systems = systems()?;
    for system in &mut systems {
        translate(&mut system["title"]);
        if let Some(presets) = system["presets"].as_object_mut() {
            presets.values_mut().for_each(translate);
        }
    }
    Ok(serde_json::to_vec(&systems)?)
}

fn read(file: &str) -> Result<String> {
    let path = project::root().join("web/boot").join(file);
    fs::read_to_string(&path).with_context(|| path.display().to_string())
}
