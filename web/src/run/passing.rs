//! A frame of a run: time passes, as far as the hands of the clock say and the frame allows.

use crate::run::playback::Playback;
use crate::run::session::Session;
use quorumscope_core::engine::base::time::Time;

/// What play goes round in.
#[derive(Clone, Copy, Debug, Default)]
pub struct Rounds {
    /// Only this stretch, where it has a start or an end.
    pub stretch: (Option<Time>, Option<Time>),
    /// The run begins again at its end.
    pub looping: bool,
    /// Nobody may answer a traitor that asks: time goes on.
    pub watched: bool,
    /// From here on nothing comes but repeats: the run is over.
    pub rest: Option<Time>,
    /// Time stops here, once.
    pub halt: Option<Time>,
    /// The moment of the author's next note: it counts as an event, and no frame goes past it.
    pub note: Option<Time>,
    /// The milliseconds of wall time that the present note needs before the next note or round.
    pub reading: f64,
}

impl Rounds {
    fn any(&self) -> bool {
        self.looping || self.stretch != (None, None)
    }

    /// Whether nothing but repeats is to come.
    fn rests(&self, now: Time) -> bool {
        self.rest.is_some_and(|rest| now >= rest)
    }

    /// How far a frame may go towards the next note; time slows down while one is being read.
    fn towards_note(&self, now: Time, elapsed: f64) -> Option<Time> {
        let note = self.note?;
        if self.reading <= elapsed {
            return Some(note);
        }
        let way = note.since(now).0 as f64 * elapsed / self.reading;
        Some(Time(now.0 + way as u64))
    }

    /// Whether a round ends here.
    fn over(&self, now: Time, due: Option<Time>) -> bool {
        let ended = due.is_none() || self.rests(now);
        self.stretch.1.is_some_and(|to| now >= to) || ended && self.any()
    }
}

/// What stopped time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// A traitor asks what to send.
    Asked,
    /// Nothing is to come, or there is no memory for it.
    Ended,
    /// It has come to where it was to stop.
    There,
}

/// Lets a frame of `elapsed` milliseconds pass, or goes on with a long way; `go_on` says whether
/// the frame has time left.
pub fn pass(
    session: &mut Session,
    playback: &mut Playback,
    rounds: &Rounds,
    elapsed: f64,
    go_on: &mut dyn FnMut() -> bool,
) -> Option<Stop> {
    if session.busy() {
        session.pursue(go_on);
        return None;
    }
    if !playback.playing {
        return None;
    }
    let (now, due) = (session.now(), session.due());
    let due = [due, rounds.note].into_iter().flatten().min();
    let until = playback.advance(elapsed, now, due, &|| !session.moves());
    if rounds.over(now, due) {
        if rounds.reading > 0.0 {
            return None;
        }
        session.seek(rounds.stretch.0.unwrap_or(Time::ZERO));
        session.pursue(go_on);
        return None;
    }
    let ahead = |at: &Time| now < *at;
    let ends = [
        rounds.stretch.1,
        rounds.rest.filter(ahead),
        rounds.halt.filter(ahead),
        rounds.towards_note(now, elapsed),
    ];
    let until = ends.into_iter().flatten().fold(until, Time::min);
    if session.advance(until, go_on) {
        return (!rounds.watched).then_some(Stop::Asked);
    }
    if rounds.halt.is_some_and(|halt| session.now() >= halt) {
        return Some(Stop::There);
    }
    let over = due.is_none() || session.outgrew() || rounds.rests(session.now());
    over.then_some(Stop::Ended)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::engine::scenario::Scenario;

    fn frames(rounds: &Rounds, frames: usize) -> (Session, Vec<Option<Stop>>) {
        let mut session = Session::open(&Scenario::default());
        let mut playback = Playback::default();
        playback.set_speed(20_000.0);
        playback.set_playing(true);
        let mut frame = || pass(&mut session, &mut playback, rounds, 50.0, &mut || true);
        let stops = (0..frames).map(|_| frame()).collect();
        (session, stops)
    }

    #[test]
    fn a_run_ends_or_begins_again() {
        let (session, stops) = frames(&Rounds::default(), 400);
        assert_eq!(stops.last(), Some(&Some(Stop::Ended)));
        assert!(session.now() > Time::ZERO);
        let looping = Rounds {
            looping: true,
            ..Rounds::default()
        };
        let (_, stops) = frames(&looping, 400);
        assert!(stops.iter().all(Option::is_none));
    }

    #[test]
    fn a_run_ends_where_only_repeats_are_left() {
        let rest = Some(Time(300_000));
        let rounds = Rounds {
            rest,
            ..Rounds::default()
        };
        let (session, stops) = frames(&rounds, 1);
        assert_eq!(stops, [Some(Stop::Ended)]);
        assert_eq!(session.now(), Time(300_000));
        assert!(session.due().is_some(), "there would be more");
    }

    #[test]
    fn time_stops_where_it_is_to_and_goes_on_from_there() {
        let halt = Some(Time(60_000));
        let rounds = Rounds {
            halt,
            ..Rounds::default()
        };
        let (session, stops) = frames(&rounds, 1);
        assert_eq!((session.now(), stops[0]), (Time(60_000), Some(Stop::There)));
    }

    #[test]
    fn a_round_stays_in_its_stretch() {
        let stretch = (Some(Time(20_000)), Some(Time(60_000)));
        for count in 1..20 {
            let (session, _) = frames(
                &Rounds {
                    stretch,
                    ..Rounds::default()
                },
                count,
            );
            assert!(session.now() <= Time(60_000), "{count}");
        }
    }
}
