//! Defines the limits on a run's events and memory: their options, and the error for a run that
//! exceeds them.
//!
//! A valid scenario can still be too large for the machine. The `runner` module enforces the
//! limits, either from a forecast or during the run. The error extrapolates from the part that has
//! run, and suggests a limit that should suffice.

use indicatif::HumanCount;
use quorumscope_engine::base::time::Time;
use std::fmt;
use std::process::ExitCode;

/// The exit status of a run that was refused or stopped.
pub(super) const STATUS: u8 = 3;

/// The message for when the machine has no memory left for a user's program.
pub(super) const NO_MEMORY: &str = "the machine is out of memory, which is not an error of the program; use fewer threads or servers, or a lower memory_mb";

/// Handles a lack of memory for a user's program, by ending the process or by interrupting a
/// command that can print its result so far. No command may continue, since its verdict would
/// depend on the machine.
pub(super) fn exit_without_memory() {
    if super::interrupt::for_lack_of_memory() {
        return;
    }
    // The first thread keeps the lock, so that the message is printed once.
    let _first = std::io::stderr().lock();
    eprintln!("{NO_MEMORY}");
    std::process::exit(STATUS.into());
}

#[derive(Clone, Copy, clap::Args)]
pub(super) struct Limits {
    /// The most events that a run may have: a number such as 50M or 2G, or "unlimited"
    #[arg(long, value_name = "COUNT", default_value = "100M")]
    #[arg(value_parser = |text: &str| Resource::Events.parse(text))]
    max_events: u64,
    /// The most memory that a run may take: a size such as 512M or 4G, or "unlimited"
    #[arg(long, value_name = "SIZE", default_value = "1G")]
    #[arg(value_parser = |text: &str| Resource::Memory.parse(text))]
    max_memory: u64,
}

impl Limits {
    /// Returns the limit on a resource, or `u64::MAX` if there is none.
    pub(super) const fn of(self, resource: Resource) -> u64 {
        match resource {
            Resource::Events => self.max_events,
            Resource::Memory => self.max_memory,
        }
    }
}

/// A resource that a run consumes.
#[derive(Clone, Copy)]
pub(super) enum Resource {
    /// Events, as the report counts them.
    Events,
    /// Bytes on the heap.
    Memory,
}

/// The suffixes of an amount, by power of the resource's base.
const SUFFIXES: [&str; 5] = ["", "K", "M", "G", "T"];

impl Resource {
    const fn base(self) -> f64 {
        match self {
            Self::Events => 1000.0,
            Self::Memory => 1024.0,
        }
    }

    /// Parses an amount such as `50M`, `4GiB` or `unlimited`.
    fn parse(self, text: &str) -> Result<u64, String> {
        let text = text.trim().to_uppercase().replace('_', "");
        if text == "UNLIMITED" || text == "NONE" {
            return Ok(u64::MAX);
        }
        let number = text.trim_end_matches(char::is_alphabetic);
        let suffix = &text[number.len()..];
        let (suffix, example) = match self {
            Self::Events => (suffix, "a number such as 500K, 50M or 2G"),
            Self::Memory => {
                let without_unit = suffix.strip_suffix("IB").or(suffix.strip_suffix('B'));
                (without_unit.unwrap_or(suffix), "a size such as 512M or 4G")
            }
        };
        let power = SUFFIXES.iter().position(|known| *known == suffix);
        let amount = number.trim().parse::<f64>().ok().zip(power);
        match amount.map(|(number, power)| number * self.base().powi(power as i32)) {
            Some(amount) if amount >= 1.0 => Ok(amount.round() as u64),
            _ => Err(format!("must be {example}, or unlimited")),
        }
    }

    /// Splits an amount into a multiple of a power of the base, and the index of that power's
    /// suffix.
    fn scaled(self, amount: u64) -> (f64, usize) {
        let mut value = amount as f64;
        let mut power = 0;
        while value >= self.base() && power + 1 < SUFFIXES.len() {
            (value, power) = (value / self.base(), power + 1);
        }
        (value, power)
    }

