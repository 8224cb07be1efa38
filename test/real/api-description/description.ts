import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load as loadYaml } from 'js-yaml';
import { InputError } from '../../../src/site/input-error.ts';
import { publicData } from '../reference/paths.ts';

/** A Swagger 2.0 schema. */
export interface SwaggerSchema {
	readonly [keyword: string]: unknown;
}

/** One API route. */
export interface Operation {
	readonly method: string;
	/** The path template, such as '/services/{id}'. */
	readonly path: string;
	readonly summary: string;
	/** The body's schema for each status; undefined if there's no body. */
	readonly responses: ReadonlyMap<number, SwaggerSchema | undefined>;
	/** Content types. Only JSON has a useful schema; logs, archives and other streams don't. */
	readonly produces: readonly string[];
}

/** One version of Docker's API description (a Swagger file). */
export interface Description {
	/** The API version, such as '1.50'. */
	readonly version: string;
	readonly definitions: Readonly<Record<string, SwaggerSchema>>;
	readonly operations: readonly Operation[];
}

export const descriptionFile = (version: string): string => join(publicData('api'), `v${version}.yaml`);

/** True if `npm run test:data` has downloaded Docker's API description. Without it, API responses aren't validated. */
export const HAS_DESCRIPTION = existsSync(descriptionFile('1.50'));
export const NOT_VALIDATED =
	"API responses aren't compared with Docker's API description. `npm run test:data` downloads it.";

const METHODS = ['get', 'head', 'post', 'put', 'delete'] as const;

interface SwaggerOperation {
	summary?: string;
	produces?: string[];
	responses: Record<string, { schema?: SwaggerSchema }>;
}

/** Reads one of Docker's Swagger files. */
export function readDescription(file: string): Description {
	if (!existsSync(file))
		throw new InputError(`can't find ${file}. \`npm run test:data\` downloads Docker's API description.`);
	// Indent the closing brackets in the file's examples further, because js-yaml rejects them otherwise.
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
