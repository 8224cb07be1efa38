import { spawn } from 'node:child_process';
import { once } from 'node:events';

export interface RunningClass {
	printed: string;
	port: string;
	/** The URLs that the command printed for learners (`link`) and for the teacher. */
	link: string;
	teacher: string;
	secret: string;
	/** The base URL for the pages' requests. */
	base: string;
	stop(signal?: NodeJS.Signals): Promise<void>;
}

/** Starts `swarmlab class` in a subprocess. Set $SWARMLAB_BIN to test an installed copy instead of this clone. */
export async function startClass(...argv: string[]): Promise<RunningClass> {
	const command = process.env['SWARMLAB_BIN'] ?? 'src/cli/swarmlab.mjs';
	const child = spawn(process.execPath, [command, 'class', '--port', '0', ...argv]);
	const ended = once(child, 'close');
	let printed = '';
	await new Promise<void>((resolve, reject) => {
		for (const stream of [child.stdout, child.stderr])
			stream.setEncoding('utf8').on('data', (text: string) => {
				printed += text;
				if (printed.includes('Ctrl-C')) resolve();
			});
		void ended.then(() => reject(new Error(printed)));
	});
	const [link = '', teacher = ''] = printed.match(/http:\S+/g) ?? [];
	const { origin, port } = new URL(teacher);
	const id = /data-class="(\w+)"/.exec(await (await fetch(origin)).text())![1]!;
	return {
		printed,
		port,
		link,
		teacher,
		secret: teacher.split('=')[1]!,
		base: `${origin}/live/${id}/`,
		async stop(signal) {
			child.kill(signal);
			await ended;
		}
	};
}
