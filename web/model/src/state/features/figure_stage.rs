//! Chooses how a figure draws its nodes.
//!
//! The choice is made once for all positions of the figure's sliders, so that the kind of drawing
//! does not change while the reader moves a slider.

#[cfg(test)]
mod tests;

use crate::address::figure::Figure;
use crate::edit::setup::Field;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_scene::hooks;
use quorumscope_scene::layout::partner;
use quorumscope_session::session::Session;
use quorumscope_session::staging::{Largest, Staging};
use quorumscope_systems::attack::with_count;
use quorumscope_systems::bound_map::Cost;
use std::rc::Rc;

/// Returns the kind of drawing for a figure of `scenario`, or the reason why the run cannot have
/// the picture that the figure asks for.
pub(crate) fn choose(figure: &Figure, scenario: &Scenario) -> Result<Staging, String> {
    hooks::install_figures();
    if let Some(refusal) = figure.table.and_then(|table| table.refusal(scenario)) {
        return Err(refusal.into());
    }
    let is_unmeasured = |cost: &Cost| cost.metric(scenario.spec.name).is_none();
    if let Some(cost) = figure.cost.filter(is_unmeasured) {
        let name = cost.name();
        return Err(t!("This system does not measure cost={name}.", name));
    }
    let has_votes = scenario.spec.has_votings;
    if figure.shows_votes {
        return if has_votes {
            Ok(Staging::Votes)
        } else {
            Err(t!("view=votes needs a system that counts votes.").into())
        };
    }
    // Lay the stage out for the largest size in the author's range. Without a range, the slider
    // reaches sizes that only dots can show.
    let role = scenario.spec.main_role();
    let size_field = Field::Count(role);
    let mut offered = figure.offered(scenario).unwrap_or_default().into_iter();
    let range = offered.find_map(|setting| setting.range.filter(|_| setting.field == size_field));
    Ok(match range {
        None => Staging::Usual,
        // The nodes of a system that votes are round at every size.
        Some(_) if has_votes => Staging::Usual,
        Some([_, max_size]) => {
            let largest = with_count(scenario, role, max_size as u16);
            let first_present = Session::open(&largest).present(Span::ZERO);
            Staging::Like(Rc::new(Largest {
                membership: first_present.membership,
                partner: Rc::new(partner(&first_present.board)),
                board: first_present.board,
            }))
        }
    })
}
