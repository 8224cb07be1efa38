import type { Figure } from '../../../core/lesson/figure/figure.ts';
import type { Showable } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import { EventExplainer } from '../../cluster/explanation/event-explainer.ts';
import type { Film, Point, Shot, ShotCommand } from '../../cluster/film/film.ts';
import { NOTABLE_WAIT_MS, readingMs } from '../../cluster/film/pace.ts';
import { beatsIn, slowRun } from '../../cluster/film/slow-runs.ts';
import { captionOf, skippedLabel } from '../../cluster/film/story-shots.ts';
import type { Mask } from '../../cluster/pictures/mask/mask.ts';
import { maskedData } from '../../cluster/pictures/mask/masked-data.ts';
import { shownCommand, shownOutput } from '../../cluster/pictures/shown-command.ts';
import type { FigureTrace } from '../../simulation/worker-client/figure-trace.ts';

/** The real time that a figure's runs share, in ms. */
const RUNS_MS = 8000;
/** The least time for a command and its output, and how long the picture stands still after a run, in real ms. */
const COMMAND_MS = 1800;
const AFTER_RUN_MS = 600;
/** How long a film goes on after the last change, in virtual ms. */
const SETTLING_MS = 3000;

interface Options {
	machines: Film['machines'];
	language: Language;
	mask: Mask;
}

export const shownParts = ({ show }: Figure): Showable[] => show.filter((part) => part !== 'heartbeats');

/** Returns a film of a figure's run, with one shot for each command or fault, and one for the result. */
export function figureFilm(figure: Figure, trace: FigureTrace, { machines, language, mask }: Options): Film {
	const { events, from, end, outcome } = trace;
	const explainer = new EventExplainer(events);
	const title = mask.sentence(figure.caption);
	const actions = events.filter(({ type, seq }) => seq > from.seq && (type === 'command' || type === 'fault'));
	const last = { t: end, seq: Infinity };
	// A script often waits for longer than things take. The film skips that wait, unless it's all there is to see.
	const change = events.findLast((event) => event.seq > from.seq && !isNoise(event));
	const settled = { ...last, t: Math.min(end, (change?.t ?? end) + SETTLING_MS) };
	const speed = Math.max(1, (settled.t - from.t) / RUNS_MS);
	const common = { chapter: 0, diagram: figure.view, show: shownParts(figure) };
	const masked = maskedData(events, mask);
	const beats = beatsIn(masked);
	const transcript = [...trace.commands];

	function commandOf(action: SeenEvent | undefined): ShotCommand | undefined {
		if (action?.type !== 'command') return undefined;
		const index = transcript.findIndex(({ node }) => node === action.where);
		const lines = index < 0 ? [] : shownOutput(action.line, transcript.splice(index, 1)[0]!.output, mask);
		const ended = events.find(
			(one) => one.type === 'command.end' && one.where === action.where && one.id === action.id
		);
		return {
			machine: action.where,
			text: shownCommand(action.line, mask),
			output: ended ? [{ t: ended.t, lines }] : []
		};
	}

	function shotOf(action: SeenEvent | undefined, start: Point, to: Point): Shot {
		const isFault = action?.type === 'fault';
		const caption = isFault
			? mask.sentence(captionOf({ is: 'event', event: action }, undefined, explainer, language))
			: title;
		const virtualMs = to.t - start.t;
		const run = Math.round(virtualMs / speed);
		const picture = slowRun({ from: start, to, ms: run }, figure.view, beats);
		const ms = Math.max(picture.ms + AFTER_RUN_MS, isFault ? readingMs(caption) : COMMAND_MS);
		const command = commandOf(action);
		const isSpedUp = virtualMs - run >= NOTABLE_WAIT_MS;
		const skipped = isSpedUp ? CLUSTER_TEXTS[language].moments.spedUp(virtualMs) : undefined;
		return { ...common, ms, caption, picture, ...(command && { command }), ...(skipped && { skipped }) };
	}

	// The first shot shows the cluster before anything happens, for as long as it takes to read the figure's caption. Many
	// sites show it as a still, so if its rows would be empty, it shows the end instead.
	const start = before(actions[0]) ?? settled;
	const isEmpty =
		figure.view === 'replicas' && !events.some(({ type, seq }) => type === 'container' && seq <= start.seq);
	const opening = isEmpty ? shotOf(undefined, last, last) : shotOf(undefined, from, start);
	const shots = [
		{ ...opening, ms: Math.max(opening.ms, readingMs(title) / 2) },
		...actions.map((action, i) => shotOf(action, action, before(actions[i + 1]) ?? settled))
	];
	const caption = mask.sentence(outcome.result) || title;
	const { command } = shots.at(-1)!;
	const picture = { from: last, to: last, ms: 0 };
	const skipped = skippedLabel(end - settled.t, language);
	const ms = readingMs(caption);
	shots.push({ ...common, ms, caption, picture, ...(command && { command }), ...(skipped && { skipped }) });
	return {
		title,
		machines,
		events: masked,
		stories: [],
		chapters: [{ id: figure.id, title }],
		shots
	};
}

/** Returns the point just before an action. Events that only diagrams see have fractional sequence numbers. */
const before = (action: SeenEvent | undefined): Point | undefined => action && { t: action.t, seq: action.seq - 0.001 };
