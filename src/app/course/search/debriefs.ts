import { loadSavedRecording } from '../../../classroom/progress/unpack.ts';
import { MILESTONES } from '../../../core/lesson/incident/incident.ts';
import { variantOf } from '../../../core/lesson/incident/variant.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { WorldStore } from '../../storage/world-store.ts';
import type { SearchIndex } from '../../catalog/search-index.ts';
import { linesOf } from '../../catalog/search-text.ts';

/**
 * Builds a search index of the incident debriefs that the learner has seen. The site's index omits debriefs, because
 * they are spoilers. Each entry uses the variant's seed as its step ID, so that its link opens that variant.
 */
export async function seenDebriefs(
	incidents: readonly string[],
	worlds: WorldStore,
	load: (id: string) => Promise<Lesson | undefined>
): Promise<SearchIndex> {
	const lessons = incidents.map(async (id) => {
		const seeds = worlds
			.of(id)
			.flatMap((world) => (world.isShared ? [] : (loadSavedRecording(worlds, world.id) ?? [])))
			.filter(({ inputs }) =>
				inputs.some(
					(input) => input.type === 'step' && (input.step === MILESTONES.fixed || input.step === MILESTONES.debrief)
				)
			)
			.map(({ seed }) => seed);
		const lesson = seeds.length > 0 ? await load(id) : undefined;
		if (!lesson?.incident) return [];
		const steps = [...new Set(seeds)].map((seed) => {
			const { title, blocks } = variantOf(lesson, seed).incident!.causes[0]!.step;
			return { id: String(seed), title, text: blocks.flatMap(linesOf).join('\n') };
		});
		return [{ id, title: lesson.title, summary: '', steps }];
	});
	return { lessons: (await Promise.all(lessons)).flat(), terms: [] };
}
