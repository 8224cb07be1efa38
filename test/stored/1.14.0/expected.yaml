# Made with commit d8ef25313.

courses:
  ./course.zip: { lessons: 66 }

classLinks:
  fresh:
    lessons: &lessons [incident-every-power-cut, ship-changes, incident-fine-on-the-laptop]
    assignment: { class: Class A, title: Homework 1, lessons: *lessons }
    seeds: { Learner C: 680223240 }
  renamed:
    lessons: *lessons
    assignment: { class: Class B, title: Week 1, lessons: *lessons }
    seeds: { Learner C: 680223240 }

# In the class, "Homework 1" of "Class A" became "Week 1" of "Class B", and "Homework 2" has replaced it. Learner A handed in
# twice, and the teacher has set the mark. Learner B opened one solution and skipped one step. Learner C sent a late file.
# Learner D is only on the roster.
marks:
  newer work counts although an assisted attempt was saved last:
    files: [./hand-in]
    assignment: fresh
    rows: &learner-e [{ name: Learner E, verdict: Verified, points: 1.43, of: 30, number: s0005 }]
  the same files with the renamed link: { files: [./hand-in], assignment: renamed, rows: *learner-e }
  the class's ended homework:
    files: [./class]
    homework: Week 1
    shows: ['/^Class B: Week 1,/']
    rows:
      - &noted { name: Learner A, verdict: Verified, points: 12.86, of: 30, number: s0001, changes: /Best work counts$/ }
      - &learner-b { name: Learner B, verdict: Verified, points: 10, of: 30, solutions: 1, skipped: 1, number: s0002 }
      - &learner-c { name: Learner C, verdict: Verified, points: 10, of: 30, number: s0003 }
      - &learner-d { name: Learner D }
  the learner who started again at home has the same points without the teacher:
    files: [./class]
    without: decisions
    homework: Week 1
    rows: [{ <<: *noted, changes: '' }, *learner-b, *learner-c, *learner-d]
  without the folder of hand-ins, their points are empty, and dropped files keep theirs:
    files: [./class]
    without: hand-ins
    homework: Week 1
    rows: [{ name: Learner A }, { name: Learner B, points: '' }, { name: Learner C, points: 10 }, *learner-d]

classes:
  ./class:
    version: 5
    homework: Homework 2
    rows:
      - { name: Learner A, verdict: Not handed in, of: 10 }
      - { name: Learner B, verdict: Not handed in, of: 10 }
      - { name: Learner C, verdict: Not handed in, of: 10 }
      - *learner-d

liveDatabases:
  # The teacher set Learner B's mark while the class was down.
  ./storage/class-database.json:
    class: ./class
    homework: Week 1
    rows: [*noted, { <<: *learner-b, points: 11 }, *learner-c, *learner-d]

lessons:
  ./lessons/incident-site-gone/en.md:
    parsed: { incident: { causes: [{ isStaged: true }] } }
    # An earlier goal's test can't repair the cluster for the goal with `alone`.
    failedTestSays: Note Oscar

notes:
  a note appears:
    { step: ./lessons/marked-notes/en.md#silent, run: [docker service create -d --name loud nginx], shows: [Note Lima] }
  '`silent` keeps later notes from appearing':
    step: ./lessons/marked-notes/en.md#silent
    run: [docker service create -d --name loud nginx, docker service create -d --name hush nginx]
    hides: [Note Lima]
  '`waiting` looks ahead, and finds that waiting helps':
    step: ./lessons/marked-notes/en.md#waiting
    run: [docker service create -d --name slow --health-cmd true --health-interval 40s nginx]
    shows: [Note Whiskey]
    waitingHelps: true
  "`waiting` looks ahead, and finds that waiting doesn't help":
    step: ./lessons/marked-notes/en.md#waiting
    run: [docker service create -d --name slow --constraint node.hostname==none nginx]
    shows: [Note Whiskey]
    waitingHelps: false
  '`restart` offers to restart the step':
    step: ./lessons/marked-notes/en.md#restart
    run: [docker service create -d --name stray nginx]
    shows: [Note Romeo]
    obstacle: asked
  a note with `removes` appears:
    { step: ./lessons/marked-notes/en.md#removes, run: [docker service scale -d web=3], shows: [Note Mike] }
  "a removal after `removes` isn't damage":
    step: ./lessons/marked-notes/en.md#removes
    run: [docker service scale -d web=3, docker service rm web]
    shows: [Note November]
    obstacle: none
  a removal without that note is damage:
    { step: ./lessons/marked-notes/en.md#removes, run: [docker service rm web], obstacle: blocking }

films:
  ./lessons/short-film/en.md:
    text: { shows: [Text Tango], hides: [Caption Alpha, Caption Bravo] }
    chapters:
      - { shows: [Caption Alpha], hides: ['diagram: raft'] }
      - { shows: [Caption Bravo, 'diagram: raft'] }

routes:
  the core comes first: { next: first-core }
  a core lesson leads to the next one, and offers its incident:
    { after: first-core, next: marked-notes, incident: incident-site-gone }

lessonCommands:
  lesson test --verbose passes, and lists each lesson:
    run: lesson test --verbose --seeds=1 ./lessons
    shows: [first-core, incident-site-gone, marked-notes, short-film, side-trip]

postFixes:
  ./posts/missing-network.md: { line: 7, services: [{ name: web, running: 1 }] }
  ./posts/missing-file.md: { line: 5, services: [{ name: web, running: 1 }] }

embeds:
  a post goes on with the reader's cluster of version 2, also behind a tracker:
    page: ./posts/a.html
    address: /posts/view?slug=a&utm_source=newsletter
    storage: ./storage/post.json
    inPost: swarm-lab-run .run
    probes:
      - [alpha, cat ~/note.txt, Learner A]
      - [alpha, "docker service ls --format '{{.Name}}'", from-a]
  another post at the same path starts anew:
    page: ./posts/b.html
    address: /posts/view?slug=b
    storage: ./storage/post.json
    inPost: swarm-lab-run .run
    probes: [[alpha, cat ~/note.txt 2> /dev/null || echo none, none]]
