// Classifies each code block as commands to run, a file to save, or neither.
import { isDockerfile, isShell, isStackFile } from './block-kinds.ts';
import {
	asksToAppend,
	baseName,
	canBeFile,
	deployedFile,
	editedFile,
	fileNameIn,
	nameInComment,
	namesInLead
} from './file-names.ts';
import { startsWithInnerPrompt, splitPrompt } from './prompts.ts';
import {
	continuedIn,
	isRunByHint,
	OPENS_SHELL,
	readCommands,
	type CommandStep,
	type FileStep,
	type SourceBlock,
	type Step
} from './steps.ts';

/** Matches system files, which aren't saved: they already exist, and posts usually show only excerpts. */
const SYSTEM_FILE = /^\/(?:etc\/(?!docker\/|nginx\/|haproxy\/)|proc\/|sys\/|run\/|var\/lib\/|(?:usr\/)?lib\/)/;
const ELLIPSIS = /^[ \t]*(?:# ?)?[[(]?(?:\.{3,}|…+)[\])]?$/m;
const DOCKER_OUTPUT = /^(?:(?:Creating|Updating) (?:network|service) |(?:ID|NAME|CONTAINER ID) {2})/m;

export function readSteps(blocks: readonly SourceBlock[]): Step[] {
	const reader = new StepReader();
	for (const block of blocks) if (!block.hints.skip && block.code.trim()) reader.read(block);
	nameStackFiles(reader.steps);
	return reader.steps;
}

class StepReader {
	readonly steps: Step[] = [];
	/** The base names of the files that the post has written so far. */
	private readonly written = new Set<string>();
	private shell: CommandStep | undefined;
	/** The last command of the previous block, if the post hasn't shown its output yet. */
	private unanswered: CommandStep | undefined;

	read(block: SourceBlock): void {
		const { code, language, hints } = block;
		const above = this.unanswered;
		this.unanswered = undefined;
		const isSession = isShell(code, language) || startsWithInnerPrompt(code);
		if (!isSession && this.readFileAndSession(block)) return;
		const file = hints.run && !hints.file ? undefined : this.fileIn(block, isSession, above);
		if (file) {
			// Drop the preceding editor or `cat` command, because the Save button replaces it.
			if (above && this.shownBy(above) === file.name) file.node = this.steps.pop()!.node;
			this.addFile(file);
			return;
		}
		const commands = isSession || isRunByHint(hints) ? readCommands(block, this.shell) : [];
		if (above && commands.length === 0) above.output = code;
		const open = this.steps.at(-1) === this.shell ? this.shell : undefined;
		for (const command of open ? continuedIn(open, commands) : commands) this.addCommand(command);
	}

	/** Handles a block that contains a stack file followed by commands. Returns false for any other block. */
	private readFileAndSession(block: SourceBlock): boolean {
		const lines = block.code.split('\n');
		const end = lines.findIndex((line) => /^\S/.test(line) && splitPrompt(line));
		const text = lines.slice(0, end).join('\n');
		if (end < 0 || !isStackFile(text)) return false;
		this.addFile({ type: 'file', name: block.hints.file ?? '', text, node: '', isTentative: !block.hints.file, block });
		for (const command of readCommands(block, this.shell)) this.addCommand(command);
		return true;
	}

	private addFile(file: FileStep): void {
		this.written.add(baseName(file.name));
		this.steps.push({ ...file, text: `${file.text.replace(/^\n+/, '').trimEnd()}\n` });
	}

	private addCommand(command: CommandStep): void {
		const { summary, output, node, block } = command;
		const name = this.shownBy(command);
		this.unanswered = output.trim() ? undefined : command;
		if (name && /^[ \t]*[^#\s]/m.test(output) && !ELLIPSIS.test(output)) {
			this.addFile({ type: 'file', name, text: output, node, block });
			if (editedFile(summary)) return;
		}
		if (OPENS_SHELL.test(summary)) this.shell = command;
		if (/>|\b(?:tee|cp|mv) /.test(summary))
			for (const word of summary.split(/[ >"']/)) this.written.add(baseName(word));
		this.steps.push(command);
	}

	/**
	 * Returns the file named by a command such as `vim x` or `cat x`, if the following text should be saved as its
	 * content.
	 */
	private shownBy({ summary }: CommandStep): string | undefined {
		const printed = fileNameIn(/^(?:sudo )?(?:cat|more) (\S+)$/.exec(summary)?.[1] ?? '');
		const name = printed && !this.written.has(baseName(printed)) ? printed : editedFile(summary);
		return name && !SYSTEM_FILE.test(name) ? name : undefined;
	}

	private fileIn(block: SourceBlock, isSession: boolean, above: CommandStep | undefined): FileStep | undefined {
		const { code, language, title, lead, hints } = block;
		const file = { type: 'file', text: code, node: '', block } as const;
		if (hints.file) return { ...file, name: hints.file };
		if (language === 'diff' || language === 'output' || ELLIPSIS.test(code) || DOCKER_OUTPUT.test(code))
			return undefined;
		const fits = (name: string | undefined): boolean =>
			name !== undefined && !SYSTEM_FILE.test(name) && canBeFile(name, code, '', isSession) && !isExcerpt(name, code);
		const stated = [fileNameIn(title), nameInComment(code), above && this.shownBy(above)].find(fits);
		if (stated) return { ...file, name: stated };
		if (above?.summary.startsWith('cat ') && !above.summary.includes('>')) return undefined;

		const names = namesInLead(lead).filter(fits);
		if (!isSession && isStackFile(code)) return { ...file, name: names.find(isYaml) ?? '', isTentative: true };
		if (isDockerfile(code)) return { ...file, name: names.find((name) => name.includes('Dockerfile')) ?? 'Dockerfile' };
		const name = names.find((one) => canBeFile(one, code, language, isSession));
		const isAddition = name && this.written.has(baseName(name)) && (asksToAppend(lead) || isYaml(name));
		return name && !isAddition ? { ...file, name } : undefined;
	}
}

const isYaml = (name: string): boolean => /\.ya?ml$/.test(name);

/** Returns true if the code is only part of a stack file or Dockerfile. Saving it would overwrite the complete file. */
function isExcerpt(name: string, code: string): boolean {
	if (name.includes('Dockerfile')) return !isDockerfile(code);
	if (!isYaml(name) || /^ *services:/m.test(code)) return false;
	return /compose|stack/.test(baseName(name)) || /^ *(?:deploy|image|replicas):/m.test(code) || !code.includes(':');
}

/**
 * Renames each tentatively named stack file to match the next `docker stack deploy`, unless a file with that name was
 * saved since the previous deploy.
 */
function nameStackFiles(steps: readonly Step[]): void {
	const deployed = steps.map((step) => (step.type === 'command' ? deployedFile(step.summary) : undefined));
	const used = new Set(steps.flatMap((step) => (step.type === 'command' ? step.summary.split(/[ =]/) : [])));
	const savedSinceDeploy = new Set<string>();
	let candidate: FileStep | undefined;
	for (const [i, step] of steps.entries()) {
		const name = deployed[i];
		if (step.type === 'file') {
			savedSinceDeploy.add(step.name);
			if (step.isTentative && !(step.name && used.has(step.name))) candidate = step;
			step.name ||= 'compose.yaml';
		} else if (name) {
			if (candidate && !savedSinceDeploy.has(name)) candidate.name = name;
			candidate = undefined;
			savedSinceDeploy.clear();
		}
	}
}
