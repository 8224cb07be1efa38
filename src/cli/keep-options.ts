import { KeepList } from '../core/redaction/redactor.ts';
import type { OptionRow, Options } from './arguments.ts';

export const KEEP_OPTIONS: readonly OptionRow[] = [
	{
		name: 'keep',
		value: 'NAME',
		text: "don't hide the values of the variable, label, option, config or service with this name; once for each name"
	},
	{ name: 'keep-all', text: "don't hide any values, not even passwords. Join tokens and unlock keys stay hidden" }
];

export const keepListOf = (options: Options): KeepList => new KeepList(options.all('keep'), options.has('keep-all'));
