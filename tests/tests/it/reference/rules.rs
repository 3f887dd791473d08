//! Documents and checks a system's rules: the named rules of its traces, and the numbered rules
//! that its comments cite.

use super::markdown::{code, plain, section, table};
use super::specs;
use quorumscope::reference::rules::{SYMBOLS, legend, sentence};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::model::spec::Spec;
use quorumscope_tests::files::{root, sources};

/// Returns the section of a system's page that lists its named rules.
pub(super) fn trace_rules(spec: &Spec) -> String {
    let row = |rule: &&Rule| {
        let step = sentence(spec, &plain(rule.description), "*");
        [code(rule.name), step, plain(rule.source)]
    };
    let rules = table(["rule", "step", "source"], spec.rules.iter().map(row));
    let introduction = "The protocol steps that a trace records by name, and the page explains.";
    let introduction = format!("{introduction}{}", legend(spec, "*"));
    section("Trace rules", &introduction, &rules)
}

/// Returns the rule numbers that a line's comment cites: `[12]`, `[3, 5]`, or the ends of
/// `[20-26]`.
fn cited(line: &str) -> Vec<u32> {
    let comment = line.split_once("//").map_or("", |(_, comment)| comment);
    let prose = comment.split('`').step_by(2);
    let brackets = prose.flat_map(|part| part.split('[').skip(1));
    let lists = brackets.filter_map(|rest| rest.split_once(']')?.0.split(';').next());
    let numbers = |list: &str| -> Option<Vec<u32>> {
        let items = list.split([',', '-', '–']);
        items.map(|item| item.trim().parse().ok()).collect()
    };
    lists.filter_map(numbers).flatten().collect()
}

#[test]
fn citations_are_whole_numbers_in_the_prose_of_comments() {
    assert_eq!(cited("a[1] // [12], [3, 5] [20-26]"), [12, 3, 5, 20, 26]);
    assert_eq!(cited("/// [4.2] [course] `[2,1]` [19; Nygard]"), [19]);
}

#[test]
fn every_rule_number_in_a_comment_is_specified() {
    let mut citations = 0;
    let mut missing = Vec::new();
    let all = sources(&["core/systems"]);
    for Spec { name, .. } in specs() {
        let page = root().join(format!("docs/systems/{name}.md"));
        let page = std::fs::read_to_string(page).unwrap_or_default();
        let own = all.iter().filter(|source| {
            let rest = source.path.trim_start_matches("core/systems/");
            rest.starts_with(&format!("{name}/src/"))
        });
        for source in own {
            for number in source.text.lines().flat_map(cited) {
                citations += 1;
                if !page.contains(&format!("\n- **[{number}]**")) {
                    missing.push(format!("{} cites [{number}]", source.path));
                }
            }
        }
    }
    assert!(citations > 0);
    assert!(missing.is_empty(), "not in docs/systems/: {missing:#?}");
}

/// `say` leaves out a field that has no value, which would leave a gap in the sentence.
#[test]
fn every_field_of_a_rule_or_stage_has_a_symbol() {
    let rules = specs()
        .flat_map(|spec| spec.rules)
        .map(|rule| rule.description);
    let stages = specs()
        .flat_map(|spec| spec.stages)
        .map(|stage| stage.description);
    for template in rules.chain(stages) {
        for rest in template.to_lowercase().split('{').skip(1) {
            let field = rest.split([':', '|', '}']).next().unwrap();
            let known =
                ["who", "value"].contains(&field) || SYMBOLS.iter().any(|symbol| symbol.0 == field);
            assert!(known, "{template}: {field}");
        }
    }
}
