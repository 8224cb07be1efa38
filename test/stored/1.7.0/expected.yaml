# Made with commit 9c55a185. browser/class/old-class opens the class's request for help, and the link `projector`.

courses:
  ./course.zip: { lessons: 66 }

recordings:
  ./recordings/post.json:
    probes: &post
      - &note [alpha, cat ~/note.txt, Learner A]
      - &three-nodes [alpha, "docker node ls --format '{{.Hostname}}'", "alpha\nbeta\ngamma"]
      - &three-replicas [alpha, "docker service ls --format '{{.Name}} {{.Replicas}}'", web 3/3]
      - [gamma, docker pull -q registry.example.com/other > /dev/null && echo pulled, pulled]
    exports: { shows: ['/gamma.*docker swarm join/'] }

sessionLinks:
  session: { probes: *post }

classLinks:
  homework:
    lessons: [first-swarm, ship-stack, incident-every-power-cut, ship-changes, incident-fine-on-the-laptop]
    assignment: &homework
      class: Class A
      title: Homework 1
      due: '2027-01-09T23:59'
      taught: [first-swarm, ship-stack]
      lessons: &lessons [incident-every-power-cut, ship-changes, incident-fine-on-the-laptop]
    seeds: { Learner A: 1517030772 }
  fromHome: { lessons: *lessons, assignment: *homework, seeds: { Learner A: 1517030772 } }

# These lessons run their commands without a click.
addresses:
  watch: { snapshot: { swarm: { leader: mgr1 } } }
  watchStep: { snapshot: { services: { web: { desired: 6 } } } }

marks:
  a newer, empty file costs no points:
    files: [./hand-in]
    rows: [{ name: Learner A, verdict: Verified, points: 10, of: 30, done: 1, number: s0001 }]
  files from home join their learner's row:
    files: [./class, ./hand-in]
    rows:
      - { name: Learner A, verdict: Verified, points: 10, of: 30, done: 2, number: s0001 }
      # Learner C gave up on the incident before taking the homework. The points for that aren't promised.
      - &learner-c { name: Learner C, verdict: Verified, of: 30, done: 2 }
      - &learner-b { name: 学员乙, verdict: Verified, points: 10, of: 30, done: 2 }

classes:
  ./class:
    version: 4
    homework: Homework 1
    rows: [{ name: Learner A, verdict: Not handed in, of: 30, done: 1, number: s0001 }, *learner-c, *learner-b]

lessons:
  ./lessons/two-views/en.md:
    parsed:
      steps: [{ id: plan, show: [figure] }, { id: create, view: replicas, viewAfter: networks }]

lessonCommands:
  lesson test --curious passes, and counts its detours:
    run: lesson test --curious --seeds=1 --json ./lessons/two-views
    json: { reports: [{ steps: 2, checks: 1, predictions: 1, problems: [] }] }
    shows: ['"detours"']

postCommands:
  post check plays a series on one cluster:
    run: post check --json ./posts/part-1.html ./posts/part-2.html
    json: &series
      posts:
        - {}
        - continues: /part-1\.html$/
          nodes: [{ name: alpha, role: manager }, { name: beta, role: worker }, { name: gamma, role: worker }]
          services: [{ name: web, running: 3, desired: 3 }]
          problems: []
  post check --series does the same:
    run: post check --json --series ./posts/part-1.html ./posts/part-2.html
    json: *series

embeds:
  the second page of a series links to the first:
    page: ./posts/part-2.html
    address: /series/part-2.html
    inPost: a[href="/series/part-1.html"]
  a series goes on with the reader's cluster of version 1, on the small copy for posts:
    page: ./posts/part-2.html
    address: /series/part-2.html
    storage: ./storage/series.json
    smallCopy:
      files: [embed.js, embed.html, example-post.en.html, example-post.zh-CN.html, licenses.txt]
      maxBytes: 10000000
    buttons: [{ probes: [*three-nodes] }, { probes: [*three-replicas] }]
    probes: [*note]
  a lab with `watch` plays its lesson: { page: ./posts/watch.html, inLab: '[data-watch]' }
