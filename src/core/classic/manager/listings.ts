import type { ContainerSummary } from '../../api/wire/container.ts';
import { humanDuration } from '../../formats/go-units.ts';
import { regexIfValid } from '../../formats/regex/regex.ts';
import { SwarmError } from '../error.ts';
import type { Cluster } from './cluster.ts';
import type { CachedContainer } from './engine-reading.ts';
import { filtersOf, isTrue, type Query } from './query.ts';

/** Handles GET /containers/json. Lists the containers of all engines, newest first. */
export function listContainers(cluster: Cluster, query: Query): ContainerSummary[] {
	const all = cluster
		.containers()
		.sort((a, b) => b.summary.Created - a.summary.Created || (a.info.Created < b.info.Created ? 1 : -1));
	return cluster.context.dialect === 'rc1' ? listRc1(all, query) : list(cluster, all, query);
}

/**
 * Lists containers like rc1, which only supports the `all` parameter and includes containers on dead engines. Source:
 * api/api.go (rc1).
 */
function listRc1(all: readonly CachedContainer[], query: Query): ContainerSummary[] {
	return all
		.filter(({ summary }) => query.get('all') === '1' || summary.Status.includes('Up'))
		.map((container) => ({
			...withNodeNameAndIp(container),
			Status: container.engine.isHealthy ? container.summary.Status : 'Pending'
		}));
}

/** Source: getContainersJSON in api/handlers.go (1.2.5). */
function list(cluster: Cluster, known: readonly CachedContainer[], query: Query): ContainerSummary[] {
	const filters = filtersOf(query);
	const limit = Number(query.get('limit') ?? 0) || 0;
	const before = query.get('before') ?? '';
	const last = before === '' ? undefined : cluster.find(before);
	if (before !== '' && !last) throw new SwarmError(`No such container ${before}`, 404);
	const isAll = isTrue(query.get('all')) || filters['status']?.includes('exited') === true;
	let found = known
		// By default, list only running containers on healthy engines, and hide Swarm's own containers.
		.filter(({ info, engine }) => isAll || last || limit > 0 || (info.State.Running && engine.isHealthy))
		.filter(({ summary }) => isAll || summary.Image.split(':')[0] !== 'swarm')
		.filter((container) => Object.entries(filters).every(([key, values]) => matchesFilter(container, key, values)));
	if (limit > 0) found = found.slice(0, limit);
	if (last) found = found.slice(found.findIndex(({ id }) => id === last.id) + 1);
	return found.map((container) => ({
		...withNodeNameAndIp(container),
		Labels: container.info.Config.Labels ?? {},
		State: container.info.State.Status,
		Status: container.engine.isHealthy ? statusText(container.info.State, cluster.context.sim.wallMs) : 'Host Down'
	}));
}

function matchesFilter(container: CachedContainer, key: string, values: readonly string[]): boolean {
	const { id, info, names, engineName, summary } = container;
	switch (key) {
		case 'name':
			return names[0] !== undefined && matches(values, names[0]);
		case 'id':
			return matches(values, id);
		case 'label':
			return values.every((value) => {
				const [label = '', wanted] = value.split(/=(.*)/s);
				const held = summary.Labels[label];
				return held !== undefined && (wanted === undefined || held === wanted);
			});
		case 'status':
			return matches(values, info.State.Status);
		case 'exited':
			return values.some((value) => !info.State.Running && String(info.State.ExitCode) === value);
		case 'node':
			return matches(values, engineName);
		case 'volume':
			return values.some((value) =>
				info.Mounts.some(({ Name, Destination }) => Name === value || Destination === value)
			);
		default:
			return true;
	}
}

/** True if any filter value equals the text or matches it as a regular expression. Source: Args.Match in engine-api. */
function matches(values: readonly string[], text: string): boolean {
	return values.some((value) => value === text || regexIfValid(value)?.test(text));
}

/** Prefixes the container's names with its node's name, and replaces 0.0.0.0 in its ports with the node's address. */
function withNodeNameAndIp({ engine, engineName, names, summary }: CachedContainer): ContainerSummary {
	return {
		...summary,
		Names: names.map((name) => `/${engineName}/${name}`),
		Ports: summary.Ports.filter(({ IP }) => IP !== '::').map((port) =>
			port.IP === '0.0.0.0' ? { ...port, IP: engine.ip } : port
		)
	};
}

function statusText(state: CachedContainer['info']['State'], nowMs: number): string {
	const since = (time: string): string => humanDuration(nowMs - Date.parse(time), false);
	switch (state.Status) {
		case 'running':
			return `Up ${since(state.StartedAt)}${healthText(state.Health?.Status)}`;
		case 'paused':
			return `Up ${since(state.StartedAt)} (Paused)`;
		case 'restarting':
			return `Restarting (${state.ExitCode}) ${since(state.FinishedAt)} ago`;
		case 'exited':
			return `Exited (${state.ExitCode}) ${since(state.FinishedAt)} ago`;
		case 'created':
			return 'Created';
		default:
			return 'Dead';
	}
}

function healthText(status: string | undefined): string {
	if (status === undefined || status === '' || status === 'none') return '';
	return ` (${status === 'starting' ? 'health: starting' : status})`;
}
