import {
	ADDRESS_SETTING,
	NAME_SETTING,
	LOCAL_HOSTS,
	SAFE_URL_PATH,
	PATHS,
	PLACEHOLDER,
	PROGRAM_FOLDER,
	SCHEME,
	SETTINGS,
	SWITCH
} from './harmless.ts';

/** The values that the user has exempted from redaction with --keep or --keep-all. */
export class KeepList {
	private readonly found = new Set<string>();

	constructor(
		private readonly names: readonly string[] = [],
		readonly isAll = false
	) {}

	has(name: string): boolean {
		const isNamed = name !== '' && this.names.includes(name);
		if (isNamed) this.found.add(name);
		return isNamed || this.isAll;
	}

	/** The --keep names that haven't matched anything yet. */
	get unused(): string[] {
		return this.names.filter((name) => !this.found.has(name));
	}
}

/** Matches join tokens and unlock keys. */
const SWARM_KEYS = /SWM(?:TKN|KEY)-\d-[\w+/=-]{20,}/g;

const NOT_IN_NAMES = /[^\p{L}\p{N}_./@[\]-]/u;

interface RedactorOptions {
	/**
	 * The replacement for hidden values. It's the same everywhere, so that an app's password still matches its
	 * database's.
	 */
	mask: string;
	keep: KeepList;
	/** Names and addresses of the swarm's objects, which are never hidden. */
	names: ReadonlySet<string>;
	/** Container paths of the service's mounts, secrets and configs. */
	paths?: readonly string[];
	/** The service or config that the values belong to. */
	owner?: string;
}

/** Masks values, unless they're known to be harmless or the user has exempted them with --keep. */
export class Redactor {
	readonly mask: string;

	constructor(private readonly options: RedactorOptions) {
		this.mask = options.mask;
	}

	/** Returns a copy that's scoped to one service or config. */
	within(owner: string, paths: readonly string[] = []): Redactor {
		return new Redactor({ ...this.options, owner, paths });
	}

	/** Returns a copy that ignores --keep and --keep-all. */
	strict(): Redactor {
		return new Redactor({ ...this.options, keep: new KeepList() });
	}

	/** True if the user has exempted the setting `name`, or the whole service or config. */
	keeps(name = ''): boolean {
		const { keep, owner = '' } = this.options;
		return [keep.has(name), keep.has(owner)].includes(true);
	}

	/** Masks only join tokens and unlock keys. They give access to the real swarm, so they're hidden even with --keep. */
	maskSwarmKeys(text: string): string {
		return text.replace(SWARM_KEYS, this.mask);
	}

	isName(word: string): boolean {
		return this.options.names.has(word);
	}

	/** Redacts `NAME=value`, or a bare name. */
	pair(pair: string): string {
		const at = pair.indexOf('=');
		const name = at < 0 ? pair : pair.slice(0, at);
		return at < 0 ? this.name(name) : `${this.name(name)}=${this.value(name, pair.slice(at + 1))}`;
	}

	/**
	 * Redacts the name of a variable or label. A name can contain a secret if the user wrote `DB_PASS: s3cret` instead of
	 * using `=`.
	 */
	name(name: string): string {
		const end = name.search(NOT_IN_NAMES);
		return this.maskSwarmKeys(end < 0 || this.keeps(name) ? name : `${name.slice(0, end)}:${this.mask}`);
	}

	/**
	 * Redacts a value.
	 * @param name the name of the variable, label or option, or '' if there is none
	 */
	value(name: string, value: string): string {
		if (this.keeps(name)) return this.maskSwarmKeys(value);
		if (this.isHarmless(name, value)) return value;
		if (name === 'PATH')
			return value.replace(/[^:]+/g, (folder) => (PROGRAM_FOLDER.test(folder) ? folder : this.path(folder)));
		return value.startsWith('/') ? this.path(value) : (this.url(value) ?? this.mask);
	}

	/** True if `text` is a local or swarm address, such as 'db', 'tasks.db:5432' or ':80'. */
	isAddress(text: string): boolean {
		const host = text.replace(/:\d{1,5}$/, '');
		return (host === '' && text !== '') || LOCAL_HOSTS.has(host) || this.isName(host.replace(/^tasks\./, ''));
	}

	isPath(path: string): boolean {
		return PATHS.has(path) || this.options.paths?.includes(path) === true;
	}

	private isHarmless(name: string, value: string): boolean {
		return (
			SWITCH.test(value) ||
			this.isPath(value.replace(/^unix:\/\//, '')) ||
			this.isTemplate(value) ||
			(ADDRESS_SETTING.test(name) && this.isAddress(value)) ||
			(NAME_SETTING.test(name) && this.isName(value)) ||
			SETTINGS.some(([setting, harmless]) => setting.test(name) && harmless.test(value))
		);
	}

	/** True if `value` consists only of placeholders and known names, such as 'web-{{.Task.Slot}}'. */
	private isTemplate(value: string): boolean {
		const parts = value.split(PLACEHOLDER).map((part) => part.replace(/^[._-]|[._-]$/g, ''));
		return parts.length > 1 && parts.every((part) => part === '' || this.isName(part));
	}

	/** Masks a path but keeps its mount point, so that a database still writes to its volume. */
	private path(path: string): string {
		const mounts = (this.options.paths ?? []).filter((mount) => path.startsWith(`${mount}/`));
		return `${mounts.sort((a, b) => b.length - a.length)[0] ?? ''}/${this.mask}`;
	}

	/**
	 * Redacts a URL, keeping the host if it's part of the swarm. The host starts after the last @, because passwords can
	 * contain @ too.
	 */
	private url(value: string): string | undefined {
		const [, scheme = '', account, host = '', page = ''] = /^([a-z+]+):\/\/(.*@)?([^/?#]*)(.*)/s.exec(value) ?? [];
		if (!SCHEME.test(scheme)) return undefined;
		const { mask } = this;
		if (!this.isAddress(host)) return `${scheme}://${mask}`;
		return `${scheme}://${account ? `${mask}:${mask}@` : ''}${host}${SAFE_URL_PATH.test(page) ? page : `/${mask}`}`;
	}
}
