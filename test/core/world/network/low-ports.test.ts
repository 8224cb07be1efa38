import { expect, test } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import { startMachines } from '../started-machines.ts';

/** HAProxy's error when a non-root user can't bind port 80. Source: docker-library/haproxy#160, moby/moby#41030. */
const DENIED = 'cannot bind socket (Permission denied) [0.0.0.0:80]';

/** Returns a function that starts an HAProxy image on port 80 and returns its log. */
function haproxy(era: EraId): (image: string) => string {
	const { run } = startMachines(era, { formed: false });
	run("printf 'listen all\\n  bind *:80\\n  server one 10.0.0.1:8080\\n' > haproxy.cfg");
	return (image) => {
		run(`docker run -d --name lb -v /root/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg ${image} && sleep 5`);
		return run('docker logs lb; docker rm -f lb');
	};
}

test('before Docker 20.10, only root can listen on ports below 1024', () => {
	const logs = haproxy('19.03');
	expect(logs('haproxy:3.1')).toContain(DENIED);
	expect(logs('haproxy:2.4')).toContain(DENIED);
	expect(logs('--user root haproxy:3.1')).toContain('Loading success.');
	expect(logs('--sysctl net.ipv4.ip_unprivileged_port_start=0 haproxy:3.1')).toContain('Loading success.');
	// HAProxy 1.8 and 2.2 run as root, so they can bind port 80. `latest` is 2.2, because the simulated date is October 2020.
	expect(logs('haproxy')).toContain('Loading success.');
	expect(logs('haproxy:1.8')).toContain('Loading success.');
});

test('since Docker 20.10, any user can listen on low ports, except on the host network', () => {
	const logs = haproxy('20.10');
	expect(logs('haproxy')).toContain('Loading success.');
	expect(logs('--network host haproxy')).toContain(DENIED);
});
