# Made with commit 14924c84. Its lessons about the articles had steps that have been merged since.

marks:
  whole, partial and assisted hand-ins count in their own nine steps:
    files: [./hand-in]
    assignment: homework
    rows:
      - { name: Learner A, verdict: Verified, points: 10, of: 10 }
      - { name: Learner B, verdict: Verified, points: 2.22, findings: /hasn't done 7 steps/ }
      - { name: Learner C, verdict: Verified, points: 6.67, findings: /hasn't done 3 steps/ }
      - { name: Learner D, verdict: Verified, points: 8.89, findings: /saw the solution of 1 step/ }
      - { name: Learner E, verdict: Verified, points: 4.44, findings: /saw the solution of 4 steps/ }

progress:
  code:
    name: Learner F
    progress:
      deep-dive-build: { done: [alone, init], step: list }
    finished: [classic-swarm, pi-swarm-mode]
  ./hand-in/four-solutions.json:
    name: Learner E
    finished: []
    handedInAgain: [{ name: Learner E, verdict: Verified, points: 4.44 }]
  ./hand-in/whole.json: { name: Learner A, finished: [deep-dive-build] }
