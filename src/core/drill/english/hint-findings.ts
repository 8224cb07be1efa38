import type { MessageParams } from '../report.ts';

const listed = (names: string): string => `\`${names.replaceAll(' ', '`, `')}\``;
const SKIPPED = 'It went on without this hint.';
const VALUES: Readonly<Record<string, string>> = {
	starts: 'Write a time of up to 10 minutes with its unit, such as `40s` or `1m30s`.',
	data: 'List absolute paths in the container, such as `[/srv/files]`, or write `[]` for none.',
	accept: 'List kinds of findings, such as `[ignored-key]`, or give each one a reason: `ignored-key: your reason`.'
};

/** Messages for invalid `x-swarmlab` hints. */
export const hintFindings: Record<
	'unknownHint' | 'hintValue' | 'hintPlace' | 'hintVersion',
	(facts: MessageParams) => readonly [headline: string, happened: string, advice: string]
> = {
	unknownHint: ({ name, detail }) => [
		`The drill doesn't know \`${name}\`.`,
		SKIPPED,
		`Here you can write: ${listed(detail)}.`
	],
	hintValue: ({ name, detail }) => [
		`The drill can't use this value for \`${name}\`.`,
		SKIPPED,
		detail === ''
			? (VALUES[name] ?? 'Write `true` or `false`.')
			: `Write a mapping with any of these keys: ${listed(detail)}.`
	],
	hintPlace: () => [
		'Docker refuses `x-swarmlab` here.',
		'',
		'Put it in the service, beside `image`, or at the top of the file.'
	],
	hintVersion: () => [
		'Docker refuses `x-swarmlab` with this `version`.',
		'It allows `x-` keys at the top of the file from version 3.4, and in a service from 3.7.',
		'Set `version` to `"3.7"` or higher.'
	]
};
