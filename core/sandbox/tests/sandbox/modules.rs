//! Tests ES modules, CommonJS modules and folders.

use quorumscope_sandbox::FailureKind::{Exception, Memory, Stack, Steps, Syntax};
use quorumscope_sandbox::{FailureKind, Input, Limits, Now, Process, Program, Start};
use serde_json::json;

use crate::{SMALL, add, log, sent, start_files, tell};

type Files<'a> = &'a [(&'a str, &'a str)];

fn assert_logs(files: Files<'_>, expected: &[&str]) {
    let (_, step) = start_files(files, Limits::default());
    assert_eq!(step.failure, None, "{files:?}");
    assert_eq!(log(&step), expected, "{files:?}");
}

/// Asserts that a program fails with this kind and message at `place`, which has the form
/// `FILE:LINE`.
fn assert_fails(files: Files<'_>, kind: FailureKind, place: &str, message: &str) {
    let (_, step) = start_files(files, SMALL);
    let failure = step.failure.clone().expect("it fails");
    let found = format!(
        "{}:{}",
        failure.file.as_deref().unwrap_or(""),
        failure.line.unwrap_or(0)
    );
    assert!(
        failure.kind == kind && found == place && failure.message.contains(message),
        "{files:?}: {failure:?}"
    );
}

#[test]
fn every_form_of_import_has_live_bindings() {
    let main = "\u{feff}#!/usr/bin/env node\r
        import first, { count, bump as more, 'a b' as odd } from './lib/count.js';\r
        import * as all from './lib/index.js';
        import './lib/count.js';
        import data from './data.json' with { type: 'json' };
        import same from './data.json';
        more();
        const late = await import('./lib/' + 'count.js');
        console.log(first, count, odd, all.count, all.inner === late, all.renamed, data, data === same);
        console.log((await import('./data.json', { with: { type: 'json' } })).default === data);
        await import('./none.js').catch((error) => console.log(error.code));";
    let count = "export let count = 0; export function bump() { count++; }
        const odd = 7; export { odd as 'a b' }; export default 'first'; console.log('once');";
    let index = "export * from './count.js'; export * as inner from './count.js';
        export { default as renamed } from '../lib/count.js';";
    assert_logs(
        &[
            ("main.js", main),
            ("lib/count.js", count),
            ("lib/index.js", index),
            ("data.json", "[1]"),
        ],
        &[
            "once",
            "first 1 7 1 true first [1] true",
            "true",
            "ERR_MODULE_NOT_FOUND",
        ],
    );
}

#[test]
fn modules_of_both_kinds_run_in_the_order_of_their_imports_and_in_cycles() {
    assert_logs(
        &[
            (
                "main.js",
                "import './a.mjs'; import './b.cjs'; export function f() { return 'f'; } console.log('main');",
            ),
            ("a.mjs", "import { f } from './main.js'; console.log(f());"),
            (
                "b.cjs",
                "console.log('b'); try { require('./a.mjs'); } catch (error) { console.log(error.code); }",
            ),
        ],
        &["f", "b", "ERR_REQUIRE_CYCLE_MODULE", "main"],
    );
}

#[test]
fn an_es_module_imports_the_names_that_commonjs_exports() {
    let literal = "const a = 1, hidden = 0; module.exports = { a, // no, not
        'b': [2, hidden], async c(x, y) { return { no: '}', x }; }, get d() { return 4; },
        ...require('./assigned.js'), e: `,z` };";
    let assigned = "exports.f = 6; module.exports['g'] = 7;
        Object.defineProperty(exports, 'h', { enumerable: true, value: 8 });";
    assert_logs(
        &[
            (
                "main.js",
                "import all, * as names from './again.js'; console.log(Object.keys(names).join(), names.d, names.h, all.a);",
            ),
            ("again.js", "module.exports = require('./literal.js');"),
            ("literal.js", literal),
            ("assigned.js", assigned),
        ],
        &["a,b,c,d,default,e,f,g,h 4 8 1"],
    );
}

#[test]
fn commonjs_requires_an_es_module_unless_it_awaits() {
    let main = "const a = require('./a.mjs'); a.bump();
        console.log(a.n, a.default, a.__esModule, a === require('./a.mjs'), typeof globalThis.module);
        for (const name of ['./slow', './bad']) try { require(name); } catch (error) { console.log(error.code); }
        import('./slow.js').then((slow) => console.log(slow.x));";
    assert_logs(
        &[
            ("main.js", main),
            (
                "a.mjs",
                "export let n = 0; export const bump = () => n++; export default 5;",
            ),
            ("slow.js", "export const x = await 3;"),
            ("bad.js", "export {}; throw { code: 'thrown' };"),
        ],
        &[
            "1 5 true true undefined",
            "ERR_REQUIRE_ASYNC_MODULE",
            "thrown",
            "3",
        ],
    );
}

