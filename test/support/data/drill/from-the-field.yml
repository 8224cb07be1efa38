version: "3.8"
x-common: &common
  restart: always
  logging:
    driver: loki
    options: {loki-url: "http://loki:3100"}
services:
  proxy:
    <<: *common
    image: nginx:1.27-alpine
    ports:
      - {target: 80, published: 80, mode: host}
    configs:
      - {source: nginx, target: /etc/nginx/conf.d/default.conf}
    volumes: ["./certs:/etc/nginx/certs:ro", "/etc/localtime:/etc/localtime:ro"]
    networks: [public, back]
    deploy: {mode: global}
  api:
    build: ./api
    image: ${REGISTRY}/api:${VERSION:?set it}
    env_file: .env.prod
    user: node
    command: ["node", "server.js"]
    secrets: [key]
    volumes: ["uploads:/app/uploads", "/mnt/gluster/x:/x"]
    networks: [back]
    deploy:
      replicas: ${API_REPLICAS}
      resources: {limits: {cpus: "0.5", memory: 512M}, reservations: {cpus: '0.25'}}
      placement: {constraints: ["engine.labels.tier==app", node.platform.arch == aarch64]}
  db:
    image: postgres:16-alpine
    env_file: [db.env]
    volumes: ["pg:/var/lib/postgresql/data", ./init.sql:/docker-entrypoint-initdb.d/init.sql]
    healthcheck: {test: ["CMD-SHELL", "pg_isready -U $$POSTGRES_USER"], interval: 10s}
    networks: [back]
    deploy: {placement: {constraints: [node.role == manager, node.labels.pg == true]}}
  script:
    image: node:22-alpine
    working_dir: /app
    command: npm start
    volumes: ["./:/app"]
    networks: [public]
    deploy:
      labels: {traefik.http.services.s.loadbalancer.server.port: 3000}
  prune:
    image: docker
    command: docker system prune -f
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: {mode: global, restart_policy: {delay: 24h}}
  migrate:
    image: acme/migrate
    deploy: {restart_policy: {condition: none}}
  graf:
    image: grafana/grafana
    ports: [3000]
    volumes: [grafana:/var/lib/grafana]
    healthcheck: {test: "wget -qO- localhost:3000/api/health", interval: 5s}
networks: {public: {external: true}, back: {}}
volumes: {uploads: {driver: "rexray/ebs"}, pg: {external: true}, grafana: }
secrets: {key: {file: ./key.pem}}
configs: {nginx: {file: ./nginx.conf}}
