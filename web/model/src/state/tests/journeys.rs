//! Takes the page through seeded random journeys across its features. A failure prints its seed and
//! its moves.

mod moves;
mod secrets;

use super::course::{HOMEWORK, SAVED, assignment, enrol};
use super::*;
use crate::action::{History, UiAction};
use crate::edit::variation::Variation;
use crate::study::{CourseAction, Phase, Section, Study};
use moves::{Dice, VisitorMove};
use quorumscope_testkit::sample;

/// What the visitor sees of a place.
#[derive(Clone, Debug, PartialEq)]
struct Sight {
    /// The page of the course, if one is open.
    page: Option<Rc<str>>,
    tool: String,
    title: String,
    /// The visitor's own run in Explore, with its comparison.
    run: Option<(Value, Option<Variation>)>,
}

impl Page {
    fn run(&self) -> (Value, Option<Variation>) {
        (
            self.state.track.scenario.canonical(),
            self.state.ui.comparison.clone(),
        )
    }

    fn sight(&self) -> Sight {
        let place = &self.state.ui.place;
        Sight {
            page: place.study.as_ref().map(|study| Rc::clone(&study.link)),
            tool: place.tool_query(),
            title: self.browser.title.borrow().clone(),
            run: place.study.is_none().then(|| self.run()),
        }
    }

    fn shows_own_run(&self) -> bool {
        self.state
            .ui
            .place
            .study
            .as_ref()
            .is_none_or(|study| study.runs.given.is_none())
    }
}

/// A page, and what the visitor expects to find again.
struct Journey {
    page: Page,
    seed: u64,
    moves: Vec<String>,
    /// What each history entry showed last.
    entries: BTreeMap<usize, Sight>,
    own_run: Option<(Value, Option<Variation>)>,
    /// The last page that was visited in the course and in the labs.
    sections: [Option<Rc<str>>; 3],
    /// The unfinished attempts at goals, by page.
    attempts: BTreeMap<Rc<str>, Value>,
    /// The first answers, by step.
    answers: BTreeMap<String, (Option<u8>, Option<String>)>,
}

impl Drop for Journey {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("journey {}:\n{}", self.seed, self.moves.join("\n"));
        }
    }
}

impl Journey {
    fn make(&mut self, next: &VisitorMove) {
        let page = &mut self.page;
        let before = page.sight();
        let run = page.run();
        let entry = page.browser.current.get();
        let section = page.state.ui.place.section();
        let depth = page.state.track.session.last_change().depth;
        let draft = match next {
            VisitorMove::Stay(Action::Ui(UiAction::SaveDraft(text))) => Rc::clone(text),
            _ => Rc::clone(&page.state.ui.dialogs.draft),
        };
        match next {
            VisitorMove::Reload => *page = page.reload(),
            VisitorMove::Traverse(entries) => _ = page.go(*entries),
            VisitorMove::Go(action) => _ = page.act(Change::Study(action.clone())),
            VisitorMove::Open(action) | VisitorMove::Stay(action) => _ = page.act(action.clone()),
        }
        secrets::check(page);
        page.frame();
        assert_eq!(page.state.ui.dialogs.draft, draft, "a draft is kept");
        let after = page.sight();
        let current = page.browser.current.get();
        match next {
            VisitorMove::Reload | VisitorMove::Traverse(_) => {
                assert_eq!(after, self.entries[&current], "an entry is restored");
            }
            _ if page.browser.is_framed => assert_eq!(current, 0, "a frame adds no entry"),
            VisitorMove::Stay(_) => assert_eq!(current, entry, "an edit adds no entry"),
            _ if (&after.page, &after.tool) != (&before.page, &before.tool) => {
                assert_eq!(current, entry + 1, "a place has its entry");
            }
            _ => {}
        }
        if let VisitorMove::Go(CourseAction::GoTo(to)) = next
            && *to != section
            && self.sections[*to as usize].is_some()
        {
            assert_eq!(
                after.page, self.sections[*to as usize],
                "a tab returns to its page"
            );
        }
        let is_pure_move = matches!(next, VisitorMove::Go(_) | VisitorMove::Reload)
            || after.page.is_some() && matches!(next, VisitorMove::Traverse(_));
        if let Some(own) = self
            .own_run
            .as_ref()
            .filter(|_| is_pure_move && page.shows_own_run())
        {
            assert_eq!(&page.run(), own, "the visitor's run is kept");
        }
        if (after.page != before.page || matches!(next, VisitorMove::Reload))
            && let Some(attempt) = after.page.as_ref().and_then(|link| self.attempts.get(link))
        {
            assert_eq!(&page.run().0, attempt, "an attempt is kept");
        }
        let is_edit = matches!(next, VisitorMove::Open(applied) | VisitorMove::Stay(applied) if !matches!(applied, Action::History(_)));
        if is_edit
            && after.page == before.page
            && page.state.track.session.last_change().depth == depth + 1
        {
            self.check_undo(&run);
        }
    }

