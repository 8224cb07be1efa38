import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';

export interface Caps {
	/** Of JavaScript's heap. */
	megabytes: number;
	/** Between two signs of life. It's far more than needed, because a busy machine can be many times slower. */
	seconds: number;
}

export type Outcome<Answer> = { answer: Answer } | { failure: string };
type Message<Answer, Note> = { answer: Answer } | { note: Note };

/** Work that may hang or take all memory, in a process of its own. After a failure, the next question starts a new one. */
export class CappedProcess<Question, Answer, Note = never> {
	private running:
		| {
				child: ChildProcessByStdio<Writable, Readable, Readable>;
				lines: AsyncIterator<string>;
				errors: Promise<string>;
		  }
		| undefined;

	/** @param file calls `answerQuestions` */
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

/** The other end of a CappedProcess. Each note is a sign of life. */
export async function answerQuestions<Question, Answer, Note = never>(
	answerTo: (question: Question, note: (note: Note) => void) => Answer
): Promise<void> {
	// A stream would keep its data until the work is over, which may be never.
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
