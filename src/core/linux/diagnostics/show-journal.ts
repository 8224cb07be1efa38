import { stableHex } from '../../engine/images/reference.ts';
import type { Options } from '../../formats/getopt.ts';
import { Failure, parseOptions, plainProgram, type Cli } from '../../programs/common/options.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { syslogTime, type Journal, type JournalEntry } from '../journal.ts';
import { dayTime } from '../journalctl.ts';
import type { SystemdStyle } from '../systemd/systemd-style.ts';
import { fieldsOf, filterOf, JournalError } from './journal-filter.ts';

const CLI: Cli = {
	name: 'journalctl',
	short: 'u:n:fexb:rt:o:qaklp:S:U:g:h',
	// prettier-ignore
	long: {
		unit: 'u', lines: 'n', follow: 'f', 'pager-end': 'e', catalog: 'x', reverse: 'r', identifier: 't', output: 'o', quiet: 'q',
		all: 'a', full: 'l', dmesg: 'k', priority: 'p', since: 'S', until: 'U', grep: 'g', boot: 'b', help: 'h',
		'list-boots': 'B', 'no-hostname': 'H', 'no-tail': 'T', 'no-pager': 'P', utc: 'P', system: 'P'
	},
	unsimulated:
		'c D F N m disk-usage vacuum-size vacuum-time vacuum-files rotate flush verify cursor after-cursor show-cursor user field output-fields case-sensitive facility version',
	help: 'Usage: journalctl [OPTIONS...] [MATCHES...]'
};

const TIMES: Readonly<Record<string, (ms: number) => string>> = {
	short: syslogTime,
	'short-precise': (ms) => `${syslogTime(ms)}${new Date(ms).toISOString().slice(19, 23)}000`,
	'short-iso': (ms) => `${new Date(ms).toISOString().slice(0, 19)}+0000`,
	'short-iso-precise': (ms) => `${new Date(ms).toISOString().slice(0, 23)}000+0000`,
	'short-full': dayTime,
	'short-unix': (ms) => (ms / 1000).toFixed(6)
};
const OTHER_FORMATS = /^(verbose|export|with-unit|short-(monotonic|delta)|json-(sse|seq))$/;
/** Interval at which `journalctl -f` polls for new entries. */
const FOLLOW_MS = 500;

export function journalctl(journal: Journal, style: SystemdStyle): Program {
	return plainProgram('journalctl', function* (sys) {
		const options = parseOptions(CLI, withDefaults(sys.argv.slice(1)));
		try {
			if (options.has('h')) yield* sys.stdout.write(`${CLI.help}\n`);
			else if (options.has('B')) yield* sys.stdout.write(listBoots(journal, yield* journal.read()));
			else return yield* show(sys, options, journal, style);
			return 0;
		} catch (error) {
			if (!(error instanceof JournalError)) throw error;
			yield* sys.stderr.write(`${error.message}\n`);
			return 1;
		}
	});
}

/** Inserts default values for -b and -n, whose arguments are optional. */
function withDefaults(args: readonly string[]): string[] {
	return args.flatMap((word, i) => {
		if (/^([-+]?\d+|all|[\da-f]{32})$/.test(args[i + 1] ?? '')) return [word];
		if (/^(-[fexrqakl]*b|--boot)$/.test(word)) return [word, '0'];
		return /^(-[fexrqakl]*n|--lines)$/.test(word) ? [word, '10'] : [word];
	});
}

