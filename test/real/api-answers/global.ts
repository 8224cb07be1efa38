import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { HAS_DESCRIPTION } from '../api-description/description.ts';
import { describedVersion, judgeOf } from '../api-description/judges.ts';
import type { Answer } from '../api-description/judge.ts';

export interface KeptAnswer extends Answer {
	readonly version: string;
	/** The test file that first produced this response. */
	readonly file: string;
}

declare module 'vitest' {
	interface ProvidedContext {
		/** Folder that collects the simulated engines' API responses. */
		apiAnswers: string;
	}
}

/** Creates the folder for API responses. The returned teardown validates them against Docker's API specification. */
export default function setUp(project: TestProject): () => void {
	const dir = mkdtempSync(join(tmpdir(), 'api-answers-'));
	project.provide('apiAnswers', dir);
	return () => {
		try {
			judgeAll(dir);
		} catch (error) {
			// Vitest prints an error thrown during teardown, but would still exit with 0.
			process.exitCode = 1;
			throw error;
		} finally {
			rmSync(dir, { recursive: true });
		}
	};
}

function judgeAll(dir: string): void {
	let seen = 0;
	const answers = new Map<string, KeptAnswer>();
	for (const name of readdirSync(dir)) {
		const [count, ...lines] = readFileSync(join(dir, name), 'utf8').split('\n');
		seen += Number(count);
		for (const line of lines) {
			const [key, answer] = JSON.parse(line) as [string, KeptAnswer];
			answers.set(key, answer);
		}
	}
	if (seen === 0 || !HAS_DESCRIPTION) return;
	let held = 0;
	const operations = new Set<string>();
	const wrong = new Map<string, string>();
	for (const answer of answers.values()) {
		if (describedVersion(answer.version) === undefined) continue;
		const { operation, isDescribed, violations } = judgeOf(answer.version).judge(answer);
		if (operation !== '') operations.add(operation);
		if (isDescribed) held++;
		for (const { rule, pointer, message, value } of violations) {
			const { version, method, path, status, file } = answer;
			const shown = JSON.stringify(value)?.slice(0, 200);
			wrong.set(
				`${version} ${rule}`,
				`v${version} ${method} ${path} ${status}: ${pointer || '/'} ${message}: ${shown} (${rule}; ${file})`
			);
		}
	}
	console.log(
		`API responses: ${seen} seen, ${answers.size} distinct shapes, ${held} validated against Docker's API description, ${operations.size} operations`
	);
	if (wrong.size > 0)
		throw new Error(`${wrong.size} responses don't match Docker's API description:\n${[...wrong.values()].join('\n')}`);
}
