import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { UserConsoleLog } from 'vitest';
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node';

/**
 * A file that lists each test file's duration in seconds and its path. `.ci/run` clears the list first, and prints the
 * slowest at the end.
 */
const TIMES = 'test/output/times.tsv';
const LOGS = 'test/output/logs';

/** Formats a test's duration, result and errors for the log. Vitest itself only prints errors when the whole suite has ended. */
function describeTest(test: TestCase): string {
	const { state, errors = [] } = test.result();
	const details = errors.map(({ stack, message, diff }) => `${stack ?? message}\n${diff ?? ''}\n`);
	return `${Math.round(test.diagnostic()?.duration ?? 0)} ms\t${state}\t${test.fullName}\n${details.join('')}`;
}

/** A reporter for whole suites, which saves each test file's console output and duration. */
export default class RunLog implements Reporter {
	private vitest!: Vitest;
	private readonly printed = new Map<string, string>();

	onInit(vitest: Vitest): void {
		this.vitest = vitest;
	}

	onUserConsoleLog({ taskId = '', content }: UserConsoleLog): void {
		const file = this.vitest.state.idMap.get(taskId)?.file.filepath ?? '';
		this.printed.set(file, (this.printed.get(file) ?? '') + content);
	}

	onTestModuleEnd(file: TestModule): void {
		const { duration, collectDuration, setupDuration } = file.diagnostic();
		const log = join(LOGS, file.relativeModuleId.replace(/^test\/(.*)\.test\.ts$/, '$1.log'));
		const tests = [...file.children.allTests()].map(describeTest);
		mkdirSync(dirname(log), { recursive: true });
		writeFileSync(log, `${this.printed.get(file.moduleId) ?? ''}\n${tests.join('')}`);
		if (!file.ok()) console.log(`Failed: ${file.relativeModuleId} (${log})`);
		const seconds = (duration + collectDuration + setupDuration) / 1000;
		appendFileSync(TIMES, `${seconds.toFixed(1)}\t${file.relativeModuleId}\n`);
	}
}
