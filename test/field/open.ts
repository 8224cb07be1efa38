import { expect } from 'vitest';

/** Cases that Swarmlab still gets wrong. */
const OPEN: readonly string[] = [
	'drill/false-guessed-tag.yml',
	'drill/false-host-localhost.yml',
	'drill/false-https-backend.yml',
	'drill/false-known-image-healthcheck.yml',
	'drill/false-labels-used-up.yml',
	'drill/false-one-shot-as-server.yml',
	'drill/false-own-image-healthcheck.yml',
	'drill/false-rollback-not-seen.yml',
	'drill/miss-cap-drop.yml',
	'drill/miss-global-database.yml',
	'drill/miss-no-volume.yml',
	'drill/miss-relative-bind.yml',
	'drill/miss-socket-on-worker.yml',
	'machines/dev-tcp.txt',
	'machines/downloads.txt',
	'machines/restart-on-overlay.txt',
	'machines/swarm-certificates.txt',
	'machines/swarm-ports.txt',
	'machines/systemctl.txt',
	'machines/unit-file.txt'
].map((name) => `test/field/${name}`);

/** @param wrong the expectations that weren't met */
export function expectOutcome(path: string, wrong: readonly string[], printed: string): void {
	if (OPEN.includes(path)) expect(wrong, 'This case is right now. Take it out of test/field/open.ts.').not.toEqual([]);
	else expect(wrong, printed).toEqual([]);
}

export function countCases(paths: readonly string[]): void {
	const open = paths.filter((path) => OPEN.includes(path));
	console.log([`${paths.length} field cases, of which ${open.length} are still wrong`, ...open].join('\n  '));
	expect(paths.length).toBeGreaterThan(0);
}
