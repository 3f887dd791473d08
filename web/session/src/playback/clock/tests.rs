//! Tests of the mapping from wall time to simulated time.

use super::*;

#[test]
fn steady_time_loses_no_fraction() {
    let mut clock = Clock::default();
    clock.set_speed(0.5);
    let mut now = Time::ZERO;
    for _ in 0..1000 {
        now = clock.advance(16.7, now, None, &|| true);
    }
    assert!(now.0.abs_diff(8_350) <= 1);
}

#[test]
fn every_event_gets_the_same_time() {
    let mut clock = Clock {
        pace: Pace::Events,
        ..Clock::default()
    };
    clock.set_rate(4.0);
    let mut now = Time::ZERO;
    for due in [Time(1_000_000), Time(1_000_100)] {
        let mut frames = 0;
        while now < due {
            now = clock.advance(10.0, now, Some(due), &|| true);
            frames += 1;
        }
        assert_eq!(frames, 25);
    }
}

/// Returns the wall time that playback takes to reach the next event.
fn wall(clock: &mut Clock, due: Time, is_idle: bool) -> f64 {
    let mut now = Time::ZERO;
    let mut wall = 0.0;
    while now < due {
        now = clock.advance(10.0, now, Some(due), &|| is_idle);
        wall += 10.0;
    }
    assert_eq!(now, due, "nothing is passed by");
    wall
}

#[test]
fn only_idle_time_is_fast_forwarded() {
    let mut clock = Clock::default();
    clock.set_speed(40.0);
    let pause = Time(400_000);
    assert!(wall(&mut clock, pause, true) <= MAX_IDLE_MS + 10.0);
    clock.reset_progress();
    assert_eq!(wall(&mut clock, pause, false), 10_000.0);
    clock.reset_progress();
    // A short idle interval is not fast-forwarded.
    assert_eq!(wall(&mut clock, Time(20_000), true), 500.0);
}

#[test]
fn speed_is_formatted_with_three_digits() {
    assert_eq!(format_speed(1.6875), "1.69");
    assert_eq!(format_speed(135.0), "135");
    assert_eq!(format_speed(0.759_375), "0.759");
    assert_eq!(format_speed(40.0), "40");
    assert_eq!(format_speed(1518.75), "1519");
}

#[test]
fn frame_time_is_capped() {
    let mut clock = Clock::default();
    assert_eq!(clock.frame(0.0, false), 0.0);
    assert_eq!(clock.frame(3_600_000.0, false), MAX_FRAME_MS);
    assert_eq!(clock.frame(3_599_000.0, false), 0.0);
    assert_eq!(clock.frame(3_599_400.0, true), 400.0);
    assert_eq!(clock.frame(7_200_000.0, true), MAX_PUNCTUAL_FRAME_MS);
}

#[test]
fn the_slider_is_logarithmic_and_gives_round_numbers() {
    for speed in [0.5, 10.0, 40.0, 20_000.0] {
        assert_eq!(from_slider(to_slider(speed, SPEEDS), SPEEDS), speed);
    }
}

#[test]
fn speed_stays_within_its_range() {
    let mut clock = Clock::default();
    for bad in [f64::NAN, f64::INFINITY] {
        clock.set_speed(bad);
        assert_eq!(clock.speed(), 40.0);
    }
    clock.set_speed(1e12);
    assert_eq!(clock.speed(), SPEEDS.1);
}
