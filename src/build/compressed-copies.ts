import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

const TEXT = /\.(html|js|css|svg|json|txt)$/;

/** Writes a Brotli and a gzip copy next to each text file of the build, for hosts that can serve them. */
export function compressedCopies(): Plugin {
	return {
		name: 'swarmlab-compressed-copies',
		apply: 'build',
		writeBundle: {
			// Run after the lesson pages have been written.
			order: 'post',
			sequential: true,
			handler({ dir }) {
				for (const name of readdirSync(dir!, { recursive: true, encoding: 'utf8' })) {
					if (!TEXT.test(name)) continue;
					const file = join(dir!, name);
					const bytes = readFileSync(file);
					const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length };
					writeFileSync(`${file}.br`, brotliCompressSync(bytes, { params }));
					writeFileSync(`${file}.gz`, gzipSync(bytes, { level: 9 }));
				}
			}
		}
	};
}
