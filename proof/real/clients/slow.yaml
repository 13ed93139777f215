- name: a follower is slow
  setup: background stutter
  client: steady_writes
  kind: slow-writes
  words: [waiting for followers]
  corrected: writes
