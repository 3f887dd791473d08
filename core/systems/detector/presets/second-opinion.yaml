preset:
  title: >
    SWIM: indirect probes
  description: >
    The link from node 0 to node 1 fails. With SWIM, node 0 asks three other nodes to ping node 1
    before it suspects it. These indirect probes succeed, so there is no false positive.
  watch: A ping-req routes the probe around the failed link.
  chapter: partitions
  position: 130
  counterpart: no-second-opinion
  expects: { violated: [], answered: 0 }
  point:
    control: k
    at_ms: 2198
    sentence: >
      Node 0 cannot reach node 1, so it has three other nodes ping it. These indirect probes get
      through, and prevent a false positive.
    proof: >
      lost(kind = ping, from = 0, to = 1, time_ms < at_ms) and count(delivered(kind = ping-request,
      from = 0, time_ms < at_ms)) == 3 and count(delivered(kind = ping, to = 1, time_ms > at_ms,
      time_ms < 2300)) == 3 and not suspected
    messages: ping

protocol: detector
nodes: 5
until_ms: 18000
settings: { mode: swim, beat_ms: 500, ack_ms: 150 }
script:
  - { at_ms: 2000, do: cut, from: 0, to: 1 }
