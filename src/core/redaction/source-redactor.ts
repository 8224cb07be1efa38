import { Masks, splitWords } from './masks.ts';

/** Matches an upstream host and port in a proxy's configuration. Addresses with credentials don't match. */
const UPSTREAM =
	/(?:^|[{;])\s*(?:(?:proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass|server|reverse_proxy)\s+(?:\w+:\/\/)?(?!\S*@)([\w.-]+(?::\d+)?)(?=[\s/;$]|$)/g;
/**
 * nginx's error for an unknown upstream. Its words are exempt from redaction, because they also occur in most nginx
 * configurations, as in `Host $host`.
 */
const UPSTREAM_ERROR = 'nginx: [emerg] host not found in upstream /etc/nginx/conf.d/default.conf';

/**
 * Replaces every value that a stack file takes from a variable or another file with the name of that source, whether or
 * not it looks like a secret.
 */
export class SourceRedactor {
	/** Names of the variables and files whose values are redacted. */
	readonly sources = new Set<string>();
	/**
	 * Masks for the names of images, volumes and so on. These only cover variables, because file contents can't end up in
	 * a name.
	 */
	private readonly inNames: Masks;
	private readonly inDetails: Masks;
	/** Words that aren't redacted on their own, even if they're part of a secret value. */
	private readonly open: Set<string>;

	constructor(private readonly stackText: string) {
		this.open = new Set(splitWords(stackText));
		this.inNames = new Masks(new Set(this.open));
		this.inDetails = new Masks(this.open);
	}

	variable(name: string, value: string): void {
		if (value !== '') this.sources.add(name);
		this.inNames.add(name, value);
		this.inDetails.add(name, value);
	}

	envFile(path: string, text: string): void {
		const file = this.source(path);
		for (const line of text.split('\n').filter((one) => !/^\s*#/.test(one))) {
			// Treat a malformed line as a value too, because Docker quotes it in its error message.
			const [, name = file, value = line] = /^\s*(?:export\s+)?([\w.-]+)=([^]*)/.exec(line) ?? [];
			this.inDetails.add(name, value);
		}
	}

	secret(path: string, text: string, name: string): void {
		this.source(path);
		this.inDetails.add(name, text);
	}

	/**
	 * Registers a config or bind-mounted file for redaction. Its keywords and the ordinary words in its comments stay
	 * visible, so that errors remain readable.
	 */
	settings(path: string, text: string): void {
		const file = this.source(path);
		for (const line of text.split('\n')) {
			for (const [, host] of line.matchAll(UPSTREAM))
				for (const word of splitWords(`${host!} ${UPSTREAM_ERROR}`)) this.open.add(word);
			const values = /^\s*#/.test(line)
				? line.replace(/\b[A-Z]?[a-z]+\b/g, '')
				: line.replace(/^\s*[a-z_-]+[ \t=]/, '');
			this.inDetails.add(file, line, splitWords(values));
		}
	}

	redact(text: string): string {
		return this.inDetails.hide(text);
	}

	/**
	 * Redacts a name unless it appears in the stack file. For example, if the password is `postgres`, masking the image
	 * name `postgres` would reveal it.
	 */
	protected redactName(name: string): string {
		return this.stackText.includes(name) ? name : this.inNames.hide(name);
	}

	private source(path: string): string {
		const shown = this.redactName(path);
		this.sources.add(shown);
		return shown;
	}
}
