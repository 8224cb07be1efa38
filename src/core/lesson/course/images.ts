import type { ScriptedImage } from '../../world/cluster-shape.ts';
import { YamlNode } from '../yaml/yaml-node.ts';
import { readInputs, readReply } from './image-inputs.ts';

/** The settings of an image; docs/lessons/machines.md explains them. */
export const IMAGE_KEYS = [
	'size',
	'port',
	'starts',
	'log',
	'replies',
	'access',
	'needs',
	'ends',
	'stops',
	'health',
	'settings',
	'files',
	'calls',
	'memory'
] as const;
const NEEDS_KEYS = ['names', 'says', 'code'];
const ENDS_KEYS = ['after', 'says', 'code'];
const HEALTH_KEYS = ['command', 'interval', 'timeout', 'retries', 'start'];
const MEMORY_KEYS = ['start', 'minute', 'request'];
const STOPS_KEYS = ['code', 'signals', 'takes', 'finishes', 'says'];
const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGWINCH'] as const;
const NANOSECONDS = 1_000_000;
const MEMORY_MB_MAX = 1_000_000;

/**
 * Parses images.yaml, which maps `name:tag` to a simulated image's behaviour. Several tags are written as
 * `example/web:v1,latest`.
 * @throws LessonError if the file is invalid
 */
export function parseImages(text: string, file: string): ScriptedImage[] {
	return readImages(YamlNode.parse(text, file));
}

export function readImages(images: YamlNode): ScriptedImage[] {
	return images.entries().map(([key, image]) => readImage(key, image));
}

/** Parses one image. Don't reorder the returned fields, because the image ID depends on their order. */
function readImage(key: string, image: YamlNode): ScriptedImage {
	const match = /^([^\s:]+(?::\d+\/[^\s:]+)?):([\w.-]+(?:,[\w.-]+)*)$/.exec(key);
	if (!match)
		return image.fail(
			`\`${key}\` isn't an image with a tag. Write \`example/web:v1\`, or \`example/web:v1,latest\` for two tags.`
		);
	if (image.isGiven) image.map(IMAGE_KEYS);
	const needs = image.get('needs');
	const ends = image.get('ends');
	const health = image.get('health');
	const memory = image.get('memory');
	const stops = image.get('stops', 0);
	return {
		name: match[1]!,
		tags: match[2]!.split(','),
		sizeMb: image.get('size', 20).number(),
		port: image.get('port', 0).number(),
		startsMs: image.get('starts', '0s').duration(),
		log: image.get('log', []).strings(),
		replies: readReplies(image.get('replies')),
		access: image.get('access', '').string(),
		stops: stops.shorthandFor('code').get('code', 0).number(),
		...(needs.isGiven && { needs: readNeeds(needs.map(NEEDS_KEYS)) }),
		...(ends.isGiven && { ends: readEnds(ends.map(ENDS_KEYS)) }),
		...(health.isGiven && { health: readHealth(health.map(HEALTH_KEYS)) }),
		...readInputs(image),
		...(memory.isGiven && { memory: readMemory(memory.shorthandFor('start').map(MEMORY_KEYS)) }),
		...(stops.isMap && { stopping: readStopping(stops.map(STOPS_KEYS)) })
	};
}

type Part<Key extends keyof ScriptedImage> = NonNullable<ScriptedImage[Key]>;

function readReplies(replies: YamlNode): Part<'replies'> {
	return Object.fromEntries(
		replies.entries().map(([path, reply]) => {
			if (path !== '*' && !path.startsWith('/'))
				reply.fail(`\`${path}\` isn't a path. Write one that starts with /, or "*" for all other paths.`);
			return [path, readReply(reply, 200)];
		})
	);
}

function readNeeds(needs: YamlNode): Part<'needs'> {
	return {
		names: needs.get('names', []).strings(),
		says: needs.get('says', '{name} is not known').string(),
		code: needs.get('code', 1).number()
	};
}

function readEnds(ends: YamlNode): Part<'ends'> {
	return {
		afterMs: ends.get('after', '0s').duration(),
		says: ends.get('says', '').string(),
		code: ends.get('code', 0).number()
	};
}

function readHealth(health: YamlNode): Part<'health'> {
	return {
		Test: ['CMD-SHELL', health.get('command', 'true').string()],
		Interval: health.get('interval', '5s').duration() * NANOSECONDS,
		Timeout: health.get('timeout', '3s').duration() * NANOSECONDS,
		Retries: health.get('retries', 3).number(),
		StartPeriod: health.get('start', '0s').duration() * NANOSECONDS
	};
}

function readMemory(memory: YamlNode): Part<'memory'> {
	const megabytes = (key: string): number => {
		const entry = memory.get(key, 0);
		return typeof entry.value === 'number' && entry.value >= 0 && entry.value <= MEMORY_MB_MAX
			? entry.value
			: entry.fail(`this must be a number of megabytes from 0 to ${MEMORY_MB_MAX}, without a unit.`);
	};
	return { startMb: megabytes('start'), minuteMb: megabytes('minute'), requestMb: megabytes('request') };
}

function readStopping(stops: YamlNode): Part<'stopping'> {
	return {
		signals: stops
			.get('signals', ['SIGTERM', 'SIGINT'])
			.items()
			.map((signal) => signal.oneOf('a signal that an image can handle', SIGNALS)),
		takesMs: stops.get('takes', '0s').duration(),
		finishesRequests: stops.get('finishes', false).boolean(),
		says: stops.get('says', '').string()
	};
}
