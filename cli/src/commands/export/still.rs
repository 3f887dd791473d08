//! Exports the pictures that are drawn by the same code as the page: the stage, the story of a
//! failure, and the reason for an outcome.

use super::super::run::warnings;
use super::super::runner::Runner;
use super::super::{Outcome, print, style};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome;
use quorumscope_export::Size;
use quorumscope_model::address::link_view::LinkView;
use quorumscope_model::narration::reason_figure;
use quorumscope_model::state::strip::Strip;
use quorumscope_scene::figure;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::instant::{Instant, Moment};
use quorumscope_session::names::Names;
use quorumscope_session::visibility::Visibility;
use quorumscope_systems::comparison::title_alone;
use std::process::ExitCode;

/// A figure without a time range.
#[derive(Clone, Copy)]
pub(super) enum Still {
    Stage,
    /// The stage without faults, violations and the title.
    Exercise,
    Reason,
    /// A strip of still pictures. The flag is set for an exercise, whose faults are hidden.
    Story(bool),
}

impl Still {
    pub(super) const ALL: [Self; 3] = [Self::Stage, Self::Reason, Self::Story(false)];

    /// Returns the name of the format on the command line.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Stage | Self::Exercise => "stage-svg",
            Self::Reason => "reason-svg",
            Self::Story(_) => "story-svg",
        }
    }

    /// Runs the scenario and prints the picture. By default, the stage shows the end of the run,
    /// and every picture except a story is sized for a slide.
    pub(super) fn write(
        self,
        scenario: &Scenario,
        mut view: LinkView,
        size: Option<Size>,
        runner: Runner,
    ) -> Outcome {
        let world = match runner.run(scenario) {
            Ok(world) => world,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        let end = world.now();
        let requested_size = size;
        let size = size.unwrap_or(Size::Slide);
        match self {
            Self::Stage => warnings::warn(world.as_ref(), view.moment.unwrap_or(Time::NEVER)),
            Self::Reason | Self::Story(false) => warnings::warn(world.as_ref(), Time::NEVER),
            // The warnings would reveal the faults that an exercise hides.
            Self::Exercise | Self::Story(true) => {}
        }
        // Drawing may replay the run, so the runner applies its limits to this work too.
        let draw = async {
            Ok::<_, String>(match self {
                Self::Stage | Self::Exercise => {
                    let requested_moment = view.moment;
                    view.moment = Some(requested_moment.unwrap_or(end).min(end));
                    if let Some(requested_moment) =
                        requested_moment.filter(|requested_moment| *requested_moment > end)
                    {
                        style::warn(&format!(
                            "the instant is {requested_moment}, but the run ends at {end}"
                        ));
                    }
                    stage(scenario, &view, size, matches!(self, Self::Exercise)).await
                }
                Self::Story(is_exercise) => {
                    let strip = Strip::of(scenario, &view, is_exercise).await;
                    strip
                        .svg(&title(scenario, is_exercise), requested_size)
                        .await
                }
                Self::Reason => {
                    let outcome =
                        outcome::explain_blocking(world.as_ref()).ok_or("the run has not ended")?;
                    let arrangement = world.visuals().arrangement();
                    reason_figure::named_svg(&outcome, Names::of(scenario, &arrangement), size)?
                }
            })
        };
        let svg = match runner.complete(scenario, draw) {
            Ok(svg) => svg?,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        print(|out| out.write_all(svg.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Returns the picture's title: the scenario's own, or that of the matching preset, or else the
/// system's. An exercise always gets the system's title.
fn title(scenario: &Scenario, is_exercise: bool) -> String {
    let scenario_title = Some(scenario.title()).filter(|title| !title.is_empty());
    let preset_title = || {
        let mut presets = registry::system(scenario.spec.name).presets().iter();
        let preset = presets.find(|preset| preset.scenario() == *scenario)?;
        Some(title_alone(preset)?.into())
    };
    let title = scenario_title
        .or_else(preset_title)
        .filter(|_| !is_exercise);
    title.unwrap_or_else(|| scenario.spec.title.into())
}

/// Draws the stage as SVG, with the moment, selection and viewpoint of `view`.
async fn stage(scenario: &Scenario, view: &LinkView, size: Size, is_exercise: bool) -> String {
    let moment = Moment {
        at: view.moment.unwrap_or_default(),
        events: view.event,
        speed: view.speed,
    };
    let visibility = Visibility::new(view.tabs.viewpoint, Concealment::secret_if(is_exercise));
    let instant = Instant::of(scenario, moment, view.selected, visibility).await;
    pause().await;
    figure::stage_of_instant(&instant, title(scenario, is_exercise), size)
}
