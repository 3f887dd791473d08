//! The description of the system: its roles, message kinds and Byzantine behaviours.

mod properties;
mod settings;

use crate::node::Node;
use crate::{kinds, rules};
use quorumscope_core::engine::fault::Behaviour;
use quorumscope_core::engine::fault::behaviours::{
    DELAY, PER_MILLE, REPLAY, SILENT, TO, WITHHOLD, rule,
};
use quorumscope_core::engine::model::membership::{Place, Role};
use quorumscope_core::engine::model::spec::{Spec, Words};
use quorumscope_core::engine::network::ByzantineAct;
pub(crate) use settings::Settings;

/// The index of the server role.
pub(super) const SERVERS: usize = 0;

/// The specification; omitted fields take their defaults from [`Spec::bare`].
pub const SPEC: &Spec = &Spec::bare::<Node>("echo")
    .title("Echo")
    .description("Clients send a value, and servers send it back.")
    .question("What does a client do when a server does not answer?")
    .source("Postel, Echo protocol, RFC 862, 1983")
    .roles(&[
        Role {
            name: "server",
            plural: "servers",
            title: "Servers",
            letter: 'S',
            place: Place::Ring,
            bounds: (1, 16),
            ..Role::SERVES.default_count(2)
        },
        Role::CLIENT,
    ])
    .message_kinds(kinds::ALL)
    .rules(rules::ALL)
    .timeouts(&["timeout"])
    .terminology(Words {
        done: "answered",
        ..Words::NONE
    })
    .parameters(settings::ALL)
    .behaviours(&[&WRONG_ECHO, &SILENT, &WITHHOLD, &DELAY, &REPLAY])
    .properties(properties::ALL);

const WRONG_ECHO: Behaviour = Behaviour::new("wrong-echo", |scope| {
    rule(scope, ByzantineAct::Lie("wrong-echo"))
})
.title("Wrong echo")
.description("Returns a wrong value.")
.parameters(&[TO, PER_MILLE]);
