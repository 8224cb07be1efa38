import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startServing, type Serving } from '../../src/cli/serve.ts';

/** Simulation speed relative to real time, so that tests don't wait long for image pulls. */
const SPEED = 20;

/**
 * Runs the equivalent of `swarmlab serve` in the test's process. This avoids compiling the command, and lets api-answers/setup.ts
 * collect the engines' responses for validation.
 */
export class Served {
	readonly dir = mkdtempSync(join(tmpdir(), 'swl-test-'));
	private readonly serving: Promise<Serving>;

	constructor(...options: string[]) {
		this.serving = startServing(['--dir', this.dir, '--speed', String(SPEED), ...options]);
	}

	/** Resolves to the nodes' addresses once they're all listening. */
	async ready(): Promise<Record<string, string[]>> {
		const found: Record<string, string[]> = {};
		for (const { name, address } of (await this.serving).nodes) (found[name] ??= []).push(address);
		return found;
	}

	socket(node: string): string {
		return join(this.dir, `${node}.sock`);
	}

	async stop(): Promise<void> {
		(await this.serving).close();
		rmSync(this.dir, { recursive: true, force: true });
	}
}
