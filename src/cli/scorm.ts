import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { SOURCE_LANGUAGE } from '../languages/table.ts';
import { COURSE } from '../site/built-page.ts';
import { filesIn } from '../site/file-list.ts';
import { InputError } from '../site/input-error.ts';
import { readLessons } from '../site/read-lessons.ts';
import { writeSite } from '../site/write-site.ts';

/**
 * Writes a lesson as a SCORM 1.2 package, which learning platforms such as Moodle can run. In there, the page reports
 * completion, score and position (app/class/scorm.svelte.ts).
 * @param given folder of a lesson, or the ID of one of our own
 * @param out path of the zip file
 * @throws InputError, LessonError
 */
export function writeScormPackage(given: string, out: string): void {
	const path = existsSync(given) ? given : join(COURSE, given);
	if (!existsSync(path))
		throw new InputError(`there's no lesson ${given}. Give the folder of a lesson, or the ID of one.`);
	const { lessons, course } = readLessons([path]);
	const ids = new Set(lessons.map(({ lesson }) => lesson.id));
	if (ids.size !== 1) throw new InputError(`a SCORM package has one lesson, but ${given} has ${ids.size}`);
	const site = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
	try {
		writeSite(site, lessons, course);
		writeFileSync(
			out,
			packed(site, (lessons.find(({ lesson }) => lesson.language === SOURCE_LANGUAGE) ?? lessons[0]!).lesson)
		);
	} finally {
		rmSync(site, { recursive: true });
	}
}

function packed(site: string, lesson: Lesson): Uint8Array {
	const names = filesIn(site);
	const files = new Map(names.map((name) => [name, new Uint8Array(readFileSync(join(site, name)))]));
	const page = readFileSync(join(site, 'index.html'), 'utf8');
	files.set('index.html', encoded(page.replace('<html', `<html data-scorm="${escaped(lesson.id)}"`)));
	files.set('imsmanifest.xml', encoded(manifest(lesson, names)));
	// The same lesson gives the same file, so it has no time of its own.
	return zipSync(Object.fromEntries(files), { mtime: new Date(1980, 0, 1) });
}

const encoded = (text: string) => new TextEncoder().encode(text);

/** Source: SCORM 1.2 Content Aggregation Model, 2.3 */
function manifest({ id, title }: Lesson, files: readonly string[]): string {
	const hrefs = files.map((path) => `\t\t\t<file href="${escaped(encodeURI(path))}"/>`);
	return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="swarmlab-${escaped(id)}" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
	<metadata>
		<schema>ADL SCORM</schema>
		<schemaversion>1.2</schemaversion>
	</metadata>
	<organizations default="course">
		<organization identifier="course">
			<title>${escaped(title)}</title>
			<item identifier="lesson" identifierref="page">
				<title>${escaped(title)}</title>
			</item>
		</organization>
	</organizations>
	<resources>
		<resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
${hrefs.join('\n')}
		</resource>
	</resources>
</manifest>
`;
}

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => ESCAPES[character]!);
