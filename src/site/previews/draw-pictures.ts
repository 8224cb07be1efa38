import { DIAGRAMS } from '../../app/cluster/diagrams/diagram-table.ts';
import PreviewDiagram from '../../app/embed/PreviewDiagram.svelte';
import { LAZY_CLUSTER_TEXTS } from '../../app/settings/texts.ts';
import { Lazy } from '../../app/ui/loading/lazy.svelte.ts';
import tokens from '../../app/ui/styles/tokens.css?raw';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { byLanguage, type Language } from '../../core/locale/languages.ts';
import { renderComponent } from '../stills/render-component.ts';
import { PICTURE_SIZES, type LessonPictures, type Picture } from './picture.ts';
import { plainSvg } from './plain-svg.ts';
import { subjectOf, type Subject } from './subject.ts';

/** Simulates the beginning of a lesson, and draws the diagram for its preview, if it has one. */
export async function drawPictures(lesson: Lesson): Promise<LessonPictures | undefined> {
	const modules = [...Object.values(DIAGRAMS).map(({ parts }) => parts), ...Object.values(LAZY_CLUSTER_TEXTS)];
	await Promise.all(modules.flatMap((module) => (module instanceof Lazy ? [module.request()] : [])));
	const subject = subjectOf(lesson);
	return subject && draw(subject, lesson);
}

function draw({ diagram: name, cluster, now }: Subject, lesson: Lesson): LessonPictures | undefined {
	const { machines } = lesson.cluster;
	const drawOne = (language: Language, size: keyof typeof PICTURE_SIZES): Picture | undefined => {
		const props = { name, source: { cluster }, machines, now, language, narrow: size === 'narrow' };
		return plainSvg(renderComponent(PreviewDiagram, { ...props, ...PICTURE_SIZES[size] }, size), tokens);
	};
	const drawn = byLanguage((language) => ({ wide: drawOne(language, 'wide'), narrow: drawOne(language, 'narrow') }));
	return Object.values(drawn).every(({ wide, narrow }) => wide && narrow) ? (drawn as LessonPictures) : undefined;
}
