import { expect, test } from 'vitest';
import { SourceRedactor } from '../../../src/core/redaction/source-redactor.ts';
import { servicesOf, type Service } from '../../../src/core/drill/stack/services.ts';
import { readStackFile } from '../../../src/core/drill/stack/stack-file.ts';
import { eraOf } from '../../../src/core/era/eras.ts';
import { orderOf } from './drilled.ts';

const ENDS = 'deploy: {restart_policy: {condition: on-failure}}';
const ONCE = 'deploy: {restart_policy: {condition: none}}';
const SOCKET = 'volumes: ["/var/run/docker.sock:/var/run/docker.sock"]';

function serviceOf(written: string): Service {
	const order = orderOf(`services:\n  ${written}\n`);
	const { file } = readStackFile(order, eraOf(order.swarm.era), new SourceRedactor(order.text));
	return servicesOf(file!, () => undefined)[0]!;
}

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
	[`a: {image: node, command: node report.js, ${ONCE}}`, 'isJob'],
	[`a: {image: postgres, command: /dump.sh, ${ONCE}}`, 'isJob,runsAlone'],
	[`a: {image: acme/a, volumes: [/srv/out:/data], ${ONCE}}`, 'isJob,runsAlone'],
	[`a: {image: redis, command: redis-server --save 60 1, ${ONCE}}`, 'runsAlone'],
	['a: {image: acme/a, environment: [CRON_ENABLED=1]}', 'runsAlone'],
	['a: {image: acme/a, environment: [DISABLE_CRON=1, SCHEDULER=false]}', ''],
	['database: {image: acme/a}', 'runsAlone'],
	['a: {image: cockroachdb/cockroach}', 'runsAlone'],
	['a: {image: traefik, command: --certificatesresolvers.le.acme.email=a@b.test}', 'runsAlone'],
	[`a: {image: "traefik:v2.11", command: --providers.docker.swarmMode=true, ${SOCKET}}`, 'needsManager'],
	[`a: {image: traefik, command: --providers.docker, ${SOCKET}}`, ''],
	['a: {image: traefik, command: "--providers.swarm.endpoint=tcp://socket:2375"}', ''],
	[`a: {image: tecnativa/docker-socket-proxy, environment: [SERVICES=1], ${SOCKET}}`, 'needsManager'],
	[`a: {image: portainer/agent, ${SOCKET}}`, '']
])('%s', ([written, roles]) => {
	const service = serviceOf(written!);
	expect((['isJob', 'runsAlone', 'needsManager'] as const).filter((role) => service[role]).join()).toBe(roles);
});

test.for([
	['sqlite:////srv/a.db', '/srv/a.db'],
	['jdbc:sqlite:/srv/a', '/srv/a'],
	['file:/srv/a.db?mode=rwc', '/srv/a.db'],
	['Data Source=/srv/a.sqlite3;Pooling=true', '/srv/a.sqlite3'],
	['sqlite:////srv/data/a.db', undefined],
	['sqlite:///data/a.db', undefined],
	['sqlite:///:memory:', undefined],
	['https://example.com/a.db', undefined]
])('the database file outside the volume in %s is %s', ([value, path]) => {
	const { data } = serviceOf(`a: {image: acme/a, environment: {DB: "${value!}"}, volumes: [/srv/a:/srv/data]}`);
	expect(data.find(({ file }) => file)?.target).toBe(path);
});
