preset:
  title: Disk loss violates Leader Completeness
  description: >
    A command is committed on servers 0 and 2. Server 2 restarts with an empty disk, and server 0
    crashes. The two running servers elect a leader that lacks the command, which violates Leader
    Completeness. Its log overwrites the committed entry.
  watch: The client got a reply to a command that the new leader's log lacks.
  chapter: beyond-the-bound
  position: 290
  expects:
    violated: [leader-completeness, committed-stays, state-machine-safety]
    answered: { max: 100 }
    drops: [crashed]
  point:
    control: n
    at_ms: 2056
    sentence: >
      Server 2 lost its disk, and so votes for server 1, which lacks the committed entries. Only the
      crashed server 0 still has them.
    proof: >
      rule(name = commit, node = 0, sequence = 2) and erased(node = 2, time_ms = 1500) and
      voted(node = 2, peer = 1, time_ms <= at_ms) and elected(node = 1) and
      violated(leader-completeness) and crashes_of(0, 0) == 1
    violation: true
    messages: vote

protocol: raft
nodes: 3
workload: { requests: 1 }
settings: { timeouts_ms: [400, 600, 800] }
script:
  - { at_ms: 0, until_ms: 2000, do: cut, from: 0, to: 1, kinds: [append] }
  - { at_ms: 1500, do: restart, node: 2, keeps: nothing }
  - { at_ms: 1510, do: crash, node: 0 }
  - { at_ms: 4000, do: request }
  - { at_ms: 6000, do: restart, node: 0 }
