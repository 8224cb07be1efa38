import { appText } from '../../../src/languages/narration/app-text.ts';
import { appView } from '../../../src/core/view/app/app.ts';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { ingressText } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { rolloutText } from '../../../src/languages/narration/rollout-text.ts';
import { rolloutView } from '../../../src/core/view/rollout/rollout.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';

const shapeOf = (): 'worker' => 'worker';

/** Returns the diagrams' text alternatives, with one line per sentence or table row. */
export function textAlternativesOf(view: ClusterView, now: number): string[] {
	const alternatives = {
		replicas: replicasText(replicasView(view, shapeOf), 'en'),
		raft: raftText(raftView(view, shapeOf), 'en'),
		ingress: ingressText(ingressView(view, shapeOf), 'en'),
		app: appText(appView(view), 'en'),
		rollout: rolloutText(rolloutView(view, now), 'en')
	};
	return Object.entries(alternatives).flatMap(([name, { sentence, tables }]) =>
		[sentence, ...tables.flatMap(({ rows }) => rows)].map((line) => `${name}: ${JSON.stringify(line)}`)
	);
}
