import { v28_2 } from '../../../src/core/era/v28.2.ts';
import { capabilitiesOf } from '../../../src/core/era/capabilities.ts';
import type { Era } from '../../../src/core/era/era.ts';
import { recordingsIn, linesOf } from '../../real/replay/recording-files.ts';

/** The Docker version that produced test/real/recordings. */
export const recordedEra: Era = {
	...v28_2,
	id: '20.10',
	engine: { ...v28_2.engine, version: '20.10.24+dfsg1', apiVersion: '1.41', minApiVersion: '1.12' },
	capabilities: capabilitiesOf('20.10')
};

export interface Exchange {
	file: string;
	method: string;
	/** The path without its API version prefix. */
	path: string;
	query: string;
	requestBody: string;
	status: number;
	body: string;
}

/** Returns every recorded HTTP exchange that has a response body. */
export function exchanges(): Exchange[] {
	const all: Exchange[] = [];
	for (const name of recordingsIn()) {
		const file = `${name}.jsonl`;
		for (const line of linesOf(name)) {
			if (!line.includes('"http"')) continue;
			for (const http of JSON.parse(line).http ?? []) {
				if (typeof http.responseBody !== 'string') continue;
				all.push({
					file,
					method: http.method,
					path: String(http.path).replace(/^\/v1\.\d+/, ''),
					query: http.rawQuery ?? '',
					requestBody: typeof http.requestBody === 'string' ? http.requestBody : '',
					status: http.status,
					body: http.responseBody
				});
			}
		}
	}
	return all;
}

/** Returns the distinct JSON objects in successful GET responses whose path matches. Lists are flattened. */
export function objectsOf(all: readonly Exchange[], path: RegExp): Record<string, never>[] {
	const seen = new Set<string>();
	const objects: Record<string, never>[] = [];
	for (const exchange of all) {
		if (exchange.method !== 'GET' || exchange.status !== 200 || !path.test(exchange.path)) continue;
		let parsed: unknown;
		try {
			parsed = JSON.parse(exchange.body);
		} catch {
			// The recorder truncates bodies at 120,000 characters, which leaves invalid JSON.
			continue;
		}
		for (const object of Array.isArray(parsed) ? parsed : [parsed]) {
			const text = JSON.stringify(object);
			if (seen.has(text)) continue;
			seen.add(text);
			objects.push(object);
		}
	}
	return objects;
}
