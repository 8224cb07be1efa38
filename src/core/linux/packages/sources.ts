import { LISTS } from '../../programs/packages/apt.ts';
import { connectToMirror } from '../../programs/packages/mirror.ts';
import type { Files } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { pathsIn, textAt } from '../systemd/settings-files.ts';
import { trustsDocker } from './keys.ts';

export const SOURCES = '/etc/apt/sources.list.d';
/** Marker file that exists once `apt-get update` has fetched Docker's repository. */
export const DOCKER_LIST = `${LISTS}/download.docker.com_Packages`;

export interface Release {
	id: string;
	version: string;
	codename: string;
}

interface Source {
	uri: string;
	suite: string;
	components: readonly string[];
	signedBy: string | undefined;
	/** True for Docker's repository and its mirrors. */
	isDockers: boolean;
}

const SUITES: Readonly<Record<string, RegExp>> = {
	debian: /^(jessie|stretch|buster|bullseye|bookworm|trixie)$/,
	raspbian: /^(jessie|stretch|buster|bullseye|bookworm)$/,
	ubuntu: /^(xenial|bionic|focal|jammy|noble|oracular|plucky)$/
};

/** Parses an operating system name such as 'Debian GNU/Linux 12 (bookworm)'. */
export function releaseOf(system: string): Release {
	const version = /\d+(\.\d+)?/.exec(system)?.[0] ?? '';
	const codename = /\((\w+)\)/.exec(system)?.[1] ?? (version === '16.04' ? 'xenial' : 'focal');
	return { id: system.split(' ')[0]!.toLowerCase(), version, codename };
}

/** Reads apt's sources in both the one-line and deb822 formats of sources.list(5). */
export function readSources(files: Files): { sources: Source[]; error?: string } {
	const sources: Source[] = [];
	const add = (uri: string, suite: string, components: string[], signedBy: string | undefined): void => {
		const isDockers = /^https?:\/\/(download\.docker\.com|.+\/docker-ce)\/linux\//.test(uri);
		sources.push({ uri: uri.replace(/\/$/, ''), suite, components, signedBy, isDockers });
	};
	for (const path of ['/etc/apt/sources.list', ...pathsIn(files, SOURCES, '.list')]) {
		for (const [i, line] of (textAt(files, path) ?? '').split('\n').entries()) {
			const [type, uri, suite, ...components] = line.replace(/#.*|\[[^[\]]*\]/g, '').match(/\S+/g) ?? [];
			if (type === undefined || type === 'deb-src') continue;
			if (type !== 'deb')
				return { sources, error: `Type '${type}' is not known on line ${i + 1} in source list ${path}` };
			const lacks = missingField(uri, suite, components);
			if (lacks) return { sources, error: `Malformed entry ${i + 1} in list file ${path} (${lacks})` };
			add(uri!, suite!, components, /signed-by=([^\s\]]+)/.exec(line)?.[1]);
		}
	}
	for (const path of pathsIn(files, SOURCES, '.sources')) {
		for (const [i, stanza] of (textAt(files, path) ?? '').split(/\n\r?\n/).entries()) {
			const field = (name: string): string[] =>
				new RegExp(`^${name}:(.*)`, 'im').exec(stanza)?.[1]!.match(/\S+/g) ?? [];
			if (!field('Types').includes('deb') || field('Enabled')[0] === 'no') continue;
			const lacks = missingField(field('URIs')[0], field('Suites')[0], field('Components'));
			if (lacks) return { sources, error: `Malformed entry ${i + 1} in sources file ${path} (${lacks})` };
			add(field('URIs')[0]!, field('Suites')[0]!, field('Components'), field('Signed-By')[0]);
		}
	}
	return { sources };
}

function missingField(
	uri: string | undefined,
	suite: string | undefined,
	components: readonly string[]
): string | undefined {
	if (uri === undefined) return 'URI';
	if (!uri.includes(':')) return 'URI parse';
	if (suite === undefined) return 'Suite';
	return components.length === 0 && !suite.endsWith('/') ? 'Component' : undefined;
}

/**
 * Fetches the package lists of third-party repositories for `apt-get update`.
 * @param first the number of the first `Get:` or `Hit:` line
 */
export function* fetchLists(
	sys: Sys,
	release: Release,
	first: number
): Process<{ lines: string[]; warnings: string[] }> {
	const { files, sim } = sys.machine;
	const lines: string[] = [];
	const warnings: string[] = [];
	const wasKnown = files.exists(DOCKER_LIST);
	let isKnown = false;
	let number = first;
	const sources = new Map(readSources(files).sources.map((source) => [`${source.uri} ${source.suite}`, source]));
	for (const [title, { uri, suite, components, signedBy, isDockers }] of sources) {
		if (!isDockers) {
			if (!uri.includes('.debian.org/')) sim.notes.ignored(`the package repository ${uri}`);
			continue;
		}
		const host = uri.split('/')[2]!;
		const failure = yield* connectToMirror(sys, host, 443);
		if (failure !== undefined) {
			const why =
				typeof failure === 'string'
					? `Could not resolve '${host}'`
					: `Could not connect to ${host}:443. - connect (${failure.error})`;
			lines.push(`Err:${number++} ${title} InRelease`, `  ${why}`);
			warnings.push(
				`W: Failed to fetch ${uri}/dists/${suite}/InRelease  ${why}`,
				'W: Some index files failed to download. They have been ignored, or old ones used instead.'
			);
			isKnown ||= wasKnown;
		} else if (!Object.entries(SUITES).some(([id, suites]) => uri.endsWith(`/linux/${id}`) && suites.test(suite))) {
			lines.push(`Ign:${number++} ${title} InRelease`, `Err:${number++} ${title} Release`, '  404  Not Found');
			warnings.push(`E: The repository '${title} Release' does not have a Release file.`);
			sim.notes.show(
				`Swarmlab's machines need this repository for Docker: https://download.docker.com/linux/${release.id} ${release.codename} stable`
			);
		} else if (!trustsDocker(files, signedBy)) {
			const why =
				"The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 7EA0A9C3F273FCD8";
			lines.push(`Get:${number} ${title} InRelease [47.0 kB]`, `Err:${number++} ${title} InRelease`, `  ${why}`);
			warnings.push(
				`W: GPG error: ${title} InRelease: ${why}`,
				`E: The repository '${title} InRelease' is not signed.`
			);
		} else {
			lines.push(wasKnown ? `Hit:${number++} ${title} InRelease` : `Get:${number++} ${title} InRelease [47.0 kB]`);
			for (const other of components)
				if (other !== 'stable') sim.notes.ignored(`the package repository ${uri}/${other}`);
			if (!components.includes('stable')) continue;
			if (!wasKnown) lines.push(`Get:${number++} ${title}/stable amd64 Packages [41.6 kB]`);
			isKnown = true;
		}
	}
	files.mkdir(LISTS, { parents: true });
	if (isKnown) files.write(DOCKER_LIST, '');
	else if (files.exists(DOCKER_LIST)) files.unlink(DOCKER_LIST);
	return { lines, warnings };
}
