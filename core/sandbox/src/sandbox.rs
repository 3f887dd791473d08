//! Runs one program step by step, enforces its limits, and explains its errors.
//!
//! A *step* passes one input to the runtime inside QuickJS, runs all promise jobs, and parses the
//! output that the runtime has collected. Each step has its own budget of ticks, the sandbox's
//! measure of work.
//!
//! When a program stops with an error, it gets a small extra allowance of ticks and memory. The
//! sandbox uses that allowance to read the error, its place in the program, and the output so far.

use std::cell::Cell;
use std::collections::BTreeSet;

use serde_json::json;

use crate::engine::{Abort, Engine, EntryPoint, Image};
use crate::output::{self, Cluster};
use crate::{Failure, FailureKind, Input, Now, Output, Program, Start, Step, Trap};
use crate::{available, foreign, polyfills, shortage};

const MAX_OUTPUT_BYTES: usize = 1_000_000;
/// The ticks allowed for compiling. Compiling has its own limit, because the largest program must
/// compile even under the smallest step limit.
const COMPILE_TICKS: i32 = 50_000_000;
/// The ticks allowed for reading the error and the output of a program that has stopped.
/// `REPORT_MB` is the extra memory for that.
const REPORT_TICKS: i32 = 3_000_000;
const REPORT_MB: u32 = 8;
const LOG_LINES_AFTER_LIMIT: usize = 200;
const MAX_MESSAGE_CHARS: usize = 1000;
const TOO_MUCH_OUTPUT: &str = "One step produced more than 1 MB of output.";

thread_local! {
    static TICKS_SPENT: Cell<u64> = const { Cell::new(0) };
}

/// Returns the total ticks of all steps that this thread has executed.
#[must_use]
pub fn ticks_spent() -> u64 {
    TICKS_SPENT.get()
}

/// A program in its own engine.
pub(crate) struct Sandbox {
    engine: Engine,
    program: Program,
    cluster: Cluster,
    /// Whether messages may still wait for the main file; see `runtime/held.js`.
    may_hold_messages: bool,
}

fn host_failure() -> Failure {
    match available() {
        Ok(()) => shortage::report(),
        Err(reason) => Failure::new(FailureKind::Exception, reason),
    }
}

impl Sandbox {
    /// Creates a sandbox that has yet to compile the program.
    pub(crate) fn empty(program: &Program) -> Result<Self, Failure> {
        Self::restore(program, &*Image::booted().ok_or_else(host_failure)?)
    }

    pub(crate) fn restore(program: &Program, image: &Image) -> Result<Self, Failure> {
        Ok(Self {
            engine: Engine::restore(image).map_err(|_| host_failure())?,
            program: program.clone(),
            cluster: Cluster::default(),
            may_hold_messages: false,
        })
    }

    /// Runs the polyfills that the program needs, compiles its files, and returns the image from
    /// which its servers start.
    pub(crate) fn compile(mut self) -> Result<Image, Failure> {
        for (name, text) in polyfills::files_for(&self.program.files)? {
            self.run_polyfill(&name, &text)
                .map_err(|abort| self.diagnose(abort, FailureKind::Exception))?;
        }
        self.define_modules()
            .map_err(|abort| self.diagnose(abort, FailureKind::Syntax))
    }

    fn run_polyfill(&mut self, name: &str, text: &str) -> Result<(), Abort> {
        self.engine
            .begin(COMPILE_TICKS, self.program.limits.memory_mb, 0)?;
        let event = format!("[0,0,0,\"polyfill\",\"{name}\"]\n{text}");
        let event = self.engine.string(&event)?;
        self.engine.run(EntryPoint::Step, event)
    }

    fn define_modules(&mut self) -> Result<Image, Abort> {
        self.engine
            .begin(COMPILE_TICKS, self.program.limits.memory_mb, 0)?;
        for (name, text) in self.program.files.iter() {
            let text = text.trim_start_matches('\u{feff}');
            // Turn a `#!` line into a comment, which keeps the line numbers.
            let comment = if text.starts_with("#!") { "//" } else { "" };
            let file = self.engine.string(&format!("{name}\n{comment}{text}"))?;
            self.engine.run(EntryPoint::Define, file)?;
        }
        let native = self.engine.native_function()?;
        self.engine.run(EntryPoint::CompileFiles, native)?;
        Ok(self.engine.save()?)
    }

