# Made with commit 19999137, the last one that wrote class files of version 3.

classes:
  # The points come from an earlier hand-in, which the last one lacks.
  ./class:
    version: 3
    homework: Week 1
    rows: [{ name: Learner A, verdict: Verified, points: 1.67, of: 20, done: 1, number: s0001 }]
