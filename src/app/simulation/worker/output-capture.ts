import type { CommandOutput } from './protocol.ts';

/** The maximum number of characters to capture per command. */
const MAX_LENGTH = 16_384;

/** Captures the terminal output of each command, for the lesson's print view. */
export class OutputCapture {
	private readonly open = new Map<string, { id: number; text: string }>();
	private ended: CommandOutput[] = [];

	begin(machine: string, id: number): void {
		this.open.set(machine, { id, text: '' });
	}

	add(machine: string, text: string): void {
		const command = this.open.get(machine);
		if (command && command.text.length < MAX_LENGTH) command.text = (command.text + text).slice(0, MAX_LENGTH);
	}

	end(machine: string, id: number): void {
		const command = this.open.get(machine);
		if (command?.id !== id) return;
		this.open.delete(machine);
		this.ended.push({ machine, ...command });
	}

	/** Returns the output of the commands that have finished since the last call. */
	take(): CommandOutput[] {
		const { ended } = this;
		this.ended = [];
		return ended;
	}

	clear(): void {
		this.open.clear();
		this.ended = [];
	}
}
