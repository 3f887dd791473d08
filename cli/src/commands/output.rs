//! Sends a command's result to standard output, or to the file of `--output`.
//!
//! The option exists because `>` in Windows PowerShell changes the encoding of a program's output.
//!
//! Commands write through `print`, and need not know the destination. Output for a file is
//! collected in a temporary file, and is saved only when the command ends. An incomplete result
//! never replaces an existing file, and no result replaces one of the command's own inputs.

use super::{Outcome, file, interrupt, limits, style};
use clap::{Arg, ArgMatches, Command};
use same_file::Handle;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, BufWriter, IsTerminal, Seek, Write};
use std::path::{self, Path, PathBuf};
use std::process::ExitCode;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// The identifier of the argument.
const ID: &str = "redirect";

/// The file of `--output`, once [`Destination::reserve`] has accepted it.
static RESERVED: OnceLock<PathBuf> = OnceLock::new();
/// The destination that replaces standard output, if `--output` was given.
static REDIRECTED: OnceLock<Destination> = OnceLock::new();

/// Whether a part of the result could not be written.
static HAS_FAILED: AtomicBool = AtomicBool::new(false);
/// Whether [`mark_partial`] has been called.
static IS_PARTIAL: AtomicBool = AtomicBool::new(false);

/// How much of its result a command has printed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    Whole,
    /// The result is valid but incomplete. It may create a new file, but never replaces one.
    Partial,
    /// Nothing was printed, or the text breaks off at an arbitrary point.
    Missing,
}

/// Declares that the result is incomplete, although the exit status does not say so.
pub(super) fn mark_partial() {
    IS_PARTIAL.store(true, Ordering::Relaxed);
}

/// Adds `--output` to a command, or to each of its subcommands.
pub(super) fn with_flag(command: Command) -> Command {
    if command.has_subcommands() {
        return command.mut_subcommands(with_flag);
    }
    let has_output_option = command
        .get_arguments()
        .any(|arg| arg.get_long() == Some("output"));
    // `figures` edits notes in place, and the option would suggest that it leaves them unchanged.
    if has_output_option || command.get_name() == "figures" {
        return command;
    }
    let flag = Arg::new(ID).long("output").value_name("FILE");
    command.arg(
        flag.value_parser(clap::value_parser!(PathBuf))
            .help("Write to this file, in UTF-8, instead of standard output"),
    )
}

/// Performs a command, and saves its output to the file of `--output`, if that option is given.
/// `may_replace` says whether an existing file may be overwritten.
pub(super) fn redirect(
    matches: &ArgMatches,
    may_replace: bool,
    perform: impl FnOnce() -> Outcome,
) -> Outcome {
    let path = matches.try_get_one::<PathBuf>(ID).ok().flatten();
    let Some(path) = path.filter(|path| path.as_os_str() != "-") else {
        return perform();
    };
    let reserved = Destination::reserve(path)?;
    if !may_replace && reserved.replaces() {
        return Err(failure(path, &"it exists already: name another file"));
    }
    let destination = REDIRECTED.get_or_init(|| reserved);
    let outcome = perform();
    let extent = match outcome {
        _ if HAS_FAILED.load(Ordering::Relaxed) => Extent::Missing,
        Err(_) if !destination.replaces() => return outcome,
        Err(_) => Extent::Missing,
        // An interrupted command completes its result so far, but a limit cuts it off.
        Ok(_) if interrupt::requested() => Extent::Partial,
        Ok(status) if status == ExitCode::from(limits::STATUS) => Extent::Missing,
        Ok(status) if status == ExitCode::from(2) => Extent::Partial,
        Ok(_) if IS_PARTIAL.load(Ordering::Relaxed) => Extent::Partial,
        Ok(_) => Extent::Whole,
    };
    destination.finish(extent)?;
    outcome
}

/// The file of `--output`, which does not change until it is committed.
pub(super) struct Destination {
    path: PathBuf,
    /// The contents so far. They are kept in an unnamed file, so that a killed process leaves
    /// nothing behind. A device, a pipe or a file that the shell has opened is written directly.
    sink: File,
    is_device: bool,
}

