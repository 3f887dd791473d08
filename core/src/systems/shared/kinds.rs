//! A constructor for message kinds that also sets the name of a single message.

use crate::engine::model::protocol::{About, Kind};

pub(in crate::systems) const fn kind(
    name: &'static str,
    letter: char,
    about: About,
    one: &'static str,
    story: &'static str,
) -> Kind {
    Kind {
        one,
        ..Kind::new(name, letter, about, story)
    }
}
