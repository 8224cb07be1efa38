import {
	forEachChild,
	parse,
	type AndOr,
	type Command,
	type For,
	type If,
	type Pipeline,
	type PipelineNode,
	type Statement,
	type SyntaxNode
} from 'unbash';
import { canFail, EARLY_READER, isMessage, isNegated, isQuestion, nameOf } from './command-kinds.ts';
import { failuresOf, hasCode, sameFailure, type Failure } from './failures.ts';
import { EXPANDED, nestedScript, startsOwnProgram, type Insertion, type NestedScript } from './nested-script.ts';
import { stopScriptFile, type FileFinder } from './script-files.ts';

export interface StrictOptions {
	/** What failed in the session. These failures are allowed. */
	failures: readonly Failure[];
	findFile: FileFinder;
	/** True if `mkdir` may find its folder already there, and `rm` may not find its file. */
	isIdempotent?: boolean;
}

/** Where a command stands in its script. */
interface Place {
	/**
	 * The command that passes a failure on. Nobody reads the exit code of `$(…)` in an argument or of a background job,
	 * so those kill the shell. Undefined in a condition, where a failure is an answer.
	 */
	quit: 'exit' | 'return' | 'kill $$' | undefined;
	/** True if the command's exit code is passed on without a check, as that of a script's last command is. */
	isLast: boolean;
	/** True if a check needs braces, as in a pipe. */
	isOperand?: boolean;
	loops: readonly For[];
	/** The command before this one in a pipe. */
	writer?: PipelineNode | undefined;
}

/** The shell that runs a script. */
interface Shell {
	hasPipefail: boolean;
	/** True if another command of the line starts it. */
	isNested: boolean;
	/** The number of rounds in the loop around its `ssh`, or 0. */
	servers: number;
}

const SIGPIPE_CODE = 141;
const CONDITION: Place = { quit: undefined, isLast: true, loops: [] };

/**
 * Adds checks to a command line, so that it ends with an error as soon as any command in it fails.
 * @returns the new line, and whether it allows a failure of the session
 */
export function strictCommand(line: string, options: StrictOptions): { text: string; allowsFailure: boolean } {
	const script = new StrictScript(line, options, { hasPipefail: true, isNested: false, servers: 0 });
	let text = '';
	let from = 0;
	// The sort is stable, so insertions at the same offset stay nested.
	for (const { at, text: added } of script.insertions.toSorted((a, b) => a.at - b.at)) {
		text += line.slice(from, at) + added;
		from = at;
	}
	return { text: text + line.slice(from), allowsFailure: script.allowed > 0 };
}

/** Collects the insertions for one shell's script. */
class StrictScript {
	readonly insertions: Insertion[] = [];
	/** The number of checks that allow a failure. */
	allowed = 0;
	needsPipefail = false;
	/** Checks for SIGPIPE in pipes that don't need `pipefail` themselves. They're only added if another pipe does. */
	private readonly withPipefail: Insertion[] = [];
	/** Functions that allow a failure inside, so their calls don't have to. */
	private readonly lenientFunctions = new Set<string>();

	constructor(
		private readonly source: string,
		private readonly options: StrictOptions,
		private readonly shell: Shell
	) {
		const { commands, errors } = parse(source);
		if (errors?.length) return;
		const place: Place = { quit: 'exit', isLast: true, loops: [] };
		// A single command has the exit code of its shell, so the checks go to the outer line.
		if (shell.isNested && commands.length === 1 && commands[0]!.command.type === 'Command')
			this.command(commands[0]!.command, place);
		else this.statements(commands, place);
		if (!this.needsPipefail) return;
		this.insertions.unshift({ at: commands[0]!.pos, text: 'set -o pipefail; ', isPrefix: true });
		this.insertions.push(...this.withPipefail);
	}

	private statements(list: readonly Statement[], { quit, isLast, loops }: Place): void {
		for (const [i, { command, background }] of list.entries()) {
			const next = list[i + 1];
			const isAwaited = quit !== undefined && /\bwait\b/.test(this.source);
			const isCodeRead = next && /\$\?|PIPESTATUS/.test(this.textOf(next));
			if (isCodeRead && (!isMessage(next.command) || this.failuresOf(command).length > 0))
				this.visit(command, CONDITION);
			else if (background) this.visit(command, isAwaited ? { quit: 'kill $$', isLast: false, loops } : CONDITION);
			else this.visit(command, { quit, isLast: isLast && !next, loops });
		}
	}

