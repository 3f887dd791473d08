//! Builds the single-file page, which opens from disk because all its resources are inlined.
//!
//! Browsers refuse modules and fetches from `file:` addresses. The JavaScript glue is therefore a
//! plain script here, and the wasm is embedded as text: deflated, then encoded in base64.

use crate::licences;
use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use miniz_oxide::deflate::compress_to_vec;
use std::fs;
use std::path::Path;
use xtask::boot::{self, Source};
use xtask::module::{self, Glue, Profile, Variant};
use xtask::site::{self, Asset};
use xtask::{lab, policy, project, typeface, words};

/// Builds the file; `home` is the URL of the hosted page, which share links point to.
pub(crate) fn page(variant: Variant, home: Option<&str>, profile: Profile) -> Result<String> {
    let built = module::page(variant, profile)?;
    let (land, notice) = lab::land()?;
    let (font, font_notice) = typeface::read()?;
    let parts = Parts {
        home: home.map(str::to_owned),
        icon: read(&project::root().join("static/icon.svg"))?,
        page: Part::bind(&built.page, "page", profile)?,
        worker: Part::bind(&built.worker, "worker", profile)?,
        licences: format!("{}\n{notice}\n\n{font_notice}\n", licences::of_page()?),
        words: [
            words::catalogues()?,
            site::feature_styles()?,
            vec![land, font],
        ]
        .concat(),
    };
    policy::seal(&assemble(&site::source()?, &parts)?)
}

/// The resources to inline.
struct Parts {
    home: Option<String>,
    icon: String,
    licences: String,
    page: Part,
    worker: Part,
    /// The translation catalogues, the features' style sheets, the land and the typeface.
    words: Vec<site::File>,
}

/// A wasm module and its JavaScript glue.
struct Part {
    glue: String,
    wasm: Vec<u8>,
    /// The deflate compression level.
    level: u8,
}

impl Part {
    /// Generates glue that defines the global `NAME_module`.
    fn bind(built: &Path, name: &str, profile: Profile) -> Result<Self> {
        let scratch = project::target().join("single");
        let global = format!("{name}_module");
        module::bind(built, Glue::Global(&global), name, &scratch, profile)?;
        let wasm = scratch.join(format!("{name}_bg.wasm"));
        let wasm = fs::read(&wasm).with_context(|| wasm.display().to_string())?;
        // A release gets the strongest compression, and a draft the fastest.
        let level = if profile == Profile::Release { 10 } else { 1 };
        Ok(Self {
            glue: read(&scratch.join(format!("{name}.js")))?,
            wasm,
            level,
        })
    }

    /// Returns the script elements for the encoded module and its glue.
    fn scripts(&self, id: &str) -> String {
        let Self { glue, wasm, level } = self;
        format!("{}<script>{glue}</script>\n", packed(id, wasm, *level))
    }
}

/// Returns an inert script element that holds the bytes, deflated and encoded in base64.
fn packed(id: &str, bytes: &[u8], level: u8) -> String {
    let text = BASE64_STANDARD.encode(compress_to_vec(bytes, level));
    format!("<script id=\"{id}\" type=\"text/plain\">{text}</script>\n")
}

/// Replaces the page's references to resources with their inlined contents.
fn assemble(source: &str, parts: &Parts) -> Result<String> {
    // Inline the style sheets, and drop the lines that refer to other files.
    let mut html = String::new();
    for line in source.lines() {
        match site::asset(line) {
            Some(Asset::Style(path)) => html += &format!("{}\n", site::style(path)?),
            Some(_) => {}
            None if line.contains("rel=\"manifest\"")
                || line.contains("rel=\"apple-touch-icon\"") => {}
            // This link serves only while the page downloads; the started page has its own.
            None if line.contains("class=\"invitation") => {}
            None => html += &format!("{line}\n"),
        }
    }
    let icon = BASE64_STANDARD.encode(&parts.icon);
    let html = html.replace("icon.svg", &format!("data:image/svg+xml;base64,{icon}"));
    let home = parts.home.as_deref();
    let mut html = boot::inline(&html, Source::Single { home })?;
    let scripts = [&parts.page.glue, &parts.worker.glue, &parts.licences];
    let ends_early = scripts.iter().any(|text| text.contains("</script"));
    ensure!(!ends_early, "a script would end where it should not");
    // Insert the packed resources at the end of the body.
    let end = html.rfind("</body>").context("the page has no end")?;
    let words = parts
        .words
        .iter()
        .map(|(name, bytes)| packed(name, bytes, 10));
    let words: String = words.collect();
    let scripts = format!(
        "{words}{}{}<script id=\"licences\" type=\"text/plain\">{}</script>\n",
        parts.page.scripts("page-wasm"),
        parts.worker.scripts("worker-wasm"),
        parts.licences
    );
    html.insert_str(end, &scripts);
    Ok(html)
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| file.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_left_that_would_be_loaded() {
        let part = || Part {
            glue: "let page_module;".into(),
            wasm: b"\0asm".to_vec(),
            level: 1,
        };
        let mut parts = Parts {
            home: Some("https://q.example/".into()),
            icon: "<svg/>".into(),
            licences: "Use it.".into(),
            page: part(),
            worker: part(),
            words: vec![("de.words.bin".into(), Vec::new())],
        };
        let page = assemble(&site::source().unwrap(), &parts).unwrap();
        let others = page
            .match_indices("href=\"")
            .filter(|(at, _)| !page[at + 6..].starts_with("data:"));
        assert_eq!(others.count(), 0);
        assert!(!page.contains("preload") && !page.contains("serviceWorker"));
        assert!(page.contains("data-theme") || page.contains("dataset.theme"));
        assert!(page.contains("--kind-1:"), "the style is there");
        assert!(page.contains(r#""home":"https://q.example/""#));
        assert!(page.contains(">Use it.</script>"));
        parts.worker.glue = "</script>".into();
        assert!(assemble(&site::source().unwrap(), &parts).is_err());
    }
}
