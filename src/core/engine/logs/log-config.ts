import { sortKeys } from '../../api/compact.ts';
import { ApiError } from '../../api/error.ts';
import type { ContainerCreateRequest, HostConfig } from '../../api/wire/container.ts';
import type { Era } from '../../era/era.ts';
import type { ContainerRecord } from '../containers/record.ts';
import type { DaemonConfig } from '../daemon/config.ts';
import { LogOptionError, validateLogOptions } from './options.ts';
import { LOG_DRIVERS } from './drivers.ts';

type LogConfig = NonNullable<HostConfig['LogConfig']>;

/**
 * Returns a container's log config. The daemon's default options only apply if the container uses the default driver.
 * Source: moby daemon/logs.go, mergeAndVerifyLogConfig; Docker 20.10.24.
 * @throws ApiError if an option is invalid
 */
export function logConfigOf({ HostConfig: asked }: ContainerCreateRequest, daemon: DaemonConfig): LogConfig {
	const Type = asked?.LogConfig?.Type || daemon.logDriver;
	const own = asked?.LogConfig?.Config ?? {};
	const Config = sortKeys(Type === daemon.logDriver ? { ...daemon.logOptions, ...own } : own);
	try {
		validateLogOptions(Type, Config);
	} catch (error) {
		if (error instanceof LogOptionError) throw new ApiError('invalid', error.message);
		throw error;
	}
	return { Type, Config };
}

/**
 * True if `docker logs` works for a container. Since 20.10, it also works with remote drivers, unless their local cache
 * is disabled. Source: Docker's documentation, "Use docker logs with remote logging drivers".
 */
export function canReadLogs(record: ContainerRecord, era: Era): boolean {
	const { Type: driver = 'json-file', Config } = record.hostConfig.LogConfig ?? {};
	if (LOG_DRIVERS.get(driver)?.isReadable) return true;
	return driver !== 'none' && era.capabilities.cachedLogs && Config?.['cache-disabled'] !== 'true';
}

/**
 * Returns the labels and environment variables selected with `--log-opt`, for `docker logs --details`. Source: moby
 * daemon/logger/loginfo.go, ExtraAttributes.
 */
export function logAttributes(record: ContainerRecord): Record<string, string> {
	const { labels = '', env = '' } = record.hostConfig.LogConfig?.Config ?? {};
	const attributes: Record<string, string> = {};
	for (const name of labels.split(',')) {
		const value = record.config.Labels?.[name];
		if (value !== undefined) attributes[name] = value;
	}
	const variables = new Map(
		(record.config.Env ?? []).map((pair) => {
			const at = pair.indexOf('=');
			return at < 0 ? [pair, ''] : [pair.slice(0, at), pair.slice(at + 1)];
		})
	);
	for (const name of env.split(',')) {
		const value = variables.get(name);
		if (value !== undefined) attributes[name] = value;
	}
	return attributes;
}

/** Formats log attributes as sorted, URL-encoded pairs, such as 'COLOR=blue,owner=me'. */
export function encodeAttributes(attributes: Readonly<Record<string, string>>): string {
	return Object.entries(attributes)
		.map(([key, value]) => `${encodeURIComponent(key)}=${encodeURIComponent(value)}`)
		.sort()
		.join(',');
}