#[test]
fn the_library_and_built_in_modules_can_be_imported() {
    let main = "import node, * as named from 'quorumscope';
        import lines, { createInterface } from 'node:readline';
        import { createRequire } from 'module';
        const require = createRequire(import.meta.url);
        console.log(Object.keys(node).filter((key) => named[key] !== node[key]), named.id);
        console.log(lines.createInterface === createInterface, require('./a.json'));
        console.log(globalThis.require('readline') === lines);";
    assert_logs(
        &[("main.js", main), ("a.json", "2")],
        &["[] n1", "true 2", "true"],
    );
}

#[test]
fn any_file_can_be_the_main_one_and_knows_it() {
    let module = "import { fileURLToPath, pathToFileURL } from 'node:url';
        const { url, main, filename, dirname } = import.meta, [, path] = process.argv;
        const same = [url === `file://${path}`, url === pathToFileURL(path).href, fileURLToPath(url) === path];
        console.log(url, dirname, main, ...new Set(same), filename === path);";
    let script = "console.log(__dirname, require.main === module, !module.parent, __filename === process.argv[1]);";
    let files = [
        ("a.js".into(), format!("import './b/c.js'; {module}")),
        ("b/c.js".into(), format!("import '../d.js'; {module}")),
        ("d.js".into(), script.into()),
    ];
    let imported = "/ false false false";
    for (main, expected) in [
        (
            "a.js",
            &[
                imported,
                "file:///b/c.js /b false false false",
                "file:///a.js / true true true",
            ][..],
        ),
        ("b/c.js", &[imported, "file:///b/c.js /b true true true"]),
        ("d.js", &["/ true true true"]),
    ] {
        let mut process = Process::new(&Program::new(main, &files, SMALL));
        let step = process.step(Input::Start(Start::default()), Now::default());
        assert_eq!((log(&step), &step.failure), (expected.to_vec(), &None));
    }
}

