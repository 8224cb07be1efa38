import type { ContainerInspect } from '../../../api/wire/container.ts';
import { ANY_ARGS, type Column } from '../../command.ts';
import { containerColumns, type ContainerRow } from '../../commands/container/ls.ts';
import { CliError } from '../../errors.ts';
import type { FlagValues } from '../../flags.ts';
import { printList } from '../../format/print-list.ts';
import { cutPair } from '../../values/csv.ts';
import { containersOf, LABEL } from '../containers.ts';
import type { ComposeCommand } from '../session.ts';

interface Row extends ContainerRow {
	readonly name: string;
	readonly state: ContainerInspect['State'];
}

const COLUMNS: Column<Row>[] = [
	...containerColumns.filter(({ name }) => !['Platform', 'HealthStatus', 'Image'].includes(name)),
	{ name: 'Engine', header: 'ENGINE', value: () => '' },
	{ name: 'Name', header: 'NAME', value: ({ name }) => name },
	{ name: 'Image', header: 'IMAGE', value: ({ container }) => container.Image },
	{ name: 'Project', header: 'PROJECT', value: ({ container }) => container.Labels[LABEL.project] ?? '' },
	{ name: 'Service', header: 'SERVICE', value: ({ container }) => container.Labels[LABEL.service] ?? '' },
	{ name: 'Health', value: ({ state }) => (state.Status === 'running' ? (state.Health?.Status ?? '') : '') },
	{ name: 'ExitCode', value: ({ state }) => (state.Running ? 0 : state.ExitCode) },
	{
		name: 'Publishers',
		value: ({ container }) =>
			container.Ports.map(({ IP = '', PrivatePort, PublicPort = 0, Type }) => ({
				URL: IP,
				TargetPort: PrivatePort,
				PublishedPort: PublicPort,
				Protocol: Type
			}))
	}
];

export const ps: ComposeCommand = {
	path: 'ps',
	use: '[OPTIONS] [SERVICE...]',
	short: 'List containers',
	flags: [
		{
			name: 'all',
			short: 'a',
			type: 'bool',
			text: 'Show all stopped containers (including those created by the run command)'
		},
		{ name: 'filter', type: 'string', text: 'Filter services by a property (supported filters: status)' },
		{
			name: 'format',
			type: 'string',
			text: "Format output using a custom template:\n'table':            Print output in table format with column headers (default)\n'table TEMPLATE':   Print output in table format using the given Go template\n'json':             Print in JSON format\n'TEMPLATE':         Print output using the given Go template.\nRefer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates"
		},
		{ name: 'no-trunc', type: 'bool', text: "Don't truncate output" },
		{ name: 'orphans', type: 'bool', def: 'true', text: 'Include orphaned services (not declared by project)' },
		{ name: 'quiet', short: 'q', type: 'bool', text: 'Only display IDs' },
		{ name: 'services', type: 'bool', text: 'Display services' },
		{
			name: 'status',
			type: 'list',
			shownType: 'stringArray',
			text: 'Filter services by status. Values: [paused | restarting | removing | running | dead | created | exited]'
		}
	],
	args: ANY_ARGS,
	*run(session) {
		const { context, engine, flags, args } = session;
		const states = statesOf(flags);
		const project = yield* session.runningProject(args);
		const containers = (yield* containersOf(engine, project.name)).filter(
			({ service, summary }) =>
				(args.length > 0 ? args.includes(service) : flags.bool('orphans') || project.services.has(service)) &&
				(states?.includes(summary.State) ?? true)
		);
		if (flags.bool('services') && !flags.bool('quiet')) {
			yield* context.printLine([...new Set(containers.map(({ service }) => service))].join('\n'));
			return 0;
		}
		const rows: Row[] = [];
		for (const { id, name, summary } of containers) {
			const { State: state } = yield* engine.get<ContainerInspect>(`/containers/${id}/json`);
			rows.push({
				container: summary,
				name,
				state,
				truncate: !flags.bool('no-trunc'),
				era: context.era,
				nowMs: context.nowMs
			});
		}
		yield* printList(context, {
			format: flags.string('format') === 'json' ? '{{json .}}' : flags.string('format'),
			setting: 'psFormat',
			table: '{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}',
			columns: COLUMNS,
			rows,
			typeName: '*formatter.ContainerContext',
			quiet: flags.bool('quiet') ? ({ container }) => container.Id : undefined,
			quietWins: true
		});
		return 0;
	}
};

/** Returns the container states to list, or undefined to list all containers. */
function statesOf(flags: FlagValues): string[] | undefined {
	const states = flags.list('status');
	if (flags.string('filter') !== '') {
		const { key, value } = cutPair(flags.string('filter'));
		if (value === undefined) throw new CliError('arguments to --filter should be in form KEY=VAL');
		if (key !== 'status') throw new CliError(`unknown filter ${key}`);
		states.push(value);
	}
	if (states.length > 0) return states;
	return flags.bool('all') ? undefined : ['running', 'paused', 'restarting'];
}
