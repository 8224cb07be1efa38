/** Parses the English strings in trace events into data, so that each language can phrase them itself. */

/**
 * Formats a command for quoting on one line. Abbreviates join tokens, unlock keys and IDs, and omits the body of a
 * here-document.
 */
export function commandText(line: string): string {
	const joined = line.trim().replace(/(?:(?<!\s)\s+)?\\\n\s*/g, ' ');
	const [first = '', ...more] = joined.includes('<<') ? joined.split('\n') : [inOneLine(joined)];
	const text = first
		.replace(/\b(SWM(?:TKN|KEY)-1-\w{4})[\w+/-]+/g, '$1…')
		.replace(/\b([0-9a-f]{12})[0-9a-f]{20,}\b/g, '$1…');
	return more.some((rest) => rest.trim() !== '') ? `${text} …` : text;
}

function inOneLine(command: string): string {
	const lines = command.split('\n').map((line) => line.trim());
	return lines
		.filter((line) => line !== '' && !line.startsWith('#'))
		.reduce((text, line) => `${text}${/(^|[;&|({]|\b(do|then|else|in))$/.test(text) ? ' ' : '; '}${line}`, '')
		.trim();
}

/** The reason why a task ended or couldn't start. */
export type Failure =
	| { kind: 'exit'; code: string }
	| { kind: 'port in use'; port: string }
	| { kind: 'no image'; image: string }
	| { kind: 'no container' | 'unknown' }
	| { kind: 'other'; text: string };

/** Parses a task's error, such as 'task: non-zero exit (1)' or 'No such image: nginx:nosuch'. */
export function parseTaskError(err: string): Failure {
	const code = /non-zero exit \((-?\d+)\)/.exec(err)?.[1];
	if (code !== undefined) return { kind: 'exit', code };
	const port = / [\d.]+:(\d+)(?!\d)\S* (?:bind: )?address already in use/.exec(err)?.[1];
	if (port !== undefined) return { kind: 'port in use', port };
	const image = /^No such image: (\S+)$/.exec(err)?.[1];
	if (image !== undefined) return { kind: 'no image', image: errorText(image) };
	if (err.startsWith('No such container')) return { kind: 'no container' };
	return err === '' ? { kind: 'unknown' } : { kind: 'other', text: errorText(err) };
}

/** Removes digests and IDs from a Docker error, to make it easier to read. */
export function errorText(err: string): string {
	return err
		.replace(/@sha256:[0-9a-f]+/g, '')
		.replace(/ \([0-9a-f]{64}\)/g, '')
		.replace(/\.[0-9a-z]{25}\b/g, '');
}

/** Parses the description of a service change, such as 'replicas 3 → 5, image nginx:1.27'. */
export function serviceDetail(detail: string): { replicas: { from: number; to: number } | undefined; image: string } {
	const replicas = /replicas (\d+) → (\d+)/.exec(detail);
	return {
		replicas: replicas ? { from: Number(replicas[1]), to: Number(replicas[2]) } : undefined,
		image: errorText(/image (\S+)/.exec(detail)?.[1] ?? '')
	};
}

/** SwarmKit's reasons for not scheduling a task on a node. */
export type SchedulerRefusal =
	| 'not available for new tasks'
	| 'insufficient resources'
	| 'missing plugin'
	| 'scheduling constraints not satisfied'
	| 'unsupported platform'
	| 'host-mode port already in use'
	| 'max replicas per node limit exceed'
	| 'cannot fulfill requested CSI volume mounts';

const REFUSALS: readonly SchedulerRefusal[] = [
	'not available for new tasks',
	'insufficient resources',
	'missing plugin',
	'scheduling constraints not satisfied',
	'unsupported platform',
	'host-mode port already in use',
	'max replicas per node limit exceed',
	'cannot fulfill requested CSI volume mounts'
];

/**
 * Parses a scheduler error such as 'no suitable node (insufficient resources on 2 nodes)' into reasons and node counts.
 * That's all that a task's state says, also in a real swarm.
 */
export function parseRefusals(err: string): { why: SchedulerRefusal; nodes: number }[] {
	return err.split(';').flatMap((part) => {
		const why = REFUSALS.find((text) => part.includes(text));
		return why ? [{ why, nodes: Number(/(?<!\d)(\d+) nodes?\b/.exec(part)?.[1] ?? 0) }] : [];
	});
}
