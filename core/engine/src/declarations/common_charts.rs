//! Charts that several systems share; a system's own charts are in its module.

mod cost;
pub mod history;
mod latencies;
mod rates;
mod uptime;

pub use cost::COST;
pub use history::HISTORY;
pub use latencies::{LATENCIES, Theory, latencies};
pub use rates::AVERAGED_RATES;
pub use rates::LoadPeriod;
pub use rates::RATES;
pub use uptime::UPTIME;