	private visit(node: PipelineNode | AndOr, place: Place): void {
		switch (node.type) {
			case 'AndOr':
				return this.andOr(node, place);
			case 'Pipeline':
				return this.checked(node, isNegated(node) ? CONDITION : place, (inner) => this.pipeline(node, inner));
			case 'Command':
				return this.checked(node, place, () => this.command(node, place));
			case 'Subshell':
				return this.checked(node, place, () => this.statements(node.body.commands, inSubshell(place)));
			case 'Redirected':
				return this.checked(node, place, () => {
					this.visit(node.command, { ...place, isLast: true, isOperand: false });
					for (const redirect of node.redirects) this.substitutions(redirect, place);
				});
			case 'Function': {
				const before = this.allowed;
				if (node.body.type !== 'CompoundList') this.visit(node.body, { quit: 'return', isLast: true, loops: [] });
				if (this.allowed > before) this.lenientFunctions.add(node.name.value);
				return;
			}
			case 'If':
				for (const { clause, then } of [node, ...node.elif]) {
					this.statements(clause.commands, CONDITION);
					this.statements(then.commands, place);
				}
				this.statements(node.else?.commands ?? [], place);
				return this.afterErrorMessage(node, place);
			case 'Case':
				return node.items.forEach(({ body }) => this.statements(body.commands, place));
			case 'BraceGroup':
				return this.statements(node.body.commands, place);
			case 'For':
				for (const word of node.wordlist ?? []) this.substitutions(word, place);
				return this.statements(node.body.commands, { ...place, isLast: false, loops: [...place.loops, node] });
			case 'While':
				this.statements(node.clause.commands, CONDITION);
				return this.statements(node.body.commands, { ...place, isLast: false });
			case 'ArithmeticFor':
				return this.statements(node.body.commands, { ...place, isLast: false });
			default:
				return this.checked(node, place, () => {});
		}
	}

	/** Adds the checks after a node. A failure that `visitInside` has already allowed isn't allowed again. */
	private checked(node: PipelineNode, place: Place, visitInside: (place: Place) => void): void {
		const [start, before] = [this.insertions.length, this.allowed];
		visitInside(place);
		if (!place.quit) return;
		const isAllowed = this.allowed > before || this.lenientFunctions.has(nameOf(node));
		const failures = isAllowed ? [] : this.failuresOf(node).filter(({ isTested }) => !isTested);
		const checks = this.checks(node, failures, place, canFail(node));
		if (checks && place.isOperand) this.wrap(node, checks, start);
		else if (checks) this.insertions.push({ at: node.end, text: checks });
	}

	private checks(
		node: PipelineNode | AndOr,
		failures: readonly Failure[],
		{ quit, isLast, loops }: Place,
		canFail: boolean
	): string {
		if (failures.length > 0) this.allowed++;
		// The answer to a question may depend on where the tasks are running.
		const [rounds, servers] = isQuestion(node) ? [[], 0] : [loops, this.shell.servers];
		const allow = failures.length > 0 ? ` || ${sameFailure(failures, rounds, servers)}` : '';
		return allow + (canFail && !isLast ? ` || ${quit!}` : '');
	}

	/**
	 * Puts a node and `after` in braces.
	 * @param start the index of the first insertion inside the node
	 */
	private wrap(node: SyntaxNode, after: string, start: number, insertions = this.insertions): void {
		insertions.splice(start, 0, { at: node.pos, text: '{ ', isPrefix: true });
		insertions.push({ at: node.end, text: `${after}; }` });
	}

	/** Fails after the message in `if install; then …; else echo failed; fi`, unless the session also got there. */
	private afterErrorMessage({ clause, then, elif, else: otherwise }: If, place: Place): void {
		const test = clause.commands.at(-1)?.command;
		if (!test || !place.quit || elif.length > 0) return;
		const negated = test.type === 'Pipeline' && isNegated(test) ? test.commands.at(-1) : undefined;
		const branch = (negated ? then : otherwise)?.commands ?? [];
		if (branch.length === 0 || !branch.every(({ command }) => isMessage(command))) return;
		if (isQuestion(negated ?? test) || this.failuresOf(negated ?? test).length > 0) return;
		this.insertions.push({ at: branch.at(-1)!.command.end, text: `; false${this.checks(test, [], place, true)}` });
	}

	private andOr(node: AndOr, place: Place): void {
		const tested = node.commands.slice(0, -1);
		const last = node.commands.at(-1)!;
		if (!place.quit) return node.commands.forEach((one) => this.visit(one, CONDITION));
		const hasFallback = node.operators.includes('||');
		const isCondition = tested.some(isQuestion) || /^(?:break|continue|exit|return)$/.test(nameOf(last));
		const failures = tested.flatMap((one) => this.failuresOf(one));
		const operand = { ...place, isLast: true, isOperand: true };
		for (const one of tested) {
			const isSimple = one.type === 'Command' || one.type === 'Pipeline';
			const isTest = isQuestion(one) || this.failuresOf(one).length > 0 || (hasFallback && !isSimple);
			this.visit(one, isTest ? CONDITION : operand);
		}
		// A function's last line may be the answer to a question, so its exit code has to stay.
		if (isCondition && node.operators.at(-1) === '&&' && !(place.quit === 'return' && place.isLast)) {
			this.visit(last, { ...operand, isLast: false });
			if (canFail(last) || place.isLast || failures.length > 0)
				this.insertions.push({ at: node.end, text: ' || true' });
			return;
		}
		const start = this.insertions.length;
		this.visit(last, operand);
		// In `install || echo failed`, the message would hide the failure.
		const onlyReports = node.operators.at(-1) === '||' && isMessage(last) && !isCondition && failures.length === 0;
		if (onlyReports) this.wrap(last, '; false', start);
		const mayFail = node.operators.at(-1) === '&&' || onlyReports || canFail(last);
		const text = this.checks(node, hasFallback || isCondition ? [] : failures, place, mayFail);
		this.insertions.push({ at: node.end, text });
	}