function* show(sys: Sys, options: Options, journal: Journal, style: SystemdStyle): Process<number> {
	const { sim } = sys.machine;
	const format = formatOf(options, journal);
	const matches = filterOf(options, sim.wallMs);
	const boot = wantedBoot(journal, options.value('b') ?? (options.has('k') ? '0' : 'all'));
	const isWanted = (entry: JournalEntry): boolean =>
		matches(entry) && (boot === undefined || bootOf(journal, entry) === boot);
	const isTail = options.has('f') && !options.has('S') && !options.has('T');
	const count = options.value('n') ?? (isTail ? '10' : options.has('e') ? '1000' : 'all');
	if (!/^(all|\d+)$/.test(count)) throw new JournalError(`Failed to parse lines '${count}'`);
	if (options.has('f') && options.has('r'))
		throw new JournalError('Please specify either --reverse= or --follow=, not both.');
	if (options.has('k')) journal.kernelLog();

	let entries = yield* journal.read();
	const isHidden = (entry: JournalEntry): boolean =>
		entry.message.includes(' level=error ') && !isWanted(entry) && isWanted({ ...entry, severity: 3 });
	if (options.has('p') && entries.some(isHidden))
		sim.notes.show(
			"Swarmlab's Docker, like the real one, logs everything with the priority info. To find its errors, use: journalctl -u docker -g level=error"
		);
	const all = entries.filter(isWanted);
	if (all.length === 0 && options.values('u').some((unit) => !unit.startsWith('docker')))
		sim.notes.show("Swarmlab's journal has Docker's log, but not those of other services.");
	const past = count === 'all' ? all : all.slice(Math.max(0, all.length - Number(count)));
	const isQuiet = options.has('q') || /^(cat|json)/.test(options.value('o') ?? '');
	let text = '';
	if (!style.namesUnit && entries.length > 0 && !isQuiet) {
		const end = options.has('f') ? '' : `, end at ${dayTime(entries.at(-1)!.ms)}`;
		text += `-- Logs begin at ${dayTime(entries[0]!.ms)}${end}. --\n`;
	}
	if (past.length === 0 && !options.has('f') && !isQuiet) text += '-- No entries --\n';
	for (const [i, entry] of (options.has('r') ? past.reverse() : past).entries()) {
		if (i > 0 && !isQuiet && bootOf(journal, entry) !== bootOf(journal, past[i - 1]!))
			text += style.namesUnit ? `-- Boot ${bootId(journal, bootOf(journal, entry))} --\n` : '-- Reboot --\n';
		text += format(entry);
	}
	for (;;) {
		if (text !== '') yield* sys.stdout.write(text);
		if (!options.has('f')) return options.has('g') && past.length === 0 ? 1 : 0;
		yield* sleep(FOLLOW_MS);
		const since = entries.at(-1)?.t ?? 0;
		const shown = new Set(entries.filter(({ t }) => t >= since));
		entries = yield* journal.read(since);
		text = entries
			.filter((entry) => !shown.has(entry) && isWanted(entry))
			.map(format)
			.join('');
	}
}

function formatOf(options: Options, journal: Journal): (entry: JournalEntry) => string {
	const name = options.value('o') ?? 'short';
	if (name === 'cat') return ({ message }) => `${message}\n`;
	if (name === 'json' || name === 'json-pretty')
		return (entry) =>
			`${JSON.stringify({ _HOSTNAME: journal.hostname, ...fieldsOf(entry) }, null, name === 'json' ? '' : '\t').replace(/^(\t"\w+"):/gm, '$1 :')}\n`;
	if (OTHER_FORMATS.test(name)) throw new Failure(`swarmlab does not simulate -o ${name}`, 1);
	const time = entryOf(TIMES, name);
	if (!time) throw new JournalError(`Unknown output format '${name}'.`);
	const skipped = syslogTime(0).length + (options.has('H') ? journal.hostname.length + 1 : 0);
	return (entry) => `${time(entry.ms)}${journal.line(entry).slice(skipped)}\n`;
}

const bootOf = ({ boots }: Journal, { t }: JournalEntry): number => boots.findLastIndex((boot) => boot.t <= t);
const bootId = ({ hostname }: Journal, boot: number): string => stableHex(`boot ${boot} of ${hostname}`).slice(0, 32);

function wantedBoot(journal: Journal, text: string): number | undefined {
	if (text === 'all') return undefined;
	const { boots } = journal;
	const isId = text.length === 32;
	if (!isId && !/^[-+]?\d+$/.test(text)) throw new JournalError(`Failed to parse boot descriptor '${text}'`);
	const offset = Number(text);
	const boot = isId
		? boots.findIndex((_, i) => bootId(journal, i) === text)
		: offset - 1 + (offset > 0 ? 0 : boots.length);
	if (boots[boot] === undefined)
		throw new JournalError(`Data from the specified boot (${text}) is not available: No such boot ID in journal`);
	return boot;
}

function listBoots(journal: Journal, entries: readonly JournalEntry[]): string {
	const rows = journal.boots.map((_, boot) => {
		const own = entries.filter((entry) => bootOf(journal, entry) === boot);
		const index = String(boot + 1 - journal.boots.length).padStart(3);
		return own[0] ? `${index} ${bootId(journal, boot)} ${dayTime(own[0].ms)} ${dayTime(own.at(-1)!.ms)}\n` : '';
	});
	return `IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY\n${rows.join('')}`;
}
