//! Rewrites common LaTeX that the typesetting library lacks or would typeset wrongly.
//!
//! [`formula`] replaces commands before the library parses a formula. [`text`] then resolves the
//! escapes inside texts and operator names, which the library would print literally.

/// A stand-in for a no-break space, which the library would double. Unicode reserves this character
/// for internal use.
pub(super) const SPACE: &str = "\u{fdd0}";

/// Splits the text after a backslash into the command's name and the rest. A name is a sequence of
/// letters, or one other character.
fn split_name(text: &str) -> (&str, &str) {
    let letters = text.bytes().take_while(u8::is_ascii_alphabetic).count();
    // Without any letters, the name is the first character.
    text.split_at(letters.max(text.chars().next().map_or(0, char::len_utf8)))
}

/// Returns the names of the commands in a formula, without their backslashes.
pub(super) fn commands(mut latex: &str) -> impl Iterator<Item = &str> + Clone {
    std::iter::from_fn(move || {
        let (name, rest) = split_name(latex.split_once('\\')?.1);
        latex = rest;
        Some(name)
    })
}

/// Splits off a leading group in braces, and returns its content and the rest.
pub(super) fn split_group(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start().strip_prefix('{')?;
    let mut depth = 0_usize;
    let mut is_escaped = false;
    for (offset, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => {}
            b'{' => depth += 1,
            b'}' if depth == 0 => return Some((&text[..offset], &text[offset + 1..])),
            b'}' => depth -= 1,
            _ => {}
        }
        is_escaped = !is_escaped && byte == b'\\';
    }
    None
}

/// Rewrites a formula to use only commands that the library has. Boxes, small capitals and equation
/// numbers are dropped.
pub(super) fn formula(mut latex: &str) -> String {
    let mut result = String::new();
    while let Some((before, command)) = latex.split_once('\\') {
        let (name, rest) = split_name(command);
        let starred = rest.strip_prefix('*');
        result += before;
        latex = rest;
        match (name, split_group(starred.unwrap_or(rest))) {
            ("tag" | "label", Some((_, rest))) => {
                result.push(' ');
                latex = rest;
            }
            ("nonumber" | "notag" | "boxed", _) => result.push(' '),
            ("mbox" | "hbox" | "fbox" | "textsc" | "textnormal", _) => result += "\\text",
            ("mod", _) => result += "\\quad\\bmod",
            ("operatorname", Some((operator, rest))) if starred.is_some() => {
                result.extend(["\\operatorname{", operator, "}"]);
                if !rest.trim_start().starts_with("\\limits") {
                    result += "\\limits ";
                }
                latex = rest;
            }
            ("begin", Some(("array", rest))) => {
                // Copy the array's column specification without its white space.
                result += "\\begin{array}";
                latex = rest;
                if let Some((columns, rest)) = split_group(rest) {
                    result.push('{');
                    result.extend(columns.split_whitespace());
                    result.push('}');
                    latex = rest;
                }
            }
            _ => result.extend(["\\", name]),
        }
    }
    result + latex
}

/// Resolves the escapes and braces in a text or an operator's name, which the library would take
/// literally.
///
/// # Errors
/// Returns the command or sign that cannot be typeset there.
pub(super) fn text(source: &str) -> Result<String, String> {
    // The library's own spelling of a space.
    if source == "&nbsp;" {
        return Ok(SPACE.into());
    }
    let mut result = String::new();
    let mut rest = source;
    while let Some(offset) = rest.find(['\\', '~', '{', '}', '$']) {
        result += &rest[..offset];
        let sign = &rest[offset..=offset];
        rest = &rest[offset + 1..];
        match sign {
            "\\" => {
                let (name, after) = split_name(rest);
                rest = after;
                result += match name {
                    "_" | "%" | "&" | "#" | "$" | "{" | "}" => name,
                    " " | "," | ":" | ";" => SPACE,
                    _ => return Err(["\\", name].concat()),
                };
            }
            "~" => result += SPACE,
            "$" => return Err(sign.into()),
            _ => {}
        }
    }
    Ok(result + rest)
}
