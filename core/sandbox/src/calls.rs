//! Guesses which function was called when QuickJS says only "not a function".
//!
//! QuickJS reports the position of the last name that it evaluated, which may be an argument. So
//! the failed call is either the one that this name begins, or a call around it. The search looks
//! at brackets and does not parse the code, which is enough because it affects only the error's
//! text.

/// Words that precede a bracket without a call, and the functions that every program has.
const NEVER_MISSING: &str = "if for while switch catch return await throw typeof in of \
    node.on node.send node.reply node.rpc node.show node.disk.get node.disk.set \
    console.log console.error JSON.stringify JSON.parse setTimeout setInterval String Number";
const MAX_CANDIDATES: usize = 3;

/// Returns the names that may have been called at a line and column, both counted from 1. The
/// innermost call comes first.
pub(crate) fn candidates(text: &str, line: u32, column: usize) -> Vec<String> {
    // Convert the line and the column to an index among the characters.
    let earlier = text.split_inclusive('\n').take(line as usize - 1);
    let start = earlier.flat_map(str::chars).count() + column.saturating_sub(1);
    let source: Vec<char> = text.chars().collect();
    let code = without_literals(&source);
    if start >= code.len() {
        return Vec::new();
    }
    let brackets = own_bracket(&code, start).into_iter();
    brackets
        .chain(enclosing_brackets(&code[..start]))
        .map(|bracket| {
            let callee = &source[callee_start(&code[..bracket])..bracket];
            let callee = String::from_iter(callee);
            // The callee may span several lines, so join them and drop their comments.
            let lines = callee.lines().filter_map(|line| line.split("//").next());
            let name = String::from_iter(lines.map(str::trim));
            name.trim_matches(['.', '?']).to_owned()
        })
        .filter(|name| !name.is_empty() && !NEVER_MISSING.split(' ').any(|part| part == name))
        .take(MAX_CANDIDATES)
        .collect()
}

/// Returns the text with spaces in place of its line comments, and of each string after its opening
/// quote.
fn without_literals(source: &[char]) -> Vec<char> {
    let mut code = source.to_vec();
    // Inside a string or a comment, this holds the character that ends it. Only a template literal
    // continues past a line break.
    let mut terminator = None;
    let mut is_escaped = false;
    for (index, &character) in source.iter().enumerate() {
        match (terminator, character) {
            (None, '"' | '\'' | '`') => {
                terminator = Some(character);
                continue;
            }
            (None, '/') if source.get(index + 1) == Some(&'/') => terminator = Some('\n'),
            (None, _) => continue,
            (Some('`'), '\n') => {}
            _ if character == '\n' || terminator == Some(character) && !is_escaped => {
                terminator = None;
            }
            _ => {}
        }
        is_escaped = character == '\\' && !is_escaped;
        code[index] = ' ';
    }
    code
}

fn is_name(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | '$')
}

/// Returns the position of the opening bracket of the call that the name at `start` begins, if it
/// begins one.
fn own_bracket(code: &[char], start: usize) -> Option<usize> {
    let is_callee =
        |character: char| is_name(character) || matches!(character, '.' | '?' | '[' | ']' | ' ');
    (start..code.len())
        .find(|&index| !is_callee(code[index]))
        .filter(|&index| code[index] == '(')
}

/// Returns the positions of the round brackets that are open at the end of `code`, within its last
/// statement.
fn enclosing_brackets(code: &[char]) -> Vec<usize> {
    let mut open_brackets = Vec::new();
    let mut depth = 0;
    let mut is_last_argument = true;
    for (index, character) in code.iter().enumerate().rev() {
        let before = || {
            code[..index]
                .iter()
                .rfind(|earlier| !earlier.is_whitespace())
        };
        // Scan backwards and skip balanced brackets. Stop at a semicolon, or at the start of a
        // block or of an arrow function's body.
        match character {
            ')' | ']' | '}' => depth += 1,
            '(' | '[' | '{' if depth > 0 => depth -= 1,
            _ if depth > 0 => {}
            ';' => break,
            '{' if matches!(before(), Some(')' | '>')) => break,
            '>' if is_last_argument && before() == Some(&'=') => break,
            ',' => is_last_argument = false,
            '(' | '[' | '{' => {
                open_brackets.extend((*character == '(').then_some(index));
                is_last_argument = true;
            }
            _ => {}
        }
    }
    open_brackets
}

/// Returns where the chain of names and indices at the end of `code` starts, as in `peers[0].send`.
fn callee_start(code: &[char]) -> usize {
    let mut start = code.len();
    let mut depth = 0;
    for (index, &character) in code.iter().enumerate().rev() {
        match character {
            ']' => depth += 1,
            '[' if depth > 0 => depth -= 1,
            _ if depth > 0 || is_name(character) || character == '.' => {}
            '?' if code.get(index + 1) == Some(&'.') => {}
            _ if character.is_whitespace() && code.get(start).is_none_or(|code| *code == '.') => {
                continue;
            }
            _ => break,
        }
        start = index;
    }
    start
}
