preset:
  title: >
    No load balancer: a partial failure
  description: >
    Each client addresses one server by name, as in a network operating system. One server crashes,
    a partial failure: every further request of its client fails, and the other clients notice
    nothing.
  watch: One client times out repeatedly; the other three are unaffected.
  chapter: crashes
  position: 60
  expects: { violated: [], answered: { min: 36, max: 48 }, views: 0, drops: [crashed] }
  point:
    control: restart-the-crashed-node
    at_ms: 8500
    sentence: >
      A partial failure: client 5 is tied to crashed server 1, so its requests fail. The other
      clients notice nothing.
    proof: >
      fault(name = crash) and crashes_of(1, 1) == 1 and count(failure(node = 5, time_ms <= at_ms)) >
      2 and count(failure(node = 5)) == failed and not sent(kind = request, from = 5, to != 1)

protocol: service
cast: { balancers: 0 }
workload: { requests: 12, gap_ms: 200 }
settings: { policy: by-name }
script:
  - { at_ms: 1500, do: crash, node: 1 }