	private pipeline({ commands }: Pipeline, place: Place): void {
		const hidesFailure = this.shell.hasPipefail && place.quit !== undefined && commands.slice(0, -1).some(canFail);
		this.needsPipefail ||= hidesFailure;
		for (const [i, stage] of commands.entries()) {
			const inner = { ...inSubshell(place), isOperand: true, writer: commands[i - 1] };
			const readers = commands.slice(i + 1);
			// A program gets SIGPIPE if its reader is done first. That's no failure of its own.
			const isProgram = stage.type === 'Command' && (canFail(stage) || nameOf(stage) === 'yes');
			const isCutOff = readers.length > 0 && (isProgram || readers.some((one) => EARLY_READER.test(this.textOf(one))));
			const start = this.insertions.length;
			if (!isCutOff) {
				this.visit(stage, inner);
				continue;
			}
			const codes = this.failuresOf(stage).map(({ code }) => code);
			if (stage.type === 'Command') this.command(stage, inner);
			else this.visit(stage, inner);
			const check = ` || ${hasCode([SIGPIPE_CODE, ...codes])}`;
			if (hidesFailure && codes.some((code) => code !== SIGPIPE_CODE)) this.allowed++;
			if (hidesFailure) this.wrap(stage, check, start);
			else this.wrap(stage, check, this.withPipefail.length, this.withPipefail);
		}
	}

	private command(node: Command, place: Place): void {
		forEachChild(node, (child) => this.substitutions(child, place, !node.name));
		if (!place.quit || startsOwnProgram(node)) return;
		const { failures, findFile, isIdempotent } = this.options;
		const option = isIdempotent ? { mkdir: 'p', rm: 'f' }[nameOf(node)] : undefined;
		if (typeof option === 'string' && !node.args.some(({ text }) => /^-\w+$/.test(text) && text.includes(option)))
			this.insertions.push({ at: node.name!.end, text: ` -${option}` });
		const forFile = stopScriptFile(node, place.writer, findFile, failures);
		this.insertions.push(...forFile);
		const nested = forFile.length === 0 && nestedScript(node);
		if (nested) this.nested(nested, node, place);
	}

	private nested({ text, shell, destination, outer }: NestedScript, node: Command, { loops }: Place): void {
		if (text === EXPANDED) {
			// The script is in a variable, so `set -e` is all that we can add.
			const hasPipefail = !shell && this.source.includes(' | ') && !EARLY_READER.test(this.source);
			const prefix = { at: 0, text: hasPipefail ? 'set -eo pipefail; ' : 'set -e; ', isPrefix: true };
			if (this.options.failures.every(({ isTested }) => isTested)) this.insertions.push(outer(prefix));
			return;
		}
		// Debian's sh has no pipefail. Bash can take its place, unless `echo` would read a backslash differently.
		const isBash = !shell || shell.value.endsWith('bash');
		const mayBecomeBash = shell?.text === 'sh' && nameOf(node) !== 'docker' && !text.includes('\\');
		const loop = loops.findLast(({ name }) => destination?.text.match(/\$\{?(\w+)/)?.[1] === name.value);
		const servers = loop?.wordlist?.length ?? 0;
		const script = new StrictScript(text, this.options, {
			hasPipefail: isBash || mayBecomeBash,
			isNested: true,
			servers
		});
		if (script.needsPipefail && !isBash) this.insertions.push({ at: shell.pos, text: 'ba', isPrefix: true });
		this.insertions.push(...script.insertions.filter((one) => one.text !== '').map(outer));
		this.allowed += script.allowed;
	}

	/**
	 * Visits the `$(…)` and `<(…)` in a node.
	 * @param isAssigned true if the command only assigns variables, so that it has the substitution's exit code
	 */
	private substitutions(node: SyntaxNode, place: Place, isAssigned = false): void {
		if (node.type !== 'CommandExpansion' && node.type !== 'ProcessSubstitution')
			return forEachChild(node, (child) => this.substitutions(child, place, isAssigned));
		// With escaped backticks, offsets refer to another text.
		if (!node.script || node.script.source !== undefined) return;
		// `$(< file)` stops working if anything is added to it.
		if (node.text.startsWith('>') || /^\$\( ?</.test(node.text)) return;
		const inner: Place = isAssigned ? inSubshell(place) : { quit: 'kill $$', isLast: false, loops: place.loops };
		const before = this.allowed;
		this.statements(node.script.commands, place.quit ? inner : CONDITION);
		// A failure in an argument says nothing about the command that gets it.
		if (!isAssigned) this.allowed = before;
	}

	private failuresOf(node: SyntaxNode): Failure[] {
		return failuresOf(this.textOf(node), this.options.failures);
	}

	private textOf({ pos, end }: SyntaxNode): string {
		return this.source.slice(pos, end);
	}
}

const inSubshell = ({ quit, loops }: Place): Place => ({ quit: quit && 'exit', isLast: true, loops });
