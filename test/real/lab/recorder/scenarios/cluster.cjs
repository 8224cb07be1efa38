const { Lab, Rec, sleep, until, nodesOf } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'cluster');
	const R = (n, c, o) => r.run(n, c, o),
		B = (n, c, o) => r.both(n, c, o);
	// before any swarm
	for (const c of [
		'docker node ls',
		'docker service ls',
		'docker swarm join-token worker',
		'docker swarm leave',
		'docker swarm leave --force',
		'docker swarm update --autolock=true',
		'docker swarm unlock',
		'docker swarm unlock-key',
		'docker swarm ca',
		'docker stack ls',
		'docker secret ls',
		'docker config ls',
		'docker network ls',
		'docker network create -d overlay foo',
		'docker service create --name web nginx',
		'docker node inspect self',
		'docker node ps',
		"docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}}'"
	])
		await B('mgr1', c);
	await B('mgr1', 'docker info');
	await B('mgr1', 'docker version');
	// init errors
	for (const c of [
		'docker swarm init foo',
		'docker swarm init --advertise-addr 10.0.0.99:2377 --listen-addr 10.0.0.99:2377',
		'docker swarm init --advertise-addr 1.2.3',
		'docker swarm init --advertise-addr eth9',
		'docker swarm init --listen-addr 10.0.0.99',
		'docker swarm init --default-addr-pool 10.10.0.0',
		'docker swarm init --availability foo',
		'docker swarm init --advertise-adr 10.0.0.1',
		'docker swarm',
		'docker swarm foo',
		'docker swarm join',
		'docker swarm join 10.0.0.1:2377',
		'docker swarm join --token foo 10.0.0.1:2377',
		'docker swarm join --token SWMTKN-1-49nj1cmql0jkz5s954yi3oex3nedyz0fb0xx14ie39trti4wxv-8vxv8rssmk743ojnwacrr2e7c 10.0.0.1:2377',
		'docker swarm join --token SWMTKN-1-49nj1cmql0jkz5s954yi3oex3nedyz0fb0xx14ie39trti4wxv-8vxv8rssmk743ojnwacrr2e7c 10.0.0.77:2377',
		'docker swarm join-token',
		'docker swarm join-token foo',
		'docker node',
		'docker node foo'
	])
		await B('mgr1', c);
	await R('mgr1', 'docker swarm init', {
		note: 'node has one routable address (eth0 10.0.0.1/24); docker0 is 172.17.0.1'
	});
	await R('mgr1', 'docker swarm leave');
	await R('mgr1', 'docker swarm leave --force');
	await sleep(1000);
	await R('mgr1', 'docker swarm init --advertise-addr 10.0.0.1:2377 --listen-addr 10.0.0.1:2377');
	await R('mgr1', 'docker swarm init --advertise-addr 10.0.0.1:2377 --listen-addr 10.0.0.1:2377', {
		note: 'second init'
	});
	await R('mgr1', 'docker swarm join --token SWMTKN-1-x 10.0.0.2:2377');
	await B('mgr1', 'docker node ls');
	await B('mgr1', 'docker network ls');
	await B('mgr1', 'docker swarm join-token worker');
	await B('mgr1', 'docker swarm join-token manager');
	await B('mgr1', 'docker swarm join-token -q worker');
	const tw = (await R('mgr1', 'docker swarm join-token worker -q')).stdout.trim();
	let tm = (await R('mgr1', 'docker swarm join-token -q manager')).stdout.trim();
	// bad joins
	await R('mgr2', `docker swarm join --token ${tw.slice(0, -1)} 10.0.0.1:2377`);
	await R('mgr2', `docker swarm join --token ${tw.replace(/-[^-]{25}$/, '-0000000000000000000000000')} 10.0.0.1:2377`, {
		note: 'right CA digest, wrong secret'
	});
	await R(
		'mgr2',
		`docker swarm join --token SWMTKN-1-5tl7yaya2w3y3w8c3ikb9nkqqbv4kj2o6wl8hs3v7cbfd0vkqs-${tw.split('-')[3]} 10.0.0.1:2377`,
		{ note: 'wrong CA digest' }
	);
	await R('mgr2', `docker swarm join --token ${tw} 10.0.0.6:2377`, {
		note: 'address of a node that is not a manager (port closed)',
		timeout: 40000
	});
	await R('mgr2', `docker swarm join --token ${tw} 10.0.0.99:2377`, {
		note: 'no such host on the network',
		timeout: 60000
	});
	await R('mgr2', "docker info --format '{{.Swarm.LocalNodeState}}'");
	await R('mgr2', 'docker info');
	await R('mgr2', 'docker swarm leave');
	await R('mgr2', 'docker swarm leave --force');
	await R('mgr2', `docker swarm join ${tw}`);
	await R('mgr2', `docker swarm join --token ${tw}`);
	await R('mgr2', `docker swarm join --token ${tw} 10.0.0.1:2377 extra`);
	// joins
	await R(
		'mgr2',
		`docker swarm join --token ${tm} 10.0.0.1:2377 --advertise-addr 10.0.0.2:2377 --listen-addr 10.0.0.2:2377`
	);
	await R('mgr1', 'docker node ls');
	await R(
		'mgr3',
		`docker swarm join --token ${tm} 10.0.0.1:2377 --advertise-addr 10.0.0.3:2377 --listen-addr 10.0.0.3:2377`
	);
	await R('mgr1', 'docker node ls');
	for (const [n, i] of [
		['wrk1', 4],
		['wrk2', 5],
		['wrk3', 6]
	]) {
		await R(
			n,
			`docker swarm join --token ${tw} 10.0.0.1:2377` +
				(i > 4 ? ` --advertise-addr 10.0.0.${i}:2377 --listen-addr 10.0.0.${i}:2377` : '')
		);
		await R('mgr1', 'docker node ls');
	}
	await R('wrk1', `docker swarm join --token ${tw} 10.0.0.1:2377`, { note: 'joining twice' });
	await R('wrk1', 'docker swarm init');
	await sleep(2000);
	for (const n of ['mgr1', 'mgr2', 'mgr3']) await B(n, 'docker node ls');
	for (const c of [
		'docker node ls',
		'docker service ls',
		'docker service create --name web nginx',
		'docker service ps web',
		'docker node inspect self',
		'docker node inspect self --pretty',
		'docker node ps',
		'docker node ps self',
		'docker node promote wrk1',
		'docker node update --availability drain wrk1',
		'docker swarm join-token worker',
		'docker swarm update --autolock',
		'docker stack ls',
		'docker stack deploy -c x.yml foo',
		'docker secret ls',
		'docker config ls',
		'docker swarm unlock-key',
		'docker swarm ca',
		'docker service logs web',
		'docker network create -d overlay foo',
		'docker network ls',
		'docker service scale web=3',
		'docker node rm mgr1',
		'docker swarm update --task-history-limit 3'
	])
		await B('wrk1', c);
	for (const n of ['mgr1', 'mgr2', 'wrk1']) await B(n, 'docker info');
	await R('mgr1', "docker info --format '{{json .Swarm}}'");
	await R('wrk1', "docker info --format '{{json .Swarm}}'");
	await R('wrk1', 'docker network ls');
	await R('mgr1', "docker system info --format '{{.Swarm.NodeID}} {{.Swarm.Managers}} {{.Swarm.Nodes}}'");
	// node ls variants
	for (const c of [
		'docker node ls -q',
		'docker node ls --filter role=manager',
		'docker node ls -f role=worker',
		'docker node ls --filter name=wrk',
		'docker node ls --filter foo=bar',
		'docker node ls --filter membership=accepted',
		"docker node ls --format '{{.ID}} {{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}} {{.EngineVersion}} {{.TLSStatus}} {{.Self}}'",
		"docker node ls --format '{{json .}}'",
		'docker node ls --format json',
		"docker node ls --format 'table {{.Hostname}}\\t{{.Status}}'",
		"docker node ls --format '{{.Foo}}'",
		'docker node ls foo',
		'docker node list',
		'docker node inspect self',
		'docker node inspect mgr1',
		'docker node inspect wrk1',
		'docker node inspect wrk1 --pretty',
		'docker node inspect mgr2 --pretty',
		'docker node inspect nosuch',
		'docker node inspect',
		"docker node inspect --format '{{.Status.Addr}}' wrk1",
		"docker node inspect self --format '{{.ManagerStatus.Reachability}}'",
		'docker node inspect mgr1 wrk1 --pretty',
		'docker node inspect wrk1 nosuch',
		"docker node inspect -f '{{.Foo}}' wrk1",
		'docker node ps',
		'docker node ps wrk1',
		'docker node ps nosuch',
		'docker node ps mgr1 wrk1'
	])
		await B('mgr1', c);
	// promote/demote/update
	for (const c of [
		'docker node promote wrk1',
		'docker node ls',
		'docker node promote wrk1',
		'docker node promote nosuch',
		'docker node promote',
		'docker node demote wrk1',
		'docker node ls',
		'docker node demote wrk1',
		'docker node demote nosuch',
		'docker node promote wrk1 wrk2',
		'docker node ls',
		'docker node demote wrk1 wrk2'
	]) {
		await R('mgr1', c);
		await sleep(500);
	}
	await sleep(4000);
	await R('mgr1', 'docker node ls');
	for (const c of [
		'docker node update --availability drain wrk1',
		'docker node ls',
		'docker node update --availability pause wrk2',
		'docker node ls',
		'docker node inspect --pretty wrk1',
		'docker node update --availability active wrk1',
		'docker node update --availability active wrk2',
		'docker node update --availability foo wrk1',
		'docker node update --availability',
		'docker node update',
		'docker node update wrk1',
		'docker node update --availability drain nosuch',
		'docker node update --label-add zone=east --label-add type=ssd wrk1',
		'docker node inspect --pretty wrk1',
		"docker node inspect -f '{{json .Spec}}' wrk1",
		'docker node ls --filter node.label=zone=east',
		'docker node ls --filter label=zone',
		'docker node update --label-rm type wrk1',
		'docker node update --label-rm nope wrk1',
		'docker node update --role manager wrk1',
		'docker node ls',
		'docker node update --role worker wrk1',
		'docker node update --role foo wrk1',
		'docker node update --label-rm zone wrk1',
		'docker node inspect --pretty wrk1',
		'docker node update --label-add =x wrk1',
		'docker node update --label-add onlykey wrk1',
		'docker node update --label-rm onlykey wrk1',
		'docker node rm wrk1',
		'docker node rm mgr2',
		'docker node rm nosuch',
		'docker node rm',
		'docker node rm --force mgr2'
	]) {
		await R('mgr1', c);
	}
	await sleep(5000);
	// swarm update
	for (const c of [
		'docker swarm update',
		'docker swarm update --task-history-limit 3',
		'docker swarm update --task-history-limit 5',
		'docker swarm update --dispatcher-heartbeat 3s',
		'docker swarm update --dispatcher-heartbeat 5s',
		'docker swarm update --cert-expiry 720h',
		'docker swarm update --cert-expiry 1h',
		'docker swarm update --cert-expiry 59m',
		'docker swarm update --cert-expiry 2160h0m0s',
		'docker swarm update --snapshot-interval 5000',
		'docker swarm update --max-snapshots 2',
		'docker swarm update --foo',
		'docker swarm update foo',
		'docker swarm update --task-history-limit abc',
		'docker info',
		"docker info --format '{{json .Swarm.Cluster.Spec}}'",
		'docker swarm ca',
		'docker swarm update --autolock=false'
	])
		await B('mgr1', c);
	// token rotate
	for (const c of [
		'docker swarm join-token --rotate worker',
		'docker swarm join-token --rotate -q manager',
		'docker swarm join-token worker'
	])
		await R('mgr1', c);
	// leave
	await R('wrk3', 'docker swarm leave');
	await R('mgr1', 'docker node ls', { note: 'right after the leave' });
	for (let i = 0; i < 3; i++) {
		await sleep(500);
		await R('mgr1', 'docker node ls');
	}
	await R('wrk3', 'docker swarm leave');
	await R('wrk3', 'docker node ls');
	await R('wrk3', `docker swarm join --token ${tw} 10.0.0.1:2377`, { note: 'old (rotated) token' });
	const tw2 = (await R('mgr1', 'docker swarm join-token -q worker')).stdout.trim();
	tm = (await R('mgr1', 'docker swarm join-token -q manager')).stdout.trim();
	await R('wrk3', `docker swarm join --token ${tw2} 10.0.0.3:2377`, { note: 'through another manager (a follower)' });
	await R('mgr1', 'docker node ls', { note: 'the left node stays as Down under its old ID' });
	await R('mgr1', 'docker node inspect wrk3', { note: 'two nodes with this hostname' });
	await R('mgr1', 'docker node rm wrk3');
	const down = (await nodesOf(lab)).find((n) => n.Status.State === 'down');
	await R('mgr1', `docker node inspect ${down.ID} --pretty`);
	await R('mgr1', `docker node rm ${down.ID.slice(0, 8)}`);
	await R('mgr1', 'docker node ls');
	await R('mgr3', 'docker swarm leave');
	await R('mgr3', 'docker swarm leave --force');
	for (let i = 0; i < 12; i++) {
		await R('mgr1', 'docker node ls');
		await sleep(1000);
	}
	await R('mgr1', 'docker node rm mgr3');
	await R('mgr1', 'docker node rm --force mgr3');
	await R('mgr1', 'docker node demote mgr3');
	await sleep(1000);
	await R('mgr1', 'docker node rm mgr3');
	await sleep(2000);
	await R('mgr1', 'docker node rm mgr3');
	await R('mgr1', 'docker node ls');
	await R(
		'mgr3',
		`docker swarm join --token ${tm} 10.0.0.1:2377 --advertise-addr 10.0.0.3:2377 --listen-addr 10.0.0.3:2377`
	);
	await sleep(2000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker swarm leave', { note: 'leader of three managers' });
	await R('mgr2', 'docker swarm leave');
	// demote to one manager; demote the last; leave the last
	await R('mgr1', 'docker node demote mgr3');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker swarm leave', { note: 'one of two managers' });
	await R('mgr1', 'docker node demote mgr2');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	await R('mgr1', 'docker node demote mgr1');
	await R('mgr1', 'docker node update --role worker self');
	await R('mgr1', 'docker swarm leave', { note: 'the only manager' });
	await R('mgr1', 'docker node promote mgr2 mgr3');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	// demote the leader itself
	await R('mgr1', 'docker node demote mgr1');
	await R('mgr2', 'docker node ls');
	for (let i = 0; i < 8; i++) {
		await sleep(700);
		await R('mgr2', 'docker node ls');
	}
	await R('mgr1', 'docker node ls');
	await R('mgr2', 'docker node promote mgr1');
	await sleep(6000);
	await R('mgr1', 'docker node ls');
	// node rm --force of a live worker; node rm of a down one after stop
	await R('mgr2', 'docker node rm wrk2');
	await R('mgr2', 'docker node rm --force wrk2');
	await R('mgr2', 'docker node ls');
	await sleep(3000);
	await R('wrk2', "docker info --format '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'");
	await R('wrk2', 'docker info');
	await R('wrk2', 'docker swarm leave');
	const tw3 = (await R('mgr2', 'docker swarm join-token -q worker')).stdout.trim();
	await R('wrk2', `docker swarm join --token ${tw3} 10.0.0.2:2377`);
	await R('mgr2', 'docker node ls');
	console.log('DONE cluster');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
