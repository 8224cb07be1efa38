import { SWARMLAB_VERSION } from '../core/world/recording-version.ts';
import { loadLanguages } from '../languages/all.ts';
import { InputError } from '../site/input-error.ts';
import type { OptionRow } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { formatInternalError } from './internal-error.ts';
import { isInProject } from './project.ts';

interface Command {
	options: readonly OptionRow[];
	/** Usage and description of each subcommand, for --help. */
	forms?: readonly (readonly [use: string, text: string])[];
	run(argv: readonly string[]): Promise<number> | number;
}

interface CommandRow {
	use: string;
	text: string;
	/** True if the command needs the translated UI texts to be loaded. */
	needsTexts?: true;
	/** Loads the command on demand. This speeds up startup, and keeps test code out of users' commands. */
	load(): Promise<Command>;
}

/** The commands available to all users. */
const COMMANDS: Record<string, CommandRow> = {
	exec: {
		use: '[FILE]',
		text: 'Run command lines on a simulated cluster, from a file or standard input',
		load: () => import('./exec.ts').then((m) => ({ options: m.EXEC_OPTIONS, run: m.exec }))
	},
	drill: {
		use: 'FILE…',
		text: 'Deploy a stack file on a simulated swarm, break things, and report what your visitors would notice',
		load: () => import('./drill.ts').then((m) => ({ options: m.DRILL_OPTIONS, run: m.drillCommand }))
	},
	serve: {
		use: '',
		text: 'Let the real docker client and other Docker tools use a simulated swarm',
		load: () => import('./serve.ts').then((m) => ({ options: m.SERVE_OPTIONS, run: m.serve }))
	},
	connect: {
		needsTexts: true,
		use: '[LESSONS…]',
		text: 'Show a real swarm in the page, with terminals on its machines and lessons beside them',
		load: () => import('./connect/command.ts').then((m) => ({ options: m.CONNECT_OPTIONS, run: m.connectCommand }))
	},
	lesson: {
		needsTexts: true,
		use: 'COMMAND …',
		text: 'Write, check and preview lessons',
		load: () => import('./lesson.ts').then((m) => ({ options: m.LESSON_OPTIONS, forms: m.LESSON_FORMS, run: m.lesson }))
	},
	post: {
		use: 'check FILE…',
		text: 'Run a blog post from top to bottom, from Markdown or a built page, and report what fails',
		load: () => import('./post/command.ts').then((m) => ({ options: m.POST_OPTIONS, run: m.postCommand }))
	},
	export: {
		needsTexts: true,
		use: 'LESSON|FILE',
		text: 'Save the commands of a lesson or a recording: as a script for real machines, as Markdown or for asciinema',
		load: () => import('./export.ts').then((m) => ({ options: m.EXPORT_OPTIONS, run: m.exportLesson }))
	},
	import: {
		use: '',
		text: 'Copy the state of a real swarm into a sandbox, for the page and for "swarmlab exec --from"',
		load: () => import('./import.ts').then((m) => ({ options: m.IMPORT_OPTIONS, run: m.importSwarm }))
	},
	class: {
		use: '[LESSONS…]',
		text: 'Serve the site to a classroom, and see live how everybody is doing',
		load: () => import('./class/command.ts').then((m) => ({ options: m.CLASS_OPTIONS, run: m.classCommand }))
	},
	grade: {
		needsTexts: true,
		use: 'FILES…',
		text: 'Replay what learners have handed in, and work out their marks',
		load: () => import('./grade.ts').then((m) => ({ options: m.GRADE_OPTIONS, run: m.grade }))
	},
	site: {
		needsTexts: true,
		use: '[LESSONS…]',
		text: "Write a site that works on any web server, with your own lessons or with Swarmlab's course",
		load: () => import('./site.ts').then((m) => ({ options: m.SITE_OPTIONS, run: m.site }))
	}
};

