//! Restores a link that mail, chat or Markdown has changed, or surrounded with other text.
//!
//! Links arrive wrapped over lines, percent-encoded several times, hidden in a mail filter's
//! redirect, or followed by punctuation. A link with a payload can be repaired freely, because its
//! checksum confirms the result. A readable link has no checksum, so it is rejected if its end is
//! uncertain.

use super::payload::{Stream, after_gap, is_code_character, pieces};
use super::{find_in, is_parameter, names, query_of, read_packed, student_in};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::t;

/// How HTML and LaTeX write the `&` between parameters.
const AMPERSANDS: [&str; 5] = ["&amp;", "&#38;", "&#038;", "&#x26;", "\\&"];
/// What may follow a link at the end of a sentence.
const PUNCTUATION: [char; 7] = ['.', ',', ';', ':', '!', ')', '>'];
/// What ends a link in HTML and Markdown.
const DELIMITERS: [char; 8] = ['<', '>', '"', '`', '(', ')', '{', '}'];
/// The parameters whose value is any text, so that punctuation at its end belongs to it.
const FREE_TEXTS: [&str; 7] = [
    CAPTION,
    "seed",
    "text",
    "keyword",
    "student",
    "student_id",
    "instance",
];
/// The beginning of a personal link's fragment, after a mail program has encoded it.
const ENCODED_STUDENT: &str = "%23student";
const CAPTION: &str = "caption";
/// The signs with which Markdown and HTML open and close a link.
const ENCLOSURES: [(&str, char); 4] = [("](", ')'), ("<", '>'), ("=\"", '"'), ("`", '`')];
/// What precedes an address in a server's log.
const HTTP_METHODS: [&str; 7] = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
/// The parameters in which the redirects of Outlook, Google and others hold their target.
const REDIRECT_TARGETS: [&str; 3] = ["url", "q", "u"];
/// The maximum number of layers of encoding that are undone. A mail filter encodes a link once more
/// when it wraps it in its own.
const MAX_ENCODINGS: usize = 3;
/// The maximum number of possible starts of a link that are examined in a text.
const MAX_MARKS: usize = 64;
/// This many consecutive base64url characters are taken for encoded data, not for a word.
const LONGER_THAN_A_WORD: usize = 20;

/// Returns whether [`repair`] may change a page's address. This check needs far less code than the
/// repair itself.
#[must_use]
pub fn needs_repair(address: &str) -> bool {
    // A result code may follow the lessons, after a second `#`.
    let fragment = address.split('#').nth(1).unwrap_or_default();
    let student = student_in(address).unwrap_or_default();
    let fragment = fragment[..fragment.len() - student.len()].trim_end_matches('&');
    let of_course = fragment.strip_prefix("l=").or(fragment.strip_prefix("r="));
    // A code is damaged if it does not decode. A readable link is suspect if it has a fragment,
    // trailing punctuation or percent-encoded delimiters.
    let is_damaged = match find_in(address).or(of_course) {
        Some(code) => read_packed(code).is_err(),
        None => {
            !fragment.is_empty()
                || address.ends_with(PUNCTUATION)
                || ["%3D", "%3d", "%3E", "%253", ENCODED_STUDENT]
                    .iter()
                    .any(|escape| address.contains(escape))
        }
    };
    is_damaged || address.contains("&amp;")
}

/// Returns whether an address's fragment is the remnant of a code, rather than the name of an
/// anchor.
#[must_use]
pub fn has_stray_code(address: &str) -> bool {
    let fragment = address.split_once('#').map_or("", |(_, fragment)| fragment);
    let student = student_in(address).unwrap_or_default();
    let fragment = fragment.strip_suffix(student).unwrap_or(fragment);
    let mut words = fragment.split(|c| !is_code_character(c));
    let is_mark = |word: &str| matches!(word, "s" | "S" | "l" | "L");
    words.clone().next().is_some_and(is_mark) || words.any(|word| word.len() >= LONGER_THAN_A_WORD)
}

