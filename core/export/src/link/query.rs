//! Parses the readable form of a link, such as `?protocol=pbft&n=7&f=2&behaviour=two-faced`.
//!
//! Each parameter is an edit of a scenario document. The edits are applied in a fixed order,
//! whatever their order in the link, and the document is validated after each. An invalid parameter
//! is therefore skipped with a notice, and the others still apply. Scenario files accept the same
//! parameters, and reuse these edits.

use super::accomplices;
use super::names;
use super::sizes::{self, Resize};
use crate::values::{self, latency, number, protocols, spelling};
use quorumscope_engine::audit;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::json::{self, clipped, quoted, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::registry::{self, AUDITOR};
use quorumscope_engine::scenario::resize::is_initial_corruption;
use quorumscope_engine::scenario::top_level::{self, FieldType};
use quorumscope_engine::scenario::{Scenario, action_from_value, tolerance};
use quorumscope_engine::{t, text};
use quorumscope_systems::presets;
use quorumscope_systems::{self as systems, Absent, LISTED};
use serde_json::{Value, json};
use std::sync::LazyLock;

/// Applies a parameter's value to a document, or returns why the value is invalid.
type Edit<'a> = dyn Fn(&mut Value, &str) -> Result<(), String> + 'a;

/// The parameters for the workload that every system knows: (parameter, field).
const WORKLOAD: [(&str, &str); 4] = [
    ("concurrency", "concurrency"),
    ("request_bytes", "request_bytes"),
    ("requests", "requests"),
    ("gap", "gap_ms"),
];

/// The parameters that stand for actions, in the order in which they are applied.
pub(crate) const FAULTS: [&str; 4] = ["loss", "f", "behaviour", ATTACK];
/// The parameter that sets up a Byzantine behaviour together with the clients, settings and faults
/// that it needs.
pub(crate) const ATTACK: &str = "attack";

/// Returns the parameters that every system accepts, in the order in which they are applied. A
/// system's own settings and workload parameters, such as `batch`, are applied before the last of
/// them, the attack.
#[must_use]
pub fn general_parameters() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        let mut names = vec!["preset"];
        for field in top_level::ALL {
            names.extend_from_slice(field.words);
        }
        [
            &names[..],
            &WORKLOAD.map(|parameter| parameter.0),
            &["timeout"],
            &FAULTS,
        ]
        .concat()
    });
    &NAMES
}

/// Applies one of the [`general_parameters`], other than the attack, to a document.
fn edit(document: &mut Value, name: &str, text: &str) -> Result<(), String> {
    if let Some(field) = top_level::find(name) {
        let value = match field.value_type {
            FieldType::System => return protocol(document, text),
            FieldType::Count | FieldType::Number => number(text, field.name)?,
            FieldType::Limit => number(text, field.name).unwrap_or_else(|_| text.into()),
            FieldType::Flag => values::flag(text).map_or(text.into(), Value::Bool),
            FieldType::Latency => latency(text)?,
            FieldType::Seed | FieldType::Text | FieldType::Section => text.into(),
        };
        return set(document, field.name, value);
    }
    match name {
        "preset" => preset(document, text),
        "loss" => loss(document, text),
        "f" => traitors(document, text),
        "behaviour" => behaviour(document, text),
        "timeout" => timeout(document, number(text, "ms")?),
        _ => match WORKLOAD.iter().find(|parameter| parameter.0 == name) {
            Some((_, key)) => set(document, &["workload.", key].concat(), number(text, key)?),
            None => Ok(()),
        },
    }
}

/// Builds a scenario from query parameters; [`warnings`](super::warnings) names the unknown ones.
///
/// An invalid value is skipped, and yields a notice that names the parameter.
#[must_use]
pub fn read_query(pairs: &[(String, String)]) -> (Scenario, Vec<Problem>) {
    read_from(None, pairs)
}

/// Builds a scenario like [`read_query`], but starts from `base`. A new size always adapts the
/// script and the settings.
#[must_use]
pub fn read_over(base: &Scenario, pairs: &[(String, String)]) -> (Scenario, Vec<Problem>) {
    read_from(Some(base), pairs)
}

