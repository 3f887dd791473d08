//! Shows the audit as a figure. Each step adds one message of the proof, and the last step gives
//! the verdict.

use super::{TableData, TableFigure, data_of, only_sentence, with_steps};
use crate::evidence::Evidence;
use crate::study::Shared;
use crate::ui::TableKind;
use crate::view::figure::{FigureView, KeyInstant};
use crate::view::telling::Request;
use quorumscope_engine::audit;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_scene::Scene;
use serde_json::Value;
use std::rc::Rc;

/// The figure of what the pooled logs of all correct nodes prove at the end of the run.
pub struct AuditProof;

/// Executes a run with the audit on, and returns its evidence. The error is a sentence that says
/// why there is none.
async fn evidence(run: &Scenario) -> Result<Evidence, String> {
    if let Some(why) = TableKind::Audit.refusal(run) {
        return Err(why.into());
    }
    let audited = audit::enabled(run).map_err(|_| {
        t!(
            "The audit takes at most {most} servers, and this run has {count}.",
            most = audit::MAX_SERVERS,
            count = run.servers()
        )
    })?;
    let world = Trials::of_one_run().run(&audited).await;
    let servers = (0..run.servers()).map(NodeId).collect();
    let evidence = world.and_then(|world| Evidence::of(world.as_ref(), servers));
    evidence.ok_or_else(|| t!("This run is too large to show its logs.").into())
}

impl TableFigure for AuditProof {
    fn kind(&self) -> TableKind {
        TableKind::Audit
    }

    fn is_ready(&self) -> bool {
        quorumscope_systems::absent_auditor().is_none()
    }

    fn find_steps(&self, request: Request, _: Option<Rc<Value>>) -> Sliced<'static, KeyInstant> {
        Box::pin(async move {
            let evidence = match evidence(&request.run).await {
                Ok(evidence) => evidence,
                Err(why) => return only_sentence(&why),
            };
            let steps = evidence.steps();
            let point = evidence.point();
            let data = TableData::Audit(Shared::new(evidence));
            with_steps(request, &steps, point, data)
        })
    }

    fn draw(&self, figure: &FigureView, _: Time, size: (f32, f32)) -> Scene {
        match data_of(figure) {
            Some(TableData::Audit(evidence)) => evidence.picture(figure.step, size.0, size.1),
            _ => Scene::default(),
        }
    }

    fn describe(&self, figure: &FigureView) -> Option<String> {
        match data_of(figure)? {
            TableData::Audit(evidence) => {
                let proof = evidence.describe(figure.step);
                Some(format!("{} {proof}", self.kind().title()))
            }
            _ => None,
        }
    }
}
