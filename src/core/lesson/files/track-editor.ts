import { fullPath, isFileInput, isSameLocation, type FileLocation } from '../../world/file-inputs.ts';
import { diskOf } from '../../world/machine-files.ts';
import type { World } from '../../world/world.ts';
import type { Edit } from './describe-edit.ts';

const IN_EDITOR = /^\s*(?:sudo +)?(?:nano|vim?) +([\w./~-]+)\s*$/;

/**
 * Tracks the file that a command such as `nano compose.yaml` edits, so that the result can be exported instead of the
 * keystrokes.
 * @returns a function to call when the command exits, or undefined if the command isn't an editor. That function
 * reports no edit if the file is unchanged or was saved by the page's editor, which records its own saves.
 */
export function trackEditor(
	world: World,
	machine: string,
	line: string
): ((done: (edit: Edit | undefined) => void) => void) | undefined {
	const name = IN_EDITOR.exec(line)?.[1];
	if (name === undefined) return undefined;
	const place: FileLocation = { machine, path: fullPath(name, diskOf(world.machine(machine)).folder) };
	// Defer the read, so that it doesn't count against the running shell's limits.
	const read = (then: (text: string | undefined) => void): void =>
		void world.sim.after(0, () => then(world.readFile(machine, place.path)));
	let before: string | undefined;
	read((text) => (before = text));
	const inputs = world.inputs.length;
	const isSavedByPage = (): boolean =>
		!/\bnano /.test(line) &&
		world.inputs.slice(inputs).some((input) => isFileInput(input) && isSameLocation(input, place));
	return (done) =>
		read((text) =>
			done(text === undefined || text === before || isSavedByPage() ? undefined : { ...place, before, text })
		);
}
