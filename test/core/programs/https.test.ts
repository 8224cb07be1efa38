import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import { expect, test } from 'vitest';
import { isKeyOf, readCertificate, readPrivateKey } from '../../../src/core/formats/tls/certificate.ts';
import { acceptTls, commonNameOf } from '../../../src/core/formats/tls/tls.ts';
import { Runner } from '../shell/machine.ts';

/**
 * A script that creates the test certificates. The expected messages below come from running curl 7.88.1 and wget 1.21.3
 * against a real server with the same kinds of certificates.
 */
const MAKE = `
	new() { name=$1; shift; openssl req -nodes -newkey rsa:2048 -keyout $name.key "$@" 2> /dev/null; }
	sign() { openssl x509 -req -CA ca.crt -CAkey ca.key "$@" 2> /dev/null; }
	new ca -x509 -subj /CN=CA -out ca.crt
	new twin -x509 -subj /CN=CA -out twin.crt
	new self -x509 -subj /O=Shop/CN=shop.test -addext 'subjectAltName=DNS:*.shop.test,IP:127.0.0.1' -out self.crt
	new site -subj /CN=site.test | sign > site.crt
	new old -subj /CN=localhost | sign -days -1 > old.crt`;
const PORTS = { self: 441, site: 442, old: 443 };

/** Creates a machine with a server for each certificate, and one without TLS on port 80. Each server echoes the request. */
function servers(): Runner {
	const runner = new Runner();
	const { files, net, hostname, scope } = runner.machine;
	expect(runner.run(MAKE).code).toBe(0);
	for (const [name, port] of [...Object.entries(PORTS), ['', 80] as const]) {
		net.find(hostname)!.listen(`tcp/${port}`, scope, function* (connection) {
			if (name !== '')
				yield* acceptTls(connection, ['http/1.1'], () => readCertificate(files.read(`/root/${name}.crt`))!);
			const request = (yield* connection.read()) ?? '';
			const path = request.split(' ')[1];
			const head =
				path === '/busy'
					? '503 Service Unavailable'
					: path === '/login'
						? '302 Found\r\nLocation: home\r\nSet-Cookie: id=7; HttpOnly'
						: '200 OK';
			yield* connection.write(`HTTP/1.1 ${head}\r\n\r\n${path === '/busy' ? 'no\n' : request.replaceAll('\r\n', '|')}`);
			return 0;
		});
	}
	return runner;
}

test('curl and wget only trust a certificate with a known issuer, the right name and valid dates', () => {
	const runner = servers();
	const CASES: [line: string, code: number, said: string][] = [
		[
			'curl -sS https://localhost:441',
			60,
			'curl: (60) SSL certificate problem: self-signed certificate\nMore details here'
		],
		['curl -sS https://localhost:442', 60, 'SSL certificate problem: unable to get local issuer certificate'],
		[
			'curl -sS --cacert self.crt https://localhost:441',
			60,
			"SSL: no alternative certificate subject name matches target host name 'localhost'"
		],
		[
			'curl -sS --cacert ca.crt https://localhost:442',
			60,
			"SSL: certificate subject name 'site.test' does not match target host name 'localhost'"
		],
		['curl -sS --cacert ca.crt https://localhost', 60, 'SSL certificate problem: certificate has expired'],
		['curl -sS --cacert ca.key https://localhost', 77, 'curl: (77) error setting certificate file: ca.key'],
		[
			'curl -sS --cacert twin.crt --resolve site.test:442:127.0.0.1 https://site.test:442',
			60,
			'SSL certificate problem'
		],
		[
			'curl -sv --cacert ca.crt --resolve site.test:442:127.0.0.1 https://site.test:442',
			0,
			'*  common name: site.test (matched)\n'
		],
		[
			'curl -sS --cacert self.crt --resolve a.shop.test:441:127.0.0.1 https://a.shop.test:441',
			0,
			'Host: a.shop.test:441'
		],
		[
			'curl -sS --cacert self.crt --resolve a.b.shop.test:441:127.0.0.1 https://a.b.shop.test:441',
			60,
			'no alternative'
		],
		['curl -sS --cacert self.crt https://127.0.0.1:441', 0, 'GET /'],
		[
			'curl -svk https://localhost:441',
			0,
			'*  SSL certificate verify result: self-signed certificate (18), continuing anyway.\n'
		],
		['curl -sS --resolve x localhost', 49, "curl: (49) Couldn't parse CURLOPT_RESOLVE entry 'x'"],
		[
			'wget -O- https://localhost:441',
			5,
			"ERROR: The certificate of ‘localhost’ doesn't have a known issuer.\nThe certificate's owner does not match"
		],
		[
			'wget -O- --ca-certificate ca.crt https://localhost',
			5,
			'ERROR: The certificate of ‘localhost’ has expired.\nThe certificate has expired\n'
		],
		[
			'wget -O- --no-check-certificate https://localhost:441',
			0,
			'WARNING: The certificate of ‘localhost’ is not trusted.\n'
		],
		[
			'd=/usr/local/share/ca-certificates; mkdir -p $d; cp self.crt $d; update-ca-certificates; curl -s https://127.0.0.1:441',
			0,
			'1 added, 0 removed'
		]
	];
	for (const [line, code, said] of CASES)
		expect(runner.run(line), line).toMatchObject({ code, both: expect.stringContaining(said) });
	console.log(`${CASES.length} requests over TLS`);
});

