import type { HealthConfig } from '../../api/wire/service.ts';
import type { SignalName } from '../../sim/process.ts';
import { type ImageLayer, type ImageSource, PATH } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import { PLATFORMS } from '../common/layers.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './scripted-programs.ts';

const scriptedModule = new LazyModule<typeof Code>("the lesson's images");

/**
 * An image defined by a lesson's images.yaml (see docs/lessons/machines.md). It's plain data, so that it can be stored in
 * recordings. Its texts can use the placeholders `{container}`, `{version}` and `{path}`, and the names of its
 * settings, files and calls.
 * The image ID is a hash of this object, so any new field must be omitted unless the lesson sets it.
 */
export interface ScriptedImage {
	/** The repository name, such as 'example/web' or 'registry.example.com/team/web'. */
	name: string;
	/** The tags that point to this image. A different version of the image needs its own entry. */
	tags: string[];
	/** The unpacked size in MB. */
	sizeMb: number;
	/** The port to listen on, or 0 if the program doesn't listen. */
	port: number;
	/** How long the program takes to start listening, in ms. */
	startsMs: number;
	/**
	 * Lines printed to stdout at startup. If a server has a startup delay, the last line is printed once it's listening.
	 */
	log: string[];
	/** HTTP responses by path. The key '*' matches any other path. */
	replies: Record<string, ScriptedReply>;
	/** The access log line printed after each request, or '' to disable access logging. */
	access: string;
	/** Host names that must resolve at startup. Otherwise, the program prints `says` to stderr and exits with `code`. */
	needs?: { names: string[]; says: string; code: number };
	/** If set, the program prints `says` and exits with `code` after `afterMs`. */
	ends?: { afterMs: number; says: string; code: number };
	/** Exit code on SIGTERM. */
	stops: number;
	health?: HealthConfig;
	settings?: ScriptedSetting[];
	files?: ScriptedFile[];
	calls?: ScriptedCall[];
	memory?: { startMb: number; minuteMb: number; requestMb: number };
	/** Graceful shutdown settings. If omitted, the program exits immediately on SIGTERM or SIGINT. */
	stopping?: { signals: SignalName[]; takesMs: number; finishesRequests: boolean; says: string };
}

export interface ScriptedReply {
	status: number;
	type: string;
	body: string;
	takesMs?: number;
}

/**
 * A value that the program reads from the environment, a file or the network. Its texts can refer to the value as
 * `{name}`.
 */
export interface ScriptedInput {
	name: string;
	/** The value to use if the input is unavailable. An input without a default is required. */
	default?: string;
	/** The message printed to stderr if a required input is unavailable. It can contain `{name}` and `{error}`. */
	says: string;
	/** The exit code if a required input is unavailable at startup. */
	code: number;
}

/** An input read from an environment variable. */
export interface ScriptedSetting extends ScriptedInput {
	/** True if the value can also be read from the file named by NAME_FILE. */
	hasFileForm: boolean;
}

/** An input that is read either once at startup or on every request. */
export interface RepeatableInput extends ScriptedInput {
	when: 'start' | 'request';
	/** If set, the input is only read for these request paths, which are keys of `replies`. */
	paths?: string[];
	/** The response to send if a required input is unavailable. */
	fails: ScriptedReply;
}

export interface ScriptedFile extends RepeatableInput {
	path: string;
}

export interface ScriptedCall extends RepeatableInput {
	/**
	 * The URL to request, such as 'http://api:8080/prices'. A bare address such as 'db:5432' only tests the connection.
	 */
	to: string;
	timeoutMs: number;
	/** The maximum number of attempts, or 0 to retry forever. */
	tries: number;
	everyMs: number;
}

const PROGRAM = 'app';

/** Builds a pullable image from a lesson's image definition. */
export function scriptedImage(image: ScriptedImage, createdMs: number): ImageSource {
	const unpacked = Math.round(image.sizeMb * 1_000_000);
	const program = lazyProgram(
		{ name: PROGRAM, handles: image.stopping?.signals ?? ['SIGTERM', 'SIGINT'] },
		scriptedModule,
		(code, sys) => code.runScripted(image, sys)
	);
	return {
		name: image.name,
		tags: image.tags,
		content: JSON.stringify(image),
		createdMs,
		// Released lessons and their recordings depend on this timing. The drill's stand-ins imitate real images instead.
		hasSteadyChecks: !image.name.startsWith('stand-in/'),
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
		// Include curl, so that health checks can use it.
		also: ['curl']
	};
}

/** The base layer shared by all lesson-defined images. */
const BASE: ImageLayer = { compressed: 3_600_000, unpacked: 8_300_000, createdBy: 'ADD rootfs.tar / # buildkit' };

function layersOf(unpacked: number): ImageLayer[] {
	const hasBase = unpacked > BASE.unpacked;
	const own = hasBase ? unpacked - BASE.unpacked : unpacked;
	const app = { compressed: Math.round(own * 0.4), unpacked: own, createdBy: 'COPY app /app # buildkit' };
	return hasBase ? [BASE, app] : [app];
}

export const SCRIPTED: Application<typeof Code> = { code: scriptedModule };
