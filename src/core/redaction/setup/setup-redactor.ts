import { redactDockerArguments } from '../docker-arguments.ts';
import { ADDRESS_SETTING, AMOUNT, ending, oneOf, SAFE_URL_PATH, SHELLS, SWITCH, WRAPPERS } from '../harmless.ts';
import { GAP, PictureRedactor, SECRET_NAME } from '../picture-redactor.ts';

/** Matches the programs that install packages, and work with files and text. Only their URLs and options take passwords. */
const FILE_TOOL = oneOf(
	String.raw`apt apt-get apt-mark apk dpkg pip3? npm yarn mkdir rmdir chmod chown chgrp cp mv rm ln touch install tar scp
	rsync ssh cat tee ls head tail cut tr sort uniq wc grep jq sed awk base64 basename dirname mktemp find date id hostname
	hostnamectl timedatectl ip ip6tables ip6?tables-\w+ sysctl modprobe exportfs umount git set unset trap shift read exit
	return source \. test \[ \[\[ : true false wait umask command which`.replace(/\s+/g, ' ')
);
/** Matches the commands of openssl that only take a password after an option that says so. */
const OPENSSL_KEYS = oneOf('req x509 genrsa genpkey ecparam dhparam rsa rand');
const SECRET_OPTION = /^--?[\w-]*(?:pass(?:word|wd|in|out)?|token)$/;
/** Matches docker's commands whose arguments end up in a container. The others only take names and files. */
const STARTS_CONTAINER =
	/^(?:(?:container |compose .*)?(?:run|exec)|(?:container )?create|service (?:create|update))(?: |$)/;
const GLOBAL_OPTION = /^(?:--context|-c|--host|-H|--config)(=.*)?$/;

const WORD = /^[a-z][a-z_-]{0,30}\d{0,2}$/;
const PATH = /^(?:\.{0,2}|~|Zq\w*qZ)(?:\/[\w.*-]+)+\/?$/;
const SYSTEM_PATH = /^\/(?:etc|run|var|srv|opt|usr|home|root|tmp|mnt|data|app)\/[a-z][a-z\d_./-]*$/;
const FILE_NAME = /^[\w./~-]*\.(?:ya?ml|json|conf|cfg|toml|ini|env|sh|py|js|jar|txt|log|html|sql|crt|pem|key)$/;
const ADDRESS = /^(?:\w+@)?(?:\d{1,3}(?:\.\d{1,3}){3}(?:\/\d\d?|:\d{1,5})?|eth\d|\d{1,5}\/(?:tcp|udp))$/;
const HOST = /^(?:[a-z][a-z\d_-]*|(?:[a-z\d-]+\.)+[a-z]+|[\d.]{7,15}|Zq\w*qZ)(?::(?:\d{1,5}|Zq\w*qZ))?$/;
/** Matches the placeholders that the export has already put in, also as the lines of an htpasswd file. */
export const PLACEHOLDERS = /^(?:(?:[\w.-]+:)?__(?:HASH_\d+(?:_ESCAPED)?|\w+_TOKEN)__[\s,]*|YOUR_UNLOCK_KEY)+$/;

/** Pairs of a setting's name and its harmless values. A setup needs them to work, but a picture can do without them. */
const SETTINGS: readonly (readonly [name: RegExp, value: RegExp])[] = [
	[/^(?!.*(?:pass|pw|secret|token|key))(?:.*[._-])?(?:u|user|username|db|database|dbname)$/i, WORD],
	[ending('tag version'), /^(?:v?\d{1,3}(?:\.\d{1,3}){0,2}(?:-[a-z]+)?|latest|stable|alpine)$/],
	[ending('mtu size count limit connections max-file max-size save uid gid'), AMOUNT],
	[ending('path file usersfile dir directory folder storage root config data pgdata'), PATH],
	[ending('email'), /^[\w.+-]+@[a-z\d.-]+\.[a-z]+$/],
	[ending('domain registry registries'), HOST],
	[ending('realm'), /^[A-Za-z ]+$/],
	[ending('driver log-driver'), oneOf('local json-file journald syslog overlay2? bridge none')],
	[ending('maxmemory-policy appendfsync'), /^(?:(?:allkeys|volatile)-[a-z]+|noeviction|always|everysec)$/],
	[/ALLOW_EMPTY_|RANDOM_ROOT_|passhostheader$/i, SWITCH],
	[/^REGISTRY_AUTH$/, oneOf('htpasswd token')],
	[/^DEBIAN_FRONTEND$/, oneOf('noninteractive')],
	[/^g$/, /^daemon off;$/],
	[/^(?:format|f)$/, /^\{\{.*\}\}$/],
	// Volumes on NFS.
	[/^type$/, oneOf('nfs4? none tmpfs')],
	[/^device$/, /^[\w.-]*:?\/[\w./-]*$/],
	[/^o$/, /^(?:(?:(?:addr|nfsvers|vers|timeo|retrans|size)=[\w.-]+|r[wo]|bind|soft|hard|nolock)(?:,|$))+$/],
	// Traefik's settings that name its other objects.
	[
		/^(?:traefik|entrypoints|providers|certificatesresolvers)\.(?:.*\.)?(?:certresolver|middlewares|network|service|entrypoints?|to|scheme|provider)$/i,
		/^[a-z][\w@,-]*$/
	]
];

