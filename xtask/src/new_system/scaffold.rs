//! Generates the files of a new system.
//!
//! Most files are copied from the test system Echo, with their imports adapted to a crate of the
//! core. The templates in `xtask/templates/` supply the remaining files, and replace those that
//! must differ.

use super::{Name, NewFile, replace_once};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use xshell::Shell;
use xtask::project;

const ECHO: &str = "tests/echo";
/// The folder of templates, which mirrors a system's folder. A template replaces Echo's file of the
/// same path. Each template's name ends in `.in`, and its text may use `{{name}}` and `{{title}}`.
const CRATE_TEMPLATES: &str = "xtask/templates/crate";
const PAGE_TEMPLATE: &str = "xtask/templates/page.md.in";
/// A picture of a new system's stage, for the system's page in the manual.
pub(super) const PICTURE: &str = "xtask/templates/picture.webp";

/// Text that goes into a copy of one of Echo's files.
struct Insertion {
    file: &'static str,
    before: &'static str,
    text: &'static str,
}

/// The insertions that add a removable rule, which only a system of the core can have.
const INSERTIONS: &[Insertion] = &[
    Insertion {
        file: "src/node.rs",
        before: "use crate::message",
        text: "use crate::flaw;\nuse quorumscope_engine::skips;\n",
    },
    Insertion {
        file: "src/node.rs",
        before: "        // After a retry,",
        text: "        // The setting `broken` can remove rule [3].
        let oldest = self.open.keys().next().copied().unwrap_or(op);
        let mismatches = skips!(
            self.context,
            flaw::ANY_RESPONSE,
            oldest != op,
            [answered = op.number, awaited = oldest.number]
        );
        let op = if mismatches { oldest } else { op };
",
    },
];

/// Returns the files of the new crate, and the system's page in the manual.
pub(super) fn files(shell: &Shell, name: &Name) -> Result<Vec<NewFile>> {
    let mut files = Vec::new();
    let mut add = |path: &str, text| {
        let path = format!("{}/{path}", name.folder());
        files.push(NewFile { path, text });
    };
    for path in paths_in(shell, ECHO)? {
        // A system from outside the core declares no words for viewers, so those files differ.
        let is_replaced = shell.path_exists(format!("{CRATE_TEMPLATES}/{path}.in"));
        if !is_replaced && (path.starts_with("src/") || path.starts_with("tests/")) {
            let original = shell.read_file(format!("{ECHO}/{path}"))?;
            let copy = adapted(&path, &original, name).with_context(|| format!("{ECHO}/{path}"))?;
            add(&path, copy);
        }
    }
    for template in paths_in(shell, CRATE_TEMPLATES)? {
        if let Some(path) = template.strip_suffix(".in") {
            let text = shell.read_file(format!("{CRATE_TEMPLATES}/{template}"))?;
            add(&path.replace("NAME", &name.0), filled(&text, name));
        }
    }
    files.push(NewFile {
        path: format!("docs/systems/{name}.md"),
        text: filled(&shell.read_file(PAGE_TEMPLATE)?, name),
    });
    Ok(files)
}

/// Adapts one of Echo's files for a crate of the core.
fn adapted(path: &str, original: &str, name: &Name) -> Result<String> {
    let mut text = original
        .replace("quorumscope_core::engine::", "quorumscope_engine::")
        .replace("model::knob::", "model::parameter::")
        .replace("model::membership::", "primitives::membership::")
        .replace("model::stage::", "drawing::stage::")
        .replace(
            "\"protocol\": \"echo\"",
            &format!("\"protocol\": \"{name}\""),
        );
    for insertion in INSERTIONS.iter().filter(|insertion| insertion.file == path) {
        let extended = [insertion.text, insertion.before].concat();
        text = replace_once(&text, insertion.before, &extended)?;
    }
    Ok(text)
}

fn filled(template: &str, name: &Name) -> String {
    template
        .replace("{{name}}", &name.0)
        .replace("{{title}}", &name.title())
}

/// Lists the files below a folder by their relative paths, with `/` on every platform.
fn paths_in(shell: &Shell, folder: &str) -> Result<Vec<String>> {
    let top = project::root().join(folder);
    let mut pending: Vec<PathBuf> = vec![top.clone()];
    let mut paths = Vec::new();
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(shell.read_dir(path)?);
        } else if !is_hidden(&path) {
            paths.push(
                path.strip_prefix(&top)?
                    .to_string_lossy()
                    .replace('\\', "/"),
            );
        }
    }
    Ok(paths)
}

/// Returns whether a file's name starts with a dot. File managers and editors leave such files
/// behind.
fn is_hidden(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default();
    name.to_string_lossy().starts_with('.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_crate_has_its_own_name_and_needs_only_the_engine() {
        let files = files(&project::shell().unwrap(), &Name("zab".into())).unwrap();
        let text = |path: &str| {
            let path = format!("core/systems/zab/{path}");
            let file = files.iter().find(|file| file.path == path);
            &file.expect(&path).text
        };
        assert!(text("src/spec.rs").contains("(\"zab\")\n    .title(\"Zab\")"));
        assert!(text("tests/determinism.json").contains("\"protocol\": \"zab\""));
        assert!(text("tests/zab/main.rs").contains("register!(quorumscope_zab)"));
        for insertion in INSERTIONS {
            assert!(text(insertion.file).contains(insertion.text));
        }
        for file in &files {
            for leftover in ["{{", "use quorumscope_core"] {
                assert!(!file.text.contains(leftover), "{}: {leftover}", file.path);
            }
        }
    }
}
