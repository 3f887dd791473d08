//! The readable form of a link: `?protocol=pbft&n=7&f=2&behaviour=two-faced`.

use super::names;
use crate::values::{self, latency, number, protocols, spelling};
use quorumscope_engine::audit;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::json::{self, clipped, quoted, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::knob::{NodeFilter, Parameter};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry::AUDITOR;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_systems::presets;
use quorumscope_systems::{self as systems, Absent, LISTED};
use serde_json::{Value, json};

/// Applies a parameter's value to a document, or returns why the value is invalid.
type Edit<'a> = dyn Fn(&mut Value, &str) -> Result<(), String> + 'a;

/// Parameters in the order in which they are applied.
///
/// | name | means |
/// |---|---|
/// | `preset` | the scenario to start from |
/// | `protocol` | the system or an algorithm; if it is not the preset's, all is as usual there |
/// | `n`, `clients`, `quorum` | as in the document |
/// | `seed` | a number or any text, as in the document |
/// | `latency` | `40`: constant; `20..60`: uniform |
/// | `fifo` | `true` or `false` |
/// | `processing_ms`, `bandwidth_mbit`, `concurrency`, `request_bytes` | as in the document |
/// | `requests`, `gap`, `until` | as in the document, times in ms |
/// | `timeout` | the first timeout among the system's settings, in ms |
/// | `loss` | per cent of all messages |
/// | `f` | how many nodes are Byzantine, from the first that can be |
/// | `behaviour` | what they do; `silent` if left out |
///
/// After these, each parameter of the system and of its workload by its own name, such as `batch`.
pub(super) const PARAMETERS: [(&str, &Edit<'static>); 20] = [
    ("preset", &|to, text| preset(to, text)),
    ("protocol", &|to, text| protocol(to, text)),
    ("n", &|to, text| set(to, "/nodes", number(text, "")?)),
    ("nodes", &|to, text| set(to, "/nodes", number(text, "")?)),
    ("clients", &|to, text| {
        set(to, "/clients", number(text, "")?)
    }),
    ("seed", &|to, text| set(to, "/seed", text.into())),
    ("quorum", &|to, text| set(to, "/quorum", number(text, "")?)),
    ("latency", &|to, text| set(to, "/latency", latency(text)?)),
    ("fifo", &|to, text| {
        set(
            to,
            "/fifo",
            values::flag(text).map_or(text.into(), Value::Bool),
        )
    }),
    ("processing_ms", &|to, text| {
        set(to, "/processing_ms", number(text, "ms")?)
    }),
    ("bandwidth_mbit", &|to, text| {
        set(
            to,
            "/bandwidth_mbit",
            number(text, "").unwrap_or_else(|_| text.into()),
        )
    }),
    ("concurrency", &|to, text| {
        set(to, "/workload/concurrency", number(text, "")?)
    }),
    ("request_bytes", &|to, text| {
        set(to, "/workload/request_bytes", number(text, "")?)
    }),
    ("requests", &|to, text| {
        set(to, "/workload/requests", number(text, "")?)
    }),
    ("gap", &|to, text| {
        set(to, "/workload/gap_ms", number(text, "ms")?)
    }),
    ("until", &|to, text| {
        set(to, "/until_ms", number(text, "ms")?)
    }),
    ("timeout", &|to, text| timeout(to, number(text, "ms")?)),
    ("loss", &|to, text| loss(to, text)),
    ("f", &|to, text| traitors(to, text)),
    ("behaviour", &|to, text| behaviour(to, text)),
];

/// Builds a scenario from query parameters; [`warnings`](super::warnings) names the unknown ones.
///
/// An invalid value is skipped, and yields a notice that names the parameter.
#[must_use]
pub fn read_query(pairs: &[(String, String)]) -> (Scenario, Vec<Problem>) {
    let mut reading = Reading {
        pairs,
        document: json!({}),
        scenario: Scenario::default(),
        notices: Vec::new(),
    };
    for (name, edit) in PARAMETERS {
        if !is_void(name, reading.given("f"), &reading.document) {
            reading.apply(name, edit);
        }
        if name == "protocol" {
            reading.apply_list_length();
            reading.apply_roles();
        }
    }
    let earlier = reading.notices.len();
    reading.apply_settings();
    // A value may be valid only with a later one, as a minimum above the default maximum is.
    if reading.notices.len() > earlier {
        reading.notices.truncate(earlier);
        reading.apply_settings();
    }
    (reading.scenario, reading.notices)
}

/// Whether a parameter is the behaviour of no node. It must not add the traitor that `f=0` excludes.
pub(crate) fn is_void(name: &str, f: Option<&str>, document: &Value) -> bool {
    let mut script = document["script"].as_array().into_iter().flatten();
    name == "behaviour" && f == Some("0") && !script.any(|it| it["do"] == "corrupt")
}

/// Applies one of [`PARAMETERS`] to a document.
pub(crate) fn apply(document: &mut Value, name: &str, text: &str) -> Result<(), Problem> {
    let refuse = |message| Problem::new(name, message).lacking(absent(name, text));
    let found = PARAMETERS.iter().find(|it| it.0 == name);
    found.map_or(Ok(()), |(_, edit)| edit(document, text).map_err(refuse))
}

/// The field of a scenario that a link's parameter stands for: its section, which is empty at the
/// top level, and its key. `None` if it stands for actions, or the system has no such field.
#[doc(hidden)]
#[must_use]
pub fn field_of(name: &str, spec: &'static Spec) -> Option<(&'static str, &'static str)> {
    let is_meant = |known: &str| match name {
        "timeout" => known.ends_with("timeout_ms"),
        "gap" => known == "gap_ms",
        _ => known == name && (name == "requests" || !is_general(name)),
    };
    let role = spec.roles.iter().find(|it| it.plural == name);
    match name {
        "n" | "nodes" => Some(("", "nodes")),
        "clients" => Some(("", "clients")),
        "quorum" => Some(("", "quorum")),
        "until" => Some(("", "until_ms")),
        "processing_ms" => Some(("", "processing_ms")),
        "bandwidth_mbit" => Some(("", "bandwidth_mbit")),
        "concurrency" => Some(("workload", "concurrency")),
        "request_bytes" => Some(("workload", "request_bytes")),
        _ => (parameters(spec).map(|(section, it)| (section, it.name)))
            .find(|it| is_meant(it.1))
            .or(role.map(|it| ("cast", it.plural))),
    }
}

/// The state of parsing a query.
struct Reading<'a> {
    pairs: &'a [(String, String)],
    /// Only the fields that were given explicitly, so that dependent defaults still apply.
    document: Value,
    scenario: Scenario,
    notices: Vec<Problem>,
}

impl<'a> Reading<'a> {
    /// Takes the number of nodes from a list such as `ids`; a later `n` overrides it.
    fn apply_list_length(&mut self) {
        let spec = self.scenario.spec;
        let length = |name: &str| {
            let parameter = spec.knobs.iter().find(|it| it.name == name)?;
            let list = values::read(parameter, spec, self.given(name)?).ok()?;
            list.as_array().map(Vec::len)
        };
        if let Some(count) = values::node_count(spec, &length)
            && let Ok(changed) =
                edited(&self.document, &|to, _| set(to, "/nodes", count.into()), "")
        {
            (self.document, self.scenario) = changed;
        }
    }

    /// The value of the last parameter with this name.
    fn given(&self, name: &str) -> Option<&'a str> {
        let mut pairs = self.pairs.iter();
        let found = pairs.rfind(|it| names::parameter(&it.0, self.scenario.spec) == Some(name));
        found.map(|(_, text)| text.as_str())
    }

    /// Applies the parameters that give the number of nodes in a role, such as `acceptors`.
    fn apply_roles(&mut self) {
        let spec = self.scenario.spec;
        for role in spec
            .roles
            .iter()
            .filter(|it| !names::is_identifier(it.plural, spec))
        {
            self.apply(
                role.plural,
                &|to, text| match role.serves && to.get("nodes").is_some() {
                    true => set(to, "/nodes", number(text, "")?),
                    false => set(to, &format!("/cast/{}", role.plural), number(text, "")?),
                },
            );
        }
    }

    /// Applies the parameters of the system and of its workload.
    fn apply_settings(&mut self) {
        let spec = self.scenario.spec;
        for (object, parameter) in
            parameters(spec).filter(|(_, parameter)| !is_general(parameter.name))
        {
            self.apply(parameter.name, &|to, text| {
                let pointer = format!("/{object}/{}", parameter.name);
                set(to, &pointer, values::read(parameter, spec, text)?)
            });
        }
    }

    /// Applies the last parameter with this name, if there is one.
    fn apply(&mut self, name: &str, edit: &Edit<'_>) {
        let Some(text) = self.given(name) else {
            return;
        };
        match edited(&self.document, edit, text) {
            Ok(changed) => (self.document, self.scenario) = changed,
            Err(message) => self
                .notices
                .push(Problem::new(name, message).lacking(absent(name, text))),
        }
    }
}

