import type { Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Program } from '../../sim/sys.ts';
import { unpackTree, type TarEntry } from '../../formats/tar.ts';
import type { CommandTable } from '../engine-context.ts';
import { programOf, type ImageSource } from '../images/source.ts';
import { LANGUAGE_TOOLS, STAND_IN_COMMAND } from '../images/unfinished.ts';
import type { ContainerProgram, ContainerSys } from '../runtime/program.ts';
import { hasCommand } from '../runtime/userland.ts';
import { serveStandIn } from '../runtime/serve-stand-in.ts';
import { newDirectories } from './build.ts';

/**
 * Matches images that ship a language toolchain. In other images, tools such as `npm` fail as they do in real Docker.
 */
const LANGUAGE_IMAGES =
	/node|bun|deno|python|pypy|golang|rust|gcc|maven|gradle|jdk|temurin|corretto|dotnet|php|composer|wordpress|ruby|perl/;
const PACKAGE_MANAGERS = ['apk', 'apt', 'apt-get', 'dnf', 'microdnf', 'yum'];
const UNKNOWN_PACKAGE = /^swarmlab does not simulate the package (\S+)$/gm;
const VERSION = /^(--?version|-[vV])$/;
/** Number of characters kept from the end of a step's output, to diagnose a failure. */
const TAIL_LENGTH = 2000;

/** Tracks the commands of one RUN step that were skipped because we can't simulate them. */
export class SkippedCommands {
	/** The skipped commands as shown to the learner, such as 'npm install'. */
	readonly commands: string[] = [];
	/** Programs that the skipped commands would probably have installed. */
	readonly programs: string[] = [];
	private tail = '';
	private wasRefused = false;

	constructor(
		private readonly image: ImageSource,
		private readonly usual: CommandTable
	) {}

	/** True if the real image may contain language tools that we don't simulate. */
	private get hasLanguage(): boolean {
		const { anyProgram, name, baseName = name } = this.image;
		return anyProgram !== undefined || LANGUAGE_IMAGES.test(baseName);
	}

	/**
	 * Returns the image for the step's container. Unsupported tools are replaced with stubs that print a message and
	 * succeed, so the rest of the command line still runs.
	 */
	imageFor(files: Files): ImageSource {
		const { image, usual } = this;
		const programs = { ...image.programs };
		const tools = this.hasLanguage ? [STAND_IN_COMMAND, ...LANGUAGE_TOOLS, ...(image.missing ?? [])] : [];
		for (const name of tools) programs[name] = programNamed(name, (sys) => this.skip(name, sys));
		for (const name of PACKAGE_MANAGERS) {
			const manager = hasCommand(image, files, name) && usual.program(name, 'installed');
			if (manager) programs[name] = programNamed(name, (sys) => this.install(manager, sys));
		}
		const anyProgram = programNamed('', (sys) => this.skip(sys.argv[0] ?? '', sys));
		return { ...image, programs, ...(image.anyProgram && { anyProgram }) };
	}

	/** Records a chunk of the step's output. */
	recordOutput(text: string): void {
		this.tail = (this.tail + text).slice(-TAIL_LENGTH);
		this.wasRefused ||= /swarmlab does not simulate/.test(text);
	}

	/** True if the step needed something that we don't simulate. The build then ignores the step's exit code. */
	hitUnsupported(command: string, code: number): boolean {
		const lacksProgram = this.hasLanguage && / not found$/m.test(this.tail);
		const lacksFile = this.image.anyProgram !== undefined && /no such file/i.test(this.tail);
		const isUnsupported = this.commands.length > 0 || this.wasRefused || (code !== 0 && (lacksProgram || lacksFile));
		if (isUnsupported && this.commands.length === 0) this.commands.push(`a part of "${command}"`);
		return isUnsupported;
	}

