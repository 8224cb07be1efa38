import type { Redactor } from './redactor.ts';

const REFUSAL = String.raw`(?:\d+ nodes? not available for new tasks|max replicas per node limit exceed|(?:insufficient resources|missing plugin|scheduling constraints not satisfied|unsupported platform|host-mode port already in use|cannot fulfill requested CSI volume mounts) on \d+ nodes?)`;

/** Regex patterns for the fixed phrases in Docker's messages. Each matches one colon-separated segment. */
const PHRASES = [
	// Task states.
	'created|pending task scheduling|assigned|accepted|preparing|prepared|starting|started|finished|shutdown|completed',
	'scheduler (?:assigned task to node|confirmed task can run on preassigned node)',
	'task rejected by (?:constraint|volume) enforcer|resolving controller failed',
	// Node and update states.
	'heartbeat failure(?: for node in "unknown" state)?|Node moved to "unknown" state due to leadership change in cluster',
	'(?:update|rollback) (?:in progress|completed)|manually requested rollback',
	String.raw`(?:update paused|rollback paused|update rolled back) due to failure or early termination of task [a-z\d]{25}`,
	// Scheduler errors.
	String.raw`no suitable node(?: \(${REFUSAL}(?:; ${REFUSAL})*\))?`,
	'assigned node no longer meets constraints|node is missing network attachments, ip addresses may be exhausted',
	// Container errors.
	String.raw`task|non-zero exit \(-?\d{1,3}\)|dockerexec|unhealthy container|No such (?:image|container)|starting container failed`,
	'failed to create (?:task for container|shim task)|OCI runtime create failed|runc create failed',
	String.raw`unable to start container process|error during container init|exec|executable file not found in \$PATH`,
	'invalid mount config for type "(?:bind|volume|tmpfs)"|bind source path does not exist',
	'invalid (?:mount target|bind mount source), must be an absolute path|no matching entries in (?:passwd|group) file',
	'failed to initialize logging driver|error while mounting volume|failed to mount local volume',
	String.raw`Error starting userland proxy|listen (?:tcp|udp)[46]? (?:0\.0\.0\.0|\[::\]):\d{1,5}|bind|address already in use`,
	String.raw`failed to set up container networking|failed to bind host port 0\.0\.0\.0:\d{1,5}/(?:tcp|udp)`,
	String.raw`Bind for 0\.0\.0\.0:\d{1,5} failed|port is already allocated|connect|connection refused`,
	'no such file or directory|permission denied|no space left on device|context deadline exceeded|unknown'
];
/** Matches one colon-separated segment of a message, if it only has Docker's own words. */
export const KNOWN_PHRASE = new RegExp(`^(?:${PHRASES.join('|')}|)$`);

/**
 * Redacts the error or status message of a task, node or update. These can quote commands, addresses and mount options.
 */
export function redactMessage(message: string, redactor: Redactor): string {
	if (redactor.keeps()) return redactor.maskSwarmKeys(message);
	return message
		.split(': ')
		.map((part) => (KNOWN_PHRASE.test(part) || redactor.isName(part) ? part : redactor.mask))
		.filter((part, i, parts) => part !== redactor.mask || parts[i - 1] !== part)
		.join(': ');
}
