import { inNoteColour } from '../../sim/notes.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { VI_END, VI_QUIT, viMark } from '../../shell/terminal/vi-mark.ts';
import { MissingProgram } from '../missing.ts';
import { allPrograms } from '../table.ts';

const ERASE_LAST_LINE = '\x1b[A\x1b[2K';

/**
 * Opens a file in the page's editor with Vim key bindings, and waits until it is closed. It also prompts to run nano
 * instead, because the editor can't access container files, and existing recordings answer this prompt.
 */
export const vi: Program = {
	name: 'vi',
	*run(sys) {
		const { machine, cwd } = sys;
		const [program = '', ...words] = sys.argv;
		if (!sys.terminal(0) || !sys.terminal(1)) return yield* new MissingProgram(program.replace(/^.*\//, '')).run(sys);
		const file = words.findLast((word) => !/^[-+]/.test(word));
		const line = words.find((word) => /^\+\d{1,9}$/.test(word));
		const path = joinPath(cwd, file ?? '.');
		const isContainer = machine.signalFirst !== undefined;
		const usesEditor = !isContainer && !machine.files.isDirectory(path);
		// Print notes directly, because `sim.notes` would delay them until the prompt is answered.
		const note = (text: string): Process<void> => sys.stdout.write(`${inNoteColour(text)}\n`);
		yield* note(
			usesEditor
				? "Swarmlab opens the file in its editor, with Vim's keys. Type :wq there to save it and come back."
				: "Swarmlab's vi needs the name of a file, and doesn't work in containers. Press Enter to use nano instead: Ctrl+O saves, and Ctrl+X exits."
		);
		if (words.some((word) => word !== file && word !== line))
			yield* note("Swarmlab's vi only takes one file and +LINE, so its other arguments have no effect here.");
		const mark = usesEditor ? viMark({ machine: machine.hostname, path, folder: cwd, line: Number(line ?? 1) }) : '';
		const argv = file === undefined ? ['nano'] : ['nano', file];
		yield* sys.stdout.write(`${mark}Run ${argv.join(' ')} instead? [Y/n] `);
		const answer = ((yield* sys.stdin.read()) ?? 'n').trim();
		yield* sys.stdout.write(answer === VI_QUIT ? VI_END + ERASE_LAST_LINE : VI_END);
		if (answer === VI_QUIT) return 0;
		if (!/^(y|yes)?$/i.test(answer)) return 1;
		const { nano } = (yield* allPrograms.load()).PROGRAMS.usual;
		return yield* nano.run(Object.assign(Object.create(sys) as Sys, { argv }));
	}
};