	private *skip(name: string, sys: ContainerSys): Process<number> {
		const words = sys.argv.slice(1);
		const own = this.image.missing ? undefined : programOf(this.image, name);
		if (own && words.length === 1 && VERSION.test(words[0]!)) return yield* own.main(sys);
		const operands = words.filter((word) => !word.startsWith('-'));
		const command = [...(name === STAND_IN_COMMAND ? [] : [name]), ...operands.slice(0, 1)].join(' ');
		this.commands.push(command);
		if (['install', 'add', 'i'].includes(operands[0] ?? '')) this.addMissingPrograms(operands.slice(1));
		const output = words.includes('-o') ? words[words.indexOf('-o') + 1] : undefined;
		if (output !== undefined && ['go', 'gcc', 'g++', 'cc', 'rustc'].includes(name)) {
			const { files, sim } = sys.machine;
			unpackTree(files, '/', placeholder(files, absolutePath(sys.cwd, output), sim.wallMs));
		}
		yield* sys.stderr.write(`swarmlab does not simulate ${command}\n`);
		return 0;
	}

	/** Runs a package manager. If it fails on packages that we don't simulate, retries without them. */
	private *install(manager: Program, sys: ContainerSys): Process<number> {
		let errorOutput = '';
		const stderr = {
			close: () => {},
			*write(text: string): Process<void> {
				errorOutput += text;
				yield* sys.stderr.write(text);
			}
		};
		const code = yield* manager.run(Object.assign(Object.create(sys) as ContainerSys, { stderr }));
		const unknown = [...errorOutput.matchAll(UNKNOWN_PACKAGE)].map((match) => match[1]!);
		if (code === 0 || unknown.length === 0) return code;
		this.commands.push(...unknown.map((name) => `the package ${name}`));
		this.addMissingPrograms(unknown);
		const argv = sys.argv.filter((word) => !unknown.includes(word) && !unknown.includes(word.split('=', 1)[0]!));
		return yield* manager.run(Object.assign(Object.create(sys) as ContainerSys, { argv }));
	}

	private addMissingPrograms(packages: readonly string[]): void {
		const names = packages.map((word) => word.split(/[=@<>]/, 1)[0]!).filter((name) => /^[a-z][\w-]*$/.test(name));
		this.programs.push(
			...names.filter((name) => !this.usual.program(name, 'installed') && !programOf(this.image, name))
		);
	}
}

function programNamed(name: string, main: ContainerProgram['main']): ContainerProgram {
	return { name, handles: [], main };
}

/**
 * Returns tar entries for a stub script that replaces a program we couldn't compile. Returns none if `path` exists or
 * looks like a directory.
 */
export function placeholder(files: Files, path: string, mtimeMs: number): TarEntry[] {
	if (files.exists(path) || /\/(dist|build|public|static|node_modules|vendor|\.\w+)$|[*?]/.test(path)) return [];
	const content = `#!/bin/sh\nexec ${STAND_IN_COMMAND} "$0" "$@"\n`;
	return [
		...newDirectories(files, absolutePath(path, '..'), mtimeMs),
		{ name: path.slice(1), kind: 'file', mode: 0o755, mtimeMs, content, target: '' }
	];
}

/**
 * Runs a stub HTTP server in place of a program that the simulated build couldn't produce.
 * @param exposed the image's exposed TCP ports
 */
export function* runStandIn(sys: ContainerSys, exposed: readonly number[]): Process<number> {
	// Strip the launcher from argv. It may be /bin/sh, because images without a shell run placeholder scripts through
	// this function.
	const words = [STAND_IN_COMMAND, '/bin/sh'].includes(sys.argv[0]!) ? sys.argv.slice(1) : sys.argv;
	const command = words.slice(0, 2).join(' ');
	if (sys.memory.has(STAND_IN_COMMAND) || VERSION.test(words[1] ?? '')) {
		yield* sys.stderr.write(`swarmlab does not simulate ${command}\n`);
		return 1;
	}
	sys.memory.set(STAND_IN_COMMAND, true);
	return yield* serveStandIn(sys, command, [...new Set([...exposed, ...sys.published])]);
}
