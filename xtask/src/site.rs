//! Assembles the static site from `index.html`, its assets and the build outputs.
//!
//! `index.html` lists its assets in `data-trunk` links, which Trunk also reads.
//!
//! Build outputs go into a folder named by their content hash, so a browser can cache them for ever
//! and never mixes two builds. The outputs refer to each other by relative names, so none has to be
//! rewritten.

use crate::boot::{self, Source};
use crate::{policy, primer, project};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The file with the licence notices of the project and its crates.
pub const LICENCES: &str = "licences.txt";
/// The length of a content hash, in hexadecimal digits.
const HASH_DIGITS: usize = 16;
/// The placeholders in the service worker for its version, the site's files and their parts.
const VERSION: &str = "const VERSION = 'none';";
const LAZY: &str = "const LAZY = [];";
const NEEDS: &str = "const NEEDS = {};";

/// The files that each split point needs.
pub type Needs = BTreeMap<String, Vec<String>>;

/// A file's path from the site's root, and its contents.
pub type File = (String, Vec<u8>);

/// An asset that a `data-trunk` link in `index.html` declares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asset<'a> {
    /// A style sheet.
    Style(&'a str),
    /// A file that is copied under its own name.
    Copied(&'a str),
    /// The wasm program, which the loader starts.
    Program,
}

/// Writes the site to `output`, with the build outputs from `parts`.
pub fn write(parts: &Path, needs: &Needs, output: &Path) -> Result<()> {
    let source = source()?;
    let mut hashed_files = feature_styles()?;
    for entry in fs::read_dir(parts)? {
        hashed_files.push(read(&entry?.path())?);
    }
    // `xtask/course` lists the lessons in this file, which is inlined for the loader instead of
    // being published.
    let chapter_list = hashed_files
        .extract_if(.., |file| file.0 == "chapters.json")
        .next();
    let lessons = chapter_list.map_or(Ok(Value::Null), |file| serde_json::from_slice(&file.1))?;
    let stills = hashed_files.extract_if(.., |(name, _)| name.ends_with(primer::STILLS));
    let stills = Vec::from_iter(stills);
    // Gather the files that keep their names: the primer, the script for host pages and the copied
    // assets.
    let mut files = primer::files(&stills)?;
    files.push(embed_script()?);
    for asset in source.lines().filter_map(asset) {
        match asset {
            Asset::Copied(path) => files.push(read(&project::root().join(path))?),
            Asset::Style(_) | Asset::Program => {}
        }
    }
    // Name the folder after its contents, and build the page that refers to it.
    hashed_files.sort();
    let folder = digest(&hashed_files);
    files.push((
        "index.html".into(),
        policy::seal(&page(&source, &folder, needs, &lessons)?)?.into(),
    ));
    files.extend(
        hashed_files
            .into_iter()
            .map(|(name, bytes)| (format!("{folder}/{name}"), bytes)),
    );
    files.sort();
    // The service worker lists all other files, so it is completed last.
    let worker = files.iter().position(|(name, _)| name == "sw.js");
    let (_, worker) = files.swap_remove(worker.context("index.html copies no sw.js")?);
    let worker = service_worker(&String::from_utf8(worker)?, &files, needs)?;
    files.push(("sw.js".into(), worker.into()));
    // Replace the old site.
    let _ = fs::remove_dir_all(output);
    fs::create_dir_all(output.join(folder))?;
    for language in primer::languages()? {
        fs::create_dir_all(output.join(primer::path(&language)))?;
    }
    save(&files, output)?;
    primer::write_pictures(output, &stills)?;
    crate::lessons::publish(&project::root().join("lessons"), output)
}

/// Reads the source `index.html`.
pub fn source() -> Result<String> {
    fs::read_to_string(project::root().join("index.html")).context("index.html")
}

/// Returns the asset that a line of `index.html` declares, if any.
pub fn asset(line: &str) -> Option<Asset<'_>> {
    let value = |name: &str| line.split(name).nth(1)?.split('"').next();
    let kind = value("data-trunk rel=\"")?;
    let path = value("href=\"")?;
    match kind {
        "css" => Some(Asset::Style(path)),
        "copy-file" => Some(Asset::Copied(path)),
        _ => Some(Asset::Program),
    }
}

/// Returns a style sheet as an inline `style` element, without its comment lines.
pub fn style(path: &str) -> Result<String> {
    let (_, bytes) = read(&project::root().join(path))?;
    let style = String::from_utf8(bytes)?;
    ensure!(
        !style.contains("</style"),
        "the style would end where it should not"
    );
    let lines: Vec<&str> = boot::code_lines(&style).collect();
    Ok(format!("<style>{}</style>", lines.join("\n")))
}

/// Returns the style sheet of each feature that has one, as `FEATURE.css`. The sheets are not
/// compiled into the wasm, so that editing one needs no compiler.
pub fn feature_styles() -> Result<Vec<File>> {
    let mut files = Vec::new();
    for folder in project::shell()?.read_dir("web/src/features")? {
        let name = folder.file_name().unwrap_or_default();
        let path = folder.join("style.css");
        if path.is_file() {
            let code = Vec::from_iter(boot::code_lines(&fs::read_to_string(path)?)).join("\n");
            files.push((format!("{}.css", name.display()), code.into()));
        }
    }
    Ok(files)
}

