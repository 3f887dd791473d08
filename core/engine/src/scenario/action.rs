//! Reads and writes the actions of a script.
//!
//! No action has a parser of its own. Each [`Fault`] lists its parameters, and this module reads
//! the fields of an action by their declared types, and then checks that they fit together.

use super::key_value::Writes;
use super::parameter::{read_argument, write_value};
use super::{Scenario, key_value};
use crate::base::json::{self, Field, Object, quoted};
use crate::base::problem::Problem;
use crate::base::time::Time;
use crate::fault::reference::{follower_index, follower_name, refers};
use crate::fault::{Fault, FaultInjection, MUST_ACT, NodeArgument, NodeReference};
use crate::fault::{actions, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::{NodeId, ScriptedEvent};
use crate::model::spec::Spec;
use crate::primitives::membership::Membership;
use crate::{t, text};
use serde_json::{Map, Value};

/// The nodes and the system's specification, which are what script actions may refer to.
#[derive(Clone, Copy, Debug)]
pub(super) struct ParseContext {
    pub(super) membership: Membership,
    pub(super) spec: &'static Spec,
}

/// Reads one script action for a scenario, such as an action entered on the page.
///
/// # Errors
/// Rejects whatever the scenario parser would reject. The field paths in errors begin with `path`.
pub fn action_from_value(
    value: &Value,
    scenario: &Scenario,
    path: &str,
) -> Result<FaultInjection, Problem> {
    let context = ParseContext {
        membership: scenario.membership,
        spec: scenario.spec,
    };
    let mut earlier = Writes::default();
    for action in &scenario.script {
        earlier.add(action);
    }
    read_action(
        Field::new(value, path),
        &context,
        &scenario.settings,
        &earlier,
    )
}

/// Reads and validates one action. `earlier` holds the writes that precede it in the script, whose
/// values it must not repeat.
pub(super) fn read_action(
    field: Field<'_>,
    context: &ParseContext,
    settings: &Args,
    earlier: &Writes,
) -> Result<FaultInjection, Problem> {
    let object = field.object()?;
    let do_field = object.need("do", "the action, such as \"crash\"")?;
    // Accept any known action name first, so that an action of another system gets a more helpful
    // error than an unknown name.
    let mut names: Vec<_> = actions::names().collect();
    for system_action in context.spec.actions {
        names.extend((!names.contains(&system_action.name)).then_some(system_action.name));
    }
    let name = do_field.name(text!("action"), names.iter().copied())?;
    let fault = actions::accepted_by(context.spec).find(|fault| fault.name == name);
    let fault = fault.ok_or_else(|| {
        let action = quoted(name);
        let system = context.spec.name;
        do_field.refuse(t!(
            "{order} has no effect in {system}",
            order = action,
            system
        ))
    })?;
    // Read the arguments by their declared types, and collect the names of the valid fields.
    let mut parser = ArgumentParser {
        from: &object,
        context,
        args: Args::default(),
        known: vec!["at_ms", "do"],
        is_own: context.spec.owns(fault),
    };
    if fault.has_duration {
        parser.known.push("until_ms");
    }
    key_value::refuse_unused(&object, fault, context.spec)?;
    parser.read(fault.parameters)?;
    parser.known.push(MUST_ACT);
    let must_act = object.or(MUST_ACT, false, |field| field.flag())?;
    let ArgumentParser { args, known, .. } = parser;
    // Check that the arguments fit together, and that they suit the system and its settings.
    reject_unknown_fields(&object, fault, &known)?;
    check_behaviour_role(&object, &args, context)?;
    refuse_paths(&object, &args, context, settings)?;
    let error =
        |error: ValidationError| Problem::new(object.path_to(error.parameter), t(&error.message));
    (fault.check)(&args).map_err(error)?;
    if context.spec.owns(fault) {
        context
            .spec
            .check_own_action(&args, settings, &context.membership)
            .map_err(error)?;
    }
    if let (names::WRITE, Some(check)) = (fault.name, context.spec.check_argument) {
        check(&args, settings).map_err(error)?;
    }
    // Read the times last, and check the action against them and against the earlier writes.
    let at = object.or("at_ms", Time::ZERO, |field_value| {
        Ok(Time::ZERO + field_value.span()?)
    })?;
    refuse_early_arrival(&object, &args, at)?;
    let action = FaultInjection {
        at,
        until: object.or("until_ms", None, |field_value| {
            end(&field_value, at).map(Some)
        })?,
        must_act,
        ..FaultInjection::new(fault, args)
    };
    if context.spec.takes_values() {
        earlier.refuse_repeated(&object, &action)?;
    }
    Ok(action)
}

/// Rejects a behaviour that the node's role cannot have.
fn check_behaviour_role(
    object: &Object<'_>,
    args: &Args,
    context: &ParseContext,
) -> Result<(), Problem> {
    let behaviour_name = args.name("behaviour");
    let behaviour = behaviour_name.and_then(|name| context.spec.behaviour(name));
    let (Some(behaviour), Some(node)) = (behaviour, args.node("node")) else {
        return Ok(());
    };
    let node = match args.node_reference("node") {
        None => node,
        Some(NodeReference::Crashed) => return Ok(()),
        // Any server may turn out to be the leader or a follower, so check a server that can have
        // the behaviour.
        Some(_) => {
            let mut candidates = context.membership.matching(behaviour.by);
            let server = candidates.find(|node| !context.membership.is_client(*node));
            server.unwrap_or_default()
        }
    };
    if context.membership.allows(node, behaviour.by) {
        return Ok(());
    }
    let name = quoted(behaviour.name);
    let roles = context.membership.role(node).nouns();
    let message = t!("{name} is not a behaviour of {roles}", name, roles);
    Err(Problem::new(object.path_to("behaviour"), message))
}

/// Rejects a message that would arrive before it is sent.
fn refuse_early_arrival(object: &Object<'_>, args: &Args, at: Time) -> Result<(), Problem> {
    let arrivals = ScriptedEvent::of(args).arrivals;
    if arrivals.iter().all(|arrival| *arrival >= at) {
        return Ok(());
    }
    let message = t!("must not be earlier than at_ms, which is {at}", at);
    Err(Problem::new(object.path_to("arrives_ms"), message))
}

/// Rejects a message path that no message of the Byzantine node can take with these settings.
fn refuse_paths(
    object: &Object<'_>,
    args: &Args,
    context: &ParseContext,
    settings: &Args,
) -> Result<(), Problem> {
    let behaviour_name = args.name("behaviour");
    let behaviour = behaviour_name.and_then(|name| context.spec.behaviour(name));
    let (Some(behaviour), Some(node)) = (behaviour, args.node("node")) else {
        return Ok(());
    };
    let parameters = behaviour.parameters.iter();
    for parameter in parameters.filter(|parameter| parameter.value_type == ParameterType::Paths) {
        for (index, path) in args.groups(parameter.name).iter().enumerate() {
            if NodeArgument::decode(node).reference().is_some() {
                let message = t!("must be a number or a name here, because the paths depend on it");
                return Err(Problem::new(object.path_to("node"), message));
            }
            // The system's check of its settings also validates a path, when it is given `node` and
            // `path`.
            let mut trial_settings = settings.clone();
            let path = crate::model::parameter::Value::Nodes(path.clone());
            trial_settings
                .0
                .insert("node", crate::model::parameter::Value::Node(node));
            trial_settings.0.insert("path", path);
            (context.spec.check)(&trial_settings, &context.membership).map_err(|error| {
                let field = format!("{}[{index}]", object.path_to(parameter.name));
                Problem::new(field, error.message)
            })?;
        }
    }
    Ok(())
}

/// Rejects any field that is not in `known`, with a special error for an end time on an action that
/// has no duration.
fn reject_unknown_fields(
    object: &Object<'_>,
    fault: &Fault,
    known: &[&'static str],
) -> Result<(), Problem> {
    if let Some(until) = object.get("until_ms")
        && !fault.has_duration
    {
        let action = quoted(fault.name);
        let message = t!(
            "does not apply to {order}, which has no duration",
            order = action
        );
        return Err(until.refuse(message));
    }
    object.only(known)
}

/// Reads the end time of an action, which must be later than its start `at`.
fn end(field: &Field<'_>, at: Time) -> Result<Time, Problem> {
    let until = Time::ZERO + field.span()?;
    if until > at {
        return Ok(until);
    }
    Err(field.refuse(t!("must be later than at_ms, which is {at}", at)))
}

/// The state of parsing the arguments of one script action.
struct ArgumentParser<'a> {
    from: &'a Object<'a>,
    context: &'a ParseContext,
    args: Args,
    /// The field names that this action accepts.
    known: Vec<&'static str>,
    /// Whether the action is system-specific, in which case its node lists may be empty.
    is_own: bool,
}

impl ArgumentParser<'_> {
    /// Reads the given parameters. If one of them names a Byzantine behaviour, that behaviour's
    /// parameters are read too.
    fn read(&mut self, parameters: &[Parameter]) -> Result<(), Problem> {
        for parameter in parameters {
            self.known.push(parameter.name);
            let given = self.from.get(parameter.name);
            // For a parameter that can stand for all nodes, `null` counts as omitted.
            let all = |field: &Field<'_>| {
                parameter.value_type == ParameterType::NodeOrAll && field.is_null()
            };
            let field = match given.filter(|field| !all(field)) {
                Some(field) => field,
                None if !parameter.is_required() => continue,
                None => self.from.need(parameter.name, parameter.description)?,
            };
            // A few parameters have their own readers. All others are read by their type.
            let programmable = self.context.spec.programmable;
            let value = match (parameter.name, parameter.value_type, programmable) {
                ("body", _, Some(system)) => (system.read_body)(&field)?,
                ("key", ParameterType::Number { .. }, _) if field.value.is_string() => {
                    key_value::key(&field)?
                }
                ("value", ParameterType::TEXT, _) => key_value::value(&field)?,
                (_, ParameterType::Nodes, _)
                    if self.is_own && field.value == &Value::Array(Vec::new()) =>
                {
                    crate::model::parameter::Value::Nodes(Vec::new())
                }
                (_, value_type, _) => read_argument(
                    field,
                    value_type,
                    self.context,
                    value_type != ParameterType::Paths,
                )?,
            };
            self.args.0.insert(parameter.name, value);
            if parameter.value_type == ParameterType::Behaviour {
                let behaviour_found = self
                    .args
                    .name(parameter.name)
                    .and_then(|name| self.context.spec.behaviour(name));
                self.read(behaviour_found.map_or(&[], |behaviour| behaviour.parameters))?;
            }
        }
        Ok(())
    }
}

