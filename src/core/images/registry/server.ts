import { isKeyOf, readCertificate, readPrivateKey } from '../../formats/tls/certificate.ts';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { goQuote } from '../../formats/go-quote.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { bcrypt } from '../../formats/password-hash.ts';
import type { Process } from '../../sim/process.ts';
import { acceptTls, type Certificate } from '../../formats/tls/tls.ts';
import {
	canonicalHeader,
	httpDate,
	serveHttp,
	splitTarget,
	type HttpRequest,
	type HttpResponse
} from '../../formats/http/server.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { basicCredentials, verifyPassword } from '../common/proxy/passwords.ts';
import type { Header } from '../../formats/http/message.ts';
import { handleRequest, errorResponse, routeOf, uuid, type Server } from './api.ts';
import { RegistryLog } from './log.ts';
import { readSettings, SettingsError, type Settings } from './settings.ts';
import { Storage } from './storage.ts';

const MEMORY_BYTES = 7_000_000;
const NO_SECRET =
	'No HTTP secret provided - generated random secret. This may cause problems with uploads if multiple registries are behind a load-balancer. To provide a shared secret, fill in http.secret in the configuration file or set the REGISTRY_HTTP_SECRET environment variable.';
const NOT_TLS = 'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n';

/**
 * Runs the `registry` command.
 * @param version the image's version, such as '2.8.3'
 */
export function* runRegistry(sys: ContainerSys, version: string): Process<number> {
	const [, command = '', path = sys.env.get('REGISTRY_CONFIGURATION_PATH')] = sys.argv;
	if (command === '--version' || command === '-v') {
		const module = version.startsWith('2') ? 'docker/distribution' : 'distribution/distribution/v3';
		yield* sys.stdout.write(`registry github.com/${module} ${version}\n`);
		return 0;
	}
	if (command !== 'serve') {
		yield* sys.stderr.write(`swarmlab does not simulate ${sys.argv.slice(0, 2).join(' ')}\n`);
		return 1;
	}
	let settings: Settings;
	try {
		if (path === undefined) throw new SettingsError('configuration path unspecified');
		settings = readSettings(sys, path);
	} catch (error) {
		if (!(error instanceof SettingsError)) throw error;
		yield* sys.stderr.write(`configuration error: ${error.message}\nUsage:\n  registry serve <config> [flags]\n`);
		return 1;
	}
	return yield* new RegistryServer(sys, settings, version).run();
}

class RegistryServer {
	private readonly log: RegistryLog;
	private readonly server: Server;

	constructor(
		private readonly sys: ContainerSys,
		private readonly settings: Settings,
		version: string
	) {
		const { files, rng } = sys.machine;
		this.log = new RegistryLog(sys, settings, { 'instance.id': uuid(rng), service: 'registry', version });
		this.server = {
			storage: new Storage(files, this.pathOf('storage.filesystem.rootdirectory') ?? '/var/lib/registry'),
			rng,
			scheme: settings.get('http.tls.certificate') ? 'https' : 'http',
			secret: settings.get('http.secret') || rng.hex(32),
			canDelete: settings.get('storage.delete.enabled') === 'true',
			deletesTags: !version.startsWith('2')
		};
	}

	*run(): Process<number> {
		const { sys, settings, log } = this;
		sys.useMemory(MEMORY_BYTES);
		if (!settings.get('http.secret')) yield* log.write('warning', NO_SECRET);
		yield* log.write('info', 'redis not configured');
		const lacking = this.requiresAuth && ['realm', 'path'].find((name) => !settings.get(`auth.htpasswd.${name}`));
		if (lacking) {
			const why = `"${lacking}" must be set for htpasswd access controller`;
			yield* sys.stderr.write(`panic: unable to configure authorization (htpasswd): ${why}\n`);
			return 2;
		}
		const address = settings.get('http.addr') ?? ':5000';
		const [, host = '', port = '5000'] = /^(.*):(\d+)$/.exec(address) ?? [];
		if (!['', '0.0.0.0', '[::]'].includes(host))
			sys.machine.sim.notes.ignored(`the host in the registry's address ${address}`);
		try {
			if (this.requiresAuth) yield* this.ensureHtpasswd();
			const certificate = this.certificate();
			sys.listen(Number(port), (connection) => this.serve(connection, certificate));
			this.emitImages();
			yield* log.write('info', `listening on [::]:${port}${certificate ? ', tls' : ''}`);
		} catch (error) {
			if (error instanceof ListenError)
				yield* log.write('fatal', `listen tcp ${address}: bind: ${error.text.toLowerCase()}`, {});
			else if (error instanceof FileError)
				yield* log.write('fatal', `open ${error.path}: ${error.text.toLowerCase()}`, {});
			else if (error instanceof SettingsError) yield* log.write('fatal', error.message, {});
			else throw error;
			return 1;
		}
		yield* sys.signal();
		// The real registry has no signal handler. A Go program running as PID 1 then exits with code 2.
		return 2;
	}

	/** Emits a trace event that lists the stored images, for the diagrams. */
	private emitImages(): void {
		const { storage } = this.server;
		const { machine, containerId: container } = this.sys;
		try {
			const images = storage.repositories().flatMap((repository) =>
				(storage.tags(repository) ?? []).map((tag) => ({
					repository,
					tag,
					digest: storage.digestOf(repository, tag) ?? ''
				}))
			);
			machine.sim.trace.emit({ type: 'image.registry', container, images });
		} catch (error) {
			// Ignore unreadable files here. The error is reported when a client requests them.
			if (!(error instanceof FileError)) throw error;
		}
	}