    /// Runs one step. After a failure the sandbox must not be used again.
    pub(crate) fn step(&mut self, input: &Input, now: Now) -> Step {
        let limit = self.program.limits.million_ticks.min(1000) as i32 * 1_000_000;
        let result = self.execute(input, now, limit);
        let ticks = limit.abs_diff(self.engine.ticks_left());
        TICKS_SPENT.set(TICKS_SPENT.get() + u64::from(ticks));
        let (mut failure, text) = match result {
            Ok(text) => ((ticks > limit as u32).then(|| self.too_many_ticks()), text),
            Err(abort) => (
                Some(self.diagnose(abort, FailureKind::Exception)),
                self.salvage_output(),
            ),
        };
        // Parse the output. An earlier failure takes precedence over any problem with it.
        if text.len() > MAX_OUTPUT_BYTES {
            failure.get_or_insert(Failure::new(FailureKind::Message, TOO_MUCH_OUTPUT));
        }
        let mut outputs = Vec::new();
        for line in text.split_terminator('\n') {
            let Some(output) = output::parse(line, self.cluster) else {
                let message = "A value must be JSON with valid Unicode and at most 100 levels.";
                failure.get_or_insert(Failure::new(FailureKind::Message, message));
                break;
            };
            outputs.push(output);
        }
        // A step that exceeds a limit has no effects, and keeps only its last log lines.
        if failure.as_ref().is_some_and(exceeds_limit) {
            outputs.retain(|output| matches!(output, Output::Log(_)));
            outputs = outputs.split_off(outputs.len().saturating_sub(LOG_LINES_AFTER_LIMIT));
        }
        Step {
            outputs,
            failure,
            ticks,
        }
    }

