courses:
  # Later courses share most of these lessons, so only this one is always played whole.
  ./course.zip: { lessons: 19, isPlayedWhole: true }

progress:
  # Every lesson is finished up to its last step.
  ./progress/whole-course.json:
    steps: 141
    # The answers to these are still stored, but no step asks them anymore.
    droppedQuestions:
      - access-discovery/more/predict
      - access-discovery/publish/predict
      - access-mesh/away/predict
      - access-mesh/bridge/predict
      - access-mesh/publish/predict
      - access-mesh/remove/predict
      - classic-swarm-later/move/predict
      - deep-dive-backup/there/predict
      - deep-dive-build/ports/predict
      - deep-dive-lock/unlock/predict
      - deep-dive-lock/worker/predict
      - deep-dive-logs/daemon/predict
      - deep-dive-logs/driver/predict
      - deep-dive-logs/logs/predict
      - deep-dive-logs/race/predict
      - deep-dive-managers/goes-on/predict
      - deep-dive-managers/heal/predict
      - deep-dive-managers/leader/predict
      - deep-dive-managers/return/predict
      - deep-dive-managers/three/predict
      - deep-dive-networks/ingress/predict
      - deep-dive-networks/tunnel/predict
      - deep-dive-scale/down/predict
      - deep-dive-scale/even/predict
      - deep-dive-scale/rm/predict
      - deep-dive-scale/ten/predict
      - deep-dive-services/back/predict
      - deep-dive-services/fail/predict
      - deep-dive-services/global/predict
      - deep-dive-updates/mixed/predict
      - deep-dive-updates/rollback/predict
      - pi-swarm-mode/any-node/predict
      - pi-swarm-mode/back/predict
      - pi-swarm-mode/five/predict
      - pi-swarm-mode/leave/predict
      - quick-start-names/dnsrr/predict
      - quick-start-pitfalls/closed/predict
      - quick-start-services/publish/predict
      - quick-start-services/rm/predict
      - quick-start-swarm/join/predict
      - quick-start-swarm/leave/predict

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
