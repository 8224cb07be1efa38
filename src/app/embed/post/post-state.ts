import { movedMachines, postRecording } from '../../../post/play/shape.ts';
import type { PostCluster } from '../../../post/post-types.ts';
import { PANEL_TEXTS } from '../blocks/texts.ts';
import { EmbedState } from '../embed-state.svelte.ts';
import type { EmbedOptions } from '../options.ts';
import { readPostCluster } from './read-cluster.ts';

/** The state of a post's panel: a sandbox with the post's machines. */
export class PostState extends EmbedState {
	override readonly isPost = true;
	private readonly cluster: PostCluster | string;

	/** @param json the `post` query parameter of the frame's URL */
	constructor(options: EmbedOptions, json: string) {
		super({ ...options, lesson: '', state: '', drill: false, progress: false, view: 'both' }, undefined);
		this.cluster = readPostCluster(json);
	}

	override get title(): string {
		return PANEL_TEXTS[this.settings.language].title;
	}

	override reset(): Promise<void> {
		this.emit({ type: 'restart' });
		this.notices.note = undefined;
		return super.reset();
	}

	protected override openSandbox(): Promise<void> {
		const { cluster, notices } = this;
		const t = PANEL_TEXTS[this.settings.language];
		if (typeof cluster === 'string') {
			this.problem = `swarm-lab: ${cluster}`;
			notices.note = { tone: 'bad', title: t.unreadable, text: cluster };
			return super.openSandbox();
		}
		const moved = movedMachines(cluster).map(({ name, wanted, address }) => t.moved(name, wanted, address));
		if (moved.length > 0) notices.note = { tone: 'plain', title: '', text: moved.join(' ') };
		return this.sandboxes.start(postRecording(cluster));
	}
}
