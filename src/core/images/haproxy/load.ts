import { isKeyOf, readCertificate, readPrivateKey } from '../../formats/tls/certificate.ts';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Certificate } from '../../formats/tls/tls.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { alert } from './alerts.ts';
import { ProxyConfig } from './config.ts';
import type { ProxySection } from './sections.ts';
import { Backend } from './servers.ts';

const FATAL = 'Fatal errors found in configuration.';

/** A validated configuration, with its backends and certificates. */
export interface LoadedConfig {
	config: ProxyConfig;
	backends: Backend[];
	/** Certificates by file name. */
	certificates: Map<string, Certificate>;
	hasWarnings: boolean;
}

/**
 * Reads the configuration files and resolves the servers' addresses. On failure, logs the errors and returns undefined.
 */
export function* load(sys: ContainerSys, paths: readonly string[]): Process<LoadedConfig | undefined> {
	const fail = function* (...lines: string[]): Process<undefined> {
		for (const line of lines) yield* alert(sys, 'ALERT', `config : ${line}`);
		return undefined;
	};
	const config = new ProxyConfig(sys.env);
	for (const given of paths) {
		try {
			for (const [file, text] of readConfigFiles(sys, given)) {
				config.read(text, file);
				if (config.errors.length > 0)
					return yield* fail(...config.errors, `Error(s) found in configuration file : ${file}`, FATAL);
			}
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			return yield* fail(`Cannot open configuration file/directory ${given} : ${error.text}`);
		}
	}
	const certificates = new Map<string, Certificate>();
	for (const [port, { file, place }] of config.sections.flatMap(({ tls }) => [...tls])) {
		const certificate = loadCertificate(sys, file);
		if (typeof certificate === 'string')
			return yield* fail(`parsing [${place}] : 'bind :${port}' : ${certificate}`, FATAL);
		certificates.set(file, certificate);
	}
	const untimed = config.sections.filter(lacksTimeouts);
	for (const section of untimed) yield* alert(sys, 'WARNING', `config : ${timeoutsWarning(section)}`);
	const broken = config.brokenReferences();
	if (broken.length > 0) return yield* fail(...broken, FATAL);
	const backends = config.sections.map((section) => new Backend(sys, section));
	const problems = [];
	for (const backend of backends) problems.push(...(yield* backend.resolveInitialAddresses()));
	for (const { level, text } of problems) yield* alert(sys, level, `config : ${text}`);
	if (problems.some(({ level }) => level === 'ALERT')) return yield* fail('Failed to initialize server(s) addr.');
	for (const what of config.unsupported) sys.machine.sim.notes.ignored(`HAProxy's ${what}`);
	return { config, backends, certificates, hasWarnings: untimed.length + problems.length > 0 };
}

/**
 * Reads a configuration file, or all .cfg files in a directory.
 * @throws FileError
 */
function readConfigFiles({ machine: { files }, cwd }: ContainerSys, given: string): [file: string, text: string][] {
	const path = absolutePath(cwd, given);
	const names = files.isDirectory(path)
		? files
				.list(path)
				.filter((name) => /^[^.].*\.cfg$/.test(name))
				.map((name) => `/${name}`)
		: [''];
	return names.map((name) => [given + name, files.read(path + name)]);
}

/**
 * Loads a certificate, whose private key must be in the same file or in FILE.key.
 * @returns the certificate, or an error message
 */
function loadCertificate({ machine: { files }, cwd }: ContainerSys, file: string): Certificate | string {
	const path = absolutePath(cwd, file);
	try {
		if (files.isDirectory(path)) return 'swarmlab does not simulate a directory of certificates';
		const text = files.read(path);
		const certificate = readCertificate(text);
		const key =
			readPrivateKey(text) ?? (files.exists(`${path}.key`) ? readPrivateKey(files.read(`${path}.key`)) : undefined);
		if (!certificate) return `unable to load certificate from file '${file}'.`;
		if (typeof key !== 'object') return `No Private Key found in '${file}.key'.`;
		return isKeyOf(key, certificate)
			? certificate
			: `inconsistencies between private key and certificate loaded '${file}'.`;
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return error.code === 'ENOENT'
			? `unable to stat SSL certificate from file '${file}' : ${error.text}.`
			: `cannot open the file '${file}'.`;
	}
}

function lacksTimeouts({ kind, timeouts, servers }: ProxySection): boolean {
	return (kind !== 'backend' && !timeouts.client) || (servers.length > 0 && !(timeouts.connect && timeouts.server));
}

function timeoutsWarning({ kind, name }: ProxySection): string {
	return `missing timeouts for ${kind === 'listen' ? 'proxy' : kind} '${name}'.
   | While not properly invalid, you will certainly encounter various problems
   | with such a configuration. To fix this, please ensure that all following
   | timeouts are set to a non-zero value: 'client', 'connect', 'server'.`;
}
