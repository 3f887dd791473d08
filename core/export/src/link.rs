//! Shareable links: a scenario encoded in a URL.
//!
//! The full form is `#s=1.<code>`: the digit names the codec, and the code is the scenario's
//! canonical document, deflated and in base64url. The link's own fields are stored beside the
//! document's: `moment_ms`, `engine`, `trace`, `view`. A link that names its engine ends with a
//! checksum, which older pages ignore. The readable form, for hand-written links, is a query
//! string: see [`read_query`].

use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{
    TINFLStatus, decompress_to_vec_with_limit, decompress_to_vec_zlib_with_limit,
};
use quorumscope_engine::audit;
use quorumscope_engine::base::json::{self, Field};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry::{self, AUDITOR};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_systems::{self as systems, Absent, polyfills};
use serde_json::{Map, Value};

mod accomplices;
mod address;
mod differences;
pub(crate) mod names;
pub mod payload;
pub(crate) mod query;
mod repair;
pub(crate) mod sizes;

pub use address::student_in;
pub use address::{find_in, is_link, query_of};
pub use differences::differences;
pub use names::page_parameters;
pub use names::warnings;
pub use query::{field_of, is_parameter, read_query};
pub use query::{general_parameters, read_over};
pub use repair::repair;
pub use repair::{has_stray_code, needs_repair};

/// The maximum length of a link's payload (the text after `#s=`), in characters.
pub const MAX_CODE: usize = 65_536;

/// The version of this engine.
pub const ENGINE: &str = env!("CARGO_PKG_VERSION");

const CODEC: &str = "1";
const MAX_INFLATED: usize = 1_000_000;
/// The zlib header before the deflated data, and the length of the checksum after it.
const ZLIB_HEAD: [u8; 2] = [0x78, 0x01];
const CHECK: usize = 4;
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// What a link carries besides the scenario.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinkExtras {
    /// The instant to show first.
    pub moment: Option<Time>,
    /// The version of the engine that made the link.
    pub engine: Option<String>,
    /// The first half of the final trace hash, to detect a run that diverges.
    pub trace: Option<u32>,
    /// The page's view state, which is opaque to the core.
    pub view: Option<Value>,
}

/// Encodes a scenario as the text after `#s=` in a link.
#[must_use]
pub fn encode(scenario: &Scenario, extras: &LinkExtras) -> String {
    let mut document = scenario.canonical();
    // Another version's defaults would apply to what the link omits.
    if scenario.spec.is_programmable()
        && extras
            .engine
            .as_ref()
            .is_some_and(|version| version != ENGINE)
    {
        document["workload"] = scenario.to_value()["workload"].take();
    }
    if let Some(fields) = document.as_object_mut() {
        extras.write(fields);
    }
    packed(&document, extras.engine.is_some())
}

/// Encodes any JSON document as a link payload (compressed, base64url), with a checksum.
pub fn pack(document: &Value) -> String {
    packed(document, true)
}

/// Compresses and encodes a document. The checksum is included only if `checked` is set.
fn packed(document: &Value, checked: bool) -> String {
    let dropped_bytes = if checked { 0 } else { CHECK };
    let mut text = document.to_string();
    loop {
        // Level 9 is the best compression. The zlib header is always left out, and is added again
        // for reading.
        let zlib = compress_to_vec_zlib(text.as_bytes(), 9);
        let payload = BASE64.encode(&zlib[ZLIB_HEAD.len()..zlib.len() - dropped_bytes]);
        if !payload.ends_with(['_', '-']) {
            return format!("{CODEC}.{payload}");
        }
        // Markdown drops a trailing `_` or `-` from a link, so append a space and compress again.
        // Every parser ignores the space.
        text.push(' ');
    }
}

/// Returns the URL fragment to share, starting with `#s=`.
///
/// # Errors
/// Fails if the code would exceed [`MAX_CODE`]. Such a scenario must be shared as a file.
pub fn fragment(scenario: &Scenario, extras: &LinkExtras) -> Result<String, Problem> {
    let code = encode(scenario, extras);
    if code.len() <= MAX_CODE {
        return Ok(format!("#s={code}"));
    }
    let message = t!(
        "would have {letters} characters, and the limit is {most}: share the scenario as a file",
        letters = code.len(),
        most = MAX_CODE
    );
    Err(Problem::new("link", message))
}

