//! Replaces the numbered node names in a finished text with the names that the stage uses.
//!
//! The same witness or reason also goes into reports, which keep the numbers and the exact times,
//! so the text is changed only where it is shown. Every such name has a number, so the search finds
//! the digits first, and then looks at the words before and after them. The words around a name
//! stay as they are. A language in which articles change with case or gender therefore gives these
//! names without articles.

use super::{Identity, Names};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{capital, list};
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_explain::narrator::Line;

/// A placeholder for a field of a translated template. Splitting the result at the placeholder
/// yields the template's fixed words.
const HOLE: &str = "\u{1}";

/// How a text names nodes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// `client 4`
    Noun,
    /// `clients 4 and 5`
    Plural,
    /// `C4`
    Short,
}

/// The name of a node in a text, up to the end of its number.
struct Mention<'t> {
    node: NodeId,
    form: Form,
    /// The byte offset at which the name begins.
    start: usize,
    /// The text after the name.
    rest: &'t str,
}

/// A new phrase, the offset of the words that it replaces, and the text after those words.
type Replacement<'t> = (String, usize, &'t str);

impl Names<'_> {
    /// Rewrites a sentence with the stage's names, and rounds its times to three digits. For
    /// example, `Client 4 gives up on request 3 of C4.` becomes `The client gives up on a request.`
    #[must_use]
    pub fn sentence(&self, text: &str) -> String {
        with_rounded_times(&self.sentence_with_exact_times(text))
    }

    /// Rewrites a sentence like [`Self::sentence`], but keeps its times exact. This suits a text
    /// that stands beside exact figures, as in a lesson.
    #[must_use]
    pub fn sentence_with_exact_times(&self, text: &str) -> String {
        let mut first_request = None;
        let mut first_client = None;
        replace(text, &mut |before, rest| {
            let request = self.request(before, rest, &mut first_request);
            let (phrase, start, rest) =
                request.or_else(|| self.nodes(before, rest, &mut first_client))?;
            let replaced_words = before.split_off(start);
            if self.is_sentence_start(before, &replaced_words) {
                before.push_str(&capital(&phrase));
            } else {
                before.push_str(&phrase);
            }
            Some(rest)
        })
    }

    /// Rewrites a line of narration with the stage's names, and rounds its times.
    pub fn line(&self, line: &Line) -> Line {
        Line {
            text: self.sentence(&line.text),
            why: line.why.as_ref().map(|why| self.sentence(why)),
            ..line.clone()
        }
    }

    /// Rewrites a line of narration with the stage's names, and keeps its times exact.
    pub fn line_with_exact_times(&self, line: &Line) -> Line {
        Line {
            text: self.sentence_with_exact_times(&line.text),
            why: (line.why.as_ref()).map(|why| self.sentence_with_exact_times(why)),
            ..line.clone()
        }
    }

    /// Renames the only node of a role in a label, where there is no room for articles.
    pub(crate) fn rename(&self, text: &mut Text) {
        if !(text.full.bytes()).any(|byte| byte.is_ascii_digit()) {
            return;
        }
        let renamed = |text: &str, is_short: bool| {
            replace(text, &mut |before, rest| {
                let mention = self.mention(before, rest, &|node| self.is_sole(node))?;
                before.truncate(mention.start);
                before.push_str(&if is_short || is_formula(&mention) {
                    self.short(mention.node)
                } else {
                    self.tag(mention.node)
                });
                Some(mention.rest)
            })
        };
        let renamed_full = renamed(&text.full, false);
        if renamed_full != text.full {
            // The name may have grown, so a label without a short form gets one.
            let short = Some(&text.short).filter(|short| !short.is_empty());
            text.short = renamed(short.unwrap_or(&text.full), true);
            text.full = renamed_full;
        }
    }

    /// Parses the node name whose number begins `rest` and whose noun or prefix ends `before`.
    /// Returns `None` if there is no such name, or if `is_wanted` rejects the node.
    fn mention<'t>(
        &self,
        before: &str,
        rest: &'t str,
        is_wanted: &dyn Fn(NodeId) -> bool,
    ) -> Option<Mention<'t>> {
        let membership = self.membership;
        let (node, after) = number(rest).map(|(number, after)| (NodeId(number), after))?;
        if node.0 >= membership.total() || !is_wanted(node) {
            return None;
        }
        let role = membership.role(node);
        let word = |noun| start_of(before.strip_suffix(' ')?, t(noun));
        let short = || start_of(before, &role.prefix());
        // Try the three forms in turn: "client 4", "clients 4" and "C4".
        let (form, start) = (word(role.noun()).map(|start| (Form::Noun, start)))
            .or_else(|| Some((Form::Plural, word(role.nouns())?)))
            .or_else(|| Some((Form::Short, short()?)))?;
        // An author may have given one node a name that looks like the number of another.
        let name = [&before[start..], &rest[..rest.len() - after.len()]].concat();
        let is_given = (membership.given_names()).any(|given| given.0 == node || given.1 == name);
        (!is_given).then_some(Mention {
            node,
            form,
            start,
            rest: after,
        })
    }

    /// Returns the stage's words for the node, or the list of nodes, whose first number begins
    /// `rest`. Returns `None` if the text should stay as it is.
    fn nodes<'t>(
        &self,
        before: &str,
        rest: &'t str,
        first_client: &mut Option<NodeId>,
    ) -> Option<Replacement<'t>> {
        let mention = self.mention(before, rest, &|_| true)?;
        let node = mention.node;
        let start = mention.start;
        // A formula or a label keeps a short name, and a name before a colon becomes a tag.
        if is_formula(&mention) || is_request_label(&mention) {
            return self
                .is_sole(node)
                .then_some((self.short(node), start, mention.rest));
        } else if mention.form == Form::Short && mention.rest.starts_with(": ") {
            return Some((self.tag(node), start, mention.rest));
        }
        let (nodes, count, after) = self.list(&mention);
        let identities = Vec::from_iter(nodes.iter().map(|node| self.identity(*node)));
        let is_shared = |identity: &Identity| matches!(identity, Identity::Shared(_));
        // Numbered nodes keep their numbers, and only the noun may change. A list that cannot name
        // each node becomes a count.
        let phrase = if identities.iter().all(|one| *one == Identity::Number) {
            let (stage_noun, role_noun) = match mention.form {
                Form::Noun => (self.noun(node), self.membership.role(node).noun()),
                Form::Plural => (self.nouns(node), self.membership.role(node).nouns()),
                Form::Short => return None,
            };
            let numbers = &rest[..rest.len() - after.len()];
            (stage_noun != t(role_noun)).then(|| format!("{stage_noun} {numbers}"))?
        } else if count > nodes.len() || count > 1 && identities.iter().any(is_shared) {
            format!("{count} {}", self.nouns(node))
        } else {
            let phrases = nodes.iter().map(|node| self.phrase(*node, first_client));
            list(&Vec::from_iter(phrases))
        };
        Some((phrase, start, after))
    }

    /// Parses a list of nodes that begins with `first`. Returns the nodes that the list names
    /// individually, the total number of its nodes, and the text after the list.
    fn list<'t>(&self, first: &Mention<'t>) -> (Vec<NodeId>, usize, &'t str) {
        let membership = self.membership;
        let peers = membership.nodes_of(membership.role_index(first.node));
        let prefix = match first.form {
            Form::Noun => return (vec![first.node], 1, first.rest),
            Form::Plural => String::new(),
            Form::Short => membership.role(first.node).prefix(),
        };
        // Templates with empty fields yield the connecting words in the active language.
        let and = t!("{some} and {last}", some = "", last = "");
        let to = t!("{first} to {last}", first = "", last = "");
        let others = t!("{left} others", left = "");
        let mut nodes = vec![first.node];
        let mut count = 1;
        let mut rest = first.rest;
        // Each round reads one more item: a further node, the end of a range, or a closing "3
        // others".
        loop {
            let next = |gap: &str| number(rest.strip_prefix(gap)?.strip_prefix(&*prefix)?);
            let last_id = nodes[nodes.len() - 1].0;
            let is_later = |(id, _): &(u16, &str)| *id > last_id && peers.contains(id);
            let listed = next(", ").or_else(|| next(&and));
            let range = next(&to).filter(|end| prefix.is_empty() && is_later(end));
            let unnamed = listed.and_then(|(unnamed_count, after)| {
                Some((unnamed_count, after.strip_prefix(&*others)?))
            });
            if let Some((unnamed_count, after)) = unnamed {
                return (nodes, count + usize::from(unnamed_count), after);
            }
            let Some((id, after)) = listed.filter(is_later).or(range) else {
                return (nodes, count, rest);
            };
            count += usize::from(range.map_or(1, |_| id - last_id));
            nodes.push(NodeId(id));
            rest = after;
        }
    }

    /// Returns what a node is called in a sentence. `first_client` remembers the first anonymous
    /// client of the text, so that a different one becomes "another client".
    fn phrase(&self, node: NodeId, first_client: &mut Option<NodeId>) -> String {
        match self.identity(node) {
            Identity::Given(name) => name.into(),
            Identity::Role => t!("the {noun}", noun = self.noun(node)),
            Identity::Region(region) if self.membership.is_client(node) => {
                t!("the client in {region}", region)
            }
            Identity::Region(region) => t!("the {region} cache", region),
            Identity::Shared(Some(region)) => t!("a client in {region}", region),
            Identity::Shared(None) => {
                if *first_client.get_or_insert(node) == node {
                    t!("a client").into()
                } else {
                    t!("another client").into()
                }
            }
            Identity::Number => format!("{} {node}", self.noun(node)),
        }
    }

    /// Returns the stage's words for `request 3 of C4` or `job 1 of C4`, if `rest` begins with the
    /// number in such a phrase. The stage does not number a client's requests.
    fn request<'t>(
        &self,
        before: &str,
        rest: &'t str,
        first_request: &mut Option<&'t str>,
    ) -> Option<Replacement<'t>> {
        let membership = self.membership;
        let is_job = self.spec.words.jobs;
        let template = if is_job {
            t!("job {number} of {client}", number = HOLE, client = HOLE)
        } else {
            t!("request {number} of {client}", number = HOLE, client = HOLE)
        };
        // Match the template's words before the number, skip the number, match the words after it,
        // and then a client's short name.
        let mut words = template.split(HOLE);
        let start = start_of(before, words.next()?)?;
        let from_client = rest.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric());
        let from_client = from_client.strip_prefix(words.next()?)?;
        let after = (membership.servers()..membership.total()).find_map(|client| {
            let after = from_client.strip_prefix(&*membership.short(NodeId(client)))?;
            (!after.starts_with(|letter: char| letter.is_ascii_alphanumeric())).then_some(after)
        })?;
        let name = &rest[..rest.len() - after.len()];
        let is_first = *first_request.get_or_insert(name) == name;
        let phrase = if is_job && membership.clients() == 1 {
            t!("the job")
        } else if is_job {
            t!("a job")
        } else if is_first {
            t!("a request")
        } else {
            t!("another request")
        };
        Some((phrase.into(), start, after))
    }

    /// Returns whether a phrase needs a capital letter when it replaces the words `old`, which
    /// follow `before`.
    fn is_sentence_start(&self, before: &str, old: &str) -> bool {
        // A colon may be followed by either case, and the capital in `NameNode` or `C4` does not
        // tell which case is meant.
        let mut roles = self.membership.roles().iter();
        let case_is_meaningful =
            old.ends_with(' ') && roles.all(|role| t(role.noun()) != old.trim_end());
        let may_start = before.is_empty()
            || before.ends_with(". ")
            || before.ends_with(": ") && case_is_meaningful;
        may_start && old == capital(old)
    }
}

