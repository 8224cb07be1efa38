import type { PrintedBy } from './protocol.ts';

/** The maximum number of characters to capture per command. */
const KEPT = 16_384;

/** Captures the terminal output of each command, for the lesson's print view. */
export class Printed {
	private readonly open = new Map<string, { id: number; text: string }>();
	private ended: PrintedBy[] = [];

	begin(machine: string, id: number): void {
		this.open.set(machine, { id, text: '' });
	}

	add(machine: string, text: string): void {
		const command = this.open.get(machine);
		if (command && command.text.length < KEPT) command.text = (command.text + text).slice(0, KEPT);
	}

	end(machine: string, id: number): void {
		const command = this.open.get(machine);
		if (command?.id !== id) return;
		this.open.delete(machine);
		this.ended.push({ machine, ...command });
	}

	/** Returns the output of the commands that have finished since the last call. */
	take(): PrintedBy[] {
		const { ended } = this;
		this.ended = [];
		return ended;
	}

	clear(): void {
		this.open.clear();
		this.ended = [];
	}
}
