import type { ViRequest } from '../../../core/shell/vi-mark.ts';
import type { FilePlace } from '../../../core/world/file-inputs.ts';
import type { Refusal, SeenFile } from '../../../core/world/machine-files.ts';

/** A file that has a tab in the editor. */
export class OpenFile implements FilePlace {
	readonly machine: string;
	readonly path: string;
	/** What's on the disk at the moment in view; undefined until it has been read. */
	seen = $state.raw<SeenFile | undefined>();
	/** What was typed and isn't saved yet. */
	draft = $state<string | undefined>();
	/** The draft was typed in the past, and waits for its branch. */
	isBranching = $state(false);
	/** Why it can't be saved. */
	refusal = $state.raw<Refusal | undefined>();
	/** Numbers of the lines that are marked, from 1. */
	marked = $state.raw<readonly number[]>([]);
	/** Set while `vi` waits for this file. Then the editor has Vim's keys, and only `:w` saves the draft. */
	vi = $state.raw<ViRequest | undefined>();

	constructor({ machine, path }: FilePlace, draft?: string, vi?: ViRequest) {
		this.machine = machine;
		this.path = path;
		this.draft = draft;
		this.vi = vi;
	}

	get name(): string {
		return this.path.slice(this.path.lastIndexOf('/') + 1) || '/';
	}
}