/// Copies a text, and calls `edit` at each number.
///
/// `edit` gets the copy so far and the text from the number on. If `edit` changes the copy, it
/// returns the text that remains to be copied. Otherwise it returns `None`, and the number is
/// copied unchanged.
fn replace<'t>(
    text: &'t str,
    edit: &mut dyn FnMut(&mut String, &'t str) -> Option<&'t str>,
) -> String {
    let mut copy = String::new();
    let mut rest = text;
    while let Some(start) = rest.bytes().position(|byte| byte.is_ascii_digit()) {
        copy.push_str(&rest[..start]);
        let from_number = &rest[start..];
        rest = edit(&mut copy, from_number).unwrap_or_else(|| {
            let (digits, after) = split_digits(from_number);
            copy.push_str(digits);
            after
        });
    }
    copy + rest
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Parses the integer that is the first word of `text`, and returns it with the text after it.
/// Decimals, and digits that run into letters, do not count.
fn number(text: &str) -> Option<(u16, &str)> {
    let (digits, after) = split_digits(text);
    let word_continues = matches!(
        after.as_bytes(),
        [b'.' | b',', b'0'..=b'9', ..] | [b'a'..=b'z' | b'A'..=b'Z' | b'#', ..]
    );
    (!word_continues).then_some((digits.parse().ok()?, after))
}

/// Returns the offset at which `words` begin, if `text` ends with them as whole words. The first
/// letter may be a capital.
fn start_of(text: &str, words: &str) -> Option<usize> {
    let head = (text.strip_suffix(words)).or_else(|| text.strip_suffix(&*capital(words)))?;
    (!head.ends_with(|letter: char| letter.is_ascii_alphanumeric())).then_some(head.len())
}

/// Returns whether a short name begins the label of a request or a job, as in `C5 req. 2`.
fn is_request_label(mention: &Mention<'_>) -> bool {
    let labels = [
        t!("{client} req. {number}", client = "", number = ""),
        t!("{client} job {number}", client = "", number = ""),
    ];
    let continues = |words: &String| {
        let number = mention.rest.strip_prefix(words);
        number.is_some_and(|number| number.starts_with(|letter: char| letter.is_ascii_digit()))
    };
    mention.form == Form::Short && labels.iter().any(continues)
}

/// Returns whether a short name is part of a ballot, `(2, P3)`, or of a vector clock, `C3:1`.
fn is_formula(mention: &Mention<'_>) -> bool {
    let rest = mention.rest.as_bytes();
    mention.form == Form::Short && matches!(rest, [b')', ..] | [b':', b'0'..=b'9', ..])
}