/// The system that must be loaded before a parameter can be applied, if any.
fn absent(name: &str, text: &str) -> Option<Absent> {
    match name {
        "preset" if presets::find(text).is_none() => {
            let mut listed = LISTED.iter();
            let found = listed.find(|listed| listed.presets.contains(&text))?;
            Some(Absent::Whole(found.name))
        }
        "protocol" => systems::absent(protocols::read(text).0),
        _ => None,
    }
}

/// A system's parameters, each with its section of the scenario: `settings` or `workload`.
pub(super) fn parameters(
    spec: &'static Spec,
) -> impl Iterator<Item = (&'static str, &'static Parameter)> {
    let settings = spec.knobs.iter().map(|parameter| ("settings", parameter));
    settings.chain(
        spec.workload
            .iter()
            .map(|parameter| ("workload", parameter)),
    )
}

/// Whether a parameter with this name is common to all systems.
fn is_general(name: &str) -> bool {
    let mut known = PARAMETERS.iter().map(|(known, _)| known);
    known.any(|known| known.eq_ignore_ascii_case(name))
}

/// Whether a parameter with this name affects the scenario.
#[must_use]
pub fn is_parameter(name: &str) -> bool {
    systems::known()
        .into_iter()
        .any(|spec| names::parameter(name, spec).is_some())
}

