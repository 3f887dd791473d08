//! Charts that several systems share; a system's own charts are in its module.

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
