import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** What only some steps have, and what opens when the learner asks for it. */
export const LESSON_EXTRAS = new Lazy(() => import('./extras.ts'));
/** Few lessons have one. */
export const EXPERIMENT = new Lazy(() => import('./Experiment.svelte'));
export const SIMULATION = new Lazy(() => import('./blocks/simulation.ts').then(({ load }) => load()));
export const FILE_CARDS = new Lazy(() => import('./blocks/file-cards.ts'));
export const QUIZ = new Lazy(() => import('./quiz/Quiz.svelte'));
/** The lesson on paper, with everything that its diagrams may need. */
export const PRINT = new Lazy(async () => {
	const { PrintLesson, loadDiagrams } = await import('./print.ts');
	await loadDiagrams();
	return { PrintLesson };
});
export const INCIDENT = new Lazy(() => import('./incident/incident.ts'));
export const TESTING = new Lazy(() => import('./testing/testing.ts'));
export const ENDING = new Lazy(() => import('./ending/ending.ts'));
