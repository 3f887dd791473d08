//! Caches the last layout, because fitting the cards again would take almost half of an animation
//! frame.
//!
//! The cache compares everything that a layout depends on, so a cached layout is always the one
//! that would have been computed.

use super::{Layout, size_requests};
use crate::geometry::Rect;
use crate::{atlas, headline, measure, node_panel, schematic};
use quorumscope_engine::drawing::stage::Arrangement;
use quorumscope_engine::network::latency::Regions;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_session::card_sizes::{Partner, SizeRequest};
use quorumscope_session::present::Present;
use quorumscope_session::schematic::Sizes;
use quorumscope_session::staging::Staging;
use std::cell::RefCell;
use std::rc::Rc;

/// Everything that a layout depends on, besides the arrangement.
#[derive(Debug, PartialEq)]
struct Inputs {
    size: (f32, f32),
    system: &'static str,
    membership: Membership,
    cards: Vec<SizeRequest>,
    regions: Option<Rc<Regions>>,
    has_atlas: bool,
    partner: Option<Rc<Partner>>,
    is_small: bool,
    schematic: Option<Sizes>,
    panel: Option<Rect>,
}

/// The last layout, with the inputs that it was computed from.
#[derive(Debug, Default)]
pub struct LayoutCache(RefCell<Option<(Inputs, Arrangement, Rc<Layout>)>>);

impl LayoutCache {
    /// Returns the same layout as [`Layout::of`], reusing the last one if its inputs have not
    /// changed.
    pub fn get(&self, size: (f32, f32), present: &Present) -> Rc<Layout> {
        // Use estimated text widths, so that the nodes do not move when the typeface arrives.
        measure::with_estimates(|| self.kept_or_new(size, present))
    }

    fn kept_or_new(&self, size: (f32, f32), present: &Present) -> Rc<Layout> {
        let board = &present.board;
        // Never cache these: an illustration may move its nodes at any time, and a table may get
        // other voters.
        if board.illustration.is_some() || board.is_vote_table() {
            return Layout::of(size, present).into();
        }
        let panel_place = node_panel::own(present, None)
            .and_then(|panel| panel.place(size, headline::HEIGHT, present.servers()));
        let inputs = Inputs {
            size,
            system: present.spec.name,
            membership: present.membership,
            cards: size_requests(board),
            regions: board.regions.clone(),
            has_atlas: atlas::shown_regions(present).is_some(),
            partner: board.layout_partner().cloned(),
            is_small: matches!(board.staging, Staging::Small),
            schematic: schematic::sizes(board),
            panel: panel_place.map(|panel_place| panel_place.panel),
        };
        let cached = self.0.take().filter(|(old_inputs, arrangement, _)| {
            *old_inputs == inputs && *arrangement == board.arrangement
        });
        let (inputs, arrangement, layout) = cached.unwrap_or_else(|| {
            (
                inputs,
                board.arrangement.clone(),
                Layout::of(size, present).into(),
            )
        });
        self.0
            .replace(Some((inputs, arrangement, Rc::clone(&layout))));
        layout
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::legibility::{NARROW_FRAME, STAGES};
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::registry;
    use quorumscope_session::session::Session;
    use quorumscope_session::testing::seek;
    use quorumscope_systems::LISTED;

    #[test]
    #[ignore = "slow tier"]
    fn a_kept_layout_is_that_of_the_present() {
        let caches = [STAGES[0], NARROW_FRAME].map(|size| (size, LayoutCache::default()));
        for preset in LISTED
            .iter()
            .flat_map(|system| registry::system(system.name).presets())
        {
            let mut session = Session::open(&preset.scenario());
            for ms in [0, 900] {
                let present = seek(&mut session, Time(ms * 1000));
                for (size, cache) in &caches {
                    assert!(
                        *cache.get(*size, &present) == Layout::of(*size, &present),
                        "{} at {ms} ms",
                        preset.name
                    );
                }
            }
        }
    }
}
