import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type { MainProgram } from '../catalog/server.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { versionNumber, SERVER_SIGNALS, withPrograms } from '../common/databases/image.ts';
import type * as Code from './mysql-programs.ts';

const mysqlModule = new LazyModule<typeof Code>('MySQL and MariaDB');

const MYSQL_TOOLS = 'mysqldump mysqlcheck mysqlimport mysqlslap mysqlbinlog mysql_upgrade';
const MARIA_TOOLS =
	'mariadb-dump mariadb-check mariadb-import mariadb-slap mariadb-binlog mariadb-upgrade mariadb-backup';
/** The first MariaDB major version whose image lacks the mysql* command names. */
const NO_MYSQL_NAMES_SINCE = 11;

function equip(image: ImageSource, service: MainProgram): ImageSource {
	const version = versionNumber(service);
	const isMaria = (service.facts.like ?? service.facts.name) === 'mariadb';
	const facts = { isMaria, version };
	const hasOldNames = Number.parseInt(version) < NO_MYSQL_NAMES_SINCE;
	const client = lazyProgram({ name: 'mysql', handles: [] }, mysqlModule, (code, sys) => code.runClient(sys, facts));
	const admin = lazyProgram({ name: 'mysqladmin', handles: [] }, mysqlModule, (code, sys) => code.runAdmin(sys, facts));
	const show = lazyProgram({ name: 'mysqlshow', handles: [] }, mysqlModule, (code, sys) => code.runShow(sys, facts));
	const health = lazyProgram({ name: 'healthcheck.sh', handles: [] }, mysqlModule, (code, sys) =>
		code.runHealthcheck(sys)
	);
	const server = lazyProgram({ name: service.name, handles: SERVER_SIGNALS }, mysqlModule, (code, sys) =>
		code.runServer(sys, service, isMaria ? code.mariaServer : code.mysqlServer)
	);
	return withPrograms(image, {
		...((!isMaria || hasOldNames) && {
			...unsimulated(MYSQL_TOOLS),
			mysql: client,
			mysqladmin: admin,
			mysqlshow: show
		}),
		...(isMaria && {
			...unsimulated(MARIA_TOOLS),
			mariadb: client,
			'mariadb-admin': admin,
			'mariadb-show': show,
			'healthcheck.sh': health
		}),
		[service.name]: server,
		...(hasOldNames && { mysqld: server })
	});
}

export const MYSQL: Application<typeof Code> = { code: mysqlModule, catalog: { names: ['mysql', 'mariadb'], equip } };
