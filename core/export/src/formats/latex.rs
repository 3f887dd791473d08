//! Escapes text for the TikZ exports.
//!
//! Titles and labels may come from users, so none of their LaTeX is passed through. Special
//! characters are escaped, and simple formulas are parsed and written anew. Only the commands that
//! this module names can therefore reach a file.

mod symbols;

use super::exam::drawing::Anchor;
use quorumscope_engine::t;
use std::collections::BTreeSet;

const OTHER_SCRIPTS: &str = "% This has characters that pdflatex lacks. Use lualatex or xelatex, with a \
    font that has them:\n% \\usepackage{fontspec}\\setsansfont{Noto Sans}\n";

/// Ends the picture and the document. If pdflatex lacks some of its characters, a comment with
/// advice is put at the top.
pub(crate) fn document(tex: &str) -> String {
    let advice = warning(tex).map_or("", |_| OTHER_SCRIPTS);
    format!("{advice}{tex}\\end{{tikzpicture}}\n\\end{{document}}\n")
}

/// Returns a warning that names the characters of a document that pdflatex cannot typeset, if there
/// are any.
pub(crate) fn warning(tex: &str) -> Option<String> {
    /// The maximum number of characters that are listed.
    const MOST: usize = 8;
    let lines = tex.lines().filter(|line| !line.starts_with('%'));
    let lacking = lines
        .flat_map(str::chars)
        .filter(|letter| !symbols::is_known(*letter));
    let lacking = BTreeSet::from_iter(lacking);
    let name = |letter: &char| format!("{letter} (U+{:04X})", u32::from(*letter));
    let mut names = Vec::from_iter(lacking.iter().take(MOST).map(name));
    names.extend((lacking.len() > MOST).then(|| "…".into()));
    (!names.is_empty()).then(|| {
        t!(
            "pdflatex cannot typeset {name}: use lualatex or xelatex, as the first lines of the file say",
            name = names.join(", ")
        )
    })
}

/// Returns the TikZ name of an anchor.
pub(crate) const fn anchor(anchor: Anchor) -> &'static str {
    match anchor {
        Anchor::Start => "base west",
        Anchor::Middle => "base",
        Anchor::End => "base east",
    }
}

/// Escapes TeX's special characters, and translates symbols and simple formulas such as `$P_1$`.
pub(crate) fn escape(text: &str) -> String {
    let mut tex = String::with_capacity(text.len());
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        if letter == '$'
            && let Some((source, rest)) = letters.as_str().split_once('$')
            && let Some(formula) = formula(source)
        {
            tex.extend(["\\ensuremath{", &formula, "}"]);
            letters = rest.chars();
            continue;
        }
        match letter {
            '#' | '$' | '%' | '&' | '_' | '{' | '}' => tex.extend(['\\', letter]),
            '\\' => tex.push_str("\\textbackslash{}"),
            '~' => tex.push_str("\\textasciitilde{}"),
            '^' => tex.push_str("\\textasciicircum{}"),
            '<' => tex.push_str("\\textless{}"),
            '>' => tex.push_str("\\textgreater{}"),
            '|' => tex.push_str("\\textbar{}"),
            // The default text font has curly quotes in these places.
            '"' => tex.push_str("\\texttt{\\char34}"),
            '\'' if letters.as_str().starts_with('\'') => tex.push_str("'\\/"),
            '`' => tex.push_str("\\textasciigrave{}"),
            // Two in a row would form a ligature.
            '-' | ',' if letters.as_str().starts_with(letter) => tex.extend([letter, '\\', '/']),
            _ if letter.is_control() || letter.is_whitespace() => tex.push(' '),
            _ => match symbols::in_text(letter) {
                Some(command) => tex.push_str(&command),
                None => tex.push(letter),
            },
        }
    }
    tex
}

/// Parses a formula of letters, digits, known symbols, subscripts and superscripts, and writes it
/// anew. Returns `None` for anything else, such as the text between two amounts of money.
fn formula(source: &str) -> Option<String> {
    let is_variable =
        source.len() == 1 && source.starts_with(|character: char| character.is_ascii_alphabetic());
    if !is_variable && !source.contains(['_', '^', '\\']) || source.trim() != source {
        return None;
    }
    let mut tex = String::new();
    let mut rest = source;
    while !rest.is_empty() {
        let Some(script) = rest.strip_prefix(['_', '^']) else {
            rest = token(rest, &mut tex)?;
            continue;
        };
        // Each script gets its own empty base, so that a double subscript or superscript is not an
        // error.
        tex.extend(["{}", &rest[..1], "{"]);
        rest = match script.strip_prefix('{') {
            Some(group) => {
                let (mut inner, after) = group.split_once('}')?;
                while !inner.is_empty() {
                    inner = token(inner, &mut tex)?;
                }
                after
            }
            None => token(script, &mut tex)?,
        };
        tex.push('}');
    }
    Some(tex)
}

/// Writes the first character or command of a formula, and returns the rest.
fn token<'a>(source: &'a str, tex: &mut String) -> Option<&'a str> {
    if let Some(command) = source.strip_prefix('\\') {
        let rest = command.trim_start_matches(|character: char| character.is_ascii_alphabetic());
        let name = symbols::command(&command[..command.len() - rest.len()])?;
        tex.extend(["\\", name, " "]);
        return Some(rest);
    }
    let first = source.chars().next()?;
    match first {
        '\'' => tex.push_str("{}'"),
        _ if first.is_ascii_alphanumeric() || " +-=<>,.:;()[]/*|".contains(first) => {
            tex.push(first);
        }
        _ => tex.extend(["\\", symbols::in_math(first)?, " "]),
    }
    Some(&source[first.len_utf8()..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_and_hyphens_stay_as_typed() {
        assert_eq!(
            escape("\"a --b c-d ?`"),
            r"\texttt{\char34}a -\/-b c-d ?\textasciigrave{}"
        );
    }

    #[test]
    fn common_symbols_are_translated_and_others_get_a_warning() {
        assert_eq!(escape("P₁"), r"P\textsubscript{1}");
        assert_eq!(escape("α≤"), r"\ensuremath{\alpha}\ensuremath{\leq}");
        assert_eq!(escape("$P_1$"), r"\ensuremath{P{}_{1}}");
        assert_eq!(escape(r"$a^{i+1}\le b$"), r"\ensuremath{a{}^{i+1}\leq  b}");
        assert_eq!(warning(&escape("P₁ α ≤ → ≠ µ μ x² é Łódź ą … –")), None);
        assert!(warning(&escape("服 ⌘")).is_some_and(|text| text.contains("⌘ (U+2318), 服")));
    }

    #[test]
    fn all_else_between_dollar_signs_stays_text() {
        for text in [
            r"$\input{x}$",
            r"$a_{\input}$",
            r"$^^5cinput$",
            r"$a_{b$",
            r"$a_}$",
            r"$a_%$",
            r"$a\\b$",
            "$a_$",
            "$5 or $6",
        ] {
            let tex = escape(text);
            assert!(tex.starts_with(r"\$") && !tex.contains(r"\input"), "{tex}");
            assert!(!tex.contains("ensuremath") && !tex.contains('^'), "{tex}");
        }
    }
}