test('curl and wget send forms, passwords and cookies, and curl retries', () => {
	const runner = servers();
	const usual = 'User-Agent: curl/7.88.1|Accept: */*|';
	const form = 'Content-Type: application/x-www-form-urlencoded';
	const CASES: [line: string, printed: string][] = [
		[
			"curl -s app.localhost -u u:p -e http://r -b z=1 -H 'X: 1' --data-urlencode 'a=b c&d~*' --data-urlencode 'x y'",
			`POST / HTTP/1.1|Host: app.localhost|Authorization: Basic dTpw|${usual}Referer: http://r|Cookie: z=1|X: 1|Content-Length: 17|${form}||a=b+c%26d~%2A&x+y`
		],
		['curl -sL -c jar -d a=1 localhost/login', `GET /home HTTP/1.1|Host: localhost|${usual}Cookie: id=7||`],
		[
			'tail -1 jar; curl -s -b jar localhost',
			`#HttpOnly_localhost\tFALSE\t/\tFALSE\t0\tid\t7\nGET / HTTP/1.1|Host: localhost|${usual}Cookie: id=7||`
		],
		['curl -s -b jar 127.0.0.1', `GET / HTTP/1.1|Host: 127.0.0.1|${usual}|`],
		["curl -s -o /dev/null -w '%{redirect_url}' localhost/login", 'http://localhost/home'],
		[
			'curl --no-progress-meter --retry 2 localhost/busy',
			'no\nWarning: Problem : HTTP error. Will retry in 1 seconds. 2 retries left.\nno\nWarning: Problem : HTTP error. Will retry in 2 seconds. 1 retries left.\nno\n'
		],
		['curl -sS --fail-with-body localhost/busy', 'curl: (22) The requested URL returned error: 503\nno\n'],
		[
			'echo x | curl -s --data-binary @- localhost',
			`POST / HTTP/1.1|Host: localhost|${usual}Content-Length: 2|${form}||x\n`
		]
	];
	for (const [line, printed] of CASES) expect(runner.run(line).both, line).toBe(printed);
	expect(runner.run("wget -qO- --post-data a=1 --header 'Host: shop' localhost").stdout).toMatch(
		/^POST \/ HTTP\/1.1\|Host: shop\|.*\|\|a=1$/
	);
	console.log(`${CASES.length + 1} requests`);
});

test('Node can parse our certificates, and we can parse those of real CAs', () => {
	const { files } = servers().machine;
	const ours = new X509Certificate(files.read('/root/self.crt'));
	expect(ours).toMatchObject({
		subject: 'O=Shop\nCN=shop.test',
		subjectAltName: 'DNS:*.shop.test, IP Address:127.0.0.1'
	});
	const key = readPrivateKey(files.read('/root/self.key').replaceAll('\n', '\r\n'));
	const fits = (name: string): boolean =>
		typeof key === 'object' && isKeyOf(key, readCertificate(files.read(`/root/${name}.crt`))!);
	expect([fits('self'), fits('site')]).toEqual([true, false]);
	expect(readCertificate(files.read('/root/self.crt').replace(/\n.*\n/, '\n'))).toBeUndefined();
	const roots = rootCertificates.slice(0, 40);
	for (const pem of roots) {
		const [real, read] = [new X509Certificate(pem), readCertificate(pem)!];
		expect([read.from, read.until]).toEqual([Date.parse(real.validFrom), Date.parse(real.validTo)]);
		expect(real.subject.replaceAll('\\', '')).toContain(commonNameOf(read));
	}
	console.log(`${roots.length} real certificates`);
	expect(roots.length).toBe(40);
});
