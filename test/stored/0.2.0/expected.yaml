# Made with commit b6ae3c1d. browser/saved-work/stored-posts scripts the labs in ./posts/host.html.

courses:
  ./course.zip: { lessons: 20 }

recordings:
  ./recordings/sandbox.json:
    nodes: &one-down { mgr1: manager ready, mgr2: manager ready, mgr3: manager ready, wrk1: worker ready, wrk2: worker down }
    services: &with-api { api: httpd 2/2, web: nginx 3/3 :8080 }
    secrets: [pw]
    exports: { shows: [--name web] }
  ./recordings/faults.json:
    nodes: &five { mgr1: manager ready, mgr2: manager ready, mgr3: manager ready, wrk1: worker ready, wrk2: worker ready }
    services: { full: nginx 0/1, nopull: redis 0/1, web: nginx 2/2 }
    secrets: []
    exports: { shows: [--name web] }

sessionLinks:
  session:
    note: Why did api.1 move? 为什么
    nodes: *one-down
    services: *with-api
    secrets: [pw]
    typed: --name api
  lessonSession:
    at: first-swarm/scale
    era: '28.2'
    nodes: { mgr1: manager ready, wrk1: worker ready, wrk2: worker ready }
    services: { web: nginx 4/4 }
    secrets: []

classLinks:
  class:
    plan: { name: Ops 101 运维, size: 125 }
    lessons: [deep-dive-scale, first-swarm]
    # Since version 2, a class link has a version and an end marker.
    rewritten: &rewritten v=2&name=Ops+101+%E8%BF%90%E7%BB%B4&size=125&lessons=deep-dive-scale.first-swarm&end

progress:
  codes/=1+1:
    name: =1+1
    progress:
      first-swarm: { done: &all [init, join, service, scale, lose, back], assisted: [back] }
  codes/王小明:
    name: 王小明
    progress: &two-steps
      first-swarm: { done: [init, join], assisted: [] }
  codes/Ann Lee:
    name: Ann Lee
    progress:
      first-swarm: { done: [back], assisted: [] }
  ./progress/formula.json:
    name: =1+1
    integrity: intact
    progress: &with-answers
      first-swarm:
        done: *all
        assisted: [back]
        answers: { lose/predict: { choice: 0, sure: certain }, back/predict: { choice: -1 } }
  ./progress/chinese.json: { name: 王小明, integrity: intact, progress: *two-steps }
  ./progress/edited-by-hand.json: { name: Copycat, integrity: edited }

marks:
  progress codes in a chat:
    chat: codes
    rows:
      - { name: "'=1+1", verdict: Not verified, done: 6, solutions: 1 }
      - { name: Ann Lee, verdict: Not verified, done: 1, solutions: 0 }
      - { name: 王小明, verdict: Not verified, done: 2, solutions: 0 }
  progress files, one edited and one in a zip:
    files: [./progress/formula.json, ./progress/edited-by-hand.json, ./progress/submissions.zip]
    rows:
      - { name: "'=1+1", verdict: Not verified, done: 6, solutions: 1 }
      - { name: Copycat, verdict: Forged }
      - { name: 王小明, verdict: Not verified, done: 2, solutions: 0 }

storage:
  ./storage/teacher.json: { classLink: *rewritten }
  ./storage/two-learners.json:
    current: 李雷
    learners:
      - name: =1+1
        progress: *with-answers
        sessions:
          - name: Old days
            nodes: { mgr1: manager ready, wrk1: worker ready }
            services: { old: nginx 2/2 }
            secrets: []
          - at: first-swarm/back
          - name: Outage drill
            nodes: *one-down
            services: *with-api
            secrets: [pw]
            branches:
              - { nodes: *five, services: { cache: redis 1/1, web: nginx 3/3 :8080 }, secrets: [pw] }
      - name: 李雷
        progress:
          access-discovery: { done: [ingress], answers: { ingress/predict: { choice: 1 }, ingress/quiz: { choice: 1 } } }
        sessions:
          - name: 雷的沙盒
            nodes: &four { mgr1: manager ready, wrk1: worker ready, wrk2: worker ready, wrk3: worker ready }
            services: &agent { agent: nginx 4/4 }
            secrets: []
          - at: access-discovery/ingress
            era: '19.03'
            probes:
              - [manager, "docker service ls --format '{{.Name}}'", "my-web\nstranger\nutil"]

