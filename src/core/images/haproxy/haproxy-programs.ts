import { isOlder } from '../../era/api-version.ts';
import { isIpAddress } from '../../sim/net/ip-address.ts';
import { self, Signal, type Proc, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import { OpenRequests } from '../common/open-requests.ts';
import { alert } from './alerts.ts';
import { defaultResolvers } from './config.ts';
import { Frontend } from './frontend.ts';
import { load, type LoadedConfig } from './load.ts';

/** HAProxy's exit code after SIGTERM (128 + 15). */
const SIGTERM_EXIT_CODE = 143;
const MEMORY_BYTES = 12 << 20;
const FLAGS = ['-c', '-V', '-q', '-W', '-Ws', '-db', '-d', '-f', '--'];

/** Runs the `haproxy` command. */
export function* runHaproxy(sys: ContainerSys): Process {
	const args = sys.argv.slice(1);
	const version = sys.env.get('HAPROXY_VERSION') ?? '3.1.7';
	if (args.includes('-v') || args.includes('-vv')) {
		yield* sys.stdout.write(
			`${isOlder(version, '2.4') ? 'HA-Proxy' : 'HAProxy'} version ${version} - https://haproxy.org/\n`
		);
		if (args.includes('-vv'))
			sys.machine.sim.notes.show("Swarmlab's HAProxy isn't compiled, so haproxy -vv has no options to show.");
		return 0;
	}
	const paths = args.filter((_, at) => args[at - 1] === '-f' || args.slice(0, at).includes('--'));
	if (paths.length === 0) {
		yield* sys.stderr.write(
			"swarmlab does not simulate HAProxy's help. Name a configuration file with -f, and add -c to only check it.\n"
		);
		return 1;
	}
	for (const flag of args.filter((arg) => arg.startsWith('-') && !FLAGS.includes(arg)))
		sys.machine.sim.notes.ignored(`HAProxy's option ${flag}`);
	const loaded = yield* load(sys, paths);
	if (!loaded) return 1;
	const hasListener = loaded.config.sections.some(({ binds }) => binds.length > 0);
	if (args.includes('-c')) {
		const print = (line: string): Process<void> => sys.stdout.write(args.includes('-q') ? '' : `${line}\n`);
		if (loaded.hasWarnings) yield* print('Warnings were found.');
		if (!hasListener) yield* print('Configuration file has no error but will not start (no listener) => exit(2).');
		else if (isOlder(version, '2.9') || args.includes('-V')) yield* print('Configuration file is valid');
		return hasListener ? 0 : 2;
	}
	if (hasListener) return yield* serve(sys, loaded, paths);
	yield* alert(sys, 'ALERT', `config : No enabled listener found (check for 'bind' directives) ! Exiting.`);
	return 2;
}

function* serve(sys: ContainerSys, first: LoadedConfig, paths: readonly string[]): Process {
	const { scope } = yield* self();
	const worker = new Worker(sys, scope);
	sys.useMemory(MEMORY_BYTES);
	if (!(yield* worker.start(first))) return 1;
	for (;;) {
		try {
			const signal = yield* sys.signal();
			if (signal === 'SIGTERM' || signal === 'SIGINT') return signal === 'SIGTERM' ? SIGTERM_EXIT_CODE : 0;
			if (signal === 'SIGUSR1') {
				yield* alert(sys, 'WARNING', 'Exiting Master process...');
				worker.stop();
				if (!worker.requests.isIdle) yield* worker.requests.drain();
				yield* alert(sys, 'WARNING', 'All workers exited. Exiting... (0)');
				return 0;
			}
			// Reload the configuration. If the new files are invalid, keep using the old configuration.
			yield* alert(sys, 'NOTICE', 'Reloading HAProxy');
			const loaded = yield* load(sys, paths);
			if (loaded) yield* worker.start(loaded);
			else yield* alert(sys, 'WARNING', 'Loading failure!');
		} catch (error) {
			if (!(error instanceof Signal)) throw error;
			if (error.signal === 'SIGTERM') return SIGTERM_EXIT_CODE;
		}
	}
}

/** Runs the listeners, health checks and DNS lookups of the current configuration. */
class Worker {
	readonly requests = new OpenRequests();
	private readonly closers: (() => void)[] = [];
	private readonly watchers: Proc[] = [];
	private pid = 8;

	constructor(
		private readonly sys: ContainerSys,
		private readonly scope: Scope
	) {}

	/** Starts serving a configuration, replacing the previous one. Returns false if a port can't be bound. */
	*start({ config, backends, certificates }: LoadedConfig): Process<boolean> {
		const { sys } = this;
		this.stop();
		for (const section of config.sections) {
			for (const port of section.binds) {
				const certificate = certificates.get(section.tls.get(port)?.file ?? '');
				const frontend = new Frontend(sys, config, backends, this.requests, section, port, certificate);
				try {
					this.closers.push(sys.listen(port, (connection) => frontend.serve(connection)));
				} catch (error) {
					if (!(error instanceof ListenError)) throw error;
					const file = section.place.replace(/:\d+$/, '');
					yield* alert(
						sys,
						'ALERT',
						`Binding [${file}] for proxy ${section.name}: cannot bind socket (${error.text}) [0.0.0.0:${port}]`
					);
					return false;
				}
			}
		}
		yield* alert(sys, 'NOTICE', `New worker (${this.pid++}) forked`);
		yield* alert(sys, 'NOTICE', 'Loading success.');
		for (const backend of backends) {
			const followed = new Set<string>();
			for (const server of backend.servers) {
				const { host, resolvers, checkMs } = server;
				if (checkMs !== undefined) this.spawn(backend.runHealthChecks(server, checkMs));
				if (resolvers === undefined || isIpAddress(host) || followed.has(`${resolvers} ${host}`)) continue;
				followed.add(`${resolvers} ${host}`);
				this.spawn(backend.runResolver(host, resolvers, config.resolvers.get(resolvers) ?? defaultResolvers()));
			}
		}
		return true;
	}

	/** Stops listening and stops the health checks. Open connections aren't closed. */
	stop(): void {
		for (const close of this.closers.splice(0)) close();
		for (const watcher of this.watchers.splice(0)) watcher.kill('SIGKILL');
	}

	private spawn(process: Process): void {
		this.watchers.push(this.scope.spawn(process, { name: 'check' }));
	}
}
