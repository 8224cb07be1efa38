import { expect, test } from 'vitest';
import { startMachines, type StartedMachines } from '../world/started-machines.ts';

/** Starts a swarm in which wrk2 exports /srv/share over NFS. */
function withServer(options: string): StartedMachines {
	const machines = startMachines('28.2', { workers: 2 });
	const exports = `/srv/share 10.0.0.0/24(${options},no_subtree_check)`;
	expect(machines.run(`mkdir /srv/share; echo '${exports}' >> /etc/exports; exportfs -ra`, 'wrk2')).toBe('');
	machines.run('docker pull alpine');
	return machines;
}

/**
 * Runs a command in an alpine container with a new NFS volume. Tests mount it at /nfs (not in the image) or /srv (in the image).
 */
function inVolume(
	{ run }: StartedMachines,
	o: string,
	command: string,
	device = ':/srv/share',
	place = '/nfs'
): string {
	run(`docker volume create -o type=nfs -o o=${o} -o device=${device} share`);
	return run(`docker run --rm -v share:${place} alpine sh -c '${command}'; docker volume rm share >/dev/null`);
}

test('tasks on different nodes share their files, and wait while the server is stopped', () => {
	const { run, wait } = withServer('rw,no_root_squash');
	const mount = 'src=share,dst=/nfs,volume-opt=type=nfs4,volume-opt=o=addr=10.0.0.3,volume-opt=device=:/srv/share';
	const loop = 'while true; do echo $NODE >> /nfs/log; echo wrote; sleep 1; done';
	run(
		`docker service create --name w --mode global -e NODE={{.Node.Hostname}} --mount ${mount} alpine sh -c '${loop}'`
	);
	expect(run('sort -u /srv/share/log', 'wrk2')).toBe('mgr1\nwrk1\nwrk2\n');
	expect(run('sort -u /var/lib/docker/volumes/share/_data/log', 'wrk1')).toBe('mgr1\nwrk1\nwrk2\n');

	const lines = (): number => Number(run('docker logs $(docker ps -q) | wc -l'));
	run('systemctl stop nfs-server', 'wrk2');
	wait(2);
	const before = lines();
	wait(20);
	expect(lines()).toBe(before);
	expect(run("docker service ls --format '{{.Replicas}}'")).toBe('3/3\n');
	run('systemctl start nfs-kernel-server', 'wrk2');
	wait(5);
	expect(lines()).toBeGreaterThan(before + 2);
});

test('a mount fails for the reason that the kernel would give', () => {
	const machines = withServer('rw');
	const reason = (o: string, device?: string): string | undefined =>
		/failed to mount local volume: .*: (.*)/.exec(inVolume(machines, o, 'true', device))?.[1];
	expect(reason('addr=10.0.0.3,nfsvers=4')).toBeUndefined();
	expect(reason('addr=wrk2')).toBeUndefined();
	expect(reason('addr=10.0.0.2')).toBe('connection refused');
	expect(reason('addr=10.0.0.99')).toBe('no route to host');
	expect(reason('addr=10.0.0.3', ':/srv/other')).toBe('permission denied');
	expect(reason('addr=10.0.0.3,nfsvers=4', ':/srv/other')).toBe('no such file or directory');
	expect(reason('addr=10.0.0.3,nfsvers=4', ':/srv/share/none')).toBe('no such file or directory');
	expect(reason('rw', '10.0.0.3:/srv/share')).toBe('invalid argument');
	expect(reason('addr=10.0.0.3,_netdev')).toBe('invalid argument');
});

