import { lastDeploys } from '../docker/compose/last-deploy.ts';
import { DEFAULT_ERA } from '../era/era.ts';
import { eraOf } from '../era/eras.ts';
import { absolutePath } from '../sim/fs/paths.ts';
import type { Sim } from '../sim/sim.ts';
import { peekFile } from '../world/machine-files.ts';
import { CannotDrill, emptySwarm, type DrillInput, type Source } from './input.ts';
import { createRedactor } from './run-tests.ts';
import { ADAPTED } from './setup/setup.ts';
import { servicesOf } from './stack/services.ts';
import { readStackFile } from './stack/stack-file.ts';

/** A stack file that was deployed in a world, with what a drill needs beside it. */
export interface DeployedStack extends Source {
	/** The files that it names, by their paths as written. */
	beside: Source[];
	/** The shell's variables that it uses. */
	variables: [name: string, value: string][];
	/** The names of the further stack files that were merged into it. */
	overrides: string[];
}

const nameOf = (path = 'compose.yaml'): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns the file of the last `docker stack deploy` as it is now, or as it was deployed if it no longer exists. */
export function deployedStack(sim: Sim): DeployedStack | undefined {
	const deploy = lastDeploys.get(sim.trace);
	const [first, ...others] = deploy?.sources ?? [];
	// A drill's own run deploys an adapted copy of the user's file.
	if (!deploy || !first || nameOf(first.path) === ADAPTED) return undefined;
	const textAt = (path: string): string | undefined => {
		const file = peekFile(deploy.files, absolutePath(deploy.folder, path));
		return file.kind === 'text' ? file.text : undefined;
	};
	const text = ((first.path && textAt(first.path)) ?? first.text).replace(/^\ufeff/, '');
	const [beside, variables] = [new Map<string, string>(), new Map<string, string>()];
	const noted = (found: Map<string, string>, key: string, value: string | undefined): string | undefined => {
		if (value !== undefined) found.set(key, value);
		return value;
	};
	const request: DrillInput = {
		name: nameOf(first.path),
		text,
		read: (path) => noted(beside, path.replace(/^(\.\/)+/, ''), textAt(path)),
		variable: (name) => noted(variables, name, deploy.environment.get(name)),
		swarm: emptySwarm(DEFAULT_ERA),
		isOwnSwarm: false
	};
	try {
		const { file } = readStackFile(request, eraOf(DEFAULT_ERA), createRedactor(request));
		if (file) servicesOf(file, request.read);
	} catch (error) {
		// The drill itself will say that the stack is too large.
		if (!(error instanceof CannotDrill)) throw error;
	}
	return {
		name: request.name,
		text,
		beside: [...beside].map(([name, content]) => ({ name, text: content })),
		variables: [...variables],
		overrides: others.map(({ path }) => nameOf(path))
	};
}
