import { ERA_IDS, type EraId } from './era.ts';
import { asOf, type Dated } from './rows.ts';

interface Capability extends Dated<Capability> {
	/** For what isn't just there or not. */
	readonly value?: unknown;
}

/** @param was by the last version that had it so */
function valued<Value>(value: Value, was: Readonly<Partial<Record<EraId, Value>>> = {}) {
	return { value, was: Object.fromEntries(Object.entries(was).map(([last, then]) => [last, { value: then }])) };
}

/**
 * What versions of Docker do differently. Code asks for it by name (`era.capabilities.jobs`), and only this table knows
 * the versions. The release that brought a change is in brackets where we know it. Sources: docker/cli, moby and
 * swarmkit at the tags of our versions, and what Docker 20.10.24 and 28.2.2 did when we tried it.
 */
const CAPABILITIES = {
	// The swarm

	/** Joining needs a token (1.12.0-rc5). Before, policies accept workers and managers. */
	joinTokens: { since: '1.12.3' },
	/** The virtual address of a service answers a ping from anywhere on its network (1.13). */
	pingableVips: { since: '19.03' },
	/** Every node has an address of its own on each overlay that its tasks are on (18.09); before, on ingress alone. */
	nodeAddresses: { since: '19.03' },
	/** A subnet that was released is only used again after all others (18.06 to 26.1). */
	serialSubnets: { since: '19.03', until: '20.10' },
	/** A swarm has pools of addresses of its own (18.09). */
	addressPools: { since: '19.03' },
	/** Services may be jobs; tasks are listed by name (20.10), before by slot. */
	jobs: { since: '20.10' },
	/** The tasks of a job end when the job is removed. Before, they go on until the next change of leader. */
	endsRemovedJobs: { since: '28.2' },

	// The engine's API

	/** Answers have the engine's API version, and those to a ping aren't cached. 1.12 only names itself. */
	versionHeaders: { since: '19.03' },
	/** The answer to a ping has the node's role in the swarm, too (23.0). */
	swarmHeader: { since: '28.2' },
	/** Output that is streamed has a content type of its own. */
	typedStreams: { since: '28.2' },
	/** The kind of error for a value that can't be read: the client's mistake, and up to 20.10 the engine's own. */
	badValue: valued<'invalid' | 'system'>('invalid', { '20.10': 'system' }),
	/** Errors begin in lower case. */
	lowerCaseErrors: { since: '28.2' },
	/** Errors say everything that is wrong, and what would be right. Before, they say the first thing that is wrong. */
	fullErrors: { since: '28.2' },
	/** A query with something that the engine doesn't know is refused. Before, that part is ignored. */
	strictQueries: { since: '28.2' },
	/** Filters that are true or false can be 1 or 0 in every list. */
	numericFilters: { since: '28.2' },
	/** JSON has to have the right content type, and nothing may follow it (23.0 for daemon.json). */
	strictJson: { since: '28.2' },
	/** How `network ls --filter name=` finds a swarm's network that isn't on the machine itself (`api/routes/networks`). */
	swarmNetworkNames: valued<'part' | 'whole' | 'start'>('start', { '20.10': 'whole', '1.12.3': 'part' }),

	// Builds

	/** `docker build` is buildx's and uses BuildKit unless you turn it off, and Dockerfile errors have new words (23.0). */
	buildx: { since: '28.2' },

	// Containers

	/** What a new container asks for is checked. 1.12 does it, too, in words that we don't know. */
	checksContainers: { since: '19.03' },
	/** A container can be created on several networks at once (25.0). */
	manyNetworks: { since: '28.2' },
	/** All names that a container has on a network are in a list of their own, without its aliases (25.0). */
	dnsNames: { since: '28.2' },
	/** All users in a container can open ports below 1024 (20.10). Before, only root could. */
	lowPorts: { since: '20.10' },
	/** What a container ends with when the kernel refuses to run its command (runc 1.2). */
	refusedExecCode: valued(255, { '20.10': 1 }),
	/** An error about a volume's device says that the volume was being filled, and hides the password (25.0). */
	namesPopulating: { since: '28.2' },
	/** A volume without a name can be read-only. */
	readOnlyAnonymous: { since: '29' },
	/** Published ports are open on IPv6, too (20.10). */
	ipv6Ports: { since: '20.10' },
	/** The network settings of a container begin with its sandbox. */
	sandboxFirst: { since: '28.2' },
	/** /etc/hosts has the short forms of IPv6 addresses. */
	shortHosts: { since: '28.2' },
	/** On internal networks, Docker's name server says that it doesn't know a name (26.0). Before, it didn't reply. */
	internalLookup: valued<'failure' | 'no answer'>('failure', { '20.10': 'no answer' }),
	/** The memory that the kernel uses for a container can be limited (until 20.10). */
	kernelMemory: { until: '20.10' },
	/** The event `die` says how long the container was running. */
	execDuration: { since: '28.2' },
	/** Lists of containers have their health (29.0). */
	listsHealth: { since: '29' },
	/** Logs can be read from a cache when the driver can't (20.10). */
	cachedLogs: { since: '20.10' },

	// Images

	/** The engine says why it can't pull an image. 1.12 only says that it isn't there. */
	explainsPulls: { since: '19.03' },
	/** `docker image inspect` shows the container that the image was made of. */
	imageContainers: { until: '20.10' },
	/** Archives of images have the layout of the Open Container Initiative (25.0). */
	ociArchives: { since: '28.2' },
	/** The engine unpacks archives itself. Before, another process does it, and errors say so. */
	unpacksItself: { since: '28.2' },
	/** `--change` takes STOPSIGNAL, too, and errors repeat words as they were typed. */
	buildkitChanges: { since: '28.2' },
	/** A committed image is an event, `create`; an imported one keeps the whole platform that it was given. */
	newImageEvents: { since: '28.2' },
	/** An image can't be tagged with a name that has a digest, not even when the tag is given separately. */
	strictTags: { since: '28.2' },
	/** New installations keep images in containerd's store (29.0, `engine/images/containerd-store.ts`). */
	containerdStore: { since: '29' },
	/** Errors of certificates begin with `tls:` (Go 1.20). */
	tlsErrors: { since: '28.2' },

	// Networks of one machine

	/** A new network is checked as a whole before anything is done, and its name must be new (25.0). */
	strictNetworks: { since: '28.2' },
	/** Lists of networks have no field for their containers (29.0). */
	leanNetworks: { since: '29' },
	/** What opens a published port. Each has its own words for one that's in use. */
	portBinder: valued<'proxy' | 'driver' | 'allocator'>('allocator', { '28.2': 'driver', '20.10': 'proxy' }),
	/** Networks get an IPv6 subnet without asking for one. */
	ipv6Pools: { since: '28.2' },

	// The daemon

	/** The daemon's ID is a UUID (23.0). Before, it was made of the daemon's key. */
	uuidIds: { since: '28.2' },
	/** daemon.json is checked together with the daemon's flags. */
	mergedConfig: { since: '28.2' },
	/** The kernel's control groups that the distribution of the time uses. */
	cgroups: valued<1 | 2>(2, { '19.03': 1 }),
	/** The engine can send logs to Logentries. */
	logentries: { until: '20.10' },
	/** `docker info` lists IPv6's loopback address among the insecure registries. */
	insecureIpv6: { since: '29' },
	/** Of iptables: DOCKER-USER (17.06) and DOCKER-FORWARD (28.0). */
	userChain: { since: '19.03' },
	forwardChain: { since: '28.2' },
	/** `docker info` names the firewall, containerd's socket and the directories for devices; `docker version` the module. */
	namesFirewall: { since: '29' },
	/** `docker info` and `docker version` name the parts of the engine and its host in detail. 1.12 doesn't. */
	detailedInfo: { since: '19.03' },

	// What the client does

	/** service create/update wait and show progress unless --detach (default from 17.10). */
	progress: { since: '19.03' },
	/** The client asks the registry for the image's digest and pins it (1.13; by itself from 17.06). */
	pinsDigests: { since: '19.03' },
	/** `service update --image` pins it, too. 29 doesn't ask the registry there, at least up to 29.7. */
	pinsUpdates: { since: '19.03', until: '28.2' },
	/**
	 * Compose files need no version, and stack deploy checks the names of images itself (25.0); `newest`: the last 3.x that
	 * the client knows.
	 */
	compose: valued(
		{ newest: 13, versionless: true },
		{
			'20.10': { newest: 9, versionless: false },
			'19.03': { newest: 8, versionless: false },
			'1.12.3': { newest: 0, versionless: false }
		}
	),
	/** Docker's packages come with Compose as a plugin, `docker compose` (20.10.13). */
	composePlugin: { since: '20.10' },
	/** Stacks can run on Kubernetes, too (18.05 to 20.10). */
	kubernetes: { since: '19.03', until: '20.10' },
	/** The client can sign images and check their signatures (until 28). */
	contentTrust: { until: '28.2' },
	/** Ctrl-C cancels what the client does; where that can't be canceled, the third one ends the client (28.0). */
	cancels: { since: '28.2' },
	/** Requests have fields and parameters that nobody gave (until 20.10). */
	sendsDefaults: { until: '20.10' },
	/** Every request that changes a service has the header `version`, not only those to engines that need it. */
	versionHeader: { until: '20.10' },
	/** Names are sent without the blanks around them, and an empty name is an error (28.0). */
	trimsNames: { since: '28.2' },
	/** The client pulls images by their whole names, and waits for services by their IDs. */
	sendsFullNames: { since: '28.2' },
	/** `docker push` without a tag means `latest` (20.10). Before, it meant all tags. */
	pushesLatest: { since: '20.10' },
	/** `docker rm --force` doesn't fail when the container isn't there. */
	forgivingForce: { since: '20.10' },
	/** The client counts the tasks of a service that should run. Before, it shows the number of replicas. */
	countsTasks: { since: '20.10' },
	/** The client shows how many tasks are running when the engine is too old to say so (until 28). */
	addsStatus: { until: '28.2' },
	/** The client reads addresses, ports, platforms, keys and `DOCKER_API_VERSION` itself before it sends them (29). */
	checksValues: { since: '29' },
	/** A stack's `restart` is checked like a container's, and its ports are sorted by all their fields (29). */
	strictStacks: { since: '29' },
	/** `docker stats` writes each line once, prints nothing for no containers, and ends quietly with Ctrl-C (29). */
	quietStats: { since: '29' },
	/** Only the layers that no other image has count as reclaimable (29). */
	reclaimsOwnLayers: { since: '29' },
	/** The client's privileges of a service include `NoNewPrivileges`. */
	noNewPrivileges: { since: '28.2' },
	/** `docker stats` follows containers as they come and go. */
	followsStats: { since: '28.2' },
	/** `docker save` and `docker export` refuse to write over a directory before they ask the engine. */
	checksOutput: { since: '28.2' },

	// What the client says

	/** Usage errors begin with what is wrong and end with "Run '… --help'" (28.0). Before, "See '… --help'" comes first. */
	problemFirst: { since: '28.2' },
	/** Help screens list common commands and those for the swarm apart, without those that don't work there. */
	sortedHelp: { since: '28.2' },
	/** Help screens have a tab after "Usage:" (until 19.03). */
	usageTab: { until: '19.03' },
	/** `docker --help` ends with a link to the guides (20.10). */
	guidesLink: { since: '20.10' },
	/** The client says "please". */
	saysPlease: { until: '20.10' },
	/** The client itself says `Error: No such service: x` for what isn't there, and prints `Status: …, Code: 1` (until 20.10). */
	namesMissing: { until: '20.10' },
	/** Errors name the file that a secret or config was read from, and an empty one is an error. */
	namesContent: { since: '28.2' },
	/** Errors that were printed already are followed by `exit status 1`. */
	exitStatus: { since: '28.2' },
	/** `--format json` is a word of its own (23.0). */
	jsonFormat: { since: '28.2' },
	/** `docker ps` marks a command that it cuts with an ellipsis (17.06). */
	marksCuts: { since: '19.03' },
	/** IPv6 addresses are in brackets (28.0). */
	ipv6Brackets: { since: '28.2' },
	/** `docker login` warns of passwords on the command line and of unencrypted files (17.07). */
	warnsOfPasswords: { since: '19.03' },
	/** `docker login` explains whose password it uses and how to do without. */
	explainsLogin: { since: '28.2' },
	/** `stack deploy` says that it will wait for the tasks some day. */
	announcesDetach: { since: '28.2' },
	/** A container that can't be started also breaks off the client's wait for it, which says so. */
	brokenWait: { since: '19.03', until: '20.10' },
	/** `docker version` names the client's context, and `docker info` the version of the control groups. */
	namesContext: { since: '20.10' },
	/** What `docker version` says of experimental features; undefined: nothing. */
	experimental: valued<boolean | undefined>(undefined, { '20.10': true, '19.03': false }),
	/** `docker info` leaves out what is empty, shows security options whole, and ends with the engine's error alone. */
	terseInfo: { since: '28.2' },
	/** Least width of a column in tables. */
	tableWidth: valued<10 | 20>(10, { '19.03': 20 }),
	/** Sizes have a blank before their unit ('4.3 MB'), and a second is '1 seconds' (until 1.12). */
	spacedUnits: { until: '1.12.3' },
	/** `docker images` shows disk usage and content size by name, and hides images without one (29.0). */
	imagesByName: { since: '29' },
	/** What comes before the hint for `docker images ls` and the like; undefined: there's no hint. */
	verbHint: valued<string | undefined>('', { '28.2': '\n', '20.10': undefined }),
	/** The client's events have no `status`, `id` and `from` (29.0). */
	leanEvents: { since: '29' },
	/** Errors tell a missing socket from a stopped daemon, and call it "the docker API" (29.0). */
	namesApi: { since: '29' },
	/** `docker cp` says how much it copied, and not only how much it sent (29). */
	tellsContentSize: { since: '29' },
	/** `docker rename` fails with one line, which has the engine's error in it (29). */
	wrapsRename: { since: '29' },
	/** `service inspect --pretty` has the names of networks. 29 shows their IDs, at least up to 29.7. */
	namesNetworks: { until: '28.2' },
	/** Services, nodes and volumes are inspected as the engine sent them, so templates can use the JSON's names (29). */
	rawInspect: { since: '29' }
} satisfies Readonly<Record<string, Capability>>;

type Rows = typeof CAPABILITIES;

export type Capabilities = {
	readonly [Name in keyof Rows]: Rows[Name] extends { readonly value: infer Value } ? Value : boolean;
};

const OF_ERA = new Map(ERA_IDS.map((era) => [era, allOf(era)]));

function allOf(era: EraId): Capabilities {
	const values = Object.entries<Capability>(CAPABILITIES).map(([name, capability]) => {
		const row = asOf(era, capability);
		return [name, row && 'value' in row ? row.value : row !== undefined];
	});
	return Object.fromEntries(values) as Capabilities;
}

export function capabilitiesOf(era: EraId): Capabilities {
	return OF_ERA.get(era)!;
}
