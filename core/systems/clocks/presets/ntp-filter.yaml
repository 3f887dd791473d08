preset:
  title: NTP filters out network jitter
  description: >
    Message delays vary (jitter), and a few are very long. NTP keeps the last 8 samples and uses the
    one with the smallest error bound: half its round-trip delay, plus a little for its age.
  watch: Slow replies do not disturb the clocks.
  chapter: timing
  position: 70
  expects: { violated: [], answered: 0 }
  point:
    control: mode
    at_ms: 18000
    sentence: >
      Some messages take over 90 ms, but NTP prefers the fastest of its recent round trips. So the
      clocks settle within 2 ms of true time.
    proof: scenario("settings.mode") == "ntp" and max(delivered.latency_ms) > 90 and error_ms < 2
    chart: offsets

protocol: clocks
until_ms: 18000
latency: { model: exponential, min_ms: 10, mean_ms: 15 }
settings: { mode: ntp, process_ms: 30 }
