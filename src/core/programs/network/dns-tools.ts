import { isIpAddress } from '../../sim/net/ip-address.ts';
import { nameServerOf } from '../../formats/name-server.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { LookupResult } from '../../sim/net/uplink.ts';
import { formatDate } from '../../shell/format/date-format.ts';
import { parseQueryName, reverseLookup, noteOtherServer, reverseName } from './nslookup.ts';
import { reportLookup } from './resolve.ts';

const TIMEOUT_MS = 5000;
const VERSION = '9.18.33-1~deb12u2-Debian';
/** TTL of records from Docker's DNS server, in seconds. Source: libnetwork/resolver.go, respTTL. */
const DOCKER_TTL = 600;
const TTL = 60;

interface QueryResult {
	/** The queried name. For a reverse lookup, it has the form '8.8.8.8.in-addr.arpa'. */
	name: string;
	type: string;
	answer: LookupResult;
	/** Duration of the query, in virtual milliseconds. */
	ms: number;
}

function* query(sys: Sys, name: string, type: string): Process<QueryResult> {
	const { net, hostname, sim } = sys.machine;
	const started = sim.now;
	const plain = name.replace(/(?<=.)\.$/, '');
	const isReverse = type === 'PTR';
	const found: LookupResult = isReverse ? yield* reverseLookup(sys, plain) : yield* net.queryDns(plain, hostname);
	if (type === 'A') reportLookup(sys, plain, found);
	// Only A and PTR records are simulated. For other types, `['']` means that the name exists but has no records.
	const answer = typeof found === 'string' || type === 'A' || isReverse ? found : found.length > 0 ? [''] : found;
	return { name: isReverse ? reverseName(plain) : plain, type, answer, ms: sim.now - started };
}

function serverOf(sys: Sys): string {
	return nameServerOf(sys.machine.files) ?? '127.0.0.1';
}

/** Waits for each attempt to time out, and prints BIND's error message for it. */
function* printTimeouts(sys: Sys, tries: number): Process<void> {
	for (let i = 0; i < tries; i++) {
		yield* sleep(TIMEOUT_MS);
		yield* sys.stdout.write(`;; communications error to ${serverOf(sys)}#53: timed out\n`);
	}
}

/** Imitates `dig` of BIND 9.18. The output was captured from the real program with a local name server. */
export const dig: Program = {
	name: 'dig',
	*run(sys) {
		const words = sys.argv.slice(1);
		const flags = words.filter((word) => word.startsWith('+'));
		const given = words.filter((word) => !/^[+@]/.test(word) && word !== '-x');
		noteOtherServer(sys, words.find((word) => word.startsWith('@'))?.slice(1));
		for (const flag of flags)
			if (!/^\+(short|noall|answer|time=\d+|tries=\d+)$/.test(flag))
				sys.machine.sim.notes.ignored(`dig's option ${flag}`);
		const isReverse = words.includes('-x');
		const type = isReverse
			? 'PTR'
			: (given.find((word) => /^(A|AAAA|ANY|CNAME|MX|NS|SOA|SRV|TXT)$/i.test(word)) ?? 'A');
		const names = given.filter((word) => isReverse || word !== type);
		for (const name of names.length > 0 ? names : ['.']) {
			const question = yield* query(sys, name, type.toUpperCase());
			const isShort = flags.includes('+short');
			if (question.answer === 'no answer') {
				yield* printTimeouts(sys, 3);
				if (!isShort) yield* sys.stdout.write(banner(sys));
				yield* sys.stdout.write(';; no servers could be reached\n');
				return 9;
			}
			if (isShort) yield* sys.stdout.write(shortAnswer(question));
			else if (flags.includes('+noall')) yield* sys.stdout.write(answerSection(sys, question));
			else yield* sys.stdout.write(banner(sys) + message(sys, question));
		}
		return 0;
	}
};

function banner(sys: Sys): string {
	return `\n; <<>> DiG ${VERSION} <<>> ${sys.argv.slice(1).join(' ')}\n;; global options: +cmd\n`;
}

function records({ answer }: QueryResult): readonly string[] {
	return typeof answer === 'string' ? [] : answer.filter((value) => value !== '');
}

function shortAnswer(question: QueryResult): string {
	const dot = question.type === 'PTR' ? '.' : '';
	return records(question)
		.map((value) => `${value}${dot}\n`)
		.join('');
}

