import { LessonError, unknownKey, unknownWord } from '../../core/lesson/lesson-error.ts';
import { isMap, readYaml } from '../../core/lesson/yaml/read-yaml.ts';
import { LANGUAGES, SOURCE_LANGUAGE, type Language } from '../../core/locale/languages.ts';

type Text = Partial<Record<Language, string>>;

/** What teachers are told about a lesson. With a title, it's a talk or a break instead. */
interface Activity {
	id: string;
	title?: Text;
	/** Each is ESSAY/FIGURE. */
	figures: string[];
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

/** The names that plans can use. */
interface Known {
	lessons: readonly string[];
	/** The figures of the site's essays. Those of other essays can't be checked. */
	figures: readonly string[];
}

const MINUTES_PER_DAY = 24 * 60;

/** Reads class-plans.yaml. @throws LessonError */
export function parsePlans(text: string, file: string, known: Known): WrittenPlan[] {
	const yaml = readYaml(text, (line, problem) => {
		throw new LessonError(file, line, problem);
	});
	const root = new Field(yaml, { file, lines: text.split('\n') }).withKeys(['plans', 'activities']);
	const activities = root.has('activities') ? root.get('activities').entries() : [];
	const described = activities.map((field) => readActivity(field, known));
	const names = [...new Set([...described.map(({ id }) => id), ...known.lessons])];
	const readSlot = (item: Field): WrittenPlan['days'][0][0] => {
		const [slot, other] = item.entries();
		if (!slot || other) return item.fail('write one lesson or activity with its minutes, such as `first-swarm: 20`.');
		const { name: id, value: minutes } = slot;
		if (!names.includes(id)) slot.fail(unknownWord(`there's no lesson or activity \`${id}\``, id, names));
		if (typeof minutes !== 'number' || !Number.isInteger(minutes) || minutes < 1 || minutes > MINUTES_PER_DAY)
			return slot.fail(`\`${id}\` needs a whole number of minutes, from 1 to ${MINUTES_PER_DAY}.`);
		return { id, figures: [], ...described.find((one) => one.id === id), minutes };
	};
	const readPlan = (plan: Field): WrittenPlan => {
		plan.withKeys(['title', 'summary', 'objectives', 'days', 'homework']);
		if (!/^[a-z0-9-]+$/.test(plan.name)) plan.fail("a plan's name can have lowercase letters, digits and hyphens.");
		return {
			id: plan.name,
			title: plan.get('title').text(),
			summary: plan.get('summary').text(),
			objectives: plan.get('objectives').map((one) => one.text()),
			days: plan.get('days').map((day) => day.map(readSlot)),
			homework: plan.has('homework') ? plan.get('homework').map((one) => one.oneOf(known.lessons, 'lesson')) : []
		};
	};
	return root.get('plans').entries().map(readPlan);
}

function readActivity(field: Field, { lessons, figures }: Known): Activity {
	field.withKeys(['title', 'figures', 'discuss', 'stuck']);
	const id = field.name;
	if (!field.has('title') && !lessons.includes(id))
		field.fail(unknownWord(`\`${id}\` needs a \`title\`, because it isn't a lesson`, id, lessons));
	const readFigure = (figure: Field): string[] => {
		const essay = /^[^/]+\//.exec(String(figure.value))?.[0] ?? figure.fail('write a figure as ESSAY/FIGURE.');
		return figures.some((name) => name.startsWith(essay)) ? [figure.oneOf(figures, 'figure')] : [];
	};
	const activity: Activity = { id, figures: field.has('figures') ? field.get('figures').map(readFigure).flat() : [] };
	for (const key of ['title', 'discuss', 'stuck'] as const) if (field.has(key)) activity[key] = field.get(key).text();
	return activity;
}

/** A value in the file. Its line is the first one from its parent's on that has its key. */
class Field {
	constructor(
		readonly value: unknown,
		private readonly source: { file: string; lines: readonly string[] },
		readonly name = source.file,
		private readonly lineIndex = 0
	) {}

	fail(problem: string): never {
		throw new LessonError(this.source.file, this.lineIndex + 1, problem);
	}

	entries(): Field[] {
		if (!isMap(this.value)) this.fail(`\`${this.name}\` needs keys with values.`);
		return Object.entries(this.value).map(([key, value]) => this.child(value, key, `${key}:`));
	}

	withKeys(allowed: readonly string[]): this {
		for (const entry of this.entries()) if (!allowed.includes(entry.name)) entry.fail(unknownKey(entry.name, allowed));
		return this;
	}

	has(key: string): boolean {
		return isMap(this.value) && key in this.value;
	}

	get(key: string): Field {
		return this.entries().find(({ name }) => name === key) ?? this.fail(`\`${key}\` is missing.`);
	}

	map<T>(read: (item: Field) => T): T[] {
		if (!Array.isArray(this.value)) this.fail(`\`${this.name}\` needs a list here.`);
		return this.value.map((item: unknown) => read(this.child(item, this.name, typeof item === 'string' ? item : '')));
	}

	text(): Text {
		const texts = isMap(this.value) ? (this.withKeys(LANGUAGES).value as Text) : { [SOURCE_LANGUAGE]: this.value };
		const values = Object.values(texts);
		if (values.length === 0 || values.some((value) => typeof value !== 'string'))
			this.fail(`\`${this.name}\` needs a text, or one for each language: ${LANGUAGES.join(', ')}.`);
		return texts;
	}

	oneOf(allowed: readonly string[], kind: string): string {
		const word = String(this.value);
		return allowed.includes(word) ? word : this.fail(unknownWord(`there's no ${kind} \`${word}\``, word, allowed));
	}

	private child(value: unknown, name: string, written: string): Field {
		const { lines } = this.source;
		let index = this.lineIndex;
		while (lines[index]?.includes(written) === false) index++;
		return new Field(value, this.source, name, index < lines.length ? index : this.lineIndex);
	}
}
