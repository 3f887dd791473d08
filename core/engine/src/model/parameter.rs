//! Typed parameters of faults, Byzantine behaviours, systems and workloads.
//!
//! A [`Parameter`] declares one field: its name, type, description and default. Parsers, serializers,
//! forms, query links, random scenarios and shrinking all iterate over parameters, so a new parameter
//! needs only its declaration.

use crate::base::interning::interned;
use crate::base::setters::setters;
use crate::base::time::Span;
use crate::model::protocol::NodeId;
use crate::primitives::membership::NodeFilter;
use litemap::LiteMap;

/// The declaration of one parameter.
#[derive(Clone, Copy, Debug)]
pub struct Parameter {
    /// Its field in the scenario.
    pub name: &'static str,
    /// Its label in forms; if empty, forms use its name.
    pub title: &'static str,
    /// What it means, and what omitting it means.
    pub description: &'static str,
    /// Its type.
    pub value_type: ParameterType,
    /// Its default.
    pub default_value: DefaultValue,
    /// Why setting this flag voids the system's guarantees; empty if it does not.
    pub voids_guarantees: &'static str,
    /// The labels of those of its choices whose names are not the standard terms.
    pub labels: &'static [(&'static str, &'static str)],
}

impl Parameter {
    /// A parameter to chain the builder methods to. It is required unless it gets a default value.
    #[must_use]
    pub const fn new(name: &'static str, value_type: ParameterType) -> Self {
        Self::required(name, value_type, "")
    }

    setters! {
        title: &'static str,
        description: &'static str,
        value_type: ParameterType,
        default_value: DefaultValue,
        voids_guarantees: &'static str,
    }

    /// Sets [`labels`](field@Self::labels): each a choice and its label.
    #[must_use]
    pub const fn labels(self, labels: &'static [(&'static str, &'static str)]) -> Self {
        let mut unchecked = labels;
        while let [(value, _), others @ ..] = unchecked {
            self.assert_choice(value);
            unchecked = others;
        }
        Self { labels, ..self }
    }

    /// In a constant, this keeps a misspelt choice from compiling.
    pub(crate) const fn assert_choice(&self, value: &str) {
        let ParameterType::Choice(mut choices) = self.value_type else {
            panic!("this parameter has no choices");
        };
        while let [choice, others @ ..] = choices {
            if choice.eq_ignore_ascii_case(value) {
                return;
            }
            choices = others;
        }
        panic!("this parameter has no such choice");
    }

    /// A required parameter.
    #[must_use]
    pub const fn required(
        name: &'static str,
        value_type: ParameterType,
        description: &'static str,
    ) -> Self {
        Self {
            name,
            title: "",
            description,
            value_type,
            default_value: DefaultValue::Required,
            voids_guarantees: "",
            labels: &[],
        }
    }

    /// An optional parameter without a default.
    #[must_use]
    pub const fn optional(
        name: &'static str,
        value_type: ParameterType,
        description: &'static str,
    ) -> Self {
        Self {
            name,
            title: "",
            description,
            value_type,
            default_value: DefaultValue::Nothing,
            voids_guarantees: "",
            labels: &[],
        }
    }

    /// A parameter with a title and a default.
    #[must_use]
    pub const fn setting(
        name: &'static str,
        title: &'static str,
        description: &'static str,
        value_type: ParameterType,
        default: DefaultValue,
    ) -> Self {
        Self {
            name,
            title,
            description,
            value_type,
            default_value: default,
            voids_guarantees: "",
            labels: &[],
        }
    }

    /// A flag that selects an unsound variant of the protocol, to show why a mechanism is needed.
    /// It voids all guarantees.
    #[must_use]
    pub const fn breaking(
        name: &'static str,
        title: &'static str,
        description: &'static str,
        void_reason: &'static str,
    ) -> Self {
        Self {
            voids_guarantees: void_reason,
            ..Self::setting(
                name,
                title,
                description,
                ParameterType::Flag,
                DefaultValue::Flag(false),
            )
        }
    }

    /// Sets its label in forms.
    #[must_use]
    pub const fn titled(self, title: &'static str) -> Self {
        Self { title, ..self }
    }

    /// Whether it is required.
    #[must_use]
    pub const fn is_required(&self) -> bool {
        matches!(self.default_value, DefaultValue::Required)
    }

