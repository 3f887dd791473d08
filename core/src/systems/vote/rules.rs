//! The rules by name, as traces and narration cite them.
//!
//! The numbers beside the code of this folder mean: [18] rounds of reports and proposals, [19] the
//! orders in which they may come, [20] what is impossible.

use crate::engine::model::protocol::About::View;
use crate::systems::shared::rules::rules;
use crate::text;

const COIN: &str = "Ben-Or, Another advantage of free choice, PODC 1983";

rules! {
    TOSS = text!("toss"), "{Who} {who:receives|receive} no proposed value and {who:tosses|toss} a coin.", COIN, View, told;
}
