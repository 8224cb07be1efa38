import type { Assumption, Cause, DrillFinding, AssumptionKind } from '../report.ts';
import { madeUpIn, withAssumptions } from '../assumptions.ts';
import type { Service } from '../stack/services.ts';
import type { Setup } from '../setup/setup.ts';
import type { StackFile } from '../stack/stack-file.ts';

const STAND_INS: readonly AssumptionKind[] = ['unknownImage', 'unknownJob', 'cannotRun'];

/** Returns the assumptions for the made-up variables used under the given keys of a service. */
export function variablesIn(file: StackFile, service: string, ...keys: string[]): Assumption[] {
	const parts = keys.map((key) => file.writtenAt(['services', service, ...key.split('.')]));
	return madeUpIn(parts, file.assumptions);
}

export const standInOf = ({ assumptions }: Setup, name: string): Assumption[] =>
	assumptions.filter(({ guess, service }) => service === name && STAND_INS.includes(guess));

/** Returns the findings, each annotated with the assumptions that it depends on. */
export const attachAssumptions = (setup: Setup, findings: readonly DrillFinding[]): DrillFinding[] =>
	findings.map((found) => {
		const service = setup.services.find(({ name }) => name === found.service);
		return service ? withAssumptions(found, assumptionsBehind(found, service, setup)) : found;
	});

function assumptionsBehind(found: DrillFinding, service: Service, setup: Setup): Assumption[] {
	const { name, hints, config, image, isGlobal, mayReplicate } = service;
	const variables = (...keys: string[]): Assumption[] => variablesIn(setup.file, name, ...keys);
	const standIn = standInOf(setup, name);
	const start = hints.startsMs === undefined ? standIn : [];
	const nodes = [...(setup.placed.get(name) ?? []), ...variables('deploy.placement', 'deploy.mode')];
	const tasks = variables('deploy.replicas', 'deploy.mode');
	const updates = [...tasks, ...variables('deploy.update_config')];
	const room = [...nodes, ...tasks, ...setup.count];
	// Constraints with `node.role` or `!=` can leave just one node for the service, depending on the real swarm's size.
	const mayPin = config.deploy?.placement?.constraints?.some((text) => /node\.role|!=/i.test(text));
	const spread = mayPin ? setup.count : [];
	const hasVolume = service.data.some(({ type }) => type !== 'anonymous');
	const size = config.deploy?.resources?.reservations ? setup.size : [];
	const index = config.volumes?.findIndex(({ source }) => source === found.name) ?? -1;
	// Paths under /mnt, /media and /net are often network mounts, so they may be shared between the real nodes.
	const mounted = setup.assumptions.filter(
		(one) => one.guess === 'path' && one.name === found.name && /^\/(mnt|media|net)\//.test(one.name)
	);
	const folder = found.name.startsWith('/') ? [...mounted, ...variables(`volumes.${index}`)] : [];
	// An env file or config that the drill couldn't read may point the program to a folder that does have a volume.
	const unread = setup.file.assumptions.filter(
		({ guess }) => setup.guessed.has(name) && (guess === 'envFile' || guess === 'content')
	);
	const port = [...standIn, ...variables('ports', 'command', 'deploy.labels', 'environment')];
	const guesses: Partial<Record<Cause, Assumption[]>> = {
		noNode: found.detail.includes('max replicas') ? room : nodes,
		noRoom: [...room, ...setup.size, ...variables('deploy.resources')],
		portTaken: room,
		rejected: /range of CPUs/i.test(found.detail) ? setup.size : variables('volumes', 'networks', 'user'),
		unhealthy: [...start, ...variables('healthcheck')],
		outOfMemory: [
			...standIn,
			...(config.deploy?.resources?.limits?.memory ? variables('deploy.resources') : setup.size)
		],
		exits: standIn,
		ends: hints.job ? [] : standIn,
		wrongPort: port,
		wrongPortLabel: port,
		noVolume: hints.data === undefined && config.volumes?.some(({ type }) => type === 'volume') ? unread : [],
		volumeStays: [...nodes, ...spread],
		folderStays: [...nodes, ...spread, ...folder],
		// The node count is irrelevant for replicated databases and for services without a volume. Even on one node, the
		// former would open the same files, and the latter would have separate data.
		separateCopies: [...tasks, ...folder, ...(isGlobal || (!image.database && hasVolume) ? spread : [])],
		// If a service's own replicas conflict, placement is irrelevant: on separate nodes, they would split their data
		// instead.
		sameFiles: found.detail === name && !mayReplicate ? tasks : [...tasks, ...nodes],
		onWorker: variables('deploy.placement'),
		updateWaits: [...room, ...size],
		updateFails: start,
		stopsFirst: updates,
		allAtOnce: updates,
		notReady: hints.healthcheck === false ? start : standIn,
		readyTooSoon: start,
		dropsOthers: standIn,
		noRollback: updates,
		unnoticed: variables('healthcheck'),
		passesCheck: variables('healthcheck'),
		nowhereElse: [...nodes.filter(({ guess }) => guess !== 'host'), ...tasks, ...(mayPin ? size : [])]
	};
	return guesses[found.cause] ?? [];
}
