// Prints each lesson's film: npx tsx test/course/films.ts [-v] [--language zh-CN] [LESSON…]
import { parseArgs } from 'node:util';
import type { Shot } from '../../src/app/cluster/film/film.ts';
import { Reel } from '../../src/app/cluster/film/reel.ts';
import { lessonFilm } from '../../src/app/course/watch/lesson-film.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import { footageOf, longestStill } from '../app/course/watch/films.ts';
import { courseLesson } from './course.ts';
import { guidedLessons } from './guided.ts';

const { values, positionals } = parseArgs({
	allowPositionals: true,
	options: { verbose: { type: 'boolean', short: 'v' }, language: { type: 'string', default: 'en' } }
});
const clock = (ms: number): string => new Date(Math.round(ms / 1000) * 1000).toISOString().slice(15, 19);

await loadLanguages();
for (const file of guidedLessons().files) {
	if (file.language !== values.language || (positionals.length > 0 && !positionals.includes(file.id))) continue;
	const lesson = courseLesson(file);
	if (lesson.steps[0]!.challenge) continue;
	const started = performance.now();
	const footage = footageOf(lesson);
	const film = lessonFilm(lesson, footage);
	const made = Math.round(performance.now() - started);
	const reel = new Reel(film);
	const open = footage.steps.flatMap(({ index, isDone }) => (isDone ? [] : lesson.steps[index]!.id));
	console.log(
		`${lesson.id.padEnd(22)} ${clock(reel.ms)}, still for at most ${(longestStill(film) / 1000).toFixed(1)} s;` +
			` ${film.chapters.length} steps, ${film.events.length} events, made in ${made} ms` +
			(open.length > 0 ? `; goals not reached in ${open.join(', ')}` : '')
	);
	if (!values.verbose) continue;
	for (const [index, shot] of film.shots.entries()) {
		if (shot.chapter !== film.shots[index - 1]?.chapter) {
			const kinds = footage.steps[shot.chapter]!.takes.flatMap(({ stories }) => stories.map(({ kind }) => kind));
			console.log(`\n## ${film.chapters[shot.chapter]!.id} (stories: ${[...new Set(kinds)].join(', ') || 'none'})`);
		}
		console.log(`${clock(reel.starts[index]!)} ${describe(shot)}`);
	}
}

function describe({ diagram, picture, caption, command, skipped, hold, answers }: Shot): string {
	const head = `[${diagram}${'story' in picture ? ', moment' : ''}]${skipped ? ` (${skipped})` : ''}`;
	const said = `${head} ${hold ? '? ' : ''}${caption}${answers ? ` Answer: ${answers.join(' / ')}.` : ''}`;
	if (!command || hold || 'story' in picture) return said;
	const terminal = [...(command.earlier ?? []), command].flatMap(({ machine = '', text, output }) => [
		`${machine}$ ${text}`,
		...(output.at(-1)?.lines ?? [])
	]);
	return [said, ...terminal.map((line) => line.slice(0, 130))].join('\n       | ');
}
