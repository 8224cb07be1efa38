import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type { MainProgram } from '../catalog/server.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { versionNumber, SERVER_SIGNALS, withPrograms } from '../common/databases/image.ts';
import type * as Code from './mongo-programs.ts';

const mongoModule = new LazyModule<typeof Code>('MongoDB');

const UNSIMULATED_TOOLS =
	'mongodump mongorestore mongoexport mongoimport mongostat mongotop mongofiles bsondump mongos';

function equip(image: ImageSource, service: MainProgram): ImageSource {
	const version = versionNumber(service);
	const major = Number.parseInt(version);
	const shell = (isOld: boolean): ContainerProgram =>
		lazyProgram({ name: 'mongosh', handles: [] }, mongoModule, (code, sys) => code.runMongosh(sys, version, { isOld }));
	return withPrograms(image, {
		...unsimulated(UNSIMULATED_TOOLS),
		// `mongosh` was added in version 5, and the legacy `mongo` shell was removed in version 6.
		...(major < 6 && { mongo: shell(true) }),
		...(major >= 5 && { mongosh: shell(false) }),
		[service.name]: lazyProgram({ name: service.name, handles: SERVER_SIGNALS }, mongoModule, (code, sys) =>
			code.runServer(sys, service, code.mongoServer)
		)
	});
}

export const MONGO: Application<typeof Code> = { code: mongoModule, catalog: { names: ['mongo'], equip } };