/// The edited document and its parsed scenario.
fn edited(document: &Value, edit: &Edit<'_>, text: &str) -> Result<(Value, Scenario), String> {
    let mut document = document.clone();
    edit(&mut document, text)?;
    let scenario = read(&document)?;
    Ok((document, scenario))
}

fn read(document: &Value) -> Result<Scenario, String> {
    Scenario::from_value(document).map_err(|problem| problem.message.clone())
}

fn set(document: &mut Value, pointer: &str, value: Value) -> Result<(), String> {
    let parts = pointer.split('/').skip(1);
    *parts.fold(document, |within, part| &mut within[part]) = value;
    Ok(())
}

/// A value as error messages quote it.
fn given(text: &str) -> String {
    quoted(&clipped(text))
}

fn protocol(document: &mut Value, text: &str) -> Result<(), String> {
    let (name, setting) = protocols::read(text);
    if super::listed_name(name).is_none()
        && systems::find(name).is_none()
        && let Some(message) = protocols::misspelt(name)
    {
        return Err(message);
    }
    if read(document)?.spec.name != name {
        *document = object!({ "protocol": name });
    }
    if let Some((key, value)) = setting {
        document["settings"][key] = value;
    }
    Ok(())
}

fn timeout(document: &mut Value, value: Value) -> Result<(), String> {
    match field_of("timeout", read(document)?.spec) {
        Some((section, key)) => set(document, &format!("/{section}/{key}"), value),
        None => Err(t!("does not apply to this system, which has no timeout").into()),
    }
}

/// The names of all presets, loaded or not.
fn preset_names() -> Vec<&'static str> {
    let listed = LISTED.iter().flat_map(|listed| listed.presets);
    let mut names: Vec<&'static str> = listed.copied().collect();
    for preset in presets::known() {
        if !names.contains(&preset.name) {
            names.push(preset.name);
        }
    }
    names
}

