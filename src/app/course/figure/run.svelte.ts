import type { MachineInfo } from '../../../common/machine-info.ts';
import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { scriptOf } from '../../../core/lesson/figure/settings.ts';
import { upTo } from '../../../core/view/moments/request.ts';
import type { Beat } from '../../../core/view/slow-motion.ts';
import { HALFWAY } from '../../cluster/film/pace.ts';
import { Facts } from '../../simulation/session/facts.svelte.ts';
import { FigurePlayback } from '../../simulation/worker-client/figure-playback.ts';
import { isMotionReduced } from './reduced-motion.ts';

interface RunListener {
	/** Called when the first frame is ready. */
	begin(): void;
	end(outcome: Outcome): void;
	fail(message: string): void;
}

/** One playback of a figure with fixed settings. Holds the state that the diagram renders. */
export class Run {
	readonly facts = new Facts();
	readonly playback: FigurePlayback;
	readonly machines: MachineInfo[];
	now = $state(0);
	speed = $state(1);
	beat = $state.raw<Beat>();
	/** How far the beat's travellers have got, from 0 to 1. */
	share = $state(1);
	/** Playback progress, from 0 to 1. */
	progress = $state(0);
	/** Virtual seconds since the figure's `play` script started. */
	seconds = $state(0);
	/** The commands and their output. Empty until the run ends. */
	transcript = $state.raw<readonly { node: string; text: string; output: string }[]>([]);

	constructor(
		readonly figure: Figure,
		setting: Setting,
		isInstant: boolean,
		listener: RunListener
	) {
		this.machines = scriptOf(figure, setting).cluster.machines.map(({ name, role }) => ({ name, role, address: '' }));
		let hasStarted = false;
		this.playback = new FigurePlayback(
			figure,
			setting,
			{
				frame: (events, now) => {
					this.facts.apply(events, undefined);
					this.facts.emit(events);
					this.followBeat();
					this.now = now;
					this.speed = this.playback.speed;
					this.progress = this.playback.progress;
					this.seconds = Math.max(0, Math.floor((now - this.playback.from) / 1000));
					if (!hasStarted) listener.begin();
					hasStarted = true;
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

	private followBeat(): void {
		const { beat, share = 1 } = this.playback.slowMotion ?? {};
		this.share = beat && isMotionReduced() ? HALFWAY : share;
		if (beat === this.beat) return;
		this.beat = beat;
		this.facts.flush();
		if (beat?.topic === 'request') this.facts.addPending(upTo(Infinity, beat.journey));
	}

	get cluster(): Facts['cluster'] {
		const { facts, figure } = this;
		// The replicas diagram doesn't show heartbeats or individual requests, so it needn't update for them.
		return facts.clusterWith(figure.view === 'replicas' ? 'changes' : 'all');
	}

	/**
	 * The machine whose terminal to open in the sandbox. Prefers the powered-on machine that most recently ran a command.
	 */
	get terminal(): string {
		const { commands, machines } = this.facts.cluster;
		const names = [...commands.map(({ machine }) => machine).reverse(), ...this.machines.map(({ name }) => name)];
		return names.find((name) => machines.get(name)?.power === 'on') ?? names[0]!;
	}
}
