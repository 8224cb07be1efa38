/**
 * Receives activity in machines and containers that is too detailed for the trace. Lessons use it to check what the
 * learner actually ran. It never affects the simulation.
 */
export interface Observer {
	/** Called when a shell or `docker exec` starts a program. */
	started(program: StartedProgram): ProgramEnded;
	/** Called with an error of a shell's own, such as "bash: dokcer: command not found". */
	shellError?(machine: string, text: string): void;
	/** Called when a program in a container starts listening on a port. */
	listening(container: string, port: number): void;
	/** Called when a secret has been created. `data` is its content in base64, which the trace doesn't have. */
	secretCreated?(id: string, data: string): void;
	/** Called when a shell starts executing a syntax tree node. */
	interpreting?(shell: ObservedShell, node: ObservedNode): ProgramEnded | undefined;
}

export interface ObservedNode {
	type: string;
	pos: number;
	end: number;
}

export interface ObservedShell {
	readonly machine: { readonly hostname: string };
	readonly style: string;
	/** The source text that syntax node positions refer to. */
	readonly source: string;
	readonly cwd: string;
	readonly pid: number;
	/** The ID of the current process. It differs from `pid` in a subshell. */
	readonly ownPid: number;
	/** Positive while the shell runs a condition, where `set -e` doesn't apply. */
	readonly conditionDepth: number;
	readonly variables: { find(name: string): { value?: string | undefined } | undefined };
}

export interface StartedProgram {
	machine: string;
	/** The ID of the program's container, or '' if it runs directly on the machine. */
	container: string;
	argv: readonly string[];
	cwd: string;
	/** The exported variables. They're unknown on real machines and in containers. */
	env?: ReadonlyMap<string, string> | undefined;
	/** The version of the machine's docker client, if it's known. */
	clientEra?: string;
}

/** Called with a program's exit code and the tail of its output. The output is unavailable on real machines. */
export type ProgramEnded = (code: number, output?: string) => void;

const OUTPUT_TAIL_LENGTH = 20_000;

/** Appends to a program's captured output, keeping only the tail if it gets too long. */
export const appendOutput = (output: string, text: string): string =>
	output.length + text.length > 2 * OUTPUT_TAIL_LENGTH ? (output + text).slice(-OUTPUT_TAIL_LENGTH) : output + text;