fn preset(document: &mut Value, text: &str) -> Result<(), String> {
    let preset =
        presets::find(text).ok_or_else(|| unknown(text!("preset"), text, &preset_names()))?;
    *document = json::parse(preset.document).map_err(|problem| problem.message.clone())?;
    Ok(())
}

/// Appends an action to the script.
fn order(document: &mut Value, order: Value) {
    let script = &mut document["script"];
    if script.is_null() {
        *script = json!([]);
    }
    if let Some(orders) = script.as_array_mut() {
        orders.push(order);
    }
}

fn loss(document: &mut Value, text: &str) -> Result<(), String> {
    let text = text.trim_end_matches('%');
    let refuse = || {
        t!(
            "must be a percentage from 0 to 100, with one decimal at most, not {value}",
            value = given(text)
        )
    };
    values::numbers::check_comma(text, "")?;
    let per_cent = number(text, "").ok().and_then(|it| it.as_f64());
    let per_mille = libm::round(per_cent.ok_or_else(refuse)? * 10.0);
    if !(0.0..=1000.0).contains(&per_mille) {
        return Err(refuse());
    }
    order(document, object!({ "do": "omit", "per_mille": per_mille }));
    Ok(())
}

/// The nodes that can be made Byzantine, and their default behaviour.
fn corruptible(document: &Value) -> Result<(Vec<NodeId>, &'static str), String> {
    let scenario = read(document)?;
    let nodes = scenario.cast.matching(NodeFilter::Serving).collect();
    let spec = scenario.spec;
    let first = spec
        .behaviour("silent")
        .or(spec.behaviours.first().copied());
    let name = first
        .ok_or_else(|| t!("does not apply to this system, which has no Byzantine nodes"))?
        .name;
    Ok((nodes, name))
}

fn traitors(document: &mut Value, text: &str) -> Result<(), String> {
    let (nodes, behaviour) = corruptible(document)?;
    let most = nodes.len();
    let traitors = text.parse::<usize>().ok().filter(|count| *count <= most);
    let refuse = || {
        t!(
            "must be a number of Byzantine nodes from 0 to {most}, not {value}",
            most,
            value = given(text)
        )
    };
    for node in &nodes[..traitors.ok_or_else(refuse)?] {
        order(
            document,
            object!({ "do": "corrupt", "node": node, "behaviour": behaviour }),
        );
    }
    Ok(())
}

/// Gives the Byzantine nodes this behaviour; adds one such node if there is none.
fn behaviour(document: &mut Value, text: &str) -> Result<(), String> {
    let (nodes, _) = corruptible(document)?;
    let mut known = read(document)?.spec.behaviours.iter().map(|it| it.name);
    let text = known.find(|it| spelling::same(it, text)).unwrap_or(text);
    let traitor = |node: &Value| object!({ "do": "corrupt", "node": node, "behaviour": text });
    let mut found = false;
    let script = document["script"].as_array_mut().into_iter().flatten();
    for entry in script.filter(|entry| entry["do"] == "corrupt") {
        *entry = traitor(&entry["node"]);
        found = true;
    }
    if !found {
        order(document, traitor(&json!(nodes.first())));
    }
    Ok(())
}

/// The listed systems that `preset` and `protocol` name, loaded or not.
pub(super) fn required_systems(pairs: &[(String, String)]) -> Vec<Absent> {
    let last = |name: &str| {
        let pair = pairs
            .iter()
            .rfind(|pair| names::parameter(&pair.0, systems::first()) == Some(name));
        pair.map(|(_, text)| text.as_str())
    };
    let of_preset = last("preset")
        .and_then(|preset| {
            LISTED
                .iter()
                .find(|listed| listed.presets.contains(&preset))
        })
        .map(|listed| listed.name);
    let mut required = Vec::new();
    if let Some(name) = of_preset {
        required.push(Absent::Whole(name));
    }
    // Loading a system's presets also loads the system.
    if let Some(name) = last("protocol").and_then(|it| super::listed_name(protocols::read(it).0))
        && of_preset != Some(name)
    {
        required.push(Absent::System(name));
    }
    required.extend(last(audit::SETTING.name).map(|_| Absent::System(AUDITOR)));
    required
}
