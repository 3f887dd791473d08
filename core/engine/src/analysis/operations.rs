//! Gives operations their display names, such as `put x = 7`, `get x`, `request m3`,
//! `request 3 of C5` or `job 1 of C5`.
//!
//! Reports, traces, witnesses and node details refer to an operation by an identifier such as
//! `c5#3`, which means the third request of client 5. [`Operations`] replaces these identifiers in
//! any text, using the verb and the key with which the run issued the operation.

use crate::check::consistency::{has_siblings, value_of};
use crate::check::property::Witness;
use crate::model::omission::OmissionDetail;
use crate::model::protocol::{About, NodeId, Op, value_name};
use crate::model::spec::Spec;
use crate::primitives::membership::Membership;
use crate::primitives::operation::WrittenValue;
use crate::scenario::Scenario;
use crate::t;
use crate::text::template::{Arg, capital};
use crate::trace::Transit;
use crate::trace::event_log::EventLog;
use crate::world::World;

pub use crate::model::key_value::key_name;

/// The long or short form of an operation's name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// The form for a sentence: `put x = 7`, `request m3`, `request 3 of C5`.
    Full,
    /// The form for a table cell or a batch: `x = 7`, `m3`, `C5 req. 3`.
    Compact,
}

/// Names the operations of one run. This type only borrows its data, so it is cheap to create.
#[derive(Clone, Copy, Debug)]
pub struct Operations<'a> {
    scenario: &'a Scenario,
    spec: &'static Spec,
    membership: &'a Membership,
    run: Option<&'a EventLog>,
}

impl<'a> Operations<'a> {
    /// Creates the names for a scenario. If `run` is `None`, verbs and keys are unknown, and every
    /// operation is named by its number.
    #[must_use]
    pub const fn new(scenario: &'a Scenario, run: Option<&'a EventLog>) -> Self {
        Self {
            scenario,
            spec: scenario.spec,
            membership: &scenario.membership,
            run,
        }
    }

    /// Creates the names for the operations of a run.
    #[must_use]
    pub fn of(world: &'a dyn World) -> Self {
        Self::new(world.scenario(), Some(world.event_log()))
    }

    /// Returns the name of an operation, for use in a sentence.
    #[must_use]
    pub fn name(&self, op: Op) -> String {
        self.named(op, Form::Full)
    }

    /// Returns the first request that a message is about, if any.
    #[must_use]
    pub fn carried(&self, transit: &Transit) -> Option<Op> {
        let label = transit.label;
        let about = self.spec.kinds.get(usize::from(transit.kind))?.about;
        let client = [transit.from, transit.to]
            .into_iter()
            .find(|node| self.membership.role(*node).issues_requests);
        // A request to or from a client is identified by its number. Otherwise the digest names a
        // batch.
        match (about, client) {
            (About::Request, Some(client)) => Some(Op::plain(client, label.sequence as u32, false)),
            (About::Request | About::Number, _) => self.run?.value(label.digest)?.first().copied(),
            _ => None,
        }
    }

    /// Returns the value that a write stores: the value from the script, or else the write's
    /// number.
    #[must_use]
    pub fn written(&self, client: NodeId, number: u32) -> WrittenValue {
        let numbered = || WrittenValue::Number(self.value(client, number).cast_signed());
        self.scripted(client, number).unwrap_or_else(numbered)
    }

    /// Returns the value that the script gave to a write, if any.
    #[must_use]
    pub fn scripted(&self, client: NodeId, number: u32) -> Option<WrittenValue> {
        self.run?.written.get(&(client, number)).copied()
    }

    /// Returns the run-wide number of a client's write, which is also its value unless the script
    /// gives one.
    ///
    /// Writes are numbered from 1, taking the clients in turn and skipping the values that the
    /// script uses.
    #[must_use]
    pub fn value(&self, client: NodeId, number: u32) -> u64 {
        let asking = || {
            self.membership
                .role_ranges()
                .filter(|(role, _)| role.issues_requests)
        };
        let first_client = asking().next().map_or(0, |(_, nodes)| nodes.start);
        let clients_end = asking().last().map_or(0, |(_, nodes)| nodes.end);
        let client_index = u64::from(client.0.saturating_sub(first_client));
        let number_in_turn = u64::from(number.saturating_sub(1))
            * u64::from(clients_end - first_client)
            + client_index
            + 1;
        let reserved = self.run.map_or(&[][..], |run| &run.reserved);
        // Move the number up by one for each reserved value that it has reached.
        (reserved.iter()).fold(number_in_turn, |value, taken| {
            value + u64::from(*taken <= value)
        })
    }

