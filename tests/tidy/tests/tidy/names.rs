//! What users read calls the parts of the page and the flags by their present names.

use quorumscope_tidy::{files, read};

/// The former values of `view` and `hide`.
const FORMER_PARTS: [&str; 8] = [
    "head", "ring", "setup", "break", "story", "gallery", "deck", "ledger",
];
const FORMER_FLAGS: [&str; 3] = ["--word", "--site", "--slide"];

/// The one place that lists them: a file, and the heading of a section.
const EXCEPTION: (&str, &str) = ("docs/guides/compatibility.md", "Former names");

/// The former names that a line uses in a link, an attribute, a lesson's field or a command.
fn former_names(line: &str) -> Vec<&str> {
    let is_word = |sign: char| sign.is_ascii_alphanumeric() || sign == '-';
    let lists = ["view=", "hide=", "view:"].into_iter();
    let lists = lists.flat_map(|key| line.split(key).skip(1));
    let values = lists.flat_map(|rest| {
        let list = rest.trim_start_matches(['"', '\'', ' ']);
        let end = list.find(|sign| !is_word(sign) && sign != ',');
        list[..end.unwrap_or(list.len())].split(',')
    });
    let flags = line.split(|sign| !is_word(sign));
    (values.filter(|it| FORMER_PARTS.contains(it)))
        .chain(flags.filter(|it| FORMER_FLAGS.contains(it)))
        .collect()
}

#[test]
fn former_names_are_found_only_where_they_are_values_or_flags() {
    for (line, found) in [
        ("`?embed=1&view=stage,story&n=4`", &["story"][..]),
        ("<quorumscope-run hide=\"deck,head\">", &["deck", "head"]),
        ("view: ledger", &["ledger"]),
        ("check --word=ds27 --site URL", &["--word", "--site"]),
        ("`hide=header` on a ring, with `--size slide`", &[]),
    ] {
        assert_eq!(former_names(line), found, "{line}");
    }
}

#[test]
fn manual_and_course_use_no_former_name() {
    let mut paths = files(&[
        "README.md",
        "docs",
        "course",
        "lessons",
        "tests/tests/it/reference",
    ]);
    // The generated reference comes from its templates and from `--help`, which has its own test.
    paths.retain(|it| it.contains(".md") && !it.starts_with("docs/reference/"));
    let mut found = Vec::new();
    for path in &paths {
        let (text, mut heading) = (read(path), "");
        for (number, line) in (1..).zip(text.lines()) {
            if line.starts_with('#') {
                heading = line.trim_start_matches(['#', ' ']);
            }
            if (path.as_str(), heading) != EXCEPTION {
                let names = former_names(line).into_iter();
                found.extend(names.map(|name| format!("{path}:{number}: {name}")));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
