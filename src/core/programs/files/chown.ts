import { accountRows, type AccountKind } from '../../formats/accounts.ts';
import type { Owner } from '../../sim/fs/filesystem.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { changeEach } from './chmod.ts';
import { Failure, gnuProgram } from '../common/options.ts';

export const chown = ownerProgram('chown', 'ownership', '[OWNER][:[GROUP]]', (sys, text) => {
	const [user = '', group] = text.split(':');
	const uid = user === '' ? undefined : idOf(sys, 'passwd', user, text);
	// An empty group, as in "name:", selects the user's primary group.
	const ownGroup = accountRows(sys.machine.files, 'passwd').find(([name]) => name === user)?.[3];
	const wanted = group === '' ? ownGroup : group;
	const gid = wanted === undefined ? undefined : idOf(sys, 'group', wanted, text);
	return { ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) };
});

export const chgrp = ownerProgram('chgrp', 'group', 'GROUP', (sys, text) => ({ gid: idOf(sys, 'group', text, text) }));

function ownerProgram(
	name: string,
	what: string,
	usage: string,
	parse: (sys: Sys, text: string) => Partial<Owner>
): Program {
	return gnuProgram(
		{
			name,
			short: 'RfhP',
			long: { recursive: 'R', silent: 'f', quiet: 'f', 'no-dereference': 'h' },
			unsimulated: 'c v H L changes verbose from reference dereference preserve-root',
			help: `Usage: ${name} [OPTION]... ${usage} FILE...`
		},
		function* (sys, options) {
			const [text, ...names] = options.operands;
			const hint = `\nTry '${name} --help' for more information.`;
			if (text === undefined) throw new Failure(`missing operand${hint}`, 1);
			if (names.length === 0) throw new Failure(`missing operand after ‘${text}’${hint}`, 1);
			const owner = parse(sys, text);
			const follow = !options.has('h') && !options.has('R');
			return yield* changeEach(sys, options, { name, what, names }, (path) =>
				sys.machine.files.chown(path, owner, { follow })
			);
		}
	);
}

/**
 * Returns the numeric ID of a user or group.
 * @throws Failure if the name is unknown.
 */
function idOf({ machine }: Sys, kind: AccountKind, name: string, whole: string): number {
	const number =
		accountRows(machine.files, kind).find(([known]) => known === name)?.[2] ?? (name === 'root' ? '0' : name);
	if (/^\d{1,9}$/.test(number)) return Number(number);
	const word = kind === 'passwd' ? 'user' : 'group';
	throw new Failure(machine.hasBusybox ? `unknown ${word} ${name}` : `invalid ${word}: ‘${whole}’`, 1);
}
