/**
 * What an older API version neither sends nor sees, in one place. Backends speak the newest words; here they become
 * those of the client's version and of the engine's era.
 *
 * Sources: moby api/server/router/{swarm,image,network}/… (adjustForAPIVersion and the like), docs/api/version-history.md;
 * for 1.12 engine-api's types of June 2016.
 */
import type { Era } from '../era/era.ts';
import { isIn, reworded, type Dates, type Message } from '../era/rows.ts';
import { ApiError } from './error.ts';
import type { Resource } from './route.ts';
import { isUserDefinedNetwork } from './wire/predefined-networks.ts';
import { isOlder, type ApiVersion } from '../era/api-version.ts';

export interface Audience {
	/** Version the request was made in. */
	version: ApiVersion;
	/** Header `version` of service create and update; '' for clients that do not send it. */
	clientVersion: string;
	era: Era;
}

type Json = Record<string, unknown>;

/** `since` and `until` are versions of the engine. */
interface Adjustment extends Dates {
	resource: Resource;
	/** For which clients; without it, for all. */
	when?(audience: Audience): boolean;
	change(body: Json, audience: Audience): void;
}

export function adjustAnswer(resource: Resource | undefined, body: unknown, audience: Audience): unknown {
	return adjust(ANSWERS, resource, body, audience);
}

/** gRPC's codes, which were numbers until 2017. */
const CODES: Readonly<Record<string, number>> = {
	Unknown: 2,
	InvalidArgument: 3,
	DeadlineExceeded: 4,
	NotFound: 5,
	AlreadyExists: 6,
	PermissionDenied: 7,
	FailedPrecondition: 9,
	Unimplemented: 12,
	Internal: 13,
	Unavailable: 14
};

