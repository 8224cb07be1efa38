import { replicasView } from '../../../../core/view/replicas/replicas.ts';
import { shapesOf } from '../../../cluster/diagrams/shapes.ts';
import { Facts } from '../../../simulation/session/facts.svelte.ts';
import { createLiveSource } from '../../../simulation/worker-client/live.ts';
import { renewSpare } from '../../../simulation/worker-client/spare.ts';
import type { MachineInfo } from '../../../../common/machine-info.ts';
import { INITIAL_RECORDING, FAULT, FAULT_AT, sceneOf, type Scene } from './story.ts';

/** Playback speed, in virtual seconds per real second. */
export const SPEED = 1;

/** The start page's demo swarm. It runs in its own worker, has no terminals, and is never saved. */
export class DemoSwarm {
	/** The cluster state of the displayed run. */
	facts = $state.raw(new Facts());
	/** The swarm's machines. Empty until the swarm is ready. */
	machines = $state.raw<MachineInfo[]>([]);
	now = $state(0);
	hasFailed = $state(false);
	readonly scene: Scene = $derived.by(() => {
		void this.facts.version;
		return sceneOf(replicasView(this.facts.cluster, shapesOf(this.machines)));
	});
	/** True while a new run is being prepared. The previous run stays on screen until then. */
	isStarting = $state(true);
	private latest = this.facts;
	private hasCut = false;
	private readonly source = createLiveSource();

	constructor() {
		// The demo has taken the spare worker, so start a new spare for the first lesson.
		renewSpare();
		this.source.listen({
			frame: ({ now }, events) => {
				this.latest.apply(events, undefined);
				this.now = now;
				if (this.hasCut || this.isStarting || now < FAULT_AT) return;
				this.hasCut = true;
				this.source.call('fault', FAULT).catch(this.fail);
			},
			output() {},
			recorded() {},
			stopped: this.fail
		});
	}

	/** Resets the demo to its initial state, paused. */
	async start(): Promise<void> {
		this.isStarting = true;
		this.hasCut = false;
		this.latest = new Facts();
		this.machines = await this.source.call('start', { recording: INITIAL_RECORDING, playing: false, speed: SPEED });
		this.facts = this.latest;
		this.isStarting = false;
	}

	setPlaying(isPlaying: boolean): void {
		void this.source.call(isPlaying ? 'play' : 'pause');
	}

	close(): void {
		this.source.close();
	}

	private readonly fail = (): void => void (this.hasFailed = true);
}
