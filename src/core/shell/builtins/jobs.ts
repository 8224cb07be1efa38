import { isFatal, park, runningProc, Signal, SIGNAL_NUMBER, type Process, type SignalName } from '../../sim/process.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { isFinished, statusOf, type Job } from '../interpreter/jobs.ts';
import { parseSignal, processesOf, sendSignal, signalKernelProcess, SIGNALS } from '../process/processes.ts';
import type { Builtin } from './table.ts';

export const jobs: Builtin = function* (shell, args) {
	const options = args.filter((arg) => arg.startsWith('-')).join('');
	const wanted = args.filter((arg) => !arg.startsWith('-'));
	for (const spec of wanted) {
		if (shell.jobs.find(spec)) continue;
		yield* shell.printError(`jobs: ${spec}: no such job`);
		return 1;
	}
	for (const job of wanted.length > 0 ? wanted.map((spec) => shell.jobs.find(spec)!) : [...shell.jobs.all()]) {
		if (options.includes('r') && isFinished(job)) continue;
		if (options.includes('p')) yield* shell.write(1, `${job.processes[0]!.pid}\n`);
		else yield* shell.write(1, `${shell.jobs.line(job, { withPid: options.includes('l') })}\n`);
		if (isFinished(job)) shell.jobs.remove(job);
	}
	return 0;
};

function* waitForJob(shell: Interpreter, job: Job): Process<number> {
	for (const { proc } of job.processes) while (!proc.isOver) yield* park(proc.exited);
	shell.jobs.remove(job);
	return statusOf(job);
}

export const wait: Builtin = function* (shell, args) {
	const targets = args.filter((arg) => !arg.startsWith('-'));
	if (args.includes('-n')) {
		const running = shell.jobs.all();
		if (running.length === 0) return 127;
		while (!running.some(isFinished)) yield* park(running[0]!.processes[0]!.proc.exited, 10);
		return yield* waitForJob(shell, running.find(isFinished)!);
	}
	if (targets.length === 0) {
		for (const job of [...shell.jobs.all()]) yield* waitForJob(shell, job);
		return 0;
	}
	let status = 0;
	for (const target of targets) {
		const isSpec = target.startsWith('%');
		if (!isSpec && !/^\d+$/.test(target)) {
			yield* shell.printError(`wait: \`${target}': not a pid or valid job spec`);
			status = 1;
			continue;
		}
		const job = isSpec
			? shell.jobs.find(target)
			: shell.jobs.all().find((other) => other.processes.some(({ pid }) => pid === Number(target)));
		if (job) {
			status = yield* waitForJob(shell, job);
			continue;
		}
		yield* shell.printError(
			isSpec ? `wait: ${target}: no such job` : `wait: pid ${target} is not a child of this shell`
		);
		status = 127;
	}
	return status;
};

export const fg: Builtin = function* (shell, args) {
	const job = yield* findControlledJob(shell, 'fg', args[0]);
	if (!job) return 1;
	yield* shell.write(1, `${job.command}\n`);
	shell.jobs.remove(job);
	return yield* shell.waitForeground(job.processes, job.group, job.command);
};

export const bg: Builtin = function* (shell, args) {
	const job = yield* findControlledJob(shell, 'bg', args[0]);
	if (!job) return 1;
	// Stopping jobs isn't simulated, so the job must already be running.
	yield* shell.printError(`bg: job ${job.id} already in background`);
	return 0;
};

function* findControlledJob(shell: Interpreter, name: string, spec: string | undefined): Process<Job | undefined> {
	if (!shell.hasJobControl) {
		yield* shell.printError(`${name}: no job control`);
		return undefined;
	}
	const job = spec === undefined ? shell.jobs.current() : shell.jobs.find(spec);
	if (job && !isFinished(job)) return job;
	if (job) yield* shell.printError(`${name}: job has terminated`);
	else yield* shell.printError(`${name}: ${spec ?? 'current'}: no such job`);
	return undefined;
}

