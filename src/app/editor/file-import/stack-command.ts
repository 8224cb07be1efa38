import { shellQuote } from '../../../core/formats/shell-quote.ts';

/** Matches generic file names such as docker-compose, which make poor stack names. */
const GENERIC_NAME = /^(?:docker[-_.]?)?(?:compose|stack|swarm)\b|^docker-?$/i;

/** Returns the names of the files that look like stack files. */
export function stackFiles(files: readonly { name: string; text: string }[]): string[] {
	return (
		files
			.filter(({ name, text }) => /\.ya?ml$/i.test(name) && /^(?:services|["']services["'])\s*:/m.test(text))
			.map(({ name }) => name)
			// Put override files last, because later files take precedence.
			.sort((a, b) => Number(/override/i.test(a)) - Number(/override/i.test(b)) || a.length - b.length)
	);
}

/**
 * Returns the `docker stack deploy` command for the imported stack files, or undefined if there are none. For a folder,
 * returns a `cd` command instead, because projects often contain unrelated stack files.
 */
export function stackCommand(files: readonly { name: string; text: string }[]): string | undefined {
	const folder = /^[^/]+\//.exec(files[0]?.name ?? '')?.[0];
	if (folder !== undefined && files.every(({ name }) => name.startsWith(folder))) return `cd ${pathWord(folder)}`;
	const stacks = stackFiles(files).filter((name) => !name.includes('/'));
	if (stacks.length === 0) return undefined;
	const flags = stacks.map((name) => `-c ${pathWord(name)}`);
	return `docker stack deploy ${flags.join(' ')} ${stackName(stacks[0]!)}`;
}

const pathWord = (path: string): string => shellQuote(path.startsWith('-') ? `./${path}` : path);

function stackName(file: string): string {
	const name = file
		.replace(/\.ya?ml$/i, '')
		.replace(/[^a-zA-Z0-9_-]+/g, '-')
		.replace(/^[_-]+|(?<![_-])[_-]+$/g, '');
	return name === '' || GENERIC_NAME.test(name) ? 'app' : name;
}
