//! Adapts the core's narration to the page: the captions and their pacing, and the event log's
//! filters and terms.

pub(crate) mod beats;
pub mod cells;
pub mod filter;
pub(crate) mod passages;
pub(crate) mod steps;
pub(crate) mod written;

#[cfg(test)]
mod accuracy_tests;
#[cfg(test)]
mod caption_tests;
#[cfg(test)]
mod log_tests;
#[cfg(test)]
mod system_tests;
#[cfg(test)]
mod tests;
