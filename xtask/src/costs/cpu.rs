//! Measures the CPU time of this process and its descendants, where the platform reports it.

/// Returns the user and system seconds of this process, and of the descendants that have been
/// waited for.
#[cfg(unix)]
pub(super) fn seconds() -> Option<f64> {
    use nix::sys::resource::{UsageWho, getrusage};
    use nix::sys::time::TimeValLike;

    let of = |who| {
        let usage = getrusage(who).ok()?;
        Some((usage.user_time() + usage.system_time()).num_milliseconds() as f64 / 1000.0)
    };
    Some(of(UsageWho::RUSAGE_SELF)? + of(UsageWho::RUSAGE_CHILDREN)?)
}

#[cfg(not(unix))]
pub(super) fn seconds() -> Option<f64> {
    None
}

/// Calls `run`, and then waits up to a second for the orphans that it left, so that their time
/// counts. A browser does not wait for its own processes, which do most of its work.
#[cfg(target_os = "linux")]
pub(super) fn with_descendants<T>(run: impl FnOnce() -> T) -> T {
    use nix::sys::wait::{WaitPidFlag, WaitStatus, waitpid};
    use std::time::{Duration, Instant};

    // If this call is refused, the measured time is too low, but the test still runs.
    let _ = nix::sys::prctl::set_child_subreaper(true);
    let result = run();
    let end = Instant::now() + Duration::from_secs(1);
    // `waitpid` fails once no child is left, which ends the loop early.
    while Instant::now() < end
        && let Ok(status) = waitpid(None, Some(WaitPidFlag::WNOHANG))
    {
        if status == WaitStatus::StillAlive {
            std::thread::sleep(Duration::from_millis(10));
        }
    }
    result
}

#[cfg(not(target_os = "linux"))]
pub(super) fn with_descendants<T>(run: impl FnOnce() -> T) -> T {
    run()
}
