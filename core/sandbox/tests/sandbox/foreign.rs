//! Tests the errors of programs that are in other languages, are written for other runtimes, or
//! need packages.

use crate::{SMALL, start_files};

/// Returns the error of a text that is pasted as `main.js`.
fn error_of(text: &str) -> String {
    let (_, step) = start_files(&[("main.js", text)], SMALL);
    step.failure.clone().expect(text).message
}

#[test]
fn pasted_text_is_named_by_its_language() {
    for (text, cause) in [
        (
            "import json, sys\nfor line in sys.stdin:\n    print(line)",
            "Python",
        ),
        ("#!/usr/bin/env python3.12\nprint(1)", "Python"),
        ("package main\n\nimport \"fmt\"\n", "Go code"),
        ("use std::io;\nfn main() {}", "Rust"),
        (
            "package a;\nimport java.util.*;\npublic class A {}",
            "Java code",
        ),
        ("require 'json'\ndef main\nend", "Ruby"),
        ("#!/bin/bash\ncat", "Shell"),
        ("while IFS= read -r line; do\n  echo $line\ndone", "Shell"),
        ("#include <stdio.h>", "C or C++"),
        ("\x7fELF\x02\0\0", "binary"),
        ("Deno.stdin.readable;", "for Deno"),
        ("import { a } from 'jsr:@std/streams';", "for Deno"),
        ("import a from 'https://deno.land/a.ts';", "for Deno"),
        ("let a: Reader = Deno.stdin;", "for Deno"),
        ("await Bun.stdin.text();", "for Bun"),
        ("import { serve } from 'bun';", "for Bun"),
        ("import { v4 } from 'uuid';", "npx esbuild main.js"),
        ("require('@scope/name');", "npm packages"),
    ] {
        assert!(error_of(text).contains(cause), "{text}: {}", error_of(text));
    }
}

#[test]
fn an_assignment_that_only_strict_mode_forbids_is_explained() {
    assert!(error_of("export {};\nbody = { a: 1 }.body;").contains("strict mode"));
    let caught = "try {\n  body = 1;\n} catch {}\nbody.a;";
    let files = [("main.js", "require('./a.mjs');"), ("a.mjs", caught)];
    let failure = start_files(&files, SMALL).1.failure.clone();
    assert!(failure.is_some_and(|failure| failure.message.contains("strict mode")));
    for text in ["body = body + 1;", "export {};\nbody.a = 1;"] {
        assert_eq!(error_of(text), "ReferenceError: body is not defined");
    }
}

#[test]
fn typescript_is_told_from_mistakes_in_javascript() {
    for text in [
        "import node from 'quorumscope';\nenum Kind { A }",
        "export interface A {\n  b: 1;\n}",
        "type A = 1;",
        "import type { A } from './a';",
        "import { type A } from './a';",
        "const seen = new Set<number>();",
        "let a: A[] = [];",
        "on('a', (msg: Message) => {});",
        "function f(a, b: B) {}",
        "function f(): Reply {}",
        "class A {\n  private b = 1;\n}",
        "const a = b as A;",
    ] {
        let error = error_of(text);
        assert!(
            error.contains("TypeScript") && error.ends_with("--loader:.js=ts`"),
            "{text}: {error}"
        );
    }
    for text in [
        "send({ type: Kind.A b: 1 });",
        "send({ type: 'a', at: Date.now() );",
        "const f = () => { a: 1, b: 2 };",
        "import json from './a.json'\nif (a {",
        "import * as a form './a.js';",
        "const a = b ? f(c): Infinity +;",
        "// n: number\nlet = = 1; // n: number",
        "log('known as leader' a);",
        "log('done!.' + );",
        "require('./missing');",
        "missing();",
    ] {
        let error = error_of(text);
        assert!(
            !error.contains("esbuild") && !error.contains("JavaScript"),
            "{text}: {error}"
        );
    }
}

#[test]
fn an_imported_file_is_named_by_its_extension() {
    let files = [("main.js", "import './a.ts';"), ("a.ts", "let a!;")];
    let message = start_files(&files, SMALL)
        .1
        .failure
        .clone()
        .unwrap()
        .message;
    assert!(message.contains("a.ts is TypeScript") && message.contains("esbuild main.js "));
}
