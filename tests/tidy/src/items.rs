//! Divides formatted Rust and JavaScript into top-level items, by their indentation.

/// The keywords with which an item can begin. The item's name is its first word that is not in this
/// list.
const KEYWORDS: [&str; 20] = [
    "async",
    "const",
    "crate",
    "enum",
    "export",
    "fn",
    "for",
    "function",
    "impl",
    "import",
    "let",
    "macro_rules",
    "mod",
    "pub",
    "static",
    "struct",
    "super",
    "test",
    "trait",
    "use",
];

/// A function, constant or statement of a file, or of an inline module.
#[derive(Default)]
pub struct Item<'a> {
    /// The name of the function, constant or module that the item defines.
    pub name: Option<&'a str>,
    /// Whether the item is under `#[cfg(test)]`.
    pub is_test: bool,
    /// The item's lines without comments, each with its number.
    pub lines: Vec<(usize, &'a str)>,
}

impl Item<'_> {
    /// Returns whether the item defines a constant or a static.
    pub fn is_constant(&self) -> bool {
        self.name
            .is_some_and(|name| name.starts_with(char::is_uppercase))
    }
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| !c.is_alphanumeric() && c != '_')
}

fn defined_name(line: &str) -> Option<&str> {
    let mut defines = false;
    for word in words(line).filter(|word| !word.is_empty()) {
        if !KEYWORDS.contains(&word) || word == "for" || word == "test" {
            return defines.then_some(word);
        }
        defines |= ["const", "fn", "function", "let", "mod", "static"].contains(&word);
    }
    None
}

/// Returns the items of a file, in order.
pub fn items(text: &str) -> Vec<Item<'_>> {
    let mut all = Vec::new();
    let mut current = Item::default();
    // Inside an inline module, `module` says whether that module is for tests.
    let mut module = None;
    let mut next_is_test = false;
    for (number, whole) in (1..).zip(text.lines()) {
        module = module.filter(|_| whole != "}");
        let line = module.and(whole.strip_prefix("    ")).unwrap_or(whole);
        next_is_test |= [
            "#[cfg(test)]",
            "#[cfg(all(test,",
            "#[cfg(any(test, feature = \"testing\"))]",
        ]
        .iter()
        .any(|attribute| line.starts_with(attribute));
        if words(line)
            .next()
            .is_some_and(|word| KEYWORDS.contains(&word))
        {
            all.push(std::mem::take(&mut current));
            current.name = defined_name(line);
            current.is_test = std::mem::take(&mut next_is_test) || module == Some(true);
            if line.ends_with('{') && words(line).any(|word| word == "mod") {
                module = Some(current.is_test);
            }
        }
        if !["//", "/*", "* "]
            .iter()
            .any(|marker| line.trim_start().starts_with(marker))
        {
            current.lines.push((number, line));
        }
    }
    all.push(current);
    all
}