/** Sources for 1.12: moby issues 27208 and 29087; swarmkit's validateEndpointSpec; moby api/server/middleware/version.go */
const ERRORS: readonly Message[] = [
	{
		until: '1.12.3',
		today: /rpc error: code = (\w+)/,
		then: (whole, code) => (code in CODES ? `rpc error: code = ${CODES[code]}` : whole)
	},
	{
		since: '29',
		today: /\buser specified (IP address is supported on user) defined/,
		then: 'user-specified $1-defined'
	},
	{ since: '29', today: /\buser specified configurations/, then: 'user-specified configurations' },
	{
		since: '29',
		today: /network-scoped alias is supported only for containers in user defined networks/,
		then: 'network-scoped aliases are only supported for user-defined networks'
	},
	{ since: '29', today: /^Bad parameters: you must/, then: 'You must' },
	// Ports were published in one way only.
	{ until: '1.12.3', today: /port published with ingress mode can't be used/, then: "ports can't be used" },
	{
		until: '1.12.3',
		today: /^client version (\S+) is too new\. Maximum supported API version is (\S+)$/,
		then: 'client is newer than server (client API version: $1, server API version: $2)'
	}
];

/** An error as the engine of its era words it. */
export function adjustError({ kind, message }: ApiError, era: Era): ApiError {
	return new ApiError(kind, reworded(era.id, message, ERRORS));
}

export function adjustRequest(resource: Resource | undefined, body: unknown, audience: Audience): unknown {
	return adjust(REQUESTS, resource, body, audience);
}

/** @param body may be changed: it is a copy */
function adjust(
	rows: readonly Adjustment[],
	resource: Resource | undefined,
	body: unknown,
	audience: Audience
): unknown {
	if (resource === undefined) return body;
	for (const row of rows) {
		if (row.resource !== resource || !isIn(audience.era.id, row) || row.when?.(audience) === false) continue;
		for (const item of Array.isArray(body) ? body : [body]) if (isObject(item)) row.change(item, audience);
	}
	return body;
}

const api = (before: ApiVersion) => (audience: Audience) => isOlder(audience.version, before);
const apiFrom = (first: ApiVersion) => (audience: Audience) => !isOlder(audience.version, first);
/** Service create and update go by the client's own header, which only some clients send. */
const clientApi = (before: ApiVersion) => (audience: Audience) =>
	audience.clientVersion !== '' && isOlder(audience.clientVersion, before);

const REQUESTS: readonly Adjustment[] = [
	{ resource: 'swarmInit', when: api('1.39'), change: (body) => drop(body, 'DefaultAddrPool', 'SubnetSize') },
	{ resource: 'swarmInit', when: api('1.40'), change: (body) => drop(body, 'DataPathPort') },
	// An engine reads only the fields it knows: what a newer client says beside them is not kept, and so does not make
	// tasks look outdated when the client sends back what it was shown.
	{ resource: 'serviceSpec', until: '1.12.3', change: firstServiceSpec },
	{
		resource: 'serviceSpec',
		when: (audience) => clientApi('1.40')(audience) || isOlder(audience.era.engine.apiVersion, '1.40'),
		change: (spec) => {
			drop(at(spec, 'TaskTemplate', 'ContainerSpec'), 'Sysctls');
			drop(at(spec, 'TaskTemplate', 'Placement'), 'MaxReplicas');
		}
	},
	{
		resource: 'serviceSpec',
		when: (audience) => clientApi('1.41')(audience) || isOlder(audience.era.engine.apiVersion, '1.41'),
		change: (spec) => {
			drop(at(spec, 'TaskTemplate', 'ContainerSpec'), 'CapabilityAdd', 'CapabilityDrop', 'Ulimits');
			drop(at(spec, 'TaskTemplate', 'Resources', 'Limits'), 'Pids');
			drop(at(spec, 'Mode'), 'ReplicatedJob', 'GlobalJob');
		}
	},
	{
		resource: 'serviceSpec',
		until: '20.10',
		change: (spec) => drop(at(spec, 'TaskTemplate', 'ContainerSpec', 'Privileges'), 'NoNewPrivileges')
	},
	{
		resource: 'serviceSpec',
		when: clientApi('1.46'),
		change: (spec) => drop(at(spec, 'TaskTemplate', 'ContainerSpec'), 'OomScoreAdj')
	},
	{
		resource: 'serviceSpec',
		when: api('1.52'),
		change: (spec) => drop(at(spec, 'TaskTemplate', 'Resources'), 'SwapBytes', 'MemorySwappiness')
	}
];

/** Go's zero time, which 1.12 printed where nothing had happened. */
const ZERO_TIME = '0001-01-01T00:00:00Z';

const ANSWERS: readonly Adjustment[] = [
	{ resource: 'service', until: '1.12.3', change: firstService },
	{ resource: 'task', until: '1.12.3', change: firstTask },
	{ resource: 'node', since: '1.12.3', change: (node) => drop(at(node, 'Spec'), 'Membership') },
	{
		resource: 'node',
		until: '1.12.3',
		change: (node) => {
			dropIfEmpty(at(node, 'Spec'), 'Labels');
			drop(at(node, 'Description'), 'TLSInfo');
			drop(at(node, 'Status'), 'Addr');
		}
	},
	{ resource: 'swarm', until: '1.12.3', change: firstSwarm },
	{ resource: 'swarm', until: '1.12.0-rc1', change: (swarm) => drop(swarm, 'JoinTokens') },
	{
		resource: 'info',
		until: '1.12.0-rc1',
		change: (info) => drop(at(info, 'Swarm'), 'Cluster', 'NodeAddr')
	},
	{ resource: 'info', since: '1.12.3', change: (info) => drop(at(info, 'Swarm'), 'CACertHash') },
	// Until 1.44, a container's ID and hostname were among its aliases.
	{ resource: 'container', since: '28.2', when: api('1.45'), change: allAliases },
	{ resource: 'container', since: '29', change: leanContainer },
	{ resource: 'container', when: api('1.48'), change: (container) => drop(container, 'ImageManifestDescriptor') },
	{ resource: 'containerSummary', since: '29', change: (container) => endpointsOf(container).forEach(macAfterAddress) },
	{
		resource: 'containerSummary',
		when: api('1.48'),
		change: (container) => drop(container, 'ImageManifestDescriptor')
	},
	{ resource: 'containerSummary', when: api('1.52'), change: (container) => drop(container, 'Health') },
	{ resource: 'network', since: '29', change: (network) => reorder(network, ['Containers', 'Services', 'Status']) },
	// EnableIPv4 came with API 1.48.
	{ resource: 'network', until: '20.10', change: (network) => drop(network, 'EnableIPv4') },
	// Source: engine-api of docker/docker v1.12.3, types.Volume; daemon/config.go, whose list of labels stays nil.
	{
		resource: 'volume',
		until: '1.12.3',
		change: (volume) => {
			drop(volume, 'CreatedAt', 'Options');
			reorder(volume, ['Name', 'Driver', 'Mountpoint', 'Labels', 'Scope']);
		}
	},
	{
		resource: 'info',
		until: '1.12.3',
		change: (info) => {
			if ((info['Labels'] as string[] | undefined)?.length === 0) info['Labels'] = null;
		}
	},
	{
		resource: 'network',
		until: '1.12.3',
		change: (network) => {
			drop(network, 'Created', 'Attachable', 'Ingress', 'ConfigFrom', 'ConfigOnly', 'Peers');
			network['Containers'] ??= {};
		}
	},
	{ resource: 'image', when: apiFrom('1.44'), change: (image) => drop(image, 'VirtualSize') },
	{
		resource: 'image',
		when: apiFrom('1.45'),
		change: (image) => drop(image, 'Container', 'ContainerConfig')
	},
	// An image without a name was given one until 1.42, and has an empty list of names from 1.43 on.
	{
		resource: 'imageSummary',
		when: api('1.43'),
		change: (image) => {
			if (image['RepoTags'] !== null || (image['RepoDigests'] as string[] | null)?.length) return;
			image['RepoTags'] = ['<none>:<none>'];
			image['RepoDigests'] = ['<none>@<none>'];
		}
	},
	{
		resource: 'imageSummary',
		when: apiFrom('1.43'),
		change: (image) => {
			image['RepoTags'] ??= [];
			image['RepoDigests'] ??= [];
		}
	},
	{
		resource: 'imageSummary',
		when: apiFrom('1.44'),
		change: (image) => drop(image, 'VirtualSize')
	},
	{ resource: 'imageSummary', when: api('1.48'), change: (image) => drop(image, 'Descriptor') },
	{ resource: 'image', when: api('1.48'), change: (image) => drop(image, 'Descriptor') },
	{ resource: 'image', when: apiFrom('1.52'), change: leanImage },
	{ resource: 'info', when: api('1.46'), change: (info) => drop(info, 'Containerd') },
	{ resource: 'info', when: api('1.49'), change: (info) => drop(info, 'FirewallBackend') },
	{
		resource: 'version',
		since: '29',
		change: (version) => reorder(version, ['Components', 'GitCommit', 'GoVersion', 'KernelVersion', 'BuildTime'])
	},
	// From 1.50 on an image's config has what an OCI image has, and only what is set.
	{ resource: 'image', when: apiFrom('1.50'), change: (image) => ociConfig(at(image, 'Config')) },
	{
		resource: 'info',
		when: apiFrom('1.50'),
		change: (info) => {
			drop(info, 'BridgeNfIptables', 'BridgeNfIp6tables');
			drop(
				at(info, 'RegistryConfig'),
				'AllowNondistributableArtifactsCIDRs',
				'AllowNondistributableArtifactsHostnames'
			);
			for (const commit of ['ContainerdCommit', 'RuncCommit', 'InitCommit']) drop(at(info, commit), 'Expected');
		}
	},
	{
		resource: 'diskUsage',
		when: apiFrom('1.42'),
		change: (usage) => {
			drop(usage, 'BuilderSize');
			// A verbose response from 1.52 on has none of these lists.
			if (usage['BuildCache'] === null) usage['BuildCache'] = [];
		}
	},
	{
		resource: 'diskUsage',
		change: (usage, audience) => {
			adjustAnswer('imageSummary', usage['Images'] ?? at(usage, 'ImageUsage')['Items'], audience);
			adjustAnswer('containerSummary', usage['Containers'] ?? at(usage, 'ContainerUsage')['Items'], audience);
		}
	},
	// Generated without omitempty from 25.0 on.
	{ resource: 'serviceCreated', since: '28.2', change: (created) => void (created['Warnings'] ??= null) }
];

/** What a container's config had besides; and empty values. Source: moby's docs/api/version-history.md, 1.50. */
function ociConfig(config: Json): void {
	drop(config, 'Hostname', 'Domainname', 'AttachStdin', 'AttachStdout', 'AttachStderr', 'Tty', 'OpenStdin');
	drop(config, 'StdinOnce', 'Image');
	for (const [key, value] of Object.entries(config)) if (value === null || value === '') delete config[key];
}

/** Source: moby daemon/server/router/image/image_routes.go, getImagesByName. */
function leanImage(image: Json): void {
	drop(image, 'GraphDriver');
	for (const key of ['Parent', 'Comment', 'DockerVersion', 'Author']) if (image[key] === '') drop(image, key);
}

/**
 * Only older clients still get the default bridge's address next to the networks, and only if the container is on it.
 * Source: moby daemon/server/router/container/inspect.go.
 */
function leanContainer(container: Json, { version }: Audience): void {
	const settings = at(container, 'NetworkSettings');
	drop(settings, 'Bridge', 'HairpinMode', 'LinkLocalIPv6Address', 'LinkLocalIPv6PrefixLen');
	drop(settings, 'SecondaryIPAddresses', 'SecondaryIPv6Addresses');
	dropIfEmpty(at(container, 'Config'), 'OnBuild');
	endpointsOf(container).forEach(macAfterAddress);
	const isOlderClient = isOlder(version, '1.52');
	if (!isOlderClient || !Object.hasOwn(at(settings, 'Networks'), 'bridge')) {
		drop(settings, 'EndpointID', 'Gateway', 'GlobalIPv6Address', 'GlobalIPv6PrefixLen');
		drop(settings, 'IPAddress', 'IPPrefixLen', 'IPv6Gateway', 'MacAddress');
	}
	drop(container, isOlderClient ? 'Storage' : 'GraphDriver');
	if (!isOlderClient) drop(at(container, 'Config'), 'MacAddress');
}

function endpointsOf(container: Json): Json[] {
	return Object.values(at(container, 'NetworkSettings', 'Networks')).filter(isObject);
}

function macAfterAddress(endpoint: Json): void {
	reorder(endpoint, [
		'MacAddress',
		'IPPrefixLen',
		'IPv6Gateway',
		'GlobalIPv6Address',
		'GlobalIPv6PrefixLen',
		'DNSNames'
	]);
}

/** Source: moby api/server/router/container/inspect.go. */
function allAliases(container: Json): void {
	const own = [String(container['Id']).slice(0, 12), at(container, 'Config')['Hostname'] as string];
	for (const [name, endpoint] of Object.entries(at(container, 'NetworkSettings', 'Networks') as Record<string, Json>)) {
		if (!isUserDefinedNetwork(name)) continue;
		endpoint['Aliases'] = [...new Set([...((endpoint['Aliases'] as string[] | null) ?? []), ...own])];
	}
}

function firstService(service: Json, audience: Audience): void {
	for (const spec of [at(service, 'Spec'), at(service, 'PreviousSpec')]) firstServiceSpec(spec, audience);
	drop(service, 'PreviousSpec', 'ServiceStatus', 'JobStatus');
	const endpoint = at(service, 'Endpoint');
	firstPorts(endpoint);
	firstPorts(at(endpoint, 'Spec'));
	// How an update goes was told from 1.12.0-rc2 on.
	if (!audience.era.capabilities.joinTokens) return drop(service, 'UpdateStatus');
	service['UpdateStatus'] = { StartedAt: ZERO_TIME, CompletedAt: ZERO_TIME, ...at(service, 'UpdateStatus') };
	reorder(service['UpdateStatus'] as Json, ['State', 'StartedAt', 'CompletedAt', 'Message']);
}

function firstServiceSpec(spec: Json, audience: Audience): void {
	dropIfEmpty(spec, 'Labels');
	drop(spec, 'RollbackConfig');
	drop(at(spec, 'UpdateConfig'), 'Monitor', 'MaxFailureRatio', 'Order');
	if (!audience.era.capabilities.joinTokens) drop(at(spec, 'UpdateConfig'), 'FailureAction');
	const template = at(spec, 'TaskTemplate');
	drop(template, 'Runtime');
	firstTaskSpec(template);
	firstPorts(at(spec, 'EndpointSpec'));
}

function firstTaskSpec(template: Json): void {
	drop(template, 'ForceUpdate', 'NetworkAttachmentSpec');
	drop(
		at(template, 'ContainerSpec'),
		'Isolation',
		'Init',
		'DNSConfig',
		'Privileges',
		'Healthcheck',
		'Hosts',
		'Hostname'
	);
}

/** Every port was published by the mesh, and nobody had to say so. */
function firstPorts(endpoint: Json): void {
	for (const port of (endpoint['Ports'] as Json[] | undefined) ?? []) drop(port, 'PublishMode');
}

function firstTask(task: Json): void {
	dropIfEmpty(task, 'Labels');
	drop(task, 'JobIteration', 'GenericResources');
	firstTaskSpec(at(task, 'Spec'));
	const status = at(task, 'Status');
	drop(status, 'PortStatus');
	const container = (status['ContainerStatus'] ??= {}) as Json;
	if (container['ExitCode'] === 0) drop(container, 'ExitCode');
	for (const attachment of (task['NetworksAttachments'] as Json[] | undefined) ?? []) {
		const spec = at(attachment, 'Network', 'Spec');
		drop(spec, 'Scope', 'Attachable', 'Ingress', 'ConfigFrom');
		dropIfEmpty(spec, 'Labels');
	}
}

function firstSwarm(swarm: Json): void {
	drop(swarm, 'TLSInfo', 'RootRotationInProgress', 'DefaultAddrPool', 'SubnetSize', 'DataPathPort');
	const spec = at(swarm, 'Spec');
	dropIfEmpty(spec, 'Labels');
	drop(spec, 'EncryptionConfig');
	drop(at(spec, 'Raft'), 'KeepOldSnapshots');
	reorder(at(spec, 'Raft'), ['HeartbeatTick', 'ElectionTick']);
	dropIfEmpty(spec, 'TaskDefaults');
}

/** The object at a path inside `body`; an empty one (not attached) where there is none. */
function at(body: Json, ...path: string[]): Json {
	let object = body;
	for (const key of path) {
		const next = object[key];
		if (!isObject(next)) return {};
		object = next;
	}
	return object;
}

function drop(body: Json, ...keys: string[]): void {
	for (const key of keys) delete body[key];
}

function dropIfEmpty(body: Json, key: string): void {
	const value = body[key];
	if (value === null || (isObject(value) && Object.keys(value).length === 0)) delete body[key];
}

function reorder(body: Json, keys: readonly string[]): void {
	for (const key of keys) {
		if (!Object.hasOwn(body, key)) continue;
		const value = body[key];
		delete body[key];
		body[key] = value;
	}
}

function isObject(value: unknown): value is Json {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}
