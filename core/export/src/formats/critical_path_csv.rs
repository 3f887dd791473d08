//! CSV export of the critical paths of responses, with a row for each segment.

use super::csv::text_cell;
use crate::critical_path::{Paths, Segment, SegmentSubject};
use crate::{Format, Stretch, Way, supports};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::world::World;

pub(crate) const CRITICAL_PATH_CSV: Format = Format {
    name: "critical-path-csv",
    title: "Critical paths (CSV)",
    description: "For systems with clients: where the time of each response went, segment by segment.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Whole(write),
};

const HEAD: &str = "request,kind,from_ms,to_ms,duration_ms,subject,from_node,to_node,\
    from_name,to_name,from_region,to_region,not_awaited\r\n";

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    let spec = world.scenario().spec;
    if !supports(spec, CRITICAL_PATH_CSV.name) {
        let message = format!("needs a system with clients, and {} has none", spec.name);
        return Err(Problem::new("format", message));
    }
    let requests = world.event_log().requests.iter().flatten();
    let answered =
        requests.filter(|request| request.response.is_some_and(|(at, _)| stretch.holds(at)));
    let paths = Paths::between(world, Time::ZERO, stretch.to);
    let mut text = String::from(HEAD);
    for record in answered {
        let path = paths.of(record).ok_or_else(|| {
            let message = format!("needs the events of {}, which are not recorded", record.op);
            Problem::new("span", message)
        })?;
        text.extend(
            path.segments
                .iter()
                .map(|segment| row(world, path.op, segment)),
        );
    }
    Ok(text)
}

fn row(world: &dyn World, op: Op, segment: &Segment) -> String {
    let scenario = world.scenario();
    let subject = match segment.subject {
        SegmentSubject::Message(transit, _) => world.kinds()[usize::from(transit.kind)].name,
        SegmentSubject::Work(name) | SegmentSubject::Timer(name) => name,
        SegmentSubject::Turn => "turn",
        SegmentSubject::Action => "action",
    };
    let region = |node| match &scenario.latency {
        Latency::Regions(regions) => regions
            .names
            .get(regions.region_of(node))
            .map(|name| text_cell(name)),
        _ => None,
    };
    let not_awaited = segment.quorum.iter().flat_map(|quorum| &quorum.not_awaited);
    let mut cells = vec![op.to_string(), segment.kind.name().into()];
    cells
        .extend([segment.from.ms(), segment.to.ms(), segment.span().ms()].map(|ms| ms.to_string()));
    cells.push(text_cell(subject));
    cells.extend(segment.nodes.map(|node| node.to_string()));
    cells.extend(
        segment
            .nodes
            .map(|node| text_cell(&scenario.membership.short(node))),
    );
    cells.extend(segment.nodes.map(|node| region(node).unwrap_or_default()));
    cells.push(Vec::from_iter(not_awaited.map(NodeId::to_string)).join(" "));
    cells.join(",") + "\r\n"
}
