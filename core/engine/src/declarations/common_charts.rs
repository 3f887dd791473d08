//! Charts that several systems share; a system's own charts are in its module.

mod cost;
#[doc(hidden)]
pub mod history;
mod latencies;
mod rates;
mod uptime;

pub use cost::COST;
pub use history::HISTORY;
pub use latencies::{LATENCIES, Theory, latencies};
#[doc(hidden)]
pub use rates::AVERAGED_RATES;
#[doc(hidden)]
pub use rates::LoadPeriod;
pub use rates::RATES;
pub use uptime::UPTIME;