    /// Its default value given the other `args`, if it has one.
    #[must_use]
    pub fn default(&self, args: &Args) -> Option<Value> {
        match self.default_value {
            DefaultValue::Required | DefaultValue::Nothing => None,
            DefaultValue::Number(number) => Some(Value::Number(number)),
            DefaultValue::Ms(ms) => Some(Value::Span(Span::from_ms(ms))),
            DefaultValue::Flag(flag) => Some(Value::Flag(flag)),
            DefaultValue::Name(name) => Some(Value::Name(name)),
            DefaultValue::Of(from) => Some(from(args)),
        }
    }
}

/// The default of a parameter.
#[derive(Clone, Copy, Debug)]
pub enum DefaultValue {
    /// No default: it must be given.
    Required,
    /// No default: its absence has a meaning of its own, which the description gives.
    Nothing,
    /// A default number.
    Number(i64),
    /// This many milliseconds.
    Ms(u64),
    /// This boolean.
    Flag(bool),
    /// A default choice, by name.
    Name(&'static str),
    /// A value computed from the parameters declared before it.
    Of(fn(&Args) -> Value),
}

/// The type of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterType {
    /// A node that passes this filter.
    Node(NodeFilter),
    /// Any node; `null` for all.
    NodeOrAll,
    /// A list of distinct nodes.
    Nodes,
    /// A list of distinct nodes that pass [`NodeFilter::Serving`].
    Members,
    /// Disjoint lists of nodes.
    Groups,
    /// Relay paths of a message: lists of nodes, from the originator to the last recipient.
    Paths,
    /// Milliseconds with up to three decimals.
    Span,
    /// Like [`ParameterType::Span`], but greater than zero.
    Period,
    /// An integer within inclusive bounds.
    Number {
        /// The minimum.
        min: i64,
        /// The maximum.
        max: i64,
    },
    /// One or more integers within inclusive bounds.
    Numbers {
        /// The minimum.
        min: i64,
        /// The maximum.
        max: i64,
    },
    /// A vote count, from 1 to the number of servers; `null` omits it.
    Votes,
    /// One of these names.
    Choice(&'static [&'static str]),
    /// One of the system's choices for a manually controlled Byzantine node.
    ByzantineChoice,
    /// The disk state after a restart: `everything`, `stale`, one of the system's images,
    /// `nothing`.
    Disk,
    /// Message kinds of the system, by name.
    Kinds,
    /// A Byzantine behaviour, by name; its own parameters are sibling fields.
    Behaviour,
    /// True or false.
    Flag,
}

impl ParameterType {
    /// Free text of 1 to [`MAX_CHARACTERS`] characters: a choice that lists no names.
    ///
    /// Its value is a [`Value::Name`], made by [`Value::text`] and read by [`Args::name`]. A
    /// `match` must list it before [`ParameterType::Choice`]. Narrower limits belong in the `check` of
    /// the parameter's owner.
    pub const TEXT: Self = Self::Choice(&[]);

    /// Sequences of small numbers, read by [`Args::sequences`]. Each is a list, or a number whose
    /// digits are its items.
    ///
    /// Its value is a [`Value::Numbers`] if all are written as digits, else a [`Value::Groups`]
    /// whose items are not nodes. A `match` must list it before [`ParameterType::Numbers`].
    pub const SEQUENCES: Self = Self::Numbers {
        min: 0,
        max: MAX_DIGITS,
    };
}

/// The maximum length of a [`ParameterType::TEXT`], in characters.
pub const MAX_CHARACTERS: usize = 2000;

/// The largest number that encodes a sequence: fifteen digits.
pub(crate) const MAX_DIGITS: i64 = 999_999_999_999_999;

/// The decimal digits of a number, most significant first; none for 0.
pub(crate) fn digits(mut number: i64) -> Vec<u32> {
    let mut digits = Vec::new();
    while number > 0 {
        digits.insert(0, (number % 10) as u32);
        number /= 10;
    }
    digits
}

