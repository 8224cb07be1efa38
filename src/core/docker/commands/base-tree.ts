import type { EraId } from '../../era/era.ts';
import { rowsForEra } from '../../era/rows.ts';
import type { Command, Flag } from '../command.ts';
import type { CommandTree } from '../help.ts';
import { ROOT } from './root.ts';
import { KUBECONFIG, ORCHESTRATOR } from './stack/kubernetes-flags.ts';

/** The root flags and command groups. The commands themselves are loaded separately. */
export const BASE_TREE: Omit<CommandTree, 'commands'> = {
	root: ROOT,
	groups: [
		{ path: 'builder', short: 'Manage builds', section: 'management' },
		{ path: 'container', short: 'Manage containers', section: 'management' },
		{ path: 'context', short: 'Manage contexts', section: 'management' },
		{ path: 'engine', short: 'Manage the docker engine', section: 'management', leftOut: true, until: '19.03' },
		{ path: 'image', short: 'Manage images', section: 'management' },
		{
			path: 'manifest',
			short: 'Manage Docker image manifests and manifest lists',
			section: 'management',
			leftOut: true,
			since: '20.10'
		},
		{ path: 'network', short: 'Manage networks', section: 'management' },
		{ path: 'plugin', short: 'Manage plugins', section: 'management', leftOut: true },
		{ path: 'system', short: 'Manage Docker', section: 'management' },
		{ path: 'trust', short: 'Manage trust on Docker images', section: 'management', leftOut: true, until: '28.2' },
		{ path: 'volume', short: 'Manage volumes', section: 'management' },
		{
			path: 'config',
			short: 'Manage Swarm configs',
			section: 'swarm',
			was: { '20.10': { short: 'Manage Docker configs' } }
		},
		{ path: 'node', short: 'Manage Swarm nodes', section: 'swarm' },
		{
			path: 'secret',
			short: 'Manage Swarm secrets',
			section: 'swarm',
			was: { '20.10': { short: 'Manage Docker secrets' } }
		},
		{
			path: 'service',
			short: 'Manage Swarm services',
			section: 'swarm',
			was: { '20.10': { short: 'Manage services' } }
		},
		{
			path: 'stack',
			short: 'Manage Swarm stacks',
			section: 'swarm',
			use: '[OPTIONS]',
			// `--kubeconfig` is hidden from normal help, but the usage screen for an unknown subcommand still lists it.
			flags: [{ ...KUBECONFIG, hidden: true }, ORCHESTRATOR],
			was: { '20.10': { short: 'Manage Docker stacks' } }
		},
		{ path: 'swarm', short: 'Manage Swarm', section: 'swarm' }
	],
	common: ['run', 'exec', 'ps', 'build', 'pull', 'push', 'images', 'login', 'logout', 'search', 'version', 'info'],
	listed: [
		// Debian's build of Docker 20.10 lists cobra's built-in `completion` command.
		{
			path: 'completion',
			short: 'Generate the autocompletion script for the specified shell',
			section: 'management',
			since: '20.10',
			until: '20.10'
		}
	]
};

const treeCache = new WeakMap<readonly Command[], Map<EraId, CommandTree>>();

/** Returns the command tree of one Docker version, with that version's flags and help texts. The result is cached. */
export function treeOf(commands: readonly Command[], era: EraId): CommandTree {
	const withFlags = <Row extends { readonly flags?: readonly Flag[] }>(row: Row): Row =>
		row.flags ? { ...row, flags: rowsForEra(era, row.flags) } : row;
	const trees = treeCache.get(commands) ?? new Map<EraId, CommandTree>();
	const tree = trees.get(era) ?? {
		...BASE_TREE,
		root: withFlags(BASE_TREE.root),
		groups: rowsForEra(era, BASE_TREE.groups).map(withFlags),
		commands: rowsForEra(era, commands).map(withFlags),
		listed: rowsForEra(era, BASE_TREE.listed)
	};
	treeCache.set(commands, trees.set(era, tree));
	return tree;
}
