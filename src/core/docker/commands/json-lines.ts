import type { ApiStream } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';

/** Reads newline-delimited JSON, and passes each value and its raw line to the callback. Always closes the stream. */
export function* jsonLines<T>(stream: ApiStream, act: (value: T, line: string) => Process<void>): Process<void> {
	let open = '';
	try {
		for (;;) {
			const chunk = yield* stream.read();
			open += chunk?.text ?? '\n';
			const lines = open.split('\n');
			open = lines.pop() ?? '';
			for (const line of lines) if (line.trim() !== '') yield* act(JSON.parse(line) as T, line);
			if (!chunk) return;
		}
	} finally {
		stream.close();
	}
}
