import { ApiError } from '../../api/error.ts';
import type { EngineContext } from '../engine-context.ts';

/**
 * Throws Docker's "no space left on device" error if the disk is full. Messages are from 20.10.24 on ext4.
 * @param path relative to /var/lib/docker. '#' is replaced with a random number, and '@' with a layer ID.
 * @param prefix text to put before the message
 */
export function checkDiskSpace(
	{ files, sim, rng }: EngineContext,
	operation: 'mkdir' | 'write',
	path: string,
	prefix = ''
): void {
	const { filledBy } = files.space;
	if (filledBy === undefined) return;
	sim.trace.cause = filledBy;
	const name = path.replace('#', () => String(rng.int(0x1_0000_0000))).replace('@', () => rng.hex(64));
	throw new ApiError('system', `${prefix}${operation} /var/lib/docker/${name}: no space left on device`);
}
