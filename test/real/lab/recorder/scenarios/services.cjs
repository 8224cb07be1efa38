const { Lab, Rec, sleep, until, nodesOf, tasksOf, converged, rmAll } = require('../recorder.cjs');
(async () => {
	const lab = new Lab(process.argv[2] || 'a'),
		r = new Rec(lab, 'services');
	const R = (n, c, o) => r.run(n, c, o),
		B = (n, c, o) => r.both(n, c, o),
		M = (c, o) => r.run('mgr1', c, o),
		T = (c, o) => r.run('mgr1', c, { tty: true, ...o });
	await B('mgr1', 'docker service ls');
	await B('mgr1', 'docker service');
	await B('mgr1', 'docker service foo');
	// --- errors that need no service
	for (const c of [
		'docker service create',
		'docker service create --name web',
		'docker service create --repliacas 3 nginx',
		'docker service create --replicas three nginx',
		'docker service create --replicas -1 nginx',
		'docker service create --name web_1! nginx',
		'docker service create --name "my web" nginx',
		'docker service create --name UPPER_case -d nginx:latest',
		'docker service rm UPPER_case',
		'docker service create --name bad -d Nginx',
		'docker service create --name bad -d "nginx:la test"',
		'docker service create --mode foo nginx',
		'docker service create --mode global --replicas 3 nginx',
		'docker service create -p 80:foo nginx',
		'docker service create -p 99999:80 nginx',
		'docker service create --publish published=8080,target=80,mode=bar nginx',
		'docker service create --publish foo=1,target=80 nginx',
		'docker service create --publish published=8080 nginx',
		'docker service create --network nosuch --name n1 nginx',
		'docker service create --network bridge --name n1 nginx',
		'docker service create --constraint foo --name n1 nginx',
		'docker service create --constraint node.foo==1 --name n1 -d nginx',
		'docker service rm n1',
		'docker service create --limit-memory 1k --name n1 nginx',
		'docker service create --limit-memory foo nginx',
		'docker service create --limit-cpu foo nginx',
		'docker service create --limit-memory 1M --name n1 -d nginx',
		'docker service create --reserve-cpu 99 --name n2 -d nginx',
		'docker service rm n1 n2',
		'docker service create --mount foo nginx',
		'docker service create --mount type=bind,source=/nosuch,target=/x --name n3 -d nginx',
		'docker service create --mount type=volume,target=rel --name n4 nginx',
		'docker service create --secret nosuch nginx',
		'docker service create --config nosuch nginx',
		'docker service create --restart-condition foo nginx',
		'docker service create --update-failure-action foo nginx',
		'docker service create --update-order foo nginx',
		'docker service create --endpoint-mode foo nginx',
		'docker service create --endpoint-mode dnsrr -p 80:80 --name n5 nginx',
		'docker service create --label foo --name n6 -d nginx',
		'docker service create --env FOO --name n7 -d nginx',
		'docker service create --stop-grace-period 5 nginx',
		'docker service create --update-delay 5 nginx',
		'docker service create --placement-pref foo nginx',
		'docker service create --placement-pref spread nginx',
		'docker service create --log-driver nosuch --name n8 -d nginx',
		'docker service create --isolation foo nginx',
		'docker service create --user "" --name n9 -d nginx',
		'docker service create --hostname "{{.Foo}}" --name n10 -d nginx',
		'docker service create --health-interval foo nginx',
		'docker service inspect nosuch',
		'docker service ps nosuch',
		'docker service rm nosuch',
		'docker service scale nosuch=3',
		'docker service update nosuch',
		'docker service update --image x nosuch',
		'docker service rollback nosuch',
		'docker service logs nosuch',
		'docker service scale',
		'docker service scale web',
		'docker service scale web=abc',
		'docker service scale web=-1',
		'docker service rm',
		'docker service ps',
		'docker service inspect',
		'docker service update',
		'docker service rollback',
		'docker service ls foo',
		'docker service ls --filter foo=bar',
		'docker service ls --filter mode=foo',
		'docker service ls --format "{{.Foo}}"'
	])
		await B('mgr1', c, { timeout: 20000 });
	await sleep(1500);
	await M('docker service ls');
	await M('docker service ps n3 n6 n7 n8 n9 n10 --no-trunc');
	await sleep(4000);
	await M('docker service ps n3 n8 --no-trunc');
	await rmAll(lab);
	// --- the ordinary life of a service, foreground, no tty (progress is plain) then tty
	await M('docker service create --name web --replicas 3 nigelpoulton/tu-demo:v1', { chunks: true });
	await B('mgr1', 'docker service ls');
	await B('mgr1', 'docker service ps web');
	await M('docker service ps web --no-trunc');
	await B('mgr1', 'docker service inspect web');
	await B('mgr1', 'docker service inspect --pretty web');
	await M("docker service inspect --format '{{json .Spec.Mode}}' web");
	await M("docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' web");
	await M('docker service inspect web nosuch');
	await M('docker service create --name web nginx');
	await B('mgr1', 'docker service create --name web -d nginx');
	await M('docker service rm web', {});
	await M('docker service ls');
	await M('docker service ps web');
	await sleep(4000);
	for (const client of ['28.2.2', '20.10.24']) {
		await T('docker service create --name web --replicas 3 nigelpoulton/tu-demo:v1', { client });
		await T('docker service scale web=5', { client });
		await T('docker service scale web=2', { client });
		await T('docker service update --replicas 4 web', { client });
		await T('docker service update --image nigelpoulton/tu-demo:v2 web', { client });
		await T('docker service rollback web', { client });
		await T('docker service update --env-add A=1 web', { client });
		await T('docker service ls', { client });
		await T('docker service ps web', { client });
		await T('docker service rm web', { client });
		await sleep(3000);
	}
	// detached
	await M('docker service create -d --name web --replicas 6 nigelpoulton/tu-demo:v1');
	for (let i = 0; i < 8; i++) {
		await M('docker service ls');
		await M('docker service ps web');
		await sleep(120);
	}
	await converged(lab, 'web', 6);
	await M('docker service ls');
	await M('docker service scale -d web=10');
	await M('docker service ps web');
	await converged(lab, 'web', 10);
	await M('docker service ps web');
	await M('docker service scale -d web=4');
	for (let i = 0; i < 6; i++) {
		await M('docker service ps web');
		await M('docker service ls');
		await sleep(200);
	}
	await M('docker service scale web=0');
	await M('docker service ls');
	await M('docker service ps web');
	await M('docker service scale web=4');
	await M('docker service update web', { note: 'no flags: nothing to change' });
	await M('docker service update -d web');
	for (const c of [
		'docker service ps -q web',
		'docker service ps --filter desired-state=running web',
		'docker service ps -f desired-state=shutdown web',
		'docker service ps --filter node=mgr1 web',
		'docker service ps --filter name=web.1 web',
		'docker service ps --filter foo=bar web',
		'docker service ps --filter desired-state=foo web',
		"docker service ps --format '{{.ID}} {{.Name}} {{.Image}} {{.Node}} {{.DesiredState}} {{.CurrentState}} {{.Error}} {{.Ports}}' web",
		"docker service ps --format '{{json .}}' web",
		'docker service ps --format json web',
		'docker service ps --no-trunc --no-resolve web',
		'docker service ls -q',
		'docker service ls --filter name=we',
		'docker service ls --filter mode=replicated',
		'docker service ls --filter mode=global',
		'docker service ls --filter label=x',
		"docker service ls --format '{{.ID}} {{.Name}} {{.Mode}} {{.Replicas}} {{.Image}} {{.Ports}}'",
		"docker service ls --format '{{json .}}'",
		'docker service ls --format json',
		"docker service ls --format 'table {{.Name}}\\t{{.Replicas}}'",
		'docker node ps',
		'docker node ps self',
		'docker node ps wrk1',
		'docker node ps $(docker node ls -q)',
		'docker service ps web nosuch',
		'docker service inspect $(docker service ls -q) --pretty'
	])
		await B('mgr1', c);
	await M(
		'docker service update --publish-add 8080:80 --label-add tier=front --container-label-add c=1 --env-add COLOR=blue --env-add SIZE web',
		{ chunks: true, timeout: 40000 }
	);
	await M('docker service ls');
	await M('docker service inspect --pretty web');
	await M('docker service inspect web');
	await M('docker service ps web');
	await M('docker service update --publish-add 8080:80 web', { timeout: 30000 });
	await M('docker service update --publish-rm 9999 web');
	await M('docker service update --publish-rm 80 web', { timeout: 40000 });
	await M('docker service inspect --pretty web');
	await M('docker service update --env-rm COLOR --env-rm NOPE --label-rm tier web', { timeout: 40000 });
	await M('docker service update --foo web');
	await M('docker service update --replicas x web');
	await M('docker service update --name foo web');
	await M('docker service update --args "web" web');
	await M('docker service rm web');
	await sleep(3000);
	// published ports: ingress (VIP) and host
	await T('docker service create --name pub -p 80:80 --replicas 2 nigelpoulton/tu-demo:v1', {
		note: 'ingress-published; kernel without IPVS',
		timeout: 30000
	});
	await M('docker service ls');
	await M('docker service ps pub');
	await M('docker service inspect pub');
	await M('docker service inspect --pretty pub');
	await M('docker service create --name pub2 -p 80:80 nginx');
	await M('docker service create --name pub3 -p 80:8080 -d nginx');
	await M('docker service create --name pub4 -p 80 -d nginx');
	await sleep(2500);
	await M('docker service ls');
	await M("docker service inspect -f '{{json .Endpoint}}' pub4");
	for (const n of ['mgr1', 'wrk1', 'wrk3'])
		await R(n, 'wget -q -T 3 -O - http://10.0.0.1:80/ ; echo exit=$?', {
			note: 'routing mesh reachability test from inside a node (plain wget, no docker)'
		});
	await M('docker service rm pub pub2 pub4');
	await M(
		'docker service create --name hostp --mode global --publish mode=host,target=80,published=8080 nigelpoulton/tu-demo:v1',
		{ chunks: true, timeout: 40000 }
	);
	await M('docker service ls');
	await M('docker service ps hostp');
	await M('docker service inspect --pretty hostp');
	for (const n of ['mgr1', 'wrk1']) {
		await R(n, 'docker ps');
		await R(n, 'wget -q -T 3 -O - http://10.0.0.6:8080/ ; echo exit=$?', { note: 'host-mode publish test' });
	}
	await M('docker service scale hostp=3');
	await M('docker service update --replicas 3 hostp');
	await M(
		'docker service create -d --name hostp2 --replicas 8 --publish mode=host,target=80,published=9090 nigelpoulton/tu-demo:v1',
		{ note: '8 replicas, host port, 6 nodes' }
	);
	await sleep(4000);
	await M('docker service ls');
	await M('docker service ps hostp2');
	await M('docker service ps hostp2 --no-trunc');
	await M(
		'docker service create -d --name hostp3 --publish mode=host,target=80,published=8080 nigelpoulton/tu-demo:v1',
		{ note: 'host port taken on every node by a global service' }
	);
	await sleep(3000);
	await M('docker service ps hostp3 --no-trunc');
	await M('docker service ls');
	await T('docker service create --name hostp4 --publish mode=host,target=80,published=8080 nigelpoulton/tu-demo:v1', {
		input: [{ after: 6000, text: '\x03' }],
		timeout: 20000,
		note: 'ctrl-c while it waits'
	});
	await M('docker service rm hostp hostp2 hostp3 hostp4');
	await sleep(4000);
	// global
	await T('docker service create --name glob --mode global nigelpoulton/tu-demo:v1');
	await M('docker service ls');
	await M('docker service ps glob');
	await M('docker service scale glob=3');
	await M('docker service scale glob=3 nosuch=2');
	await M('docker service inspect glob');
	await M('docker service inspect --pretty glob');
	await M('docker service rm glob');
	await sleep(2500);
	// jobs
	await T(
		'docker service create --name job --mode replicated-job --replicas 4 --max-concurrent 2 busybox sh -c "sleep 1; echo done"'
	);
	await M('docker service ls');
	await M('docker service ps job');
	await M('docker service inspect job');
	await M('docker service inspect --pretty job');
	await M('docker service scale job=6');
	await T('docker service update --force job');
	await M('docker service ls');
	await M('docker service ps job');
	await M('docker service logs job');
	await T('docker service create --name gjob --mode global-job busybox true');
	await M('docker service ls');
	await M('docker service ps gjob');
	await M('docker service rollback job');
	await M('docker service update --image alpine job', { timeout: 20000 });
	await M('docker service create --name job2 --mode replicated-job --update-parallelism 2 busybox true');
	await M(
		'docker service create -d --name jobfail --mode replicated-job --restart-condition on-failure --restart-max-attempts 2 --restart-delay 500ms busybox false'
	);
	await sleep(5000);
	await M('docker service ps jobfail');
	await M('docker service ls');
	await M('docker service rm job gjob jobfail');
	// constraints and preferences
	await M('docker node update --label-add zone=east wrk1');
	await M('docker node update --label-add zone=east wrk2');
	await M('docker node update --label-add zone=west wrk3');
	await M('docker service create -d --name c1 --replicas 4 --constraint node.role==worker nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name c2 --replicas 2 --constraint node.hostname==mgr2 nigelpoulton/tu-demo:v1');
	await M(
		'docker service create -d --name c3 --replicas 3 --constraint node.labels.zone==east nigelpoulton/tu-demo:v1'
	);
	await M(
		'docker service create -d --name c4 --replicas 2 --constraint node.labels.zone==nowhere nigelpoulton/tu-demo:v1'
	);
	await M(
		'docker service create -d --name c5 --replicas 6 --constraint node.role!=manager --placement-pref spread=node.labels.zone nigelpoulton/tu-demo:v1'
	);
	await M('docker service create -d --name c6 --replicas 8 --replicas-max-per-node 1 nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name c7 --mode global --constraint node.role==worker nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name c8 --constraint node.platform.os==windows nigelpoulton/tu-demo:v1');
	await M('docker service create -d --name c9 --replicas 2 --reserve-memory 100GB nigelpoulton/tu-demo:v1');
	await M(
		'docker service create -d --name c10 --replicas 2 --reserve-cpu 1.5 --reserve-memory 64M --limit-cpu 2 --limit-memory 128M nigelpoulton/tu-demo:v1'
	);
	await sleep(7000);
	await M('docker service ls');
	for (const s of ['c1', 'c2', 'c3', 'c4', 'c5', 'c6', 'c7', 'c8', 'c9', 'c10']) {
		await M(`docker service ps ${s}`);
	}
	for (const s of ['c4', 'c6', 'c8', 'c9']) await M(`docker service ps --no-trunc ${s}`);
	await M('docker service inspect c5');
	await M('docker service inspect --pretty c5');
	await M('docker service inspect --pretty c6');
	await M('docker service inspect --pretty c10');
	await M('docker service inspect c10');
	await M('docker service update -d --constraint-add node.labels.zone==west c3');
	await sleep(5000);
	await M('docker service ps c3');
	await M('docker service update -d --constraint-rm node.labels.zone==east c3');
	await sleep(6000);
	await M('docker service ps c3');
	await M('docker node update --label-add zone=nowhere mgr3');
	await sleep(3000);
	await M('docker service ps c4', { note: 'pending tasks get placed when a node gets the label' });
	await M('docker node update --label-rm zone mgr3');
	await sleep(3500);
	await M('docker service ps c4', { note: 'after the label was taken away again' });
	await M('docker service rm c1 c2 c3 c4 c5 c6 c7 c8 c9 c10');
	await rmAll(lab);
	// mounts, env, command args, templates, dns, hostnames, restart policy, stop grace
	await M(
		'docker service create -d --name m1 --mount type=volume,source=data,target=/data --mount type=tmpfs,target=/scratch --env A=1 --env-file /dev/null --hostname "{{.Service.Name}}-{{.Task.Slot}}" --user root --workdir /tmp --stop-grace-period 3s --dns 10.0.0.254 --label team=blue --container-label x=y --restart-condition on-failure --restart-delay 2s --restart-max-attempts 3 --restart-window 30s --cap-add NET_ADMIN --sysctl net.core.somaxconn=512 --ulimit nofile=1024:2048 --init --tty alpine sleep 1000'
	);
	await sleep(3000);
	await M('docker service ps m1');
	await M('docker service inspect m1');
	await M('docker service inspect --pretty m1');
	await M('docker volume ls');
	await M('docker service update --args "sleep 2000" --mount-add type=bind,source=/tmp,target=/hosttmp -d m1');
	await sleep(6000);
	await M('docker service ps m1');
	await M('docker service rm m1');
	// bad image
	await T('docker service create --name badimg nosuch/image:latest', {
		input: [{ after: 9000, text: '\x03' }],
		timeout: 25000
	});
	await M('docker service ps badimg');
	await M('docker service ps badimg --no-trunc');
	await M('docker service ls');
	await M('docker service create -d --name badtag httpd:9.9.9');
	await sleep(3000);
	await M('docker service ps badtag --no-trunc');
	await M('docker service rm badimg badtag');
	await M('docker service create -d --name partial --mode global lab/notonwrk3:latest', {
		note: 'image absent on wrk3 only, not pullable'
	});
	await sleep(9000);
	await M('docker service ls');
	await M('docker service ps partial');
	await M('docker service ps partial --no-trunc');
	await M('docker service rm partial');
	await T('docker service create --name crash --replicas 2 lab/crash:latest', {
		input: [{ after: 14000, text: '\x03' }],
		timeout: 30000
	});
	await M('docker service ps crash');
	await M('docker service rm crash');
	await T('docker service create --name crash --replicas 1 --restart-condition none lab/crash:latest', {
		timeout: 30000,
		input: [{ after: 12000, text: '\x03' }]
	});
	await M('docker service ps crash');
	await M('docker service ls');
	await M('docker service rm crash');
	await M('docker service rm crash crash2');
	await rmAll(lab);
	console.log('DONE services');
})().catch((e) => {
	console.error(e);
	process.exit(1);
});
