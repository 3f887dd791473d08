//! The shapes of messages on the stage.

/// The shape of a request.
pub const DOT: u8 = 0;
/// The shape of a response.
pub const DIAMOND: u8 = 3;
/// A triangle that points up.
pub const TRIANGLE_UP: u8 = 2;
/// A hexagon.
pub const HEXAGON: u8 = 4;
/// A pentagon.
pub const PENTAGON: u8 = 5;
/// A star.
pub const STAR: u8 = 6;
/// A triangle that points down.
pub const TRIANGLE_DOWN: u8 = 7;
/// A diagonal cross, which no kind of message has by default.
pub const CROSS: u8 = u8::MAX;