    fn execute(&mut self, input: &Input, now: Now, limit: i32) -> Result<String, Abort> {
        self.engine
            .begin(limit, self.program.limits.memory_mb, now.local)?;
        match input {
            Input::Start(start) => self.start(start, now)?,
            Input::Message { src, body } | Input::Forwarded { src, body } => {
                self.deliver(now, &format!(r#""message","{src}""#), body)?;
            }
            Input::Timer(id) => self.deliver(now, &format!(r#""timer",{id}"#), "")?,
        }
        self.engine.query(EntryPoint::TakeOutput, None)
    }

    /// Starts the program: passes it its setup and its disk, and then delivers `init` and, if there
    /// is one, the topology.
    fn start(&mut self, start: &Start, now: Now) -> Result<(), Abort> {
        let Start {
            index,
            servers,
            clients,
            restarts,
            ..
        } = *start;
        self.cluster = Cluster { servers, clients };
        // Keep only the latest value of each key on the disk.
        let mut seen_keys = BTreeSet::new();
        let latest = start
            .disk
            .iter()
            .rev()
            .filter(|(key, _)| seen_keys.insert(key));
        let disk: Vec<[&str; 2]> = latest.map(|(key, value)| [&**key, &**value]).collect();
        let main = &*self.program.main;
        let entry = &*self.program.entry;
        let setup = json!([main, entry, index, servers, clients, restarts, disk]);
        // The 64-bit secret is passed as two 32-bit halves.
        let high = (start.secret >> 32) as i32;
        let low = start.secret as i32;
        self.deliver(now, &format!(r#""secret",{high},{low}"#), "")?;
        self.may_hold_messages = true;
        self.deliver(now, r#""start""#, &setup.to_string())?;
        self.deliver(now, r#""init""#, "")?;
        match &start.topology {
            Some(topology) => self.deliver(now, r#""topology""#, topology),
            None => Ok(()),
        }
    }

    /// Passes an event to `step` in the runtime, and runs the resulting jobs. Messages that were
    /// held back while the main file loaded are then released.
    fn deliver(&mut self, now: Now, event: &str, payload: &str) -> Result<(), Abort> {
        let high = (now.random >> 32) as i32;
        let low = now.random as i32;
        let text = self.engine.string(&format!(
            "[{},{high},{low},{event}]\n{payload}",
            now.monotonic
        ))?;
        self.engine.run(EntryPoint::Step, text)?;
        self.engine.run_jobs()?;
        while self.may_hold_messages {
            match self
                .engine
                .query(EntryPoint::ReleaseMessage, None)?
                .as_str()
            {
                "delivered" => self.engine.run_jobs()?,
                "waiting" => break,
                _ => self.may_hold_messages = false,
            }
        }
        Ok(())
    }

    fn allow_report(&mut self) -> Result<(), Abort> {
        Ok(self.engine.begin(
            REPORT_TICKS,
            self.program.limits.memory_mb.saturating_add(REPORT_MB),
            0,
        )?)
    }

    fn salvage_output(&mut self) -> String {
        self.allow_report()
            .and_then(|()| self.engine.query(EntryPoint::TakeOutput, None))
            .unwrap_or_default()
    }

    /// Turns an abort into a failure with a message and a place. An ordinary exception gets the
    /// kind `thrown`.
    fn diagnose(&mut self, abort: Abort, thrown: FailureKind) -> Failure {
        if self.engine.was_refused_memory() {
            return shortage::report();
        }
        // Read both limits before `allow_report` resets the ticks and the memory limit.
        let out_of_ticks = self.engine.ticks_left() < 0;
        let out_of_memory = self.engine.out_of_memory();
        let report = self
            .allow_report()
            .and_then(|()| match abort {
                Abort::Thrown(error) => self.engine.query(EntryPoint::Describe, Some(error)),
                // A trap leaves the frames of QuickJS in memory, so a new call sees them as its callers.
                Abort::Trapped(_) => self.engine.query(EntryPoint::Backtrace, None),
            })
            .unwrap_or_default();
        // The report has three fields, separated by NUL characters.
        let mut fields = report.splitn(3, '\0');
        let [origin, stack, message] = [(); 3].map(|()| fields.next().unwrap_or_default());
        let message: String = message.chars().take(MAX_MESSAGE_CHARS).collect();
        let too_deep = || Failure::new(FailureKind::Stack, "Calls are nested too deeply.");
        let mut failure = match message.as_str() {
            _ if origin == "output" => Failure::new(FailureKind::Message, message),
            _ if out_of_ticks => self.too_many_ticks(),
            _ if out_of_memory => self.too_much_memory(),
            _ if matches!(abort, Abort::Trapped(Trap::StackOverflow)) => too_deep(),
            "RangeError: Maximum call stack size exceeded" | "SyntaxError: stack overflow" => {
                too_deep()
            }
            "InternalError: out of memory"
            | "InternalError: string too long"
            | "RangeError: invalid string length" => self.too_much_memory(),
            "TypeError: not a function" => match self.program.callee(stack) {
                Some(name) => Failure::new(thrown, format!("TypeError: {name} is not a function")),
                None => Failure::new(thrown, message),
            },
            "" => Failure::new(thrown, "It failed with an error that has no description."),
            _ => Failure::new(thrown, message),
        };
        // Add the place in the program, and a likely cause if the program is not plain JavaScript.
        let interrupted = failure.kind == FailureKind::Steps && matches!(abort, Abort::Thrown(_));
        (failure.file, failure.line) = self.program.locate(stack, interrupted).unzip();
        if let Some(message) = foreign::explain(&self.program, &failure) {
            failure.message = message;
        }
        failure
    }

    fn too_many_ticks(&self) -> Failure {
        let millions = self.program.limits.million_ticks;
        Failure::new(
            FailureKind::Steps,
            format!(
                "One step took more than {millions} million ticks. Is there an endless loop? The clock does not advance within a step."
            ),
        )
    }

    fn too_much_memory(&self) -> Failure {
        Failure::new(
            FailureKind::Memory,
            format!("It needs more than {} MB.", self.program.limits.memory_mb),
        )
    }
}

fn exceeds_limit(failure: &Failure) -> bool {
    matches!(
        failure.kind,
        FailureKind::Steps | FailureKind::Memory | FailureKind::Stack | FailureKind::Machine
    ) || failure.message == TOO_MUCH_OUTPUT
}
