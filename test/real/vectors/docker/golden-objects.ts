// Adapts the docker/cli tests that pass objects straight to a formatter. A fake engine serves those objects to our client
// instead.
import type { Task } from '../../../../src/core/api/wire/task.ts';
import { fakeEngine, runDocker, type Call } from './fake-client.ts';
import type { ApiHandler } from '../../../../src/core/api/wire/http.ts';

export interface InspectInputs {
	getRef: Record<string, { err: string; obj: unknown }>;
	getNetwork?: Record<string, { err: string; obj: unknown }>;
	refs: string[];
}

export function inspectObjects(
	group: string,
	format: string,
	{ getRef, getNetwork = {}, refs }: InspectInputs,
	nowMs: number
): { output: string; error: string } {
	const handler: ApiHandler = function* (request) {
		const headers = { 'Api-Version': '1.50', Ostype: 'linux' };
		const [, kind = '', name = ''] = request.path
			.replace(/^\/v[\d.]+/, '')
			.replace(/\?.*$/, '')
			.split('/');
		if (kind === '_ping') return { status: 200, headers, body: 'OK' };
		// The client resolves the node name `self` through /info, so a mocked error for `self` has to come from that route.
		if (kind === 'info' && getRef['self']?.err !== '<nil>' && getRef['self']) {
			return { status: 500, headers, body: { message: getRef['self'].err } };
		}
		const found = (kind === 'networks' ? getNetwork : getRef)[name];
		if (!found) return { status: 404, headers, body: { message: `no such ${kind}: ${name}` } };
		if (found.err !== '<nil>') return { status: 500, headers, body: { message: found.err } };
		return { status: 200, headers, body: found.obj };
	};
	const option = format === '' ? [] : /^\n?ID:/.test(format) ? ['--pretty'] : [`--format=${format}`];
	const { stdout, stderr } = runDocker({ argv: ['docker', group, 'inspect', ...option, ...refs], handler, nowMs });
	return { output: stdout, error: stderr.replace(/\n$/, '').replace('Error response from daemon: ', '') };
}

/** Parses the time at which a docker/cli test ran, rounding up so that objects created in the same millisecond are in the past. */
export function clockOf(now: string): number {
	return Date.parse(now) + 1;
}

/** Gives unassigned tasks a node, because docker/cli's fake client returns one for them too. */
export function onSomeNode(api: readonly Call[], direct: { kind: string; tasks?: Task[] } | undefined): void {
	const listed = api.flatMap(({ method, result }) =>
		method === 'TaskList' ? ((result[0]?.['Items'] as Task[] | null | undefined) ?? []) : []
	);
	for (const task of [...listed, ...(direct?.tasks ?? [])]) task.NodeID ??= 'node';
}

export interface TaskTable {
	tasks: Task[];
	truncate: boolean;
	quiet: boolean;
	format: string;
}

/** Prints a task table with `docker stack ps`, because that command doesn't need to look up a service first. */
export function taskTable({ tasks, truncate, quiet, format }: TaskTable, api: readonly Call[], nowMs: number): string {
	const calls: Call[] = [...api, { method: 'TaskList', result: [{ Items: tasks }, null] }];
	const options = [
		...(truncate ? [] : ['--no-trunc']),
		...(quiet ? ['--quiet'] : []),
		...(api.length === 0 ? ['--no-resolve'] : []),
		`--format=${format}`
	];
	return runDocker({ argv: ['docker', 'stack', 'ps', ...options, 'x'], handler: fakeEngine(calls), nowMs }).stdout;
}
