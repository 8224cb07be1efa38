import type { HealthConfig } from '../../api/wire/service.ts';
import type { ImageReference } from '../../engine/images/reference.ts';
import { type ImageLayer, type ImageSource, PATH } from '../../engine/images/source.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { ALPINE, DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import { unsimulated } from '../common/unsimulated.ts';
import { applicationOf } from '../table.ts';
import type { ImageFacts, RuntimeFacts } from './facts.ts';
import { interpreter, interpreterNames, isInterpreter } from './interpreter.ts';
import { isLauncher, launcher } from './launcher.ts';
import { genericServer, type MainProgram } from './server.ts';
import { TOOLS, LANGUAGE_TOOLS } from './tools.ts';

const SECOND_NS = 1_000_000_000;
/** Default unpacked image size by distribution, in MB, for images whose size isn't in facts.json. */
const DEFAULT_SIZE_MB = { none: 20, busybox: 25, alpine: 80, debian: 350, redhat: 400 } as const;
/**
 * Assumed ratio of unpacked to compressed image size. It ranges from 2.4 to 3.2 for images where both sizes are known.
 */
const COMPRESSION = 2.8;
/**
 * Compressed sizes, in MB, of language images' alpine and slim tags. facts.json only has the default tag's size, which
 * includes compilers.
 */
const SMALL_TAGS_MB: Readonly<Record<string, { alpine: number; slim?: number }>> = {
	golang: { alpine: 75 },
	node: { alpine: 55, slim: 80 },
	python: { alpine: 18, slim: 45 },
	ruby: { alpine: 45, slim: 75 }
};
const SHELLS = ['sh', 'bash'];

/**
 * The user accounts that each image adds to its distribution. Images not listed here get one account named after the
 * image.
 */
const ACCOUNTS: Readonly<Record<string, readonly string[]>> = {
	ghost: ['node:1000'],
	'jenkins/jenkins': ['jenkins:1000'],
	mariadb: ['mysql'],
	memcached: ['memcache'],
	mongo: ['mongodb'],
	'mongo-express': ['node:1000'],
	node: ['node:1000'],
	zookeeper: ['zookeeper:1000']
};

/** The fields that differ between versions of an image. */
export type ImageRelease = Pick<ImageSource, 'tags' | 'content' | 'createdMs'>;

/**
 * Builds an image from its entry in facts.json. If its application is simulated, the image gets that application's
 * programs.
 */
export function imageFromFacts(
	facts: ImageFacts,
	{ domain }: ImageReference,
	release: ImageRelease,
	version = release.content
): ImageSource {
	const tag = release.tags[0]!;
	const variant = facts.variants?.find(({ tags }) => new RegExp(tags).test(tag));
	const { tags: _, ...different } = variant ?? { tags: '' };
	const running: RuntimeFacts = { ...facts, ...different };
	const isAlpine = /alpine/.test(`${tag} ${release.content}`);
	const userland = isAlpine || facts.userland === 'alpine' ? 'busybox' : facts.userland;
	const command = { entrypoint: running.entrypoint ?? [], cmd: plainCommand(running.cmd ?? []) };
	const service: MainProgram = {
		name: mainProgram(facts, command.entrypoint, command.cmd),
		facts,
		running,
		tag,
		version
	};
	const programs = programsOf(service, command.entrypoint.filter(isLauncher));
	const image: ImageSource = {
		...(domain === 'docker.io' ? {} : { registry: domain }),
		name: domain === 'docker.io' ? facts.name : facts.name.slice(domain.length + 1),
		...release,
		platforms: PLATFORMS,
		layers: layersOf(facts, tag, isAlpine, release.content),
		config: {
			...(command.entrypoint.length > 0 ? { entrypoint: command.entrypoint } : {}),
			...(command.cmd.length > 0 ? { cmd: command.cmd } : {}),
			env: [PATH, ...Object.entries(running.env ?? {}).map(([name, value]) => `${name}=${value}`)],
			exposedPorts: running.ports ?? [],
			...(running.volumes ? { volumes: running.volumes } : {}),
			...(running.user === undefined ? {} : { user: running.user }),
			...(running.workdir === undefined ? {} : { workingDir: running.workdir }),
			...(running.stopSignal === undefined ? {} : { stopSignal: running.stopSignal }),
			...(running.healthcheck ? { healthcheck: healthOf(running.healthcheck) } : {})
		},
		programs,
		userland: userland === 'redhat' ? 'debian' : userland,
		accounts: ACCOUNTS[facts.like ?? facts.name] ?? [baseName(facts.like ?? facts.name)],
		...(userland === 'redhat' && { isRedHat: true }),
		also: TOOLS[facts.name] ?? (running.healthcheck && /^curl/.test(running.healthcheck.test) ? ['curl'] : [])
	};
	return applicationOf(facts)?.equip(image, service) ?? image;
}

