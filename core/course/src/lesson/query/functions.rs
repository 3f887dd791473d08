//! The general functions of queries, which pick from events and lists, and compute with numbers.
//!
//! [`ALL`] lists each function with its name and its number of arguments. A function receives its
//! arguments unevaluated, through a [`Context`], so it can treat an argument as a name instead of a
//! value.

use super::scope::Context;
use super::{Value, events};
use quorumscope_engine::trace::Event;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// A name that queries can call.
pub(super) struct Function {
    pub(super) name: &'static str,
    /// The allowed numbers of arguments.
    pub(super) arguments: RangeInclusive<usize>,
    pub(super) apply: Apply,
}

type Apply = for<'a> fn(&Context<'_, 'a>) -> Result<Value<'a>, String>;

/// The upper bound for a function that takes any number of arguments.
pub(super) const MANY: usize = usize::MAX;

pub(super) const fn function(
    name: &'static str,
    arguments: RangeInclusive<usize>,
    apply: Apply,
) -> Function {
    Function {
        name,
        arguments,
        apply,
    }
}

/// All general functions.
pub(super) const ALL: &[Function] = &[
    function("true", 0..=0, |_| Ok(Value::Flag(true))),
    function("false", 0..=0, |_| Ok(Value::Flag(false))),
    function("count", 1..=1, |call| match call.value(0)? {
        list @ Value::List(_) => Ok(Value::count(list.items().count())),
        value => Ok(Value::count(value.events()?.1.len())),
    }),
    function("first", 1..=1, |call| pick(call, |_| Some(0))),
    function("last", 1..=1, |call| {
        pick(call, |count| count.checked_sub(1))
    }),
    function("nth", 2..=2, |call| {
        let number = call.number(1)?.unwrap_or(0.0) as usize;
        pick(call, |_| number.checked_sub(1))
    }),
    function("largest", 2..=2, |call| extreme(call, 1.0)),
    function("smallest", 2..=2, |call| extreme(call, -1.0)),
    function("causes", 1..=2, causes),
    function("sum", 1..=MANY, |call| {
        Ok(numbers(call)?.iter().sum::<f64>().into())
    }),
    function("mean", 1..=MANY, |call| {
        let numbers = numbers(call)?;
        Ok((numbers.iter().sum::<f64>() / numbers.len() as f64).into())
    }),
    function("min", 1..=MANY, |call| {
        Ok(numbers(call)?.into_iter().reduce(f64::min).into())
    }),
    function("max", 1..=MANY, |call| {
        Ok(numbers(call)?.into_iter().reduce(f64::max).into())
    }),
    function("distinct", 1..=1, |call| {
        let list = call.value(0)?;
        let keys = list.items().map(|item| match item {
            Value::Text(text) => Ok((0, Some(text))),
            Value::Flag(flag) => Ok((u64::from(*flag), None)),
            _ => Ok((item.number()?.map_or(0, f64::to_bits), None)),
        });
        Ok(Value::count(
            keys.collect::<Result<BTreeSet<_>, String>>()?.len(),
        ))
    }),
    function("abs", 1..=1, |call| {
        Ok(call.number(0)?.map(f64::abs).into())
    }),
    function("floor", 1..=1, |call| {
        Ok(call.number(0)?.map(libm::floor).into())
    }),
    function("round", 1..=1, |call| {
        Ok(call.number(0)?.map(libm::round).into())
    }),
    function("pow", 2..=2, |call| {
        let both = call.number(0)?.zip(call.number(1)?);
        Ok(both
            .map(|(base, exponent)| libm::pow(base, exponent))
            .into())
    }),
    function("near", 3..=3, |call| {
        let all = call.number(0)?.zip(call.number(1)?).zip(call.number(2)?);
        let near = all.is_some_and(|((one, other), margin)| (one - other).abs() <= margin);
        Ok(Value::Flag(near))
    }),
];

/// Picks one item or event of the first argument. `index` computes the item's index from the number
/// of items.
fn pick<'a>(
    call: &Context<'_, 'a>,
    index: impl Fn(usize) -> Option<usize>,
) -> Result<Value<'a>, String> {
    let value = call.value(0)?;
    if let Value::List(items) = &value {
        return Ok(index(items.len())
            .and_then(|index| items.get(index))
            .cloned()
            .into());
    }
    let (run, events) = value.events()?;
    let event = index(events.len()).and_then(|index| events.get(index));
    Ok(Value::Events(run, event.copied().into_iter().collect()))
}

/// Returns the first event with the largest value of a field, or with the smallest value if `sign`
/// is negative.
fn extreme<'a>(call: &Context<'_, 'a>, sign: f64) -> Result<Value<'a>, String> {
    let value = call.value(0)?;
    let (run, list) = value.events()?;
    let world = call.scope.world(run)?;
    let field = events::field_named(call.word(1)?)?;
    let mut best: Option<(f64, &Event)> = None;
    for event in list {
        // Multiplying by `sign` turns the search for a minimum into a search for a maximum.
        if let Some(number) = events::field(world, event, field).number()?
            && best.is_none_or(|(best, _)| number * sign > best)
        {
            best = Some((number * sign, event));
        }
    }
    Ok(Value::Events(
        run,
        best.iter().map(|(_, event)| *event).collect(),
    ))
}

/// Returns the first of the given events with its chain of causes, oldest first. An optional second
/// argument limits the chain to that many nearest causes.
fn causes<'a>(call: &Context<'_, 'a>) -> Result<Value<'a>, String> {
    let value = call.value(0)?;
    let (run, list) = value.events()?;
    let log = call.scope.world(run)?.event_log();
    // The chain includes the event itself, so it is one longer than the number of causes.
    let max_length = call.number(1)?.map_or(usize::MAX, |max_length| {
        (max_length as usize).saturating_add(1)
    });
    let chain = list
        .first()
        .into_iter()
        .flat_map(|event| log.causal_chain(event.id).take(max_length));
    let mut chain: Vec<&Event> = chain.collect();
    chain.reverse();
    Ok(Value::Events(run, chain.into()))
}

/// Collects the numbers in all arguments, including the items of lists. Skips missing values.
fn numbers(call: &Context<'_, '_>) -> Result<Vec<f64>, String> {
    let mut numbers = Vec::new();
    for index in 0..call.call.arguments.len() {
        for item in call.value(index)?.items() {
            numbers.extend(item.number()?);
        }
    }
    Ok(numbers)
}
