import type { ViRequest } from '../../../core/shell/terminal/vi-mark.ts';
import type { FileLocation } from '../../../core/world/file-inputs.ts';
import type { SaveFailure, FileContent } from '../../../core/world/machine-files.ts';

/** A file that has a tab in the editor. */
export class OpenFile implements FileLocation {
	readonly machine: string;
	readonly path: string;
	/** The file's contents on disk at the displayed time, or undefined until it has been read. */
	seen = $state.raw<FileContent | undefined>();
	/** The edited text, if there are unsaved changes. */
	draft = $state<string | undefined>();
	/** True if the draft was typed while history was displayed, and its new branch isn't ready yet. */
	isBranching = $state(false);
	/** The reason why the file can't be saved, if any. */
	refusal = $state.raw<SaveFailure | undefined>();
	/** The 1-based numbers of the highlighted lines. */
	marked = $state.raw<readonly number[]>([]);
	/** Set while the file is open in `vi`. The editor then uses Vim's key bindings, and only `:w` saves the draft. */
	vi = $state.raw<ViRequest | undefined>();

	constructor({ machine, path }: FileLocation, draft?: string, vi?: ViRequest) {
		this.machine = machine;
		this.path = path;
		this.draft = draft;
		this.vi = vi;
	}

	get name(): string {
		return this.path.slice(this.path.lastIndexOf('/') + 1) || '/';
	}
}