    /// Formats an amount in words, such as `1.5 million events` or `512 MiB of memory`.
    pub(super) fn words(self, amount: u64) -> String {
        let (value, power) = self.scaled(amount);
        // A value below 10 keeps one decimal place.
        let precision = if value < 10.0 { 10.0 } else { 1.0 };
        let value = (value * precision).round() / precision;
        match (self, power) {
            (Self::Events, _) if amount == 1 => "1 event".into(),
            (Self::Events, 0 | 1) => format!("{} events", HumanCount(amount)),
            (Self::Events, 2) => format!("{value} million events"),
            (Self::Events, 3) => format!("{value} billion events"),
            (Self::Events, _) => format!("{value} trillion events"),
            (Self::Memory, 0) => format!("{value} bytes of memory"),
            (Self::Memory, _) => format!("{value} {}iB of memory", SUFFIXES[power]),
        }
    }

    /// Returns the range of limits that an error message may suggest.
    ///
    /// The minimum covers an export's buffer and small runs, for which extrapolation is unreliable.
    /// Above the maximum, the message suggests `unlimited`.
    const fn sensible(self) -> (f64, f64) {
        match self {
            Self::Events => (1e6, 1e12),
            Self::Memory => ((256_u64 << 20) as f64, (64_u64 << 30) as f64),
        }
    }

    /// Returns the option to suggest for raising the limit to at least `amount`.
    fn advice(self, amount: f64) -> String {
        let name = match self {
            Self::Events => "--max-events",
            Self::Memory => "--max-memory",
        };
        let (minimum, maximum) = self.sensible();
        if amount > maximum {
            return format!("{name} unlimited");
        }
        let (value, power) = self.scaled(amount.max(minimum) as u64);
        format!("{name} {}{} (or unlimited)", value.ceil(), SUFFIXES[power])
    }
}

/// The error for a run that was refused or stopped because of a limit.
pub(super) struct Exceeded {
    pub(super) resource: Resource,
    pub(super) limit: u64,
    pub(super) finding: Finding,
    /// The amount of the resource used by the first `done` (a fraction) of the run.
    pub(super) used: u64,
    pub(super) done: f64,
    /// A sentence about a server whose queue has grown long.
    pub(super) overload: Option<String>,
}

/// How it became known that a run exceeds a limit.
pub(super) enum Finding {
    /// Before the run, by a forecast of its beginning.
    Forecast,
    /// During the run. Holds the simulated time reached and the scenario's time limit.
    Reached(Time, Time),
}

impl Exceeded {
    /// Returns a limit that should let the run finish, which is its extrapolated use with a safety
    /// margin.
    fn enough(&self) -> f64 {
        let margin = match (self.resource, &self.finding) {
            (Resource::Events, _) => 2.0,
            // Lists grow by doubling.
            (Resource::Memory, Finding::Reached(..)) => 3.0,
            // The forecast covers only the history, without spare capacity or the nodes' state.
            (Resource::Memory, Finding::Forecast) => 8.0,
        };
        margin * self.used as f64 / self.done.min(1.0)
    }

    /// Prints this error on standard error, and returns the exit status.
    pub(super) fn exit(&self) -> ExitCode {
        eprintln!("{self}");
        ExitCode::from(STATUS)
    }
}

impl fmt::Display for Exceeded {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let resource = self.resource;
        let limit = self.resource.words(self.limit);
        match self.finding {
            Finding::Forecast => {
                // A count of events is rounded down to two significant digits.
                let rounding_unit = 10_u64.pow(self.used.max(1).ilog10().saturating_sub(1));
                let (verb, lower_bound) = match resource {
                    Resource::Events => ("have", self.used / rounding_unit * rounding_unit),
                    Resource::Memory => ("take", self.used),
                };
                let lower_bound = resource.words(lower_bound);
                write!(
                    f,
                    "the run would {verb} at least {lower_bound}, and the limit is {limit}"
                )?;
            }
            Finding::Reached(at, until) => {
                let at = at.ms().round();
                let until = until.ms();
                write!(f, "the run reached the limit of {limit} and was stopped ")?;
                write!(f, "at {at} ms of {until} ms of simulated time")?;
            }
        }
        let advice = resource.advice(self.enough());
        write!(f, "; raise it with {advice}, or make the scenario smaller")?;
        self.overload
            .iter()
            .try_for_each(|sentence| write!(f, ". {sentence}"))
    }
}
