import type { CannotDrill } from '../../../core/drill/order.ts';
import type { Progress, Report } from '../../../core/drill/report.ts';
import type { GivenFile } from '../../panes/file-import/read-given.ts';
import { stackFiles } from '../../panes/file-import/stack-command.ts';
import { startWorker, type WorkerClient } from '../../simulation/worker-client/client.ts';
import { keep, kept } from '../../work/storage/storage.ts';

/** The cluster sizes that the fire drill offers, as [managers, workers]. */
export const SWARMS = [
	[3, 2],
	[3, 0],
	[1, 2],
	[1, 0]
] as const;

const isFile = (value: unknown): value is GivenFile =>
	typeof value === 'object' &&
	value !== null &&
	['name', 'text'].every((key) => typeof Reflect.get(value, key) === 'string');

/**
 * The state of the fire drill page: the stack file and the latest results. The drill runs in its own worker, so it
 * continues while the user watches a replay.
 */
class Drilling {
	file = $state.raw<GivenFile>(kept('drill', isFile) ?? { name: 'compose.yaml', text: '' });
	/**
	 * Additional files that the stack file refers to. They aren't saved in the browser, because they may contain secrets.
	 */
	beside = $state.raw<readonly GivenFile[]>([]);
	/** Index of the selected cluster size in `SWARM_SIZES`. */
	swarm = $state(0);
	state = $state<'idle' | 'running' | 'stopped' | 'done' | 'refused' | 'failed'>('idle');
	report = $state.raw<Report>();
	progress = $state.raw<Progress>();
	refusal = $state<CannotDrill['why']>('swarm');
	failure = $state('');
	/** The stack file as it was when the last drill started. */
	drilled = $state.raw(this.file);
	/**
	 * Paths in the stack file that can't be matched to an uploaded file by name alone. The user can pick a file for each.
	 */
	wanted = $state.raw<readonly string[]>([]);
	private client: WorkerClient | undefined;

	get isOutdated(): boolean {
		return this.report !== undefined && this.drilled.text !== this.file.text;
	}

	edit(text: string, name = this.file.name): void {
		this.file = { name, text };
		keep('drill', this.file);
	}

	/**
	 * Imports uploaded files. A stack file replaces the current stack file, and all other files are added to
	 * `extraFiles`.
	 */
	take(files: readonly GivenFile[]): void {
		const [name] = stackFiles(files);
		const isOnlyFile =
			this.file.text.trim() === '' && files.length === 1 && !/dockerfile|\.env\b/i.test(files[0]!.name);
		const stack = files.find((file) => file.name === name) ?? (isOnlyFile ? files[0] : undefined);
		if (stack) this.edit(stack.text, stack.name);
		this.wanted = [];
		for (const file of files) if (file !== stack) this.putBeside(file);
	}

	putBeside(file: GivenFile): void {
		this.beside = [...this.beside.filter(({ name }) => name !== file.name), file];
	}

	async start(): Promise<void> {
		this.end('running');
		this.report = this.progress = undefined;
		this.drilled = { ...this.file };
		const [managers, workers] = SWARMS[this.swarm]!;
		const beside = this.beside.map(({ name, text }): [string, string] => [name, text]);
		const wish = { ...this.file, beside, managers, workers };
		const fail = (why: unknown): void => {
			if (this.client !== client) return;
			this.failure = why instanceof Error ? why.message : String(why);
			this.end('failed');
		};
		const client = startWorker(() => {}, fail);
		this.client = client;
		while (this.client === client) {
			const news = await client.use('drillOn', wish).catch(fail);
			if (!news || this.client !== client) return;
			this.wanted = news.wanted;
			if (news.state === 'refused') this.refusal = news.why;
			else this.report = news.state === 'done' ? news.report : news.progress.report;
			if (news.state === 'running') this.progress = news.progress;
			else this.end(news.state);
		}
	}

	stop(): void {
		if (this.state === 'running') this.end('stopped');
	}

	private end(state: Drilling['state']): void {
		this.client?.close();
		this.client = undefined;
		this.state = state;
	}
}

export const drilling = new Drilling();
