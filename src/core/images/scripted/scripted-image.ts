import type { HealthConfig } from '../../api/wire/service.ts';
import type { SignalName } from '../../sim/process.ts';
import { type ImageLayer, type ImageSource, PATH } from '../../engine/images/source.ts';
import { lateProgram } from '../../engine/runtime/late-program.ts';
import { PLATFORMS } from '../common/layers.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './scripted-programs.ts';

const scriptedCode = new LazyModule<typeof Code>("the lesson's images");

/**
 * An image as a lesson's table describes it (docs/lessons/images.md): what it answers, says and does, without code. Plain
 * data, so that it travels in recordings. Texts may hold `{container}`, `{version}`, `{path}` and the names of its settings,
 * files and calls. The image's ID is made from this data, so a new field must be missing where the author hasn't used it.
 */
export interface ScriptedImage {
	/** As it is pulled: 'example/web', 'registry.example.com/team/web' */
	name: string;
	/** All mean the same content; two versions of an image are two entries. */
	tags: string[];
	/** Megabytes, unpacked. */
	sizeMb: number;
	/** 0: it listens nowhere. */
	port: number;
	/** From the start of the program until it listens. */
	startsMs: number;
	/** Lines on standard output at the start; the last one of a server that takes its time, once it listens. */
	log: string[];
	/** Path → what is answered; '*' for any other path. */
	replies: Record<string, ScriptedReply>;
	/** A line on standard output after each request, '' for none. */
	access: string;
	/** Names that must resolve when the program starts; else it says `says` on standard error and ends with `code`. */
	needs?: { names: string[]; says: string; code: number };
	/** Ends by itself after this long. */
	ends?: { afterMs: number; says: string; code: number };
	/** Exit code on SIGTERM. */
	stops: number;
	health?: HealthConfig;
	settings?: ScriptedSetting[];
	files?: ScriptedFile[];
	calls?: ScriptedCall[];
	memory?: { startMb: number; minuteMb: number; requestMb: number };
	/** Without it, SIGTERM and SIGINT end it at once. */
	stopping?: { signals: SignalName[]; takesMs: number; finishesRequests: boolean; says: string };
}

export interface ScriptedReply {
	status: number;
	type: string;
	body: string;
	takesMs?: number;
}

/** Something that the program reads or asks for, and whose value its texts can use as `{name}`. */
export interface ScriptedInput {
	name: string;
	/** The value if there's none. Without a default, it's required. */
	default?: string;
	/** On standard error if it's required and missing. Can hold `{name}` and `{error}`. */
	says: string;
	/** The exit code if that happens at the start. */
	code: number;
}

/** An environment variable. */
export interface ScriptedSetting extends ScriptedInput {
	/** NAME_FILE can name a file with the value. */
	hasFileForm: boolean;
}

/** An input that's either got once at the start, or again for each request. */
export interface RepeatableInput extends ScriptedInput {
	when: 'start' | 'request';
	/** Only for requests with these keys of `replies`. */
	paths?: string[];
	/** The reply if it's required and missing. */
	fails: ScriptedReply;
}

export interface ScriptedFile extends RepeatableInput {
	path: string;
}

export interface ScriptedCall extends RepeatableInput {
	/** 'http://api:8080/prices', or 'db:5432' for a connection without a request. */
	to: string;
	timeoutMs: number;
	/** 0: it never gives up. */
	tries: number;
	everyMs: number;
}

const PROGRAM = 'app';

/** The image for the registry. */
export function scriptedImage(image: ScriptedImage, createdMs: number): ImageSource {
	const unpacked = Math.round(image.sizeMb * 1_000_000);
	const program = lateProgram(
		{ name: PROGRAM, handles: image.stopping?.signals ?? ['SIGTERM', 'SIGINT'] },
		scriptedCode,
		(code, world) => code.runScripted(image, world)
	);
	return {
		name: image.name,
		tags: image.tags,
		content: JSON.stringify(image),
		createdMs,
		platforms: PLATFORMS,
		layers: layersOf(unpacked),
		config: {
			cmd: [PROGRAM],
			env: [PATH],
			...(image.port > 0 ? { exposedPorts: [`${image.port}/tcp`] } : {}),
			...(image.health ? { healthcheck: image.health } : {})
		},
		programs: { [PROGRAM]: program },
		userland: 'busybox',
		// What a health check is written with.
		also: ['curl']
	};
}

/** All such images, and so all versions of one, are built on the same base. */
const BASE: ImageLayer = { compressed: 3_600_000, unpacked: 8_300_000, createdBy: 'ADD rootfs.tar / # buildkit' };

function layersOf(unpacked: number): ImageLayer[] {
	const hasBase = unpacked > BASE.unpacked;
	const own = hasBase ? unpacked - BASE.unpacked : unpacked;
	const app = { compressed: Math.round(own * 0.4), unpacked: own, createdBy: 'COPY app /app # buildkit' };
	return hasBase ? [BASE, app] : [app];
}

export const SCRIPTED: Application<typeof Code> = { code: scriptedCode };
