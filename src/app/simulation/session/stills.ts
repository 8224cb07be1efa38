import type { ClusterView } from '../../../core/view/cluster.ts';
import { frameOf } from '../../../core/view/moments/frame.ts';
import type { Moment, Story } from '../../../core/view/moments/story.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { Session } from './session.svelte.ts';

/** One moment of a story, with the cluster as it was then. */
export interface Still {
	story: Story;
	index: number;
	t: number;
	cluster: ClusterView;
	/** The cluster in each of the story's moments. */
	frames: readonly ClusterView[];
}

/**
 * Shows the moments of a story in the diagrams. Unlike viewing history, this leaves the terminals, the editor and the
 * lesson in the present, and any input just closes the still instead of starting a branch.
 */
export class Stills {
	/** Identifies the latest call of `show`, until the still is closed. */
	private request: object | undefined;

	constructor(private readonly session: Session) {}

	async show(story: Story, index: number): Promise<void> {
		const { session } = this;
		if (session.phase !== 'live' || session.stopped || session.time.isInPast) return;
		const request = (this.request = {});
		const shown = session.selection.still;
		const frames = shown?.story === story ? shown.frames : await this.fetchFrames(story);
		if (request !== this.request) return;
		const { at } = story.moments[index]!;
		session.selection.still = { story, index, t: at.t, cluster: frames[index]!, frames };
	}

	/** Returns the cluster in each of a story's moments, without showing them. */
	async framesOf(story: Story): Promise<readonly ClusterView[]> {
		const { selection, playback, time } = this.session;
		if (selection.still?.story === story) return selection.still.frames;
		try {
			return await this.fetchFrames(story);
		} finally {
			if (!this.request && !time.isInPast) playback.backInPresent();
		}
	}

	/** The worker pauses the simulation for this. */
	private fetchFrames(story: Story): Promise<ClusterView[]> {
		return Promise.all(story.moments.map((one) => this.frameOf(one)));
	}

	private async frameOf(moment: Moment): Promise<ClusterView> {
		const cluster = reviveView(await this.session.call('still', moment.at.t, moment.at.seq));
		cluster.ownSince = this.session.facts.ownSince;
		return frameOf(cluster, moment);
	}

	/** Shows the present again, and resumes the simulation if it was running. */
	close(): void {
		if (!this.request) return;
		this.reset();
		this.session.playback.backInPresent();
	}

	/** Forgets the still without resuming the simulation. */
	reset(): void {
		this.request = this.session.selection.still = undefined;
	}
}
