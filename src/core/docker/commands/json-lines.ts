import type { ApiStream } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';

/** Reads newline-delimited JSON, and passes each value and its raw line to the callback. Always closes the stream. */
export function* jsonLines<T>(stream: ApiStream, onValue: (value: T, line: string) => Process<void>): Process<void> {
	let pending = '';
	try {
		for (;;) {
			const chunk = yield* stream.read();
			pending += chunk?.text ?? '\n';
			const lines = pending.split('\n');
			pending = lines.pop() ?? '';
			for (const line of lines) if (line.trim() !== '') yield* onValue(JSON.parse(line) as T, line);
			if (!chunk) return;
		}
	} finally {
		stream.close();
	}
}
