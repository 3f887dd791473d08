//! Reads and validates a scenario document of version 1.
//!
//! Later fields depend on earlier ones. The system determines the roles, the roles determine the
//! nodes, and the settings and the script refer to those nodes. Defaults that depend on several
//! fields, such as timeouts, are derived last.

use super::action::{ParseContext, read_action};
use super::key_value::Writes;
use super::parameter::read_value;
use super::{
    Commentary, Scenario, TOP_LEVEL_FIELDS, VERSION, code, costs, latency, names, removed_rule,
    seed,
};
use crate::base::json::{Field, MAX_WHOLE, Object, quoted};
use crate::base::problem::Problem;
use crate::base::time::Time;
use crate::fault::FaultInjection;
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::spec::Spec;
use crate::model::{removable, workload};
use crate::primitives::membership::Membership;
use crate::registry;
use crate::{t, text};
use serde_json::Value;

/// The name of the only setting that is written at the top level, where version 1 put it. It is
/// also accepted in `settings`.
pub(super) const AT_TOP: &str = "quorum";
/// The maximum number of actions in a script.
const MAX_ACTIONS: usize = 10_000;

/// Reads a whole document, and stops at the first invalid field.
pub(super) fn scenario(document: &Value) -> Result<Scenario, Problem> {
    let object = Field::new(document, "").object()?;
    version(&object)?;
    object.only(TOP_LEVEL_FIELDS)?;
    let spec = object.or("protocol", registry::first(), |field| system(&field))?;
    costs::check_support(document, spec)?;
    let defaults = Scenario::of(spec);
    // Read the nodes and the settings first, because the other fields refer to them.
    let named_membership = names::read(&object, membership(&object, spec)?)?;
    let mut context = ParseContext {
        membership: names::read_requests(&object, spec, named_membership)?,
        spec,
    };
    let nodes = context.membership.total();
    let seed = object.or("seed", defaults.seed, |field| seed::read(&field))?;
    let settings = settings(&object, &context, seed)?;
    context.membership = spec.name_nodes(context.membership, &settings, seed);
    let mut scenario = Scenario {
        spec,
        membership: context.membership,
        seed,
        latency: object.or("latency", defaults.latency, |field| {
            latency::read(field, nodes)
        })?,
        workload: workload(&object, &context)?,
        script: object.or("script", Vec::new(), |field| {
            script(field, &context, &settings)
        })?,
        settings,
        until: object.or("until_ms", defaults.until, |field| {
            Ok(Time::ZERO + field.span()?)
        })?,
        fifo: None,
        commentary: Commentary::default(),
        #[cfg(feature = "flaws")]
        flaw: None,
    };
    // Read the remaining fields, and derive the defaults that depend on several fields.
    costs::read(&mut scenario, &object)?;
    code::read(&mut scenario, &document[code::FIELD])?;
    scenario.derive_timeouts(|name| document["settings"][name].is_null());
    scenario.derive_workload(document, None);
    scenario.set_fifo(object.or("fifo", scenario.is_fifo(), |field| field.flag())?);
    scenario.commentary = Commentary::read(&object)?;
    (spec.check_scenario)(&scenario)?;
    registry::require_auditor(&scenario)?;
    Ok(scenario)
}

/// Looks up the system that the field `protocol` names, which must already be loaded.
fn system(field: &Field<'_>) -> Result<&'static Spec, Problem> {
    let names = registry::names();
    let name = field.name(text!("protocol"), names.iter().copied())?;
    registry::find(name).ok_or_else(|| {
        field
            .refuse(t!("is a system that is not loaded yet"))
            .lacking(registry::system(name).missing_to_run())
    })
}

/// Reads the node count of each role, from `cast` or the shorthands `nodes` and `clients`.
pub(super) fn membership(object: &Object<'_>, spec: &'static Spec) -> Result<Membership, Problem> {
    let counts = object.get("cast").map(Field::object).transpose()?;
    if let Some(counts) = &counts {
        let plurals: Vec<&'static str> = spec.roles.iter().map(|role| role.plural).collect();
        counts.only(&plurals)?;
    }
    let shorthand = |index| {
        if index == spec.main_role() {
            Some("nodes")
        } else {
            short_form(spec, index)
        }
    };
    let mut membership = Membership::with_default_counts(spec.roles);
    for (index, role) in spec.roles.iter().enumerate() {
        let cast_field = counts.as_ref().and_then(|counts| counts.get(role.plural));
        let shorthand_field = shorthand(index).and_then(|name| object.get(name));
        let field = match (cast_field, shorthand_field) {
            (Some(_), Some(shorthand_field)) => {
                return Err(shorthand_field.refuse(t!("is already given in cast")));
            }
            (cast_field, shorthand_field) => cast_field.or(shorthand_field),
        };
        if let Some(field) = field {
            let (min, max) = role.bounds;
            membership = membership.with(index, field.whole(min.into(), max.into())? as u16);
        }
    }
    // Reject a shorthand that stands for none of this system's roles.
    let foreign = |name: &&&str| {
        (0..spec.roles.len()).all(|role_index| shorthand(role_index) != Some(**name))
    };
    match ["nodes", "clients"]
        .iter()
        .filter(foreign)
        .find_map(|name| object.get(name))
    {
        Some(field) => {
            let system = quoted(spec.name);
            Err(field.refuse(t!("does not apply to {system}: set it in cast", system)))
        }
        None => Ok(membership),
    }
}

/// Returns the top-level shorthand field in which a role's node count is written, if there is one.
pub(super) fn short_form(spec: &Spec, index: usize) -> Option<&'static str> {
    let role = spec.roles.get(index)?;
    let servers = spec.roles.iter().filter(|role| role.serves).count();
    if role.serves {
        (servers == 1).then_some("nodes")
    } else {
        (role.plural == "clients").then_some("clients")
    }
}

