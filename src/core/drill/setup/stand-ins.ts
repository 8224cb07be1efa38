import type { YamlMap } from '../../docker/compose/yaml/read.ts';
import { PATH } from '../../engine/images/source.ts';
import type { ScriptedImage } from '../../world/cluster-shape.ts';
import { checkOf, mapAt, type Service } from '../stack/services.ts';

const JOB_MS = 2000;
/**
 * Matches health checks that always succeed. Checks for a file aren't included, because the program may be what creates
 * it.
 */
const ALWAYS_PASSES = /^(true|exit 0|echo|\/bin\/true)\b[^|&;>]*(\|\| exit 1)?$|\|\| (true|exit 0)$/;

/**
 * Creates a stand-in for an image that Swarmlab can't run. The stand-in waits for the startup time, and then responds
 * to every request.
 * @param written the service's YAML, which is modified to use the stand-in
 */
export function standIn(service: Service, port: number, written: YamlMap): ScriptedImage {
	const name = `stand-in/${
		service.name
			.toLowerCase()
			.replace(/[^a-z0-9]+/g, '-')
			.replace(/^-|-$/g, '') || 'app'
	}`;
	const tag = `port-${port}`;
	written['image'] = `${name}:${tag}`;
	for (const key of ['command', 'entrypoint', 'user', 'working_dir', 'stop_signal']) delete written[key];
	// The service's PATH is meant for its real image, and may not lead to the stand-in's program.
	if (service.config.environment?.has('PATH')) {
		const given = written['environment'];
		if (Array.isArray(given))
			written['environment'] = [...given.filter((one) => typeof one !== 'string' || !one.startsWith('PATH=')), PATH];
		else mapAt(written, 'environment')['PATH'] = PATH.slice('PATH='.length);
	}
	const { healthcheck: own } = service.config;
	const probe = (check: string): string => (ALWAYS_PASSES.test(check) ? 'true' : `curl -fs http://127.0.0.1:${port}/`);
	const builtIn = service.isJob ? undefined : builtInCheck(service);
	if (service.isJob) delete written['healthcheck'];
	// A check without CMD stays as it is, because it would keep the real service from starting too.
	else if ((checkOf(service) !== '' && /^CMD(-SHELL)?$/.test(own!.test![0]!)) || (own && !own.test && !own.disable))
		mapAt(written, 'healthcheck')['test'] = probe(checkOf(service));
	return {
		name,
		tags: [tag],
		sizeMb: 20,
		port: service.isJob ? 0 : port,
		startsMs: service.isJob ? 0 : service.image.startsMs,
		log: [`Swarmlab is standing in for ${service.name}.`],
		replies: { '*': { status: 200, type: 'text/plain', body: `A stand-in for ${service.name}, in {container}\n` } },
		access: '',
		stops: 0,
		...(builtIn && {
			health: {
				Test: ['CMD-SHELL', probe(builtIn.test?.slice(1).join(' ') ?? '')],
				Interval: builtIn.interval ?? 0,
				Timeout: builtIn.timeout ?? 0,
				StartPeriod: builtIn.start_period ?? 0,
				Retries: builtIn.retries ?? 0
			}
		}),
		...(service.isJob && { ends: { afterMs: JOB_MS, says: '', code: 0 } })
	};
}

export function builtInCheck({ hints, image }: Service): Service['config']['healthcheck'] {
	if (hints.healthcheck !== undefined || !image.healthcheck) return hints.healthcheck || undefined;
	const { interval = 0, timeout = 0, startPeriod = 0, retries = 0 } = image.healthcheck;
	return { interval: interval * 1e9, timeout: timeout * 1e9, start_period: startPeriod * 1e9, retries };
}
