//! Tests that the output of `describe` and `new` is readable, complete, and accepted by the parser.

use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::analysis::verdict::{Status, stall, verdicts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::actions;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{issued_requests, open};
use quorumscope_export::source;
use quorumscope_systems as systems;
use quorumscope_testkit::expected::expected;
use serde_json::{Value, json};
use std::process::{Command, Output};

fn run(args: &[&str], variables: &[(&str, &str)]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    command.env_remove("NO_COLOR").env_remove("CLICOLOR_FORCE");
    let output = command.args(args).envs(variables.iter().copied()).output();
    output.expect("the program starts")
}

fn printed(args: &[&str]) -> String {
    let output = run(args, &[]);
    assert!(output.status.success(), "{args:?}: {output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn rejection(args: &[&str]) -> String {
    let output = run(args, &[]);
    assert_eq!(output.status.code(), Some(2), "{args:?}");
    String::from_utf8_lossy(&output.stderr).into_owned()
}

fn unwrapped(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the identifiers of the entries in a description.
fn entries(text: &str) -> Vec<&str> {
    let heads = text.lines().filter_map(|line| line.strip_prefix("  "));
    let names = heads.filter_map(|head| head.split([' ', ':']).next());
    names.filter(|name| !name.is_empty()).collect()
}

#[test]
fn descriptions_fit_a_terminal_and_contain_no_raw_templates() {
    for spec in systems::known() {
        let text = printed(&["describe", spec.name]);
        for line in text.lines() {
            assert!(line.chars().count() <= 80, "{}: {line}", spec.name);
            assert!(!line.contains(char::is_control), "{}: {line}", spec.name);
        }
        // In examples and in indented JSON, white space follows each opening brace.
        let both = text + &printed(&["describe", spec.name, "--json"]);
        for rest in both.split('{').skip(1) {
            let line = rest.lines().next().unwrap();
            assert!(rest.starts_with([' ', '\n']), "{}: {{{line}", spec.name);
        }
    }
}

#[test]
fn actions_and_behaviours_are_listed_with_their_fields() {
    for spec in systems::known() {
        let fitting = actions::accepted_by(spec);
        let fitting = fitting.map(|action| (action.name, action.parameters));
        let behaviours = spec.behaviours.iter().map(|one| (one.name, one.parameters));
        let topics: [(_, Vec<_>); 2] = [
            ("actions", fitting.collect()),
            ("behaviours", behaviours.collect()),
        ];
        for (topic, expected) in topics.into_iter().filter(|(_, all)| !all.is_empty()) {
            let text = printed(&["describe", spec.name, topic]);
            let blocks: Vec<&str> = text.split("\n\n").skip(1).collect();
            assert_eq!(blocks.len(), expected.len(), "{text}");
            for (block, (name, parameters)) in blocks.into_iter().zip(expected) {
                assert_eq!(entries(block), [name]);
                // Not every system has keys and values.
                for parameter in parameters
                    .iter()
                    .filter(|parameter| !["key", "value"].contains(&parameter.name))
                {
                    assert!(
                        block.contains(&format!("- {}: ", parameter.name)),
                        "{block}"
                    );
                }
            }
        }
    }
}

#[test]
fn fields_are_accepted_where_they_are_listed() {
    for spec in systems::known() {
        let whole = printed(&["describe", spec.name]);
        for (part, heading) in [
            ("cast", "Roles"),
            ("settings", "Settings"),
            ("workload", "Workload"),
        ] {
            let Some((_, rest)) = whole.split_once(&format!("\n{heading}\n")) else {
                assert!(part == "workload" && spec.workload.is_empty(), "{whole}");
                continue;
            };
            let names = entries(rest.split("\n\n").nth(1).unwrap());
            assert!(!names.is_empty(), "{rest}");
            for name in names {
                let role = spec.roles.iter().find(|role| role.plural == name);
                let value = role
                    .filter(|_| part == "cast")
                    .map(|role| role.default_count);
                let document = json!({ "protocol": spec.name, part: { name: value } });
                let problem = Scenario::from_value(&document).err();
                assert_eq!(problem, None, "{document}");
            }
        }
    }
}

#[test]
fn the_system_its_properties_and_its_rules_cite_their_sources() {
    for spec in systems::known() {
        let text = unwrapped(&printed(&["describe", spec.name]));
        let properties = spec
            .properties
            .iter()
            .flat_map(|one| [one.description, one.source]);
        let rules = spec.rules.iter().map(|rule| rule.source);
        for expected in properties.chain(rules).chain([spec.source]) {
            assert!(text.contains(expected), "{}: {expected}", spec.name);
        }
    }
}

#[test]
fn removable_rules_are_listed_with_all_their_fields() {
    for spec in systems::known() {
        let rules = registry::system(spec.name).removable();
        assert_eq!(rules.is_empty(), spec.is_programmable());
        if rules.is_empty() {
            continue;
        }
        let text = printed(&["describe", spec.name, "broken"]);
        let names: Vec<&str> = rules.iter().map(|rule| rule.name).collect();
        assert_eq!(entries(text.split_once("\n\n").unwrap().1), names);
        let text = unwrapped(&text);
        let all: Value =
            serde_json::from_str(&printed(&["describe", spec.name, "--json"])).unwrap();
        for (index, rule) in rules.iter().enumerate() {
            let listed = &all["removable_rules"][index];
            for (field, expected) in [
                ("name", rule.name),
                ("title", rule.title),
                ("term", rule.term),
                ("alias", &rule.alias()),
                ("rule", rule.rule),
                ("source", rule.source),
                ("property", rule.property),
                ("hint", rule.hint),
                ("bug", rule.bug),
            ] {
                assert!(text.contains(expected), "{expected}");
                assert_eq!(listed[field].as_str().unwrap_or_default(), expected);
            }
            assert!(text.contains(rule.setup), "{}", rule.setup);
            assert_eq!(listed["setup"].is_object(), !rule.setup.is_empty());
        }
    }
}

#[test]
fn entries_have_display_names_types_and_defaults() {
    for (system, expected) in [
        ("pbft", "progress \"Liveness\""),
        ("pbft", ", derived from checkpoint_interval"),
        ("raft", "append \"AppendEntries\""),
        (
            "raft",
            "\"Heartbeat interval\": ms, more than 0; default: 100",
        ),
        ("raft", "- node: node; required. The node that crashes."),
        ("raft", "The node does not accept the request"),
        ("store", "- key: integer or text; "),
        ("hadoop", "standbys \"Standby NameNodes\": 0 to "),
        ("service", "poisson (Poisson process)"),
    ] {
        let text = unwrapped(&printed(&["describe", system]));
        assert!(text.contains(expected), "{system}: {expected}");
    }
    let raft: Value = serde_json::from_str(&printed(&["describe", "raft", "--json"])).unwrap();
    assert_eq!(raft["actions"][0]["name"], "crash");
    assert_eq!(raft["actions"][0]["knobs"][0]["required"], true);
}

#[test]
fn a_topic_is_a_section_or_an_entry_and_letter_case_does_not_matter() {
    let settings = printed(&["describe", "raft", "settings"]);
    assert!(printed(&["describe", "raft"]).contains(&settings));
    assert!(!settings.contains("crash"), "{settings}");
    assert_eq!(entries(&printed(&["describe", "RAFT", "Crash"])), ["crash"]);
    assert_eq!(printed(&["new", "pBFT"]), printed(&["new", "pbft"]));
    let unknown = rejection(&["describe", "raft", "set-clock"]);
    assert!(
        unknown.contains("choose from file, cast, settings"),
        "{unknown}"
    );
    for command in ["describe", "new", "schema"] {
        let unknown = rejection(&[command, "pbfd"]);
        assert!(unknown.contains("pbft, raft"), "{unknown}");
    }
}

#[test]
fn headings_are_bold_unless_no_color_is_set() {
    let is_styled = |variables| run(&["describe", "vote"], variables).stdout.contains(&0x1b);
    assert!(is_styled(&[("CLICOLOR_FORCE", "1")][..]));
    assert!(!is_styled(&[("CLICOLOR_FORCE", "1"), ("NO_COLOR", "1")]));
}

#[test]
fn every_starter_is_the_same_scenario_in_both_formats() {
    for spec in systems::known() {
        let name = spec.name;
        let read = |format| {
            let text = printed(&["new", name, "--format", format]);
            source::scenario(&text).unwrap_or_else(|error| panic!("{error:?} in\n{text}"))
        };
        let scenario = read("yaml");
        assert_eq!(scenario, read("json"));
        assert_eq!(scenario.spec, spec);
        assert!(!scenario.script.is_empty() && !scenario.notes().is_empty());
    }
}

/// Asserts that a scenario has no warning, stall or violation with 50 seeds, and has every
/// guarantee. Each request must get a response, unless it fails during the script's faults.
fn assert_succeeds(mut scenario: Scenario) {
    let spec = scenario.spec;
    let not_guaranteed = expected(spec.name).not_guaranteed;
    for seed in 1..=50 {
        scenario.seed = seed;
        let run = format!("{} with seed {seed}", spec.name);
        let mut world = open(&scenario);
        world.record(false);
        while !world.run_until(Time::NEVER, 1 << 20) {}
        assert_eq!(no_effect::warnings(&*world), [], "{run}");
        assert!(stall(&*world).is_none(), "{run}");
        for request in issued_requests(&*world).filter(|request| request.response.is_none()) {
            let (failed, _) = request.failed.expect(&run);
            let times = || scenario.script.iter().map(|action| action.at);
            let meets_fault = times().any(|at| at <= failed) && times().any(|at| at >= request.at);
            assert!(meets_fault, "{request:?} in {run}");
        }
        let verdicts = verdicts(&*world);
        assert!(
            verdicts
                .iter()
                .any(|verdict| verdict.status == Status::Holds),
            "{run}"
        );
        for (property, verdict) in spec.properties.iter().zip(verdicts) {
            let name = property.name;
            let is_provided = !not_guaranteed.iter().any(|excepted| excepted == name);
            assert_ne!(verdict.status, Status::Violated, "{name} of {run}");
            assert_eq!(
                verdict.given.is_guaranteed(),
                is_provided,
                "{name} of {run}"
            );
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_default_scenario_succeeds_with_every_guarantee() {
    for spec in systems::known() {
        assert_succeeds(Scenario::of(spec));
    }
}

#[test]
#[ignore = "slow tier"]
fn every_starter_succeeds_with_every_guarantee() {
    for spec in systems::known() {
        assert_succeeds(source::scenario(&printed(&["new", spec.name])).unwrap());
    }
}

#[test]
fn a_starter_is_short_and_names_its_schema() {
    for spec in systems::known() {
        let text = printed(&["new", spec.name]);
        assert!(text.lines().count() <= 60, "{text}");
        assert!(text.starts_with("# yaml-language-server: $schema=scenario.schema.json\n"));
    }
}

#[test]
fn a_starter_can_name_another_schema() {
    let url = "https://example.org/scenario.schema.json";
    let text = printed(&["new", "raft", "--format", "json", "--schema", url]);
    assert!(text.contains(&format!("\"$schema\": \"{url}\"")), "{text}");
    assert!(rejection(&["new", "raft", "--schema", "a\nb"]).contains("one line"));
    assert!(printed(&["--help"]).contains("quorumscope new raft"));
}