/// Inflates the data if it is intact; links without a checksum remain supported indefinitely.
fn unpack(packed: &[u8]) -> Option<String> {
    let zlib = [&ZLIB_HEAD, packed].concat();
    let text = match decompress_to_vec_zlib_with_limit(&zlib, MAX_INFLATED) {
        Err(error) if error.status == TINFLStatus::Adler32Mismatch => return None,
        // Without a checksum, the data is read as a raw deflate stream.
        Err(_) => decompress_to_vec_with_limit(packed, MAX_INFLATED).ok()?,
        Ok(text) => text,
    };
    String::from_utf8(text).ok()
}

/// Decodes a link's payload, the text after `#s=`.
///
/// # Errors
/// Reports whether the link is corrupted, comes from a newer version, or holds an invalid scenario.
pub fn decode(code: &str) -> Result<(Scenario, LinkExtras), Problem> {
    let mut document = read_packed(code)?;
    let extras = match document.as_object_mut() {
        Some(fields) => LinkExtras::take(fields)?,
        None => LinkExtras::default(),
    };
    let version = extras.engine.as_deref().unwrap_or(ENGINE);
    let scenario = Scenario::from_value(&document)?.with_defaults_of(version, &document);
    Ok((scenario, extras))
}

/// Decodes a link payload into JSON; rejects corrupted payloads and those of a newer version.
pub fn read_packed(code: &str) -> Result<Value, Problem> {
    let refuse = |message: &str| Problem::new("link", t(message));
    if code.len() > MAX_CODE {
        return Err(refuse("is too long: at most 64 kB are read"));
    }
    let code: String = code.chars().filter(|c| !c.is_whitespace()).collect();
    let packed = match code.split_once('.') {
        Some((CODEC, packed)) => packed,
        Some((codec, _)) if codec.parse::<u16>().is_ok_and(|codec| codec > 1) => {
            return Err(refuse(
                "was made by a newer Quorumscope than this one: open it there, or update this one",
            ));
        }
        _ => {
            return Err(refuse(
                "is not a Quorumscope link: it should begin with \"1.\"",
            ));
        }
    };
    let packed = BASE64.decode(packed).map_err(|_| damaged())?;
    json::parse(&unpack(&packed).ok_or_else(damaged)?)
}

/// Returns the error for a payload that is damaged or incomplete.
#[must_use]
pub fn damaged() -> Problem {
    Problem::new(
        "link",
        t!("is damaged or cut short: copy it again, in full"),
    )
}

/// Returns the repaired link in a text, or the text itself if there is nothing to repair.
///
/// # Errors
/// Fails as [`repair`] does.
pub fn repaired(text: &str) -> Result<String, Problem> {
    let is_intact = is_link(text) && find_in(text).is_some() && !needs_repair(text);
    let link = if is_intact { None } else { repair(text)? };
    Ok(link.unwrap_or_else(|| text.into()))
}

/// Opens pasted text: a URL with `#s=` or with query parameters, or just the payload after `#s=`.
/// It is [repaired](repair) first.
///
/// # Errors
/// Fails as [`decode`] does, or with the first invalid value of a readable link.
pub fn open(text: &str) -> Result<(Scenario, LinkExtras), Problem> {
    open_as_is(&repaired(text)?)
}

/// Opens a link like [`open`], but without repairing it, so that callers do not need the code for
/// repairs.
///
/// # Errors
/// Fails as [`open`] does.
pub fn open_as_is(text: &str) -> Result<(Scenario, LinkExtras), Problem> {
    if let Some(code) = find_in(text) {
        return decode(code);
    }
    if has_stray_code(text) && !text.contains("#l=") && !text.contains("#r=") {
        return Err(damaged());
    }
    let query = query_of(text);
    if !query.iter().any(|(name, _)| is_parameter(name)) {
        let message =
            t!("is not a link to a run: it has neither a scenario code nor a scenario parameter");
        return Err(Problem::new("link", message));
    }
    let (scenario, notices) = read_query(&query);
    match notices.into_iter().next() {
        Some(notice) => Err(notice),
        None => Ok((scenario, LinkExtras::default())),
    }
}

