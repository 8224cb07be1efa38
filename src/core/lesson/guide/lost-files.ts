import type { Files } from '../../sim/fs/files.ts';
import type { Sim } from '../../sim/sim.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { Fact } from '../../view/diagnosis/problem.ts';
import { fullPath, locationKey, type FileLocation } from '../../world/file-inputs.ts';
import type { ClusterShape } from '../../world/cluster-shape.ts';
import { solutionOf, type Lesson } from '../lesson-types.ts';

export interface LostFile extends FileLocation {
	/** The sequence number of the command line that removed the file. */
	command: number;
}

export const fileFact = ({ machine, path }: FileLocation): Fact => ({ kind: 'noFile', name: path, machine });

/** Tracks which of a lesson's files have been removed, because the trace has no events for files. */
export class LostFiles {
	private readonly files: readonly FileLocation[];
	private removed: LostFile[] = [];

	constructor(
		{ sim, view }: { sim: Sim; view: ClusterView },
		lesson: Lesson,
		private readonly filesOf: (machine: string) => Files
	) {
		this.files = filesIn(lesson, lesson.cluster).filter(({ machine }) => view.machines.has(machine));
		let before: FileLocation[] = [];
		sim.trace.listen((event) => {
			if (event.type !== 'command' && event.type !== 'command.end') return;
			const { present } = this;
			const command =
				event.type === 'command.end'
					? event.id
					: (view.commands.findLast(({ seq, code }) => code === undefined && seq < event.seq)?.seq ?? 0);
			const gone = before.filter((file) => !present.includes(file));
			this.removed = [...this.lost, ...gone.map((file) => ({ ...file, command }))];
			before = present;
		});
	}

	get present(): FileLocation[] {
		return this.files.filter((file) => this.exists(file));
	}

	get lost(): LostFile[] {
		return this.removed.filter((file) => !this.exists(file));
	}

	private exists({ machine, path }: FileLocation): boolean {
		return this.filesOf(machine).exists(path);
	}
}

/** Returns the files that a lesson provides, edits, checks, or names in a command. */
function filesIn({ steps, goalFiles = [] }: Lesson, { files = [] }: ClusterShape): FileLocation[] {
	const used = steps.flatMap(solutionOf).flatMap((action): FileLocation[] => {
		if (action.type === 'change') return [action];
		if (action.type !== 'command') return [];
		const paths = action.text.split(/[\s=<>'";]+/).filter((word) => /^[\w~./-]+$/.test(word) && word.includes('.'));
		return paths.map((path) => ({ machine: action.node, path }));
	});
	const all = [...files, ...goalFiles.map(([, file]) => file), ...used].map(({ machine, path }) => ({
		machine,
		path: fullPath(path)
	}));
	return [...new Map(all.map((file) => [locationKey(file), file])).values()];
}
