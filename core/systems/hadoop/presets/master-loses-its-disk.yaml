preset:
  title: The NameNode loses its metadata
  description: >
    The NameNode restarts with an empty disk. The DataNodes still hold every block, but the metadata
    that maps files to blocks is lost.
  watch: Intact blocks that belong to no file.
  chapter: beyond-the-bound
  position: 160
  expects: { violated: [], answered: 0, views: { max: 2 }, drops: [crashed] }
  point:
    control: none
    at_ms: 6000
    sentence: >
      The DataNodes still hold every block, but only the NameNode's disk said which file they form.
      Without that metadata, the file is lost.
    proof: >
      scenario("script.1.keeps") == "nothing" and scenario("script.1.node") == 0 and copies >= 24
      and holds(durable) and answered == 0 and not rule(name = map, time_ms > 5000)

protocol: hadoop
script:
  - { at_ms: 3400, do: crash, node: 0 }
  - { at_ms: 5000, do: restart, node: 0, keeps: nothing }
