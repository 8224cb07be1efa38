import { FileError } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { ANY_ARGS } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { checkContainerNames } from '../project/consistency.ts';
import { printProject } from '../project/print.ts';
import { dependenciesOf, imageOf, type Project } from '../project/project.ts';
import type { ComposeCommand } from '../session.ts';

/** Flags that print a list instead of the whole project. */
const LISTS: Record<string, (project: Project) => Iterable<string>> = {
	services: dependenciesFirst,
	volumes: ({ volumes }) => volumes.keys(),
	networks: ({ networks }) => networks.keys(),
	profiles: ({ services, disabled }) =>
		new Set([...services.values(), ...disabled.values()].flatMap(({ profiles = [] }) => profiles).sort()),
	images: (project) => [...project.services.keys()].map((name) => imageOf(project, name)),
	environment: ({ environment }) => [...environment].map(([name, value]) => `${name}=${value}`).sort()
};

export const config: ComposeCommand = {
	path: 'config',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Parse, resolve and render compose file in canonical format',
	flags: [
		{ name: 'environment', type: 'bool', text: 'Print environment used for interpolation.' },
		{ name: 'format', type: 'string', text: 'Format the output. Values: [yaml | json]' },
		{ name: 'hash', type: 'string', text: 'Print the service config hash, one per line.', leftOut: true },
		{ name: 'images', type: 'bool', text: 'Print the image names, one per line.' },
		{ name: 'lock-image-digests', type: 'bool', text: 'Produces an override file with image digests', leftOut: true },
		{ name: 'models', type: 'bool', text: 'Print the model names, one per line.', leftOut: true },
		{ name: 'networks', type: 'bool', text: 'Print the network names, one per line.' },
		{
			name: 'no-consistency',
			type: 'bool',
			text: "Don't check model consistency - warning: may produce invalid Compose output",
			leftOut: true
		},
		{ name: 'no-env-resolution', type: 'bool', text: "Don't resolve service env files", leftOut: true },
		{ name: 'no-interpolate', type: 'bool', text: "Don't interpolate environment variables", leftOut: true },
		{ name: 'no-normalize', type: 'bool', text: "Don't normalize compose model", leftOut: true },
		{ name: 'no-path-resolution', type: 'bool', text: "Don't resolve file paths", leftOut: true },
		{ name: 'output', short: 'o', type: 'string', text: 'Save to file (default to stdout)' },
		{ name: 'profiles', type: 'bool', text: 'Print the profile names, one per line.' },
		{ name: 'quiet', short: 'q', type: 'bool', text: "Only validate the configuration, don't print anything" },
		{ name: 'resolve-image-digests', type: 'bool', text: 'Pin image tags to digests', leftOut: true },
		{ name: 'services', type: 'bool', text: 'Print the service names, one per line.' },
		{ name: 'variables', type: 'bool', text: 'Print model variables and default values.', leftOut: true },
		{ name: 'volumes', type: 'bool', text: 'Print the volume names, one per line.' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { context, flags } = session;
		const list = Object.entries(LISTS).find(([name]) => flags.bool(name))?.[1];
		const project = yield* session.project(session.args, { readsEnvFiles: !list });
		if (list) {
			for (const line of list(project)) yield* context.printLine(line);
			return 0;
		}
		checkContainerNames(project);
		const format = flags.string('format') || (flags.string('output').endsWith('.json') ? 'json' : 'yaml');
		if (format !== 'yaml' && format !== 'json') throw new CliError(`unsupported format ${goQuote(format)}`);
		if (flags.bool('quiet')) return 0;
		if (flags.string('output') === '') yield* context.print(printProject(project, format));
		else save(context, flags.string('output'), printProject(project, format));
		return 0;
	}
};

function dependenciesFirst(project: Project): Set<string> {
	const names = new Set<string>();
	const add = (name: string): void => {
		if (names.has(name)) return;
		for (const [other] of dependenciesOf(project, name)) add(other);
		names.add(name);
	};
	for (const name of project.services.keys()) add(name);
	return names;
}

function save({ sys }: CommandContext, path: string, text: string): void {
	try {
		sys.machine.files.save(absolutePath(sys.cwd, path), text);
	} catch (error) {
		if (error instanceof FileError) throw new CliError(`open ${path}: ${error.text.toLowerCase()}`);
		throw error;
	}
}
