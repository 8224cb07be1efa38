// `npm run test:data` downloads the public test data of other projects (docs/contributing/maintaining.md).
import { join, relative } from 'node:path';
import { filesIn } from '../../../src/site/file-list.ts';
import { download } from './download.ts';
import { DOWNLOADS } from './paths.ts';
import { SOURCES } from './sources.ts';

for (const [name, source] of Object.entries(SOURCES)) {
	const folder = join(DOWNLOADS, name);
	try {
		download(source, folder);
		console.log(`${relative('.', folder)} has ${filesIn(folder).length} files from ${source.repository}.`);
	} catch (error) {
		console.error(`Can't download the test data from ${source.repository}.\n${(error as Error).message.trim()}`);
		process.exitCode = 1;
	}
}
