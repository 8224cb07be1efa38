import { expect, test } from 'vitest';
import { Hiding } from '../../../src/core/drill/hiding.ts';
import { servicesOf } from '../../../src/core/drill/services.ts';
import { readStackFile } from '../../../src/core/drill/stack-file.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import { orderOf } from './drilled.ts';

const ENDS = 'deploy: {restart_policy: {condition: on-failure}}';
const SOCKET = 'volumes: ["/var/run/docker.sock:/var/run/docker.sock"]';

test.for([
	[`a: {image: acme/a, command: npx prisma migrate deploy, ${ENDS}}`, 'isJob'],
	[`a: {image: acme/a, command: sh -c "alembic upgrade head && echo done", ${ENDS}}`, 'isJob'],
	[`createbuckets: {image: minio/mc, ${ENDS}}`, 'isJob'],
	[`db-init: {image: postgres, command: psql -h db -f /a.sql, ${ENDS}}`, 'isJob'],
	[`a: {image: minio/mc, command: mb s3/files, ${ENDS}}`, 'isJob'],
	[`a: {image: postgres, command: psql -h db -f /a.sql, ${ENDS}}`, 'isJob'],
	[`a: {image: minio/mc, command: mirror --watch one two, ${ENDS}}`, ''],
	[`a: {image: redis, command: redis-sentinel /a.conf, ${ENDS}}`, ''],
	['a: {image: acme/a, x-swarmlab: {job: true}}', 'isJob'],
	[`a: {image: acme/a, command: sh -c "./manage.py migrate && daphne app", ${ENDS}}`, ''],
	[`a: {image: acme/a, command: app --migrate, ${ENDS}}`, ''],
	['migrate: {image: acme/a, x-swarmlab: {job: false}}', ''],
	['a: {image: acme/a, command: celery worker}', ''],
	['a: {image: acme/a, command: celery worker -B}', 'runsAlone'],
	['a: {image: acme/a, command: php artisan schedule:work}', 'runsAlone'],
	['app_cron: {image: acme/a}', 'runsAlone'],
	['app_cron: {image: acme/a, x-swarmlab: {alone: false}}', ''],
	['database: {image: acme/a}', 'runsAlone'],
	['a: {image: cockroachdb/cockroach}', 'runsAlone'],
	['a: {image: traefik, command: --certificatesresolvers.le.acme.email=a@b.test}', 'runsAlone'],
	[`a: {image: "traefik:v2.11", command: --providers.docker.swarmMode=true, ${SOCKET}}`, 'needsManager'],
	[`a: {image: traefik, command: --providers.docker, ${SOCKET}}`, ''],
	['a: {image: traefik, command: "--providers.swarm.endpoint=tcp://socket:2375"}', ''],
	[`a: {image: tecnativa/docker-socket-proxy, environment: [SERVICES=1], ${SOCKET}}`, 'needsManager'],
	[`a: {image: portainer/agent, ${SOCKET}}`, '']
])('%s', ([written, roles]) => {
	const order = orderOf(`services:\n  ${written!}\n`);
	const { file } = readStackFile(order, eraOf(order.swarm.era), new Hiding(order.text));
	const [service] = servicesOf(file!, () => undefined);
	expect((['isJob', 'runsAlone', 'needsManager'] as const).filter((role) => service![role]).join()).toBe(roles);
});
