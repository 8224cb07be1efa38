// Loads the docker commands that were recorded on a real swarm (test/real/recordings).
import { recordingsIn, linesOf } from '../../real/replay/recording-files.ts';

export interface Exchange {
	ms: number;
	respMs?: number;
	method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
	path: string;
	query: string;
	requestBody: string;
	status: number;
	responseHeaders: Record<string, string>;
	responseBody?: string;
	responseSameAs?: number;
}

export interface RecordedCommand {
	seq: number;
	/** Seconds since the scenario began. */
	t: number;
	node: string;
	client: string;
	tty: boolean;
	cmd: string;
	stdin?: string;
	typed?: [number, string][];
	stdout: string;
	stderr: string;
	exit: number | string;
	durationMs: number;
	note?: string;
	http: Exchange[];
	file: string;
	/** Files that the recorder had written before this command, by name. */
	written: Readonly<Record<string, string>>;
}

export function loadRecordings(files?: readonly string[]): RecordedCommand[] {
	const names = files ?? recordingsIn().map((name) => `${name}.jsonl`);
	const commands: RecordedCommand[] = [];
	for (const file of names) {
		let written: Record<string, string> = {};
		for (const line of linesOf(file.replace('.jsonl', ''))) {
			if (line.includes('"what":"file ')) {
				const { what, content } = JSON.parse(line) as { what: string; content: string };
				written = { ...written, [what.slice('file '.length)]: content };
			}
			if (!line.includes('"cmd"')) continue;
			const record = JSON.parse(line) as RecordedCommand & { sampled?: boolean };
			if (record.cmd === undefined || record.sampled) continue;
			commands.push({ ...record, http: record.http ?? [], file, written });
		}
	}
	return commands;
}
