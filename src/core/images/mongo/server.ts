import { isOlder } from '../../era/api-version.ts';
import type { Files } from '../../sim/fs/files.ts';
import { recordRefusal } from '../../sim/net/journey.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { OpenDatabase } from '../common/databases/startup.ts';
import { Store } from '../common/databases/store.ts';
import { jsonLineHandler } from '../common/databases/wire.ts';
import { matches, update } from './document.ts';
import { deepEqual, formatValue, type Value } from './value.ts';

type Document = Record<string, Value>;
interface Cluster {
	/** The data's featureCompatibilityVersion. Upgrading the server doesn't change it; it must be set explicitly. */
	version: string;
	/** The root user's credentials. If undefined, authentication is disabled. */
	root?: { user: string; password: string };
	/** Documents, indexed by database name and then by collection name. */
	databases: Record<string, Record<string, Document[]>>;
}

/** A request from the MongoDB shell to the server. */
export interface MongoRequest {
	user?: string;
	password?: string;
	database: string;
	collection?: string;
	/** The command to run. The names follow db.runCommand. */
	command:
		| 'ping'
		| 'hello'
		| 'login'
		| 'listDatabases'
		| 'listCollections'
		| 'find'
		| 'insert'
		| 'update'
		| 'delete'
		| 'drop'
		| 'dropDatabase'
		| 'getParameter'
		| 'setFeatureCompatibilityVersion';
	filter?: Document;
	documents?: Document[];
	/** The update document, such as { $set: … }. */
	change?: Document;
	isOne?: boolean;
	/** The featureCompatibilityVersion to set. */
	version?: string;
	isConfirmed?: boolean;
}

export interface Reply {
	value?: Value;
	/** The message of a MongoServerError. */
	error?: string;
	/** Describes the part of the request that isn't simulated, if any. */
	gap?: string;
}

/** MongoDB's system databases and their sizes in KiB. */
const SYSTEM_DATABASES: readonly [string, number][] = [
	['admin', 40],
	['config', 12],
	['local', 40]
];
/** Commands that don't require authentication. */
const NO_AUTH_COMMANDS = ['ping', 'hello', 'login'];
/** The reported size of a collection, in KiB. It covers one data file and one index file. */
const KIB_PER_COLLECTION = 40;

/** MongoDB's major releases. LAST_RAPID maps a release to the last rapid release before it. */
const RELEASES = ['3.0', '3.2', '3.4', '3.6', '4.0', '4.2', '4.4', '5.0', '6.0', '7.0', '8.0', '9.0'];
const LAST_RAPID: Readonly<Record<string, string>> = { '5.0': '4.9', '6.0': '5.3', '7.0': '6.3', '8.0': '7.3', '8.2': '8.1', '8.3': '8.2', '9.0': '8.3' }; // prettier-ignore

interface MongoSettings {
	/** The file system, accessed as the server's user. */
	files: Files;
	directory: string;
	version: string;
	/** The root user to create. Ignored if the data directory is already initialised. */
	root: Cluster['root'];
	/** True if clients needn't log in, because neither the entrypoint nor the command has added --auth. */
	isOpen: boolean;
}

export function startMongo(
	sys: ContainerSys,
	{ files, directory, version, root, isOpen }: MongoSettings
): OpenDatabase['handler'] {
	const store = new Store<Cluster>(files, directory);
	if (!store.exists) {
		files.write(`${directory}/WiredTiger`, 'WiredTiger\n', 0o600);
		store.write({ version: compatibleVersions(version).at(-1)!, databases: {}, ...(root && { root }) });
	}
	return jsonLineHandler(sys, (request) => handleRequest(request as MongoRequest, store, sys, { version, isOpen }));
}

/** Returns the stored data's featureCompatibilityVersion, or undefined if there is no data yet. */
export function dataVersion(files: Files, directory: string): string | undefined {
	const store = new Store<Cluster>(files, directory);
	return store.exists ? store.read().version : undefined;
}

/** Returns the featureCompatibilityVersions that a server of this version can open, oldest first. */
export function compatibleVersions(version: string): string[] {
	const [major, minor = '0'] = version.split('.');
	const own = `${major}.${minor}`;
	return [RELEASES.findLast((release) => isOlder(release, own)), LAST_RAPID[own], own].filter(
		(each) => each !== undefined
	);
}

