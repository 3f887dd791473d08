//! Combines the learner's files from `--code` with a lab's starter program.
//!
//! A lab may provide some files itself, and then expects the learner's part under a particular
//! name. The learner's own copies of the provided files are ignored. A solution with a different
//! name is renamed, or is reached through a small loader file if renaming would break its imports.

use crate::commands::input::{MainFile, program};
use crate::commands::style;
use quorumscope_course::lesson::{Goal, Step};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_systems::own::foreign;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// A file's name and text.
type File = (String, String);

/// Returns the scenario of the lab's first run with the learner's program, and the location of its
/// main file. `paths` must not be empty.
pub(super) fn read(step: &Step, paths: &[PathBuf]) -> Result<(Scenario, MainFile), String> {
    let runs = step.scenarios().map_err(|error| error.to_string())?;
    let (Some(goal), Some(starter)) = (step.goal(), runs.first().and_then(Scenario::code)) else {
        return Err("a lab needs runs with \"protocol: own\"".into());
    };
    let mut names = starter.files().iter().map(|file| file.0.as_str());
    // If the lab provides files, the learner must supply the first starter file that is not
    // provided.
    let expected = names.find(|name| !goal.given_files().is_empty() && !goal.is_given(name));
    // If the first path is a folder with that file, the file goes first and so becomes the main
    // file.
    let expected_in_folder = expected
        .map(|name| paths[0].join(name))
        .filter(|path| path.is_file());
    let paths = [expected_in_folder.as_slice(), paths].concat();
    let (mut code, mut main) = program::read(&paths)?.ok_or("--code names no file")?;
    if let Some(refusal) = foreign::refusal(&main.path, &[]) {
        return Err(refusal);
    }
    if let Some(expected) = expected {
        let files = fitted(goal, &starter, &code, expected)?;
        code = goal.program(&starter, &Code::new(starter.main(), files));
        main.name = code.main().into();
    }
    let attempt = runs[0]
        .with_code(&code)
        .map_err(|problem| problem.to_string())?;
    Ok((attempt, main))
}

/// Returns the learner's files without those that the lab provides. If the solution does not have a
/// name that the lab asks for, it is made available as `expected`.
fn fitted(goal: &Goal, starter: &Code, code: &Code, expected: &str) -> Result<Vec<File>, String> {
    let is_asked =
        |name: &str| !goal.is_given(name) && starter.files().iter().any(|file| file.0 == name);
    let has_asked_file = code.files().iter().any(|file| is_asked(&file.0));
    let main_folder = code.main().trim_end_matches(|letter| letter != '/');
    let mut files = code.files().to_vec();
    files.retain(|(name, text)| {
        let is_copy = |file: &File| {
            goal.is_given(&file.0) && file.1.split_whitespace().eq(text.split_whitespace())
        };
        // A learner may have saved the solution under the name of a given file, such as main.js.
        let is_solution =
            name == code.main() && !has_asked_file && !starter.files().iter().any(is_copy);
        let is_ignored =
            goal.is_given(name.strip_prefix(main_folder).unwrap_or(name)) && !is_solution;
        if is_ignored {
            style::warn(&format!("{name} is ignored: the lab gives this file"));
        }
        !is_ignored
    });
    let has_main = files.first().is_some_and(|file| file.0 == code.main());
    if is_asked(code.main()) || has_asked_file && !has_main {
        return Ok(files);
    }
    // The solution is the main file or, if that was ignored, the only script that remains.
    let mut scripts = (0..files.len()).filter(|index| !files[*index].0.ends_with(".json"));
    let Some(index) = scripts
        .next()
        .filter(|_| has_main || scripts.next().is_none())
    else {
        return Err(format!(
            "--code: the lab asks for {expected}; name your file for it first"
        ));
    };
    let name = &files[index].0;
    if files.iter().any(|file| file.0 == expected) {
        return Err(format!(
            "--code: both {name} and {expected} could be the lab's {expected}; name {expected} first, or rename it"
        ));
    }
    eprintln!(
        "{}",
        style::plain(&format!("Testing {name} as {expected}."))
    );
    if goal.is_given(name) || can_rename(&files, name, expected) {
        files[index].0 = expected.into();
    } else {
        files.push((expected.into(), loader(&files, name, expected)));
    }
    Ok(files)
}

/// Returns whether a file can be renamed without breaking an import. This holds if it is the only
/// file, or if it stays in its folder and no other file mentions it.
fn can_rename(files: &[File], old: &str, new: &str) -> bool {
    let path = Path::new(old);
    let stem = format!("/{}", path.file_stem().unwrap_or_default().display());
    let is_imported = files
        .iter()
        .any(|file| file.0 != old && file.1.contains(&stem));
    files.len() == 1 || path.parent() == Path::new(new).parent() && !is_imported
}

/// Returns the source of a file called `name` that only re-exports the file `target`.
fn loader(files: &[File], target: &str, name: &str) -> String {
    // The path climbs from the loader's folder to the program's root. JSON supplies the quotes and
    // escapes.
    let path = json!(format!(
        "./{}{target}",
        "../".repeat(name.matches('/').count())
    ));
    let package = files.iter().find(|file| file.0 == "package.json");
    let package: Value = package
        .and_then(|file| file.1.parse().ok())
        .unwrap_or_default();
    let is_module = package["type"]
        .as_str()
        .map_or(target.ends_with(".mjs"), |text| text == "module");
    if is_module || name.ends_with(".mjs") {
        format!("export * from {path};\n")
    } else {
        format!("module.exports = require({path});\n")
    }
}
