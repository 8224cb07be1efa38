import { appendOutput } from '../../../common/append-output.ts';
import type { CommandOutput } from './protocol.ts';

/** Assigns terminal output to the commands that printed it. */
export class OutputCapture {
	private readonly open = new Map<string, CommandOutput>();
	private readonly unsent = new Set<CommandOutput>();

	get hasNews(): boolean {
		return this.unsent.size > 0;
	}

	begin(machine: string, id: number): void {
		const command = { machine, id, text: '' };
		this.open.set(machine, command);
		this.unsent.add(command);
	}

	add(machine: string, text: string): void {
		const command = this.open.get(machine);
		if (!command) return;
		command.text = appendOutput(command.text, text);
		this.unsent.add(command);
	}

	end(machine: string, id: number): void {
		if (this.open.get(machine)?.id === id) this.open.delete(machine);
	}

	/** Returns what each command has printed since the last call. */
	take(): CommandOutput[] {
		const taken = [...this.unsent].map((command) => ({ ...command }));
		for (const command of this.unsent) command.text = '';
		this.unsent.clear();
		return taken;
	}

	clear(): void {
		this.open.clear();
		this.unsent.clear();
	}
}
