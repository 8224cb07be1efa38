// Tells commands from prompts, comments and output.
import { isIncomplete } from '../../../core/lesson/script/command-lines.ts';
import { LESSON_LIMITS } from '../../../core/lesson/lesson-limits.ts';
import { MISSING_ON_MACHINES } from '../../../core/world/dead-ends.ts';
import { sample, type Piece } from './pieces.ts';

/** `[root@host ~]#`, `user@host:~$`, `host:~#`, `(host) $`, and those without a machine. */
const PROMPTS: readonly RegExp[] = [
	/^\[[\w.-]+@([\w-]+)[^\]]*\] ?[$#] */,
	/^[\w.-]+@([\w-]+)[\w.-]*(?:[: ] ?[^\s$#]*)? ?[$#%>](?: +|$|(?=docker ))/,
	/^([a-z][\w-]*)(?::[~/][^\s$#]* ?[$#]| ?\$|#)(?: +|$)/i,
	/^[\w.-]+@([\w-]+) +(?=docker [a-z])/,
	/^[[(]([\w-]+)[\])] ?[$#>] +/,
	/^(?:(?:~\S* ?)?[$❯]|➜(?: +~\S*| {2}\S+(?: git:\S+(?: ✗)?)?(?= (?:sudo|docker|curl)))?|λ|PS [^>]*>|[A-Z]:\\[^>]*>|\S+ +[>$❯»](?= +docker[ -]))(?: +|$|(?=(?:docker|sudo|curl) ))/
];
/** They also begin comments and output, so they only count before a program that we know. */
const WEAK_PROMPT = /^[#%>](?: +|(?=docker ))/;
/** Of a shell in a container, or of a database's client. */
const INNER_PROMPT =
	/^(?:\/\S* [#$]|\w+@[\da-f]{12}:\S*[#$]|(?:ba)?sh-[\d.]+[#$]|[\w.]+:\d+>|\w+=[#>]|mysql>|MariaDB \S+>) +/;

const PROGRAMS: ReadonlySet<string> = new Set(
	`apk apt apt-get brew cat cd chmod chown cp curl dig dnf docker docker-compose docker-machine echo eval exit export
	firewall-cmd git grep hostname hostnamectl htop ip iptables journalctl kubectl ls mkdir multipass mv nano nslookup openssl ping printf
	rm scp sed sleep ssh sudo systemctl tail tar tee touch ufw vagrant vi vim watch wget yum`.split(/\s+/)
);

/** Whether it's a command rather than a sentence that begins like one. */
export function isKnown(line: string): boolean {
	const [program = '', ...words] = line
		.replace(/"[^"]*"|'[^']*'|<[^<>]*>|\s(?:#|\/\/).*/g, '')
		.trim()
		.split(/\s+/);
	if (/^(?:for \w+ in |\.\/\w|[A-Z_]+=\$\()/.test(line)) return true;
	if (
		/^docker (?:swarm|service|node|stack) (?:init|join|create|ls|ps|rm|scale|update|inspect|deploy|promote|demote|logs)\b(?!.* (?:the|is|will|to) )/.test(
			line
		)
	)
		return true;
	if (program !== 'echo' && words.some((word) => /^(?:the|is|will|your|to|\p{Script=Han}+)$/u.test(word))) return false;
	return PROGRAMS.has(program) || (MISSING_ON_MACHINES.has(program) && words.some((word) => word.startsWith('-')));
}

/** Sentences, tables, JSON and IDs, which people paste below a command. */
const OUTPUT =
	/^(?:[A-Z][\w-]*(?: |$)|[^\w./~$([{"]|\.\.\.|\d|\S+:(?: |$)|\S+ {2,}\S|[a-z\d]{12,}$|[[{]+$|[[{]+"|[^#'"]*[，。]|overall progress|\S+ scaled to)/;

/** The author's next words, below a file. */
const NOT_YAML = /^(?:\d+[).、）]|\p{Script=Han}|:wq)/u;

function promptOf(line: string, withWeak: boolean): { node: string; text: string } | undefined {
	if (INNER_PROMPT.test(line)) return undefined;
	const match = PROMPTS.map((prompt) => prompt.exec(line)).find(Boolean);
	if (match) return { node: match[1] ?? '', text: line.slice(match[0].length) };
	const text = line.replace(WEAK_PROMPT, '');
	return withWeak && text !== line && isKnown(text) ? { node: '', text } : undefined;
}

export const isInside = (text: string): boolean => INNER_PROMPT.test(text.trimStart());

/** For code that doesn't say what it is. */
export function hasCommands(text: string): boolean {
	const lines = text.split('\n').map((line) => line.trim());
	const first = lines.find((line) => /^[^#]/.test(line)) ?? '';
	return (
		lines.some((line) => promptOf(line, true)) ||
		/^(?:sudo )?docker (?:swarm init|service|stack|node)\b/m.test(text) ||
		(isKnown(first) && !OUTPUT.test(first))
	);
}

/**
 * The commands of a fence, each with its output. Comments become sample text.
 * @param shell what has opened a shell in a container further up. It runs again if the fence goes on in there
 */
export function readTranscript(code: Piece<'code'>, shell?: Piece<'command'>): Piece[] {
	const indent = /^\n*( *)/.exec(code.text)![1]!;
	const lines = code.text.split('\n').map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line));
	const [strong, weak, bare] = [
		lines.findIndex((line) => promptOf(line, false)),
		lines.findIndex((line) => promptOf(line, true)),
		lines.findIndex((line) => /^\S/.test(line) && isKnown(line) && !OUTPUT.test(line))
	] as const;
	// Among commands without prompts, `# docker …` is a comment.
	const hasPrompts = isInside(code.text) || (bare < 0 ? weak >= 0 : strong >= 0 && strong < bare);
	const pieces: Piece[] = shell && isInside(code.text) ? [{ ...shell, typed: [], output: '', line: code.line }] : [];
	for (let i = 0; i < lines.length; i++) {
		const written = lines[i]!;
		const line = code.line + i;
		const last = pieces.at(-1);
		const command = last?.type === 'command' ? last : undefined;
		if (command && INNER_PROMPT.test(written)) {
			(command.typed ??= []).push(
				written.replace(INNER_PROMPT, '').replace(/\bapt(?:-get)? install(?!.* -y)/, '$& -y')
			);
			continue;
		}
		if (written.startsWith('^C')) command?.typed?.push('^C');
		const printed = command?.output ?? last?.text.replace(/^\s*(?:#|\/\/).*/gm, '').concat('\n') ?? '';
		const isBare = !hasPrompts && isCommand(written, printed);
		const start = promptOf(written, hasPrompts) ?? (isBare ? { node: '', text: written.trim() } : undefined);
		if (start?.text === '') continue;
		if (start && !start.text.startsWith('#')) {
			const rest = continuation(start.text, lines.slice(i + 1, i + LESSON_LIMITS.commandLines), hasPrompts);
			i += rest.length;
			pieces.push({ type: 'command', node: start.node, text: [start.text, ...rest].join('\n'), output: '', line });
		} else if (command && /^(?:sudo +)?(?:cat|vim?|nano) \S+\.ya?ml$/.test(command.text) && NOT_YAML.test(written))
			pieces.push(sample(written, line));
		else if (command && !start && (!written.startsWith('#') || (hasPrompts && !promptOf(lines[i + 1] ?? '', true))))
			command.output += `${written}\n`;
		else if (last?.type === 'code') last.text += `\n${written}`;
		else if (written) pieces.push(sample(start?.text ?? written, line));
	}
	return pieces;
}

/** For a line without a prompt. @param output what's been taken for output since the last command */
function isCommand(line: string, output: string): boolean {
	if (/run the following command:\s*$/.test(output)) return false;
	if (isKnown(line)) return /^ ?\S/.test(line) || output.trim() === '';
	return line !== '' && !OUTPUT.test(line) && !INNER_PROMPT.test(line) && !/\S\n$/.test(output);
}

/** The lines that complete a command. If none do, the mistake is in its first line. */
function continuation(start: string, lines: readonly string[], hasPrompts: boolean): string[] {
	const rest: string[] = [];
	// `<TOKEN>` at the end looks like a redirection that isn't finished.
	while (isIncomplete([start, ...rest].join('\n').replace(/(?<!<)<[^<>\s][^<>\n]*>/g, 'x'))) {
		const next = lines[rest.length];
		if (next === undefined) return [];
		rest.push((hasPrompts ? /^>/ : /^> +-/).test(lines[0]!) ? next.replace(/^> ?/, '') : next);
	}
	return rest;
}
