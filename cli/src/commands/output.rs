//! Where a command's result goes: standard output, or the file of `--output`.
//!
//! The flag exists because `>` in Windows PowerShell changes the encoding of a program's output.

use super::{Outcome, file, interrupt, limits, style};
use clap::{Arg, ArgMatches, Command};
use same_file::Handle;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, BufWriter, IsTerminal, Seek, Write};
use std::path::{self, Path, PathBuf};
use std::process::ExitCode;
use std::sync::OnceLock;

/// The identifier of the argument.
const ID: &str = "redirect";

/// The file of `--output`, once [`Destination::reserve`] has accepted it.
static RESERVED: OnceLock<PathBuf> = OnceLock::new();
/// What takes the place of standard output.
static REDIRECTED: OnceLock<Destination> = OnceLock::new();

/// Adds `--output` to a command, or to each of its subcommands.
pub(super) fn with_flag(command: Command) -> Command {
    if command.has_subcommands() {
        return command.mut_subcommands(with_flag);
    }
    let has_own = command
        .get_arguments()
        .any(|arg| arg.get_long() == Some("output"));
    // `figures` changes notes in place, and the flag would suggest that it spares them.
    if has_own || command.get_name() == "figures" {
        return command;
    }
    let flag = Arg::new(ID).long("output").value_name("FILE");
    command.arg(
        flag.value_parser(clap::value_parser!(PathBuf))
            .help("Write to this file, in UTF-8, instead of standard output"),
    )
}

/// Performs a command, and saves what it prints if its arguments ask for that.
pub(super) fn redirect(matches: &ArgMatches, perform: impl FnOnce() -> Outcome) -> Outcome {
    if let Some((_, inner)) = matches.subcommand() {
        return redirect(inner, perform);
    }
    let path = matches.try_get_one::<PathBuf>(ID).ok().flatten();
    let Some(path) = path.filter(|path| path.as_os_str() != "-") else {
        return perform();
    };
    let reserved = Destination::reserve(path)?;
    let destination = REDIRECTED.get_or_init(|| reserved);
    let status = perform()?;
    // A limit cuts the output off anywhere, but an interrupted command completes its result so far.
    let is_cut_off = status == ExitCode::from(limits::STATUS) && !interrupt::requested();
    match status == ExitCode::SUCCESS || !is_cut_off && !destination.is_empty() {
        true => destination.commit()?,
        false => style::warn(&format!("{} was not written", path.display())),
    }
    Ok(status)
}

/// The file of `--output`, which does not change until it is committed.
pub(super) struct Destination {
    path: PathBuf,
    /// The contents so far, in a file without a name, so that a killed process leaves nothing.
    /// A device or a pipe cannot be replaced, and is written directly.
    sink: File,
    is_device: bool,
}

impl Destination {
    /// Checks that the file can be written, and makes [`open_input`] refuse it from now on.
    pub(super) fn reserve(path: &Path) -> Result<Self, String> {
        let is_device = fs::metadata(path).is_ok_and(|old| !old.is_file() && !old.is_dir());
        let sink = match is_device {
            true => File::options().write(true).open(path),
            false => spool_for(path),
        };
        let sink = sink.map_err(|error| failure(path, &error))?;
        if !is_device {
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

    /// Writes the whole file.
    pub(super) fn save(&self, text: &str) -> Result<(), String> {
        let written = (&self.sink).write_all(text.as_bytes());
        written.map_err(|error| failure(&self.path, &error))?;
        self.commit()
    }

    fn is_empty(&self) -> bool {
        !self.is_device && self.sink.metadata().is_ok_and(|spool| spool.len() == 0)
    }

    fn commit(&self) -> Result<(), String> {
        if self.is_device {
            return Ok(());
        }
        let rewound = (&self.sink).rewind();
        let replaced = rewound.and_then(|()| file::replace(&self.path, &self.sink));
        replaced.map_err(|error| failure(&self.path, &error))
    }
}

/// A file without a name beside `path`, or the reason why `path` cannot be written.
fn spool_for(path: &Path) -> io::Result<File> {
    if path.is_dir() || path.to_string_lossy().ends_with(path::is_separator) {
        return Err(io::Error::other("is a folder: name a file"));
    }
    let name = file::beside(path, "spool");
    if !name.parent().is_some_and(Path::is_dir) {
        return Err(io::Error::other("its folder does not exist"));
    }
    file::check_writable(path)?;
    // This finds an invalid name, and on Windows a file that a spreadsheet program has locked.
    if let Err(error) = File::options().write(true).open(path)
        && error.kind() != io::ErrorKind::NotFound
    {
        return Err(error);
    }
    let spool = File::create_new(&name)?;
    fs::remove_file(&name)?;
    Ok(spool)
}

fn failure(path: &Path, cause: &impl Display) -> String {
    format!("--output: {}: {cause}", path.display())
}

/// Opens a file that a command reads. All of them are opened here, so that none can be replaced.
pub(super) fn open_input(path: impl AsRef<Path>) -> io::Result<File> {
    let path = path.as_ref();
    let input = File::open(path).map_err(|error| super::wildcards::explain(path, error))?;
    exit_if_reserved(|| Handle::from_file(input.try_clone()?));
    Ok(input)
}

/// Ends the process if an input is the file of `--output`, since some commands go on after an
/// error in one input.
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

/// Whether the result appears on a terminal.
pub(super) fn is_terminal() -> bool {
    !is_redirected() && io::stdout().is_terminal()
}

/// A buffered writer for the result. The caller must flush it.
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
            Some(destination) => failure(&destination.path, &error),
            None => format!("standard output: {error}"),
        }),
        _ => Ok(()),
    }
}
