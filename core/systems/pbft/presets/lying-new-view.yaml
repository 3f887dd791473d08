preset:
  title: An invalid NEW-VIEW is rejected
  description: >
    The primary crashes, and its successor is Byzantine: its NEW-VIEW omits prepared requests. The
    backups recompute the list from the VIEW-CHANGE certificates, reject the NEW-VIEW and move to
    view 2.
  watch: Every honest replica rejects the NEW-VIEW.
  chapter: byzantine
  position: 430
  expects: { violated: [], answered: 5, views: 2, drops: [crashed] }
  point:
    control: none
    view: votes

nodes: 7
script:
  - { do: corrupt, node: 1, behaviour: lying-new-view }
  - { at_ms: 700, do: crash, node: 0 }
