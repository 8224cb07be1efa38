// Cuts the trace of a test's copy into a film, with one chapter for each trial that's worth watching.
import { deedText, outcomeText, resultText } from '../../../../common/trial-text.ts';
import { isWorthWatching } from '../../../../core/lesson/report/spans.ts';
import type { TestTrial, TrialTexts } from '../../../../core/lesson/report/trial.ts';
import type { Film, Shot } from '../../../cluster/film/film.ts';
import { beatsIn, withBeats } from '../../../cluster/film/slow-runs.ts';
import type { RecordedBeat } from '../../../simulation/worker/beat-finder.ts';
import type { TestFootage } from '../../../simulation/worker/test-record.ts';

/** The film's length without slow motion, in real ms. */
const FILM_MS = 10_000;
/** The virtual ms after a deed by which the picture shows it, and after a moment by which its consequences do. */
const EFFECT_MS = 400;
/** The shortest trial, in real ms, that has time to stop at its moments. A failed one always does. */
const DETAILED_MS = 4000;
/** The share of a shot in which time runs. The rest is for reading its caption. */
const RUNNING = 0.4;

export interface FilmWords {
	trials: TrialTexts;
	before: string;
	/** The caption of a failure's last shot. */
	failure: string;
}

/** A point at which the picture stands still. `weight` is its share of the trial's time. */
interface Stop {
	t: number;
	caption: string;
	weight: number;
}

/** A chapter's index is that of its trial. */
export function testFilm(
	trials: readonly TestTrial[],
	footage: TestFootage,
	machines: Film['machines'],
	words: FilmWords
): Film {
	const weightOf = (trial: TestTrial): number => (!isWorthWatching(trial) ? 0 : trial.verdict === 'failed' ? 2 : 1);
	const total = trials.reduce((sum, trial) => sum + weightOf(trial), 0);
	const hasRaft = trials.some(({ diagram }) => diagram === 'raft');
	const elections = hasRaft
		? beatsIn(footage.events, footage.start).filter(({ beat }) => beat.topic === 'election')
		: [];
	const shots = trials.flatMap((trial, chapter) => {
		// A failure with nothing to see still needs its moment.
		const weight = weightOf(trial) || (trial.verdict === 'failed' ? 0.5 : 0);
		return weight > 0 ? shotsOf(trial, chapter, (FILM_MS * weight) / total, elections, words) : [];
	});
	const chapters = trials.map((trial, index) => ({ id: String(index), title: deedText(trial, words.trials) }));
	return { title: '', machines, ...footage, stories: [], chapters, shots };
}

function shotsOf(
	trial: TestTrial,
	chapter: number,
	ms: number,
	elections: readonly RecordedBeat[],
	words: FilmWords
): Shot[] {
	const isDetailed = trial.verdict === 'failed' || ms >= DETAILED_MS;
	const stops = stopsOf(trial, isDetailed, words);
	const beats = isDetailed && trial.diagram === 'raft' ? elections.filter(({ at }) => at.seq < trial.lastSeq) : [];
	const total = stops.reduce((sum, { weight }) => sum + weight, 0);
	return stops.map(({ t, caption, weight }, index) => {
		const length = Math.round((ms * weight) / total);
		const [from, to] = [stops[index - 1]?.t ?? t, t].map((at) => ({ t: at, seq: trial.lastSeq }));
		const run = { from: from!, to: to!, ms: from!.t < t ? Math.round(length * RUNNING) : 0 };
		const picture = withBeats(
			run,
			beats.filter(({ at }) => at.t > from!.t && at.t <= t)
		);
		return { chapter, ms: length - run.ms + picture.ms, diagram: trial.diagram, picture, caption };
	});
}

function stopsOf(trial: TestTrial, isDetailed: boolean, words: FilmWords): Stop[] {
	const { from, to, verdict } = trial;
	const { sequence, stop } = words.trials;
	const shownAt = (afterMs: number): number => Math.min(to, from + afterMs + EFFECT_MS);
	// The result's caption would only repeat a last moment that it includes.
	const isRepeated = verdict !== 'failed' && trial.outcomes.some(({ kind }) => kind === trial.moments.at(-1)?.kind);
	const moments = (isDetailed ? trial.moments.slice(0, isRepeated ? -1 : undefined) : []).map((moment) => ({
		t: shownAt(moment.afterMs),
		caption: sequence([outcomeText(moment, words.trials)]) + stop,
		weight: 2
	}));
	const result = resultText(trial, words.trials);
	const deed = deedText(trial, words.trials) + stop;
	return [
		// Until the update begins, Rollout shows the one before.
		...(trial.diagram === 'rollout' ? [] : [{ t: from - 1, caption: words.before, weight: isDetailed ? 1 : 0.5 }]),
		{ t: shownAt(0), caption: deed, weight: 1 },
		...moments,
		{ t: to, caption: verdict === 'failed' ? words.failure : result ? sequence([result]) : deed, weight: 3 }
	];
}
