import { createRng } from '../../sim/rng.ts';
import type { Subject } from '../../view/subject.ts';
import type { Lesson } from '../lesson-types.ts';

/** Returns the original lesson of a variant. Other lessons are returned unchanged. */
export const originalLesson = (lesson: Lesson): Lesson => (lesson.incident ?? lesson.project)?.written ?? lesson;

/**
 * Returns the variant of a lesson for a seed. In incidents and projects, the seed selects names, nodes and numbers. It
 * also selects an incident's cause, which `playHistory` must then set up.
 */
export function variantOf(lesson: Lesson, seed: number): Lesson {
	const written = originalLesson(lesson);
	if (written.project) return projectVariant(written, written.project.variants, seed);
	const { incident, cluster, intro, goalFiles } = written;
	if (!incident) return { ...lesson, seed };
	const cause = incident.causes[seed % incident.causes.length]!;
	const [report] = written.steps;
	const step = {
		...report!,
		blocks: [...report!.blocks, ...cause.step.blocks.filter(({ type }) => type === 'hint')],
		solutions: cause.step.solutions,
		wrongs: cause.step.wrongs,
		ownSolution: true
	};
	const vary = replacer(incident.variants, seed);
	const { files, images } = cluster;
	return {
		...written,
		...vary({ intro, steps: [step], ...(goalFiles && { goalFiles }) }),
		seed,
		cluster: { ...cluster, ...vary({ ...(files && { files }), ...(images && { images }) }) },
		incident: {
			...incident,
			...vary({ history: incident.history, symptom: incident.symptom, causes: [cause] }),
			...(incident.diagnoses && { diagnoses: vary(incident.diagnoses) }),
			...(incident.remarks && { remarks: vary(incident.remarks) }),
			written
		}
	};
}

/** Returns a project's variant for a seed. The default seed gives the project unchanged. */
function projectVariant(written: Lesson, variants: string[][], seed: number): Lesson {
	if (seed === written.seed) return written;
	const vary = replacer(variants, seed);
	const { intro, steps, goalFiles, cluster } = written;
	const { files, images } = cluster;
	const machines = cluster.machines.map((machine) => ({
		...machine,
		...(machine.names && { names: vary(machine.names) }),
		...(machine.mtu && { mtu: Number(vary(String(machine.mtu))) }),
		...(machine.public && { public: vary(machine.public) })
	}));
	return {
		...written,
		...vary({ intro, steps, ...(goalFiles && { goalFiles }) }),
		seed,
		cluster: {
			...cluster,
			machines,
			...vary({ network: cluster.network, ...(files && { files }), ...(images && { images }) })
		},
		project: { variants, written }
	};
}

/**
 * Returns a seed, counting up from `seed`, that selects an unseen cause. If all causes were seen, it selects the least
 * recent.
 * @param seen the seeds already played, oldest first
 */
export function seedOfOtherCause(lesson: Lesson, seed: number, seen: readonly number[]): number {
	const { length } = originalLesson(lesson).incident!.causes;
	const lastSeen = (one: number): number => seen.findLastIndex((other) => other % length === one % length);
	return Array.from({ length }, (_, i) => seed + i).sort((a, b) => lastSeen(a) - lastSeen(b))[0]!;
}

/** Keys whose values identify parts of the lesson, and so are never substituted. */
const FIXED_KEYS = new Set(['id', 'type', 'kind', 'view', 'show', 'lesson']);

/**
 * Shuffles each word list, and returns a function that applies the resulting substitutions to all strings in an object.
 */
function replacer(variants: readonly string[][], seed: number): <T>(data: T) => T {
	const rng = createRng(`variant ${seed}`);
	const others = new Map(variants.flatMap((words) => rng.shuffle(words).map((other, i) => [words[i]!, other])));
	if (others.size === 0) return (data) => data;
	const words = [...others.keys()].sort((a, b) => b.length - a.length).map((word) => word.replaceAll('.', '\\.'));
	const pattern = new RegExp(`(?<![A-Za-z0-9])(?:${words.join('|')})(?![A-Za-z0-9])`, 'g');
	const port = (value: number): number => Number(others.get(String(value)) ?? value);
	const replace = (key: string, value: unknown): unknown => {
		// Ports are stored as numbers, but must be substituted too.
		if (key === 'port' && typeof value === 'number') return port(value);
		if (key === 'subject') return { ...(value as Subject), ports: (value as Subject).ports.map(port) };
		if (typeof value !== 'string' || FIXED_KEYS.has(key)) return value;
		return value.replace(pattern, (word) => others.get(word)!);
	};
	return <T>(data: T) => JSON.parse(JSON.stringify(data, replace)) as T;
}