/// The validated value of a parameter.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// One node.
    Node(NodeId),
    /// A list of nodes.
    Nodes(Vec<NodeId>),
    /// Groups of nodes.
    Groups(Vec<Vec<NodeId>>),
    /// A duration.
    Span(Span),
    /// A number.
    Number(i64),
    /// Numbers, at least one.
    Numbers(Vec<i64>),
    /// One name from a list of choices.
    Name(&'static str),
    /// Several names from a list of choices.
    Names(Vec<&'static str>),
    /// A boolean.
    Flag(bool),
}

impl Value {
    /// The value of a [`ParameterType::TEXT`].
    #[must_use]
    pub fn text(text: &str) -> Self {
        Self::Name(interned(text))
    }
}

/// Values by parameter name; omitted parameters are absent unless a default was filled in.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Args(pub LiteMap<&'static str, Value>);

impl Args {
    /// Inserts the default of `parameter`, if it is unset and has one.
    pub fn fill(&mut self, parameter: &Parameter) {
        if !self.0.contains_key(parameter.name)
            && let Some(value) = parameter.default(self)
        {
            self.0.insert(parameter.name, value);
        }
    }

    /// The node under `name`; `None` when absent, which means all for [`ParameterType::NodeOrAll`].
    #[must_use]
    pub fn node(&self, name: &str) -> Option<NodeId> {
        match self.0.get(name) {
            Some(Value::Node(node)) => Some(*node),
            _ => None,
        }
    }

    /// The span under `name`.
    #[must_use]
    pub fn span(&self, name: &str) -> Option<Span> {
        match self.0.get(name) {
            Some(Value::Span(span)) => Some(*span),
            _ => None,
        }
    }

    /// The number under `name`.
    #[must_use]
    pub fn number(&self, name: &str) -> Option<i64> {
        match self.0.get(name) {
            Some(Value::Number(number)) => Some(*number),
            _ => None,
        }
    }

    /// The numbers under `name`; none when absent.
    #[must_use]
    pub fn numbers(&self, name: &str) -> &[i64] {
        match self.0.get(name) {
            Some(Value::Numbers(numbers)) => numbers,
            _ => &[],
        }
    }

    /// The sequences of a [`ParameterType::SEQUENCES`] under `name`; none when absent.
    #[must_use]
    pub fn sequences(&self, name: &str) -> Vec<Vec<u32>> {
        let items = |list: &Vec<NodeId>| list.iter().map(|item| item.0.into()).collect();
        let spelled = self.numbers(name).iter().copied().map(digits);
        spelled.chain(self.groups(name).iter().map(items)).collect()
    }

    /// The name under `name`.
    #[must_use]
    pub fn name(&self, name: &str) -> Option<&'static str> {
        match self.0.get(name) {
            Some(Value::Name(value)) => Some(value),
            _ => None,
        }
    }

    /// The flag under `name`; false when absent.
    #[must_use]
    pub fn flag(&self, name: &str) -> bool {
        matches!(self.0.get(name), Some(Value::Flag(true)))
    }

    /// The names under `name`; none when absent.
    #[must_use]
    pub fn names(&self, name: &str) -> &[&'static str] {
        match self.0.get(name) {
            Some(Value::Names(names)) => names,
            _ => &[],
        }
    }

    /// The nodes under `name`; none when absent.
    #[must_use]
    pub fn nodes(&self, name: &str) -> &[NodeId] {
        match self.0.get(name) {
            Some(Value::Nodes(nodes)) => nodes,
            _ => &[],
        }
    }

    /// The groups under `name`; none when absent.
    #[must_use]
    pub fn groups(&self, name: &str) -> &[Vec<NodeId>] {
        match self.0.get(name) {
            Some(Value::Groups(groups)) => groups,
            _ => &[],
        }
    }
}

/// The defaults of these parameters.
#[must_use]
pub fn defaults(parameters: &[Parameter]) -> Args {
    let mut args = Args::default();
    parameters.iter().for_each(|parameter| args.fill(parameter));
    args
}

/// Sets one value, or resets it for `None`. Values that were at their defaults are recomputed.
#[must_use]
pub fn with(
    parameters: &[Parameter],
    args: &Args,
    name: &'static str,
    value: Option<Value>,
) -> Args {
    let mut changed = args.clone();
    let follows =
        |parameter: &&Parameter| args.0.get(parameter.name) == parameter.default(args).as_ref();
    for parameter in parameters
        .iter()
        .filter(|parameter| parameter.name == name || follows(parameter))
    {
        changed.0.remove(parameter.name);
    }
    changed.0.extend(value.map(|value| (name, value)));
    parameters
        .iter()
        .for_each(|parameter| changed.fill(parameter));
    changed
}

/// A value that is inconsistent with the others: which one, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValidationError {
    /// The parameter.
    pub parameter: &'static str,
    /// What was expected.
    pub message: String,
}

impl ValidationError {
    /// An error for `parameter`.
    #[must_use]
    pub fn new(parameter: &'static str, message: impl Into<String>) -> Self {
        Self {
            parameter,
            message: message.into(),
        }
    }
}
