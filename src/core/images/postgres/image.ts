import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type { MainProgram } from '../catalog/server.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { versionNumber, SERVER_SIGNALS, withPrograms } from '../common/databases/image.ts';
import type * as Code from './postgres-programs.ts';

const postgresModule = new LazyModule<typeof Code>('PostgreSQL');

const UNSIMULATED_TOOLS =
	'clusterdb createuser dropuser initdb pg_basebackup pg_controldata pg_ctl pg_dump pg_dumpall pg_restore pgbench reindexdb vacuumdb';

/**
 * The database of Docker's AtSea sample app. It's based on an early PostgreSQL 9.6, and the patch version used here is
 * a guess.
 */
const ATSEA = 'dockersamples/atsea_db';

function equip(image: ImageSource, given: MainProgram): ImageSource {
	const service = image.name === ATSEA ? { ...given, version: '9.6.2' } : given;
	const version = versionNumber(service);
	return withPrograms(image, {
		...unsimulated(UNSIMULATED_TOOLS),
		psql: lazyProgram({ name: 'psql', handles: [] }, postgresModule, (code, sys) => code.runPsql(sys, version)),
		pg_isready: lazyProgram({ name: 'pg_isready', handles: [] }, postgresModule, (code, sys) => code.runIsReady(sys)),
		createdb: lazyProgram({ name: 'createdb', handles: [] }, postgresModule, (code, sys) => code.runCreatedb(sys)),
		dropdb: lazyProgram({ name: 'dropdb', handles: [] }, postgresModule, (code, sys) => code.runDropdb(sys)),
		[service.name]: lazyProgram({ name: service.name, handles: SERVER_SIGNALS }, postgresModule, (code, sys) =>
			code.runServer(sys, service, code.postgresServer)
		)
	});
}

export const POSTGRES: Application<typeof Code> = {
	code: postgresModule,
	catalog: { names: ['postgres', ATSEA], equip }
};