#[test]
fn the_kind_of_a_file_follows_its_extension_its_package_or_its_syntax() {
    let kind = "console.log(this === undefined ? 'module' : 'commonjs');";
    let main = "for (const name of ['a.js', 'a.mjs', 'es/a.js', 'es/deep/a.js', 'es/a.cjs', 'es/old/a.js', 'b.js']) require('./' + name);";
    assert_logs(
        &[
            ("main.js", main),
            ("a.js", kind),
            ("a.mjs", kind),
            ("es/package.json", r#"{ "type": "module" }"#),
            ("es/a.js", kind),
            ("es/deep/a.js", kind),
            ("es/a.cjs", kind),
            ("es/old/package.json", "{}"),
            ("es/old/a.js", kind),
            ("b.js", &format!("const module = 1; {kind}")),
        ],
        &[
            "commonjs", "module", "module", "module", "commonjs", "commonjs", "module",
        ],
    );
    let files = [("main.js", ""), ("a.cjs", "\nexport {};")];
    assert_fails(&files, Syntax, "a.cjs:2", "makes it CommonJS");
}

#[test]
fn paths_are_relative_to_their_file() {
    let main = r"console.log(require('./a/x'), require('./b/x.js'), require('./a'), require('./a/'), require('.\\b\\x'), require(__dirname + '/b/y'));";
    assert_logs(
        &[
            ("main.js", main),
            ("a.js", "module.exports = 'file';"),
            ("a/index.js", "module.exports = 'index' + require('./x');"),
            ("a/x.js", "module.exports = 'A';"),
            ("b/x.js", "module.exports = 'B' + require('../a/x');"),
            ("b/y.json", "5"),
        ],
        &["A BA file indexA BA 5"],
    );
    let files = [("main.js", "\nimport '../a.js';"), ("a.js", "")];
    assert_fails(
        &files,
        Exception,
        "main.js:2",
        "Cannot find module '../a.js'",
    );
    let files = [
        ("main.js", "require('./x');"),
        ("a/x.js", ""),
        ("b/x.js", ""),
    ];
    assert_fails(&files, Exception, "main.js:1", "Cannot find module './x'");
}

#[test]
fn require_still_finds_a_file_by_its_base_name() {
    let main = "console.log(require('../lib/a.js'), require('a'), require('module'));";
    let a = "module.exports = 1;";
    let module = "module.exports = 2;";
    assert_logs(
        &[("main.js", main), ("a.js", a), ("module.js", module)],
        &["1 1 2"],
    );
    let main = "console.log(require('./module'), typeof require('module').createRequire);";
    assert_logs(&[("main.js", main), ("module.js", module)], &["2 function"]);
    assert_logs(
        &[("main.js", "require('./a');"), ("lib/a.js", a)],
        &[
            "Warning: './a' is no path from main.js to lib/a.js, which is loaded because of its name.",
        ],
    );
}

#[test]
fn errors_in_es_modules_have_their_file_and_line() {
    for (text, kind, message) in [
        ("export {};\n\nlet = = 1;", Syntax, "SyntaxError"),
        ("with ({}) {}\n\nlet = = 1;", Syntax, "SyntaxError"),
        ("export {};\n\nnull.x;", Exception, "TypeError"),
        ("await 0;\n\nnull.x;", Exception, "TypeError"),
        (
            "\n// './b.js'\nimport './b.js';",
            Exception,
            "Cannot find module './b.js'",
        ),
        (
            "\n\nawait import('./b.js');",
            Exception,
            "Cannot find module './b.js'",
        ),
        (
            "\nimport {\n  nod,\n} from 'quorumscope';",
            Exception,
            "export 'nod'",
        ),
        (
            "\n\nimport { x } from '../a.js';",
            Exception,
            "not an ES module",
        ),
        (
            "export {};\n\nrequire('../a.js');",
            Exception,
            "createRequire",
        ),
        (
            "export {};\n\nwhile (true) Date.now();",
            Steps,
            "endless loop",
        ),
        (
            "await 0;\n\nwhile (true) Date.now();",
            Steps,
            "endless loop",
        ),
        ("export {};\n\nnew ArrayBuffer(5e6);", Memory, "4 MB"),
        (
            "export {};\n\n(function f() { f(); })();",
            Stack,
            "too deeply",
        ),
    ] {
        for main in ["import './lib/a.js';", "import './cycle.js';"] {
            let cycle = "import './main.js'; import './lib/a.js';";
            let files = [
                ("main.js", main),
                ("a.js", ""),
                ("cycle.js", cycle),
                ("lib/a.js", text),
            ];
            assert_fails(&files, kind, "lib/a.js:3", message);
        }
    }
    let files = [("main.js", "export const seen = new Set(); seen.push(1);")];
    assert_fails(
        &files,
        Exception,
        "main.js:1",
        "seen.push is not a function",
    );
    assert_logs(&[("main.js", ""), ("unused.js", "import 'eslint';")], &[]);
}

#[test]
fn imports_can_be_nested_twenty_deep() {
    let name = |depth| format!("{depth}.js");
    let chain: Vec<_> = (0..20)
        .map(|depth| {
            (
                name(depth),
                format!("export * from './{}';", name(depth + 1)),
            )
        })
        .collect();
    let mut files = vec![("main.js", "import { x } from './0.js'; console.log(x);")];
    files.extend(chain.iter().map(|(name, text)| (&**name, &**text)));
    files.push(("20.js", "export const x = 1;"));
    assert_logs(&files, &["1"]);
}

const SLEEP: &str = "await new Promise((resolve) => setTimeout(resolve, 50));";

#[test]
fn messages_wait_for_a_top_level_await_and_keep_their_order() {
    let print = "(line) => console.log(JSON.parse(line).body.type)";
    for reader in [
        format!(
            "for await (const line of createInterface({{ input: process.stdin }})) ({print})(line);"
        ),
        format!("createInterface({{ input: process.stdin }}).on('line', {print});"),
        "const { on } = await import('quorumscope');
         for (const type of ['add', 'topology', 'init']) on(type, () => console.log(type));"
            .into(),
    ] {
        let main = format!("import {{ createInterface }} from 'readline'; {SLEEP} {reader}");
        for first in [&main, "import('./a.js');"] {
            let (mut process, step) = start_files(&[("main.js", first), ("a.js", &main)], SMALL);
            assert!(log(&step).is_empty() && add(&mut process, 1).outputs.is_empty());
            let step = process.step(Input::Timer(1), Now::default());
            assert_eq!(log(&step), ["init", "topology", "add"], "{reader}");
            assert_eq!(log(&add(&mut process, 1)), ["add"]);
        }
    }
}

#[test]
fn a_main_file_can_await_messages() {
    let main = "import node from 'quorumscope';
        await new Promise((resolve) => node.on('init', resolve));
        const { x } = await node.rpc('n0', { type: 'ask' });
        node.on('add', (msg) => console.log(x + msg.body.n));";
    let (mut process, step) = start_files(&[("main.js", main)], SMALL);
    let id = &sent(&step)[0]["msg_id"];
    assert_eq!(add(&mut process, 1).outputs, []);
    assert_eq!(
        tell(&mut process, &json!({"type": "odd", "msg_id": 1})).outputs,
        []
    );
    let step = tell(
        &mut process,
        &json!({"type": "ask_ok", "x": 5, "in_reply_to": id}),
    );
    assert_eq!(log(&step), ["6"]);
    assert_eq!(sent(&step)[0]["code"], 10);
}

#[test]
fn a_main_file_that_never_ends_holds_a_limited_number_of_messages() {
    let main = "import node from 'quorumscope';
        node.on('add', () => console.log('add')); await new Promise(() => {});";
    let (mut process, _) = start_files(&[("main.js", main)], SMALL);
    let steps = (0..1001).map(|id| tell(&mut process, &json!({"type": "odd", "msg_id": id})));
    let refused: Vec<_> = steps.flat_map(|step| sent(&step)).collect();
    assert_eq!((refused.len(), &refused[0]["in_reply_to"]), (1, &json!(0)));
    assert_eq!(log(&add(&mut process, 1)), ["add"]);
}
