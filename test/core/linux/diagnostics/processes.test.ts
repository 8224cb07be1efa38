import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startMachines } from '../../world/started-machines.ts';

const REAL = readFileSync('test/support/data/diagnostics/procps.txt', 'utf8').split('\n');
/** Reduces a line to its column layout, without the command. */
const layoutOf = (line: string): string =>
	line.replace(/(\/usr\/bin\/)?dockerd( -.*)?$/, '').replace(/\d+/g, (digits) => 'N'.padStart(digits.length));

test('ps, top and uptime have the headers and columns of the real ones', () => {
	const { run, wait } = startMachines('29');
	const real = REAL.map(layoutOf);
	for (const options of [
		'aux',
		'-aux',
		'-ef',
		'ax',
		'axf',
		'-e',
		'-eo pid,ppid,user,comm,rss,%mem,etime,args --sort=-rss'
	]) {
		const lines = run(`ps ${options}`).split('\n');
		expect(REAL).toContain(lines[0]);
		expect(real, options).toContain(layoutOf(lines.find((line) => line.includes('dockerd'))!));
	}
	wait(3700);
	for (const line of run("top -bn1 | grep -E '^[^ ]|PID|dockerd'; uptime").trimEnd().split('\n'))
		expect(real).toContain(layoutOf(line));
	expect(run('uptime -p; reboot')).toContain('up 1 hour, ');
	wait(160);
	expect(run('uptime -p')).toBe('up 2 minutes\n');
});

test('all tools report the same PIDs, and those PIDs can be sent signals', () => {
	const { run, notes } = startMachines('29');
	run('docker run -d --name web -p 80:80 nginx; docker run -d --name db redis');
	const nameOf = (pid: string): string => run(`ps -o comm= -p $(${pid})`).trim();
	const dockerd = 'systemctl show -P MainPID docker';
	const redis = "docker inspect -f '{{.State.Pid}}' db";
	expect(nameOf(dockerd)).toBe('dockerd');
	expect(run('journalctl -t dockerd -n 1')).toContain(`dockerd[${run(dockerd).trim()}]`);
	expect(nameOf(redis)).toBe('redis-server');
	expect(nameOf(`ps -o ppid= -p $(${redis})`)).toBe('containerd-shim');
	const both = run('nc -l 99 & sleep 1; ss -tulpn; ps -eo pid,comm; kill $!');
	const owners = [...both.matchAll(/\("([\w-]+)",pid=(\d+)/g)];
	expect(new Set(owners.map(([, name]) => name))).toEqual(new Set(['sshd', 'dockerd', 'docker-proxy', 'nc']));
	for (const [, name, pid] of owners) expect(both).toContain(` ${pid} ${name}\n`);
	expect(run("ps aux | tr -s ' ' | cut -d ' ' -f 1-9")).toContain(
		run("docker top db aux | tail -n 1 | tr -s ' ' | cut -d ' ' -f 1-9")
	);
	expect(run('ps -eo pid | sort | uniq -d')).toBe('');
	expect(run(`kill -9 $(${redis}); docker wait db`)).toBe('137\n');
	for (const command of ['pkill -9 dockerd', `kill $(${dockerd})`]) {
		const before = run(dockerd);
		expect(run(`${command}; sleep 30; systemctl is-active docker`)).toBe('active\n');
		expect(run(dockerd)).not.toBe(before);
	}
	expect(notes()).toEqual([]);
	expect(run('systemctl stop docker; ps -C dockerd -o pid=; echo "[$?]"')).toContain('[1]');
	run('pkill sshd');
	expect(notes()).toEqual([expect.stringContaining('this signal')]);
});
