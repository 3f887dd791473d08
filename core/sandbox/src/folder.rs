//! Decides which files of a folder make up a program, and which is its main file. The command line
//! and the page share these rules. Paths use `/` as their separator.

use serde_json::Value;

const SCRIPTS: [&str; 3] = [".js", ".mjs", ".cjs"];

/// Returns whether a file is JavaScript, judging by its extension.
#[must_use]
pub fn is_script(path: &str) -> bool {
    SCRIPTS.iter().any(|extension| path.ends_with(extension))
}

/// Returns whether a file or folder is left out, because it is hidden or npm has made it.
#[must_use]
pub fn is_left_out(name: &str) -> bool {
    name.starts_with('.') || matches!(name, "node_modules" | "package-lock.json")
}

/// Returns whether a file in a folder belongs to the program.
#[must_use]
pub fn is_source(path: &str) -> bool {
    (is_script(path) || path.ends_with(".json")) && !path.split('/').any(is_left_out)
}

/// Chooses the main file among `files`, each a name and a text.
///
/// The main file is the one that `package.json` names, or else one named `main` or `index`, or else
/// the only script in the top folder or in the whole program.
#[must_use]
pub fn main_file(files: &[(String, String)]) -> Option<&str> {
    let file = |name: &str| files.iter().find(|file| file.0 == name);
    let manifest = file("package.json").and_then(|file| file.1.parse::<Value>().ok());
    let declared = manifest
        .as_ref()
        .and_then(|manifest| manifest["main"].as_str());
    let declared = declared.map(|path| path.trim_start_matches("./"));
    let stems = declared
        .into_iter()
        .chain(["main", "index", "src/main", "src/index"]);
    let mut names = stems.flat_map(|stem| {
        [""].iter()
            .chain(&SCRIPTS)
            .map(move |extension| format!("{stem}{extension}"))
    });
    // Returns `None` if there is no script at this level, and `Some(None)` if there are several.
    let only = |is_nested: bool| {
        let is_candidate = |name: &str| is_script(name) && name.contains('/') == is_nested;
        let mut scripts = files
            .iter()
            .filter(|file| is_candidate(&file.0) && !file.0.contains(".config."));
        scripts
            .next()
            .map(|first| scripts.next().is_none().then_some(first))
    };
    let found = names.find_map(|name| file(&name));
    let found = found.or_else(|| only(false).or_else(|| only(true))?);
    found.map(|main| main.0.as_str())
}

/// Returns the file that best shows the language of a folder without a main file, if that language
/// is not JavaScript.
#[must_use]
pub fn foreign_file(paths: &[String]) -> Option<&str> {
    let own = || {
        paths
            .iter()
            .filter(|path| !path.split('/').any(is_left_out))
    };
    let has_scripts = own().any(|path| is_script(path));
    let foreign = own().filter(|path| match crate::foreign::language_of(path) {
        Some(crate::foreign::TYPESCRIPT) => !path.ends_with(".d.ts"),
        language => language.is_some() && !has_scripts,
    });
    // Prefer a main file, and put shell scripts last. In the key, `false` sorts first.
    let rank = |path: &&String| {
        (
            !path.contains("main.") && !path.contains("index."),
            path.ends_with("sh"),
        )
    };
    foreign.min_by_key(rank).map(String::as_str)
}
