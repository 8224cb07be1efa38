import { appendOutput } from '../../../common/append-output.ts';
import { withoutSizeMarks } from '../../../core/shell/terminal/size-mark.ts';
import type { CommandOutput } from './protocol.ts';

/**
 * Assigns terminal output to the commands that printed it. A terminal delivers output at a limited rate, so some of it may
 * still be pending when a command begins or ends.
 */
export class OutputCapture {
	private readonly open = new Map<string, CommandOutput>();
	/** How many of each terminal's next characters were written before its command began. */
	private readonly earlier = new Map<string, number>();
	private readonly unsent = new Set<CommandOutput>();

	get hasNews(): boolean {
		return this.unsent.size > 0;
	}

	begin(machine: string, id: number, pending: string): void {
		const command = { machine, id, text: '' };
		this.open.set(machine, command);
		this.earlier.set(machine, pending.length);
		this.unsent.add(command);
	}

	add(machine: string, text: string): void {
		const command = this.open.get(machine);
		if (!command) return;
		const plain = withoutSizeMarks(text);
		const earlier = this.earlier.get(machine)!;
		this.earlier.set(machine, Math.max(0, earlier - plain.length));
		command.text = appendOutput(command.text, plain.slice(earlier));
		this.unsent.add(command);
	}

	end(machine: string, id: number, pending: string): void {
		if (this.open.get(machine)?.id !== id) return;
		this.add(machine, pending);
		this.open.delete(machine);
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
