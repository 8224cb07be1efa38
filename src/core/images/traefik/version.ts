import { isOlder } from '../../era/api-version.ts';

/** A Traefik version, with helpers for version-dependent behaviour. */
export class Version {
	readonly isV2: boolean;

	/** @param text a version such as '3.7.1'. A partial version such as '3.7' means its latest release. */
	constructor(readonly text: string) {
		this.isV2 = text.startsWith('2');
	}

	/**
	 * Returns true if this version is `first` or later.
	 * @param inV2 the version to compare with for Traefik 2, if the change was backported
	 */
	since(first: string, inV2?: string): boolean {
		const full = [...this.text.split('.'), '99', '99'].slice(0, 3).join('.');
		return !isOlder(full, this.isV2 && inV2 ? inV2 : first);
	}

	get minor(): string {
		return this.text.split('.').slice(0, 2).join('.');
	}
}
