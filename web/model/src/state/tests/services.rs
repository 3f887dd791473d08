//! Tests that a service on the stage can be selected and named, and that no fault is offered for
//! it.

use super::*;
use crate::action::Pointer;
use crate::edit::applicable::{applicable, common};
use crate::ui::{Picture, PointerPhase};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::target::Target;

const SERVICE: NodeId = NodeId(6);

#[test]
fn a_service_has_a_name_and_no_faults() {
    let mut page = Page::open("?preset=own-seq-kv&autoplay=0");
    page.finish(Pointer::Press(SERVICE));
    let view = &page.state.view;
    let target = Some(Target::Node(SERVICE));
    assert_eq!(view.ui.selection.current, target);
    assert_eq!(view.name(SERVICE), "seq-kv");
    assert!(common(target, &view.scenario, &view.present.actors).is_empty());
    assert!(applicable(target, &view.scenario).is_empty());
}

#[test]
fn a_drawn_partition_leaves_the_service_out() {
    let mut page = Page::open("?preset=own-seq-kv&autoplay=0");
    page.settle();
    let nodes = page.state.view.layout().nodes;
    let scale = page.state.view.ui.viewport.scale;
    let y = f32::midpoint(nodes[0].at.y, nodes[1].at.y) * scale;
    for (phase, x) in [
        (PointerPhase::Down, 1.0),
        (PointerPhase::Move, 300.0),
        (PointerPhase::Up, 600.0),
    ] {
        page.act(Pointer::Contact(crate::action::Contact {
            picture: Picture::Stage,
            phase,
            id: 1,
            is_touch: false,
            position: (x, y),
        }));
    }
    assert_eq!(page.faults(), 1, "{}", page.notice());
    page.settle();
    assert_eq!(
        page.state.view.present.actors[SERVICE.index()].status.side,
        None
    );
}