resumed:
  the named sandbox of the second learner:
    storage: ./storage/two-learners.json
    learner: 李雷
    open: '#/sandbox'
    sandbox: 雷的沙盒
    session: { nodes: *four, services: *agent }

lessons:
  ./lessons/stack-secret/en.md:
    parsed:
      steps: [{ id: secret }, { id: deploy }, { id: read, was: [peek], title: Read the secret }]
    shows: [The managers, REASON-RIGHT]
    ends:
      services: { blog_db: postgres:16 1/1, blog_web: nginx:alpine 2/2 :8080 }

lessonCommands:
  the lesson passes its test: { run: lesson test ./lessons --seeds 2 }
  the lesson becomes a site, together with the course:
    run: site ./lessons --out OUT/site --course --url https://example.org/lab
    shows: ['src="https://example.org/lab/embed.js"']
    writes:
      site/stack-secret.html: {}
      site/first-swarm.html: {}
      site/embed.html: {}
      site/embed.js: {}
      site/embed/stack-secret.svg: {}
      site/embed/first-swarm.svg: {}
      site/embed/first-swarm.zh-CN.svg: {}
      site/embed/badge.svg: {}
  the lesson becomes a package for SCORM 1.2:
    run: site --scorm ./lessons/stack-secret --out OUT/scorm.zip
    writes:
      scorm.zip/imsmanifest.xml: { shows: [<schemaversion>1.2</schemaversion>] }

programs:
  ./scripts/world.mjs: { prints: ./scripts/world.out.json }

scripts:
  exec exits with 0 even if a simulated command fails:
    run: exec --json ./scripts/script.txt
    lines:
      - { machine: mgr1, code: 0, command: docker service create --detach --name web --replicas 2 nginx }
      - { machine: mgr2, code: 0, stdout: "web\n", stderr: '' }
      - { machine: mgr2, code: 1, stderr: /nothing/ }
    shows: ['/"t":\d/']
  exec takes --era, --client, --cluster and --seed:
    run: exec --json --era 19.03 --client 28.2 --cluster 3m1w --seed 5 ./scripts/plain.txt
    lines: [{ stdout: '/^(\w{25}\n){4}$/' }, { stdout: '/^19\.03\S* 28\.2\S*\n$/' }]
  exec takes --trace:
    run: exec --trace --cluster 3m1w ./scripts/plain.txt
    shows: ['/#\s+\d+ \d+\S* command /']
  exec has a single manager with Docker 28.2 by default:
    run: exec --json ./scripts/plain.txt
    lines: [{ stdout: '/^\w{25}\n$/' }, { stdout: '/^28\.2\S* 28\.2\S*\n$/' }]
  exec --from goes on with a recording:
    run: exec --from ./recordings/sandbox.json --json ./scripts/services.txt
    # `service ls` also counts the tasks on nodes that are down, as Docker does.
    lines: [{ code: 0, stdout: '/^api \d+/2\nweb \d+/3\n$/' }]
  a line without a prompt is bad input: { run: exec ./scripts/no-prompt.txt, code: 1 }
  a missing file is bad input: { run: exec ./scripts/missing.txt, code: 1 }
  a broken lesson is bad input: { run: site ./scripts/broken-lesson --out OUT/site, code: 1 }
  an unknown flag is bad usage: { run: exec --nonsense ./scripts/plain.txt, code: 2 }
  an unknown form is bad usage: { run: export ./recordings/sandbox.json --as pdf, code: 2 }
  an unknown command is bad usage: { run: nonsense, code: 2 }