impl LinkExtras {
    fn write(&self, fields: &mut Map<String, Value>) {
        let moment = self.moment.map(|moment| json::ms(moment.since(Time::ZERO)));
        let extras = [
            ("moment_ms", moment),
            ("engine", self.engine.clone().map(Value::from)),
            ("trace", self.trace.map(Value::from)),
            ("view", self.view.clone()),
        ];
        for (name, value) in extras {
            if let Some(value) = value {
                fields.insert(name.into(), value);
            }
        }
    }

    /// Removes the link-only fields from a document, and parses them.
    fn take(fields: &mut Map<String, Value>) -> Result<Self, Problem> {
        const OWN: [&str; 4] = ["moment_ms", "engine", "trace", "view"];
        let mut own = [const { None }; OWN.len()];
        for (name, value) in std::mem::take(fields) {
            match OWN.iter().position(|own| *own == name) {
                Some(index) => own[index] = Some(value),
                None => drop(fields.insert(name, value)),
            }
        }
        let [moment, engine, trace, view] = own;
        let moment = moment.map(|value| Field::new(&value, "moment_ms").span());
        let engine = engine.map(|value| Field::new(&value, "engine").text().map(String::from));
        let trace = trace.map(|value| Field::new(&value, "trace").whole(0, u32::MAX.into()));
        Ok(Self {
            moment: moment.transpose()?.map(|moment| Time::ZERO + moment),
            engine: engine.transpose()?,
            trace: trace.transpose()?.map(|trace| trace as u32),
            view,
        })
    }
}

/// Returns the systems that must be loaded, in this order, before [`open`] can read a link in
/// either form.
///
/// Only the names are read, and nothing is [repaired](repair). A damaged link or an unknown name
/// needs no system, since [`open`] reports it.
#[must_use]
pub fn missing_systems(text: &str) -> Vec<Absent> {
    let mut required = required_systems(text);
    required.retain(|part| match *part {
        Absent::System(AUDITOR) => systems::absent_auditor().is_some(),
        Absent::System(polyfills::NAME) => true,
        Absent::System(name) => registry::system(name).missing_to_run().is_some(),
        Absent::Whole(name) => registry::system(name).missing_to_show().is_some(),
    });
    required
}

/// Returns the next part that must be loaded before [`Scenario::from_value`] can read a document
/// and the scenario can run.
#[must_use]
pub fn missing_system(document: &Value) -> Option<Absent> {
    let system = system_name(document).and_then(|name| registry::system(name).missing_to_run());
    system
        .or_else(|| systems::absent_auditor().filter(|_| is_audited(document)))
        .or_else(|| polyfills::absent_for_document(document))
}

/// Returns the built-in systems that a link names, whether or not they are loaded, and the
/// polyfills if they are missing.
fn required_systems(text: &str) -> Vec<Absent> {
    let Some(code) = find_in(text) else {
        return query::required_systems(&query_of(text));
    };
    let document = read_packed(code).unwrap_or_default();
    let system = system_name(&document).and_then(listed_name);
    let parts = system
        .into_iter()
        .chain(is_audited(&document).then_some(AUDITOR));
    let polyfills = polyfills::absent_for_document(&document);
    parts.map(Absent::System).chain(polyfills).collect()
}

fn is_audited(document: &Value) -> bool {
    document["settings"][audit::SETTING.name] == true
}

fn system_name(document: &Value) -> Option<&str> {
    document["protocol"].as_str()
}

fn listed_name(name: &str) -> Option<&'static str> {
    let mut names = systems::LISTED.iter().map(|listed| listed.name);
    names.find(|listed| *listed == name)
}

#[cfg(test)]
mod tests;
