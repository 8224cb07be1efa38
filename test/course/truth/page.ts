// Renders what the page would show of a lesson that's being played. No other file in this folder may import a view.
import { render } from 'svelte/server';
import { DIAGRAMS } from '../../../src/app/cluster/diagrams/diagram-table.ts';
import { diagramComponent, type DiagramProps } from '../../../src/app/cluster/diagrams/diagram.ts';
import { providePanelSizes, Size } from '../../../src/app/cluster/diagrams/frame/size.svelte.ts';
import { provideStage } from '../../../src/app/cluster/diagrams/frame/stage.ts';
import { TEXT_VIEW } from '../../../src/app/cluster/diagrams/lazy.ts';
import { providePlay, type Margin } from '../../../src/app/cluster/diagrams/play/play.ts';
import { questionMargin, standingOfReasons } from '../../../src/app/cluster/play/step-margin.ts';
import { LAZY_CLUSTER_TEXTS } from '../../../src/app/settings/texts.ts';
import { Lazy } from '../../../src/app/ui/loading/lazy.svelte.ts';
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { awaitsAttempt, stepSubject } from '../../../src/core/lesson/run/step-picture.ts';
import type { Beat } from '../../../src/core/view/slow-motion.ts';
import { subjectIn } from '../../../src/core/view/subject.ts';
import { ageOf } from '../../../src/languages/narration/age.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { watchNews } from '../../app/cluster/explanation/news.ts';

const modules = [...Object.values(DIAGRAMS).map(({ parts }) => parts), ...Object.values(LAZY_CLUSTER_TEXTS), TEXT_VIEW];
await Promise.all(modules.flatMap((module) => (module instanceof Lazy ? [module.request()] : [])));

export interface Shown {
	where: 'replicas' | 'raft' | 'ingress' | 'rollout' | 'line';
	form: 'full' | 'text';
	html: string;
}

const ignore = (): void => {};

/** Returns the reasons beside the rows, for a learner who has picked the first choice of the step's last prediction. */
function marginOf({ world, runner }: LessonPlay): Margin | undefined {
	const questions = predictionsOf(runner.step);
	const index = questions.findLastIndex(({ point }) => point);
	const result = runner.state.steps[runner.state.current]!.verdicts[index];
	if (!result) return undefined;
	const asked = { question: questions[index]!, guess: 0, result };
	const standing = standingOfReasons(asked, world.view, world.sim.now);
	const age = standing === 'dated' ? ageOf(world.sim.now - result.at!, 'en') : undefined;
	return standing === 'over' ? undefined : questionMargin(asked, world.view, CLUSTER_TEXTS.en, age);
}

/** Returns a function that renders the line, and four diagrams with their text versions. */
export function watchPage(play: LessonPlay): (isAsked: boolean, beat?: Beat) => Shown[] {
	const { world, runner } = play;
	const machines = world.machines.map(({ hostname, address, role }) => ({ name: hostname, address, role }));
	const news = watchNews(world);
	return (isAsked, beat) => {
		const cluster = world.view;
		const state = runner.state.steps[runner.state.current];
		const subject = subjectIn(cluster, stepSubject(runner.step, state), undefined);
		const props: Omit<DiagramProps, 'form'> = {
			...{ source: { cluster }, now: world.sim.now, machines, language: 'en' },
			...{
				subject,
				isAsked,
				...(beat && { live: { beat } }),
				hidesDiagnosis: awaitsAttempt(runner.step, state, cluster)
			},
			...{ speed: 1, playing: false, narrow: false, watch: () => ignore, onpick: ignore, onmenu: ignore }
		};
		const diagrams = (['replicas', 'raft', 'ingress', 'rollout'] as const).flatMap((where) =>
			(['full', 'text'] as const).map((form): Shown => {
				const Diagram = diagramComponent(where)!;
				const Panel: typeof Diagram = (internals, given) => {
					providePanelSizes(() => new Size(860, 480));
					provideStage({ machines: ignore as never });
					providePlay({ offers: () => false, make: ignore, margin: isAsked ? undefined : marginOf(play) });
					return Diagram(internals, given);
				};
				return { where, form, html: render(Panel, { props: { ...props, form }, context: new Map() }).body };
			})
		);
		const said = beat ? CLUSTER_TEXTS.en.slowMotion.beat(beat) : news.headline(subject);
		const line = said.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
		return [...diagrams, { where: 'line', form: 'text', html: `<p data-line>${line}</p>` }];
	};
}
