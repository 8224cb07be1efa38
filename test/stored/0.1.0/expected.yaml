courses:
  # Later courses share most of these lessons, so only this one is always played whole.
  ./course.zip: { lessons: 19, isPlayedWhole: true }

progress:
  # Every lesson is finished up to its last step.
  ./progress/whole-course.json: { steps: 141 }

storage:
  ./storage/sandbox.json:
    learners:
      - lastLesson: deep-dive-build
        progress:
          deep-dive-build: { done: [alone, init, list] }
        sessions:
          - &sandbox
            inputs: 306
            probes: [[mgr2, "docker service ls --format '{{.Name}} {{.Image}}'", "db postgres:15\nweb nginx:alpine"]]

resumed:
  a sandbox in storage of version 1: { storage: ./storage/sandbox.json, open: '#/sandbox/run', session: *sandbox }
