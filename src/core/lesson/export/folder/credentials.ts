import { CONTEXTS, HASH, NO_PASSWORD, passwordsIn, withoutLineEnd } from '../passwords.ts';
import { lineOf } from './effects.ts';
import type { FileVersion, History, TypedCommand } from './history.ts';
import { baseName, mentions } from './plan.ts';

/** A password or hash from the simulation, which is replaced by a placeholder in the exported folder. */
export interface Credential {
	/** The placeholder's name, such as PASSWORD_1. */
	name: string;
	value: string;
	/** The command that generated the value, if any. It can be rerun to generate a fresh value. */
	source: TypedCommand | undefined;
}

const PASSWORD_FILE_LENGTH_MAX = 4096;

/**
 * Returns true if the text contains a private key or a registry login, which placeholders can't make safe to export.
 */
export const hasPrivateKey = (text: string): boolean => /PRIVATE KEY-----|"PrivateKey"|"auths"\s*:/.test(text);

/** Detects the passwords and hashes in a session from their context, and replaces them with placeholders. */
export class Credentials {
	readonly all: Credential[] = [];
	private readonly byValue = new Map<string, Credential>();
	private readonly counts = { PASSWORD: 0, HASH: 0 };
	private readonly commands: TypedCommand[];

	constructor(history: History) {
		this.commands = history.filter((entry) => entry.type === 'typed');
		const files = history.flatMap((entry) => (entry.type === 'saved' ? [entry.file] : entry.written));
		const texts = new Set([
			...files.map(({ text }) => text ?? ''),
			...this.commands.flatMap(({ text, programs }) => [text, ...programs.map(lineOf)])
		]);
		const uses = [...texts]
			.flatMap((text) => [
				...text.split('\n').filter((line) => /secret create|htpasswd|login/.test(line)),
				...(text.match(/^secrets:(?:\n(?: .*)?)*/gm) ?? [])
			])
			.join('\n');
		const holdsPassword = (file: FileVersion): boolean =>
			(file.text ?? '').length <= PASSWORD_FILE_LENGTH_MAX &&
			/^(?![A-Z_]+=)[^\s:]+( [^\s:]+)*\s*$/.test(file.text ?? '') &&
			!/\.(sh|conf|html|sql)$/.test(file.path) &&
			(/pass|secret|token|key|pw/i.test(baseName(file.path)) || /\/secrets\//i.test(file.path) || mentions(uses, file));
		for (const file of files.filter(holdsPassword)) this.add('PASSWORD', file.text!.trim());
		for (const { text, programs } of this.commands) {
			if (isRandom(text) && /^\S{6,}\s*$/.test(programs.at(-1)?.output ?? ''))
				this.add('PASSWORD', programs.at(-1)!.output.trim());
			const [, name, value] = /^(?:export )?(\w+)=["']?([^\s"']+)["']?$/.exec(text) ?? [];
			if (
				value !== undefined &&
				new RegExp(`(echo|printf)[^|\n]{0,200}\\$\\{?${name!}\\b`).test(uses) &&
				!NO_PASSWORD.test(value)
			)
				this.add('PASSWORD', value);
		}
		for (const text of texts) {
			for (const hash of text.match(HASH) ?? []) this.add('HASH', hash.replaceAll('$$', '$'));
			for (const password of passwordsIn(text)) this.add('PASSWORD', password);
		}
	}

	redact(text: string): string {
		const placeholder = (value: string, suffix = ''): string => {
			const found = this.byValue.get(value);
			return found ? `__${found.name}${suffix}__` : value;
		};
		let hidden = text.replace(HASH, (hash) =>
			placeholder(hash.replaceAll('$$', '$'), hash.includes('$$') ? '_ESCAPED' : '')
		);
		const line = hidden.trimEnd();
		hidden = placeholder(line) + hidden.slice(line.length);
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
			if (value.length >= 6 && hidden.includes(value) && !/^([a-z]{1,11}|[a-z]+[_-][a-z]+)$/.test(value))
				hidden = hidden.replaceAll(value, (_, at: number, whole: string) =>
					/[A-Za-z0-9]/.test((whole[at - 1] ?? '') + (whole[at + value.length] ?? '')) ? value : placeholder(value)
				);
		return hidden;
	}

	private add(kind: 'PASSWORD' | 'HASH', value: string): void {
		if (value === '' || this.byValue.has(value)) return;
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
		const credential = { name: `${kind}_${++this.counts[kind]}`, value, source };
		this.all.push(credential);
		this.byValue.set(value, credential);
	}
}

/** Returns true if a file has a password or a key that can be recognized without the rest of the session. */
export const hasPassword = (path: string, text: string): boolean =>
	hasPrivateKey(text) ||
	text.includes('SWMTKN-') ||
	new Credentials([{ type: 'saved', file: { machine: '', path, text, mode: 0 } }]).all.length > 0;

const isRandom = (command: string): boolean => /openssl rand|\/dev\/u?random/.test(command);
