// Code shared by the `docker config` and `docker secret` commands.
import type { Config } from '../../api/wire/config.ts';
import type { Secret } from '../../api/wire/secret.ts';
import type { Process } from '../../sim/process.ts';
import { minArgs, NO_ARGS, type Column, type Command } from '../command.ts';
import { encodeFilters } from '../engine-client.ts';
import { CliError } from '../errors.ts';
import { inspectAll } from '../format/inspect.ts';
import { printList } from '../format/print-list.ts';
import { naturalCompare } from '../format/natural-sort.ts';
import { labelsText, sortedEntries } from '../format/text.ts';
import { parseTime } from '../../formats/go-time.ts';
import { humanDuration } from '../format/units.ts';
import { INSPECT_FORMAT, listFormat } from './format-flag.ts';
import { filtersOf } from './list-filters.ts';

/** The API versions that introduced secrets and configs. */
const API_VERSIONS = { secret: '1.25', config: '1.30' } as const;

export interface DataRow<T extends Config | Secret> {
	object: T;
	nowMs: number;
}

/**
 * Returns the table columns for configs or secrets.
 * @param extra additional columns to insert after the name
 */
export function dataColumns<T extends Config | Secret>(extra: Column<DataRow<T>>[] = []): Column<DataRow<T>>[] {
	return [
		{ name: 'ID', header: 'ID', value: ({ object }) => object.ID },
		{ name: 'Name', header: 'NAME', value: ({ object }) => object.Spec.Name },
		...extra,
		{ name: 'CreatedAt', header: 'CREATED', value: ({ object, nowMs }) => age(object.CreatedAt, nowMs) },
		{ name: 'UpdatedAt', header: 'UPDATED', value: ({ object, nowMs }) => age(object.UpdatedAt, nowMs) },
		{ name: 'Labels', header: 'LABELS', value: ({ object }) => labelsText(object.Spec.Labels) },
		{
			name: 'Label',
			value:
				({ object }) =>
				(name: string) =>
					object.Spec.Labels?.[name] ?? ''
		}
	];
}

/**
 * Defines `config ls` or `secret ls`.
 * @param shown the names of the columns in the default table
 */
export function listCommand<T extends Config | Secret>(
	kind: 'config' | 'secret',
	columns: Column<DataRow<T>>[],
	shown: readonly string[]
): Command {
	return {
		path: `${kind} ls`,
		aliases: [`${kind} ls`, `${kind} list`],
		use: '[OPTIONS]',
		short: `List ${kind}s`,
		api: API_VERSIONS[kind],
		flags: [
			{ name: 'filter', short: 'f', type: 'filter', text: 'Filter output based on conditions provided' },
			listFormat(`${kind}s`),
			{ name: 'quiet', short: 'q', type: 'bool', text: 'Only display IDs' }
		],
		args: NO_ARGS,
		*run(context) {
			const objects = yield* context.engine.get<T[]>(`/${kind}s`, {
				filters: encodeFilters(filtersOf(context.flags))
			});
			objects.sort((a, b) => naturalCompare(a.Spec.Name, b.Spec.Name));
			yield* printList(context, {
				setting: `${kind}Format`,
				format: context.flags.string('format'),
				table: shown.map((name) => `{{.${name}}}`).join('\t'),
				columns,
				rows: objects.map((object) => ({ object, nowMs: context.nowMs })),
				typeName: `*${kind}.${kind}Context`,
				quiet: context.flags.bool('quiet') ? ({ object }) => object.ID : undefined
			});
			return 0;
		}
	};
}

/**
 * Defines `config inspect` or `secret inspect`.
 * @param describe formats an object for `--pretty`
 */
export function inspectCommand<T extends Config | Secret>(
	kind: 'config' | 'secret',
	describe: (object: T) => string
): Command {
	const word = kind.toUpperCase();
	return {
		path: `${kind} inspect`,
		use: `[OPTIONS] ${word} [${word}...]`,
		short: `Display detailed information on one or more ${kind}s`,
		api: API_VERSIONS[kind],
		flags: [INSPECT_FORMAT, { name: 'pretty', type: 'bool', text: 'Print the information in a human friendly format' }],
		args: minArgs(1),
		completes: kind,
		*run(context) {
			const format = context.flags.bool('pretty') ? 'pretty' : context.flags.string('format');
			if (format.startsWith('pretty') && format !== 'pretty')
				throw new CliError('cannot supply extra formatting options to the pretty template');
			const fetch = (name: string): Process<T> => context.engine.get<T>(`/${kind}s/${name}`);
			if (format !== 'pretty')
				return yield* inspectAll(context, context.args, fetch, {
					format,
					type: kind === 'config' ? 'swarm.Config' : 'swarm.Secret',
					rawFallback: true,
					wrapsErrors: true
				});
			// Like the real client, print nothing unless all objects were found.
			let text = '';
			for (const name of context.args) text += describe(yield* fetch(name));
			yield* context.print(text);
			return 0;
		}
	};
}

/** Formats labels for `--pretty`. Returns an empty string if there are no labels. */
export function prettyLabels(labels: Readonly<Record<string, string>> | null): string {
	const entries = sortedEntries(labels);
	if (entries.length === 0) return '';
	return `Labels:\n${entries.map(([key, value]) => ` - ${key}${value === '' ? '' : `=${value}`}\n`).join('')}`;
}

function age(time: string, nowMs: number): string {
	return `${humanDuration(nowMs - parseTime(time))} ago`;
}
