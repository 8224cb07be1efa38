import { fullPath, isFileInput, isSamePlace, type FilePlace } from '../../world/file-inputs.ts';
import { diskOf } from '../../world/machine-files.ts';
import type { World } from '../../world/world.ts';
import type { Edit } from './describe-edit.ts';

const IN_EDITOR = /^\s*(?:sudo +)?(?:nano|vim?) +([\w./~-]+)\s*$/;

/**
 * Tells what a command such as `nano compose.yaml` has done to its file. The keys that were typed are of no use to anybody else.
 * @returns undefined for other commands. Otherwise, call it when the command has ended. There's no edit if nothing
 * has changed, or if `vi` has used the page's editor, whose saves are inputs of their own
 */
export function followEditor(
	world: World,
	machine: string,
	line: string
): ((done: (edit: Edit | undefined) => void) => void) | undefined {
	const name = IN_EDITOR.exec(line)?.[1];
	if (name === undefined) return undefined;
	const place: FilePlace = { machine, path: fullPath(name, diskOf(world.machine(machine)).folder) };
	// Reading at once would count as the shell's own work.
	const read = (then: (text: string | undefined) => void): void =>
		void world.sim.after(0, () => then(world.readFile(machine, place.path)));
	let before: string | undefined;
	read((text) => (before = text));
	const inputs = world.inputs.length;
	const isSavedByPage = (): boolean =>
		!/\bnano /.test(line) &&
		world.inputs.slice(inputs).some((input) => isFileInput(input) && isSamePlace(input, place));
	return (done) =>
		read((text) =>
			done(text === undefined || text === before || isSavedByPage() ? undefined : { ...place, before, text })
		);
}
