import { SvelteMap } from 'svelte/reactivity';
import { appendOutput } from '../../../common/append-output.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { CommandOutput } from '../worker/protocol.ts';

type CommandId = Pick<CommandView, 'machine' | 'id'>;

const keyOf = ({ machine, id }: CommandId): string => `${machine} ${id}`;

/** What each command has printed so far, including control sequences. `resultOf` turns it into plain lines. */
export class Outputs {
	private readonly texts = new SvelteMap<string, string>();

	/** Returns undefined if the output is unknown, as it is on a real swarm. */
	of(command: CommandId): string | undefined {
		return this.texts.get(keyOf(command));
	}

	add(output: CommandOutput): void {
		this.texts.set(keyOf(output), appendOutput(this.of(output) ?? '', output.text));
	}

	/** Forgets the output of all other commands, whose IDs a new branch or simulation uses again. */
	keepOnly(commands: readonly CommandId[]): void {
		const kept = new Set(commands.map(keyOf));
		for (const key of this.texts.keys()) if (!kept.has(key)) this.texts.delete(key);
	}
}
