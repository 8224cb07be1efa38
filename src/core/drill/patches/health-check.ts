import type { Service } from '../services.ts';
import { likelyPort } from '../sites.ts';
import type { Stage } from '../stage.ts';
import type { Edit } from './edits.ts';

// A check that fails in production takes the service down, and the simulation gives old tags the tools of new ones. So these are
// the images that we're sure of. None of them has a check of its own.
const HAS_CURL =
	/^(nginx(?!.*slim)($|:(latest|stable|mainline|alpine|1(?!\.)|1\.(19|[2-9]\d)))|(wordpress|php)(:|$)|dockersamples\/examplevotingapp_(vote|result)(:latest)?$)/;
const HAS_WGET = /^((nginx|httpd):.*alpine|caddy(:|$))/;

/** The image's name without Docker Hub's prefixes; '' unless its program has really served visitors here. */
export function servingImage({ name, image, config }: Service, { setup, sites }: Stage): string {
	const isReal = image.knows === 'program' && !setup.standIns.has(name) && !setup.guessed.has(name);
	const isVisited = sites.some(({ service }) => service === name);
	return isReal && isVisited ? (config.image ?? '').replace(/^(docker\.io\/)?(library\/)?/, '') : '';
}

/** Adds a health check, if the service lacks one and its image has a tool for it. */
export function healthCheckFor(service: Service, stage: Stage): Edit[] {
	const { volumes, configs, environment, healthcheck } = service.config;
	if (healthcheck) return [];
	const image = servingImage(service, stage);
	const checkWith = (command: string): Edit[] => {
		const test = `${command} /dev/null http://127.0.0.1:${likelyPort(service, '')}/`;
		return [{ keys: 'healthcheck', set: { test, interval: '5s', start_period: '30s' }, since: 4 }];
	};
	// If the page depends on data or on another service, any answer has to do. wget fails on an error page.
	const dependsOnMore = Boolean(volumes?.length || configs?.length || environment?.size);
	if (HAS_CURL.test(image)) return checkWith(dependsOnMore ? 'curl -sS -o' : 'curl -fsS -o');
	return HAS_WGET.test(image) && !dependsOnMore ? checkWith('wget -q -O') : [];
}
