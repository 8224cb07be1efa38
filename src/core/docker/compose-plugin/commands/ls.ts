import type { ContainerSummary } from '../../../api/wire/container.ts';
import { goJson } from '../../../formats/go-json.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { regexIfValid } from '../../../formats/regex/regex.ts';
import { NO_ARGS } from '../../command.ts';
import { filtersOf } from '../../commands/list-filters.ts';
import { encodeFilters } from '../../engine-client.ts';
import { CliError } from '../../errors.ts';
import { alignColumns } from '../../format/table.ts';
import { LABEL } from '../containers.ts';
import type { ComposeCommand } from '../session.ts';

export const ls: ComposeCommand = {
	path: 'ls',
	use: '[OPTIONS]',
	short: 'List running compose projects',
	flags: [
		{ name: 'all', short: 'a', type: 'bool', text: 'Show all stopped Compose projects' },
		{ name: 'filter', type: 'filter', text: 'Filter output based on conditions provided' },
		{ name: 'format', type: 'string', def: 'table', text: 'Format the output. Values: [table | json]' },
		{ name: 'quiet', short: 'q', type: 'bool', text: 'Only display project names' }
	],
	args: NO_ARGS,
	*run({ context, engine, flags }) {
		const { name: patterns, ...others } = filtersOf(flags);
		for (const key of Object.keys(others)) throw new CliError(`invalid filter '${key}'`);
		const containers = yield* engine.get<ContainerSummary[]>('/containers/json', {
			all: flags.bool('all') ? '1' : undefined,
			filters: encodeFilters({ label: [LABEL.project, LABEL.hash] })
		});
		const projects = [...new Set(containers.map(({ Labels }) => Labels[LABEL.project]!))]
			.filter((name) => patterns?.some((pattern) => regexIfValid(pattern)?.test(name)) ?? true)
			.sort()
			.map((name) =>
				rowOf(
					name,
					containers.filter(({ Labels }) => Labels[LABEL.project] === name)
				)
			);
		const format = flags.string('format').toLowerCase();
		if (flags.bool('quiet')) for (const { Name } of projects) yield* context.printLine(Name);
		else if (format === 'json') yield* context.printLine(goJson(projects));
		else if (format === 'table' || format === 'pretty') {
			const lines = projects.map((row) => `${row.Name}\t${row.Status}\t${row.ConfigFiles}\n`);
			yield* context.print(alignColumns(`NAME\tSTATUS\tCONFIG FILES\n${lines.join('')}`, 20));
		} else throw new CliError(`format value ${goQuote(format)} could not be parsed: parsing failed`);
		return 0;
	}
};

function rowOf(
	Name: string,
	containers: readonly ContainerSummary[]
): Record<'Name' | 'Status' | 'ConfigFiles', string> {
	const states = containers.map(({ State }) => State).sort();
	const counts = [...new Set(states)].map((state) => `${state}(${states.filter((other) => other === state).length})`);
	const files = new Set(containers.flatMap(({ Labels }) => (Labels[LABEL.files] ?? 'N/A').split(',')));
	return { Name, Status: counts.join(', '), ConfigFiles: [...files].join() };
}
