// Heuristics that classify a line without a prompt as a command or as output.
import { MISSING_ON_MACHINES } from '../core/linux/missing-commands.ts';
import { lineStart } from './post-limits.ts';

const PROGRAMS: ReadonlySet<string> = new Set(
	`apk apt apt-get bash brew cat cd chmod chown cp curl df dig dnf docker docker-compose docker-machine echo eval exit export
	firewall-cmd git grep hostname hostnamectl htop ifconfig ip iptables journalctl kubectl ls mkdir multipass mv nano netstat
	nslookup openssl ping printf ps pwd rm scp sed sh sleep ss ssh sudo systemctl tail tar tee touch ufw uname vagrant vi vim
	watch wget whoami yum`.split(/\s+/)
);

const SHELL_SYNTAX =
	/^(?:for \w+ in (?!.*[:{]$)|(?:while|if) .*; *(?:do|then)\b|\.\/\w|\w+=\$\(|(?:[A-Z_]+=\S* )+docker )/;
const SWARM_COMMAND =
	/^docker (?:swarm|service|node|stack) (?:init|join|create|ls|ps|rm|scale|update|inspect|deploy|promote|demote|logs)\b(?!.* (?:the|is|will|to) )/;
const OTHER_LANGUAGE = /^(?:export (?:default|const|function|class|async|let|interface|type|\{)\s|\S+ +:?= )/;
const QUOTES_AND_COMMENTS = /"[^"]*"|'[^']*'|<[^<>]*>|\s(?:#|\/\/).*/g;
const SENTENCE_WORD = /^(?:the|is|will|your|to|\p{Script=Han}+)$/u;

/** Returns true if a line runs a well-known program, and isn't just a sentence starting with the program's name. */
export function isKnownCommand(line: string): boolean {
	const start = lineStart(line);
	if (SHELL_SYNTAX.test(start) || SWARM_COMMAND.test(start)) return true;
	if (OTHER_LANGUAGE.test(start)) return false;
	const [program = '', ...words] = start.replace(QUOTES_AND_COMMENTS, '').trim().split(/\s+/);
	const takesProse = program === 'echo' || program === 'ufw' || words[0] === 'ufw';
	if (!takesProse && words.some((word) => SENTENCE_WORD.test(word))) return false;
	return PROGRAMS.has(program) || (MISSING_ON_MACHINES.has(program) && words.some((word) => word.startsWith('-')));
}

const CERTAIN_OUTPUT: readonly RegExp[] = [
	/^[A-Z]+(?: [A-Z]+)?\s{2,}[A-Z]/, // a table header
	/^[A-Z][a-z]+ [a-z]+[ :]/, // a sentence
	/^\S+:(?: |$)/, // a label
	/^(?=[a-z]*\d)[a-z\d]{12,}(?:$| {2})/, // an ID
	/^(?:\[\{?$|[[{]+")/, // JSON
	/^(?:\.\.\.|overall progress|\S+ scaled to)/
];
const LIKELY_OUTPUT: readonly RegExp[] = [
	/^[A-Z][\w-]*(?: |$)/,
	/^(?:[^\w./~$([{"]|\d|[[{]+$|[a-z]{12,}$)/,
	/^(?!(?:docker|sudo) +[a-z]+\b)\S+ {2,}\S/, // a table row
	/^[^#'"]*[，。]|^\w+\p{Script=Han}/u
];

export const isCertainOutput = (line: string): boolean => CERTAIN_OUTPUT.some((one) => one.test(lineStart(line)));

export const isLikelyOutput = (line: string): boolean =>
	isCertainOutput(line) || LIKELY_OUTPUT.some((one) => one.test(lineStart(line)));
