import { HOME, type FilePlace } from '../../world/file-inputs.ts';
import { unknownWord } from '../lesson-error.ts';

/** As learners would write it in their home folder. */
export const shortPath = (path: string): string => (path.startsWith(`${HOME}/`) ? path.slice(HOME.length + 1) : path);

/**
 * Reads `compose.yaml`, `/srv/shop/compose.yaml` or `wrk1:/etc/hosts`. Without a machine, it's on the first one, and
 * without a slash at the start, it's in the home folder.
 */
export function placeOf(
	name: string,
	machines: readonly string[],
	fail: (problem: string) => never,
	owner = 'lesson'
): FilePlace {
	const [, machine = machines[0]!, given = ''] = /^(?:([^:/]+):)?(?:~\/|\.\/)?([^]*)$/.exec(name)!;
	if (!machines.includes(machine))
		fail(unknownWord(`there's no machine \`${machine}\` in this ${owner}`, machine, machines));
	const path = given.startsWith('/') ? given : `${HOME}/${given}`;
	const names = path.split('/').slice(1);
	if (names.some((one) => ['', '.', '..'].includes(one) || /[\\\p{Cc}]/u.test(one)))
		fail(
			`\`${name}\` isn't the name of a file. Allowed: \`compose.yaml\` in the home folder, \`/srv/shop/compose.yaml\`, or \`${machines.at(-1)!}:compose.yaml\` on another machine.`
		);
	return { machine, path };
}

/** The name of a fence for this file. */
export const languageOf = (path: string): string => /\.(ya?ml|json|sh|toml|html)$/.exec(path)?.[1] ?? 'text';
