// The sandbox's example stacks, which also work on a real swarm. Like all files on the simulated machines, they aren't
// translated.
import type { ExampleName } from './example-names.ts';

const WEBSITE = `# The command that deploys this stack is waiting in the terminal.
# Run it, then open http://mgr1:8080 in the Browser tab.
services:
  web:
    image: nginx:alpine
    ports:
      - "8080:80"
    configs:
      - source: page
        target: /usr/share/nginx/html/index.html
    healthcheck:
      test: wget -q -O /dev/null http://127.0.0.1/
      interval: 5s
    deploy:
      replicas: 3
      update_config:
        order: start-first

configs:
  # A config can't be changed. If you edit the page, rename the config, too.
  page:
    file: ./index.html
    template_driver: golang
`;

const PAGE = `<!DOCTYPE html>
<title>My website</title>
<h1>Hello from replica {{ .Task.Slot }}</h1>
<p>It's running on the node with the ID {{ .Node.ID }}.</p>
`;

const WORDPRESS = `# The command that deploys this stack is waiting in the terminal.
# Run it, then open http://mgr1:8000 in the Browser tab.
services:
  blog:
    image: wordpress:6
    ports:
      - "8000:80"
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: blog
      WORDPRESS_DB_USER: blog
      WORDPRESS_DB_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]

  db:
    image: mariadb:11
    environment:
      MARIADB_DATABASE: blog
      MARIADB_USER: blog
      MARIADB_PASSWORD_FILE: /run/secrets/db_password
      MARIADB_RANDOM_ROOT_PASSWORD: "yes"
    secrets: [db_password]
    volumes:
      - data:/var/lib/mysql
    deploy:
      # The database has to stay with its volume.
      placement:
        constraints: [node.hostname == mgr1]

secrets:
  db_password:
    file: ./db_password.txt

volumes:
  data:
`;

const VOTING = `# The command that deploys this stack is waiting in the terminal.
# Run it, then vote at http://mgr1:5000 in the Browser tab.
# The result is at http://mgr1:5001.
services:
  vote:
    image: dockersamples/examplevotingapp_vote
    ports:
      - "5000:80"
    networks: [queue]
    deploy:
      replicas: 2

  # Votes wait here until the worker moves them into the database.
  redis:
    image: redis:alpine
    networks: [queue]

  worker:
    image: dockersamples/examplevotingapp_worker
    networks: [queue, database]

  db:
    image: postgres:15-alpine
    environment:
      # The app's images expect this password.
      POSTGRES_PASSWORD: postgres
    networks: [database]
    volumes:
      - votes:/var/lib/postgresql/data
    deploy:
      placement:
        constraints: [node.hostname == mgr1]

  result:
    image: dockersamples/examplevotingapp_result
    ports:
      - "5001:80"
    networks: [database]

networks:
  queue:
  database:

volumes:
  votes:
`;

const TRAEFIK = `# The command that deploys this stack is waiting in the terminal.
# Run it, then open http://shop.test and
# http://blog.test in the Browser tab.
services:
  proxy:
    image: traefik:v3.7
    command:
      - --entrypoints.web.address=:80
      - --providers.swarm.exposedbydefault=false
    ports:
      - "80:80"
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      # Only a manager can tell Traefik about services.
      placement:
        constraints: [node.role == manager]

  shop:
    image: traefik/whoami
    command: --name shop
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(\`shop.test\`)
        - traefik.http.services.shop.loadbalancer.server.port=80

  blog:
    image: nginx:alpine
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.blog.rule=Host(\`blog.test\`)
        - traefik.http.services.blog.loadbalancer.server.port=80
`;

/** The contents of each example's files, indexed by file name. */
export const EXAMPLES: Readonly<Record<ExampleName, Readonly<Record<string, string>>>> = {
	website: { 'website.yaml': WEBSITE, 'index.html': PAGE },
	wordpress: { 'wordpress.yaml': WORDPRESS, 'db_password.txt': 'only-for-practice\n' },
	voting: { 'voting.yaml': VOTING },
	traefik: { 'traefik.yaml': TRAEFIK }
};

/** Returns an example's files for a swarm in which `manager` has the place of mgr1. */
export const exampleFor = (name: ExampleName, manager: string): Record<string, string> =>
	Object.fromEntries(Object.entries(EXAMPLES[name]).map(([file, text]) => [file, text.replaceAll('mgr1', manager)]));
