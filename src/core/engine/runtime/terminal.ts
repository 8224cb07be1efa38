import type { ProcGroup } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { TerminalControl } from '../../sim/sys.ts';

/** The pseudo-terminal of a container or an exec. */
export interface ContainerTerminal extends TerminalControl {
	/** The program's side of the terminal: its stdin and stdout. */
	readonly reader: ReadEnd;
	readonly writer: WriteEnd;
	/** The process group that receives Ctrl+C. */
	foreground: ProcGroup | undefined;
	/** Handles keystrokes from the client. */
	input(text: string): void;
	resize(columns: number, rows: number): void;
	/** Calls the listener once all pending output has been delivered. */
	whenShown(listener: () => void): void;
}

/** Creates a terminal that is closed when `scope` ends. */
export type CreateTerminal = (
	scope: Scope,
	size: { columns: number; rows: number },
	onOutput: (text: string) => void
) => ContainerTerminal;
