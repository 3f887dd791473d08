//! Describes the settings of a run in the terms in which the user entered them.

use crate::outcome::compare::factors::{Cause, role_at};
use crate::outcome::measure::Record;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::parameter::{ParameterType, Value};
use quorumscope_engine::model::removable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::costs;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::list;

pub(super) fn percent(per_mille: i64) -> String {
    // Show one decimal place, unless the percentage is whole.
    format!(
        "{} %",
        decimal(per_mille as f64 / 10.0, (per_mille % 10 != 0).into())
    )
}

/// Returns the paths of the settings among `causes`.
pub(super) fn paths(causes: &[Cause]) -> impl Iterator<Item = &str> {
    causes.iter().filter_map(|cause| match cause {
        Cause::Setting(path) => Some(path.as_str()),
        Cause::Action(_) => None,
    })
}

/// Returns the sentence that names the setting at `path` as a cause.
pub(super) fn sentence(run: &Record, path: &str) -> String {
    let setup = &run.setup;
    if let Some(role) = role_at(setup, path) {
        let count = setup.membership.count(role);
        let some = size(setup, role);
        return if count == 0 {
            let some = t(setup.spec.roles[role].nouns());
            t!("The system had no {some}.", some)
        } else if count < setup.spec.roles[role].default_count {
            t!("The system had only {some}.", some)
        } else {
            t!("The system had {some}.", some)
        };
    }
    let title = title(setup, path);
    match (name(path), value(run, path)) {
        ("latency", Some(time)) => t!("The latency was {time}.", time),
        ("quorum", Some(quorum)) if path == "quorum" => t!("The quorum size was {quorum}.", quorum),
        (costs::PROCESSING, _) => t!("Each message took time to process.").into(),
        (costs::BANDWIDTH, _) => t!("The bandwidth was limited.").into(),
        (removable::SETTING, _) if let Some(title) = removed_rule(setup) => {
            t!("The rule “{title}” was removed.", title)
        }
        (_, Some(some)) => t!("The setting “{title}” was {some}.", title, some),
        (_, None) => t!("The setting “{title}” differed from its default.", title),
    }
}

/// Lists the values that the settings among `causes` have in a replay, in a form that can follow
/// the word "with".
pub(super) fn values(replay: &Record, causes: &[Cause]) -> String {
    let setup = &replay.setup;
    list(&Vec::from_iter(paths(causes).map(|path| {
        if let Some(role) = role_at(setup, path) {
            return size(setup, role);
        }
        let title = title(setup, path);
        match (name(path), value(replay, path)) {
            ("latency", Some(time)) => t!("the default latency of {time}", time),
            ("quorum", Some(quorum)) => t!("a quorum of {quorum}", quorum),
            (costs::PROCESSING, _) => t!("no processing time").into(),
            (costs::BANDWIDTH, _) => t!("unlimited bandwidth").into(),
            (removable::SETTING, _) => t!("the rule in place").into(),
            (_, Some(some)) => t!("“{title}” set to {some}", title, some),
            (_, None) => t!("the default of “{title}”", title),
        }
    })))
}

/// Returns the literature's term for the rule that a scenario removes.
fn removed_rule(setup: &Scenario) -> Option<&'static str> {
    let removed = removable::removed(&setup.settings)?;
    let mut parameters = setup.spec.parameters.iter();
    let setting = parameters.find(|parameter| parameter.name == removable::SETTING)?;
    // The setting's first choice removes no rule. The other choices are in the same order as the
    // terms.
    let ParameterType::Choice([_none, rules @ ..]) = setting.value_type else {
        return None;
    };
    let place = rules.iter().position(|rule| *rule == removed)?;
    let terms = registry::system(setup.spec.name).removable_terms()?;
    terms.get(place).copied()
}

fn size(setup: &Scenario, role: usize) -> String {
    let count = setup.membership.count(role);
    let role = &setup.spec.roles[role];
    let noun = if count == 1 {
        role.noun()
    } else {
        role.nouns()
    };
    format!("{count} {}", t(noun))
}

/// Returns the last part of a setting's path.
fn name(path: &str) -> &str {
    path.split_once('.').map_or(path, |(_, name)| name)
}

/// Returns the English title of a setting, or else its name.
pub(super) fn title<'a>(setup: &Scenario, path: &'a str) -> &'a str {
    let parameters = if path.starts_with("workload.") {
        setup.spec.workload
    } else {
        setup.spec.parameters
    };
    let own = (parameters.iter()).find(|parameter| parameter.name == name(path));
    let title = top_level::find(path).map(|field| field.title);
    let title = title.or(own.map(|parameter| parameter.title));
    title
        .filter(|title| !title.is_empty())
        .unwrap_or(name(path))
}

/// Formats the value of a setting. Returns `None` if the value has no short form.
pub(super) fn value(run: &Record, path: &str) -> Option<String> {
    let setup = &run.setup;
    let flag = |is_on| String::from(if is_on { t!("on") } else { t!("off") });
    let Some((section, name)) = path.split_once('.') else {
        return match (path, &setup.latency) {
            ("latency", Latency::Constant(span)) => Some(duration(*span)),
            ("latency", Latency::Uniform { min, max }) => Some(t!(
                "{time} to {end}",
                time = duration(*min),
                end = duration(*max)
            )),
            ("quorum", _) => Some(run.roll.as_ref()?.needed.to_string()),
            ("fifo", _) => Some(flag(setup.is_fifo())),
            _ => None,
        };
    };
    let values = if section == "workload" {
        &setup.workload
    } else {
        &setup.settings
    };
    Some(match values.0.get(name)? {
        Value::Span(span) => span.to_string(),
        Value::Flag(is_on) => flag(*is_on),
        Value::Name(choice) if name != removable::SETTING => setup.spec.choice_label(name, choice),
        Value::Number(share) if name.ends_with("per_mille") => percent(*share),
        Value::Number(number) => number.to_string(),
        _ => return None,
    })
}