test('the options of an export decide who may write', () => {
	const machines = withServer('rw');
	const { run } = machines;
	const touch = (place?: string): string =>
		inVolume(machines, 'addr=10.0.0.3', 'touch /nfs/a && stat -c %u /nfs/a', undefined, place);
	expect(touch()).toBe('touch: /nfs/a: Permission denied\n');
	expect(touch('/srv')).toContain('chmod /var/lib/docker/volumes/share/_data: operation not permitted');
	run('chown nobody:nogroup /srv/share', 'wrk2');
	expect(touch()).toBe('65534\n');
	// With a space before "(rw)", the option applies to all other hosts, so 10.0.0.1 only gets read access.
	run("echo '/srv/share 10.0.0.1 (rw)' > /etc/exports; exportfs -r", 'wrk2');
	expect(touch()).toBe('touch: /nfs/a: Read-only file system\n');
	run("echo '/srv *(rw,fsid=0)' > /etc/exports; exportfs -r", 'wrk2');
	expect(inVolume(machines, 'addr=10.0.0.3,vers=4', 'ls /nfs', ':/share')).toBe('a\n');
});

test('a machine mounts an export, also from /etc/fstab after both have restarted', () => {
	const { run, wait } = withServer('rw,no_root_squash');
	expect(run('showmount -e wrk2')).toBe('Export list for wrk2:\n/srv/share 10.0.0.0/24\n');
	expect(run('mount wrk2:/etc /mnt')).toBe('mount.nfs: access denied by server while mounting wrk2:/etc\n');
	expect(run('mount -t nfs -o soft,timeo=10 wrk2:/srv/share /mnt; echo kept > /mnt/a; mount -t nfs4')).toContain(
		'wrk2:/srv/share on /mnt type nfs4'
	);
	run('exportfs -ua', 'wrk2');
	expect(run('cat /mnt/a')).toBe('cat: /mnt/a: Stale file handle\n');
	run('systemctl stop nfs-server', 'wrk2');
	expect(run('cat /mnt/a; umount /mnt; ls /mnt')).toBe('cat: /mnt/a: Input/output error\n');
	run("echo 'wrk2:/srv/share /mnt nfs defaults,_netdev 0 0' >> /etc/fstab", 'wrk1');
	for (const machine of ['wrk1', 'wrk2']) run('reboot -f', machine);
	wait(60);
	expect(run('cat /mnt/a', 'wrk1')).toBe('kept\n');
});

/** The expected output comes from running nfs-utils 2.6.2 on the same file. */
test('exportfs reads /etc/exports as the real one does', () => {
	const { run } = startMachines('28.2', { formed: false });
	const file = [
		'/srv/a 10.0.0.0/24(rw,sync,no_subtree_check)',
		'/srv/a-much-longer-name *(rw,no_subtree_check)',
		'/srv/b 10.0.0.2 (rw,no_subtree_check)',
		'/srv/none *(rw,no_subtree_check)'
	];
	run(`mkdir /srv/a /srv/a-much-longer-name /srv/b; printf '${file.join('\\n')}\\n' > /etc/exports`);
	expect(run('exportfs -ra 2>&1; echo $?; exportfs').split('\n')).toEqual([
		'exportfs: No options for /srv/b 10.0.0.2: suggest 10.0.0.2(sync) to avoid warning',
		`exportfs: /etc/exports [3]: Neither 'subtree_check' or 'no_subtree_check' specified for export "10.0.0.2:/srv/b".`,
		"  Assuming default behaviour ('no_subtree_check').",
		'  NOTE: this default has changed since nfs-utils version 1.0.x',
		'',
		'exportfs: No host name given with /srv/b (rw,no_subtree_check), suggest *(rw,no_subtree_check) to avoid warning',
		'exportfs: Failed to stat /srv/none: No such file or directory',
		'1',
		'/srv/b        \t10.0.0.2',
		'/srv/a        \t10.0.0.0/24',
		'/srv/a-much-longer-name',
		'\t\t<world>',
		'/srv/b        \t<world>',
		'/srv/none     \t<world>',
		''
	]);
	const complaint = (line: string): string => run(`echo '${line}' > /etc/exports; exportfs -r; exportfs`);
	expect(complaint('/srv/a *(rw,foo)')).toBe('exportfs: /etc/exports:1: unknown keyword "foo"\n\n');
	expect(complaint('/srv/a *(rw, sync)')).toBe('exportfs: /etc/exports:1: syntax error: bad option list\n');
});