fn read_from(base: Option<&Scenario>, pairs: &[(String, String)]) -> (Scenario, Vec<Problem>) {
    let mut reading = Reading {
        pairs,
        document: base.map_or_else(|| json!({}), Scenario::canonical),
        scenario: base.cloned().unwrap_or_default(),
        notices: Vec::new(),
    };
    let mut is_recount = false;
    // Apply the general parameters in their fixed order. The sizes depend on the system, so they
    // come right after `protocol`.
    for &name in general_parameters() {
        if name == "f" && recounts(&reading.scenario, &|word| reading.given(word)) {
            is_recount = true;
            continue;
        }
        let is_size =
            top_level::find(name).is_some_and(|field| field.role(reading.scenario.spec).is_some());
        if !is_size && !is_void(name, &|word| reading.given(word), &reading.document) {
            reading.apply(name, &|to, text| edit(to, name, text));
        }
        if name == "protocol" {
            reading.apply_sizes(match (base, reading.given("preset")) {
                (Some(_), _) => Resize::Always,
                (_, Some(_)) => Resize::IfNeeded,
                _ => Resize::Never,
            });
        }
    }
    let notices_before = reading.notices.len();
    reading.apply_settings();
    // A value may be valid only together with a later one, such as a minimum above the default
    // maximum, so try a second pass.
    if reading.notices.len() > notices_before {
        reading.notices.truncate(notices_before);
        reading.apply_settings();
    }
    // The traitors are set up last, because an attack adapts the finished scenario.
    let set_traitors = if is_recount { recounted } else { attacked };
    match set_traitors(&reading.scenario, &|word| reading.given(word)) {
        Ok(scenario) => reading.scenario = scenario,
        Err(problem) => reading.notices.push(problem),
    }
    (reading.scenario, reading.notices)
}

/// A function that looks up the value of a parameter in a link or a file.
type Given<'a, 'b> = &'b dyn Fn(&str) -> Option<&'a str>;

/// Returns whether a parameter adds no action of its own. That is so if it belongs to the attack,
/// or gives a behaviour although `f=0` excludes any traitor.
pub(crate) fn is_void(name: &str, given: Given<'_, '_>, document: &Value) -> bool {
    let mut script = document["script"].as_array().into_iter().flatten();
    matches!(name, "f" | "behaviour" | ATTACK) && given(ATTACK).is_some()
        || name == "behaviour"
            && given("f") == Some("0")
            && !script.any(|action| action["do"] == "corrupt")
}

/// Returns whether `f` only changes the number of traitors in a scenario that already has some.
pub(crate) fn recounts(scenario: &Scenario, given: Given<'_, '_>) -> bool {
    let is_alone = given("behaviour").or(given(ATTACK)).is_none();
    given("f").is_some() && is_alone && byzantine_count(scenario) > 0
}

/// Returns the scenario with `f` traitors that behave like its existing ones, as the page's slider
/// sets them up.
pub(crate) fn recounted(scenario: &Scenario, given: Given<'_, '_>) -> Result<Scenario, Problem> {
    // Keep the scenario if the count is unchanged, since a preset may have placed its traitors by
    // hand and given them arguments.
    if given("f").and_then(|text| text.parse().ok()) == Some(byzantine_count(scenario)) {
        return Ok(scenario.clone());
    }
    let mut servers = (0..scenario.servers()).map(NodeId);
    let behaviour = servers.find_map(|node| scenario.behaviour_of(node, Time::ZERO));
    let attack = attacked(scenario, &|name| match name {
        ATTACK => behaviour,
        _ => given(name),
    })?;
    Ok(accomplices::joined(scenario, &attack).unwrap_or(attack))
}

/// Applies the attack that the parameters name, if any, and configures the scenario to tolerate
/// their `f`.
pub(crate) fn attacked(scenario: &Scenario, given: Given<'_, '_>) -> Result<Scenario, Problem> {
    let (spec, Some(name)) = (scenario.spec, given(ATTACK)) else {
        let raised = given("f").and_then(|_| configured(scenario).ok());
        return Ok(raised.unwrap_or_else(|| scenario.clone()));
    };
    let refuse = |message: String| Problem::new(ATTACK, message);
    corruptible(scenario).map_err(refuse)?;
    if given("behaviour").is_some() {
        return Err(refuse(
            t!("already names the behaviour: remove \"attack\" or \"behaviour\"").into(),
        ));
    }
    let name = known_behaviour(name, spec).map_err(refuse)?;
    let count = traitor_count(given("f").unwrap_or("1"), scenario.servers().into())
        .map_err(|message| Problem::new("f", message))?;
    let attacks = registry::system(spec.name)
        .attacks_if_loaded()
        .ok_or_else(|| {
            Problem::new("protocol", t!("is a system that is not loaded yet"))
                .lacking(Some(Absent::Whole(spec.name)))
        })?;
    let mut changed = attacks.with_traitors(scenario, count, name);
    if spec
        .behaviour(name)
        .is_some_and(|behaviour| behaviour.by == NodeFilter::Requesting)
    {
        corrupt_clients(&mut changed, count, name)
            .map_err(|problem| refuse(problem.to_string()))?;
    }
    Scenario::from_value(&changed.canonical()).map_err(|problem| refuse(problem.to_string()))?;
    Ok(changed)
}

