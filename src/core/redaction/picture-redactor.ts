import { redactArgv } from './commands.ts';
import { NETWORK_TOOLS, SWITCH } from './harmless.ts';
import { KeepList, Redactor } from './redactor.ts';

/** Stands for a hidden part of a word. It's a noncharacter, which texts don't contain. */
export const GAP = '\uFDD0';

/** Matches the programs that operate machines and the simulation. None of them takes a password. */
export const MACHINE_TOOL =
	/^(?:fault|visitors|undo|systemctl|service|reboot|shutdown|poweroff|ufw|iptables|kill|pkill|killall|sleep|seq|cd)$/;
const PLAIN_WORD = /^[\w./:%,-]+$/;
/** Matches the options whose value names a file, an image or a part of Docker. */
const NAMING_OPTION =
	/^(?:compose-file|env-file|workdir|hostname|volume|tag|platform|restart|stop-signal|cap-(?:add|drop)|resolve-image|scope|gateway|ip-range|data-path-addr|default-addr-pool)$/;
const MOUNT_FIELD = /^(?:(?:type|source|src|target|destination|dst|readonly|ro)=[\w./-]+|readonly|ro)$/;
/** Matches the names of settings for which even `yes` or `1` can be a password. */
export const SECRET_NAME = /pass|pw|secret|token|key|auth|pin|cred/i;
/** Matches the options and formats of echo and printf. */
const FORMAT = /^(?:-[neE]{1,2}|%s(?:\\n)?)$/;

/** Applies the rule of `swarmlab import` to a picture, which also has to show a session's files, mounts and faults. */
export class PictureRedactor extends Redactor {
	/** @param placementKeys the node labels that constraints and preferences use */
	constructor(
		names: ReadonlySet<string>,
		protected readonly placementKeys: ReadonlySet<string>
	) {
		super({ mask: GAP, keep: new KeepList(), names });
	}

	/** Redacts the words of one command. The result has the same length as `words`. */
	command(words: readonly string[]): string[] {
		const [program = '', ...rest] = words;
		if (program === 'sudo') return [program, ...this.command(rest)];
		if (program === 'ssh' && this.isName(rest[0] ?? '')) return [program, rest[0]!, ...this.command(rest.slice(1))];
		if (MACHINE_TOOL.test(program))
			return [program, ...rest.map((word) => (PLAIN_WORD.test(word) ? word : this.value('', word)))];
		if (program === 'echo' || program === 'printf')
			return [program, ...rest.map((word, i) => (i === 0 && FORMAT.test(word) ? word : GAP))];
		const shown = redactArgv(words, this);
		if (!NETWORK_TOOLS.has(program)) return shown;
		// A request's host stays readable, even if its path is hidden.
		return shown.map((word, i) => {
			const [, host = ''] = /^([^/@]+)\/[^@]*$/.exec(words[i]!) ?? [];
			return word === GAP && this.isAddress(host) ? `${host}/${GAP}` : word;
		});
	}

	override pair(pair: string): string {
		// Classic Swarm takes its constraints as variables.
		return /^(?:constraint|affinity):[\w.-]+[=!]=[\w.*~/:-]+$/.test(pair) ? pair : super.pair(pair);
	}

	override value(name: string, value: string): string {
		if (value !== '' && SWITCH.test(value) && (name.length <= 1 || SECRET_NAME.test(name))) return GAP;
		if (this.placementKeys.has(name) || (NAMING_OPTION.test(name) && PLAIN_WORD.test(value))) return value;
		if (name === '' && value === '.') return value;
		if (name.endsWith('_FILE') && /^\/run\/secrets\/[\w.-]+$/.test(value)) return value;
		if (/^(?:H|header)$/.test(name) && /^Host: *[\w.-]+$/i.test(value)) return value;
		if (/^mount(?:-add)?$/.test(name)) {
			// An option such as `volume-opt` can contain commas, so everything after it is hidden.
			const fields = value.split(',');
			const end = fields.findIndex((field) => !MOUNT_FIELD.test(field));
			return end < 0 ? value : [...fields.slice(0, end), GAP].join(',');
		}
		const shown = super.value(name, value);
		// A password can begin with a slash. A URL's user and password are one value.
		return shown === `/${GAP}` ? GAP : shown.replace(`${GAP}:${GAP}@`, `${GAP}@`);
	}
}
