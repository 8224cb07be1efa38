import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Lazy module with less common blocks and on-demand UI, such as predictions, hints and the glossary. */
export const LESSON_EXTRAS = new Lazy(() => import('./extras.ts'));
/** Experiments have their own chunk, because few lessons use them. */
export const EXPERIMENT = new Lazy(() => import('./experiment/Experiment.svelte'));
export const SIMULATION = new Lazy(() => import('./blocks/simulation.ts').then(({ load }) => load()));
export const FILE_CARDS = new Lazy(() => import('./blocks/file-cards.ts'));
export const QUIZ = new Lazy(() => import('./questions/Quiz.svelte'));
/** Lazy module for printing a lesson. It also loads the diagrams. */
export const PRINT = new Lazy(async () => {
	const { PrintLesson, loadDiagrams } = await import('./print/print.ts');
	await loadDiagrams();
	return { PrintLesson };
});
export const INCIDENT = new Lazy(() => import('./incident/incident.ts'));
export const TESTING = new Lazy(() => import('./testing/testing.ts'));
export const OBSTACLE = new Lazy(() => import('./obstacle/obstacle.ts'));
export const COMPARISON = new Lazy(() => import('./compare/Comparison.svelte'));
/** The note that brings back the learner's version of a file. */
export const KEPT_FILES = new Lazy(() => import('./navigation/KeptFiles.svelte'));
export const ENDING = new Lazy(() => import('./ending/ending.ts'));
/** The dialog "Report a problem". */
export const FEEDBACK = new Lazy(() => import('./feedback/report-problem.ts'));
/** A command's result below its card, which only the narrow layout shows. */
export const RESULT = new Lazy(() => import('./commands/Result.svelte'));

/** Tells whether an invariant's site is losing requests. */
export const INVARIANT_REQUESTS = new Lazy(() => import('../../../core/view/ingress/invariant-requests.ts'));
