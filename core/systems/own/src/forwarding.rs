//! Stops a program from sending what it may not: a request that no client sent, or a call to a
//! service that is turned off.
//!
//! A server may forward a client's request under the client's name, but only unchanged. Each server
//! therefore remembers the requests that it has received. The JavaScript runtime cannot make these
//! checks, because a program can replace the built-ins that the runtime uses.

use crate::history::{quoted, summary};
use crate::message::parsed;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_sandbox::{Address, Failure, FailureKind, Output, Step};
use serde_json::Value;
use std::rc::Rc;

/// The requests of clients that a server has received, by client and `msg_id`.
///
/// The requests outlive a restart, because a program may keep them on its disk.
#[derive(Clone, Debug, Default)]
pub(crate) struct Received(PersistentMap<(u32, u64), Rc<str>>);

impl Received {
    /// Records a message, if a client wrote it.
    pub(crate) fn note(&mut self, src: Address, body: &Rc<str>) {
        if let Address::Client(client) = src
            && let Some(id) = parsed(body)["msg_id"].as_u64()
        {
            self.0.insert((client, id), Rc::clone(body));
        }
    }

    /// Returns the body of a client's request with this `msg_id`.
    pub(crate) fn get(&self, client: u32, id: &Value) -> Option<&Rc<str>> {
        self.0.get((client, id.as_u64()?))
    }

    /// Returns the step unchanged if all its messages are allowed. Otherwise cuts the step off at
    /// the first forbidden message, and makes it fail.
    pub(crate) fn screen(&self, step: Rc<Step>, has_services: bool) -> Rc<Step> {
        let objection = |(index, output)| Some((index, self.objection(output, has_services)?));
        match step.outputs.iter().enumerate().find_map(objection) {
            None => step,
            Some((index, message)) => Rc::new(Step {
                outputs: step.outputs[..index].to_vec(),
                failure: Some(Failure::new(FailureKind::Message, message)),
                ticks: step.ticks,
            }),
        }
    }

    /// Returns the error message for a forbidden output, or `None` if the output is allowed.
    fn objection(&self, output: &Output, has_services: bool) -> Option<String> {
        match output {
            Output::Send { dest, .. } | Output::Forward { dest, .. }
                if matches!(dest, Address::Service(_)) && !has_services =>
            {
                Some(format!(
                    "The service {dest} is turned off, as in labs (the setting no_services). The servers must solve this task among themselves."
                ))
            }
            Output::Forward { client, body, .. } => self.forgery(*client, &parsed(body)),
            _ => None,
        }
    }

    /// Returns an error message unless the client has sent exactly this body.
    fn forgery(&self, client: u32, body: &Value) -> Option<String> {
        let fact = match self.get(client, &body["msg_id"]).map(|text| parsed(text)) {
            Some(original) if is_same(&original, body) => return None,
            Some(original) => format!("c{client} sent \"{}\"", summary(&original)),
            None => format!(
                "this server has received no request of c{client} whose msg_id is {}",
                quoted(&body["msg_id"])
            ),
        };
        Some(format!(
            "A server cannot send \"{}\" under the name c{client}: {fact}. Forward a request unchanged, or send it as your own and pass the reply on.",
            summary(body)
        ))
    }
}

/// Returns whether two values are equal in JavaScript, which does not tell 1.0 from 1.
fn is_same(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Number(one), Value::Number(other)) => one.as_f64() == other.as_f64(),
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(a, b)| is_same(a, b))
        }
        (Value::Object(one), Value::Object(other)) => {
            let is_shared = |(name, a)| other.get::<String>(name).is_some_and(|b| is_same(a, b));
            one.len() == other.len() && one.iter().all(is_shared)
        }
        _ => one == other,
    }
}
