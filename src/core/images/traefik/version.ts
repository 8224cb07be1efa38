import { isOlder } from '../../era/api-version.ts';

/** Which Traefik this is. */
export class Version {
	readonly isV2: boolean;

	/** @param text '3.7.1', or '3.7' for the last one of these */
	constructor(readonly text: string) {
		this.isV2 = text.startsWith('2');
	}

	/** @param inV2 the release of version 2 that got the same change */
	since(first: string, inV2?: string): boolean {
		const full = [...this.text.split('.'), '99', '99'].slice(0, 3).join('.');
		return !isOlder(full, this.isV2 && inV2 ? inV2 : first);
	}

	get minor(): string {
		return this.text.split('.').slice(0, 2).join('.');
	}
}