export const disown: Builtin = function* (shell, args) {
	const job = args[0] === undefined ? shell.jobs.current() : shell.jobs.find(args[0]);
	if (job) {
		shell.jobs.remove(job);
		return 0;
	}
	yield* shell.printError(`disown: ${args[0] ?? 'current'}: no such job`);
	return 1;
};

const USAGE = 'kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n';

export const kill: Builtin = function* (shell, args) {
	const rest = [...args];
	let signal: SignalName | 0 = 'SIGTERM';
	const [first] = rest;
	if (first === undefined) {
		yield* shell.write(2, USAGE);
		return 2;
	}
	if (first === '-l' || first === '-L') {
		return yield* listSignals(shell, rest.slice(1));
	}
	if (first.startsWith('-') && first !== '--') {
		rest.shift();
		const text = first === '-s' || first === '-n' ? (rest.shift() ?? '') : first.slice(1);
		const parsed = parseSignal(text);
		if (parsed === undefined) {
			yield* shell.printError(`kill: ${text}: invalid signal specification`);
			return 1;
		}
		signal = parsed;
	} else if (first === '--') rest.shift();
	if (rest.length === 0) {
		yield* shell.write(2, USAGE);
		return 2;
	}
	let status = 0;
	for (const target of rest) {
		const problem = yield* killOne(shell, target, signal);
		if (problem === undefined) continue;
		yield* shell.printError(`kill: ${problem}`);
		status = 1;
	}
	return status;
};

/** Implements `kill -l`. Lists all signals, or converts the given signals between names and numbers. */
function* listSignals(shell: Interpreter, specs: readonly string[]): Process<number> {
	const cells = SIGNALS.map((name, i) => `${String(i + 1).padStart(2)}) ${name}${i % 5 === 4 ? '\n' : '\t'}`);
	if (specs.length === 0) yield* shell.write(1, `${cells.join('')}\n`);
	for (const text of specs) {
		const isNumber = /^\d+$/.test(text);
		const signal = parseSignal(isNumber ? String(Number(text) % 128) : text);
		if (!signal) {
			yield* shell.printError(`kill: ${text}: invalid signal specification`);
			return 1;
		}
		yield* shell.write(1, `${isNumber ? signal.slice(3) : SIGNAL_NUMBER[signal]}\n`);
	}
	return 0;
}

/** Sends a signal to one PID or job. Returns an error message, or undefined on success. */
function* killOne(shell: Interpreter, target: string, signal: SignalName | 0): Process<string | undefined> {
	if (target.startsWith('%')) {
		const job = shell.jobs.find(target);
		if (!job) return `${target}: no such job`;
		if (signal !== 0) for (const proc of [...job.group.members]) sendSignal(proc, signal);
		return undefined;
	}
	if (!/^-?\d+$/.test(target)) return `${target}: arguments must be process or job IDs`;
	const pid = Math.abs(Number(target));
	// The shell is signalling itself. Like bash, an interactive shell ignores SIGTERM.
	if (pid === shell.ownPid && pid !== 1) {
		if (signal === 0 || (shell.hasJobControl && signal === 'SIGTERM')) return undefined;
		if (runningProc()?.intercept?.(signal) || !(isFatal(signal) || shell.traps.has(signal))) return undefined;
		throw new Signal(signal);
	}
	if (pid === 1 && shell.machine.signalFirst) {
		if (signal !== 0) shell.machine.signalFirst(signal);
		return undefined;
	}
	const entry = processesOf(shell.machine).find(pid);
	if (!entry)
		return (yield* signalKernelProcess(shell.machine, pid, signal)) ? undefined : `(${target}) - No such process`;
	if (signal === 0) return undefined;
	// If the process belongs to a job, signal the whole group, so that a subshell ends together with its commands.
	const { proc } = entry;
	const group = shell.jobs.all().find((job) => job.group === proc.group)?.group;
	for (const member of group && !proc.intercept ? [...group.members] : [proc]) sendSignal(member, signal);
	return undefined;
}
