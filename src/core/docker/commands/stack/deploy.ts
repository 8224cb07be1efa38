import { exactArgs, type Command } from '../../command.ts';
import { deploy as deployStack } from '../../compose/deploy.ts';
import { ORCHESTRATOR } from './kubernetes-flags.ts';

export const deploy: Command = {
	path: 'stack deploy',
	aliases: ['stack deploy', 'stack up'],
	use: '[OPTIONS] STACK',
	short: 'Deploy a new stack or update an existing stack',
	api: '1.25',
	flags: [
		ORCHESTRATOR,
		{
			name: 'bundle-file',
			type: 'string',
			since: '19.03',
			until: '19.03',
			text: 'Path to a Distributed Application Bundle file',
			leftOut: true
		},
		{ name: 'compose-file', short: 'c', type: 'strings', text: 'Path to a Compose file, or "-" to read from stdin' },
		{
			name: 'detach',
			short: 'd',
			type: 'bool',
			def: 'true',
			since: '28.2',
			text: 'Exit immediately instead of waiting for the stack services to converge'
		},
		{ name: 'prune', type: 'bool', text: 'Prune services that are no longer referenced' },
		{ name: 'quiet', short: 'q', type: 'bool', since: '28.2', text: 'Suppress progress output' },
		{
			name: 'resolve-image',
			type: 'string',
			def: 'always',
			text: 'Query the registry to resolve image digest and supported platforms ("always", "changed", "never")',
			was: {
				'20.10': {
					text: 'Query the registry to resolve image digest and supported platforms ("always"|"changed"|"never")'
				}
			}
		},
		{ name: 'with-registry-auth', type: 'bool', text: 'Send registry authentication details to Swarm agents' }
	],
	args: exactArgs(1),
	run: deployStack
};
