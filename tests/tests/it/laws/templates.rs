//! Reads the sentence templates from the source code, and finds the template behind a given
//! sentence.

use quorumscope_tests::files::sources;

/// The paths of the code that words reasons and stories. Each sentence there is a template.
const WORDING: &[&str] = &[
    "core/explain/src/outcome",
    "core/engine/src/outcome",
    "core/bft/src/outcome",
];
/// The path of the code that words the cells of the failure table. Each text there is a template.
const CELLS: &str = "web/model/src/failure_table/verdict.rs";

/// The name that is reported in place of a file for a cue, which is part of a system's declaration.
pub(super) const CUES: &str = "the cues";

/// The name that is reported in place of a file for a behaviour's sentence.
pub(super) const MISDEEDS: &str = "the behaviours";

/// The name that is reported in place of a file for a cue's summary, which appears in endings.
pub(super) const SUMMARIES: &str = "the summaries";

/// Only digits can fill these fields, which keeps a match from taking words for them.
const NUMBERS: &[&str] = &[
    "count", "n", "quorum", "asked", "round", "slot", "more", "fewer", "open", "outages", "failed",
    "links", "number",
];

/// The values of a sentence's fields, by their names in lower case.
pub(super) type Fields = Vec<(String, String)>;

#[derive(Clone, Debug)]
enum Piece {
    Text(String),
    Field(String),
    /// A singular that stands for the number 1, such as "once".
    One(String),
}

/// A sentence in the source code, or a phrase of a cell.
#[derive(Debug)]
pub(super) struct Template {
    pub(super) text: String,
    pub(super) file: String,
    /// The pieces of each variant. There is a variant for each choice of plural forms and optional
    /// parts.
    variants: Vec<Vec<Piece>>,
    /// The longest words that every variant has. Most sentences lack them, which spares the search.
    fixed_words: String,
}

impl Template {
    fn new(text: &str, file: &str) -> Self {
        Self {
            text: text.into(),
            file: file.into(),
            variants: variants(text),
            fixed_words: fixed_words(text),
        }
    }

    /// Matches a sentence against this template. Returns how many letters come from the template
    /// itself, and the values of its fields.
    fn read(&self, sentence: &str) -> Option<(usize, Fields)> {
        sentence.contains(&self.fixed_words).then_some(())?;
        let matches = self.variants.iter().filter_map(|pieces| {
            let fields = fill(pieces, sentence, true)?;
            let filled: usize = fields.iter().map(|(_, value)| value.len()).sum();
            Some((sentence.len().saturating_sub(filled), fields))
        });
        matches.max_by_key(|(own, _)| *own)
    }
}

pub(super) fn all() -> Vec<Template> {
    let mut files = sources(WORDING);
    files.extend(
        sources(&["core/systems"])
            .into_iter()
            .filter(|source| source.path.contains("/src/outcome")),
    );
    files.extend(sources(&[CELLS]));
    let mut all: Vec<Template> = Vec::new();
    for file in files {
        let code = Vec::from_iter(file.code()).join("\n");
        for (literal, is_marked) in literals(&code) {
            let is_phrase = is_marked && file.path == CELLS;
            let is_sentence = literal.ends_with('.') && literal.contains(' ');
            for text in sentences(&literal) {
                if (is_phrase || is_sentence) && all.iter().all(|known| known.text != text) {
                    all.push(Template::new(text, &file.path));
                }
            }
        }
        for (literal, _) in literals(&code) {
            let is_frame = literal.ends_with(", {what}") || literal.ends_with(": {some}");
            assert!(
                !is_frame,
                "{}: a sentence ends in another: {literal}",
                file.path
            );
        }
    }
    let cues = quorumscope_systems::ALL
        .iter()
        .flat_map(|system| system.vocabulary.cues);
    let summaries = cues.clone().filter(|cue| !cue.summary.is_empty());
    all.extend(summaries.map(|cue| Template::new(cue.summary, SUMMARIES)));
    let texts = cues.flat_map(|cue| {
        [
            cue.waits,
            cue.waits_for_more,
            cue.caption,
            cue.again,
            cue.means,
        ]
    });
    let systems = quorumscope_systems::ALL.iter();
    for behaviour in systems.flat_map(|system| system.spec.behaviours) {
        assert!(!behaviour.misdeed.is_empty(), "{}", behaviour.name);
        if all.iter().all(|known| known.text != behaviour.misdeed) {
            all.push(Template::new(behaviour.misdeed, MISDEEDS));
        }
    }
    for text in texts.flat_map(sentences) {
        if all.iter().all(|known| known.text != text) {
            all.push(Template::new(text, CUES));
        }
    }
    all
}

/// Returns the template that accounts for most of a sentence. The best match is needed, because a
/// template that begins with a field also matches a sentence of which it is only the end.
pub(super) fn find<'a>(
    all: impl Iterator<Item = &'a Template>,
    sentence: &str,
) -> Option<(&'a Template, Fields)> {
    let matches = all.filter_map(|template| Some((template, template.read(sentence)?)));
    let (template, (_, fields)) =
        matches.max_by_key(|(template, (own, _))| (!template.text.starts_with('{'), *own))?;
    Some((template, fields))
}

