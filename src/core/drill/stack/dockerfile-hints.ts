import { ApiError } from '../../api/error.ts';
import type { ContainerConfig } from '../../api/wire/container.ts';
import type { HealthConfig } from '../../api/wire/service.ts';
import { goString } from '../../docker/compose/values.ts';
import { isMap, type Yaml } from '../../docker/compose/yaml/read.ts';
import { parseDockerfile, type Dockerfile, type Instruction } from '../../engine/build/dockerfile.ts';
import { completeConfig } from '../../engine/images/content.ts';
import { applyChange } from '../../engine/images/dockerfile-change.ts';
import { expand, variablesOf, splitWords, type Variables } from '../../engine/images/dockerfile-words.ts';
import { DEFAULT_ERA } from '../../era/era.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Hints } from './hints.ts';
import { traitsOf } from './image-traits.ts';
import type { DrillInput } from '../input.ts';
import { valueAt } from './parsed-sources.ts';

/**
 * Reads hints from the `HEALTHCHECK`, `EXPOSE` and `VOLUME` instructions of a service's Dockerfile. Returns no hints if
 * the file is missing or invalid; the report then lists the image as unknown.
 */
export function dockerfileHints(build: Yaml, request: DrillInput): Hints {
	const setting = (key: string, otherwise: string): string => {
		const value = valueAt(build, [key]);
		return typeof value === 'string' && value !== '' ? value : otherwise;
	};
	const context = typeof build === 'string' ? build : setting('context', '.');
	if (/^(\w+:\/\/|git@)/.test(context)) return {};
	const name = setting('dockerfile', 'Dockerfile');
	const text = request.read(name.startsWith('/') ? name : `${context.replace(/\/$/, '')}/${name}`);
	const dockerfile = text && unlessRefused(() => parseDockerfile(text, { isBuildKit: true, isNew: true }));
	if (!dockerfile) return {};
	const images = imagesOf(dockerfile, argsOf(valueAt(build, ['args'])));
	const target = setting('target', '').toLowerCase();
	const image = target === '' ? images.at(-1) : images.find(({ stage }) => stage === target);
	return image ? hintsOf(image) : {};
}

interface Image {
	stage: string;
	/** The registry image that this build stage is ultimately based on. */
	base: string;
	config: ContainerConfig;
	args: Map<string, string>;
}

function imagesOf({ args: first, stages }: Dockerfile, given: Variables): Image[] {
	const globals = new Map<string, string>();
	const declare = ({ rest }: Instruction, args: Map<string, string>, variables: Variables): void => {
		for (const word of splitWords(rest)) {
			const [name = '', own] = word.split(/=(.*)/s);
			const value =
				given.get(name) ?? (own === undefined ? globals.get(name) : unlessRefused(() => expand(own, variables)));
			if (value !== undefined) args.set(name, value);
		}
	};
	for (const instruction of first) declare(instruction, globals, globals);
	const images: Image[] = [];
	for (const stage of stages) {
		const base = unlessRefused(() => expand(stage.base, globals)) || stage.base;
		const parent = images.find((image) => image.stage === base.toLowerCase());
		const config = { ...(parent?.config ?? completeConfig({})) };
		const args = new Map(parent?.args);
		for (const instruction of stage.instructions) {
			const { name, rest } = instruction;
			const variables = new Map([...args, ...variablesOf(config.Env)]);
			if (name === 'ARG') declare(instruction, args, variables);
			// Skip instructions that fail. They may use a variable of the base image, which isn't available here.
			if (['ENV', 'EXPOSE', 'HEALTHCHECK', 'VOLUME'].includes(name))
				unlessRefused(() => applyChange({ config, era: DEFAULT_ERA, name, rest, variables, cmdIsSet: false }));
		}
		images.push({ stage: stage.name, base: parent?.base ?? base, config, args });
	}
	return images;
}

function hintsOf({ base, config: { Healthcheck, ExposedPorts, Volumes } }: Image): Hints {
	const ports = Object.keys(ExposedPorts ?? {}).flatMap((port) => (port.endsWith('/tcp') ? parseInt(port, 10) : []));
	const volumes = Object.keys(Volumes ?? {}).filter((path) => path.startsWith('/'));
	// Docker's official images have no health checks, but any other base image might define one.
	const inheritsNoCheck = base === 'scratch' || (!base.includes('/') && traitsOf(base).knows !== 'nothing');
	return {
		...(Healthcheck ? { healthcheck: checkOf(Healthcheck) } : inheritsNoCheck && { healthcheck: false }),
		...(ports.length > 0 && { ports: ports.sort((a, b) => a - b) }),
		...(volumes.length > 0 && { volumes: volumes.map((path) => absolutePath('/', path)) })
	};
}

function checkOf({ Test, Interval, Timeout, StartPeriod, Retries }: HealthConfig): NonNullable<Hints['healthcheck']> {
	if (!Test || Test[0] === 'NONE') return false;
	return {
		test: [...Test],
		...(Interval && { interval: Interval }),
		...(Timeout && { timeout: Timeout }),
		...(StartPeriod && { start_period: StartPeriod }),
		...(Retries && { retries: Retries })
	};
}

function argsOf(args: Yaml | undefined): Variables {
	const pairs = isMap(args)
		? Object.entries(args).map(([name, value]) => (value === null ? name : `${name}=${goString(value)}`))
		: [args].flat();
	return variablesOf(pairs.filter((pair): pair is string => typeof pair === 'string' && pair.includes('=')));
}

function unlessRefused<T>(read: () => T): T | undefined {
	try {
		return read();
	} catch (error) {
		if (error instanceof ApiError) return undefined;
		throw error;
	}
}
