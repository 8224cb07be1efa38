import { screenText } from '../../core/lesson/export/screen-text.ts';
import type { Play } from '../../core/lesson/run/player.ts';
import { WorldMachines } from '../../core/lesson/run/world-machines.ts';
import { BRACKETED_PASTE_ON } from '../../core/shell/line-editor/line-editor.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { diskOf } from '../../core/world/machine-files.ts';
import type { World } from '../../core/world/world.ts';
import type { PostTerminals } from '../../post/play/play-action.ts';
import type { PostMemory, Question } from '../../post/post-types.ts';

/** Terminal width, large enough that Docker doesn't truncate its errors. */
const COLUMNS = 400;
const ROWS = 50;
/** Characters of output to retain per command, since some commands print forever. */
const MAX_OUTPUT_CHARS = 100_000;
/**
 * Marks the start of a command's output. Shells send this sequence to turn bracketed paste off when a command starts.
 */
const COMMAND = '\x1b[?2004l';

/** Headless terminals for running a post's commands in a simulated cluster. */
export class WorldTerminals implements PostTerminals {
	readonly cluster: ClusterView;
	readonly memory: PostMemory = { ids: {}, declined: [] };
	/** The questions that playback has asked. */
	readonly questions: Question[] = [];
	private readonly machines: WorldMachines;
	private readonly printed = new Map<string, string>();

	constructor(private readonly world: World) {
		this.cluster = world.view;
		this.machines = new WorldMachines(world);
		for (const { hostname } of world.machines) {
			const terminal = world.terminal(hostname);
			terminal.resize(COLUMNS, ROWS);
			terminal.onOutput((text) => {
				const all = (this.printed.get(hostname) ?? '') + text;
				this.printed.set(hostname, all.length > 2 * MAX_OUTPUT_CHARS ? all.slice(-MAX_OUTPUT_CHARS) : all);
			});
		}
		world.sim.runUntil(world.sim.now);
		this.printed.clear();
	}

	*input(machine: string, keys: string): Play {
		if (keys.endsWith('\r') && diskOf(this.world.machine(machine)).isAtPrompt) this.printed.delete(machine);
		this.world.terminal(machine).input(keys);
		yield* this.machines.wait(0);
	}

	until(isTrue: () => boolean, ms: number): Play {
		return this.machines.until(isTrue, ms);
	}

	isReadingInput(machine: string): boolean {
		return this.world.terminal(machine).isRead();
	}

	*folderOf(machine: string): Play<string> {
		return diskOf(this.world.machine(machine)).folder;
	}

	writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		return this.machines.writeFile(machine, path, text);
	}

	fault(text: string): Play<unknown> {
		return this.machines.fault(text);
	}

	/** Takes the first choice, and accepts every offer. */
	*ask(question: Question): Play<number | undefined> {
		this.questions.push(question);
		return 0;
	}

	/** Returns the output of a machine's last command, and clears that of all machines. */
	takeOutput(machine: string): string {
		const output = this.outputOf(machine);
		this.printed.clear();
		return output;
	}

	/** Returns the output of a machine's last command, without the echoed command or the next prompt. */
	outputOf(machine: string): string {
		const raw = this.printed.get(machine) ?? '';
		let output = raw.slice(Math.max(0, raw.indexOf(COMMAND)));
		if (output.includes(BRACKETED_PASTE_ON) && !this.isReadingInput(machine))
			output = output.slice(0, output.lastIndexOf(BRACKETED_PASTE_ON));
		return screenText(output).replace(/(?:^|\n)(?:root@\S+ \$|>) \^C$/, '');
	}
}
