import type { ContainerProgram } from '../../../engine/runtime/program.ts';
import type { ImageFacts, Running } from '../../catalog/facts.ts';
import { mongosh } from '../../mongo/mongosh.ts';
import { mysql } from '../../mysql/client.ts';
import { healthcheck, mysqlAdmin, mysqlShow } from '../../mysql/tools.ts';
import { psql } from '../../postgres/psql.ts';
import { createdb, dropdb, pgIsReady } from '../../postgres/tools.ts';
import { rabbitControl } from '../../rabbitmq/rabbitmq-programs.ts';
import { unsimulated } from '../unsimulated.ts';

/** Programs that come with the databases, and that we have no part of. */
const POSTGRES =
	'clusterdb createuser dropuser initdb pg_basebackup pg_controldata pg_ctl pg_dump pg_dumpall pg_restore pgbench reindexdb vacuumdb';
const MYSQL = 'mysqldump mysqlcheck mysqlimport mysqlslap mysqlbinlog mysql_upgrade';
const MARIA = 'mariadb-dump mariadb-check mariadb-import mariadb-slap mariadb-binlog mariadb-upgrade mariadb-backup';
/** What the images of languages bring along. */
const LANGUAGES: Readonly<Record<string, string>> = {
	golang: 'go gofmt',
	node: 'corepack npm npx yarn',
	perl: 'cpan cpanm',
	php: 'docker-php-ext-install pear pecl',
	python: 'pip pip3',
	ruby: 'bundle gem rake',
	rust: 'cargo rustc rustup'
};
const RABBIT = 'rabbitmq-plugins rabbitmq-queues rabbitmq-streams rabbitmq-upgrade';
const MONGO = 'mongodump mongorestore mongoexport mongoimport mongostat mongotop mongofiles bsondump mongos';
/** Since then MariaDB's programs aren't called after MySQL's any more. */
const MARIA_ALONE = 11;

/** The clients and tools of an image's database. */
export function databasePrograms(
	{ name: own, like: name = own }: ImageFacts,
	{ speaks }: Running,
	version: string
): Record<string, ContainerProgram> {
	if (speaks === 'postgres')
		return { ...unsimulated(POSTGRES), psql: psql(version), pg_isready: pgIsReady, createdb, dropdb };
	if (name === 'mongo') return { ...unsimulated(MONGO), ...mongoShells(version) };
	if (name === 'rabbitmq')
		return { ...unsimulated(RABBIT), rabbitmqctl: rabbitControl, 'rabbitmq-diagnostics': rabbitControl };
	if (speaks !== 'mysql') return unsimulated(LANGUAGES[name] ?? '');
	const facts = { isMaria: name === 'mariadb', version };
	const [client, admin, show] = [mysql(facts), mysqlAdmin(facts), mysqlShow(facts)];
	const old = { ...unsimulated(MYSQL), mysql: client, mysqladmin: admin, mysqlshow: show };
	if (!facts.isMaria) return old;
	return {
		...(Number.parseInt(version) < MARIA_ALONE ? old : {}),
		...unsimulated(MARIA),
		mariadb: client,
		'mariadb-admin': admin,
		'mariadb-show': show,
		'healthcheck.sh': healthcheck
	};
}

/** Versions before 5 have an older shell, which prints differently; since 6 there's only the new one. */
function mongoShells(version: string): Record<string, ContainerProgram> {
	const major = Number.parseInt(version);
	return {
		...(major < 6 ? { mongo: mongosh(version, { isOld: true }) } : {}),
		...(major >= 5 ? { mongosh: mongosh(version) } : {})
	};
}
