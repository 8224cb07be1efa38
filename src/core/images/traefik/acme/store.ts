import { jsonSyntaxError } from '../../../formats/json-syntax.ts';
import { FileError } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import { TraefikError, type Domain } from '../configuration.ts';
import { readFile } from '../static-configuration.ts';

const MODE = 0o600;

/** One resolver's section of acme.json. Keys and certificates are base64-encoded. */
export interface StoredData {
	Account: { Email: string; Registration?: { body: object; uri: unknown }; PrivateKey: string; KeyType: string } | null;
	Certificates: { domain: Domain; certificate: string; key: string; Store: string }[] | null;
}

/**
 * The acme.json file. Traefik reads it only at startup and rewrites it on every change, which overwrites changes made
 * by other replicas.
 */
export class Store {
	private readonly resolvers: Map<string, Partial<StoredData> | null>;

	/** @throws TraefikError if the file is unreadable or invalid, or its permissions are too open */
	constructor(
		private readonly sys: ContainerSys,
		private readonly path: string
	) {
		const mode = this.withFile((fullPath) => {
			const { files } = sys.machine;
			if (!files.exists(fullPath)) files.write(fullPath, '', MODE);
			return files.stat(fullPath).mode & 0o777;
		});
		if (mode & 0o077)
			throw new TraefikError(`permissions ${mode.toString(8)} for ${path} are too open, please use 600`);
		const text = readFile(sys, path) || '{}';
		const fault = jsonSyntaxError(text);
		if (fault !== undefined) throw new TraefikError(fault);
		this.resolvers = new Map(Object.entries((JSON.parse(text) ?? {}) as Record<string, StoredData>));
	}

	/**
	 * Returns a resolver's stored account and certificates.
	 * @throws TraefikError if the certificates are malformed
	 */
	load(resolver: string): StoredData {
		const { Account = null, Certificates = null } = this.resolvers.get(resolver) ?? {};
		if (Certificates !== null && !(Array.isArray(Certificates) && Certificates.every(isValidEntry)))
			throw new TraefikError(`swarmlab can't read the certificates in ${this.path}`);
		return { Account, Certificates };
	}

	/**
	 * Updates a resolver's section and rewrites the file.
	 * @throws TraefikError
	 */
	save(resolver: string, stored: StoredData): void {
		const text = JSON.stringify(Object.fromEntries(this.resolvers.set(resolver, stored)), undefined, 2);
		this.withFile((fullPath) => this.sys.machine.files.save(fullPath, text, MODE));
	}

	private withFile<Result>(use: (fullPath: string) => Result): Result {
		try {
			return use(absolutePath(this.sys.cwd, this.path));
		} catch (error) {
			throw error instanceof FileError ? new TraefikError(`open ${this.path}: ${error.text.toLowerCase()}`) : error;
		}
	}
}

function isValidEntry(entry: Partial<NonNullable<StoredData['Certificates']>[number]> | null): boolean {
	const sans = entry?.domain?.sans ?? [];
	return (
		Array.isArray(sans) &&
		[entry?.certificate, entry?.key, entry?.domain?.main, ...sans].every((each) => typeof each === 'string')
	);
}
