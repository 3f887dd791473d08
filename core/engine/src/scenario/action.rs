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

/// Reads one script action for the scenario `of`, such as an action entered on the page.
///
/// # Errors
/// Rejects whatever the scenario parser would reject. The field paths in errors begin with `path`.
pub fn action_from_value(
    value: &Value,
    of: &Scenario,
    path: &str,
) -> Result<FaultInjection, Problem> {
    let context = ParseContext {
        membership: of.membership,
        spec: of.spec,
    };
    let mut earlier = Writes::default();
    for action in &of.script {
        earlier.add(action);
    }
    read_action(Field::new(value, path), &context, &of.settings, &earlier)
}

/// Reads and validates one action. `earlier` holds the writes that precede it in the script, whose
/// values it must not repeat.
pub(super) fn read_action(
    field: Field<'_>,
    context: &ParseContext,
    settings: &Args,
    earlier: &Writes,
) -> Result<FaultInjection, Problem> {
    let from = field.object()?;
    let what = from.need("do", "the action, such as \"crash\"")?;
    // Accept any known action name first, so that an action of another system gets a more helpful
    // error than an unknown name.
    let mut names: Vec<_> = actions::names().collect();
    for own in context.spec.actions {
        names.extend((!names.contains(&own.name)).then_some(own.name));
    }
    let name = what.name(text!("action"), names.iter().copied())?;
    let fault = actions::accepted_by(context.spec).find(|fault| fault.name == name);
    let fault = fault.ok_or_else(|| {
        let action = quoted(name);
        let system = context.spec.name;
        what.refuse(t!(
            "{order} has no effect in {system}",
            order = action,
            system
        ))
    })?;
    let mut parser = ArgumentParser {
        from: &from,
        context,
        args: Args::default(),
        known: vec!["at_ms", "do"],
        is_own: context.spec.owns(fault),
    };
    if fault.has_duration {
        parser.known.push("until_ms");
    }
    key_value::refuse_unused(&from, fault, context.spec)?;
    parser.read(fault.parameters)?;
    parser.known.push(MUST_ACT);
    let must_act = from.or(MUST_ACT, false, |field| field.flag())?;
    let ArgumentParser { args, known, .. } = parser;
    reject_unknown_fields(&from, fault, &known)?;
    check_behaviour_role(&from, &args, context)?;
    refuse_paths(&from, &args, context, settings)?;
    let error =
        |error: ValidationError| Problem::new(from.path_to(error.parameter), t(&error.message));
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
    let at = from.or("at_ms", Time::ZERO, |f| Ok(Time::ZERO + f.span()?))?;
    refuse_early_arrival(&from, &args, at)?;
    let action = FaultInjection {
        at,
        until: from.or("until_ms", None, |f| end(&f, at).map(Some))?,
        must_act,
        ..FaultInjection::new(fault, args)
    };
    if context.spec.takes_values() {
        earlier.refuse_repeated(&from, &action)?;
    }
    Ok(action)
}

/// Rejects a behaviour that the node's role cannot have.
fn check_behaviour_role(
    from: &Object<'_>,
    args: &Args,
    context: &ParseContext,
) -> Result<(), Problem> {
    let named = args.name("behaviour");
    let behaviour = named.and_then(|name| context.spec.behaviour(name));
    let (Some(behaviour), Some(node)) = (behaviour, args.node("node")) else {
        return Ok(());
    };
    let node = match args.node_reference("node") {
        None => node,
        Some(NodeReference::Crashed) => return Ok(()),
        // Any server may turn out to be the leader or a follower, so check a server that can have
        // the behaviour.
        Some(_) => {
            let mut able = context.membership.matching(behaviour.by);
            let server = able.find(|node| !context.membership.is_client(*node));
            server.unwrap_or_default()
        }
    };
    if context.membership.allows(node, behaviour.by) {
        return Ok(());
    }
    let name = quoted(behaviour.name);
    let roles = context.membership.role(node).nouns();
    let message = t!("{name} is not a behaviour of {roles}", name, roles);
    Err(Problem::new(from.path_to("behaviour"), message))
}

/// Rejects a message that would arrive before it is sent.
fn refuse_early_arrival(from: &Object<'_>, args: &Args, at: Time) -> Result<(), Problem> {
    let arrivals = ScriptedEvent::of(args).arrivals;
    if arrivals.iter().all(|arrival| *arrival >= at) {
        return Ok(());
    }
    let message = t!("must not be earlier than at_ms, which is {at}", at);
    Err(Problem::new(from.path_to("arrives_ms"), message))
}

/// Rejects a message path that no message of the Byzantine node can take with these settings.
fn refuse_paths(
    from: &Object<'_>,
    args: &Args,
    context: &ParseContext,
    settings: &Args,
) -> Result<(), Problem> {
    let named = args.name("behaviour");
    let behaviour = named.and_then(|name| context.spec.behaviour(name));
    let (Some(behaviour), Some(node)) = (behaviour, args.node("node")) else {
        return Ok(());
    };
    let parameters = behaviour.parameters.iter();
    for parameter in parameters.filter(|parameter| parameter.value_type == ParameterType::Paths) {
        for (place, path) in args.groups(parameter.name).iter().enumerate() {
            if NodeArgument::decode(node).reference().is_some() {
                let message = t!("must be a number or a name here, because the paths depend on it");
                return Err(Problem::new(from.path_to("node"), message));
            }
            let mut asked = settings.clone();
            let path = crate::model::parameter::Value::Nodes(path.clone());
            asked
                .0
                .insert("node", crate::model::parameter::Value::Node(node));
            asked.0.insert("path", path);
            (context.spec.check)(&asked, &context.membership).map_err(|error| {
                let field = format!("{}[{place}]", from.path_to(parameter.name));
                Problem::new(field, error.message)
            })?;
        }
    }
    Ok(())
}

/// Rejects any field that is not in `known`, with a special error for an end time on an action that
/// has no duration.
fn reject_unknown_fields(
    from: &Object<'_>,
    fault: &Fault,
    known: &[&'static str],
) -> Result<(), Problem> {
    if let Some(until) = from.get("until_ms")
        && !fault.has_duration
    {
        let action = quoted(fault.name);
        let message = t!(
            "does not apply to {order}, which has no duration",
            order = action
        );
        return Err(until.refuse(message));
    }
    from.only(known)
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
            let all = |field: &Field<'_>| {
                parameter.value_type == ParameterType::NodeOrAll && field.is_null()
            };
            let field = match given.filter(|field| !all(field)) {
                Some(field) => field,
                None if !parameter.is_required() => continue,
                None => self.from.need(parameter.name, parameter.description)?,
            };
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
                let named = self
                    .args
                    .name(parameter.name)
                    .and_then(|name| self.context.spec.behaviour(name));
                self.read(named.map_or(&[], |behaviour| behaviour.parameters))?;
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
    let everyone = action.fault.parameters.iter();
    for parameter in everyone.filter(|parameter| parameter.value_type == ParameterType::NodeOrAll) {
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
