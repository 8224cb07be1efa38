// Details of a node, as seen with Docker 28.5 and systemd.
import { beforeAll, expect, it } from 'vitest';
import { startMachines, type StartedMachines } from '../started-machines.ts';

let node: StartedMachines;
beforeAll(() => {
	node = startMachines('28.2');
	node.run('for name in zoo app; do docker network create -d overlay $name; done');
	node.run('docker service create -q --hostname web --network zoo --network app -p 80:80 nginx:alpine');
});

it.each([
	['docker exec $(docker ps -q) hostname -i', /^10\.0\.2\.3\b/],
	['docker exec $(docker ps -q) grep web /etc/hosts', /^10\.0\.2\.3\tweb\n10\.0\.1\.3\tweb\n$/],
	['iptables -S DOCKER-ISOLATION-STAGE-2', /docker_gwbridge -j DROP\n.*docker0 -j DROP/],
	['docker info', /Using metacopy: false.*CDI spec directories:.*::1\/128/s],
	['systemctl status docker', /\nTriggeredBy: ● docker.socket\n +Docs:/],
	['systemctl status docker.socket', /Triggers: ● docker.service/]
])('%s', (command, expected) => {
	expect(node.run(command)).toMatch(expected);
});

it('says that the socket can still start a disabled Docker', () => {
	node.run('systemctl disable docker docker.socket; systemctl enable docker docker.socket');
	expect(node.notes()).toEqual([]);
	node.run('systemctl disable docker');
	expect(node.notes()).toEqual([expect.stringContaining('docker.socket can still start')]);
});
