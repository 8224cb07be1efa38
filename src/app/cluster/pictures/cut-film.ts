import { sum } from 'd3';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { travelOf } from '../../../core/view/moments/travel.ts';
import { runningContainers, runningTasks } from '../../../core/view/running.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { PictureTexts } from '../../../languages/en/picture.ts';
import type { Film, Shot } from '../film/film.ts';
import { readingMs } from '../film/pace.ts';
import { briefCaptionOf, captionOf, skippedLabel } from '../film/story-shots.ts';
import { maskedData } from './mask/masked-data.ts';
import type { Cut, CutMoment } from './story-cut.ts';
import { commandsBelow, type Past } from './story-film.ts';
import { pictureTexts } from './texts.ts';

/** The real ms that a film's shots share, and those of each of an update's later tasks, which have one caption. */
const FILM_MS = 13_500;
const LATER_TASK_MS = 700;

/** Returns the short film for a story's GIF. Only its last caption is a whole sentence of the story. */
export function cutFilm(told: Cut, views: readonly ClusterView[], past: Past): Film {
	const { explainer, machines, language, mask } = past;
	const [cut, frames] = maskedData([told, views] as const, mask);
	const { moments } = cut;
	const t = pictureTexts(language).captions;
	const { stop } = CLUSTER_TEXTS[language];
	const captions = moments.map((moment, i) => {
		if (moment.part === 'opening') return openingCaption(moment, cut, frames[i]!, t) + stop;
		if (moment.part === 'later task') return t.laterTasks + stop;
		return (i === moments.length - 1 ? captionOf : briefCaptionOf)(moment.statement, cut, explainer, language);
	});
	const reading = captions.map((caption, i) => (moments[i]!.part === 'later task' ? 0 : readingMs(caption)));
	const laterMs = LATER_TASK_MS * moments.filter(({ part }) => part === 'later task').length;
	const own = moments.filter(({ part }) => part !== 'opening');
	const commands = commandsBelow(own, past);
	// A story's layout has a seat for every task of every moment. In an update, half of them would be empty.
	const isApart = cut.kind === 'update';
	const travelling = moments.map(
		(one, index) => travelOf(isApart ? { moments: [one], index: 0 } : { moments, index })?.ms ?? 0
	);
	const pace = Math.min(1, (FILM_MS - laterMs - sum(travelling)) / sum(reading));
	const shots = moments.map((moment, i): Shot => {
		const command = commands[own.indexOf(moment)];
		const skipped = moment.part ? undefined : skippedLabel(moment.at.t - (moments[i - 1] ?? moment).at.t, language);
		return {
			chapter: 0,
			ms: travelling[i]! + (Math.round(reading[i]! * pace) || LATER_TASK_MS),
			diagram: moment.diagram,
			picture: isApart ? { story: i, moment: 0 } : { story: 0, moment: i },
			caption: mask.sentence(captions[i]!),
			...(command && { command }),
			...(skipped && { skipped })
		};
	});
	const stories = isApart ? moments.map((one, i) => ({ moments: [one], frames: [frames[i]!] })) : [{ moments, frames }];
	const title = shots.at(-1)!.caption;
	return { title, machines, events: [], stories, chapters: [{ id: cut.kind, title }], shots };
}

function openingCaption(
	{ diagram }: CutMoment,
	{ kind }: Cut,
	cluster: ClusterView,
	t: PictureTexts['captions']
): string {
	const nodes = cluster.bestStore()?.nodes.size ?? 0;
	if (nodes === 0) return t.noSwarm;
	if (diagram === 'raft') return t.managers(cluster.managers().length, cluster.leader()?.machine);
	const tasks = runningTasks(cluster).size;
	if (tasks === 0) return t.noTasks(nodes);
	const busy = [...cluster.machines.values()].filter((one) => runningContainers(one).some(({ taskId }) => taskId));
	return t.tasks(tasks, busy.length, kind === 'lost node');
}
