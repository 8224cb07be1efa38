import { ID, MADE_UP_NAME } from './ids.ts';

/** A replacement rule that hides output that varies between runs, such as IDs and times. */
interface Mask {
	why: string;
	pattern: RegExp;
	by: string | ((...parts: string[]) => string);
}

const MASKS: readonly Mask[] = [
	{
		why: 'IDs, tokens and keys are random',
		pattern: ID,
		by: (id) => (id.startsWith('SWM') ? id.slice(0, 9) : `<${id.length}>`)
	},
	{
		why: 'an ID without digits looks like a word, so only these places count',
		pattern: /^[a-z]{12}(?= {2}|$| \w)|(?<="ID":")[a-z]{12}(?=")|(?<=\.\d+\.)[a-z]{12}(?=@)|^[a-z]{25}$/gm,
		by: (id) => `<${id.length}>`
	},
	{
		why: 'certificates are random',
		pattern: /(-----BEGIN CERTIFICATE-----)(\\n|\n).*?(\\n|\n)(-----END CERTIFICATE-----)/gs,
		by: '$1 … $4'
	},
	{
		why: 'keys are random',
		pattern: /("CertIssuerPublicKey": ?|Issuer Public Key:\t)"?[\w+/=]+"?/g,
		by: '$1<key>'
	},
	{ why: 'the number of log entries depends on the timing', pattern: /("Index": ?)\d+/g, by: '$1<n>' },
	{
		why: 'the kernel and system of the recorded machines',
		pattern: /^( *(Kernel Version|Operating System)): .*$/gm,
		by: '$1: <host>'
	},
	{
		why: 'the same as JSON',
		pattern: /"(KernelVersion|OperatingSystem|Kernel Version|Operating System)": ?"[^"]*"/g,
		by: '"$1":"<host>"'
	},
	{
		why: 'the daemon’s file descriptors and goroutines',
		pattern: /"(NFd|NGoroutines|NEventsListener)": ?\d+/g,
		by: '"$1":<n>'
	},
	{
		why: 'the daemon’s ID is random',
		pattern: /\b(?:[A-Z2-7]{4}:){11}[A-Z2-7]{4}\b/g,
		by: '<daemon>'
	},
	{
		why: 'runtimes come in the random order of a Go map',
		pattern: /^( *Runtimes: )(.*)$/gm,
		by: (_, name, list) => name + list.split(' ').sort().join(' ')
	},
	{ why: 'the recorded machines had other images', pattern: /^( *Images: )\d+$/gm, by: '$1<n>' },
	{ why: 'the same as JSON', pattern: /"Images": ?\d+/g, by: '"Images":<n>' },
	{
		why: 'wall clocks differ',
		pattern: /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( ?Z| \+0000 (utc|UTC))?/g,
		by: '<time>'
	},
	{ why: 'digests are random', pattern: /sha256:[0-9a-f]+|sha256:<64>/g, by: '<digest>' },
	{
		why: 'ages depend on how busy the real machines were',
		pattern: /(Up )?([Ll]ess than a second|\d+ seconds?|[Aa]bout a minute|\d+ minutes?)( ago)?/g,
		by: (all) => (all.endsWith('ago') ? '<age>' : all.startsWith('Up') ? 'Up <age>' : all)
	}
];

/** A mask that only applies to commands that match `of`. */
interface KindMask extends Mask {
	of: RegExp;
}

const TASKS = /docker (service|node|stack) ps/;
const CONTAINERS = /docker (ps|container ls)/;
const SERVICE_LOGS = /docker service logs/;
const ADDRESSES = /docker (network inspect|inspect|container inspect|exec .*(nslookup|ping|hosts|ip addr|ip route))/;