function answerSection(sys: Sys, question: QueryResult): string {
	const { name, type } = question;
	const ttl = serverOf(sys) === '127.0.0.11' && !name.includes('.') ? DOCKER_TTL : TTL;
	const dot = type === 'PTR' ? '.' : '';
	return records(question)
		.map((value) => `${column(`${name}.`, 24)}${ttl}\tIN\t${type}\t${value}${dot}\n`)
		.join('');
}

function message(sys: Sys, question: QueryResult): string {
	const { name, type, answer, ms } = question;
	const { rng, sim } = sys.machine;
	const status = answer === 'failure' ? 'SERVFAIL' : answer.length === 0 ? 'NXDOMAIN' : 'NOERROR';
	const count = records(question).length;
	const server = serverOf(sys);
	const size = 17 + byteLength(name) + 1 + 16 * count;
	return [
		';; Got answer:',
		`;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: ${rng.int(65536)}`,
		`;; flags: qr rd ra; QUERY: 1, ANSWER: ${count}, AUTHORITY: 0, ADDITIONAL: 0`,
		'',
		';; QUESTION SECTION:',
		`${column(`;${name}.`, 32)}IN\t${type}`,
		'',
		...(count > 0 ? [';; ANSWER SECTION:', answerSection(sys, question)] : []),
		`;; Query time: ${ms} msec`,
		`;; SERVER: ${server}#53(${server}) (UDP)`,
		`;; WHEN: ${formatDate(sim.wallMs, '%a %b %d %H:%M:%S UTC %Y')}`,
		`;; MSG SIZE  rcvd: ${size}`,
		'',
		''
	].join('\n');
}

/** Pads text to `width` with at least one tab. */
function column(text: string, width: number): string {
	return text + '\t'.repeat(Math.max(1, Math.ceil((width - text.length) / 8)));
}

/** Imitates `host` of BIND 9.18. */
export const host: Program = {
	name: 'host',
	*run(sys) {
		const name = parseQueryName(sys);
		if (name === undefined) {
			yield* sys.stderr.write('Usage: host [-aCdilrTvVw] [-t type] [-W time] [-R number] hostname [server]\n');
			return 1;
		}
		const isReverse = isIpAddress(name);
		const question = yield* query(sys, name, isReverse ? 'PTR' : 'A');
		if (question.answer === 'no answer') {
			yield* printTimeouts(sys, 2);
			yield* sys.stdout.write(';; no servers could be reached\n');
			return 1;
		}
		if (question.answer === 'failure' || question.answer.length === 0) {
			const why = question.answer === 'failure' ? '2(SERVFAIL)' : '3(NXDOMAIN)';
			yield* sys.stdout.write(`Host ${isReverse ? `${question.name}.` : name} not found: ${why}\n`);
			return 1;
		}
		const line = (value: string): string =>
			isReverse ? `${question.name} domain name pointer ${value}.\n` : `${name} has address ${value}\n`;
		yield* sys.stdout.write(question.answer.map(line).join(''));
		return 0;
	}
};

/** Imitates `nslookup` of BIND 9.18, which is installed on machines. BusyBox's version is in nslookup.ts. */
export const bindNslookup: Program = {
	name: 'nslookup',
	*run(sys) {
		const name = parseQueryName(sys);
		// Without a name, the real nslookup enters interactive mode, which isn't simulated.
		if (name === undefined) return 0;
		const isReverse = isIpAddress(name);
		const question = yield* query(sys, name, isReverse ? 'PTR' : 'A');
		if (question.answer === 'no answer') {
			yield* printTimeouts(sys, 3);
			yield* sys.stdout.write(';; no servers could be reached\n\n');
			return 1;
		}
		const server = serverOf(sys);
		if (!isReverse) yield* sys.stdout.write(`Server:\t\t${server}\nAddress:\t${server}#53\n\n`);
		if (question.answer === 'failure' || question.answer.length === 0) {
			const why = question.answer === 'failure' ? 'SERVFAIL' : 'NXDOMAIN';
			yield* sys.stdout.write(`** server can't find ${question.name}: ${why}\n\n`);
			return 1;
		}
		const rows = question.answer.map((value) =>
			isReverse ? `${question.name}\tname = ${value}.\n` : `Name:\t${name}\nAddress: ${value}\n`
		);
		const heading = isReverse ? '' : 'Non-authoritative answer:\n';
		yield* sys.stdout.write(`${heading}${rows.join('')}\n`);
		return 0;
	}
};
