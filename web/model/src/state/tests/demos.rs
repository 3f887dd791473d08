//! Tests the demos, each of which shows one problem that its first slider cures.

use super::captions::file;
use super::experiments::finished;
use super::*;
use crate::action::{Change, Edit, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::setup::Field;
use crate::state::features::charts::Charts;
use quorumscope_engine::declarations::demo::{self, Demo};
use quorumscope_engine::registry;
use quorumscope_systems::{self as systems, presets};

pub(super) fn demos() -> impl Iterator<Item = &'static Demo> {
    systems::LISTED
        .iter()
        .flat_map(|listed| registry::system(listed.name).demos())
}

impl Page {
    pub(super) fn of_demo(demo: &Demo) -> Self {
        let mut page = Self::open(&format!("?preset={}&autoplay=1", demo.name));
        page.state.install(CONTROLLERS.len(), &Charts);
        page.act(External::FeaturesChanged);
        page
    }

    pub(super) fn set(&mut self, demo: &'static Demo, index: usize, value: u16) {
        let slider = &demo.sliders[index];
        self.act(Action::Edit(Edit::of_field(
            slider.name.into(),
            Box::new(move |run| slider.with(run, value)),
        )));
        self.act(UiAction::LeaveField);
    }
}

/// Returns the gain and the price at some values of a demo's first slider.
fn figures<const N: usize>(name: &str, seed: u64, values: [u16; N]) -> [[f64; N]; 2] {
    let run = Scenario {
        seed,
        ..presets::find(name).unwrap().scenario()
    };
    let slider = &demo::find_demo(&run).unwrap().sliders[0];
    let worlds = values.map(|value| finished(&slider.with(&run, value)));
    slider.figures.map(|metric| {
        worlds
            .each_ref()
            .map(|world| (metric.measure)(&**world).unwrap())
    })
}

#[test]
fn the_textbook_conclusion_of_each_demo_holds_over_ten_seeds() {
    let falls = |values: &[f64]| values.is_sorted_by(|more, less| 0.95 * more > *less);
    let rises = |values: &[f64]| values.is_sorted_by(|less, more| less < more);
    for seed in 1..=10 {
        let [failed, _] = figures("scaling", seed, [1, 2, 3, 8]);
        assert!(
            falls(&failed[..3]) && failed[2] + failed[3] < 1.0,
            "{seed}: {failed:?}"
        );
        let [available, crashes] = figures("availability", seed, [1, 2, 6]);
        assert!(
            rises(&available[..2])
                && available[2] > available[1] - 0.01
                && available[2] > 0.95
                && rises(&crashes),
            "{seed}: {available:?}"
        );
        let [latency, _] = figures("caching", seed, [0, 1, 2, 3]);
        assert!(falls(&latency), "{seed}: {latency:?}");
        let [time, _] = figures("parallelism", seed, [1, 2, 3, 8]);
        assert!(
            falls(&time[..3]) && (time[3] / time[2] - 1.0).abs() < 0.03,
            "{seed}: {time:?}"
        );
        let [failed, latency] = figures("delegation", seed, [1, 2]);
        assert!(
            failed[0] > 20.0 && failed[1] < 1.0 && rises(&latency),
            "{seed}: {failed:?}"
        );
    }
}

#[test]
fn a_demo_changes_the_controls_and_not_the_run() {
    for demo in demos() {
        let run = presets::find(demo.name).unwrap().scenario();
        let mut plain = run.clone();
        plain.settings.0.remove(demo::SETTING);
        assert_eq!(finished(&run).trace_hash(), finished(&plain).trace_hash());
        assert_ne!(Field::primary(&run), Field::primary(&plain));
    }
}

#[test]
#[ignore = "slow tier"]
fn a_demo_makes_its_point_within_twenty_seconds() {
    let mut lines = Vec::new();
    let mut faults = Vec::new();
    let mut watch = |page: &mut Page, title: String, most: f64| {
        let story = page.story();
        let seconds: f64 = story.iter().map(|caption| caption.seconds).sum();
        faults.extend((seconds > most).then(|| format!("{title}: {seconds:.0} s")));
        lines.push(format!("# {title}"));
        lines.extend(
            story
                .iter()
                .filter(|caption| caption.seconds > 0.0)
                .map(|caption| format!("{:4.1} s  {}", caption.seconds, caption.text)),
        );
        let view = &page.state.view;
        lines.push(format!(
            "= {}. {}\n",
            view.verdict().text,
            view.caption.as_ref().unwrap().titled()
        ));
    };
    for demo in demos() {
        let mut page = Page::of_demo(demo);
        let slider = &demo.sliders[0];
        watch(&mut page, demo.name.into(), 20.0);
        for value in slider.values.iter().skip(1).take(3) {
            page.set(demo, 0, *value);
            watch(&mut page, format!("{} = {value}", slider.name), 20.0);
        }
        page.set(demo, 1, *demo.sliders[1].values.last().unwrap().min(&90));
        watch(&mut page, format!("{} as well", demo.sliders[1].name), 20.0);
        for experiment in fitting(&presets::find(demo.name).unwrap().scenario()) {
            let mut page = Page::of_demo(demo);
            page.act(Change::Experiment(experiment));
            watch(&mut page, experiment.title.into(), 30.0);
        }
    }
    faults.extend(file::difference("captions/demos", &lines.join("\n")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
