//! Tests of the table of views.

use super::{BottomPanel, Panel};
use std::collections::BTreeSet;

/// Existing links contain these codes, so a row of this test may be added but never changed.
#[test]
fn codes_below_the_stage_keep_their_meaning() {
    let released = [
        ("spacetime", BottomPanel::SpaceTime),
        ("ledger", BottomPanel::Table),
        ("hidden", BottomPanel::Hidden),
        ("both", BottomPanel::Both),
        ("path", BottomPanel::Path),
        ("failures", BottomPanel::Failures),
        ("bound", BottomPanel::Bound),
        ("chart-1", BottomPanel::Chart(0)),
        ("chart-2", BottomPanel::Chart(1)),
        ("chart-3", BottomPanel::Chart(2)),
        ("chart-4", BottomPanel::Chart(3)),
        ("chart-5", BottomPanel::Chart(4)),
        ("chart-6", BottomPanel::Chart(5)),
        ("chart-7", BottomPanel::Chart(6)),
        ("chart-8", BottomPanel::Chart(7)),
    ];
    for (code, panel) in released {
        assert_eq!(BottomPanel::from_code(code), Some(panel));
        assert_eq!(panel.code(), Some(code));
    }
    assert_eq!(BottomPanel::Chart(8).code(), None);
    for unknown in ["", "table", "audit", "chart-9"] {
        assert_eq!(BottomPanel::from_code(unknown), None, "{unknown}");
    }
}

/// Existing links contain these codes, so a row of this test may be added but never changed.
#[test]
fn codes_of_side_panels_keep_their_meaning() {
    let released = [
        ("setup", Panel::Settings),
        ("break", Panel::Faults),
        ("story", Panel::Log),
        ("inspect", Panel::Inspect),
        ("gallery", Panel::Presets),
        ("comparison", Panel::Comparison),
    ];
    for (code, panel) in released {
        assert_eq!(Panel::from_code(code), Some(panel));
        assert_eq!(panel.code(), Some(code));
    }
    for unknown in ["", "settings", "overview"] {
        assert_eq!(Panel::from_code(unknown), None, "{unknown}");
    }
}

#[test]
fn names_are_unique_and_every_tab_has_a_name_and_a_code() {
    let side = Panel::ALL.iter().filter_map(|panel| panel.name());
    let bottom = BottomPanel::ALL.iter().filter_map(|panel| panel.name());
    let mut seen = BTreeSet::new();
    for name in side.chain(bottom) {
        assert!(seen.insert(name), "two views are called {name}");
    }
    for tab in Panel::tabs() {
        assert!(tab.name().is_some(), "{tab:?}");
        assert_eq!(tab.code().and_then(Panel::from_code), Some(tab));
    }
    for tab in BottomPanel::tabs() {
        assert!(tab.name().is_some(), "{tab:?}");
        assert_eq!(tab.code().and_then(BottomPanel::from_code), Some(tab));
    }
}

#[test]
fn a_combined_view_needs_the_features_of_both_halves() {
    let features = |panel: BottomPanel| Vec::from_iter(panel.features());
    assert_eq!(features(BottomPanel::Table), ["logs"]);
    assert_eq!(features(BottomPanel::Both), ["diagram", "logs"]);
    assert_eq!(features(BottomPanel::Path), ["diagram", "critical_path"]);
    assert_eq!(features(BottomPanel::Chart(3)), ["charts"]);
    assert_eq!(features(BottomPanel::Hidden), [""; 0]);
}