/// Returns the script for host pages, joined from `static/embed.js` and the modules that it
/// imports.
pub fn embed_script() -> Result<File> {
    let source = |file: &str| {
        let (_, bytes) = read(&project::root().join("static").join(file))?;
        Ok(String::from_utf8(bytes)?)
    };
    let name = "embed.js";
    Ok((name.into(), boot::join(name, &source)?.into()))
}

/// Writes files into `folder`.
pub fn save(files: &[File], folder: &Path) -> Result<()> {
    for (name, bytes) in files {
        let path = folder.join(name);
        fs::write(&path, bytes).with_context(|| path.display().to_string())?;
    }
    Ok(())
}

/// Reads a file; returns its base name and contents.
pub fn read(path: &Path) -> Result<File> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let bytes = fs::read(path).with_context(|| path.display().to_string())?;
    Ok((name.into_owned(), bytes))
}

/// Returns the final `index.html`, which loads its parts from `folder`.
fn page(source: &str, folder: &str, needs: &Needs, lessons: &Value) -> Result<String> {
    let mut html = String::new();
    for line in source.lines() {
        match asset(line) {
            None => html += line.trim_start(),
            // An external style sheet would delay the first paint by a round trip.
            Some(Asset::Style(path)) => html += &style(path)?,
            Some(_) => continue,
        }
        html += "\n";
    }
    let parts = &format!("./{folder}/");
    boot::inline(
        &html,
        Source::Site {
            parts,
            needs,
            lessons,
        },
    )
}

/// Fills in the service worker's placeholders, for a site with these files.
fn service_worker(source: &str, files: &[File], needs: &Needs) -> Result<String> {
    let has_placeholders = [VERSION, LAZY, NEEDS]
        .iter()
        .all(|line| source.contains(line));
    ensure!(
        has_placeholders,
        "the service worker has no place for its files"
    );
    let version = VERSION.replace("none", &digest(files));
    let lazy = files.iter().filter(|(name, _)| name != "index.html");
    let sizes = lazy.map(|(name, bytes)| (name, bytes.len()));
    let sizes = serde_json::to_string(&sizes.collect::<Vec<_>>())?;
    let source = source.replace(VERSION, &version);
    let source = source.replace(LAZY, &LAZY.replace("[]", &sizes));
    Ok(source.replace(NEEDS, &NEEDS.replace("{}", &serde_json::to_string(needs)?)))
}

/// Returns a hash of the base names and contents of the files at these paths.
pub fn digest_of(paths: impl IntoIterator<Item = impl AsRef<Path>>) -> Result<String> {
    let files: Result<Vec<File>> = paths.into_iter().map(|path| read(path.as_ref())).collect();
    Ok(digest(&files?))
}

/// Returns a hash of the files' names and contents.
fn digest(files: &[File]) -> String {
    let mut digest = Sha256::new();
    for (name, bytes) in files {
        digest.update(name);
        // The length keeps the boundaries between the files unambiguous.
        digest.update((bytes.len() as u64).to_be_bytes());
        digest.update(bytes);
    }
    let bytes = digest.finalize();
    let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    hex[..HASH_DIGITS].into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_refers_to_the_hashed_folder() {
        let needs = Needs::from([("player".into(), vec!["a.wasm".into()])]);
        let html = page(&source().unwrap(), "0f", &needs, &Value::Null).unwrap();
        assert!(html.contains(r#""needs":{"player":["a.wasm"]}"#));
        assert!(html.contains(r#""parts":"./0f/""#));
        assert!(html.contains("<style>") && !html.contains("stylesheet"));
        assert!(!html.contains("data-trunk"));
        assert!(page("<head></head>", "0f", &needs, &Value::Null).is_err());
    }

    #[test]
    fn trunk_links_parse_as_assets() {
        let copied = asset(r#"  <link data-trunk rel="copy-file" href="static/sw.js" />"#);
        assert_eq!(copied, Some(Asset::Copied("static/sw.js")));
        assert_eq!(asset(r#"<link rel="icon" href="icon.svg" />"#), None);
        let all = source().unwrap();
        let styles = all.lines().filter_map(asset);
        assert_eq!(
            styles
                .filter(|asset| matches!(asset, Asset::Style(_)))
                .count(),
            1
        );
    }

    #[test]
    fn the_service_worker_lists_files_and_is_versioned_by_content() {
        let (_, worker) = read(&project::root().join("static/sw.js")).unwrap();
        let worker = String::from_utf8(worker).unwrap();
        let needs = Needs::from([("b".into(), vec!["b.wasm".into()])]);
        let with = |bytes: &[u8]| {
            let files = ["index.html", "b.wasm"].map(|name| (name.into(), bytes.to_vec()));
            service_worker(&worker, &files, &needs).unwrap()
        };
        assert!(with(b"1").contains(r#"const LAZY = [["b.wasm",1]];"#));
        assert!(with(b"1").contains(r#"const NEEDS = {"b":["b.wasm"]};"#));
        assert_eq!(with(b"1"), with(b"1"));
        assert_ne!(with(b"1"), with(b"2"));
        assert!(service_worker("", &[], &needs).is_err());
    }
}
