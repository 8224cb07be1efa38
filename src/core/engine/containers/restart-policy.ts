import { ApiError } from '../../api/error.ts';
import type { HostConfig } from '../../api/wire/container.ts';
import type { Era } from '../../era/era.ts';
import type { ContainerRecord } from './record.ts';

const FIRST_DELAY_MS = 100;
const LONGEST_DELAY_MS = 60_000;
/** The restart backoff resets if a container runs for at least this long. */
const BACKOFF_RESET_MS = 10_000;

/**
 * Returns the delay in ms before a restart, or undefined if the container shouldn't restart. Source: moby
 * restartmanager/restartmanager.go, ShouldRestart.
 */
export function restartDelay(record: ContainerRecord, ranMs: number, lastDelayMs: number): number | undefined {
	const policy = record.hostConfig.RestartPolicy ?? { Name: '', MaximumRetryCount: 0 };
	const delay =
		lastDelayMs === 0 || ranMs >= BACKOFF_RESET_MS ? FIRST_DELAY_MS : Math.min(lastDelayMs * 2, LONGEST_DELAY_MS);
	switch (policy.Name) {
		case 'always':
			return delay;
		case 'unless-stopped':
			return record.stoppedByHand ? undefined : delay;
		case 'on-failure': {
			const mayTryAgain = policy.MaximumRetryCount === 0 || record.restartCount < policy.MaximumRetryCount;
			return record.exitCode !== 0 && mayTryAgain ? delay : undefined;
		}
		default:
			return undefined;
	}
}

/**
 * True if the restart policy starts the container when the daemon starts. Earlier retries don't count. Source:
 * test/support/data/engine/lives.
 */
export function startsWithDaemon(record: ContainerRecord): boolean {
	switch (record.hostConfig.RestartPolicy?.Name) {
		case 'always':
			return true;
		case 'unless-stopped':
			return !record.stoppedByHand;
		case 'on-failure':
			return record.exitCode !== 0;
		default:
			return false;
	}
}

/** Source: moby api/types/container/hostconfig.go, ValidateRestartPolicy (28.2); a real Docker 20.10.24. */
export function checkRestartPolicy(policy: HostConfig['RestartPolicy'], era: Era): void {
	const { Name: name = '', MaximumRetryCount: retries = 0 } = policy ?? {};
	const { fullErrors } = era.capabilities;
	const invalid = fullErrors ? 'invalid restart policy: ' : '';
	switch (name) {
		case '':
			return;
		case 'on-failure':
			if (retries < 0) throw invalidParameter(`${invalid}maximum retry count cannot be negative`);
			return;
		case 'always':
		case 'unless-stopped':
		case 'no':
			if (retries === 0) return;
			if (!fullErrors) throw invalidParameter(`maximum retry count cannot be used with restart policy '${name}'`);
			throw invalidParameter(
				`${invalid}maximum retry count can only be used with 'on-failure'${retries < 0 ? ' and cannot be negative' : ''}`
			);
		default:
			throw invalidParameter(
				fullErrors
					? `${invalid}unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`
					: `invalid restart policy '${name}'`
			);
	}
}

const invalidParameter = (message: string): ApiError => new ApiError('invalid', message);
