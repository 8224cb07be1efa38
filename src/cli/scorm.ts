import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { SOURCE_LANGUAGE } from '../core/locale/languages.ts';
import { filesIn } from '../site/file-list.ts';
import { InputError } from '../site/input-error.ts';
import { lessonFiles, withIndex } from '../site/lesson-files.ts';
import { writeSite } from '../site/write-site.ts';
import { escapeText } from '../core/formats/html.ts';
import type { ScormContents } from './scorm-contents.ts';

/** A lesson's entry in the SCORM manifest. The platform tracks status, score and position per entry. */
interface Item {
	id: string;
	title: string;
	page: string;
}

/**
 * Writes lessons as a SCORM 1.2 package for learning platforms such as Moodle. The page reports completion, score and
 * position to the platform.
 * @param out path of the zip file
 * @throws InputError, LessonError
 */
export function writeScormPackage(contents: ScormContents, out: string): void {
	const files = siteFiles(contents);
	const { ids, lessons, course } = contents;
	const html = new TextDecoder().decode(files.get('index.html'));
	const items = ids.map((id): Item => {
		const own = lessons.filter(({ lesson }) => lesson.id === id);
		// Give each page only its own lesson. If learners could continue to the next lesson, the platform wouldn't record
		// that work.
		const alone = lessonFiles(own, course);
		for (const [name, content] of alone.files)
			files.set(name, typeof content === 'string' ? encoded(content) : content);
		const page = ids.length === 1 ? 'index.html' : `${id}.scorm.html`;
		files.set(page, encoded(withIndex(html, alone.index).replace('<html', () => `<html data-scorm="${escaped(id)}"`)));
		return { id, page, title: alone.index.lessons[0]!.title[SOURCE_LANGUAGE] };
	});
	files.set('imsmanifest.xml', encoded(manifest(contents.title ?? items[0]!.title, items, [...files.keys()])));
	// Use a fixed timestamp, so that the zip file is reproducible.
	const zip = zipSync(Object.fromEntries(files), { mtime: new Date(1980, 0, 1) });
	try {
		mkdirSync(dirname(out), { recursive: true });
		writeFileSync(out, zip);
	} catch (error) {
		throw new InputError(`can't write the package to ${out}: ${(error as Error).message}`);
	}
}

function siteFiles({ lessons, course }: ScormContents): Map<string, Uint8Array> {
	const site = mkdtempSync(join(tmpdir(), 'swarmlab-scorm-'));
	try {
		writeSite(site, lessons, course);
		return new Map(filesIn(site).map((name) => [name, new Uint8Array(readFileSync(join(site, name)))]));
	} finally {
		rmSync(site, { recursive: true });
	}
}

const encoded = (text: string) => new TextEncoder().encode(text);

/** Source: SCORM 1.2 Content Aggregation Model, 2.3 */
function manifest(title: string, items: readonly Item[], files: readonly string[]): string {
	const isSingle = items.length === 1;
	// Identifiers must be stable and independent of order, because platforms use them to keep results when a package is
	// replaced.
	const named = (kind: string, { id }: Item): string => (isSingle ? kind : `${kind}-${escaped(id)}`);
	const listed = items.map(
		(item) => `			<item identifier="${named('lesson', item)}" identifierref="${named('page', item)}">
				<title>${escaped(item.title)}</title>
			</item>`
	);
	const resources = items.map((item) =>
		resource(
			named('page', item),
			`adlcp:scormtype="sco" ${href(item.page)}`,
			isSingle ? files.map(file) : [file(item.page), '<dependency identifierref="site"/>']
		)
	);
	const common = files.filter((name) => !items.some(({ page }) => page === name));
	if (!isSingle) resources.push(resource('site', 'adlcp:scormtype="asset"', common.map(file)));
	return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="swarmlab-${escaped(items[0]!.id)}${isSingle ? '' : '-and-more'}" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
	<metadata>
		<schema>ADL SCORM</schema>
		<schemaversion>1.2</schemaversion>
	</metadata>
	<organizations default="course">
		<organization identifier="course">
			<title>${escaped(title)}</title>
${listed.join('\n')}
		</organization>
	</organizations>
	<resources>
${resources.join('\n')}
	</resources>
</manifest>
`;
}

const href = (path: string): string => `href="${escaped(encodeURI(path))}"`;
const file = (path: string): string => `<file ${href(path)}/>`;

function resource(identifier: string, attributes: string, content: readonly string[]): string {
	return `		<resource identifier="${identifier}" type="webcontent" ${attributes}>
			${content.join('\n\t\t\t')}
		</resource>`;
}

/** XML 1.0 can't hold most control characters, not even escaped, and a platform would refuse the package. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\ufffe\uffff]+/gu;
const escaped = (text: string): string => escapeText(text.replace(UNPRINTABLE, ' '));
