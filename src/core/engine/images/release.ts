import { entryOf } from '../../sim/table.ts';
import type { ImageSource } from './source.ts';

const DEBIAN_NAMES: Readonly<Record<string, string>> = {
	8: 'jessie',
	9: 'stretch',
	10: 'buster',
	11: 'bullseye',
	12: 'bookworm',
	13: 'trixie'
};

/**
 * Generates /etc/os-release and related files. The version comes from the tag for distribution images, and otherwise
 * from the base layer. These files aren't part of any layer, so they don't affect the image ID.
 */
export function releaseFiles({
	name,
	content,
	layers,
	releaseFiles: known
}: ImageSource): Readonly<Record<string, string>> {
	if (known) return known;
	const own = ['alpine', 'debian', 'ubuntu'].includes(name) ? /^\d+(\.\d+)*/.exec(content)?.[0] : undefined;
	const base = layers[0]?.createdBy ?? '';
	const alpine = name === 'alpine' ? own : /alpine-minirootfs-([\d.]+)/.exec(base)?.[1];
	const debian = name === 'debian' ? own : base.includes("'bookworm'") ? '12' : undefined;
	if (alpine !== undefined) {
		const title = `Alpine Linux v${alpine.split('.', 2).join('.')}`;
		const lines = ['NAME="Alpine Linux"', 'ID=alpine', `VERSION_ID=${alpine}`, `PRETTY_NAME="${title}"`];
		return { '/etc/os-release': `${lines.join('\n')}\n`, '/etc/alpine-release': `${alpine}\n` };
	}
	if (debian !== undefined) {
		const major = debian.split('.', 1)[0]!;
		const codename = entryOf(DEBIAN_NAMES, major) ?? 'sid';
		const version = `${major} (${codename})`;
		const lines = [`PRETTY_NAME="Debian GNU/Linux ${version}"`, 'NAME="Debian GNU/Linux"', `VERSION_ID="${major}"`];
		const more = [`VERSION="${version}"`, `VERSION_CODENAME=${codename}`, 'ID=debian'];
		return { '/etc/os-release': `${[...lines, ...more].join('\n')}\n`, '/etc/debian_version': `${debian}\n` };
	}
	if (name !== 'ubuntu' || own === undefined) return {};
	const lines = [`PRETTY_NAME="Ubuntu ${own}"`, 'NAME="Ubuntu"', `VERSION_ID="${own}"`, 'ID=ubuntu', 'ID_LIKE=debian'];
	return { '/etc/os-release': `${lines.join('\n')}\n` };
}