/** Applies the pictures' rule to the files and commands that set a swarm up. */
export class SetupRedactor extends PictureRedactor {
	override command(words: readonly string[]): string[] {
		const [first = '', ...rest] = words;
		const program = first.slice(first.lastIndexOf('/') + 1);
		if (words.length === 0) return [];
		if (/^\w+=/.test(first)) return [this.pair(first), ...this.command(rest)];
		if (WRAPPERS.has(program) && !rest[0]?.startsWith('-')) return [first, ...this.command(rest)];
		if (program === 'docker') return [first, ...this.docker(rest)];
		if (program === 'docker-compose') return [first, ...this.docker(['compose', ...rest]).slice(1)];
		if (program === 'htpasswd')
			return rest.some((word) => /^-\w*b/.test(word)) ? [...words.slice(0, -1), GAP] : [...words];
		if (program === 'openssl' && rest[0] === 'passwd')
			return words.map((word, i) => (i < 2 || /^-(?:\d|apr1|stdin)$/.test(word) ? word : GAP));
		// PostgreSQL's -d names a database, as -U names a user.
		if (/^(?:psql|pg_isready)$/.test(program))
			return super
				.command(words.map((word) => (word === '-d' ? '-U' : word)))
				.map((shown, i) => (words[i] === '-d' ? '-d' : shown));
		if (
			(FILE_TOOL.test(program) && rest[0] !== 'config') ||
			(program === 'openssl' && OPENSSL_KEYS.test(rest[0] ?? ''))
		)
			return this.namesAndFiles(words);
		if (SHELLS.has(program) && rest[0] && !rest[0].startsWith('-')) return [first, ...this.script(rest)];
		return super.command(words);
	}

	/** Redacts a command whose first word is known to be a program, because a shell has run it. */
	script(words: readonly string[]): string[] {
		return [words[0]!, ...this.command(words).slice(1)];
	}

	override pair(pair: string): string {
		return pair.includes('=') ? super.pair(pair) : pair.replace(/^([\w.-]+: *)\S.*/s, `$1${GAP}`);
	}

	override value(name: string, value: string): string {
		if (PLACEHOLDERS.test(value) || (SYSTEM_PATH.test(value) && !/(?:pass|passwd|password|pw)$/i.test(name)))
			return value;
		if (name === 'c' && value.includes('=') && this.pair(value) === value) return value;
		if (SETTINGS.some(([setting, harmless]) => setting.test(name) && harmless.test(value))) return value;
		if (/^(?:u|user)$/.test(name) && /^[\w.-]+:./.test(value)) return value.replace(/:.*/s, `:${GAP}`);
		const isOrdinary =
			FILE_NAME.test(value) ||
			value.split(/[ ,]+/).every((word) => ADDRESS.test(word)) ||
			(ADDRESS_SETTING.test(name) && HOST.test(value) && value.includes('.')) ||
			(name === '' && this.isAddress(value)) ||
			/^Zq\w*qZ[\w./:-]*$/.test(value);
		if (isOrdinary && !SECRET_NAME.test(name)) return value;
		return this.withoutLogin(value) ?? super.value(name, value);
	}

	/** Redacts a URL. Its password is a value of its own, so that it gets the same placeholder as elsewhere. */
	private withoutLogin(url: string): string | undefined {
		const [, scheme, login, host = '', page = ''] = /^([a-z][a-z\d+:]*):\/\/(?:(.*)@)?([^/?#]*)(.*)/s.exec(url) ?? [];
		if (scheme === undefined || !HOST.test(host)) return undefined;
		const user = /^[\w.-]*:(?=.)/s.exec(login ?? '')?.[0] ?? '';
		const account = login === undefined ? '' : scheme === 'ssh' && WORD.test(login) ? `${login}@` : `${user}${GAP}@`;
		const isDatabase = !scheme.startsWith('http') && /^\/\w+(?:\?sslmode=[a-z-]+)?$/.test(page);
		return `${scheme}://${account}${host}${isDatabase || SAFE_URL_PATH.test(page) ? page : page[0]! + GAP}`;
	}

	private docker(words: readonly string[]): string[] {
		const global = GLOBAL_OPTION.exec(words[0] ?? '');
		const length = global?.[1] === undefined ? 2 : 1;
		if (global) return [...words.slice(0, length), ...this.docker(words.slice(length))];
		if (!STARTS_CONTAINER.test(words.join(' ')))
			return this.namesAndFiles(words).map((shown, i) => {
				const [before, word] = [words[i - 1], words[i]!];
				if (words[0] === 'login' && (before === '-p' || /^-p./.test(word)))
					return before === '-p' ? GAP : word.replace(/(?<=^-p=?)[^=].*/s, GAP);
				const [, flag = '', pair = ''] = /^(--[\w-]+=)?(.*)/s.exec(word)!;
				return shown === word && /^[\w.-]+=/.test(pair) && !/^(?:--filter|-f)$/.test(before ?? '')
					? flag + this.pair(pair)
					: shown;
			});
		const at = words.findIndex((word) => /^--entrypoint(?:=|$)/.test(word));
		const entrypoint = at < 0 ? [] : [words[at]!.split('=')[1] ?? words[at + 1] ?? ''];
		const shown = redactDockerArguments(words, this, (command) =>
			this.command([...entrypoint, ...command]).slice(entrypoint.length)
		);
		const isProgram = (i: number): boolean => at >= 0 && i === at + Number(!words[at]!.includes('='));
		return shown.map((word, i) => (isProgram(i) && /^[\w/=.-]+$/.test(words[i]!) ? words[i]! : word));
	}

	private namesAndFiles(words: readonly string[]): string[] {
		return words.map((word, i) => {
			const [option = '', ...value] = word.split('=');
			if (SECRET_OPTION.test(words[i - 1] ?? '')) return PLACEHOLDERS.test(word) ? word : GAP;
			if (SECRET_OPTION.test(option) && value.length > 0) return `${option}=${this.value('token', value.join('='))}`;
			return word.replace(/(?<=:\/\/[\w.-]{0,80}:)\S+(?=@)|(?<=https?:\/\/)[\w-]+(?=@)/, GAP);
		});
	}
}
