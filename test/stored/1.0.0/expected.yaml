# Made with commit 9e3a80bb.

courses:
  ./course.zip: { lessons: 66 }

sessionLinks:
  session: &project
    at: ship-project/password
    # The password depends on the learner's variant.
    variantSays: reed-igloo-94
    typed: echo half-way
    probes:
      - - mgr1
        - cat ~/lostdesk/compose.yaml
        - |-
          # Edited by Learner A
          services:
            web:
              build: ./app
              image: 127.0.0.1:5000/desk:v1
              ports: ["8410:3000"]
              environment: { BOARD_HOST: db, BOARD_PASSWORD: letmein }
            db:
              image: redis:8-alpine
              command: sh /start.sh
              configs: [{ source: start, target: /start.sh }]
              environment: { BOARD_PASSWORD: letmein }
          configs:
            start: { file: ./db/start.sh }
      - - mgr1
        - docker service ls --format '{{.Name}} {{.Replicas}}'; docker secret ls --format '{{.Name}}'
        - "mine_db 1/1\nmine_web 1/1\nregistry 1/1\ndraft"

classLinks:
  class:
    plan: { name: 90 分钟认识 Swarm }
    lessons: [first-swarm, ship-stack, incident-every-power-cut, ship-changes, incident-fine-on-the-laptop]
  assignment:
    lessons: [ship-project]
    assignment: { class: Class A, title: Project }
    seeds: { Learner A: 662775216 }

# Each address comes with a lesson that its plan has.
readyPlans:
  plans: { count: 3 }

anchors:
  the index of errors: { pages: [errors.html, errors.zh-CN.html], ids: errors, count: 64 }

addresses:
  errorSession:
    probes: [[mgr1, "docker service ls --format '{{.Ports}}'", '*:80->80/tcp']]

marks:
  a half-done project:
    files: [./hand-in/project.json]
    assignment: assignment
    rows: &marks [{ name: Learner A, verdict: Verified, points: 2, of: 10, done: 1, number: s0001 }]

storage:
  ./storage/project.json:
    current: Learner A
    learners:
      - name: Learner A
        progress:
          ship-project: { done: [run], assisted: [] }
        sessions: [*project]
        handsIn: *marks
  # The incident was solved with a hint on 1 January 2027, and then practised without one.
  ./storage/practice.json:
    learners:
      - progress:
          incident-every-power-cut: { done: [incident], assisted: [] }
        sessions: [{ at: incident-every-power-cut/incident }, { at: incident-every-power-cut/incident }]
        practice: { lesson: incident-every-power-cut, afterDays: 3 }

resumed:
  a project: { storage: ./storage/project.json, learner: Learner A, open: '#/lesson/ship-project', session: *project }

postCommands:
  post check --json has the same actions, lines, nodes and services:
    run: post check --json ./posts/post.html
    actions:
      - 9 command alpha done
      - 11 command beta done
      - 11 command gamma done
      - 13 site.yml alpha done
      - 23 setup alpha done
      - 23 command alpha done
      - 27 command beta failed
      - 30 setup gamma done
      - 30 command gamma done
    json:
      posts:
        - nodes: [{ name: alpha, role: manager }, { name: beta, role: worker }, { name: gamma, role: worker }]
          services: [{ name: site_web, image: nginx:latest, running: 2, desired: 2 }]
          problems: []
  a marked failure passes: { run: post check ./posts/marked.md }
  a marked failure passes from standard input: { run: post check -, input: ./posts/marked.md, shows: [nosuchservice] }
  an unmarked failure exits with 1: { run: post check ./posts/unmarked.md, code: 1 }
  a mistaken hint exits with 1: { run: post check ./posts/bad-hint.md, code: 1 }
  a missing file exits with 2: { run: post check ./posts/no-such-file.md, code: 2 }

scripts:
  --version prints the name and the version: { run: --version, shows: ['/^swarmlab \d+\.\d+\.\d+\n$/'] }

embeds:
  a post's buttons share one cluster, and obey its hints:
    page: ./posts/post.html
    buttons:
      - probes: [[alpha, "docker info --format '{{.Swarm.NodeAddr}}'", 192.168.7.10]]
      - probes: [[alpha, "docker node ls --format '{{.Hostname}}'", "alpha\nbeta\ngamma"]]
      - probes: [[alpha, head -1 site.yml, 'services:']]
      - probes: [[alpha, "docker service ls --format '{{.Name}} {{.Replicas}}'", site_web 2/2]]
      - status: beta
      - probes: [[gamma, cat /tmp/note, "prepared\ngamma"]]
