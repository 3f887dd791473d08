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
    /// The name of the parameter's field in a scenario.
    pub name: &'static str,
    /// The label in forms. If the label is empty, forms use the name.
    pub title: &'static str,
    /// Help text that says what the parameter means, and what omitting it means.
    pub description: &'static str,
    /// The type of the parameter's values.
    pub value_type: ParameterType,
    /// The value that applies when the parameter is omitted.
    pub default_value: DefaultValue,
    /// Why setting this flag voids the system's guarantees; empty if it does not.
    pub voids_guarantees: &'static str,
    /// Display labels for the choices whose names are not the standard terms, as pairs of name and
    /// label.
    pub labels: &'static [(&'static str, &'static str)],
}

impl Parameter {
    /// Creates a parameter for the builder methods to complete. The parameter is required unless it
    /// gets a default value.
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

    /// Sets [`labels`](field@Self::labels), and panics if a label belongs to an unknown choice.
    #[must_use]
    pub const fn labels(self, labels: &'static [(&'static str, &'static str)]) -> Self {
        let mut unchecked = labels;
        while let [(value, _), others @ ..] = unchecked {
            self.assert_choice(value);
            unchecked = others;
        }
        Self { labels, ..self }
    }

    /// Panics unless `value` is one of the parameter's choices. In a constant, this turns a
    /// misspelt choice into a compile error.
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

    /// Creates a required parameter.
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

    /// Creates an optional parameter without a default.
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

    /// Creates a parameter with a title and a default.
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

    /// Creates a flag that selects an unsound variant of the protocol, to show why a mechanism is
    /// needed. Setting the flag voids all guarantees.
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

    /// Sets the parameter's label in forms.
    #[must_use]
    pub const fn titled(self, title: &'static str) -> Self {
        Self { title, ..self }
    }

    /// Returns whether the parameter must be given.
    #[must_use]
    pub const fn is_required(&self) -> bool {
        matches!(self.default_value, DefaultValue::Required)
    }

    /// Returns the default value, if there is one. The default may depend on the other `args`.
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
    /// There is no default, and the parameter must be given.
    Required,
    /// There is no default. Omitting the parameter has a meaning of its own, which the description
    /// explains.
    Nothing,
    /// A default number.
    Number(i64),
    /// A default duration, in milliseconds.
    Ms(u64),
    /// A default boolean.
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
    /// Any node, or `null` for all nodes.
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
    /// A non-empty list of integers within inclusive bounds.
    Numbers {
        /// The minimum.
        min: i64,
        /// The maximum.
        max: i64,
    },
    /// A vote count, from 1 to the number of servers; `null` omits it.
    Votes,
    /// A name from this list.
    Choice(&'static [&'static str]),
    /// A message that a manually controlled Byzantine node can send, named from the system's
    /// choices.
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
    /// Free text of 1 to [`MAX_CHARACTERS`] characters, which is encoded as a choice that lists no
    /// names.
    ///
    /// The value is a [`Value::Name`], made by [`Value::text`] and read by [`Args::name`]. A
    /// `match` must list this constant before [`ParameterType::Choice`]. Narrower limits belong in
    /// the `check` of the parameter's owner.
    pub const TEXT: Self = Self::Choice(&[]);

    /// Sequences of small numbers, which [`Args::sequences`] reads. Each sequence is written as a
    /// list, or as a number whose digits are its items.
    ///
    /// The value is a [`Value::Numbers`] if all sequences are written as digits. Otherwise it is a
    /// [`Value::Groups`], whose items are then numbers rather than nodes. A `match` must list this
    /// constant before [`ParameterType::Numbers`].
    pub const SEQUENCES: Self = Self::Numbers {
        min: 0,
        max: MAX_DIGITS,
    };
}

/// The maximum length of a [`ParameterType::TEXT`], in characters.
pub const MAX_CHARACTERS: usize = 2000;

/// The largest number that encodes a sequence: fifteen digits.
pub(crate) const MAX_DIGITS: i64 = 999_999_999_999_999;

