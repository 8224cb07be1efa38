// Checks that after each action, a lesson's diagrams fit the strip above the text on a phone, in both languages.
import { expect } from 'vitest';
import { arrange } from '../../../src/app/cluster/diagrams/app/arrange.ts';
import { ingressLayout } from '../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import type { Extent } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import { raftLayout } from '../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { replicasLayout } from '../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf } from '../../../src/app/cluster/diagrams/replicas/scene.ts';
import { RolloutLayout } from '../../../src/app/cluster/diagrams/rollout/rollout-layout.ts';
import { LANGUAGES, type Language } from '../../../src/core/locale/languages.ts';
import { appView } from '../../../src/core/view/app/app.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { rolloutView } from '../../../src/core/view/rollout/rollout.ts';
import type { World } from '../../../src/core/world/world.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import type { Checker } from './checked-play.ts';

const STRIPS: readonly Extent[] = [
	{ width: 390, height: 180 },
	{ width: 320, height: 150 }
];
/** The lessons that readers of a post are most likely to open on a phone. */
const LESSONS = ['first-swarm', 'pi-swarm-mode', 'ship-stack'];
/** The margin below the App diagram's map, in px. */
const BELOW_MAP = 10;
const shapeOf = (): 'worker' => 'worker';

function layoutsOf({ view, sim: { now } }: World, space: Extent, language: Language): Record<string, Extent> {
	const texts = CLUSTER_TEXTS[language];
	const scene = sceneOf(replicasView(view, shapeOf), { now, texts });
	const { rollout } = rolloutView(view, now, {});
	const chart = rollout && new RolloutLayout(rollout, { ...space, size: 'phone', reserved: 0 }, language);
	const room = { ...space, height: space.height - BELOW_MAP, isPhone: true, isStrip: true };
	const map = arrange(appView(view), room, new Map(), texts);
	return {
		replicas: replicasLayout([scene], { ...space, texts })(scene),
		raft: raftLayout(raftView(view, shapeOf), { ...space, texts, now }),
		ingress: ingressLayout(ingressView(view, shapeOf), { ...space, texts }),
		app: { width: map.width, height: map.height + BELOW_MAP },
		rollout: { width: space.width, height: chart?.height ?? 0 }
	};
}

export const fitsStrip: Checker = ({ world, lesson }) => {
	if (!LESSONS.includes(lesson.id)) return {};
	const problems = new Set<string>();
	return {
		afterAction() {
			for (const space of STRIPS)
				for (const language of LANGUAGES)
					for (const [name, { width, height }] of Object.entries(layoutsOf(world, space, language)))
						if (width > space.width || height > space.height)
							problems.add(`step ${world.view.step.number}, ${language}: ${name} needs ${width} × ${height}`);
		},
		atEnd: () => expect.soft([...problems], 'diagrams in a strip').toEqual([])
	};
};
