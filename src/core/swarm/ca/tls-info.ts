import { bytesFromBase64, bytesToBase64 } from '../../formats/base64.ts';
import type { Cluster, NodeDescription } from '../objects.ts';

/**
 * The name CN=swarm-ca as base64-encoded DER. SwarmKit's root certificates are self-signed, so this is both their
 * subject and their issuer.
 */
export const SWARM_CA_SUBJECT = 'MBMxETAPBgNVBAMTCHN3YXJtLWNh';

/** The DER prefix of a P-256 public key, which is followed by the 65-byte curve point. */
const P256_PREFIX = [
	0x30, 0x59, 0x30, 0x13, 0x06, 0x07, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce,
	0x3d, 0x03, 0x01, 0x07, 0x03, 0x42, 0x00
];

/** Returns a certificate's public key in base64, or undefined if it has no P-256 key. */
export function publicKeyOf(pem: string): string | undefined {
	const body = /-----BEGIN CERTIFICATE-----([\s\S]*?)-----END CERTIFICATE-----/.exec(pem)?.[1];
	if (body === undefined) return undefined;
	const der = bytesFromBase64(body);
	for (let at = 0; at + P256_PREFIX.length + 65 <= der.length; at++) {
		if (P256_PREFIX.every((byte, i) => der[at + i] === byte)) {
			return bytesToBase64(der.slice(at, at + P256_PREFIX.length + 65));
		}
	}
	return undefined;
}

/** Returns the public key of the root that signs new certificates. During a rotation, this is the new root. */
export function issuerKeyOf({ caCert, rootRotation }: Cluster['rootCa']): string {
	return publicKeyOf(rootRotation?.caCert ?? caCert) ?? '';
}

/**
 * Builds the TLS info for a node's description. Source: swarmkit agent/agent.go, nodeDescriptionWithHostname.
 * @param issuerKey public key of the root that issued the node's certificate
 */
export function tlsInfoOf(
	rootCa: Cluster['rootCa'],
	issuerKey = issuerKeyOf(rootCa)
): NonNullable<NodeDescription['tlsInfo']> {
	return { trustRoot: rootCa.caCert, certIssuerSubject: SWARM_CA_SUBJECT, certIssuerPublicKey: issuerKey };
}
