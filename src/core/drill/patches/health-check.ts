import type { Service } from '../stack/services.ts';
import { likelyPort } from '../stack/sites.ts';
import type { DeployedStack } from '../checks/deployed-stack.ts';
import type { Edit } from './edits.ts';

// Images that are known to include curl and to have no health check of their own. The list is explicit because a check
// that fails in production takes the service down, and simulated old tags may have tools that the real ones lack.
const HAS_CURL =
	/^(nginx(?!.*slim)($|:(latest|stable|mainline|alpine|1(?!\.)|1\.(19|[2-9]\d)))|(wordpress|php)(:|$)|dockersamples\/examplevotingapp_(vote|result)(:latest)?$)/;
const HAS_WGET = /^((nginx|httpd):.*alpine|caddy(:|$))/;

/**
 * Returns the service's image name without Docker Hub's prefixes. Returns '' unless the image's own simulated program
 * served requests in the drill.
 */
export function servingImage({ name, image, config }: Service, { setup, sites }: DeployedStack): string {
	const isReal = image.knows === 'program' && !setup.standIns.has(name) && !setup.guessed.has(name);
	const isVisited = sites.some(({ service }) => service === name);
	return isReal && isVisited ? (config.image ?? '').replace(/^(docker\.io\/)?(library\/)?/, '') : '';
}

/** Returns an edit that adds a health check, if the service has none and its image includes curl or wget. */
export function healthCheckFor(service: Service, stage: DeployedStack): Edit[] {
	const { volumes, configs, environment, healthcheck } = service.config;
	if (healthcheck) return [];
	const image = servingImage(service, stage);
	const checkWith = (command: string): Edit[] => {
		const test = `${command} /dev/null http://127.0.0.1:${likelyPort(service, '')}/`;
		return [{ keys: 'healthcheck', set: { test, interval: '5s', start_period: '30s' }, since: 4 }];
	};
	// If the page may depend on data or another service, the check must accept any HTTP status. That rules out wget,
	// which fails on error pages.
	const dependsOnMore = Boolean(volumes?.length || configs?.length || environment?.size);
	if (HAS_CURL.test(image)) return checkWith(dependsOnMore ? 'curl -sS -o' : 'curl -fsS -o');
	return HAS_WGET.test(image) && !dependsOnMore ? checkWith('wget -q -O') : [];
}