/// Splits a text into sentences, with their full stops.
pub(super) fn sentences(text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    let mut start = 0;
    for (stop, _) in text.match_indices(". ") {
        if !["Max", "Min"]
            .iter()
            .any(|short| text[..stop].ends_with(short))
        {
            all.push(&text[start..=stop]);
            start = stop + 2;
        }
    }
    all.push(&text[start..]);
    all.retain(|sentence| !sentence.is_empty());
    all
}

/// Returns the string literals of some code, and whether each is marked for translation.
fn literals(code: &str) -> Vec<(String, bool)> {
    let parts = Vec::from_iter(code.split('"'));
    let unbroken = |literal: &str| {
        String::from_iter(literal.split("\\\n").enumerate().map(|(index, line)| {
            if index == 0 { line } else { line.trim_start() }
        }))
    };
    let is_marked = |before: &str| {
        let before = before.trim_end();
        before.ends_with("text!(") || before.ends_with("t!(") && !before.ends_with("format!(")
    };
    let pairs = parts.as_chunks::<2>().0.iter();
    Vec::from_iter(pairs.map(|pair| (unbroken(pair[1]), is_marked(pair[0]))))
}

/// Returns the longest text outside all fields and optional parts. The first letter is left out,
/// since a sentence may have it in either case.
fn fixed_words(template: &str) -> String {
    let mut depth = 0;
    let mut texts = vec![String::new()];
    for (index, letter) in template.char_indices() {
        match letter {
            '{' | '[' => depth += 1,
            '}' | ']' => {
                depth -= 1;
                texts.push(String::new());
            }
            _ if depth == 0 && index > 0 => texts.last_mut().unwrap().push(letter),
            _ => {}
        }
    }
    texts.into_iter().max_by_key(String::len).unwrap()
}

fn variants(template: &str) -> Vec<Vec<Piece>> {
    let Some(start) = template.find(['{', '[']) else {
        return vec![vec![Piece::Text(template.into())]];
    };
    let (before, rest) = template.split_at(start);
    let is_optional = rest.starts_with('[');
    let (inner, after) = rest[1..]
        .split_once(if is_optional { ']' } else { '}' })
        .unwrap();
    let choices = match inner.split_once(':') {
        _ if is_optional => [variants(inner), vec![Vec::new()]].concat(),
        Some((name, forms)) => {
            Vec::from_iter(forms.split('|').map(|form| plural(name, form, forms)))
        }
        None if inner.starts_with('?') => vec![Vec::new()],
        None => match inner.split_once('|') {
            Some((name, fallback)) => vec![
                vec![Piece::Field(name.to_lowercase())],
                vec![Piece::Text(fallback.into())],
            ],
            None => vec![vec![Piece::Field(inner.to_lowercase())]],
        },
    };
    let mut all = Vec::new();
    for tail in variants(after) {
        for choice in &choices {
            all.push([&[Piece::Text(before.into())], &choice[..], &tail].concat());
        }
    }
    all
}

fn plural(name: &str, form: &str, all_forms: &str) -> Vec<Piece> {
    let text = |text: &str| Piece::Text(text.into());
    match form.split_once('#') {
        Some((before, after)) => vec![text(before), Piece::Field(name.into()), text(after)],
        None if all_forms.contains('#') => vec![text(form), Piece::One(name.into())],
        None => vec![text(form)],
    }
}

/// Returns the shortest field values with which some pieces give a text. The text's first letter
/// may have either case.
fn fill(pieces: &[Piece], text: &str, is_start: bool) -> Option<Fields> {
    let Some((piece, rest)) = pieces.split_first() else {
        return text.is_empty().then(Fields::new);
    };
    let with = |name: &str, value: &str, mut fields: Fields| {
        fields.insert(0, (name.into(), value.into()));
        fields
    };
    match piece {
        Piece::Text(own) if own.is_empty() => fill(rest, text, is_start),
        Piece::Text(own) => {
            let (head, tail) = text.split_at_checked(own.len())?;
            (head == own || is_start && head.eq_ignore_ascii_case(own)).then_some(())?;
            fill(rest, tail, false)
        }
        Piece::One(name) => Some(with(name, "1", fill(rest, text, is_start)?)),
        Piece::Field(name) => {
            // Most templates end here, which spares the search below.
            let is_absent =
                |later: &Piece| matches!(later, Piece::Text(own) if !text.contains(own.as_str()));
            (!rest.iter().any(is_absent)).then_some(())?;
            let longest = if NUMBERS.contains(&name.as_str()) {
                text.find(|letter: char| !letter.is_ascii_digit())
                    .unwrap_or(text.len())
            } else {
                text.len()
            };
            (1..=longest).find_map(|length| {
                let (value, tail) = text.split_at_checked(length)?;
                Some(with(name, value, fill(rest, tail, false)?))
            })
        }
    }
}