/// Returns the query and the fragment of the link in a text, as they were originally written, or
/// `None` if the text has no link.
///
/// The fragment holds a run (`#s=`), lessons (`#l=`) or a result code (`#r=`). A payload is changed
/// only if it then proves to be complete. Any other payload is returned as it is, for its parser to
/// reject.
///
/// # Errors
/// Fails if the text holds several links, or a readable link whose end is uncertain.
pub fn repair(text: &str) -> Result<Option<String>, Problem> {
    // Decode only the `#` of a personal link. Decoding all of it would also decode the student's
    // name, and cut the link at a space.
    let text = text.trim().replace(ENCODED_STUDENT, "#student");
    let mut text = text.replace("%23l=", "#l=");
    for _ in 0..MAX_ENCODINGS {
        for entity in AMPERSANDS {
            text = text.replace(entity, "&");
        }
    }
    // Look for a link with a payload first, undoing one layer of percent-encoding at a time.
    let mut plain = text.clone();
    for _ in 0..MAX_ENCODINGS {
        if let Some(link) = only(&encoded_links(&plain))? {
            return Ok(Some(link));
        }
        plain = decoded(&plain);
    }
    for _ in 0..MAX_ENCODINGS {
        // Otherwise look for a readable link, after unwrapping any redirects.
        text = text.split_inclusive(is_end).map(unwrapped).collect();
    }
    if is_bare_query(&text) {
        text.insert(0, '?');
    }
    only(&readable_links(&text)?)
}

/// Replaces a mail program's redirect by its target. `piece` is a word with the character that ends
/// it.
fn unwrapped(piece: &str) -> String {
    let (word, end) = piece.split_at(piece.trim_end_matches(is_end).len());
    redirect_target(word).map_or_else(|| piece.into(), |target| target + end)
}

/// Returns the readable link that a redirect holds in one of its parameters.
fn redirect_target(address: &str) -> Option<String> {
    let (_, query) = address.split_once('?')?;
    let is_target = |name: &str| REDIRECT_TARGETS.contains(&name);
    let first_name = query.split('=').next()?;
    if is_parameter(first_name) && !is_target(first_name) {
        return None;
    }
    let mut starts = query
        .match_indices("=http")
        .take(MAX_MARKS)
        .map(|found| found.0);
    let at = starts.find(|at| query[..*at].rsplit('&').next().is_some_and(is_target))?;
    let rest = &query[at + 1..];
    let value = rest.split('&').next()?;
    // If the target is not encoded, the following ampersands belong to it.
    let target = if value.contains('=') {
        rest.into()
    } else {
        decoded(value)
    };
    target.contains('?').then_some(target)
}

/// Returns whether a text is a query without its `?`, as opposed to a file name such as
/// `seed=3.yaml`.
fn is_bare_query(text: &str) -> bool {
    let has_extension = text
        .rsplit_once('.')
        .is_some_and(|(_, end)| end.starts_with(char::is_alphabetic) && !end.contains('='));
    text.split_once('=')
        .is_some_and(|(name, _)| is_parameter(name))
        && !text.contains(|character| is_end(character) || matches!(character, '?' | '/' | '\\'))
        && !has_extension
}

/// Returns the single link that `links` agree on, or fails if they differ. A link that is a prefix
/// of another counts as its shortened label.
fn only(links: &[String]) -> Result<Option<String>, Problem> {
    // Links with a payload are compared by their fragments alone.
    let run = |link: &str| link.find('#').map_or(link, |at| &link[at..]).to_owned();
    let longest = links
        .iter()
        .max_by_key(|link| (run(link).len(), link.len()));
    let is_same = |link: &String| {
        longest.is_some_and(|longest_link| {
            longest_link == link
                || longest_link.contains('#') && run(longest_link).starts_with(&run(link))
        })
    };
    if links.iter().all(is_same) {
        Ok(longest.cloned())
    } else {
        Err(Problem::new(
            "link",
            t!("the text holds several links: keep one"),
        ))
    }
}

/// Undoes one percent-encoding.
fn decoded(text: &str) -> String {
    // The parser of forms gives `&`, `=` and `+` a meaning, so they are escaped to pass through
    // unchanged.
    let escaped = text
        .replace('&', "%26")
        .replace('=', "%3D")
        .replace('+', "%2B");
    let mut pairs = form_urlencoded::parse(escaped.as_bytes());
    pairs
        .next()
        .map(|(text, _)| text.into())
        .unwrap_or_default()
}

/// Finds the links with a payload in a text, and repairs each.
fn encoded_links(text: &str) -> Vec<String> {
    let mut links = Vec::new();
    // A payload may stand alone.
    let bare = text.trim_start_matches(|c: char| !c.is_alphanumeric());
    if let Some(code) = bare.strip_prefix("1.").and_then(|rest| whole(rest, 's')) {
        links.push(format!("#s=1.{code}"));
    }
    let marks = text.match_indices(['#', '?', '&']);
    let marks = marks.filter_map(|(at, sign)| Some((at, sign, mark(sign, &text[at + 1..])?)));
    for (at, sign, (kind, rest)) in marks.take(MAX_MARKS) {
        let mut rest = rest.to_owned();
        let mut query = query_before(&text[..at]).to_owned();
        let word = rest.split(is_end).next().unwrap_or_default();
        // If the payload was itself a query parameter, the parameters after it are moved into the
        // query.
        if let Some((_, later_parameters)) = word.split_once('&')
            && sign != "#"
        {
            query = [
                query.as_str(),
                if query.is_empty() { "?" } else { "&" },
                later_parameters,
            ]
            .concat();
        }
        // A personal link to lessons names its student after the payload.
        let student = word.find("&student").filter(|_| kind == 'l');
        let student = student.map_or("", |at| &word[at..]).to_owned();
        for _ in 0..MAX_ENCODINGS {
            rest = decoded(&rest);
        }
        links.extend(code(&rest, kind).map(|code| format!("{query}#{kind}={code}{student}")));
    }
    links
}

