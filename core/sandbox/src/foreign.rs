//! Explains why a program fails if it is not plain JavaScript for Node.js: it is in another
//! language, is written for another runtime, or needs npm packages.
//!
//! The causes are guessed from file names and typical lines. A wrong guess affects only the text of
//! an error.

use crate::{Failure, FailureKind, Program};

/// The name of the language whose files have the extension `.ts`.
pub const TYPESCRIPT: &str = "TypeScript";

/// Each language with its extensions and interpreters, and the patterns of its typical lines.
/// A line starts with a pattern; `*` stands for any text.
const LANGUAGES: [(&str, &str, &str); 14] = [
    (TYPESCRIPT, "ts mts cts tsx", ""),
    (
        "Python",
        "py python",
        "def *:|async def |from * import |import sys|import json|if __name__",
    ),
    ("Go", "go", "package main|func *{"),
    ("Rust", "rs", "fn *(|pub fn |async fn |use *::"),
    ("Kotlin", "kt kts", "fun *("),
    ("Java", "java", "import java|public *class "),
    ("C#", "cs", "using System"),
    ("C or C++", "c cc cpp", "#include"),
    ("Elixir", "ex exs elixir", "defmodule "),
    (
        "Ruby",
        "rb ruby",
        "require '|require \"|require_relative|def ",
    ),
    ("Clojure", "clj bb", "(ns |(defn "),
    ("Haskell", "hs runghc", "main ::"),
    ("PHP", "php", "<?php"),
    ("Shell", "sh bash zsh", "set -e|while *read |exec |echo "),
];

/// Patterns that only TypeScript has at the start of a line. `ANNOTATIONS` may occur anywhere in a
/// line.
const DECLARATIONS: &str = "interface *{|type *=|enum |const enum |import type |declare |\
    abstract class |namespace |private |public |protected |readonly ";
const ANNOTATIONS: &str = ": string|: number|: boolean|: any|: void|: unknown|Map<|Set<|Array<|\
    Promise<|Record<|{ type * from| implements | satisfies | as const| as any|!.";

const BINARY: &str = "is a binary file. Compiled programs do not run here: only JavaScript does.";
const USE_READLINE: &str = "Read messages with node:readline and send them with console.log, or use the module quorumscope.";

/// Returns the language of a file that is not JavaScript, judging by its extension.
#[must_use]
pub fn language_of(name: &str) -> Option<&'static str> {
    language_called(name.rsplit_once('.')?.1)
}

fn language_called(word: &str) -> Option<&'static str> {
    let mut languages = LANGUAGES.iter();
    let found = languages.find(|(_, words, _)| words.split(' ').any(|part| part == word));
    found.map(|(language, ..)| *language)
}

/// Returns the command that bundles a main file, with its TypeScript and its packages, into
/// `bundle.mjs`.
#[must_use]
pub fn bundle_command(main: &str) -> String {
    let is_plain = |character: char| character.is_alphanumeric() || "._-/".contains(character);
    let is_safe = main.chars().all(is_plain) && !main.starts_with('-');
    let main = if is_safe { main } else { "FILE" };
    format!(
        "npx esbuild {main} --bundle --platform=node --format=esm --external:quorumscope --outfile=bundle.mjs"
    )
}

/// Returns why a file cannot run, if its name or its first bytes show that it is not JavaScript.
#[must_use]
pub fn refusal(name: &str, start: &[u8]) -> Option<String> {
    match language_of(name) {
        _ if start.contains(&0) => Some(format!("{name} {BINARY}")),
        Some(TYPESCRIPT) => Some(format!("{name} is TypeScript. {}", bundle(name, ""))),
        language => Some(other_language(name, language?)),
    }
}

fn bundle(main: &str, options: &str) -> String {
    let command = bundle_command(main);
    format!("Bundle the program, and run bundle.mjs instead: `{command}{options}`")
}

fn other_language(name: &str, language: &str) -> String {
    format!("{name} is {language} code. Only JavaScript runs here.")
}

/// Returns a failure's message together with its cause, if the cause is another language, runtime
/// or package.
pub(crate) fn explain(program: &Program, failure: &Failure) -> Option<String> {
    let is_syntax = failure.kind == FailureKind::Syntax;
    if !is_syntax && failure.kind != FailureKind::Exception {
        return None;
    }
    let name = failure.file.as_deref().unwrap_or(&program.main);
    let (_, text) = program.files.iter().find(|file| file.0 == name)?;
    let message = failure.message.as_str();
    if is_syntax && text.contains('\0') {
        return refusal(name, &[0]);
    }
    // Recognise another language by the file's name or interpreter or, after a syntax error, by its
    // typical lines.
    let language = language_of(name).or_else(|| interpreter(text));
    let language = language.or_else(|| language_in(text).filter(|_| is_syntax));
    if let Some(language) = language.filter(|language| *language != TYPESCRIPT) {
        return Some(other_language(name, language));
    }
    // The remaining causes are TypeScript, an assignment that strict mode forbids, another runtime,
    // and an npm package.
    let missing_module = message.strip_prefix("Error: Cannot find module '");
    let line = text.lines().nth(failure.line.unwrap_or(1) as usize - 1);
    let main = &*program.main;
    let full_stop = if message.ends_with('.') { "" } else { "." };
    let cause = if language.is_some() && (is_syntax || missing_module.is_some()) {
        let runtime = runtime_in(text).unwrap_or_default();
        format!("{runtime}{name} is TypeScript. {}", bundle(main, ""))
    } else if is_syntax && is_typescript(text, line.unwrap_or_default()) {
        let runtime = runtime_in(text).unwrap_or_default();
        let (_, extension) = name.rsplit_once('.').unwrap_or_default();
        let extension = if matches!(extension, "mjs" | "cjs") {
            extension
        } else {
            "js"
        };
        let advice = bundle(main, &format!(" --loader:.{extension}=ts"));
        format!("{runtime}{name} looks like TypeScript. {advice}")
    } else if is_undeclared_assignment(message, line.unwrap_or_default())
 // The program may catch that error, and then fail where it reads the name.
 || name.ends_with(".mjs") && text.lines().any(|line| is_undeclared_assignment(message, line))
    {
        "Declare it with let or const: strict mode, which an ES module or a bundle always has, forbids assigning to an undeclared name.".into()
    } else if let Some(runtime) = runtime_in(&message.replace(" is not defined", ".")) {
        runtime.trim_end().into()
    } else if missing_module?.starts_with(['.', '/']) || missing_module?.contains(':') {
        return None;
    } else {
        let advice = bundle(main, "");
        format!("Your own files start with ./, and npm packages are not installed here. {advice}")
    };
    Some(format!("{message}{full_stop} {cause}"))
}

