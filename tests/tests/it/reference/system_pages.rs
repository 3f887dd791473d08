//! Generates the index of `docs/systems/`, and each system's reference page.

use super::markdown::{banner, code, codes, commas, plain, section, table};
use super::{actions, assert_current, parameters, rules, specs, states};
use quorumscope::reference::removable;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::model::spec::{Choice, Spec};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::text::template::capital;
use quorumscope_systems::{self as systems, System};

pub(super) fn index() -> String {
    let row = |spec: &Spec| {
        let title = plain(spec.title);
        let name = spec.name;
        let tables = format!("[Reference](../reference/systems/{name}.md)");
        [
            format!("[{title}]({name}.md)"),
            code(name),
            plain(spec.description),
            tables,
        ]
    };
    banner("This page is generated from the registry of systems")
        + "# Systems\n\nEach system has a page that explains the idea, suggests three runs to try, says what is \
           simplified, and lists the rules. The system's reference lists the settings, properties and presets. \
           [Sources](../guides/sources.md) says which citations were checked.\n\n"
        + table(
            ["system", "`protocol`", "summary", "settings and presets"],
            specs().map(row),
        )
        .trim_end()
        + "\n"
}

/// Returns the path of a system's reference page.
pub(super) fn file(system: &System) -> String {
    format!("docs/reference/systems/{}.md", system.spec.name)
}

/// Returns the text of a system's reference page.
pub(super) fn page(system: &System) -> String {
    let spec = system.spec;
    let [title, source] = [spec.title, spec.source].map(plain);
    let name = spec.name;
    let parts = [
        banner("This page is generated from the system's Spec and its tests/report.json"),
        format!(
            "# {title}: reference\n\nSelect it with `{{ \"protocol\": \"{name}\" }}` in a \
             [scenario](../../guides/scenario.md), or `?protocol={name}` in a link. \
             [The system's page](../../systems/{name}.md) has the idea and the rules.\n\n\
             Source: {source}.\n\n"
        ),
        roles(spec),
        settings(spec),
        section(
            "Workload",
            "The fields of the scenario's [`workload`](../scenario.md#workload).",
            &parameters::settings(spec, spec.workload),
        ),
        properties(spec),
        removable_rules(spec),
        script(spec),
        behaviours(spec),
        kinds(spec),
        metrics(system),
        states::node_states(spec),
        presets(system),
        rules::trace_rules(spec),
    ];
    format!("{}\n", parts.concat().trim_end())
}

fn roles(spec: &Spec) -> String {
    let membership = Membership::with_default_counts(spec.roles);
    let rows = membership.role_ranges().map(|(role, nodes)| {
        let count = match role.bounds {
            (min, max) if min == max => min.to_string(),
            (min, max) => format!("{min} to {max}"),
        };
        let numbers = match nodes.len() {
            0 => "none".into(),
            1 => nodes.start.to_string(),
            _ => format!("{} to {}", nodes.start, nodes.end - 1),
        };
        let noun = capital(role.noun());
        let default = role.default_count.to_string();
        [noun, code(role.plural), count, default, numbers]
    });
    let head = [
        "role",
        "field in `cast`",
        "count",
        "default",
        "default node numbers",
    ];
    section("Roles", "", &table(head, rows))
}

fn settings(spec: &Spec) -> String {
    let mut introduction = String::from("The fields of the scenario's `settings`.");
    if spec
        .parameters
        .iter()
        .any(|parameter| parameter.name == "quorum")
    {
        introduction += " `quorum` may also be given at the top level of the scenario.";
    }
    let settings = parameters::settings(spec, spec.parameters);
    section("Settings", &introduction, &settings)
}

fn properties(spec: &Spec) -> String {
    let rows = spec.properties.iter().map(|one| {
        let title = plain(&spec.property_title(one.name));
        [
            code(one.name),
            title,
            plain(one.description),
            plain(one.source),
        ]
    });
    section(
        "Properties",
        "A report gives a [verdict](../../guides/reports.md#properties) on each.",
        &table(["identifier", "name", "statement", "source"], rows),
    )
}

