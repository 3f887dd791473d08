//! Charts that many systems can bring; each is a file in this folder, and a system's own stand beside it.

mod cost;
pub(crate) mod history;
mod latencies;
mod rates;
mod uptime;

pub use cost::COST;
pub use history::HISTORY;
pub use latencies::{LATENCIES, Theory, latencies};
pub(crate) use rates::AVERAGED_RATES;
pub use rates::RATES;
pub use uptime::UPTIME;