/// Checks the field `version`. A document of a newer version gets an error that asks for a newer
/// program, instead of being called invalid.
fn version(object: &Object<'_>) -> Result<(), Problem> {
    let Some(field) = object.get("version") else {
        return Ok(());
    };
    match field.whole(1, MAX_WHOLE)? {
        VERSION => Ok(()),
        newer => Err(field.refuse(t!(
            "is {newer}, but this is Quorumscope for documents up to version {known}: a newer one is \
             needed",
            newer,
            known = VERSION,
        ))),
    }
}

fn workload(object: &Object<'_>, context: &ParseContext) -> Result<Args, Problem> {
    let given = object.get("workload").map(Field::object).transpose()?;
    let args = parameters(given.as_ref(), context.spec.workload, None, context, None)?;
    workload::check(&args).map_err(|error| refuse(object, "workload", given.as_ref(), &error))?;
    Ok(args)
}

/// Reads the parameters in an object, and fills in defaults. `at_top` is the value of [`AT_TOP`]
/// outside the object.
///
/// For settings, the caller passes the `seed`, so that their node lists can use names that earlier
/// settings determine.
fn parameters(
    given: Option<&Object<'_>>,
    parameters: &[Parameter],
    at_top: Option<&Field<'_>>,
    context: &ParseContext,
    seed: Option<u64>,
) -> Result<Args, Problem> {
    if let Some(given) = given {
        let names: Vec<_> = parameters.iter().map(|parameter| parameter.name).collect();
        given.only(&names)?;
    }
    let mut args = Args::default();
    for parameter in parameters {
        let field = match at_top {
            Some(field) if parameter.name == AT_TOP => Some(field.clone()),
            _ => given.and_then(|given| given.get(parameter.name)),
        };
        // An empty node list counts as omitted, unless the parameter's default is non-empty.
        let is_default = |field: &Field<'_>| {
            let is_empty = field.value.as_array().is_some_and(Vec::is_empty);
            let meant =
                || (context.spec.derived_default)(parameter.name, &args, &context.membership);
            field.is_null()
                || parameter.value_type == ParameterType::Nodes && is_empty && meant().is_none()
        };
        match field.filter(|field| !is_default(field)) {
            Some(field) => {
                let mut context = *context;
                // A node list may use the system's node names, which depend on the settings read so
                // far.
                if let (ParameterType::Nodes, Some(seed)) = (parameter.value_type, seed) {
                    let mut settings = args.clone();
                    parameters
                        .iter()
                        .for_each(|parameter| settings.fill(parameter));
                    context.membership =
                        context.spec.name_nodes(context.membership, &settings, seed);
                }
                let value = match parameter.value_type {
                    ParameterType::Choice([removable::NONE, ..])
                        if parameter.name == removable::SETTING =>
                    {
                        removed_rule::read(&field, parameter, context.spec)?
                    }
                    value_type => read_value(field, value_type, &context)?,
                };
                args.0.insert(parameter.name, value);
            }
            None => args.fill(parameter),
        }
    }
    Ok(args)
}

/// Turns a validation error in an object's parameters into a problem with the field's path.
fn refuse(
    object: &Object<'_>,
    name: &str,
    given: Option<&Object<'_>>,
    error: &ValidationError,
) -> Problem {
    // The error is at the top level if it concerns a quorum that the object does not hold, or the
    // size of a role.
    let path = match given {
        _ if error.parameter == AT_TOP && given.is_none_or(|given| given.get(AT_TOP).is_none()) => {
            object.path_to(AT_TOP)
        }
        _ if error.parameter.starts_with("cast.") => object.path_to(error.parameter),
        Some(given) => given.path_to(error.parameter),
        None => object.path_to(name),
    };
    Problem::new(path, t(&error.message))
}

/// Reads and validates the system's settings, including a `quorum` at the top level.
fn settings(object: &Object<'_>, context: &ParseContext, seed: u64) -> Result<Args, Problem> {
    let spec = context.spec;
    let given = object.get("settings").map(Field::object).transpose()?;
    let at_top = object.get(AT_TOP);
    if let Some(field) = &at_top
        && !spec
            .parameters
            .iter()
            .any(|parameter| parameter.name == AT_TOP)
    {
        let system = quoted(spec.name);
        return Err(field.refuse(t!("does not apply to {system}", system)));
    }
    let at_top = at_top.filter(|field| !field.is_null());
    if let (Some(outer), Some(inner)) =
        (&at_top, given.as_ref().and_then(|given| given.get(AT_TOP)))
        && !inner.is_null()
        && inner.value.as_f64() != outer.value.as_f64()
    {
        return Err(inner.refuse(t!("differs from quorum at the top level: remove one")));
    }
    let args = parameters(
        given.as_ref(),
        spec.parameters,
        at_top.as_ref(),
        context,
        Some(seed),
    )?;
    (spec.check)(&args, &context.membership)
        .map_err(|error| refuse(object, "settings", given.as_ref(), &error))?;
    Ok(args)
}

fn script(
    field: Field<'_>,
    context: &ParseContext,
    settings: &Args,
) -> Result<Vec<FaultInjection>, Problem> {
    let mut script = Vec::new();
    let mut writes = Writes::default();
    for entry in field.list(MAX_ACTIONS)? {
        let action = read_action(entry, context, settings, &writes)?;
        writes.add(&action);
        script.push(action);
    }
    Ok(script)
}
