import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { IMMUTABLE_FILE } from '../../common/site-files.ts';
import type { Course } from '../../core/lesson/course/course.ts';
import { filesIn, writeFileList } from '../../site/file-list.ts';
import { mimeTypeOf } from '../../site/file-server.ts';
import type { ReadLesson } from '../../site/lesson-files.ts';
import { writeSite } from '../../site/write-site.ts';

/**
 * The site's files, with the class's URL and ID added to the pages. Files are served from memory, so requests can't
 * read the teacher's disk.
 */
export class ClassSite {
	private readonly files = new Map<string, { plain: Buffer; zipped?: Buffer }>();

	/**
	 * @param address the URL that learners open
	 * @param id the class ID
	 */
	constructor(lessons: readonly ReadLesson[], course: Course, address: string, id: string) {
		const folder = mkdtempSync(join(tmpdir(), 'swarmlab-class-'));
		try {
			writeSite(folder, lessons, course);
			for (const name of filesIn(folder).filter((name) => /^[^/]+\.html$/.test(name))) {
				const html = readFileSync(join(folder, name), 'utf8');
				writeFileSync(
					join(folder, name),
					html.replace(/<html(?![^>]* data-embed)/, `<html data-room="${address}" data-class="${id}"`)
				);
			}
			writeFileList(folder);
			for (const name of filesIn(folder)) this.files.set(name, { plain: readFileSync(join(folder, name)) });
		} finally {
			rmSync(folder, { recursive: true });
		}
	}

	send(path: string, request: IncomingMessage, response: ServerResponse): void {
		const name = path.replace(/(?<=^|\/)$/, 'index.html');
		const file = this.files.get(name);
		if (!file) return void response.writeHead(404).end();
		const isZipped =
			/\.(css|html|js|json|svg)$/.test(name) && /\bgzip\b/.test(String(request.headers['accept-encoding']));
		const body = isZipped ? (file.zipped ??= gzipSync(file.plain)) : file.plain;
		response.writeHead(200, {
			'content-type': mimeTypeOf(name),
			'content-length': body.length,
			'cache-control': IMMUTABLE_FILE.test(name) ? 'max-age=31536000, immutable' : 'no-cache',
			vary: 'accept-encoding',
			...(isZipped && { 'content-encoding': 'gzip' })
		});
		response.end(body);
	}
}
