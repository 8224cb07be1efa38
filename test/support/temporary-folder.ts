import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Creates an empty folder, and removes it when the current test ends. */
export function temporaryFolder(): string {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-test-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	return folder;
}
