import type { Options } from '../../formats/getopt.ts';
import { matches } from '../../shell/expansion/pattern.ts';
import { formatTable } from '../../programs/tools/format-table.ts';
import type { UnitManager } from './manager.ts';
import { propertiesOf } from './status.ts';
import { UNIT_NAMES } from './unit-files.ts';

/** Implements `systemctl list-units` and `systemctl list-unit-files`. */
export function unitList(manager: UnitManager, options: Options): string {
	manager.machine.sim.notes.show("Swarmlab's systemctl only lists Docker's units.");
	const [verb, ...patterns] = options.operands;
	const isOfFiles = verb === 'list-unit-files';
	const listed = (letter: string): string[] => options.values(letter).flatMap((value) => value.split(','));
	const states = [...listed('S'), ...(options.has('F') ? ['failed'] : [])];
	const rows = UNIT_NAMES.filter((name) => manager.definition(name).state !== 'not-found')
		.filter((name) => patterns.length === 0 || patterns.some((pattern) => matches(name, pattern)))
		.filter((name) => !options.has('t') || listed('t').some((type) => name.endsWith(`.${type}`)))
		.map((name) => {
			const properties = propertiesOf(manager, name);
			const keys = isOfFiles ? ['UnitFileState'] : ['LoadState', 'ActiveState', 'SubState', 'Description'];
			return [name, ...keys.map((key) => properties[key]!)];
		})
		.filter((row) =>
			states.length > 0 ? states.some((state) => row.includes(state)) : options.has('a') || !row.includes('inactive')
		)
		.map((row) => (isOfFiles ? [...row, 'enabled'] : [row.includes('failed') ? '●' : ' ', ...row]));
	if (options.has('L')) return rows.length === 0 ? '' : formatTable(rows, () => false);
	const head = isOfFiles ? ['UNIT FILE', 'STATE', 'PRESET'] : [' ', 'UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'];
	return `${formatTable([head, ...rows], () => false)}\n${rows.length} ${isOfFiles ? 'unit files' : 'loaded units'} listed.\n`;
}
