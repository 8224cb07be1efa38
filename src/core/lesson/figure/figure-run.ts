import { versionOf, type Recording } from '../../world/recording.ts';
import type { RunResult, World } from '../../world/world.ts';
import { snapshotAtStart } from '../expressions/earlier-steps.ts';
import { Evidence } from '../snapshot/evidence.ts';
import { playAutomatic } from '../incident/automatic-actions.ts';
import { waitUntil, type Play } from '../run/player.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import type { Figure, FigureAction, Script, Setting } from './figure.ts';
import { isTrue, type FigureFacts } from './outcome.ts';
import { valueControls, scriptOf } from './settings.ts';
import { TypingMachines } from './typing-machines.ts';

/**
 * Returns the empty recording that a figure's simulation starts from. It has no lesson ID, so readers can continue it
 * in the sandbox.
 */
export function figureRecording(figure: Figure, setting: Setting): Recording {
	const { seed, era, supplies: { images, files: all } = {}, missingImages = [] } = figure;
	const shape = scriptOf(figure, setting).cluster;
	const files = all?.filter(({ machine }) => shape.machines.some(({ name }) => name === machine));
	const cluster = { ...shape, ...(images && { images }), ...(files && { files }) };
	return {
		version: versionOf({ cluster, inputs: [] }),
		seed,
		era,
		cluster,
		missingImages,
		lesson: '',
		inputs: [],
		end: 0
	};
}

export interface PlayedLine {
	action: FigureAction;
	result: RunResult;
	isSetup: boolean;
}

/** Runs a figure with one setting of its controls. Call `setUp`, then `play`, then `press` any number of times. */
export class FigureRun {
	readonly played: PlayedLine[] = [];
	/** The virtual time at which `play` began. */
	from = 0;
	readonly script: Script;
	private readonly machines: TypingMachines;
	private readonly evidence: Evidence;
	private readonly presses: string[] = [];
	private before: Snapshot;
	private isSetup = true;
	private since = 0;
	private reached: number[] = [];

	constructor(
		readonly figure: Figure,
		private readonly setting: Setting,
		readonly world: World
	) {
		this.script = scriptOf(figure, setting);
		this.machines = new TypingMachines(world);
		this.evidence = new Evidence(world.sim, world.view, () => {});
		this.evidence.enter(0);
		this.before = snapshotAtStart(world.view, this.evidence);
	}

	*setUp(): Play {
		yield* this.machines.wait(0);
		yield* this.perform(this.script.setup);
		this.isSetup = false;
		this.from = this.world.sim.now;
		this.evidence.enter(1);
		this.before = snapshotAtStart(this.world.view, this.evidence);
		if (/\b(fewest|mostDown)\b/.test(JSON.stringify(this.figure))) this.watchReplicas();
	}

	play(): Play {
		return this.perform(this.script.play);
	}

	*press(button: string): Play {
		this.presses.push(button);
		yield* this.perform(this.script.buttons[button]!);
	}

	facts(): FigureFacts {
		const { figure, setting, presses, before } = this;
		const now = takeSnapshot(this.world.view, this.evidence);
		const commands = this.played.filter(({ action, isSetup }) => action.type === 'command' && isSetup === this.isSetup);
		return {
			...now,
			...Object.fromEntries(figure.controls.map(({ name }) => [name, presses.filter((one) => one === name).length])),
			...Object.fromEntries(
				valueControls(figure).map(({ name, positions }) => [name, positions[setting[name]!]!.name])
			),
			before,
			visitors: { ...now.visitors, sent: now.visitors.served + now.visitors.failed },
			output: commands.at(-1)?.result.stdout ?? '',
			code: commands.at(-1)?.result.code ?? 0,
			outputs: commands.map(({ result }) => result.stdout),
			seconds: this.seconds,
			reached: [...this.reached]
		};
	}

	private get seconds(): number {
		return (this.world.sim.now - this.since) / 1000;
	}

	private *perform(actions: readonly FigureAction[]): Play {
		this.since = this.world.sim.now;
		this.reached = [];
		for (const action of actions) {
			const result = yield* this.resultOf(action);
			this.played.push({ action, result, isSetup: this.isSetup });
		}
	}

	private *resultOf(action: FigureAction): Play<RunResult> {
		if (action.type !== 'wait' || action.until === undefined)
			return (yield* playAutomatic([action], this.machines))[0]!.result;
		const result = yield* waitUntil(() => isTrue(action.until, this.figure, this.facts()), action, this.machines);
		this.reached.push(this.seconds);
		return result;
	}

	/**
	 * Samples the services after every relevant event, because `fewest` and `mostDown` are only updated when the services
	 * are read.
	 */
	private watchReplicas(): void {
		const { sim } = this.world;
		let isDue = false;
		sim.trace.listen(({ type }) => {
			if (isDue || (type !== 'store.apply' && type !== 'container' && type !== 'machine')) return;
			isDue = true;
			sim.after(0, () => {
				isDue = false;
				this.evidence.fact('services');
			});
		});
	}
}