/// Gives the last `count` clients this behaviour from the start, in place of any that they have.
fn corrupt_clients(scenario: &mut Scenario, count: usize, behaviour: &str) -> Result<(), Problem> {
    for node in (scenario.servers()..scenario.total_nodes())
        .rev()
        .take(count)
    {
        scenario
            .script
            .retain(|action| action.corrupts(NodeId(node)).is_none());
        let action = json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
        let action = action_from_value(&action, scenario, "")?;
        scenario.script.insert(0, action);
    }
    Ok(())
}

/// Returns the scenario configured for the number of traitors that it has.
pub(super) fn configured(scenario: &Scenario) -> Result<Scenario, Problem> {
    tolerance::raised(scenario, byzantine_count(scenario) as usize)
}

/// Returns the name of the system's behaviour that a text spells.
pub(super) fn known_behaviour(text: &str, spec: &Spec) -> Result<&'static str, String> {
    let known = Vec::from_iter(spec.behaviours.iter().map(|behaviour| behaviour.name));
    spelling::find(text, &known).ok_or_else(|| unknown(text!("behaviour"), text, &known))
}

/// Applies a parameter like [`edit`], but returns an error that names the parameter.
pub(crate) fn apply(document: &mut Value, name: &str, text: &str) -> Result<(), Problem> {
    edit(document, name, text)
        .map_err(|message| Problem::new(name, message).lacking(absent(name, text)))
}

