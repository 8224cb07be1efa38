import { replicasView } from '../../../../core/view/replicas/replicas.ts';
import { shapesOf } from '../../../cluster/diagrams/shapes.ts';
import { Facts } from '../../../simulation/session/facts.svelte.ts';
import { createLiveSource } from '../../../simulation/worker-client/live.ts';
import { renewSpare } from '../../../simulation/worker-client/spare.ts';
import type { MachineInfo } from '../../../../common/machine-info.ts';
import { BEGINNING, FAULT, FAULT_AT, sceneOf, type Scene } from './story.ts';

/** Virtual seconds for each real one. */
export const SPEED = 1;

/** The start page's swarm: a world in a worker of its own, without terminals. Nothing of it is stored. */
export class DemoSwarm {
	/** Those of the run in view. */
	facts = $state.raw(new Facts());
	/** [] until the swarm is ready. */
	machines = $state.raw<MachineInfo[]>([]);
	now = $state(0);
	hasFailed = $state(false);
	readonly scene: Scene = $derived.by(() => {
		void this.facts.version;
		return sceneOf(replicasView(this.facts.cluster, shapesOf(this.machines)));
	});
	/** The picture stays until the next run is at its beginning. */
	isStarting = $state(true);
	private latest = this.facts;
	private hasCut = false;
	private readonly source = createLiveSource();

	constructor() {
		// This swarm has taken the worker that was waiting for the first lesson.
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

	/** Goes to the beginning of the story, with time standing still. */
	async start(): Promise<void> {
		this.isStarting = true;
		this.hasCut = false;
		this.latest = new Facts();
		this.machines = await this.source.call('start', { recording: BEGINNING, playing: false, speed: SPEED });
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