fn is_end(sign: char) -> bool {
    sign.is_whitespace() || DELIMITERS.contains(&sign)
}

/// Parses a mark such as `#s=`, given its first character `sign` and the text after that. Returns
/// the mark's letter, and the text from the version digit on.
fn mark<'a>(sign: &str, text: &'a str) -> Option<(char, &'a str)> {
    let mut rest = after_gap(text).chars();
    let kind = rest.next()?.to_ascii_lowercase();
    if !(kind == 's' || sign == "#" && matches!(kind, 'l' | 'r')) {
        return None;
    }
    let rest = rest
        .as_str()
        .trim_start_matches(|c: char| c.is_whitespace() || c == '>');
    // Quoted-printable text writes `=` as `=3D`.
    let mut equals = ["=3D", "=", "%3D", "%3d", "%253D"].iter();
    Some((kind, equals.find_map(|equal| rest.strip_prefix(equal))?))
}

/// Returns the query in the last word of a text.
fn query_before(text: &str) -> &str {
    let word = if text.contains(char::is_whitespace) || text.contains(['<', '"', '[']) {
        text.rsplit(is_end).next().unwrap_or_default()
    } else {
        text
    };
    // The link may itself be a parameter of a mail filter's link.
    let wrapped = word.split_once("?url=http").or(word.split_once("?q=http"));
    let word = wrapped
        .map_or(word, |(_, target)| target)
        .trim_end_matches('\\');
    word.find('?').map_or("", |at| &word[at..])
}

/// Returns the code at the start of a text. The code is repaired if that makes it complete, and is
/// otherwise cut after its first piece.
fn code(text: &str, kind: char) -> Option<String> {
    let mut rest = after_gap(text).chars();
    let version = rest.next().filter(char::is_ascii_digit)?;
    let rest = after_gap(rest.as_str()).strip_prefix('.')?;
    let first_piece = || {
        rest.split(|c| !is_code_character(c))
            .next()
            .map(String::from)
    };
    let payload = whole(rest, kind).or_else(first_piece)?;
    Some(format!("{version}.{payload}"))
}

/// Returns the payload at the start of a text, if it proves to be complete.
fn whole(text: &str, kind: char) -> Option<String> {
    let pieces = pieces(text, 0);
    let data: String = pieces.iter().map(|piece| &text[piece.clone()]).collect();
    let stream = Stream::of(&data);
    stream.checked(&data).or_else(|| {
        let payload = stream.unchecked(&data, &pieces)?;
        let document = read_packed(&format!("1.{payload}")).ok()?;
        // Only runs that name no engine, or the first version, were written without a checksum.
        let engine = document["engine"].as_str().unwrap_or("0.1.0");
        (kind == 's' && engine == "0.1.0").then(|| payload.into())
    })
}

/// Finds the queries that name a run by its parameters. They have no checksum, so nothing is
/// guessed.
fn readable_links(text: &str) -> Result<Vec<String>, Problem> {
    let first_word = text.split(char::is_whitespace).next().unwrap_or_default();
    let is_address = first_word
        .trim_start_matches(char::is_alphabetic)
        .starts_with("://");
    let is_alone = first_word.starts_with('?') || is_address && first_word.contains('?');
    if is_alone && !text.contains(['\n', '\r']) {
        return Ok(Vec::from_iter(text.find('?').map(|at| alone(&text[at..]))));
    }
    let mut links = Vec::new();
    for (at, _) in text.match_indices('?').take(MAX_MARKS) {
        let (query, is_certain) = match enclosed(&text[..at], &text[at..]) {
            Some(query) if ends_in_free_text(query) => (query.replace('\\', ""), true),
            _ => in_prose(&text[at..]),
        };
        if is_run(&text[..at], &query) {
            if !is_certain {
                let message = t!(
                    "may continue on the next line: put it on a line of its own, with nothing below it"
                );
                return Err(Problem::new("link", message));
            }
            links.push(query);
        }
    }
    Ok(links)
}

