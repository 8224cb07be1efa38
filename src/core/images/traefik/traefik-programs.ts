import { self, Signal, sleep, type Process } from '../../sim/process.ts';
import { reason } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { forward } from '../common/proxy/forward.ts';
import { Challenges } from './acme/challenges.ts';
import { TraefikError, type StaticConfiguration } from './configuration.ts';
import type { Instance } from './instance.ts';
import { Log } from './log.ts';
import { Server } from './server.ts';
import { entryPointsOf, loadStatic, INTERNAL_ENTRY_POINT, portOf, type LoadedConfig } from './static-configuration.ts';
import { Version } from './version.ts';

const START_MS = 1000;
const MEMORY_BYTES = 30 << 20;
const PING_MS = 5000;

export function* runTraefik(sys: ContainerSys, versionText: string): Process {
	const version = new Version(versionText);
	const args = sys.argv.slice(1);
	const command = args[0]?.startsWith('-') === false ? args.shift()! : '';
	if (command === 'version') {
		yield* sys.stdout.write(`Version:      ${versionText}\nOS/Arch:      linux/amd64\n`);
		return 0;
	}
	if (args.includes('--help') || args.includes('-h')) {
		yield* sys.stderr.write("swarmlab does not simulate Traefik's help. Its commands are version and healthcheck.\n");
		return 1;
	}
	// Until Traefik has loaded its configuration, it logs JSON to stderr.
	const early = new Log(sys, version, { format: 'json', filePath: '/dev/stderr' });
	try {
		if (command !== '' && command !== 'healthcheck') throw new TraefikError(`command not found: ${command}`);
		const loaded = loadStatic(sys, args, version);
		if (!version.isV2 && loaded.configuration.providers?.docker?.swarmMode !== undefined) {
			early.add('error', swarmModeMessage(version), { loader: loaded.source });
			throw new TraefikError('incompatible deprecated install configuration option found');
		}
		return command === '' ? yield* serve(sys, version, loaded) : yield* checkHealth(sys, loaded.configuration);
	} catch (error) {
		if (!(error instanceof TraefikError)) throw error;
		return yield* fail(sys, version, early, error);
	}
}

function swarmModeMessage({ minor }: Version): string {
	return `Docker provider \`swarmMode\` option has been removed in v3, please use the Swarm Provider instead. For more information please read the migration guide: https://doc.traefik.io/traefik/v${minor}/migrate/v2-to-v3-details/#swarmmode`;
}

function* fail(sys: ContainerSys, version: Version, log: Log, { message }: TraefikError): Process {
	const error = `command traefik error: ${message}`;
	const date = new Date(sys.machine.sim.wallMs).toISOString().slice(0, 19).replace('T', ' ').replaceAll('-', '/');
	if (version.isV2) yield* sys.stderr.write(`${date} ${error}\n`);
	else yield* log.write('error', 'Command error', { error });
	return 1;
}

function* serve(sys: ContainerSys, version: Version, { configuration, source, path }: LoadedConfig): Process {
	const log = new Log(sys, version, configuration.log);
	const traefik: Instance = {
		sys,
		version,
		configuration,
		entryPoints: entryPointsOf(configuration),
		log,
		challenges: new Challenges(),
		isStopping: false
	};
	noteUnsimulatedValues(traefik);
	sys.useMemory(MEMORY_BYTES);
	const origin = { file: `file: ${path}`, args: 'flags.', env: 'environment variables.' }[source];
	if (version.isV2)
		yield* new Log(sys, version, { level: 'info' }).write('info', `Configuration loaded from ${origin}`);
	yield* log.write('info', `Traefik version ${version.text}`, version.isV2 ? {} : { version: version.text });
	yield* sleep(START_MS);
	const server = new Server(traefik, (yield* self()).scope);
	try {
		server.listen();
	} catch (error) {
		if (!(error instanceof TraefikError)) throw error;
		return yield* fail(sys, version, log, error);
	}
	server.startProviders();
	yield* log.flush();
	yield* sys.signal();
	try {
		yield* server.stop();
	} catch (error) {
		if (!(error instanceof Signal)) throw error;
	}
	return 0;
}

/** Warns about setting values that aren't simulated. The schema can only flag whole settings. */
function noteUnsimulatedValues({ sys, configuration: { accessLog, log } }: Instance): void {
	const { notes } = sys.machine.sim;
	if (accessLog && (accessLog.format ?? 'common') !== 'common')
		notes.ignored(`the format ${accessLog.format} of Traefik's access log`);
	if (/^(debug|trace)$/i.test(log?.level ?? ''))
		notes.show("Swarmlab's Traefik only has a few of the real one's debug lines.");
}

/**
 * Runs `traefik healthcheck`. The command can't see the server's flags, so ping must be enabled in a file, the
 * environment or its own flags.
 */
function* checkHealth(sys: ContainerSys, configuration: StaticConfiguration): Process {
	const report = function* (line: string, code = 1): Process {
		yield* sys.stdout.write(`${line}\n`);
		return code;
	};
	if (!configuration.ping) return yield* report('Error calling healthcheck: please enable `ping` to use health check');
	const name = configuration.ping.entryPoint ?? INTERNAL_ENTRY_POINT;
	const entryPoint = entryPointsOf(configuration)[name];
	if (!entryPoint) return yield* report(`Error calling healthcheck: ping: missing ${name} entry point`);
	const { address = '' } = entryPoint;
	const upstream = { address: '127.0.0.1', port: Number(portOf(entryPoint)), connectMs: PING_MS, answerMs: PING_MS };
	const response = yield* forward(sys, upstream, { method: 'HEAD', target: '/ping', headers: [['Host', address]] });
	const url = `http://${address}/ping`;
	if (typeof response === 'string') {
		const why =
			response === 'refused'
				? `dial tcp ${address}: connect: connection refused`
				: 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
		return yield* report(`Error calling healthcheck: Head "${url}": ${why}`);
	}
	return response.status === 200
		? yield* report(`OK: ${url}`, 0)
		: yield* report(`Bad healthcheck status: ${response.status} ${reason(response.status)}`);
}