function handleRequest(
	request: MongoRequest,
	store: Store<Cluster>,
	{ machine }: ContainerSys,
	{ version, isOpen }: Pick<MongoSettings, 'version' | 'isOpen'>
): Reply {
	const cluster = store.read();
	const { root, databases } = cluster;
	const { user, password, command, database, collection = '' } = request;
	if (user !== undefined && (user !== root?.user || password !== root.password)) {
		recordRefusal(machine.sim, 'refused login');
		return { error: 'Authentication failed.' };
	}
	if (root && !isOpen && user === undefined && !NO_AUTH_COMMANDS.includes(command))
		return { error: `Command ${command} requires authentication` };
	const here = Object.hasOwn(databases, database) ? databases[database]! : {};
	const documents = Object.hasOwn(here, collection) ? here[collection]! : [];
	const matchesFilter = (document: Document): boolean => matches(document, request.filter ?? {});
	const save = (next: Document[]): void => {
		databases[database] = { ...here, [collection]: next };
		store.write(cluster);
	};
	switch (command) {
		case 'login':
		case 'ping':
			return { value: { ok: 1 } };
		case 'hello':
			return { value: { isWritablePrimary: true, ismaster: true, ok: 1 } };
		case 'getParameter':
			return { value: { featureCompatibilityVersion: { version: cluster.version }, ok: 1 } };
		case 'setFeatureCompatibilityVersion': {
			const wanted = request.version ?? '';
			if (!compatibleVersions(version).includes(wanted)) return { gap: `the version ${wanted} on MongoDB ${version}` };
			if (!request.isConfirmed && !isOlder(version, '7.0'))
				return {
					error: `Once you have upgraded to ${wanted}, you will not be able to downgrade FCV and binary version without support assistance. Please re-run this command with 'confirm: true' to acknowledge this and continue with the FCV upgrade.`
				};
			store.write({ ...cluster, version: wanted });
			return { value: { ok: 1 } };
		}
		case 'listDatabases': {
			const sizes = Object.entries(databases).map(([name, collections]): [string, number] => [
				name,
				Object.keys(collections).length * KIB_PER_COLLECTION
			]);
			return {
				value: [...sizes, ...SYSTEM_DATABASES].sort(([a], [b]) => (a < b ? -1 : 1))
			};
		}
		case 'listCollections':
			return { value: Object.keys(here).sort() };
		case 'find':
			return { value: documents.filter(matchesFilter) };
		case 'insert': {
			const added: Document[] = [];
			for (const given of request.documents ?? []) {
				const {
					_id = {
						$oid:
							Math.trunc(machine.sim.wallMs / 1000)
								.toString(16)
								.padStart(8, '0') + machine.rng.hex(16)
					},
					...rest
				} = given;
				if ([...documents, ...added].some((other) => deepEqual(other['_id'], _id))) {
					const key = formatValue({ _id }).replaceAll("'", '"');
					return {
						error: `E11000 duplicate key error collection: ${database}.${collection} index: _id_ dup key: ${key}`
					};
				}
				added.push({ _id, ...rest });
			}
			save([...documents, ...added]);
			return { value: added.map(({ _id }) => _id!) };
		}
		case 'update': {
			let matched = 0;
			let modified = 0;
			const next = documents.map((document) => {
				if (!matchesFilter(document) || (request.isOne && matched > 0)) return document;
				matched++;
				const changed = update(document, request.change ?? {});
				if (changed && !deepEqual(changed, document)) modified++;
				return changed;
			});
			if (next.includes(undefined)) return { gap: `the update ${formatValue(request.change ?? {})}` };
			if (modified > 0) save(next as Document[]);
			return { value: [matched, modified] };
		}
		case 'delete': {
			const first = documents.find(matchesFilter);
			const kept = documents.filter((document) => (request.isOne ? document !== first : !matchesFilter(document)));
			if (kept.length < documents.length) save(kept);
			return { value: documents.length - kept.length };
		}
		case 'drop':
			if (Object.hasOwn(here, collection)) delete here[collection];
			if (Object.keys(here).length === 0) delete databases[database];
			store.write(cluster);
			return { value: true };
		case 'dropDatabase':
			delete databases[database];
			store.write(cluster);
			return { value: { ok: 1, dropped: database } };
		default:
			return command satisfies never;
	}
}
