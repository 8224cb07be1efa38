import { screenText } from '../../core/lesson/export/screen-text.ts';
import type { Play } from '../../core/lesson/run/player.ts';
import { WorldMachines } from '../../core/lesson/run/world-machines.ts';
import { BRACKETED_PASTE_ON } from '../../core/shell/line-editor/line-editor.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { diskOf } from '../../core/world/machine-files.ts';
import type { World } from '../../core/world/world.ts';
import type { PostTerminals } from '../../post/play/play-action.ts';

/** Wide enough that Docker doesn't shorten its errors. */
const COLUMNS = 400;
const ROWS = 50;
/** Characters that are kept of a command that prints without end. */
const MOST_PRINTED = 100_000;
/** Shells switch bracketed paste on before a prompt, and off when the command begins. */
const COMMAND = '\x1b[?2004l';

/** The terminals of a world in Node. */
export class WorldTerminals implements PostTerminals {
	readonly cluster: ClusterView;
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
				this.printed.set(hostname, all.length > 2 * MOST_PRINTED ? all.slice(-MOST_PRINTED) : all);
			});
		}
		world.sim.runUntil(world.sim.now);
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

	/** What a machine's last command has printed, without the command itself and the prompts after it. */
	takeOutput(machine: string): string {
		const raw = this.printed.get(machine) ?? '';
		this.printed.delete(machine);
		let output = raw.slice(Math.max(0, raw.indexOf(COMMAND)));
		if (output.includes(BRACKETED_PASTE_ON) && !this.isReadingInput(machine))
			output = output.slice(0, output.lastIndexOf(BRACKETED_PASTE_ON));
		return screenText(output).replace(/(?:^|\n)(?:root@\S+ \$|>) \^C$/, '');
	}
}