/// Returns the decimal digits of a number, most significant first. The number 0 has no digits.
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
    /// A single node.
    Node(NodeId),
    /// A list of nodes.
    Nodes(Vec<NodeId>),
    /// Groups of nodes.
    Groups(Vec<Vec<NodeId>>),
    /// A duration.
    Span(Span),
    /// A number.
    Number(i64),
    /// A non-empty list of numbers.
    Numbers(Vec<i64>),
    /// A name from a list of choices.
    Name(&'static str),
    /// Several names from a list of choices.
    Names(Vec<&'static str>),
    /// A boolean.
    Flag(bool),
}

impl Value {
    /// Creates the value of a [`ParameterType::TEXT`].
    #[must_use]
    pub fn text(text: &str) -> Self {
        Self::Name(interned(text))
    }
}

/// The values of parameters, by name. An omitted parameter is absent unless its default has been
/// filled in.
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

    /// Returns the node that the parameter `name` holds. `None` means that the parameter is absent,
    /// which stands for all nodes in a [`ParameterType::NodeOrAll`].
    #[must_use]
    pub fn node(&self, name: &str) -> Option<NodeId> {
        match self.0.get(name) {
            Some(Value::Node(node)) => Some(*node),
            _ => None,
        }
    }

    /// Returns the duration that the parameter `name` holds, if any.
    #[must_use]
    pub fn span(&self, name: &str) -> Option<Span> {
        match self.0.get(name) {
            Some(Value::Span(span)) => Some(*span),
            _ => None,
        }
    }

    /// Returns the number that the parameter `name` holds, if any.
    #[must_use]
    pub fn number(&self, name: &str) -> Option<i64> {
        match self.0.get(name) {
            Some(Value::Number(number)) => Some(*number),
            _ => None,
        }
    }

    /// Returns the numbers that the parameter `name` holds, or an empty list.
    #[must_use]
    pub fn numbers(&self, name: &str) -> &[i64] {
        match self.0.get(name) {
            Some(Value::Numbers(numbers)) => numbers,
            _ => &[],
        }
    }

    /// Returns the sequences that the [`ParameterType::SEQUENCES`] parameter `name` holds, or an
    /// empty list.
    #[must_use]
    pub fn sequences(&self, name: &str) -> Vec<Vec<u32>> {
        let items = |list: &Vec<NodeId>| list.iter().map(|item| item.0.into()).collect();
        let from_digits = self.numbers(name).iter().copied().map(digits);
        from_digits
            .chain(self.groups(name).iter().map(items))
            .collect()
    }

    /// Returns the choice or text that the parameter `name` holds, if any.
    #[must_use]
    pub fn name(&self, name: &str) -> Option<&'static str> {
        match self.0.get(name) {
            Some(Value::Name(value)) => Some(value),
            _ => None,
        }
    }

    /// Returns whether the flag `name` is present and true.
    #[must_use]
    pub fn flag(&self, name: &str) -> bool {
        matches!(self.0.get(name), Some(Value::Flag(true)))
    }

    /// Returns the choices that the parameter `name` holds, or an empty list.
    #[must_use]
    pub fn names(&self, name: &str) -> &[&'static str] {
        match self.0.get(name) {
            Some(Value::Names(names)) => names,
            _ => &[],
        }
    }

    /// Returns the nodes that the parameter `name` holds, or an empty list.
    #[must_use]
    pub fn nodes(&self, name: &str) -> &[NodeId] {
        match self.0.get(name) {
            Some(Value::Nodes(nodes)) => nodes,
            _ => &[],
        }
    }

    /// Returns the groups of nodes that the parameter `name` holds, or an empty list.
    #[must_use]
    pub fn groups(&self, name: &str) -> &[Vec<NodeId>] {
        match self.0.get(name) {
            Some(Value::Groups(groups)) => groups,
            _ => &[],
        }
    }
}

/// Returns the default values of these parameters.
#[must_use]
pub fn defaults(parameters: &[Parameter]) -> Args {
    let mut args = Args::default();
    parameters.iter().for_each(|parameter| args.fill(parameter));
    args
}

/// Returns a copy of `args` in which the parameter `name` is set to `value`, or reset to its
/// default if `value` is `None`.
///
/// One default may depend on another parameter, so every value that was at its default is computed
/// again.
#[must_use]
pub fn with(
    parameters: &[Parameter],
    args: &Args,
    name: &'static str,
    value: Option<Value>,
) -> Args {
    let mut changed = args.clone();
    // A value that equals its default is assumed to follow that default, so it is removed and
    // filled in again.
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

/// An error for a value that is inconsistent with the other values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValidationError {
    /// The name of the parameter that has the value.
    pub parameter: &'static str,
    /// What was expected.
    pub message: String,
}

impl ValidationError {
    /// Creates an error for `parameter`.
    #[must_use]
    pub fn new(parameter: &'static str, message: impl Into<String>) -> Self {
        Self {
            parameter,
            message: message.into(),
        }
    }
}
