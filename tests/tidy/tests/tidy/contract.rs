//! The system contract grows only by what several systems need.

use quorumscope_tidy::{files, has_name, read, sources};

const EXTENSIONS: &str = "core/engine/src/model/extensions.rs";

/// The fields that only one system sets. This list never grows.
const SPECIAL_CASES: &[&str] = &[
    "after_edit",
    "is_recipient",
    "check_argument",
    "cuts",
    "stays",
    "elected",
    "applied_no_op",
    "jobs",
    "labels_positions",
    "varied_choices",
    "conflicting_choices",
    "members_setting",
    "programmable",
];

/// The fields of a struct, each with whether the documentation shows it.
fn fields<'a>(code: &'a str, name: &str) -> Vec<(&'a str, bool)> {
    let (_, rest) = code.split_once(&format!("pub struct {name} ")).expect(name);
    let lines = rest.lines().take_while(|line| *line != "}").map(str::trim);
    let lines = Vec::from_iter(lines.filter(|line| !line.starts_with("//")));
    let field = |pair: &[&'a str]| {
        let (name, _) = pair[1].trim_start_matches("pub ").split_once(": ")?;
        Some((
            name,
            pair[1].starts_with("pub ") && pair[0] != "#[doc(hidden)]",
        ))
    };
    lines.windows(2).filter_map(field).collect()
}

/// For each system, its constant that begins with `start`, up to the next empty line.
fn constants(start: &str) -> Vec<String> {
    let of = |system| {
        let all = sources(&[&format!("core/systems/{system}/src")]);
        let (_, rest) = all.iter().find_map(|it| it.text.split_once(start))?;
        rest.split("\n\n").next().map(String::from)
    };
    crate::systems().into_iter().filter_map(of).collect()
}

#[test]
fn a_new_field_is_set_by_two_systems() {
    let mut rare = Vec::new();
    for (file, name, start, setter) in [
        (
            "core/engine/src/registry/system.rs",
            "Extras",
            "const EXTRAS",
            "\n    {}:",
        ),
        (EXTENSIONS, "Extensions", "Extensions::NONE", ".{}("),
    ] {
        let constants = constants(start);
        for (field, _) in fields(&read(file), name) {
            let setter = setter.replace("{}", field);
            if constants.iter().filter(|it| it.contains(&setter)).count() < 2 {
                rare.push(field.to_owned());
            }
        }
    }
    assert_eq!(rare, SPECIAL_CASES);
}

#[test]
fn a_new_field_of_the_extensions_is_hidden() {
    let lists = String::from_iter(files(&["tests/compat"]).iter().map(|it| read(it)));
    let released = Vec::from_iter(lists.lines().filter(|it| it.contains("::Extensions: ")));
    for (field, is_shown) in fields(&read(EXTENSIONS), "Extensions") {
        let is_released = released.iter().any(|it| has_name(it, &format!(".{field}")));
        assert!(is_released || !is_shown, "mark {field} `#[doc(hidden)]`");
    }
}
