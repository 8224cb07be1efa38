import { ANY_ARGS, type Command } from '../command.ts';

/** Docker commands that Swarmlab doesn't simulate. They appear in help, but running them is an error. */
export const LEFT_OUT: readonly Command[] = [
	{
		path: 'search',
		use: '[OPTIONS] TERM',
		short: 'Search Docker Hub for images',
		was: { '20.10': { short: 'Search the Docker Hub for images' } },
		flags: [
			{ name: 'filter', short: 'f', type: 'filter', text: 'Filter output based on conditions provided' },
			{ name: 'format', type: 'string', since: '19.03', text: 'Pretty-print search using a Go template' },
			{
				name: 'limit',
				type: 'int',
				text: 'Max number of search results',
				was: { '20.10': { text: 'Max number of search results (default 25)' } }
			},
			{ name: 'no-trunc', type: 'bool', text: "Don't truncate output" }
		],
		args: ANY_ARGS
	},
	{
		path: 'context export',
		use: '[OPTIONS] CONTEXT [FILE|-]',
		short: 'Export a context to a tar archive FILE or a tar stream on STDOUT.',
		was: { '20.10': { short: 'Export a context to a tar or kubeconfig file' } },
		flags: [],
		args: ANY_ARGS
	},
	{
		path: 'context import',
		use: 'CONTEXT FILE|-',
		short: 'Import a context from a tar or zip file',
		flags: [],
		args: ANY_ARGS
	}
];
