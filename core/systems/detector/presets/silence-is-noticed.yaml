preset:
  title: A heartbeat failure detector
  description: >
    Four nodes send a heartbeat every 100 ms, and one crashes. Each failure detector suspects it
    after 250 ms without a heartbeat. The delay from the crash to the suspicion is the detection
    time.
  watch: The detection time, from the crash to the suspicion.
  chapter: crashes
  position: 40
  expects: { violated: [], answered: 0, drops: [crashed] }
  point:
    control: timeout_ms
    at_ms: 2260
    sentence: >
      A crashed node cannot say so. The others suspect node 3 only after 250 ms without a heartbeat:
      the timeout sets the detection time.
    proof: >
      crashes_of(3, 3) == 1 and scenario("settings.timeout_ms") == 250 and count(suspected(peer = 3,
      time_ms < at_ms)) == 3 and near(first(suspected(node = 0)).time_ms - last(delivered(from = 3,
      to = 0)).time_ms, 250, 1) and mistakes == 0

protocol: detector
until_ms: 5000
script:
  - { at_ms: 2000, do: crash, node: 3 }
