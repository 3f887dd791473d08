//! Turns the narration templates of rules and stages into sentences, with symbols for their values.

use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text::template::{Fields, say};

/// The fields of a template, each with its symbol and its meaning. Asterisks enclose a variable.
pub const SYMBOLS: [(&str, &str, &str); 7] = [
    ("slot", "*s*", "*s* is a position in the log"),
    (
        "round",
        "*r*",
        "*r* is a round number (view, term or epoch)",
    ),
    ("op", "*op*", "*op* is an operation"),
    ("quorum", "*Q*", "*Q* is the quorum size"),
    ("prepares", "*Q* − 1", ""),
    ("weak", "*f* + 1", "*f* is the number of faults tolerated"),
    ("votes", "*k*", "*k* is a number of votes"),
];

/// Fills in a text template with "the node" as the actor and symbols such as `s` for the values.
/// Each symbol is wrapped in the markup `emphasis`, such as `*`.
#[must_use]
pub fn sentence(spec: &Spec, template: &str, emphasis: &str) -> String {
    // Templates choose plural forms by number, so fill in unique numbers first, and then replace
    // them with the symbols.
    let numbered = SYMBOLS.into_iter().zip(900_001_u32..);
    let membership = Membership::with_default_counts(spec.roles);
    let value = format!("{emphasis}v{emphasis}");
    let mut fields = Fields::new(&membership)
        .text("who", "the node")
        .text("value", &value);
    for ((field, ..), number) in numbered.clone() {
        fields = fields.number(field, number);
    }
    let text = say(template, &fields).text;
    numbered.fold(text, |text, ((_, symbol, _), number)| {
        text.replace(&number.to_string(), &symbol.replace('*', emphasis))
    })
}

/// Returns a sentence, with a leading space, that explains the symbols in a system's rules. The
/// result is empty if the rules use no symbols.
#[must_use]
pub fn legend(spec: &Spec, emphasis: &str) -> String {
    let rules = spec.rules.iter();
    let rules: String = rules
        .map(|rule| sentence(spec, rule.description, "*"))
        .collect();
    let used_symbols = SYMBOLS
        .iter()
        .filter(|(_, symbol, meaning)| !meaning.is_empty() && rules.contains(symbol));
    let meanings: Vec<&str> = used_symbols.map(|(.., meaning)| *meaning).collect();
    if meanings.is_empty() {
        String::new()
    } else {
        format!(" Here {}.", meanings.join("; ").replace('*', emphasis))
    }
}
