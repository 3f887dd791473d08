//! The gain and the price of a move: "Mean latency: 40 ms, was 90 ms · Stale reads: 18 %, was 0 %".

use super::contrast;
use crate::edit::setup::Field;
use crate::run::session::point::Point;
use crate::text::quantity;
use quorumscope_core::analysis::metric::{Metric, Unit};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::{systems, t};
use std::rc::Rc;

const MESSAGES: Metric = Metric {
    name: "messages",
    title: "Messages",
    says: "",
    unit: Unit::Count,
    measure: |world| Some(world.stats().total_sent() as f64),
};

/// The two figures that a run's demo or system declares for a field.
pub(crate) fn figures(run: &Scenario, field: Field) -> Option<[&'static Metric; 2]> {
    if let Some(slider) = field.slider(run) {
        return Some(slider.figures);
    }
    let [gain, price] = systems::overview(run.spec.name).figures?.map(|name| {
        let mut all = systems::metrics_of(run.spec.name)
            .iter()
            .copied()
            .chain([&MESSAGES]);
        all.find(|metric| metric.name == name)
    });
    Some([gain?, price?])
}

/// Those figures of the runs before and after a move; `None` if one is too long to replay.
pub(super) async fn compared([older, newer]: &[Rc<Scenario>; 2], field: Field) -> Option<String> {
    let worlds = [
        Point::End.replay(newer).await?,
        Point::End.replay(older).await?,
    ];
    let parts = figures(newer, field)?.into_iter().filter_map(|metric| {
        let [now, before] = worlds
            .each_ref()
            .map(|world| Some(quantity(metric.unit, (metric.measure)(&**world)?)));
        (now.is_some() || before.is_some())
            .then(|| contrast(t(metric.title), now.as_deref(), before.as_deref()))
    });
    Some(Vec::from_iter(parts).join(" · ")).filter(|text| !text.is_empty())
}