    fn check_undo(&mut self, before: &(Value, Option<Variation>)) {
        let after = self.page.run();
        for (step, expected) in [(History::Undo, before), (History::Redo, &after)] {
            self.page.act(step);
            self.page.frame();
            secrets::check(&self.page);
            assert_eq!(&self.page.run(), expected, "{step:?} restores the run");
        }
    }

    /// Checks what must hold after any move, and records the current place.
    fn observe(&mut self) {
        let page = &self.page;
        let sight = self.page.sight();
        secrets::check(page);
        let other_tab = Page::open(&page.browser.address()[SITE.len()..]);
        assert_eq!(other_tab.sight(), sight, "the address opens the same place");
        if page.shows_own_run() {
            self.own_run = Some(page.run());
        }
        if let Some(study) = &page.state.ui.place.study {
            self.attempts.remove(&study.link);
            let is_goal = study
                .step()
                .is_some_and(|step| step.goal().is_some() && !step.is_lab());
            if is_goal && !matches!(study.phase, Phase::Reached(_)) {
                self.attempts.insert(Rc::clone(&study.link), page.run().0);
            }
        }
        let mut answers = BTreeMap::new();
        for progress in SAVED.with_borrow(Clone::clone).values() {
            for (name, record) in progress
                .steps
                .iter()
                .filter(|step| progress.is_done(step.0))
            {
                answers.insert(
                    name.clone(),
                    (record.first, progress.typed(name).map(String::from)),
                );
            }
        }
        assert!(
            self.answers
                .iter()
                .all(|(name, answer)| answers.get(name) == Some(answer)),
            "an answer is kept"
        );
        self.answers = answers;
        // The tour is not a page of the course, so the course's tab does not return there.
        if !page
            .state
            .ui
            .place
            .study
            .as_ref()
            .is_some_and(Study::is_tour)
        {
            self.sections[page.state.ui.place.section() as usize].clone_from(&sight.page);
        }
        self.entries.insert(page.browser.current.get(), sight);
    }
}

fn travel(seed: u64) {
    enrol();
    let mut dice = Dice::new(seed);
    let start = dice.pick(&[
        assignment(HOMEWORK, 1),
        assignment(HOMEWORK, 4),
        "?n=7&beside=raft".into(),
        "?course".into(),
    ]);
    let browser = Rc::new(Browser {
        is_framed: seed % 8 == 7,
        ..Browser::default()
    });
    let mut journey = Journey {
        page: Page::open_in(&browser, &start),
        seed,
        moves: vec![format!("{start:.60}")],
        entries: BTreeMap::new(),
        own_run: None,
        sections: Default::default(),
        attempts: BTreeMap::new(),
        answers: BTreeMap::new(),
    };
    journey.observe();
    for _ in 0..40 {
        let next = dice.next_move(&journey.page);
        journey.moves.push(format!("{:.100}", format!("{next:?}")));
        journey.make(&next);
        journey.observe();
    }
}

/// Makes all journeys even if one fails, so that one failure does not hide the others.
fn travel_all(seeds: std::ops::Range<u64>) {
    let failed =
        Vec::from_iter(seeds.filter(|seed| std::panic::catch_unwind(|| travel(*seed)).is_err()));
    assert!(failed.is_empty(), "these journeys fail: {failed:?}");
}

#[test]
#[ignore = "slow tier"]
fn journeys_lose_and_reveal_nothing() {
    travel_all(sample::seeds(sample::MIXED, 0..24));
}

#[test]
#[ignore = "slow tier"]
fn many_more_journeys_lose_and_reveal_nothing() {
    travel_all(24..300);
}
