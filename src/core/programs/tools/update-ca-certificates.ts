import { readCertificates } from '../../formats/tls/certificate.ts';
import { plainProgram } from '../common/options.ts';
import { authoritiesIn, SYSTEM_BUNDLE } from '../http/trust.ts';
import { walk } from './walk.ts';

const LOCAL_CERTIFICATES = '/usr/local/share/ca-certificates';

/** Rebuilds the system CA bundle from /usr/local/share/ca-certificates, so that curl and wget trust those CAs. */
export const updateCaCertificates = plainProgram('update-ca-certificates', function* (sys) {
	const { files, hasBusybox } = sys.machine;
	const before = (yield* authoritiesIn(sys, SYSTEM_BUNDLE)).map(({ pem }) => pem!);
	const after: string[] = [];
	yield* walk(sys, LOCAL_CERTIFICATES, {
		*enter({ path, stat }) {
			if (stat.kind === 'file' && (hasBusybox || path.endsWith('.crt')))
				after.push(...readCertificates(files.read(path)).map(({ pem }) => pem!));
			return true;
		},
		*fail() {}
	});
	files.mkdir('/etc/ssl/certs', { parents: true });
	files.save(SYSTEM_BUNDLE, after.join(''));
	const added = after.filter((pem) => !before.includes(pem)).length;
	const removed = before.filter((pem) => !after.includes(pem)).length;
	if (!hasBusybox)
		yield* sys.stdout.write(
			`Updating certificates in /etc/ssl/certs...\n${added} added, ${removed} removed; done.\n` +
				'Running hooks in /etc/ca-certificates/update.d...\ndone.\n'
		);
	return 0;
});