fn removable_rules(spec: &Spec) -> String {
    let field = |(label, text): (&str, String)| match label {
        "setup" => format!(
            "- Setup: `{{ \"protocol\": \"{}\",{}`\n",
            spec.name,
            &text[1..]
        ),
        "bug" => format!("- Bug: <{text}>\n"),
        _ => format!("- {}: {}\n", capital(label), plain(&text)),
    };
    let entry = |rule: &RemovableRule| {
        let fields: String = removable::fields(spec, rule)
            .into_iter()
            .map(field)
            .collect();
        format!("### `{}`: {}\n\n{fields}\n", rule.name, plain(rule.title))
    };
    let rules = registry::system(spec.name).removable();
    let link = rules.first().map(|rule| {
        format!(
            " In a link: `?protocol={}&broken={}`.",
            spec.name, rule.name
        )
    });
    let introduction = removable::introduction() + &link.unwrap_or_default();
    let entries: String = rules.iter().map(entry).collect();
    section("Removable rules", &introduction, &entries)
}

/// Returns the section on the system's script actions, with the field values specific to this
/// system.
fn script(spec: &Spec) -> String {
    let accepted = quorumscope::reference::actions::accepted(spec);
    let links = accepted.map(|one| format!("[`{0}`](../scenario.md#{0})", one.name));
    let mut body = format!("{}.\n\n", commas(links));
    let values = [
        ("Further values of `keeps` in `restart`", spec.disks),
        ("Values of `choice` in `dictate`", spec.choices),
    ];
    for (what, choices) in values.into_iter().filter(|(_, all)| !all.is_empty()) {
        let named = |one: &Choice| format!("`{}` ({})", one.name, plain(one.title));
        body += &format!("{what}: {}.\n\n", commas(choices.iter().map(named)));
    }
    section("Script actions", "", &body)
}

fn behaviours(spec: &Spec) -> String {
    let mut introduction = String::from(
        "The action [`corrupt`](../scenario.md#corrupt) takes a `behaviour` and its fields.",
    );
    if !spec.why_no_false_messages.is_empty() {
        introduction += &format!(
            " None of them forges messages: {}.",
            plain(spec.why_no_false_messages)
        );
    }
    let roles = |one: &Behaviour| {
        let able = spec.roles.iter();
        let able = able.filter(|role| role.corruptible && role.allows(one.by));
        codes(able.map(|role| role.plural))
    };
    let tables = actions::behaviours(spec, spec.behaviours, "roles", roles);
    section("Byzantine behaviours", &introduction, &tables)
}

fn kinds(spec: &Spec) -> String {
    let rows = spec.kinds.iter().map(|kind| {
        let purpose = format!("{}.", plain(&capital(kind.description)));
        [code(kind.name), plain(kind.title), purpose]
    });
    section(
        "Message kinds",
        "An action's `kinds` and a report's `messages` use these identifiers.",
        &table(["identifier", "name", "purpose"], rows),
    )
}

fn metrics(system: &System) -> String {
    let rows = system.metrics.iter();
    let rows = rows.map(|one| [code(one.name), plain(one.title), plain(one.description)]);
    section(
        "Metrics",
        "The fields of a report's `metrics`.",
        &table(["identifier", "name", "meaning"], rows),
    )
}

fn presets(system: &System) -> String {
    let rows = system.presets.iter();
    let rows = rows.map(|one| [code(one.name), plain(one.title), plain(one.watch)]);
    let Some(first) = system.presets.first() else {
        return String::new();
    };
    let introduction = format!(
        "Open one with a link such as `?preset={0}`, or run it with `quorumscope run --preset {0}`.",
        first.name
    );
    let presets = table(["name", "title", "what to watch"], rows);
    section("Presets", &introduction, &presets)
}

#[test]
fn the_pages_are_current() {
    assert_current("docs/systems/README.md", &index());
    for system in systems::ALL {
        assert_current(&file(system), &page(system));
    }
}
