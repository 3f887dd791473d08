//! Rewrites usual LaTeX that the library lacks or would typeset wrongly.

/// Stands for a no-break space, which the library would double; Unicode reserves it for internal
/// use.
pub(super) const SPACE: &str = "\u{fdd0}";

/// Splits off the name of a command from the text after its backslash: letters, or one other
/// character.
fn split_name(text: &str) -> (&str, &str) {
    let letters = text.bytes().take_while(u8::is_ascii_alphabetic).count();
    text.split_at(letters.max(text.chars().next().map_or(0, char::len_utf8)))
}

/// The names of the commands in a formula.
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

/// A formula without boxes, small capitals and equation numbers, in commands that the library has.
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

/// The characters of a text or of an operator's name, which the library takes literally.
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