/// Converts a script action to scenario JSON, with its node references as they were written.
#[must_use]
pub fn action_to_value(action: &FaultInjection) -> Value {
    let action = action.unbound();
    let mut entry = Map::new();
    entry.insert("at_ms".into(), json::ms(action.at.since(Time::ZERO)));
    entry.insert("do".into(), action.fault.name.into());
    if let Some(until) = action.until {
        entry.insert("until_ms".into(), json::ms(until.since(Time::ZERO)));
    }
    // A parameter that stands for all nodes is written as `null`, unless an argument replaces that
    // below.
    let parameters = action.fault.parameters.iter();
    for parameter in parameters.filter(|parameter| parameter.value_type == ParameterType::NodeOrAll)
    {
        entry.insert(parameter.name.into(), Value::Null);
    }
    if action.must_act {
        entry.insert(MUST_ACT.into(), true.into());
    }
    for (name, value) in &action.args.0 {
        let mut written = write_value(value);
        if refers(value) {
            spell_references(&mut written);
        }
        // The body of a call is stored as JSON text, but written as an object.
        if (action.fault.name, *name) == ("call", "body")
            && let Some(Ok(body)) = written.as_str().map(json::parse)
        {
            written = body;
        }
        entry.insert((*name).into(), written);
    }
    Value::Object(entry)
}

/// Replaces each placeholder node number with the name of its `NodeReference`, such as `"leader"`.
fn spell_references(nodes: &mut Value) {
    let node = nodes.as_u64().map(|number| NodeId(number as u16));
    if let Some(index) = node.and_then(follower_index) {
        *nodes = follower_name(index).into();
    } else if let Some(NodeArgument::Reference(reference)) = node.map(NodeArgument::decode) {
        *nodes = reference.words()[0].into();
    } else if let Some(list) = nodes.as_array_mut() {
        list.iter_mut().for_each(spell_references);
    }
}
