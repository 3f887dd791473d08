//! Captions stay long enough to be read, and never skip a violation.

use super::*;
use crate::narration::narrator::Tone;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::systems::presets;

fn line(id: u64) -> Line {
    Line {
        id,
        at: Time(id),
        last: (id, Time(id)),
        target: id,
        members: Vec::new(),
        nodes: Vec::new(),
        tone: Tone::Step,
        text: id.to_string(),
        why: None,
        args: Vec::new(),
    }
}

fn violation_at(id: u64) -> Violation {
    Violation {
        property_index: id as u8,
        severity: 0,
        line: line(id),
    }
}

fn shown(captioner: &Captioner) -> u64 {
    captioner.line().expect("a line").id
}

#[test]
fn a_caption_stays_long_enough_to_be_read_while_time_runs() {
    let mut captioner = Captioner::default();
    captioner.advance(1_000.0, &[line(1)], &[]);
    for wall in [1_100.0, 2_100.0] {
        captioner.advance(wall, &[line(2), line(3)], &[]);
        assert_eq!(shown(&captioner), 1);
    }
    captioner.advance(2_200.0, &[line(2), line(3)], &[]);
    assert_eq!(shown(&captioner), 3, "the picture has gone on: the newest");
    let action = Line {
        tone: Tone::Action,
        ..line(4)
    };
    captioner.advance(3_500.0, &[line(3), action, line(5)], &[]);
    assert_eq!(shown(&captioner), 4, "an order is not passed over");
    captioner.advance(6_900.0, &[line(4), line(5)], &[]);
    assert_eq!(
        shown(&captioner),
        4,
        "the way back stays beside it for a while"
    );
    captioner.advance(7_000.0, &[line(4), line(5)], &[]);
    assert_eq!(shown(&captioner), 5);
    captioner.jump(3_600.0, Some(line(9)), &[]);
    assert_eq!(shown(&captioner), 9, "by hand there is no waiting");
}

#[test]
fn a_long_caption_stays_longer_and_does_not_change() {
    let mut captioner = Captioner::default();
    let long = Line {
        text: "word ".repeat(10),
        ..line(1)
    };
    captioner.advance(1_000.0, std::slice::from_ref(&long), &[]);
    let lost = Line {
        tone: Tone::Lost,
        ..line(3)
    };
    let later = [line(1), line(2), lost];
    captioner.advance(3_900.0, &later, &[]);
    assert_eq!(captioner.line(), Some(&long));
    captioner.advance(4_000.0, &later, &[]);
    assert_eq!(shown(&captioner), 2, "a step says more than a lost message");
}

#[test]
fn violation_is_shown_immediately_and_held() {
    let mut captioner = Captioner::default();
    captioner.advance(1_000.0, &[line(1)], &[]);
    let violations = [violation_at(2), violation_at(3)];
    captioner.advance(1_100.0, &[line(4)], &violations);
    assert_eq!(shown(&captioner), 2);
    captioner.advance(3_200.0, &[line(5)], &violations);
    assert_eq!(shown(&captioner), 2);
    captioner.advance(3_300.0, &[line(5)], &violations);
    assert_eq!(shown(&captioner), 3, "each of them is told");
    captioner.advance(9_200.0, &[line(7)], &violations);
    assert_eq!(shown(&captioner), 3);
    captioner.advance(9_300.0, &[line(7)], &violations);
    assert_eq!(shown(&captioner), 7);
    captioner.jump(9_400.0, Some(line(1)), &[]);
    captioner.advance(9_500.0, &[line(2)], &violations[..1]);
    assert_eq!(
        shown(&captioner),
        2,
        "and again when the run comes by once more"
    );
}

#[test]
fn agreement_is_the_most_severe_violation() {
    let preset = presets::find("two-of-four").expect("a preset");
    let mut session = crate::run::session::Session::open(&preset.scenario());
    session.seek(Time(2_000_000));
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    let scenario = session.scenario();
    let found = session.reader().event_log(|event_log| {
        violations(&Narrator {
            scenario: &scenario,
            no_effect_actions: &Default::default(),
            repeats: &[],
            properties: &present.properties,
            event_log: Some(event_log),
        })
    });
    assert_eq!(found.len(), 3);
    let worst = most_severe(&found).expect("a break");
    assert_eq!(worst.line.text, "Property violated: Agreement.");
    assert!(worst.line.why.is_some());
    assert!(found.is_sorted_by_key(|broken| broken.line.at));
}