impl Destination {
    /// Checks that the file can be written, and makes [`open_input`] refuse it from now on.
    pub(super) fn reserve(path: &Path) -> Result<Self, String> {
        let open_stream_paths = ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc/self/fd"];
        let is_device = open_stream_paths.iter().any(|name| path.starts_with(name))
            || fs::metadata(path).is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir());
        let sink = if is_device {
            File::options().append(true).open(path)
        } else {
            spool_for(path)
        };
        let sink = sink.map_err(|error| failure(path, &error))?;
        if !is_device {
            // Standard input may be redirected from the same file, so it is checked like any other
            // input.
            RESERVED.get_or_init(|| path.into());
            exit_if_reserved(Handle::stdin);
        }
        Ok(Self {
            path: path.into(),
            sink,
            is_device,
        })
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Adds a text to the contents.
    pub(super) fn write(&self, text: &str) -> Result<(), String> {
        let written = (&self.sink).write_all(text.as_bytes());
        written.map_err(|error| failure(&self.path, &error))
    }

    /// Returns whether saving would overwrite an existing file.
    fn replaces(&self) -> bool {
        !self.is_device && self.path.exists()
    }

    /// Saves the contents if `extent` allows it, and otherwise warns. Returns whether they were
    /// saved.
    pub(super) fn finish(&self, extent: Extent) -> Result<bool, String> {
        if self.is_device {
            return Ok(true);
        }
        let name = self.path.display();
        let is_empty = self.sink.metadata().is_ok_and(|spool| spool.len() == 0);
        if is_empty || extent == Extent::Missing {
            style::warn(&format!("{name} was not written"));
            return Ok(false);
        }
        if extent == Extent::Partial && self.replaces() {
            style::warn(&format!(
                "{name} was not written, because the result is incomplete: to save that, name a new file"
            ));
            return Ok(false);
        }
        self.commit()?;
        if extent == Extent::Partial {
            style::warn(&format!("{name} is incomplete"));
        }
        Ok(true)
    }

    fn commit(&self) -> Result<(), String> {
        let rewound = (&self.sink).rewind();
        let replaced = rewound.and_then(|()| file::replace(&self.path, &self.sink));
        replaced.map_err(|error| failure(&self.path, &error))
    }
}

/// Creates an unnamed temporary file beside `path`, or fails with the reason why `path` cannot be
/// written.
fn spool_for(path: &Path) -> io::Result<File> {
    if path.is_dir() || path.to_string_lossy().ends_with(path::is_separator) {
        return Err(io::Error::other("is a folder: name a file"));
    }
    let target = file::identity(path);
    let Some(folder) = target.parent().filter(|folder| folder.is_dir()) else {
        return Err(io::Error::other("its folder does not exist"));
    };
    file::check_writable(path)?;
    // Opening the file detects an invalid name, and on Windows a file that a spreadsheet program
    // has locked.
    if let Err(error) = File::options().write(true).open(path)
        && error.kind() != io::ErrorKind::NotFound
    {
        return Err(error);
    }
    tempfile::tempfile_in(folder)
}

fn failure(path: &Path, cause: &impl Display) -> String {
    format!("--output: {}: {cause}", path.display())
}

/// Opens a file that a command reads. Every input is opened here, so that `--output` cannot replace
/// any of them.
pub(super) fn open_input(path: impl AsRef<Path>) -> io::Result<File> {
    let path = path.as_ref();
    let input = File::open(path).map_err(|error| super::wildcards::explain(path, error))?;
    exit_if_reserved(|| Handle::from_file(input.try_clone()?));
    Ok(input)
}

/// Ends the process if an input is the file of `--output`. Returning an error would not suffice,
/// since some commands continue after an error in one input.
fn exit_if_reserved(input: impl FnOnce() -> io::Result<Handle>) {
    if let Some(path) = RESERVED.get()
        && let Ok(output) = Handle::from_path(path)
        && input().is_ok_and(|input| input == output)
    {
        let cause = "it would replace an input of this command: name another file";
        eprintln!("{}", style::plain(&failure(path, &cause)));
        std::process::exit(2);
    }
}

pub(super) fn is_redirected() -> bool {
    REDIRECTED.get().is_some()
}

/// Returns whether the result appears on a terminal.
pub(super) fn is_terminal() -> bool {
    !is_redirected() && io::stdout().is_terminal()
}

/// Returns a buffered writer for the result. The caller must flush it.
pub(super) fn stream() -> BufWriter<Box<dyn Write>> {
    BufWriter::new(match REDIRECTED.get() {
        Some(destination) => Box::new(&destination.sink),
        None => Box::new(io::stdout().lock()),
    })
}

/// Writes a part of the result, ignoring a broken pipe.
pub(super) fn print(write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), String> {
    let mut out = stream();
    match write(&mut out).and_then(|()| out.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(match REDIRECTED.get() {
            Some(destination) => {
                HAS_FAILED.store(true, Ordering::Relaxed);
                failure(&destination.path, &error)
            }
            None => format!("standard output: {error}"),
        }),
        _ => Ok(()),
    }
}