/// Returns the scenario field that a link's parameter stands for, as its section and its key. The
/// section is empty at the top level.
///
/// Returns `None` if the parameter stands for actions, or the system has no such field.
#[must_use]
pub fn field_of(name: &str, spec: &'static Spec) -> Option<(&'static str, &'static str)> {
    let is_meant = |known: &str| match name {
        "timeout" => known.ends_with("timeout_ms"),
        _ => known == name && !is_general(name),
    };
    let role = spec.roles.iter().find(|role| role.plural == name);
    let top_level_field = top_level::find(name).filter(|field| field.words.contains(&name));
    let workload = WORKLOAD.iter().find(|parameter| parameter.0 == name);
    let mut system_fields = parameters(spec).map(|(section, parameter)| (section, parameter.name));
    match (top_level_field, workload) {
        (Some(field), _) => Some(("", field.name)),
        (_, Some((_, key))) => {
            // `gap` and `requests` exist only if the system declares them, whereas the other
            // workload parameters always map to their field.
            system_fields
                .find(|field| field.1 == *key)
                .or((!matches!(name, "gap" | "requests")).then_some(("workload", key)))
        }
        _ => system_fields
            .find(|field| is_meant(field.1))
            .or(role.map(|role| ("cast", role.plural))),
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
            let parameter = spec
                .parameters
                .iter()
                .find(|parameter| parameter.name == name)?;
            let list = values::read(parameter, spec, self.given(name)?).ok()?;
            list.as_array().map(Vec::len)
        };
        if let Some(count) = values::node_count(spec, &length)
            && let Ok(changed) = edited(&self.document, &|to, _| set(to, "nodes", count.into()), "")
        {
            (self.document, self.scenario) = changed;
        }
    }

    /// Returns the value of the last parameter with this name.
    fn given(&self, name: &str) -> Option<&'a str> {
        let mut pairs = self.pairs.iter();
        let found = pairs.rfind(|pair| names::parameter(&pair.0, self.scenario.spec) == Some(name));
        found.map(|(_, text)| text.as_str())
    }

    /// Applies the parameters that give the number of nodes in a role, such as `acceptors`.
    fn apply_sizes(&mut self, resize: Resize) {
        if resize != Resize::Always {
            self.apply_list_length();
        }
        for (word, index) in sizes::words(self.scenario.spec) {
            self.apply(word, &|to, text| {
                sizes::apply(to, word, index, text, resize)
            });
        }
    }

    /// Applies the parameters of the system and of its workload.
    fn apply_settings(&mut self) {
        let spec = self.scenario.spec;
        for (object, parameter) in
            parameters(spec).filter(|(_, parameter)| !is_general(parameter.name))
        {
            self.apply(parameter.name, &|to, text| {
                let path = format!("{object}.{}", parameter.name);
                set(to, &path, values::read(parameter, spec, text)?)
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

/// Returns the system that must be loaded before a parameter can be applied, if any.
fn absent(name: &str, text: &str) -> Option<Absent> {
    match name {
        "preset" if presets::find(text).is_none() => {
            let mut listed = LISTED.iter();
            let found = listed.find(|listed| listed.presets.contains(&text))?;
            Some(Absent::Whole(found.name))
        }
        "protocol" => registry::system(protocols::read(text).0).missing_to_run(),
        _ => None,
    }
}

/// Returns a system's parameters, each with its section of the scenario: `settings` or `workload`.
pub(super) fn parameters(
    spec: &'static Spec,
) -> impl Iterator<Item = (&'static str, &'static Parameter)> {
    let settings = spec
        .parameters
        .iter()
        .map(|parameter| ("settings", parameter));
    settings.chain(
        spec.workload
            .iter()
            .map(|parameter| ("workload", parameter)),
    )
}

/// Whether a parameter with this name is common to all systems.
fn is_general(name: &str) -> bool {
    let mut known = general_parameters().iter();
    known.any(|known| known.eq_ignore_ascii_case(name))
}

/// Whether a parameter with this name affects the scenario.
#[must_use]
pub fn is_parameter(name: &str) -> bool {
    systems::known()
        .into_iter()
        .any(|spec| names::parameter(name, spec).is_some())
}

/// Applies an edit to a copy of the document, and returns the copy with its parsed scenario.
fn edited(document: &Value, edit: &Edit<'_>, text: &str) -> Result<(Value, Scenario), String> {
    let mut document = document.clone();
    edit(&mut document, text)?;
    let scenario = read(&document)?;
    Ok((document, scenario))
}

pub(super) fn read(document: &Value) -> Result<Scenario, String> {
    Scenario::from_value(document).map_err(|problem| problem.message.clone())
}

/// Sets the field at a dotted path, creating objects as needed.
pub(super) fn set(document: &mut Value, path: &str, value: Value) -> Result<(), String> {
    let parts = path.split('.');
    *parts.fold(document, |within, part| &mut within[part]) = value;
    Ok(())
}

/// Quotes and shortens a value for an error message.
fn given(text: &str) -> String {
    quoted(&clipped(text))
}

/// Applies the parameter `protocol`. Choosing a different system discards the rest of the document.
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
        Some((section, key)) => set(document, &format!("{section}.{key}"), value),
        None => Err(t!("does not apply to this system, which has no timeout").into()),
    }
}

/// Returns the names of all presets, whether or not they are loaded.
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
fn order(document: &mut Value, action: Value) {
    let script = &mut document["script"];
    if script.is_null() {
        *script = json!([]);
    }
    if let Some(actions) = script.as_array_mut() {
        actions.push(action);
    }
}

/// Applies the parameter `loss`, a percentage, by adding an action that loses messages.
fn loss(document: &mut Value, text: &str) -> Result<(), String> {
    let text = text.trim_end_matches('%');
    let refuse = || {
        t!(
            "must be a percentage from 0 to 100, with one decimal at most, not {value}",
            value = given(text)
        )
    };
    values::numbers::check_comma(text, "")?;
    let per_cent = number(text, "").ok().and_then(|number| number.as_f64());
    let unrounded = per_cent.ok_or_else(refuse)? * 10.0;
    let per_mille = libm::round(unrounded);
    if !(0.0..=1000.0).contains(&per_mille) || (unrounded - per_mille).abs() > 1e-9 {
        return Err(refuse());
    }
    order(document, object!({ "do": "omit", "per_mille": per_mille }));
    Ok(())
}

/// Returns the nodes that can be made Byzantine, and their default behaviour.
fn corruptible(scenario: &Scenario) -> Result<(Vec<NodeId>, &'static str), String> {
    let nodes = scenario.membership.matching(NodeFilter::Serving).collect();
    let spec = scenario.spec;
    let default_behaviour = spec
        .behaviour("silent")
        .or(spec.behaviours.first().copied());
    let name = default_behaviour
        .ok_or_else(|| t!("does not apply to this system, which has no Byzantine nodes"))?
        .name;
    Ok((nodes, name))
}

fn traitor_count(text: &str, most: usize) -> Result<usize, String> {
    let traitors = text.parse::<usize>().ok().filter(|count| *count <= most);
    let refuse = || {
        t!(
            "must be a number of Byzantine nodes from 0 to {most}, not {value}",
            most,
            value = given(text)
        )
    };
    traitors.ok_or_else(refuse)
}

/// Removes a document's initial traitors, so that `f` gives exactly `count`. If all are among the
/// first `count` nodes they stay, because published links rely on the numbers of their actions.
pub(crate) fn make_room(document: &mut Value, count: usize) -> Result<(), String> {
    let scenario = read(document)?;
    let is_initial = |action: &FaultInjection| is_initial_corruption(action, &scenario.membership);
    let is_extra = |action: &FaultInjection| {
        let mut first_servers = scenario
            .membership
            .matching(NodeFilter::Serving)
            .take(count);
        is_initial(action) && !first_servers.any(|node| action.corrupts(node).is_some())
    };
    if scenario.script.iter().any(is_extra)
        && let Some(script) = document["script"].as_array_mut()
    {
        let mut actions = scenario.script.iter();
        script.retain(|_| !actions.next().is_some_and(is_initial));
    }
    Ok(())
}

/// Applies the parameter `f`, by giving the first servers the default Byzantine behaviour.
fn traitors(document: &mut Value, text: &str) -> Result<(), String> {
    let (nodes, behaviour) = corruptible(&read(document)?)?;
    let count = traitor_count(text, nodes.len())?;
    make_room(document, count)?;
    for node in &nodes[..count] {
        order(
            document,
            object!({ "do": "corrupt", "node": node, "behaviour": behaviour }),
        );
    }
    Ok(())
}

/// Gives the Byzantine nodes this behaviour; adds one such node if there is none.
fn behaviour(document: &mut Value, text: &str) -> Result<(), String> {
    let scenario = read(document)?;
    let (nodes, _) = corruptible(&scenario)?;
    let text = known_behaviour(text, scenario.spec).unwrap_or(text);
    let traitor = |node: &Value| object!({ "do": "corrupt", "node": node, "behaviour": text });
    let mut has_traitor = false;
    let script = document["script"].as_array_mut().into_iter().flatten();
    for entry in script.filter(|entry| entry["do"] == "corrupt") {
        *entry = traitor(&entry["node"]);
        has_traitor = true;
    }
    if !has_traitor {
        order(document, traitor(&json!(nodes.first())));
    }
    Ok(())
}

/// Returns the listed systems that `preset` and `protocol` name, whether or not they are loaded.
pub(super) fn required_systems(pairs: &[(String, String)]) -> Vec<Absent> {
    let last = |name: &str| {
        let pair = pairs
            .iter()
            .rfind(|pair| names::parameter(&pair.0, systems::first()) == Some(name));
        pair.map(|(_, text)| text.as_str())
    };
    let preset_system = last("preset")
        .and_then(|preset| {
            LISTED
                .iter()
                .find(|listed| listed.presets.contains(&preset))
        })
        .map(|listed| listed.name);
    let mut required = Vec::new();
    if let Some(name) = preset_system {
        required.push(Absent::Whole(name));
    }
    // Loading a system's presets also loads the system.
    if let Some(name) =
        last("protocol").and_then(|text| super::listed_name(protocols::read(text).0))
        && preset_system != Some(name)
    {
        // Only the default system's attacks are there from the start.
        required.push(if last(ATTACK).is_some() && name != systems::first().name {
            Absent::Whole(name)
        } else {
            Absent::System(name)
        });
    }
    required.extend(last(audit::SETTING.name).map(|_| Absent::System(AUDITOR)));
    required
}