/** Strips a leading `/bin/sh -c`, which has no visible effect when it only runs a single program. */
function plainCommand(cmd: readonly string[]): string[] {
	return cmd[0] === '/bin/sh' && cmd[1] === '-c' && cmd[2] !== undefined ? cmd[2].split(' ') : [...cmd];
}

/** Returns the name of the image's main program, skipping entrypoint scripts and inits. */
function mainProgram(facts: ImageFacts, entrypoint: readonly string[], cmd: readonly string[]): string {
	const own = entrypoint.find((word) => !word.startsWith('-') && !isLauncher(word));
	// If the command begins with an option or a file, it's an argument of the entrypoint script.
	const isArgument = cmd[0] === undefined || /^-|\.ya?ml$/.test(cmd[0]);
	const main = own ?? (isArgument ? (entrypoint.findLast(isLauncher) ?? '') : cmd[0]!);
	return baseName(main)
		.replace(/^(docker-)?entrypoint(\.sh)?$/, baseName(facts.name))
		.replace(/^dockerd-entrypoint\.sh$/, 'dockerd');
}

function programsOf(service: MainProgram, launchers: readonly string[]): Record<string, ContainerProgram> {
	const { name, facts, running } = service;
	const programs = unsimulated(LANGUAGE_TOOLS[facts.name] ?? '');
	if (isInterpreter(name, running) && !SHELLS.includes(name)) {
		for (const each of interpreterNames(name)) programs[each] = interpreter({ ...service, name: each });
	} else if (!SHELLS.includes(name)) programs[name] = genericServer(service);
	for (const word of launchers) programs[baseName(word)] = launcher(baseName(word), name);
	// Let the generic server handle the image's health check command, so that the check reports whether the server is
	// ready.
	const probe = baseName(running.healthcheck?.test.split(' ')[0] ?? '');
	if (probe !== '' && !['curl', 'wget'].includes(probe)) programs[probe] ??= genericServer(service);
	return programs;
}

function healthOf(check: NonNullable<RuntimeFacts['healthcheck']>): HealthConfig {
	const needsShell = /[|&;]/.test(check.test);
	return {
		Test: needsShell ? ['CMD-SHELL', check.test] : ['CMD', ...check.test.split(' ')],
		...(check.interval === undefined ? {} : { Interval: check.interval * SECOND_NS }),
		...(check.timeout === undefined ? {} : { Timeout: check.timeout * SECOND_NS }),
		...(check.startPeriod === undefined ? {} : { StartPeriod: check.startPeriod * SECOND_NS }),
		...(check.retries === undefined ? {} : { Retries: check.retries })
	};
}

function layersOf(facts: ImageFacts, tag: string, isAlpine: boolean, content: string): readonly ImageLayer[] {
	const usual = DEFAULT_SIZE_MB[isAlpine ? 'alpine' : facts.userland];
	const small = isAlpine
		? SMALL_TAGS_MB[facts.name]?.alpine
		: /slim/.test(tag)
			? SMALL_TAGS_MB[facts.name]?.slim
			: undefined;
	const given = facts.unpackedMbByTag?.[tag] ?? (small === undefined ? facts.unpackedMb : small * COMPRESSION);
	const unpacked = given ?? (facts.compressedMb === undefined ? usual : facts.compressedMb * COMPRESSION);
	const compressed = small ?? facts.compressedMb ?? unpacked / COMPRESSION;
	// An image whose default command is a shell is itself a distribution, so it gets no separate base layer.
	const isBase = SHELLS.includes(baseName(facts.cmd?.[0] ?? ''));
	const base = isAlpine || facts.userland === 'alpine' ? ALPINE : facts.userland === 'debian' ? DEBIAN : undefined;
	if (!base || isBase || unpacked <= base[1] || compressed <= base[0])
		return markLastLayer(layers([compressed, unpacked, `ADD rootfs of ${facts.name} / # buildkit`]), content);
	const rest = [compressed - base[0], unpacked - base[1], `RUN /bin/sh -c install ${facts.name} # buildkit`] as const;
	return markLastLayer(layers([...base], rest), content);
}

/** Marks the last layer with `content`, so that versions of an image share all their other layers. */
function markLastLayer(all: readonly ImageLayer[], content: string): ImageLayer[] {
	return all.map((layer, i) => (i === all.length - 1 ? { ...layer, content } : layer));
}

export function baseName(path: string): string {
	return path.slice(path.lastIndexOf('/') + 1);
}
