const { Lab, Rec, sleep, until, nodesOf } = require('../recorder.cjs');
const ipx = (...a) => require('child_process').spawnSync('ip', a, { encoding: 'utf8' });
(async () => {
	const lab = new Lab(process.argv[2] || 'b'),
		r = new Rec(lab, 'cluster', true);
	const R = (n, c, o) => r.run(n, c, { timeout: 60000, ...o }),
		B = (n, c, o) => r.both(n, c, { timeout: 60000, ...o });
	r.event('part 5: fresh daemons (t restarts at 0): more init/join variants');
	const ns = 'rl-' + lab.id + '-wrk1';
	ipx('-n', ns, 'link', 'add', 'eth1', 'type', 'veth', 'peer', 'name', 'eth1p');
	ipx('-n', ns, 'addr', 'add', '192.168.50.4/24', 'dev', 'eth1');
	ipx('-n', ns, 'link', 'set', 'eth1', 'up');
	ipx('-n', ns, 'link', 'set', 'eth1p', 'up');
	r.event('wrk1 has a second interface eth1 192.168.50.4/24');
	await B('wrk1', 'docker swarm init');
	await R('wrk1', 'docker swarm init --listen-addr 10.0.0.4');
	await R('wrk1', 'docker swarm leave --force');
	await R('wrk1', 'docker swarm init --advertise-addr eth1');
	await R('wrk1', "docker info --format '{{.Swarm.NodeAddr}}'");
	await R('wrk1', 'docker swarm leave -f');
	ipx('-n', ns, 'addr', 'add', '10.0.0.44/24', 'dev', 'eth0');
	r.event('eth0 of wrk1 has a second address 10.0.0.44');
	await R('wrk1', 'docker swarm init --advertise-addr eth0');
	ipx('-n', ns, 'link', 'del', 'eth1');
	await R('wrk1', 'docker swarm init');
	ipx('-n', ns, 'addr', 'del', '10.0.0.44/24', 'dev', 'eth0');
	await R(
		'mgr1',
		'docker swarm init --advertise-addr eth0 --default-addr-pool 10.20.0.0/16 --default-addr-pool-mask-length 26 --availability drain --autolock'
	);
	await R('mgr1', 'docker info');
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker network create -d overlay n1');
	await R('mgr1', "docker network inspect -f '{{json .IPAM}}' n1");
	await R('mgr1', "docker network inspect -f '{{json .IPAM}}' ingress");
	await R('mgr1', 'docker swarm leave');
	await R('mgr1', 'docker swarm leave --force');
	await sleep(1500);
	await R('mgr1', 'docker network ls', { note: 'after leaving: docker_gwbridge stays' });
	await R('mgr1', 'docker service ls');
	await R('mgr1', 'docker swarm init --advertise-addr 10.0.0.1');
	const tw = (await R('mgr1', 'docker swarm join-token -q worker')).stdout.trim(),
		tm = (await R('mgr1', 'docker swarm join-token -q manager')).stdout.trim();
	await R('mgr2', 'docker swarm join 10.0.0.1:2377', { note: 'no token' });
	await R('mgr2', `docker swarm join --token ${tw} 10.0.0.1:2376`, { note: 'wrong port' });
	await R('mgr2', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	await R('mgr2', `docker swarm join --token ${tw} 10.0.0.1`, { note: 'no port' });
	await R('mgr2', 'docker swarm leave', { note: 'after a worker join' });
	await R('mgr2', `docker swarm join --token ${tm} mgr1:2377`, { note: 'by host name' });
	await R('mgr2', 'docker node ls');
	await R('mgr1', 'docker node ls');
	await R('wrk1', `docker swarm join --token ${tw} --advertise-addr eth0 10.0.0.2:2377`);
	await R('wrk2', `docker swarm join --token ${tw} --availability pause 10.0.0.1:2377`);
	await R('wrk3', `docker swarm join 10.0.0.1:2377 --token ${tw}`);
	await R('mgr1', 'docker node ls');
	for (const c of [
		'docker node update --availability drain self',
		'docker node promote self',
		'docker node ps self',
		'docker node rm self',
		'docker node inspect self --pretty',
		'docker node ls -f name=mgr1 -q',
		'docker node ls --filter role=foo',
		'docker node ls --filter id=abc',
		'docker node inspect wrk',
		'docker node inspect $(docker node ls -q | head -1 | cut -c1-6)',
		'docker node update --availability=drain wrk1 wrk2',
		'docker node update --availability=drain wrk2',
		'docker node ls'
	])
		await R('mgr1', c);
	await R('wrk3', 'docker swarm join-token worker');
	const p = lab.dterm('wrk3');
	await lab.gone(p);
	for (const c of [
		'docker ps',
		'docker node ls',
		'docker info',
		'docker version',
		'docker swarm init',
		'docker swarm join --token x 10.0.0.1:2377'
	])
		await B('wrk3', c, { note: 'daemon not running' });
	await R('mgr1', 'docker swarm leave', { note: 'leader of two managers' });
	await R('mgr2', 'docker swarm leave --force', { note: 'one of two managers leaves by force' });
	await R('mgr1', 'docker node ls', { note: 'the other has no quorum now' });
	await R('mgr1', 'docker swarm init --force-new-cluster --advertise-addr 10.0.0.1');
	await R('mgr1', 'docker node ls');
	await sleep(3000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker node rm mgr2');
	await R('mgr1', 'docker node rm --force mgr2');
	await R('mgr1', 'docker swarm leave --force');
	console.log('DONE cluster5');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
