//! Parses the calls of the native embedding protocol, and builds its responses.
//!
//! Each request has the form `{context: "quorumscope", v: 1, id, method, params}` and gets exactly
//! one response. An invalid request still becomes a `NativeMessage`, so that the host receives an
//! error with the request's id.

use crate::embed::notifications::Topic;
use quorumscope_engine::base::json::{self, Field, Object};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_export::link;
use quorumscope_export::{self as export, Stretch};
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_systems::Absent;
use serde_json::{Value, json};

/// The `context` field of native messages.
pub const CONTEXT: &str = "quorumscope";
/// The protocol version.
const VERSION: i64 = 1;
/// The maximum number of steps in one call.
const MAX_STEPS: i64 = 10_000;

/// A call and its request id.
#[derive(Clone, Debug, PartialEq)]
pub struct NativeMessage {
    /// The request id; `null` if missing or invalid.
    pub id: Value,
    /// The parsed call, or the reason it is invalid.
    pub call: Result<Call, CallError>,
}

/// The error response to a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallError {
    /// A stable error code: `bad-message`, `unknown-method`, `bad-params` or `refused`.
    pub code: &'static str,
    /// The error message and the path of the invalid field.
    pub problem: Problem,
}

/// A method call from the host page.
#[derive(Clone, Debug, PartialEq)]
pub enum Call {
    /// Loads a scenario and starts at time zero.
    Load(Box<Scenario>),
    /// Returns the scenario and its link.
    GetScenario,
    /// Returns the run's state.
    GetState,
    /// Injects a script action at the current time.
    Inject(Value),
    /// Steps forward or backward by a number of units.
    Step(StepUnit, StepDirection, u32),
    /// Goes to a figure's next or previous step, this many times.
    Turn(StepDirection, u32),
    /// Rewinds to the start.
    Reset,
    /// Plays or pauses.
    Play(bool),
    /// Seeks to a time.
    Seek(Time),
    /// Returns counts and latencies for a time range.
    GetMetrics(Stretch),
    /// Exports a time range in the named format.
    Export(&'static str, Stretch),
    /// Returns an image of the stage.
    Screenshot,
    /// Replaces the subscriptions.
    Subscribe(Vec<Topic>),
}

/// The only method whose parameters can name a system.
pub(super) const LOAD: &str = "loadScenario";

type ParamsParser = fn(&Object<'_>) -> Result<Call, Problem>;

/// Each method's name, parameter names and parameter parser.
pub(crate) const METHODS: [(&str, &[&str], ParamsParser); 13] = [
    (LOAD, &["scenario", "link"], parse_load),
    ("getScenario", &[], |_| Ok(Call::GetScenario)),
    ("getState", &[], |_| Ok(Call::GetState)),
    ("inject", &["action"], parse_inject),
    ("step", &["unit", "count"], parse_step),
    ("reset", &[], |_| Ok(Call::Reset)),
    ("play", &[], |_| Ok(Call::Play(true))),
    ("pause", &[], |_| Ok(Call::Play(false))),
    ("seek", &["ms"], |params| {
        let ms = params.need("ms", text!("a time in milliseconds"))?;
        Ok(Call::Seek(Time::ZERO + ms.span()?))
    }),
    ("getMetrics", &["from_ms", "to_ms"], |params| {
        Ok(Call::GetMetrics(parse_time_range(params)?))
    }),
    ("exportTrace", &["format", "from_ms", "to_ms"], |params| {
        let lists = [export::NAMES, export::LOGICAL_NAMES, export::CLIENT_NAMES];
        let all = || lists.into_iter().flatten().copied();
        let named = |field: Field<'_>| field.name(text!("format"), all());
        let name = params.or("format", "events-jsonl", named)?;
        Ok(Call::Export(name, parse_time_range(params)?))
    }),
    ("screenshot", &[], |_| Ok(Call::Screenshot)),
    ("subscribe", &["events"], |params| {
        let list = params.need("events", text!("a list of event names"))?;
        let topic = |field: Field<'_>| {
            let name = field.name(text!("event"), Topic::ALL.iter().map(|(name, _)| *name))?;
            let known = Topic::ALL.iter().find(|(known, _)| *known == name);
            known
                .map(|(_, topic)| *topic)
                .ok_or_else(|| field.refuse(t!("is not known")))
        };
        let topics: Result<Vec<Topic>, Problem> = list.list(20)?.into_iter().map(topic).collect();
        Ok(Call::Subscribe(topics?))
    }),
];

/// Parses a message of the native protocol.
#[must_use]
pub fn read(message: &Value) -> NativeMessage {
    let id = &message["id"];
    let id = Some(id.clone()).filter(is_valid_id).unwrap_or_default();
    NativeMessage {
        id,
        call: parse_call(message),
    }
}

/// Rejects a native message that could not be parsed, for example because it is too long or too
/// deeply nested.
#[must_use]
pub(crate) fn reject_unparsed(text: &str, problem: Problem) -> Option<NativeMessage> {
    if !text.contains("\"context\":\"quorumscope\"") {
        return None;
    }
    // The JSON cannot be parsed, so find the id in the raw text, to let the host match the error to
    // its request.
    let id = text.split_once("\"id\":").map_or("", |(_, rest)| rest);
    let id = id
        .split([',', '}'])
        .next()
        .and_then(|id| json::parse(id).ok());
    let error = CallError {
        code: "bad-message",
        problem,
    };
    Some(NativeMessage {
        id: id.filter(is_valid_id).unwrap_or_default(),
        call: Err(error),
    })
}

/// Returns whether a request id may be echoed: a number, or a string of at most 100 bytes.
fn is_valid_id(id: &Value) -> bool {
    id.is_number() || id.as_str().is_some_and(|id| id.len() <= 100)
}

/// Validates the envelope of a request, finds its method in `METHODS` and parses its parameters.
fn parse_call(message: &Value) -> Result<Call, CallError> {
    let with_code = |code| move |problem| CallError { code, problem };
    let bad_message = with_code("bad-message");
    let message = Field::new(message, "").object().map_err(bad_message)?;
    message
        .only(&["context", "v", "id", "method", "params"])
        .map_err(bad_message)?;
    let version = message
        .need("v", text!("the version, 1"))
        .map_err(bad_message)?;
    version.whole(VERSION, VERSION).map_err(bad_message)?;
    let method = message
        .need("method", text!("a method name"))
        .map_err(bad_message)?;
    let name = method
        .name(text!("method"), METHODS.iter().map(|(name, ..)| *name))
        .map_err(with_code("unknown-method"))?;
    let Some((_, known_names, read)) = METHODS
        .iter()
        .find(|(known_names, ..)| *known_names == name)
    else {
        return Err(with_code("unknown-method")(
            method.refuse(t!("is not known")),
        ));
    };
    // A call without `params` is treated like one with an empty object.
    let empty_params = json!({});
    let params = message
        .get("params")
        .unwrap_or_else(|| Field::new(&empty_params, "params"));
    let read = params.object().and_then(|params| {
        params.only(known_names)?;
        read(&params)
    });
    read.map_err(with_code("bad-params"))
}

/// Returns the systems that a `loadScenario` call needs and that are not loaded yet.
pub(super) fn missing_systems(message: &Value) -> Vec<Absent> {
    if message["context"].as_str() != Some(CONTEXT) || message["method"].as_str() != Some(LOAD) {
        return Vec::new();
    }
    let params = &message["params"];
    match params["link"].as_str() {
        Some(text) => link::missing_systems(text),
        None => Vec::from_iter(link::missing_system(&params["scenario"])),
    }
}

/// Parses the parameters of `loadScenario`: either a link or a scenario document.
fn parse_load(params: &Object<'_>) -> Result<Call, Problem> {
    if let Some(text) = params.get("link") {
        let (scenario, _) = link::open_as_is(text.text()?)?;
        return Ok(Call::Load(Box::new(scenario)));
    }
    let document = params.need(
        "scenario",
        text!("a scenario document, or a link under \"link\""),
    )?;
    let scenario = Scenario::from_value(document.value).map_err(|mut problem| {
        // Make the problem's path relative to the whole message.
        problem.path = match &*problem.path {
            "" => document.path.clone(),
            path => format!("{}.{path}", document.path),
        };
        problem
    })?;
    Ok(Call::Load(Box::new(scenario)))
}

fn parse_inject(params: &Object<'_>) -> Result<Call, Problem> {
    let action = params.need(
        "action",
        text!("an action of the script, such as {\"do\": \"crash\", \"node\": 0}"),
    )?;
    // Check only that the action is an object.
    action.clone().object()?;
    Ok(Call::Inject(action.value.clone()))
}

/// Parses the parameters of `step`. A negative count steps backwards, and the unit `sentence` moves
/// through a figure's steps.
fn parse_step(params: &Object<'_>) -> Result<Call, Problem> {
    let units = ["event", "phase", "decision", "turn", "sentence"];
    let unit = params.or("unit", "event", |field| {
        field.name(text!("unit"), units.into_iter())
    })?;
    let count = params.or("count", 1, |field| field.whole(-MAX_STEPS, MAX_STEPS))?;
    let direction = if count < 0 {
        StepDirection::Back
    } else {
        StepDirection::Forward
    };
    let count = count.unsigned_abs() as u32;
    let unit = match unit {
        "sentence" => return Ok(Call::Turn(direction, count)),
        "phase" => StepUnit::Phase,
        "decision" => StepUnit::Decision,
        "turn" => StepUnit::TurningPoint,
        _ => StepUnit::Event,
    };
    Ok(Call::Step(unit, direction, count))
}

fn parse_time_range(params: &Object<'_>) -> Result<Stretch, Problem> {
    let instant = |field: Field<'_>| Ok(Time::ZERO + field.span()?);
    Ok(Stretch {
        from: params.or("from_ms", Stretch::ALL.from, instant)?,
        to: params.or("to_ms", Stretch::ALL.to, instant)?,
    })
}

/// Builds the response to a call.
#[must_use]
pub fn response(id: &Value, result: Result<Value, CallError>) -> Value {
    let mut message = json!({ "context": CONTEXT, "v": VERSION, "id": id });
    match result {
        Ok(result) => message["result"] = result,
        Err(CallError { code, problem }) => {
            message["error"] =
                json!({ "code": code, "message": problem.message, "path": problem.path });
        }
    }
    message
}

/// Builds an event notification.
#[must_use]
pub fn event(name: &str, data: &Value) -> Value {
    json!({ "context": CONTEXT, "v": VERSION, "event": name, "data": data })
}