const KIND_MASKS: readonly KindMask[] = [
	{
		why: 'which node gets which slot is random in a real swarm, too',
		of: TASKS,
		pattern: /\b(mgr|wrk)[123]\b/,
		by: '<node>'
	},
	{
		why: 'the same, and the order in which an update replaces the slots',
		of: /docker (service|node|stack) ps|docker (ps|container ls|inspect|container inspect|events)/,
		pattern: /\b([a-z_-]+\d?)\.\d+(?=\.<25>|$| {2})/g,
		by: '$1.<slot>'
	},
	{
		why: 'the same, with --format',
		of: /docker (service|node|stack) ps .*--format/,
		pattern: /^([a-z_-]+\d?)\.\d+(?= )/g,
		by: '$1.<slot>'
	},
	{
		why: 'the error contains a random ID',
		of: /./,
		pattern: /"(No such container: [a-z_-]+\.).*…"/,
		by: '"$1…"'
	},
	{
		why: 'which node runs which slot is random',
		of: SERVICE_LOGS,
		pattern: /\b([a-z]+)(\.\d+)?(\.<(?:12|25)>)?@(mgr|wrk)[123]\b/,
		by: '$1$2$3@<node>'
	},
	{
		why: 'the container counts, so the number depends on when it started',
		of: SERVICE_LOGS,
		pattern: /\b(line|err) \d+$/,
		by: '$1 <n>'
	},
	{
		why: 'lines of different tasks come in random order',
		of: SERVICE_LOGS,
		pattern: /(^|[^.\w])([a-z]+|<25>)\.\d+(?=[.@])/,
		by: '$1$2.<slot>'
	},
	{
		why: 'addresses depend on the order in which tasks are created',
		of: ADDRESSES,
		pattern: /\b10\.\d+\.\d+\.\d+(?=\/\d\d|"|:|\)|\t|\r|$| )/g,
		by: '<address>'
	},
	{
		why: 'addresses on the gateway bridge depend on the order in which containers start',
		of: /docker (network inspect docker_gwbridge|exec)/,
		pattern: /\b172\.18\.0\.[2-9]\b/g,
		by: '<gateway address>'
	},
	{ why: 'MAC addresses are made from IP addresses', of: ADDRESSES, pattern: /\b02(:[0-9a-f]{2}){5}\b/g, by: '<mac>' },
	{
		why: 'the endpoint’s name contains a random ID',
		of: /docker network inspect docker_gwbridge/,
		pattern: /"gateway_[0-9a-f]{12}"/,
		by: '"gateway_<12>"'
	},
	{
		why: 'which slot is on this node is random',
		of: /docker network inspect/,
		pattern: /\b([a-z]+)\.\d+\.<25>/,
		by: '$1.<slot>.<25>'
	},
	{
		why: 'response times vary',
		of: /ping/,
		pattern: /(time=|= )[\d.]+(\/[\d.]+)*(?= ms)/,
		by: '$1<ms>'
	},
	{
		why: 'wall clocks differ, also in seconds and nanoseconds since 1970',
		of: /docker events/,
		pattern: /"(time|timeNano)":\d+/g,
		by: '"$1":<n>'
	},
	{
		why: 'the kernel numbers all interfaces that it creates',
		of: /ip addr/,
		pattern: /^\d+: (eth\d)@if\d+/,
		by: '<n>: $1@if<n>'
	},
	{
		why: 'the kernel numbers processes and namespaces',
		of: /docker (inspect|container inspect)/,
		pattern: /("Pid": |"SandboxKey": "\/var\/run\/docker\/netns\/).*/,
		by: '$1<n>'
	},
	{
		why: 'measured on the real machine',
		of: /docker stats/,
		pattern: /\d[\d.]*(%|KiB|MiB|GiB|kB|B)(?= |$)/g,
		by: '<n>$1'
	},
	{ why: 'memory is more or less than 1 MiB', of: /docker stats/, pattern: /<n>[KM]iB(?= \/)/, by: '<n>MiB' },
	{ why: 'network traffic varies', of: /docker stats/, pattern: /<n>k?B(?= \/ <n>B)/, by: '<n>B' },
	{
		why: 'process IDs vary',
		of: /docker (top|exec \w+ ps)/,
		pattern: /^(root {2}|)\s*\d+( {2}\d+)?(?=[ ]+\d?| root)/,
		by: '$1<n>'
	},
	{ why: 'start times vary', of: /docker top/, pattern: / \d\d:\d\d /, by: ' <time> ' },
	{
		why: 'labels come in the random order of a Go map',
		of: /docker ps --format/,
		pattern: /com\.docker\.swarm\.[\w.]+=[^ "]*/,
		by: (labels) => labels.split(',').sort().join(',')
	},
	{ why: 'the name is random', of: /docker (run|ps|service)/, pattern: MADE_UP_NAME, by: '<name>' },
	{
		why: 'the node numbers all services that it has seen',
		of: /docker network inspect -v/,
		pattern: /("LocalLBIndex": )\d+/,
		by: '$1<n>'
	}
];

/** Splits a command's output into lines for comparison, masking everything that varies between runs. */
export function maskedLines(command: string, text: string): string[] {
	const isTasks = TASKS.test(command);
	const isContainers = CONTAINERS.test(command);
	const isTable = / ls\b/.test(command);
	const isLogs = SERVICE_LOGS.test(command);
	const kindMasks = KIND_MASKS.filter(({ of }) => of.test(command));
	const masked = MASKS.reduce((all, { pattern, by }) => all.replace(pattern, by as string), text)
		.split('\n')
		// Collapse the padding in tables, because column widths depend on their content.
		.map((line) => line.replace(/ {2,}/g, '  ').trimEnd())
		.map((line) => kindMasks.reduce((masked, { pattern, by }) => masked.replace(pattern, by as string), line))
		.filter((line) => !/^overall progress: \d+ out of \d+ tasks$/.test(line))
		// Drop consecutive duplicates, because without a terminal the client prints its progress again at every poll.
		.filter((line, i, all) => line !== all[i - 1] || line === '' || isTasks || isTable);
	if (isLogs && !command.includes('--tail ')) return dropTrailing([...new Set(masked)].sort());
	// The daemon sorts images by the second in which they were created, so images from the same second have no fixed order.
	if (/docker images/.test(command)) return dropTrailing([masked[0] ?? '', ...masked.slice(1).sort()]);
	if (!isTasks && !isContainers) return dropTrailing(masked);
	// Keep the table's header out of the sort. With --format, there may be no header.
	const head = masked.splice(0, /^(ID|CONTAINER ID|NAME|NAMES)\b/.test(masked[0] ?? '') ? 1 : 0);
	return dropTrailing([...head, ...(isContainers ? new Set(masked.sort()) : sortedRows(masked))]);
}

/** Returns a function that masks a line's random parts, so that real and simulated lines can be matched. */
export function skeletonOf(command: string): (line: string) => string {
	return (line) => maskedLines(command.replace(TASKS, 'task rows'), line).join('');
}

/** Drops a trailing empty line and sorts the rows, because tasks are listed in random order. */
function sortedRows(rows: string[]): string[] {
	if (rows.at(-1) === '') rows.pop();
	return rows.sort().reverse();
}

function dropTrailing(lines: string[]): string[] {
	while (lines.length > 0 && lines.at(-1) === '') lines.pop();
	return lines;
}
