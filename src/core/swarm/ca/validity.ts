import type { Host } from '../../sim/net/host.ts';
import type { Sim } from '../../sim/sim.ts';

const MINUTE_MS = 60_000;
/**
 * Certificates are backdated by these amounts to tolerate clock skew. Like cfssl, we also round to whole minutes.
 * Source: swarmkit ca/certificates.go.
 */
const ROOT_BACKDATE_MS = 5 * MINUTE_MS;
const NODE_BACKDATE_MS = 60 * MINUTE_MS;

const toMinute = (ms: number): number => Math.round(ms / MINUTE_MS) * MINUTE_MS;

/** Returns the start of a root certificate's validity period, in Unix milliseconds. */
export function rootValidFrom(issuedMs: number): number {
	return toMinute(issuedMs) - ROOT_BACKDATE_MS;
}

/** The validity period of a node's certificate, and the start time of its root certificate, in Unix milliseconds. */
export interface Validity {
	rootFromMs: number;
	fromMs: number;
	untilMs: number;
}

export function validityOf(issuedMs: number, validForMs: number, rootFromMs: number): Validity {
	const minute = toMinute(issuedMs);
	return { rootFromMs, fromMs: minute - NODE_BACKDATE_MS, untilMs: minute + validForMs };
}

const INVALID = 'x509: certificate has expired or is not yet valid: ';

/** Returns the daemon's error message if the root certificate isn't valid yet, and undefined otherwise. */
export function rootError(nowMs: number, rootFromMs: number): string | undefined {
	if (nowMs >= rootFromMs) return undefined;
	return `error while validating Root CA Certificate: ${INVALID}current time ${formatRfc3339(nowMs)} is before ${formatRfc3339(rootFromMs)}`;
}

/**
 * Returns the startup error for a node whose certificates aren't valid at `nowMs`, or undefined if they are. The
 * messages match Docker 20.10.24.
 */
export function validityError(nowMs: number, nodeId: string, validity: Validity): string | undefined {
	const { rootFromMs, fromMs, untilMs } = validity;
	const root = rootError(nowMs, rootFromMs);
	if (root !== undefined || (nowMs >= fromMs && nowMs <= untilMs)) return root;
	const limit = nowMs < fromMs ? `before ${formatRfc1123(fromMs)}` : `after ${formatRfc1123(untilMs)}`;
	const certificate = `certificate (1 - ${nodeId}) not valid ${limit}, and it is currently ${formatRfc1123(nowMs)}`;
	return `error while loading TLS certificate in /var/lib/docker/swarm/certificates/swarm-node.crt: ${certificate}: ${INVALID}`;
}

/** Formats a time like '2026-12-24T13:05:59Z'. */
function formatRfc3339(ms: number): string {
	return `${new Date(ms).toISOString().slice(0, 19)}Z`;
}

/** Formats a time like 'Wed, 24 Mar 2027 15:03:00 UTC'. */
function formatRfc1123(ms: number): string {
	return new Date(ms).toUTCString().replace('GMT', 'UTC');
}

/** Each host's certificate validity period, and the clock that it uses to check its peers' certificates. */
const hostCertificates = new WeakMap<Host, { sim: Sim; validity: Validity }>();

export function setHostCertificate(host: Host, sim: Sim, validity: Validity | undefined): void {
	if (validity) hostCertificates.set(host, { sim, validity });
	else hostCertificates.delete(host);
}

/**
 * Returns true if a TLS handshake between two nodes would succeed. Each node checks the other's certificate against its
 * own clock.
 */
export function canHandshake(a: Host, b: Host): boolean {
	const one = hostCertificates.get(a);
	const other = hostCertificates.get(b);
	if (!one || !other) return true;
	return isValid(one.sim.wallMs, other.validity) && isValid(other.sim.wallMs, one.validity);
}

/**
 * Returns the TLS handshake error if `host`'s certificate isn't valid at the client's time `nowMs`, and undefined
 * otherwise.
 */
export function handshakeError(nowMs: number, host: Host | undefined): string | undefined {
	const validity = host && hostCertificates.get(host)?.validity;
	if (!validity || isValid(nowMs, validity)) return undefined;
	const { fromMs, untilMs } = validity;
	const limit = nowMs < fromMs ? `before ${formatRfc3339(fromMs)}` : `after ${formatRfc3339(untilMs)}`;
	return `authentication handshake failed: ${INVALID}current time ${formatRfc3339(nowMs)} is ${limit}`;
}

function isValid(nowMs: number, { fromMs, untilMs }: Validity): boolean {
	return nowMs >= fromMs && nowMs <= untilMs;
}
