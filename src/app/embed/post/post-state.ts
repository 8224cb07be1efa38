import { movedMachines, postRecording } from '../../../post/play/shape.ts';
import type { PostCluster } from '../../../post/post-types.ts';
import { clusterAfter, grownRecording } from '../../../post/series-recording.ts';
import { isSignificant } from '../../simulation/session/event-log.ts';
import { RECORDINGS } from '../../work/saving/lazy.ts';
import { PANEL_TEXTS } from '../blocks/texts.ts';
import { EmbedState, type Lab } from '../embed-state.svelte.ts';
import type { EmbedOptions } from '../options.ts';
import { ASK_HOST, type PostStart } from '../protocol.ts';
import { HostRequests } from './host-requests.ts';
import { readPostCluster } from './read-cluster.ts';
import { readLab, writeLab, type SavedLab } from './saved-lab.ts';

/** The delay between a change and its save. It's short, because no message reaches the post's page once that's closing. */
const SAVE_DELAY_MS = 150;

/** The state of a post's panel: a sandbox with the post's machines. */
export class PostState extends EmbedState {
	override readonly isPost = true;
	/** The lab whose changes are saved. It's undefined during a reset, so that the old cluster doesn't come back. */
	private savedLab: Lab | undefined;
	/** How many changes that must be saved as a whole are in progress. */
	private holds = 0;
	private saveTimer: ReturnType<typeof setTimeout> | undefined;

	/** @param json the `post` query parameter of the frame's URL */
	constructor(
		options: EmbedOptions,
		private readonly json: string
	) {
		super({ ...options, lesson: '', state: '', drill: false, progress: false, view: 'both' }, undefined);
		if (json === ASK_HOST && parent !== window) this.requests = new HostRequests((news) => this.emit(news));
	}

	override get title(): string {
		return PANEL_TEXTS[this.settings.language].title;
	}

	override reset(): Promise<void> {
		this.savedLab = undefined;
		this.lab?.closed.abort();
		this.emit({ type: 'restart' });
		this.notices.note = undefined;
		return (this.resetting = super.reset());
	}

	override saveInHost(): void {
		clearTimeout(this.saveTimer);
		this.saveTimer = undefined;
		const lab = this.holds === 0 && this.savedLab && writeLab(this.savedLab.session, this.savedLab.memory);
		if (lab) this.emit({ type: 'save', lab, progress: this.savedLab?.progress });
	}

	protected override async openSandbox(): Promise<void> {
		const { notices } = this;
		const t = PANEL_TEXTS[this.settings.language];
		const start = (await this.requests?.send({ type: 'start' })) as PostStart | undefined;
		const cluster = readPostCluster(start ? JSON.stringify(start.cluster) : this.json);
		if (typeof cluster === 'string') {
			this.problem = `swarm-lab: ${cluster}`;
			notices.note = { tone: 'bad', title: t.unreadable, text: cluster };
			return super.openSandbox();
		}
		if (!start?.lab) return this.openCluster(cluster, undefined);
		const saved = readLab(start.lab, (await RECORDINGS.request()).readRecording);
		if (saved) return this.openCluster(cluster, saved);
		this.emit({ type: 'restart' });
		await this.openSandbox();
		notices.note = { tone: 'bad', title: '', text: t.notRestored };
	}

	private async openCluster(cluster: PostCluster, saved: SavedLab | undefined): Promise<void> {
		const recording = saved ? grownRecording(saved.recording, cluster) : postRecording(cluster);
		this.noteMovedMachines(saved ? clusterAfter(saved.recording, cluster) : cluster);
		const started = this.sandboxes.start(recording, undefined, { desk: saved?.desk });
		const lab = this.lab!;
		Object.assign(lab.memory, saved?.memory);
		lab.session.time.givenInputs = saved?.setUpInputs ?? 0;
		if (this.requests) this.autosave(lab);
		await started;
	}

	private noteMovedMachines(cluster: PostCluster): void {
		const t = PANEL_TEXTS[this.settings.language];
		const moved = movedMachines(cluster).map(({ name, wanted, address }) => t.moved(name, wanted, address));
		if (moved.length > 0) this.notices.note = { tone: 'plain', title: '', text: moved.join(' ') };
	}

	private autosave(lab: Lab): void {
		const { session } = (this.savedLab = lab);
		session.onChange = () => {
			if (session.isTouched) this.saveTimer ??= setTimeout(() => this.saveInHost(), SAVE_DELAY_MS);
		};
		session.holdSaves = () => {
			this.saveInHost();
			this.holds++;
			return () => {
				this.holds--;
				this.saveInHost();
			};
		};
		// Save after an input's effects too, or the next visit would begin in the middle of the last command.
		session.facts.watch((events) => {
			if (events.some((event) => event.type === 'command.end' || isSignificant(event))) session.onChange();
		});
	}
}
