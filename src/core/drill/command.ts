import { ENGLISH as texts } from './english/texts.ts';
import { absolutePath, parentPath } from '../sim/fs/paths.ts';
import { Deferred, sleep, type Process } from '../sim/process.ts';
import type { Sim } from '../sim/sim.ts';
import type { Sys } from '../sim/sys.ts';
import type { FileLocation } from '../world/file-inputs.ts';
import { saveFile, peekFile } from '../world/machine-files.ts';
import type { World } from '../world/world.ts';
import { DRILL_LIMITS } from './limits.ts';
import { CannotDrill, type Source } from './input.ts';
import { blueprintOf } from './own-swarm.ts';
import { cachedDrill, type RunningDrill } from './cache.ts';
import { hasErrors, isRefusal, type Report } from './report.ts';
import { finalStateOf } from './output/final-state.ts';
import { reportText } from './output/terminal-report.ts';
import { unifiedDiff } from './output/unified-diff.ts';

const USAGE = `Usage: swarmlab drill [OPTIONS] FILE

Tests a stack file on copies of your swarm. Your own services aren't touched.

  --fix      write the tested patches to the file
  --diff     print them; the report goes to standard error
  --verbose  also list the tests and all assumptions

The other commands and options are only in the package for your own computer.
`;
const FLAGS = ['--fix', '--diff', '--verbose'];
/**
 * Minimum virtual duration of a drill that runs its tests. Don't increase it: existing recordings type their next
 * command soon after this time.
 */
const DRILL_MS = 2000;
const STEPS_PER_MS = 3;
const CLEAR_LINE = '\r\x1b[K';

/** The result of running `swarmlab drill` on a simulated machine, for the page to display. */
export interface DrillResult extends FileLocation {
	at: number;
	source: Source;
	report: Report;
}

const lastDrills = new WeakMap<Sim, DrillResult>();
export const lastDrill = (sim: Sim): DrillResult | undefined => lastDrills.get(sim);

/** Runs `swarmlab drill` on a simulated machine, and returns its exit code. */
export function* drillCommand(sys: Sys, world: World): Process<number> {
	const has = (flag: string): boolean => sys.argv.includes(flag);
	const [, command, name, other] = sys.argv.filter((word) => !FLAGS.includes(word));
	if (command !== 'drill' || name === undefined || name.startsWith('-') || other !== undefined) {
		yield* (has('--help') ? sys.stdout : sys.stderr).write(USAGE);
		return has('--help') ? 0 : 2;
	}
	const { files, hostname } = sys.machine;
	const path = absolutePath(sys.cwd, name);
	const textAt = (place: string): string | undefined => {
		const file = peekFile(files, place);
		return file.kind === 'text' ? file.text : undefined;
	};
	const saved = textAt(path);
	if (saved === undefined) return yield* fail(sys, `can't read ${name}: no such text file`);
	const text = saved.replace(/^\ufeff/, '');
	const request = {
		name: path.slice(path.lastIndexOf('/') + 1),
		text,
		read: (beside: string) => textAt(absolutePath(parentPath(path), beside)),
		variable: (variable: string) => sys.env.get(variable)
	};
	const report = yield* runWithProgress(sys, cachedDrill(request, yield* blueprintOf(world, text)));
	if (report instanceof CannotDrill) return yield* fail(sys, texts.cannot[report.why](DRILL_LIMITS));
	const source = { name, text };
	lastDrills.set(world.sim, { machine: hostname, path, at: world.sim.now, source, report });

	const { patched } = report;
	const isFixed = has('--fix');
	if (isFixed && patched) {
		if (textAt(path) !== saved) return yield* fail(sys, `${name} has changed during the drill, so it wasn't patched`);
		const refusal = saveFile(
			world.machine(hostname),
			path,
			saved.replace(text, () => patched.sources[0]!.text)
		);
		if (refusal) return yield* fail(sys, `can't write ${name}: ${refusal.text}`);
	}
	const width = sys.terminal(has('--diff') ? 2 : 1)?.columns;
	const options = {
		width,
		isColored: width !== undefined && !sys.env.get('NO_COLOR'),
		isVerbose: has('--verbose'),
		isFixed
	};
	// Replace dim text with grey, because dim has too little contrast in the page's terminal.
	const printed = reportText(report, [source], options).replaceAll('\x1b[2m', '\x1b[90m');
	yield* (has('--diff') ? sys.stderr : sys.stdout).write(printed);
	if (has('--diff') && patched) yield* sys.stdout.write(unifiedDiff([source], patched.sources));
	const { findings } = finalStateOf(report, [source], isFixed);
	return hasErrors(findings) || findings.some(isRefusal) ? 1 : 0;
}

function* fail(sys: Sys, message: string): Process<number> {
	yield* sys.stderr.write(`swarmlab drill: ${message}\n`);
	return 2;
}

/** Runs a drill step by step in virtual time, and shows its progress if stderr is a terminal. */
function* runWithProgress(sys: Sys, drilling: RunningDrill): Process<Report | CannotDrill> {
	const { sim } = sys.machine;
	const end = sim.now + DRILL_MS;
	const terminal = sys.terminal(2);
	for (let count = 0, shown = ''; ; count++) {
		// Run each step from a timer. Otherwise, the simulations that the drill creates would count against this process's
		// limits.
		const next = new Deferred<ReturnType<RunningDrill['next']>>();
		const timer = sim.after(count % STEPS_PER_MS === 0 ? 1 : 0, () => next.resolve(drilling.next()));
		try {
			const { done, value } = yield* next.wait();
			if (done && 'runs' in value && value.runs.length > 1 && sim.now < end) yield* sleep(end - sim.now);
			const line = done || !terminal ? '' : value.slice(0, terminal.columns - 1);
			if (line !== shown) yield* sys.stderr.write(CLEAR_LINE + line);
			if (done) return value;
			shown = line;
		} finally {
			timer.cancel();
		}
	}
}
