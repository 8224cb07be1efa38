import { ApiError } from '../../api/error.ts';
import { validateFilters, matchLabels, booleanFilter } from '../../api/filters.ts';
import { matchPattern } from '../../api/pattern-filter.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type { Era } from '../../era/era.ts';
import { isRunning, taskOf, type ContainerRecord } from './record.ts';
import type { Containers } from './containers.ts';

const LIST_FILTERS = [
	'ancestor',
	'before',
	'exited',
	'expose',
	'health',
	'id',
	'is-task',
	'isolation',
	'label',
	'name',
	'network',
	'publish',
	'since',
	'status',
	'volume'
];
const STATUSES = ['created', 'running', 'paused', 'restarting', 'removing', 'exited', 'dead'];
const HEALTHS = ['none', 'starting', 'healthy', 'unhealthy'];

/**
 * Returns a predicate for `docker ps --filter`. The caller applies `before` and `since`. Source: moby daemon/list.go,
 * foldFilter and includeContainerInList (v20.10.24 and v28.2.2).
 * @throws ApiError for invalid filter values
 */
export function containerFilter(containers: Containers, filters: Filters): (record: ContainerRecord) => boolean {
	const { era } = containers.context;
	validateFilters(era, filters, LIST_FILTERS);
	const codes = filters['exited']?.map((text) => exitCode(text, era));
	for (const value of filters['status'] ?? [])
		if (!STATUSES.includes(value))
			throw invalidFilterError(era, 'status', value, 'state', STATUSES, `Invalid filter 'status=${value}'`);
	const isTask = booleanFilter(era, filters, 'is-task', !era.capabilities.numericFilters);
	for (const value of filters['health'] ?? [])
		if (!HEALTHS.includes(value))
			throw invalidFilterError(
				era,
				'health',
				value,
				'health',
				HEALTHS,
				`Unrecognised filter value for health: ${value}`
			);
	for (const key of ['before', 'since']) boundaryContainer(containers, filters, key);
	const published = filters['publish']?.map((text) => portRange('publish', text)) ?? [];
	const exposed = filters['expose']?.map((text) => portRange('expose', text)) ?? [];
	const some = (key: string, test: (value: string) => boolean): boolean => filters[key]?.some(test) ?? true;
	return (record) => {
		const ports = isRunning(record) ? Object.keys({ ...record.config.ExposedPorts, ...record.bindings }) : [];
		const open = Object.entries(record.bindings).flatMap(([port, bindings]) =>
			(bindings ?? []).map(({ HostPort }) => `${HostPort}/${port.split('/')[1] ?? 'tcp'}`)
		);
		return (
			some('id', (value) => record.id.startsWith(value)) &&
			[record.name, `/${record.name}`].some((name) => matchPattern(filters, 'name', name)) &&
			matchLabels(filters, 'label', record.config.Labels ?? {}) &&
			some('status', (value) => record.status === value) &&
			(codes === undefined || (record.status === 'exited' && codes.includes(record.exitCode))) &&
			some('health', (value) => (record.health?.Status ?? 'none') === value) &&
			(isTask === undefined || isTask === (taskOf(record) !== '')) &&
			some('ancestor', (value) => containers.images.find(value)?.id === record.imageId) &&
			some('network', (value) =>
				record.networks.some(({ network, networkId }) => network === value || networkId?.startsWith(value))
			) &&
			some('volume', (value) =>
				record.mounts.some(
					({ Name, Destination, Source }) => Name === value || Destination === value || Source === value
				)
			) &&
			// Unlike other filters, `expose` and `publish` are alternatives.
			(exposed.length + published.length === 0 ||
				exposed.some((isIn) => ports.some(isIn)) ||
				published.some((isIn) => open.some(isIn)))
		);
	};
}

/**
 * Returns the container that a `before` or `since` filter names.
 * @throws ApiError if it doesn't exist
 */
export function boundaryContainer(containers: Containers, filters: Filters, key: string): ContainerRecord | undefined {
	const term = filters[key]?.[0];
	if (term === undefined) return undefined;
	const { badValue } = containers.context.era.capabilities;
	if (badValue === 'system' && !containers.find(term)) throw new ApiError(badValue, `no such container ${term}`);
	return containers.get(term);
}

function invalidFilterError(
	era: Era,
	key: string,
	value: string,
	what: string,
	all: readonly string[],
	old: string
): ApiError {
	if (!era.capabilities.fullErrors) return new ApiError('invalid', old);
	const why = `invalid value for ${what} (${value}): must be one of ${all.join(', ')}`;
	return new ApiError('invalid', `invalid filter '${key}=${value}': ${why}`);
}

function exitCode(text: string, era: Era): number {
	if (/^[-+]?\d+$/.test(text)) return Number(text);
	const fault = `strconv.Atoi: parsing "${text}": invalid syntax`;
	const { badValue, fullErrors } = era.capabilities;
	throw new ApiError(badValue, fullErrors ? `invalid filter 'exited=${text}': ${fault}` : fault);
}

/**
 * Parses a port filter such as '80' or '80-90/tcp' into a predicate. Source: moby daemon/list.go, portOp;
 * go-connections nat/parse.go.
 * @throws ApiError (500)
 */
function portRange(key: string, text: string): (port: string) => boolean {
	if (text.includes(':')) throw new ApiError('system', `filter for '${key}' should not contain ':': ${text}`);
	const [range = '', protocol = ''] = text.split('/');
	const fault = (why: string): ApiError => new ApiError('system', `error while looking up for ${key} ${text}: ${why}`);
	if (range === '') throw fault('Empty string specified for ports.');
	const [first = 0, last = first] = range.split('-').map((part) => {
		const number = (why: string): ApiError => fault(`strconv.ParseUint: parsing "${part}": ${why}`);
		if (!/^\d+$/.test(part)) throw number('invalid syntax');
		if (Number(part) > 65_535) throw number('value out of range');
		return Number(part);
	});
	if (last < first) throw fault(`Invalid range specified for the Port: ${range}`);
	return (port) => {
		const [number, itsProtocol] = port.split('/');
		return Number(number) >= first && Number(number) <= last && itsProtocol === (protocol || 'tcp');
	};
}
