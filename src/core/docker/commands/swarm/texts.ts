import type { Era } from '../../../era/era.ts';

/** Returns the instructions for joining the swarm in the given role. */

export function joinCommandText(role: string, token: string, address: string): string {
	return (
		`To add a ${role} to this swarm, run the following command:\n\n` +
		`    docker swarm join --token ${token} ${address}\n\n`
	);
}

/** Returns the instructions for unlocking a manager, or an empty string if there's no key. */
export function unlockKeyText(key: string | undefined, era: Era): string {
	if (!key) return '';
	return (
		'To unlock a swarm manager after it restarts, run the `docker swarm unlock`\n' +
		`command and provide the following key:\n\n    ${key}\n\n` +
		`${era.capabilities.saysPlease ? 'Please remember' : 'Remember'} to store this key in a password manager, since without it you\n` +
		'will not be able to restart the manager.\n'
	);
}
