//! Support for systems whose servers run the user's program.
//!
//! The scenario of such a system has the field `code`, and network faults spare its client links.
//! The system supplies a [`Programmable`], through which the rest of the code asks about the
//! program.
//!
//! An ordinary system declares its message kinds in advance, but a program's kinds become known
//! only when the program sends them. The run therefore replaces the [`Spec`] of its own scenario
//! with a copy that lists the kinds seen so far, in order of appearance.
//!
//! The services that a program calls are discovered in the same way. A run has a few spare nodes,
//! which never start and are never shown. The first message to a service assigns the next spare
//! node to it, and adds that node to the membership of the run's own scenario.

use crate::base::interning::interned;
use crate::base::json::{self, Field};
use crate::base::problem::Problem;
use crate::base::time::{Span, Time};
use crate::check::property::Property;
use crate::model::parameter::{self, Args};
use crate::model::protocol::{About, Kind, NodeId};
use crate::model::spec::Spec;
use crate::scenario::Scenario;
use crate::scenario::code::{Code, FIELD};
use crate::t;
use crate::world::World;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// The maximum number of message kinds in a run, including [`OTHER`]. A fault selects kinds with a
/// mask of this many bits.
pub(crate) const MAX_KINDS: usize = 64;
/// The kind of every message whose type is invalid or exceeds [`MAX_KINDS`].
pub(crate) const OTHER: &str = "other";
/// The maximum number of services in a run.
const MAX_SERVICES: u16 = 4;
/// The flag among the settings that withholds the services from a program.
pub const NO_SERVICES: &str = "no_services";
/// The longest name of a kind, in bytes.
const MAX_NAME: usize = 100;

/// A function that picks the few changes of the servers' states that explain a run up to a given
/// time. Each change has a time, a node and a sentence.
pub type Story = fn(&dyn World, Time) -> Vec<(Time, NodeId, String)>;

/// The evidence for what caused the first violation of a property.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Diagnosis {
    /// The moment at which the stage shows the cause. It can be long before the violation.
    pub at: Time,
    /// Lines about the run, the most telling first, each with its moment.
    pub clues: Vec<(Time, String)>,
    /// Whether something is missing that may yet arrive in a longer run.
    pub may_be_late: bool,
}

