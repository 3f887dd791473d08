//! Stores and looks up the steps of figures, as computed at build time.
//!
//! The build finds the steps of unchanged runs, so that a figure can appear without downloading the
//! code for replays. There is one JSON file for each system and language, with one entry for each
//! run. A file is read only by the build that wrote it, so its format may change freely.

use crate::state::State;
use crate::view::figure::{KeyInstant, LeadStep, TwinSide};
use crate::view::telling::Request;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::MessageId;
use quorumscope_session::spotlight::Spotlight;
use serde_json::{Value, json};
use std::rc::Rc;
use std::task::Poll;

/// Returns the file of the named system, once its download has succeeded or failed.
pub type StepsSource = fn(&'static str) -> Poll<Option<Rc<Value>>>;

/// Sets the source in which the figure looks for stored steps.
pub fn set_source(state: &mut State, source: StepsSource) {
    state.track.features.figure.source = Some(source);
}

/// Returns the key of a run's entry. The key ignores the author's caption, which only replaces the
/// last sentence.
fn key(request: &Request) -> String {
    let twin = request.twin.as_deref();
    let twin = twin.map(|twin| json!([twin.scenario.canonical(), twin.titles]));
    let text = json!([request.run.canonical(), request.moment.map(|at| at.0), twin]).to_string();
    let digest = text
        .bytes()
        .fold(0, |digest, byte| mix(digest ^ u64::from(byte)));
    format!("{digest:x}")
}

/// Looks up the stored steps of an author's run. A run that the reader has changed has none.
pub(super) fn find(source: Option<StepsSource>, request: &Request) -> Poll<Option<KeyInstant>> {
    let Some(source) = source.filter(|_| request.original.is_none()) else {
        return Poll::Ready(None);
    };
    source(request.run.spec.name).map(|file| look_up(&*file?, request))
}

/// Returns the steps that `file` has for a run.
pub(crate) fn look_up(file: &Value, request: &Request) -> Option<KeyInstant> {
    let mut instant = read(file.get(key(request))?)?;
    if let Some(caption) = &request.caption {
        instant.sentence = caption.as_str().into();
    }
    Some(instant)
}

/// Finds the steps of a run, and returns the key and the value of its entry.
pub async fn entry(mut request: Request) -> (String, Value) {
    request.caption = None;
    (key(&request), write(&request.find_steps().await))
}

/// Encodes a key instant and its steps as compact JSON.
fn write(instant: &KeyInstant) -> Value {
    let spotlight = |value: &Spotlight| {
        let nodes = Vec::from_iter(value.nodes.iter().map(|node| node.0));
        json!([nodes, value.messages])
    };
    let step = |step: &LeadStep| {
        let times = [step.from.0, step.at.0, step.end.0, step.ms.into()];
        json!([times, *step.sentence, spotlight(&step.spotlight)])
    };
    let callouts = |value: Callouts| match value {
        Callouts::Any => json!(true),
        Callouts::First(index) => json!(index),
        Callouts::Off => json!(false),
    };
    let side = |side: &TwinSide| {
        let spotlights = Value::from_iter(side.spotlights.iter().map(spotlight));
        json!([
            side.title,
            side.verdict,
            callouts(side.callouts),
            spotlights
        ])
    };
    json!({
        "times": [instant.start.0, instant.at.0],
        "sentence": *instant.sentence,
        "callouts": callouts(instant.callouts),
        "sides": instant.sides.as_ref().map(|sides| sides.each_ref().map(side)),
        "alone": instant.stands_alone,
        "spotlight": spotlight(&instant.spotlight),
        "lead": Value::from_iter(instant.lead.iter().map(step)),
    })
}

/// Decodes an entry that `write` has made. Returns `None` if the entry is malformed.
fn read(entry: &Value) -> Option<KeyInstant> {
    let numbers =
        |list: &Value| -> Option<Vec<u64>> { list.as_array()?.iter().map(Value::as_u64).collect() };
    let spotlight = |json: &Value| {
        let nodes = numbers(&json[0])?.into_iter();
        Some(Spotlight {
            nodes: nodes.map(|node| NodeId(node as u16)).collect(),
            messages: numbers(&json[1])?.into_iter().map(MessageId).collect(),
        })
    };
    let step = |step: &Value| {
        let [from, at, end, ms] = numbers(&step[0])?[..] else {
            return None;
        };
        Some(LeadStep {
            from: Time(from),
            at: Time(at),
            end: Time(end),
            ms: ms as u32,
            sentence: step[1].as_str()?.into(),
            spotlight: spotlight(&step[2])?,
        })
    };
    let callouts = |json: &Value| match json {
        Value::Bool(true) => Some(Callouts::Any),
        Value::Bool(false) => Some(Callouts::Off),
        index => Some(Callouts::First(index.as_u64()? as usize)),
    };
    let side = |side: &Value| {
        let spotlights = side[3].as_array()?.iter().map(spotlight);
        Some(TwinSide {
            title: side[0].as_str()?.into(),
            verdict: side[1][0]
                .as_bool()
                .zip(side[1][1].as_str().map(String::from)),
            callouts: callouts(&side[2])?,
            spotlights: spotlights.collect::<Option<_>>()?,
        })
    };
    let sides = side(&entry["sides"][0]).zip(side(&entry["sides"][1]));
    let [start, at] = numbers(&entry["times"])?[..] else {
        return None;
    };
    let lead = entry["lead"].as_array()?.iter().map(step);
    Some(KeyInstant {
        start: Time(start),
        at: Time(at),
        sentence: entry["sentence"].as_str()?.into(),
        callouts: callouts(&entry["callouts"])?,
        sides: sides.map(|both| Box::new(both.into())),
        stands_alone: entry["alone"].as_bool()?,
        spotlight: spotlight(&entry["spotlight"])?,
        lead: lead.collect::<Option<_>>()?,
        table: None,
    })
}
