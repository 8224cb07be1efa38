import { runsUsualProgram } from '../roles.ts';
import { isSystemPath, looksLikeFile, type Service } from '../services.ts';
import type { Setup } from '../setup.ts';

/** Web servers and proxies that have no database to migrate, no scheduled work and no sessions. */
const STATELESS =
	/^(docker\.io\/)?(library\/)?(nginx|nginxinc\/nginx-unprivileged|httpd|traefik|(traefik|containous)\/whoami|dockersamples\/examplevotingapp_vote)(:[\w.-]+)?(@.*)?$/;
/** Where web servers read their pages and settings, and append to their logs. */
const SERVED = /^\/(etc|usr\/share|usr\/local\/apache2|var\/(www|log))(\/|$)/;

/** The targets of the mounts through which a service could leave something behind. */
export const writableMounts = ({ config }: Service): string[] =>
	(config.volumes ?? []).flatMap(({ source = '', target = '', read_only }) =>
		source !== '' && !read_only && !isSystemPath(source) ? [target] : []
	);

/** Whether two releases of a service are known to work side by side, and to replace each other in either direction. */
export function isKnownSafe(service: Service, { guessed }: Setup): boolean {
	const { name, config, written } = service;
	if (!STATELESS.test(config.image ?? '') || 'build' in written || service.runsAlone) return false;
	const mounts = [...(config.volumes ?? []), ...(config.configs ?? [])];
	if (!runsUsualProgram(config) || mounts.some(({ target }) => target?.includes('entrypoint'))) return false;
	if (!/traefik(:|$)/.test(config.image!)) return writableMounts(service).every((target) => SERVED.test(target));
	// Settings that the drill hasn't read may tell Traefik to get certificates.
	return !guessed.has(name) && writableMounts(service).every((path) => looksLikeFile(path) && !path.endsWith('.json'));
}

/** Whether a task on another node would lack the service's data. What a global service writes isn't counted as data, but it may be. */
export function hasLocalData(service: Service): boolean {
	const { image, data, isGlobal, hints } = service;
	const mayWrite = isGlobal && !hints.data && writableMounts(service).length > 0;
	return image.database !== undefined || data.some(({ matters }) => matters) || mayWrite;
}
