# Made with commit ca37a3bc5.

courses:
  ./course.zip: { lessons: 70 }

recordings:
  ./recordings/connections.json:
    probes: &kept
      - - mgr1
        - &requests-per-replica docker service logs web 2>&1 | grep -F 'GET /?one' | cut -d. -f2 | sort | uniq -c | awk '{print $1}' | sort
        - "2\n4"
    exports: { shows: [docker service create] }
    # A page that names no connection gets one of its own.
    edited:
      remove: '"connection":"\w+",'
      probes: [[mgr1, *requests-per-replica, "3\n3"]]

sessionLinks:
  sandbox: { probes: *kept }
  lesson:
    at: swarm-mesh/share
    probes: [[mgr1, "docker service ls --format '{{.Name}}'", "app\nblog\ndb\nshop\nweb"]]

classLinks:
  homework:
    lessons: [first-swarm, swarm-replicas, swarm-mesh, swarm-managers]
    assignment: { class: Class A, title: Homework 1, lessons: [swarm-mesh, swarm-managers] }

marks:
  a newer, late file with fewer steps doesn't lower the mark or make it late:
    files: [./hand-in]
    assignment: homework
    rows: [{ name: Learner A, verdict: Verified, points: 10, of: 20, status: Graded, late: 'no' }]
  the newer file alone:
    files: [./hand-in/newer-one-step.json]
    assignment: homework
    rows: [{ name: Learner A, verdict: Verified, points: 1.67, of: 20, status: Graded, late: 'yes' }]

classes:
  # Learner B has done a step without handing it in. Learner D is only on the roster. Learner E handed in from two browsers.
  ./class:
    version: 6
    homework: Homework 1
    rows:
      - { name: Learner A, points: 10, of: 20, status: Graded, late: 'no' }
      - { name: Learner B, points: 0, status: Missing, late: '' }
      - { name: Learner C, points: 1.67, status: Graded, late: 'yes' }
      - { name: Learner D, points: 0, status: Missing, late: '' }
      - { name: Learner E, points: 1.67, status: Needs a look, late: 'no' }
      - { name: Learner E, points: 1.67, status: Needs a look, late: 'no' }
    unsent: [Learner B]
    votes:
      poll: { lesson: first-swarm, step: lose, question: predict }
      # The choices are Four, Six and None.
      rounds: [[2, 1, 0], [0, 3, 0]]

# The editions that this release writes into hand-ins.
editions:
  access-mesh: 'b3f5902966'
  access-updates: '61fbddc13c'
  deep-dive-logs: 'c7b6d223e9'
  deep-dive-managers: 'e0502fafbe'
  deep-dive-networks: '5a118683e4'
  deep-dive-scale: '1a75fdc39c'
  deep-dive-services: '735846d355'
  deep-dive-updates: 'c5f101d21c'
  first-swarm: '35df36e89e'
  live-domain: '2412e46623'
  live-firewall: 'f4f606592b'
  live-registry: '0212ea78c1'
  live-running: '2c52ffc2fd'
  pi-swarm-mode: 'aa57359ee3'
  quick-start-pitfalls: 'f961eba1db'
  ship-changes: 'dd6bda28dc'
  ship-data: '03f9f1f5c5'
  ship-database: 'eb38799dc1'
  ship-finale: '571453f1e5'
  ship-images: '080ebe6538'
  ship-proxy: 'e669fe3b29'
  ship-resources: '3de4e8bdac'
  ship-script: '6c08e07bea'
  ship-secrets: '96f28519fa'
  ship-stack: '60d83738f6'
  ship-updates: '0b757afdac'
  swarm-managers: '31470cc517'
  swarm-mesh: '388f47fd97'
  swarm-replicas: '42209ea401'

steps:
  swarm-replicas: [stop, constraints, memory, agent, twice, rescue]
  swarm-mesh: [who, reload, firewall, private, address, share]
  swarm-managers: [start, freeze, spare, survive, split, replace, rescue]
  ship-finale: [images, write, release, worker, leader]

drills:
  ./drill/changed-value/compose.yaml:
    { options: --fail-on changed-value, code: 1, finding: { kind: changed-value, level: warning, line: 5 } }
  ./drill/quoted-value/compose.yaml: { options: --fail-on changed-value, code: 0, hides: ['"changed-value"'] }
  # The stack file ignores ./drill/unread-env-file/.env.
  ./drill/unread-env-file/compose.yaml:
    { options: --fail-on unread-env-file, code: 1, finding: { kind: unread-env-file, level: warning, line: 5 } }
  ./drill/refused-sysctl/compose.yaml:
    { options: --fail-on never-starts, code: 1, finding: { kind: never-starts, level: warning, service: web } }

films:
  ./lessons/cut-film/en.md:
    shows: [Caption Alpha, Question Quebec, Caption Bravo, --name early, '/choices: .*Yes/']
    hides: [Question Lima, --name unseen]

routes:
  the former core comes first: { next: old-core }
  whoever has finished the former core isn't led on to the new one: { finished: old-core, notNext: new-core }

# browser/authoring/own-lessons opens the lessons with `always`, `show="controls"` and `browser: keep-alive`.
lessonCommands:
  lesson test accepts `point`, `draw`, `always`, `breaks` and side trips, with their wrong attempts:
    run: lesson test --seeds=1 ./lessons
    shows: ['Checked 9 lessons in 9 files: 0 problems found.']
  the preview shows the end of the lesson's chosen step:
    run: site ./lessons/cut-film --out OUT/site
    writes:
      site/embed/cut-film.svg: { shows: [early], hides: [later] }

embeds:
  an embedded step starts by itself after the earlier ones, and has no Next:
    page: ./posts/one-step.html
    probes:
      - [mgr1, 'docker service inspect web -f {{.Spec.Mode.Replicated.Replicas}}', '6']
      - [mgr1, docker node ls -q -f role=manager | wc -l, '1']
    inLab: '#lesson h1'
    notInLab: role=button[name=/^Next/]
  with `commands` among the controls, the diagram has its +:
    page: ./posts/with-commands.html
    probes: &create [[mgr1, docker service create -d --name web nginx >/dev/null; echo $?, '0']]
    inLab: '[data-control^=scale]'
  without `commands`, it has none:
    page: ./posts/without-commands.html
    probes: *create
    inLab: '#diagram svg >> text=web.1'
    notInLab: '[data-control^=scale]'
