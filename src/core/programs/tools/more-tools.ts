import type { ToolTable } from '../table.ts';
import { addgroup, adduser, groupadd, useradd } from './accounts.ts';
import { base64 } from './base64.ts';
import { checksumProgram } from './checksums.ts';
import { dd } from './dd.ts';
import { cmp, diff } from './diff.ts';
import { envsubst } from './envsubst.ts';
import { expr } from './expr.ts';
import { find } from './find.ts';
import { htpasswd } from './htpasswd.ts';
import { httpd } from './httpd.ts';
import { ipProgram } from './ip.ts';
import { mktemp } from './mktemp.ts';
import { hexdump, od, xxd } from './od.ts';
import { openssl } from './openssl/openssl.ts';
import { netstat, ss } from './sockets.ts';
import { df, du, free } from './df-du-free.ts';
import { scp } from './ssh/scp.ts';
import { ssh } from './ssh/ssh.ts';
import { column, dos2unix, fold, paste } from './text.ts';
import { top } from './top.ts';
import { updateCaCertificates } from './update-ca-certificates.ts';

export { openSocketPath } from './dev-tcp.ts';
export { dialDocker } from './ssh/client.ts';
export { serveSsh } from './ssh/server.ts';

/** The implementations of the programs in table.ts's TOOL_NAMES. */
export const TOOLS: ToolTable = {
	usual: {
		base64,
		cmp,
		column,
		dd,
		df,
		diff,
		dos2unix,
		du,
		envsubst,
		expr,
		find,
		fold,
		free,
		hexdump,
		htpasswd,
		ip: ipProgram(false),
		md5sum: checksumProgram('md5'),
		mktemp,
		netstat,
		od,
		openssl,
		paste,
		scp,
		sha1sum: checksumProgram('sha1'),
		sha256sum: checksumProgram('sha256'),
		sha512sum: checksumProgram('sha512'),
		ss,
		ssh,
		'update-ca-certificates': updateCaCertificates,
		xxd
	},
	busybox: { addgroup: addgroup(true), adduser: adduser(true), httpd, ip: ipProgram(true), top },
	debian: { addgroup: addgroup(false), adduser: adduser(false), groupadd, useradd }
};
