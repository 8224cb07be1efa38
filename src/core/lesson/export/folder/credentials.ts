import { lineOf } from './effects.ts';
import type { FileVersion, History, TypedCommand } from './history.ts';
import { mentions } from './plan.ts';

/** A password or hash from the simulation, which is replaced by a placeholder in the exported folder. */
export interface Credential {
	/** The placeholder's name, such as PASSWORD_1. */
	name: string;
	value: string;
	/** The command that generated the value, if any. It can be rerun to generate a fresh value. */
	source: TypedCommand | undefined;
}

const VALUE = String.raw`(?<value>(?<=')[^'\n]+(?=')|(?<=")[^"\n]+(?=")|[^\s"'\\|;&<>(),{}[\]]+)`;
const SECRET_NAME = String.raw`(?:[\w.-]*(?:password|passwd|secret|token|apikey)|(?:[\w.-]*_)?(?:pass|pwd?)|\w+_key|rediscli_auth)`;
/** Patterns that recognize a password by the text before and after it. */
const CONTEXTS = [
	[String.raw`(?<![\w./-])(?!--secret)${SECRET_NAME}["']?(?:=|: +| = )`, ''],
	[String.raw`\w://[\w.-]*:`, '(?=@)'],
	[String.raw`(?:requirepass|masterauth|--password)["',]* +`, ''],
	[String.raw`(?:identified by|(?:user|role) [^\n]*password) +(?=')`, ''],
	[String.raw`(?:login\b[^\n|;]* -p|redis-cli\b[^\n|;]* -a) *`, ''],
	[String.raw`(?:mysql|mariadb)[\w-]* (?:[^\n|;]* )?-p`, ''],
	[String.raw`curl\b[^\n|;]* (?:-\w*u|--user) *["']?[\w.-]+:`, ''],
	[String.raw`htpasswd(?=[^\n|;]* -\w*b)(?=[^\n|;]* -\w*n)(?: +[\w/.:]+(?= +-))?(?: +-\w+(?: \d+)?)+ +[^\s-]\S* +`, ''],
	[String.raw`htpasswd(?![^\n|;]* -\w*n)(?: +-\w+(?: \d+)?)+ +[^\s-]\S* +[^\s<]+ +`, ''],
	[String.raw`openssl passwd(?: +-\w+)* +`, ''],
	[
		String.raw`(?:echo(?: -\w+)?|printf(?: +["']?%s(?:\\n)?["']?)?) +`,
		String.raw`(?=(?:\\n)?["']? *(?:\|[^\n]*(?:secret create|htpasswd|login|passwd)|> *\S*(?:pass|secret|token)))`
	],
	[String.raw`(?:secret create|htpasswd|login)[^\n]*<<< *`, ''],
	[String.raw`secret create[^\n]*<<-? *["']?\w+["']?\n`, String.raw`(?=\n\w+$)`],
	[String.raw`\$\{${SECRET_NAME}:?-`, '']
].map(([before, after]) => new RegExp(`(?<before>${before!}["']?)${VALUE}${after!}`, 'gi'));
const HASH = /\$\$?(?:2[aby]|apr1|[156])\$[\w$./]{20,}|\{SHA\}[\w+/=]{20,}/g;
/** Matches values that aren't passwords: variables, paths, options, templates and placeholders. */
const NO_PASSWORD = /^(?:[$/~`%#-]|\.+\/|\{\{|SWM(?:TKN|KEY)|(?:true|false|yes|no)$)|\$[({]|__[A-Z]\w+__/;

/**
 * Returns true if the text contains a private key or a registry login, which placeholders can't make safe to export.
 */
export const hasPrivateKey = (text: string): boolean => /PRIVATE KEY-----|"PrivateKey"|"auths"\s*:/.test(text);
export const escapeRegExp = (text: string): string => text.replace(/[^\w\s]/g, '\\$&');
const withoutLineEnd = (value: string): string => value.replace(/\\n$/, '');

/** Detects the passwords and hashes in a session from their context, and replaces them with placeholders. */
export class Credentials {
	readonly all: Credential[] = [];
	private readonly commands: TypedCommand[];

	constructor(history: History) {
		this.commands = history.filter((entry) => entry.type === 'typed');
		const files = history.flatMap((entry) => (entry.type === 'saved' ? [entry.file] : entry.written));
		const texts = new Set([
			...files.map(({ text }) => text ?? ''),
			...this.commands.flatMap(({ text, programs }) => [text, ...programs.map(lineOf)])
		]);
		const uses = [...texts]
			.flatMap((text) => text.match(/.*(?:secret create|htpasswd|login).*|^secrets:(?:\n(?: .*)?)*/gm) ?? [])
			.join('\n');
		const holdsPassword = (file: FileVersion): boolean =>
			/^(?![A-Z_]+=)[^\s:]+( [^\s:]+)*\s*$/.test(file.text ?? '') &&
			!/\.(sh|conf|html|sql)$/.test(file.path) &&
			(/(pass|secret|token|key|pw)[^/]*$|\/secrets\//i.test(file.path) || mentions(uses, file));
		for (const file of files.filter(holdsPassword)) this.add('PASSWORD', file.text!.trim());
		for (const { text, programs } of this.commands) {
			if (isRandom(text) && /^\S{6,}\s*$/.test(programs.at(-1)?.output ?? ''))
				this.add('PASSWORD', programs.at(-1)!.output.trim());
			const [, name, value] = /^(?:export )?(\w+)=["']?([^\s"']+)["']?$/.exec(text) ?? [];
			if (
				value !== undefined &&
				new RegExp(`(echo|printf)[^|\n]*\\$\\{?${name!}\\b`).test(uses) &&
				!NO_PASSWORD.test(value)
			)
				this.add('PASSWORD', value);
		}
		for (const text of texts) {
			for (const hash of text.match(HASH) ?? []) this.add('HASH', hash.replaceAll('$$', '$'));
			for (const context of CONTEXTS)
				for (const { groups } of text.replace(HASH, '__HASH__').matchAll(context))
					if (!NO_PASSWORD.test(groups!['value']!)) this.add('PASSWORD', withoutLineEnd(groups!['value']!));
		}
	}

	redact(text: string): string {
		const placeholder = (value: string, suffix = ''): string => {
			const found = this.all.find((one) => one.value === value);
			return found ? `__${found.name}${suffix}__` : value;
		};
		let hidden = text.replace(HASH, (hash) =>
			placeholder(hash.replaceAll('$$', '$'), hash.includes('$$') ? '_ESCAPED' : '')
		);
		hidden = hidden.replace(/^.+(?=\s*$)/, (line) => placeholder(line));
		hidden = hidden.replace(/(?<=^(?:export )?\w+=["']?)[^\s"']+(?=["']?$)/, (value) => placeholder(value));
		for (const context of CONTEXTS)
			hidden = hidden.replace(
				context,
				(_, before: string, value: string) =>
					before + placeholder(withoutLineEnd(value)) + value.slice(withoutLineEnd(value).length)
			);
		// Replace the remaining occurrences of distinctive passwords. Skip plain words such as `postgres`, which may also
		// be image or user names.
		for (const { value } of this.all.toSorted((a, b) => b.value.length - a.value.length))
			if (value.length >= 6 && !/^([a-z]{1,11}|[a-z]+[_-][a-z]+)$/.test(value))
				hidden = hidden.replace(
					new RegExp(`(?<![A-Za-z0-9])${escapeRegExp(value)}(?![A-Za-z0-9])`, 'g'),
					placeholder(value)
				);
		return hidden;
	}

	private add(kind: 'PASSWORD' | 'HASH', value: string): void {
		if (value === '' || this.all.some((one) => one.value === value)) return;
		const source = this.commands.find(
			({ text, programs }) =>
				(kind === 'HASH' ? /htpasswd|openssl passwd/.test(text) : isRandom(text)) &&
				// Only compare the last line of output, because `docker run` may print pull progress first.
				programs.some(
					({ output }) =>
						output
							.trim()
							.split('\n')
							.at(-1)!
							.replace(/^[\w.-]+:/, '') === value
				) &&
				!/secret create/.test(text)
		);
		this.all.push({
			name: `${kind}_${this.all.filter(({ name }) => name.startsWith(kind)).length + 1}`,
			value,
			source
		});
	}
}

const isRandom = (command: string): boolean => /openssl rand|\/dev\/u?random/.test(command);
