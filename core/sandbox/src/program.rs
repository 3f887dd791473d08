//! Holds a program's source and limits, caches its compiled image, and maps stack traces back to
//! its files.

use std::cell::RefCell;
use std::rc::Rc;

use crate::engine::Image;
use crate::sandbox::Sandbox;
use crate::{Failure, FailureKind, calls, loops};

const CACHED_PROGRAMS: usize = 4;
/// The length of `MODULE_HEADER` in `runtime/modules.js`, which precedes the first line of a file.
const HEADER_COLUMNS: usize = 61;

type Compiled = Result<Rc<Image>, Failure>;

thread_local! {
    static CACHE: RefCell<Vec<(Program, Compiled)>> = const { RefCell::new(Vec::new()) };
}

/// The resources of each server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of ticks in one step, in millions.
    pub million_ticks: u32,
    /// The maximum memory, in megabytes.
    pub memory_mb: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            million_ticks: 10,
            memory_mb: 16,
        }
    }
}

/// JavaScript modules with their limits. Clones share the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    pub(crate) main: Rc<str>,
    /// The file that a start runs: the main file, or a traitor's file, which may load the main
    /// file.
    pub(crate) entry: Rc<str>,
    pub(crate) files: Rc<[(String, String)]>,
    pub(crate) limits: Limits,
}

impl Program {
    /// Creates a program from `files`, each a name and a text. The program is compiled when it
    /// first starts.
    #[must_use]
    pub fn new(main: &str, files: &[(String, String)], limits: Limits) -> Self {
        Self {
            main: main.into(),
            entry: main.into(),
            files: files.into(),
            limits,
        }
    }

    /// Returns the same program, but with `file` as the file that a start runs. If `file` loads the
    /// main file, the main file still counts as the main module, so that it starts as usual.
    #[must_use]
    pub fn starting_at(self, file: &str) -> Self {
        Self {
            entry: file.into(),
            ..self
        }
    }

    /// Returns the program's limits.
    #[must_use]
    pub const fn limits(&self) -> Limits {
        self.limits
    }

    /// Returns the engine's memory after compiling the program. The results for the last few
    /// programs are cached.
    pub(crate) fn image(&self) -> Compiled {
        CACHE.with_borrow_mut(|cache| {
            let is_same = |other: &Self| {
                (&other.main, &other.files, other.limits) == (&self.main, &self.files, self.limits)
            };
            if let Some((_, compiled)) = cache.iter().find(|(program, _)| is_same(program)) {
                return compiled.clone();
            }
            // A failure of the host is not the program's, so it is not cached.
            let compiled = Sandbox::empty(self)?.compile().map(Rc::new);
            if (compiled.as_ref()).is_err_and(|failure| failure.kind == FailureKind::Machine) {
                return compiled;
            }
            cache.insert(0, (self.clone(), compiled.clone()));
            cache.truncate(CACHED_PROGRAMS);
            compiled
        })
    }

    /// Returns the file and line of the innermost frame of a stack trace that lies in the program.
    /// If the program was `interrupted`, the line is corrected to that of the loop.
    pub(crate) fn locate(&self, stack: &str, interrupted: bool) -> Option<(String, u32)> {
        let place = stack.lines().find_map(|frame| self.place(frame))?;
        let loop_line = interrupted.then(|| loops::following(place.text, place.line));
        Some((place.name.into(), loop_line.flatten().unwrap_or(place.line)))
    }

    /// Returns what the innermost frame of a stack trace may have called, if that frame lies in the
    /// program.
    pub(crate) fn callee(&self, stack: &str) -> Option<String> {
        let place = self.place(stack.lines().next()?)?;
        let column = match place.line {
            1 => (place.column).checked_sub(HEADER_COLUMNS)?,
            _ => place.column,
        };
        let names = calls::candidates(place.text, place.line, column);
        (!names.is_empty()).then(|| names.join(" or "))
    }

    /// Parses a frame: `at NAME (FILE:LINE:COLUMN)` or `at FILE:LINE:COLUMN`.
    fn place(&self, frame: &str) -> Option<Place<'_>> {
        let (place, column) = frame.rsplit_once(':')?;
        let (place, line) = place.rsplit_once(':')?;
        let (name, text) = self.files.iter().find(|(name, _)| {
            place
                .strip_suffix(name.as_str())
                .is_some_and(|rest| rest.ends_with('(') || rest.trim() == "at")
        })?;
        // An unclosed bracket is noticed in the module wrapper, after the last line.
        let last_line = text.lines().count().max(1) as u32;
        Some(Place {
            name,
            text: text.trim_start_matches('\u{feff}'),
            line: line.parse::<u32>().ok()?.clamp(1, last_line),
            column: column.trim_end_matches(')').parse().unwrap_or(0),
        })
    }
}

/// A position in a file. Lines and columns are counted from 1.
struct Place<'a> {
    name: &'a str,
    text: &'a str,
    line: u32,
    column: usize,
}
