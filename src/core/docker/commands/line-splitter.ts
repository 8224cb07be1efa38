import { CliError } from '../errors.ts';
import type { StreamChunk } from '../../api/wire/http.ts';

/**
 * Splits a multiplexed stream into lines, buffering stdout and stderr separately. Raw TTY output passes through
 * unchanged.
 */
export class LineSplitter {
	private readonly pending: Record<StreamChunk['kind'], string> = { stdout: '', stderr: '', error: '', raw: '' };

	/** Adds a chunk, and returns the lines that are now complete, including their newlines. */
	push(kind: StreamChunk['kind'], text: string): string[] {
		if (kind === 'raw') return [text];
		// Source: docker's stdcopy.StdCopy.
		if (kind === 'error') throw new CliError(`error from daemon in stream: ${text}`);
		const lines = (this.pending[kind] + text).split(/(?<=\n)/);
		const last = lines[lines.length - 1] ?? '';
		this.pending[kind] = last.endsWith('\n') ? '' : (lines.pop() ?? '');
		return lines;
	}

	/** Returns any buffered text that didn't end with a newline. */
	rest(): { kind: StreamChunk['kind']; line: string }[] {
		return (['stdout', 'stderr'] as const)
			.map((kind) => ({ kind, line: this.pending[kind] }))
			.filter(({ line }) => line !== '');
	}
}
