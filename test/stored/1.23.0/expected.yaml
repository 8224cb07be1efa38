# Made with the format of commit 7d54b71f4, which added puzzles.

recordings:
  ./recordings/puzzle.json:
    services: &services { web: 'nginx 2/2 :8080' }
    puzzle: &puzzle
      symptom: The shop is down.
      wrong: [silent]
      fix: docker service update -q --publish-rm 81 --publish-add 8080:80 web
    exports: { shows: [docker service create] }

sessionLinks:
  puzzle: { services: *services, puzzle: *puzzle }