/// The callbacks that make a system programmable.
///
/// The engine calls this module only through these function pointers, so that its code is linked
/// only with a programmable system.
#[derive(Clone, Copy, Debug)]
pub struct Programmable {
    /// The program that runs when the scenario supplies none.
    pub(crate) default_code: &'static str,
    /// Returns an error if programs cannot run here.
    available: fn() -> Result<(), &'static str>,
    pub(crate) read_code: fn(&Self, &mut Scenario, &Value) -> Result<(), Problem>,
    pub(crate) write_code: fn(&Scenario, bool, &mut Map<String, Value>),
    pub(crate) read_kinds: fn(&Field<'_>) -> Result<parameter::Value, Problem>,
    pub(crate) read_body: fn(&Field<'_>) -> Result<parameter::Value, Problem>,
    pub(crate) without_kinds: fn(&Spec) -> &'static Spec,
    pub(crate) add_kind: fn(&mut &'static Spec, &str) -> u8,
    pub(crate) add_service: fn(&mut &'static str, &str) -> u16,
    /// Returns whether the settings claim that the program tolerates crashes.
    pub tolerates_crashes: fn(&Args) -> bool,
    /// Returns whether the settings claim that the program tolerates Byzantine nodes.
    pub tolerates_traitors: fn(&Args) -> bool,
    pub(crate) with_default_files: fn(&Scenario, Code) -> Code,
    /// Returns how long the program may take to converge.
    pub settling_time: fn(&Args) -> Span,
    /// Returns the bound on a message's delay, if the program may assume that no message is lost.
    pub reliable_links: fn(&Scenario) -> Option<Span>,
    applies: fn(&Scenario, &Property) -> bool,
    first_unanswered: fn(&dyn World) -> Option<(Time, String)>,
    account: fn(&dyn World) -> Option<(Time, String)>,
    diagnose: fn(&dyn World, usize) -> Option<Diagnosis>,
    /// Picks the changes of state that explain a run.
    pub story: Story,
    pub(crate) workload_default: WorkloadDefault,
}

/// A function that returns the default of a workload parameter, if that default depends on the
/// scenario or on the version that stored the scenario.
///
/// The version is given as its major and minor number. Without a version, the function returns the
/// current default.
type WorkloadDefault = fn(&Scenario, &str, Option<(u32, u32)>) -> Option<parameter::Value>;

impl Programmable {
    /// Creates a programmable system with this default program. Scenarios of the system are
    /// rejected if `available` returns an error.
    #[must_use]
    pub const fn new(
        default_code: &'static str,
        available: fn() -> Result<(), &'static str>,
    ) -> Self {
        Self {
            default_code,
            available,
            read_code,
            write_code,
            read_kinds,
            read_body,
            without_kinds: |spec| with_kinds(spec, Vec::new()),
            add_kind,
            add_service,
            tolerates_crashes: |_| false,
            tolerates_traitors: |_| false,
            with_default_files: |_, code| code,
            settling_time: |_| Span::ZERO,
            reliable_links: |_| None,
            account: |_| None,
            diagnose: |_, _| None,
            applies: |_, _| true,
            first_unanswered: |_| None,
            story: |_, _| Vec::new(),
            workload_default: |_, _, _| None,
        }
    }

    /// Lets defaults of the workload depend on the script, and on the version of stored data.
    #[must_use]
    pub const fn with_workload_default(self, workload_default: WorkloadDefault) -> Self {
        Self {
            workload_default,
            ..self
        }
    }

    /// Sets the function that adds changes of the servers' states to the steps of a counterexample.
    #[must_use]
    pub const fn with_story(self, story: Story) -> Self {
        Self { story, ..self }
    }

    /// Sets the functions that tell a search whether the program claims to tolerate crashes, and
    /// how long after the last fault a request must have ended.
    #[must_use]
    pub const fn searched(
        self,
        tolerates_crashes: fn(&Args) -> bool,
        settling_time: fn(&Args) -> Span,
    ) -> Self {
        Self {
            tolerates_crashes,
            settling_time,
            ..self
        }
    }

    /// Sets the functions for Byzantine servers. The first tells a search whether the program
    /// claims to tolerate them. The second adds to a scenario's code the default files of the
    /// Byzantine servers in its script.
    #[must_use]
    pub const fn with_traitors(
        self,
        tolerates_traitors: fn(&Args) -> bool,
        with_default_files: fn(&Scenario, Code) -> Code,
    ) -> Self {
        Self {
            tolerates_traitors,
            with_default_files,
            ..self
        }
    }

    /// Sets the function that tells a search whether the program may assume that no message is
    /// lost. If so, the function returns the longest that all faults together may delay a message.
    #[must_use]
    pub const fn with_reliable_links(self, reliable_links: fn(&Scenario) -> Option<Span>) -> Self {
        Self {
            reliable_links,
            ..self
        }
    }

    /// Sets the function that describes a run in which the violation that a lab asks for has not
    /// occurred.
    #[must_use]
    pub const fn with_account(self, account: fn(&dyn World) -> Option<(Time, String)>) -> Self {
        Self { account, ..self }
    }

    /// Sets the function that finds the cause of a property's first violation, given the index of
    /// the property.
    #[must_use]
    pub const fn with_diagnosis(
        self,
        diagnose: fn(&dyn World, usize) -> Option<Diagnosis>,
    ) -> Self {
        Self { diagnose, ..self }
    }

    /// Sets the functions that tell a lab which properties apply to a scenario, and which request
    /// of a run was the first to go unanswered.
    #[must_use]
    pub const fn tested(
        self,
        applies: fn(&Scenario, &Property) -> bool,
        first_unanswered: fn(&dyn World) -> Option<(Time, String)>,
    ) -> Self {
        Self {
            applies,
            first_unanswered,
            ..self
        }
    }
}

/// Returns whether a property can be checked when a program runs in this scenario.
#[must_use]
pub fn applies(scenario: &Scenario, property: &Property) -> bool {
    let system = scenario.spec.programmable;
    system.is_some_and(|system| (system.applies)(scenario, property))
}

/// Returns the end time and the description of the first request that a program has not answered.
#[must_use]
pub fn first_unanswered(world: &dyn World) -> Option<(Time, String)> {
    (world.scenario().spec.programmable?.first_unanswered)(world)
}

/// Returns a sentence that says how a program's run ended, together with the time that it refers
/// to.
#[must_use]
pub fn account(world: &dyn World) -> Option<(Time, String)> {
    (world.scenario().spec.programmable?.account)(world)
}

/// Returns the cause of a program's first violation of the property with this index.
#[must_use]
pub fn diagnose(world: &dyn World, property: usize) -> Option<Diagnosis> {
    (world.scenario().spec.programmable?.diagnose)(world, property)
}

impl Spec {
    /// Returns whether the system's servers run the user's program, in which case a single step can
    /// take a long time.
    #[must_use]
    pub const fn is_programmable(&self) -> bool {
        self.programmable.is_some()
    }
}

impl Scenario {
    /// Returns the number of nodes for which a run has room, which includes the spare nodes for
    /// services.
    pub(crate) const fn node_capacity(&self) -> u16 {
        self.total_nodes() + MAX_SERVICES * self.spec.is_programmable() as u16
    }

    /// Returns the same scenario with the services withheld from its program.
    #[must_use]
    pub fn without_services(mut self) -> Self {
        if self.spec.is_programmable() {
            self.settings
                .0
                .insert(NO_SERVICES, parameter::Value::Flag(true));
        }
        self
    }
}

/// Returns the index of a service in `names`, which has one name on each line. A new service is
/// appended first.
fn add_service(names: &mut &'static str, name: &str) -> u16 {
    let index = names.lines().position(|known| known == name);
    index.unwrap_or_else(|| {
        *names = interned(&format!("{names}{name}\n"));
        names.lines().count() - 1
    }) as u16
}

/// Reads a scenario's field `code` into its settings. The default program is not stored.
fn read_code(system: &Programmable, scenario: &mut Scenario, value: &Value) -> Result<(), Problem> {
    (system.available)().map_err(|why| Problem::new("protocol", t(why)))?;
    if !value.is_null() {
        let code = Code::from_json(value)?.to_json();
        if code == system.default_code {
            scenario.settings.0.remove(FIELD)
        } else {
            scenario
                .settings
                .0
                .insert(FIELD, parameter::Value::text(&code.to_string()))
        };
    }
    Ok(())
}

/// Adds the field `code` to a scenario's JSON. The `brief` form omits the default program.
fn write_code(scenario: &Scenario, brief: bool, fields: &mut Map<String, Value>) {
    let system = scenario.spec.programmable;
    if let Some(system) = system.filter(|_| !brief || scenario.settings.name(FIELD).is_some()) {
        let code = Code::of(&scenario.settings, system.default_code);
        fields.insert(FIELD.into(), code.to_json());
    }
}

/// Reads a non-empty list of message types. Any valid name is accepted, because a program's types
/// are not known in advance.
fn read_kinds(field: &Field<'_>) -> Result<parameter::Value, Problem> {
    let mut names = Vec::new();
    for entry in field.clone().list(MAX_KINDS)? {
        let name = entry.value.as_str().filter(|name| is_kind(name));
        names.push(interned(
            name.ok_or_else(|| entry.must_be(t!("the type of a message")))?,
        ));
    }
    if names.is_empty() {
        Err(field.refuse(t!("is empty: leave it out for all message types")))
    } else {
        Ok(parameter::Value::Names(names))
    }
}

/// Reads a message body: a JSON object, or its text as typed into a form.
fn read_body(field: &Field<'_>) -> Result<parameter::Value, Problem> {
    let parsed = field.value.as_str().and_then(|text| json::parse(text).ok());
    let body = parsed.as_ref().unwrap_or(field.value);
    if body["type"].as_str().is_some_and(is_kind) {
        Ok(parameter::Value::text(&body.to_string()))
    } else {
        Err(field.refuse(t!("must be a JSON object whose field type is a text")))
    }
}

/// Returns whether a text is valid as the name of a message kind.
fn is_kind(name: &str) -> bool {
    (1..=MAX_NAME).contains(&name.len()) && !name.contains(char::is_control)
}

/// Returns the index of the kind with this name. If the kind is new, `spec` is replaced with a copy
/// that includes it.
fn add_kind(spec: &mut &'static Spec, name: &str) -> u8 {
    let names = spec.kinds.iter().map(|kind| kind.name);
    if let Some(index) = names.clone().position(|known| known == name) {
        return index as u8;
    }
    // The last place is reserved for `OTHER`.
    let is_full = names.clone().filter(|known| *known != OTHER).count() == MAX_KINDS - 1;
    if name != OTHER && (is_full || !is_kind(name)) {
        return add_kind(spec, OTHER);
    }
    *spec = with_kinds(spec, names.chain([interned(name)]).collect());
    spec.kinds.len() as u8 - 1
}

/// Returns a copy of `spec` with these kinds. Each distinct copy is made once and never freed.
fn with_kinds(spec: &Spec, names: Vec<&'static str>) -> &'static Spec {
    static COPIES: Mutex<BTreeMap<(&str, Vec<&str>), &Spec>> = Mutex::new(BTreeMap::new());
    let mut copies = COPIES.lock().unwrap_or_else(PoisonError::into_inner);
    copies
        .entry((spec.name, names))
        .or_insert_with_key(|(_, names)| {
            let kinds: Vec<Kind> = names.iter().copied().map(kind).collect();
            Box::leak(Box::new(Spec {
                kinds: kinds.leak(),
                ..*spec
            }))
        })
}

/// Creates the kind for one of a program's message types. The title and the letter avoid every
/// character that is markup in some export format.
fn kind(name: &'static str) -> Kind {
    let title = interned(&name.replace(
        |sign: char| !sign.is_alphanumeric() && !"-.".contains(sign),
        "_",
    ));
    let letter = name
        .chars()
        .find(char::is_ascii_alphanumeric)
        .unwrap_or('m');
    // A type that ends in `_ok` is a reply, and gets a lowercase letter.
    let (letter, description) = if name.ends_with("_ok") {
        (letter.to_ascii_lowercase(), "answers a request")
    } else {
        (
            letter.to_ascii_uppercase(),
            "is a message type of the program",
        )
    };
    Kind {
        title,
        // The quotes keep a user's name from being capitalized or translated in a sentence.
        one: interned(&format!("“{title}”")),
        ..Kind::new(name, letter, About::View, description)
    }
}