/** Commands that test Swarmlab itself. They need files from the repository, so the installed package can't run them. */
const PROJECT_COMMANDS: Record<string, CommandRow> = {
	conformance: {
		use: 'FILE…',
		text: 'Run scripts with the real docker client and with ours, and compare every byte',
		load: () =>
			import('../../test/real/conformance/command.ts').then((m) => ({
				options: m.CONFORMANCE_OPTIONS,
				run: m.conformance
			}))
	},
	replay: {
		use: '[DIR]',
		text: 'Repeat what was recorded on a real swarm, and compare the output line by line',
		load: () => import('../../test/real/replay/command.ts').then((m) => ({ options: m.REPLAY_OPTIONS, run: m.replay }))
	},
	fuzz: {
		needsTexts: true,
		use: 'commands|requests|cluster',
		text: 'Try random input, or random clusters with faults, and look for crashes, hangs, garbage output and broken promises',
		load: () =>
			import('../../test/real/fuzz/command.ts').then((m) => ({
				options: m.FUZZ_OPTIONS,
				forms: m.FUZZ_FORMS,
				run: m.fuzz
			}))
	},
	vectors: {
		use: 'DIR',
		text: 'Run the test vectors in a folder',
		load: () =>
			import('../../test/real/vectors/command.ts').then((m) => ({ options: m.VECTORS_OPTIONS, run: m.vectors }))
	},
	raft: {
		use: 'DIR',
		text: "Run etcd's Raft test scripts in a folder",
		load: () =>
			import('../../test/real/raft-scripts/command.ts').then((m) => ({ options: m.RAFT_OPTIONS, run: m.raftScripts }))
	},
	'real-lessons': {
		use: 'FILE…',
		text: 'Add results of "lesson test --real --json", and regenerate the page that explains the differences',
		load: () =>
			import('../../test/real/lessons/command.ts').then((m) => ({
				options: m.REAL_LESSONS_OPTIONS,
				run: m.realLessons
			}))
	},
	'left-out': {
		use: '',
		text: 'Regenerate the pages that list the commands, flags and API routes we leave out',
		load: () =>
			import('../../test/real/api-description/left-out.ts').then((m) => ({
				options: m.LEFT_OUT_OPTIONS,
				run: m.leftOut
			}))
	}
};

/** Runs the `swarmlab` command, and returns the exit code. */
export async function main(argv: readonly string[]): Promise<number> {
	const [name = '', ...rest] = argv;
	if (name === '--version') {
		process.stdout.write(`swarmlab ${SWARMLAB_VERSION}\n`);
		return 0;
	}
	if (!isInProject && Object.hasOwn(PROJECT_COMMANDS, name)) {
		process.stderr.write(`swarmlab ${name}: this command tests Swarmlab itself. Run it in a clone of the project.\n`);
		return 1;
	}
	const row = new Map(Object.entries({ ...COMMANDS, ...PROJECT_COMMANDS })).get(name);
	if (!row || rest.includes('--help')) {
		const known = name === '' || name === '--help' || row !== undefined;
		if (!known) process.stderr.write(`swarmlab: unknown command ${name}\n\n`);
		(known ? process.stdout : process.stderr).write(row ? help(name, row, await row.load()) : usage());
		return known ? 0 : 2;
	}
	const [{ run }] = await Promise.all([row.load(), row.needsTexts && loadLanguages()]);
	try {
		return await run(rest);
	} catch (error) {
		if (!(error instanceof UsageError || error instanceof InputError)) {
			process.stderr.write(`swarmlab ${name}: ${formatInternalError(error)}\n`);
			return 1;
		}
		process.stderr.write(`swarmlab ${name}: ${error.message}\n`);
		return error instanceof UsageError ? 2 : 1;
	}
}

function usage(): string {
	const list = (commands: Record<string, CommandRow>): string =>
		columns(Object.entries(commands).map(([name, { use, text }]) => [`${name} ${use}`, text]));
	const ours = isInProject ? `\nFor working on Swarmlab itself:\n${list(PROJECT_COMMANDS)}` : '';
	return `Usage: swarmlab COMMAND\n\nCommands:\n${list(COMMANDS)}${ours}\nRun "swarmlab COMMAND --help" to see a command's options, or "swarmlab --version" to see the version.\n`;
}

function help(name: string, { use, text }: CommandRow, { forms, options }: Command): string {
	const rows = options.map((o): [string, string] => [
		`--${o.name}${o.value === undefined ? '' : ` ${o.value}`}`,
		o.text
	]);
	const commands = forms ? `\nCommands:\n${columns(forms)}` : '';
	return `Usage: ${`swarmlab ${name} ${use}`.trimEnd()}\n\n${text}\n${commands}\nOptions:\n${columns(rows)}`;
}

function columns(rows: readonly (readonly [string, string])[]): string {
	const width = Math.max(...rows.map(([left]) => left.length));
	return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}\n`).join('');
}
