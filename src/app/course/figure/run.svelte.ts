import type { MachineInfo } from '../../../common/machine-info.ts';
import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { scriptOf } from '../../../core/lesson/figure/settings.ts';
import { Facts } from '../../simulation/session/facts.svelte.ts';
import { FigurePlayback } from '../../simulation/worker-client/figure-playback.ts';

interface RunListener {
	/** There's something to draw. */
	begin(): void;
	end(outcome: Outcome): void;
	fail(message: string): void;
}

/** One setting of a figure as it's played, with all that its diagram needs. */
export class Run {
	readonly facts = new Facts();
	readonly playback: FigurePlayback;
	readonly machines: MachineInfo[];
	now = $state(0);
	speed = $state(1);
	/** From 0 to 1. */
	progress = $state(0);
	/** Virtual ones, since `play` began. */
	seconds = $state(0);
	/** What the commands have printed, once it has ended. */
	transcript = $state.raw<readonly { node: string; text: string; output: string }[]>([]);

	constructor(
		readonly figure: Figure,
		setting: Setting,
		isInstant: boolean,
		listener: RunListener
	) {
		this.machines = scriptOf(figure, setting).cluster.machines.map(({ name, role }) => ({ name, role, address: '' }));
		let hasBegun = false;
		this.playback = new FigurePlayback(
			figure,
			setting,
			{
				frame: (events, now) => {
					this.facts.apply(events, undefined);
					this.facts.emit(events);
					this.now = now;
					this.speed = this.playback.speed;
					this.progress = this.playback.progress;
					this.seconds = Math.max(0, Math.floor((now - this.playback.from) / 1000));
					if (!hasBegun) listener.begin();
					hasBegun = true;
				},
				end: (outcome, commands) => {
					this.facts.flush();
					this.transcript = commands;
					listener.end(outcome);
				},
				fail: listener.fail
			},
			{ isInstant }
		);
	}

	get version(): number {
		const { facts, figure } = this;
		// Replicas shows neither heartbeats nor single requests.
		return figure.view === 'replicas' ? facts.version : facts.version + facts.beats;
	}

	/** The machine with the latest command, or else one that has power. */
	get terminal(): string {
		const { commands, machines } = this.facts.cluster;
		const names = [...commands.map(({ machine }) => machine).reverse(), ...this.machines.map(({ name }) => name)];
		return names.find((name) => machines.get(name)?.power === 'on') ?? names[0]!;
	}
}
