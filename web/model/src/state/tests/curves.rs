//! Tests the chart of a demo, which shows the curve of the last slider and marks the run on the
//! stage.

use super::demos::demos;
use super::experiments::finished;
use super::*;
use crate::action::{Change, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::setup::Field;
use crate::state::Signal;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::declarations::chart::{ChartShape, Curves};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::model::parameter;
use quorumscope_systems::presets;

impl Page {
    fn shape(&self) -> ChartShape {
        self.state
            .view
            .plot
            .as_ref()
            .expect("a chart")
            .shape
            .clone()
    }

    fn curve(&self) -> Curves {
        match self.shape() {
            ChartShape::Curves(curves) => curves,
            _ => panic!("another chart"),
        }
    }

    /// Returns the gains of the system without added faults, and the gain of the run on the stage.
    fn gains(&self) -> (Vec<f64>, Option<f64>) {
        if let ChartShape::Bars(bars) = self.shape() {
            let lengths = bars.rows[..2].iter().map(|(_, parts)| parts[0]);
            let mut rows = bars.rows.iter();
            let present = rows.find(|(head, _)| head.name.ends_with("(this run)"));
            return (lengths.collect(), present.map(|(_, parts)| parts[0]));
        }
        let curve = self.curve();
        let points = curve.runs().expect("a marked curve");
        let at_mark = points.iter().find(|(x, _)| *x == curve.marks[0].0);
        let present = curve.marked_run().map_or(at_mark, |run| run.points.first());
        assert_eq!(present.is_none(), curve.marks[0].1.contains("fails"));
        (
            points.iter().map(|(_, gain)| *gain).collect(),
            present.map(|(_, gain)| *gain),
        )
    }
}

#[test]
#[ignore = "slow tier"]
fn the_chart_follows_the_last_setting_and_a_press_gives_the_run_of_that_point() {
    for demo in demos() {
        let mut page = Page::of_demo(demo);
        let main = Field::main(&page.state.view.scenario);
        assert_eq!(main.len(), demo.sliders.len(), "{}", demo.name);
        for (index, slider) in demo.sliders.iter().enumerate() {
            page.set(demo, index, slider.values[1]);
            page.set(demo, index, slider.values[0]);
            page.settle();
            let is_bars = matches!(page.shape(), ChartShape::Bars(_));
            assert_eq!(is_bars, slider.values.len() == 2, "{}", slider.name);
            let (curve, _) = page.gains();
            assert_eq!(curve.len(), slider.values.len(), "{}", slider.name);
            page.act(UiAction::ChartCursor(Some((0.99, 0.99))));
            page.state.signal(Signal::ChartPressed);
            page.settle();
            let run = Rc::clone(&page.state.view.scenario);
            let last = slider.values.last().copied().map(f64::from);
            assert_eq!(slider.value(&run), last, "{}", slider.name);
            let gain = (slider.figures[0].measure)(&*finished(&run));
            assert_eq!(page.gains(), (curve, gain), "{}", slider.name);
            assert_eq!(page.reload().state.view.scenario, run);
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn an_added_fault_moves_the_mark_and_leaves_the_curve() {
    for demo in demos() {
        let opening = presets::find(demo.name).unwrap().scenario();
        for experiment in fitting(&opening) {
            if !matches!(experiment.plan(&opening), Some(Plan::Inject(_))) {
                continue;
            }
            let mut page = Page::of_demo(demo);
            page.act(Change::Experiment(experiment));
            page.settle();
            let (curve, present) = page.gains();
            let run = Rc::clone(&page.state.view.scenario);
            let mut without = (*run).clone();
            let is_premise = |action: &_| (demo.is_premise)(&run, action);
            (without.script).retain(|action| action.is_in_baseline() || is_premise(action));
            page.act(Change::OpenAt(Rc::new(without), Time::ZERO));
            page.settle();
            assert_eq!(curve, page.gains().0, "{}", experiment.title);
            assert_eq!(curve.len(), demo.sliders[0].values.len());

            let world = finished(&run);
            let requests = Requests::of(&*world);
            let metric = demo.sliders[0].figures[0];
            let flatters = metric.name.ends_with("_ms") && requests.answered < requests.asked;
            let gain = (metric.measure)(&*world).filter(|_| !flatters);
            assert_eq!(present, gain, "{}", experiment.title);
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn a_curve_that_depends_on_chance_has_the_shape_of_the_theory() {
    let find = |name: &str| demos().find(|demo| demo.name == name).unwrap();
    let mut page = Page::of_demo(find("availability"));
    page.settle();
    let (available, _) = page.gains();
    // The chart's labels are rounded to a tenth of a percent, so allow for that much.
    assert!(available.is_sorted_by(|fewer, more| *fewer < more + 0.001));
    for (servers, measured) in (1..).zip(&available) {
        let predicted = 1.0 - (1.0_f64 / 3.0).powi(servers);
        assert!((measured - predicted).abs() < 0.05, "{servers}: {measured}");
    }

    let caching = find("caching");
    let mut page = Page::of_demo(caching);
    page.set(caching, 0, 3);
    page.set(caching, 1, 90);
    page.settle();
    let (stale, _) = page.gains();
    // Writes make copies stale, but each write also renews the copy in its own cache. The curve
    // therefore has a single peak.
    let peak = stale
        .windows(2)
        .take_while(|pair| pair[0] < pair[1])
        .count();
    assert!(
        peak < 3 && stale[peak..].is_sorted_by(|fewer_reads, more_reads| fewer_reads > more_reads)
    );
}

#[test]
fn a_curve_has_the_points_that_need_more_time_than_the_open_run() {
    let preset = presets::find("parallelism").unwrap().scenario();
    let demo = demo::find_demo(&preset).unwrap();
    let slider = &demo.sliders[0];
    let mut run = slider.with(&preset, 3);
    let text = parameter::Value::text(&"to be or not\n".repeat(54));
    run.settings = run.spec.with(&run.settings, "text", Some(text));
    let mut page = Page::of_demo(demo);
    page.act(Change::OpenAt(Rc::new(run), Time::ZERO));
    page.settle();
    let curve = page.curve();
    let sizes = curve.curves[0].points.iter().map(|(size, _)| *size as u16);
    assert_eq!(Vec::from_iter(sizes), slider.values);
}

#[test]
fn beside_two_bars_of_means_a_run_without_added_faults_has_its_own_bar() {
    let preset = presets::find("availability").unwrap().scenario();
    let slider = demo::curve::slider(&preset, 0);
    let mut runs = Vec::new();
    for _ in 0..slider.seeds {
        runs.extend([slider.with(&preset, 1), slider.with(&preset, 2)]);
    }
    // The run on the stage is the first seed's second run.
    let mut gains = vec![0.0; runs.len()];
    gains[1] = 1.0;
    let plot = (demo::curve::SWEEPS[0].plot)(&runs[1], &runs, &gains);
    let ChartShape::Bars(bars) = plot.shape else {
        panic!("another chart");
    };
    let names = Vec::from_iter(bars.rows.iter().map(|(head, _)| head.name.as_str()));
    assert_eq!(names, ["Servers: 1", "Servers: 2", "Servers: 2 (this run)"]);
    assert_eq!(bars.rows[2].1, [1.0]);
}

#[test]
fn the_curve_says_whether_it_leaves_out_one_fault_or_several() {
    let mut document = presets::find("scaling").unwrap().scenario().to_value();
    let crash = |node: u16| json!({ "at_ms": 500, "do": "crash", "node": node });
    for (script, name) in [
        (json!([crash(1)]), "without the fault"),
        (json!([crash(1), crash(0)]), "without the faults"),
    ] {
        document["script"] = script;
        let run = Scenario::from_value(&document).unwrap();
        let sweep = demo::curve::SWEEPS[0];
        let runs = (sweep.runs)(&run);
        let ChartShape::Curves(shape) = (sweep.plot)(&run, &runs, &[]).shape else {
            panic!("another chart");
        };
        assert_eq!(shape.curves[0].key.name, name);
    }
}

#[test]
fn the_chart_follows_the_setting_that_a_remedy_raises() {
    let delegation = demos().find(|demo| demo.name == "delegation").unwrap();
    let mut page = Page::of_demo(delegation);
    for remedy in [1, 0, 1] {
        page.finish(Change::Experiment(&delegation.experiments[remedy]));
        assert_eq!(page.gains(), (vec![29.0, 0.0], Some(0.0)), "{remedy}");
    }
}
