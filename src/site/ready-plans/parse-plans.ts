import { questionsIn, type Step } from '../../core/lesson/lesson-types.ts';
import { unknownWord } from '../../core/lesson/lesson-error.ts';
import { YamlNode } from '../../core/lesson/yaml/yaml-node.ts';
import { LANGUAGES, SOURCE_LANGUAGE, type Language } from '../../core/locale/languages.ts';

type Text = Partial<Record<Language, string>>;

export interface WrittenFigure {
	/** The figure's name, as ESSAY/FIGURE. */
	name: string;
	ask?: Text;
	/** The name of the switch or slider whose positions are played in turn. */
	vary?: string;
	isOptional?: boolean;
}

/** Teaching notes for a lesson. If `title` is set, it describes another activity instead, such as a talk or a break. */
interface Activity {
	id: string;
	title?: Text;
	figures: WrittenFigure[];
	/** The IDs of the steps whose first question the room votes on, before the lesson and after it. */
	vote?: string[];
	review?: string[];
	sandbox?: Text;
	discuss?: Text;
	stuck?: Text;
}

export interface WrittenPlan {
	id: string;
	title: Text;
	summary: Text;
	objectives: Text[];
	days: (Activity & { minutes: number })[][];
	homework: string[];
}

/** The lesson and figure names that plans may refer to. */
interface Known {
	lessons: readonly string[];
	/** The figures in the site's essays, with their switches and sliders. References to other essays aren't validated. */
	figures: ReadonlyMap<string, readonly string[]>;
	/** The steps of each lesson of the site. */
	steps: ReadonlyMap<string, readonly Step[]>;
	/** The lessons in the plans' own folder. The others can change without the plans' author. */
	own: readonly string[];
}

const MINUTES_PER_DAY = 24 * 60;

/** Reads class-plans.yaml. @throws LessonError */
export function parsePlans(text: string, file: string, known: Known): WrittenPlan[] {
	const root = YamlNode.parse(text, file).map(['plans', 'activities']);
	const activities = root.has('activities') ? valuesOf(root.need('activities')) : [];
	const described = activities.map((field) => readActivity(field, known));
	const names = [...new Set([...described.map(({ id }) => id), ...known.lessons])];
	const readSlot = (item: YamlNode): WrittenPlan['days'][0][0] => {
		const [slot, other] = valuesOf(item);
		if (!slot || other) return item.fail('write one lesson or activity with its minutes, such as `first-swarm: 20`.');
		const { name: id, value: minutes } = slot;
		if (!names.includes(id)) slot.fail(unknownWord(`there's no lesson or activity \`${id}\``, id, names));
		if (typeof minutes !== 'number' || !Number.isInteger(minutes) || minutes < 1 || minutes > MINUTES_PER_DAY)
			return slot.fail(`\`${id}\` needs a whole number of minutes, from 1 to ${MINUTES_PER_DAY}.`);
		return { id, figures: [], ...described.find((one) => one.id === id), minutes };
	};
	const readPlan = (plan: YamlNode): WrittenPlan => {
		plan.map(['title', 'summary', 'objectives', 'days', 'homework']);
		if (!/^[a-z0-9-]+$/.test(plan.name)) plan.fail("a plan's name can have lowercase letters, digits and hyphens.");
		return {
			id: plan.name,
			title: readText(plan.need('title')),
			summary: readText(plan.need('summary')),
			objectives: plan.need('objectives').list().map(readText),
			days: plan
				.need('days')
				.list()
				.map((day) => day.list().map(readSlot)),
			homework: plan.has('homework')
				? plan
						.need('homework')
						.list()
						.map((one) => readReference(one, known.lessons, 'lesson'))
				: []
		};
	};
	return valuesOf(root.need('plans')).map(readPlan);
}

function readActivity(field: YamlNode, { lessons, figures, steps, own }: Known): Activity {
	field.map(['title', 'vote', 'review', 'sandbox', 'figures', 'discuss', 'stuck']);
	const id = field.name;
	if (!field.has('title') && !lessons.includes(id))
		field.fail(unknownWord(`\`${id}\` needs a \`title\`, because it isn't a lesson`, id, lessons));
	if (field.has('sandbox') && !field.has('title'))
		field.need('sandbox').fail('`sandbox` is for an activity with a `title`, not for a lesson.');
	const activity: Activity = {
		id,
		figures: field.has('figures')
			? field
					.need('figures')
					.list()
					.flatMap((item) => readFigure(item, figures))
			: []
	};
	for (const key of ['title', 'sandbox', 'discuss', 'stuck'] as const)
		if (field.has(key)) activity[key] = readText(field.need(key));
	// A site can lack the lesson, and then it doesn't offer the plan.
	if (!steps.has(id) && !field.has('title')) return activity;
	for (const key of ['vote', 'review'] as const) {
		if (!field.has(key)) continue;
		const named = field.need(key);
		const polls = Array.isArray(named.value) ? named.list() : [named];
		activity[key] = [...new Set(polls.flatMap((poll) => readPoll(poll, steps.get(id) ?? [], own.includes(id))))];
	}
	return activity;
}

/**
 * Returns the step that has a poll's question today. A step that has lost its question has no poll anymore. In the
 * author's own lesson, a vote on a present step without a question is a mistake.
 */
function readPoll(poll: YamlNode, steps: readonly Step[], isOwn: boolean): string | [] {
	const name = String(poll.value);
	const asking = steps.filter((step) => questionsIn(step).length > 0).map(({ id }) => id);
	if (asking.includes(name)) return name;
	const heir =
		steps.find(({ movedAnswers = {} }) => Object.keys(movedAnswers).some((key) => key.startsWith(`${name}/`))) ??
		steps.find(({ id, was }) => was.includes(name) || (id === name && !isOwn));
	if (!heir) return readReference(poll, asking, 'step with a question called');
	return asking.includes(heir.id) ? heir.id : [];
}

function readFigure(item: YamlNode, figures: Known['figures']): WrittenFigure[] {
	const named = item.isMap ? item.map(['figure', 'ask', 'vary', 'optional']).need('figure') : item;
	const essay = /^[^/]+\//.exec(String(named.value))?.[0] ?? named.fail('write a figure as ESSAY/FIGURE.');
	const names = [...figures.keys()];
	if (!names.some((name) => name.startsWith(essay))) return [];
	const figure: WrittenFigure = { name: readReference(named, names, 'figure') };
	if (!item.isMap) return [figure];
	if (item.has('ask')) figure.ask = readText(item.need('ask'));
	if (item.has('vary')) figure.vary = readReference(item.need('vary'), figures.get(figure.name)!, 'switch or slider');
	if (item.has('optional')) figure.isOptional = item.need('optional').boolean();
	return [figure];
}

const valuesOf = (node: YamlNode): YamlNode[] =>
	node
		.map()
		.keys()
		.map((key) => node.get(key));

function readText(node: YamlNode): Text {
	const texts = (node.isMap ? node.checkKeys(LANGUAGES).value : { [SOURCE_LANGUAGE]: node.value }) as Text;
	const values = Object.values(texts);
	if (values.length === 0 || values.some((value) => typeof value !== 'string'))
		node.fail(`\`${node.name}\` needs a text, or one for each language: ${LANGUAGES.join(', ')}.`);
	return texts;
}

function readReference(node: YamlNode, known: readonly string[], kind: string): string {
	const id = String(node.value);
	return known.includes(id) ? id : node.fail(unknownWord(`there's no ${kind} \`${id}\``, id, known));
}
