import type { CannotDrill } from '../../../core/drill/input.ts';
import type { Progress, Report } from '../../../core/drill/report.ts';
import type { ImportedFile } from '../../editor/file-import/read-picked-files.ts';
import { stackFiles } from '../../editor/file-import/stack-command.ts';
import { startWorker, type WorkerClient } from '../../simulation/worker-client/client.ts';
import { saveValue, loadValue } from '../../storage/storage.ts';
import type { DeployedStack } from '../../../core/drill/deployed-stack.ts';
import { EXAMPLE } from './example.ts';

/** The cluster sizes that the fire drill offers, as [managers, workers]. */
export const SWARM_SIZES = [
	[3, 2],
	[3, 0],
	[1, 2],
	[1, 0]
] as const;

/** `isFromSandbox` marks a sandbox's stack file that the user hasn't changed here, so a newer one may replace it. */
type StackFile = ImportedFile & { isFromSandbox?: true };

const isFile = (value: unknown): value is StackFile =>
	typeof value === 'object' &&
	value !== null &&
	['name', 'text'].every((key) => typeof Reflect.get(value, key) === 'string');

/**
 * The state of the fire drill page: the stack file and the latest results. The drill runs in its own worker, so it
 * continues while the user watches a replay.
 */
class DrillState {
	file = $state.raw<StackFile>(loadValue('drill', isFile) ?? { name: 'compose.yaml', text: '' });
	/**
	 * Additional files that the stack file refers to. They aren't saved in the browser, because they may contain secrets.
	 */
	extraFiles = $state.raw<readonly ImportedFile[]>([]);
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
	unmatchedPaths = $state.raw<readonly string[]>([]);
	/** The sandbox's stack that `file` began as. Like `extraFiles`, it isn't saved. */
	deployed = $state.raw<DeployedStack>();
	private client: WorkerClient | undefined;

	get isOutdated(): boolean {
		return this.report !== undefined && this.drilled.text !== this.file.text;
	}

	/** True if the stack file is the user's work on this page. */
	get hasOwnFile(): boolean {
		const { text, isFromSandbox } = this.file;
		return text.trim() !== '' && text !== EXAMPLE && !isFromSandbox;
	}

	/** Replaces the stack file with a sandbox's. The files that the user has added here stay. */
	useDeployed(stack: DeployedStack): void {
		const { name, text, beside } = stack;
		if (text !== this.file.text) {
			this.end('idle');
			this.report = this.progress = undefined;
			this.unmatchedPaths = [];
		}
		const own = this.extraFiles.filter((file) => !this.deployed?.beside.includes(file));
		this.extraFiles = [...own, ...beside.filter((file) => !own.some((one) => one.name === file.name))];
		this.deployed = stack;
		this.file = { name, text, isFromSandbox: true };
		saveValue('drill', this.file);
	}

	edit(text: string, name = this.file.name): void {
		if (text === this.file.text && name === this.file.name) return;
		this.file = { name, text };
		saveValue('drill', this.file);
	}

	/**
	 * Imports uploaded files. A stack file replaces the current stack file, and all other files are added to
	 * `extraFiles`.
	 */
	importFiles(files: readonly ImportedFile[]): void {
		const [name] = stackFiles(files);
		const isOnlyFile =
			this.file.text.trim() === '' && files.length === 1 && !/dockerfile|\.env\b/i.test(files[0]!.name);
		const stack = files.find((file) => file.name === name) ?? (isOnlyFile ? files[0] : undefined);
		if (stack) {
			this.edit(stack.text, stack.name);
			this.extraFiles = this.extraFiles.filter((file) => !this.deployed?.beside.includes(file));
			this.deployed = undefined;
		}
		this.unmatchedPaths = [];
		for (const file of files) if (file !== stack) this.addExtraFile(file);
	}

	addExtraFile(file: ImportedFile): void {
		this.extraFiles = [...this.extraFiles.filter(({ name }) => name !== file.name), file];
	}

	async start(): Promise<void> {
		this.end('running');
		this.report = this.progress = undefined;
		this.drilled = { ...this.file };
		const [managers, workers] = SWARM_SIZES[this.swarm]!;
		const beside = this.extraFiles.map(({ name, text }): [string, string] => [name, text]);
		const request = { ...this.file, beside, variables: this.deployed?.variables ?? [], managers, workers };
		const fail = (why: unknown): void => {
			if (this.client !== client) return;
			this.failure = why instanceof Error ? why.message : String(why);
			this.end('failed');
		};
		const client = startWorker(() => {}, fail);
		this.client = client;
		while (this.client === client) {
			const update = await client.use('drillOn', request).catch(fail);
			if (!update || this.client !== client) return;
			this.unmatchedPaths = update.wanted;
			if (update.state === 'refused') this.refusal = update.why;
			else this.report = update.state === 'done' ? update.report : update.progress.report;
			if (update.state === 'running') this.progress = update.progress;
			else this.end(update.state);
		}
	}

	stop(): void {
		if (this.state === 'running') this.end('stopped');
	}

	private end(state: DrillState['state']): void {
		this.client?.close();
		this.client = undefined;
		this.state = state;
	}
}

export const drillState = new DrillState();
