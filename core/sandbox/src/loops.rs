//! Finds the line of a loop in which a program was interrupted.
//!
//! QuickJS records no position for a loop's head, so an interrupt there reports an earlier
//! statement. This module looks for the loop after that statement, using indentation as its guide.
//! A wrong guess affects only the reported line.

/// Returns the line of the loop that follows `line` in the same block, unless `line` is itself in a
/// loop.
pub(crate) fn following(text: &str, line: u32) -> Option<u32> {
    let lines: Vec<&str> = text.lines().collect();
    let (before, after) = lines.split_at_checked(line as usize)?;
    if ends_in_loop(before) {
        return None;
    }
    let depth = indentation(before.last()?)?;
    // A loop counts if it is nested in the reported line's block, or is indented no deeper than
    // that line.
    let mut in_own_block = true;
    for (number, line) in (line + 1..).zip(after) {
        let Some(indent) = indentation(line) else {
            continue;
        };
        if has_loop(line) && (in_own_block || indent <= depth) {
            return Some(number);
        }
        if indent == 0 && depth > 0 {
            break;
        }
        in_own_block &= indent > depth;
    }
    None
}

/// Returns whether the last of `lines` is the head of a loop or lies inside one, judging by
/// indentation.
fn ends_in_loop(lines: &[&str]) -> bool {
    let mut depth = usize::MAX;
    // Going upwards, each line with less indentation than all before it opens an enclosing block.
    lines.iter().rev().any(|line| match indentation(line) {
        Some(indent) if indent < depth => {
            depth = indent;
            has_loop(line)
        }
        _ => false,
    })
}

/// Returns the indentation of a line, or `None` for a blank line.
fn indentation(line: &str) -> Option<usize> {
    line.bytes().position(|byte| !byte.is_ascii_whitespace())
}

fn has_loop(line: &str) -> bool {
    let code = line.split("//").next().unwrap_or_default();
    code.split_inclusive(['(', '{'])
        .filter_map(|part| part.strip_suffix(['(', '{']))
        .any(|part| {
            let word = part.trim_end().rsplit([' ', '\t', ';', '}']).next();
            matches!(word, Some("for" | "while" | "do"))
        })
}