	private get requiresAuth(): boolean {
		return [...this.settings.keys()].some((key) => key.startsWith('auth.htpasswd'));
	}

	private pathOf(setting: string): string | undefined {
		const path = this.settings.get(setting);
		return path ? absolutePath(this.sys.cwd, path) : undefined;
	}

	/** Creates the htpasswd file with a default user and a random password, if the file doesn't exist. */
	private *ensureHtpasswd(): Process<void> {
		const { files, rng } = this.sys.machine;
		const path = this.pathOf('auth.htpasswd.path')!;
		if (files.exists(path)) return;
		const password = rng.hex(43);
		files.mkdir(absolutePath(path, '..'), { parents: true });
		files.write(path, `docker:${bcrypt(password, `${rng.hex(21)}e`, 5)}`);
		yield* this.log.write('warning', 'htpasswd is missing, provisioning with default user', {
			password,
			user: 'docker'
		});
	}

	/**
	 * Loads the TLS certificate, if one is configured. The error messages match Go's crypto/tls.
	 * @throws SettingsError, FileError
	 */
	private certificate(): Certificate | undefined {
		const { files } = this.sys.machine;
		const path = this.pathOf('http.tls.certificate');
		if (path === undefined) return undefined;
		const certificate = readCertificate(files.read(path));
		const keyPath = this.pathOf('http.tls.key');
		if (keyPath === undefined) throw new SettingsError('open : no such file or directory');
		const key = readPrivateKey(files.read(keyPath));
		if (!certificate) throw new SettingsError('tls: failed to find any PEM data in certificate input');
		if (!key) throw new SettingsError('tls: failed to find any PEM data in key input');
		if (key === 'encrypted') throw new SettingsError('tls: failed to parse private key');
		if (!isKeyOf(key, certificate)) throw new SettingsError('tls: private key does not match public key');
		return certificate;
	}

	private *serve(connection: Connection, certificate: Certificate | undefined): Process {
		if (certificate && (yield* acceptTls(connection, ['http/1.1'], () => certificate)) === undefined) {
			yield* connection.write(NOT_TLS);
			return 0;
		}
		return yield* serveHttp(
			connection,
			(request) => this.respond(request),
			(request, response) => this.log.request(connection.remote, request, response)
		);
	}

	private *respond(request: HttpRequest): Process<HttpResponse> {
		const [path] = splitTarget(request.target);
		let response: HttpResponse;
		try {
			const isGuarded = this.requiresAuth && path.startsWith('/v2/');
			response = (isGuarded && (yield* this.checkAuth(request, path))) || handleRequest(this.server, request);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			response = errorResponse('UNKNOWN', `filesystem: ${error.path}: ${error.text.toLowerCase()}`);
		}
		if (['PUT', 'DELETE'].includes(request.method) && path.includes('/manifests/')) this.emitImages();
		const own = [...this.settings]
			.filter(([key]) => key.startsWith('http.headers.'))
			.map(([key, value]): Header => [
				canonicalHeader(key.slice('http.headers.'.length)),
				value.replace(/^\[|\]$|['"]/g, '')
			]);
		const more: Header[] =
			path === '/' ? [] : [['Docker-Distribution-Api-Version', 'registry/2.0'], ...(path === '/v2' ? [] : own)];
		const headers = [...response.headers, ...more].sort(([a], [b]) => (a < b ? -1 : 1));
		return { ...response, headers: [...headers, ['Date', httpDate(this.sys.machine.sim.wallMs)]] };
	}

	/**
	 * Checks Basic auth, and returns a 401 response on failure. The htpasswd file is read on every request, and only
	 * bcrypt hashes are accepted.
	 */
	private *checkAuth({ method, headers }: HttpRequest, path: string): Process<HttpResponse | undefined> {
		const { files, sim } = this.sys.machine;
		const credentials = basicCredentials(headers.get('authorization'));
		const lines = files.read(this.pathOf('auth.htpasswd.path')!).split('\n');
		const hash =
			credentials &&
			lines
				.find((line) => line.startsWith(`${credentials.user}:`))
				?.slice(credentials.user.length + 1)
				.trim();
		if (credentials && hash?.startsWith('$2') && verifyPassword(credentials.password, hash, sim.notes))
			return undefined;
		const realm = goQuote(this.settings.get('auth.htpasswd.realm')!);
		const why = credentials ? 'authentication failure' : 'invalid authorization credential';
		if (credentials)
			yield* this.log.write('error', `error authenticating user ${goQuote(credentials.user)}: ${why}`, {});
		yield* this.log.write(
			'warning',
			`error authorizing context: basic authentication challenge for realm ${realm}: ${why}`,
			{}
		);
		const name = routeOf(path)?.name;
		const actions = method === 'DELETE' ? ['delete'] : ['GET', 'HEAD'].includes(method) ? ['pull'] : ['pull', 'push'];
		const catalog = path === '/v2/_catalog' ? [{ Type: 'registry', Class: '', Name: 'catalog', Action: '*' }] : null;
		const detail = name ? actions.map((Action) => ({ Type: 'repository', Class: '', Name: name, Action })) : catalog;
		return errorResponse('UNAUTHORIZED', detail, [['Www-Authenticate', `Basic realm=${realm}`]]);
	}
}