    /// Returns the translated text for the value of a key that was never written.
    #[must_use]
    pub fn initial_value(&self) -> &'static str {
        t(self.spec.sentences.initial_value)
    }

    /// Formats the result of a read, such as `x = 7`. Returns `None` unless `op` reads a key.
    #[must_use]
    pub fn result(&self, op: Op, result: u64) -> Option<String> {
        let key = key_name(self.keyed(op).filter(|op| op.read)?.key);
        let value = self.stored(result);
        // The low 32 bits hold the write's number, which is 0 for the initial value.
        Some(if has_siblings(result) && result as u32 > 0 {
            t!("{key} = {value} and its siblings", key, value)
        } else {
            format!("{key} = {value}")
        })
    }

    /// Returns the value of the write that `result` identifies. A Byzantine node can invent a
    /// result, which is shown as "forged" if it names a node that does not exist.
    #[must_use]
    pub fn stored(&self, result: u64) -> String {
        let write = value_of(result);
        // A write's ID holds the client in its high 32 bits, and the write's number in its low 32
        // bits.
        match (NodeId((write >> 32) as u16), write as u32) {
            (_, 0) => self.initial_value().into(),
            (client, _) if client.0 >= self.membership.total() => t!("forged").into(),
            (client, number) => self.written(client, number).to_string(),
        }
    }

    /// Replaces each operation identifier in a text with its display name.
    #[must_use]
    pub fn resolve(&self, text: &str) -> String {
        self.replace(text, |_| Form::Full)
    }

    /// Like `resolve`, but with short names, for a table cell or a chart label.
    #[must_use]
    pub fn compact(&self, text: &str) -> String {
        self.replace(text, |_| Form::Compact)
    }

    /// Returns the description of a violation, with display names in place of identifiers.
    ///
    /// If the description mentions an operation outside `witness.values`, then the writes in that
    /// list are values that the operation observed. They are shown in the short form, `x = 7`.
    #[must_use]
    pub fn witness(&self, witness: &Witness) -> String {
        let listed = |op: Op| witness.values.contains(&op.to_string());
        let description = witness.says.as_str();
        let mut mentioned = description
            .char_indices()
            .filter_map(|(at, _)| self.parse(&description[at..]));
        let lists_observed_values =
            self.scenario.stores_keys() && mentioned.any(|(op, _)| !listed(op));
        self.with_keys(self.replace(description, |op| {
            if lists_observed_values && listed(op) {
                Form::Compact
            } else {
                Form::Full
            }
        }))
    }

    /// Replaces key numbers in a text with their display names: `key x` for `key 0`.
    #[must_use]
    pub fn with_keys(&self, text: String) -> String {
        if !self.scenario.stores_keys() {
            return text;
        }
        let prefix = t!("key {key}", key = String::new());
        let mut parts = text.split(prefix.as_str());
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |text, part| match digits(part) {
            Some((key, rest)) => format!("{text}{prefix}{}{rest}", key_name(key)),
            None => format!("{text}{prefix}{part}"),
        })
    }

    /// Returns the operation as the run issued it, or `None` unless it reads or writes a key.
    fn keyed(&self, op: Op) -> Option<Op> {
        let client_requests = self.run?.requests.get(op.client.index())?;
        let issued = client_requests
            .get((op.number as usize).checked_sub(1)?)?
            .op;
        (issued.number == op.number && self.scenario.stores_keys()).then_some(issued)
    }

    /// Returns the display name of an operation in the given form.
    fn named(&self, op: Op, form: Form) -> String {
        // A conflicting variant gets a letter: `b` for variant 1, and so on up to `z`.
        let variant = match op.variant {
            0 => String::new(),
            other => char::from(b'a' + other.min(25)).into(),
        };
        let keyed = self.keyed(op);
        // Prefer a name that the scenario gives, or else a run-wide number such as `m3`.
        if self.spec.numbers_requests {
            let value = self.value(op.client, op.number);
            let custom_name = (self.membership.shown_request_names())
                .find(|(named_value, _)| *named_value == value);
            let number = match custom_name {
                Some((_, name)) if op.variant == 0 => Some(name),
                _ => keyed.is_none().then(|| format!("m{value}{variant}")),
            };
            match (number, form) {
                (Some(number), Form::Full) => return t!("request {number}", number),
                (Some(number), Form::Compact) => return number,
                (None, _) => {}
            }
        }
        // An operation on a key is named by its verb and key.
        if let Some(issued) = keyed {
            let key = key_name(issued.key);
            let value = self.written(op.client, op.number);
            return match (issued.read, form) {
                (true, _) => format!("get {key}"),
                (false, Form::Full) => format!("put {key} = {value}{variant}"),
                (false, _) => format!("{key} = {value}{variant}"),
            };
        }
        // Any other operation is named by its client and number.
        let client = self.membership.short(op.client);
        let number = format!("{}{variant}", op.number);
        match (self.spec.words.jobs, form) {
            (true, Form::Full) => t!("job {number} of {client}", number, client),
            (true, _) => t!("{client} job {number}", client, number),
            (false, Form::Full) => t!("request {number} of {client}", number, client),
            (false, _) => t!("{client} req. {number}", client, number),
        }
    }

    /// Replaces each identifier in `text` with its display name, in the form that `form` chooses.
    /// Identifiers that are joined by commas are shown as one batch.
    fn replace(&self, text: &str, form: impl Fn(Op) -> Form) -> String {
        if !text.contains('#') {
            return text.into();
        }
        let mut resolved = String::new();
        let mut rest = text;
        while let Some(letter) = rest.chars().next() {
            // An identifier cannot begin in the middle of a word. Any other character is copied.
            let in_word = resolved.ends_with(char::is_alphanumeric);
            let Some((op, after)) = self.parse(rest).filter(|_| !in_word) else {
                resolved.push(letter);
                rest = &rest[letter.len_utf8()..];
                continue;
            };
            let mut batch = vec![op];
            rest = after;
            while let Some((op, after)) = rest.strip_prefix(',').and_then(|r| self.parse(r)) {
                batch.push(op);
                rest = after;
            }
            let name = match batch.len() {
                1 => self.named(op, form(op)),
                _ => self.batch(&batch),
            };
            // An identifier that starts a sentence is capitalized, so its replacement must be too.
            resolved.push_str(&if letter == 'C' { capital(&name) } else { name });
        }
        resolved
    }

    fn batch(&self, ops: &[Op]) -> String {
        let names: Vec<String> = ops
            .iter()
            .map(|op| self.named(*op, Form::Compact))
            .collect();
        format!("[{}]", names.join(", "))
    }

    /// Parses the identifier at the start of `text`, and returns the operation and the remaining
    /// text.
    pub(crate) fn parse<'t>(&self, text: &'t str) -> Option<(Op, &'t str)> {
        let (client, rest) = digits(text.strip_prefix(['c', 'C'])?)?;
        let (number, rest) = digits(rest.strip_prefix('#')?)?;
        let client = u16::try_from(client).ok();
        let client = client.filter(|client| *client < self.membership.total())?;
        let op = Op::plain(NodeId(client), number, false);
        // A letter after the number names a conflicting variant.
        Some(match rest.bytes().next() {
            Some(letter @ b'b'..=b'z') => {
                let variant = letter - b'a';
                (Op { variant, ..op }, &rest[1..])
            }
            _ => (op, rest),
        })
    }
}

