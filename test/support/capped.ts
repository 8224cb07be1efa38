import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';

export interface Caps {
	/** Limit for the JavaScript heap. */
	megabytes: number;
	/** Maximum time between two messages from the process. It's generous, because a busy machine can be many times slower. */
	seconds: number;
}

export type Outcome<Answer> = { answer: Answer } | { failure: string };
type Message<Answer, Note> = { answer: Answer } | { note: Note };

/** Runs work that may hang or run out of memory in a child process. After a failure, the next `ask` starts a new process. */
export class CappedProcess<Question, Answer, Note = never> {
	private running:
		| {
				child: ChildProcessByStdio<Writable, Readable, Readable>;
				lines: AsyncIterator<string>;
				errors: Promise<string>;
		  }
		| undefined;

	/** @param file the child's script, which must call `answerQuestions` */
	constructor(
		private readonly file: URL,
		private readonly caps: Caps
	) {}

	async ask(question: Question, onNote?: (note: Note) => void): Promise<Outcome<Answer>> {
		const { child, lines, errors } = (this.running ??= this.start());
		const timer = setTimeout(() => child.kill('SIGKILL'), this.caps.seconds * 1000);
		child.stdin.write(`${JSON.stringify(question)}\n`);
		try {
			for (let line = await lines.next(); !line.done; line = await lines.next()) {
				const message = JSON.parse(line.value) as Message<Answer, Note>;
				if ('answer' in message) return message;
				timer.refresh();
				onNote?.(message.note);
			}
		} finally {
			clearTimeout(timer);
		}
		this.running = undefined;
		if (child.killed) return { failure: `it took more than ${this.caps.seconds} s` };
		const said = await errors;
		return { failure: said.includes('out of memory') ? `it took more than ${this.caps.megabytes} MB` : said };
	}

	close(): void {
		this.running?.child.kill('SIGKILL');
		this.running = undefined;
	}

	private start(): NonNullable<typeof this.running> {
		const flags = [`--max-old-space-size=${this.caps.megabytes}`];
		if (this.file.pathname.endsWith('.ts')) flags.push('--import', import.meta.resolve('tsx'));
		const child = spawn(process.execPath, [...flags, fileURLToPath(this.file)]);
		const errors = child.stderr.toArray().then((chunks) => chunks.join(''));
		return { child, errors, lines: createInterface(child.stdout)[Symbol.asyncIterator]() };
	}
}

/** Handles a CappedProcess's requests in the child process. Calling `note` reports progress and resets the parent's timeout. */
export async function answerQuestions<Question, Answer, Note = never>(
	answerTo: (question: Question, note: (note: Note) => void) => Answer
): Promise<void> {
	// Write synchronously: a stream would buffer the data until the work ends, which may never happen.
	const send = (message: Message<Answer, Note>): void => {
		const bytes = Buffer.from(`${JSON.stringify(message)}\n`);
		for (let sent = 0; sent < bytes.length;) {
			try {
				sent += writeSync(1, bytes, sent);
			} catch (error) {
				if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
			}
		}
	};
	for await (const line of createInterface(process.stdin))
		send({ answer: answerTo(JSON.parse(line) as Question, (note) => send({ note })) });
}
