// Extracts machine names, addresses and roles from a post's output, tables and prose.
import { RESERVED_NAMES } from './post-limits.ts';

export const MANAGER = /manager|master|mgr|leader/i;
export const IP_ADDRESS = /\b(?:\d{1,3}\.){3}\d{1,3}\b/;

/** Matches a row of `docker node ls`, capturing the host name and the manager status. */
export const NODE_ROW =
	/^[# ]*[\w.…<>-]+[ \t*]+([\w-]+)(?:\.[\w.-]*)?[ \t]+(?:Accepted +)?(?:Ready|Down)[ \t]+(?:Active|Drain|Pause)[ \t]*(Leader|Reachable|Unreachable)?/gm;
/** Matches a row of `docker service ps`, capturing the node. */
export const TASK_ROW = /^\w+ +[\w-]+\.\w+ +\S+ +([a-z][\w-]*) +Running +Running/gm;
/** Matches a node's name in a `docker node` command or a placement constraint. */
export const NODE_OPERAND =
	/\bdocker node (?:update|promote|demote|rm|ps|inspect)(?: +--(?:pretty|force)| +--[\w-]+=\S+| +--[\w-]+ [^\s-]\S*)* +(?!self\b|your|(?=[a-z]*\d+[a-z])[a-z\d]{12})([a-z][\w-]*)(?: +-.*| +#.*)?$|node\.hostname *== *([a-z][\w-]*)/gim;
/** Matches a command that creates a machine or sets its host name. */
export const CREATED_MACHINE =
	/(?:docker-machine create(?: .*)? |set-hostname )([a-z][\w-]*)$|multipass launch.* (?:-n|--name) ([a-z][\w-]*)/gim;

const NUMBERED_NAME = /(?<![\w/.-])(?:[a-z]+-)?(?:manager|master|worker|node|slave)-?\d{1,2}(?![\w-])/g;
const HOST_WORD = /manager|master|worker|node|slave|(?:docker|swarm|server|host|vm)-?\d/;
const NUMBERS = ['one一', 'two两', 'three三', 'four四', 'five五', 'six六'];

export const isMachineName = (name: string): boolean =>
	!RESERVED_NAMES.includes(name) && /^[A-Za-z\d][\w-]{0,62}$/.test(name);

/** Returns true for a name that readers are meant to replace, such as `node_name` or `your-server-ip`. */
export const isPlaceholder = (name: string): boolean =>
	/your|name$|^node(?:id)?$|(?:^|[_-])(?:ip|id|here|address)$/i.test(name);

/** Returns the machine names captured by a pattern's first or second group. */
export const namesMatching = (pattern: RegExp, text: string): string[] =>
	[...text.matchAll(pattern)].map(([, name, other]) => name ?? other!);

/**
 * Finds numbered names such as `worker1`. If a post mixes spellings such as `node1` and `node-01`, only the most common
 * is used.
 */
export function numberedNames(text: string): string[] {
	const all: string[] = text.match(NUMBERED_NAME) ?? [];
	const kindOf = (name: string): string => name.replace(/-?(?<!\d)\d+$/, '');
	const spellingOf = (name: string): string => name.replace(/\d/g, '0');
	const uses = new Map<string, number>();
	for (const spelling of all.map(spellingOf)) uses.set(spelling, (uses.get(spelling) ?? 0) + 1);
	const commonest = new Map<string, string>();
	for (const [spelling] of [...uses].sort((a, b) => b[1] - a[1]).reverse()) commonest.set(kindOf(spelling), spelling);
	return [...new Set(all)].filter((name) => commonest.get(kindOf(name)) === spellingOf(name)).sort();
}

/** Extracts IP addresses by machine name from the lines of a hosts file, table or list. */
export function listedAddresses(text: string): Map<string, string> {
	const names = new Map<string, string>();
	for (const line of text.split('\n')) {
		const words: string[] = line.match(/\w[\w.-]*/g) ?? [];
		const address = words.find((word) => /^\d+(?:\.\d+){3}$/.test(word));
		const hosts = words.filter((word) => /^[a-z][\w-]*$/.test(word) && HOST_WORD.test(word));
		const name = hosts.find((word) => /[\d-]/.test(word)) ?? (hosts.length === 1 ? hosts[0] : undefined);
		if (address && name && words.length <= 5 && !words.includes('docker')) names.set(address, name);
	}
	return new Map([...names].map(([address, name]) => [name, address]));
}

/** Returns the number in a phrase such as "two workers" or "4 servers", in English or Chinese. */
export function countOf(things: string, text: string): number | undefined {
	const word = new RegExp(
		`(\\b(?:[2-6]|two|three|four|five|six)|[两三四五六])[ \`*-]*(?:[个台] ?|as |more |virtual |linux |ubuntu )?(?:${things})`,
		'i'
	).exec(text)?.[1];
	if (word === undefined) return undefined;
	return Number(word) || NUMBERS.findIndex((one) => one.includes(word.toLowerCase())) + 1;
}

export function countedWorkers(text: string): number | undefined {
	const all = countOf('nodes|node cluster|machines|servers|hosts|VMs|服务器|机器|虚拟机|主机', text);
	return countOf('worker|工作节点', text) ?? (all && all - 1);
}

/** Returns the role from the first clue that mentions either a manager or a worker, but not both. */
export function roleIn(clues: readonly (string | undefined)[]): 'manager' | 'worker' | undefined {
	const clue = clues.find((one = '') => MANAGER.test(one) !== /worker/i.test(one));
	if (clue === undefined) return undefined;
	return MANAGER.test(clue) ? 'manager' : 'worker';
}
