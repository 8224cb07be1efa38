import { runsUsualProgram } from '../stack/roles.ts';
import { isSystemPath, looksLikeFile, type Service } from '../stack/services.ts';
import type { Setup } from '../setup/setup.ts';

/** Web servers and proxies that have no database to migrate, no scheduled work and no sessions. */
const STATELESS =
	/^(docker\.io\/)?(library\/)?(nginx|nginxinc\/nginx-unprivileged|httpd|traefik|(traefik|containous)\/whoami|dockersamples\/examplevotingapp_vote)(:[\w.-]+)?(@.*)?$/;
/** Paths where web servers only read pages and configuration, or append to logs. */
const SERVED = /^\/(etc|usr\/share|usr\/local\/apache2|var\/(www|log))(\/|$)/;

/** Returns the container paths of a service's writable named volumes and bind mounts, excluding system paths. */
export const writableMounts = ({ config }: Service): string[] =>
	(config.volumes ?? []).flatMap(({ source = '', target = '', read_only }) =>
		source !== '' && !read_only && !isSystemPath(source) ? [target] : []
	);

/**
 * Returns true if it's known to be safe to run two releases of the service at once, and to roll back to an older
 * release.
 */
export function isKnownSafe(service: Service, { guessed }: Setup): boolean {
	const { name, config, written } = service;
	if (!STATELESS.test(config.image ?? '') || 'build' in written || service.runsAlone) return false;
	const mounts = [...(config.volumes ?? []), ...(config.configs ?? [])];
	if (!runsUsualProgram(config) || mounts.some(({ target }) => target?.includes('entrypoint'))) return false;
	if (!/traefik(:|$)/.test(config.image!)) return writableMounts(service).every((target) => SERVED.test(target));
	// Traefik isn't safe if it may store certificates. Assume that it does if its configuration is unknown, or it can
	// write to a folder or JSON file.
	return !guessed.has(name) && writableMounts(service).every((path) => looksLikeFile(path) && !path.endsWith('.json'));
}

/**
 * Returns true if the service may have data that a task on another node wouldn't see. To be safe, this includes a
 * global service's writable mounts.
 */
export function hasLocalData(service: Service): boolean {
	const { image, data, isGlobal, hints } = service;
	const mayWrite = isGlobal && !hints.data && writableMounts(service).length > 0;
	return image.database !== undefined || data.some(({ matters }) => matters) || mayWrite;
}
