import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../../../src/site/input-error.ts';
import { ScriptSyntaxError } from './parse.ts';
import { runScript, type ScriptResult } from './run.ts';

export interface FileResult extends ScriptResult {
	/** The script's path, relative to the folder passed to `runDirectory`. */
	readonly file: string;
}

/** Runs every .txt file in a folder and its subfolders, in alphabetical order. @throws InputError */
export function runDirectory(directory: string): FileResult[] {
	const files = readdirSync(directory, { recursive: true, encoding: 'utf8' })
		.filter((file) => file.endsWith('.txt'))
		.sort();
	return files.map((file) => {
		const path = join(directory, file);
		try {
			return { file, ...runScript(readFileSync(path, 'utf8')) };
		} catch (error) {
			if (error instanceof ScriptSyntaxError) throw new InputError(`${path} isn't a Raft script: ${error.message}`);
			throw error;
		}
	});
}

/** Formats a report with one line per script, the differences for each failure, and the totals. */
export function renderResults(results: readonly FileResult[]): string {
	const width = Math.max(0, ...results.map(({ file }) => file.length));
	let text = '';
	for (const { file, status, compared, skipped, reasons, failures } of results) {
		const left = skipped > 0 && status !== 'failed' ? ` (not modelled: ${reasons.join(', ')})` : '';
		text += `${file.padEnd(width)}  ${status.padEnd(14)}  ${compared} of ${compared + skipped} outputs compared${left}\n`;
		for (const { line, command, expected, actual } of failures) {
			text += `  Line ${line}, ${command}:\n    Expected output:\n${shift(expected)}\n    Our output:\n${shift(actual)}\n`;
		}
	}
	const count = (status: ScriptResult['status']) => results.filter((result) => result.status === status).length;
	const statuses = ['passed', 'passed in part', 'failed', 'not modelled'] as const;
	return `${text}${statuses.map((status) => `${count(status)} ${status}`).join(', ')}\n`;
}

function shift(text: string): string {
	return text.replace(/^/gm, '      ');
}
