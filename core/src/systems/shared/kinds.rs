//! A kind of message with what one of them is called, for systems whose messages are no news.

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
