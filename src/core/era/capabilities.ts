import { ERA_IDS, type EraId } from './era.ts';
import { rowForEra, type Versioned } from './rows.ts';

interface Capability extends Versioned<Capability> {
	/** The capability's value. Omitted for boolean capabilities. */
	readonly value?: unknown;
}

/**
 * Defines a capability that has a value instead of being on or off.
 * @param was earlier values, keyed by the last Docker version that had each value
 */
function withValue<Value>(value: Value, was: Readonly<Partial<Record<EraId, Value>>> = {}) {
	return { value, was: Object.fromEntries(Object.entries(was).map(([last, then]) => [last, { value: then }])) };
}

/**
 * Behaviour that differs between Docker versions. Other code checks a capability by name (`era.capabilities.jobs`)
 * instead of comparing versions. Where known, each comment gives the release that made the change in parentheses.
 * Sources: docker/cli, moby and swarmkit at the simulated versions' tags, and experiments with Docker 20.10.24 and
 * 28.2.2.
 */
const CAPABILITIES = {
	// Swarm

	/** Joining a swarm requires a token (since 1.12.0-rc5). Earlier versions use acceptance policies. */
	joinTokens: { since: '1.12.3' },
	/** Services have an `UpdateStatus`, and a `FailureAction` for their updates. 1.12.0-rc1 has neither. */
	updateStatus: { since: '1.12.3' },
	/** The task filter is spelled `desired-state`. In 1.12.0-rc1, it's `desired_state`. */
	hyphenatedTaskFilter: { since: '1.12.3' },
	/** The client lists stopped tasks by default. 1.12.0-rc1 only lists them with `--all`. */
	listsStoppedTasks: { since: '1.12.3' },
	/** The 1.12 client prints tables, `info` and `inspect --pretty` in the layout of the release, rather than of rc1. */
	releasedSwarmOutput: { since: '1.12.3' },
	/** The 1.12 client exits with 125 after a bad flag in any command. In 1.12.0-rc1, most commands exit with 1. */
	flagErrorsExit125: { since: '1.12.3' },
	/** A service's virtual IP responds to pings from anywhere on its network (since 1.13). */
	pingableVips: { since: '19.03' },
	/**
	 * A node gets an IP address on every overlay network that its tasks use (since 18.09). In earlier versions, it only
	 * gets an address on the ingress network.
	 */
	nodeAddresses: { since: '19.03' },
	/** A released subnet is only reused after all other subnets have been allocated (18.06 to 26.1). */
	serialSubnets: { since: '19.03', until: '20.10' },
	/** A swarm's default address pools are configurable (since 18.09). */
	addressPools: { since: '19.03' },
	/** Services can run as jobs, and task lists are sorted by name instead of by slot (since 20.10). */
	jobs: { since: '20.10' },
	/** Removing a job stops its tasks. In earlier versions, they keep running until the leader changes. */
	endsRemovedJobs: { since: '28.2' },

	// Engine API

	/**
	 * Responses include the `Api-Version` header, and ping responses disable caching. Docker 1.12 only sends the `Server`
	 * header.
	 */
	versionHeaders: { since: '19.03' },
	/** Ping responses include a `Swarm` header with the node's role (since 23.0). */
	swarmHeader: { since: '28.2' },
	/** Streamed output uses a dedicated content type. */
	typedStreams: { since: '28.2' },
	/**
	 * How the engine classifies an unparsable value: as a client error ('invalid'), or up to 20.10 as a server error
	 * ('system').
	 */
	badValue: withValue<'invalid' | 'system'>('invalid', { '20.10': 'system' }),
	/** Error messages start with a lowercase letter. */
	lowerCaseErrors: { since: '28.2' },
	/** Error messages list all problems and the valid values. Earlier versions only report the first problem. */
	fullErrors: { since: '28.2' },
	/** The engine rejects unknown parts of a query. Earlier versions ignore them. */
	strictQueries: { since: '28.2' },
	/** All list endpoints accept 1 and 0 as values of boolean filters. */
	numericFilters: { since: '28.2' },
	/** JSON input must have the right content type and no trailing data (since 23.0 for daemon.json). */
	strictJson: { since: '28.2' },
	/** How `network ls --filter name=` matches swarm networks that don't exist locally: by pattern or by whole name. */
	swarmNetworkNames: withValue<'part' | 'whole'>('part', { '28.2': 'whole', '1.12.3': 'part' }),

	// Builds

	/** `docker build` uses buildx and BuildKit by default, and Dockerfile errors are worded differently (since 23.0). */
	buildx: { since: '28.2' },

	// Containers

	/**
	 * The engine validates a new container's configuration. Real Docker 1.12 validates it too, but we don't know its
	 * error messages.
	 */
	checksContainers: { since: '19.03' },
	/** A container can be created on several networks at once (25.0). */
	manyNetworks: { since: '28.2' },
	/** A container's names on a network are listed in `DNSNames`, separately from `Aliases` (since 25.0). */
	dnsNames: { since: '28.2' },
	/** Non-root users in a container can bind ports below 1024 (since 20.10). */
	lowPorts: { since: '20.10' },
	/** A container's exit code when the kernel refuses to execute its command (changed in runc 1.2). */
	refusedExecCode: withValue(255, { '20.10': 1 }),
	/** The error for a container that runc can't start begins with "failed to create task for container". */
	namesTask: { since: '28.2' },
	/** The end of runc's errors. containerd 2.1.9, with which we recorded Docker 29, doesn't add their class. */
	runcErrorEnd: withValue<string>('', { '28.2': ': unknown' }),
	/** `docker exec` exits with 127 if its program is missing. Earlier versions use 126 for every failure to start. */
	execNotFound: { since: '28.2' },
	/** The error for removing a running container names it as the request did, instead of by its ID. */
	namesRemoval: { since: '28.2' },
	/** Network errors during a container's start begin with "failed to set up container networking". */
	namesNetworking: { since: '28.2' },
	/** A container that was disconnected from all networks gets the one of its `--network` back when it starts. */
	rejoinsNetworkMode: { until: '20.10' },
	/** A container's /etc/resolv.conf has comments that say how it was generated. */
	explainsResolver: { since: '28.2' },
	/** A container's loopback interface has the address ::1, even without an IPv6 network. */
	ipv6Loopback: { since: '29' },
	/** Errors from mounting a volume's device mention populating the volume, and mask the password (since 25.0). */
	namesPopulating: { since: '28.2' },
	/** The client's warnings say that pruning only removes anonymous volumes (since 23.0). */
	prunesAnonymous: { since: '28.2' },
	/** Anonymous volumes can be read-only. */
	readOnlyAnonymous: { since: '29' },
	/** Published ports are open on IPv6, too (20.10). */
	ipv6Ports: { since: '20.10' },
	/** The sandbox fields come first in a container's `NetworkSettings`. */
	sandboxFirst: { since: '28.2' },
	/** /etc/hosts has the short forms of IPv6 addresses. */
	shortHosts: { since: '28.2' },
	/**
	 * How Docker's DNS server handles unknown names on internal networks. It returns a failure since 26.0, and didn't
	 * respond before.
	 */
	internalLookup: withValue<'failure' | 'no answer'>('failure', { '20.10': 'no answer' }),
	/** The memory that the kernel uses for a container can be limited (until 20.10). */
	kernelMemory: { until: '20.10' },
	/** The `die` event includes how long the container ran. */
	execDuration: { since: '28.2' },
	/** During a start period, health checks have their own interval, which is 5 seconds by default (27.0). */
	startInterval: { since: '28.2' },
	/** A container's /etc/hosts includes its address on the ingress network. */
	ingressInHosts: { until: '1.12.3' },
	/** A container's /etc/hosts lists its addresses by network name, with internal networks last. */
	sortedHosts: { since: '28.2' },
	/** Container lists include the health status (since 29.0). */
	listsHealth: { since: '29' },
	/** Logs are read from a local cache if the logging driver doesn't support reading (since 20.10). */
	cachedLogs: { since: '20.10' },

	// Images

	/** Pull errors include the reason. Docker 1.12 only reports that the image wasn't found. */
	explainsPulls: { since: '19.03' },
	/** `docker image inspect` shows the container that the image was created from. */
	imageContainers: { until: '20.10' },
	/** Image archives use the OCI layout (since 25.0). */
	ociArchives: { since: '28.2' },
	/** The engine unpacks archives in-process. Earlier versions use a subprocess, which their error messages mention. */
	unpacksItself: { since: '28.2' },
	/** `--change` accepts STOPSIGNAL, and its errors preserve the case of an invalid instruction. */
	buildkitChanges: { since: '28.2' },
	/** Committing an image emits a `create` event, and importing an image preserves the full platform string. */
	newImageEvents: { since: '28.2' },
	/** Tagging rejects a name that contains a digest, even if the tag is passed separately. */
	strictTags: { since: '28.2' },
	/** New installations keep images in containerd's store (29.0, `engine/images/containerd-store.ts`). */
	containerdStore: { since: '29' },
	/** Certificate errors start with `tls:` (since Go 1.20). */
	tlsErrors: { since: '28.2' },

	// Local networks

	/** A new network's whole configuration is validated up front, and its name must be unique (since 25.0). */
	strictNetworks: { since: '28.2' },
	/** A rolling update changes the DNS records of a service's aliases. Source: moby 29.5.2, service_common.go. */
	updatesAliases: { since: '29' },
	/** Network lists omit the `Containers` field, and it's never null in `inspect` (since 29.0). */
	leanNetworks: { since: '29' },
	/** The component that binds published ports. This determines the error message for a port that is in use. */
	portBinder: withValue<'proxy' | 'driver' | 'allocator'>('allocator', { '28.2': 'driver', '20.10': 'proxy' }),
	/** IPv6 subnets are allocated automatically if none is specified. */
	ipv6Pools: { since: '28.2' },

	// Daemon

	/** The daemon's ID is a UUID (since 23.0). Earlier versions derive it from the daemon's key. */
	uuidIds: { since: '28.2' },
	/** daemon.json is checked together with the daemon's flags. */
	mergedConfig: { since: '28.2' },
	/** The cgroup version of the Linux distribution that this Docker version runs on. */
	cgroups: withValue<1 | 2>(2, { '19.03': 1 }),
	/** The engine can send logs to Logentries. */
	logentries: { until: '20.10' },
	/** `docker info` lists IPv6's loopback address among the insecure registries. */
	insecureIpv6: { since: '28.2' },
	/** The Container Device Interface is enabled by default, so `docker info` lists its folders (28.2). */
	cdi: { since: '28.2' },
	/** Docker creates the iptables chains DOCKER-USER (since 17.06) and DOCKER-FORWARD (since 28.0). */
	userChain: { since: '19.03' },
	forwardChain: { since: '28.2' },
	/**
	 * `docker info` shows the firewall backend, containerd's socket and the device directories. `docker version` shows
	 * the Go module.
	 */
	namesFirewall: { since: '29' },
	/** `docker info` and `docker version` show details of the engine's components and its host. */
	detailedInfo: { since: '19.03' },

	// Client behaviour

	/** `service create` and `service update` wait and show progress, unless `--detach` is set (since 17.10). */
	progress: { since: '19.03' },
	/** A service's image is pinned to its registry digest (since 1.13; done by the client since 17.06). */
	pinsDigests: { since: '19.03' },
	/** `service update --image` pins the image to its digest. Docker 29 doesn't, at least up to 29.7. */
	pinsUpdates: { since: '19.03', until: '28.2' },
	/**
	 * Compose file support. `newest` is the highest supported minor version of format 3.x. If `versionless` is true, the
	 * `version` key is optional and `stack deploy` validates image names (since 25.0).
	 */
	compose: withValue(
		{ newest: 13, versionless: true },
		{
			'20.10': { newest: 9, versionless: false },
			'19.03': { newest: 8, versionless: false },
			'1.12.3': { newest: 0, versionless: false }
		}
	),
	/** Docker's packages come with Compose as a plugin, `docker compose` (20.10.13). */
	composePlugin: { since: '20.10' },
	/** `docker --help` and `docker info` list Compose. The older clients that we compare with had no plugins. */
	listsCompose: { since: '29' },
	/** Stacks can run on Kubernetes, too (18.05 to 20.10). */
	kubernetes: { since: '19.03', until: '20.10' },
	/** The client can sign images and check their signatures (until 28). */
	contentTrust: { until: '28.2' },
	/**
	 * Ctrl-C cancels the client's current operation. If the operation can't be canceled, the third Ctrl-C exits the
	 * client (since 28.0).
	 */
	cancels: { since: '28.2' },
	/** The client sends default values for options that the user didn't set (until 20.10). */
	sendsDefaults: { until: '20.10' },
	/** The client sends the `version` header with every service change, even if the engine doesn't need it. */
	versionHeader: { until: '20.10' },
	/** The client trims whitespace from names and rejects empty names (since 28.0). */
	trimsNames: { since: '28.2' },
	/** The client pulls images by their fully qualified names, and polls services by ID. */
	sendsFullNames: { since: '28.2' },
	/** `docker push` without a tag means `latest` (20.10). Before, it meant all tags. */
	pushesLatest: { since: '20.10' },
	/** `docker rm --force` succeeds if the container doesn't exist. */
	forgivingForce: { since: '20.10' },
	/**
	 * The client computes a service's desired task count from its tasks. Earlier versions use the replica count in the
	 * spec.
	 */
	countsTasks: { since: '20.10' },
	/** The client counts running tasks itself if the engine is too old to report them (until 28). */
	addsStatus: { until: '28.2' },
	/** The client validates addresses, ports, platforms, keys and `DOCKER_API_VERSION` before sending a request. */
	checksValues: { since: '29' },
	/** In stack files, `restart` is validated like a container's restart policy, and ports are sorted by all fields. */
	strictStacks: { since: '29' },
	/** `docker stats` writes each line once, prints nothing if there are no containers, and exits silently on Ctrl-C. */
	quietStats: { since: '29' },
	/** Only layers that aren't shared with another image count as reclaimable. */
	reclaimsOwnLayers: { since: '29' },
	/** The client's `Privileges` struct for services has a `NoNewPrivileges` field. */
	noNewPrivileges: { since: '28.2' },
	/** `docker stats` updates its list as containers start and stop. */
	followsStats: { since: '28.2' },
	/** `docker save` and `docker export` check that the output path isn't a directory before contacting the engine. */
	checksOutput: { since: '28.2' },

	// Client output

	/**
	 * Usage errors start with the problem and end with "Run '… --help'" (since 28.0). Earlier versions print "See '…
	 * --help'" before the usage.
	 */
	problemFirst: { since: '28.2' },
	/**
	 * Help screens have separate sections for common commands and swarm commands, and hide swarm commands that the node
	 * can't run.
	 */
	sortedHelp: { since: '28.2' },
	/** Help screens have a tab after "Usage:" (until 19.03). */
	usageTab: { until: '19.03' },
	/** `docker --help` ends with a link to the guides (20.10). */
	guidesLink: { since: '20.10' },
	/** Some of the client's messages contain the word "please". */
	saysPlease: { until: '20.10' },
	/**
	 * The client prints its own not-found errors, such as `Error: No such service: x`, and `Status: …, Code: 1` (until
	 * 20.10).
	 */
	namesMissing: { until: '20.10' },
	/** Errors include the name of a secret's or config's source file, and empty files are rejected. */
	namesContent: { since: '28.2' },
	/** The client prints `exit status 1` after errors that it has already reported. */
	exitStatus: { since: '28.2' },
	/** `--format json` selects JSON output instead of being treated as a template (since 23.0). */
	jsonFormat: { since: '28.2' },
	/** `docker ps` adds an ellipsis to truncated commands (since 17.06). */
	marksCuts: { since: '19.03' },
	/** IPv6 addresses are in brackets (28.0). */
	ipv6Brackets: { since: '28.2' },
	/** `docker login` warns of passwords on the command line and of unencrypted files (17.07). */
	warnsOfPasswords: { since: '19.03' },
	/** `docker login` prints longer hints about stored credentials. */
	explainsLogin: { since: '28.2' },
	/** `stack deploy` warns that a future release will wait for the tasks by default. */
	announcesDetach: { since: '28.2' },
	/** If a container fails to start, the client also logs that waiting for the container was canceled. */
	brokenWait: { since: '19.03', until: '20.10' },
	/** `docker version` shows the client's context, and `docker info` shows the cgroup version. */
	namesContext: { since: '20.10' },
	/** The value of `Experimental` in `docker version`, or undefined if the line is omitted. */
	experimental: withValue<boolean | undefined>(undefined, { '20.10': true, '19.03': false }),
	/**
	 * `docker info` omits empty fields, prints security options in full, and reports engine errors without wrapping them.
	 */
	terseInfo: { since: '28.2' },
	/** Minimum width of a table column, in characters. */
	tableWidth: withValue<10 | 20>(10, { '19.03': 20 }),
	/** Sizes have a space before the unit ('4.3 MB'), and one second is printed as '1 seconds' (until 1.12). */
	spacedUnits: { until: '1.12.3' },
	/** `docker images` shows disk usage and content size for each name, and hides untagged images (since 29.0). */
	imagesByName: { since: '29' },
	/**
	 * The prefix of the "did you mean" hint for mistakes such as `docker images ls`, or undefined if no hint is printed.
	 */
	verbHint: withValue<string | undefined>('', { '28.2': '\n', '20.10': undefined }),
	/** The client omits the `status`, `id` and `from` fields from events (since 29.0). */
	leanEvents: { since: '29' },
	/**
	 * Connection errors refer to "the docker API", and distinguish a missing socket from a stopped daemon (since 29.0).
	 */
	namesApi: { since: '29' },
	/** `docker cp` reports the size of the copied content as well as the transferred size. */
	tellsContentSize: { since: '29' },
	/** `docker rename` reports a failure on a single line that wraps the engine's error. */
	wrapsRename: { since: '29' },
	/** `service inspect --pretty` shows network names. Docker 29 shows their IDs instead, at least up to 29.7. */
	namesNetworks: { until: '28.2' },
	/**
	 * `inspect` uses the engine's raw JSON for services, nodes and volumes, so templates can use the JSON field names.
	 */
	rawInspect: { since: '29' }
} satisfies Readonly<Record<string, Capability>>;

type Rows = typeof CAPABILITIES;

export type Capabilities = {
	readonly [Name in keyof Rows]: Rows[Name] extends { readonly value: infer Value } ? Value : boolean;
};

const CAPABILITIES_BY_ERA = new Map(ERA_IDS.map((era) => [era, resolveCapabilities(era)]));

function resolveCapabilities(era: EraId): Capabilities {
	const values = Object.entries<Capability>(CAPABILITIES).map(([name, capability]) => {
		const row = rowForEra(era, capability);
		return [name, row && 'value' in row ? row.value : row !== undefined];
	});
	return Object.fromEntries(values) as Capabilities;
}

export function capabilitiesOf(era: EraId): Capabilities {
	return CAPABILITIES_BY_ERA.get(era)!;
}
