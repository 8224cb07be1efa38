// Lays out the Replicas diagram for each finished step and each story, in both languages. Nothing may overlap or leave the
// picture, each moment marks what it names, and only a split moves anything within a story.
import { afterAll, expect } from 'vitest';
import { imagePlacer } from '../../../src/app/cluster/diagrams/replicas/image-rows.ts';
import { replicasLayout, type ReplicasLayout } from '../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf, type Scene } from '../../../src/app/cluster/diagrams/replicas/scene.ts';
import { framesFor } from '../../../src/app/cluster/diagrams/rows/frame.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import type { Moment } from '../../../src/core/view/moments/story.ts';
import { relevantImages, withImages } from '../../../src/core/view/replicas/images.ts';
import { replicasView, type ReplicasViewModel } from '../../../src/core/view/replicas/replicas.ts';
import { NO_SUBJECT, subjectIn, type Subject } from '../../../src/core/view/subject.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { layoutProblems, momentProblems, placesIn } from '../../app/cluster/diagrams/replicas-problems.ts';
import { byTier } from '../../support/tiers.ts';
import type { Checker } from './checked-play.ts';

/** The diagram's room at 1366 × 768, the same beside the editor, and on a phone. */
const SIZES = { stage: [974, 316], editor: [574, 316], phone: [390, 260] } as const;
type Size = keyof typeof SIZES;
const ALL_SIZES = Object.keys(SIZES) as Size[];
const shapeOf = (): 'worker' => 'worker';
const sidesIn = ({ nodeRows }: ReplicasViewModel): string =>
	nodeRows.flatMap(({ side }) => (side < 0 ? [] : side)).join();

/** Calls `check` for each language and size, and returns the problems that it finds. */
function inAllForms(
	sizes: readonly Size[],
	scenesIn: (texts: (typeof CLUSTER_TEXTS)['en']) => Scene[],
	check: (layouts: ReplicasLayout[], size: Size) => string[]
): string[] {
	return LANGUAGES.flatMap((language) => {
		const texts = CLUSTER_TEXTS[language];
		const scenes = scenesIn(texts);
		return sizes.flatMap((size) => {
			const [width, height] = SIZES[size];
			const layouts = scenes.map(replicasLayout(scenes, { width, height, texts, fills: size !== 'phone' }));
			const problems = [...layouts.flatMap(layoutProblems), ...check(layouts, size)];
			return [...new Set(problems)].slice(0, 3).map((problem) => `${size}, ${language}: ${problem}`);
		});
	});
}

/** Checks those of a story's moments that Replicas shows. */
export function checkReplicasStills(all: readonly Moment[], frames: readonly ClusterView[]): string[] {
	const own = all.flatMap((moment, i) =>
		moment.diagram === 'replicas' ? { moment, view: replicasView(frames[i]!, shapeOf) } : []
	);
	if (own.length === 0) return [];
	const subject = subjectIn(frames.at(-1)!, NO_SUBJECT);
	return inAllForms(
		byTier(['editor', 'phone'], ALL_SIZES),
		(texts) => own.map(({ moment, view }) => sceneOf(view, { now: moment.at.t, texts, moment, subject })),
		(layouts) => {
			const places = new Map<string, string>();
			return layouts.flatMap((layout, i) => [
				...momentProblems(layout, own[i]!.moment).map((problem) => `"${own[i]!.moment.statement.is}": ${problem}`),
				...[...placesIn(layout)].flatMap(([name, place]) => {
					const key = `${name}, with the sides ${sidesIn(own[i]!.view)}`;
					const before = places.get(key) ?? place;
					places.set(key, place);
					return before === place ? [] : `${key} moves`;
				})
			]);
		}
	);
}

/** Checks that the images fit, that no row moves for them, and that each machine names one of those that it has. */
function imageProblems(plain: ReplicasViewModel, cluster: ClusterView, subject: Subject): string[] {
	const view = withImages(plain, cluster);
	return LANGUAGES.flatMap((language) =>
		(['stage', 'editor'] as const).flatMap((size) => {
			const texts = CLUSTER_TEXTS[language];
			const [width, height] = SIZES[size];
			const scene = sceneOf(view, { now: view.now, texts, subject });
			const options = { width, height, texts, fills: true };
			const layout = replicasLayout([scene], { ...options, images: imagePlacer(view.images!, texts) })(scene);
			const { rows } = framesFor([view], options)(view);
			const unnamed = layout.rows.filter(
				({ node: { mark }, images }) =>
					!mark.isFormer &&
					relevantImages(view.images!, mark.machine).length > 0 &&
					!images.some(({ label }) => label.startsWith(mark.machine))
			);
			return [
				...layoutProblems(layout),
				...(layout.rows.every(({ y, height }, i) => y === rows[i]!.y && height === rows[i]!.height)
					? []
					: ['rows move']),
				...unnamed.map(({ node }) => `${node.mark.machine} shows no image`)
			].map((problem) => `images, ${size}, ${language}: ${problem}`);
		})
	);
}

/** Returns the checker of finished steps for one test file, which prints its counts at the end. */
export function replicasLayoutChecks(): Checker {
	const counts = { steps: 0, stage: 0, editor: 0, phone: 0 };
	afterAll(() => {
		const { steps, stage, editor, phone } = counts;
		console.log(
			`Replicas in ${steps} steps. Too high: ${stage} on the stage, ${editor} with the editor, ${phone} on a phone.`
		);
		expect(steps).toBeGreaterThan(0);
	});
	return ({ world, lesson }) => ({
		afterStep(index) {
			const view = replicasView(world.view, shapeOf);
			if (view.nodeRows.length === 0) return;
			const subject = subjectIn(world.view, lesson.steps[index]!.subject ?? NO_SUBJECT);
			const tooHigh = new Set<Size>();
			const problems = inAllForms(
				ALL_SIZES,
				(texts) => [sceneOf(view, { now: world.sim.now, texts, subject })],
				([layout], size) => {
					if (layout!.height > SIZES[size][1]) tooHigh.add(size);
					return [];
				}
			);
			if (lesson.steps[index]!.show?.includes('images')) problems.push(...imageProblems(view, world.view, subject));
			expect.soft(problems, `Replicas after ${lesson.steps[index]!.id}`).toEqual([]);
			counts.steps++;
			for (const size of tooHigh) counts[size]++;
		}
	});
}
