//! Joins JavaScript modules into one classic script, so that building the page needs no Node.
//!
//! Each module becomes a function that returns its exports. Only `import { a, b } from './x.js';` on
//! one line, `export const` and `export function` are supported, and no cycles.

use anyhow::{Context, Result, ensure};
use std::fmt::Write;

/// Returns a script that runs the module `entry`. `read` returns the source of a module by its file
/// name.
pub(crate) fn join(entry: &str, read: &dyn Fn(&str) -> Result<String>) -> Result<String> {
    let mut joiner = Joiner {
        read,
        started: Vec::new(),
        finished: Vec::new(),
        script: String::new(),
    };
    joiner.add(entry)?;
    Ok(format!("'use strict';\n{{\n{}}}", joiner.script))
}

/// Returns the trimmed lines of `source` without its comments, which would only delay the first
/// paint.
pub(crate) fn code_lines(source: &str) -> impl Iterator<Item = &str> {
    let mut in_comment = false;
    source.lines().filter_map(move |line| {
        let mut code = line.trim();
        if in_comment || code.starts_with("/*") {
            let end = code.split_once("*/");
            in_comment = end.is_none();
            // Skip the line if the comment does not end on it.
            code = end?.1.trim_start();
        }
        (!code.is_empty() && !code.starts_with("//")).then_some(code)
    })
}

struct Joiner<'a> {
    read: &'a dyn Fn(&str) -> Result<String>,
    started: Vec<String>,
    finished: Vec<String>,
    script: String,
}

impl Joiner<'_> {
    /// Appends a module after those that it imports; returns the constant that holds its exports.
    fn add(&mut self, file: &str) -> Result<String> {
        let constant = file.replace(['.', '-'], "$");
        if self.finished.contains(&constant) {
            return Ok(constant);
        }
        ensure!(!self.started.contains(&constant), "{file} imports itself");
        self.started.push(constant.clone());
        let source = (self.read)(file)?;
        let mut body = String::new();
        let mut exports = Vec::new();
        for line in code_lines(&source) {
            let unsupported = || format!("{file}: the build does not support `{line}`");
            if let Some(clause) = line.strip_prefix("import ") {
                let (names, from) = import(clause).with_context(unsupported)?;
                writeln!(body, "const {names} = {};", self.add(from)?)?;
            } else if let Some(declaration) = line.strip_prefix("export ") {
                exports.push(declared_name(declaration).with_context(unsupported)?);
                writeln!(body, "{declaration}")?;
            } else {
                writeln!(body, "{line}")?;
            }
        }
        let exports = exports.join(", ");
        writeln!(
            self.script,
            "const {constant} = (() => {{\n{body}return {{ {exports} }};\n}})();"
        )?;
        self.finished.push(constant.clone());
        Ok(constant)
    }
}

/// Splits an import clause into its names, with their braces, and its file.
fn import(clause: &str) -> Option<(&str, &str)> {
    let parts = clause.strip_suffix("';")?.split_once(" from './");
    parts.filter(|(names, _)| names.starts_with('{') && !names.contains(" as "))
}

fn declared_name(declaration: &str) -> Option<&str> {
    let mut keywords = ["const ", "function ", "async function "].into_iter();
    let rest = keywords.find_map(|keyword| declaration.strip_prefix(keyword))?;
    let name = rest.split([' ', '(']).next();
    name.filter(|name| name.starts_with(char::is_alphabetic))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn joined(main: &str) -> Result<String> {
        join("main.js", &|file| {
            Ok(match file {
                "a.js" => "export const a = 1;\nexport async function f() {}".into(),
                "b.js" => "import { a } from './a.js';\nexport const b = a;".into(),
                _ => main.into(),
            })
        })
    }

    #[test]
    fn each_module_runs_once_before_its_importers() {
        let script = joined("import { b } from './b.js';\nimport { f } from './a.js';").unwrap();
        let modules = script.lines().filter(|line| line.ends_with("(() => {"));
        let modules: Vec<_> = modules.filter_map(declared_name).collect();
        assert_eq!(modules, ["a$js", "b$js", "main$js"]);
        assert!(script.contains("return { a, f };") && script.contains("const { f } = a$js;"));
    }

    #[test]
    fn cycles_and_other_forms_are_refused() {
        for source in [
            "import { c } from './main.js';",
            "import a from './a.js';",
            "import { a as c } from './a.js';",
            "export let c = 1;",
            "export const { c } = d;",
        ] {
            assert!(joined(source).is_err(), "{source}");
        }
    }

    #[test]
    fn comments_go_and_the_code_beside_them_stays() {
        let source = "// a\n/**\n * b\n */\n  c('//');\n\n/** d */ e();";
        assert_eq!(Vec::from_iter(code_lines(source)), ["c('//');", "e();"]);
    }
}
