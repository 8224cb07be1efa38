import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { load as loadYaml } from 'js-yaml';

/** A Swagger 2.0 schema. */
export interface SwaggerSchema {
	readonly [keyword: string]: unknown;
}

/** One API route. */
export interface Operation {
	readonly method: string;
	/** '/services/{id}' */
	readonly path: string;
	readonly summary: string;
	/** The body's schema for each status; undefined if there's no body. */
	readonly responses: ReadonlyMap<number, SwaggerSchema | undefined>;
	/** Content types. Only JSON has a useful schema; logs, archives and other streams don't. */
	readonly produces: readonly string[];
}

/** Docker's description of one version of its API. */
export interface Description {
	/** '1.50' */
	readonly version: string;
	readonly definitions: Readonly<Record<string, SwaggerSchema>>;
	readonly operations: readonly Operation[];
}

/** Path of Docker's API description. Like everything that only tests need, it's in ../shared. */
export const descriptionFile = (version: string): string =>
	resolve(import.meta.dirname, `../../../../shared/reference/api/v${version}.yaml`);

const METHODS = ['get', 'head', 'post', 'put', 'delete'] as const;

interface SwaggerOperation {
	summary?: string;
	produces?: string[];
	responses: Record<string, { schema?: SwaggerSchema }>;
}

/** Reads one of Docker's Swagger files. */
export function readDescription(file: string): Description {
	// js-yaml wants the last bracket of an example further to the right than Docker writes it.
	const text = readFileSync(file, 'utf8').replace(/^ *[}\]]$/gm, '  $&');
	const document = loadYaml(text) as {
		info: { version: string };
		produces?: string[];
		definitions: Record<string, SwaggerSchema>;
		paths: Record<string, Partial<Record<(typeof METHODS)[number], SwaggerOperation>>>;
	};
	const operations: Operation[] = [];
	for (const [path, methods] of Object.entries(document.paths)) {
		for (const method of METHODS) {
			const operation = methods[method];
			if (!operation) continue;
			const responses = Object.entries(operation.responses).map(
				([status, { schema }]): [number, SwaggerSchema | undefined] => [Number(status), schema]
			);
			operations.push({
				method: method.toUpperCase(),
				path,
				summary: (operation.summary ?? '').trim(),
				responses: new Map(responses),
				produces: operation.produces ?? document.produces ?? []
			});
		}
	}
	return { version: document.info.version, definitions: document.definitions, operations };
}
