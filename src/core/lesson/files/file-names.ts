import { HOME, type FileLocation } from '../../world/file-inputs.ts';
import { unknownWord } from '../lesson-error.ts';

/** Makes a path relative to the home folder, if it's inside that folder. */
export const shortPath = (path: string): string => (path.startsWith(`${HOME}/`) ? path.slice(HOME.length + 1) : path);

/**
 * Parses a file reference such as `compose.yaml` or `wrk1:/etc/hosts`. The machine defaults to the first machine, and
 * relative paths start in the home folder.
 */
export function parseFileReference(
	name: string,
	machines: readonly string[],
	fail: (problem: string) => never,
	owner = 'lesson'
): FileLocation {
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

/** Returns the code fence language for a file, based on its extension. */
export const languageOf = (path: string): string => /\.(ya?ml|json|sh|toml|html)$/.exec(path)?.[1] ?? 'text';
