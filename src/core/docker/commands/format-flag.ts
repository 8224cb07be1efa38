import type { Flag } from '../command.ts';

/** The `--format` flag of inspect commands. */
export const INSPECT_FORMAT: Flag = {
	name: 'format',
	short: 'f',
	type: 'string',
	text: `Format output using a custom template:
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates`,
	was: { '20.10': { text: 'Format the output using the given Go template' } }
};

/** Returns the `--format` flag of a list command. */
export function listFormat(rows: string): Flag {
	return {
		name: 'format',
		type: 'string',
		text: `Format output using a custom template:
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates`,
		was: { '20.10': { text: `Pretty-print ${rows} using a Go template` } }
	};
}
