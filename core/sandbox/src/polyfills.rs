//! Chooses the polyfills that a program gets: the globals and modules of Node.js that QuickJS lacks.
//!
//! The choice depends only on the program's text, so a page can download them before the run. They
//! run once, while the program is compiled, and so cost no server any ticks. The crate
//! `quorumscope-quickjs` joins their files into one text.

use std::cell::OnceCell;
use std::rc::Rc;

use crate::{Failure, FailureKind, host, shortage};

/// What precedes the name of each file in the joined text.
const SEPARATOR: &str = "\n//// ";

/// The polyfills, one on each line: a name, followed by the triggers that ask for it. A trigger is
/// a word in the program or, after a colon, the name of a module in quotes.
const TRIGGERS: &str = "abort AbortController AbortSignal
assert :assert
buffer :buffer Buffer
clone structuredClone
collation localeCompare
crypto crypto
events :events
fs :fs
handles unref ref hasRef refresh
hashes createHash createHmac subtle timingSafeEqual
path :path
text TextEncoder TextDecoder
timers :timers
util :util";

thread_local! {
    static JOINED: OnceCell<Rc<str>> = const { OnceCell::new() };
}

/// Returns whether a file of a program asks for polyfills that the page has yet to download.
#[must_use]
pub fn lacks_polyfills(source: &str) -> bool {
    cfg!(target_arch = "wasm32") && wanted(source).next().is_some() && joined().is_none()
}

/// Returns the polyfills that a file of a program asks for.
fn wanted(source: &str) -> impl Iterator<Item = &'static str> {
    TRIGGERS.split('\n').filter_map(move |line| {
        let mut words = line.split(' ');
        let name = words.next()?;
        words.any(|word| mentions(source, word)).then_some(name)
    })
}

fn mentions(source: &str, trigger: &str) -> bool {
    let word = trigger.trim_start_matches(':');
    let is_name = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'$';
    let byte = |index: usize| source.as_bytes().get(index).copied().unwrap_or(b' ');
    source.match_indices(word).any(|(start, _)| {
        // At the start of the text the index wraps around, and so reads as a space.
        let before = byte(start.wrapping_sub(1));
        let after = byte(start + word.len());
        // A plain trigger must be a whole word. A module's name must stand in quotes, possibly
        // after `node:` or before a slash.
        if word.len() == trigger.len() {
            !is_name(before) && !is_name(after)
        } else {
            b"'\"`:".contains(&before) && b"'\"`/".contains(&after)
        }
    })
}

fn joined() -> Option<Rc<str>> {
    JOINED.with(|cached| {
        if cached.get().is_none() {
            let text = host::current().ok()?.polyfills()?;
            return Some(Rc::clone(cached.get_or_init(|| text)));
        }
        cached.get().cloned()
    })
}

/// Returns the name and text of each polyfill file that a program needs. Each file comes after the
/// files that it requires.
pub(crate) fn files_for(program: &[(String, String)]) -> Result<Vec<(String, String)>, Failure> {
    let names = program.iter().flat_map(|(_, source)| wanted(source));
    let names: Vec<String> = names.map(|name| format!("./{name}.cjs")).collect();
    if names.is_empty() {
        return Ok(Vec::new());
    }
    let joined = joined().ok_or_else(unavailable)?;
    let polyfill_files = joined.split(SEPARATOR).skip(1);
    let polyfill_files: Vec<_> = polyfill_files
        .filter_map(|file| file.split_once('\n'))
        .collect();
    // Go backwards, so that each file is visited after all files that may require it.
    let mut chosen: Vec<(String, String)> = Vec::new();
    for &(name, text) in polyfill_files.iter().rev() {
        let calls = [format!("require('{name}')"), format!("require(\"{name}\")")];
        let requires = |(_, text): &(_, String)| calls.iter().any(|call| text.contains(call));
        if names.iter().any(|wanted| wanted == name) || chosen.iter().any(requires) {
            chosen.insert(0, (name.into(), text.into()));
        }
    }
    Ok(chosen)
}

fn unavailable() -> Failure {
    if cfg!(target_arch = "wasm32") {
        return Failure {
            message: "The modules of Node.js that this program uses could not be loaded, which is not an error of the program. Reload the page.".into(),
            ..shortage::report()
        };
    }
    Failure::new(
        FailureKind::Exception,
        "This build lacks the modules of Node.js that the program uses. Download a release, or install Node.js with npm and build again: repeat `cargo install` with `--force`, and in a clone run `cargo clean` first.",
    )
}
