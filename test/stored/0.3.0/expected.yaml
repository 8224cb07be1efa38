# Made with commit bc79d787. The initial files, the workflow and the attempts are from other commits with this version.

courses:
  ./course.zip: { lessons: 55 }

recordings:
  ./recordings/branches.json:
    nodes: &five { mgr1: manager ready, mgr2: manager ready, mgr3: manager ready, wrk1: worker ready, wrk2: worker ready }
    services: &with-api { api: httpd 2/2, web: nginx 3/3 :8080 }
    branches: &with-cache
      - { nodes: *five, services: { cache: redis 1/1, web: nginx 3/3 :8080 } }
    exports: { shows: [--name api], hides: [--name cache] }
  ./recordings/files.json:
    nodes: *five
    services: &with-site { api: httpd 2/2, site_front: nginx 2/2 :8090, web: nginx 3/3 :8080 }
    probes: &site-file
      - - mgr1
        - cat /root/site.yaml
        - |-
          # 站点
          services: {front: {image: nginx, ports: ["8090:80"], deploy: {replicas: 2}}}
    exports: { shows: [--name api] }
  ./recordings/initial-files.json:
    services: &app { app_web: nginx:alpine 3/3 }
    probes: &app-files
      - [mgr1, '/srv/hello; cat notes/说明.txt; grep -o nginx:.* compose.yaml', "hello\n三个副本\nnginx:alpine"]
    exports: { shows: [docker stack deploy] }

# If a link's hash differs, the page warns about it. So events that only serve the diagrams must stay out of the hash.
sessionLinks:
  sessions/branches:
    keepsHash: true
    note: cache or api? 哪个好
    nodes: *five
    services: *with-api
    branches: *with-cache
  sessions/files: { keepsHash: true, nodes: *five, services: *with-site, probes: *site-file }
  sessions/ship:
    keepsHash: true
    <<: &ship
      at: ship-changes/prune
      nodes: { mgr1: manager ready, wrk1: worker ready, wrk2: worker ready }
      services:
        shop_poll: dockersamples/examplevotingapp_vote 3/3 :8081
        shop_redis: redis:8-alpine 1/1
        shop_test: traefik/whoami:v1.11 1/1
      # This edit isn't deployed yet.
      probes:
        - - mgr1
          - cat /root/compose.yaml
          - |-
            services:
              poll:
                image: dockersamples/examplevotingapp_vote
                environment:
                  OPTION_A: Green tea
                  OPTION_B: Oolong tea
                ports:
                  - "8081:80"
                deploy:
                  replicas: 3
              redis:
                image: redis:8-alpine
  sessions/incident:
    keepsHash: true
    <<: &incident
      at: incident-old-prices/incident
      variantSays: /srv/corner/compose.yaml
      nodes: { mgr1: manager ready, wrk1: worker ready, wrk2: worker ready, wrk3: worker ready }
      services: { corner_web: example/storefront:v2 3/3 :9000 }
      probes:
        - - mgr1
          - cat /srv/corner/compose.yaml
          - |-
            services:
              web:
                image: example/storefront:v2
                ports:
                  - "9000:3000"
                deploy:
                  replicas: 3
                  update_config:
                    order: start-first
                  placement:
                    max_replicas_per_node: 2
                    constraints: [node.role == worker]
  ./recordings/initial-files-link.txt: { services: *app, probes: *app-files }

classLinks:
  class:
    lessons: [first-swarm, incident-old-prices]
    assignment: { class: Ops 101 运维, title: Week 3, due: '2027-01-08T23:59' }
    seeds: { Ana Lima: 780468776 }

progress:
  codes/Ana Lima: { name: Ana Lima, steps: 7 }
  codes/王小明: { name: 王小明, steps: 6 }
  codes/Eve Late: { name: Eve Late, steps: 3 }
  ./hand-in/complete.json:
    name: Ana Lima
    integrity: intact
    steps: 7
    handedInAgain: [{ name: Ana Lima, verdict: Verified, points: 20, of: 20 }]

marks:
  progress codes in a chat:
    chat: codes
    rows:
      - { name: Ana Lima, done: 7, solutions: 0, skipped: 0 }
      - { name: Eve Late, done: 3, solutions: 1, skipped: 1 }
      - { name: 王小明, done: 6, solutions: 0, skipped: 0 }
  # complete.json has an undo, two reloads, a hint and a file from the editor. began-early.json has two steps from before the
  # assignment.
  five hand-ins:
    files: [./hand-in]
    assignment: class
    rows:
      - { name: Ana Lima, file: complete.json, verdict: Verified, points: 20, of: 20 }
      - { name: Chris Park, file: edited-by-hand.json, verdict: Forged, points: 0, of: 20 }
      - { name: Eve Late, file: solution-and-skip.json, verdict: Verified, points: 3.33, of: 20 }
      - { name: 'müller, jörg', file: two-browsers.json, verdict: Verified, points: 10, of: 20 }
      - { name: 王小明, file: began-early.json, verdict: Partly verified, points: 6.67, of: 20 }

gradescope:
  ./hand-in/complete.json:
    assignment: class
    results: { score: 20, tests: [{ score: 10, max_score: 10 }, { score: 10, max_score: 10 }] }

# These were recorded with an older `swarmlab drill`, which used five machines of its own and had no patches. The last two are
# from the lesson's next edition. Their commands follow each other without pauses.
attempts:
  ./attempts/ship-drill.json: { lesson: ship-drill, count: 4, done: [start, drill, pass], fitTodaysLesson: [2, 3] }

classes:
  ./class:
    version: 1
    homework: Week 3
    rows: [{ name: Ana Lima, done: 7 }, { name: 王小明, done: 6 }]

storage:
  ./storage/halfway.json:
    learners:
      - progress:
          ship-changes: { done: [start, edit], assisted: [], answers: { edit/predict: { choice: 1 } } }
        sessions: [*incident, *ship]
  ./storage/assignment.json:
    current: 李雷
    learners:
      - name: 李雷
        sessions: [{ at: first-swarm/service }]
        handsIn: [{ name: 李雷, verdict: Verified, points: 3.33, of: 20 }]

databases:
  ./storage/teacher.json:
    rows:
      - { name: Ana Lima, verdict: Verified, points: 20 }
      - { name: 王小明, verdict: Partly verified, points: 6.67 }

drills:
  ./drill/compose.yaml: { options: --cluster 3m2w --era 29 --seed 1, code: 1, json: ./drill/compose.out.json }
  ./drill/invalid.yaml: { options: --cluster 3m2w --era 29 --seed 1, code: 1, json: ./drill/invalid.out.json }

lessonCommands:
  an incident passes its test:
    run: lesson test --json --seeds 1 ./lessons/incident-closed-library
    json: { reports: [{ steps: 1, checks: 1, alternatives: 1, wrongs: 1, problems: [] }], problems: [] }
  a lesson with files passes its test:
    run: lesson test --json --seeds 1 ./lessons/notice-board
    json: { reports: [{ steps: 2, checks: 2, wrongs: 1, problems: [] }], problems: [] }

workflows:
  ./scripts/pages-workflow.txt: { lessons: [./lessons] }
