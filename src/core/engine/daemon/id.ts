import type { Era } from '../../era/era.ts';
import type { Files } from '../../sim/fs/files.ts';
import type { Rng } from '../../sim/rng.ts';
import { parseJson } from '../../formats/lenient.ts';

const ID_FILE = '/var/lib/docker/engine-id';
const KEY_FILE = '/etc/docker/key.json';

/**
 * Reads the engine ID from disk, or creates one. Docker 23 and later store it in `engine-id`, and older versions use
 * the fingerprint in `key.json`. Cloned machines therefore share an ID until the file is removed. Source: moby
 * daemon/id.go (v23.0), api/common/trustkey.go and daemon/daemon.go (v20.10, v1.12).
 */
export function daemonId(files: Files, era: Era, rng: Rng): string {
	const isKey = !era.capabilities.uuidIds;
	const path = isKey ? KEY_FILE : ID_FILE;
	if (files.exists(path)) {
		const saved = isKey ? keyIdIn(files.read(path)) : files.read(path).trim();
		if (saved !== '') return saved;
	}
	const id = newDaemonId(era, rng);
	files.mkdir(path.slice(0, path.lastIndexOf('/')), { parents: true });
	files.write(path, isKey ? keyFile(id, rng.fork('key.json')) : id, 0o600);
	return id;
}

function keyIdIn(text: string): string {
	const { kid } = (parseJson(text) ?? {}) as { kid?: unknown };
	return typeof kid === 'string' ? kid : '';
}

/** Generates a fake key.json in libtrust's elliptic-curve format. */
function keyFile(kid: string, rng: Rng): string {
	const part = (): string => {
		const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
		return Array.from({ length: 43 }, () => digits[rng.int(digits.length)]!).join('');
	};
	return JSON.stringify({ crv: 'P-256', d: part(), kid, kty: 'EC', x: part(), y: part() });
}

/** Generates an engine ID: a UUID since Docker 23, and twelve groups of four base32 characters before that. */
function newDaemonId(era: Era, rng: Rng): string {
	if (era.capabilities.uuidIds) {
		const hex = rng.hex(32);
		return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${'89ab'[rng.int(4)]}${hex.slice(17, 20)}-${hex.slice(20)}`;
	}
	const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
	return Array.from({ length: 12 }, () => Array.from({ length: 4 }, () => alphabet[rng.int(32)]).join('')).join(':');
}