/// Parses the number at the start of `text`, and returns it with the remaining text.
fn digits(text: &str) -> Option<(u32, &str)> {
    let length = text.bytes().take_while(u8::is_ascii_digit).count();
    let (number, rest) = text.split_at(length);
    Some((number.parse().ok()?, rest))
}

/// Converts a detail of an omission into an argument for a sentence template, using this run's
/// names for operations and keys.
#[must_use]
pub fn fact_value(world: &dyn World, fact: OmissionDetail<'_>) -> Arg {
    let names = Operations::of(world);
    match fact {
        OmissionDetail::Number(number) => Arg::Number(number),
        OmissionDetail::Span(span) => Arg::Text(span.to_string()),
        OmissionDetail::Node(node) => Arg::Nodes(vec![node]),
        OmissionDetail::Nodes(nodes) => Arg::Nodes(nodes.to_vec()),
        OmissionDetail::Op(op) => Arg::Text(names.name(*op)),
        OmissionDetail::Key(key) => Arg::Text(key_name(key)),
        OmissionDetail::Text(text) => Arg::Text(text.into()),
        OmissionDetail::Digest(digest) => Arg::Text(match world.event_log().value(digest) {
            _ if digest == 0 => t(world.scenario().spec.sentences.null).into(),
            Some(ops) => names.resolve(&value_name(ops)),
            None => t!("an unknown digest").into(),
        }),
    }
}
