import { DEFAULT_ERA } from '../core/era/era.ts';
import { COMMAND_LIMIT_MS } from '../core/lesson/run/player.ts';
import { notADuration, parseDuration } from '../core/lesson/parse/duration.ts';
import { takeSnapshot, type Snapshot } from '../core/lesson/snapshot/snapshot.ts';
import { readRecording, RECORDING_VERSION, type Recording as SavedRecording } from '../core/world/recording.ts';
import { World as SimulatedWorld, type RunResult } from '../common/eager-world.ts';
import { quoteArguments } from '../core/formats/shell-quote.ts';
import { parseEra } from './usage-error.ts';
import { runToEnd } from './run-to-end.ts';
import { formedShape, looseShape, unknownMachine } from './script.ts';

// The package's public API: `import … from 'swarmlab'`. build/package/declarations.ts generates the published types
// from this file.

export interface WorldOptions {
	/**
	 * The size of the swarm: `3m2w` means three managers (`mgr1` to `mgr3`) and two workers (`wrk1` and `wrk2`). A list of names
	 * gives you machines that run Docker, but aren't in a swarm yet. Default: `1m0w`.
	 */
	cluster?: string | readonly string[];
	/** Docker's version, such as `28.2` (the default) or `1.12.0-rc1`. */
	era?: string;
	/** Seed for the random number generator. The same seed and the same calls produce an identical run. Default: 1. */
	seed?: number;
}

/** The data needed to replay a run. You can save it with `JSON.stringify`. */
export interface Recording {
	version: number;
	seed: number;
	era: string;
	inputs: readonly object[];
	/** The time at which the recording ends, in virtual milliseconds. */
	end: number;
}

/** A simulated cluster. Virtual time only passes while a command is running, and when you call `wait`. */
export interface World {
	/** The names of the machines. */
	readonly machines: readonly string[];
	/** Virtual milliseconds since the start. */
	readonly now: number;
	/**
	 * Runs a command line on a machine and returns when it has ended. Each machine has one shell, which keeps its variables and
	 * its folder between commands.
	 * @param options.node the machine; by default, the first one
	 * @throws if there's no such machine, or if the command is still running after ten virtual minutes
	 */
	run(command: string, options?: { node?: string }): RunResult;
	/** Advances virtual time by a duration such as `30s`, `500ms`, `2m` or `1h`, or by a number of milliseconds. */
	wait(duration: string | number): void;
	/** Causes a fault, as the `fault` command does: `stop leader`, `power off wrk1`, `partition mgr1 | mgr2 mgr3`, `heal` … */
	fault(text: string): void;
	/**
	 * Sends simulated users to a site while time passes, as the `visitors` command does: `8080`, `8080/shop`, `https://blog.test`.
	 * `off` stops them. `snapshot().visitors` says how many were served.
	 * @param options.every the time between two visitors; default: `500ms`
	 * @param options.timeout how long a visitor waits; default: `10s`
	 * @param options.expect text that must be on the page
	 */
	visitors(site: string | number, options?: { every?: string; timeout?: string; expect?: string }): void;
	/** Returns the warnings so far about settings that Swarmlab doesn't simulate. */
	notes(): string[];
	/** Returns the current state of the cluster. Lesson goals are evaluated against the same data. */
	snapshot(): Snapshot;
	/** Returns a hash of all events so far. Two runs with the same hash are identical. */
	hash(): string;
	/** Returns a recording of the run so far. You can pass it to `replay`, or open it in the web app. */
	recording(): Recording;
}

/** Creates a cluster. */
export function createWorld(options: WorldOptions = {}): World {
	const { cluster = '1m0w', era = DEFAULT_ERA, seed = 1 } = options;
	if (!Number.isInteger(seed) || seed < 0)
		throw new Error(`${seed} isn't a valid seed. Use a whole number, 0 or higher.`);
	return createApi(
		new SimulatedWorld({
			version: RECORDING_VERSION,
			seed,
			era: parseEra(era),
			cluster: typeof cluster === 'string' ? formedShape(cluster) : looseShape(cluster),
			missingImages: [],
			lesson: '',
			inputs: [],
			end: 0
		})
	);
}

/**
 * Replays a recording, and returns the resulting cluster so that you can continue from there. Also accepts the parsed
 * JSON of a recording saved by the web app.
 */
export function replay(recording: Recording): World {
	const saved: SavedRecording = readRecording(JSON.stringify(recording));
	const world = new SimulatedWorld(saved);
	world.sim.runUntil(saved.end);
	return createApi(world);
}

function createApi(world: SimulatedWorld): World {
	const { sim } = world;
	const machines = world.machines.map(({ hostname }) => hostname);
	const api: World = {
		machines,
		get now() {
			return sim.now;
		},
		run(command, { node = machines[0]! } = {}) {
			if (!machines.includes(node)) throw new Error(unknownMachine(node, world.machines));
			const result = runToEnd(world, node, command);
			if (!result)
				throw new Error(`this command is still running after ${COMMAND_LIMIT_MS / 60_000} virtual minutes: ${command}`);
			return result;
		},
		wait(duration) {
			const ms = typeof duration === 'number' ? duration : parseDuration(duration);
			if (ms === undefined || !(ms >= 0)) throw new Error(notADuration(String(duration)));
			sim.runUntil(sim.now + Math.round(ms));
		},
		fault(text) {
			const { error } = world.fault(text);
			if (error !== undefined) throw new Error(error);
			sim.runUntil(sim.now);
		},
		visitors(site, options = {}) {
			const given = Object.entries(options).filter(([, value]) => value !== undefined);
			const words = [String(site), ...given.map(([name, value]) => `--${name}=${value}`)];
			const node = world.machines.find(({ isOn }) => isOn)?.hostname ?? machines[0]!;
			const { code, stderr } = api.run(quoteArguments(['visitors', ...words]), { node });
			if (code !== 0) throw new Error(stderr.trim());
		},
		notes: () => sim.notes.all(),
		snapshot: () => takeSnapshot(world.view),
		hash: () => sim.trace.hash(),
		recording: () => world.recording()
	};
	return api;
}