/// Returns whether a line fails only in strict mode, because it would create a global.
fn is_undeclared_assignment(message: &str, line: &str) -> bool {
    let name = message.strip_prefix("ReferenceError: ");
    let name = name.and_then(|name| name.strip_suffix(" is not defined"));
    let value = name.and_then(|name| Some((name, line.trim().strip_prefix(name)?)));
    value.is_some_and(|(name, rest)| rest.starts_with(" = ") && !rest.contains(&format!(" {name}")))
}

/// Returns advice on what to do instead, if a text uses the globals or the imports of Deno or Bun.
fn runtime_in(text: &str) -> Option<String> {
    let text = text.replace('"', "'");
    let runtimes = [
        ("Deno", "Deno.|'jsr:|'npm:|from 'https://|module 'http"),
        ("Bun", "Bun.|from 'bun'|module 'bun'|'bun:"),
    ];
    let is_used = |signs: &str| signs.split('|').any(|part| text.contains(part));
    let (runtime, _) = runtimes.iter().find(|(_, signs)| is_used(signs))?;
    Some(format!(
        "The program is written for {runtime}, whose functions and imports are not available here. {USE_READLINE} "
    ))
}

/// Returns the language that a first line such as `#!/usr/bin/env python3` names.
fn interpreter(text: &str) -> Option<&'static str> {
    let line = text.trim_start_matches('\u{feff}').lines().next()?;
    let words = line.strip_prefix("#!")?.split(' ');
    let names = words.filter_map(|word| word.rsplit('/').next());
    let mut names =
        names.map(|name| name.trim_end_matches(|character: char| !character.is_alphabetic()));
    names.find_map(language_called)
}

fn language_in(text: &str) -> Option<&'static str> {
    let lines = || text.lines().filter(|line| !line.contains(" from "));
    // Skip TypeScript, which has no patterns in the table.
    let mut languages = LANGUAGES.iter().skip(1);
    let found = languages.find(|(.., patterns)| lines().any(|line| starts_like(line, patterns)));
    found.map(|(language, ..)| *language)
}

/// Returns whether a line starts with one of the patterns, which are separated by `|`.
fn starts_like(line: &str, patterns: &str) -> bool {
    patterns.split('|').any(|pattern| {
        let (start, later) = pattern.split_once('*').unwrap_or((pattern, ""));
        line.strip_prefix(start)
            .is_some_and(|rest| rest.contains(later))
    })
}

/// Returns whether a file declares a type, or the `line` of its syntax error contains one.
fn is_typescript(text: &str, line: &str) -> bool {
    let declares = |line: &str| starts_like(line.trim_start_matches("export "), DECLARATIONS);
    // Splitting at quotes leaves the code in every second part.
    let outside_strings = line.split(['\'', '"', '`']).step_by(2);
    let code = outside_strings.collect::<String>();
    let code = code.split("//").next().unwrap_or_default().trim();
    let is_annotated = code.char_indices().any(|(index, character)| {
        let (before, after) = code.split_at(index);
        starts_like(after, ANNOTATIONS) || character == ':' && is_typed_name(before, &after[1..])
    });
    // "port " rules out `import` and `export`, where `as` is plain JavaScript.
    let casts = code.contains(" as ") && !code.contains("port ") && code.contains(['=', '(']);
    is_annotated || casts || declares(code) || text.lines().any(declares)
}

/// Returns whether the colon between `before` and `after` is a type annotation, as in `let x: T`,
/// `(x: T` or `f(): T {`.
fn is_typed_name(before: &str, after: &str) -> bool {
    let before_name = before.trim_end_matches(|character: char| {
        character.is_alphanumeric() || "_$?".contains(character)
    });
    let is_type = after.trim_start().starts_with(char::is_uppercase);
    ["const ", "let ", "var "]
        .iter()
        .any(|keyword| before_name.ends_with(keyword))
        || is_type
            && (before_name.ends_with(['(', ')']) && !before_name.contains('?')
                || before_name.ends_with(", ")
                    && !before_name.contains('{')
                    && before_name.contains('('))
}
