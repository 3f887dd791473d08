//! The charts of each clock's error against true time, which only observers can see.

mod offsets;

pub(crate) use offsets::Offsets;

use super::spec::{ERROR_BOUND, error, skew_and_offset};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, OffsetDial, Plot,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// All charts, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[&CLOCKS, &offsets::OFFSETS];

const CLOCKS: Chart = Chart::new("clocks", ChartSource::Run(plot))
    .title("Clocks")
    .question("How far is each clock from true time?");

fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let nodes = (0..membership.total()).map(NodeId);
    let dials: Vec<OffsetDial> = nodes
        .map(|node| {
            let details = world.details(node);
            let bound = details
                .fact(ERROR_BOUND)
                .and_then(|text| text.parse::<f64>().ok());
            let offset = error(world, node);
            let by = duration(Span(offset.unsigned_abs()));
            OffsetDial {
                head: Head {
                    name: membership.short(node),
                    node: Some(node),
                    note: match offset {
                        0 => t!("on time").into(),
                        ..0 => t!("{by} behind", by),
                        1.. => t!("{by} ahead", by),
                    },
                    ..Head::default()
                },
                value: offset as f64 / 1000.0,
                within: bound.map(|bound| bound / 1000.0),
            }
        })
        .collect();
    Plot {
        caption: caption(world),
        shape: ChartShape::Dials(dials),
    }
}

fn caption(world: &dyn World) -> String {
    let (skew, offset) = skew_and_offset(world);
    t!(
        "The largest skew is {skew}, and the largest offset is {offset}. No node can observe this directly.",
        skew = duration(skew),
        offset = duration(offset)
    )
}