/// Returns whether a query, preceded by the text `before`, names a run.
///
/// Other sites have parameters such as `n` too, so the query needs a distinctive parameter, or its
/// address must be that of a page. A request in a server's log is never a link.
fn is_run(before: &str, query: &str) -> bool {
    let mut words = before.rsplit(is_end);
    let address = words.next().unwrap_or_default();
    let pairs = query_of(query);
    let has = |test: fn(&str) -> bool| pairs.iter().any(|(name, _)| test(name));
    let address = address.to_ascii_lowercase();
    let file = match address.split_once("://") {
        Some((_, rest)) => rest.rsplit_once('/').map_or("", |(_, file)| file),
        None => address.rsplit('/').next().unwrap_or_default(),
    };
    let is_page = file.is_empty()
        || file.contains(".htm")
        || address.contains("quorumscope")
        || has(|name| matches!(name, "protocol" | "preset" | "behaviour" | "embed"));
    let is_logged = words
        .next()
        .is_some_and(|word| HTTP_METHODS.contains(&word));
    has(is_parameter) && is_page && !is_logged
}

/// Repairs a query that makes up the whole text, such as that of the page's address.
fn alone(query: &str) -> String {
    let has_pair = |part: &str| part.contains('=');
    let query = if has_pair(query) {
        query.to_owned()
    } else {
        decoded(query)
    };
    if ends_in_free_text(&query) {
        query
    } else {
        (query.trim_end_matches(PUNCTUATION).trim_end_matches("%3E")).into()
    }
}

/// Returns the name of a query's last parameter.
fn last_name(query: &str) -> &str {
    let last = query.rsplit('&').next().unwrap_or_default();
    let name = last.split('=').next().unwrap_or_default();
    name.trim_start_matches('?')
}

/// Whether a query's last parameter takes any text, under its own name or its label.
fn ends_in_free_text(query: &str) -> bool {
    let name = last_name(query);
    let is_free = |name: &str| {
        FREE_TEXTS
            .iter()
            .any(|free| free.eq_ignore_ascii_case(name))
    };
    let mut specs = quorumscope_systems::known().into_iter();
    is_free(name) || specs.any(|spec| names::parameter(name, spec).is_some_and(is_free))
}

/// Returns the query at the start of `text`, if markup shows where it ends. `before` is the
/// preceding text, which ends with the link's address.
fn enclosed<'a>(before: &str, text: &'a str) -> Option<&'a str> {
    let before = before.trim_end_matches(|character| !is_end(character));
    let mut enclosures = ENCLOSURES.iter();
    let (_, closing) = enclosures.find(|(opening, _)| before.ends_with(opening))?;
    let word = text.split(char::is_whitespace).next()?;
    // Markdown allows parentheses in pairs.
    let mut depth = 0_usize;
    for (at, character) in word.char_indices() {
        match character {
            '(' => depth += 1,
            ')' if depth > 0 => depth -= 1,
            _ if character == *closing => return Some(&word[..at]),
            _ => {}
        }
    }
    None
}

/// Strips the punctuation and emphasis of the surrounding sentence from the end of a query.
fn without_punctuation(query: &str) -> &str {
    // A caption is a sentence itself.
    if last_name(query).eq_ignore_ascii_case(CAPTION) && query.ends_with(['.', '!', '?']) {
        return query;
    }
    let bare = query.trim_end_matches(PUNCTUATION);
    bare.trim_end_matches(['*', '_', '\'', '?'])
}

/// Returns the query at the start of a text with its wrapped lines joined, and whether its end is
/// certain.
fn in_prose(mut text: &str) -> (String, bool) {
    let mut query = String::new();
    loop {
        let (word, rest) = text.split_at(text.find(is_end).unwrap_or(text.len()));
        query += word;
        text = after_gap(rest);
        let gap = &rest[..rest.len() - text.len()];
        let next = text.split(is_end).next().unwrap_or_default();
        // The query continues on the next line only if one line break follows, and the text around
        // it looks like parameters.
        let is_wrapped = gap.starts_with(char::is_whitespace) && gap.matches('\n').count() == 1;
        let continues =
            query.ends_with(['&', '=']) || next.contains(['&', '=']) && !next.contains('?');
        if !is_wrapped || next.is_empty() || !continues {
            // In Markdown's `[link](link)`, the label ends at its bracket.
            let query = if query.contains('[') {
                &query
            } else {
                query.trim_end_matches(']')
            };
            let bare = without_punctuation(query);
            // The end is uncertain if the next line could be the rest of a value, because it does
            // not begin with a capital.
            let may_go_on = next.starts_with(|c: char| !c.is_uppercase() && !c.is_whitespace());
            return (bare.replace('\\', ""), !(is_wrapped && may_go_on));
        }
    }
}
