//! Registers a new system in the existing files that list all systems.
//!
//! [`EDITS`] pairs each such file with a function that adds the new system's lines to the file's
//! text.

use super::{Name, NewFile, replace_once};
use anyhow::{Context, Result};
use xshell::Shell;

/// The file with the list of systems.
pub(super) const REGISTRY: &str = "core/systems/all/src/lib.rs";

/// A function that adds a system to the text of a file.
type Edit = fn(&str, &Name) -> Result<String>;

const EDITS: [(&str, Edit); 7] = [
    ("Cargo.toml", in_workspace),
    ("core/systems/all/Cargo.toml", in_dependencies),
    (REGISTRY, in_registry),
    ("docs/guides/sources.md", in_sources),
    ("tests/browser/manual/systems.mjs", in_pictures),
    ("tests/tests/it/source/textbook.txt", in_exercises),
    ("web/model/src/view/slider/directions.txt", in_directions),
];

/// Returns the new contents of the files in [`EDITS`].
pub(super) fn files(shell: &Shell, name: &Name) -> Result<Vec<NewFile>> {
    let mut files = Vec::new();
    for (path, edit) in EDITS {
        let text = edit(&shell.read_file(path)?, name).context(path)?;
        let path = path.into();
        files.push(NewFile { path, text });
    }
    Ok(files)
}

fn in_workspace(text: &str, name: &Name) -> Result<String> {
    let line = format!(
        "{} = {{ path = \"{}\", version = \"={}\" }}",
        name.package(),
        name.folder(),
        env!("CARGO_PKG_VERSION")
    );
    insert_sorted(text, &line, |entry| {
        entry.contains("path = \"core/systems/")
    })
}

fn in_dependencies(text: &str, name: &Name) -> Result<String> {
    let line = format!("{}.workspace = true", name.package());
    insert_sorted(text, &line, |entry| entry.starts_with("quorumscope-"))
}

fn in_registry(text: &str, name: &Name) -> Result<String> {
    let export = format!("pub use {{\n    quorumscope_{name} as {name},\n");
    let text = replace_once(text, "pub use {\n", &export)?;
    // The last system stays last: a page without the JavaScript engine leaves it out.
    let end = text.rfind(",\n        }").context("no list of systems")?;
    let last_line_start = text[..end].rfind('\n').context("no list of systems")?;
    let (before, after) = text.split_at(last_line_start);
    Ok(format!("{before}\n            {name},{after}"))
}

fn in_sources(text: &str, name: &Name) -> Result<String> {
    let last_row_start = text.rfind("\n| [").context("no table of systems")?;
    let (before, after) = text.split_at(last_row_start);
    let link = format!("[{}](../systems/{name}.md)", name.title());
    Ok(format!(
        "{before}\n| {link} | unchecked | RFC 862; Birrell & Nelson |{after}"
    ))
}

fn in_pictures(text: &str, name: &Name) -> Result<String> {
    let line = format!("  {name}: ['{name}-normal', 0.01],");
    insert_sorted(text, &line, |entry| entry.contains(": ['"))
}

fn in_exercises(text: &str, name: &Name) -> Result<String> {
    Ok(format!(
        "{text}=== {name}
protocol: {name}
servers: 3
settings: {{ timeout: 100 ms }}
script:
  - {{ at: 50 ms, do: crash, node: 1 }}
"
    ))
}

fn in_directions(text: &str, name: &Name) -> Result<String> {
    Ok(format!(
        "{text}{name} servers: messages_per_answer stays
{name} timeout_ms: latency_mean_ms rises; given loss=20
{name} latency: latency_mean_ms rises
"
    ))
}

/// Puts a line in its alphabetical place among the entries of a list.
fn insert_sorted(text: &str, new_line: &str, is_entry: fn(&str) -> bool) -> Result<String> {
    let mut lines = Vec::from_iter(text.lines());
    let first_entry = lines.iter().position(|line| is_entry(line));
    let first_entry = first_entry.context("no list of systems")?;
    let previous = lines
        .iter()
        .rposition(|line| is_entry(line) && *line < new_line);
    lines.insert(previous.map_or(first_entry, |index| index + 1), new_line);
    Ok(lines.join("\n") + "\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use xtask::project;

    #[test]
    fn a_line_goes_to_its_place_among_its_like() {
        let text = "[list]\nb = 1\nd = 1\n\n[a]\n";
        let with = |line| insert_sorted(text, line, |entry| entry.contains(" = ")).unwrap();
        assert_eq!(with("a = 1"), "[list]\na = 1\nb = 1\nd = 1\n\n[a]\n");
        assert_eq!(with("c = 1"), "[list]\nb = 1\nc = 1\nd = 1\n\n[a]\n");
        assert_eq!(with("e = 1"), "[list]\nb = 1\nd = 1\ne = 1\n\n[a]\n");
        assert!(insert_sorted(text, "a = 1", |_| false).is_err());
    }

    #[test]
    fn every_file_keeps_its_lines_and_gains_the_system() {
        let shell = project::shell().unwrap();
        for file in files(&shell, &Name("free2".into())).unwrap() {
            let mut new_lines = file.text.lines();
            for line in shell.read_file(&file.path).unwrap().lines() {
                assert!(new_lines.any(|new| new == line), "{}: {line}", file.path);
            }
            assert!(file.text.contains("free2"), "{}", file.path);
        }
    }

    #[test]
    fn the_registry_exports_the_system_and_lists_it_before_the_last() {
        let old = project::shell().unwrap().read_file(REGISTRY).unwrap();
        let new = in_registry(&old, &Name("zab".into())).unwrap();
        assert!(new.contains("quorumscope_zab as zab,"));
        assert!(new.contains("  zab,\n            own,\n        }"), "{new}");
    }
}
